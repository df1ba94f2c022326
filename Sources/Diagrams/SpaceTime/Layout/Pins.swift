import Facts
import Scenes
import Telling
import Timelines

/// The discs of remarks at the very places of which they tell, each on a short stem, or level with it and with a beak.
///
/// Among many lanes a disc at the edge of the plot says when, and not where: it seems to speak of the nearest lane. One that finds no
/// free place near its event stays there, with a dotted line down to it.
private struct Pins {
  private struct Pin {
    var number: Int
    var centre: Point
    /// Nil for one that stands level with its target, right beside it.
    var stem: Segment?
    /// Of one that stands level: how far ahead of it along the axis its target is, in pixels.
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
  private let axes: Axes
  /// Whether a stem may have to pass bars.
  private let hasBars: Bool
  private var pins: [Pin] = []
  /// The discs that have no pin.
  private(set) var rest: [Discs.Disc] = []
  /// Those whose pin lies on a ribbon.
  private(set) var onRibbons: [Discs.Disc] = []
  /// From the row above the plot to the events of the ``rest``.
  private var plumbLines: [Segment] = []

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
    (paper, axes, hasBars, rest) = (panel.style.paper, panel.axes, panel.style.hasBars, discs)
    guard panel.story.timeline.nodes.count > 3 || panel.story.showsGist || panel.story.showsDecisive, !discs.isEmpty
    else { return }
    var obstacles = panel.obstacles(taken + panel.doubts.map(\.bar))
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
    (pins, rest, onRibbons, plumbLines) = ([], [], [], [])
    // Like a pill, a disc may stand a little beyond the ends of the plot.
    let area = Rect(minX: panel.area.minX - 8, minY: panel.area.minY, maxX: panel.area.maxX + 4, maxY: panel.area.maxY)
    for disc in discs {
      let target = Self.target(of: disc, on: panel)
      // No lane leads from a beak to a cross.
      let places = (target.map { self.places(of: disc.first, at: $0) } ?? []).filter {
        !disc.tellsLoss || !panel.story.showsOutcomes || abs($0.offset) < 2 * Self.radius
      }
      // Neighbours are read in the direction of time.
      let costs = places.map { pin in
        let isReversed =
          pins.last.map { axes.along(pin.centre) < axes.along($0.centre) && ($0.centre - pin.centre).length < 60 }
          ?? false
        return cost(of: pin, among: obstacles, in: area) + (isReversed ? Self.worthOfLevel : 0)
      }
      guard let least = costs.min(), least < .infinity, let best = costs.firstIndex(of: least) else {
        rest.append(disc)
        // Above the first lane it needs none.
        if let target, axes.orientation == .right, target.point.y > (axes.positions.first ?? 0) + 1 {
          let top = Point(target.point.x, panel.area.minY + 2 * Self.radius + 3)
          plumbLines.append(Segment(top, target.point - Point(0, target.clearance)))
        }
        continue
      }
      pins.append(places[best])
      if places[best].stem == nil, obstacles.isRibbon(at: places[best].centre, axes) { onRibbons.append(disc) }
      obstacles.texts.insert([Self.box(of: places[best])])
    }
  }

  /// What discs and stems cover, with their air.
  var boxes: [Rect] {
    pins.flatMap { [Self.box(of: $0).inset(by: -Self.air)] + [$0.stem?.bounds.inset(by: -2)].compactMap(\.self) }
  }

  func draw(_ page: Page, on canvas: inout Canvas) {
    for line in plumbLines {
      canvas.stroke(
        .line(line.start, line.end), canvas.theme.ink, width: 0.9, dash: [1.5, 2], Tag(.grid, style: "plumb line"),
        in: .band)
    }
    for pin in pins {
      if let stem = pin.stem {
        if hasBars { canvas.stroke(.line(stem.start, stem.end), paper, width: 4, Tag(.halo), in: .band) }
        canvas.stroke(.line(stem.start, stem.end), canvas.theme.ink, width: 1, Tag(.connector, style: "pin"), in: .band)
      } else {
        canvas.fill(.circle(pin.centre, radius: Self.radius + Self.halo), paper, Tag(.halo), in: .front)
      }
      // Without a beak it would pass for an event of its own, at another time.
      let corners = [(0.6, -0.72), (1.55, 0), (0.6, 0.72)].map {
        pin.centre + axes.point(along: $0 * pin.facing, across: $1) * Self.radius
      }
      let beak = pin.facing == 0 ? nil : Path.polyline(corners, closed: true)
      if let beak { canvas.stroke(beak, paper, width: Self.halo, Tag(.halo), in: .front) }
      page.drawDisc(pin.number, at: pin.centre, on: &canvas)
      if let beak { canvas.fill(beak, canvas.theme.ink, Tag(.connector, style: "beak"), in: .front) }
    }
  }

