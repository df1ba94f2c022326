import Facts
import Scenes
import Timelines

// Messages that do not arrive: where they end, and where their crosses stand.

extension ArrowLayouter {
  /// The part of its way, in fractions of it, on which a message can have died. Beside a lane a cross needs room.
  private func deadly(_ arrow: Arrow, _ flight: Segment) -> ClosedRange<Double> {
    let (sent, due) = (axes.along(flight.start), axes.along(flight.end))
    guard due > sent, let loss = arrow.loss(cuts, lanes[arrow.target]) else { return 0...1 }
    let room = min(Self.laneRoom / max(abs(axes.across(flight.end) - axes.across(flight.start)), 1), 0.5)
    func fraction(_ instant: Instant) -> Double {
      min(max((axes.time.extrapolated(instant) - sent) / (due - sent), room), 1 - room)
    }
    return fraction(loss.lowerBound)...fraction(loss.upperBound)
  }

  /// Where a message stops that had come so far. Beside a lane it may wait for what ends it: a node that stands still, and
  /// then crashes.
  private func stop(at fraction: Double, _ arrow: Arrow, _ flight: Segment) -> Point {
    let place = flight.point(at: fraction)
    guard let loss = arrow.loss(cuts, lanes[arrow.target]) else { return place }
    let (first, last) = (axes.time.extrapolated(loss.lowerBound), axes.time.extrapolated(loss.upperBound))
    return axes.point(along: min(max(axes.along(place), first), last), across: axes.across(place))
  }

  /// From the middle of a lane to that of a cross beside it.
  static let laneRoom = 14.0

  /// The nearest fraction to `wish` on the part of the way on which the message can have died, and on no lane.
  private func nearest(to wish: Double, _ arrow: Arrow, _ flight: Segment) -> Double {
    let range = deadly(arrow, flight)
    let place = min(max(wish, range.lowerBound), range.upperBound)
    let across = axes.across(flight.point(at: place))
    guard let lane = axes.positions.first(where: { abs($0 - across) < max(12, ribbon + 4.5) }) else { return place }
    let room = max(Self.laneRoom, ribbon + 6)
    let sides = [-room, room].map { fraction(of: flight, across: lane + $0) }
    return sides.filter(range.contains).min { abs($0 - place) < abs($1 - place) } ?? place
  }

  /// What a liar withholds never leaves, and takes no time: a stub ends at the instant of its sending, before the next lane, the longer
  /// the farther its target is. A faint line points to that.
  func keepBack(_ layout: inout ArrowLayout, from full: Segment) {
    let (flight, lanes) = (layout.flight, lanesPassed(by: layout.arrow))
    let (start, way) = (axes.across(flight.start), axes.across(flight.end) > axes.across(flight.start) ? 1.0 : -1.0)
    let room = max(abs(lanes[1].at - start) - ribbon - 7, 4)
    let length = min(min(max(22, room * 0.35), room * 0.6) + 13 * Double(lanes.count - 2), room)
    let stop = axes.point(along: axes.along(flight.start), across: start + way * length)
    layout.visible = seen(upTo: stop, full, flight)
    layout.cross = (layout.visible.end, 5.5)
    guard !crossesMidway, layout.visible.end == stop else { return }
    let rest = Segment(stop, flight.end)
    let ghost = Segment(rest.point(at: 8 / max(rest.length, 16)), rest.point(at: min(30 / max(rest.length, 1), 0.8)))
    if axes.along(ghost.end) <= end, wallAhead(of: ghost) == nil { layout.ghosts = tunnelled(ghost, layout.arrow) }
  }

