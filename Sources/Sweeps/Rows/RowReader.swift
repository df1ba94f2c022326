/// Rows that follow each other in the sweep and in a file. A file that is in order is one block, however long it is.
struct RowBlock {
  var positions: Range<Int>
  /// Where their lines stand in the file.
  var bytes: Range<Int>
}

/// Reads a file of rows twice, and holds none of it: first to learn which rows it has, then block by block.
struct RowReader {
  /// What the first reading finds.
  struct Survey {
    /// In the order of the file.
    var blocks: [RowBlock] = []
    /// The byte behind the last good line: a kill may have left a damaged one after it.
    var end = 0
    /// How many lines stand before that.
    var lines = 0
    /// See ``LineReader/isEdited``.
    var isEdited = false

    fileprivate mutating func add(_ position: Int, endingAt offset: Int) {
      if let last = blocks.last, last.positions.upperBound == position {
        blocks[blocks.count - 1] = RowBlock(
          positions: last.positions.lowerBound..<position + 1, bytes: last.bytes.lowerBound..<offset)
      } else {
        blocks.append(RowBlock(positions: position..<position + 1, bytes: end..<offset))
      }
      (end, lines) = (offset, lines + 1)
    }
  }

  let file: OpenFile
  let coder: RowCoder

  /// How many rows are handed over at a time.
  private static let portion = 1_024

  /// Reads and checks every row. The recipe is the caller's to check.
  func survey() throws(SweepError) -> Survey {
    var lines = LineReader(file)
    var survey = Survey()
    _ = try lines.next()
    if coder.format == .csv, try lines.next()?.elementsEqual(coder.headerLines[1].utf8) != true {
      throw .notRows(file: file.path, line: 2, expected: "the names of the columns")
    }
    (survey.end, survey.lines) = (lines.offset, coder.format == .csv ? 2 : 1)
    while let line = try lines.next() {
      switch coder.read(line) {
      case .row(_, let position): survey.add(position, endingAt: lines.offset)
      case .foreign(let run): throw .foreignRow(file: file.path, line: survey.lines + 1, run: run)
      case .damaged:
        // Only the end of a file can be damaged by a kill.
        guard try lines.next() == nil else {
          throw .notRows(file: file.path, line: survey.lines + 1, expected: "a row of this sweep")
        }
      }
    }
    survey.isEdited = lines.isEdited
    return survey
  }

  /// Hands over the rows of `block`, from the position `first` on, in portions.
  func read(_ block: RowBlock, from first: Int, _ body: ([SweepRow]) throws -> Void) throws {
    var lines = LineReader(file, bytes: block.bytes)
    var rows: [SweepRow] = []
    for position in block.positions {
      guard let line = try lines.next(), case .row(let row, position) = coder.read(line) else {
        throw SweepError.cannotRead(file: file.path, reason: "it changes")
      }
      if position >= first { rows.append(row) }
      if rows.count == Self.portion || position == block.positions.last {
        try body(rows)
        rows.removeAll(keepingCapacity: true)
      }
    }
  }
}
