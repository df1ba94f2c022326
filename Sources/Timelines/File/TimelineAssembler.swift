/// Puts drafts, in order of time, into a timeline, and checks what no single line can show: that messages are sent
/// once, before they arrive, that they either arrive or are dropped, and that what heals had begun.
struct TimelineAssembler {
  var timeline: Timeline
  /// By the numbers of ``MessageKeys``.
  private var states: [MessageState] = []
  private var lastLine = 0

  /// What the lines so far say of one message, in 16 bytes: there is one for each of millions. Lines count from 1.
  private struct MessageState {
    var firstLine: Int32 = 0
    /// The line of its drop, or of its first receive.
    var fateLine: Int32 = 0
    var id: MessageID?
    /// Whether its first line is its send.
    var isSent = false
    /// `receive` or `drop`; nil while it is on its way.
    var fate: EventKind?
  }

  init(nodes: [String], header: Header) {
    timeline = Timeline(nodes: nodes)
    timeline.header = header
  }

  /// Makes room for about so many times what there is. Room that is never used costs addresses and no memory, whereas an array that
  /// grows is there twice for a moment.
  mutating func reserve(times: Int) {
    let times = times + times / 2 + 1
    let messages = timeline.recordedMessages.count * times
    timeline.reserveCapacity(events: timeline.recordedEvents.count * times, messages: messages)
    states.reserveCapacity(messages)
  }

  @inline(__always)
  mutating func add(_ draft: EventDraft, _ tables: DraftTables) throws(LineConflict) {
    if let last = timeline.recordedEvents.last, draft.time < last.time.microseconds {
      throw LineConflict(problem: .unordered, draft: draft, otherLine: lastLine)
    }
    lastLine = draft.line
    switch draft.kind {
    case .send: try addSend(draft)
    case .receive, .drop: try addFate(draft, tables)
    case .partition:
      timeline.partitions.append(Partition(sides: tables.sides[Int(draft.sides)], oneWay: draft.flag))
      append(draft, first: UInt32(timeline.partitions.count - 1), second: draft.label.index)
    case .heal:
      guard draft.number < timeline.partitions.count else {
        throw LineConflict(problem: .unknownPartition(known: timeline.partitions.count), draft: draft)
      }
      append(draft, first: UInt32(draft.number))
    case .clock, .membership: addSetting(draft, draft.details < 0 ? LineDetails() : tables.details[Int(draft.details)])
    default: addOther(draft)
    }
    if draft.evidence >= 0 { try addEvidence(tables.evidence[Int(draft.evidence)], draft) }
    if draft.details >= 0 { try addDetails(tables.details[Int(draft.details)], draft) }
    if draft.source != .none { timeline.setSourceOfLastEvent(draft.source) }
  }

  private mutating func addSend(_ draft: EventDraft) throws(LineConflict) {
    makeState(for: Int(draft.message))
    let state = states[Int(draft.message)]
    guard state.id == nil else {
      throw LineConflict(
        problem: state.isSent ? .sentTwice : .sentLate, draft: draft, otherLine: Int(state.firstLine))
    }
    try begin(draft, from: draft.node, to: draft.peer)
    states[Int(draft.message)].isSent = true
  }

  /// Adds a receive or a drop.
  private mutating func addFate(_ draft: EventDraft, _ tables: DraftTables) throws(LineConflict) {
    makeState(for: Int(draft.message))
    let state = states[Int(draft.message)]
    if let id = state.id {
      try checkAgreement(draft, with: id, tables.contents, line: Int(state.firstLine))
      let isDrop = draft.kind == .drop
      if state.fate == .drop {
        throw LineConflict(
          problem: isDrop ? .droppedTwice : .receivedAfterDrop, draft: draft, otherLine: Int(state.fateLine))
      }
      if isDrop, state.fate == .receive {
        throw LineConflict(problem: .droppedAfterReceive, draft: draft, otherLine: Int(state.fateLine))
      }
      append(draft, first: id.index, code: isDrop ? draft.code : 0)
    } else {
      guard draft.keys.contains(.from) else { throw LineConflict(problem: .unsent, draft: draft) }
      try begin(draft, from: draft.peer, to: draft.node)
    }
    guard state.fate == nil else { return }
    states[Int(draft.message)].fate = draft.kind
    states[Int(draft.message)].fateLine = Int32(truncatingIfNeeded: draft.line)
  }

