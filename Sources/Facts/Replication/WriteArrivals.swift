import Timelines

/// Finds where the write of a client reaches its first copy: at the node that is asked, or at one to which that sends it at once. On
/// longer ways it is known by its value, if no other write has that.
struct WriteArrivals {
  /// The index of the request that a node is taking up, or has just been sent.
  private var current: (request: Int, node: NodeID, at: Instant)?
  /// The requests that messages carry. Only looked up.
  private var carried: [MessageID: Int] = [:]
  /// By key and value: the first request to write it; nil once a second write has the same. Only looked up.
  private var writers: [[LabelID?]: Int?] = [:]
  private var arrived: Set<Int> = []

  /// To be told every event in order. Of a `learn` by which a write arrives, returns the index of the request.
  mutating func absorb(_ event: Event, _ index: Int, in timeline: Timeline) -> Int? {
    guard event.node != .network else { return nil }
    let request = current.flatMap { $0.node == event.node && $0.at == event.time ? $0.request : nil }
    switch event.kind {
    case .request:
      current = (index, event.node, event.time)
      guard timeline.function(ofEvent: index).map(timeline.text) == "write" else { break }
      let write = [timeline.key(ofEvent: index), timeline.value(ofEvent: index)]
      let first = writers[write, default: index]
      writers[write] = .some(first.flatMap { timeline.events[$0].number == event.number ? $0 : nil })
    case .receive: current = carried[event.message].map { ($0, event.node, event.time) }
    case .send where timeline.message(event.message).messageClass == .append: carried[event.message] = request
    case .drop: break
    default: current = nil
    }
    guard event.kind == .learn else { return nil }
    let values = timeline.values(learnedBy: index)
    let known = [request].compactMap(\.self) + values.compactMap { writers[[event.label, $0]].flatMap(\.self) }
    defer { arrived.formUnion(known) }
    return known.first { !arrived.contains($0) }
  }
}
