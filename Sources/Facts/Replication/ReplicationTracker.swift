import Dialects
import Timelines

/// Follows what replicas hold and say to each other.
struct ReplicationTracker {
  private var facts = Replication()
  private var contents: ReplicaContents
  private var exchanges: ExchangeTracker
  private var arrivals = WriteArrivals()
  /// Where what is told begins.
  private let begin: Instant
  private var hasBegun: Bool

  /// Nil for a run that is not of a store.
  init?(_ timeline: Timeline, _ dialect: Dialect, _ types: MessageTypes, from begin: Instant) {
    guard Self.tells(timeline, of: dialect) else { return nil }
    self.init(timeline, types, from: begin)
  }

  init(_ timeline: Timeline, _ types: MessageTypes? = nil, from begin: Instant) {
    let placement = Placement(timeline)
    self.begin = begin
    hasBegun = begin <= .zero
    contents = ReplicaContents(nodes: timeline.nodes.count, placement)
    exchanges = ExchangeTracker(types)
    facts.isPartial = placement.isPartial
  }

  private static func tells(_ timeline: Timeline, of dialect: Dialect) -> Bool {
    switch dialect.capabilities.presence(of: .records) {
    case .always: true
    case .whereSeen: timeline.contents.contains { $0.exchange != nil }
    case nil: false
    }
  }

  mutating func absorb(_ event: Event, _ index: Int, in timeline: Timeline) {
    guard event.node != .network else { return }
    if !hasBegun, event.time >= begin { beginTelling() }
    if event.kind == .learn, !contents.placement.changesCopy(event) { return }
    let request = arrivals.absorb(event, index, in: timeline).map { timeline.events[$0] }
    switch event.kind {
    case .send, .receive, .drop: exchanges.absorb(event, in: timeline)
    case .learn:
      if let request {
        facts.writes.append(
          Replication.ClientWrite(at: event.time, node: event.node, key: event.label, text: request.label))
      }
      contents.learn(event)
      exchanges.learn(event, in: timeline)
    case .note where timeline.isWipe(index): contents.wipe(event)
    case .note:
      if let key = timeline.key(ofEvent: index, thatIs: .lost) { contents.forget(key, event) }
      if let conflict = Replication.WriteConflict(event, index, in: timeline) { facts.conflicts.append(conflict) }
    default: break
    }
  }

  private mutating func beginTelling() {
    hasBegun = true
    contents.forgetSettledKeys()
  }

  mutating func finish(at end: Instant) -> Replication {
    if !hasBegun { beginTelling() }
    contents.finish(at: end)
    facts.divergences = contents.divergences
    facts.differing = contents.differing
    facts.states = contents.states
    facts.exchanges = exchanges.finish()
    return facts
  }
}

extension Replication.WriteConflict {
  /// Nil for a note about anything else.
  init?(_ event: Event, _ index: Int, in timeline: Timeline) {
    guard let writes = timeline.concurrentWrites(ofEvent: index), let key = timeline.key(ofEvent: index) else {
      return nil
    }
    func text(_ values: [LabelID]) -> String {
      values.isEmpty ? "nothing" : values.map { timeline.text($0) }.joined(separator: " and ")
    }
    let isMerge = timeline.code(ofEvent: index).map { timeline.text($0) == "merged" } ?? false
    let verdict =
      switch writes.kept.count {
      case 2 where !isMerge: "kept both"
      case 3... where !isMerge: "kept all \(writes.kept.count)"
      default: (isMerge ? "merged " : "kept ") + text(writes.kept)
      }
    let leavesSiblings = !isMerge && writes.kept.count > 1
    let sides = leavesSiblings ? timeline.inReadingOrder(writes.kept).map { [$0] } : [writes.here, writes.arrived]
    self.init(
      at: event.time, node: event.node, key: timeline.text(key),
      values: sides.map(text).joined(separator: " | "), verdict: verdict,
      leavesSiblings: leavesSiblings)
  }
}
