import Dialects
package import Timelines

/// A long simulated run of a replicated log in which a few faults come and go, and all is routine between them.
///
/// No single election is what such a run is about: it is told fault by fault, each with what it costs.
package struct Chronicle: Hashable, Sendable {
  /// What a standstill is put down to; each has one.
  package enum Cause: Hashable, Sendable {
    case outage(Outage)
    case cut(Cut)
    /// The end of a fault, after which news gets through.
    case end
  }

  /// The times after the first leader in which no write can commit; where nobody votes, those in which nobody leads.
  package let standstills: [Vacancy]
  /// One for each of them.
  private var causes: [Cause] = []
  /// For so long after the edge of a fault, what happens may still come of it: the time of ten messages a node.
  package let aftermath: Elapsed
  /// Where nobody votes, and leaders are there and of no use for longer than there is none.
  package private(set) var weakness: Weakness?

  /// More cannot each be told.
  private static let mostFaults = 7
  /// Of each node: some seconds of heartbeats.
  private static let leastMessages = 150

  /// Nil for any other run, and where something else than its faults has to be told.
  init?(of episodes: Episodes) {
    let facts = episodes.facts
    let faults = facts.faults
    // One crash alone is told by the messages that follow it.
    guard faults.count <= Self.mostFaults, faults.count > 1 || !facts.cuts.isEmpty,
      facts.messages.sent >= Self.leastMessages * facts.nodes.count,
      facts.hasOneLog, Span(of: facts).isWhole, facts.hasOnlyOutagesAndCuts,
      // Among several faults, what a leader takes in vain from steady clients is one cost of many.
      episodes.overwrittenCommands().allSatisfy({
        facts.servesThroughFaults && faults.count > 1 && $0.holders.count < episodes.majority.size
      }),
      let first = facts.leaderships.first, faults.allSatisfy({ first.stretch.from < $0.from })
    else { return nil }
    let isOfWrites = facts.dialect.capabilities.hasVotes
    let gaps = (isOfWrites ? facts.unwritable : facts.leaderless).filter { !$0.isStartUp }
    standstills = gaps.map { Vacancy($0, isOfWrites: isOfWrites) }
    aftermath = Elapsed(microseconds: facts.end.microseconds / Int64(facts.messages.sent / facts.nodes.count) * 10)
    causes = gaps.compactMap { $0.isOpen ? nil : cause(ofGapAt: $0.from, in: facts) }
    guard causes.count == gaps.count else { return nil }
    guard !isOfWrites || episodes.majority.isKnown else { return nil }
    guard !isOfWrites else { return }
    let weakness = Weakness(of: facts, from: first.stretch.from)
    if weakness.inOffice > max(weakness.vacant, aftermath * 2) { self.weakness = weakness }
  }

  package func standstills(of cause: Cause) -> [Vacancy] { zip(standstills, causes).filter { $1 == cause }.map(\.0) }

  /// Nil where no fault explains it.
  private func cause(ofGapAt instant: Instant, in facts: RunFacts) -> Cause? {
    let outages = facts.outages.filter { $0.stretch.from == instant }
    if let fall = outages.first(where: { $0.ledTerm != nil }) { return .outage(fall) }
    let leader = facts.leaderships.last { $0.stretch.from < instant }?.node
    func harm(of cut: Cut) -> Int {
      facts.nodeIDs.count { other in
        leader.map { cut.separates($0, from: other) || cut.separates(other, from: $0) } ?? false
      }
    }
    if let cut = facts.cuts.filter({ $0.stretch.from == instant }).max(by: { harm(of: $0) < harm(of: $1) }) {
      return .cut(cut)
    }
    if let outage = outages.last { return .outage(outage) }
    let cut = facts.cuts.last { $0.stretch.holds(at: instant) }
    let end = facts.faults.map(\.to).filter { $0 <= instant && instant - $0 <= aftermath }.max()
    // A cut that has only just begun, and leaves the leader its majority, is not why.
    let isUnharmed = leader.map { 2 * facts.reach(of: $0, at: instant).count > facts.nodes.count } ?? false
    if let end, end >= cut?.stretch.from ?? .zero || isUnharmed { return .end }
    // In the middle of a cut, lost messages may as well be why.
    return facts.messages.lost(to: .loss) == 0 ? cut.map(Cause.cut) : nil
  }
}

/// The times in which no leader can exchange messages with a quorum, or none leads.
package struct Weakness: Hashable, Claimable {
  /// In order; they know where a window cuts them off.
  package let stretches: [Stretch]
  /// Of all leaders and faults, from which those follow.
  package let claims: [Claim]
  /// For how much of them nobody leads.
  fileprivate let vacant: Elapsed

  /// For how much of them somebody does.
  fileprivate var inOffice: Elapsed { stretches.map(\.length).reduce(Elapsed.zero, +) - vacant }

  fileprivate init(of facts: RunFacts, from start: Instant) {
    let majorities = facts.nodeIDs.map(facts.timesWithQuorum)
    let able = facts.leaderships.flatMap { lead in
      majorities[Int(lead.node.index)].filter { $0.from < lead.stretch.to && lead.stretch.from < $0.to }.map {
        Stretch(from: max($0.from, lead.stretch.from), to: min($0.to, lead.stretch.to))
      }
    }
    stretches = Stretch.gaps(between: able.sorted { $0.from < $1.from }, from: start, until: facts.end).map { gap in
      var gap = gap
      gap.isEarlier = facts.begin > .zero && gap.from == facts.begin
      gap.isLater = gap.isOpen && facts.end < facts.header.end
      return gap
    }
    claims = facts.leaderships.claims + facts.outages.claims + facts.cuts.claims
    vacant = facts.leaderless.filter { $0.from >= start }.map(\.length).reduce(.zero, +)
  }
}

