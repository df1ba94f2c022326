import Scenes

/// Where the eyes of the person who draws are.
public enum EyeLevel: String, CaseIterable, Sendable {
  /// 26 cm above the table, just over the tallest object: ellipses are flat.
  case low
  /// 33 cm above the table.
  case sitting
  /// 41 cm above the table: ellipses open wide, and depths spread on the page.
  case standing

  /// Height above the table, in decimetres.
  var height: Double {
    switch self {
    case .low: 2.6
    case .sitting: 3.3
    case .standing: 4.1
    }
  }

  /// From the middle of the group, in decimetres. From nearer, a cup in front would dwarf the lamp behind it.
  static let distance = 9.0
}

/// Perspective from a point before the table, and the piece of the picture plane that makes the panel.
///
/// Panels have the proportions 4 : 3. Frame coordinates run from (0, 0) at the top left to (1, 0.75), so that every panel
/// is the same picture at another size. The picture plane stands upright, as a draughtsman holds it: verticals stay
/// parallel, and the frame is shifted down to the table instead of being tilted.
struct Camera: Hashable, Sendable {
  static let aspect = 0.75

  let position: Vector3
  var forward = Vector3(0, 1, 0)
  var right: Vector3 { Vector3(1, 0, 0) }
  var up: Vector3 { right.cross(forward) }
  /// From the picture plane at distance 1 to the frame: frame = shift + (scale · x, -scale · y).
  var scale = 0.5
  var shift = Point(0.5, 0.4)

  init(eye: EyeLevel) {
    position = Vector3(0.15, -EyeLevel.distance, eye.height)
  }

  /// The eye level in the frame; below 0 when it lies above it.
  var horizon: Double { shift.y }

  /// Where all lines that run in `direction` meet in the frame.
  func vanishingPoint(_ direction: Vector3) -> Point { frame(position + direction * (1 / direction.dot(forward))) }

  /// Distance along the line of sight.
  func depth(_ point: Vector3) -> Double { (point - position).dot(forward) }

  /// On the picture plane at distance 1, before framing; y upwards.
  func plane(_ point: Vector3) -> Point {
    let ray = point - position
    let depth = max(ray.dot(forward), 0.05)
    return Point(ray.dot(right) / depth, ray.dot(up) / depth)
  }

  /// The direction of the ray through a point of the frame, with 1 along the line of sight.
  func ray(_ point: Point) -> Vector3 {
    forward + right * ((point.x - shift.x) / scale) + up * ((shift.y - point.y) / scale)
  }

  func frame(_ point: Vector3) -> Point {
    let plane = plane(point)
    return Point(shift.x + scale * plane.x, shift.y - scale * plane.y)
  }
}
