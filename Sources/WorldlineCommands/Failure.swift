import ArgumentParser
import Timelines

/// An error with the exit status it ends the program with.
struct Failure: Error, CustomStringConvertible {
  enum Status: Int32 {
    case checkFailed = 1
    case usage = 64
    case badInput = 65
    case cannotWrite = 73
  }

  var status: Status
  /// What is wrong, where, and how to mend it.
  var description: String

  init(_ status: Status, _ description: String) {
    self.status = status
    self.description = description
  }

  /// Of a check: "3 files of output are stale", and the remedy.
  init(stale count: Int, _ noun: String, of place: String? = nil, _ remedy: String) {
    let things = "\(count) \(noun)\(count == 1 ? "" : "s")" + (place.map { " of \($0)" } ?? "")
    self.init(.checkFailed, "\(things) \(count == 1 ? "is" : "are") stale; \(remedy)")
  }

  /// What is wrong in a file. Of one that nobody typed no more than a word is told: it may hold secrets, and logs of builds are
  /// public.
  init(reading error: String) {
    let error = Self.withoutNames(error)
    guard !Reach.current.isTyped, let found = error.firstRange(of: "found ")?.upperBound else {
      self.init(.badInput, error)
      return
    }
    let end = error[found...].ranges(of: "expected ").last?.lowerBound ?? error.endIndex
    let what = error[found..<end].prefix { $0 != ";" && $0 != "," }
    var told = String(what.prefix(40))
    if let quote = what.firstIndex(where: { "\"'".contains($0) }) {
      let word = what[what.index(after: quote)...].prefix(12).prefix { $0.isLetter || $0.isNumber || "-_".contains($0) }
      let isWhole = what[word.endIndex...].first == what[quote]
      told = "\(what[...quote].prefix(40))\(word)\(isWhole ? "" : "…")\(what[quote])"
    }
    self.init(.badInput, error[..<found] + told + (end < error.endIndex ? "; " : "") + error[end...])
  }

  /// The text without the list of a file's nodes at its end, where nobody typed the file.
  static func withoutNames(_ text: String) -> String {
    guard !Reach.current.isTyped, let list = text.firstRange(of: /(which|the nodes) are/) else { return text }
    return text[..<list.lowerBound] + "others"
  }

  /// Runs `body`; a failure is printed on standard error and ends the program with its status.
  static func reporting(_ body: () throws -> Void) throws {
    do {
      try body()
    } catch let failure as Failure {
      Console.error(failure.description)
      throw ExitCode(failure.status.rawValue)
    }
  }
}
