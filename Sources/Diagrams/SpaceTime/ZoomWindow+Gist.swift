import Facts
import Telling
import Timelines

extension DrawnRun {
  /// The overwritten entry that the headline of a gist is about.
  var overwritingOfHeadline: Overwriting? { showsGist ? facts.overwritings.first { $0.at == caption.focus } : nil }
}

extension ZoomWindow {
  /// A few exchanges in a row that an enlargement shows whole.
  struct Passage {
    var window: ZoomWindow
    var arrows: [Arrow]
    /// The nodes that get no lane in it.
    var absent: Set<NodeID> = []
  }

  /// Messages that advance by this many pixels are read in the overview.
  private static let slanted = 48.0
  /// In latencies: the most that is to scale in a passage, and the silence from which on it is torn.
  private static let mostLatencies = 8.0
  private static let tearingLatencies = 1.6
  /// Less than the remark on a fault or on a victory weighs.
  private static let costOfTear = 50
  /// More messages than these crowd a passage.
  private static let crowd = 24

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
    let overwriting = story.overwritingOfHeadline
    let earliest = overwriting.flatMap { start(of: $0, gist, in: story) } ?? story.from
    for first in steps.indices where !isSecondToAsk(first, in: steps) && steps[first].from >= earliest {
      var passage = Passage(window: ZoomWindow(from: steps[first].from, to: steps[first].from), arrows: [])
      var (toScale, tears, idle) = (0.0, 0, 0)
      // Before an entry is overwritten, a cut heals and rounds go by.
      let freeTears = overwriting != nil && steps[first].from == earliest ? 2 : 0
      for step in steps[first...] {
        let isTorn = Double((step.from - passage.window.to).microseconds) / latency > tearingLatencies
        let added = max(step.to, passage.window.to) - (isTorn ? step.from : passage.window.to)
        toScale += Double(added.microseconds) / latency
        tears += isTorn ? 1 : 0
        passage.window.to = max(passage.window.to, step.to)
        passage.arrows += step.arrows
        guard toScale <= mostLatencies, tears <= 3, passage.arrows.count <= 2 * story.nodes.count + 12 else { break }
        // Messages are welcome where a remark tells of their exchange.
        // One at the start of a round with its answers tells of the victory before it; a crowded passage can spare any round.
        let isCrowded = passage.arrows.count > crowd
        let isRound = step.arrows.contains { $0.messageClass == .ok || isCrowded && $0.messageClass == .append }
        let own = ZoomWindow(from: step.from + .microseconds(isRound ? 1 : 0), to: step.to)
        let isOpening = overwriting != nil && step.from == earliest
        if weight(of: own, in: overview) == 0, !isOpening { idle += step.arrows.count + 1 }
        let weight = weight(of: passage.window, in: overview)
        let score = weight + passage.arrows.count - 4 * idle - costOfTear * max(tears - freeTears, 0)
        if weight > 0, passage.arrows.count > (overwriting == nil ? 3 : 2), score > best?.score ?? 0 {
          best = (score, passage)
        }
      }
    }
    guard var passage = best?.passage else { return nil }
    // The answer shows that the new entry is taken, and keeps that instant off the edge.
    if let lost = overwriting, passage.window.contains(lost.at),
      let answer = story.arrows.first(where: { $0.source == lost.node && $0.start == lost.at && $0.end <= story.to }),
      !passage.arrows.contains(answer)
    {
      passage.arrows.append(answer)
      passage.window.to = max(passage.window.to, answer.end)
    }
    if overview.options.nodes.isEmpty { passage = withoutListeners(passage, in: overview) }
    let air = Elapsed(microseconds: Int64(latency / 2))
    passage.window = ZoomWindow(
      from: max(passage.window.from - air, story.from), to: min(passage.window.to + air, story.to))
    passage.arrows.sort { ($0.start, $0.message, $0.end) < ($1.start, $1.message, $1.end) }
    return passage
  }

  /// Where the tale of an overwritten entry begins: at the heal, if several messages follow that, or else when its successor is asked for.
  private static func start(of lost: Overwriting, _ gist: Gist, in story: DrawnRun) -> Instant? {
    let heal = story.facts.cuts.map(\.stretch.to).filter { $0 <= lost.at }.max() ?? lost.at
    if gist.arrows.count(where: { heal <= $0.start && $0.end <= lost.at }) > 2 { return heal }
    return story.facts.requests.last { $0.text == lost.new }?.at
  }

  /// The passage without the nodes that only hear broadcasts in it: what is left is the majority that decides. Up to six nodes
  /// all stay, unless nothing is broadcast.
  private static func withoutListeners(_ passage: Passage, in overview: Overview) -> Passage {
    let fans = Dictionary(grouping: passage.arrows) { [Int64($0.source.index), $0.start.microseconds] }.values
    let addressed = fans.flatMap { fan in fan.filter { fan.count <= 2 || $0.isLost && !$0.isDoomed } }
    let remarks = overview.callouts.filter { passage.window.contains($0.at) }
    let needed = passage.arrows.map(\.source) + addressed.map(\.target) + remarks.compactMap(\.node)
    let part = overview.story.part(from: passage.window.from, to: passage.window.to)
    let lanes = part.lanes(among: overview.order, with: Set(needed))
    // A broadcast that nobody answers needs those who hear it.
    let isHeard = lanes.count > 3 && fans.allSatisfy { $0.contains { lanes.contains($0.target) } }
    guard lanes.count < overview.order.count, fans.allSatisfy({ $0.count <= 2 }) || overview.order.count > 6 && isHeard
    else { return passage }
    let arrows = passage.arrows.filter { lanes.contains($0.target) }
    let last = min((arrows.map(\.end) + remarks.map(\.at)).max() ?? .never, passage.window.to)
    return Passage(
      window: ZoomWindow(from: passage.window.from, to: last), arrows: arrows,
      absent: Set(overview.order).subtracting(lanes))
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

  /// Of the remarks in it: minor ones are not worth a tear, and what the headline is about outweighs any two others. The
  /// answer to a client does not: the round before it is like any other.
  private static func weight(of window: ZoomWindow, in overview: Overview) -> Int {
    let focus = overview.story.caption.focus
    let isAnswer = focus != nil && overview.story.facts.requests.contains { $0.answered?.at == focus }
    let remarks = overview.callouts.filter { window.contains($0.at) }
    return remarks.reduce(0) { $0 + (isAnswer && $1.at == focus ? 10 : max(2 * $1.weight - 90, 10)) }
      + (!isAnswer && focus.map(window.contains) ?? false ? 200 : 0)
  }
}
