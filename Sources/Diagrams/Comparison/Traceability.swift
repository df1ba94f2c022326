import Dialects
import Facts
import Timelines

/// Which messages of a small run with elections can be followed by eye.
struct Traceability {
  @Boxed private var story: DrawnRun
  private let effects: Effects
  private let isUpright: Bool
  /// The votes that a candidate counts, and the requests that they answer.
  private var counted: Set<Int> = []

  /// Messages that advance by fewer pixels cover their answers: among few nodes, among too many for ticks, and for each node where votes
  /// can be a trunk and losses ticks.
  private static let leastAdvance = (few: 2.5, many: 3.5, forEachNode: 3.0)
  /// From so many nodes on, a whole election is a knot.
  static let manyNodes = 5

  /// - Parameter advance: by how many pixels the usual message of the sheet does.
  static func isUpright(advance: Double, among nodes: Int) -> Bool {
    switch nodes {
    case ..<manyNodes: advance < leastAdvance.few
    case ...CompactTicks.mostLanes: advance < leastAdvance.forEachNode * Double(nodes)
    default: advance < leastAdvance.many
    }
  }

  /// The same for rounds in which all tell all, which need far more room.
  static func isSteep(advance: Double, among nodes: Int) -> Bool {
    nodes >= manyNodes && advance < 4 * leastAdvance.forEachNode * Double(nodes)
  }

  /// O(messages × leaderships).
  init(_ arrows: [Arrow], of story: DrawnRun, _ effects: Effects, isUpright: Bool) {
    (self.story, self.effects, self.isUpright) = (story, effects, isUpright)
    var asked: [[NodeID]: Arrow] = [:]
    // By the term that is asked for: an answer to a pre-vote has the one before.
    var votes: [Term: [(yes: Arrow, request: Arrow?)]] = [:]
    for arrow in arrows {
      if arrow.messageClass == .ask, !arrow.isLost { asked[[arrow.source, arrow.target]] = arrow }
      guard arrow.messageClass == .yes, !isLate(arrow) else { continue }
      let request = asked[[arrow.target, arrow.source]]
      votes[story.timeline.messages[(request ?? arrow).message].term, default: []].append((arrow, request))
    }
    for (term, all) in votes {
      // More than one for each node are a blot: of each kind, the first that make the winner's majority stand for all.
      let winner = story.facts.leaderships.first { $0.term == term }?.node ?? all.last?.yes.target
      let kinds = Dictionary(grouping: all.filter { $0.yes.target == winner }, by: \.yes.type).values
      let kept =
        all.count > story.nodes.count
        ? kinds.flatMap { $0.sorted { $0.yes.end < $1.yes.end }.prefix(story.timeline.nodes.count / 2) } : all
      for (yes, request) in kept { counted.formUnion([yes, request].compactMap { $0?.message }) }
    }
  }

  /// Of upright messages only those that a cut stops, and refusals that end a lead. Among many nodes, of an election only the votes
  /// that count, their requests, and what is lost on its way to a node that runs.
  func canFollow(_ arrow: Arrow) -> Bool {
    if arrow.lie != nil || arrow.isTelling || arrow.fate == .lost(.partition) { return true }
    if arrow.messageClass == .no, effects.changes.contains(arrow.message) { return true }
    if isUpright { return false }
    guard story.nodes.count >= Self.manyNodes, [.ask, .yes, .no].contains(arrow.messageClass) else { return true }
    return counted.contains(arrow.message) || arrow.isLost && arrow.fate != .lost(.down)
  }

  /// Whether a vote comes when its candidate leads already.
  private func isLate(_ vote: Arrow) -> Bool {
    story.facts.leaderships.contains {
      $0.node == vote.target && $0.stretch.from < vote.end && vote.end <= $0.stretch.to
    }
  }
}

extension ComparisonData.Row {
  /// Whether its nodes elect leaders, or try to.
  var hasElections: Bool {
    let capabilities = facts.dialect.capabilities
    return hasUpkeep
      || facts.leaderships.isEmpty && !facts.elections.isEmpty && capabilities.hasVotes && !capabilities.has(.decree)
  }

  /// Whether its nodes propose a single value in ballots.
  var hasBallots: Bool { facts.dialect.capabilities.has(.decree) && !facts.elections.isEmpty }

  /// Whether many nodes send more than an eye can follow, in ballots or in rounds in which all tell all. Not so in elections, in news
  /// and in transactions, which have rules of their own. O(events).
  var hasTangledLines: Bool {
    guard (Traceability.manyNodes...CompactTicks.mostLanes).contains(facts.nodes.count), !hasElections,
      facts.spreads.isEmpty, facts.transaction == nil,
      run.timeline.messages.count > CompactRun.mostWithReplies
    else { return false }
    var underWay = 0
    return hasBallots
      || run.timeline.events.contains { event in
        if event.isMessage { underWay = max(underWay + (event.kind == .send ? 1 : -1), 0) }
        return underWay >= 3 * facts.nodes.count
      }
  }

  /// Whether messages that set nothing off may be what it is about.
  var needsAllLines: Bool { !lesson.isEmpty || !facts.liars.isEmpty || facts.adversary != nil }

  /// The median time that its first thousand arrivals were on their way; nil where none is seen at both ends.
  var medianLatency: Elapsed? {
    var sent: [MessageID: Instant] = [:]
    var latencies: [Elapsed] = []
    for event in run.timeline.events {
      if event.kind == .send { sent[event.message] = event.time }
      if event.kind == .receive, let start = sent[event.message] { latencies.append(event.time - start) }
      if latencies.count == 1_000 { break }
    }
    return latencies.isEmpty ? nil : latencies.sorted()[latencies.count / 2]
  }
}
