import Facts
import Timelines

// Some nodes of a run whose lesson is about others: what those that are drawn came to themselves.

extension Story {
  /// Nil where all nodes are told of, and where those that are did nothing of the kind.
  func outcomeOfShown() -> (any Headline)? {
    guard facts.shown != nil else { return nil }
    let caught = accusations.first.filter { isShown($0.node) && !isShown($0.suspect) && !$0.evidence.isEmpty }
    if let suspect = caught.first?.suspect { return AccuseAnother(conviction: Conviction(of: suspect, in: caught)) }
    let decided = facts.decided.filter { isShown($0.node) }
    if let first = decided.first, decided.allSatisfy({ $0.value == first.value }) {
      return SomeDecide(decisions: decided)
    }
    if let conflict = facts.replication?.conflicts.first(where: { isShown($0.node) }) {
      return MeetsConflict(conflict: conflict)
    }
    guard let divergences = facts.replication?.divergences, let last = divergences.last else { return nil }
    guard last.stretch.isOpen else { return AgreeWithin(divergences: divergences) }
    return NotAllAgree(divergence: last, replicas: Count("replicas", facts.nodes.count))
  }
}
