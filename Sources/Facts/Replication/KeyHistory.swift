package import Timelines

/// What every replica held under one key, over time.
package struct KeyHistory: Hashable, Sendable {
  /// One thing that was held under the key, wherever and whenever.
  package struct Contents: Hashable, Sendable {
    /// What a reader is told: one value, or those that were written without knowledge of each other. None where the run
    /// does not say.
    package var values: [LabelID] = []
    /// From when the first replica came to hold it until the last gave it up.
    package var held: Stretch
    /// Where it is what is left when the last writer has won: the place of the contents that this writer made. The two differ only in their
    /// clocks.
    package var original: Int?
  }

  /// From an instant on a replica holds something else.
  package struct Change: Hashable, Sendable {
    package var at: Instant
    /// A place in ``KeyHistory/contents``.
    package var contents: Int
    package var cause: Cause
    /// What a client has asked for, where that is the cause: "x=1".
    package var request: LabelID?
    /// Whose message brings it, in a store with quorums, unless that is a write on its way from the node that was asked.
    package var source: NodeID?

    package init(at: Instant, contents: Int, cause: Cause = .heard) {
      (self.at, self.contents, self.cause) = (at, contents, cause)
    }
  }

  package enum Cause: Hashable, Sendable {
    /// From another replica; or what is left after a crash, or on a new disk.
    case heard
    case write
    case deletion
    /// A write or deletion that is a ``LostWrite`` in the end, or whose last copy is lost.
    case lostWrite
  }

  package let key: LabelID
  /// The nodes that should hold it, in their order.
  package let keepers: [NodeID]
  /// In the order in which they first appeared; the first is what all hold at the start.
  package private(set) var contents: [Contents]
  /// By node, in order.
  package private(set) var changes: [Int: [Change]] = [:]
  /// When not all replicas held the same under the key, in order.
  package private(set) var apart: [Stretch] = []
  /// Both in order, and only in a store with quorums.
  package private(set) var misses: [MissedCopy] = []
  package private(set) var losses: [LastCopyLost] = []

  /// Places in `contents` by version, and by place how many replicas hold it now.
  private var places: [Int: Int] = [:]
  private var holders: [Int]

  /// Of every key that was learned by the end of what is seen, in that order. O(events).
  package static func all(in facts: RunFacts) -> [KeyHistory] {
    let timeline = facts.timeline
    var histories: [KeyHistory] = []
    var places: [LabelID: Int] = [:]
    // Writes are followed through exchanges of records, which a store with quorums does not tell.
    let lost = Dictionary(grouping: facts.hasQuorumsOfCopies ? [] : facts.lostWrites, by: \.at)
    let placement = Placement(timeline)
    var arrivals = WriteArrivals()
    var mishaps = facts.hasQuorumsOfCopies ? WriteMishaps() : nil
    for (index, event) in timeline.events.enumerated() where event.time <= facts.end {
      if event.kind == .learn, !placement.changesCopy(event) { continue }
      let request = arrivals.absorb(event, index, in: timeline)
      mishaps?.absorb(event, index, in: timeline)
      if timeline.isWipe(index) {
        for place in histories.indices {
          histories[place].apply(Change(at: event.time, contents: 0), at: event.node, until: facts.end)
        }
      } else if let key = timeline.key(ofEvent: index, thatIs: .lost), let place = places[key] {
        histories[place].apply(Change(at: event.time, contents: 0), at: event.node, until: facts.end)
      }
      guard event.kind == .learn else { continue }
      let place = places[event.label] ?? histories.count
      if place == histories.count {
        places[event.label] = place
        histories.append(KeyHistory(event.label, keepers: placement.keepers(of: event.label), until: facts.end))
      }
      var cause = request.map { Self.cause(ofRequest: $0, in: timeline) } ?? .heard
      let isLost = lost[event.time]?.contains { $0.node == event.node && $0.key == timeline.text(event.label) }
      if cause != .heard, isLost == true { cause = .lostWrite }
      let contents = histories[place].enter(learned: index, in: timeline, until: facts.end)
      var change = Change(at: event.time, contents: contents, cause: cause)
      change.request = request.map { timeline.events[$0].label }
      if let request { mishaps?.results[request] = contents }
      if mishaps != nil { change.source = histories[place].source(of: change, learned: index, in: timeline) }
      histories[place].apply(change, at: event.node, until: facts.end)
    }
    guard let mishaps else { return histories }
    let hints = HeldHints.all(in: facts)
    for place in histories.indices { histories[place].enter(mishaps, beside: hints, in: facts) }
    return histories
  }

  /// The last, up to and at the instant. O(log changes).
  func change(of node: NodeID, by instant: Instant) -> Change? {
    let own = changes[Int(node.index)] ?? []
    return own[..<own.partitioningIndex { $0.at > instant }].last
  }

  func holds(_ value: LabelID?, on node: NodeID, at instant: Instant) -> Bool {
    contents[change(of: node, by: instant)?.contents ?? 0].values.contains { $0 == value }
  }

  private mutating func enter(_ mishaps: WriteMishaps, beside hints: [HeldHints], in facts: RunFacts) {
    misses = mishaps.misses(in: self, at: facts.cuts, of: facts.timeline)
    losses = mishaps.losses(in: self, beside: hints, of: facts.timeline)
    let lost = Set(losses.map(\.request))
    for (node, own) in changes {
      for place in own.indices where own[place].request.map(lost.contains) == true {
        changes[node]?[place].cause = .lostWrite
      }
    }
  }

  /// Who coordinates a read learns as the last answer comes, which need not be the one that has the news.
  private func source(of change: Change, learned index: Int, in timeline: Timeline) -> NodeID? {
    let event = timeline.events[index]
    guard let arrival = timeline.events[..<index].last, arrival.kind == .receive, arrival.node == event.node,
      arrival.time == event.time, case let message = timeline.message(arrival.message), message.messageClass != .append
    else { return nil }
    let old = contents[self.change(of: event.node, by: event.time)?.contents ?? 0].values
    let news = contents[change.contents].values.filter { !old.contains($0) }
    func hasHad(_ node: NodeID) -> Bool {
      changes[Int(node.index)]?.contains { contents[$0.contents].values.contains(where: news.contains) } == true
    }
    guard !news.isEmpty, keepers.contains(message.source), !hasHad(message.source) else { return message.source }
    return timeline.events[..<index].reversed().lazy.filter { $0.kind == .receive && $0.node == event.node }
      .prefix(keepers.count).map { timeline.message($0.message).source }.first(where: hasHad)
  }

  private init(_ key: LabelID, keepers: [NodeID], until end: Instant) {
    (self.key, self.keepers) = (key, keepers)
    contents = [Contents(held: Stretch(from: .zero, to: end))]
    holders = [keepers.count]
  }

  private static func cause(ofRequest index: Int, in timeline: Timeline) -> Cause {
    let function = timeline.function(ofEvent: index).map(timeline.text)
    return function == "delete" || function == "remove" ? .deletion : .write
  }

  /// Returns the place among the ``contents`` of what an event has learned.
  private mutating func enter(learned index: Int, in timeline: Timeline, until end: Instant) -> Int {
    let event = timeline.events[index]
    let place = places[event.number] ?? contents.count
    if place == contents.count {
      places[event.number] = place
      let values = timeline.values(learnedBy: index)
      let original = original(of: values, learned: index, in: timeline)
      contents.append(Contents(values: values, held: Stretch(from: event.time, to: end), original: original))
      holders.append(0)
    }
    // The replica that brings concurrent writes together says so in the next line.
    if index + 1 < timeline.events.count, timeline.events[index + 1].node == event.node,
      let kept = timeline.concurrentWrites(ofEvent: index + 1)?.kept, kept.count > 1
    {
      contents[place].values = timeline.inReadingOrder(kept)
    }
    return place
  }

  /// The winner is what the replica held, or what the one held that has told it. Nil where both read the same, and are different writes.
  private func original(of values: [LabelID], learned index: Int, in timeline: Timeline) -> Int? {
    let event = timeline.events[index]
    guard !values.isEmpty, index + 1 < timeline.events.count, timeline.winner(ofNote: index + 1) != nil,
      let arrival = timeline.events[..<index].last(where: {
        $0.time < event.time || $0.kind == .receive && $0.node == event.node
      }),
      arrival.time == event.time
    else { return nil }
    let own = changes[Int(event.node.index)]?.last
    let sent = timeline.events[..<index].last { $0.kind == .send && $0.message == arrival.message }?.time ?? event.time
    let told = changes[Int(timeline.message(arrival.message).source.index)]?.last { $0.at <= sent }
    let places = [own, told].compactMap { $0?.contents }.filter { contents[$0].values == values }
    let originals = Set(places.map { contents[$0].original ?? $0 })
    return originals.count == 1 ? originals.first : nil
  }

  private mutating func apply(_ change: Change, at replica: NodeID, until end: Instant) {
    let (node, time, place) = (Int(replica.index), change.at, change.contents)
    let old = changes[node]?.last?.contents ?? 0
    guard old != place else { return }
    changes[node, default: []].append(change)
    holders[old] -= 1
    holders[place] += 1
    if holders[old] == 0 { contents[old].held.to = time }
    contents[place].held.to = end
    let isApart = apart.last?.isOpen == true
    if holders[place] < keepers.count {
      if isApart { return }
      // Replicas that agree and at once differ again have not agreed.
      let from = apart.last?.to == time ? apart.removeLast().from : time
      apart.append(Stretch(from: from, to: end, isOpen: true))
    } else if isApart {
      apart[apart.count - 1] = Stretch(from: apart[apart.count - 1].from, to: time)
    }
  }
}
