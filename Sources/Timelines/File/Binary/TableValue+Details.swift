// What events say beyond their 24 bytes, as it stands in the tables of a binary timeline file.

extension Partition: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(sides)
    tables.put(oneWay)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(sides: try tables.next(), oneWay: try tables.next())
    try tables.requireDistinct(Array(sides.joined()))
  }
}

extension ClockSetting: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(optional: offset)
    tables.put(optional: rate)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(offset: try tables.optional(Elapsed.self), rate: try tables.optional(Rate.self))
    guard offset != nil || rate != nil else {
      throw tables.error(found: "a clock without offset and rate", expected: "at least one of the two")
    }
  }
}

extension ClockSetting.Rate: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(numerator)
    tables.put(denominator)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    let (numerator, denominator) = (try UInt32(from: &tables), try UInt32(from: &tables))
    guard denominator > 0 else { throw tables.error(found: "0", expected: "a denominator from 1") }
    self.init(Int(numerator), in: Int(denominator))
  }
}

extension Membership: TableValue {
  func write(to tables: inout TableWriter) {
    for nodes in [voters, learners, outgoing] { tables.put(nodes) }
    tables.put(optional: index)
    tables.put(term)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(
      voters: try tables.distinctNodes(), learners: try tables.distinctNodes(), outgoing: try tables.distinctNodes(),
      index: try tables.optional(Int.self), term: try tables.next())
  }
}

/// The line, and unless that is 0, for none, the file.
extension SourceLine: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(Int(line))
    if line != 0 { tables.put(Int(file)) }
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    let line = try tables.number("a line", below: 1 << 31)
    let files = tables.fileCount > 0 ? tables.fileCount : 1 << 31
    self = line == 0 ? .none : SourceLine(file: try tables.number("a file", below: files), line: line)
  }
}

/// The first instant, and how much later the last one is.
extension ClosedRange: TableValue where Bound == Instant {
  func write(to tables: inout TableWriter) {
    tables.put(Int(lowerBound.microseconds))
    tables.put(Int((upperBound - lowerBound).microseconds))
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    let from = try Int(from: &tables)
    let to = from + (try tables.number("a length", below: Int(TimeUnit.lastInstant) - from + 1))
    self = Instant(microseconds: Int64(from))...Instant(microseconds: Int64(to))
  }
}

extension EventGrounds: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(optional: peer)
    tables.put(optional: because)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(peer: try tables.optional(NodeID.self), because: try tables.optional(MessageID.self))
  }
}

extension EventSubject: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(optional: function.value)
    tables.put(optional: key.value)
    tables.put(optional: value.value)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init()
    function.value = try tables.optional(LabelID.self)
    key.value = try tables.optional(LabelID.self)
    value.value = try tables.optional(LabelID.self)
  }
}

extension ConcurrentWrites: TableValue {
  func write(to tables: inout TableWriter) {
    for values in [here, arrived, kept] { tables.put(values) }
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(here: try tables.next(), arrived: try tables.next(), kept: try tables.next())
  }
}

extension CountedAnswers: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(counted)
    tables.put(voters)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(try tables.distinctNodes(), of: try tables.distinctNodes())
  }
}
