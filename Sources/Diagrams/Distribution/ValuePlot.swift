import Facts
import Scenes
import Telling
import Timelines

/// The runs of one row on an axis: bars above its line, quantiles below it, and an arrow for those that were censored.
struct ValuePlot {
  let row: DistributionData.Row
  let axis: ValueAxis
  private let bars: [ValueAxis.Bar]
  /// Of the censored runs, by their bounds; each stands on the `ended` runs of the same place.
  private let openBars: [(bar: ValueAxis.Bar, ended: Int)]
  let median: Estimate?
  /// The 95 % quantile.
  let tail: Estimate?

  /// What the quantiles need below the line, and the arrow of censored runs right of the axis.
  static let below = 14.0
  static let gutter = 16.0
  /// Bars stand a little above the line, or it would be lost against them.
  private static let foot = 1.2
  private static let line = 17.0

  init(_ row: DistributionData.Row, on axis: ValueAxis) {
    self.row = row
    self.axis = axis
    bars = axis.bars(of: row.values)
    let ended = Dictionary(bars.map { ($0.left, $0.count) }, uniquingKeysWith: +)
    openBars = axis.bars(of: row.censored).map { ($0, ended[$0.left] ?? 0) }
    (median, tail) = axis.isOfShares ? (nil, nil) : (row.statistics.estimate(500), row.statistics.estimate(950))
  }

  /// The share of the runs that the tallest bar holds. The censored have bars too: without them the few that are left would look
  /// like many.
  var tallest: Double {
    Double((bars.map(\.count) + openBars.map { $0.bar.count + $0.ended }).max() ?? 0) / Double(max(row.runs, 1))
  }

  /// What the arrow of censored runs and the count of endless ones need above the bars.
  var above: Double { roomOfCensored + (row.endless == 0 ? 0 : Self.line) }

  private var roomOfCensored: Double { row.censored.isEmpty ? 0 : Self.line }

  /// "median 423 ms" and "95 % ≤ 814 ms"; of what a run has once or not at all, "in 84 %" and "67 of 80 runs".
  var numbers: [String] {
    if axis.isOfShares, row.runs > 0 {
      let some = row.statistics.aboveZero
      return ["in \(Wording.percent(some, of: row.runs))", "\(share(some)) runs"]
    }
    guard let median, let tail else { return ["no values"] }
    // Where half of the runs do not come to an end, "over 5 %" of them would say too little.
    return [median.asMedian(axis.words)] + (median.relation == .atLeast ? [] : [tail.asTail(axis.words)])
  }

  /// "410 ms to 436 ms": where a quantile lies with a confidence of 95 %; nil where the runs do not say, or leave no doubt.
  func confidence(of estimate: Estimate?) -> String? {
    guard let estimate, estimate.relation != .atLeast, let low = estimate.low.map(axis.words) else { return nil }
    guard let high = estimate.high.map(axis.words) else { return "\(low) or more" }
    return low == high ? nil : "\(low) to \(high)"
  }

