public import Timelines

extension RunFacts {
  /// The facts as they would be had the clock started at `zero`: what was over by then is left out, what went on is
  /// counted from zero, and all instants are distances from it.
  ///
  /// Sentences, and facts that numbers do not use, stay as they are. O(events).
  public func since(_ zero: Instant) -> RunFacts {
    guard zero > .zero else { return self }
    func moved(_ instant: Instant) -> Instant { Instant(microseconds: max(0, (instant - zero).microseconds)) }
    // What zero is taken from may itself have been earlier.
    func shifted(_ bounds: ClosedRange<Instant>) -> ClosedRange<Instant> {
      let ends = [bounds.lowerBound, bounds.upperBound].map { Instant(microseconds: ($0 - zero).microseconds) }
      return ends[0]...ends[1]
    }
    func moved(_ stretch: Stretch) -> Stretch? {
      guard stretch.to > zero || stretch.isOpen else { return nil }
      var seen = Stretch(from: moved(stretch.from), to: moved(stretch.to), isOpen: stretch.isOpen)
      (seen.begins, seen.ends) = (stretch.from < zero ? nil : stretch.begins.map(shifted), stretch.ends.map(shifted))
      return seen
    }
    var result = self
    result.zero = zero
    result.leaderships = leaderships.compactMap { leadership in
      var copy = leadership
      guard let stretch = moved(leadership.stretch) else { return nil }
      copy.stretch = stretch
      copy.staleFrom = leadership.staleFrom.map(moved)
      return copy
    }
    result.leaderless = leaderless.compactMap(moved)
    result.untold = untold.compactMap(moved)
    result.writable = writable.compactMap { part in
      moved(part.stretch).map { Writable(node: part.node, term: part.term, stretch: $0) }
    }
    result.elections = elections.compactMap { $0.since(zero) }
    result.preCandidacies = preCandidacies.filter { $0.start >= zero }
    result.violations = violations.filter { $0.at >= zero }
    result.commitments = commitments.filter { $0.at >= zero }
    result.requests = requests.filter { $0.at >= zero }
    result.unheardRequests = unheardRequests.filter { $0.at >= zero }
    result.detections = detections.filter { $0.at >= zero }
    result.messages = messageCounts(since: zero)
    return result
  }

  /// Messages sent at or after `zero`; of those without a send, the ones that arrived then.
  private func messageCounts(since zero: Instant) -> MessageCounts {
    let timeline = source.timeline
    var isEarlier = [Bool?](repeating: nil, count: timeline.messages.count)
    for event in timeline.events where event.isMessage {
      let message = Int(event.message.index)
      if isEarlier[message] == nil { isEarlier[message] = event.time < zero }
    }
    var tally = MessageTally(timeline)
    for event in timeline.events where event.isMessage {
      if isEarlier[Int(event.message.index)] == false { _ = tally.absorb(event) }
    }
    return tally.counts()
  }
}

extension Election {
  /// With the candidacies from `zero` on, which may be in a term that others have stood in before; nil without any, or if it was won by then.
  fileprivate func since(_ zero: Instant) -> Election? {
    guard start < zero else { return self }
    var later = self
    later.candidacies.removeAll { $0.start < zero }
    switch outcome {
    case .won(_, let at) where at < zero: return nil
    case .split where later.rivals.count < 2: later.outcome = .failed
    default: break
    }
    return later.candidacies.isEmpty ? nil : later
  }
}
