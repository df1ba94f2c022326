import Dispatch
import Synchronization
import Timelines

/// Timeline files of both formats. However long one is, only the timeline is held in memory, not the file.
///
/// The exceptions are what cannot be read twice, such as standard input, and lines that have to be sorted.
enum TimelineFile {
  /// The timeline in a file, or in standard input for "-", whose format its first bytes tell.
  /// - Parameter isRecorded: A recipe will name the file, so that its bytes are hashed on the way, see ``RecordedInput``.
  static func read(_ path: String, named name: String, isRecorded: Bool) throws -> Timeline {
    do {
      if TimelineFormat(beginning: try Files.beginning(of: path)) == .binary {
        return try Files.withBytes(of: path) { try Timeline(binary: $0, named: name) }
      }
      if Files.canBeReadTwice(path), let timeline = try streamed(path, isRecorded: isRecorded) { return timeline }
      return try Timeline(reading: try Files.read(path), named: name)
    } catch let error as TimelineFileError {
      throw Failure(reading: error.description)
    }
  }

  /// This thread reads and hashes a piece while another one parses those before it. Nil when the file is needed as a whole.
  private static func streamed(_ path: String, isRecorded: Bool) throws -> Timeline? {
    let parser = Parser(TimelineStream(named: path, size: Files.size(path)))
    var hash = FNV.hash([])
    try Files.eachPiece(of: path, size: 1 << 18) { piece in
      let wantsMore = parser.add(piece)
      if isRecorded { hash = FNV.hash(piece, after: hash) }
      return wantsMore
    }
    guard let timeline = try parser.finish() else { return nil }
    if isRecorded { RecordedInput.remember(hash, ofFile: path) }
    return timeline
  }

  /// Writes the format that the ending asks for, and lines for other endings and for "-", standard output.
  static func write(_ timeline: Timeline, to path: String) throws {
    let format = TimelineFormat(fileName: path) ?? .jsonLines
    var count = 0
    try Files.write(to: Files.target(of: path)) { take in
      try timeline.write(as: format) { piece in
        try take(piece)
        count += piece.count
      }
    }
    if path != "-" { Console.detail("writing \(path): \(count) bytes") }
  }

  /// The file as lines, whichever format it has.
  static func lines(of path: String) throws -> [UInt8] {
    guard TimelineFormat(beginning: try Files.beginning(of: path)) == .binary else { return try Files.read(path) }
    return try read(path, named: path, isRecorded: false).written()
  }
}

/// A ``TimelineStream`` on a thread of its own.
private final class Parser: Sendable {
  private let queue = DispatchQueue(label: "worldline.parser")
  /// Counts the pieces that may wait: reading is faster than parsing.
  private let room = DispatchSemaphore(value: 4)
  private let state: Mutex<(stream: TimelineStream, failure: TimelineFileError?)>
  private let wantsMore = Atomic(true)

  init(_ stream: consuming TimelineStream) { state = Mutex((stream, nil)) }

  /// Hands a piece over; false when those before it have shown that the rest is of no use.
  func add(_ piece: [UInt8]) -> Bool {
    room.wait()
    queue.async {
      self.parse(piece)
      self.room.signal()
    }
    return wantsMore.load(ordering: .relaxed)
  }

  /// Waits for all pieces.
  func finish() throws -> Timeline? {
    try queue.sync {
      try state.withLock { state in
        if let failure = state.failure { throw failure }
        return try state.stream.finish()
      }
    }
  }

  private func parse(_ piece: [UInt8]) {
    state.withLock { state in
      guard state.failure == nil else { return }
      do throws(TimelineFileError) { try state.stream.add(piece) } catch { state.failure = error }
      wantsMore.store(state.failure == nil && !state.stream.needsWhole, ordering: .relaxed)
    }
  }
}
