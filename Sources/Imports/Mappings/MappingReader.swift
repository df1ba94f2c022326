import Dialects
import StrictYAML
import Timelines

/// Reads a mapping file.
struct MappingReader {
  let file: String
  /// The fields that lines can have, when the framings limit them.
  private(set) var fieldNames: Set<String>?
  /// The words that a role can be; nil when the mapping's dialect builds on one that is not known here.
  private(set) var roles: [String]? = Role.known.map(\.word)

  /// The mapping in `text`; `file` is the name that errors give.
  static func read(_ text: String, file: String) throws(ImportError) -> Mapping {
    var reader = MappingReader(file: file)
    return try reader.read(text)
  }

  init(file: String) { self.file = file }

  private mutating func read(_ text: String) throws(ImportError) -> Mapping {
    let root = try compose(text)
    let top = try YAMLMap(root, file: file, expected: "a table with framings and rules")
    try top.allow([
      "name", "title", "system", "dialect", "framings", "prefixes", "continuation", "messages", "self-messages",
      "unknown-peer", "identities", "rules", "remark", "group",
    ])
    let name = try top.required("name")
    var mapping = Mapping(name: name, title: try top.string("title") ?? name, system: try top.string("system") ?? "")
    if let dialect = top["dialect"] {
      let source = try self.dialect(dialect)
      mapping.dialect = Header.Dialect.tree(of: JSONText.of(dialect))
      let own = dialect.table?.first { $0.key.text == "roles" }?.value.table?.compactMap(\.key.text) ?? []
      roles = source.base == Dialect.plain.name ? (roles ?? []) + own.filter { roles?.contains($0) == false } : nil
    }
    mapping.remark = try top.string("remark")
    if let text = try top.string("group"), let node = top["group"] {
      mapping.group = try top.pattern(text, at: node)
      guard mapping.group?.group(named: "group") != nil else {
        throw YAMLMap.error(file, node, found: "a pattern without the group group", expected: "(?<group>…)")
      }
    }
    if let node = top["framings"], let name = node.text {
      guard ImporterCatalog.names.contains(name) else {
        throw YAMLMap.error(
          file, node, found: "the framings of \(name)",
          expected: "a list, or one of \(ImporterCatalog.names.joined(separator: ", "))")
      }
      mapping.framings = try ImporterCatalog.mapping(named: name).framings
    } else {
      for node in try top.list("framings") { mapping.framings.append(try framing(node)) }
    }
    fieldNames = Self.fieldNames(of: mapping.framings)
    for (text, node) in try top.texts("prefixes") { mapping.prefixes.append(try top.pattern(text, at: node)) }
    for (text, node) in try top.texts("continuation") { mapping.continuations.append(try top.pattern(text, at: node)) }
    mapping.messages = try messages(top)
    mapping.unknownPeers = Set(try top.texts("unknown-peer").map(\.text))
    mapping.keepsSelfMessages = try top.flag("self-messages")
    for node in try top.list("identities") { mapping.identities.append(try identity(node)) }
    for node in try top.list("rules") { mapping.rules.append(try rule(node)) }
    let names = Set(mapping.rules.map(\.name))
    for rule in mapping.rules {
      guard let name = rule.companions.first(where: { !names.contains($0) }) else { continue }
      throw .badMapping(
        file: file, line: rule.line, column: 1, found: "never-without \(name.shortened())",
        expected: "the name of a rule")
    }
    guard !mapping.framings.isEmpty else { throw top.error("no framings", expected: "at least one framing") }
    guard !mapping.rules.isEmpty else { throw top.error("no rules", expected: "at least one rule") }
    return mapping
  }

  /// The dialect in a mapping; what it says is looked at when its base is known.
  private func dialect(_ node: Node) throws(ImportError) -> DialectSource {
    do throws(DialectError) { return try DialectSource(node, file: file) } catch { throw ImportError(error) }
  }

  /// Refuses a dialect that says something wrong, lists what the `catalogs` lack, or builds on one that is not `known`.
  static func checkDialect(
    in text: String, file: String, against known: @autoclosure () -> DialectLibrary, catalogs: DialectCatalogs
  ) throws(ImportError) {
    guard let source = try dialect(in: text, file: file) else { return }
    do throws(DialectError) { _ = try known().dialect(from: source, catalogs: catalogs) } catch {
      throw ImportError(error)
    }
  }

  /// The dialect of the mapping in `text`; nil when it has none.
  static func dialect(in text: String, file: String) throws(ImportError) -> DialectSource? {
    let reader = MappingReader(file: file)
    let top = try YAMLMap(try reader.compose(text), file: file, expected: "a table with framings and rules")
    return try top["dialect"].map { node throws(ImportError) in try reader.dialect(node) }
  }

