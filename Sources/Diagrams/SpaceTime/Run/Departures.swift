import Timelines

/// When a message whose send no log has can have left at the earliest.
struct Departures {
  private var restarts: [NodeID: [Instant]] = [:]
  /// By node, when it first was in each term.
  private var entries: [NodeID: [Term: Instant]] = [:]
  private var candidacies: [NodeID: [Event]] = [:]

  /// - Parameter events: those of each node, in order.
  init(_ events: [NodeID: [Event]]) {
    for (node, events) in events {
      let states = events.filter { $0.kind == .state }
      restarts[node] = events.filter { $0.kind == .restart }.map(\.time)
      entries[node] = Dictionary(states.filter(\.term.isKnown).map { ($0.term, $0.time) }) { first, _ in first }
      candidacies[node] = states.filter { $0.role == .candidate || $0.role == .preCandidate }
    }
  }

  /// Nobody sends before it is there, nor in a term that it has not entered; nor is a vote asked for or given before its candidate stands.
  func earliest(of message: Message, before arrival: Instant) -> Instant {
    let restarts = restarts[message.source] ?? []
    let restart = restarts[..<restarts.partitioningIndex { $0 > arrival }].last
    let entry = entries[message.source]?[message.term].flatMap { $0 <= arrival ? $0 : nil }
    let isAnswer = message.messageClass == .yes || message.messageClass == .no
    let tries =
      (isAnswer ? candidacies[message.target] : message.messageClass == .ask ? candidacies[message.source] : nil) ?? []
    let stood = tries[..<tries.partitioningIndex { $0.time > arrival }].last {
      !message.term.isKnown || $0.term <= message.term
    }
    return max(restart ?? .zero, entry ?? .zero, stood?.time ?? .zero)
  }
}