  /// Messages that die at one spot of a wall end beside each other, or one behind the other as far as their lines are long enough: crosses on
  /// top of each other could not be counted. Not where bars stand, which count losses themselves.
  func standingApart(_ layouts: [ArrowLayout]) -> [ArrowLayout] {
    guard axes.bars.isEmpty else { return layouts }
    let distance = 7.0
    let signs = pills.compactMap(\.rect) + marks.map(\.rect)
    var taken: [Point] = []
    return layouts.map { layout in
      guard let cross = layout.cross, cross.radius < 4 else { return layout }
      let line = layout.visible
      let loss = layout.arrow.loss(cuts, lanes[layout.arrow.target])
      let (first, last) =
        loss.map { (axes.time.extrapolated($0.lowerBound), axes.time.extrapolated($0.upperBound)) } ?? (0, 0)
      let earlier = stride(from: distance, through: max(line.length - 1.5 * distance, 0), by: distance).map { back in
        line.end + (line.start - line.end) * (back / max(line.length, 1))
      }
      let places = [line.end] + laterPlaces(of: layout, every: distance + 1) + earlier
      let free = places.first { place in
        taken.allSatisfy { ($0 - place).length > distance - 1.5 }
          && (place == line.end || axes.along(place) >= first)
          && (place == line.end || !signs.contains { $0.touches(around(place, 9)) } && isOffLanes(place))
          && !hasLane(between: place, line.end)
      }
      var layout = layout
      // Without room they are one cross: two that nearly coincide would be a blot.
      let shared = taken.first { ($0 - line.end).length < 3 && first <= axes.along($0) && axes.along($0) <= last }
      if let free = free ?? shared, free != line.end {
        layout.visible = Segment(line.start, free)
        layout.cross = (free, cross.radius)
        layout.pieces = tunnelled(layout.visible, layout.arrow)
      }
      taken.append(layout.visible.end)
      return layout
    }
  }

  /// Where else at its wall a message can have died: nobody knows how fast it was.
  private func laterPlaces(of layout: ArrowLayout, every distance: Double) -> [Point] {
    let stop = layout.visible.end
    let wall = walls.first {
      $0.along.contains(axes.along(stop))
        && abs($0.across.lowerBound + Metrics.rightWall / 2 - axes.across(stop)) < Metrics.rightWall
    }
    guard let wall, let loss = layout.arrow.loss(cuts, lanes[layout.arrow.target]) else { return [] }
    let last = min(axes.time.extrapolated(loss.upperBound), wall.along.upperBound, end - 4)
    return stride(from: axes.along(stop) + distance, through: last, by: distance).prefix(8).map {
      axes.point(along: $0, across: axes.across(stop))
    }
  }

  /// Behind a lane a cross would call another link cut.
  private func hasLane(between one: Point, _ other: Point) -> Bool {
    axes.positions.contains { ($0 - axes.across(one)) * ($0 - axes.across(other)) < 0 }
  }

  private func isOffLanes(_ place: Point) -> Bool {
    axes.positions.allSatisfy { abs($0 - axes.across(place)) > ribbon + 5 }
  }

  /// The point a little before the wall in the message's way, if there is one.
  func stopAtWall(_ flight: Segment, _ arrow: Arrow) -> Point? {
    let (start, end) = (axes.across(flight.start), axes.across(flight.end))
    var (ahead, behind, within): (Double?, Double?, Double?)
    var standsAtLoss = false
    var atOnce: Point?
    for wall in walls where wall.from <= arrow.end && arrow.start <= wall.to {
      let face = start < end ? wall.across.lowerBound - 4.5 : wall.across.upperBound + 4.5
      // A mark beside its lane may reach up to the wall, so that the line would begin behind the face.
      let home = axes.across(arrow.source)
      if wall.from <= arrow.start, min(home, start) < face, face <= max(home, start) {
        atOnce = axes.point(along: axes.along(flight.start), across: face)
      }
      guard min(start, end) < face, face < max(start, end) else { continue }
      let place = (face - start) / (end - start)
      if axes.along(flight.point(at: place)) < axes.time.extrapolated(wall.from) {
        behind = min(behind ?? 1, place)
        let back = fraction(of: flight, across: start < end ? wall.across.upperBound : wall.across.lowerBound)
        if axes.along(flight.point(at: back)) > axes.time.extrapolated(wall.from) { within = min(within ?? 1, place) }
      } else {
        ahead = min(ahead ?? 1, place)
        standsAtLoss = standsAtLoss || arrow.end <= wall.to
      }
    }
    if let atOnce, ahead != nil || behind != nil { return atOnce }
    // A wall that rises round it lets it come to no other.
    if let within, let ahead, within < ahead { return stop(at: within, arrow, flight) }
    // Where a nearer wall has taken the place of the one ahead, that has stopped it.
    if let behind, behind < ahead ?? 0, !standsAtLoss { ahead = nil }
    // What left just before a heal has still died at the wall, and not on a link that was whole.
    if let ahead { return stop(at: max(ahead, nearest(to: ahead, arrow, flight)), arrow, flight) }
    // What died at a cut was on its sender's side when the wall rose: nobody knows how fast it was.
    return behind.map { stop(at: $0, arrow, flight) }
  }

