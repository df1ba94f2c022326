package import Timelines

/// Nodes that a cut leaves without a majority, and that stand for election behind it.
package struct Isolation: Hashable, Claimable {
  package let cut: Cut
  /// In node order.
  package let nodes: [NodeID]
  /// Those in which one of them stands during the cut, and none of these candidacies wins.
  package let elections: [Election]

  /// Theirs, in the order of the elections.
  package var candidacies: [Election.Candidacy] {
    elections.flatMap(\.candidacies).filter { nodes.contains($0.node) && cut.stretch.holds(at: $0.start) }
  }

  package var claims: [Claim] { cut.claims + elections.claims }
}

extension Episodes {
  /// Nil where nobody stands in vain behind the cut.
  package func isolation(by cut: Cut) -> Isolation? {
    let side = cut.oneWay ? [] : facts.nodeIDs.filter { !keepsMajority($0, during: cut) }
    func standing(in election: Election) -> [NodeID] {
      election.candidacies.filter { side.contains($0.node) && cut.stretch.holds(at: $0.start) }.map(\.node)
    }
    let elections = facts.elections.filter { election in
      if case .won(let winner, _) = election.outcome, standing(in: election).contains(winner) { return false }
      return !standing(in: election).isEmpty
    }
    let nodes = Set(elections.flatMap(standing)).sorted()
    return nodes.isEmpty ? nil : Isolation(cut: cut, nodes: nodes, elections: elections)
  }
}
