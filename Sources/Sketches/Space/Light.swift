/// Sunlight: parallel rays.
public struct Light: Hashable, Sendable {
  /// Where the light comes from, seen by the person who draws.
  public enum Side: String, CaseIterable, Sendable {
    /// From the left and a little from the front.
    case left
    /// From the right and a little from the front.
    case right
    /// From a little behind the objects: shadows come towards the viewer, to the right.
    case backLeft = "back-left"
    /// From a little behind the objects: shadows come towards the viewer, to the left.
    case backRight = "back-right"
    /// Over the left shoulder: shadows go away from the viewer, to the right.
    case frontLeft = "front-left"
    /// Over the right shoulder: shadows go away from the viewer, to the left.
    case frontRight = "front-right"

    /// Azimuth of the lamp in degrees, counter-clockwise from the viewer's right.
    var azimuth: Double {
      switch self {
      case .left: 200
      case .right: -20
      case .backLeft: 162
      case .backRight: 18
      case .frontLeft: 220
      case .frontRight: -40
      }
    }

    var words: String {
      switch self {
      case .left: "from the left"
      case .right: "from the right"
      case .backLeft: "from the back left"
      case .backRight: "from the back right"
      case .frontLeft: "over your left shoulder"
      case .frontRight: "over your right shoulder"
      }
    }

    var isFromLeft: Bool { self == .left || self == .backLeft || self == .frontLeft }
  }

  /// How steeply the rays fall, which decides how long shadows are.
  public enum Height: String, CaseIterable, Sendable {
    /// 33° above the table: a shadow is one and a half times as long as its object is high.
    case low
    /// 52° above the table: a shadow is shorter than its object is high.
    case high

    /// Degrees above the table.
    var elevation: Double { self == .low ? 33 : 52 }
  }

  /// Decides which way all shadows point.
  public var side: Side
  /// Decides how long all shadows are.
  public var height: Height

  /// Every side goes with either height.
  public init(_ side: Side, _ height: Height) {
    self.side = side
    self.height = height
  }

  /// "left-low", as on the command line.
  public var name: String { "\(side.rawValue)-\(height.rawValue)" }

  /// The twelve lights that a prompt is drawn from: for each side the low one, then the high one.
  public static let all = Side.allCases.flatMap { side in Height.allCases.map { Light(side, $0) } }

  /// The light called "left-low", "back-right-high"…; nil for other words.
  public init?(named name: String) {
    guard let light = Self.all.first(where: { $0.name == name }) else { return nil }
    self = light
  }

  /// The direction in which the rays go.
  var direction: Vector3 {
    let (azimuth, elevation) = (Double.degrees(side.azimuth), Double.degrees(height.elevation))
    return -Vector3(cosine(elevation) * cosine(azimuth), cosine(elevation) * sine(azimuth), sine(elevation))
  }

  /// By how much an eye that has got used to this light brightens what it reaches. Without it, things that are lit from
  /// behind or from high up would be hatched all over, and have no form.
  var exposure: Double {
    let bySide =
      switch side {
      case .left, .right: 1.05
      case .backLeft, .backRight: 2.0
      case .frontLeft, .frontRight: 0.7
      }
    return bySide / cosine(.degrees(height.elevation))
  }

  /// Where the ray through `point` meets the level `height`.
  func shadow(of point: Vector3, onLevel height: Double = 0) -> Vector3 {
    let direction = direction
    return point + direction * ((point.z - height) / -direction.z)
  }
}
