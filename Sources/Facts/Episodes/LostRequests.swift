import Dialects
package import Timelines

/// A request for a vote that was lost at random.
package struct LostAsk: Hashable, Sendable {
  package var voter: NodeID
  /// When it would have arrived.
  package var at: Instant
}

/// Requests of a candidate in a split vote that were lost on their way to nodes that would have said yes, and whose votes would have
/// made its majority.
package struct LostRequests: Hashable, Fact {
  package var candidate: NodeID
  package var term: Term
  package var voters: [NodeID]
  /// When the last of them would have arrived.
  package var at: Instant

  package var claim: Claim {
    Claim(
      "lacks lost requests",
      [
        .init("node", .node(candidate)), .init("term", .term(term)), .init("voters", .nodes(voters)),
        .init("at", .time(at)),
      ])
  }
}

extension Episodes {
  /// Nil unless the run proves what the voters would have answered. It does not where they may lie, or may keep to a leader that they
  /// have heard lately, as the nodes of a service do. O(events) where a request was lost.
  package func lostRequests(in election: Election) -> LostRequests? {
    guard election.outcome == .split, election.start >= facts.begin, majority.isKnown, !facts.isImported,
      facts.dialect.capabilities.votesOnce, facts.liars.isEmpty, facts.memberships.isEmpty,
      !decisiveLosses.contains(where: { $0.election.term == election.term })
    else { return nil }
    for candidacy in election.rivals where isLeaderless(at: candidacy.start) {
      // A cut might have stopped the answers.
      let end = candidacy.end ?? facts.end
      if facts.cuts.contains(where: { $0.stretch.from <= end && candidacy.start <= $0.stretch.to }) { continue }
      var voters = Set(candidacy.votes.map(\.voter))
      let lost = candidacy.lostAsks.filter { ask in
        ask.at <= end && !voters.contains(ask.voter)
          && wouldGrant(ask, to: candidacy, in: election.term) && voters.insert(ask.voter).inserted
      }
      let missing = majority.size - candidacy.votesInTime
      guard missing > 0, lost.count >= missing, let last = lost.last else { continue }
      return LostRequests(candidate: candidacy.node, term: election.term, voters: lost.map(\.voter), at: last.at)
    }
    return nil
  }

  /// Raft §5.2 and §5.4.1: the voter runs, has not entered the term yet, and its log is no more up to date than the candidate's.
  private func wouldGrant(_ ask: LostAsk, to candidacy: Election.Candidacy, in term: Term) -> Bool {
    guard !facts.outages.contains(where: { $0.node == ask.voter && $0.stretch.covers(ask.at) }),
      !facts.events(from: .zero, to: ask.at).contains(where: {
        $0.kind == .state && $0.node == ask.voter && $0.term >= term
      }),
      let own = lastEntry(of: candidacy.node, at: candidacy.start), let theirs = lastEntry(of: ask.voter, at: ask.at)
    else { return false }
    return theirs <= own
  }

  /// Nil where the log was cut last, so that no event names its end.
  private func lastEntry(of node: NodeID, at time: Instant) -> (term: Term, index: Int)? {
    let last = facts.events(from: .zero, to: time).last {
      $0.node == node && ($0.kind == .append || $0.kind == .truncate)
    }
    guard let last else { return (Term(0), 0) }
    let entry = facts.timeline.entries[last.entry]
    return last.kind == .append ? (entry.term, entry.index) : nil
  }
}

extension Election {
  /// Of the first of two rivals: the request that is lost, and would have reached the second before that stood.
  package var missedRequest: LostAsk? {
    guard case let rivals = rivals, rivals.count == 2,
      !rivals[0].votes.contains(where: { $0.voter == rivals[1].node && $0.sent ?? .zero < rivals[1].start })
    else { return nil }
    return rivals[0].lostAsks.first { $0.voter == rivals[1].node && $0.at < rivals[1].start }
  }
}
