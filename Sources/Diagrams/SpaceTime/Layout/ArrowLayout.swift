import Facts
import Scenes
import Timelines

/// Where one message runs on the page.
struct ArrowLayout {
  let arrow: Arrow
  /// From edge to edge of what lies on both lanes, each end at the true instant of its event.
  var flight: Segment
  /// What is drawn of it: clipped to lane edges, and ended where it was lost.
  var visible: Segment
  /// `visible` without the gaps where it tunnels under lanes.
  var pieces: [Segment]
  /// Where it was lost, with the size of its cross.
  var cross: (at: Point, radius: Double)?
  /// The faint rest of the way of a lost message, without the gaps where it passes lanes.
  var ghosts: [Segment] = []
  /// Where nothing more is known of it.
  var unknownEnd: Point?
  /// False for messages that are lost, unknown, or leave the picture before they arrive.
  var reachesTarget: Bool
  /// Short stretches where it passes over another message, drawn in the colour of the page under it.
  var bridges: [Segment] = []
}

/// Lays out the messages of a panel.
struct ArrowLayouter {
  let axes: Axes
  let lanes: [NodeID: Lane]
  let walls: [Wall]
  /// What dies at one does so while it lasts.
  let cuts: [Cut]
  var pills: [PillLayout]
  let marks: [MarkLayout]
  let ribbon: Double
  /// The plot ends here, along the axis; messages on their way are cut off at it.
  let end: Double
  /// In an enlargement, messages of which only a few pixels are on the page are left to the overview.
  let dropsFragments: Bool
  /// Whether crosses of lost messages stand in the middle between two lanes, where there is room for no other place.
  var crossesMidway = false
  /// Free space between what lies on a lane and the messages of that lane, and round lanes that messages pass; 1 is that
  /// of pictures of their own.
  var air = 1.0
  /// Half of the gap at a lane that is only a line, in pixels; nil for what goes with ``air``.
  var gapAtLine: Double?
  /// By step of a sender: the lanes at which its upright broadcast arrives. It has no gap there, or it would seem to be passed on.
  var served: [NodeStep: [NodeID]] = [:]
  var nudges = Nudges()
  /// Narrower than ribbons, along lanes.
  var bands: [Rect] = []

  /// All arrows with their crosses placed, the routine first and the rare last, so that the rare lies on top.
  func layouts(of arrows: [Arrow]) -> [ArrowLayout] {
    let arrows = arrows.enumerated().sorted { ($1.element.priority, $0.offset) < ($0.element.priority, $1.offset) }
      .map(\.element)
    let straight = arrows.map(flight)
    let layouts = zip(arrows, straight).enumerated().compactMap { index, pair in
      layout(pair.0, flight: pair.1, others: straight, own: index)
    }
    return standingApart(Self.sharingUnknownEnds(layouts))
  }

  /// Messages that end unknown at one place share one question mark.
  private static func sharingUnknownEnds(_ layouts: [ArrowLayout]) -> [ArrowLayout] {
    var taken: [Point] = []
    return layouts.map { layout in
      guard let end = layout.unknownEnd else { return layout }
      var layout = layout
      if taken.contains(where: { ($0 - end).length < 10 }) { layout.unknownEnd = nil }
      taken.append(end)
      return layout
    }
  }

  /// Half of a pill, and the air of a tunnel under it.
  private static let clearOfNextLane = 14.0

  /// Both ends have the time of their events; only their places across the lanes give way to what lies there.
  func flight(of arrow: Arrow) -> Segment {
    let (from, to) = (axes.across(arrow.source), axes.across(arrow.target))
    let way = to < from ? -1.0 : 1.0
    // Where lanes stand close, something of the line remains.
    let room = max(abs(to - from) / 2 - 4, 0)
    func end(_ instant: Instant, _ node: NodeID, _ across: Double, _ way: Double) -> Point {
      let along = axes.time.extrapolated(instant) + nudges[arrow, at: instant]
      // A line that began under the next lane would seem to come from there.
      let next = axes.positions.map { way * ($0 - across) }.filter { $0 > 0 }.min() ?? .infinity
      let offset = min(reach(of: node, along, way), room, max(next - Self.clearOfNextLane, next / 2))
      return axes.point(along: along, across: across + way * offset)
    }
    let line = Segment(end(arrow.start, arrow.source, from, way), end(arrow.landing, arrow.target, to, -way))
    return Segment(line.start, line.end - axes.point(along: 0, across: way * wing(of: line, arrow)))
  }

