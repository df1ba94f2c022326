/// What is worth quoting of a line of a log where there is little room: its sentence without ids, and the fields that a reader can use.
///
/// No word is changed, so that the parts of the sentence can be searched for in the log.
package struct Quotation {
  private let sentence: String
  private let fields: [String]

  private static let ellipsis: Substring = "…"
  /// In characters: more is never shown, and a line may have millions.
  private static let longest = (line: 2_000, field: 48)

  /// - Parameter line: a sentence, and behind it fields like "; term: 3".
  package init(_ line: String) {
    let parts = Wording.tame(line, limit: Self.longest.line).split(separator: "; ")
    let whole = parts.first ?? ""
    let words = Self.withoutSpeaker(whole).split(separator: " ").map { Self.hasID($0) ? Self.ellipsis : $0 }
    let kept = zip([Self.ellipsis] + words, words).filter { $0 != Self.ellipsis || $1 != Self.ellipsis }.map(\.1)
    sentence = kept.isEmpty ? String(whole) : kept.joined(separator: " ")
    fields = parts.dropFirst().flatMap(Self.members).filter(Self.isTelling).map(String.init)
  }

  /// From the longest to the shortest, which has no field unless the sentence is a mere heading of two words. Of many fields the last tells most, such as an error.
  package var forms: [String] {
    let isHeading = sentence.count { $0 == " " } < 2
    let whole = [fields.count, 1, isHeading ? 1 : 0].map { Array(fields.suffix($0)) }.map {
      ([sentence] + $0).joined(separator: " \(Self.ellipsis) ")
    }
    // The reason stands behind the numbers: "ignored MsgVote from … [logterm: 2, index: 11] at term 2: lease is not expired".
    guard let start = sentence.firstRange(of: "\(Self.ellipsis) ["),
      let end = sentence[start.upperBound...].firstRange(of: "] ")
    else { return whole }
    return whole + ["\(sentence[..<start.lowerBound])\(Self.ellipsis) \(sentence[end.upperBound...])"]
  }

  /// Without the ids and brackets at its head, which say who prints it.
  private static func withoutSpeaker(_ sentence: Substring) -> Substring {
    let head = sentence.hasPrefix("[") ? sentence.prefix { $0 != "]" } : sentence.prefix { $0 != " " }
    let rest = sentence.dropFirst(head.count + 1).drop { $0 == " " }
    return !rest.isEmpty && (head.hasPrefix("[") || hasID(head)) ? withoutSpeaker(rest) : sentence
  }

  /// Of `attr: {"term":2}` the field "term: 2"; any field that is no flat object as it is.
  private static func members(of field: Substring) -> [Substring] {
    let object = field.drop { $0 != "{" }
    guard object.hasPrefix("{\""), object.hasSuffix("}"), case let inside = object.dropFirst(2).dropLast(),
      !inside.contains(where: "{[\\".contains)
    else { return [field] }
    return inside.split(separator: ",\"").map { $0.replacing("\":", with: ": ").filter { $0 != "\"" }[...] }
  }

  /// Twelve hexadecimal digits in a row, as at the end of a UUID.
  private static func hasID(_ text: Substring) -> Bool { text.split { !$0.isHexDigit }.contains { $0.count >= 12 } }

  private static func isTelling(_ field: Substring) -> Bool {
    let isEmpty = field.hasSuffix(":") || field.hasSuffix(": ") || field.hasSuffix("{}")
    return !isEmpty && !field.hasPrefix("@") && !field.contains("://") && field.count <= longest.field && !hasID(field)
  }
}
