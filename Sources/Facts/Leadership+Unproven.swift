public import Timelines

extension Leadership {
  /// The last proof that its node lived, where it leads to the end only because nobody has missed it yet: a quiet leader and a dead one look
  /// the same in logs. Nil for every other lead.
  public var unprovenFrom: Instant? { stretch.isOpen ? stretch.ends?.lowerBound : nil }
}

extension RunFacts {
  /// For how long nothing proves at the end that any leader lives; zero where one is proven to, or none leads.
  package var unprovenEnd: Elapsed {
    let proofs = leaderships.filter(\.stretch.isOpen).map { $0.unprovenFrom ?? end }
    return max(.zero, end - max(begin, proofs.max() ?? end))
  }
}

extension Timeline {
  /// By node: since when it is only known to lead because nobody has missed it. O(events with bounds × log events).
  var unmissedLeaders: [NodeID: Instant] {
    var proofs: [NodeID: Instant] = [:]
    for time in Set(boundedEvents.map(\.0)).sorted() {
      let moment = events[events.partitioningIndex { $0.time >= time }...].prefix { $0.time == time }
      for index in moment.indices where isNotMissed(event: index) {
        proofs[events[index].node] = bounds(ofEvent: index)?.lowerBound
      }
    }
    return proofs
  }

  /// Whether it is the note by which an import says so.
  func isNotMissed(event index: Int) -> Bool {
    events[index].kind == .note && code(ofEvent: index).map(text) == "not-missed"
  }
}
