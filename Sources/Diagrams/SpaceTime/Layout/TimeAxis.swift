import Facts
import Scenes
import Timelines

/// The line, ticks and numbers along a map of time, which may be torn.
struct TimeAxis {
  @Boxed private(set) var story: DrawnRun
  let axes: Axes
  /// Whether a window between two ticks gets finer ones.
  let numbersEveryWindow: Bool
  /// Tells it from other axes of the picture.
  var name: String?
  /// Whether it has short windows, each of which should have a scale, in the unit of all that the picture covers.
  var isDense = false
  /// Whether it stands above an axis in milliseconds: a reader should not have to convert.
  var isAboveMilliseconds = false

  /// The usual least distance of ticks where time runs right, in pixels.
  static let spacing = 66.0

  /// Draws the axis with ticks on 1-2-5 steps, none inside folds.
  func draw(at across: Double, on canvas: inout Canvas) {
    let isDown = axes.orientation == .down
    let step = tickStep
    var last: (instant: Instant, along: Double, width: Double)?
    for window in axes.time.windows where window.end - window.start > 4 {
      let step = self.step(in: window, usually: step)
      let ticks = step.ticks(from: window.from, to: window.to)
      // A stub without a number would be a speck; so would a lone number below the last band of a gist.
      let isTail = story.showsGist && last != nil && window.end == axes.time.end
      guard window.end - window.start > 14 || !ticks.isEmpty && !isTail || !isDown else { continue }
      canvas.stroke(
        .line(
          axes.point(along: window.start, across: across),
          axes.point(along: window.end, across: across)),
        canvas.theme.rule, width: 1, Tag(.axis, style: name), in: .lane)
      for instant in ticks {
        let along = axes.time.position(instant)
        let text = step.label(instant, after: last?.instant)
        let digits = [TextRun(text, color: canvas.theme.muted)]
        let width = canvas.extent(digits, size: Metrics.smallSize, tabular: true).width
        // Wide numbers keep their distance from each other, from the unit and from the edge of the page.
        let excess = isDown ? 0 : max(along + width / 2 - (axes.time.end + Metrics.rightEnd - 9), 0)
        if let last, along - excess - last.along < (isDown ? 14 : max(34, (width + last.width) / 2 + 8)) { continue }
        if !isDown, story.facts.clock == nil, along - width / 2 < axes.time.start - Metrics.rightNameGap + 1 {
          continue
        }
        // The last window of a torn axis may have no other number.
        if excess > (axes.time.folds.isEmpty && !isDense ? 0 : width / 3) { continue }
        draw(tick: text, along, across, back: excess, on: &canvas)
        last = (instant, along, width)
      }
    }
    // Times of the day are wide, and the subtitle names their zone.
    if last != nil, isDown || story.facts.clock == nil {
      drawUnit(story.facts.clock?.zone ?? step.unit, at: across, on: &canvas)
    }
  }

  /// A finer step for a window that would have no number.
  private func step(in window: TimeMap.Window, usually usual: TickStep) -> TickStep {
    guard axes.orientation == .right, numbersEveryWindow else { return usual }
    let finer = [30.0, 12].map(step(apart:))
    return ([usual] + finer).first { $0.unit == usual.unit && !$0.ticks(from: window.from, to: window.to).isEmpty }
      ?? usual
  }

  /// The finest whose ticks are so many pixels apart.
  private func step(apart spacing: Double) -> TickStep {
    let own = TickStep.fitting(scale: axes.time.scale, spacing: spacing, upTo: story.to)
    let step = (isAboveMilliseconds ? own.inMilliseconds(upTo: story.to) : own)
      .shortened(upTo: isDense ? story.seen.end : .zero).counted(story.facts.header.isOrder).on(story.facts.clock)
    // The steps of a post-mortem have their instants in seconds.
    return story.showsDecisive ? step : step.onStopwatch(upTo: story.to)
  }

  private var tickStep: TickStep {
    let steps =
      (axes.orientation == .down
      ? [38] : (story.isChronicle || isDense) && !axes.time.folds.isEmpty ? [40] : [Self.spacing, 46])
      .map(step(apart:))
    // Two numbers hardly make a scale.
    return steps.first { step in axes.time.windows.reduce(0) { $0 + step.ticks(from: $1.from, to: $1.to).count } > 2 }
      ?? steps[0]
  }

  /// Where its ticks stand along the axis.
  var ticks: [Double] {
    axes.time.windows.flatMap { tickStep.ticks(from: $0.from, to: $0.to) }.map(axes.time.position)
  }

  private func draw(tick text: String, _ along: Double, _ across: Double, back: Double, on canvas: inout Canvas) {
    let isDown = axes.orientation == .down
    let length = isDown ? -4.0 : 4.0
    canvas.stroke(
      .line(axes.point(along: along, across: across), axes.point(along: along, across: across + length)),
      canvas.theme.rule, width: 1, Tag(.axis, style: "tick"), in: .lane)
    canvas.text(
      text, size: Metrics.smallSize, color: canvas.theme.muted,
      at: isDown ? Point(across - 8, along + 4) : Point(along - back, across + 16), anchor: isDown ? .end : .middle,
      tabular: true, Tag(.tick))
  }

  /// The unit stands in the margin, before all numbers.
  private func drawUnit(_ unit: String, at across: Double, on canvas: inout Canvas) {
    let place =
      axes.orientation == .down
      ? Point(across - 8, axes.time.start - 14) : Point(axes.time.start - Metrics.rightNameGap, across + 16)
    canvas.text(unit, size: Metrics.smallSize, color: canvas.theme.muted, at: place, anchor: .end, Tag(.tick))
  }
}
