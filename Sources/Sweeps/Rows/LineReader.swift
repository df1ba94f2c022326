/// The lines of a part of a file, read in pieces. They may be as an editor saved them: behind a byte order mark, ending in CRLF.
struct LineReader {
  /// Where the next line begins in the file.
  private(set) var offset: Int
  /// Whether a line so far had a byte order mark or ended in CRLF.
  private(set) var isEdited = false

  private let file: OpenFile
  private let end: Int
  /// What has been read from ``offset`` on.
  private var ahead: ArraySlice<UInt8> = []

  static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
  /// The recipe of a shard lists its seeds, and they may be scattered.
  private static let longestLine = 1 << 28

  /// - Parameter bytes: they begin with a line; by default all.
  init(_ file: OpenFile, bytes: Range<Int> = 0..<Int.max) {
    self.file = file
    (offset, end) = (bytes.lowerBound, bytes.upperBound)
  }

  /// The next line without its end; nil when no line feed follows.
  mutating func next() throws(SweepError) -> ArraySlice<UInt8>? {
    guard let feed = try nextFeed() else { return nil }
    let whole = ahead[..<feed]
    var line = whole.last == 0x0D ? whole.dropLast() : whole
    if offset == 0, line.starts(with: Self.byteOrderMark) { line = line.dropFirst(Self.byteOrderMark.count) }
    isEdited = isEdited || line.count < whole.count
    offset += whole.count + 1
    ahead = ahead[(feed + 1)...]
    return line
  }

  /// Reads on until there is a line feed ahead.
  private mutating func nextFeed() throws(SweepError) -> Int? {
    while true {
      if let feed = ahead.firstIndex(of: 0x0A) { return feed }
      guard ahead.count < Self.longestLine else {
        throw .cannotRead(file: file.path, reason: "a line of it is larger than any of a sweep")
      }
      // Pieces grow with a long line, or searching it again and again would be quadratic.
      let start = offset + ahead.count
      let piece = try file.bytes(at: start..<min(end, start + max(1 << 16, ahead.count)))
      if piece.isEmpty { return nil }
      ahead = (Array(ahead) + piece)[...]
    }
  }
}
