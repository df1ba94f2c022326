import Facts
import Telling
import Timelines

extension ZoomWindow {
  /// A few exchanges in a row that an enlargement shows whole.
  struct Passage {
    var window: ZoomWindow
    var arrows: [Arrow]
  }

  /// Messages that advance by this many pixels are read in the overview.
  private static let slanted = 48.0
  /// In latencies: the most that is to scale in a passage, and the silence from which on it is torn.
  private static let mostLatencies = 8.0
  private static let tearingLatencies = 1.6
  /// Less than the remark on a fault or on a victory weighs.
  private static let costOfTear = 50

  /// Whether the messages of an overview stand too upright to be followed.
  static func isSteep(_ overview: Overview) -> Bool {
    Double(overview.story.typicalLatency.microseconds) * overview.time.scale < slanted
  }

  /// The exchanges in a row of which the weightiest remarks tell, with the faults between them, where they are few enough to be followed;
  /// nil when no remark tells of any.
  static func passage(of gist: Gist, in overview: Overview) -> Passage? {
    let story = overview.story
    let steps = steps(of: gist, in: story)
    let latency = Double(max(story.typicalLatency.microseconds, 1))
    var best: (score: Int, passage: Passage)?
    for first in steps.indices where !isSecondToAsk(first, in: steps) {
      var passage = Passage(window: ZoomWindow(from: steps[first].from, to: steps[first].from), arrows: [])
      var (toScale, tears, idle) = (0.0, 0, 0)
      for step in steps[first...] {
        let isTorn = Double((step.from - passage.window.to).microseconds) / latency > tearingLatencies
        let added = max(step.to, passage.window.to) - (isTorn ? step.from : passage.window.to)
        toScale += Double(added.microseconds) / latency
        tears += isTorn ? 1 : 0
        passage.window.to = max(passage.window.to, step.to)
        passage.arrows += step.arrows
        guard toScale <= mostLatencies, tears <= 3, passage.arrows.count <= 2 * story.nodes.count + 12 else { break }
        // Messages are welcome where a remark tells of their exchange.
        if weight(of: ZoomWindow(from: step.from, to: step.to), in: overview) == 0 { idle += step.arrows.count + 1 }
        let weight = weight(of: passage.window, in: overview)
        let score = weight + passage.arrows.count - 4 * idle - costOfTear * tears
        if weight > 0, passage.arrows.count > 3, score > best?.score ?? 0 { best = (score, passage) }
      }
    }
    guard var passage = best?.passage else { return nil }
    let air = Elapsed(microseconds: Int64(latency / 2))
    passage.window = ZoomWindow(
      from: max(passage.window.from - air, story.from), to: min(passage.window.to + air, story.to))
    passage.arrows.sort { ($0.start, $0.message, $0.end) < ($1.start, $1.message, $1.end) }
    return passage
  }

  /// Whether a step is a request for votes while that of a rival is under way: a passage has both or neither.
  private static func isSecondToAsk(_ index: Int, in steps: [Gist.Exchange]) -> Bool {
    func asks(_ step: Gist.Exchange) -> Bool { step.arrows.first?.messageClass == .ask }
    return index > 0 && asks(steps[index]) && asks(steps[index - 1]) && steps[index - 1].to > steps[index].from
  }

  /// The exchanges, and between them the instants at which nodes go down, come back or are asked, and at which cuts begin and end; by start.
  private static func steps(of gist: Gist, in story: DrawnRun) -> [Gist.Exchange] {
    let stretches = story.facts.outages.map(\.stretch) + story.facts.cuts.map(\.stretch)
    let instants = stretches.flatMap { [$0.from, $0.to] } + story.facts.requests.flatMap(\.attempts).map(\.at)
    let others = Set(instants).filter { story.from < $0 && $0 < story.to }.map {
      Gist.Exchange(arrows: [], from: $0, to: $0)
    }
    return (others + gist.exchanges).enumerated()
      .sorted { ($0.element.from, $0.offset) < ($1.element.from, $1.offset) }.map(\.element)
  }

  /// Of the remarks in it: minor ones are not worth a tear, and what the headline is about outweighs any two others.
  private static func weight(of window: ZoomWindow, in overview: Overview) -> Int {
    overview.callouts.filter { window.contains($0.at) }.reduce(0) { $0 + max(2 * $1.weight - 90, 10) }
      + (overview.story.caption.focus.map(window.contains) ?? false ? 200 : 0)
  }
}
