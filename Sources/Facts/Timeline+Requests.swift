package import Timelines

extension Timeline {
  /// When the request among its events reached its node; not before the run.
  func arrival(ofRequest index: Int) -> Instant {
    events[index].time - min(wait(ofEvent: index) ?? .zero, events[index].time - .zero)
  }

  /// The index of the entry with `text` that a node commits right before it says yes; nil where it does anything else.
  func entry(of text: LabelID, committedForResponse index: Int) -> Int? {
    let answer = events[index]
    guard answer.succeeded, let last = events[..<index].last, last.kind == .commit,
      (last.node, last.time) == (answer.node, answer.time)
    else { return nil }
    return entries[last.entry].value == text && text != .empty ? entries[last.entry].index : nil
  }

  /// Whether the response among its events only says that the node was down, and so is no answer of that node.
  package func foundNodeDown(atResponse index: Int) -> Bool {
    !events[index].succeeded && code(ofEvent: index).map(text) == "down"
  }
}

extension RunFacts {
  /// The requests with several attempts, but for those of which one has lain at a paused node, or may have at a slow disk: their order is not known.
  package var retriedRequests: [ClientRequest] {
    let delays = Delays(outages, diskFaults)
    return requests.filter { request in
      request.attempts.count > 1
        && !request.attempts.dropFirst().contains { delays.mayPrecede($0.at, on: $0.node) }
    }
  }
}
