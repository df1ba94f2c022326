import Scenes

/// Convex outlines on the table.
enum Hull {
  /// The outermost of `points` in each of `sides` directions, counter-clockwise where y points away.
  static func around(_ points: [Point], sides: Int) -> [Point] {
    var hull: [Point] = []
    for side in 0..<sides {
      // Between the axes, so that a box has its corners and not points of its edges.
      let turn = 2 * .pi * (Double(side) + 0.5) / Double(sides)
      let way = Point(cosine(turn), sine(turn))
      guard let outermost = points.max(by: { $0.dot(way) < $1.dot(way) }) else { break }
      if !hull.contains(where: { ($0 - outermost).length < 1e-6 }) { hull.append(outermost) }
    }
    return hull
  }

  /// The room between two hulls, across the side that parts them best; below 0 when they reach into each other.
  static func gap(_ first: [Point], _ second: [Point]) -> Double {
    max(beyond(first, second), beyond(second, first))
  }

  /// How far all of `points` lie outside of one side of `hull`.
  static func beyond(_ hull: [Point], _ points: [Point]) -> Double {
    zip(hull, hull.dropFirst() + hull.prefix(1)).reduce(-.infinity) { best, side in
      let along = (side.1 - side.0).unit
      return max(best, points.reduce(.infinity) { min($0, ($1 - side.0).cross(along)) })
    }
  }
}

extension Vector3 {
  /// Seen from above: x to the right, y away.
  var onPlan: Point { Point(x, y) }
}

extension Point {
  /// Twice the signed area of the triangle that two steps span.
  func cross(_ other: Point) -> Double { x * other.y - y * other.x }

  /// This step with length 1.
  var unit: Point { self * (1 / max(length, 1e-12)) }
}
