package import Timelines

/// From an instant on a leader reaches enough nodes and cannot commit: one of them has lost entries from its disk under this leader, and
/// has acknowledged nothing since. A leader does not send again what it knows to be stored (Raft, Figure 2: `matchIndex` never falls).
package struct LostFollower: Hashable, Sendable, Fact {
  package let node: NodeID
  package let leader: NodeID
  package let at: Instant

  package var claim: Claim {
    Claim("lacks lost entries", [.init("node", .node(node)), .init("leader", .node(leader)), .init("at", .time(at))])
  }
}

extension Timeline {
  /// Whether a `truncate` is the work of a disk and not of a leader: only changes of logs stand between the note on the disk and it.
  func isLossOfEntries(_ index: Int) -> Bool {
    let step = events[..<index].indices.reversed().lazy.prefix { events[$0].time == events[index].time }
    guard let cause = step.first(where: { ![.truncate, .append].contains(events[$0].kind) }),
      events[cause].kind == .note,
      events[cause].node == events[index].node
    else { return false }
    return diskNote(ofEvent: cause)?.losesWrites ?? false
  }
}
