import Facts
import Timelines

// Protocols without elections have no words of their own for their phases. What one node collects in each of them explains them all.

extension Story {
  /// The last three steps to the first decision among five nodes and more, or four with a liar, where little else is told, and nothing of the same step but
  /// that it decides.
  func gatheringRemarks(beside told: [Draft]) -> [Draft] {
    let least = facts.liars.isEmpty ? 5 : 4
    guard told.count < 5, facts.nodes.count >= least, facts.elections.isEmpty, facts.transaction == nil,
      facts.shown == nil
    else { return [] }
    return facts.gatherings.suffix(min(3, 6 - told.count)).filter { step in
      !told.contains { $0.at == step.at && $0.node == step.node && $0.sentence is TakesStep }
    }.map { Draft(Gathers(gathering: $0), at: $0.at, node: $0.node, Weight.gathers) }
  }
}
