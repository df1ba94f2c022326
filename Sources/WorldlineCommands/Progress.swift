/// Tells a person at a terminal what takes so long, and whoever asks for it how long it took.
enum Progress {
  static func during<Result, E: Error>(_ what: String, _ body: () throws(E) -> Result) throws(E) -> Result {
    let begin = ContinuousClock.now
    if Console.isTerminal { Console.transient(what + " …") }
    defer {
      if Console.isTerminal { Console.transient("") }
      tell(what, since: begin)
    }
    return try body()
  }

  /// For work that shows its progress by itself.
  static func tell(_ what: String, since begin: ContinuousClock.Instant) {
    let milliseconds = (ContinuousClock.now - begin) / .milliseconds(1)
    Console.detail("\(what): \(Int(milliseconds.rounded())) ms")
  }
}
