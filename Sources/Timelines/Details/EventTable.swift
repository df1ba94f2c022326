/// What some events have beside their 24 bytes: rows by event, in the order of events.
struct EventTable<Row: Hashable & Sendable>: Hashable, Sendable {
  /// Indices in ``Timeline/events``, rising.
  private(set) var events: [UInt32] = []
  private(set) var rows: [Row] = []

  var isEmpty: Bool { events.isEmpty }

  /// The row of event `index`, or nil. O(log n) in the rows, and O(1) where every event so far has one.
  subscript(index: Int) -> Row? {
    let event = UInt32(truncatingIfNeeded: index)
    if index < events.count, events[index] == event { return rows[index] }
    let place = events.partitioningIndex { $0 >= event }
    return place < events.count && events[place] == event ? rows[place] : nil
  }

  /// The same for who asks for events in their order: `cursor` begins at 0 and follows them through the rows. O(1) amortized.
  @inline(__always) func row(of index: Int, from cursor: inout Int) -> Row? {
    while cursor < events.count, events[cursor] < index { cursor += 1 }
    return cursor < events.count && events[cursor] == index ? rows[cursor] : nil
  }

  /// Gives `row` to event `index`, which is not before any that has one; a row that it already has is replaced.
  mutating func set(_ row: Row, ofEvent index: Int) {
    let event = UInt32(truncatingIfNeeded: index)
    if events.last == event {
      rows[rows.count - 1] = row
      return
    }
    precondition(events.last.map { $0 < event } ?? true, "a detail of event \(index) after one of \(events.last ?? 0)")
    events.append(event)
    rows.append(row)
  }

  mutating func remove(ofEvents removed: Set<UInt32>) {
    let kept = events.indices.filter { !removed.contains(events[$0]) }
    (events, rows) = (kept.map { events[$0] }, kept.map { rows[$0] })
  }

  /// The same events with other rows.
  func map<Other>(_ transform: (Row) -> Other) -> EventTable<Other> {
    var result = EventTable<Other>()
    result.events = events
    result.rows = rows.map(transform)
    return result
  }
}