  /// The cross of a loss, the end of a wall, or the place of the node at the instant.
  private static func target(of disc: Discs.Disc, on panel: Panel) -> Target? {
    let axes = panel.axes
    guard !axes.time.isFolded(disc.at), !disc.isNote || disc.node != nil else { return nil }
    // In rounds, what is lost is due in the very instant in which others hear.
    let isOfOther = panel.story.isFault(at: disc.at) || panel.story.facts.spreads.first?.half == disc.at
    if disc.tellsLoss || disc.node == nil && !isOfOther, let cross = panel.cross(dueAt: disc.at) {
      return Target(point: cross, clearance: 7)
    }
    // Where lines are ticks, one that is refused is below the lane of its target.
    if disc.node == nil, !panel.style.hasBars, !panel.story.isFault(at: disc.at),
      let lost = panel.story.arrows.first(where: { $0.fate == .lost(.refused) && $0.end == disc.at }),
      panel.lanes[lost.target] != nil
    {
      return Target(point: axes.point(disc.at, lost.target) + axes.point(along: 0, across: 4), clearance: 5)
    }
    let isOutage = panel.story.facts.outages.contains { $0.node == disc.node && $0.stretch.from == disc.at }
    let isOfNode = disc.tellsFallOrReturn || disc.isNote
    let isOfCut = panel.story.isCutOrHeal(at: disc.at) && !isOfNode
    if isOfCut, let wall = panel.walls.first(where: { $0.from == disc.at || $0.to == disc.at }) {
      let place = axes.point(along: axes.time.position(disc.at), across: axes.middle(after: wall.lane))
      return Target(point: place, clearance: Metrics.rightWall / 2 + Metrics.wallEnd)
    }
    if !isOutage, !isOfNode, let corner = panel.cornerOfEnclosure(at: disc.at) {
      return Target(point: corner + Point(0, 8), clearance: 8)
    }
    let signed =
      panel.marks.first { $0.at == disc.at }?.node ?? panel.story.victor(at: disc.at)
      ?? panel.story.subject(at: disc.at, among: axes.lanes)
    guard let node = disc.node ?? signed, let lane = panel.lanes[node],
      isOutage && panel.story.isChronicle || !isOfCut
    else {
      return nil
    }
    let place = axes.point(disc.at, node)
    let isBroad =
      lane.stretches.contains { $0.condition.isRibbon && $0.from <= disc.at && disc.at <= $0.to }
      || panel.pills.contains { $0.rect?.contains(place) ?? false }
    // Across a lane that runs down, a pill is broader than any ribbon.
    let pill = panel.pills.lazy.compactMap(\.rect).first { axes.orientation == .down && $0.contains(place) }
    return Target(point: place, clearance: pill.map { $0.width / 2 } ?? (isBroad ? Metrics.pillHeight / 2 : 0))
  }

  /// On either side of its target's lane, ever farther aside; and level with it.
  private func places(of number: Int, at target: Target) -> [Pin] {
    let near = max(target.clearance + 1.5, 5) + Self.radius + 2 * Self.air
    let offsets = [0, 7, 15, 24, 34, 46, -5].flatMap { farther in
      [0.0, 9, -9, 17, -17, 25, -25, 34, -34, 46, -46].flatMap { along in
        [-near - farther, near + farther].map { axes.point(along: along, across: $0) }
      }
    }
    let stemmed = offsets.filter { $0.length >= near }.map { offset in
      let centre = target.point + offset
      let foot = target.point + axes.point(along: 0, across: axes.across(offset) < 0 ? -1 : 1) * target.clearance
      let way = foot - centre
      return Pin(
        number: number, centre: centre, stem: Segment(centre + way * (Self.radius / way.length), foot),
        isLow: abs(axes.across(offset)) < near)
    }
    return stemmed
      + ([0.0] + [14, 19, 23, 27, 33, 41].flatMap { [$0, -$0] }).map {
        Pin(number: number, centre: target.point - axes.point(along: $0, across: 0), offset: $0)
      }
  }

