import Timelines

/// A step of the time axis: 1, 2 or 5 times a power of ten up to 50 s, then whole parts of minutes, hours and days, so that
/// every number on an axis is exact in its unit.
struct TickStep {
  let microseconds: Int64
  private(set) var unit: String
  private let unitLength: Int64
  /// The clock whose full seconds and minutes have the ticks; nil counts from the start of the run.
  private var clock: WallClock?
  /// Into how many places of sixty its seconds or minutes are carried.
  private var carries = 0

  private static let second: Int64 = 1_000_000
  private static let minute = 60 * second
  private static let hour = 60 * minute
  private static let day = 24 * hour

  /// From a microsecond to a thousand years, ascending.
  private static let steps: [Int64] = {
    let decimal = (0...7).flatMap { power -> [Int64] in
      let unit = (0..<power).reduce(Int64(1)) { value, _ in value * 10 }
      return [unit, 2 * unit, 5 * unit]
    }
    let minutes = [1, 2, 5, 10, 15, 30].map { $0 * minute }
    let hours = [1, 2, 3, 6, 12].map { $0 * hour }
    let days = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 50_000, 365_000].map { $0 * day }
    return decimal + minutes + hours + days
  }()

  /// The smallest step whose ticks stand at least `spacing` pixels apart at `scale` pixels a microsecond.
  /// Runs of up to three seconds are told in milliseconds; none has six digits of them.
  static func fitting(scale: Double, spacing: Double, upTo end: Instant = .never) -> TickStep {
    let step = steps.first { Double($0) * scale >= spacing } ?? 365_000 * day
    if (1_000..<second).contains(step), (.seconds(100)..<Instant.never).contains(end) {
      return TickStep(inSeconds: step)
    }
    return TickStep(microseconds: step, inMilliseconds: step >= 1_000 && end <= .seconds(3))
  }

  private init(microseconds: Int64, inMilliseconds: Bool) {
    self.microseconds = microseconds
    (unit, unitLength) =
      switch microseconds {
      case _ where inMilliseconds: ("ms", 1_000)
      case Self.day...: ("d", Self.day)
      case Self.hour...: ("h", Self.hour)
      case Self.minute...: ("min", Self.minute)
      case 100_000...: ("s", Self.second)
      case 100...: ("ms", 1_000)
      default: ("µs", 1)
      }
  }

  /// The same steps where no clock timed the run, if `isOrder`: whole numbers.
  func counted(_ isOrder: Bool) -> TickStep {
    guard isOrder else { return self }
    return TickStep(steps: microseconds)
  }

  /// The same steps in milliseconds, as in an enlargement below, where these have no more than four digits by `end`.
  func inMilliseconds(upTo end: Instant) -> TickStep {
    unit == "s" && end < .seconds(10) ? TickStep(microseconds: microseconds, inMilliseconds: true) : self
  }

  /// The same steps in seconds, as an axis of all the time up to `end` would have them.
  func shortened(upTo end: Instant) -> TickStep {
    unit == "ms" && microseconds >= 10_000 && end > .seconds(3) ? TickStep(inSeconds: microseconds) : self
  }

  private init(inSeconds step: Int64) { (microseconds, unit, unitLength) = (step, "s", Self.second) }

  private init(steps: Int64) { (microseconds, unit, unitLength) = (steps, "step", 1) }

  /// The same steps as a stopwatch has them, "1:10:14", where seconds would have four digits by `end`, or minutes fill two hours.
  func onStopwatch(upTo end: Instant) -> TickStep {
    var step = self
    if unit == "min", clock == nil, end.microseconds >= 2 * Self.hour { (step.unit, step.carries) = ("h:m", 1) }
    guard unit == "s", clock == nil, end >= .seconds(1_000) else { return step }
    (step.unit, step.carries) = end.microseconds < Self.hour ? ("m:s", 1) : ("h:m:s", 2)
    return step
  }

  /// The same steps on a clock.
  func on(_ clock: WallClock?) -> TickStep {
    var step = self
    step.clock = clock
    return step
  }

  func ticks(from: Instant, to: Instant) -> [Instant] {
    var ticks: [Instant] = []
    let phase = clock.map { ($0.origin + Int64($0.offset) * Self.second) % microseconds } ?? 0
    var next = (from.microseconds + phase) / microseconds * microseconds - phase
    while next < from.microseconds { next += microseconds }
    while next <= to.microseconds, ticks.count < 10_000 {
      ticks.append(Instant(microseconds: next))
      next += microseconds
    }
    return ticks
  }

  /// What stands at a tick: its time of day, of which ":32" is enough within a minute whose beginning is told; without a clock a number.
  func label(_ instant: Instant, after last: Instant?) -> String {
    guard let clock else { return label(instant) }
    let text = clock.time(instant, within: Elapsed(microseconds: microseconds))
    guard let last, microseconds < Self.minute, clock.time(last).prefix(5) == text.prefix(5) else { return text }
    return String(text.dropFirst(5))
  }

  /// The number in the step's unit, with as many decimals as the step needs.
  func label(_ instant: Instant) -> String {
    if instant == .zero { return "0" }
    let (whole, rest) = instant.microseconds.quotientAndRemainder(dividingBy: unitLength)
    guard unitLength > microseconds else { return digits(whole) }
    var decimals = 0
    var unit = unitLength
    while unit > 1, microseconds % unit != 0 {
      unit /= 10
      decimals += 1
    }
    let fraction = String(abs(rest) / max(unit, 1))
    return digits(whole) + "." + String(repeating: "0", count: max(0, decimals - fraction.count)) + fraction
  }

  private func digits(_ whole: Int64) -> String {
    var (rest, tail) = (whole, "")
    for _ in 0..<carries { (rest, tail) = (rest / 60, ":\(rest % 60 / 10)\(rest % 10)" + tail) }
    return grouped(rest) + tail
  }

  /// Four digits stand together on an axis: "1000".
  private func grouped(_ number: Int64) -> String {
    abs(number) < 10_000 ? "\(number)" : number.formattedWithSeparators
  }
}
