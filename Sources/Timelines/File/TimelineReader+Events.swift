// The event lines of a timeline file.

extension TimelineReader {
  /// Reads the next event line into `draft`; false at the end of the file.
  mutating func read(_ draft: inout EventDraft) throws(JSONError) -> Bool {
    try skipBlankLines()
    if scanner.isAtEnd { return false }
    draft = EventDraft()
    draft.start = scanner.offset
    draft.line = line
    guard scanner.skip(0x7B) else { throw scanner.unexpected(#"an event such as {"t":0,"node":"A","event":"note",…}"#) }
    var isFirst = true
    while let text = try scanner.nextKey(&isFirst) {
      let key = try fieldKey(text)
      guard !draft.keys.contains(key) else {
        throw JSONError(
          at: text.range.lowerBound - 1, found: "the key \(quoted(key.word)) a second time", expected: "each key once")
      }
      draft.keys.insert(key)
      try readValue(of: key, into: &draft)
    }
    if !isPlain(draft) { try readDetails(&draft) }
    try endLine()
    return true
  }

  /// Whether the line has the keys that its kind needs and no others but those that format 1 knew: no more is to be done.
  @inline(__always)
  private func isPlain(_ draft: EventDraft) -> Bool {
    let kind = Int(draft.kind.rawValue)
    guard draft.keys.isSuperset(of: words.requiredKeys[kind]) else { return false }
    // In a steady run nearly every message is like an earlier one.
    if draft.like >= 0 { return version > 1 && draft.keys.isSubset(of: words.likeKeys[kind]) }
    return draft.keys.isSubset(of: words.plainKeys[kind])
      && (draft.kind != .state || draft.code < Self.otherRole)
      && (draft.kind != .timer || draft.code < Words.operationPhases)
  }

  mutating func skipBlankLines() throws(JSONError) {
    scanner.skipSpace()
    while scanner.next == 0x0A {
      scanner.offset += 1
      line += 1
      scanner.skipSpace()
    }
  }

  /// Passes over the end of a line, or stands at the end of the file.
  mutating func endLine() throws(JSONError) {
    scanner.skipSpace()
    guard !scanner.isAtEnd else { return }
    guard scanner.next == 0x0A else { throw scanner.unexpected("the end of the line") }
    scanner.offset += 1
    line += 1
  }

  @inline(__always)
  private func fieldKey(_ text: JSONText) throws(JSONError) -> FieldKey {
    if let number = words.keys.number(of: scanner.bytes, text.range, hash: text.hash) { return words.allKeys[number] }
    return try Self.fieldKey(spelt: text, in: scanner)
  }

  /// A key that is written with escapes.
  private static func fieldKey(spelt text: JSONText, in scanner: JSONScanner) throws(JSONError) -> FieldKey {
    let word = try scanner.string(text)
    if let key = FieldKey.allCases.first(where: { $0.word == word }) { return key }
    throw JSONError(
      at: text.range.lowerBound - 1, found: "the unknown key \(quoted(word))",
      expected: expectedOne(of: FieldKey.allCases.map(\.word), for: word))
  }

  private mutating func readValue(of key: FieldKey, into draft: inout EventDraft) throws(JSONError) {
    switch key {
    case .t:
      scanner.skipSpace()
      let start = scanner.offset
      draft.time = try unit.microseconds(try scanner.number("a time as a number"), at: start)
    case .event:
      let number = try word(of: words.kinds, "event", EventKind.allCases.lazy.map(\.word))
      draft.kind = EventKind(rawValue: number) ?? .note
    case .node: draft.node = try node("a node name as a string")
    case .to, .from, .suspect: draft.peer = try node("a node name as a string")
    case .message: draft.message = Int32(truncatingIfNeeded: try messageKey())
    case .type: draft.type = try label("the type of the message as a string")
    case .detail: draft.detail = try label("a detail as a string")
    case .reason, .name, .item, .text: draft.label = try label("\(key.word) as a string")
    case .value: draft.value = try label("value as a string")
    case .class:
      let number = try word(of: words.classes, "class", MessageClass.allCases.lazy.map(\.word))
      draft.messageClass = MessageClass(rawValue: number) ?? .other
    case .cause: draft.code = try word(of: words.causes, "cause", DropCause.allCases.lazy.map(\.word))
    case .role: draft.code = try role()
    case .phase: draft.code = try word(of: words.phases, "phase", Words.phaseWords)
    case .provenance:
      let number = try word(of: words.provenances, "provenance", Provenance.allCases.lazy.map(\.word))
      draft.provenance = Provenance(rawValue: number) ?? .logged
    case .term: draft.term = try term("a term")
    case .index: draft.index = try whole("an index", upTo: TimeUnit.lastInstant)
    case .version, .number, .partition: draft.number = try whole("a \(key.word)", upTo: Int64(UInt32.max))
    case .succeeded, .oneWay: draft.flag = try scanner.bool("true or false")
    case .sides:
      tables.sides.append(try readSides())
      draft.sides = Int32(tables.sides.count - 1)
    case .at: draft.source = try sourceLine()
    case .lie: draft.lie = Lie(rawValue: try word(of: words.lies, "lie", Lie.allCases.lazy.map(\.word)))
    case .evidence:
      tables.evidence.append(try readEvidence())
      draft.evidence = Int32(tables.evidence.count - 1)
    case .like: draft.like = Int32(truncatingIfNeeded: try messageKey())
    default: try readField(key)
    }
  }
}
