import Facts
import Scenes

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Where the nodes of a network stand, in a box whose top left corner is the origin: a grid as it is, a ring and a small
/// world on a circle, given links in layers by distance from the source.
struct MapLayout {
  /// By node.
  private(set) var points: [Point] = []
  private(set) var height = 0.0
  /// Between the nearest two nodes.
  private(set) var pitch = 0.0
  /// Of the circle, where nodes stand on one.
  private(set) var middle: Point?

  /// The two circles of a zigzag.
  private(set) var radii: ClosedRange<Double>?

  /// Nodes nearer to the middle than this have their names inside the circle.
  private var inside = 0.0
  /// Whether links to the next node but one go round the one between, by turns outside the circle and inside it.
  private var isBraided = false

  /// How far such a link stands off the circle.
  private static let bow = 20.0
  /// Between the outermost nodes and the edge of the box.
  private static let rim = 16.0
  /// So many nodes on one circle would leave the arrows between them no shaft.
  private static let leastInZigzag = 20
  /// Nodes closer than this are no map.
  private static let closest = 7.0

  /// Nil for a network that has no shape to show, or no room. `names` is the width of a name beside a disc.
  init?(_ ground: Ground, nodes count: Int, width: Double, names: Double) {
    guard !ground.links.isEmpty else { return nil }
    switch ground.shape {
    case .grid(let columns): layGrid(count, columns, width, names)
    case _ where count > SpreadMetrics.mostOnMap: return nil
    case .ring: layCircle(count, width, names, isZigzag: false)
    case .smallWorld where count >= Self.leastInZigzag && ground.links.count > count * 5 / 4:
      layCircle(count, width, names, isZigzag: true, roomy: SpreadMetrics.mostWithLargeDiscs)
    case .smallWorld:
      layCircle(count, width - 2 * Self.bow + 12, names, isZigzag: false, roomy: SpreadMetrics.mostWithLargeDiscs)
      isBraided = pitch >= 30
      points = points.map { $0 + Point(Self.bow - 6, Self.bow - 6) }
      (middle, height) = (middle.map { $0 + Point(Self.bow - 6, Self.bow - 6) }, height + 2 * Self.bow - 12)
      if !isBraided { layCircle(count, width, names, isZigzag: false) }
    case .given: layLayers(ground, count, width, names)
    case .regular: return nil
    }
    guard pitch >= Self.closest else { return nil }
  }

  /// A unit step, clockwise from twelve o'clock.
  static func direction(turns: Double) -> Point { Point(sin(2 * .pi * turns), -cos(2 * .pi * turns)) }

  private mutating func layGrid(_ count: Int, _ columns: Int, _ width: Double, _ names: Double) {
    let spare = columns <= 10 ? min(names, width / Double(columns) - 24) : 0
    pitch = min((width - 2 * Self.rim - spare) / Double(columns - 1), 104)
    points = (0..<count).map { Point(Double($0 % columns), Double($0 / columns)) * pitch + Point(Self.rim, 22) }
    height = (points.last?.y ?? 0) + Self.rim
  }

  /// In a zigzag every second node stands further in, so that the links to the next but one run beside the others.
  private mutating func layCircle(_ count: Int, _ width: Double, _ names: Double, isZigzag: Bool, roomy: Int = 24) {
    // A ring of more than `roomy` nodes has its names inside.
    let spare = count <= roomy ? names : isZigzag ? min(names, 16) : 0
    let radius = min(width / 2 - Self.rim - spare + 4, 60 + 9 * Double(count))
    // Of an odd number the last and the first both stand outside, with an empty place between them.
    let places = Double(isZigzag ? count + count % 2 : count)
    let step = 2 * sin(.pi / places)
    let inner = isZigzag ? radius - min(max(1.7 * step * radius, 14), 46) : radius
    let centre = Point(width / 2, radius + Self.rim + (spare > 0 ? 10 : 0))
    points = (0..<count).map { node in
      centre + Self.direction(turns: Double(node) / places) * (node.isMultiple(of: 2) ? radius : inner)
    }
    pitch = isZigzag ? min((points[1] - points[0]).length, (points[3] - points[1]).length) : step * radius
    (middle, height) = (centre, 2 * centre.y)
    radii = isZigzag ? inner...radius : nil
    inside = isZigzag ? radius - 1 : count > roomy ? .infinity : 0
  }

