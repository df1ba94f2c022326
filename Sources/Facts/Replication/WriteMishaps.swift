package import Timelines

/// A message with the write of a client does not reach a node that keeps its key.
package struct MissedCopy: Hashable, Sendable, Fact {
  package let key: LabelID
  /// "x=2".
  package let request: LabelID
  /// The index of the event in which it is asked for: the same in all messages of one write.
  package let attempt: Int
  /// Nil of a deletion.
  package let value: LabelID?
  package let node: NodeID
  /// When it would have arrived.
  let due: Instant
  /// The same, or the end of the cut that stops it, if that is sooner.
  package let at: Instant
  package let cause: DropCause
  /// Whether a client asks to read the key from then on, as far as the run is seen.
  package let isReadLater: Bool

  package var claim: Claim {
    Claim(
      "copy is missed",
      [
        .init("key", .text(key)), .init("text", .text(request)), .init("node", .node(node)), .init("at", .time(due)),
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
  /// The index of the last request: what its node sends in that instant carries it.
  private var asked: Int?
  /// By message, the request that it carries.
  private var underWay: [MessageID: Int] = [:]
  /// By the index of a request, the place in ``KeyHistory/contents`` of what it makes of its first copy.
  var results: [Int: Int] = [:]

  /// To be told every event in order.
  mutating func absorb(_ event: Event, _ index: Int, in timeline: Timeline) {
    switch event.kind {
    case .request:
      asked = index
      guard let key = timeline.key(ofEvent: index) else { return }
      if timeline.function(ofEvent: index).map(timeline.text) == "read" {
        lastReads[key] = event.time
      } else {
        writes[key, default: []].append(index)
      }
    case .response where event.succeeded: acknowledged.insert(event.number)
    case .send where timeline.message(event.message).messageClass == .append:
      guard let asked, (timeline.events[asked].node, timeline.events[asked].time) == (event.node, event.time) else {
        return
      }
      underWay[event.message] = asked
    case .receive: underWay[event.message] = nil
    case .drop:
      guard let request = underWay.removeValue(forKey: event.message), let key = timeline.key(ofEvent: request) else {
        return
      }
      drops[key, default: []].append((index, request))
    default: break
    }
  }

  /// In order. A node misses nothing that it holds already. O(drops · (cuts + log changes)).
  func misses(in history: KeyHistory, at cuts: [Cut], of timeline: Timeline) -> [MissedCopy] {
    drops[history.key, default: []].compactMap { index, request in
      let (drop, value) = (timeline.events[index], timeline.value(ofEvent: request))
      let node = timeline.message(drop.message).target
      let hasIt =
        results[request].map { $0 == history.change(of: node, by: drop.time)?.contents }
        ?? history.holds(value, on: node, at: drop.time)
      guard history.keepers.contains(node), !hasIt else { return nil }
      let asked = timeline.events[request]
      let ends = cuts.filter {
        $0.stretch.from <= drop.time && asked.time <= $0.stretch.to && $0.separates(asked.node, from: node)
      }.map(\.stretch.to)
      let stopped = drop.cause == .partition ? min(ends.max() ?? .never, drop.time) : drop.time
      return MissedCopy(
        key: history.key, request: asked.label, attempt: request, value: value, node: node, due: drop.time, at: stopped,
        cause: drop.cause, isReadLater: lastReads[history.key].map { $0 >= drop.time } ?? false)
    }
  }

  /// In order, and only what is certain: the newest write of the key by then, with a value of its own, which is no longer under way, while no
  /// stand-in holds any from then on. O(lost records · events).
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
          !underWay.values.contains(index), !timeline.isLearned(value, of: history.key, after: loss.at),
          !hints.contains(where: { $0.key == history.key && $0.stretch.to > loss.at })
        else { continue }
        found[value] = LastCopyLost(key: history.key, request: request.label, node: node, at: loss.at)
      }
    }
    return found.values.sorted { $0.at < $1.at }
  }
}

extension Timeline {
  /// Beyond the end of a window too.
  fileprivate func isLearned(_ value: LabelID, of key: LabelID, after instant: Instant) -> Bool {
    (events.partitioningIndex { $0.time > instant }..<events.count).contains {
      events[$0].kind == .learn && events[$0].label == key && values(learnedBy: $0).contains(value)
    }
  }

  /// The one value of a `learn`, or its siblings; none where it tells none.
  func values(learnedBy index: Int) -> [LabelID] {
    siblings(ofEvent: index).map(inReadingOrder) ?? [value(ofEvent: index)].compactMap(\.self)
  }

  /// The shorter first, so that 9 stands before 10. A record has its siblings by writer, whom no reader sees.
  func inReadingOrder(_ siblings: [LabelID]) -> [LabelID] {
    siblings.sorted { (text($0).count, text($0)) < (text($1).count, text($1)) }
  }
}
