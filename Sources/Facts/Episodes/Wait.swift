package import Timelines

/// A stretch in which prepared nodes could do nothing but wait for the manager of their transaction.
package struct Wait: Hashable, Sendable {
  /// That of the manager.
  package var outage: Outage
  /// In node order.
  package var nodes: [NodeID]
  /// When the last of them was prepared, or the manager went down.
  package var since: Instant
  /// When the first of them ended the transaction; nil when none had by the end.
  package var until: Instant?
}

extension Episodes {
  /// Who waited while the manager was down and had not decided; nil when nobody did.
  package func wait(in transaction: Transaction) -> Wait? {
    let decision = transaction.ends[Int(transaction.manager.index)]
    for outage in facts.outages where outage.node == transaction.manager {
      // Whoever waits after its decision waits for a message.
      if let decision, decision < outage.stretch.from { break }
      let waiting = transaction.prepared.filter { entry in
        let end = transaction.ends[Int(entry.node.index)]
        // Who is down or paused meanwhile does not wait.
        let since = max(entry.at, outage.stretch.from)
        let isOut = facts.outages.contains { other in
          other.node == entry.node && other.stretch.to > since && other.stretch.from < outage.stretch.to
        }
        return entry.at < outage.stretch.to && !isOut && end.map { $0 >= outage.stretch.to } ?? true
      }
      guard let last = waiting.last else { continue }
      return Wait(
        outage: outage, nodes: waiting.map(\.node).sorted(), since: max(last.at, outage.stretch.from),
        until: waiting.compactMap { transaction.ends[Int($0.node.index)] }.min())
    }
    return nil
  }

  /// The prepared nodes from which one cut keeps the decision as the manager sends it; nil unless all run until they learn it. O(events).
  package func heldBack(in transaction: Transaction) -> HeldBackDecision? {
    guard let decision = facts.decided.first(where: { $0.node == transaction.manager }) else { return nil }
    let sends = facts.events(from: decision.at, to: decision.at).filter { $0.kind == .send && $0.node == decision.node }
    let told = Set(sends.map(\.message))
    let stopped = facts.events(from: decision.at, to: facts.end).filter {
      $0.kind == .drop && $0.cause == .partition && told.contains($0.message)
    }
    guard let first = stopped.first,
      let cut = facts.cuts.first(where: {
        $0.stretch.covers(first.time) && $0.separates(decision.node, from: facts.message(first.message).target)
      })
    else { return nil }
    let prepared = transaction.prepared.filter { $0.at <= decision.at }.map(\.node)
    let waiting = Set(stopped.map { facts.message($0.message).target }).intersection(prepared)
    let ends = waiting.sorted().compactMap { node in facts.decided.first { $0.node == node } }.filter { end in
      end.at > first.time && end.value == decision.value && cut.separates(decision.node, from: end.node)
        && !facts.outages.contains { $0.node == end.node && $0.stretch.meets(decision.at...end.at) }
    }
    guard !ends.isEmpty, ends.count == waiting.count else { return nil }
    return HeldBackDecision(decision: decision, cut: cut, ends: ends.sorted { $0.at < $1.at })
  }

  /// Of a manager that runs and aborts though nobody has refused: the outages that keep its request from those who have not voted.
  /// Empty unless each of them has one, and nothing else is lost. O(events).
  package func absentVoters(in transaction: Transaction) -> [Outage] {
    guard transaction.refuser == nil, let first = transaction.prepared.first?.at,
      let decision = facts.decided.first, decision.node == transaction.manager, first <= decision.at,
      facts.text(decision.value) == RunFacts.abort
    else { return [] }
    let away = facts.outages.filter { $0.stretch.meets(first...decision.at) }
    let drops = facts.events(from: first, to: decision.at).filter { $0.kind == .drop }
    guard drops.allSatisfy({ $0.cause == .down }), !away.contains(where: { $0.node == decision.node }) else {
      return []
    }
    let voters = Set(transaction.prepared.filter { $0.at <= decision.at }.map(\.node) + [decision.node])
    let lastVote = transaction.prepared.last { $0.at <= decision.at }?.at ?? first
    let silent = facts.nodeIDs.filter { !voters.contains($0) }
    let absences = silent.compactMap { node in
      let own = away.filter { $0.node == node }
      if let missed = drops.first(where: { facts.message($0.message).target == node }) {
        return own.first { $0.stretch.covers(missed.time) }
      }
      // A request that is merely slow would have come too late without the pause as well.
      return own.first { !$0.isDown && $0.stretch.from <= lastVote && $0.stretch.covers(decision.at) }
    }
    return absences.count == silent.count ? absences : []
  }

