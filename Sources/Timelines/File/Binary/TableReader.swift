/// Reads the values in the tables of a binary timeline file. It never looks beyond their end, and gives no node or label that
/// there is not.
struct TableReader {
  /// The file without its checksum.
  private let bytes: UnsafeRawBufferPointer
  private let file: String
  /// The next byte to read.
  private(set) var offset: Int
  /// Where the last number begins: an error is about that, or about what ends with it.
  private var start: Int
  /// What values may point at; known once the header and the labels are read.
  var (nodeCount, fileCount) = (0, 0)
  var labels = LabelTable()
  private var words = CheckedWords()

  init(_ bytes: UnsafeRawBufferPointer, from offset: Int, named file: String) {
    (self.bytes, self.file, self.offset, start) = (bytes, file, offset, offset)
  }

  /// Whether nothing is left but the zeros that fill up the last word.
  var isAtEnd: Bool { bytes.count - offset < 8 && bytes[offset...].allSatisfy { $0 == 0 } }

  func error(found: String, expected: String) -> TimelineFileError {
    TimelineFileError(file: file, offset: start, found: found, expected: expected)
  }

  mutating func next<Value: TableValue>() throws(TimelineFileError) -> Value { try Value(from: &self) }

  mutating func optional<Value: TableValue>(_ type: Value.Type) throws(TimelineFileError) -> Value? {
    try Bool(from: &self) ? try Value(from: &self) : nil
  }

  /// A number of LEB128; nine bytes hold all that a timeline has.
  mutating func number(_ what: StaticString, below limit: Int) throws(TimelineFileError) -> Int {
    start = offset
    var (number, shift) = (0, 0)
    while offset < bytes.count, shift < 63 {
      let byte = bytes[offset]
      offset += 1
      number |= Int(byte & 0x7F) &<< shift
      shift += 7
      if byte >= 0x80 { continue }
      guard number < limit else { throw error(found: "\(number)", expected: "\(what) below \(limit)") }
      return number
    }
    throw error(found: offset < bytes.count ? "a number of ten bytes" : "the end of the tables", expected: "\(what)")
  }

  /// How many values or bytes follow. Each takes a byte at least, so that a short file cannot ask for much.
  mutating func count() throws(TimelineFileError) -> Int {
    let count = try number("a count", below: .max)
    guard count <= bytes.count - offset else {
      throw error(
        found: "a count of \(count)", expected: "no more than the \(bytes.count - offset) bytes that are left")
    }
    return count
  }

  /// The bytes of a text, as they lie in the file.
  mutating func text() throws(TimelineFileError) -> UnsafeRawBufferPointer {
    let count = try count()
    offset += count
    return UnsafeRawBufferPointer(rebasing: bytes[(offset - count)..<offset])
  }

  /// A list of nodes in which none stands twice.
  mutating func distinctNodes() throws(TimelineFileError) -> [NodeID] {
    let nodes: [NodeID] = try next()
    try requireDistinct(nodes)
    return nodes
  }

  func requireDistinct(_ nodes: [NodeID]) throws(TimelineFileError) {
    guard Set(nodes).count == nodes.count else { throw error(found: "a node twice", expected: "each node once") }
  }

  mutating func require(_ label: LabelID, toKeep rule: WordRule) throws(TimelineFileError) {
    guard !words.allows(label, of: labels, by: rule) else { return }
    throw error(found: quoted(labels.texts[Int(label.index)]), expected: rule.expectation)
  }
}