  private static func box(of pin: Pin) -> Rect { Rect(center: pin.centre, width: 2 * radius, height: 2 * radius) }

  /// The length of its stem, and more for each line or lane that this crosses or runs beside; infinite where the disc would cover something, or
  /// the stem words or a ribbon. Level with its target it may lie on that lane, but not on the end of a ribbon.
  private func cost(of pin: Pin, among obstacles: LabelPlacer.Obstacles, in area: Rect) -> Double {
    let (radius, air, worthOfLevel) = (Self.radius, Self.air, Self.worthOfLevel)
    let (room, reach) = (OrientedBox(Self.box(of: pin).inset(by: 1 - air)), Self.box(of: pin).inset(by: -9 * radius))
    func isLine(_ lane: Rect) -> Bool { axes.across(Point(lane.width, lane.height)) < 2 }
    func bears(_ lane: Rect) -> Bool {
      let (offset, length) = (lane.center - pin.centre, axes.along(Point(lane.width, lane.height)))
      return abs(axes.across(offset)) < 1
        && (isLine(lane) || abs(axes.along(offset)) < (length - room.bounds.width) / 2)
    }
    let solids = obstacles.solids.near(reach).filter { pin.stem != nil || !bears($0.bounds) }
    let texts = obstacles.texts.near(reach)
    let lines =
      (obstacles.messages.near(reach) + obstacles.faintLines.near(reach)).map(\.segment)
      + obstacles.heads.near(reach).map(\.segment)
    let distances = lines.map { $0.distance(to: pin.centre) - radius }
    guard area.inset(by: radius - 4).contains(pin.centre),
      distances.allSatisfy({ $0 >= (pin.stem == nil ? Self.halo : air + 1) }),
      !(solids + texts + obstacles.crosses.near(reach)).contains(where: room.overlaps)
    else { return .infinity }
    let crowding = distances.contains { $0 < 3 * air } ? 4.0 : 0
    guard let stem = pin.stem else {
      let beak = Segment(pin.centre, pin.centre + axes.point(along: 1.9 * radius * pin.facing, across: 0))
      if texts.contains(where: { $0.isTouched(by: beak) }) { return .infinity }
      let isOnLane = obstacles.solids.near(reach).contains { bears($0.bounds) }
      // On a ribbon it is dark on dark, and hides where that ends.
      let isOnRibbon = obstacles.solids.near(reach).contains { bears($0.bounds) && !isLine($0.bounds) }
      // Between lanes its beak would point at a line that passes before its target.
      let ahead = Segment(pin.centre, pin.centre + axes.point(along: pin.offset - 5 * pin.facing, across: 0))
      let isBarred = !isOnLane && lines.contains { OrientedBox(ahead.bounds.inset(by: -0.5)).isTouched(by: $0) }
      guard abs(pin.offset) > 33 else {
        return worthOfLevel * (isOnRibbon || isBarred ? 4 : isOnLane ? 2 : 1) + crowding
      }
      // From afar its beak must have nothing else to point at.
      let way = Segment(pin.centre, pin.centre + axes.point(along: pin.offset - 16 * pin.facing, across: 0))
      let between = obstacles.solids.near(way.bounds.inset(by: -1)).filter { !bears($0.bounds) } + texts
      let isClear = !between.contains { $0.isTouched(by: way) }
      return isOnLane && isClear ? 2 * worthOfLevel + abs(pin.offset) : .infinity
    }
    let outer = Segment(stem.start, stem.end.toward(stem.start, by: min(14 / stem.length, 1)))
    let passed = solids.filter { $0.isTouched(by: outer) }
    guard !texts.contains(where: { $0.grown(by: 1.5).isTouched(by: stem) }), passed.allSatisfy({ isLine($0.bounds) })
    else { return .infinity }
    let beside = lines.count { line in [0.2, 0.5].contains { line.distance(to: stem.point(at: $0)) < 3 } }
    let bars = hasBars && obstacles.crosses.near(stem.bounds).contains { $0.isTouched(by: outer) } ? 1 : 0
    return stem.length + 9 * Double(beside + bars) + 60 * Double(passed.count) + crowding
      + (pin.isLow ? 2 * worthOfLevel : 0)
  }

