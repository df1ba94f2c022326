// The values of keys that only format 2 knows. They are collected in `fields` and put in place at the end of the line,
// when its kind is known.

extension TimelineReader {
  mutating func readField(_ key: FieldKey) throws(JSONError) {
    switch key {
    case .bounds: try readBounds()
    case .group: fields.details.group = try checkedWord("group", .role)
    case .code: fields.details.code = try checkedWord("code", .code)
    case .rule: fields.details.code = try label("the name of a rule as a string")
    case .peer: fields.details.peer = try node("a node name as a string")
    case .because: fields.details.because = try messageKey()
    case .key: fields.details.subject.key.value = try label("key as a string")
    case .function: fields.details.subject.function.value = try label("function as a string")
    case .process: fields.details.process = try label("process as a string")
    case .bytes: fields.details.bytes = Int(try whole("a number of bytes", upTo: TimeUnit.lastInstant))
    case .here: fields.details.writes.here = try labels("what the node held")
    case .arrived: fields.details.writes.arrived = try labels("what arrived")
    case .kept: fields.details.writes.kept = try labels("what the node holds now")
    case .offset: fields.details.clock.offset = try readOffset()
    case .rate: fields.details.clock.rate = try readRate()
    case .voters: fields.details.voters = try nodeList("voters such as [\"A\",\"B\"]")
    case .learners: fields.details.learners = try nodeList("learners such as [\"C\"]")
    case .counted: fields.details.counted = try nodeList("nodes such as [\"A\",\"B\"]")
    case .waited: fields.details.wait = Elapsed(microseconds: try time("a length as a number"))
    case .outgoing: fields.details.outgoing = try nodeList("outgoing voters such as [\"A\"]")
    default: try readContentField(key)
    }
  }

  private mutating func readContentField(_ key: FieldKey) throws(JSONError) {
    switch key {
    case .last: fields.content.last = try position()
    case .previous: fields.content.previous = try position()
    case .commit: fields.content.commit = Int(try whole("an index", upTo: TimeUnit.lastInstant))
    case .match: fields.content.match = Int(try whole("an index", upTo: TimeUnit.lastInstant))
    case .entries: fields.content.entries = try readEntries()
    case .vote: fields.content.vote = try node("a node name as a string")
    case .asked: fields.content.asked = try term("a term")
    case .promised: fields.content.promised = try term("a term")
    case .request: fields.content.request = Int(try whole("the number of a request", upTo: Int64(UInt32.max)))
    case .exchange: fields.exchange.number = Int(try whole("the number of an exchange", upTo: TimeUnit.lastInstant))
    case .root: fields.exchange.root = try label("a hash as a string")
    case .leaves: fields.exchange.leaves = Int(try whole("a number of leaves", upTo: TimeUnit.lastInstant))
    case .level: fields.exchange.level = Int(try whole("a level", upTo: TimeUnit.lastInstant))
    case .under: fields.exchange.under = try nodesOfTree()
    case .hashes: fields.exchange.hashes = Int(try whole("a number of hashes", upTo: TimeUnit.lastInstant))
    case .digests: fields.exchange.digests = Int(try whole("a number of digests", upTo: TimeUnit.lastInstant))
    case .all: fields.exchange.isAll = try scanner.bool("true or false")
    case .items: fields.exchange.items = try readItems()
    case .wants: fields.exchange.wants = try readItems()
    default: preconditionFailure("nothing reads the key \(key.word)")
    }
  }

  // MARK: Words

  /// The place of a role among ``Role``; for another word ``otherRole``, and the word in `fields`.
  mutating func role() throws(JSONError) -> UInt8 {
    let text = try scanner.text("a word as a string")
    if let number = words.roles.number(of: scanner.bytes, text.range, hash: text.hash) {
      return UInt8(truncatingIfNeeded: number)
    }
    let word = try scanner.string(text)
    if let place = Role.allCases.firstIndex(where: { $0.word == word }) { return UInt8(truncatingIfNeeded: place) }
    if version == 1 {
      throw JSONError(
        at: text.range.lowerBound - 1, found: "the role \(quoted(word))",
        expected: expectedOne(of: Role.known.map(\.word), for: word)
          + " (format 2 takes any word: write \"worldline\":2 in the header)")
    }
    guard WordRule.role.allows(word) else { throw refusal(of: word, .role, "role", at: text.range.lowerBound - 1) }
    fields.details.role = labels.intern(word)
    return Self.otherRole
  }

  /// Stands for a role that is not among ``Role``.
  static let otherRole = UInt8(Role.allCases.count)

  private mutating func checkedWord(_ key: String, _ rule: WordRule) throws(JSONError) -> LabelID {
    scanner.skipSpace()
    let start = scanner.offset
    let label = try label("a \(key) as a string")
    if checkedWords.allows(label, of: labels, by: rule) { return label }
    throw refusal(of: labels.texts[Int(label.index)], rule, key, at: start)
  }

  private func refusal(of word: String, _ rule: WordRule, _ key: String, at offset: Int) -> JSONError {
    JSONError(at: offset, found: "the \(key) \(quoted(word))", expected: rule.expectation)
  }

  // MARK: Times and clocks

  /// `[from,to]`, or a length: that much before and after.
  private mutating func readBounds() throws(JSONError) {
    let expected = "bounds such as [1200,1350], or a length"
    scanner.skipSpace()
    let start = scanner.offset
    if scanner.next &- 0x30 < 10 || scanner.next == 0x2D {
      fields.tolerance = try unit.microseconds(try scanner.number(expected), at: start)
      return
    }
    try opening(expected)
    let from = try time(expected)
    try separator(expected)
    let to = try time(expected)
    try closing(expected)
    guard from <= to else {
      throw JSONError(at: start, found: "bounds from \(from) to \(to) µs", expected: "the earlier one first")
    }
    fields.bounds = (from, to)
  }

  private mutating func time(_ expected: String) throws(JSONError) -> Int64 {
    scanner.skipSpace()
    let start = scanner.offset
    return try unit.microseconds(try scanner.number(expected), at: start)
  }

  private mutating func readOffset() throws(JSONError) -> Elapsed {
    scanner.skipSpace()
    let start = scanner.offset
    return Elapsed(
      microseconds: try unit.signedMicroseconds(try scanner.number("an offset as a number"), at: start))
  }

  private mutating func readRate() throws(JSONError) -> ClockSetting.Rate {
    let expected = "a clock rate such as [11,10]"
    try opening(expected)
    let numerator = try whole("a numerator", upTo: Int64(UInt32.max))
    try separator(expected)
    scanner.skipSpace()
    let start = scanner.offset
    let denominator = try whole("a denominator", upTo: Int64(UInt32.max))
    guard denominator > 0 else { throw JSONError(at: start, found: "0", expected: "a denominator from 1") }
    try closing(expected)
    return ClockSetting.Rate(Int(numerator), in: Int(denominator))
  }
}
