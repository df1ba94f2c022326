package import Timelines

/// An election that was won, and what it ended.
package struct Victory: Hashable, Sendable {
  /// What a time without a leader was due to.
  package enum Cause: Hashable, Sendable {
    case higherTerm(Return)
    case fall(Fall)
  }

  package var winner: NodeID
  package var term: Term
  package var at: Instant
  /// Whose yes completed the majority, as far as that is known.
  package var decidingVoter: NodeID?
  /// The only node whose yes arrived later.
  package var lateVoter: NodeID?
  /// The time without a leader that it ended, unless that began with the run.
  package var gap: Stretch?
  package var cause: Cause?
}

/// Votes that were granted to one candidate and did not arrive, all for one reason.
package struct LostGrants: Hashable, Sendable {
  package var candidate: NodeID
  package var term: Term
  package var voters: [NodeID]
  package var cause: DropCause
  /// When the first was sent.
  package var sent: Instant
  /// When the last was lost.
  package var settled: Instant
}

extension Episodes {
  /// Nil for an election without a winner.
  package func victory(in election: Election) -> Victory? {
    guard case .won(let winner, let at) = election.outcome else { return nil }
    var victory = Victory(winner: winner, term: election.term, at: at)
    if let candidacy = election.candidacies.first(where: { $0.node == winner }) {
      let voters = candidacy.votes.filter { $0.isGrant && $0.received.map { $0 <= at } ?? false }
      // Voters are told by when their answers came: logs do not say which answer decided.
      let majority = majority(of: winner, at: at)
      if majority.isKnown, candidacy.votesInTime == majority.size {
        let last = voters.filter { $0.received.map { at - $0 <= facts.tolerance } ?? false }.map(\.voter)
        victory.decidingVoter = last.count > 1 ? lastHeard(of: last, by: winner, before: at) : last.first
      }
      // A vote that arrives again is no second one.
      let inTime = Set(voters.map(\.voter))
      let late = candidacy.votes.filter {
        $0.isGrant && !inTime.contains($0.voter) && $0.received.map { $0 > at } ?? false
      }
      // Of two that arrive as good as together, none is late.
      let length = at - candidacy.start
      if late.count == 1, let arrival = late[0].received, (arrival - at).microseconds * 50 > length.microseconds {
        victory.lateVoter = late[0].voter
      }
    }
    if let gap = facts.leaderless.first(where: { $0.to == at && !$0.isStartUp }) {
      victory.gap = gap
      victory.cause = cause(of: gap)
    }
    return victory
  }

  /// Whose yes the lines of the winner have last before its lead: equal stamps prove no order.
  private func lastHeard(of voters: [NodeID], by winner: NodeID, before at: Instant) -> NodeID? {
    let own = facts.events(from: at - facts.tolerance, to: at).filter { $0.node == winner }
    let votes = own.prefix { $0.kind != .state || $0.role != .leader }.filter { $0.kind == .receive }.map {
      facts.message($0.message)
    }
    return votes.last { $0.messageClass == .yes && voters.contains($0.source) }?.source
  }

  private func cause(of gap: Stretch) -> Victory.Cause? {
    if let returning = returningNode(behind: gap) { return .higherTerm(returning) }
    return falls.first { $0.outage.isDown && $0.outage.stretch.from == gap.from }.map { .fall($0) }
  }

  /// Whose high term ended the lead before the gap.
  private func returningNode(behind gap: Stretch) -> Return? {
    // Where a lost vote or a new fault may have prolonged it, the term alone is not to blame.
    if decisiveLosses.contains(where: { gap.covers($0.election.start) }) { return nil }
    if facts.cuts.contains(where: { gap.covers($0.stretch.from) }) { return nil }
    if facts.outages.contains(where: { gap.covers($0.stretch.from) }) { return nil }
    return returns.first { returning in
      // Nor is the messenger, where another was first in that term.
      let election = facts.elections.first { $0.term == returning.term }
      return returning.deposed.stretch.to == gap.from
        && election.map { $0.candidacies.first?.node == returning.node } ?? true
    }
  }

  /// By candidate, and by cause for each.
  package func lostGrants(in election: Election) -> [LostGrants] {
    election.candidacies.flatMap { candidacy in
      DropCause.allCases.compactMap { cause -> LostGrants? in
        if cause == .down, election.isWon { return nil }
        // Of several answers of one voter, one that arrives is enough.
        var heard = Set(candidacy.votes.filter { $0.isGrant && $0.received != nil }.map(\.voter))
        let lost = candidacy.votes.filter {
          $0.isGrant && $0.received == nil && $0.lost == cause && $0.sent != nil && heard.insert($0.voter).inserted
        }
        // One that is given when the candidacy is over is not told with those that it has lacked.
        let inTime = lost.filter { $0.sent ?? .never <= candidacy.end ?? .never }
        let votes = inTime.isEmpty ? lost : inTime
        guard let sent = votes.first?.sent else { return nil }
        let voters = votes.map(\.voter)
        // What is withheld never leaves.
        let last = votes.compactMap { cause == .byzantine ? $0.sent : $0.lostAt }.max() ?? sent
        return LostGrants(
          candidate: candidacy.node, term: election.term, voters: voters, cause: cause, sent: sent, settled: last)
      }
    }
  }

  /// The elections from `index` on that nobody won, as far as they belong together: those of one node behind one cut, or
  /// those of nodes that are not cut off.
  package func lostRun(from index: Int) -> ArraySlice<Election> {
    func cut(_ election: Election) -> (node: NodeID?, partition: Int?) {
      let rivals = election.rivals
      guard rivals.count == 1, let only = rivals.first,
        let division = division(isolating: only.node, at: only.start)
      else { return (nil, nil) }
      return (only.node, division.cut.partition)
    }
    let first = cut(facts.elections[index])
    return facts.elections[index...].prefix { election in
      !election.isWon && election.outcome != .open && cut(election) == first && !hasLeader(in: election.term)
    }
  }

  /// Whether anyone led `term`: one whose log is missing may have won it before those stood who are known.
  package func hasLeader(in term: Term) -> Bool { facts.leaderships.contains { $0.term == term && term.isKnown } }
}
