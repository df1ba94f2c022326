import Scenes

/// Something that is true of points of a still life on the page, and that one can check with a pen at arm's length.
struct Relation: Hashable, Sendable {
  enum Kind: String, CaseIterable, Sendable {
    case triangle, line, plumb, gap
  }

  /// In degrees.
  static let widestAngle = 140.0
  /// How far the middle point may lie off a line, as a part of its length.
  static let straightness = 0.015
  /// How far two edges may be from one plumb line, or a gap from a width, as a part of the frame's width.
  static let reach = 0.0075

  var kind: Kind
  /// In the frame: three corners; three points in their order; the upper and the lower edge; the ends of the gap, then
  /// those of the width, then the edge above which the gap ends, and the two between which the width is measured.
  var points: [Point]
  /// What follows the name of the kind: "plant’s top, book’s corner, cup’s foot".
  var words: String
  /// How many objects it ties together.
  var objects = 2
  /// Whether it is hard to check on the table: a plumb line through a rounded top or foot, a gap to the frame.
  var isMakeshift = false

  /// By how much it misses being perfect, as a part of what is allowed.
  var miss: Double {
    switch kind {
    case .triangle:
      let angles = points.indices.map { index in
        let (first, second) = (points[(index + 1) % 3] - points[index], points[(index + 2) % 3] - points[index])
        return angle(first.cross(second).magnitude, first.dot(second))
      }
      return (angles.max() ?? .pi) / .degrees(Self.widestAngle)
    case .line:
      let way = points[2] - points[0]
      return (points[1] - points[0]).cross(way).magnitude / way.dot(way) / Self.straightness
    case .plumb: return (points[0].x - points[1].x).magnitude / Self.reach
    case .gap:
      return ((points[0].x - points[1].x).magnitude - (points[2].x - points[3].x).magnitude).magnitude / Self.reach
    }
  }

  var holds: Bool { miss <= 1 }
}