  /// By how many pixels the head of a flat line would lie under the pill or the ribbon at which it ends.
  private func wing(of line: Segment, _ arrow: Arrow) -> Double {
    let way = line.end - line.start
    guard arrow.fate == .received, abs(axes.across(line.end) - axes.across(arrow.target)) > ribbon else { return 0 }
    let pen = Panel.Pen(arrow, .gist, theme: .light)
    let half = pen.half + (pen.head == .filled ? 0.5 : 1.5)
    guard abs(axes.across(way)) > 2 * half, way.length > 3 * pen.length else { return 0 }
    return max(half * abs(axes.along(way)) - pen.length * abs(axes.across(way)), 0) / way.length
  }

  /// Nil when nothing of the message is on the page: it was lost before the window begins, or has lain at its target since.
  private func layout(_ arrow: Arrow, flight: Segment, others: [Segment], own: Int) -> ArrowLayout? {
    if arrow.wait > .zero, axes.along(flight.end) < axes.time.start { return nil }
    let window = windowed(flight)
    var begin = min(window.from, max(window.to - Self.least(of: flight), 0))
    if window.from > 0, window.to == 1, arrow.fate == .received || arrow.fate == .unsent {
      if dropsFragments, flight.length * (1 - begin) < 10 { return nil }
      begin = min(begin, entry(of: flight))
    }
    let full = Segment(flight.point(at: begin), flight.point(at: max(begin, window.to)))
    var result = ArrowLayout(
      arrow: arrow, flight: flight, visible: full, pieces: [], cross: nil, unknownEnd: nil,
      reachesTarget: true)
    switch arrow.fate {
    case .lost(.partition):
      if let stop = stopAtWall(flight, arrow) {
        result.visible = seen(upTo: stop, full, flight)
        let way = axes.across(flight.end) > axes.across(flight.start) ? 1.0 : -1.0
        if way * (axes.across(result.visible.end) - axes.across(result.visible.start)) < 0 {
          result.visible = Segment(result.visible.end - axes.point(along: 0, across: 2 * way), result.visible.end)
        }
        result.cross = (result.visible.end, 2.8)
      } else {
        place(crossIn: &result, from: begin, others: others, own: own)
        result.cross?.radius = 2.8
      }
      result.reachesTarget = false
    case .lost(.refused):
      result.reachesTarget = false
      if window.to < 1 { break }
      // It arrives and is turned away at the door.
      let back = min(10, full.length * 0.4)
      let stop = full.end + (full.start - full.end) * (back / max(full.length, 1))
      result.visible = Segment(full.start, stop)
      result.cross = (stop, 4.5)
    case .lost(.byzantine):
      keepBack(&result, from: full)
      result.reachesTarget = false
    case .lost:
      place(crossIn: &result, from: begin, others: others, own: own)
      result.reachesTarget = false
    case .unseen:
      var end: Point
      if crossesMidway {
        // Lanes stand close: the line ends in the middle between two, and the question mark beside its end.
        let stop = flight.point(at: min(max(midway(of: arrow, flight), begin), window.to))
        result.visible = Segment(full.start, stop)
        end = stop + axes.point(along: 6, across: 0)
      } else {
        // The question mark stands a little behind the point at which the line ends.
        let stop =
          stopAtWall(flight, arrow).map { $0 + (full.start - $0) * (15 / max((full.start - $0).length, 30)) }
          ?? full.point(at: openFraction(of: full, others: others, own: own))
        result.visible = Segment(full.start, stop)
        end = stop + (stop - full.start) * (8 / max((stop - full.start).length, 1))
      }
      // On another message's line it would speak of that message: it steps aside.
      let isTaken = others.enumerated().contains { $0.offset != own && $0.element.distance(to: end) < 6 }
      if isTaken { end = end + axes.point(along: axes.along(end) + 7 < self.end ? 7 : -7, across: 0) }
      end = axes.point(
        along: min(max(axes.along(end), axes.time.start), self.end + 4),
        across: min(max(axes.across(end), axes.positions.min() ?? 0), axes.positions.max() ?? 0))
      result.unknownEnd = end
      result.reachesTarget = false
    case .onItsWay:
      let last = beforeEnd(flight, from: full.start)
      let stop = wallAhead(of: flight).map(flight.point(at:))
      result.visible = Segment(full.start, stop.map { axes.along($0) < axes.along(last) ? $0 : last } ?? last)
      result.reachesTarget = false
    case .received, .unsent: break
    }
    if window.to < 1, arrow.fate != .lost(.byzantine) {
      // It leaves the picture: what happens to it later is not on this page.
      let last = axes.along(full.end)
      if axes.along(result.visible.end) >= last - 0.01 {
        guard let rest = cutOff(full, flight, window.to) else { return nil }
        result.visible = rest
        result.cross = nil
        result.ghosts = []
        result.unknownEnd = nil
        result.reachesTarget = false
      }
    }
    if axes.along(flight.end) > axes.along(flight.start), axes.along(result.visible.end) < axes.along(full.start) {
      return nil
    }
    if dropsFragments, window.to < 1 || window.from > 0, result.visible.length < 10 { return nil }
    result.pieces = tunnelled(result.visible, arrow)
    if result.reachesTarget, let legs = bent(full, arrow) {
      // The head stands on the last leg.
      (result.flight, result.visible) = (legs[legs.count - 1], legs[legs.count - 1])
      result.pieces = legs.flatMap { tunnelled($0, arrow) }
    }
    // It gets to its target after the picture ends, whatever awaits it there, and has a cut to get past before that.
    if window.to < 1, ![.onItsWay, .lost(.partition), .lost(.byzantine)].contains(arrow.fate),
      let legs = bent(Segment(full.start, flight.end), arrow)
    {
      let seen = legs.compactMap(beforeEnd)
      guard let last = seen.last else { return nil }
      result.visible = last
      result.pieces = seen.flatMap { tunnelled($0, arrow) }
    }
    return result
  }

