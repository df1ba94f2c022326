import Dialects
import Facts
import Timelines

// Protocols without elections have no words of their own for their phases. What one node collects in each of them explains them all.

extension Story {
  /// The last three steps to a decision or a lead among five nodes and more, or four with a liar, where little else is told.
  func gatheringRemarks(beside told: [Draft]) -> [Draft] {
    let least = facts.liars.isEmpty ? 5 : 4
    guard told.count < 5, facts.nodes.count >= least, facts.elections.isEmpty, facts.transaction == nil,
      facts.shown == nil
    else { return [] }
    // Where the protocol tells its own steps, neither those nor the steps of another node are told beside them.
    // An explanation of how it all began is no such step.
    let gatherings = facts.gatherings
    let own = told.filter { draft in
      guard let step = (draft.sentence as? TakesStep)?.milestone else { return false }
      return facts.dialect.milestones[step.rank].isMarked || step.at >= gatherings.first?.at ?? .never
    }
    return gatherings.suffix(min(3, 6 - told.count)).filter { step in
      let isOfOwn = own.isEmpty || own.contains { $0.node == step.node } && !own.contains { $0.at == step.at }
      let hasPoint =
        step.next != nil || Set(step.details).count == 2 || told.contains { $0.at == step.at && $0.node == step.node }
      return isOfOwn && hasPoint
    }.map { Draft(Gathers(gathering: $0), at: $0.at, node: $0.node, Weight.gathers) }
  }
}
