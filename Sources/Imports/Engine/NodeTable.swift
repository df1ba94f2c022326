/// The nodes of an import and the names by which lines call them.
struct NodeTable {
  static let limit = 512

  private(set) var names: [String] = []
  private var indices: [String: Int] = [:]
  private var aliases: [String: Int] = [:]
  /// Most lines say again what the one before them said of their node.
  private var lastTie = (id: "", node: -1)
  private var displayNames: [String: String] = [:]
  /// What the user calls a node, by the name that it would have otherwise, and that other logs may go on using.
  private var givenNames: [String: String] = [:]
  /// Other ids of the nodes that have them, such as their addresses.
  private var others: [String: String] = [:]
  /// Ids of nodes that take part, whether or not they have a log.
  private(set) var members: Set<String> = []
  /// Ids that no line tied to a node, in the order of first use.
  private(set) var unknown: [String] = []

  /// The node of this name, made on first use; nil beyond the limit.
  mutating func node(_ name: String) -> Int? {
    if let index = indices[name] { return index }
    guard names.count < Self.limit else { return nil }
    indices[name] = names.count
    names.append(name)
    return names.count - 1
  }

  private static let separator: Character = "\u{1F}"

  /// The name of a node for as long as others may have the same one on other hosts.
  static func name(_ name: String, on host: String) -> String { "\(name)\(separator)\(host)" }

  /// Leaves the hosts out of names that are told without them: "cart", but "cart 10.0.0.1" and "cart 10.0.0.2".
  mutating func shortenNames() {
    let short = names.map { String($0.prefix { $0 != Self.separator }) }
    guard short != names else { return }
    let counts = short.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    for (place, name) in names.enumerated() {
      names[place] = counts[short[place]] == 1 ? short[place] : name.replacing("\(Self.separator)", with: " ")
    }
    indices = Dictionary(names.enumerated().map { ($0.element, $0.offset) }) { first, _ in first }
  }

  func existing(_ name: String) -> Int? { indices[name] }

  /// Ties `id` to a node. The first tie of an id stands; the result says whether a later one contradicts it.
  mutating func tie(_ id: String, to node: Int) -> Bool {
    if lastTie.node == node, lastTie.id == id { return true }
    guard aliases[id] ?? node == node else { return false }
    (aliases[id], lastTie) = (node, (id, node))
    return true
  }

  mutating func call(_ id: String, _ name: String) {
    if displayNames[id] == nil { displayNames[id] = name }
  }

  mutating func rename(_ name: String, to given: String) { givenNames[name] = given }

  /// Whether any line gives an id this name.
  func isDisplayName(_ name: String) -> Bool { displayNames.values.contains(name) }

  mutating func addMember(_ id: String) { if members.count < Self.limit { members.insert(id) } }

  /// Whether any line ties an id to a node.
  func hasID(_ node: Int) -> Bool { aliases.values.contains(node) }

  /// Whether any line ties an id to a node that looks like `id`: an address, a number.
  func hasID(_ node: Int, like id: String) -> Bool {
    aliases.contains { $0.value == node && Self.areAlike($0.key, id) }
  }

  /// Whether two ids have the same marks between their letters and digits.
  static func areAlike(_ id: String, _ other: String) -> Bool {
    func marks(_ id: String) -> String { id.filter { !$0.isLetter && !$0.isNumber } }
    return marks(id) == marks(other)
  }

  /// Whether any line ties an id to a node that has the length of `id`, but for a leading zero: it has one of that kind already.
  func hasID(_ node: Int, asLongAs id: String) -> Bool {
    aliases.contains { $0.value == node && abs($0.key.count - id.count) <= 1 }
  }

  /// All that lines call a node, beside its name, in the order of the alphabet.
  func ids(of node: Int) -> [String] {
    let own = [aliases.keys.map(\.self), displayNames.keys.map(\.self), others.keys.map(\.self)].joined()
      .filter { lookUp($0) == node }
    return Set(own + own.compactMap { others[$0] }).subtracting([names[node]]).sorted()
  }

  /// Notes that two ids mean one node.
  mutating func join(_ id: String, _ other: String) { if others[id] == nil { others[id] = other } }

  /// One id for all that are known to mean one node.
  func common(_ id: String) -> String { others[id] ?? id }

  /// The node that `id` means, if any line said so.
  func lookUp(_ id: String) -> Int? {
    aliases[id] ?? node(called: id) ?? displayName(id).flatMap(node(called:)) ?? others[id].flatMap { aliases[$0] }
  }

  private func node(called name: String) -> Int? { indices[name] ?? givenNames[name].flatMap { indices[$0] } }

  /// What people call the node of `id`, if any line said so.
  func displayName(_ id: String) -> String? { displayNames[id] ?? others[id].flatMap { displayNames[$0] } }

  /// The node that `id` means, made when nothing is known of it.
  mutating func resolve(_ id: String) -> Int? {
    if let known = lookUp(id) { return known }
    let name = displayName(id) ?? others[id] ?? id
    if displayNames[id] == nil, !unknown.contains(id), unknown.count < 1_000 { unknown.append(id) }
    guard let index = node(name) else { return nil }
    aliases[id] = index
    return index
  }

  func display(_ id: String) -> String { lookUp(id).map { names[$0] } ?? displayName(id) ?? others[id] ?? id }
}

/// The nodes of the ids that a pass has looked up lately: it asks for a handful of them a million times, and a dictionary hashes each anew.
struct Lookups {
  /// By a quick hash of their ids.
  private var recent = [(id: String, node: Int?)](repeating: ("", nil), count: 64)

  mutating func node(of id: String, in nodes: NodeTable) -> Int? {
    var letters = id
    let place = letters.withUTF8 { Int($0.hash(of: $0.indices) % 64) }
    if let node = recent[place].node, recent[place].id == id { return node }
    recent[place] = (id, nodes.lookUp(id))
    return recent[place].node
  }
}
