extension Template {
  /// Why a template cannot be read.
  struct Problem: Error {
    var found: String
    var expected: String
  }

  convenience init(parsing text: String) throws(Problem) {
    var rest = Substring(text)
    let head = Self.literal(&rest)
    var holes: [Hole] = []
    while rest.popFirst() != nil {
      let pieces = try Self.pieces(&rest)
      let paths = pieces[0].split(separator: ",").map { Self.trimmed($0) }.filter { !$0.isEmpty }.map { FieldPath($0) }
      guard let path = paths.first else {
        throw Problem(found: "a hole without a field in \"\(text)\"", expected: "{field} or {field | filter}")
      }
      var filters: [Filter] = []
      for piece in pieces.dropFirst() { filters.append(try Filter(parsing: Self.trimmed(piece[...]))) }
      holes.append(
        Hole(path: path, alternatives: Array(paths.dropFirst()), filters: filters, tail: Self.literal(&rest)))
    }
    self.init(head: head, holes: holes)
  }

  /// The text up to the brace that opens a hole, or to the end; `{{` is a brace.
  private static func literal(_ rest: inout Substring) -> [UInt8] {
    var literal: [UInt8] = []
    while let character = rest.first, character != "{" || rest.hasPrefix("{{") {
      literal += character.utf8
      rest.removeFirst(character == "{" ? 2 : 1)
    }
    return literal
  }

  /// The text up to the closing brace, divided at `|`; quotes protect both.
  private static func pieces(_ rest: inout Substring) throws(Problem) -> [String] {
    let whole = rest
    var pieces = [""]
    var quoted = false
    while let character = rest.popFirst() {
      if character == "'" { quoted.toggle() }
      if !quoted, character == "}" { return pieces }
      if !quoted, character == "|" { pieces.append("") } else { pieces[pieces.count - 1].append(character) }
    }
    throw Problem(found: "\"{\(whole)\"", expected: "a closing }; write {{ for a brace")
  }

  static func trimmed(_ text: Substring) -> String {
    var text = text
    while text.first == " " { text.removeFirst() }
    while text.last == " " { text.removeLast() }
    return String(text)
  }
}
