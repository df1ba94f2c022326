import Scenes

/// Looks through the landmarks of a view for the relation of each kind that is easiest to see.
struct RelationFinder {
  private let view: View
  private let landmarks: [Landmark]

  init(_ view: View) {
    self.view = view
    landmarks = Landmark.all(in: view)
  }

  var all: [Relation] {
    let line = line
    // A side that lay on the line would hide it.
    let triangles = trios.map { relation(.triangle, $0) }
    let apart = triangles.filter { $0.points.count(where: (line?.points ?? []).contains) < 2 }
    func area(_ points: [Point]) -> Double { (points[1] - points[0]).cross(points[2] - points[0]).magnitude }
    let triangle = best(apart, worth: area) ?? best(triangles, worth: area)
    return [triangle?.told(apartFrom: line, landmarks), line?.told(apartFrom: triangle, landmarks), plumb, gap]
      .compactMap { $0 }
  }

  /// Of those that hold, the one whose points are worth the most; a makeshift only where there is no other.
  private func best(_ relations: [Relation], worth: ([Point]) -> Double) -> Relation? {
    relations.filter(\.holds).max {
      ($0.isMakeshift ? 0 : 1, worth($0.points)) < ($1.isMakeshift ? 0 : 1, worth($1.points))
    }
  }

  private func relation(_ kind: Relation.Kind, _ marks: [Landmark]) -> Relation {
    var names: [String] = []
    for mark in marks {
      if let twin = names.firstIndex(of: mark.name) { names[twin] += "s" } else { names.append(mark.name) }
    }
    return Relation(
      kind: kind, points: marks.map(\.place), words: names.joined(separator: ", "),
      objects: Set(marks.map(\.object)).count)
  }

  /// Every choice of one point of each object.
  private var trios: [[Landmark]] {
    let points = (0..<3).map { index in landmarks.filter { $0.object == index && !$0.isEdge } }
    return points[0].flatMap { tall in points[1].flatMap { flat in points[2].map { [tall, flat, $0] } } }
  }

  /// Every choice of two points of one object and one of another. The two ends of a rim are level anyway, and
  /// its far side is no point that an eye finds again.
  private var extended: [[Landmark]] {
    let points = landmarks.filter { !$0.isEdge }
    return points.enumerated().flatMap { index, first in
      let own = points.dropFirst(index + 1).filter { $0.object == first.object }
      let unlike = own.filter { $0.kind != first.kind || $0.kind == .corner }
      let seconds = unlike.filter { $0.owner != first.owner || Set([$0.kind, first.kind]) != [.top, .rim] }
      return seconds.flatMap { second in points.filter { $0.object != first.object }.map { [first, second, $0] } }
    }
  }

  /// Through all three objects if there is one. Its middle point is far from both ends: two points close together are in
  /// line with anything. What is upright is left to the plumb line.
  private var line: Relation? {
    func spacing(_ points: [Point]) -> Double { min((points[1] - points[0]).length, (points[2] - points[1]).length) }
    func among(_ choices: [[Landmark]]) -> Relation? {
      let sorted = choices.map { $0.sorted { $0.place.x < $1.place.x } }
      let clear = sorted.filter { spacing($0.map(\.place)) > 0.06 && $0[2].place.x - $0[0].place.x > 0.08 }
      return best(clear.map { relation(.line, $0) }, worth: spacing)
    }
    return among(trios) ?? among(extended)
  }

  private var plumb: Relation? {
    // The ends of rims are the edges once more.
    let marks = landmarks.filter { ![.rim, .shoulder, .side].contains($0.kind) }
    let pairs = marks.flatMap { upper in
      marks.filter { $0.object != upper.object && $0.place.y > upper.place.y + 0.06 }.map { lower in
        Relation(
          kind: .plumb, points: [upper.place, lower.place], words: "\(upper.name) above \(lower.name)",
          isMakeshift: [upper, lower].contains { [.top, .foot].contains($0.kind) })
      }
    }
    return best(pairs) { $0[1].y - $0[0].y }
  }

  /// Level stretches of bare ground from an edge to the frame or to the upright of another object's edge, against the
  /// widths of the parts that are seen from side to side.
  private var gap: Relation? {
    let edges = landmarks.filter(\.isEdge)
    let widths = edges.filter { $0.kind == .left }.compactMap { left in
      edges.first { $0.kind == .right && $0.object == left.object && $0.owner == left.owner }.map { (left, $0) }
    }
    var gaps: [(ends: [Point], other: Point, words: String)] = []
    for edge in landmarks where edge.isEdge || [.corner, .toe, .heel].contains(edge.kind) {
      // An eye measures from the handle.
      let hasHandle = edges.contains { ($0.object, $0.kind, $0.owner) == (edge.object, edge.kind, "handle") }
      if hasHandle, edge.owner != "handle" { continue }
      let facing = edges.filter { edge.isEdge && $0.object != edge.object && $0.kind != edge.kind }
      let sides = [0, 1].map { (Point($0, edge.place.y), "the frame on your paper") }
      for (other, name) in sides + facing.filter({ $0.place.y > edge.place.y }).map({ ($0.place, $0.owner) }) {
        let end = Point(other.x, edge.place.y)
        let isBare = !stride(from: 0.06, to: 0.95, by: 0.02).contains { view.isCovered(edge.place.toward(end, by: $0)) }
        // Another part of a box may reach farther than the corner from which it is measured.
        if isBare { gaps.append(([edge.place, end], other, "\(edge.isEdge ? edge.owner : edge.name) to \(name)")) }
      }
    }
    let pairs = gaps.flatMap { gap in
      widths.map { left, right in
        let y = (left.place.y + right.place.y) / 2
        return Relation(
          kind: .gap,
          points: gap.ends + [Point(left.place.x, y), Point(right.place.x, y), gap.other, left.place, right.place],
          words: "\(gap.words), as wide as the \(left.owner)", isMakeshift: [0, 1].contains(gap.ends[1].x))
      }
    }
    func exactness(_ points: [Point]) -> Double { -abs(abs(points[0].x - points[1].x) - (points[3].x - points[2].x)) }
    return best(pairs, worth: exactness)
  }
}

extension Relation {
  /// Different points of a triangle and a line that have one name say which they are, as in "cup’s left rim".
  fileprivate func told(apartFrom other: Relation?, _ landmarks: [Landmark]) -> Relation {
    func marks(_ relation: Relation?) -> [Landmark] {
      (relation?.points ?? []).compactMap { point in landmarks.first { $0.place == point && !$0.isEdge } }
    }
    let (own, others) = (marks(self), marks(other))
    guard Set(own.map(\.name)).count == points.count else { return self }
    var relation = self
    relation.words = own.map { mark in
      let way = mark.place - (others.first { $0.name == mark.name && $0.place != mark.place } ?? mark).place
      let side = abs(way.x) > abs(way.y) ? (way.x < 0 ? "left" : "right") : way.y < 0 ? "upper" : "lower"
      return way.length == 0 ? mark.name : "\(mark.owner)’s \(side) \(mark.kind.rawValue)"
    }.joined(separator: ", ")
    return relation
  }
}
