import Scenes

/// Who told whom first, from left to right with a column for each round, in a box whose top left corner is the origin.
///
/// A node's line runs on to the last one that it told, and branches just before the column of each of the others. Earlier
/// branches lie further out, each as near as the outlines allow (Reingold and Tilford 1981), so that no lines cross.
struct RoundTree {
  struct Node {
    var parent: Int?
    var round: Int
  }

  /// One disc, or a block of many that one node told in one round and that told nobody.
  struct Group {
    var members: [Int]
    /// The group of their teller.
    var parent: Int?
    var round: Int
    var y = 0.0

    var columns: Int { members.count == 1 ? 1 : 2 + min(members.count / 16, 3) }
    var rows: Int { (members.count + columns - 1) / columns }
  }

  private(set) var groups: [Group]
  /// By round.
  private(set) var columns: [ClosedRange<Double>] = []
  private(set) var height = 0.0
  /// Between the middles of discs in a block.
  private let pitch: Double

  /// What a subtree takes above and below its root: at `2 * round` by discs, just before that by the lines to them.
  private typealias Outline = [Int: ClosedRange<Double>]

  private static let leastInBlock = 6
  /// Of a round in which nobody hears, where room is short.
  private static let emptyColumn = 7.0
  private static let numberedColumn = 19.0
  private static let tallest = 760.0
  private static let usualHeight = 400.0

  /// Nil where it does not fit, or a node tells on in the round in which it hears. Parents stand before their children.
  /// With `squeezes`, rounds in which nobody hears are too narrow for their numbers.
  init?(_ nodes: [Node], size: Double, width: Double, squeezes: Bool) {
    guard nodes.allSatisfy({ node in node.round >= 0 && node.parent.map { nodes[$0].round < node.round } ?? true })
    else { return nil }
    pitch = 2 * size + 4
    groups = Self.groups(of: nodes)
    guard layColumns(width, empty: squeezes ? Self.emptyColumn : Self.numberedColumn) else { return nil }
    layRows()
    guard height <= Self.tallest else { return nil }
  }

  private static func groups(of nodes: [Node]) -> [Group] {
    let tellers = Set(nodes.compactMap(\.parent))
    let leaves = Dictionary(grouping: nodes.indices.filter { !tellers.contains($0) }) { index in
      [nodes[index].parent ?? -1 - index, nodes[index].round]
    }
    var groups: [Group] = []
    var places: [Int: Int] = [:]
    for (index, node) in nodes.enumerated() where places[index] == nil {
      let alike = tellers.contains(index) ? [] : leaves[[node.parent ?? -1 - index, node.round]] ?? []
      let members = alike.count >= leastInBlock ? alike : [index]
      for member in members { places[member] = groups.count }
      groups.append(Group(members: members, parent: node.parent.flatMap { places[$0] }, round: node.round))
    }
    return groups
  }

  /// Returns whether they fit.
  private mutating func layColumns(_ width: Double, empty: Double) -> Bool {
    let last = groups.map(\.round).max() ?? 0
    guard Double(last) * Self.emptyColumn < width else { return false }
    var needs = [Double?](repeating: nil, count: last + 1)
    for group in groups { needs[group.round] = max(needs[group.round] ?? 0, box(of: group).width + 3.5) }
    let widths = needs.map { $0 ?? empty }
    guard widths.reduce(0, +) <= width else { return false }
    // The narrowest grow first, so that all are equal where they can be.
    var (rest, count) = (width, Double(widths.count))
    for need in widths.sorted(by: >) where need > rest / count { (rest, count) = (rest - need, count - 1) }
    for need in widths {
      let start = columns.last?.upperBound ?? 0
      columns.append(start...(start + max(need, rest / max(count, 1))))
    }
    return true
  }

