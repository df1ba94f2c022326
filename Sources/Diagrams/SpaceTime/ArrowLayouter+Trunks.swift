import Scenes
import Timelines

// Where straight lines over many lanes would hide each other, a message spends its time between two lanes, and passes the others
// at a right angle. Both of its ends stay where they are.

extension ArrowLayouter {
  /// Lines that advance by less than this many pixels, from end to end, run too close to each other to be told apart.
  static let steep = 26.0
  /// In an overview, how far before its end a message leaves the trunk.
  private static let twig = 21.0
  /// Among so many lanes slanted lines are a tangle.
  private static let tangledLanes = 6
  /// The trunks of more nodes than these could not be told apart.
  private static let mostSenders = 3

  /// Lines of one kind that begin at one point, which is at the edge of a lane on their side of it.
  private struct Bundle: Hashable {
    var start: Point
    var messageClass: MessageClass

    init(_ layout: ArrowLayout) { (start, messageClass) = (layout.flight.start, layout.arrow.messageClass) }
  }

  /// Steep fans of an overview as trunks at the instant of sending, with a twig to each arrival. Among still more lanes slanted ones
  /// too, with a branch to each, and the answers to them the other way round. For plots whose time runs right.
  func untangled(_ layouts: [ArrowLayout], isOverview: Bool) -> [ArrowLayout] {
    guard axes.hasManyLanes else { return layouts }
    let fans = Dictionary(grouping: layouts, by: Bundle.init)
    let senders = Set(fans.values.filter { $0.count > 1 }.map { $0[0].arrow.source })
    let isTangled = axes.lanes.count >= Self.tangledLanes && senders.count <= Self.mostSenders
    return layouts.map { layout in
      let (line, isInFan) = (layout.visible, fans[Bundle(layout)]?.count != 1)
      if isOverview, axes.along(line.end) - axes.along(line.start) < Self.steep {
        guard isInFan, abs(axes.across(line.end) - axes.across(line.start)) > Self.twig + 5 else { return layout }
        return branching(layout, atMost: Self.twig) ?? layout
      }
      guard isTangled, !lanesBetween(line).isEmpty else { return layout }
      let isAnswer = !isInFan && layout.arrow.isAnswer
      return (isAnswer ? joining(layout) : branching(layout, atMost: .infinity)) ?? layout
    }
  }

  /// Along a trunk past all other lanes, and then to its end.
  private func branching(_ layout: ArrowLayout, atMost length: Double) -> ArrowLayout? {
    guard layout.reachesTarget || layout.cross != nil else { return nil }
    let line = layout.visible
    let (end, way) = (axes.across(line.end), way(of: line))
    let room = lanesBetween(line).last.map { abs(end - $0) - ribbon - 4 } ?? length
    return rerouted(layout, via: axes.point(along: axes.along(line.start), across: end - way * min(length, room)))
  }

  /// As far as the next lane, and past the others just before its arrival.
  private func joining(_ layout: ArrowLayout) -> ArrowLayout? {
    let line = layout.visible
    guard layout.reachesTarget, let next = lanesBetween(line).first else { return nil }
    // It leans a little, clear of the trunk of what its arrival sets off.
    let along = max(axes.along(line.end) - 9, axes.along(line.point(at: 0.5)))
    return rerouted(layout, via: axes.point(along: along, across: next - way(of: line) * (ribbon + 8)))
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
    result.slantedLeg = axes.along(corner) == axes.along(line.start) ? legs[1] : legs[0]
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
