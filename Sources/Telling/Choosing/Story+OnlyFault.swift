import Dialects
import Facts
import Timelines

// Where nobody votes for a leader, a lesson is what the protocol does. Who has written one fault into a run looks for that in its headline.

extension Story {
  /// The headline that says what the only fault of a whole simulated run has to do with `lesson`; nil where that says so itself, or comes
  /// about before the fault.
  func besideOnlyFault(_ lesson: any Headline) -> (any Headline)? {
    guard run.isWhole, facts.shown == nil, !facts.isImported, !facts.keepsLog || hasOffices, let fault = onlyTrouble,
      let outcome = outcome(of: lesson)
    else { return nil }
    let isOfStruck = outcome.actor.map(fault.struck.contains) == true
    // Why a node may decide, or count as a member again, is what its protocol is about.
    let keepsReason =
      lesson is TakesStep && (facts.keepsLog || facts.tellsOfDecisions && !facts.dialect.capabilities.has(.registers))
    // So is what others do in place of the node that is struck: it weighs more than how long that one takes.
    var ways: [(any Headline)?] =
      keepsReason && !isOfStruck ? [] : [answer(awaiting: fault), decision(awaiting: fault)]
    if keepsReason, let step = (lesson as? TakesStep)?.milestone { ways.append(self.step(step, awaiting: fault)) }
    if isOfStruck && fault.stretch.from <= outcome.at || bears(fault, on: outcome.at),
      (lesson as? DecideBy)?.decision.nodes.count != facts.nodes.count
    {
      ways.append(
        AfterFault(
          fault: fault, lesson: lesson, isOfStruck: isOfStruck, isOver: !fault.stretch.holds(at: outcome.at),
          keepsReason: keepsReason))
    }
    return ways.compactMap(\.self).first { $0.title(in: words) != nil }
  }

  /// The only fault, where nothing else goes wrong: no clock, no disk, no liar and no other loss. Not that a node merely starts late.
  var onlyTrouble: OnlyFault? { hasOnlyFaults && doAllCutsBite ? onlyFault : nil }

  /// The ``RunFacts/soleCut``, where nothing but outages go wrong besides.
  var mainCut: Cut? { hasOnlyFaults && doAllCutsBite ? facts.soleCut : nil }

  /// Whether cuts and outages are all that goes wrong, and no node merely starts late.
  var hasOnlyFaults: Bool {
    facts.liars.isEmpty && facts.adversary == nil && facts.clocks.isEmpty && facts.diskFaults.isEmpty
      && facts.messages.lostInAll == facts.messages.lost(to: .partition) + facts.messages.lost(to: .down)
      && !facts.outages.contains { $0.isFromStart && !$0.stretch.isOpen }
  }

  private var doAllCutsBite: Bool { facts.cuts.allSatisfy { $0.lost > 0 } }

  /// Nil where there are more, or none.
  var onlyFault: OnlyFault? {
    guard facts.faults.count == 1 else { return nil }
    return OnlyFault(outage: facts.outages.first, cut: facts.cuts.first, nodes: Count("nodes", facts.nodes.count))
  }

  /// Whether it strikes a leader, turns a client away, or stops or holds up a message by an instant. Of what is still so at the end it has to be there for half of the run.
  private func bears(_ fault: OnlyFault, on instant: Instant) -> Bool {
    let from = fault.stretch.from
    guard from <= instant, instant < facts.end || (facts.end - from) * 2 > run.length else { return false }
    if facts.outages.contains(where: { $0.ledTerm != nil }) || facts.requests.contains(where: \.foundNodeDown) {
      return true
    }
    let paused = facts.outages.filter { $0.kind == .pause }.map(\.node)
    return facts.events(from: from, to: instant).contains { event in
      event.kind == .drop
        || event.kind == .send && fault.stretch.holds(at: event.time)
          && paused.contains(facts.message(event.message).target)
    }
  }

