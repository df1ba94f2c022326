package import Timelines

/// A leader that came to power over logs that differed from its own, and brought them to agree with it (Raft §5.3, figure 7).
package struct LogsRepaired: Hashable, Sendable {
  package var leader: NodeID
  package var at: Instant
  /// Whose logs differed then and were the same at the end, in node order.
  package var nodes: [NodeID]
}

extension Episodes {
  /// Of a run that begins with logs and has one leader; nil where nothing was repaired, or not everything. O(events).
  package func repairedLogs() -> LogsRepaired? {
    guard facts.leaderships.count == 1, let lead = facts.leaderships.first, facts.window == nil,
      facts.timeline.events.first(where: { $0.kind == .append })?.time == .zero,
      // What a client asks for at once is no log that the run begins with.
      lead.stretch.from > .zero || facts.requests.first?.at != .zero
    else { return nil }
    let before = facts.logs(at: lead.stretch.from)
    let after = facts.logs(at: facts.end)
    guard before.reference == lead.node, after.reference == lead.node else { return nil }
    let others = facts.timeline.nodeIDs.filter { $0 != lead.node }
    let repaired = others.filter { !before.difference(of: $0).isSame }
    return repaired.isEmpty || !others.allSatisfy { after.difference(of: $0).isSame }
      ? nil : LogsRepaired(leader: lead.node, at: lead.stretch.from, nodes: repaired)
  }
}
