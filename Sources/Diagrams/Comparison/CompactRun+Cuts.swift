import Facts
import Scenes
import Telling
import Timelines

// A cut is a wall between its sides where a row has left room for that. Sheets in other forms have a bar before the first lane.

extension CompactRun {
  /// What a wall adds to the distance of two lanes.
  static let wallRoom = 20.0
  private static let mostWalledCuts = 6

  /// The lanes after which a row needs room for a wall; none unless walls can show all its cuts.
  static func walledLanes(_ row: ComparisonData.Row, _ nodes: [NodeID]) -> Set<Int> {
    let cuts = row.facts.cuts
    guard cuts.count <= mostWalledCuts, nodes.count <= 9,
      cuts.allSatisfy({ $0.provenance == .logged && $0.isWalled(among: nodes) })
    else { return [] }
    return Set(nodes.indices.dropLast().filter { lane in cuts.contains { $0.parts(nodes, after: lane) } })
  }

  var walls: [Wall] {
    guard let story, let time, let walled else { return [] }
    return row.facts.cuts.filter { $0.stretch.from < story.to && $0.stretch.to > story.from }.flatMap { cut in
      let (from, to) = (time.position(max(cut.stretch.from, story.from)), time.position(min(cut.stretch.to, story.to)))
      return walled.sorted().filter { cut.parts(nodes, after: $0) }.map { lane in
        let middle = (positions[lane] + positions[lane + 1]) / 2
        return Wall(
          cut: cut.partition, lane: lane, from: cut.stretch.from, to: cut.stretch.to, along: from...max(to, from + 1.5),
          across: (middle - 6.5)...(middle + 6.5), words: ["network cut", "cut"], isInferred: false)
      }
    }
  }

  /// "Cut in seed 1: {A, B} | {C}.": what a bar does not show. Empty unless there is just one, of which the `subtitle` does not say it.
  func wordsOnCut(below subtitle: String) -> String {
    guard let story, case let cuts = story.cutsInWindow, cuts.count == 1 else { return "" }
    let telling = GroupsTelling(row.facts.withShortNames())
    let brief = telling.label(of: cuts[0])
    // Where both sides are only counted, nothing else tells who is on which.
    let sides = brief.ranges(of: " nodes}").count > 1 ? telling.label(of: cuts[0], letters: 80) : brief
    return subtitle.contains(sides) ? "" : "Cut in \(row.label): \(sides)."
  }

  func drawCutBars(_ story: DrawnRun, _ axes: Axes, on canvas: inout Canvas) {
    let near = (positions.min() ?? 0) - max(ribbon, 3) - 4
    canvas.drawCutBars(row.facts.cuts, in: story.window, place: axes.time.position) { from, to in
      axes.rect(along: from, to, across: near - 5, near)
    }
  }

  /// Its words keep off the messages that end at it.
  func draw(_ wall: Wall, _ axes: Axes, beside layouts: [ArrowLayout], on canvas: inout Canvas) {
    let (theme, rect) = (canvas.theme, axes.rect(of: wall))
    canvas.fill(.rect(rect), theme.failFill, Tag(.wall, style: "cut \(wall.cut)"), in: .band)
    canvas.add(
      .hatch(.rect(rect), Hatch(theme.fail.opacity(0.45), width: 1, gap: 5)), Tag(.wall, style: "hatch"), in: .band)
    guard walls.count(where: { $0.lane == wall.lane && $0.along.overlaps(wall.along) }) == 1 else { return }
    let near = layouts.map(\.visible).filter { $0.length(inside: rect.inset(by: -8)) > 0 }.map(\.bounds)
    guard
      let room = Intervals.longestGap(
        in: wall.along, without: near.map { ($0.minX - 5)...($0.maxX + 5) } + axes.time.torn)
    else {
      return
    }
    let centre = Point((room.lowerBound + room.upperBound) / 2, rect.center.y)
    for words in wall.words {
      let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold)
      guard width + 8 <= room.upperBound - room.lowerBound else { continue }
      canvas.fill(
        .rect(Rect(center: centre, width: width + 6, height: rect.height)), theme.failFill, Tag(.knockout), in: .band)
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: theme.fail, at: centre + Point(0, 3.8),
        anchor: .middle,
        Tag(.wallText))
      return
    }
  }
}
