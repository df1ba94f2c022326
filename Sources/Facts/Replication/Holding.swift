package import Timelines

/// What some replicas hold under a key when the observation ends.
package struct Holding: Hashable, Sendable, Fact {
  package let key: LabelID
  package let nodes: [NodeID]
  /// Nil for those that have never heard of the key, or not since they lost it.
  package let value: LabelID?
  /// The concurrent values of which it consists, where the run names them.
  package let siblings: [LabelID]?
  /// When the last of them came to hold it.
  package let since: Instant

  /// The claim `replicas hold`.
  package var claim: Claim {
    Claim(
      "replicas hold",
      [
        .init("key", .text(key)), .init("nodes", .nodes(nodes)), .init("value", .text(value)),
        .init("since", .time(value == nil ? nil : since)),
      ])
  }
}

extension RunFacts {
  /// Of the first key in which replicas differ at the end by their values, and not only by the writes behind those: who holds what,
  /// in the order of the nodes. Empty where there is no such key. O(events).
  ///
  /// - Parameter only: the one key to look at.
  package func holdingsApart(under only: LabelID? = nil) -> [Holding] {
    var (keys, last) = ([LabelID](), [LabelID: [NodeID: Int]]())
    for (index, event) in timeline.events.enumerated() where event.time <= end {
      if timeline.isWipe(index) {
        for key in keys where last[key]?[event.node] != nil { last[key]?[event.node] = index }
      } else if let key = timeline.key(ofEvent: index, thatIs: .lost) {
        last[key]?[event.node] = index
      }
      guard event.kind == .learn else { continue }
      if last[event.label] == nil { keys.append(event.label) }
      last[event.label, default: [:]][event.node] = index
    }
    let placement = Placement(timeline)
    for key in keys where key == only ?? key {
      let learned = last[key] ?? [:]
      guard learned.values.allSatisfy({ timeline.value(ofEvent: $0) != nil || timeline.events[$0].kind == .note })
      else { continue }
      let holders = Dictionary(grouping: placement.keepers(of: key)) { learned[$0].flatMap(timeline.value(ofEvent:)) }
      guard holders.count > 1 else { continue }
      return holders.map { value, nodes in
        let since = nodes.compactMap { learned[$0] }.max().map { timeline.events[$0].time }
        return Holding(
          key: key, nodes: nodes, value: value,
          siblings: learned[nodes[0]].flatMap(timeline.siblings).map(timeline.inReadingOrder),
          since: since ?? .zero)
      }.sorted { $0.nodes.lexicographicallyPrecedes($1.nodes) }
    }
    return []
  }
}
