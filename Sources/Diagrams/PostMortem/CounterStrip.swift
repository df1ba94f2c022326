public import Facts
import Scenes
import Telling
public import Timelines

/// Another run to hold a picture against, such as the same fault under a counter-measure.
public struct ComparedRun: Sendable {
  /// What it is called in the picture.
  public var name: String
  /// What is told of it; its dialect says what its strip asks.
  @Boxed public var facts: RunFacts

  /// A run under a name of its own.
  public init(name: String, facts: RunFacts) { (self.name, self.facts) = (name, facts) }
}

/// The strip of another run under a plot, on the same axis: the first fault of both stands at one place.
struct CounterStrip {
  private let name: String
  private var strip: LeaderStrip

  /// Nil where the other run has nothing to show in the time that is drawn.
  init?(_ other: ComparedRun, under run: DrawnRun, _ time: TimeMap) {
    func firstFault(_ facts: RunFacts) -> Instant { facts.incidents.first?.stretch.from ?? .zero }
    let shift = firstFault(other.facts) - firstFault(run.facts)
    var options = FigureOptions()
    options.from = max(run.from + shift, .zero)
    options.to = min(run.to + shift, other.facts.end)
    guard let from = options.from, let to = options.to, from < to,
      var part = try? DrawnRun(other.facts.timeline, other.facts, caption: Caption(), options: options)
    else { return nil }
    part.showsDecisive = true
    let frame = RightFrame(
      part, order: [], from: from, to: to, start: time.position(from - shift),
      width: time.position(to - shift) + Metrics.rightEnd, gap: 0)
    name = other.name
    strip = LeaderStrip(story: part, time: frame.time)
    strip.isOfLanes = false
    if strip.rows == 0 { return nil }
  }

  /// Draws a heading and the strip from `y` on; returns the y below.
  func draw(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let heading = Prose([
      .init(name, strong: true), .init(" on the same axis, with its first fault at the same place"),
    ])
    let lines = page.lines(of: heading, width: page.right - page.left, canvas: canvas)
    page.draw(note: lines, at: Point(page.left, y + 12), on: &canvas)
    let top = y + Double(lines.count) * Metrics.noteLeading + 20
    strip.drawLengths(above: top, on: &canvas)
    strip.draw(from: top, on: &canvas)
    return top + strip.height
  }
}
