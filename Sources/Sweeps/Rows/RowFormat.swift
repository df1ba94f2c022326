/// How rows stand in a file, one a line.
public enum RowFormat: String, CaseIterable, Sendable {
  /// Comma-separated values (RFC 4180) under a line of column names; before it one line `# {…}` with the recipe.
  case csv
  /// One JSON object a line, keys in fixed order; the first line is the recipe.
  case jsonLines = "jsonl"

  /// The format that a file name's ending names.
  public init?(fileName: String) {
    guard let format = Self.allCases.first(where: { fileName.lowercased().hasSuffix("." + $0.rawValue) }) else {
      return nil
    }
    self = format
  }
}
