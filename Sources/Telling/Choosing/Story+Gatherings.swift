import Dialects
import Facts
import Timelines

// Protocols without elections have no words of their own for their phases. What one node collects in each of them explains them all.

extension Story {
  /// Whether all nodes are told of, and are so many that their lines do not speak for themselves: five, or four with a liar.
  var needsExplaining: Bool { facts.shown == nil && facts.nodes.count >= (facts.liars.isEmpty ? 5 : 4) }

  /// What messages are for, where the dialect says so and no other remark tells of their step: so many that remarks stand at six instants at most.
  /// Of a case that is followed, only those that lead to its suspicion.
  func sendingRemarks(beside told: [Draft]) -> [Draft] {
    // A case has one more, since the remark on its heal gives way to the sequel as a rule.
    let room = min((followedSuspect == nil ? 6 : 7) - Set(told.map(\.at)).count, Self.remarkCount - told.count)
    guard room > 0, needsExplaining else { return [] }
    let explained = told.compactMap { ($0.sentence as? Gathers)?.gathering.next }
    var steps = told.filter { !($0.sentence is ComesBack) }.map { (node: $0.node, at: $0.at) }
    let sendings = suspicionOfCase.map { [facts.sending(before: $0)].compactMap(\.self) } ?? facts.sendings
    return sendings.filter { sending in
      guard !explained.contains(sending.type), !steps.contains(where: { $0 == (sending.node, sending.at) }) else {
        return false
      }
      steps.append((sending.node, sending.at))
      return true
    }.prefix(room).map { Draft(Sends(sending: $0), at: $0.at, node: $0.node, Weight.sends) }
  }

  /// The last three steps to a decision or a lead, where little else is told.
  func gatheringRemarks(beside told: [Draft]) -> [Draft] {
    guard told.count < 5, needsExplaining, facts.elections.isEmpty, facts.transaction == nil else { return [] }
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
    }.map {
      Draft(Gathers(gathering: $0, nodes: Count("nodes", facts.nodes.count)), at: $0.at, node: $0.node, Weight.gathers)
    }
  }
}