  /// - Parameter full: the share of the runs that a bar of the whole height holds.
  func draw(baseline: Double, height: Double, full: Double, on canvas: inout Canvas) {
    guard !axis.isOfShares else { return drawShare(at: baseline - (height - Self.below) / 2, on: &canvas) }
    let theme = canvas.theme
    let foot = baseline - Self.foot
    // A bar of one run in ten thousand is still seen.
    func top(_ count: Int) -> Double { foot - max(Double(count) / Double(row.runs) / full * height, 0.8) }
    func outline(_ bar: ValueAxis.Bar, on ended: Int = 0) -> Path {
      // Narrow bars stand close, so that they are no thinner than they have to be.
      let (air, bottom) = (min(0.4, (bar.right - bar.left) / 14), ended > 0 ? top(ended) : foot)
      return .rect(
        Rect(minX: bar.left + air, minY: bottom - foot + top(bar.count), maxX: bar.right - air, maxY: bottom))
    }
    for bar in bars {
      canvas.fill(
        outline(bar), theme.append, Tag(.bar), in: .band, hint: "\(share(bar.count)) from \(axis.words(bar.from))")
    }
    for (bar, ended) in openBars {
      let (path, tag) = (outline(bar, on: ended), Tag(.bar, style: "censored"))
      canvas.add(.hatch(path, Hatch(theme.append, width: 1, gap: 3)), tag, in: .band)
      canvas.stroke(
        path, theme.append, width: 0.7, tag, in: .band, hint: "\(share(bar.count)) at least \(axis.words(bar.from))")
    }
    // The line is broken between zero and the logarithms.
    for (from, to) in axis.zeroEnd.map({ [(axis.start, $0 - 6), ($0, axis.end)] }) ?? [(axis.start, axis.end)] {
      canvas.stroke(
        .line(Point(from, baseline), Point(to, baseline)), theme.rule, width: 1, Tag(.axis, style: "base"), in: .lane)
    }
    drawQuantiles(at: baseline + 7.5, on: &canvas)
    if let bound = row.censored.first { drawCensored(from: bound, y: baseline - height - 9, on: &canvas) }
    guard row.endless > 0 else { return }
    canvas.text(
      "never in \(share(row.endless)) \(row.runs == 1 ? "run" : "runs") (no bar)", size: Metrics.smallSize,
      weight: .medium,
      color: theme.ink,
      at: Point(axis.end + Self.gutter, baseline - height - 5 - roomOfCensored), anchor: .end, halo: theme.paper,
      Tag(.barText, style: "endless"))
  }

  /// Of what a run has once or not at all: one bar along the axis, as long as the share of the runs that have it.
  private func drawShare(at y: Double, on canvas: inout Canvas) {
    guard row.runs > 0 else { return }
    let some = row.statistics.aboveZero
    let x = axis.start + (axis.end - axis.start) * Double(some) / Double(row.runs)
    canvas.fill(
      .rect(Rect(minX: axis.start, minY: y - 11, maxX: axis.end, maxY: y + 11)), canvas.theme.panel, Tag(.panel),
      in: .ground, hint: "\(share(row.runs - some)) without")
    guard some > 0 else { return }
    canvas.fill(
      .rect(Rect(minX: axis.start, minY: y - 11, maxX: max(x, axis.start + 1), maxY: y + 11)), canvas.theme.append,
      Tag(.bar), in: .band, hint: "\(share(some)) with")
  }

  private func share(_ count: Int) -> String {
    "\(count.formattedWithSeparators) of \(row.runs.formattedWithSeparators)"
  }

  /// "12 runs ≥ 2 s" and an arrow from there on. The words stand before it or, where there is no room, in it.
  private func drawCensored(from bound: Int64, y: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (x, tip) = (axis.position(bound), axis.end + Self.gutter)
    let (before, within) = (x - 5 - axis.start, tip - 24 - x)
    let least = "≥ \(axis.words(bound))"
    let counted = "\(Wording.count(row.censored.count, "run", digits: true)) \(least)"
    // The note on the row counts them too.
    let words = canvas.width(counted, size: Metrics.smallSize, weight: .medium) <= max(before, within) ? counted : least
    let width = canvas.width(words, size: Metrics.smallSize, weight: .medium)
    let isBefore = width <= before || width > within
    canvas.text(
      words, size: Metrics.smallSize, weight: .medium, color: theme.ink, at: Point(isBefore ? x - 5 : x + 11, y + 4),
      anchor: isBefore ? .end : .start, halo: theme.paper, Tag(.barText, style: "censored"))
    let tag = Tag(.mark, style: "censored")
    canvas.stroke(.line(Point(x, y - 4), Point(x, y + 4)), theme.ink, width: 1.2, tag, in: .mark)
    for (from, to) in isBefore ? [(x, tip - 5)] : [(x, x + 7), (x + width + 15, tip - 5)] {
      canvas.stroke(.line(Point(from, y), Point(to, y)), theme.ink, width: 1.2, tag, in: .mark)
    }
    canvas.fill(Self.head(at: Point(tip, y)), theme.ink, tag, in: .mark)
  }

  static func head(at tip: Point) -> Path {
    .polyline([tip, tip + Point(-7, -3.2), tip + Point(-7, 3.2)], closed: true)
  }

