import Scenes

/// The table from above, in pixels of a panel: far is up, and the person who draws sits at the lower edge.
struct TablePlan {
  /// The strip at the lower edge that holds the eye and its words.
  static let seat = 18.0

  let life: StillLife
  /// The part of the panel that is table.
  let table: Rect
  /// Pixels for a decimetre.
  let scale: Double
  private let middle: Point
  /// Where the arrow of the light begins and ends.
  private(set) var lamp = (start: Point(0, 0), end: Point(0, 0))

  init(_ life: StillLife, in rect: Rect) {
    self.life = life
    table = Rect(minX: rect.minX, minY: rect.minY, maxX: rect.maxX, maxY: rect.maxY - Self.seat)
    let group = Rect(around: life.objects.flatMap { Self.solids(of: $0).joined().map(\.onPlan) })
    let arrow = rect.isLarge ? 36.0 : 22
    // The group makes room for the light on its side.
    scale = min((table.width - arrow * 1.8 - 4) / group.width, (table.height - 10) / group.height)
    let way = Point(life.light.direction.x, -life.light.direction.y).unit
    middle = group.center - Point((way.x < 0 ? -1 : 1) * (arrow / 2 + 4) / scale, 0)
    let (from, inner) = (place(group.center), table.inset(by: 7))
    let back = min(
      ((way.x < 0 ? inner.maxX : inner.minX) - from.x) / -way.x,
      ((way.y < 0 ? inner.maxY : inner.minY) - from.y) / -way.y)
    // At the panel's side, so that the arrow stays clear of the objects.
    let start = Point(way.x < 0 ? inner.maxX : inner.minX, (from - way * back).y)
    lamp = (start, start + way * arrow)
  }

  func place(_ point: Point) -> Point { table.center + Point(point.x - middle.x, middle.y - point.y) * scale }

  /// The points of an object's handle, if it has one, and of its body. Leaves, collars and shades are left out: they
  /// would seem to stand in the neighbour that they overhang.
  static func solids(of object: StillObject) -> [[Vector3]] {
    object.patches.filter { $0.name == "handle" }.map(\.points) + [
      object.patches.filter { !$0.material.isGreen && $0.name != "handle" }.flatMap(\.points).filter {
        $0.z < StillObject.knee
      }
    ]
  }

  /// The outlines of an object's parts.
  func outlines(of object: StillObject) -> [[Point]] {
    Self.solids(of: object).map { Hull.around($0.map { place($0.onPlan) }, sides: 48) }
  }

  /// The shadows of an object's surfaces, which overlap.
  func shadows(of object: StillObject) -> [[Point]] {
    let ray = life.light.shadow(of: .up) - .up
    // Those of laces would be the teeth of a saw.
    return object.patches.filter { !$0.material.isGreen && !$0.isQuiet }.map {
      Hull.around($0.points.map { place(($0 + ray * $0.z).onPlan) }, sides: 32)
    }
  }

  /// The light stands left or right as it is named, and behind the group or before it.
  var faults: [CompositionFault] {
    let (side, offset) = (life.light.side, lamp.start - table.center)
    let isBehind = side == .backLeft || side == .backRight
    guard (offset.x < 0) != side.isFromLeft || (offset.y < 0) != isBehind else { return [] }
    return [CompositionFault(.lamp, "from above, the light \(side.words) stands at \(offset)")]
  }
}
