import Scenes

/// What can stand on the table.
public enum ObjectKind: String, CaseIterable, Sendable {
  /// About a dozen leaves in a clay pot; each seed grows others.
  case plant
  /// A wine bottle with a paper label.
  case bottle
  /// A bellied jug of glazed earthenware, with spout and handle.
  case jug
  /// A small table lamp, switched off: it gives no light to the picture.
  case lamp
  /// A thick book that lies flat.
  case book
  /// A cardboard box with a lid.
  case box
  /// A canvas shoe with laces.
  case shoe
  /// A mug of glazed porcelain.
  case cup
  /// With its stalk and one leaf.
  case apple

  /// The part it plays in a composition: a trio has one of each.
  public enum Role: String, CaseIterable, Sendable {
    /// Stands on one of the upright thirds.
    case tall
    /// Has its top on the lower third and ties the two others together.
    case flat
    /// Stands on the other upright third.
    case round
  }

  /// Fixed for each kind: four are tall, three flat, two round.
  public var role: Role {
    switch self {
    case .plant, .bottle, .jug, .lamp: .tall
    case .book, .box, .shoe: .flat
    case .cup, .apple: .round
    }
  }

  /// As it stands in a title.
  public var words: String { self == .plant ? "small plant" : rawValue }

  /// The kinds that play `role`.
  public static func playing(_ role: Role) -> [ObjectKind] { allCases.filter { $0.role == role } }

  /// A model at the origin; `stream` draws what differs from one to the next, such as the leaves of a plant.
  func model(_ stream: inout Stream) -> StillObject {
    var object = shape(&stream).placed(Turn(0, scale: size))
    let low = object.patches.flatMap(\.points).filter { $0.z < StillObject.knee }
    object.footprint = Hull.around(low.map(\.onPlan), sides: 24).map { Vector3($0.x, $0.y, 0) }
    return object
  }

  /// How much larger than its mould it stands on the table: a jug has to tower over a cup to fill the frame.
  private var size: Double {
    switch self {
    case .jug: 1.12
    case .bottle, .lamp, .plant: 1.06
    case .cup, .apple: 0.93
    default: 1
    }
  }

  private func shape(_ stream: inout Stream) -> StillObject {
    switch self {
    case .plant: .plant(&stream)
    case .bottle: .bottle()
    case .jug: .jug()
    case .lamp: .lamp()
    case .book: .book()
    case .box: .box()
    case .shoe: .shoe()
    case .cup: .cup()
    case .apple: .apple()
    }
  }
}
