/// Reads a timeline file of lines piece by piece, so that memory grows with the timeline and not with the file, which is twice
/// as large.
///
/// It gives what ``Timeline/init(reading:named:)`` gives for the whole file, errors included, but for files whose lines have to be
/// sorted or contradict each other: of those it only says that it ``needsWhole``.
package struct TimelineStream: Sendable {
  private var reader: TimelineReader
  /// Nil until the header is read.
  private var assembler: TimelineAssembler?
  private var end: TimelineReader.End?
  /// The beginning of a line of which the rest is still to come.
  private var rest: [UInt8] = []
  /// The length of the file, as long as no room is made for its events.
  private var size: Int?
  private var isAtStart = true

  /// Whether the file has to be read as a whole; further pieces are not looked at.
  package private(set) var needsWhole = false

  /// - Parameter size: How long the file is, in bytes, so that room can be made for its events at once; a guess does no harm.
  package init(named file: String, size: Int) {
    reader = TimelineReader([], named: file)
    self.size = size
  }

  /// Takes in the next bytes of the file, which may end anywhere.
  package mutating func add(_ piece: [UInt8]) throws(TimelineFileError) {
    guard !needsWhole else { return }
    guard let last = piece.lastIndex(of: 0x0A) else {
      rest += piece
      return
    }
    try read(rest + piece[...last])
    rest = Array(piece[(last + 1)...])
  }

  /// The timeline, after the last piece; nil when the file has to be read as a whole.
  package mutating func finish() throws(TimelineFileError) -> Timeline? {
    if !needsWhole { try read(rest, isLast: true) }
    guard let timeline = assembler.take()?.timeline else { return nil }
    return try reader.finished(timeline, end: end)
  }

  private mutating func read(_ lines: [UInt8], isLast: Bool = false) throws(TimelineFileError) {
    if isAtStart { reader = TimelineReader(lines, named: reader.file) } else { reader.goOn(with: lines) }
    isAtStart = false
    do {
      if assembler == nil {
        try reader.skipBlankLines()
        if reader.scanner.isAtEnd, !isLast { return }
        let (header, end) = try reader.readHeader()
        (assembler, self.end) = (TimelineAssembler(nodes: reader.nodes, header: header), end)
      }
      guard var assembler = assembler.take() else { return }
      let start = reader.scanner.offset
      try reader.assemble(into: &assembler)
      // The first lines of a run are not like the others, but tell the order of magnitude.
      if lines.count - start >= 1 << 16, let size = size.take() {
        assembler.reserve(times: size / (lines.count - start))
      }
      self.assembler = assembler
    } catch let failure as JSONError {
      throw reader.fileError(failure)
    } catch {
      needsWhole = true
    }
  }
}
