package import Timelines

extension Ballot: Claimable {
  package var claims: [Claim] {
    election.claims
      + (asked.map { [Claim("is asked", [.init("node", .node(proposer)), .init("text", .text($0))])] } ?? [])
  }
}

/// Who refused a ballot.
package struct BallotRefusal: Hashable, Sendable, Claimable {
  package var term: Term
  package var proposer: NodeID
  /// In node order, and never empty when it is told.
  package var nodes: [NodeID]
  /// When the proposer had heard all of them.
  package var at: Instant

  package var claims: [Claim] {
    [
      Claim(
        "refuse",
        [
          .init("term", .term(term)), .init("proposer", .node(proposer)), .init("nodes", .nodes(nodes)),
          .init("at", .time(at)),
        ])
    ]
  }
}

extension Proposal: Claimable {
  package var claims: [Claim] {
    ballot.claims + [
      Claim(
        "proposes",
        [
          .init("node", .node(node)), .init("at", .time(at)), .init("value", .text(value)),
          .init("own", .text(own)), .init("deciding_voter", .node(decidingVoter)),
          .init("reporters", .nodes(reporters)),
          .init("earlier", .term(earlier)),
        ])
    ]
  }
}

extension FirstDecision: Claimable {
  package var claims: [Claim] {
    [Claim("decides first", decision.claim.arguments + [.init("deciding_voter", .node(decidingVoter))])]
      + request.claims
  }
}
