import ArgumentParser
import Facts
import Synchronization
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// How much a command says.
struct LoudnessArguments: ParsableArguments {
  @Flag(help: "Say nothing beside results and errors.")
  var quiet = false

  @Flag(help: "Say which files are read and written, and how long each step takes.")
  var verbose = false

  /// Commands inside notes and galleries are read after the one that somebody typed, and change nothing.
  func validate() throws {
    guard !quiet || !verbose else { throw ValidationError("--quiet and --verbose ask for opposites; choose one") }
    if quiet { Console.loudness.withLock { $0 = .quiet } }
    if verbose { Console.loudness.withLock { $0 = .verbose } }
  }
}

/// Messages for people go to standard error, results to standard output.
enum Console {
  /// How much is said beside results and errors.
  enum Loudness { case quiet, usual, verbose }
  static let loudness = Mutex(Loudness.usual)

  static func error(_ message: String) {
    write((hasColour(2) ? "\u{1B}[31merror:\u{1B}[0m " : "error: ") + message.printable + "\n", to: 2)
  }

  static func note(_ message: String) {
    if loudness.withLock({ $0 }) != .quiet { write(message.printable + "\n", to: 2) }
  }

  /// What only somebody wants to know who asked for it.
  static func detail(_ message: @autoclosure () -> String) {
    if loudness.withLock({ $0 }) == .verbose { write(message().printable + "\n", to: 2) }
  }

  static func output(_ text: String) throws { try Files.write(Array(text.printable.utf8), to: "-") }

  /// The same for lines with a verdict near their beginning, which has a colour where a person reads it.
  static func verdicts(_ text: String) throws {
    guard hasColour(1) else { return try output(text) }
    let lines = text.printable.split(separator: "\n", omittingEmptySubsequences: false).map(Self.coloured)
    try Files.write(Array(lines.joined(separator: "\n").utf8), to: "-")
  }

  /// "FAIL", "ok" and the like among the first two words of a line: red, yellow or green.
  private static func coloured(_ line: Substring) -> String {
    for (words, colour) in [(["FAIL", "fail"], 31), (["warn"], 33), (["ok", "pass"], 32)] {
      for word in line.split(separator: " ").prefix(2) where words.contains(String(word)) {
        return line[..<word.startIndex] + "\u{1B}[\(colour)m\(word)\u{1B}[0m" + line[word.endIndex...]
      }
    }
    return String(line)
  }

  /// Whether a stream ends at a terminal whose user has not asked for plain text (no-color.org).
  private static func hasColour(_ stream: Int32) -> Bool {
    func value(_ name: String) -> String { getenv(name).map { String(cString: $0) } ?? "" }
    return isatty(stream) == 1 && value("NO_COLOR").isEmpty && value("TERM") != "dumb"
  }

  /// Shows `message` in place of the last transient one; an empty one clears the line.
  static func transient(_ message: String) {
    if loudness.withLock({ $0 }) != .quiet { write("\r\u{1B}[2K" + message.printable, to: 2) }
  }

  /// A closed stream would give its number to the next file that is opened, and messages would end up in that. It is opened the
  /// wrong way round, so that using it is an error as before. A reader that has seen enough (head, less) ends the program.
  static func keepStreams() {
    signal(SIGPIPE, SIG_DFL)
    for number in Int32(0)...2 where fcntl(number, F_GETFD) < 0 {
      _ = open("/dev/null", number == 0 ? O_WRONLY : O_RDONLY)
    }
  }

  /// Whether a person watches standard error.
  static var isTerminal: Bool { isatty(2) == 1 }

  private static func write(_ text: String, to descriptor: Int32) {
    var bytes = Array(text.utf8)[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { systemWrite(descriptor, $0.baseAddress, $0.count) }
      if count < 0 {
        if errno == EINTR { continue }
        // A reader that has seen enough (head, less) closes the pipe; that is no error of ours.
        return
      }
      bytes = bytes.dropFirst(count)
    }
  }
}

extension String {
  /// Without what steers a terminal or turns the letters round it, so that text out of a file commands nothing; tabs and line
  /// ends stay. The isolates that sentences put round names leave no trace.
  var printable: String {
    if utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F || $0 == 0x0A || $0 == 0x09 }) { return self }
    var result = String.UnicodeScalarView()
    for scalar in unicodeScalars where !scalar.isIsolate {
      result.append(scalar.isSteering && scalar != "\n" && scalar != "\t" ? "\u{FFFD}" : scalar)
    }
    return String(result)
  }
}

#if canImport(Darwin)
  func systemWrite(_ file: Int32, _ bytes: UnsafeRawPointer?, _ count: Int) -> Int { Darwin.write(file, bytes, count) }
#else
  func systemWrite(_ file: Int32, _ bytes: UnsafeRawPointer?, _ count: Int) -> Int { Glibc.write(file, bytes, count) }
#endif
