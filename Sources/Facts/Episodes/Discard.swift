import Dialects
package import Timelines

/// A node removes the end of its log, of which no line says what it held.
package struct Discard: Hashable, Fact {
  package let node: NodeID
  package let at: Instant
  /// The first entry that goes, and its term.
  package let index: Int
  package let term: Term

  package var claim: Claim {
    Claim(
      "discards",
      [.init("node", .node(node)), .init("at", .time(at)), .init("index", .number(index)), .init("term", .term(term))])
  }
}

extension RunFacts {
  /// In order of time. Empty where entries are on record: ``overwritings`` tell more. O(events).
  package var discards: [Discard] {
    guard isImported, overwritings.isEmpty, !dialect.capabilities.has(.chain) else { return [] }
    return events(from: begin, to: end).filter { $0.kind == .truncate }.map { event in
      let entry = timeline.entries[event.entry]
      return Discard(node: event.node, at: event.time, index: entry.index, term: entry.term)
    }
  }
}
