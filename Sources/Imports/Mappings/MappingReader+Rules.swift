import StrictYAML
import Timelines

extension MappingReader {
  private static let selectorKeys = ["in", "text", "match", "when", "less"]

  func identity(_ node: Node) throws(ImportError) -> Identity {
    let map = try YAMLMap(node, file: file, expected: "an identity: a table with a sentence and an id")
    try map.allow(Self.selectorKeys + ["id", "node", "name", "also", "scan", "member"])
    func template(_ key: String) throws(ImportError) -> Template? {
      try map.string(key).map { text throws(ImportError) in try map.template(text, at: node) }
    }
    let identity = Identity(
      selector: try selector(map), id: try map.template(try map.required("id"), at: node), node: try template("node"),
      name: try template("name"), also: try template("also"), scan: try map.flag("scan"),
      isMember: try map.flag("member"))
    try check(identity.id, identity.selector, at: node)
    if identity.scan, identity.selector.pattern == nil {
      throw map.error("scan without match", expected: "a pattern to scan for")
    }
    return identity
  }

  func rule(_ node: Node) throws(ImportError) -> Rule {
    let map = try YAMLMap(node, file: file, expected: "a rule: a table with a sentence and emit")
    try map.allow(Self.selectorKeys + ["name", "node", "host", "never-without", "emit"])
    let selector = try selector(map)
    guard let emit = map["emit"] else { throw map.error("no emit", expected: "the key emit, perhaps an empty list") }
    let items = emit.list ?? [emit]
    var emits: [Emit] = []
    for item in items { emits.append(try self.emit(item, selector)) }
    try checkBecause(emits, items)
    let owner = try map.string("node").map { text throws(ImportError) in try map.template(text, at: node) }
    if let owner { try check(owner, selector, at: node) }
    let names = [try map.string("name"), try map.string("match")]
    let name = names.compactMap { $0 }.first ?? "line \(node.line)"
    let host = try map.string("host").map { text throws(ImportError) in try map.template(text, at: node) }
    return Rule(
      name: name, node: owner, host: host, selector: selector, emits: emits, line: node.line,
      companions: try map.texts("never-without").map(\.text))
  }

  private func selector(_ map: YAMLMap) throws(ImportError) -> Selector {
    let field = try map.string("in").map { FieldPath($0) }
    let texts = try map.texts("text").map { Array($0.text.utf8) }
    var pattern: Pattern?
    if let text = try map.string("match"), let node = map["match"] { pattern = try map.pattern(text, at: node) }
    var conditions: [Condition] = []
    if let when = map["when"] { conditions = try self.conditions(when) }
    var order: Selector.Order?
    if let less = map["less"] {
      guard let sides = less.list, sides.count == 2 else {
        throw YAMLMap.error(file, less, found: YAMLMap.describe(less), expected: "two lists: [[a, b], [c, d]]")
      }
      order = (try templates(sides[0], map), try templates(sides[1], map))
    }
    guard !texts.isEmpty || pattern != nil || !conditions.isEmpty else {
      throw map.error("no sentence", expected: "text, match or when")
    }
    return Selector(field: field, text: texts, pattern: pattern, conditions: conditions, less: order)
  }

  private func templates(_ node: Node, _ map: YAMLMap) throws(ImportError) -> [Template] {
    let items = node.list ?? [node]
    var result: [Template] = []
    for item in items {
      guard let text = item.text else {
        throw YAMLMap.error(file, item, found: YAMLMap.describe(item), expected: "a value such as '{term}'")
      }
      result.append(try map.template(text, at: item))
    }
    return result
  }

  private func conditions(_ node: Node) throws(ImportError) -> [Condition] {
    let map = try YAMLMap(node, file: file, expected: "a table from fields to the values they may have")
    var result: [Condition] = []
    for (key, _) in map.rows {
      guard let field = key.text else { continue }
      var condition = Condition(field: FieldPath(field), allowed: [])
      for (text, node) in try map.texts(field) {
        if text.hasPrefix("{"), text.hasSuffix("}") {
          condition.same.append(try map.template(text, at: node))
        } else {
          condition.allowed.append(Array(text.utf8))
        }
      }
      result.append(condition)
    }
    return result
  }

