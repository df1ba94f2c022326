/// How a subtitle tells a setting without which a run cannot be understood: "R = 1", "signed messages".
public struct SettingWords: Hashable, Sendable {
  /// The name of the setting in the header of a timeline.
  public var key: String
  /// The only value that is told; nil for every one that is not empty.
  public var value: String?
  /// `{value}` stands for the value, and `{words}` for the same with the words of a name such as skipsCommitWait set apart.
  public var words: String

  /// `condition` is a key, or `key=value`.
  public init(_ condition: String, words: String) {
    let parts = condition.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    (key, value, self.words) = (parts[0], parts.dropFirst().first, words)
  }

  /// Whether these words are for the setting `key` with this value. An empty one is told only by words of its own.
  public func tells(_ key: String, _ value: String) -> Bool {
    key == self.key && (self.value.map { $0 == value } ?? !value.isEmpty)
  }
}
