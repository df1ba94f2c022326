package import Timelines

/// A key that clients wrote on both sides of a cut, and that all replicas then held alike, with nothing for anybody to decide.
package struct Merged: Hashable, Fact {
  package var key: LabelID
  /// What all held when they agreed.
  package var value: LabelID
  /// Since when all have held it; other keys may take longer.
  package var at: Instant

  package var claim: Claim {
    Claim("merges", [.init("key", .text(key)), .init("value", .text(value)), .init("at", .time(at))])
  }
}

extension RunFacts {
  /// What both sides of a cut had written and merged without a conflict, in the order in which it was written.
  package func merges(after reunion: Reunion) -> [Merged] {
    guard let end = reunion.divergence?.stretch, !end.isOpen, let store = replication else { return [] }
    let decided = Set(store.conflicts.map(\.key))
    let keys = Set(reunion.contested.map(\.key)).filter { !decided.contains(text($0)) }
    if keys.isEmpty { return [] }
    var values: [LabelID: [NodeID: LabelID]] = [:]
    var merged: [LabelID: Merged] = [:]
    for (index, event) in timeline.events.enumerated() where event.kind == .learn && event.time <= end.to {
      guard keys.contains(event.label), let value = timeline.value(ofEvent: index) else { continue }
      // A newer version of the same value is no news to a reader.
      if values[event.label, default: [:]].updateValue(value, forKey: event.node) != value {
        merged[event.label] = Merged(key: event.label, value: value, at: event.time)
      }
    }
    return reunion.contested.compactMap { merged[$0.key] }
  }
}

/// Messages of an exchange that a liar falsified.
package struct FalsifiedExchange: Hashable, Fact {
  package var liar: NodeID
  package var lie: Lie
  package var count: Int
  package var number: Int

  package var claim: Claim {
    Claim(
      "falsifies an exchange",
      [
        .init("node", .node(liar)), .init("by", .word(lie.word)), .init("count", .number(count)),
        .init("number", .number(number)),
      ])
  }
}

extension Exchange {
  /// What each liar did to it, by the first of its lies.
  package func lies(in timeline: Timeline) -> [FalsifiedExchange] {
    messages.map(timeline.message).reduce(into: []) { found, message in
      guard let lie = message.lie else { return }
      if let place = found.firstIndex(where: { $0.liar == message.source && $0.lie == lie }) {
        found[place].count += 1
      } else {
        found.append(FalsifiedExchange(liar: message.source, lie: lie, count: 1, number: number))
      }
    }
  }
}
