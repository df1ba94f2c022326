// The tables of a binary timeline file that have rows for some events. A row has to fit its event as the keys of a line have to.

extension BinaryReader {
  mutating func readDetails() throws(TimelineFileError) {
    timeline.lines = try tables.next()
    guard timeline.lines.count <= eventCount else {
      throw tables.error(found: "\(timeline.lines.count) source lines", expected: "one for each event at most")
    }
    let evidence: EventTable<[MessageID]> = try table("evidence") { reader, messages, event, index in
      (event.kind == .detect || event.kind == .note) && !messages.isEmpty
        && messages.allSatisfy { reader.hasAppeared($0, before: index) }
    }
    timeline.evidence = zip(evidence.events, evidence.rows).map { EventEvidence(event: Int($0), messages: $1) }
    timeline.details.bounds = try table("bounds") { _, bounds, event, _ in bounds.contains(event.time) }
    try readWords()
    try readFields()
  }

  private mutating func readWords() throws(TimelineFileError) {
    var words = CheckedWords()
    let labels = timeline.table
    let coded: [EventKind] = [.drop, .state, .detect, .response, .crash, .restart, .pause, .resume, .stop, .note]
    timeline.details.groups = try table("a group") { _, word, _, _ in words.allows(word, of: labels, by: .role) }
    timeline.details.codes = try table("a code") { _, word, event, _ in
      event.kind == .violation || coded.contains(event.kind) && words.allows(word, of: labels, by: .code)
    }
    timeline.details.roles = try table("a role") { _, word, event, _ in
      event.kind == .state && words.allows(word, of: labels, by: .role)
    }
  }

  private mutating func readFields() throws(TimelineFileError) {
    timeline.details.grounds = try table("grounds") { reader, grounds, event, index in
      (event.kind == .state || event.kind == .decide && grounds.peer == nil)
        && grounds.because.map { reader.hasAppeared($0, before: index) } ?? true
    }
    // A note keeps the index or the term of the event that `reduced(to:)` has made it of.
    timeline.details.indices = try table("an index", of: [.decide, .note])
    timeline.details.terms = try table("a term", of: [.transfer, .note])
    timeline.details.subjects = try table("a subject") { _, subject, event, _ in subject.fits(event.kind) }
    timeline.details.sizes = try table("a size", of: [.learn])
    timeline.details.processes = try table("a process", of: [.operation])
    timeline.details.concurrences = try table("concurrent writes") { reader, writes, event, index in
      event.kind == .note && reader.timeline.key(ofEvent: index) != nil
        || event.kind == .learn && writes.here.isEmpty && writes.arrived.isEmpty
    }
    timeline.details.answers = try table("counted answers") { _, answers, event, _ in
      [.response, .note].contains(event.kind) || event.kind == .learn && answers.counted.isEmpty
    }
    // The last table is left out where it has no rows.
    if tables.isAtEnd { return }
    timeline.details.waits = try table("a wait") { _, wait, event, _ in
      [.receive, .request].contains(event.kind) && wait > .zero
    }
    guard !timeline.details.waits.isEmpty else {
      throw tables.error(found: "more bytes", expected: "the end of the tables")
    }
  }

  private func hasAppeared(_ message: MessageID, before event: Int) -> Bool {
    message.index < firstEvents.count && firstEvents[Int(message.index)] < event
  }

  private mutating func table<Row: TableValue>(
    _ what: String, of kinds: [EventKind]
  ) throws(TimelineFileError) -> EventTable<Row> {
    try table(what) { _, _, event, _ in kinds.contains(event.kind) }
  }

  /// The next table; `fits` is given a row, its event and the index of that.
  private mutating func table<Row: TableValue>(
    _ what: String, fits: (borrowing BinaryReader, Row, Event, Int) -> Bool
  ) throws(TimelineFileError) -> EventTable<Row> {
    var table = EventTable<Row>()
    var next = 0
    for _ in 0..<(try tables.count()) {
      let offset = tables.offset
      let index = next + (try tables.number("a distance between events", below: eventCount - next))
      let (row, event): (Row, Event) = (try tables.next(), timeline.recordedEvents[index])
      guard fits(self, row, event, index) else {
        throw error(
          at: offset, found: "\(what) of event \(index), \(event.kind.withArticle)",
          expected: "only what the line of such an event may say")
      }
      table.set(row, ofEvent: index)
      next = index + 1
    }
    return table
  }
}

extension EventSubject {
  fileprivate func fits(_ kind: EventKind) -> Bool {
    switch kind {
    case .request: true
    case .response, .operation: function.value == nil
    case .note: function.value == nil && value.value == nil
    case .learn: function.value == nil && key.value == nil
    default: false
    }
  }
}
