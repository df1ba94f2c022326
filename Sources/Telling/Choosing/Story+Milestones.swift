import Dialects
import Facts

// Steps that a protocol notes itself, and that its dialect names.

extension Story {
  /// The first of the weightiest kind.
  func milestone() -> (any Headline)? {
    let heading = facts.milestones.filter { facts.dialect.milestones[$0.rank].tells == .headline && isShown($0.peer) }
    return heading.min { $0.rank < $1.rank }.map(TakesStep.init)
  }

  /// The first three of each kind; all have their marks.
  func milestoneRemarks() -> [Draft] {
    var counts = facts.dialect.milestones.map { _ in 0 }
    return facts.milestones.compactMap { milestone in
      let (tells, index) = (facts.dialect.milestones[milestone.rank].tells, counts[milestone.rank])
      guard tells != .never, index < 3 else { return nil }
      counts[milestone.rank] += 1
      let weight = Weight.milestone(rank: milestone.rank, index: index, canHead: tells == .headline)
      return Draft(TakesStep(milestone: milestone), at: milestone.at, node: milestone.node, weight)
    }
  }
}
