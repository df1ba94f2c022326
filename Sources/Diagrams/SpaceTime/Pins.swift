import Facts
import Scenes
import Timelines

/// The discs of remarks at the very places of which they tell, each on a short stem, or level with it and with a beak.
///
/// Among many lanes a disc above the plot says when, and not where: it seems to speak of the first lane. One that finds no free place
/// near its event stays up there.
struct Pins {
  private struct Pin {
    var number: Int
    var centre: Point
    /// Nil for one that stands level with its target, right beside it.
    var stem: Segment?
    /// Of one that stands level: how far right of it its target is, in pixels.
    var offset = 0.0

    /// Whether it stands closer to the lane than is usual, which is the last resort.
    var isLow = false

    var facing: Double { offset == 0 ? 0 : offset < 0 ? -1 : 1 }
  }

  /// What a stem points at: it ends `clearance` pixels across the axis from that point.
  private struct Target {
    var point: Point
    var clearance: Double
  }

  private let paper: Color
  private var pins: [Pin] = []
  /// The discs that have no pin.
  private(set) var rest: [Discs.Disc] = []

  private static let radius = Metrics.calloutRadius
  /// Between a disc and anything else, in pixels.
  private static let air = 2.5
  /// Around a disc that lies on a lane.
  private static let halo = 1.5

  /// - Parameters:
  ///   - panel: drawn on `canvas` already.
  ///   - taken: what else stands on its plot.
  ///   - row: the room that discs take above the plot.
  init(
    _ discs: [Discs.Disc], on panel: Panel, avoiding taken: [Rect], on canvas: Canvas, row: ([Discs.Disc]) -> [Rect]
  ) {
    (paper, rest) = (panel.style.paper, discs)
    guard panel.story.timeline.nodes.count > 3, !discs.isEmpty else { return }
    var obstacles = panel.obstacles(taken)
    for case .text(let text) in canvas.items.map(\.shape) { obstacles.texts.insert(OrientedBox(text)) }
    for item in canvas.items where item.tag.style == "timeout" {
      if case .stroke(let path, _) = item.shape, let box = path.bounds { obstacles.crosses.insert([box]) }
    }
    place(discs, on: panel, among: obstacles)
    guard !rest.isEmpty, !pins.isEmpty else { return }
    // Any of them may now have to stay in the row.
    obstacles.texts.insert(row(discs) + row(rest))
    place(discs, on: panel, among: obstacles)
  }

  private mutating func place(_ discs: [Discs.Disc], on panel: Panel, among obstacles: LabelPlacer.Obstacles) {
    var obstacles = obstacles
    (pins, rest) = ([], [])
    // Like a pill, a disc may stand a little beyond the ends of the plot.
    let area = Rect(minX: panel.area.minX - 8, minY: panel.area.minY, maxX: panel.area.maxX + 4, maxY: panel.area.maxY)
    for disc in discs {
      let places = Self.target(of: disc, on: panel).map { Self.places(of: disc.first, at: $0) } ?? []
      // Neighbours are read from left to right.
      let costs = places.map { pin in
        let isReversed = pins.last.map { pin.centre.x < $0.centre.x && ($0.centre - pin.centre).length < 60 } ?? false
        return Self.cost(of: pin, among: obstacles, in: area) + (isReversed ? Self.worthOfLevel : 0)
      }
      guard let least = costs.min(), least < .infinity, let best = costs.firstIndex(of: least) else {
        rest.append(disc)
        continue
      }
      pins.append(places[best])
      obstacles.texts.insert([Self.box(of: places[best])])
    }
  }

  func draw(_ page: Page, on canvas: inout Canvas) {
    for pin in pins {
      if let stem = pin.stem {
        canvas.stroke(.line(stem.start, stem.end), canvas.theme.ink, width: 1, Tag(.connector, style: "pin"), in: .band)
      } else {
        canvas.fill(.circle(pin.centre, radius: Self.radius + Self.halo), paper, Tag(.halo), in: .front)
      }
      // Without a beak it would pass for an event of its own, at another time.
      let corners = [(0.6, -0.72), (1.55, 0), (0.6, 0.72)].map { pin.centre + Point($0 * pin.facing, $1) * Self.radius }
      let beak = pin.facing == 0 ? nil : Path.polyline(corners, closed: true)
      if let beak { canvas.stroke(beak, paper, width: Self.halo, Tag(.halo), in: .front) }
      page.drawDisc(pin.number, at: pin.centre, on: &canvas)
      if let beak { canvas.fill(beak, canvas.theme.ink, Tag(.connector, style: "beak"), in: .front) }
    }
  }

