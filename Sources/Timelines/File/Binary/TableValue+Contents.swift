// What messages carry, as it stands in the tables of a binary timeline file.

extension LogEntry: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(index)
    tables.put(term)
    tables.put(value)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(index: try tables.next(), term: try tables.next(), value: try tables.next())
  }
}

extension LogPosition: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(index)
    tables.put(term)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(index: try tables.next(), term: try tables.next())
  }
}

extension MessageContent: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(optional: index)
    tables.put(optional: last)
    tables.put(optional: previous)
    tables.put(optional: commit)
    tables.put(optional: match)
    tables.put(optional: entries)
    tables.put(optional: vote)
    tables.put(asked)
    tables.put(promised)
    tables.put(optional: code)
    tables.put(optional: peer)
    tables.put(optional: request)
    tables.put(optional: key)
    tables.put(optional: value)
    tables.put(optional: version)
    tables.put(optional: bytes)
    tables.put(optional: exchange)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init()
    index = try tables.optional(Int.self)
    last = try tables.optional(LogPosition.self)
    previous = try tables.optional(LogPosition.self)
    commit = try tables.optional(Int.self)
    match = try tables.optional(Int.self)
    entries = try tables.optional([LogEntry].self)
    vote = try tables.optional(NodeID.self)
    asked = try tables.next()
    promised = try tables.next()
    code = try tables.optional(LabelID.self)
    if let code { try tables.require(code, toKeep: .code) }
    peer = try tables.optional(NodeID.self)
    request = try tables.optional(UInt32.self).map { Int($0) }
    key = try tables.optional(LabelID.self)
    value = try tables.optional(LabelID.self)
    version = try tables.optional(UInt32.self).map { Int($0) }
    bytes = try tables.optional(Int.self)
    exchange = try tables.optional(ExchangeContent.self)
  }
}

extension ExchangeContent: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(number)
    tables.put(optional: root)
    tables.put(optional: leaves)
    tables.put(optional: level)
    tables.put(under)
    tables.put(optional: hashes)
    tables.put(optional: digests)
    tables.put(isAll)
    tables.put(items)
    tables.put(wants)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(number: try tables.next())
    root = try tables.optional(LabelID.self)
    leaves = try tables.optional(Int.self)
    level = try tables.optional(Int.self)
    under = try tables.next()
    guard zip(under, under.dropFirst()).allSatisfy({ $0 < $1 }) else {
      throw tables.error(found: "nodes of a tree out of order", expected: "rising numbers")
    }
    hashes = try tables.optional(Int.self)
    digests = try tables.optional(Int.self)
    isAll = try tables.next()
    items = try tables.next()
    wants = try tables.next()
  }
}

extension ExchangeContent.Item: TableValue {
  func write(to tables: inout TableWriter) {
    tables.put(key)
    tables.put(optional: leaf)
  }

  init(from tables: inout TableReader) throws(TimelineFileError) {
    self.init(try tables.next(), leaf: try tables.optional(Int.self))
  }
}
