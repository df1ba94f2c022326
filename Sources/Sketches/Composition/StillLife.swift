import Scenes

/// Three objects on a table, light on them, and the piece of the view that makes the picture: what every panel shows.
struct StillLife: Hashable, Sendable {
  /// In the order tall, flat, round.
  var objects: [StillObject]
  /// Indices of ``objects`` from front to back.
  var order: [Int]
  var camera: Camera
  var light: Light
  /// How far away the table ends, in decimetres.
  var tableDepth: Double
  /// Keys the streams of all strokes.
  var seed: UInt64

  /// Every patch with the object it belongs to.
  var surfaces: [(object: Int, patch: Patch)] {
    objects.enumerated().flatMap { index, object in object.patches.map { (index, $0) } }
  }

  /// Where the table's far edge runs across the frame.
  var tableEdge: Double { camera.frame(Vector3(0, tableDepth, 0)).y }

  /// The box of an object in the frame.
  func box(_ object: StillObject) -> Rect { box(object) { $0 } }

  /// The box of an object's shadow on the table, in the frame.
  func shadowBox(_ object: StillObject) -> Rect {
    let ray = light.shadow(of: .up) - .up
    return box(object) { $0 + ray * $0.z }
  }

  private func box(_ object: StillObject, _ move: (Vector3) -> Vector3) -> Rect {
    let boxes = object.patches.map { Rect(around: $0.points.map { camera.frame(move($0)) }) }
    return Rect(around: boxes.flatMap(\.corners))
  }

  /// The box of all three objects in the frame.
  var groupBox: Rect { Rect(around: objects.flatMap { box($0).corners }) }

  /// How far back on the table objects and their shadows reach, in decimetres.
  var reach: Double {
    let ray = max(light.shadow(of: .up).y, 0)
    return objects.flatMap(\.patches).reduce(0) { $1.points.reduce($0) { max($0, $1.y + ray * $1.z) } }
  }

  /// The same under another light.
  func lit(by light: Light) -> StillLife {
    var life = self
    life.light = light
    return life
  }

  var tall: StillObject { objects[0] }
  var flat: StillObject { objects[1] }
  var round: StillObject { objects[2] }
}