  private static func fieldNames(of framings: [Framing]) -> Set<String>? {
    var names: Set<String> = ["last.term", "node.name"]
    for framing in framings {
      guard case .regex(let pattern, _, _, _) = framing.form, !framing.pairs else { return nil }
      let groups = pattern.groupNames.compactMap { $0 }
      // An object among them can have any field.
      if groups.contains("fields") { return nil }
      names.formUnion(groups)
    }
    return names
  }

  func compose(_ text: String) throws(ImportError) -> Node {
    try YAMLMap.root(of: text, file: file, expected: "a table with framings and rules")
  }

  private func framing(_ node: Node) throws(ImportError) -> Framing {
    let map = try YAMLMap(node, file: file, expected: "a framing: a table with name and json or regex")
    try map.allow(["name", "json", "regex", "time", "zone", "resolution", "requires", "pairs"])
    var framing = Framing(name: try map.required("name"), form: try form(map))
    switch framing.form {
    case .json:
      if let node = map["json"] {
        let fields = try YAMLMap(node, file: file, expected: "the fields {time: …, message: …}")
        framing.clock = try fields.string("clock").map { FieldPath($0) }
        framing.group = try fields.string("group").map { FieldPath($0) }
      }
    case .regex(let pattern, _, _, _):
      if pattern.group(named: "clock") != nil { framing.clock = FieldPath("clock") }
      if pattern.group(named: "group") != nil { framing.group = FieldPath("group") }
      framing.lineCount = pattern.lineCount
    }
    if let time = try map.string("time") {
      framing.pattern = TimePattern(time)
      guard let format = framing.pattern == nil ? TimeReader.Format(rawValue: time) : .date else {
        throw map.error(
          "the time format \"\(time)\"",
          expected: "one of " + TimeReader.Format.allCases.map(\.rawValue).joined(separator: ", ")
            + ", or a pattern of \(TimePattern.directives)")
      }
      framing.time = format
    }
    if let zone = try map.string("zone") {
      guard let offset = TimeReader.zone(zone) else {
        throw map.error("the zone \"\(zone)\"", expected: "UTC or an offset such as +02:00")
      }
      framing.zone = offset
    }
    if let resolution = try map.string("resolution") {
      guard let length = DurationReader.read(resolution), length > 0 else {
        throw map.error("the resolution \"\(resolution)\"", expected: "a length of time such as 1s or 1ms")
      }
      framing.resolution = length
    }
    framing.required = try map.texts("requires").map { FieldPath($0.text) }
    framing.pairs = try map.flag("pairs")
    return framing
  }

  private func form(_ map: YAMLMap) throws(ImportError) -> Framing.Form {
    if let json = map["json"] {
      guard map["regex"] == nil else { throw map.error("both json and regex", expected: "one of them") }
      let fields = try YAMLMap(json, file: file, expected: "the fields {time: …, message: …}")
      try fields.allow(["time", "message", "node", "clock", "group"])
      return .json(
        time: try fields.string("time").map { FieldPath($0) }, message: FieldPath(try fields.required("message")),
        node: try fields.string("node").map { FieldPath($0) })
    }
    guard let regex = map["regex"], let text = try map.string("regex") else {
      throw map.error("neither json nor regex", expected: "one of them")
    }
    let pattern = try map.pattern(text, at: regex)
    guard let message = pattern.group(named: "message") else {
      throw YAMLMap.error(
        file, regex, found: "a pattern without the group message",
        expected: "(?<message>…) and, but for logs without times, (?<time>…)")
    }
    return .regex(pattern, time: pattern.group(named: "time"), message: message, node: pattern.group(named: "node"))
  }

  private func messages(_ top: YAMLMap) throws(ImportError) -> [String: MessageKind] {
    guard let node = top["messages"] else { return [:] }
    let map = try YAMLMap(node, file: file, expected: "a table from message types to classes")
    var result: [String: MessageKind] = [:]
    for (key, value) in map.rows {
      guard let type = key.text, let word = value.text, let kind = MessageKind(rawValue: word) else {
        throw YAMLMap.error(
          file, value, found: YAMLMap.describe(value),
          expected: "one of " + MessageKind.allCases.map(\.rawValue).joined(separator: ", "))
      }
      result[type] = kind
    }
    return result
  }
}

extension ImportError {
  fileprivate init(_ error: DialectError) {
    switch error {
    case .badFile(let file, let line, let column, let found, let expected):
      self = .badMapping(file: file, line: line, column: column, found: found, expected: expected)
    }
  }
}
