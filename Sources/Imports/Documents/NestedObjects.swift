import Timelines

/// Documents that hold what a log would tell line by line deep inside: spans in their scopes, in their resources.
///
/// Every element becomes a line with its own fields and those of the objects round it.
struct NestedObjects: Sendable {
  /// The way to the elements: `resourceSpans[].scopeSpans[].spans[]`.
  var path: [String]
  /// Fields of the elements that name an entry of a table round them, by the name of the table: the entry takes their place.
  var entries: [String: String]

  /// The lines of `bytes`, whose lines are JSON objects; nil when none has such elements.
  func read(_ bytes: [UInt8]) -> DocumentLines? {
    let first = Array("\"\(path[0])\"".utf8)
    guard bytes.prefix(400).firstRange(of: first) != nil else { return nil }
    var lines = DocumentLines()
    for (place, range) in lineRanges(of: bytes).enumerated() where !range.isEmpty {
      var scanner = JSONScanner(Array(bytes[range]))
      guard let root = try? scanner.value(), case .object(let members) = root.content else { continue }
      add(members, path[...], [], at: place + 1, to: &lines)
    }
    return lines.numbers.isEmpty ? nil : lines
  }

  private func add(
    _ members: [JSONValue.Member], _ path: ArraySlice<String>, _ outer: [JSONValue.Member], at number: Int,
    to lines: inout DocumentLines
  ) {
    guard let name = path.first else {
      var fields = members.map { member -> (key: String, value: DocumentValue) in
        let entry = entries[member.key].flatMap { table in outer.last { $0.key == table } }
        let key = try? member.value.string()
        return (member.key, DocumentValue(key.flatMap { entry?.value[$0] } ?? member.value))
      }
      for member in outer.reversed() where !fields.contains(where: { $0.key == member.key }) {
        if !entries.values.contains(member.key) { fields.append((member.key, DocumentValue(member.value))) }
      }
      lines.add(fields, at: number)
      return
    }
    guard let inner = members.first(where: { $0.key == name })?.value else { return }
    let elements = (try? inner.array()) ?? [inner]
    let outer = outer + members.filter { $0.key != name }
    for element in elements {
      if case .object(let members) = element.content { add(members, path.dropFirst(), outer, at: number, to: &lines) }
    }
  }
}
