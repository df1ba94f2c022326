import Facts
import Scenes
import Telling
import Timelines

// In a chronicle and a post-mortem the line of an outage is its own dimension line: "down for 2.75 s".

extension Panel {
  /// Words in the line of a node that is down or paused.
  struct OutageLength {
    let node: NodeID
    let from: Instant
    let words: String
    /// With the air by which the line keeps off them.
    let rect: Rect
  }

  /// Of the outages that begin and end on the axis, where their lines have room.
  func lengthsOfOutages(_ canvas: Canvas) -> [OutageLength] {
    let outages =
      story.isChronicle || style.isOfPostMortem && story.seen.outages.count <= Episodes.detailed
      ? story.facts.outages.filter { !$0.stretch.isOpen } : []
    let lines = arrows.flatMap(\.pieces).map(\.bounds)
    let boxes = story.enclosures(among: axes.lanes).flatMap { $0.boxes(on: axes, in: story) }
    return outages.compactMap { outage in
      guard let lane = lanes[outage.node], story.from <= outage.stretch.from, outage.stretch.to <= story.to else {
        return nil
      }
      let (from, to) = (axes.time.position(outage.stretch.from), axes.time.position(outage.stretch.to))
      let y = axes.across(outage.node)
      let crossing = lines.filter { $0.minY - 9 < y && y < $0.maxY + 9 }.map { $0.minX...$0.maxX }
      let sides = boxes.filter { $0.minY < y && y < $0.maxY }.flatMap { [$0.minX...$0.minX, $0.maxX...$0.maxX] }
      let requests = marks.filter { $0.node == outage.node && $0.kind == .request }.map { axes.time.position($0.at) }
        .map { ($0 - 8)...($0 + 8) }
      guard from < to,
        let room = Intervals.longestGap(in: from...to, without: taken(on: lane) + crossing + sides + requests)
      else { return nil }
      let state = (outage.provenance == .logged ? "" : "appears ") + (outage.kind == .pause ? "paused" : "down")
      let length = Wording.length(of: outage.stretch)
      return ["\(state) for \(length)", "\(state) \(length)", length].lazy.map { words in
        let width = canvas.width(words, size: Metrics.smallSize) + 8
        let rect = Rect(center: Point((room.lowerBound + room.upperBound) / 2, y), width: width, height: 11)
        return OutageLength(node: outage.node, from: outage.stretch.from, words: words, rect: rect)
      }.first { $0.rect.width + 8 <= room.upperBound - room.lowerBound }
    }
  }

  func draw(_ length: OutageLength, on canvas: inout Canvas) {
    canvas.text(
      length.words, size: Metrics.smallSize, color: canvas.theme.ink, at: length.rect.center + Point(0, 4),
      anchor: .middle, Tag(.roleWord, node: story.timeline.name(length.node), style: "outage"))
  }
}

extension DrawnRun {
  /// Whether some of these messages end at crosses that could be taken for those of crashes, as between the close lanes of four nodes
  /// and more, or among the few lines of a gist. Those at a wall could not. A chronicle and a log say at each crash what it is.
  func hasCrossesLikeCrashes(among lines: [Arrow]) -> Bool {
    (timeline.nodes.count > 3 || isGistOfThree) && !facts.isImported && !isChronicle
      && lines.contains { $0.isLost && $0.fate != .lost(.partition) }
  }
}

extension Canvas {
  /// A pale cross in a solid square; a hollow one is a message that is refused.
  mutating func drawSolidCrash(at centre: Point, paper: Color, _ tag: Tag) {
    func square(_ side: Double) -> Rect { Rect(center: centre, width: side, height: side) }
    stroke(.roundedRect(square(14), radius: 2), paper, width: 2, Tag(.halo), in: .mark)
    fill(.roundedRect(square(14), radius: 2), theme.fail, tag, in: .mark)
    stroke(.cross(in: square(7.5)), theme.paper, width: 2, Tag(.knockout), in: .mark)
  }
}
