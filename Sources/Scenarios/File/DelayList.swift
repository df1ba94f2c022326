import Simulator
public import Timelines

/// The delays that somebody has measured, as a file lists them: one a line.
///
/// ```
/// # one way from Frankfurt to Dublin
/// 12.1ms
/// 11.9ms   # each is drawn as often as the others
/// ```
public struct DelayList: Hashable, Sendable {
  /// A file with more is refused: the delays stand in the recipe of every picture.
  public static let most = 10_000

  /// In the order of the file.
  public private(set) var delays: [Elapsed] = []

  /// Reads a file.
  public init(reading text: String, file: String) throws(ScenarioError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      let word = trimmed(line.prefix { $0 != "#" })
      if word.isEmpty { continue }
      func bad(_ found: String, _ expected: String) -> ScenarioError {
        .badFile(file: file, line: index + 1, column: 1, found: found, expected: expected)
      }
      guard let delay = elapsed(word) else {
        throw bad("'\(word.prefix(40))'", "a delay with its unit, such as 12.1ms")
      }
      guard delays.count < Self.most else {
        throw bad("delay \(Self.most + 1)", "at most \(Self.most) delays in a file")
      }
      delays.append(delay)
    }
    guard !delays.isEmpty else {
      throw .badFile(file: file, line: 1, column: 1, found: "no delays", expected: "one a line, such as 12.1ms")
    }
  }

  /// As the key `latency` takes it: "measured 12.1ms 11.9ms".
  public var text: String { Scenarios.text(.measured(delays)) }
}
