import StrictYAML
import Timelines

/// What other tools put round the lines of a log. All mappings share it.
struct Dressings: Sendable {
  /// A JSON object that carries a line.
  struct Envelope: Sendable {
    var line: FieldPath
    /// The fields that may name its node, the best first.
    var nodes: [FieldPath]
  }

  let prefixes: [Pattern]
  let envelopes: [Envelope]
  /// Documents whose lines lie deep inside.
  let nested: [NestedObjects]

  /// Those in `dressings.yaml`.
  static let standard: Dressings = {
    do { return try Dressings(yaml: EmbeddedFiles.text(of: "Dressings/dressings.yaml")) } catch {
      preconditionFailure("dressings.yaml is malformed: \(error)")
    }
  }()

  private init(yaml: String) throws(ImportError) {
    let reader = MappingReader(file: "dressings.yaml")
    let top = try YAMLMap(try reader.compose(yaml), file: reader.file, expected: "a table with prefixes and envelopes")
    var prefixes: [Pattern] = []
    for (text, node) in try top.texts("prefixes") { prefixes.append(try top.pattern(text, at: node)) }
    var envelopes: [Envelope] = []
    for node in try top.list("envelopes") {
      let map = try YAMLMap(node, file: reader.file, expected: "a table with line and node")
      envelopes.append(
        Envelope(line: FieldPath(try map.required("line")), nodes: try map.texts("node").map { FieldPath($0.text) }))
    }
    var nested: [NestedObjects] = []
    for node in try top.list("nested") {
      let map = try YAMLMap(node, file: reader.file, expected: "a table with path")
      let path = try map.required("path").split(separator: ".").map { String($0.replacing("[]", with: "")) }
      let table = try map.string("entry").map { $0.split(separator: ":").map { Template.trimmed($0) } } ?? []
      nested.append(NestedObjects(path: path, entries: table.count == 2 ? [table[0]: table[1]] : [:]))
    }
    (self.prefixes, self.envelopes, self.nested) = (prefixes, envelopes, nested)
  }

  /// The columns in which an exported table has its lines.
  var columns: Set<String> { Set(envelopes.map(\.line.name)) }
}

/// A line as it was before some tool dressed it.
struct Undressed {
  var line: Slice
  /// What the tool calls the node.
  var node: Slice?
}

extension Dressings {
  /// The ways in which `bytes[range]` can carry another line.
  func undress(_ bytes: [UInt8], _ range: Range<Int>, _ matcher: inout PatternMatcher) -> [Undressed] {
    if bytes[range].first(where: { $0 != 0x20 && $0 != 9 }) == UInt8(ascii: "{") {
      return undressObject(bytes, range)
    }
    return prefixes.compactMap { prefix in
      guard matcher.matches(prefix, bytes, range), let whole = matcher.range(0), whole.lowerBound == range.lowerBound,
        !whole.isEmpty
      else { return nil }
      let node = prefix.group(named: "node").flatMap { matcher.range($0) }
      return Undressed(
        line: Slice(bytes, whole.upperBound..<range.upperBound), node: node.map { Slice(bytes, $0) })
    }
  }

  private func undressObject(_ bytes: [UInt8], _ range: Range<Int>) -> [Undressed] {
    var object = JSONObject()
    guard object.scan(bytes, range) else { return [] }
    func field(_ path: FieldPath) -> Slice? {
      object.value(at: path, in: bytes).flatMap { JSONObject.decode(bytes, $0) }
    }
    return envelopes.compactMap { envelope in
      guard var line = field(envelope.line) else { return nil }
      while let last = line.range.last, [0x0A, 0x0D, 0x20].contains(line.bytes[last]) {
        line.range = line.range.lowerBound..<last
      }
      return line.range.isEmpty
        ? nil : Undressed(line: line, node: envelope.nodes.lazy.compactMap(field).first)
    }
  }
}
