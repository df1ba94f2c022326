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

    package init(at: Instant, contents: Int, cause: Cause = .heard) {
      (self.at, self.contents, self.cause) = (at, contents, cause)
    }
  }

  package enum Cause: Hashable, Sendable {
    /// From another replica; or what is left after a crash, or on a new disk.
    case heard
    case write
    case deletion
    /// A write or deletion that is a ``LostWrite`` in the end.
    case lostWrite
  }

  package let key: LabelID
  /// In the order in which they first appeared; the first is what all hold at the start.
  package private(set) var contents: [Contents]
  /// By node, in order.
  package private(set) var changes: [Int: [Change]] = [:]
  /// When not all replicas held the same under the key, in order.
  package private(set) var apart: [Stretch] = []

  /// Places in `contents` by version, and by place how many replicas hold it now.
  private var places: [Int: Int] = [:]
  private var holders: [Int]

  /// Of every key that was learned by the end of what is seen, in that order. O(events).
  package static func all(in facts: RunFacts) -> [KeyHistory] {
    let timeline = facts.timeline
    var histories: [KeyHistory] = []
    var places: [LabelID: Int] = [:]
    let lost = Dictionary(grouping: facts.lostWrites, by: \.at)
    for (index, event) in timeline.events.enumerated() where event.time <= facts.end {
      if timeline.isWipe(index) {
        for place in histories.indices { histories[place].change(event, to: 0, .heard, in: timeline, until: facts.end) }
      } else if let key = timeline.key(ofEvent: index, thatIs: .lost), let place = places[key] {
        histories[place].change(event, to: 0, .heard, in: timeline, until: facts.end)
      }
      guard event.kind == .learn else { continue }
      let place = places[event.label] ?? histories.count
      if place == histories.count {
        places[event.label] = place
        histories.append(KeyHistory(event.label, nodes: timeline.nodes.count, until: facts.end))
      }
      var cause = cause(ofLearning: index, in: timeline)
      let isLost = lost[event.time]?.contains { $0.node == event.node && $0.key == timeline.text(event.label) }
      if cause != .heard, isLost == true { cause = .lostWrite }
      histories[place].learn(event, index, cause, in: timeline, until: facts.end)
    }
    return histories
  }

  private init(_ key: LabelID, nodes: Int, until end: Instant) {
    self.key = key
    contents = [Contents(held: Stretch(from: .zero, to: end))]
    holders = [nodes]
  }

  /// A client's request stands right before what its replica learns by it.
  private static func cause(ofLearning index: Int, in timeline: Timeline) -> Cause {
    guard index > 0 else { return .heard }
    let (before, event) = (timeline.events[index - 1], timeline.events[index])
    guard before.kind == .request, before.node == event.node, before.time == event.time else { return .heard }
    let function = timeline.function(ofEvent: index - 1).map(timeline.text)
    return function == "delete" || function == "remove" ? .deletion : .write
  }

  private mutating func learn(_ event: Event, _ index: Int, _ cause: Cause, in timeline: Timeline, until end: Instant) {
    let place = places[event.number] ?? contents.count
    if place == contents.count {
      places[event.number] = place
      let values = [timeline.value(ofEvent: index)].compactMap { $0 }
      let original = original(of: values, learned: index, in: timeline)
      contents.append(Contents(values: values, held: Stretch(from: event.time, to: end), original: original))
      holders.append(0)
    }
    // The replica that brings concurrent writes together says so in the next line.
    if index + 1 < timeline.events.count, timeline.events[index + 1].node == event.node,
      let kept = timeline.concurrentWrites(ofEvent: index + 1)?.kept, kept.count > 1
    {
      contents[place].values = kept
    }
    change(event, to: place, cause, in: timeline, until: end)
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

  private mutating func change(_ event: Event, to place: Int, _ cause: Cause, in timeline: Timeline, until end: Instant)
  {
    let (node, time) = (Int(event.node.index), event.time)
    let old = changes[node]?.last?.contents ?? 0
    guard old != place else { return }
    changes[node, default: []].append(Change(at: time, contents: place, cause: cause))
    holders[old] -= 1
    holders[place] += 1
    if holders[old] == 0 { contents[old].held.to = time }
    contents[place].held.to = end
    let isApart = apart.last?.isOpen == true
    if holders[place] < timeline.nodes.count {
      if !isApart { apart.append(Stretch(from: time, to: end, isOpen: true)) }
    } else if isApart {
      apart[apart.count - 1] = Stretch(from: apart[apart.count - 1].from, to: time)
    }
  }
}
