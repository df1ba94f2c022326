import Dialects
package import Timelines

/// How an ``Interruption`` is spent that ends with an election.
package struct Failover: Hashable, Claimable {
  package struct Attempt: Hashable, Sendable {
    package let node: NodeID
    package let term: Term
    package let at: Instant
  }

  package let interruption: Interruption
  /// Who first asks for votes or pre-votes in it, and when; of the members whom no cut keeps from the later leader.
  package let first: NodeID
  package let firstAttempt: Instant
  /// Whether its timer has just run out.
  package let timedOut: Bool
  /// False where it only begins to look for a leader, or nobody votes.
  package let asksForVotes: Bool
  /// Where it only looks for one: who is the first to stand then, in which term and when, if that comes to nothing.
  package let inVain: Attempt?
  package let lead: Leadership
  /// When its leader has stood for that lead; nil where the first attempt is that one, or its pre-vote.
  package let lastAttempt: Instant?

  package var claims: [Claim] { interruption.claims }
}

extension RunFacts {
  /// Whether it has had a vote and has none any more, though it may not know that.
  package func isRemoved(_ node: NodeID, at time: Instant) -> Bool {
    voters(at: begin).contains(node) && !voters(at: time).contains(node)
  }

  /// Nil where its beginning is not seen or its end is not exact, and where no node wins that has stood in it. O(events in it).
  package func failover(from interruption: Interruption) -> Failover? {
    let gap = interruption.stretch
    guard let lead = interruption.next, gap.ends == nil, !gap.isEarlier else { return nil }
    // Among primaries that is what a pre-candidate does.
    let recovers = hasFaultsAmongPrimaries
    let attempts = events(from: interruption.earliestAttempt, to: lead.stretch.from).filter {
      $0.kind == .state && ($0.role == .candidate || $0.role == .preCandidate && !recovers)
    }
    let first = attempts.first { attempt in
      (attempt.node == lead.node || !isRemoved(attempt.node, at: attempt.time))
        && !cuts.contains { $0.stretch.holds(at: attempt.time) && $0.separates(attempt.node, from: lead.node) }
    }
    let own = attempts.filter { $0.node == lead.node }
    guard let first, let last = own.last, last.role == .candidate else { return nil }
    // A pre-vote that takes far longer than the vote has been asked for again.
    let isAtOnce =
      first.node == lead.node && own.count { $0.role == .candidate } == 1
      && last.time - first.time <= max(lead.stretch.from - last.time, tolerance) * 4
    let onlyLooks = dialect.capabilities.hasVotes && first.role != .candidate && !dialect.capabilities.hasPreVotes
    let inVain = attempts.first { onlyLooks && $0.role == .candidate && $0.time > first.time && $0.term < lead.term }
    return Failover(
      interruption: interruption, first: first.node, firstAttempt: first.time,
      timedOut: events(from: first.time - tolerance, to: first.time).prefix {
        $0.node != first.node || $0.kind != .state || $0.role != first.role
      }.contains {
        $0.node == first.node && $0.kind == .timer
      },
      asksForVotes: dialect.capabilities.hasVotes && !onlyLooks,
      inVain: inVain.flatMap { $0.term.isKnown ? Failover.Attempt(node: $0.node, term: $0.term, at: $0.time) : nil },
      lead: lead, lastAttempt: isAtOnce ? nil : last.time)
  }
}
