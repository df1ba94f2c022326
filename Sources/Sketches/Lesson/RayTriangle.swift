import Scenes

/// How the shadow of one point is found: the point, the place on the table below it, and where its ray lands.
struct RayTriangle: Hashable, Sendable {
  var point: Vector3
  var shadow: Vector3
  /// What the point is: "rim", "corner".
  var name: String
  /// The index of the object that it belongs to.
  var object: Int
  /// Whether nothing hides a part of the triangle.
  private(set) var isClear = false

  /// The one that shows best of those whose point is seen and whose shadow lies on the contour of the cast shadow, clear
  /// of the objects and inside the frame; nil when there is none.
  init?(bestIn view: View) {
    let life = view.life
    var best: (cost: Double, ray: RayTriangle)?
    for (index, object) in life.objects.enumerated() {
      let (points, name) = Self.sources(object, life)
      for point in points where view.isSeen(point) {
        var ray = RayTriangle(point, name, of: index, life.light)
        let corners = ray.corners(life.camera)
        guard Rect.panel(0, 0, width: 1).inset(by: 0.025).holds(Rect(around: corners)),
          Self.isOnContour(corners[2], view)
        else { continue }
        // On the side that is turned from the light, nothing of the object lies between a point and its shadow.
        let side = (point - object.foot).onPlan.unit.dot(life.light.direction.onPlan.unit)
        let covered = (1...9).count { view.isCovered(corners[0].toward(corners[2], by: Double($0) / 10)) }
        let size = (0.25 - (corners[0] - corners[2]).length).magnitude
        ray.isClear = !ray.legs(view).contains(where: \.isHidden)
        let cost = (ray.isClear ? 0 : 2) + size * 3 - side * 0.3 + Double(covered) * 0.08 + (name == "edge" ? 0.5 : 0)
        if cost < best?.cost ?? .infinity { best = (cost, ray) }
      }
    }
    guard let best else { return nil }
    self = best.ray
  }

  private init(_ point: Vector3, _ name: String, of object: Int, _ light: Light) {
    self.object = object
    self.point = point
    self.name = name
    shadow = light.shadow(of: point)
  }

  /// The points of an object that one can put a finger on; on an apple, those where light and shade meet.
  private static func sources(_ object: StillObject, _ life: StillLife) -> (points: [Vector3], name: String) {
    if !object.blocks.isEmpty { return (object.topEdges.map { $0[0] }, "corner") }
    let lips = object.patches.filter { ["lip", "pot lip", "mouth", "collar"].contains($0.name) }
    if let lip = lips.last?.edgeLines.first { return (lip, "rim") }
    guard object.kind == .apple, let skin = object.patches.first else { return (Array(object.rims.joined()), "rim") }
    let lit = skin.lit(by: life.light.direction, seenFrom: life.camera.position)
    return (zip(skin.points, lit).filter { (0.06...0.2).contains($1) && $0.z > 0.3 }.map(\.0), "edge")
  }

  /// Whether there is both shadow and lit table beside a point of the frame, and no object near.
  private static func isOnContour(_ point: Point, _ view: View) -> Bool {
    let round = (0..<8).map { Point(cosine(Double($0) * .pi / 4), sine(Double($0) * .pi / 4)) }
    func shaded(at reach: Double) -> Int {
      round.map { (point + $0 * reach) * Double(view.width) }.count { view.castOnTable.contains($0.x, $0.y) }
    }
    // A slit between two shadows is no contour: at another size it is closed.
    return (2...6).contains(shaded(at: 0.003)) && shaded(at: 0.012) <= 4
      && !round.contains { view.isCovered(point + $0 * 0.012) }
  }

  /// In the frame: the point, the table below it, its shadow.
  func corners(_ camera: Camera) -> [Point] { [point, Vector3(point.x, point.y, 0), shadow].map(camera.frame) }

  /// Places in the frame from the point down to the table and on to the shadow, and whether something hides them.
  func legs(_ view: View) -> [(place: Point, isHidden: Bool)] {
    // Below a rim they pass through air or a thin wall; below a far corner they would be read as lying on the lid.
    let isCorner = !view.life.objects[object].blocks.isEmpty
    let below = Vector3(point.x, point.y, 0)
    return StillObject.dense([point, below, shadow]).map { point in
      let place = view.camera.frame(point)
      return (place, view.object(at: place).map { ($0 != object || isCorner) && !view.isSeen(point) } ?? false)
    }
  }
}
