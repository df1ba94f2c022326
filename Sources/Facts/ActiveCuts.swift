import Timelines

/// The cuts in force at one point of the pass. Those with the same sides are kept as one, so that thousands at once cost no more than
/// the ways in which they part the nodes.
struct ActiveCuts {
  private struct Shape: Hashable {
    /// The side of each node; −1 for a node in no side, which reaches everyone.
    var sides: [Int32]
    var oneWay: Bool
  }

  /// By shape, the indices of its cuts in the order in which they began. The last one is in force; others may be over.
  private var active: [Shape: [Int]] = [:]
  /// By the index of each cut in force.
  private var shapes: [Int: Shape] = [:]
  /// How many shapes keep each pair of nodes apart, so that they are not gone through for each pair. Empty before the first cut, and
  /// with so many nodes that the pairs would fill the memory.
  private var between: [Int32] = []
  private var nodes = 0
  private static let mostNodesWithPairs = 3_000

  var isEmpty: Bool { shapes.isEmpty }

  mutating func absorb(_ event: Event, in timeline: Timeline) {
    guard event.kind == .partition else { return end(event.partition) }
    let partition = timeline.partitions[event.partition]
    begin(event.partition, sides: partition.sides, oneWay: partition.oneWay, nodes: timeline.nodes.count)
  }

  /// O(nodes), and O(nodes²) for a shape that is not in force.
  mutating func begin(_ index: Int, sides: [[NodeID]], oneWay: Bool, nodes: Int) {
    var shape = Shape(sides: [Int32](repeating: -1, count: nodes), oneWay: oneWay)
    for (side, members) in sides.enumerated() {
      for member in members where shape.sides[Int(member.index)] < 0 { shape.sides[Int(member.index)] = Int32(side) }
    }
    self.nodes = nodes
    if between.isEmpty, nodes <= Self.mostNodesWithPairs { between = [Int32](repeating: 0, count: nodes * nodes) }
    if active[shape] == nil { count(shape, by: 1) }
    active[shape, default: []].append(index)
    shapes[index] = shape
  }

  /// A cut that is not in force stays so.
  mutating func end(_ index: Int) {
    guard let shape = shapes.removeValue(forKey: index), var cuts = active.removeValue(forKey: shape) else { return }
    while let last = cuts.last, shapes[last] == nil { cuts.removeLast() }
    if cuts.isEmpty { count(shape, by: -1) } else { active[shape] = cuts }
  }

  private mutating func count(_ shape: Shape, by step: Int32) {
    guard !between.isEmpty else { return }
    let members = shape.sides.indices.filter { shape.sides[$0] >= 0 }
    for one in members {
      for other in members where Self.separates(shape, one, other) { between[one * nodes + other] += step }
    }
  }

  /// Whether two nodes can exchange messages in both directions.
  func connects(_ one: NodeID, _ other: NodeID) -> Bool {
    if isEmpty { return true }
    if !between.isEmpty { return between[Int(one.index) * nodes + Int(other.index)] == 0 }
    return !active.keys.contains { Self.separates($0, Int(one.index), Int(other.index)) }
  }

  /// The index of the newest cut in force that stops a message.
  func stopping(_ source: NodeID, _ target: NodeID) -> Int? {
    active.lazy.compactMap { Self.stops($0.key, Int(source.index), Int(target.index)) ? $0.value.last : nil }.max()
  }

  private static func separates(_ shape: Shape, _ one: Int, _ other: Int) -> Bool {
    stops(shape, one, other) || stops(shape, other, one)
  }

  private static func stops(_ shape: Shape, _ source: Int, _ target: Int) -> Bool {
    let (from, to) = (shape.sides[source], shape.sides[target])
    return from >= 0 && to >= 0 && from != to && (!shape.oneWay || from == 0)
  }
}
