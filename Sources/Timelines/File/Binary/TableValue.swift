/// What stands in the tables of a binary timeline file. Reading refuses every value that a file of lines could not say.
protocol TableValue {
  func write(to tables: inout TableWriter)
  init(from tables: inout TableReader) throws(TimelineFileError)
}

extension Bool: TableValue {
  func write(to tables: inout TableWriter) { tables.put(number: self ? 1 : 0) }
  init(from tables: inout TableReader) throws(TimelineFileError) { self = try tables.number("a flag", below: 2) == 1 }
}

/// From 0 to 2^53.
extension Int: TableValue {
  func write(to tables: inout TableWriter) { tables.put(number: UInt64(truncatingIfNeeded: self)) }
  init(from tables: inout TableReader) throws(TimelineFileError) {
    self = try tables.number("a number", below: Int(TimeUnit.lastInstant) + 1)
  }
}

extension UInt32: TableValue {
  func write(to tables: inout TableWriter) { tables.put(number: UInt64(self)) }
  init(from tables: inout TableReader) throws(TimelineFileError) {
    self = UInt32(try tables.number("a number", below: 1 << 32))
  }
}

extension String: TableValue {
  func write(to tables: inout TableWriter) { tables.put(text: utf8) }
  init(from tables: inout TableReader) throws(TimelineFileError) {
    guard let text = String(validating: try tables.text(), as: UTF8.self) else {
      throw tables.error(found: "bytes that are not UTF-8", expected: "UTF-8 text")
    }
    self = text
  }
}

extension Array: TableValue where Element: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(count)
    for element in self { tables.put(element) }
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self = []
    for _ in 0..<(try tables.count()) { append(try tables.next()) }
  }
}

extension NodeID: TableValue {
  func write(to tables: inout TableWriter) { tables.put(index) }
  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(try tables.number("a node", below: tables.nodeCount))
  }
}

extension LabelID: TableValue {
  func write(to tables: inout TableWriter) { tables.put(index) }
  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(try tables.number("a label", below: tables.labels.texts.count))
  }
}

/// Whether it has appeared depends on the event that names it.
extension MessageID: TableValue {
  func write(to tables: inout TableWriter) { tables.put(index) }
  init(from tables: inout TableReader) throws(TimelineFileError) { self.init(Int(try UInt32(from: &tables))) }
}

/// One more than its number, and 0 when it is unknown.
extension Term: TableValue {
  func write(to tables: inout TableWriter) { tables.put(number &+ 1) }
  init(from tables: inout TableReader) throws(TimelineFileError) { self.init(Int(try UInt32(from: &tables) &- 1)) }
}

/// Whether it is negative, and how long.
extension Elapsed: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(microseconds < 0)
    tables.put(number: microseconds.magnitude)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    let sign: Int64 = try Bool(from: &tables) ? -1 : 1
    self.init(microseconds: sign * Int64(try Int(from: &tables)))
  }
}