  /// The part of a line that is on the page; nil when none is.
  private func beforeEnd(_ line: Segment) -> Segment? {
    let (start, stop) = (axes.along(line.start), axes.along(line.end))
    if start >= end { return nil }
    return stop <= end ? line : Segment(line.start, line.point(at: (end - start) / (stop - start)))
  }

  /// A message that arrives although a cut lay in its way was there before it, or after the heal: its line bends round the
  /// end of the wall. Nil when it meets none.
  private func bent(_ line: Segment, _ arrow: Arrow) -> [Segment]? {
    var legs = [line]
    var met: [Int] = []
    // Past one wall it may run into another.
    while true {
      let others = walls.indices.filter { !met.contains($0) && meets(walls[$0], legs) }
      if others.isEmpty { return met.isEmpty ? nil : legs }
      met += others
      legs = self.legs(of: line, past: met.map { walls[$0] }, arrow)
    }
  }

  /// Whether any of the lines runs through the wall.
  func meets(_ wall: Wall, _ legs: [Segment]) -> Bool {
    legs.contains { $0.length(inside: axes.rect(of: wall)) > 0 }
  }

  private func legs(of line: Segment, past met: [Wall], _ arrow: Arrow) -> [Segment] {
    let way = axes.across(line.end) > axes.across(line.start) ? 1.0 : -1.0
    // A message that was there before several walls has passed them all before the first of them stood.
    let first = met.filter { arrow.start < $0.from }.map(\.along.lowerBound).min() ?? 0
    let corners = met.sorted { way * $0.across.lowerBound < way * $1.across.lowerBound }.map { wall -> Point in
      // Past the wall before it stands, or in front of it until it is gone.
      let isBefore = arrow.start < wall.from
      let (near, far) =
        way > 0
        ? (wall.across.lowerBound - 2, wall.across.upperBound + 2)
        : (wall.across.upperBound + 2, wall.across.lowerBound - 2)
      return axes.point(
        along: isBefore ? first - 2.5 : wall.along.upperBound + 2.5, across: isBefore ? far : near)
    }
    let points = [line.start] + corners + [line.end]
    return zip(points, points.dropFirst()).map { Segment($0, $1) }
  }

