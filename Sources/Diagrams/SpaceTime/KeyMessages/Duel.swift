import Facts
import Telling
import Timelines

/// Two proposers who outbid each other until one decides, as one acceptor between their lanes sees them.
///
/// Its overview has every proposal that this acceptor gets, and how it answers; the ballot that decides is enlarged with both majorities.
struct Duel {
  /// From top to bottom: who proposes first, the acceptor, the rival.
  let lanes: [NodeID]
  /// The ballot that decides.
  let ending: Passage
  private let decision: Instant
  @Boxed private var story: DrawnRun

  /// With more, the pills of the acceptor leave no room for lines.
  private static let mostBallots = 8
  /// Of the time up to the decision, on a page of usual width.
  private static let shareOfHalfPill = 0.027

  /// Nil among fewer than five nodes, where anything is lost, fails or has a note, for a longer duel, and where the pills of every acceptor would hide its answers.
  init?(in story: DrawnRun) {
    let facts = story.facts
    guard story.isDuel, story.nodes.count > 4, story.firstFault == nil, facts.notes.isEmpty, facts.adversary == nil,
      !story.arrows.contains(where: \.isLost), let decision = facts.decided.first,
      facts.elections.count(where: { $0.start < decision.at }) <= Self.mostBallots,
      let ending = Passage.ballot(of: decision, in: story), ending.window.from > facts.elections[1].start
    else { return nil }
    let rivals = facts.elections.flatMap(\.candidates)
    // Under the pill of a higher ballot, an acceptance would seem to break that promise.
    func isClear(_ node: NodeID) -> Bool {
      let reach = Elapsed(microseconds: Int64(Double((decision.at - story.from).microseconds) * Self.shareOfHalfPill))
      let promises = Lane(node, in: story).terms.map(\.at).filter { $0 > story.from && $0 <= decision.at }
      let acceptances = story.arrows.filter { $0.source == node && $0.messageClass == .ok }.map(\.start)
      return zip(promises, promises.dropFirst()).allSatisfy { $1 - $0 > reach * 2 }
        && !acceptances.contains { at in promises.contains { at <= $0 && $0 - at < reach } }
    }
    // One that both majorities count is found again in the enlargement.
    func worth(_ node: NodeID) -> (Int, Int) {
      let refusals = story.arrows.count { $0.source == node && $0.messageClass == .no && $0.end <= decision.at }
      return refusals == 0 ? (0, 0) : (ending.arrows.count { $0.source == node }, refusals)
    }
    guard let acceptor = story.nodes.filter({ !rivals.contains($0) && isClear($0) }).max(by: { worth($0) < worth($1) }),
      worth(acceptor).1 > 0, let second = rivals.first(where: { $0 != rivals[0] })
    else { return nil }
    (lanes, self.ending, self.decision, self.story) = ([rivals[0], acceptor, second], ending, decision.at, story)
  }

  /// Its run up to the decision.
  var run: DrawnRun {
    let air = Elapsed(microseconds: story.typicalLatency.microseconds * 2 / 3)
    var run = story.part(from: story.from, to: min(decision + air, story.endOfDuel(after: decision), story.to))
    run.followsAcceptor = true
    return run
  }

  /// The lines of its overview. Only the first ballot of each rival has its first phase; later the pills of the acceptor stand for that.
  var lines: [Arrow] {
    let firsts = lanes.compactMap { node in story.facts.elections.first { $0.candidates.contains(node) }?.term }
    return story.arrows.filter { arrow in
      guard lanes.contains(arrow.source), lanes.contains(arrow.target), abs(lanes.way(of: arrow)) == 1,
        arrow.fate == .received, !arrow.isDuplicate, arrow.end <= story.to
      else { return false }
      return [.append, .ok, .no].contains(arrow.messageClass)
        || [.ask, .yes].contains(arrow.messageClass) && firsts.contains(arrow.term)
    }
  }

  /// Those on what the rivals do: what several acceptors do together, no line shows.
  func remarks(among callouts: [Callout]) -> [Callout] {
    let turns = story.facts.elections.map(\.start) + story.facts.leaderships.map(\.stretch.from)
    return callouts.filter { turns.contains($0.at) || $0.at == decision }
  }
}