  /// The fraction of a flight at which it comes to a wall that stands by then; nil where none is in its way.
  func wallAhead(of flight: Segment) -> Double? {
    let isForward = axes.across(flight.end) > axes.across(flight.start)
    return walls.filter { meets($0, [flight]) }.map { wall in
      fraction(of: flight, across: isForward ? wall.across.lowerBound - 6 : wall.across.upperBound + 6)
    }.min()
  }

  /// Puts the cross where it is farthest from lanes and other messages, but near the middle; that of a message which found
  /// nobody up between its target and the lane before, and not before the target went down.
  func place(crossIn layout: inout ArrowLayout, from begin: Double, others: [Segment], own: Int) {
    let (start, end) = (axes.across(layout.flight.start), axes.across(layout.flight.end))
    let near = others.enumerated().filter { $0.offset != own && $0.element.bounds.touches(layout.flight.bounds) }
      .map(\.element)
    let deadly = deadly(layout.arrow, layout.flight)
    let reach = layout.arrow.fate == .lost(.down) ? lastReach(of: layout.arrow, layout.flight) : 0.15
    let least = min(max(reach, deadly.lowerBound), deadly.upperBound)
    // The last of many gaps between lanes is short.
    let most = max(least, min(max(0.85, least + (1 - least) * 0.6), deadly.upperBound))
    let wall = layout.arrow.fate == .lost(.partition) ? nil : wallAhead(of: layout.flight)
    // With its arms, and on a ribbon it would speak of the node.
    let clearance = ribbon + (layout.arrow.fate == .lost(.partition) ? 4.5 : 7)
    // On the arrow of a client it would say that the request is lost.
    let signs = pills.compactMap(\.rect) + marks.filter { $0.outside != nil }.map(\.rect)
    func isAtSign(_ point: Point) -> Bool { signs.contains { $0.inset(by: -7).touches(around(point)) } }
    var best = (score: -Double.infinity, fraction: nearest(to: max(least, 0.5), layout.arrow, layout.flight))
    for step in 0...28 {
      let fraction = max(begin, least + (most - least) / 28 * Double(step))
      let point = layout.flight.point(at: fraction)
      let lane = axes.positions.map { abs($0 - axes.across(point)) }.min() ?? 0
      guard lane > clearance || abs(end - start) < 4 * clearance, !isAtSign(point) else { continue }
      let message = near.map { $0.distance(to: point) }.min() ?? 40
      // Words such as "yes to A" want their room on the part that is seen.
      let room = min(0, layout.flight.length * fraction - wordRoom(layout.arrow)) / 2
      let score = min(min(lane, 40) / 1.6, message) - 2 * abs(fraction - 0.5) + room
      if score > best.score + 1e-9 { best = (score, fraction) }
    }
    // What dies at a cut dies between its sides, where no wall stands as well.
    if let between = betweenSides(layout.arrow, layout.flight) { best.fraction = between }
    if crossesMidway {
      best.fraction = max(begin, betweenSides(layout.arrow, layout.flight) ?? midway(of: layout.arrow, layout.flight))
    }
    if let wall { best.fraction = min(best.fraction, wall) }
    layout.visible = seen(upTo: stop(at: best.fraction, layout.arrow, layout.flight), layout.visible, layout.flight)
    layout.cross = (layout.visible.end, 5.5)
    // Its way ends at the wall.
    if wall != nil { return }
    if let aside = stepAside(layout, from: near), !isAtSign(aside) {
      layout.visible = Segment(layout.visible.start, aside)
      layout.cross = (aside, 5.5)
      return
    }
    // One that has waited for what ends it is off its way: a ghost there would be of no line.
    guard layout.flight.distance(to: layout.visible.end) < 2 else { return }
    let rest = best.fraction + 0.16 * (1 - best.fraction) + 6 / max(layout.flight.length, 1)
    let ghostStart = layout.flight.point(at: best.fraction + 8 / max(layout.flight.length, 16))
    let ghost = Segment(ghostStart, layout.flight.point(at: min(rest + 0.06, 0.92)))
    guard max(axes.along(ghost.start), axes.along(ghost.end)) <= self.end,
      min(axes.along(ghost.start), axes.along(ghost.end)) >= axes.time.start
    else { return }
    layout.ghosts = tunnelled(ghost, layout.arrow)
    if let longer = self.ghost(from: ghostStart, pastLaneAheadOf: layout) {
      layout.ghosts = tunnelled(longer, layout.arrow)
      return
    }
    // Where a lane hides nearly all of it, it goes on a little behind the lane.
    guard layout.ghosts.reduce(0, { $0 + $1.length }) < 9, best.fraction < 0.6 else { return }
    let behind = min(rest + (2 * (ribbon + Metrics.tunnel) + 22) / max(layout.flight.length, 60), 0.85)
    let longer = Segment(ghostStart, layout.flight.point(at: behind))
    if axes.along(longer.end) <= self.end { layout.ghosts = tunnelled(longer, layout.arrow) }
  }

