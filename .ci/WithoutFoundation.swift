// `.ci/swiftc` compiles this in place of the one file of ArgumentParser that imports Foundation:
// docs/decisions/the-program-is-linked-small.md.
import Glibc

extension Error {
  /// None of our errors is a `LocalizedError`.
  func describe() -> String { String(describing: self) }
}

/// Only the parser's hidden option `--experimental-dump-help` encodes anything.
enum JSONEncoder {
  static func encode(_ value: some Encodable) -> String {
    let words = "error: this build has no --experimental-dump-help; one made by 'swift build' has it\n"
    write(STDERR_FILENO, words, words.utf8.count)
    exit(EX_USAGE)
  }
}
