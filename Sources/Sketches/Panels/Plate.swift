/// What can be printed in large: the panels of a sheet, and the steps that it has no room for.
public enum Plate: Int, CaseIterable, Sendable {
  /// Step 1: objects and shadows as flat tones, with the thirds of the frame and the way of the light.
  case masses = 1
  /// Step 2: the solids that the objects are built from, the eye level, and the edges that meet on it.
  case construction
  /// Step 3: form shade and cast shadows as flat shapes, with the rays that find them.
  case shadows
  /// The finished drawing, which follows the rule of the day.
  case ink
  /// Before the first stroke: the table from above with light and eye, the eye level, and the relations to check.
  case setup
  /// The textures in four stages, from the outline to the accents.
  case layers

  /// The plate with this number, or an error that tells which there are.
  public init(number: Int) throws(SketchError) {
    guard let plate = Plate(rawValue: number) else { throw .unknownStudy(number) }
    self = plate
  }

  var title: String {
    switch self {
    case .masses: "Masses"
    case .construction: "Construction"
    case .shadows: "Shadows"
    case .ink: "Finished ink"
    case .setup: "Setup"
    case .layers: "Textures"
    }
  }

  var words: String {
    switch self {
    case .masses: "masses on the thirds, light"
    case .construction: "solids, and the eye level"
    case .shadows: "cast shadows as flat shapes"
    case .ink: "the drawing after 25 minutes"
    case .setup: "arrange it, find your eye level, check the relations"
    case .layers: "\(Timing.textures.seconds / 60) minutes, layer by layer"
    }
  }
}
