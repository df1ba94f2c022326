import Dialects
package import Timelines

/// A ballot of a protocol that decides one value, which is no election: a proposer with a majority of promises leads nobody.
package struct Ballot: Hashable, Sendable {
  package var election: Election
  package var proposer: NodeID
  /// What a client asked the proposer for at the instant at which it began; nil when nobody did.
  package var asked: LabelID?

  package var term: Term { election.term }
  package var start: Instant { election.start }
}

/// A ballot whose proposer had a majority of promises, and what it proposed.
package struct Proposal: Hashable, Sendable {
  package var ballot: Ballot
  package var node: NodeID
  package var at: Instant
  /// Whose promise completed the majority; nil when that is not known.
  package var decidingVoter: NodeID?
  /// Nil when the proposer is not seen to propose anything.
  package var value: LabelID?
  /// What the proposer itself had been asked for.
  package var own: LabelID?
  /// Whose promises, of those that it counted, reported to have accepted the value.
  package var reporters: [NodeID] = []
  /// The last earlier ballot in which the proposer itself had accepted the value.
  package var earlier: Term?
}

/// The first word that a value is decided, and what it rests on.
package struct FirstDecision: Hashable, Sendable {
  package var decision: Decision
  /// Whose answer completed the majority; nil when that is not known.
  package var decidingVoter: NodeID?
  /// The request for the value, where it came before.
  package var request: ClientRequest?
}

extension Episodes {
  /// The ballots prepared in what is seen until the first decision, in that order; all of them without a decision.
  package func ballots() -> [Ballot] {
    let decision = facts.decided.first
    return facts.elections.filter { election in
      election.start >= facts.begin && decision.map { election.start <= $0.at } ?? true
    }.map(ballot)
  }

  package func ballot(_ election: Election) -> Ballot {
    let proposer = election.candidacies[0].node
    let isAsked = facts.requests.contains { request in
      request.attempts.contains { $0.node == proposer && $0.at == election.start }
    }
    return Ballot(
      election: election, proposer: proposer, asked: isAsked ? asked(proposer, by: election.start) : nil)
  }

  /// What the proposer's client had asked it for.
  private func asked(_ node: NodeID, by time: Instant) -> LabelID? {
    facts.requests.last { $0.attempts.contains { $0.node == node && $0.at <= time } }?.text
  }

  private func wasAsked(_ node: NodeID, for value: LabelID, by time: Instant) -> Bool {
    facts.requests.contains { $0.text == value && $0.attempts.contains { $0.node == node && $0.at <= time } }
  }

  /// Whether proposers take turns in outbidding each other, without a fault that would explain it.
  package func isDuel(_ ballots: [Ballot]) -> Bool {
    ballots.count > 1 && facts.outages.isEmpty && facts.cuts.isEmpty
      && zip(ballots, ballots.dropFirst()).allSatisfy { $0.proposer != $1.proposer && $0.term < $1.term }
  }

  /// Nil for a ballot without a majority of promises.
  package func proposal(in ballot: Ballot) -> Proposal? {
    guard case .won(let node, let at) = ballot.election.outcome,
      let candidacy = ballot.election.candidacies.first(where: { $0.node == node })
    else { return nil }
    let grants = candidacy.votes.filter { $0.isGrant && $0.received.map { $0 <= at } ?? false }
    var proposal = Proposal(ballot: ballot, node: node, at: at)
    if grants.count + 1 == majority.size { proposal.decidingVoter = grants.last { $0.received == at }?.voter }
    guard let value = facts.proposal(of: node, in: ballot.term, at: at) else { return proposal }
    proposal.value = value
    proposal.reporters = grants.filter { $0.accepted == value }.map(\.voter)
    // Of several things that it was asked for, it may propose any.
    proposal.own = proposal.reporters.isEmpty && wasAsked(node, for: value, by: at) ? value : asked(node, by: at)
    if proposal.own.map({ $0 != value }) ?? false {
      proposal.earlier = facts.ballot(inWhich: node, accepted: value, before: ballot.term, by: at)
      // It has taken over the wish of another node, and gives up none.
      if proposal.earlier == nil, proposal.reporters.isEmpty { proposal.own = nil }
    }
    return proposal
  }

  package func firstDecision() -> FirstDecision? {
    guard let decision = facts.decided.first else { return nil }
    let (accepted, last) = facts.acceptances(heardFor: decision)
    return FirstDecision(
      decision: decision, decidingVoter: accepted + 1 == majority.size ? last : nil,
      request: facts.requests.first { $0.text == decision.value && $0.at <= decision.at })
  }
}