  /// Of a simulated manager that has run all the time, and is the first to abort: whom it has asked and has no vote of by then. O(events).
  package func overdueVotes(in transaction: Transaction) -> OverdueVotes? {
    guard let decision = facts.decided.first, decision.node == transaction.manager,
      facts.text(decision.value) == RunFacts.abort, !facts.isImported, facts.begin == .zero, facts.liars.isEmpty,
      !facts.outages.contains(where: { $0.node == decision.node && $0.stretch.from <= decision.at })
    else { return nil }
    // A vote may have come, and wait for a manager that is busy.
    guard
      !facts.header.settings.contains(where: {
        ["disk", "service"].contains($0.key) && Elapsed(parsing: $0.value) != .zero
      })
    else { return nil }
    var (asked, heard, parted) = (Set<NodeID>(), Set<NodeID>(), Set<NodeID>())
    for event in facts.events(from: .zero, to: decision.at).prefix(while: { $0.kind != .decide }) where event.isMessage
    {
      let message = facts.message(event.message)
      let isQuestion = message.source == decision.node && message.messageClass == .ask
      let isVote = message.target == decision.node && [.yes, .no].contains(message.messageClass)
      switch event.kind {
      case .send where isQuestion: asked.insert(message.target)
      case .receive where isVote: heard.insert(message.source)
      case .drop where event.cause == .partition && (isQuestion || isVote):
        parted.insert(isVote ? message.source : message.target)
      default: break
      }
    }
    // Who is down or paused might not have voted without a cut either.
    parted.subtract(facts.outages.filter { $0.stretch.from <= decision.at }.map(\.node))
    let nodes = asked.subtracting(heard).sorted()
    return nodes.isEmpty ? nil : OverdueVotes(decision: decision, nodes: nodes, areCutOff: parted.isSuperset(of: nodes))
  }

  /// Who was prepared and did not hear the decision of the manager by the end; nil when all did.
  package func unheard(in transaction: Transaction) -> UnheardDecision? {
    guard let decision = facts.decided.first(where: { $0.node == transaction.manager }),
      // At the very end its messages are still on their way.
      (facts.end - decision.at).microseconds * 10 > (facts.end - facts.begin).microseconds
    else { return nil }
    let down = facts.nodesDownAtEnd
    let nodes = transaction.prepared.map(\.node).filter {
      $0 != transaction.manager && transaction.ends[Int($0.index)] == nil && !down.contains($0)
    }
    return nodes.isEmpty ? nil : UnheardDecision(decision: decision, nodes: nodes.sorted())
  }
}

/// An abort of the manager, which has not heard these nodes answer.
package struct OverdueVotes: Hashable, Claimable {
  package var decision: Decision
  /// In node order.
  package var nodes: [NodeID]
  /// Whether a cut has stopped the question to each of them, or its vote, and they have run all the time.
  package var areCutOff: Bool

  package var claims: [Claim] {
    let fields: [Claim.Argument] = [
      .init("manager", .node(decision.node)), .init("at", .time(decision.at)), .init("nodes", .nodes(nodes)),
      .init("cut_off", .flag(areCutOff)),
    ]
    return [decision.claim, Claim("lacks votes", fields)]
  }
}

/// A decision of the manager that nodes still wait for at the end, paused ones included.
package struct UnheardDecision: Hashable, Sendable {
  package var decision: Decision
  /// In node order.
  package var nodes: [NodeID]
}

/// A decision of the manager that a cut stops on its way to prepared nodes, which learn it later.
package struct HeldBackDecision: Hashable, Claimable {
  package var decision: Decision
  package var cut: Cut
  /// Of those nodes, first to last; not empty.
  package var ends: [Decision]

  package var claims: [Claim] { decision.claims + cut.claims + ends.flatMap(\.claims) }
}