  /// The cross of a loss, the end of a wall, or the place of the node at the instant.
  private static func target(of disc: Discs.Disc, on panel: Panel) -> Target? {
    let axes = panel.axes
    guard !axes.time.isFolded(disc.at) else { return nil }
    if disc.tellsLoss || disc.node == nil && !panel.story.isFault(at: disc.at), let cross = panel.cross(dueAt: disc.at)
    {
      return Target(point: cross, clearance: 7)
    }
    if let wall = panel.walls.first(where: { $0.from == disc.at || $0.to == disc.at }) {
      let place = axes.point(along: axes.time.position(disc.at), across: axes.middle(after: wall.lane))
      return Target(point: place, clearance: Metrics.rightWall / 2 + Metrics.wallEnd)
    }
    let signed =
      panel.marks.first { $0.at == disc.at }?.node
      ?? panel.story.facts.leaderships.first { $0.stretch.from == disc.at }?.node
    guard let node = disc.node ?? signed, let lane = panel.lanes[node], !panel.story.isCutOrHeal(at: disc.at) else {
      return nil
    }
    let place = axes.point(disc.at, node)
    let isBroad =
      lane.stretches.contains { $0.condition.isRibbon && $0.from <= disc.at && disc.at <= $0.to }
      || panel.pills.contains { $0.rect?.contains(place) ?? false }
    return Target(point: place, clearance: isBroad ? panel.style.ribbon - 1.5 : 0)
  }

  /// Above and below its target, ever farther aside; and level with it.
  private static func places(of number: Int, at target: Target) -> [Pin] {
    let near = max(target.clearance + 1.5, 5) + radius + 2 * air
    let offsets = [0, 7, 15, 24, 34, 46, -5].flatMap { farther in
      [0.0, 9, -9, 17, -17, 25, -25, 34, -34, 46, -46].flatMap {
        [Point($0, -near - farther), Point($0, near + farther)]
      }
    }
    let stemmed = offsets.filter { $0.length >= near }.map { offset in
      let (centre, foot) = (target.point + offset, target.point + Point(0, offset.y < 0 ? -1 : 1) * target.clearance)
      let way = foot - centre
      return Pin(
        number: number, centre: centre, stem: Segment(centre + way * (radius / way.length), foot),
        isLow: abs(offset.y) < near)
    }
    return stemmed
      + ([0.0] + [14, 19, 23, 27, 33, 41].flatMap { [$0, -$0] }).map {
        Pin(number: number, centre: target.point - Point($0, 0), offset: $0)
      }
  }

  private static func box(of pin: Pin) -> Rect { Rect(center: pin.centre, width: 2 * radius, height: 2 * radius) }

  /// The length of its stem, and more for each line or lane that this crosses or runs beside; infinite where the disc would cover something, or
  /// the stem words or a ribbon. Level with its target it may lie on that lane, but not on the end of a ribbon.
  private static func cost(of pin: Pin, among obstacles: LabelPlacer.Obstacles, in area: Rect) -> Double {
    let (room, reach) = (OrientedBox(box(of: pin).inset(by: 1 - air)), box(of: pin).inset(by: -9 * radius))
    func bears(_ lane: Rect) -> Bool {
      abs(lane.center.y - pin.centre.y) < 1
        && (lane.height < 2 || lane.minX < room.bounds.minX && room.bounds.maxX < lane.maxX)
    }
    let solids = obstacles.solids.near(reach).filter { pin.stem != nil || !bears($0.bounds) }
    let texts = obstacles.texts.near(reach)
    let lines = obstacles.messages.near(reach).map(\.segment) + obstacles.heads.near(reach).map(\.segment)
    let distances = lines.map { $0.distance(to: pin.centre) - radius }
    guard area.inset(by: radius - 4).contains(pin.centre),
      distances.allSatisfy({ $0 >= (pin.stem == nil ? halo : air + 1) }),
      !(solids + texts + obstacles.crosses.near(reach)).contains(where: room.overlaps)
    else { return .infinity }
    let crowding = distances.contains { $0 < 3 * air } ? 4.0 : 0
    guard let stem = pin.stem else {
      let isOnLane = obstacles.solids.near(reach).contains { bears($0.bounds) }
      guard abs(pin.offset) > 33 else { return worthOfLevel + crowding + (isOnLane ? worthOfLevel : 0) }
      // From afar its beak must have nothing else to point at.
      let way = Segment(pin.centre, pin.centre + Point(pin.offset - 16 * pin.facing, 0))
      let between = obstacles.solids.near(way.bounds.inset(by: -1)).filter { !bears($0.bounds) } + texts
      let isClear = !between.contains { $0.isTouched(by: way) }
      return isOnLane && isClear ? 2 * worthOfLevel + abs(pin.offset) : .infinity
    }
    let outer = Segment(stem.start, stem.end.toward(stem.start, by: min(14 / stem.length, 1)))
    let passed = solids.filter { $0.isTouched(by: outer) }
    guard !texts.contains(where: { $0.grown(by: 1.5).isTouched(by: stem) }), passed.allSatisfy({ $0.bounds.height < 2 })
    else { return .infinity }
    let beside = lines.count { line in [0.2, 0.5].contains { line.distance(to: stem.point(at: $0)) < 3 } }
    return stem.length + 9 * Double(beside) + 60 * Double(passed.count) + crowding + (pin.isLow ? 2 * worthOfLevel : 0)
  }

  /// A place level with the target is as good as one with a stem of so many pixels; on a lane, of twice as many.
  private static let worthOfLevel = 20.0
}

extension DrawnRun {
  fileprivate func isCutOrHeal(at instant: Instant) -> Bool {
    facts.cuts.contains { $0.stretch.from == instant || $0.stretch.to == instant }
  }
}
