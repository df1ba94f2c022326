import Facts
import Scenes
import Telling
import Timelines

/// The row "client": one request that is made again and again, as a block from each try to the next. Among close lanes its arrows would
/// be strewn about, and their order hard to find.
struct TryRow {
  static let title = "client"

  @Boxed private var story: DrawnRun
  private let time: TimeMap
  private let request: ClientRequest

  /// Nil unless all tries of a run that ``DrawnRun/isRetried`` are on the axis.
  init?(_ story: DrawnRun, _ time: TimeMap) {
    guard story.isRetried, let request = story.facts.requests.first,
      request.attempts.allSatisfy({ story.contains($0.at) && !time.isFolded($0.at) })
    else { return nil }
    (self.story, self.time, self.request) = (story, time, request)
  }

  /// Draws the row right below the strip that ends at `y`, and returns where it ends.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    let (top, theme) = (y - LeaderStrip.air + 2, canvas.theme)
    canvas.text(
      Self.title, size: Metrics.smallSize, color: theme.muted,
      at: Point(time.start - 8, top + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    for (index, attempt) in request.attempts.enumerated() {
      let end = request.attempts.dropFirst(index + 1).first?.at ?? story.to
      let (deed, isServed) = outcome(of: attempt, before: end)
      let rect = time.block(attempt.at, end, below: top)
      canvas.fill(
        .roundedRect(rect, radius: 2), isServed ? theme.yesFill : theme.clientFill,
        Tag(.strip, node: story.timeline.name(attempt.node), style: "try"), in: .band)
      let (number, name, room) = (index + 1, story.timeline.name(attempt.node), time.unfolded(rect))
      let words = ["try \(number) at \(name): \(deed)", "try \(number): \(deed)", "try \(number)", "\(number)"]
        .first { canvas.width($0, size: Metrics.smallSize, weight: .semibold) + 8 <= room.width }
      guard let words else { continue }
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: theme.ink,
        at: Point(room.minX + 4, room.center.y + 4),
        Tag(.stripText, style: "try"))
    }
    return top + Metrics.stripHeight + 2 + LeaderStrip.air
  }

  private func outcome(of attempt: ClientRequest.Attempt, before end: Instant) -> (words: String, isServed: Bool) {
    let response = story.localEvents.first { _, event in
      event.kind == .response && event.node == attempt.node && attempt.at <= event.time && event.time < end
    }
    guard let response else { return ("no answer", false) }
    if response.event.succeeded { return ("done", true) }
    return (story.timeline.foundNodeDown(atResponse: response.index) ? "down" : "refused", false)
  }
}

extension DrawnRun {
  /// Whether it is the gist of one request that is tried three to eight times in search of a leader.
  var isRetried: Bool {
    showsGist && facts.requests.count == 1 && (3...8).contains(facts.requests[0].attempts.count) && facts.cuts.isEmpty
      && !facts.leaderships.isEmpty
  }
}
