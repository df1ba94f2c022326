/// Why a timeline file was refused: the place, what stands there and what should.
public struct TimelineFileError: Error, Hashable, Sendable {
  /// The name the caller gave the file.
  public var file: String
  /// From 1; 0 in a binary file.
  public var line: Int
  /// From 1, in Unicode scalars, as most editors count; 0 in a binary file.
  public var column: Int
  /// What stands there, in words.
  public var found: String
  /// What would have been right, in words.
  public var expected: String
  /// The other line that this one contradicts, when there is one.
  public var otherLine: Int?
  /// In a binary file, the byte at which it is wrong, from 0; nil in a file of lines.
  public var offset: Int?

  /// `found` and `expected` complete the sentence "found …, expected …".
  public init(file: String, line: Int, column: Int, found: String, expected: String, otherLine: Int? = nil) {
    self.file = file
    self.line = line
    self.column = column
    self.found = found
    self.expected = expected
    self.otherLine = otherLine
  }
}

extension TimelineFileError: CustomStringConvertible {
  /// `run.jsonl:3:27: found the event "recieve", expected "receive"?`, or `run.wl: byte 8: found …`.
  public var description: String {
    "\(file):\(offset.map { " byte \($0)" } ?? "\(line):\(column)"): found \(found), expected \(expected)"
  }
}

extension TimelineFileError {
  /// The error of a binary file.
  init(file: String, offset: Int, found: String, expected: String) {
    self.init(file: file, line: 0, column: 0, found: found, expected: expected)
    self.offset = offset
  }
}

extension TimelineReader {
  /// The error at `failure`, its offset turned into a line and a column.
  func fileError(_ failure: JSONError, otherLine: Int? = nil) -> TimelineFileError {
    let place = place(of: failure.offset)
    return TimelineFileError(
      file: file, line: place.line, column: place.column, found: failure.found, expected: failure.expected,
      otherLine: otherLine)
  }

  /// Where a byte of the scanner stands in the file. O(offset).
  func place(of offset: Int) -> (line: Int, column: Int) {
    var place = (line: firstLine, column: 1)
    let start = scanner.bytes.starts(with: Self.byteOrderMark) ? Self.byteOrderMark.count : 0
    for byte in scanner.bytes.prefix(offset).dropFirst(start) {
      if byte == 0x0A {
        place = (place.line + 1, 1)
      } else if byte & 0xC0 != 0x80 {
        place.column += 1
      }
    }
    return place
  }
}
