/// Reads a binary timeline file, and believes nothing in it: the checksum finds accidents, and behind it every number is held
/// against what it points at, so that whoever works on the timeline can rely on the same rules as after a file of lines.
///
/// Each value is loaded once and checked as a copy, since another program may change a mapped file while it is read.
struct BinaryReader {
  let bytes: UnsafeRawBufferPointer
  let file: String
  let (eventCount, messageCount): (Int, Int)
  var tables: TableReader
  var timeline = Timeline(nodes: [])
  /// By message, the first event that speaks of it.
  var firstEvents: [UInt32] = []

  private typealias Offset = BinaryTimeline.Offset

  /// Checks that the file is whole and as it was written.
  init(_ bytes: UnsafeRawBufferPointer, named file: String) throws(TimelineFileError) {
    try Self.checkFrame(of: bytes, named: file)
    let room = UInt64((bytes.count - Offset.events - 8) / BinaryTimeline.recordSize)
    let (events, messages) = (bytes.word(at: Offset.eventCount), bytes.word(at: Offset.messageCount))
    guard events <= min(room, UInt64(Int32.max)), messages <= min(events, room - events) else {
      throw TimelineFileError(
        file: file, offset: Offset.eventCount, found: "\(events) events and \(messages) messages",
        expected: "no more messages than events, and no more of both than the \(room) that the file has room for")
    }
    (self.bytes, self.file) = (bytes, file)
    (eventCount, messageCount) = (Int(events), Int(messages))
    tables = TableReader(
      UnsafeRawBufferPointer(rebasing: bytes.dropLast(8)),
      from: Offset.events + Int(events + messages) * BinaryTimeline.recordSize, named: file)
  }

  private static func checkFrame(of bytes: UnsafeRawBufferPointer, named file: String) throws(TimelineFileError) {
    func error(at offset: Int, _ found: String, _ expected: String) -> TimelineFileError {
      TimelineFileError(file: file, offset: offset, found: found, expected: expected)
    }
    guard bytes.count >= Offset.events + 8 else {
      throw error(at: bytes.count, "the end of the file", "a whole one (is it cut short?)")
    }
    guard bytes.starts(with: BinaryTimeline.signature) else {
      throw error(at: 0, "a damaged signature", "that of a binary timeline (was it copied as text?)")
    }
    let (version, length) = (bytes.word(at: Offset.version), bytes.word(at: Offset.length))
    guard version == BinaryTimeline.version else {
      throw error(at: Offset.version, "version \(version)", "\(BinaryTimeline.version) (did a later release write it?)")
    }
    guard length == bytes.count else {
      let hint = length > bytes.count ? "is it cut short?" : "was something appended?"
      throw error(at: Offset.length, "a file of \(bytes.count) bytes", "the \(length) that it says it has (\(hint))")
    }
    guard length % 8 == 0, BinaryTimeline.checksum(of: bytes) == BinaryTimeline.statedChecksum(of: bytes) else {
      throw error(at: bytes.count - 8, "a wrong checksum", "the file as it was written; copy or write it again")
    }
  }

  mutating func read() throws(TimelineFileError) -> Timeline {
    try readHeader()
    try readLabels()
    timeline.entries = try tables.next()
    timeline.partitions = try tables.next()
    timeline.details.clocks = try tables.next()
    timeline.details.memberships = try tables.next()
    try readContents()
    try readMessages()
    try readEvents()
    try readDetails()
    guard tables.isAtEnd else { throw error(at: tables.offset, found: "more bytes", expected: "the end of the tables") }
    return timeline
  }

  func error(at offset: Int, found: String, expected: String) -> TimelineFileError {
    TimelineFileError(file: file, offset: offset, found: found, expected: expected)
  }

  /// The first line of a file of lines.
  private mutating func readHeader() throws(TimelineFileError) {
    let line = Array(try tables.text())
    var reader = TimelineReader(line, named: file)
    do throws(JSONError) {
      let (header, end) = try reader.readHeader()
      guard reader.scanner.isAtEnd else { throw reader.scanner.unexpected("the end of the header") }
      guard reader.version == TimelineReader.latestVersion, let end else {
        throw JSONError(at: 0, found: "another header", expected: "one of format 2 that has \"end\"")
      }
      timeline = Timeline(nodes: reader.nodes)
      timeline.header = header
      timeline.header.end = Instant(microseconds: end.time)
    } catch {
      throw self.error(at: tables.offset - line.count + error.offset, found: error.found, expected: error.expected)
    }
    (tables.nodeCount, tables.fileCount) = (reader.nodes.count, reader.files.count)
  }

  private mutating func readLabels() throws(TimelineFileError) {
    for index in 0..<(try tables.count()) {
      let text: String = try tables.next()
      guard timeline.intern(text) == LabelID(index) else {
        throw tables.error(found: "the label \(quoted(text))", expected: "the empty one first, and each text once")
      }
    }
    tables.labels = timeline.table
  }

  private mutating func readContents() throws(TimelineFileError) {
    let count = try tables.count()
    for index in 0..<count {
      guard timeline.contentTable.intern(try tables.next()) == index + 1 else {
        throw tables.error(found: "a content that is empty or known", expected: "each once")
      }
    }
    let carrying = try tables.number("a count of messages", below: messageCount + 1)
    timeline.contentNumbers.reserveCapacity(carrying)
    for index in 0..<carrying {
      timeline.setContent(UInt32(try tables.number("a content", below: count + 1)), of: MessageID(index))
    }
  }
}

extension Timeline {
  /// Reads a binary timeline file where it lies, such as in mapped memory; the timeline keeps nothing of `bytes`. O(bytes).
  package init(binary bytes: UnsafeRawBufferPointer, named file: String) throws(TimelineFileError) {
    var reader = try BinaryReader(bytes, named: file)
    self = try reader.read()
  }
}