  /// What is seen of a message that leaves the page. Sent at its very end, it shows a stub, at most a little beyond the end
  /// of the plot; nil when that is too far in an enlargement, since the overview shows it.
  private func cutOff(_ full: Segment, _ flight: Segment, _ end: Double) -> Segment? {
    guard end <= Self.least(of: flight) else { return full }
    let stub = Segment(flight.start, flight.point(at: min(4 / max(flight.length, 4), 1)))
    let beyond = axes.along(stub.end) - self.end - 9
    if beyond <= 0 { return stub }
    let back = axes.point(along: -beyond, across: 0)
    return dropsFragments ? nil : Segment(stub.start + back, stub.end + back)
  }

  /// Where a message that arrives right after the page begins comes into sight: a little before, so that its head has a line.
  private func entry(of flight: Segment) -> Double {
    let along = axes.along(flight.end) - axes.along(flight.start)
    let least = (axes.time.start - 12 - axes.along(flight.start)) / max(along, 1)
    return max(1 - 14 / max(flight.length, 14), least, 0)
  }

  /// The fraction of a flight of any length that stays to be drawn: a few pixels at most.
  private static func least(of flight: Segment) -> Double { min(0.02, 4 / max(flight.length, 1)) }

  /// The part of the flight that lies between both ends of the time axis, as fractions.
  private func windowed(_ flight: Segment) -> (from: Double, to: Double) {
    let (start, stop) = (axes.along(flight.start), axes.along(flight.end))
    guard stop > start else { return (0, 1) }
    let from = max(0, (axes.time.start - start) / (stop - start))
    let to = min(1, (end - start) / (stop - start))
    return (min(from, 1), max(to, 0))
  }

  // MARK: Ends

  /// How far what lies on a lane at a place along it reaches to one side, which is 1 or −1: the line, a ribbon, a pill or
  /// a mark.
  private func reach(of node: NodeID, _ along: Double, _ side: Double) -> Double {
    let lane = axes.across(node)
    let boxes =
      pills.filter { $0.node == node }.compactMap { $0.rect?.inset(by: -0.7) }
      + marks.filter { $0.node == node && $0.outside == nil }.map(\.rect)
    let point = axes.point(along: along, across: lane)
    let edges = boxes.filter { box in
      axes.orientation == .down
        ? box.minY <= point.y && point.y <= box.maxY : box.minX <= point.x && point.x <= box.maxX
    }.map { box in
      let (near, far) = axes.orientation == .down ? (box.minX, box.maxX) : (box.minY, box.maxY)
      return side > 0 ? far - lane : lane - near
    }
    // A line that ends far off the page would run along whatever ribbon is on it.
    let isOffPage = along < axes.time.start || along > end
    let meetsRibbon =
      isOffPage ? lanes[node]?.stretches.contains(where: \.condition.isRibbon) ?? false : isOverRibbon(point, node)
    return max(edges.max() ?? 0, meetsRibbon ? ribbon + 0.6 : 0.8, halfOfBand(at: point) + 0.6) + 0.4 * air
  }

  /// Zero where none lies at that point of a lane.
  private func halfOfBand(at point: Point) -> Double {
    bands.first { $0.distance(to: point) < 0.5 }.map { (axes.orientation == .down ? $0.width : $0.height) / 2 } ?? 0
  }

  private func isOverRibbon(_ point: Point, _ node: NodeID) -> Bool {
    let along = axes.along(point)
    return lanes[node]?.stretches.contains {
      // The head of a message that arrives right after its end would lie on it.
      $0.condition.isRibbon && axes.time.position($0.from) <= along && along <= axes.time.position($0.to) + 0.9
    } ?? false
  }