  /// A ghost that ends just before a lane would seem to be meant for it: where that is not its target, one that goes on behind that lane.
  private func ghost(from start: Point, pastLaneAheadOf layout: ArrowLayout) -> Segment? {
    let (from, to) = (axes.across(layout.flight.start), axes.across(layout.flight.end))
    let way = to > from ? 1.0 : -1.0
    guard !crossesMidway, let tip = layout.ghosts.last.map({ axes.across($0.end) }),
      let lane = axes.positions.first(where: { (0...ribbon + Metrics.tunnel + 8).contains(($0 - tip) * way) })
    else { return nil }
    let fraction = (lane + way * (ribbon + Metrics.tunnel + 16) - from) / (to - from)
    let ghost = Segment(start, layout.flight.point(at: fraction))
    return fraction < 0.9 && axes.along(ghost.end) <= end && wallAhead(of: ghost) == nil ? ghost : nil
  }

  /// Where a message ends that is lost by chance on the very line of another one, which its cross would call lost; nil for all others.
  private func stepAside(_ layout: ArrowLayout, from others: [Segment]) -> Point? {
    guard layout.arrow.loss(cuts, lanes[layout.arrow.target]) == nil, !crossesMidway,
      others.contains(where: { $0.distance(to: layout.flight.start) < 2 && $0.distance(to: layout.visible.end) < 2 })
    else { return nil }
    let aside = layout.visible.end + axes.point(along: 11, across: 0)
    return axes.along(aside) <= end && wallAhead(of: Segment(layout.visible.start, aside)) == nil ? aside : nil
  }

  /// What is seen of a message up to the place at which it stops. One that was sent before the page begins, and stops on
  /// its part before that, still stops on the page: it shows a stub at the beginning.
  func seen(upTo stop: Point, _ full: Segment, _ flight: Segment) -> Segment {
    guard axes.along(stop) < axes.along(full.start) else { return Segment(full.start, stop) }
    // On a lane it would speak of the node.
    let lane = axes.positions.min { abs($0 - axes.across(stop)) < abs($1 - axes.across(stop)) }
    let way = axes.across(flight.end) > axes.across(flight.start) ? 1.0 : -1.0
    let isOnLane = lane.map { abs($0 - axes.across(stop)) < 12 } ?? false
    let across = isOnLane ? (lane ?? 0) + way * 14 : axes.across(stop)
    let end = axes.point(along: axes.along(full.start) + 4, across: across)
    return Segment(end + (flight.start - flight.end) * (4 / max(flight.length, 4)), end)
  }

