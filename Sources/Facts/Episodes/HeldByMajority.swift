package import Timelines

/// An entry that enough nodes held at once for a majority, though nobody had committed it.
package struct HeldByMajority: Hashable, Fact {
  package var value: LabelID
  /// Its place in the log, from 1.
  package var index: Int
  /// In node order.
  package var nodes: [NodeID]
  /// When the last of them wrote it.
  package var at: Instant

  package var claim: Claim {
    Claim(
      "is held",
      [
        .init("text", .text(value)), .init("index", .number(index)), .init("by", .nodes(nodes)), .init("at", .time(at)),
      ])
  }
}

extension RunFacts {
  /// When so many nodes first held a value at one place of their logs; nil when they did not up to `end`. O(events).
  package func held(_ value: LabelID, at index: Int, by majority: Int, until end: Instant) -> HeldByMajority? {
    var holders: Set<NodeID> = []
    for event in timeline.events where event.time <= end && [.append, .truncate].contains(event.kind) {
      let entry = timeline.entries[event.entry]
      if event.kind == .append, entry.index == index, entry.value == value {
        holders.insert(event.node)
      } else if entry.index == index || event.kind == .truncate && entry.index < index {
        holders.remove(event.node)
      }
      if holders.count >= majority {
        return HeldByMajority(value: value, index: index, nodes: holders.sorted(), at: event.time)
      }
    }
    return nil
  }
}
