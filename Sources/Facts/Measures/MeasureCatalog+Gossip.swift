import Dialects
import Timelines

// Measures of runs in which nodes learn an item. Others have none of them.

extension MeasureCatalog {
  static let gossip: [Measure] = [
    .counting("nodes-left-out", "nodes that never hear of the item: the residue") { facts in
      facts.spreading.map { $0.nodeCount - $0.arrivals.count }
    },
    .counting("updates-sent", "messages that carry the item; divided by the nodes, the traffic m") { facts in
      facts.spreading?.updates
    },
    .waiting("time-to-all", "when the last node hears, if all do") { facts in
      facts.spreading.flatMap { $0.arrivals.count == $0.nodeCount ? $0.arrivals.max() : nil }
    },
    .timing("last-arrival", "when the last of those that hear does") { facts in
      facts.spreading?.arrivals.max()
    }.cutShort(by: .stillSpreading),
    .timing("mean-arrival", "when nodes have heard, on average, the source left out") { facts in
      facts.spreading?.meanArrival
    }.cutShort(by: .stillSpreading),
    .timing(
      "mean-arrival-of-updates",
      "as printed by Demers and others for push: every update that reached a node which lacked it when the round began "
        + "counts, divided by the nodes that hear"
    ) { facts in facts.spreading?.meanArrivalOfUpdates(in: facts.timeline) },
    .counting("rounds", "in which round the last of those that hear does, where a run goes in rounds") { facts in
      guard let round = facts.header.round?.microseconds, let last = facts.spreading?.arrivals.max() else {
        return nil
      }
      return Int((last + round - 1) / round)
    }.cutShort(by: .stillSpreading),
  ]
}

extension RunFacts {
  /// Nil for a run in which nobody learns anything.
  fileprivate var spreading: Spreading? { spreads.isEmpty ? nil : Spreading(self) }
}

/// When the nodes of a run first hear of what any of them learns; of ``RunFacts/hasSeveralItems``, when they have heard of all.
private struct Spreading {
  let nodeCount: Int
  /// By node; nil for one that never hears.
  let first: [Instant?]
  /// In microseconds, of the nodes that hear.
  let arrivals: [Int64]
  let updates: Int

  init(_ facts: RunFacts) {
    let timeline = facts.timeline
    nodeCount = timeline.nodes.count
    var first = [Instant?](repeating: nil, count: timeline.nodes.count)
    let events = facts.dialect.learnsNews ? timeline.events : []
    for event in events where event.kind == .learn && first[Int(event.node.index)] == nil {
      first[Int(event.node.index)] = event.time
    }
    for spread in facts.hasSeveralItems ? facts.spreads : [] {
      for node in facts.unreached(by: spread) { first[Int(node.index)] = nil }
      for (node, time) in zip(spread.nodes, spread.hearings) {
        first[Int(node.index)] = first[Int(node.index)].map { max($0, time) }
      }
    }
    self.first = first
    arrivals = first.compactMap { $0.map(facts.sinceZero) }
    let earlier = timeline.events.prefix { $0.time < facts.zero }.count {
      $0.kind == .send && timeline.message($0.message).messageClass == .gossip
    }
    updates = timeline.messages.count { $0.messageClass == .gossip } - earlier
  }

  /// Nil when nobody but the source hears.
  var meanArrival: Int64? {
    guard arrivals.count > 1, let source = arrivals.min() else { return nil }
    return Int64(arrivals.reduce(-Int128(source)) { $0 + Int128($1) } / Int128(arrivals.count - 1))
  }

  /// Nil for a run that does not go in rounds.
  func meanArrivalOfUpdates(in timeline: Timeline) -> Int64? {
    guard let round = timeline.header.round?.microseconds, arrivals.count > 1 else { return nil }
    var sum: Int128 = 0
    for event in timeline.events where event.kind == .receive {
      guard timeline.message(event.message).messageClass == .gossip, let known = first[Int(event.node.index)] else {
        continue
      }
      let start = event.time.microseconds / round * round
      if known.microseconds >= start, known > .zero { sum += Int128(event.time.microseconds) }
    }
    return Int64(sum / Int128(arrivals.count - 1))
  }
}