  /// A place level with the target is as good as one with a stem of so many pixels; on a lane of twice as many, on a ribbon of four times.
  private static let worthOfLevel = 20.0
}

extension Canvas {
  /// In the order of the alphabet.
  fileprivate func labels(without others: [String]) -> [String] {
    items.compactMap { if case .text(let text) = $0.shape, $0.tag.kind == .label { text.string } else { nil } }
      .filter { !others.contains($0) }.sorted()
  }
}

extension LabelPlacer.Obstacles {
  /// Whether something broader than the line of a lane lies there.
  fileprivate func isRibbon(at point: Point, _ axes: Axes) -> Bool {
    solids.near(Rect(center: point, width: 1, height: 1)).map(\.bounds).contains {
      $0.contains(point) && axes.across(Point($0.width, $0.height)) >= 2
    }
  }
}

extension Panel {
  /// Draws the panel and the discs of its remarks: as ``Pins``, or else at its edge.
  ///
  /// - Parameter drawRow: draws some of the discs at the edge, and returns what they cover. It is tried out first; its last call is for those that stay there.
  func draw(
    on canvas: inout Canvas, avoiding boxes: [Rect], with discs: [Discs.Disc], _ page: Page,
    drawRow: ([Discs.Disc], inout Canvas) -> [Rect]
  ) {
    // Words choose their places first, and leave the row to every disc that may then find none.
    let bare = canvas
    var trial = canvas
    let row = drawRow(discs, &trial)
    draw(on: &canvas, avoiding: boxes + row)
    var pins = Pins(discs, on: self, avoiding: boxes, on: canvas) { drawRow($0, &trial) }
    // Where words have taken all room from a disc, it chooses before them; one that has a poor place, only if that costs no words but those of a commit.
    let wishes = Pins(pins.rest + pins.onRibbons, on: self, avoiding: boxes, on: bare) { _ in [] }.boxes
    if !wishes.isEmpty {
      var again = bare
      draw(on: &again, avoiding: boxes + row + wishes)
      let others = Pins(discs, on: self, avoiding: boxes, on: again) { drawRow($0, &trial) }
      let commits = marks.filter { $0.kind == .commit }.flatMap(words)
      let keepsWords = canvas.labels(without: commits) == again.labels(without: commits)
      let isBetter = others.rest.count == pins.rest.count && others.onRibbons.count < pins.onRibbons.count && keepsWords
      if others.rest.count < pins.rest.count || isBetter { (canvas, pins) = (again, others) }
    }
    _ = drawRow(pins.rest, &canvas)
    pins.draw(page, on: &canvas)
  }
}

extension DrawnRun {
  /// Who begins to lead at an instant.
  func victor(at instant: Instant) -> NodeID? { facts.leaderships.first { $0.stretch.from == instant }?.node }

  /// At whose lane a remark on all belongs: a count of votes at who has stood last and still does, others at who goes down then; among
  /// decisive messages also at who ends a lead.
  fileprivate func subject(at instant: Instant, among lanes: [NodeID]) -> NodeID? {
    let tallied = caption.callouts.filter { $0.at == instant }.compactMap(\.tallied)
    let candidacies = facts.elections.filter { tallied.contains($0.term) }.flatMap(\.candidacies)
    let candidate = candidacies.last { lanes.contains($0.node) && $0.start <= instant && instant <= $0.end ?? .never }
    let told = candidate?.node ?? facts.outages.first { $0.stretch.from == instant }?.node
    guard showsDecisive else { return told }
    return told
      ?? facts.leaderships.first { $0.stretch.to == instant }?.node
      ?? facts.membershipChanges.first { $0.at == instant }.flatMap {
        ($0.joined + $0.joinedAsLearners + $0.promoted + $0.left).first
      }
  }

  fileprivate func isCutOrHeal(at instant: Instant) -> Bool {
    facts.cuts.contains { $0.stretch.beginsOrEnds(at: instant) }
  }
}