extension RunFacts {
  /// When nodes are down or paused, and then when the network is cut.
  package var faults: [Stretch] { outages.map(\.stretch) + cuts.map(\.stretch) }

  /// The only cut, where there are two outages at most besides.
  package var soleCut: Cut? { cuts.count == 1 && outages.count <= 2 ? cuts[0] : nil }

  /// Whether it is of a simulated log whose leaders take turns without votes, with faults that are few enough to be looked at one by one.
  /// A recovery from an earlier one counts.
  package var hasFaultsAmongPrimaries: Bool {
    !dialect.capabilities.hasVotes && hasOneLog && faults.count <= Episodes.detailed
      && (!faults.isEmpty || earlierOutages.count <= Episodes.detailed && !recoveries.isEmpty)
  }

  /// However short it is, and wherever a window cuts it off; nil where nobody is in office during any of it.
  package var anyWeakness: Weakness? {
    guard hasFaultsAmongPrimaries, !leaderships.isEmpty else { return nil }
    let weakness = Weakness(of: self, from: leaderless.first(where: \.isStartUp)?.to ?? begin)
    return weakness.inOffice > .zero ? weakness : nil
  }

  var timesOfWeakLeaders: [Stretch]? { anyWeakness?.stretches }

  /// Where nobody votes, a leader stays in office without a quorum. Nil unless that takes a tenth of what is seen, and more than the
  /// time without any leader or with several; and where a window cuts it off.
  package var weakness: Weakness? {
    guard hasFaultsAmongPrimaries, let first = leaderships.first else { return nil }
    let weakness = Weakness(of: self, from: first.stretch.from)
    let isSeen =
      (begin == .zero || first.stretch.from == begin && weakness.stretches.first?.from != begin)
      && (end == header.end || weakness.stretches.last?.to != end)
    let shared = overlaps.map(\.stretch.length).reduce(Elapsed.zero, +)
    return isSeen && weakness.inOffice > max(weakness.vacant, shared) && weakness.inOffice * 10 > end - begin
      ? weakness : nil
  }

  /// How many a leader needs where nobody votes and a majority is not enough, as among liars; otherwise nil.
  package var supermajority: Int? {
    guard !dialect.capabilities.hasVotes, hasOneLog else { return nil }
    let size = dialect.quorums(.commit, of: timeline)[nodes.count]
    return size > nodes.count / 2 + 1 ? size : nil
  }

  /// When a node runs and can exchange messages with a majority, or the ``supermajority``, in order; who is recovering does not count,
  /// nor does a leader regain those that have left its term.
  /// O(faults² × nodes + restarts × events).
  package func timesWithQuorum(of node: NodeID) -> [Stretch] {
    let (recoveries, needed) = (recoveries, supermajority ?? nodes.count / 2 + 1)
    let leads = hasFaultsAmongPrimaries && !maySplitBrain ? leaderships.filter { $0.node == node }.map(\.stretch) : []
    let followed = leads.isEmpty ? [] : writable.filter { $0.node == node }.map(\.stretch)
    let turns = leads.map(\.to) + followed.map(\.from) + recoveries.map(\.stretch.to)
    let edges = Set(faults.flatMap { [$0.from, $0.to] } + turns + [begin, end]).sorted()
    return zip(edges, edges.dropFirst()).reduce(into: []) { times, part in
      let isDeserted = leads.contains { $0.holds(at: part.0) } && !followed.contains { $0.holds(at: part.0) }
      let absent = recoveries.filter { $0.stretch.holds(at: part.0) }.map(\.node)
      guard !isDeserted, reach(of: node, at: part.0).count(where: { !absent.contains($0) }) >= needed else { return }
      if times.last?.to == part.0 {
        times[times.count - 1].to = part.1
      } else {
        times.append(Stretch(from: part.0, to: part.1))
      }
    }
  }

  /// Whether its protocol replicates a log, of entries or of slots.
  package var keepsLog: Bool { dialect.capabilities.has(.log) || dialect.capabilities.has(.slots) }

  /// Whether it is of a simulated run in which the same nodes keep one log under a leader.
  package var hasOneLog: Bool {
    !isImported && shown == nil && !header.isOrder && nodes.count <= 12
      && keepsLog && !dialect.capabilities.has(.decree)
      && timeline.groups.isEmpty
      && membershipChanges.isEmpty && transaction == nil
  }

  /// Whether nothing else goes wrong, and clients ask for nothing, or for so much that it is routine. A cut that only comes again and again is a story of its own.
  fileprivate var hasOnlyOutagesAndCuts: Bool {
    violations.isEmpty && liars.isEmpty && clocks.isEmpty && diskFaults.isEmpty && hindrances.isEmpty
      && handovers.isEmpty
      && (servesThroughFaults
        ? staleReads.isEmpty : (requests.isEmpty || requests.count > 24) && timeline.operations.isEmpty)
      && cuts.allSatisfy { $0.isComplete(among: nodes.count) }
      && !(outages.isEmpty && cuts.count > 1 && cuts.allSatisfy { $0.sides == cuts[0].sides })
  }
}
