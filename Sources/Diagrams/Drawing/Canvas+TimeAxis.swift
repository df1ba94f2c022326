import Scenes
import Timelines

extension Canvas {
  /// Draws an axis of time below rows: a line, ticks with their numbers, and the unit before them. `place` is the x of an instant;
  /// `name` tells the axis from others of the picture.
  mutating func drawTimeAxis(
    _ step: TickStep, _ window: ClosedRange<Instant>, from start: Double, to end: Double, y: Double,
    name: String? = nil,
    at place: (Instant) -> Double
  ) {
    stroke(.line(Point(start, y), Point(end, y)), theme.rule, width: 1, Tag(.axis, style: name), in: .lane)
    for tick in step.ticks(from: window.lowerBound, to: window.upperBound) {
      let x = place(tick)
      stroke(.line(Point(x, y), Point(x, y + 4)), theme.rule, width: 1, Tag(.axis, style: "tick"), in: .lane)
      text(
        step.label(tick), size: Metrics.smallSize, color: theme.muted, at: Point(x, y + 17), anchor: .middle,
        tabular: true, Tag(.tick))
    }
    text(
      step.unit, size: Metrics.smallSize, color: theme.muted, at: Point(start - 30, y + 17), anchor: .end, Tag(.tick))
  }
}
