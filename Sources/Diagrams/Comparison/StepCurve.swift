import Facts
import Scenes
import Timelines

/// A number of a run over time, which stands in a row in the place of its lanes.
struct StepCurve {
  /// What is counted: "nodes that know".
  let what: String
  /// From each distance from zero on; none before the first.
  let steps: [(at: Elapsed, count: Int)]
  /// What the whole height stands for.
  let most: Int

  /// One for each row. Those of keys have one scale; those of nodes reach the top when all know.
  static func all(_ subject: ComparisonFigure.Subject, of data: ComparisonData) throws(DiagramError) -> [StepCurve] {
    guard subject == .convergence else {
      let what = CoverageLayout.Curve.title(of: data)
      return try CoverageLayout.Curve.all(of: data, figure: subject.rawValue).map { curve in
        StepCurve(
          what: what, steps: curve.steps.enumerated().map { ($1.at, $0 + 1) }, most: curve.nodes)
      }
    }
    let stores = try data.stores(for: subject)
    let most = max(1, stores.flatMap(\.differing).map(\.count).max() ?? 1)
    return zip(data.rows, stores).map { row, store in
      StepCurve(what: "keys that differ", steps: store.differing.map { ($0.at - row.run.zero, $0.count) }, most: most)
    }
  }

  /// Its steps, and the times between two of them in which it is above zero, as distances from the zero of the axis.
  var changing: [Stretch] {
    zip(steps, steps.dropFirst()).filter { $0.0.count > 0 }.map { Stretch(from: .zero + $0.at, to: .zero + $1.at) }
      + steps.suffix(1).map { Stretch(from: .zero + $0.at, to: .zero + $0.at) }
  }

  /// Draws it as far as the run and the axis go, with the numbers of its scale ending at `names`.
  func draw(_ row: ComparisonData.Row, _ axis: SharedAxis, top: Double, names: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let bottom = top + ComparisonMetrics.curveHeight
    func x(_ at: Elapsed) -> Double { min(max(axis.position(min(at, row.run.end)), axis.start), axis.end) }
    func y(_ count: Int) -> Double { bottom - (bottom - top) * Double(count) / Double(most) }
    let end = x(row.run.end)
    var points = [Point(axis.start, bottom)]
    for step in steps where step.at.microseconds <= axis.high {
      // Steps within half a pixel are one.
      if points.count > 1, x(step.at) - points[points.count - 1].x < 0.5 {
        points[points.count - 1].y = y(step.count)
      } else {
        points += [Point(x(step.at), points[points.count - 1].y), Point(x(step.at), y(step.count))]
      }
    }
    points.append(Point(end, points[points.count - 1].y))
    canvas.fill(
      .polyline(points + [Point(end, bottom)], closed: true), theme.appendFill, Tag(.panel, style: "curve"), in: .ground
    )
    canvas.stroke(.polyline(points), theme.append, width: 1.8, Tag(.lane, style: "curve"), in: .message)
    for count in [0, most] {
      canvas.stroke(
        .line(Point(axis.start, y(count)), Point(end, y(count))), theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        count.formattedWithSeparators, size: Metrics.smallSize, color: theme.muted, at: Point(names, y(count) + 4),
        anchor: .end, tabular: true, Tag(.label, style: "scale"))
    }
    let (first, last) = (
      row.run.zero + Elapsed(microseconds: axis.low), row.run.zero + min(row.run.end, Elapsed(microseconds: axis.high))
    )
    func place(_ instant: Instant) -> Double { x(instant - row.run.zero) }
    canvas.drawCutBars(row.facts.cuts, in: min(first, last)...last, place: place) { from, to in
      Rect(minX: from, minY: top - 10, maxX: to, maxY: top - 5)
    }
    guard let time = axis.window(of: row)?.time else { return }
    let axes = Axes(orientation: .right, time: time, lanes: [], positions: [])
    for fold in time.folds {
      FoldBand(fold: fold, axes: axes, near: top - 4, far: bottom + 4).draw(fill: theme.panel, words: [], on: &canvas)
    }
  }
}

extension ComparisonData {
  /// By row, what its replicas did.
  func stores(for subject: ComparisonFigure.Subject) throws(DiagramError) -> [Replication] {
    try rows.map { row throws(DiagramError) in
      if let store = row.facts.contentsOfReplicas() { return store }
      throw .nothingToShow(figure: subject.rawValue, reason: "\(row.label) is not of replicas that tell what they hold")
    }
  }
}

extension Canvas {
  /// The cuts of the network that have a part in `window`, as hatched bars.
  ///
  /// - Parameter bar: the bar between two places along the axis.
  mutating func drawCutBars(
    _ cuts: [Cut], in window: ClosedRange<Instant>, place: (Instant) -> Double, bar: (Double, Double) -> Rect
  ) {
    func area(_ stretch: Stretch) -> Rect {
      let from = place(max(stretch.from, window.lowerBound))
      return bar(from, max(place(min(stretch.to, window.upperBound)), from + 1.5))
    }
    let cuts = Crowding(cuts, in: window, place: place)
    for crowd in cuts.crowds { drawCrowd(area(crowd.stretch), words: crowd.words(counting: "cuts", isTimed: true)) }
    for path in cuts.singles.map({ Path.rect(area($0.stretch)) }) {
      fill(path, theme.failFill, Tag(.strip, style: "cut"), in: .band)
      add(.hatch(path, Hatch(theme.fail.opacity(0.6), width: 1, gap: 4)), Tag(.strip, style: "hatch"), in: .band)
    }
  }
}
