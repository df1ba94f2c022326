package import Timelines

/// Nothing that a node of a simulated run sends from an instant on is seen to arrive.
package struct UnheardNode: Hashable, Fact {
  package let node: NodeID
  package let at: Instant

  package var claim: Claim { Claim("goes unheard", [.init("node", .node(node)), .init("at", .time(at))]) }
}

extension RunFacts {
  /// Nil where something arrives, and in logs, which need not tell. O(events).
  package func unheard(_ node: NodeID, from instant: Instant) -> UnheardNode? {
    let later = events(from: instant, to: end)
    let sent = Set(later.lazy.filter { $0.kind == .send && $0.node == node }.map(\.message))
    return isImported || later.contains { $0.kind == .receive && sent.contains($0.message) }
      ? nil : UnheardNode(node: node, at: instant)
  }
}
