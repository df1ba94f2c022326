import Dialects
package import Timelines

/// The time for which a leader may read by itself: those who have answered one of its rounds help to elect no other before it is over
/// (Ongaro 2014, §6.4.1). It runs from when that round was sent.
package struct Lease: Hashable, Sendable {
  package var from: Instant
  package var length: Elapsed

  package var to: Instant { from + length }
}

extension RunFacts {
  /// The lease that `node` holds at `time`, by the setting `lease`, less any `margin`, and the last round that a majority has answered. Nil where it holds none,
  /// where the dialect has no leases, and where clocks go wrong: then the node counts otherwise than the run. O(events).
  package func lease(of node: NodeID, at time: Instant) -> Lease? {
    let majority = Episodes(of: self).majority(of: node, at: time)
    guard dialect.capabilities.has(.leases), clocks.isEmpty, majority.isKnown, majority.voters.isEmpty,
      let granted = header.setting("lease").flatMap({ Elapsed(parsing: $0) })
    else { return nil }
    let length = granted - (header.setting("margin").flatMap { Elapsed(parsing: $0) } ?? .zero)
    // Where a lease has a message of its own, no other answer grants it.
    let types = MessageTypes(timeline, dialect.capabilities)
    let grants = Set(timeline.messages.lazy.filter { $0.messageClass == .other }.map(\.type))
      .filter { types.isNamed($0, .heartbeats) }
    // When the round was sent: by its message, by the node at which it has just arrived, and by the node that has answered it.
    var rounds: [MessageID: Instant] = [:]
    var arrived: [NodeID: (at: Instant, round: Instant)] = [:]
    var answered = [node: time]
    for event in timeline.events.lazy.prefix(while: { $0.time <= time }) where [.send, .receive].contains(event.kind) {
      let message = timeline.message(event.message)
      let isAnswer = grants.isEmpty ? message.messageClass == .ok : grants.contains(message.type)
      switch (event.kind, message.messageClass) {
      case (.send, .append) where message.source == node: rounds[event.message] = event.time
      case (.receive, .append): arrived[event.node] = rounds[event.message].map { (event.time, $0) }
      case (.send, _) where isAnswer && message.target == node && arrived[event.node]?.at == event.time:
        rounds[event.message] = arrived[event.node]?.round
      case (.receive, _) where isAnswer:
        if let round = rounds[event.message] {
          answered[message.source] = max(answered[message.source] ?? round, round)
        }
      default: break
      }
    }
    guard let from = answered.values.sorted(by: >).dropFirst(majority.size - 1).first, time < from + length else {
      return nil
    }
    return Lease(from: from, length: length)
  }
}