  /// A line from 5 % to 95 % of the runs with a dot at the median, and under both their confidence. What is only a lower bound is
  /// open: a ring, a head.
  private func drawQuantiles(at y: Double, on canvas: inout Canvas) {
    guard let median, let tail, let first = row.statistics.estimate(50), first.value != Statistics.never else { return }
    let theme = canvas.theme
    for along in bandsOfConfidence {
      let band = Rect(minX: along.lowerBound, minY: y - 3.5, maxX: along.upperBound, maxY: y + 3.5)
      canvas.fill(
        .roundedRect(band, radius: min(3.5, band.width / 2)), theme.append.opacity(0.22),
        Tag(.panel, style: "confidence"), in: .ground)
    }
    let (right, tag) = (
      tail.value == Statistics.never ? axis.end : axis.position(tail.value), Tag(.mark, style: "quantiles")
    )
    canvas.stroke(.line(Point(axis.position(first.value), y), Point(right, y)), theme.ink, width: 1.2, tag, in: .mark)
    if tail.relation == .atLeast {
      canvas.fill(Self.head(at: Point(right + 7, y)), theme.ink, tag, in: .mark)
    } else {
      canvas.stroke(.line(Point(right, y - 4), Point(right, y + 4)), theme.ink, width: 1.2, tag, in: .mark)
    }
    guard median.value != Statistics.never else { return }
    let dot = Path.circle(Point(axis.position(median.value), y), radius: 2.8)
    let isOpen = median.relation == .atLeast
    canvas.fill(dot, isOpen ? theme.paper : theme.ink, Tag(isOpen ? .knockout : .mark, style: "median"), in: .mark)
    canvas.stroke(dot, theme.ink, width: 1.2, Tag(.mark, style: "median"), in: .mark)
  }

  /// Along the axis. Where censored runs leave one without an upper end, it reaches as far as they are seen.
  private var bandsOfConfidence: [ClosedRange<Double>] {
    [median, tail].compactMap { estimate in
      let limit = estimate?.relation == .atLeast ? nil : row.censored.last
      guard let low = estimate?.low, let high = estimate?.high ?? limit, low < high else { return nil }
      return axis.position(low)...axis.position(high)
    }
  }

  /// How to read such plots.
  static func key(to plots: [ValuePlot]) -> [String] {
    guard let axis = plots.first?.axis, !axis.isOfShares, !axis.isEmpty else { return [] }
    let hasBands = plots.contains { !$0.bandsOfConfidence.isEmpty }
    var sentences = ["Dot: median. Line: 5 % to 95 % of runs."]
    // A quantile without a band would seem to be the exact one.
    let hasOpenTail = plots.contains { $0.tail != nil && $0.tail?.high == nil && $0.row.values.count == $0.row.runs }
    if hasBands {
      sentences.append(
        "Shaded: 95 % confidence of the median\(hasOpenTail ? "; too few runs for that of" : " and") the 95 % mark.")
    }
    return sentences + key(toBarsOf: plots)
  }

  /// The same where they stand beside something else.
  static func briefKey(to plots: [ValuePlot]) -> [String] {
    guard !key(to: plots).isEmpty else { return [] }
    let hasTail = plots.contains { $0.tail?.high != nil }
    let whose = hasTail ? "median and 95 % mark" : "the median"
    let tint = plots.contains { !$0.bandsOfConfidence.isEmpty } ? " Tint: 95 % confidence of \(whose)." : ""
    return ["Dot: median. Line: 5 % to 95 % of runs." + tint] + key(toBarsOf: plots)
  }

  private static func key(toBarsOf plots: [ValuePlot]) -> [String] {
    (plots.allSatisfy(\.row.censored.isEmpty) ? [] : ["Hatched: only a lower bound, from where the run ended."])
      + (plots.first?.axis.isLogarithmic == true ? ["Bars on a logarithmic axis."] : [])
  }
}

extension Canvas {
  /// Draws the axis that plots of values share; its words end before `limit`.
  mutating func draw(_ axis: ValueAxis, at y: Double, limit: Double) {
    if axis.isEmpty { return }
    let (ticks, unit) = axis.ticks
    drawAxis(
      ticks, unit: unit, along: [axis.start...max(axis.start, axis.end)], y: y, limit: limit,
      isToScale: !axis.isLogarithmic)
  }
}
