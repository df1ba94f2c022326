// The first line of a timeline file.

extension TimelineReader {
  static let latestVersion: Int64 = 2
  static let headerKeys = HeaderKey.allCases.map(\.rawValue)

  /// The end that a header gives, in microseconds, and where it says so.
  typealias End = (time: Int64, place: (line: Int, column: Int))

  mutating func readHeader() throws(JSONError) -> (header: Header, end: End?) {
    try skipBlankLines()
    let shape = #"a header line such as {"worldline":2,"nodes":["A","B"]}"#
    guard !scanner.isAtEnd else {
      throw JSONError(at: scanner.offset, found: "an empty file", expected: shape)
    }
    let value = try scanner.value(shape)
    try endLine()
    let members = try value.object(shape)
    guard let version = value["worldline"] else {
      throw JSONError(at: value.offset, found: "a first line without \"worldline\"", expected: shape)
    }
    try readVersion(version)
    for member in members { try checkHeaderKey(member) }
    guard let names = value["nodes"] else {
      throw JSONError(at: value.offset, found: "a header without \"nodes\"", expected: shape)
    }
    try readNodes(names)
    if let word = value["unit"] { unit = try timeUnit(word) }
    var header = Header()
    header.isOrder = unit == .step
    header.lesson = try value["lesson"]?.string("the lesson as a string") ?? ""
    header.title = try value["title"]?.string("the title as a string") ?? ""
    header.system = try value["system"]?.string("the system as a string") ?? ""
    header.origin = try value["origin"]?.string("the wall-clock time of instant zero as a string")
    if let quiet = value["quiet"] {
      guard case .bool(let isQuiet) = quiet.content else {
        throw JSONError(at: quiet.offset, found: "another value", expected: "true when nothing was left to happen")
      }
      header.isQuiet = isQuiet
    }
    if let round = value["round"] { header.round = try length(ofRound: round) }
    for remark in try value["remarks"]?.array("an array of remarks") ?? [] {
      header.remarks.append(try remark.string("a remark as a string"))
    }
    if let source = value["source"] { header.source = try readSource(source) }
    header.settings = try parameters(value["settings"])
    if let dialect = value["dialect"] { header.dialects = try dialects(dialect) }
    return (header, try value["end"].map { end throws(JSONError) in (try time(end), place(of: end.offset)) })
  }

  private mutating func readVersion(_ value: JSONValue) throws(JSONError) {
    let expected = "the format version, 1 or 2"
    version = try value.integer(expected)
    guard (1...Self.latestVersion).contains(version) else { throw value.mismatch(expected) }
  }

  private func checkHeaderKey(_ member: JSONValue.Member) throws(JSONError) {
    guard let key = HeaderKey(rawValue: member.key) else { throw unknownKey(member, among: Self.headerKeys) }
    if key.firstVersion > version {
      throw laterFormat(at: member.keyOffset, "the key \(quoted(member.key)) in the header")
    }
  }

  /// The error that the header's version does not know what stands at `offset`.
  func laterFormat(at offset: Int, _ what: String) -> JSONError {
    JSONError(
      at: offset, found: what, expected: "format 1; format 2 knows it: write \"worldline\":2 in the header")
  }

  private mutating func readNodes(_ value: JSONValue) throws(JSONError) {
    let names = try value.array("an array of node names")
    guard !names.isEmpty else {
      throw JSONError(at: value.offset, found: "no nodes", expected: "at least one node name")
    }
    var seen: Set<String> = []
    for element in names {
      let name = try element.string("a node name as a string")
      guard seen.insert(name).inserted else {
        throw JSONError(at: element.offset, found: "the node \(quoted(name)) a second time", expected: "each node once")
      }
      _ = nodeWords.intern(Array(name.utf8))
      nodesOfWords.append(NodeID(nodes.count))
      nodes.append(name)
    }
  }

  private func timeUnit(_ value: JSONValue) throws(JSONError) -> TimeUnit {
    let words = TimeUnit.allCases.map(\.rawValue)
    guard let unit = TimeUnit(rawValue: try value.string("the time unit as a string")) else {
      throw value.mismatch("one of " + words.joined(separator: ", "))
    }
    return unit
  }

  private func time(_ value: JSONValue) throws(JSONError) -> Int64 {
    guard case .number(let number) = value.content else { throw value.mismatch("a time as a number") }
    return try unit.microseconds(number, at: value.offset)
  }

  private func length(ofRound value: JSONValue) throws(JSONError) -> Elapsed {
    let length = Elapsed(microseconds: try time(value))
    guard length > .zero else {
      throw JSONError(
        at: value.offset, found: "a round without length", expected: "the length of a round, at least 1 µs")
    }
    return length
  }

  func check(_ members: [JSONValue.Member], among keys: [String]) throws(JSONError) {
    for member in members where !keys.contains(member.key) { throw unknownKey(member, among: keys) }
  }

  private func unknownKey(_ member: JSONValue.Member, among keys: [String]) -> JSONError {
    JSONError(
      at: member.keyOffset, found: "the unknown key \(quoted(member.key))",
      expected: expectedOne(of: keys, for: member.key))
  }
}