  private func beforeEnd(_ flight: Segment, from start: Point) -> Point {
    let along = axes.along(flight.end) - axes.along(flight.start)
    guard along > 0 else { return flight.point(at: 0.6) }
    let fraction = min((end - axes.along(flight.start)) / along, 0.85)
    return flight.point(at: max(fraction, 0))
  }

  // MARK: Tunnels

  /// The segment without the parts that pass under lanes between its two nodes.
  func tunnelled(_ segment: Segment, _ arrow: Arrow) -> [Segment] {
    let (start, end) = (axes.across(segment.start), axes.across(segment.end))
    guard abs(end - start) > 1 else { return [segment] }
    var gaps: [ClosedRange<Double>] = []
    for (node, position) in zip(axes.lanes, axes.positions) where node != arrow.source && node != arrow.target {
      // A line that comes onto the page beneath a ribbon is still passing that lane.
      let emerges =
        axes.along(segment.start) < axes.time.start + 0.01 && abs(position - start) < ribbon
        && isOverRibbon(segment.start, node)
      guard emerges || min(start, end) < position && position < max(start, end) else { continue }
      let middle = (position - start) / (end - start)
      if served[arrow.departure]?.contains(node) == true, !isOverRibbon(segment.point(at: middle), node) { continue }
      // Among many lanes a slanted line that crosses beside the end of a ribbon often meets its corner.
      let edges = (axes.hasManyLanes ? [-ribbon, ribbon] : []).map { middle + $0 / abs(end - start) }
      let meetsCorner = edges.contains { (0...1).contains($0) && isOverRibbon(segment.point(at: $0), node) }
      let gap = gapHalf(at: segment.point(at: max(middle, 0)), node)
      let half = max(gap, meetsCorner ? ribbon + Metrics.tunnel * air : 0) / abs(end - start)
      gaps.append((middle - half)...(middle + half))
    }
    if let corner = corner(of: arrow.target, cutBy: segment) { gaps.append(corner) }
    gaps.sort { $0.lowerBound < $1.lowerBound }
    var pieces: [Segment] = []
    var from = 0.0
    for gap in gaps {
      if gap.lowerBound > from { pieces.append(Segment(segment.point(at: from), segment.point(at: gap.lowerBound))) }
      from = max(from, gap.upperBound)
    }
    if from < 1 { pieces.append(Segment(segment.point(at: from), segment.end)) }
    // Less than that is a speck, unless it is all that shows where the line begins.
    let seen = pieces.filter { $0.length > 4 || $0.start == segment.start && $0.length > 0.5 }
    return seen.isEmpty ? [segment] : seen
  }

  /// The part of a flat line that runs through the end of a solid ribbon before it arrives behind that, in fractions; nil where none does.
  private func corner(of target: NodeID, cutBy line: Segment) -> ClosedRange<Double>? {
    let (rest, way) = (abs(axes.across(line.end) - axes.across(target)), line.end - line.start)
    let entry = 1 - (ribbon + 0.6 - rest) / abs(axes.across(way))
    guard rest < ribbon, entry > 0, axes.along(way) > 0 else { return nil }
    let along = axes.along(line.point(at: entry))
    let solid = lanes[target]?.stretches.first {
      $0.isSolid && axes.time.position($0.from) <= along && along < axes.time.position($0.to)
    }
    guard let exit = solid.map({ (axes.time.position($0.to) + 1 - axes.along(line.start)) / axes.along(way) }),
      (1 - exit) * line.length > 8
    else { return nil }
    return entry...exit
  }

  /// Half of the gap across a lane: what lies there, and a little air.
  private func gapHalf(at point: Point, _ node: NodeID) -> Double {
    for rect in pills.filter({ $0.node == node }).compactMap(\.rect) {
      let box = rect.inset(by: -6)
      if point.x >= box.minX, point.x <= box.maxX, point.y >= box.minY, point.y <= box.maxY {
        return (axes.orientation == .down ? rect.width : rect.height) / 2 + (axes.hasManyLanes ? 4 : 8)
      }
    }
    if isOverRibbon(point, node) { return ribbon + Metrics.tunnel * air }
    return max(gapAtLine ?? 1 + (Metrics.tunnel + 2) * air, halfOfBand(at: point) + Metrics.tunnel * air)
  }
}
