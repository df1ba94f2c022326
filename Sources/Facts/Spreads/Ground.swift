package import Timelines

/// The network of neighbours over which an item spread, where not everybody may tell everybody.
///
/// Its shape is what the settings `edges`, `topology` and `links` of the header say, and is believed only if every message keeps to it.
package struct Ground: Hashable, Sendable {
  package enum Shape: Hashable, Sendable {
    /// Filled row by row, as square as can be.
    case grid(columns: Int)
    case ring
    /// A ring of which some links lead anywhere.
    case smallWorld
    /// Every node has as many neighbours as any other, drawn by chance.
    case regular
    /// Link by link.
    case given
  }

  /// Two neighbours, the first in node order first.
  package struct Link: Hashable, Comparable, Sendable {
    package let first: Int
    package let second: Int

    package init(_ one: Int, _ other: Int) { (first, second) = (min(one, other), max(one, other)) }

    package static func < (left: Link, right: Link) -> Bool { (left.first, left.second) < (right.first, right.second) }
  }

  package let shape: Shape
  package let sources: [NodeID]
  /// In order; none in a network too large to be drawn.
  package private(set) var links: [Link] = []
  /// Whether those are all that there are. Where the header does not tell them, a run shows only the ones that carried a message.
  package private(set) var hasAllLinks = false
  /// By node, the fewest links from a source; nil where none leads. Empty without ``links``.
  package private(set) var distances: [Int?] = []
  /// Whether the run goes in rounds, begins with its sources, and nobody hears in fewer rounds than it is links away.
  package private(set) var takesARoundALink = false

  /// Whether a cut or an outage is in force at some time while the item spreads, so that its ways may be longer than the ``distances``.
  package let isHindered: Bool

  /// Of a small world with ``links``: those that lead past the nearest neighbours on its ring.
  package private(set) var shortcuts: Set<Link> = []
  /// How many nodes first heard over one of them; nil in other networks.
  package private(set) var jumps: Int?

  /// Of more nodes only the shape is told.
  private static let mostNodes = 2_000

  /// Nil in a complete network, and where the header tells none. O(messages).
  package init?(of spread: Spread, _ facts: RunFacts) {
    let count = facts.nodes.count
    guard count > 2, let shape = Self.shape(facts) else { return nil }
    self.shape = shape
    sources = spread.sources
    isHindered = facts.faults.contains { $0.from <= spread.stretch.to && spread.stretch.from < $0.to }
    guard count <= Self.mostNodes else { return }
    var used: Set<Link> = []
    for message in facts.timeline.messages where message.source != message.target {
      let link = Link(Int(message.source.index), Int(message.target.index))
      if link.second < count { used.insert(link) }
    }
    let told = Self.links(of: shape, facts)
    let all = told ?? used
    hasAllLinks = told?.isEmpty == false
    guard used.isSubset(of: all) else { return nil }
    links = all.sorted()
    distances = Self.distances(from: sources, over: neighbours(among: count))
    takesARoundALink = zip(spread.nodes, spread.hearings).allSatisfy { node, time in
      guard let round = spread.round(of: time), let distance = distances[Int(node.index)] else { return false }
      return distance == 0 ? round == 0 : round >= distance
    }
    guard shape == .smallWorld, let degree = facts.header.setting("degree").flatMap({ Int($0) }) else { return }
    shortcuts = all.filter { min($0.second - $0.first, count - $0.second + $0.first) > max(degree / 2, 1) }
    let tellings = spread.tellings.compactMap { $0.map(facts.timeline.message) }
    jumps = tellings.count { shortcuts.contains(Link(Int($0.source.index), Int($0.target.index))) }
  }

  /// The most links between a node and the nearest source; nil where some node has no way there.
  package var farthest: Int? { distances.contains(nil) ? nil : distances.compactMap { $0 }.max() }

  /// By node, its neighbours in order.
  package func neighbours(among count: Int) -> [[Int]] {
    links.reduce(into: Array(repeating: [], count: count)) { neighbours, link in
      neighbours[link.first].append(link.second)
      neighbours[link.second].append(link.first)
    }
  }

  private static func shape(_ facts: RunFacts) -> Shape? {
    if facts.header.setting("edges")?.isEmpty == false { return .given }
    switch facts.header.setting("topology") {
    case "grid": return .grid(columns: Int(Double(facts.nodes.count).squareRoot().rounded(.up)))
    case "ring": return .ring
    case "small-world": return .smallWorld
    case "random-regular": return .regular
    default: return nil
    }
  }

  /// Nil where they were drawn by chance, and are not on record.
  private static func links(of shape: Shape, _ facts: RunFacts) -> Set<Link>? {
    let nodes = facts.nodes.indices
    switch shape {
    case .smallWorld, .regular: return links(in: "links", facts) { Int($0).flatMap { nodes.contains($0) ? $0 : nil } }
    case .ring: return Set(nodes.map { Link($0, ($0 + 1) % nodes.count) })
    case .grid(let columns):
      let across = nodes.filter { $0 % columns > 0 }.map { Link($0 - 1, $0) }
      return Set(across + nodes.dropFirst(columns).map { Link($0 - columns, $0) })
    case .given:
      // The header has the names whole.
      let (prefix, suffix) = (facts.sharedName?.prefix ?? "", facts.sharedName?.suffix ?? "")
      let places = Dictionary(nodes.map { (prefix + facts.nodes[$0] + suffix, $0) }) { first, _ in first }
      return links(in: "edges", facts) { places[String($0)] }
    }
  }

  private static func links(in setting: String, _ facts: RunFacts, place: (Substring) -> Int?) -> Set<Link>? {
    let pairs = facts.header.setting(setting)?.split(separator: ",").map { $0.split(separator: "--").compactMap(place) }
    return pairs.map { Set($0.filter { $0.count == 2 && $0[0] != $0[1] }.map { Link($0[0], $0[1]) }) }
  }

  private static func distances(from sources: [NodeID], over neighbours: [[Int]]) -> [Int?] {
    var distances = [Int?](repeating: nil, count: neighbours.count)
    var front = sources.map { Int($0.index) }
    var distance = 0
    while !front.isEmpty {
      for node in front { distances[node] = distance }
      front = Set(front.flatMap { neighbours[$0] }).filter { distances[$0] == nil }.sorted()
      distance += 1
    }
    return distances
  }
}

extension Ground: Fact {
  package var claim: Claim {
    let (word, columns): (String, Int?) =
      switch shape {
      case .grid(let columns): ("grid", columns)
      case .ring: ("ring", nil)
      case .smallWorld: ("small-world", nil)
      case .regular: ("random-regular", nil)
      case .given: ("edges", nil)
      }
    return Claim(
      "spreads over",
      [
        .init("shape", .word(word)), .init("columns", .number(columns)), .init("sources", .nodes(sources)),
        .init("links", .number(hasAllLinks ? links.count : nil)),
        .init("farthest", .number(hasAllLinks ? farthest : nil)), .init("jumps", .number(jumps)),
      ])
  }
}
