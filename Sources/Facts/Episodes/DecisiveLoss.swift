package import Timelines

/// An election without a winner in which a lost yes would have made a majority in time.
package struct DecisiveLoss: Hashable, Sendable {
  package var election: Election
  package var candidate: NodeID
  /// The votes that were lost.
  package var votes: [Election.Vote]
  /// Whether someone stood again because of it.
  package var wasRepeated: Bool
}

/// A node that voted for more than one candidate of a term, its own vote for itself included.
package struct DoubleVote: Hashable, Sendable {
  package var voter: NodeID
  /// In the order in which it gave them; two.
  package var choices: [NodeID]
  package var term: Term
  /// When it gave the second vote.
  package var at: Instant
}

extension Episodes {
  func decisiveLoss(_ election: Election) -> DecisiveLoss? {
    for candidacy in election.candidacies {
      let end = candidacy.end ?? facts.end
      // It may be this very candidacy that has deposed the last leader.
      guard isLeaderless(at: candidacy.start) || isLeaderless(at: end) else { continue }
      let counted = candidacy.votesInTime
      var voters = Set(candidacy.granted)
      // A vote of which two copies are lost is one.
      let lost = candidacy.votes.filter { vote in
        vote.isGrant && vote.lost == .loss && vote.lostAt.map { $0 <= end } ?? false
          && voters.insert(vote.voter).inserted
      }
      let majority = majority(of: candidacy.node, at: candidacy.start)
      let missing = majority.size - counted
      guard majority.isKnown || majority.counter == nil, missing > 0, lost.count >= missing else { continue }
      let repeated = facts.elections.last.map { $0.start > election.start } ?? false
      return DecisiveLoss(
        election: election, candidate: candidacy.node, votes: lost, wasRepeated: repeated)
    }
    return nil
  }

  /// By the second vote.
  package func doubleVotes(in term: Term) -> [DoubleVote] {
    guard let election = facts.elections.first(where: { $0.term == term }) else { return [] }
    var casts = election.candidacies.map { (voter: $0.node, choice: $0.node, at: $0.start) }
    for candidacy in election.candidacies {
      for vote in candidacy.votes where vote.isGrant {
        if let at = vote.sent ?? vote.received { casts.append((vote.voter, candidacy.node, at)) }
      }
    }
    casts.sort { $0.at < $1.at }
    var choices: [NodeID: [NodeID]] = [:]
    var doubles: [DoubleVote] = []
    for cast in casts {
      var known = choices[cast.voter] ?? []
      if known.contains(cast.choice) { continue }
      known.append(cast.choice)
      choices[cast.voter] = known
      if known.count == 2 { doubles.append(DoubleVote(voter: cast.voter, choices: known, term: term, at: cast.at)) }
    }
    return doubles
  }
}
