package import Timelines

/// For a while a stand-in holds the same writes of one key, to hand them to nodes that keep it.
package struct HeldHints: Hashable {
  package let node: NodeID
  package let key: LabelID
  /// The newest two of them at most, the older first: "x=2".
  package let newest: [LabelID]
  /// How many different ones there are.
  package let count: Int
  package var stretch: Stretch

  /// Up to the end of what is seen, by their beginnings. O(events + hints²).
  package static func all(in facts: RunFacts) -> [HeldHints] {
    struct Shelf {
      var writes: [LabelID] = []
      /// How often each of them is there, once for each node that it is meant for.
      var times: [LabelID: Int] = [:]
      /// The place in the result of what it holds now.
      var place: Int?
    }
    let timeline = facts.timeline
    var (all, shelves) = ([HeldHints](), [NodeID: [LabelID: Shelf]]())
    func close(_ shelf: Shelf, at time: Instant) {
      if let place = shelf.place { all[place].stretch = Stretch(from: all[place].stretch.from, to: time) }
    }
    for (index, event) in timeline.events.enumerated() where event.kind == .note && event.time <= facts.end {
      if timeline.isWipe(index) {
        for (_, shelf) in shelves.removeValue(forKey: event.node) ?? [:] { close(shelf, at: event.time) }
      }
      guard let note = timeline.hintNote(ofEvent: index), let key = timeline.key(ofEvent: index) else { continue }
      var shelf = shelves[event.node]?.removeValue(forKey: key) ?? Shelf()
      defer { shelves[event.node, default: [:]][key] = shelf }
      if note == .kept {
        shelf.writes.append(event.label)
        shelf.times[event.label, default: 0] += 1
      } else if let place = shelf.writes.firstIndex(of: event.label) {
        shelf.writes.remove(at: place)
        shelf.times[event.label] = shelf.times[event.label].flatMap { $0 > 1 ? $0 - 1 : nil }
      }
      let count = shelf.times.count
      if let place = shelf.place, all[place].count == count { continue }
      close(shelf, at: event.time)
      shelf.place = count == 0 ? nil : all.count
      guard let last = shelf.writes.last else { continue }
      let newest = [shelf.writes.last { $0 != last }, last].compactMap(\.self)
      let stretch = Stretch(from: event.time, to: facts.end, isOpen: true)
      all.append(HeldHints(node: event.node, key: key, newest: newest, count: count, stretch: stretch))
    }
    return all
  }
}

extension Timeline {
  /// Nil for an event that says nothing of hints.
  package func hintNote(ofEvent index: Int) -> HintNote? {
    guard events[index].kind == .note, events[index].node != .network else { return nil }
    return code(ofEvent: index).flatMap { HintNote(rawValue: text($0)) }
  }
}
