/// An opaque box: a board, a lid, a block of pages.
struct Block: Hashable, Sendable {
  var corner: Vector3
  /// From the corner: across, back, up.
  var edges: [Vector3]

  init(_ low: Vector3, _ high: Vector3) {
    corner = low
    edges = [Vector3(high.x - low.x, 0, 0), Vector3(0, high.y - low.y, 0), Vector3(0, 0, high.z - low.z)]
  }

  func placed(_ turn: Turn) -> Block {
    var copy = self
    copy.corner = turn(corner)
    copy.edges = edges.map { turn(corner + $0) - copy.corner }
    return copy
  }

  /// Whether the line of sight to `point` passes through its inside; points on the faces that are seen are not hidden.
  func hides(_ point: Vector3, from eye: Vector3) -> Bool {
    let skin = 0.001
    var (enters, leaves) = (0.0, 1.0)
    for edge in edges {
      let (start, step) = ((eye - corner).dot(edge.unit), (point - eye).dot(edge.unit))
      let (first, second) = ((skin - start) / step, (edge.length - skin - start) / step)
      (enters, leaves) = (max(enters, min(first, second)), min(leaves, max(first, second)))
    }
    return enters < leaves
  }
}

extension Block {
  /// The corners of its lower side, in turn.
  var sole: [Vector3] { [.zero, edges[0], edges[0] + edges[1], edges[1]].map { corner + $0 } }
}
