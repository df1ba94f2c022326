import Scenes

/// The two upper edges of the flat object that run away from the viewer, and where they meet on the eye level.
struct VanishingEdges {
  /// Their near ends, in the frame.
  var starts: [Point]
  var meeting: Point

  /// Whether one of them is nearly upright on the page: its side is seen on edge, and the solid looks flat.
  var isOnEdge: Bool { starts.contains { abs($0.x - meeting.x) < 0.12 * abs($0.y - meeting.y) } }

  init(_ life: StillLife) {
    let edges = life.flat.topEdges.map { $0.sorted { $0.y < $1.y } }.filter { ($0[1] - $0[0]).unit.y > 0.7 }
    starts = edges.map { life.camera.frame($0[0]) }
    meeting = life.camera.vanishingPoint(edges.first.map { $0[1] - $0[0] } ?? life.camera.forward)
  }
}