  /// The fraction of the way from which on a message to a node that is down has only that node before it; no more than leaves
  /// room for a cross.
  private func lastReach(of arrow: Arrow, _ flight: Segment) -> Double {
    let before = lanesPassed(by: arrow).dropLast().last.map { fraction(of: flight, across: $0.at) } ?? 0
    return min(max(before, 0.15), max(0.8, before + (1 - before) / 3))
  }

  private func around(_ point: Point, _ size: Double = 1) -> Rect { Rect(center: point, width: size, height: size) }

  /// The lanes on the way of a message, those of both its nodes included, in the order in which it passes them.
  private func lanesPassed(by arrow: Arrow) -> [(node: NodeID, at: Double)] {
    let (start, end) = (axes.across(arrow.source), axes.across(arrow.target))
    return zip(axes.lanes, axes.positions).filter { min(start, end) <= $0.1 && $0.1 <= max(start, end) }
      .map { (node: $0.0, at: $0.1) }.sorted { abs($0.at - start) < abs($1.at - start) }
  }

  /// The fraction of the flight at which it is at a place across the lanes.
  private func fraction(of flight: Segment, across place: Double) -> Double {
    let (start, end) = (axes.across(flight.start), axes.across(flight.end))
    return start == end ? 0.5 : min(max((place - start) / (end - start), 0), 1)
  }

  /// The fraction of the way at which it is in the middle between two lanes, as near to its own middle as that goes;
  /// for a message that finds nobody up, between its target and the lane before.
  func midway(of arrow: Arrow, _ flight: Segment) -> Double {
    let lanes = lanesPassed(by: arrow).map(\.at)
    let middles = zip(lanes, lanes.dropFirst()).map { ($0 + $1) / 2 }
    let own = arrow.fate == .lost(.down) ? lanes.last ?? 0 : ((lanes.first ?? 0) + (lanes.last ?? 0)) / 2
    return middles.min { abs($0 - own) < abs($1 - own) }.map { fraction(of: flight, across: $0) } ?? 0.5
  }

  /// The fraction of the way in the middle before the first lane from which a cut keeps the sender.
  private func betweenSides(_ arrow: Arrow, _ flight: Segment) -> Double? {
    guard arrow.fate == .lost(.partition) else { return nil }
    let cut = cuts.first { cut in
      cut.stretch.from <= arrow.end && arrow.start <= cut.stretch.to
        && cut.separates(arrow.source, from: arrow.target)
    }
    guard let cut else { return nil }
    let way = lanesPassed(by: arrow)
    guard let place = way.indices.dropLast().first(where: { cut.separates(arrow.source, from: way[$0 + 1].node) })
    else { return nil }
    return fraction(of: flight, across: (way[place].at + way[place + 1].at) / 2)
  }

  /// Where a message of unknown fate ends: near the middle, off the lanes it would pass and off other messages.
  func openFraction(of segment: Segment, others: [Segment], own: Int) -> Double {
    let near = others.enumerated().filter {
      $0.offset != own && $0.element.bounds.touches(segment.bounds.inset(by: -9))
    }
    let free = [0.55, 0.45, 0.65, 0.35, 0.75, 0.25, 0.15].filter { fraction in
      let across = axes.across(segment.point(at: fraction))
      return axes.positions.allSatisfy { abs($0 - across) > ribbon + 14 }
    }
    let clear = free.first { fraction in
      let end = segment.point(at: min(fraction + 8 / max(segment.length, 8), 1))
      return near.allSatisfy { $0.element.distance(to: end) > 8 }
    }
    return clear ?? free.first ?? 0.55
  }

  /// Words lie along a line that is not steep: there they want room for the name that other messages of the type have.
  private func wordRoom(_ arrow: Arrow) -> Double {
    let isAlong = axes.orientation == .down && axes.isEvident(arrow) && arrow.messageClass == .ask
    let words = isAlong ? arrow.type : arrow.words(target: "A", withTerm: false).last ?? ""
    return 26 + 6 * Double(min(words.count, 14))
  }
}
