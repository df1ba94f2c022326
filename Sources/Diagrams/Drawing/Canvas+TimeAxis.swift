import Facts
import Scenes
import Timelines

extension Canvas {
  /// Draws an axis of the time of a run below rows: a line, ticks with their numbers, and the unit before them. It counts as all else
  /// in the picture does: steps where no clock timed the run, and the time of day where that is asked for.
  ///
  /// - Parameters:
  ///   - scale: pixels a microsecond; `window` begins at the left end of `span`.
  ///   - end: the last instant of the picture, which decides the unit, where that is not the end of `window`.
  ///   - name: tells the axis from others of the picture.
  mutating func drawTimeAxis(
    of facts: RunFacts, _ window: ClosedRange<Instant>, across span: ClosedRange<Double>, scale: Double, y: Double,
    upTo end: Instant? = nil, name: String? = nil
  ) {
    let step = TickStep.fitting(scale: scale, spacing: facts.clock == nil ? 64 : 84, upTo: end ?? window.upperBound)
      .counted(facts.header.isOrder).on(facts.clock)
    let line = Path.line(Point(span.lowerBound, y), Point(span.upperBound, y))
    stroke(line, theme.rule, width: 1, Tag(.axis, style: name), in: .lane)
    var last: Instant?
    for tick in step.ticks(from: window.lowerBound, to: window.upperBound) {
      let x = span.lowerBound + scale * Double((tick - window.lowerBound).microseconds)
      stroke(.line(Point(x, y), Point(x, y + 4)), theme.rule, width: 1, Tag(.axis, style: "tick"), in: .lane)
      let label = step.label(tick, after: last)
      // A time of day is wide, and keeps clear of its zone and of the edge of the page.
      let half = facts.clock == nil ? 0 : width(label, size: Metrics.smallSize) / 2
      let middle = min(max(x, span.lowerBound - 22 + half), max(x - half, span.upperBound + 8 - half))
      text(
        label, size: Metrics.smallSize, color: theme.muted, at: Point(middle, y + 17), anchor: .middle, tabular: true,
        Tag(.tick))
      last = tick
    }
    text(
      facts.clock?.zone ?? step.unit, size: Metrics.smallSize, color: theme.muted,
      at: Point(span.lowerBound - 30, y + 17), anchor: .end, Tag(.tick))
  }
}
