package import Timelines

/// A message with the write of a client does not reach a node that keeps its key.
package struct MissedCopy: Hashable, Sendable, Fact {
  package let key: LabelID
  /// "x=2".
  package let request: LabelID
  /// Nil of a deletion.
  let value: LabelID?
  package let node: NodeID
  /// When it would have arrived.
  package let at: Instant
  package let cause: DropCause
  /// Whether a client asks to read the key from then on, as far as the run is seen.
  package let isReadLater: Bool

  package var claim: Claim {
    Claim(
      "copy is missed",
      [
        .init("key", .text(key)), .init("text", .text(request)), .init("node", .node(node)), .init("at", .time(at)),
        .init("cause", .word("\(cause)")), .init("read_later", .flag(isReadLater)),
      ])
  }
}

/// The last node that holds an acknowledged write loses its record, and nothing brings the write back.
package struct LastCopyLost: Hashable, Sendable, Fact {
  package let key: LabelID
  /// "x=2".
  package let request: LabelID
  package let node: NodeID
  package let at: Instant

  package var claim: Claim {
    Claim(
      "last copy is lost",
      [.init("key", .text(key)), .init("text", .text(request)), .init("node", .node(node)), .init("at", .time(at))])
  }
}

/// Finds what goes wrong with the writes of a store with quorums.
struct WriteMishaps {
  /// By key: the indices of a drop, and of the request that it carried.
  private var drops: [LabelID: [(drop: Int, request: Int)]] = [:]
  private var lastReads: [LabelID: Instant] = [:]
  /// By key: the indices of the requests to write or delete it.
  private var writes: [LabelID: [Int]] = [:]
  /// The numbers of requests.
  private var acknowledged: Set<Int> = []

  /// To be told every event in order, as the `arrivals` are.
  mutating func absorb(_ event: Event, _ index: Int, _ arrivals: WriteArrivals, in timeline: Timeline) {
    switch event.kind {
    case .request:
      guard let key = timeline.key(ofEvent: index) else { return }
      if timeline.function(ofEvent: index).map(timeline.text) == "read" {
        lastReads[key] = event.time
      } else {
        writes[key, default: []].append(index)
      }
    case .response where event.succeeded: acknowledged.insert(event.number)
    case .drop:
      guard let request = arrivals.carried[event.message], let key = timeline.key(ofEvent: request) else { return }
      drops[key, default: []].append((index, request))
    default: break
    }
  }

  /// In order. A node misses nothing that it holds already. O(drops · log changes).
  func misses(in history: KeyHistory, of timeline: Timeline) -> [MissedCopy] {
    drops[history.key, default: []].compactMap { index, request in
      let (drop, value) = (timeline.events[index], timeline.value(ofEvent: request))
      let node = timeline.message(drop.message).target
      guard history.keepers.contains(node), !history.holds(value, on: node, at: drop.time) else { return nil }
      return MissedCopy(
        key: history.key, request: timeline.events[request].label, value: value, node: node, at: drop.time,
        cause: drop.cause, isReadLater: lastReads[history.key].map { $0 >= drop.time } ?? false)
    }
  }

  /// In order, and only what is certain: the newest write of the key by then, with a value of its own, while no stand-in holds any.
  /// O(lost records · (writes + hints)).
  func losses(in history: KeyHistory, beside hints: [HeldHints], of timeline: Timeline) -> [LastCopyLost] {
    let writes = writes[history.key, default: []]
    var found: [LabelID: LastCopyLost] = [:]
    for node in history.keepers {
      let changes = history.changes[Int(node.index)] ?? []
      for (before, loss) in zip(changes, changes.dropFirst()) where loss.contents == 0 {
        guard let index = writes.last(where: { timeline.events[$0].time <= loss.at }),
          case let request = timeline.events[index], acknowledged.contains(request.number),
          let value = timeline.value(ofEvent: index), history.contents[before.contents].values.contains(value),
          !writes.contains(where: {
            timeline.value(ofEvent: $0) == value && timeline.events[$0].number != request.number
          }),
          !history.keepers.contains(where: { history.holds(value, on: $0, at: loss.at) }),
          !history.contents.contains(where: { $0.values.contains(value) && $0.held.to > loss.at }),
          !hints.contains(where: { $0.key == history.key && $0.stretch.holds(at: loss.at) })
        else { continue }
        found[value] = LastCopyLost(key: history.key, request: request.label, node: node, at: loss.at)
      }
    }
    return found.values.sorted { $0.at < $1.at }
  }
}
