package import Timelines

/// A node leaves its next step to chance: a `state` event with the code `tosses`.
package struct Toss: Hashable, Fact {
  package let node: NodeID
  package let at: Instant

  package var claim: Claim { Claim("tosses", [.init("node", .node(node)), .init("at", .time(at))]) }
}

extension RunFacts {
  /// In order of time. O(events).
  package var tosses: [Toss] {
    timeline.events.enumerated().compactMap { index, event in
      guard event.kind == .state, begin <= event.time, event.time <= end, let code = timeline.code(ofEvent: index),
        text(code) == "tosses"
      else { return nil }
      return Toss(node: event.node, at: event.time)
    }
  }
}
