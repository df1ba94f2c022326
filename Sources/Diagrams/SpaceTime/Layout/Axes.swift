import Scenes
import Timelines

/// Turns (instant, lane) into points: along the time axis and across it.
struct Axes {
  let orientation: FigureOptions.Orientation
  let time: TimeMap
  let lanes: [NodeID]
  /// Across the time axis, one per lane.
  let positions: [Double]
  /// Room that bars take before and behind each lane, which walls keep off; empty when there are none.
  var bars: [(before: Double, behind: Double)] = []

  /// Whether most messages pass lanes on their way, and a broadcast is a fan of lines and not a pair.
  var hasManyLanes: Bool { lanes.count > 3 }

  func across(_ node: NodeID) -> Double {
    guard let index = lanes.firstIndex(of: node) else { preconditionFailure("node \(node.index) has no lane") }
    return positions[index]
  }

  /// The middle of the room between a lane and the next one.
  func middle(after index: Int) -> Double {
    guard !bars.isEmpty else { return (positions[index] + positions[index + 1]) / 2 }
    return (positions[index] + bars[index].behind + positions[index + 1] - bars[index + 1].before) / 2
  }

  func point(along: Double, across: Double) -> Point {
    orientation == .down ? Point(across, along) : Point(along, across)
  }

  func point(_ instant: Instant, _ node: NodeID) -> Point {
    point(along: time.position(instant), across: across(node))
  }

  func rect(along from: Double, _ to: Double, across near: Double, _ far: Double) -> Rect {
    let (first, last) = (point(along: from, across: near), point(along: to, across: far))
    return Rect(
      minX: min(first.x, last.x), minY: min(first.y, last.y), maxX: max(first.x, last.x), maxY: max(first.y, last.y))
  }

  func rect(of wall: Wall) -> Rect {
    rect(along: wall.along.lowerBound, wall.along.upperBound, across: wall.across.lowerBound, wall.across.upperBound)
  }

  func along(_ point: Point) -> Double { orientation == .down ? point.y : point.x }
  func across(_ point: Point) -> Double { orientation == .down ? point.x : point.y }
}

extension Axes {
  /// Whether a message that was lost on its way can have been meant for one lane only: no other lies on that side of its sender.
  func isEvident(_ arrow: Arrow) -> Bool {
    guard let source = lanes.firstIndex(of: arrow.source), let target = lanes.firstIndex(of: arrow.target) else {
      return false
    }
    return abs(source - target) == 1 && (target == 0 || target == lanes.count - 1)
  }
}

extension Rect {
  /// The two edges of a ribbon that run with time.
  func sides(along way: FigureOptions.Orientation) -> [Path] {
    (way == .down ? [(0, 3), (1, 2)] : [(0, 1), (3, 2)]).map { .line(corners[$0], corners[$1]) }
  }
}
