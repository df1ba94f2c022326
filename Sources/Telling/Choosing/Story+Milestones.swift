import Dialects
import Facts
import Timelines

// Steps that a protocol notes itself, and that its dialect names.

extension Story {
  /// The first of the weightiest kind.
  func milestone() -> (any Headline)? {
    let heading = facts.milestones.filter {
      (tells($0) == .headline || tells($0) == .calm && isCalm) && isShown($0.peer)
    }
    guard let first = heading.min(by: { $0.rank < $1.rank }) else { return nil }
    let cut = facts.cuts.first { cut in
      cut.stretch.from < first.at && cut.stretch.holds(at: first.at) && cut.sides.contains([first.node]) && !cut.oneWay
        && cut.provenance == .logged && cut.isComplete(among: facts.nodes.count)
    }
    guard let cut else { return TakesStep(milestone: first) }
    let lead = facts.leaderships.first { lead in
      guard case .steppedDown = lead.ending else { return false }
      return lead.node == first.node && lead.stretch.from < cut.stretch.from && first.at < lead.stretch.to
        && lead.stretch.to < cut.stretch.to && !cut.stretch.isEarlier
    }
    return TakesStepCutOff(milestone: first, cut: cut, leadership: lead)
  }

  private var isCalm: Bool { facts.outages.isEmpty && facts.cuts.isEmpty && facts.leaderships.count < 2 }

  private func tells(_ milestone: Milestone) -> MilestoneWords.Telling {
    facts.dialect.milestones[milestone.rank].tells
  }

  /// The step with which a lead begins that nobody has voted for.
  func step(beginning leadership: Leadership) -> Milestone? {
    guard hasOffices else { return nil }
    return facts.milestones.first {
      $0.node == leadership.node && $0.at == leadership.stretch.from && tells($0) == .headline && isShown($0.peer)
    }
  }

  /// Without remarks that say what another one does: a step that is told as the beginning of a lead, a decision that a step tells.
  func withoutRepeats(_ drafts: [Draft]) -> [Draft] {
    let steps = drafts.compactMap { ($0.sentence as? TakesStep)?.milestone }
    let offices = drafts.compactMap { ($0.sentence as? TakesOffice)?.step }
    return drafts.filter { draft in
      if let step = draft.sentence as? TakesStep { return !offices.contains(step.milestone) }
      guard let first = draft.sentence as? DecidesValue, !first.isAll else { return true }
      return !steps.contains {
        $0.node == draft.node && $0.at == draft.at && facts.text($0.text).contains(facts.text(first.decision.what))
      }
    }
  }

  /// The first three of one kind; where more nodes take that step one after the other, the first and the last of these.
  private static func samples(of milestones: [Milestone]) -> [Milestone] {
    var nodes: Set<NodeID> = []
    let round = milestones.prefix { nodes.insert($0.node).inserted }
    return Array(round.count > 3 ? round.prefix(1) + round.suffix(1) : milestones.prefix(3))
  }

  /// A few of each kind; all have their marks.
  func milestoneRemarks() -> [Draft] {
    var told = facts.dialect.milestones.map { _ in 0 }
    let samples = Dictionary(grouping: facts.milestones, by: \.rank).mapValues(Self.samples)
    return facts.milestones.compactMap { milestone in
      let (tells, index) = (tells(milestone), told[milestone.rank])
      guard tells != .never, samples[milestone.rank]?.dropFirst(index).first == milestone else { return nil }
      told[milestone.rank] += 1
      let weight = Weight.milestone(rank: milestone.rank, index: index, canHead: tells == .headline)
      let less = tells == .calm && !isCalm ? Weight.lessForRoutineStep : 0
      return Draft(TakesStep(milestone: milestone), at: milestone.at, node: milestone.node, weight - less)
    }
  }
}
