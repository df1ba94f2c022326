public import Timelines

/// Something that went wrong with the disk of a node, or came right again.
public struct DiskFault: Hashable, Sendable {
  /// Whose disk it is.
  public var node: NodeID
  /// When it happened; of a damaged write, when that was found.
  public var at: Instant
  /// Never `writing` or `synced`.
  public var kind: DiskNote
}

extension DiskFault: Fact {
  /// The claim `disk changes`: `code` is that of the note.
  public var claim: Claim {
    Claim("disk changes", [.init("node", .node(node)), .init("at", .time(at)), .init("code", .word(kind.rawValue))])
  }
}

extension DiskNote {
  /// Whether something is gone that the node had told others to have.
  package var losesWrites: Bool { [.wiped, .unsynced, .dropped].contains(self) }
}

extension Timeline {
  /// What a note says of its node's disk; nil for all other notes.
  package func diskNote(ofEvent index: Int) -> DiskNote? {
    code(ofEvent: index).flatMap { DiskNote(rawValue: text($0)) }
  }

  /// The key of which an event says that; nil for every other event.
  package func key(ofEvent index: Int, thatIs loss: RecordNote) -> LabelID? {
    guard events[index].kind == .note, events[index].node != .network, code(ofEvent: index).map(text) == loss.rawValue
    else { return nil }
    return key(ofEvent: index)
  }

  /// Whether an event says that the disk of its node is replaced: the node then holds what it did at the start.
  func isWipe(_ index: Int) -> Bool {
    events[index].kind == .note && events[index].node != .network
      && diskNote(ofEvent: index) == .wiped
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

/// A node of a simulated run takes a request for its vote only when a write to its disk is done.
package struct WaitForDisk: Hashable, Fact {
  package let node: NodeID
  package let at: Instant
  /// Since the request has arrived.
  package let length: Elapsed

  package var claim: Claim {
    Claim(
      "waits for its disk", [.init("node", .node(node)), .init("at", .time(at)), .init("since", .time(at - length))])
  }
}

extension RunFacts {
  /// That of the request which `vote` answers, and which was not sent before `start`; nil where that has waited for no write.
  package func waitForDisk(before vote: Election.Vote, askedFrom start: Instant) -> WaitForDisk? {
    guard timeline.hasWaits, let at = vote.sent else { return nil }
    let step = events(from: at, to: at)
    let own = step.indices.filter { step[$0].node == vote.voter }
    guard
      own.contains(where: { step[$0].kind == .note && timeline.code(ofEvent: $0).map(text) == DiskNote.synced.rawValue }
      ),
      let receipt = own.first(where: { step[$0].kind == .receive && message(step[$0].message).messageClass == .ask })
    else { return nil }
    return timeline.wait(ofEvent: receipt).flatMap {
      $0 <= at - start ? WaitForDisk(node: vote.voter, at: at, length: $0) : nil
    }
  }
}
