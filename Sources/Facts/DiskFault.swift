public import Timelines

/// Something that went wrong with the disk of a node, or came right again.
public struct DiskFault: Hashable, Sendable {
  /// Whose disk it is.
  public var node: NodeID
  /// When it happened; of a damaged write, when that was found.
  public var at: Instant
  /// Never `synced`.
  public var kind: DiskNote
}

extension DiskFault: Fact {
  /// The claim `disk changes`: `code` is that of the note.
  public var claim: Claim {
    Claim("disk changes", [.init("node", .node(node)), .init("at", .time(at)), .init("code", .word(kind.rawValue))])
  }
}

extension RunFacts {
  /// The full disk at which a node crashed; nil where its crash names no such reason.
  package func fullDisk(behind outage: Outage) -> DiskFault? {
    guard
      let full = diskFaults.last(where: { $0.node == outage.node && $0.kind == .full && $0.at <= outage.stretch.from })
    else { return nil }
    let crash = events(from: outage.stretch.from, to: outage.stretch.from).firstIndex {
      $0.kind == .crash && $0.node == outage.node
    }
    return crash.flatMap(timeline.code).map(text) == DiskNote.full.rawValue ? full : nil
  }

  /// How many writes to a disk nodes have waited for between two instants. O(events).
  package func writesWaitedFor(from: Instant, to: Instant) -> Int {
    guard header.settings.contains(where: { $0.key == "disk" }) else { return 0 }
    return timeline.events.enumerated().count { index, event in
      event.kind == .note && from <= event.time && event.time <= to
        && timeline.code(ofEvent: index).map(text) == DiskNote.synced.rawValue
    }
  }
}
