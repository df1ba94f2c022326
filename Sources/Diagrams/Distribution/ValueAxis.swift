import Facts
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// The shared axis of distributions: from values to pixels, its ticks and its bars. Every value lies on it.
struct ValueAxis {
  /// So many values of a row between two places of the axis.
  struct Bar {
    let left: Double
    let right: Double
    /// The least of them.
    let from: Int64
    var count: Int
  }

  private enum Scale {
    /// From `low` to before `high`, with `bin` whole values in a bar.
    case linear(low: Int64, high: Int64, bin: Int64)
    /// Decimal logarithms from `low` at `left` to `high` at the end, in bars of `bar` pixels. Zero has a place before `left`.
    case logarithmic(low: Double, high: Double, left: Double, bar: Double)
  }

  let unit: DistributionData.Unit
  /// Whether no run has a place on it.
  let isEmpty: Bool
  /// Left and right end, in pixels.
  let start: Double
  let end: Double
  private let scale: Scale
  private let tickGap: Double
  /// Where the values are so few that each has a bar of its own, as those of rounds are: its width.
  private var singleBar: Double?

  /// Medians further apart than this factor, or a tail that much longer than the least median, would press a row flat.
  static let mostRatio = 5.0
  static let mostTail = 12.0
  private static let zeroRoom = 24.0
  /// Of a sign in the number of a tick, on average and in pixels.
  private static let digitWidth = 6.4

  init(_ data: DistributionData, start: Double, end: Double, leastBar: Double = 4, tickGap: Double = 66) {
    unit = data.unit
    isOfShares = unit == .count && data.rows.allSatisfy { $0.censored.isEmpty && $0.values.last ?? 0 <= 1 }
    isEmpty = data.rows.allSatisfy { $0.values.isEmpty && $0.censored.isEmpty }
    self.start = start
    self.end = end
    self.tickGap = tickGap
    let ends = data.rows.flatMap { [$0.values.first, $0.values.last, $0.censored.first, $0.censored.last] }
    let (least, most) = (ends.compactMap(\.self).min() ?? 0, max(1, ends.compactMap(\.self).max() ?? 1))
    let bars = max(12, 5 * Double(data.rows.map(\.runs).max() ?? 0).squareRoot())
    let bar = min(max(leastBar, (end - start) / bars), 40)
    let values = Set(data.rows.flatMap { $0.values + $0.censored }).sorted()
    if Self.needsLogarithms(data, upTo: most) {
      let first = values.first { $0 > 0 } ?? 1
      let (low, high) = (log10(Double(first)), log10(Double(most)))
      let air = max((high - low) / 25, (1 - (high - low)) / 2)
      // A power of ten just below the least value is worth its room: the first tick would else be far off.
      let power = low.rounded(.down) - 0.12
      scale = .logarithmic(
        low: low - power < 0.45 ? min(low - air, power) : low - air, high: high + air,
        left: start + (least > 0 ? 0 : Self.zeroRoom), bar: min(bar * 1.6, 9))
    } else {
      // A histogram may begin anywhere; it begins at zero as long as that costs less than a quarter of the width.
      let origin = least > most / 4 && most > least ? least - (most - least) / 10 : 0
      let bin = Self.step(scale: (end - start) / Double(max(1, most - origin)), spacing: bar)
      let low = origin / bin * bin
      scale = .linear(low: low, high: ((most - low) / bin + 1) * bin + low, bin: bin)
      if bin == 1 {
        singleBar = min((position(1) - position(0)) * 0.86, 12 * leastBar)
        return
      }
    }
    let closest = zip(values, values.dropFirst()).map { position($1) - position($0) }.min() ?? .infinity
    if closest >= leastBar { singleBar = min(closest * 0.8, 4 * leastBar) }
  }

  private static func needsLogarithms(_ data: DistributionData, upTo most: Int64) -> Bool {
    let medians = data.rows.map(\.statistics).compactMap { runs in
      runs.estimate(500).flatMap { $0.value == Statistics.never ? runs.median : $0.value }
    }
    // Beside a time of zero every other one is far away; beside a count of zero, a few are not.
    let least = Double(max(1, medians.min() ?? 1))
    if Double(medians.max() ?? 0) > mostRatio * least { return true }
    // Small counts have a bar each, however long their tail.
    return Double(most) > mostTail * least && most > 50
  }

  /// The smallest 1-2-5 step of at least `spacing` pixels.
  private static func step(scale: Double, spacing: Double) -> Int64 {
    var power: Int64 = 1
    while power < 1_000_000_000_000_000 {
      for factor in [1, 2, 5] as [Int64] where Double(factor * power) * scale >= spacing { return factor * power }
      power *= 10
    }
    return power
  }

  /// Whether all values are 0 or 1: quantiles then say less than the share of the runs that have a 1.
  let isOfShares: Bool

  var isLogarithmic: Bool { if case .logarithmic = scale { true } else { false } }

