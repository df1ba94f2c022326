import Facts
import Telling
import Timelines

/// A few exchanges in a row that the enlargement of a gist shows. Each step spares something that would cross the votes or
/// acknowledgements which decide; ``ZoomWindow/passage(of:in:)`` chooses the exchanges.
struct Passage {
  var window: ZoomWindow
  /// By start.
  var arrows: [Arrow]
  /// The nodes that get no lane in it.
  var absent: Set<NodeID> = []

  /// A passage that is shorter has messages so flat that they run along the lanes they pass.
  private static let leastLatencies: Int64 = 6

  /// Among more than five nodes without the votes of those who lose beside a winner, since their ribbons say so; a vote that is lost by
  /// chance stays, with its request. Where rivals remain, without the requests that have no answer here.
  func withoutLosers(in story: DrawnRun) -> Passage {
    let askers = Set(arrows.filter { $0.messageClass == .ask }.map(\.source))
    guard askers.count > 1 else { return self }
    let victories = story.facts.leaderships.filter { window.contains($0.stretch.from) }
    func isAnswered(_ ask: Arrow, by answer: Arrow) -> Bool { answer.source == ask.target && answer.start == ask.end }
    func isOfLoser(_ arrow: Arrow) -> Bool {
      guard [.ask, .yes, .no].contains(arrow.messageClass), !arrow.isLost || arrow.isDoomed,
        !arrows.contains(where: { $0.isLost && isAnswered(arrow, by: $0) })
      else { return false }
      let candidate = arrow.isAnswer ? arrow.target : arrow.source
      return askers.contains(candidate) && !victories.contains { $0.node == candidate }
        && victories.contains { $0.stretch.from - arrow.start < story.typicalLatency * 5 }
    }
    var passage = self
    if story.nodes.count > 5 { passage.arrows.removeAll(where: isOfLoser) }
    let kept = passage.arrows
    passage.arrows.removeAll { ask in
      ask.messageClass == .ask && !ask.isLost && !kept.contains { isAnswered(ask, by: $0) }
        && !story.facts.leaderships.contains { $0.node == ask.target && $0.stretch.to == ask.end }
    }
    return passage
  }

  /// The nodes that only hear broadcasts in it and only follow in `part` of the run: what is left is the majority that decides.
  /// Up to six nodes there are none, unless nothing is broadcast.
  ///
  /// - Parameter needed: nodes that are none of them in any case.
  func listeners(in overview: Overview, during part: DrawnRun, but needed: Set<NodeID> = []) -> Set<NodeID> {
    let fans = Dictionary(grouping: arrows) { [Int64($0.source.index), $0.start.microseconds] }.values
    let addressed = fans.flatMap { fan in fan.filter { fan.count <= 2 || $0.isLost && !$0.isDoomed } }
    let remarks = overview.callouts.filter { window.contains($0.at) }
    let active = arrows.map(\.source) + addressed.map(\.target) + remarks.compactMap(\.node)
    let lanes = part.lanes(among: overview.order, with: needed.union(active))
    // A broadcast that nobody answers needs those who hear it.
    let isHeard = lanes.count > 3 && fans.allSatisfy { $0.contains { lanes.contains($0.target) } }
    guard overview.options.nodes.isEmpty, fans.allSatisfy({ $0.count <= 2 }) || overview.order.count > 6 && isHeard
    else { return [] }
    return Set(overview.order).subtracting(lanes)
  }

  /// The same on all lanes but those of `nodes`.
  func without(_ nodes: Set<NodeID>) -> Passage {
    Passage(window: window, arrows: arrows.filter { !nodes.contains($0.target) }, absent: nodes)
  }

  /// The messages that have to be followed, and for which lanes are arranged.
  func essentials(in story: DrawnRun) -> [Arrow] { arrows.filter { !$0.isDoomed && !isGreeting($0, story) } }

  /// The same on lanes in this order: what a wall stops, and the round by which a leader makes itself known, stay where they pass no lane
  /// and meet no late vote. It ends with the last message or remark that is left.
  func laid(on lanes: [NodeID], in overview: Overview) -> Passage {
    let story = overview.story
    let essentials = essentials(in: story)
    var passage = self
    passage.arrows.removeAll { arrow in
      guard !essentials.contains(arrow) else { return false }
      guard let from = lanes.firstIndex(of: arrow.source), let to = lanes.firstIndex(of: arrow.target),
        abs(from - to) == 1
      else { return true }
      if arrow.isDoomed { return !story.facts.cuts.contains { $0.parts(lanes, after: min(from, to)) } }
      return essentials.contains { $0.target == arrow.source && $0.start < arrow.start && arrow.start < $0.end }
    }
    let remarks = overview.callouts.map(\.at).filter(window.contains)
    passage.window.to = min((passage.arrows.map(\.end) + remarks).max() ?? .never, window.to)
    return passage
  }

  /// Its time, with half a latency before and after it; with more where its messages would lie too flat without, but not so much that
  /// another remark or client comes into sight.
  func windowWithAir(in overview: Overview) -> ZoomWindow {
    let story = overview.story
    let latency = story.typicalLatency.microseconds
    let lack = Self.leastLatencies * latency - (window.to - window.from).microseconds
    let half = Elapsed(microseconds: latency / 2)
    let air = Elapsed(microseconds: min(max(lack / 2, latency / 2), latency * 9 / 5))
    let others =
      overview.callouts.map(\.at)
      + story.localEvents.filter { [.request, .response].contains($1.kind) }.map(\.event.time)
    let before = others.filter { $0 < window.from - half }.max().map { $0 + half } ?? story.from
    let after = others.filter { $0 > window.to + half }.min().map { $0 - half } ?? story.to
    var from = min(max(window.from - air, before), window.from - half)
    // Of a cut that ends at the very edge a speck would be seen.
    if let heal = story.facts.cuts.map(\.stretch.to).first(where: (from...window.from).contains) {
      from = min(from, heal - story.typicalLatency)
    }
    return ZoomWindow(
      from: max(from, story.from), to: min(max(min(window.to + air, after), window.to + half), story.to))
  }

  /// Whether it is of the first round of a leader, has no answer here, and deposes nobody.
  private func isGreeting(_ arrow: Arrow, _ story: DrawnRun) -> Bool {
    let leads = story.facts.leaderships
    return arrow.messageClass == .append && !arrow.isLost
      && leads.contains { $0.node == arrow.source && $0.stretch.from == arrow.start }
      && !leads.contains { $0.node == arrow.target && $0.stretch.to == arrow.end }
      && !arrows.contains { $0.messageClass == .ok && $0.target == arrow.source }
  }
}
