import Scenes
import Timelines

/// Gaps between the lanes of a panel at which its lines keep off the ends of other lines.
///
/// Between even lanes, a message that takes twice as long to go twice as far runs along the other one of its fan and through its head,
/// and the node between seems to pass it on. Time cannot give way, but the gaps can.
struct LaneSpacing {
  /// A line where it passes a lane.
  private struct Passing {
    var source: Int
    var target: Int
    var lane: Int
    /// Along the axis.
    var start: Double
    var end: Double
    /// How far its ends stand off their lanes.
    var standoffs: (start: Double, end: Double)
  }

  /// Where a line ends or begins on a lane, or a sign stands; and how many pixels a line should keep off that.
  private typealias Spot = (along: Double, clearance: Double)

  private let given: Axes
  private let passings: [Passing]
  /// By lane.
  private let spots: [[Spot]]

  /// How a gap may change. Where time runs right the plot may grow, and lanes are as close as words allow.
  private static let factors = (down: [0.8, 0.9, 1, 1.12, 1.25, 1.45], right: [1, 1.2, 1.4, 1.6])
  /// What it costs to double a gap; a line right through a spot costs 1.
  private static let unevenness = 0.55
  private static let clearance = 11.0

  init(of panel: Panel) {
    let axes = panel.axes
    var spots = axes.lanes.map { node in
      (panel.pills.filter { $0.node == node }.compactMap(\.rect) + panel.marks.filter { $0.node == node }.map(\.rect))
        .map { Spot(axes.along($0.center), Self.clearance + 4) }
    }
    var passings: [Passing] = []
    for layout in panel.arrows {
      guard let source = axes.lanes.firstIndex(of: layout.arrow.source),
        let target = axes.lanes.firstIndex(of: layout.arrow.target)
      else { continue }
      let (start, end) = (layout.flight.start, layout.flight.end)
      for (lane, point) in [(source, start)] + (layout.reachesTarget ? [(target, end)] : [])
      where !spots[lane].contains(where: { abs($0.along - axes.along(point)) < 1 }) {
        spots[lane].append((axes.along(point), Self.clearance))
      }
      let seen = [layout.visible.start, layout.visible.end].map(axes.across).sorted()
      passings += axes.positions.indices.filter { seen[0] < axes.positions[$0] && axes.positions[$0] < seen[1] }.map {
        Passing(
          source: source, target: target, lane: $0, start: axes.along(start), end: axes.along(end),
          standoffs: (axes.across(start) - axes.positions[source], axes.across(end) - axes.positions[target]))
      }
    }
    (given, self.passings, self.spots) = (axes, passings, spots)
  }

  /// The axes with the best gaps that are found by changing one at a time; nil where the given ones are nearly as good. Where time runs
  /// down, the outer lanes stay. O(lanes · passings · spots).
  var eased: Axes? {
    let factors = given.orientation == .down ? Self.factors.down : Self.factors.right
    let even = Array(repeating: 1.0, count: max(given.lanes.count - 1, 0))
    var best = (factors: even, cost: cost(at: even))
    for gap in Array(even.indices) + even.indices where best.cost > 0.3 {
      for factor in factors {
        var trial = best.factors
        trial[gap] = factor
        let cost = cost(at: trial)
        if cost < best.cost - 0.1 { best = (trial, cost) }
      }
    }
    // Where all tell all, one line that is freed is not worth uneven lanes.
    guard best.cost < 0.8 * cost(at: even) else { return nil }
    return Axes(orientation: given.orientation, time: given.time, lanes: given.lanes, positions: places(best.factors))
  }

  private func places(_ factors: [Double]) -> [Double] {
    let old = given.positions
    let gaps = factors.indices.map { (old[$0 + 1] - old[$0]) * factors[$0] }
    let scale = given.orientation == .down ? (old[old.count - 1] - old[0]) / gaps.reduce(0, +) : 1
    return gaps.reduce(into: [old[0]]) { $0.append($0[$0.count - 1] + $1 * scale) }
  }

  private func cost(at factors: [Double]) -> Double {
    guard !passings.isEmpty else { return 0 }
    let places = places(factors)
    return passings.reduce(Self.unevenness * factors.reduce(0) { $0 + abs($1 - 1) }) { sum, line in
      let (from, to) = (places[line.source] + line.standoffs.start, places[line.target] + line.standoffs.end)
      let along = line.start + (line.end - line.start) * (places[line.lane] - from) / (to - from)
      let cosine = abs(to - from) / Point(to - from, line.end - line.start).length
      return spots[line.lane].reduce(sum) { $0 + max(1 - abs($1.along - along) * cosine / $1.clearance, 0) }
    }
  }
}
