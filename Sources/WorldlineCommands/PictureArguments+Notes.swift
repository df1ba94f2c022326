import Diagrams
import Facts
import StrictYAML
import Timelines

extension PictureArguments {
  /// The author's notes as they were given, each with where it stands: those of the command line, then those of the file.
  func noteLines() throws -> [(place: String, line: String)] {
    let own = note.map { (place: "--note", line: $0) }
    guard let notes else { return own }
    let text = try Files.text(notes)
    if notes.hasSuffix(".yaml") || notes.hasSuffix(".yml"), let items = try Self.notes(inYAML: text, file: notes) {
      return own + items
    }
    let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    return own
      + lines.enumerated().compactMap { index, line in
        // An item of a list in YAML, or a plain line.
        var line = line.trimmingBlanks
        if line.hasPrefix("- ") { line = line.dropFirst(2).trimmingBlanks }
        return line.isEmpty || line.hasPrefix("#") ? nil : ("\(notes):\(index + 1)", String(line))
      }
  }

  /// The notes of a list of `03:25:14 pager` or `{at: 03:25:14, text: pager}`, or of a table from instants to words; nil for plain lines.
  private static func notes(inYAML text: String, file: String) throws -> [(place: String, line: String)]? {
    let expected = "expected an instant and words, such as '03:25:14 pager' or '{at: 03:25:14, text: pager}'"
    let root: StrictYAML.Node?
    do { root = try StrictYAML.Node(yaml: text) } catch {
      throw Failure(reading: "\(file):\(error.line):\(error.column): found \(error.found); expected \(error.expected)")
    }
    guard let root, root.text == nil else { return nil }
    return try (root.list ?? [root]).flatMap { item -> [(place: String, line: String)] in
      if let line = item.text { return [("\(file):\(item.line)", line)] }
      let rows = (item.table ?? []).compactMap { key, value in
        key.text.flatMap { name in value.text.map { (line: key.line, name: name, text: $0) } }
      }
      guard rows.count == item.table?.count else {
        throw Failure(reading: "\(file):\(item.line): found a list or table in a note; \(expected)")
      }
      if rows.count == 2, let at = rows.first(where: { $0.name == "at" }),
        let words = rows.first(where: { $0.name == "text" })
      {
        return [("\(file):\(at.line)", "\(at.text) \(words.text)")]
      }
      return rows.map { ("\(file):\($0.line)", "\($0.name): \($0.text)") }
    }
  }

  /// An instant and a few words for every note: "03:25:14 pager" or "03:25:14: pager".
  func annotations(on clock: WallClock?) throws -> [Annotation] {
    try noteLines().map { place, line in
      let parts = line.split(maxSplits: 1, whereSeparator: \.isWhitespace)
      guard parts.count == 2 else {
        throw Failure(.usage, "\(place): '\(line.prefix(60))' is not an instant and words, such as '03:25:14 pager'")
      }
      let time = parts[0].hasSuffix(":") ? parts[0].dropLast() : parts[0]
      return Annotation(at: try Self.instant(String(time), place, on: clock), text: String(parts[1].trimmingBlanks))
    }
  }
}
