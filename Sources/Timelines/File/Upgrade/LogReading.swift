/// How far the oks of a simulated run of format 1 go, told from what they answer, for format 1 does not say it.
///
/// In Raft a request holds all entries from some index on, so that an ok to it matches all that the leader's log held when it
/// was sent; a heartbeat is checked at the end of that log. In Multi-Paxos a request is for one slot: the one that the leader
/// has just written, otherwise one of that value that is sent again.
struct LogReading {
  private struct Pair: Hashable {
    var source: NodeID
    var target: NodeID
  }

  /// Whose oks a leader has heard.
  private struct Answerer: Hashable {
    var pair: Pair
    var term: Term
  }

  private let isSlotted: Bool
  /// What a slot of a node's log holds.
  private struct Holding: Hashable {
    var node: Int
    var value: LabelID
    var term: Term
  }

  /// By node, what the slots of its log hold.
  private var logs: [[Int: Holding]]
  /// The same the other way round. Only looked up.
  private var slots: [Holding: WrittenSlots] = [:]
  /// By node, the last index of its log, and up to where it is committed.
  private var ends: [Int]
  private var committed: [Int]
  /// The request that a node has received last from a leader: the one it answers next.
  private var lastRequest: [Pair: Int] = [:]
  private var sent: [Pair: (at: Instant, slot: Int)] = [:]
  private var heard: [Answerer: Set<Int>] = [:]
  /// By message: the index that a request reaches or an ok matches, or the slot of either; -1 for none.
  private(set) var places: [Int]

  init(_ timeline: Timeline, isSlotted: Bool) {
    self.isSlotted = isSlotted
    logs = timeline.nodes.map { _ in [:] }
    ends = timeline.nodes.map { _ in 0 }
    committed = ends
    places = [Int](repeating: -1, count: timeline.recordedMessages.count)
    for event in timeline.recordedEvents where event.node != .network { read(event, in: timeline) }
  }

  private mutating func read(_ event: Event, in timeline: Timeline) {
    let node = Int(event.node.index)
    switch event.kind {
    case .append:
      let entry = timeline.entries[event.entry]
      if isSlotted { write(entry, on: node, at: event.time) }
      ends[node] = entry.index
    case .truncate: ends[node] = max(0, timeline.entries[event.entry].index - 1)
    case .commit: committed[node] = max(committed[node], timeline.entries[event.entry].index)
    case .send, .receive: read(event, timeline.message(event.message))
    default: break
    }
  }

  private mutating func write(_ entry: LogEntry, on node: Int, at time: Instant) {
    let holding = Holding(node: node, value: entry.value, term: entry.term)
    if let old = logs[node].updateValue(holding, forKey: entry.index), old != holding {
      slots[old]?.remove(entry.index)
    }
    slots[holding, default: WrittenSlots()].insert(entry.index, at: time)
  }

  private mutating func read(_ event: Event, _ message: Message) {
    let id = Int(event.message.index)
    let pair = Pair(source: message.source, target: message.target)
    switch (message.messageClass, event.kind) {
    case (.append, .send): places[id] = isSlotted ? slot(of: message, at: event.time) : ends[Int(message.source.index)]
    case (.append, .receive) where !isSlotted || places[id] > 0: lastRequest[pair] = id
    case (.ok, .send):
      guard let request = lastRequest[Pair(source: message.target, target: message.source)] else { return }
      places[id] = places[request]
    case (.ok, .receive) where isSlotted && places[id] >= 0:
      heard[Answerer(pair: pair, term: message.term), default: []].insert(places[id])
    default: break
    }
  }

  /// A turn writes its slots before it sends anything, and sends in their order: the next slot of this value that the target
  /// has not been sent at this instant. One written at this very instant comes first, otherwise it is one that is sent again.
  /// A heartbeat, which carries no value, has none.
  private mutating func slot(of request: Message, at time: Instant) -> Int {
    if request.detail == .empty { return -1 }
    let holding = Holding(node: Int(request.source.index), value: request.detail, term: request.term)
    let pair = Pair(source: request.source, target: request.target)
    let answer = Answerer(pair: Pair(source: request.target, target: request.source), term: request.term)
    let before = max(
      committed[Int(request.source.index)], sent[pair].flatMap { $0.at == time ? $0.slot : nil } ?? 0)
    guard let place = slots[holding]?.first(after: before, at: time, without: heard[answer] ?? []) else { return -1 }
    sent[pair] = (time, place)
    return place
  }
}