  /// Where the place of zero ends and the logarithms begin; nil where zero has no such place.
  var zeroEnd: Double? { if case .logarithmic(_, _, let left, _) = scale, left > start { left } else { nil } }

  func position(_ value: Int64) -> Double {
    switch scale {
    case .linear(let low, let high, _):
      // Counts stand in the middle of their bar, times at the instant itself.
      return start + (Double(value - low) + (unit == .count ? 0.5 : 0)) * (end - start) / Double(high - low)
    case .logarithmic(let low, let high, let left, _):
      return value <= 0 ? start + Self.zeroRoom / 3 : left + (log10(Double(value)) - low) / (high - low) * (end - left)
    }
  }

  // MARK: Bars

  /// The bars of ascending values, from left to right. O(values).
  func bars(of values: [Int64]) -> [Bar] {
    values.reduce(into: []) { bars, value in
      let (left, right) = edges(of: value)
      guard bars.last?.left == left else { return bars.append(Bar(left: left, right: right, from: value, count: 1)) }
      bars[bars.count - 1].count += 1
    }
  }

  private func edges(of value: Int64) -> (left: Double, right: Double) {
    let x = position(value)
    if let singleBar { return (max(x - singleBar / 2, start), x + singleBar / 2) }
    switch scale {
    case .linear(let low, let high, let bin):
      let width = (end - start) * Double(bin) / Double(high - low)
      let left = start + Double((value - low) / bin) * width
      return (left, left + width)
    case .logarithmic(_, _, let first, let bar):
      // Small counts are so far apart that each has its own.
      let left =
        value <= 0 || position(value + 1) - x >= 1.5 * bar
        ? x - bar / 2 : first + ((x - first) / bar).rounded(.down) * bar
      return (left, min(left + bar, end))
    }
  }

  // MARK: Ticks

  /// Ticks with their numbers, and the unit that is written once behind the last one; it is empty where each has its own.
  var ticks: (all: [(along: Double, words: String)], unit: String) {
    if isOfShares { return ([0, 50, 100].map { (start + (end - start) * Double($0) / 100, "\($0) %") }, "") }
    guard case .linear(let low, let high, _) = scale else { return (logarithmicTicks, "") }
    let pixels = (end - start) / Double(high - low)
    guard unit == .time else {
      let step = Self.step(scale: pixels, spacing: min(tickGap * 0.8, 52))
      let values = stride(from: (low + step - 1) / step * step, to: high, by: Int64.Stride(step))
      return (values.map { (position($0), words($0)) }, "")
    }
    let step = TickStep.fitting(scale: pixels, spacing: tickGap, upTo: Instant(microseconds: high))
    let instants = step.ticks(from: Instant(microseconds: low), to: Instant(microseconds: high))
    return (instants.map { (position($0.microseconds), step.label($0)) }, step.unit)
  }

  /// The finest of 1-2-5, 1-3, every power of ten, every second one … that leaves room for the numbers.
  private var logarithmicTicks: [(along: Double, words: String)] {
    func ticks(_ factors: [Int64], every: Int) -> [(along: Double, words: String)] {
      let inside = roundValues(factors).filter { (zeroEnd ?? start)...end ~= position($0) }
      return stride(from: 0, to: inside.count, by: every).map { (position(inside[$0]), words(inside[$0])) }
    }
    let choices = [ticks([1, 2, 5], every: 1), ticks([1, 3], every: 1)] + (1...18).map { ticks([1], every: $0) }
    let fitting = choices.first { ticks in
      zip(ticks, ticks.dropFirst()).allSatisfy {
        $1.along - $0.along >= max(tickGap * 0.8, Self.digitWidth * Double($0.words.count + $1.words.count) / 2 + 6)
      }
    }
    return (zeroEnd == nil ? [] : [(position(0), "0")]) + (fitting ?? [])
  }

  /// Ascending: the factors times powers of ten, and for times of a minute and more so many minutes and hours.
  private func roundValues(_ factors: [Int64]) -> [Int64] {
    let (minute, hour, last): (Int64, Int64, Int64) = (60_000_000, 3_600_000_000, 100_000_000_000_000_000)
    let limits: [Int64] = unit == .time ? [1, minute, hour, last] : [1, last]
    var values: [Int64] = []
    for (first, limit) in zip(limits, limits.dropFirst()) {
      var power = first
      while power < limit {
        values += factors.map { $0 * power }.filter { $0 <= limit / 2 }
        power *= 10
      }
    }
    return values
  }

  /// A value in words: "423 ms", "12,345".
  func words(_ value: Int64) -> String {
    guard unit == .time, value != 0 else { return value.formattedWithSeparators }
    // An axis that begins far from zero tells apart what three digits do not.
    guard case .linear(let low, let high, _) = scale, low > 4 * (high - low) else {
      return Elapsed(microseconds: value).description
    }
    return Elapsed(microseconds: value).text(within: Elapsed(microseconds: (high - low) / 20))
  }
}
