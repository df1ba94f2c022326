import Scenes
import Timelines

// Where the straight lines of a broadcast would hide each other, they pass other lanes as one. Both of their ends stay where they are.

extension ArrowLayouter {
  /// Lines that advance by less than this many pixels, from end to end, run too close to each other to be told apart.
  static let steep = 26.0
  /// In an overview, how far before its end a message leaves the trunk.
  private static let twig = 21.0

  /// Lines of one kind that begin at one point, which is at the edge of a lane on their side of it.
  private struct Bundle: Hashable {
    var start: Point
    var messageClass: MessageClass

    init(_ layout: ArrowLayout) { (start, messageClass) = (layout.flight.start, layout.arrow.messageClass) }
  }

  /// All lines of one kind from one node.
  private struct Series: Hashable {
    var source: NodeID
    var messageClass: MessageClass

    init(_ layout: ArrowLayout) { (source, messageClass) = (layout.arrow.source, layout.arrow.messageClass) }
  }

  /// Steep fans as trunks at the instant of sending, with a twig to each arrival. For overviews whose time runs right.
  func bundled(_ layouts: [ArrowLayout]) -> [ArrowLayout] {
    guard axes.hasManyLanes else { return layouts }
    func advance(_ layout: ArrowLayout) -> Double { axes.along(layout.visible.end - layout.visible.start) }
    // A fan that is part trunk and part straight would be read as two, and rounds that are drawn in two ways as two things.
    let arriving = Dictionary(grouping: layouts.filter(\.reachesTarget), by: Bundle.init)
    let steepFans = arriving.values.filter { fan in
      fan.count > 1 && fan.map(advance).sorted()[(fan.count - 1) / 2] < Self.steep
    }
    let trunked = Set(steepFans.map { Series($0[0]) })
    func isSteep(_ layout: ArrowLayout) -> Bool {
      if trunked.contains(Series(layout)) { return advance(layout) < 2.5 * Self.steep }
      return arriving[Bundle(layout)]?.count ?? 0 < 2 && advance(layout) < Self.steep
    }
    let fans = Dictionary(grouping: layouts.filter(isSteep), by: Bundle.init)
    return layouts.map { layout in
      let line = layout.visible
      guard isSteep(layout), fans[Bundle(layout)]?.count != 1,
        abs(axes.across(line.end) - axes.across(line.start)) > Self.twig + 5
      else { return layout }
      return branching(layout) ?? layout
    }
  }

  /// Along a trunk past all other lanes, and then to its end.
  private func branching(_ layout: ArrowLayout) -> ArrowLayout? {
    guard layout.reachesTarget || layout.cross != nil else { return nil }
    let line = layout.visible
    let (end, way) = (axes.across(line.end), way(of: line))
    let room = lanesBetween(line).last.map { abs(end - $0) - ribbon - 4 } ?? Self.twig
    return rerouted(layout, via: axes.point(along: axes.along(line.start), across: end - way * min(Self.twig, room)))
  }

  /// Nil for a line that does not begin on the page, takes no time, or would run through a wall that way.
  private func rerouted(_ layout: ArrowLayout, via corner: Point) -> ArrowLayout? {
    let line = layout.visible
    let legs = [Segment(line.start, corner), Segment(corner, line.end)]
    guard abs(axes.along(line.start) - axes.time.extrapolated(layout.arrow.start)) < 0.01,
      axes.along(line.end) - axes.along(line.start) >= 0.5, legs.allSatisfy({ $0.length > 6 }),
      !walls.contains(where: { meets($0, legs) })
    else { return nil }
    var result = layout
    // The head stands on the last leg.
    (result.flight, result.visible, result.ghosts) = (legs[1], legs[1], [])
    result.pieces = legs.flatMap { tunnelled($0, layout.arrow) }
    return result
  }

  /// 1 towards later lanes, −1 towards earlier ones.
  private func way(of line: Segment) -> Double { axes.across(line.end) > axes.across(line.start) ? 1 : -1 }

  /// Where the lanes lie that a line passes, in the order in which it does.
  private func lanesBetween(_ line: Segment) -> [Double] {
    let (start, end, way) = (axes.across(line.start), axes.across(line.end), way(of: line))
    return axes.positions.filter { way * ($0 - start) > 0 && way * (end - $0) > ribbon + 4 }.sorted {
      way * $0 < way * $1
    }
  }
}
