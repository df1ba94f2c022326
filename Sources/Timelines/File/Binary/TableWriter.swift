/// Writes the tables of a binary timeline file: all that events and messages point into, or have beside their 24 bytes.
struct TableWriter {
  private var bytes: [UInt8] = []

  /// In the order in which ``BinaryReader`` reads them, filled up to whole words.
  static func tables(of timeline: Timeline) -> [UInt8] {
    var tables = TableWriter()
    tables.put(text: TimelineWriter.header(of: timeline))
    tables.put(timeline.labels)
    tables.put(timeline.entries)
    tables.put(timeline.partitions)
    tables.put(timeline.details.clocks)
    tables.put(timeline.details.memberships)
    tables.put(timeline.contents)
    tables.put(number: UInt64(timeline.contentNumbers.count))
    for number in timeline.contentNumbers { tables.put(number: UInt64(number)) }
    tables.put(timeline.lines)
    tables.put(events: timeline.evidence.map { UInt32($0.event) }, rows: timeline.evidence.map(\.messages))
    tables.put(details: timeline.details)
    return tables.bytes + repeatElement(0, count: -tables.bytes.count & 7)
  }

  private mutating func put(details: SideTables) {
    put(table: details.bounds)
    put(table: details.groups)
    put(table: details.codes)
    put(table: details.roles)
    put(table: details.grounds)
    put(table: details.indices)
    put(table: details.terms)
    put(table: details.subjects)
    put(table: details.sizes)
    put(table: details.processes)
    put(table: details.concurrences)
    put(table: details.answers)
    if !details.waits.isEmpty { put(table: details.waits) }
  }

  private mutating func put(table: EventTable<some TableValue>) { put(events: table.events, rows: table.rows) }

  /// Before each row stands how many events without one lie between it and the last.
  private mutating func put(events: [UInt32], rows: [some TableValue]) {
    put(number: UInt64(rows.count))
    var next: UInt32 = 0
    for (event, row) in zip(events, rows) {
      put(number: UInt64(event - next))
      put(row)
      next = event + 1
    }
  }

  // MARK: Values

  mutating func put(_ value: some TableValue) { value.write(to: &self) }

  mutating func put(optional value: (some TableValue)?) {
    put(value != nil)
    if let value { put(value) }
  }

  mutating func put(text: some Collection<UInt8>) {
    put(number: UInt64(text.count))
    bytes.append(contentsOf: text)
  }

  /// LEB128: seven bits a byte, the lowest first; the highest bit says that another byte follows.
  mutating func put(number: UInt64) {
    var rest = number
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }
}
