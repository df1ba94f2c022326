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

/// A decision of the manager that nodes still wait for at the end, paused ones included.
package struct UnheardDecision: Hashable, Sendable {
  package var decision: Decision
  /// In node order.
  package var nodes: [NodeID]
}
