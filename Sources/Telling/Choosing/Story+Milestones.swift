import Dialects
import Facts
import Timelines

// Steps that a protocol notes itself, and that its dialect names.

extension Story {
  /// A wrong verdict; else the first of the weightiest kind, unless a crash overtakes it.
  func milestone() -> (any Headline)? {
    let heading = milestonesToTell.filter {
      (tells($0) == .headline || tells($0) == .calm && isCalm) && namesOnlyShown($0)
    }
    if let wrong = heading.first(where: declaresRunningDown) {
      return DeclaresRunningDown(
        milestone: wrong,
        cut: facts.faults.count == 1 || followedSuspect != nil ? lastCut(before: wrong) : cut(misleading: wrong))
    }
    guard let first = heading.min(by: { $0.rank < $1.rank }), !isOvertaken(first), !areStepsRoutine else { return nil }
    if let lesson = suspicion(endedBy: first) { return lesson }
    // Beside clients that are served all along, what a node does by itself on its return is a detail.
    if facts.hasSteadyClients, facts.cuts.isEmpty, facts.unwritable.allSatisfy(\.isStartUp),
      let harmless = otherFaults(),
      facts.outages.contains(where: { $0.node == first.node && $0.stretch.to <= first.at }),
      !facts.dialect.capabilities.hasVotes
    {
      return harmless
    }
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

  /// The suspicion that a step takes back, which is more news than the step; nil where that is not seen to begin.
  private func suspicion(endedBy step: Milestone) -> (any Headline)? {
    guard facts.dialect.milestones[step.rank].endsSuspicion, !facts.isImported,
      let detection = facts.detections.last(where: {
        $0.node == step.node && $0.suspect == step.peer && $0.at <= step.at
      })
    else { return nil }
    let outages = facts.outages.filter { $0.node == detection.suspect && $0.stretch.from <= step.at }
    // What is silent because it has been down is not suspected wrongly, though it may be back by then.
    guard !outages.contains(where: \.isDown) else { return suspicion() }
    let cut = facts.cuts.first {
      $0.stretch.holds(at: detection.at) && $0.separates(detection.suspect, from: detection.node)
    }
    if let pause = outages.first(where: { $0.stretch.holds(at: detection.at) }) {
      // A cut that outlasts the pause is why the suspicion lasts; where it does so by little, neither alone is.
      guard let cut, cut.stretch.to > pause.stretch.to else {
        return SuspectsTheRunning(detection: detection, end: step, pause: pause, cut: nil)
      }
      let isCause = cut.stretch.to - pause.stretch.to > pause.stretch.length && facts.begin == .zero
      return isCause ? SuspectsTheRunning(detection: detection, end: step, pause: nil, cut: cut) : nil
    }
    // Only of what has run all the time: a window does not know of an outage that has ended before it.
    guard facts.begin == .zero, outages.isEmpty else { return nil }
    return SuspectsTheRunning(detection: detection, end: step, pause: nil, cut: cut)
  }

  /// Of a whole simulated run whose only fault is a cut that lasts: the first suspicion across it, where nobody takes one back.
  func lastingSuspicion() -> SuspectsTheRunning? {
    guard run.isWhole, !facts.isImported, facts.faults.count == 1, let cut = facts.cuts.first, cut.stretch.isOpen,
      facts.dialect.milestones.contains(where: \.endsSuspicion),
      !facts.milestones.contains(where: { facts.dialect.milestones[$0.rank].endsSuspicion }),
      let detection = facts.detections.first(where: {
        cut.stretch.holds(at: $0.at) && cut.separates($0.suspect, from: $0.node)
      })
    else { return nil }
    return SuspectsTheRunning(detection: detection, end: nil, pause: nil, cut: cut)
  }

  /// Whether it declares a node down that has run all the time, without so much as a pause.
  func declaresRunningDown(_ milestone: Milestone) -> Bool {
    facts.isWrongVerdict(milestone) && !facts.isImported && facts.begin == .zero
      && !facts.outages.contains { $0.node == milestone.peer && $0.stretch.from <= milestone.at }
  }

  /// The one that keeps a node from hearing the other as it gives its verdict.
  private func cut(misleading verdict: Milestone) -> Cut? {
    facts.cuts.first { cut in
      cut.stretch.holds(at: verdict.at) && verdict.peer.map { cut.separates($0, from: verdict.node) } == true
    }
  }

  /// The same of one that may have healed since: a suspicion outlasts its cause.
  func lastCut(before verdict: Milestone) -> Cut? {
    cut(misleading: verdict)
      ?? facts.cuts.last { cut in
        cut.stretch.from < verdict.at && verdict.peer.map { cut.separates($0, from: verdict.node) } == true
      }
  }

  /// Whether the node of which it speaks crashes later and is suspected for that, which then is the lesson.
  private func isOvertaken(_ milestone: Milestone) -> Bool {
    guard let outage = (suspicion() as? SuspectsTheFallen)?.outage else { return false }
    return outage.node == milestone.peer && milestone.at < outage.stretch.from
  }

  private func namesOnlyShown(_ milestone: Milestone) -> Bool {
    facts.shown == nil || isShown(milestone.peer) && facts.nodes(inClocksOf: milestone.text).allSatisfy(isShown)
  }

  /// Whether faults stop the writes of steady clients, or several befall groups: beside that, how requests are served is a detail.
  private var areStepsRoutine: Bool {
    facts.servesThroughFaults && facts.dialect.capabilities.hasVotes && facts.unwritable.contains { !$0.isStartUp }
      || facts.hasGroups && facts.faults.count > 1
  }

  private var isCalm: Bool { facts.outages.isEmpty && facts.cuts.isEmpty && facts.leaderships.count < 2 }

  func tells(_ milestone: Milestone) -> MilestoneWords.Telling {
    facts.dialect.milestones[milestone.rank].tells
  }

  /// The step with which a lead begins that nobody has voted for.
  func step(beginning leadership: Leadership) -> Milestone? {
    guard hasOffices else { return nil }
    return facts.milestones.first {
      $0.node == leadership.node && $0.at == leadership.stretch.from && tells($0) != .never && isShown($0.peer)
    }
  }

  /// Without remarks that say what another one does: a step or a return that is told as the beginning of a lead or as its first commit, a decision that a step or
  /// the answer to a client tells.
  func withoutRepeats(_ drafts: [Draft]) -> [Draft] {
    let steps = drafts.compactMap { ($0.sentence as? TakesStep)?.milestone }
    let offices = drafts.compactMap { ($0.sentence as? TakesOffice)?.step }
    let resumed = drafts.compactMap {
      ($0.sentence as? TakesOffice)?.outage ?? ($0.sentence as? DecidesAtRestart)?.outage
    }
    return drafts.filter { draft in
      if let step = (draft.sentence as? TakesStep)?.milestone {
        let commits = drafts.contains { $0.sentence is CommandCommitted && $0.at == step.at && $0.node == step.node }
        return !offices.contains(step) && !(commits && facts.dialect.milestones[step.rank].establishes)
      }
      if let longest = (draft.sentence as? LongestVacancy)?.longest.stretch {
        return !drafts.contains {
          ($0.sentence as? TakesMajority).map { $0.lapse.stretch.length == longest.length } == true && $0.at == draft.at
        }
      }
      if let back = draft.sentence as? ComesBack { return !resumed.contains(back.outage) }
      guard let first = draft.sentence as? DecidesValue, !first.isAll else { return true }
      let others = drafts.filter { $0.at == draft.at && $0.node == draft.node }.map(\.sentence)
      if others.contains(where: { $0 is Answers || $0 is DecidesAtRestart || $0 is AbortsAfterWaiting }) {
        return false
      }
      let deciders = zip(first.decision.nodes, first.decision.hearings)
      return !steps.contains { step in
        deciders.contains { $0 == step.node && $1 == step.at }
          && facts.text(step.text).contains(facts.text(first.decision.what))
      }
    }
  }

  /// Of one kind. Where nodes take it one after the other in the same words, with no fault between, the first stands for them, and
  /// the next is told too. Else the first three are told, and of more nodes the first and the last; of explanations the first.
  private func samples(of milestones: [Milestone]) -> [TakesStep] {
    guard let first = milestones.first else { return [] }
    var nodes: Set<NodeID> = []
    let round = milestones.prefix { nodes.insert($0.node).inserted }
    let faults = facts.faults.flatMap { [$0.from, $0.to] }
    let nextFault = faults.filter { $0 > first.at && $0 < facts.end }.min() ?? .never
    let alike = round.prefix { $0.at < nextFault }
    let beginsLead = alike.contains { step in
      facts.leaderships.contains { $0.node == step.node && $0.stretch.from == step.at }
    }
    if alike.count > 1, alike.allSatisfy({ $0.text == first.text }), !beginsLead {
      let later = milestones.first { $0.at >= nextFault }.map { TakesStep(milestone: $0) }
      return [TakesStep(milestone: first, alike: Array(alike.dropFirst())), later].compactMap(\.self)
    }
    guard facts.dialect.milestones[first.rank].isMarked else { return [TakesStep(milestone: first)] }
    return (round.count > 3 ? round.prefix(1) + round.suffix(1) : milestones.prefix(3)).map { TakesStep(milestone: $0) }
  }

  /// A few of each kind. Of a case that is followed, one of each that may head it, and one of the kind with which it ends: ribbons show the others.
  func milestoneRemarks() -> [Draft] {
    var told = milestonesToTell.filter { tells($0) != .never && namesOnlyShown($0) }
    if followedSuspect != nil {
      told = told.filter { [last = told.last] in tells($0) == .headline || $0.rank == last?.rank }
    }
    let kinds = Dictionary(grouping: told, by: \.rank).sorted { $0.key < $1.key }
    let most = followedSuspect == nil ? Int.max : 1
    return kinds.flatMap { rank, milestones in
      samples(of: milestones).prefix(most).enumerated().map { index, step in
        let tells = tells(step.milestone)
        let weight = Weight.milestone(rank: rank, index: index, canHead: tells == .headline)
        let less = tells == .calm && !isCalm || tells == .headline && areStepsRoutine ? Weight.lessForRoutineStep : 0
        return Draft(step, at: step.milestone.at, node: step.milestone.node, weight - less)
      }
    }
  }
}
