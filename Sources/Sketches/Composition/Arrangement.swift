import Scenes

/// How the three objects stand to each other.
public enum Arrangement: String, CaseIterable, Sendable {
  /// The tall one behind, the flat one at its foot, the round one in front at the corner: an L.
  case angle = "L"
  /// The flat one in front ties the two others together behind it.
  case triangle
  /// All three on a diagonal that leads into the picture.
  case diagonal = "line"

  var words: String {
    switch self {
    case .angle: "an L as you see it, the flat one at the foot of the tall one"
    case .triangle: "a triangle, the flat one in front"
    case .diagonal: "a diagonal"
    }
  }

  /// Roles from front to back, as indices of tall, flat, round.
  var order: [Int] { self == .triangle ? [1, 2, 0] : [2, 1, 0] }
}

/// What a prompt fixes about the picture; where exactly things stand is found by trial.
struct Staging: Hashable, Sendable {
  /// Tall, flat, round.
  var kinds: [ObjectKind]
  var arrangement: Arrangement
  /// The tall one stands on the right third.
  var isMirrored: Bool
  /// Degrees that the flat one is turned by, -28 to 14.
  var turn: Double
  var light: Light
  var eye: EyeLevel
  var seed: UInt64
  /// Lights of other days under which the same places have to pass.
  var otherLights: [Light] = []

  /// The objects at the origin, as they come from their moulds.
  func models() -> [StillObject] {
    kinds.map { kind in
      var stream = Stream(seed, "model", kind.rawValue)
      return kind.model(&stream)
    }
  }

  /// The still life of try number `attempt`: 0 is the arrangement as meant, later ones stray farther from it.
  func life(attempt: Int, _ models: [StillObject]) -> StillLife {
    var stream = Stream(seed, "arrangement", "\(arrangement.rawValue) \(attempt)")
    let stray = min(1, 0.35 + Double(attempt) * 0.02) + min(0.5, Double(attempt) * 0.002)
    func near(_ value: Double, _ reach: Double) -> Double { value + stream.around(reach) * stray }
    let sign = isMirrored ? -1.0 : 1.0
    let shape = Placement(arrangement, kinds, eye)
    let gap = near(shape.gap, 0.3)
    // The low toe of a shoe often hides too little of the tall object: then the heel has to.
    let about = kinds[1] == .shoe && attempt % 2 == 1 ? 180.0 : 0
    let meant = near((turn + shape.turn).clamped(-22, 22), 11)
    // Seen square on, a box shows no corner and looks flat.
    let turned = about + sign * (meant < 0 ? -1 : 1) * meant.magnitude.clamped(9, 23)
    let flat = Vector3(sign * near(shape.flat.x, 0.3), near(shape.flat.y, 0.3), 0)
    let tall = Vector3(-sign * gap / 2, flat.y, 0)
    let round = Vector3(sign * gap / 2, flat.y, 0)
    // Leaves are grown to be seen from the front.
    let turns = [kinds[0] == .plant ? 0 : sign * near(0, 14), turned, sign * near(-18, 16)]
    var places = zip(models, zip(turns, [tall, flat, round])).map { model, place in
      Turn(outwards(model.kind) + .degrees(place.0), to: place.1)
    }
    // The others step back from the flat one, or forward, until they stand free of it, and then a little more.
    func footprint(_ index: Int) -> [Point] { models[index].footprint.map { places[index]($0).onPlan } }
    let taken = footprint(1)
    for index in [0, 2] {
      let way = arrangement.order[0] == index ? -1.0 : 1
      places[index].offset.y += way * 0.5
      while Hull.gap(footprint(index), taken) < CompositionCheck.footing { places[index].offset.y += way * 0.04 }
      places[index].offset.y += way * stream.between(0, shape.air) * stray
    }
    let objects = zip(models, places).map { $0.placed($1) }
    var life = StillLife(
      objects: objects, order: arrangement.order, camera: Camera(eye: eye), light: light,
      tableDepth: near(2.6, 1.5), seed: seed)
    life.frameByThirds(Framing.all[0])
    return life
  }

  /// Handles, spouts and toes point away from the middle of the picture; a label faces the viewer.
  private func outwards(_ kind: ObjectKind) -> Double {
    switch kind {
    case .book, .box, .plant, .bottle: 0
    case .shoe: isMirrored ? .pi : 0
    default: (kind.role == .tall) == isMirrored ? 0 : .pi
    }
  }
}

/// Where an arrangement puts its objects, in decimetres, before anything is drawn by chance.
struct Placement {
  /// Between the axes of the tall and the round one, across.
  var gap: Double
  var flat: Vector3
  /// How much farther from the flat one the others may stand than they must.
  var air: Double
  var turn = 0.0

  init(_ arrangement: Arrangement, _ kinds: [ObjectKind], _ eye: EyeLevel) {
    switch arrangement {
    case .angle: (gap, flat, air) = (1.65, Vector3(-0.1, -0.1, 0), 0.12)
    case .triangle: (gap, flat, air, turn) = (1.65, Vector3(-0.05, -0.7, 0), 0.15, 8)
    case .diagonal: (gap, flat, air, turn) = (1.7, Vector3(-0.08, 0.25, 0), 0.2, -10)
    }
    // Seen from above, depths spread more on the page.
    air *= eye == .standing ? 0.5 : eye == .low ? 1.4 : 1
    // A deeper group is drawn smaller, and has to be wider to reach from third to third.
    if eye == .standing { gap += 0.1 }
    // A shoe is low at the toe, and the belly of a jug keeps its foot away: the flat object has to come nearer.
    if kinds[1] == .shoe || kinds[0] == .jug { flat.x -= 0.1 }
  }
}