  /// Of a lesson that names no fault: when it comes about, and the node with whose deed its words begin.
  private func outcome(of lesson: any Headline) -> (at: Instant, actor: NodeID?)? {
    switch lesson {
    case let step as TakesStep: (step.milestone.at, step.milestone.node)
    case let heads as RemarkHeads:
      (heads.remark as? TakesStep).flatMap { outcome(of: $0) }
        ?? (heads.remark as? Answers).flatMap { $0.request.succeeded ? ($0.answer.at, $0.answer.node) : nil }
    case let passed as OfficePassed where passed.outage == nil: (passed.old.stretch.to, passed.old.node)
    case let taken as OfficeTaken: (taken.leadership.stretch.from, taken.leadership.node)
    case let shared as OfficeShared: (shared.shared.stretch.from, nil)
    case let empty as OfficeEmpty:
      (empty.vacancy.stretch.isOpen && empty.vacancy.stretch.isStartUp ? facts.end : empty.vacancy.stretch.from, nil)
    case let decide as DecideBy where decide.fallen.isEmpty || decide.tosses != nil: (decide.decision.stretch.to, nil)
    case let ballots as BallotsDecide where ballots.suspicion == nil && !ballots.isDuel:
      (ballots.decision?.at ?? facts.end, nil)
    case let hashes as HashesFind: (hashes.exchange.stretch.from, nil)
    case let refuses as RefusesWrite: (refuses.refusal.at, refuses.refusal.node)
    case is RequestsServed: facts.requests.last.map { ($0.answered?.at ?? facts.end, nil) }
    case is NoneDecides, is DecisionUnheard: (facts.end, nil)
    default: nil
    }
  }

  /// Where the only request is with a node that the fault strikes for half of its wait at least, and is served after that.
  private func answer(awaiting fault: OnlyFault) -> AnswerAwaitsRelief? {
    guard facts.requests.count == 1, let request = facts.requests.first, request.succeeded, request.attempts.count == 1,
      let answer = request.answered, fault.struck.contains(answer.node), !fault.stretch.isOpen,
      fault.stretch.to <= answer.at,
      (fault.stretch.to - max(fault.stretch.from, request.arrival)) * 2 > answer.at - request.arrival
    else { return nil }
    return AnswerAwaitsRelief(fault: fault, request: request, answer: answer)
  }

  /// Where it is the first decision, and is brought about by a message that a fault would have stopped, which has taken most of the time since
  /// the only request.
  private func step(_ step: Milestone, awaiting fault: OnlyFault) -> StepAwaitsRelief? {
    guard facts.requests.count == 1, let asked = facts.requests.first?.arrival, !fault.stretch.isOpen,
      let first = facts.decided.first, (first.node, first.at) == (step.node, step.at), fault.stretch.to <= step.at,
      bears(fault, on: step.at), (fault.stretch.to - max(fault.stretch.from, asked)) * 2 > step.at - asked,
      let cause = facts.events(from: step.at, to: step.at).first(where: { $0.kind == .receive && $0.node == step.node })
    else { return nil }
    let source = facts.message(cause.message).source
    let wasOutOfReach = fault.cut?.separates(source, from: step.node) ?? fault.struck.contains(source)
    return wasOutOfReach ? StepAwaitsRelief(fault: fault, milestone: step) : nil
  }

  /// Where all decide alike, and just those that the fault strikes do so when it is over.
  private func decision(awaiting fault: OnlyFault) -> DecisionAwaitsRelief? {
    guard facts.decisions.count == 1, let decision = facts.decisions.first, decision.nodes.count == facts.nodes.count,
      !fault.stretch.isOpen, !fault.struck.isEmpty
    else { return nil }
    let late = zip(decision.nodes, decision.hearings).filter { $1 >= fault.stretch.to }.map(\.0)
    return late.sorted() == fault.struck ? DecisionAwaitsRelief(fault: fault, decision: decision) : nil
  }
}