  private mutating func layRows() {
    let children = Dictionary(grouping: groups.indices) { groups[$0].parent }
    var outlines = [Outline](repeating: [:], count: groups.count)
    for index in groups.indices.reversed() {
      let (half, slot) = (box(of: groups[index]).height / 2, 2 * groups[index].round)
      var outline: Outline = [slot - 1: -2...2, slot: -half...half]
      // The latest first, and of those the one that reaches farthest.
      let own = (children[index] ?? []).sorted {
        (groups[$1].round, outlines[$1].count, $0) < (groups[$0].round, outlines[$0].count, $1)
      }
      for child in own {
        let branch = 2 * groups[child].round - 1
        if child == own.first { for line in slot + 1...branch { outline[line] = -3...3 } }
        groups[child].y = child == own.first ? 0 : Self.offset(of: outlines[child], beside: outline)
        Self.join(outlines[child], at: groups[child].y, to: &outline)
      }
      outlines[index] = outline
    }
    var all: Outline = [:]
    for root in children[nil] ?? [] {
      groups[root].y = all.isEmpty ? 0 : Self.offset(of: outlines[root], beside: all)
      Self.join(outlines[root], at: groups[root].y, to: &all)
    }
    for index in groups.indices { groups[index].y += groups[index].parent.map { groups[$0].y } ?? 0 }
    let (top, bottom) = (all.values.map(\.lowerBound).min() ?? 0, all.values.map(\.upperBound).max() ?? 0)
    let stretch = min(max(Self.usualHeight / (bottom - top), 1), 2)
    for index in groups.indices { groups[index].y = (groups[index].y - top) * stretch }
    height = (bottom - top) * stretch
  }

  /// How far a subtree has to move to lie clear of `others`: up or down, whichever is less.
  private static func offset(of outline: Outline, beside others: Outline) -> Double {
    var (up, down) = (0.0, 0.0)
    for (slot, own) in outline {
      guard let other = others[slot] else { continue }
      up = min(up, other.lowerBound - own.upperBound)
      down = max(down, other.upperBound - own.lowerBound)
    }
    return -up < down ? up : down
  }

  private static func join(_ outline: Outline, at offset: Double, to others: inout Outline) {
    for (slot, own) in outline {
      let (top, bottom) = (own.lowerBound + offset, own.upperBound + offset)
      others[slot] = min(top, others[slot]?.lowerBound ?? top)...max(bottom, others[slot]?.upperBound ?? bottom)
    }
  }

  /// The room of a group; that of a block is its frame with a little air.
  func box(of group: Group) -> Rect {
    let column = columns.indices.contains(group.round) ? columns[group.round] : 0...0
    let rim = group.members.count > 1 ? 12.0 : 0
    return Rect(
      center: Point((column.lowerBound + column.upperBound) / 2, group.y), width: Double(group.columns) * pitch + rim,
      height: Double(group.rows) * pitch + rim)
  }

  /// By node: the middle of its disc.
  var points: [Point] {
    groups.flatMap { group in
      group.members.enumerated().map { place, node in
        let cell = Point(Double(place % group.columns), Double(place / group.columns))
        let middle = Point(Double(group.columns - 1), Double(group.rows - 1)) * 0.5
        return (node: node, point: box(of: group).center + (cell - middle) * pitch)
      }
    }.sorted { $0.node < $1.node }.map(\.point)
  }

  /// Round the discs of a block.
  func frame(of group: Group) -> Rect? { group.members.count > 1 ? box(of: group).inset(by: 3) : nil }

  /// The line from its teller to a group, with round corners.
  func edge(to group: Group, movedBy offset: Point) -> Path? {
    guard let parent = group.parent else { return nil }
    let start = box(of: groups[parent]).center + offset
    let end = Point(frame(of: group)?.minX ?? box(of: group).center.x, group.y) + offset
    if abs(end.y - start.y) < 0.5 { return .line(start, end) }
    let x = columns[group.round].lowerBound + offset.x
    let radius = min(6, abs(end.y - start.y) / 2, end.x - x)
    let (along, aside) = (Point(radius, 0), Point(0, end.y > start.y ? radius : -radius))
    let (first, second) = (Point(x, start.y), Point(x, end.y))
    return Path([
      .move(start), .line(first - along), .curve(first - along * 0.45, first + aside * 0.45, to: first + aside),
      .line(second - aside), .curve(second - aside * 0.45, second + along * 0.45, to: second + along), .line(end),
    ])
  }
}
