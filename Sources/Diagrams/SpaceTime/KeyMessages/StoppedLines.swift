import Dialects
import Facts
import Telling
import Timelines

/// The messages that cuts stop, and the few of them that a plot lets run into its walls. All would be brooms with a blot of crosses, and with
/// none a wall would seem to stop nothing.
struct StoppedLines {
  private let stopped: [Arrow]
  private let lanes: [NodeID]
  @Boxed private var story: DrawnRun

  init(among arrows: some Sequence<Arrow>, on lanes: [NodeID], of story: DrawnRun) {
    (stopped, self.lanes, self.story) = (arrows.filter { $0.fate == .lost(.partition) }, lanes, story)
  }

  /// Without those of a cut that has no wall on these lanes.
  private var atWalls: [Arrow] { stopped.filter { !story.isStoppedWithoutWall($0, among: lanes) } }

  private func length(of line: Arrow) -> Int { abs(lanes.way(of: line)) }

  /// Of each broadcast, the message to the nearest lane on either side: it speaks for the others.
  ///
  /// - Parameter passing: the messages that may pass other lanes on their way to the cut.
  func firstOfEach(on time: TimeMap, passing: Set<Int> = []) -> Set<Int> {
    let fans = Dictionary(grouping: stopped.filter { $0.messageClass != .ok }) {
      [Int64($0.source.index), $0.start.microseconds, Int64(lanes.way(of: $0).signum())]
    }
    let nearest = fans.values.compactMap { $0.min { length(of: $0) < length(of: $1) } }
    let seen = nearest.filter { length(of: $0) == 1 || passing.contains($0.message) }.inOrderOfSending
    // Lines that leave almost together would be one.
    let apart = zip([nil] + seen, seen).filter { before, arrow in
      before.map { $0.source != arrow.source || time.position(arrow.start) - time.position($0.start) > 6 } ?? true
    }
    return Set(apart.map(\.1.message))
  }

  /// Where nodes probe one other at a time: the lines that leave from a lane beside their wall, as many as stand apart.
  func besideWalls(on time: TimeMap) -> [Arrow] {
    var last: [NodeID: Double] = [:]
    return atWalls.inOrderOfSending.filter { line in
      guard let place = lanes.firstIndex(of: line.source), lanes.way(of: line) != 0 else { return false }
      let (next, start) = (lanes[place + lanes.way(of: line).signum()], time.position(line.start))
      guard
        story.facts.cuts.contains(where: { $0.stretch.holds(at: line.start) && $0.separates(line.source, from: next) }),
        start - (last[line.source] ?? -.infinity) >= Self.apart
      else { return false }
      last[line.source] = start
      return true
    }
  }

  /// In pixels: crosses that are closer together are a fringe.
  private static let apart = 16.0

  /// Of each step of each ballot, the shortest line, if it passes two lanes at most, or three beside ribbons of outcomes.
  /// That these die is why a proposer has no quorum, or why others do not hear of its decision.
  var firstOfBallots: [Arrow] {
    guard story.dialect.capabilities.has(.decree) else { return [] }
    let short = atWalls.filter { (1...(story.showsOutcomes ? 4 : 3)).contains(length(of: $0)) }
    return short.filter { line in
      line == short.filter { $0.type == line.type && $0.term == line.term }.min { length(of: $0) < length(of: $1) }
    }
  }

  /// In order of sending: the shortest line of each step, if it passes one lane at most on its way to the wall. An answer may pass none, and the first of all two. One of which a remark tells is among them.
  var shortestOfEachStep: [Arrow] {
    let shortest = Dictionary(grouping: atWalls, by: \.departure).values.compactMap { fan in
      fan.first(where: story.isToldLost) ?? fan.min { (length(of: $0), $0.message) < (length(of: $1), $1.message) }
    }
    let first = shortest.min { ($0.start, $0.message) < ($1.start, $1.message) }
    return shortest.filter { line in
      guard let place = lanes.firstIndex(of: line.source) else { return false }
      let ahead = lanes.way(of: line) > 0 ? Array(lanes[place...]) : lanes[...place].reversed()
      let passed = ahead.dropFirst().prefix { lane in
        !story.facts.cuts.contains { $0.separates(line.source, from: lane) }
      }
      return story.isToldLost(line) || passed.count <= (line == first ? 2 : line.isAnswer ? 0 : 1)
    }.inOrderOfSending
  }

  /// The first between two neighbours, of a broadcast that has one of `lines` if there is such a one. None where one of those dies at a cut.
  func first(beside lines: [Arrow]) -> Arrow? {
    guard !lines.contains(where: { $0.fate == .lost(.partition) }) else { return nil }
    func rank(_ arrow: Arrow) -> (Int, Instant, Int) {
      (lines.contains { $0.departure == arrow.departure } ? 0 : 1, arrow.start, arrow.message)
    }
    return atWalls.filter { length(of: $0) == 1 }.min { rank($0) < rank($1) }
  }

  /// Of each broadcast of which a wall stops more than three lines, all but that to the nearest lane on either side, and those of which a remark tells.
  var brooms: [Arrow] {
    let plain = atWalls.filter { $0.lie == nil && !$0.isTelling }
    return plain.filter { arrow in
      let broom = plain.filter {
        $0.departure == arrow.departure && $0.type == arrow.type && lanes.way(of: $0) * lanes.way(of: arrow) > 0
      }
      return broom.count > 3 && broom.contains { length(of: $0) < length(of: arrow) }
        && !story.told.contains { $0.tellsLoss && $0.at == arrow.end }
    }
  }
}
