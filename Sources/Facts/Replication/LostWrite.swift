public import Timelines

/// An acknowledged write of a replicated store that nobody holds at the end, and that no write superseded which knew of it.
public struct LostWrite: Hashable, Sendable {
  /// "x=2", "the deletion of x"; of a counter or a set in the words of the client: "n+=5".
  public var text: String
  /// The key that it wrote.
  public var key: String
  /// The replica that took it and told the client so.
  public var node: NodeID
  /// When that replica took it.
  public var at: Instant
  /// The replica that first gave it up, on finding that it and another write had not known of each other; or the last that held it,
  /// which lost it in a crash or with its disk.
  public var loser: NodeID
  /// When the first replica gave it up.
  public var givenUp: Instant
  /// The value that was kept instead, without its key: "2". Empty where no other write has won.
  public var winner: String
  /// Whether its last copy was on a disk that was replaced.
  package var isWiped = false

  /// All of a run, in the order in which they were taken. O(events), and as good as nothing where the last writer never wins and
  /// no replica forgets.
  public static func all(in timeline: Timeline) -> [LostWrite] { all(in: timeline, by: timeline.header.end) }

  /// Those that are gone by an instant: before the end of the run, no message on its way may have them either.
  static func all(in timeline: Timeline, by end: Instant) -> [LostWrite] {
    let canLose = timeline.events.indices.contains {
      timeline.winner(ofNote: $0) != nil || timeline.isWipe($0)
        || timeline.key(ofEvent: $0, thatIs: .lost) ?? timeline.key(ofEvent: $0, thatIs: .reverted) != nil
    }
    guard canLose else { return [] }
    var replay = WriteReplay(timeline)
    let isWhole = end >= timeline.header.end
    for index in timeline.events.indices where isWhole || timeline.events[index].time <= end { replay.absorb(index) }
    return replay.losses(sparingThoseUnderWay: !isWhole)
  }
}

extension RunFacts {
  /// Those given up in what is seen.
  package var lostWrites: [LostWrite] { LostWrite.all(in: timeline, by: end).filter { $0.givenUp >= begin } }
}

extension LostWrite: Fact {
  /// The write, who gave it up and when, and the value that won.
  public var claim: Claim {
    Claim(
      "is gone",
      [
        .init("text", .word(text)), .init("node", .node(node)), .init("at", .time(at)), .init("loser", .node(loser)),
        .init("given_up", .time(givenUp)), .init("winner", .word(winner)),
      ])
  }
}

/// Follows writes from replica to replica, by what the timeline says of a run of the store: which write
/// each replica has heard of, and which of them it still holds. Sets and counters lose a write by no policy, only with its last copy.
private struct WriteReplay {
  private struct Write {
    var text: String
    var key: String
    /// As notes say it.
    var value: String
    var node: NodeID
    var at: Instant
    var isOfSet: Bool
    var isAcknowledged = false
    var isSuperseded = false
  }

  /// What one replica has under one key, as numbers of writes.
  private struct Holding {
    var known: Set<Int> = []
    var live: Set<Int> = []
  }

  private let timeline: Timeline
  private var writes: [Write] = []
  private var replicas: [[String: Holding]]
  /// What each message with records carries while it is on its way: what its sender held when it sent it.
  private var cargo: [MessageID: [String: Holding]] = [:]
  /// By message: its last event, after which its cargo is not needed. Only looked up.
  private var lastEvents: [MessageID: Int] = [:]
  /// By node, the event of the request that it is taking up.
  private var asked: [Int?]
  /// By request, its write.
  private var requests: [Int: Int] = [:]
  /// Where a write was given up first, and for which.
  private var givenUp: [Int: (at: Instant, node: NodeID, winner: String, isWiped: Bool)] = [:]
  /// By node and key: what it had under each version that it has learned, in order.
  private var past: [[String: [(version: Int, holding: Holding)]]]
  /// Only then is the past needed.
  private let hasReverts: Bool

  init(_ timeline: Timeline) {
    self.timeline = timeline
    for (index, event) in timeline.events.enumerated() where event.kind == .receive || event.kind == .drop {
      lastEvents[event.message] = index
    }
    replicas = Array(repeating: [:], count: timeline.nodes.count)
    hasReverts = timeline.events.indices.contains { timeline.key(ofEvent: $0, thatIs: .reverted) != nil }
    past = Array(repeating: [:], count: timeline.nodes.count)
    asked = Array(repeating: nil, count: timeline.nodes.count)
  }

  mutating func absorb(_ index: Int) {
    let event = timeline.events[index]
    defer {
      if event.kind == .receive || event.kind == .drop, lastEvents[event.message] == index {
        cargo[event.message] = nil
      }
    }
    guard event.node != .network else { return }
    let node = Int(event.node.index)
    switch event.kind {
    case .request: asked[node] = index
    case .response:
      if event.succeeded, let write = requests[event.number] { writes[write].isAcknowledged = true }
      asked[node] = nil
    case .learn:
      let key = timeline.text(event.label)
      if index > 0, timeline.key(ofEvent: index - 1, thatIs: .reverted) == event.label {
        fallBack(to: past[node][key]?.last { $0.version == event.number }?.holding, under: key, event)
      } else if let request = asked[node], timeline.key(ofEvent: request) == event.label {
        write(asRequested: request, event)
      }
      remember(key, at: node, as: event.number)
    case .send: cargo[event.message] = records(in: event.message, of: node)
    case .receive:
      for (key, carried) in cargo[event.message] ?? [:] { merge(carried, under: key, at: node) }
    case .note where timeline.isWipe(index):
      for key in replicas[node].keys { fallBack(to: nil, under: key, event, isWiped: true) }
    case .note:
      if let key = timeline.key(ofEvent: index, thatIs: .lost) { fallBack(to: nil, under: timeline.text(key), event) }
      decide(event, index)
    default: break
    }
  }