  /// How far from its node a name begins at least, so that it stands beyond the link that goes round that node.
  var standoff: Double { isBraided ? Self.bow + 4 : 0 }

  /// The way in which a name stands off the node at a place.
  func side(of place: Point) -> Point {
    guard let middle else { return Point(1, -1) }
    return (place - middle).length < inside ? middle - place : place - middle
  }

  /// Layers run from left to right, or downwards where that leaves more room. In a layer nodes stand in the order of their
  /// neighbours in the one before, so that few links cross.
  private mutating func layLayers(_ ground: Ground, _ count: Int, _ width: Double, _ names: Double) {
    let beyond = (ground.distances.compactMap { $0 }.max() ?? 0) + 1
    let byDistance = Dictionary(grouping: 0..<count) { ground.distances[$0] ?? beyond }
    let layers = byDistance.keys.sorted().compactMap { byDistance[$0] }
    let neighbours = ground.neighbours(among: count)
    var offsets = [Double?](repeating: nil, count: count)
    for layer in layers {
      let pulls = layer.map { node in
        let placed = neighbours[node].compactMap { offsets[$0] }
        return (pull: placed.reduce(0, +) / Double(max(placed.count, 1)), node: node)
      }
      for (place, one) in pulls.sorted(by: <).enumerated() {
        offsets[one.node] = Double(place) - Double(layer.count - 1) / 2
      }
    }
    let (deep, wide) = (Double(layers.count - 1), Double((layers.map(\.count).max() ?? 1) - 1))
    let room = Point(width - 2 * Self.rim - min(names, 60) / 2, 620)
    func steps(_ across: Double, _ down: Double) -> Point {
      Point(min(room.x / max(across, 1), 130), min(room.y / max(down, 1), down <= 3 ? 84 : 64))
    }
    let (right, down) = (steps(deep, wide), steps(wide, deep))
    let runsRight = min(right.x, right.y, 48) >= min(down.x, down.y, 48)
    let step = runsRight ? right : down
    height = (runsRight ? wide : deep) * step.y + 2 * Self.rim + 28
    points = Array(repeating: Point(0, 0), count: count)
    for (depth, layer) in layers.enumerated() {
      for node in layer {
        let (along, aside) = (Double(depth) - deep / 2, offsets[node] ?? 0)
        let place = runsRight ? Point(along, aside) : Point(aside, along)
        points[node] = Point(width / 2 + place.x * step.x, height / 2 + place.y * step.y)
      }
    }
    pitch = min(step.x, step.y)
  }

  /// How many places two nodes are apart on the circle, the shorter way round.
  private func steps(from one: Int, to other: Int) -> Int { min(abs(one - other), points.count - abs(one - other)) }

