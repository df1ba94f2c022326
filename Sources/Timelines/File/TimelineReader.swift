/// Reads a timeline file: the header, then a draft per line, put in order by a ``TimelineAssembler``.
///
/// Most files are in time order and are assembled while they are read. When a line goes back in time, or seems to
/// contradict an earlier one, the lines are read once more, all kept, sorted by time — lines of one instant keep their
/// order — and only then judged: whoever merges the files of several nodes need not sort.
///
/// The reader is a value of more than a kilobyte, and calling a method that does not change it may copy it: those that run for every
/// line are inlined.
struct TimelineReader {
  static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

  let file: String
  var scanner: JSONScanner
  /// The line that the scanner stands on, from 1.
  var line = 1
  /// The line with which the scanner's bytes begin: they may be a piece of the file.
  private(set) var firstLine = 1
  /// The version that the header names.
  var version: Int64 = 1
  var unit = TimeUnit.us
  /// The files that source lines point into.
  var files: [String] = []

  var labels = LabelTable()
  /// The labels by the bytes that name them in the file.
  var labelWords = WordTable()
  var labelsOfWords: [LabelID] = []
  var checkedWords = CheckedWords()
  var nodes: [String] = []
  var nodeWords = WordTable()
  var nodesOfWords: [NodeID] = []
  var messageKeys = MessageKeys()
  var tables = DraftTables()
  /// What the line so far says that only format 2 knows.
  var fields = LineFields()

  let words = Words()

  /// The words that every file may use.
  struct Words {
    let allKeys = FieldKey.allCases
    let keys = WordTable(FieldKey.allCases.map(\.word))
    let kinds = WordTable(EventKind.allCases.map(\.word))
    let classes = WordTable(MessageClass.allCases.map(\.word))
    let causes = WordTable(DropCause.allCases.map(\.word))
    let roles = WordTable(Role.allCases.map(\.word))
    let phases = WordTable(Words.phaseWords)
    let lies = WordTable(Lie.allCases.map(\.word))
    let provenances = WordTable(Provenance.allCases.map(\.word))
    /// By kind: the keys that a line must have, those that format 1 knew, and all that it may have.
    let requiredKeys = EventKind.allCases.map(\.requiredKeys)
    let plainKeys = EventKind.allCases.map { kind in
      kind.firstVersion == 1 ? kind.requiredKeys.union(kind.optionalKeysOfFormat1) : []
    }
    /// By kind: of a message that is like another one and says nothing else that only format 2 knows.
    let likeKeys = EventKind.allCases.map { kind in
      kind.isMessage
        ? kind.requiredKeys.union(kind.optionalKeysOfFormat1).subtracting(.copied).union(FieldKeys(.like)) : []
    }
    let allowedKeys = EventKind.allCases.map { $0.requiredKeys.union($0.optionalKeys) }
    /// The phases of timers, and from ``operationPhases`` on those of operations.
    static let phaseWords = TimerPhase.allCases.map(\.word) + OperationPhase.allCases.map(\.word)
    static let operationPhases = UInt8(TimerPhase.allCases.count)
  }

  init(_ bytes: [UInt8], named file: String) {
    self.file = file
    let start = bytes.starts(with: Self.byteOrderMark) ? Self.byteOrderMark.count : 0
    scanner = JSONScanner(bytes, from: start, lineEndsAreSpace: false)
  }

  /// Goes on with the next lines of the file.
  mutating func goOn(with lines: [UInt8]) {
    scanner = JSONScanner(lines, lineEndsAreSpace: false)
    firstLine = line
  }

  mutating func read() throws(TimelineFileError) -> Timeline {
    let (timeline, end): (Timeline, End?)
    do {
      let first = try readHeader()
      (timeline, end) = (try readEvents(first.header), first.end)
    } catch let failure as JSONError {
      throw fileError(failure)
    } catch let conflict as LineConflict {
      throw fileError(conflict)
    } catch {
      preconditionFailure("the reader of timelines failed in a way of its own: \(error)")
    }
    return try finished(timeline, end: end)
  }

  /// What was assembled, with the tables that it points into and the end that the header gave.
  func finished(_ assembled: consuming Timeline, end: End?) throws(TimelineFileError) -> Timeline {
    var timeline = assembled
    timeline.table = labels
    timeline.contentTable = tables.contents
    if let end {
      if let last = timeline.events.last, last.time.microseconds > end.time {
        throw TimelineFileError(
          file: file, line: end.place.line, column: end.place.column, found: "an end at \(end.time) µs",
          expected: "none before the last event, at \(last.time.microseconds) µs")
      }
      timeline.header.end = Instant(microseconds: end.time)
    }
    return version == 1 ? FormatUpgrade.upgraded(timeline) : timeline
  }

  /// Adds all lines that the scanner has left, as they stand.
  /// - Throws: `JSONError`, or ``LineConflict``, after which sorting may help.
  mutating func assemble(into assembler: inout TimelineAssembler) throws {
    var draft = EventDraft()
    while try read(&draft) {
      try assembler.add(draft, tables)
      // In a file of which every event has bounds they would outweigh the timeline.
      if draft.details >= 0 { tables.details.removeLast() }
    }
  }

  private mutating func readEvents(_ header: Header) throws -> Timeline {
    let body = (offset: scanner.offset, line: line)
    do {
      var assembler = TimelineAssembler(nodes: nodes, header: header)
      try assemble(into: &assembler)
      return assembler.timeline
    } catch is LineConflict {
      // Sorting may resolve it.
    }
    (scanner.offset, line) = body
    (tables.sides, tables.evidence, tables.details) = ([], [], [])
    var drafts: [EventDraft] = []
    var draft = EventDraft()
    while try read(&draft) { drafts.append(draft) }
    return try assembled(drafts, header)
  }

  private func assembled(_ drafts: [EventDraft], _ header: Header) throws(LineConflict) -> Timeline {
    let order = drafts.enumerated().map { (time: $1.time, index: $0) }.sorted { $0 < $1 }
    var assembler = TimelineAssembler(nodes: nodes, header: header)
    for (_, index) in order {
      do throws(LineConflict) {
        try assembler.add(drafts[index], tables)
      } catch {
        guard case .unsent = error.problem else { throw error }
        // Name the line of the send if there is one: it then comes too late.
        let message = drafts[index].message
        var conflict = error
        conflict.otherLine = drafts.first { $0.kind == .send && $0.message == message }?.line
        throw conflict
      }
    }
    return assembler.timeline
  }
}

extension Timeline {
  /// Reads a timeline file of either ``TimelineFormat``.
  ///
  /// The result equals the timeline that was written. What a file of format 1 says in its texts alone is a field in the
  /// result, see `FormatUpgrade`. Two million lines take about half a second. Lines may be in any
  /// order of time, as long as each message is sent before it arrives.
  ///
  /// - Parameters:
  ///   - bytes: The whole file. One of lines is UTF-8, with or without a byte order mark; lines end in LF or CRLF.
  ///   - file: What errors call it.
  /// - Throws: ``TimelineFileError`` for the first thing that is wrong.
  public init(reading bytes: [UInt8], named file: String = "timeline") throws(TimelineFileError) {
    switch TimelineFormat(beginning: bytes) {
    case .binary:
      self = try bytes.withUnsafeBytes { bytes in
        Result { () throws(TimelineFileError) in try Timeline(binary: bytes, named: file) }
      }.get()
    case .jsonLines:
      var reader = TimelineReader(bytes, named: file)
      self = try reader.read()
    }
  }
}
