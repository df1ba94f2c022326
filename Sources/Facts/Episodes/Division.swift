package import Timelines

/// A cut, seen from the leader of that moment.
package struct Division: Hashable, Sendable {
  package var cut: Cut
  /// Who led when the cut began.
  package var leader: Leadership?
  /// Whether it cuts that leader off from anybody, and not only others from each other.
  package var partsLeader = false
  /// Running nodes that the leader could exchange messages with, itself included, for all that was cut, down or paused.
  package var reach: [NodeID] = []
  /// Whether it reaches nodes beside those, whose votes do not count.
  package var reachesNonVoters = false
  /// Whether those are a majority of its voters.
  package var reachesMajority = false
  /// Whether it could commit all the time until the heal.
  package var keepsMajority = false
  /// The leader elected in a newer term while the cut lasted and the old one still led or had just given up.
  package var rival: Leadership?
  /// Who came back from behind it with a newer term and deposed a leader.
  package var returning: Return?
}

/// A node that raised its term behind a cut and deposed a leader with it after the heal.
package struct Return: Hashable, Sendable {
  package var node: NodeID
  package var deposed: Leadership
  /// What carried the newer term to the leader.
  package var message: Message
  /// That term.
  package var term: Term
  package var cut: Cut
}

extension Cut {
  /// Whether it stops a message from `source` to `target`.
  package func separates(_ source: NodeID, from target: NodeID) -> Bool {
    Partition(sides: sides, oneWay: oneWay).separates(source, from: target)
  }

  /// Whether every node of a run of `count` is on one of its sides.
  package func isComplete(among count: Int) -> Bool { Set(sides.flatMap { $0 }).count == count }
}

extension Episodes {
  package func division(_ cut: Cut) -> Division {
    var division = Division(cut: cut)
    division.returning = returns.first { $0.cut.partition == cut.partition }
    guard let leader = leaderAwake(at: cut.stretch.from) else { return division }
    let voters = Set(facts.membership(of: leader.node, at: cut.stretch.from).electors)
    let reached = facts.reach(of: leader.node, at: cut.stretch.from)
    division.reach = reached.filter(voters.contains)
    division.reachesNonVoters = reached.contains { $0 != leader.node && !voters.contains($0) }
    division.reachesMajority = isMajority(division.reach, for: leader.node, at: cut.stretch.from)
    division.leader = leader
    division.partsLeader = facts.nodeIDs.contains { cut.separates(leader.node, from: $0) }
    division.keepsMajority = facts.writable.contains { part in
      part.node == leader.node && part.term == leader.term && part.stretch.from <= cut.stretch.from
        && part.stretch.to >= cut.stretch.to
    }
    if let next = leadership(after: cut.stretch.from, newerThan: leader.term), next.node != leader.node,
      !division.reachesMajority, next.stretch.from <= cut.stretch.to
    {
      division.rival = next
    }
    return division
  }

  /// The cut that has left a leader without a majority, if it still has none when it steps down, and no message makes it. O(cuts + log events).
  package func cut(ending lead: Leadership) -> Cut? {
    let (events, end) = (facts.timeline.events, lead.stretch.to)
    let then = events.partitioningIndex { $0.time >= end }..<events.partitioningIndex { $0.time > end }
    let isTold = then.contains { events[$0].node == lead.node && facts.timeline.because(ofEvent: $0) != nil }
    if isTold || isMajority(facts.reach(of: lead.node, at: end), for: lead.node, at: end) { return nil }
    return divisions.first { $0.leader == lead && !$0.reachesMajority && $0.cut.stretch.holds(at: end) }?.cut
  }

  /// The cut that leaves `node` without a majority at `time`, whoever else is down.
  package func division(isolating node: NodeID, at time: Instant) -> Division? {
    divisions.first { isolates($0.cut, node, at: time) }
  }

  private func isolates(_ cut: Cut, _ node: NodeID, at time: Instant) -> Bool {
    cut.stretch.holds(at: time) && !cut.oneWay
      && !isMajority(facts.nodeIDs.filter { !cut.separates(node, from: $0) }, for: node, at: time)
  }

  /// The cut that keeps `node` from a majority or from hearing `leader` at `time`.
  package func cut(parting node: NodeID, from leader: Leadership?, at time: Instant) -> Cut? {
    division(isolating: node, at: time)?.cut
      ?? leader.flatMap { leader in
        facts.cuts.first { $0.stretch.holds(at: time) && $0.separates(leader.node, from: node) }
      }
  }

  func comeback(_ leader: Leadership) -> Return? {
    guard case .steppedDown(_, let id?) = leader.ending else { return nil }
    let (message, term) = (facts.message(id), facts.newestTerm(in: id))
    let culprit = message.source
    let deposedAt = leader.stretch.to
    let isOutlived = facts.leaderships.contains { $0.term > leader.term && $0.stretch.from <= deposedAt }
    if isOutlived { return nil }
    let cut = facts.cuts.prefix(Self.detailed).last { cut in
      !cut.stretch.isOpen && cut.stretch.to <= deposedAt
        && (cut.separates(culprit, from: leader.node) || cut.separates(leader.node, from: culprit))
    }
    guard let cut else { return nil }
    // A leader that the cut has left without a majority is the one that comes back.
    let lastOfCut = cut.stretch.to - .microseconds(1)
    if !facts.isImported, leader.stretch.holds(at: lastOfCut), isolates(cut, leader.node, at: lastOfCut) { return nil }
    // Until it hears of the leader after the heal, it may stand once more.
    let hasHeard = facts.events(from: cut.stretch.to, to: deposedAt).contains {
      $0.kind == .state && $0.node == culprit && $0.role == .follower
    }
    let own = facts.elections.filter { $0.term > leader.term }.flatMap { election in
      election.candidacies.filter { $0.node == culprit }.map { (term: election.term, start: $0.start) }
    }
    let goesOn = !hasHeard && own.contains { $0.term == term && $0.start > cut.stretch.to }
    let stood = own.contains {
      cut.stretch.covers($0.start) && (!term.isKnown || $0.term == term || goesOn && $0.term < term)
    }
    return stood ? Return(node: culprit, deposed: leader, message: message, term: term, cut: cut) : nil
  }
}
