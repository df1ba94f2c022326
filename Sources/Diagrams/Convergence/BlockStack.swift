import Facts
import Timelines

/// From top to bottom in the block of a key: the rows of its copies and stand-ins, and the bands of the cuts between them.
struct BlockStack {
  let top: Double
  private(set) var bottom: Double
  private(set) var bands: [(cut: Cut, across: ClosedRange<Double>)] = []
  private var rows: [NodeID: ClosedRange<Double>] = [:]

  private static let bandHeight = 15.0

  /// - Parameter size: of the row of a node, and of the gap above it.
  init(_ nodes: [NodeID], partedBy cuts: [Cut], from top: Double, size: (NodeID) -> (gap: Double, height: Double)) {
    (self.top, bottom) = (top, top)
    for (place, node) in nodes.enumerated() {
      addBands(of: cuts.filter { place > 0 && $0.parts(nodes, after: place - 1) })
      let (gap, height) = size(node)
      rows[node] = (bottom + gap)...(bottom + gap + height)
      bottom += gap + height
    }
  }

  /// Side by side, below all that there is.
  mutating func addBands(of cuts: [Cut]) {
    if cuts.isEmpty { return }
    let across = (bottom + 5)...(bottom + 5 + Self.bandHeight)
    bands += cuts.map { ($0, across) }
    bottom = across.upperBound + 2
  }

  subscript(node: NodeID) -> ClosedRange<Double> { rows[node] ?? top...top }

  func has(_ node: NodeID) -> Bool { rows[node] != nil }

  func middle(of node: NodeID) -> Double { (self[node].lowerBound + self[node].upperBound) / 2 }
}

/// A pointer or an arrow through the rows of a block, which words keep off.
struct Upright {
  let x: Double
  let across: ClosedRange<Double>

  init(x: Double, from: Double, to: Double) { (self.x, across) = (x, min(from, to)...max(from, to)) }
}

extension [Upright] {
  /// What they take of a line of words with its middle at `y`.
  func places(at y: Double) -> [ClosedRange<Double>] {
    filter { $0.across.overlaps((y - 6)...(y + 6)) }.map { ($0.x - 2)...($0.x + 2) }
  }
}
