import Dialects
import Facts
import Timelines

// A transaction that a manager brings to an end for all: who got ready, who waited for whom.

extension Story {
  func endOfTransaction() -> (any Headline)? {
    guard let transaction = facts.transaction else { return nil }
    let isEnded = facts.decisions.count == 1 && facts.decisions[0].nodes.count == facts.nodes.count
    if transaction.endsWithoutManager, isEnded {
      return end(of: transaction)
    }
    if let wait = episodes.wait(in: transaction), wait.until != nil || wait.outage.stretch.isOpen {
      return TransactionBlocked(wait: wait, decision: isEnded ? facts.decisions[0] : nil)
    }
    if let unheard = episodes.unheard(in: transaction) {
      let undecided = transaction.prepared.map(\.node).filter { transaction.ends[Int($0.index)] == nil }
      let fallen = facts.outages.filter { $0.isDown && $0.stretch.isOpen && undecided.contains($0.node) }
      return DecisionUnheard(unheard: unheard, fallen: fallen)
    }
    if let held = episodes.heldBack(in: transaction), !held.cut.stretch.isEarlier {
      return WaitBehindCut(transaction: transaction, held: held)
    }
    if let unvoted = abortWithoutVote(in: transaction) { return unvoted }
    let end = isEnded && !transaction.prepared.isEmpty ? end(of: transaction) : nil
    guard let overdue = episodes.overdueVotes(in: transaction) else { return end }
    // The one message that is lost by chance says more than whose vote it has cost.
    let loss = end?.lost.count == 1 && overdue.nodes.count == 1 && !overdue.areCutOff ? end?.lost[0].message : nil
    let isCause = loss.map { overdue.nodes.contains($0.source) || overdue.nodes.contains($0.target) } ?? false
    return isCause ? end : AbortsAfterWaiting(overdue: overdue)
  }

  private func abortWithoutVote(in transaction: Transaction) -> AbortsWithoutVote? {
    let absences = facts.begin == .zero ? episodes.absentVoters(in: transaction) : []
    guard !absences.isEmpty, let decision = facts.decided.first else { return nil }
    return AbortsWithoutVote(transaction: transaction, absences: absences, decision: decision)
  }

  private func end(of transaction: Transaction) -> TransactionEnds {
    let decision = facts.decisions[0]
    let losses = facts.firstLosses.filter { $0.at < decision.stretch.from }
    return TransactionEnds(
      transaction: transaction, decision: decision,
      lost: losses.map { MessageLost(message: facts.message($0.message), loss: $0) },
      absence: facts.outages.first { $0.node == decision.nodes.last && $0.stretch.holds(at: decision.stretch.from) })
  }

  /// The steps of a transaction that goes by the book: all get ready, and then the manager decides for all. Nil for any other run.
  func remarksOnSmoothTransaction() -> [Draft]? {
    guard let transaction = facts.transaction, let decision = facts.decisions.first,
      let last = transaction.prepared.last,
      facts.decisions.count == 1, decision.nodes.count == facts.nodes.count, facts.nodes.count > 2,
      decision.nodes.first == transaction.manager, transaction.prepared.count == facts.nodes.count - 1,
      transaction.refuser == nil, last.at < decision.stretch.from, facts.outages.isEmpty, facts.violations.isEmpty,
      words.text(decision.what) == words.dialect.capabilities.goodEnd, facts.begin == .zero, facts.shown == nil,
      facts.milestones.isEmpty
    else { return nil }
    return [
      Draft(AllPrepared(transaction: transaction), at: last.at, node: last.node, Weight.preparedFirst),
      Draft(
        ManagerDecides(transaction: transaction, decision: decision), at: decision.stretch.from,
        node: transaction.manager, Weight.decides),
      Draft(
        AllHaveEnded(transaction: transaction, decision: decision), at: decision.stretch.to, node: decision.nodes.last,
        Weight.allDecide),
    ]
  }

  func transactionRemarks() -> [Draft] {
    guard let transaction = facts.transaction, let first = transaction.prepared.first else { return [] }
    var drafts = [
      Draft(
        PreparedFirst(transaction: transaction), at: first.lostAt ?? first.at, node: first.node, Weight.preparedFirst)
    ]
    if let wait = episodes.wait(in: transaction) {
      let others = transaction.prepared.filter { $0.at <= wait.since && !wait.nodes.contains($0.node) }.map(\.node)
      let absences = facts.outages.filter {
        others.contains($0.node) && wait.since < $0.stretch.from && $0.stretch.from < wait.outage.stretch.to
      }
      let last = transaction.prepared.last { $0.at == wait.since && wait.nodes.contains($0.node) }?.node
      let remark = WaitsForManager(wait: wait, absences: absences)
      drafts.append(Draft(remark, at: wait.since, node: last ?? wait.nodes.last, Weight.waits))
    }
    if let decision = facts.decided.first, decision.node == transaction.manager, facts.begin == .zero,
      words.text(decision.value) != words.dialect.capabilities.goodEnd,
      let outage = facts.outages.first(where: {
        $0.node == decision.node && $0.kind == .crash && !$0.stretch.isOpen && $0.stretch.to == decision.at
      })
    {
      drafts.append(
        Draft(
          DecidesAtRestart(outage: outage, decision: decision), at: decision.at, node: decision.node, Weight.decides))
    }
    if let overdue = episodes.overdueVotes(in: transaction) {
      let (at, node) = (overdue.decision.at, overdue.decision.node)
      drafts.append(Draft(AbortsAfterWaiting(overdue: overdue), at: at, node: node, Weight.decides))
    }
    if let held = episodes.heldBack(in: transaction), let first = held.ends.first {
      drafts.append(
        Draft(WaitBehindCut(transaction: transaction, held: held), at: first.at, node: first.node, Weight.waits))
    }
    if let unheard = episodes.unheard(in: transaction) {
      let (at, node) = (unheard.decision.at, unheard.decision.node)
      drafts.append(Draft(StaysPrepared(unheard: unheard), at: at, node: node, Weight.waits))
    }
    return drafts
  }
}