  /// The way from one node to another: straight, or bent round the discs of that `size` that would stand in it. Chords of a
  /// circle keep off those that are `taken`.
  func way(from one: Int, to other: Int, size: Double, beside taken: [[Point]] = []) -> [Point] {
    let (start, end) = (points[one], points[other])
    let length = (end - start).length
    if length < pitch * 1.05 { return [start, end] }
    func bent(_ first: Point, _ second: Point) -> [Point] {
      Path([.move(start), .curve(first, second, to: end)]).waypoints
    }
    func touched(by way: [Point]) -> Int {
      let box = Path.polyline(way).bounds?.inset(by: -size - 3)
      return points.indices.count { node in
        node != one && node != other && box?.distance(to: points[node]) == 0
          && way.passes(points[node], within: size + 3)
      }
    }
    guard let middle else {
      let aside = Point(start.y - end.y, end.x - start.x) * (1 / length)
      // Bows first, and then what bends more at one end, or both ways.
      let bends = [2.6, -2.6, 4, -4, 5.5, -5.5, 0, 1.3, -1.3, 7, -7].map { size * $0 }
      let pairs = bends.prefix(6).map { ($0, $0) } + bends.flatMap { first in bends.map { (first, $0) } }
      let straight = [start, end]
      guard touched(by: straight) > 0 else { return straight }
      let curves = pairs.map {
        bent(start.toward(end, by: 0.15) + aside * $0, start.toward(end, by: 0.85) + aside * $1)
      }
      return ([straight] + curves).cheapest { Double(touched(by: $0)) }
    }
    func pulled(by share: Double) -> [Point] {
      bent(start.toward(middle, by: share), end.toward(middle, by: share))
    }
    if steps(from: one, to: other) > 2 {
      // Each end leaves towards the middle: a straight one would graze the arrows between the neighbours of its ends. The first choice
      // is nearly the arc that meets the circle squarely: two such arcs cross once at most.
      func handles(of point: Point) -> [Point] {
        let radius = (middle - point).length
        // A short one has to get round the discs of the inner circle.
        let least = radius - (radii?.lowerBound ?? radius) + 3 * size
        let reach = min(max(length * (0.66 - 0.17 * length / radius), least), 0.7 * radius) / radius
        return [(1.0, 0.0), (0.7, 0), (1.3, 0), (min(2, 0.9 / reach), 0), (1, 14), (1, -14), (0.8, 28), (0.8, -28)].map
        { pull, turn in
          point + ((middle - point) * (pull * reach)).rotated(degrees: turn)
        }
      }
      let curves =
        taken.isEmpty
        ? zip(handles(of: start), handles(of: end)).prefix(4).map(bent)
        : handles(of: start).flatMap { first in handles(of: end).map { bent(first, $0) } }
      // A chord that bends both ways for a little room is hard to follow.
      func detour(_ way: [Point]) -> Double { (way[way.count / 2] - curves[0][curves[0].count / 2]).length / 12 }
      return curves.cheapest { 100 * Double(touched(by: $0)) + Self.crowding(of: $0, beside: taken) + detour($0) }
    }
    guard isBraided, points.count > 4 else {
      return ([[start, end]] + [0.3, 0.5, 0.7].map(pulled)).cheapest { Double(touched(by: $0)) }
    }
    let between = (one + 2) % points.count == other ? (one + 1) % points.count : (other + 1) % points.count
    let outwards = (points[between] - middle) * (1 / (points[between] - middle).length)
    // One inside bends away from the circle: else its head would lie on the tail of an arrow between neighbours.
    let depth = max(Self.bow, (points[between] - start.toward(end, by: 0.5)).length + Self.bow / 2)
    let apex = points[between] + outwards * (between.isMultiple(of: 2) ? -depth : Self.bow)
    // A cubic curve rises three quarters of the way to its control points.
    let rise = (apex - start.toward(end, by: 0.5)) * (4 / 3)
    return bent(start.toward(end, by: 0.22) + rise, start.toward(end, by: 0.78) + rise)
  }

  /// Grows with the length for which a way runs near others, and most where it is near several at once: least for a square crossing.
  private static func crowding(of way: [Point], beside others: [[Point]]) -> Double {
    zip(way, way.dropFirst()).reduce(0) { sum, piece in
      let near = [5.0, 14].map { distance in others.count { $0.passes(piece.1, within: distance) } }
      return sum + (piece.1 - piece.0).length / 10 * Double(2 * near[0] + near[1] * near[1])
    }
  }
}

extension [[Point]] {
  /// The first of those that cost least; it is not empty.
  fileprivate func cheapest(_ cost: ([Point]) -> Double) -> [Point] {
    var best = (way: self[0], cost: Double.infinity)
    for way in self where best.cost > 0 {
      let cost = cost(way)
      if cost < best.cost { best = (way, cost) }
    }
    return best.way
  }
}