  private mutating func addOther(_ draft: EventDraft) {
    let label = draft.label.index
    switch draft.kind {
    case .state: append(draft, first: draft.term.number, second: label, code: draft.code)
    case .timer: append(draft, second: label, code: draft.code)
    case .append, .truncate, .commit:
      timeline.entries.append(LogEntry(index: Int(draft.index), term: draft.term, value: draft.value))
      append(draft, first: UInt32(timeline.entries.count - 1))
    case .decide: append(draft, first: draft.term.number, second: draft.value.index)
    case .detect, .transfer: append(draft, first: draft.peer.index, second: label)
    case .learn, .retire, .request: append(draft, first: UInt32(draft.number), second: label)
    case .operation: append(draft, first: UInt32(draft.number), second: label, code: draft.code)
    case .response: append(draft, first: UInt32(draft.number), second: label, code: draft.flag ? 1 : 0)
    default: append(draft, second: label)
    }
  }

  private mutating func addEvidence(_ keys: [Int], _ draft: EventDraft) throws(LineConflict) {
    let messages = keys.compactMap { $0 < states.count ? states[$0].id : nil }
    guard messages.count == keys.count else { throw LineConflict(problem: .unknownEvidence, draft: draft) }
    timeline.setEvidenceOfLastEvent(messages)
  }

  /// Enters a message at the first line that speaks of it.
  private mutating func begin(
    _ draft: EventDraft, from source: NodeID, to target: NodeID
  ) throws(LineConflict) {
    let id = MessageID(timeline.recordedMessages.count)
    var message = Message(
      from: source, to: target, type: draft.type, class: draft.messageClass, term: draft.term, detail: draft.detail,
      lie: draft.lie)
    var content = draft.content
    if draft.like >= 0 {
      let other = try self.message(named: Int(draft.like), in: draft, .unknownLike)
      content = try copy(other, into: &message, draft)
    }
    timeline.recordedMessages.append(message)
    timeline.setContentOfLastMessage(content)
    states[Int(draft.message)].id = id
    states[Int(draft.message)].firstLine = Int32(truncatingIfNeeded: draft.line)
    append(draft, first: id.index, code: draft.kind == .drop ? draft.code : 0)
  }

  /// Lets `message` say what `other` says, and gives the number of what that carries.
  private func copy(
    _ other: MessageID, into message: inout Message, _ draft: EventDraft
  ) throws(LineConflict) -> UInt32 {
    let model = timeline.recordedMessages[Int(other.index)]
    if draft.keys.contains(.type), draft.type != model.type {
      throw LineConflict(problem: .otherTypeThanLike, draft: draft)
    }
    message.type = model.type
    message.messageClass = model.messageClass
    message.term = model.term
    message.detail = model.detail
    return timeline.contentNumber(of: other)
  }

  /// The message with this number of ``MessageKeys``, which a line before `draft` has spoken of.
  func message(
    named key: Int, in draft: EventDraft, _ problem: LineConflict.Problem
  ) throws(LineConflict) -> MessageID {
    guard key < states.count, let id = states[key].id else { throw LineConflict(problem: problem, draft: draft) }
    return id
  }

  private mutating func makeState(for key: Int) {
    while states.count <= key { states.append(MessageState()) }
  }

  @inline(__always)
  mutating func append(_ draft: EventDraft, first: UInt32 = 0, second: UInt32 = 0, code: UInt8 = 0) {
    timeline.append(
      Event(
        draft.kind, at: Instant(microseconds: draft.time), node: draft.node, first: first, second: second, code: code,
        provenance: draft.provenance))
  }
}