  /// The acknowledged writes that nobody holds any more and that none superseded which knew of them.
  func losses(sparingThoseUnderWay: Bool) -> [LostWrite] {
    let places = replicas + (sparingThoseUnderWay ? Array(cargo.values) : [])
    let held = Set(places.flatMap { $0.values.flatMap(\.live) })
    // Who adds or removes the same element elsewhere has done what was asked for.
    let effects = Set(held.map { writes[$0] }.filter(\.isOfSet).map(\.text))
    return writes.indices.compactMap { number in
      let write = writes[number]
      if write.isOfSet, effects.contains(write.text) { return nil }
      guard write.isAcknowledged, !write.isSuperseded, !held.contains(number), let loss = givenUp[number] else {
        return nil
      }
      return LostWrite(
        text: write.text, key: write.key, node: write.node, at: write.at, loser: loss.node, givenUp: loss.at,
        winner: loss.winner, isWiped: loss.isWiped)
    }
  }

  // MARK: Steps

  /// A value or a deletion takes the place of all that the replica holds, the removal of an element that of its additions, and what else
  /// counters and sets are asked for stands beside the rest.
  private mutating func write(asRequested request: Int, _ event: Event) {
    let (node, key) = (Int(event.node.index), timeline.text(event.label))
    let function = timeline.function(ofEvent: request).map(timeline.text)
    let value = function == "delete" ? "deleted" : timeline.value(ofEvent: request).map(timeline.text) ?? ""
    var holding = replicas[node][key] ?? Holding()
    let (text, replaced): (String, Set<Int>)
    switch function {
    case "write": (text, replaced) = ("\(key)=\(value)", holding.live)
    case "delete": (text, replaced) = ("the deletion of \(key)", holding.live)
    case "increment", "add", "remove":
      text = timeline.text(timeline.events[request].label)
      replaced = holding.live.filter { function != "increment" && writes[$0].value == value }
    default: return
    }
    for old in replaced { writes[old].isSuperseded = true }
    holding.known.insert(writes.count)
    holding.live = holding.live.subtracting(replaced).union([writes.count])
    (replicas[node][key], requests[timeline.events[request].number]) = (holding, writes.count)
    writes.append(
      Write(
        text: text, key: key, value: value, node: event.node, at: event.time,
        isOfSet: function == "add" || function == "remove"))
  }

  /// A write stays unless the other side has heard of it and no longer holds it.
  private mutating func merge(_ carried: Holding, under key: String, at node: Int) {
    let own = replicas[node][key] ?? Holding()
    let live = own.live.filter { carried.live.contains($0) || !carried.known.contains($0) }
    let news = carried.live.filter { own.live.contains($0) || !own.known.contains($0) }
    replicas[node][key] = Holding(known: own.known.union(carried.known), live: live.union(news))
  }

  /// Concurrent writes of which one is kept: the last writer wins, and the other writes are given up here.
  private mutating func decide(_ event: Event, _ index: Int) {
    guard let winner = timeline.winner(ofNote: index),
      let key = timeline.key(ofEvent: index).map({ timeline.text($0) })
    else { return }
    let kept = timeline.text(winner)
    let node = Int(event.node.index)
    guard let live = replicas[node][key]?.live, live.count > 1 else { return }
    for write in live where writes[write].value != kept {
      replicas[node][key]?.live.remove(write)
      if givenUp[write] == nil { givenUp[write] = (event.time, event.node, kept, false) }
    }
    if let version = past[node][key]?.last?.version { remember(key, at: node, as: version) }
  }

  private mutating func remember(_ key: String, at node: Int, as version: Int) {
    guard hasReverts else { return }
    past[node][key, default: []].append((version, replicas[node][key] ?? Holding()))
  }

  /// A replica forgets all under a key but what is `kept`. What no other replica holds, and none has given up for another
  /// write, is gone.
  private mutating func fallBack(to kept: Holding?, under key: String, _ event: Event, isWiped: Bool = false) {
    let before = replicas[Int(event.node.index)][key]?.live ?? []
    replicas[Int(event.node.index)][key] = kept
    for write in before
    where givenUp[write] == nil && !replicas.contains(where: { $0[key]?.live.contains(write) == true }) {
      givenUp[write] = (event.time, event.node, "", isWiped)
    }
  }

  /// The records that a message says it carries, as its sender holds them.
  private func records(in message: MessageID, of node: Int) -> [String: Holding]? {
    guard let said = timeline.content(of: message)?.exchange else { return nil }
    if said.isAll, timeline.message(message).messageClass == .gossip { return replicas[node] }
    guard !said.items.isEmpty else { return nil }
    var carried: [String: Holding] = [:]
    for item in said.items {
      let key = timeline.text(item.key)
      if replicas[node][key] != nil { carried[key] = replicas[node][key] }
    }
    return carried
  }
}

extension Timeline {
  /// The value that a note keeps of concurrent writes where the last writer wins; nil for any other event.
  func winner(ofNote index: Int) -> LabelID? {
    guard events[index].kind == .note, let writes = concurrentWrites(ofEvent: index), writes.kept.count == 1,
      code(ofEvent: index).map(text) == "kept"
    else { return nil }
    return writes.kept[0]
  }
}
