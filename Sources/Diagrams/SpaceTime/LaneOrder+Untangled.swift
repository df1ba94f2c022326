import Facts
import Timelines

// A node that broadcasts from the outermost lane sends a bundle of nearly parallel lines past all others, and each seems to be relayed
// by the nodes that it passes. From the middle they part.

extension LaneOrder {
  /// An order of the lanes in which `arrows` are easier to follow, and no cut is shown worse; `order` itself where little is gained.
  ///
  /// Moves the lane, or swaps the two, by which most is gained, as long as that helps. O(lanes² · arrows²) a move.
  static func untangled(_ order: [NodeID], for arrows: [Arrow], in story: DrawnRun) -> [NodeID] {
    guard order.count <= 9, arrows.count <= SpaceTimeFigure.mostStoryArrows else { return order }
    let tangle = Tangle(arrows, given: order, in: story)
    let given = tangle.cost(of: order)
    var best = (order: order, cost: given)
    for _ in 0..<2 * order.count {
      let before = best
      for from in order.indices {
        for to in order.indices where to != from {
          var (moved, swapped) = (before.order, before.order)
          moved.insert(moved.remove(at: from), at: to)
          swapped.swapAt(from, to)
          for candidate in from + 1 < to ? [moved, swapped] : [moved] {
            let cost = tangle.cost(of: candidate)
            if cost < best.cost { best = (candidate, cost) }
          }
        }
      }
      if best.order == before.order { break }
    }
    return best.cost < given - max(2, tangle.cost(ofLinesIn: order) / 8) ? best.order : order
  }
}

/// How hard it is to follow some messages over lanes in one order or another.
private struct Tangle {
  private struct Line {
    var source: Int
    var target: Int
    /// In typical latencies.
    var start: Double
    var end: Double
    /// How much it matters that it is easily followed: most where it is lost by chance, or the only one of its type.
    var weight: Double
  }

  private let lines: [Line]
  /// The pairs of lines that are under way together, and do not leave together.
  private let meetings: [(Int, Int)]
  /// By place in the given order: when lines begin and end on the lane.
  private let ends: [[Double]]
  private let places: [NodeID: Int]
  private let cuts: [Cut]

  /// What a lane that is passed costs, and what it costs more where a line begins or ends there; a crossing; two lanes that swap sides.
  private static let costs = (passing: 0.6, grazing: 3.0, crossing: 0.7, swap: 0.4, cut: 1_000.0)
  /// In latencies: a line that passes so near to the end of another one seems to end there too.
  private static let near = 0.2

  init(_ arrows: [Arrow], given order: [NodeID], in story: DrawnRun) {
    let places = Dictionary(uniqueKeysWithValues: order.enumerated().map { ($1, $0) })
    let unit = Double(max(story.typicalLatency.microseconds, 1))
    let types = Dictionary(grouping: arrows, by: \.type)
    let lines = arrows.map {
      Line(
        source: places[$0.source] ?? 0, target: places[$0.target] ?? 0, start: Double($0.start.microseconds) / unit,
        end: Double($0.end.microseconds) / unit, weight: $0.isLost && !$0.isDoomed || types[$0.type]?.count == 1 ? 4 : 1
      )
    }
    meetings = lines.indices.flatMap { one in
      lines.indices[..<one].filter {
        lines[$0].start != lines[one].start && lines[$0].start < lines[one].end && lines[one].start < lines[$0].end
      }.map { (one, $0) }
    }
    ends = order.indices.map { lane in
      Array(Set(lines.filter { $0.source == lane }.map(\.start) + lines.filter { $0.target == lane }.map(\.end)))
    }
    var known: Set<[[NodeID]]> = []
    (self.lines, self.places, cuts) = (lines, places, story.facts.cuts.filter { known.insert($0.sides).inserted })
  }

  func cost(of order: [NodeID]) -> Double {
    let given = order.map { places[$0] ?? 0 }
    let swaps = given.indices.reduce(0) { sum, place in sum + given[..<place].count { $0 > given[place] } }
    let torn = LaneOrder.brokenSides(order, cuts.map(\.sides)) + cuts.count { $0.gap(among: order) == nil }
    return cost(ofLinesIn: order) + Self.costs.swap * Double(swaps) + Self.costs.cut * Double(torn)
  }

  func cost(ofLinesIn order: [NodeID]) -> Double {
    let given = order.map { places[$0] ?? 0 }
    var place = given
    for (index, lane) in given.enumerated() { place[lane] = index }
    var cost = 0.0
    for line in lines {
      let (from, to) = (place[line.source], place[line.target])
      for passed in min(from, to) + 1..<max(from, to) {
        let at = line.start + (line.end - line.start) * Double(passed - from) / Double(to - from)
        let grazes = ends[given[passed]].contains { abs($0 - at) < Self.near }
        cost += line.weight * (Self.costs.passing + (grazes ? Self.costs.grazing : 0))
      }
    }
    func across(_ line: Line, at time: Double) -> Double {
      let (from, to) = (Double(place[line.source]), Double(place[line.target]))
      return from + (to - from) * (time - line.start) / max(line.end - line.start, 1e-9)
    }
    for (one, other) in meetings {
      let (one, other) = (lines[one], lines[other])
      let (first, last) = (max(one.start, other.start), min(one.end, other.end))
      let (before, after) = (
        across(one, at: first) - across(other, at: first), across(one, at: last) - across(other, at: last)
      )
      if before * after < -1e-9 { cost += Self.costs.crossing }
    }
    return cost
  }
}
