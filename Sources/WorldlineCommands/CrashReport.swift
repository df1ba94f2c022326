import CBacktrace
import Synchronization

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Says where the program was when the language stopped it: at an index out of range, at a number that does not fit. In release
/// builds it would end without a word.
enum CrashReport {
  private static let signals = [SIGILL, SIGTRAP, SIGFPE, SIGBUS, SIGSEGV]
  private static let depth: Int32 = 40
  /// A handler of signals can ask for no memory.
  nonisolated(unsafe) private static let frames = UnsafeMutablePointer<UnsafeMutableRawPointer?>.allocate(
    capacity: Int(depth))
  private static let words: StaticString = """

    error: worldline broke a rule of its own. Please report the lines below with the command, 'worldline --version' and the input:

    """

  private static let wordsOfLostFile: StaticString = """
    error: a binary timeline got shorter, or its disk failed, while it was read; try again when nothing else writes it

    """

  static func prepare() {
    // The first call may load a library, which a handler must not do.
    _ = backtrace(frames, 1)
    for number in signals {
      signal(number) { CrashReport.tell($0) }
    }
  }

  private static func tell(_ number: Int32) {
    if number == SIGBUS, Files.mapped.load(ordering: .sequentiallyConsistent) > 0 {
      write(2, wordsOfLostFile.utf8Start, wordsOfLostFile.utf8CodeUnitCount)
      UnfinishedFile.abandon()
      _exit(Failure.Status.badInput.rawValue)
    }
    signal(number, SIG_DFL)
    write(2, words.utf8Start, words.utf8CodeUnitCount)
    backtrace_symbols_fd(frames, backtrace(frames, depth), 2)
    UnfinishedFile.abandon()
    raise(number)
  }
}