  private func emit(_ node: Node, _ selector: Selector) throws(ImportError) -> Emit {
    let kinds = EmitKind.allCases.map(\.rawValue)
    if let word = node.text, let kind = EmitKind(rawValue: word) {
      guard kind.attributes.required.isEmpty, kind.fields.required.isEmpty, kind != .reason else {
        throw YAMLMap.error(file, node, found: "\(word) without attributes", expected: attributes(kind))
      }
      return Emit(kind: kind)
    }
    let map = try YAMLMap(node, file: file, expected: "an event such as {role: {role: leader, term: '{term}'}}")
    try map.allow(kinds + ["when"])
    guard let (key, value) = map.rows.first(where: { $0.key.text != "when" }), let word = key.text,
      let kind = EmitKind(rawValue: word), map.rows.count == (map["when"] == nil ? 1 : 2)
    else { throw map.error("an event without one kind", expected: "one of " + kinds.joined(separator: ", ")) }
    let conditions = try map["when"].map { when throws(ImportError) in try self.conditions(when) } ?? []
    let fields = try YAMLMap(value, file: file, expected: "the attributes of \(word): " + attributes(kind))
    return try emit(kind, fields, selector, when: conditions)
  }

  private func emit(
    _ kind: EmitKind, _ map: YAMLMap, _ selector: Selector, when conditions: [Condition]
  ) throws(ImportError) -> Emit {
    if kind.hasFieldsAsAttributes {
      return Emit(kind: kind, says: try sayings(map, kind, selector), conditions: conditions)
    }
    var (values, said): (SmallTable<Attribute, Template>, [FieldSaying]) = ([:], [])
    let (required, optional) = kind.attributes
    try map.allow((required + optional).map(\.rawValue) + (kind.fields.all.isEmpty ? [] : ["says"]))
    for attribute in required + optional {
      guard let text = try map.string(attribute.rawValue), let place = map[attribute.rawValue] else { continue }
      let template = try map.template(text, at: place)
      try check(template, selector, at: place)
      try check(template.constant, of: attribute, at: place)
      values[attribute] = template
    }
    if let says = map["says"] {
      let table = try YAMLMap(
        says, file: file, expected: "a table from fields of the timeline to their values: {code: timeout}")
      said = try sayings(table, kind, selector)
    }
    if let missing = required.first(where: { values[$0] == nil }) {
      throw map.error("\(kind.rawValue) without \(missing.rawValue)", expected: attributes(kind))
    }
    if kind == .reason, values[.text] == nil, said.isEmpty {
      throw map.error("reason without text and says", expected: "one of them, or both")
    }
    return Emit(kind: kind, values: values, says: said, conditions: conditions)
  }

  func attributes(_ kind: EmitKind) -> String {
    if kind.hasFieldsAsAttributes {
      return (kind.fields.required.map(\.word) + kind.fields.optional.map { $0.word + "?" }).joined(separator: ", ")
    }
    let (required, optional) = kind.attributes
    let says = kind.fields.all.isEmpty ? [] : ["says?"]
    return (required.map(\.rawValue) + optional.map { $0.rawValue + "?" } + says).joined(separator: ", ")
  }

  /// Refuses constants that an attribute can never mean.
  private func check(_ constant: String?, of attribute: Attribute, at node: Node) throws(ImportError) {
    guard let constant else { return }
    let words: [String]
    switch attribute {
    case .role:
      guard let roles else { return }
      words = roles
    case .cause: words = DropCause.allCases.map(\.word)
    case .clean, .stale: words = ["true", "false"]
    default: return
    }
    guard !words.contains(constant) else { return }
    let hint = nearestWord(to: constant, among: words).map { " (did you mean \($0)?)" } ?? ""
    throw YAMLMap.error(
      file, node, found: "the \(attribute.rawValue) \"\(constant)\"\(hint)",
      expected: "one of " + words.joined(separator: ", ")
        + (attribute == .role ? ", or a role of the mapping's dialect" : ""))
  }

  /// Refuses holes that no line can fill. JSON lines and `key=value` pairs can have any field, so only mappings of plain
  /// text framings are checked: there a value comes from a group of the rule or of a framing.
  func check(_ template: Template, _ selector: Selector, at node: Node) throws(ImportError) {
    guard let fields = fieldNames else { return }
    let groups = selector.pattern?.groupNames.compactMap { $0 } ?? []
    for hole in template.holes {
      let missing = ([hole.path] + hole.alternatives).first { path in
        !groups.contains(path.name) && !fields.contains(path.name) && !path.name.hasPrefix("setting.")
      }
      guard let path = missing else { continue }
      throw YAMLMap.error(
        file, node, found: "{\(path.name)}, which is a group neither of the rule's pattern nor of a framing",
        expected: "one of " + (groups + fields.sorted()).joined(separator: ", "))
    }
  }
}
