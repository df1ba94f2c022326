import Scenes

/// A point of an object that an eye finds again: a top, a corner, the end of a rim.
struct Landmark {
  enum Kind: String {
    case top, foot, rim, corner, toe, heel, shoulder, side
    case left = "left edge"
    case right = "right edge"
  }

  var object: Int
  /// The object, or the part of it that has a name: "pot", "handle".
  var owner: String
  var kind: Kind
  /// In the frame.
  var place: Point

  /// "cup’s rim".
  var name: String { "\(owner)’s \(kind.rawValue)" }
  /// An edge has a side but no height: a bottle is as wide all the way up.
  var isEdge: Bool { kind == .left || kind == .right }

  /// Those that can be seen, and not just past the outline of another object.
  static func all(in view: View) -> [Landmark] {
    view.life.objects.enumerated().flatMap { index, object in
      let found = object.kind.role == .flat ? ofFlat(object) : ofTurned(object, view.camera)
      return found.filter { view.isSeen($0.point) && !view.isGrazed($0.point, of: index) }.map {
        Landmark(object: index, owner: $0.owner, kind: $0.kind, place: view.camera.frame($0.point))
      }
    }
  }

  private typealias Found = (owner: String, kind: Kind, point: Vector3)

  private static func ofFlat(_ object: StillObject) -> [Found] {
    let name = object.kind.rawValue
    guard object.blocks.isEmpty else {
      return (object.topEdges.map { $0[0] } + object.blocks[0].sole).map { (name, .corner, $0) }
    }
    // The outline of a sole begins at the heel and is at the toe halfway round; the collar is at the heel halfway.
    let sole = Vector3(0, 0, 0.1)
    let (collar, ridge) = (object.construction.curves[0], object.construction.curves[1])
    return [
      (name, .heel, object.base[0] + sole), (name, .toe, object.base[object.base.count / 2] + sole),
      ("tongue", .top, ridge[0]), ("heel", .top, collar[collar.count / 2]),
    ]
  }

  private static func ofTurned(_ object: StillObject, _ camera: Camera) -> [Found] {
    func outermost(_ points: [Vector3], _ x: Double, _ y: Double) -> Vector3 {
      let reaches = points.map { camera.frame($0).dot(Point(x, y)) }
      return points[reaches.indices.max { reaches[$0] < reaches[$1] } ?? 0]
    }
    let name = object.kind.rawValue
    let body = object.kind == .plant ? "pot" : name
    let top = outermost(object.patches.flatMap(\.points), 0, -1)
    let isLeaf = object.patches.contains { $0.material == .leaf && $0.points.contains(top) }
    var found: [Found] = [
      (object.kind != .apple ? name : isLeaf ? "apple leaf" : "apple stalk", .top, top),
      (body, .foot, outermost(object.patches[0].points, 0, 1)),
    ]
    // The rim of a jug ends in its spout.
    let spouted = object.kind == .jug ? object.patches.first { $0.name == "lip" }?.edgeLines.first : nil
    if let ring = spouted ?? object.rims.first {
      let owner = object.kind == .lamp ? "shade" : body
      let kind: Kind = object.kind == .bottle ? .shoulder : object.kind == .apple ? .side : .rim
      found += [-1, 1].map { (owner, kind, outermost(ring, $0, 0)) }
    }
    var parts: [(name: String, points: [Vector3])] = []
    for patch in object.patches {
      guard let part = object.part(patch) else { continue }
      if !parts.contains(where: { $0.name == part }) { parts.append((part, [])) }
      for index in parts.indices where parts[index].name == part { parts[index].points += patch.points }
    }
    for (part, points) in parts {
      let edges: [Found] = [(part, .left, outermost(points, -1, 0)), (part, .right, outermost(points, 1, 0))]
      // Of a handle only the outer side is an edge.
      let outer = outermost(points, 1, 0).x - object.foot.x > object.foot.x - outermost(points, -1, 0).x ? 1 : 0
      found += part == "handle" ? [edges[outer]] : edges
    }
    return found
  }
}

extension StillObject {
  /// What the part is called whose sides a patch belongs to; nil for what is too slight to measure by.
  fileprivate func part(_ patch: Patch) -> String? {
    switch patch.mass {
    case "pot", "shade": patch.mass
    case "foot": "base"
    case "leaves": "foliage"
    default: patch.name == "handle" ? "handle" : patch.material.isGreen ? nil : kind.rawValue
    }
  }
}
