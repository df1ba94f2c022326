// The end of a line that says what format 1 cannot say.

extension TimelineReader {
  /// Checks the keys of the line, puts what it says beyond the draft into the tables, and clears it.
  mutating func readDetails(_ draft: inout EventDraft) throws(JSONError) {
    try checkKeys(of: draft)
    try checkPhase(of: &draft)
    if draft.kind.isMessage, !draft.keys.isDisjoint(with: .content) { readContent(of: &draft) }
    if let details = try details(of: &draft) {
      tables.details.append(details)
      draft.details = Int32(tables.details.count - 1)
    }
    if draft.kind == .state, draft.code == Self.otherRole { draft.code = Role.member.rawValue }
    clearFields(of: draft.keys)
  }

  /// Most lines that come here are messages with a few numbers; clearing everything would take longer than reading them.
  private mutating func clearFields(of keys: FieldKeys) {
    fields.content = MessageContent()
    if keys.isSubset(of: Self.plainContent) { return }
    fields = LineFields()
  }

  /// The keys of messages that stand in ``LineFields/content`` or in the draft.
  private static let plainContent = FieldKeys(
    .t, .event, .node, .message, .to, .from, .type, .class, .term, .detail, .lie, .cause, .provenance, .at, .index,
    .value, .version, .last, .previous, .commit, .match, .entries, .vote, .asked, .promised, .request)

  /// Timers and operations have phases of their own.
  @inline(__always)
  private func checkPhase(of draft: inout EventDraft) throws(JSONError) {
    guard draft.kind == .timer || draft.kind == .operation else { return }
    let isOperation = draft.code >= Words.operationPhases
    guard isOperation == (draft.kind == .operation) else {
      let words = isOperation ? TimerPhase.allCases.map(\.word) : OperationPhase.allCases.map(\.word)
      throw JSONError(
        at: offset(ofValueOf: .phase, inLineAt: draft.start),
        found: "the phase \(quoted(Words.phaseWords[Int(draft.code)])) of \(draft.kind.withArticle)",
        expected: "one of " + words.joined(separator: ", "))
    }
    if isOperation { draft.code -= Words.operationPhases }
  }

  /// Puts together what the message carries. The code of a drop says why it was dropped, not what the message said.
  private mutating func readContent(of draft: inout EventDraft) {
    var content = fields.content
    let keys = draft.keys
    if keys.contains(.index) { content.index = Int(draft.index) }
    if keys.contains(.version) { content.version = Int(draft.number) }
    if keys.contains(.value) { content.value = draft.value }
    if draft.kind != .drop { content.code = fields.details.code }
    content.peer = fields.details.peer
    content.key = fields.details.subject.key.value
    content.bytes = fields.details.bytes
    if keys.contains(.exchange) { content.exchange = fields.exchange }
    draft.content = tables.contents.intern(content)
  }

  /// What the line says of its event beyond the draft; nil when that is nothing.
  private func details(of draft: inout EventDraft) throws(JSONError) -> LineDetails? {
    if draft.kind.isMessage, draft.keys.isSubset(of: Self.plainContent) { return nil }
    var details = fields.details
    details.bounds = try bounds(of: draft)
    if draft.kind.isMessage {
      // Everything else is what the message carries.
      var own = LineDetails()
      own.bounds = details.bounds
      own.group = details.group
      own.wait = details.wait
      if draft.kind == .drop { own.code = details.code }
      return own.isEmpty ? nil : own
    }
    switch draft.kind {
    case .learn, .request, .response:
      if draft.keys.contains(.value) { details.subject.value.value = draft.value }
      details.hasWrites = draft.keys.contains(.kept)
    case .operation:
      if draft.keys.contains(.value) { details.subject.value.value = draft.value }
      draft.label = details.subject.function.value ?? .empty
      details.subject.function.value = nil
    case .decide, .membership:
      if draft.keys.contains(.index) { details.index = Int(draft.index) }
    case .note: details.hasWrites = draft.keys.contains(.here)
    default: break
    }
    return details
  }

  @inline(__always)
  private func bounds(of draft: EventDraft) throws(JSONError) -> ClosedRange<Instant>? {
    if let tolerance = fields.tolerance {
      // An instant lies within the run, whatever the tolerance.
      let from = max(0, draft.time - tolerance)
      let to = min(TimeUnit.lastInstant, draft.time + tolerance)
      return Instant(microseconds: from)...Instant(microseconds: to)
    }
    guard let (from, to) = fields.bounds else { return nil }
    guard from <= draft.time, draft.time <= to else {
      throw JSONError(
        at: offset(ofValueOf: .bounds, inLineAt: draft.start), found: "bounds from \(from) to \(to) µs",
        expected: "bounds around the event's time, \(draft.time) µs")
    }
    return Instant(microseconds: from)...Instant(microseconds: to)
  }
}
