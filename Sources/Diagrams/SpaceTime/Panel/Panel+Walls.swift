import Facts
import Scenes
import Timelines

// A cut is a hatched wall between the lanes that it parts.

extension Panel {
  /// A wall for every place between lanes that nothing passes during a cut. Other cuts stand in a row of their own, above
  /// the lanes: see ``CutRow``.
  static func walls(_ story: DrawnRun, _ axes: Axes) -> [Wall] {
    var joined: [Wall] = []
    // Walls come in the order of their beginnings: only the last one at a place can still stand.
    var last: [Place: Int] = [:]
    for wall in allWalls(story, axes) {
      let place = Place(lane: wall.lane, isInferred: wall.isInferred)
      if let index = last[place], wall.from < joined[index].to {
        // Two cuts at once are one wall: nothing passes as long as one of them lasts.
        joined[index].join(wall)
      } else {
        last[place] = joined.count
        joined.append(wall)
      }
    }
    return joined
  }

  private struct Place: Hashable {
    var lane: Int
    var isInferred: Bool
  }

  private static func allWalls(_ story: DrawnRun, _ axes: Axes) -> [Wall] {
    story.cuts(on: axes.time).singles.flatMap { cut -> [Wall] in
      let from = axes.time.position(max(cut.stretch.from, story.from))
      let to = axes.time.position(min(cut.stretch.to, story.to))
      return axes.lanes.indices.dropLast().compactMap { index -> Wall? in
        guard story.hasWall(of: cut, among: axes.lanes, after: index) else { return nil }
        let middle = axes.middle(after: index)
        let half = Metrics.rightWall / 2
        let (begins, ends) = axes.orientation == .right ? (cut.stretch.begins, cut.stretch.ends) : (nil, nil)
        return Wall(
          cut: cut.partition, lane: index, from: cut.stretch.from, to: cut.stretch.to, along: from...max(to, from + 1),
          across: (middle - half)...(middle + half), words: words(cut, story), isInferred: cut.provenance != .logged,
          earliestStart: begins?.lowerBound, latestStart: begins?.upperBound, earliestEnd: ends?.lowerBound)
      }
    }
  }

  private static func words(_ cut: Cut, _ story: DrawnRun) -> [String] {
    // Nodes that have no lane may reach both sides.
    if story.severance != nil { return cut.wordsOfSeverance(in: story.timeline) }
    if story.showsGist, cut.provenance == .logged, !cut.isComplete(among: story.timeline.nodes.count) {
      return cut.words(in: story.timeline)
    }
    return cut.provenance == .logged
      ? ["network cut: nothing passes", "network cut", "cut"] : ["network cut, inferred", "cut, inferred", "cut?"]
  }

  func drawWalls(on canvas: inout Canvas) {
    var named: [(wall: Wall, along: ClosedRange<Double>)] = []
    for wall in walls {
      if let along = draw(wall, beside: named, on: &canvas) { named.append((wall, along)) }
    }
  }

  /// Draws a wall and returns where its words stand along it; they keep off those of walls at the same place.
  private func draw(
    _ wall: Wall, beside named: [(wall: Wall, along: ClosedRange<Double>)], on canvas: inout Canvas
  ) -> ClosedRange<Double>? {
    let theme = canvas.theme
    let area = Path.rect(axes.rect(of: wall))
    canvas.fill(area, theme.failFill, Tag(.wall, style: "cut \(wall.cut)"), in: .band)
    let proven = axes.rect(
      along: startOfProof(of: wall), endOfProof(of: wall), across: wall.across.lowerBound, wall.across.upperBound)
    if proven.width > 0 {
      canvas.add(
        .hatch(.rect(proven), theme.failHatch), Tag(.wall, style: "hatch"), in: .band)
    }
    for (along, instant) in [(wall.along.lowerBound, wall.from), (wall.along.upperBound, wall.to)] {
      let isOpen = instant <= story.from || story.to <= instant
      let cap = Path.line(
        axes.point(along: along, across: wall.across.lowerBound - Metrics.wallEnd),
        axes.point(along: along, across: wall.across.upperBound + Metrics.wallEnd))
      // Two broken lines side by side would be one tangle, and the message says as much.
      let isCrossed =
        style.isOfPostMortem && wall.isInferred && instant == wall.to && story.from < wall.from
        && deposing.contains { abs(axes.time.position($0.arrow.end) - along) < 7 }
      guard !isOpen, !isCrossed else { continue }
      // In a chronicle the lines of an election run right along it.
      canvas.stroke(
        cap, theme.fail, width: 2, dash: wall.isInferred ? [3, 2.5] : [], Tag(.wall, style: "end"),
        in: story.isChronicle ? .head : .band)
    }
    let taken = named.filter { $0.wall.lane == wall.lane }.map(\.along)
    guard let place = freePlace(for: wall, without: taken, canvas) else { return nil }
    let angle: Double = axes.orientation == .down ? -90 : 0
    // A hatching that ends under the words would leave crumbs above and below them.
    let rim = story.showsDecisive && wordedDoubt(of: wall) == nil ? 0.0 : 3
    let patch = axes.rect(
      along: place.along - place.width / 2 - 6, place.along + place.width / 2 + 6, across: wall.across.lowerBound + rim,
      wall.across.upperBound - rim)
    canvas.fill(Path.rect(patch), theme.failFill, Tag(.knockout), in: .band)
    let middle = (wall.across.lowerBound + wall.across.upperBound) / 2
    let centre = axes.point(along: place.along, across: middle)
    let position = axes.orientation == .down ? Point(centre.x + 4, centre.y) : Point(centre.x, centre.y + 4)
    canvas.text(
      place.words, size: Metrics.labelSize, weight: .semibold, color: theme.fail, at: position, anchor: .middle,
      angle: angle, Tag(.wallText))
    return (place.along - place.width / 2 - 8)...(place.along + place.width / 2 + 8)
  }

  /// The longest words that fit on a stretch of the wall that no fold and no late message crosses.
  private func freePlace(
    for wall: Wall, without taken: [ClosedRange<Double>], _ canvas: Canvas
  ) -> (words: String, along: Double, width: Double)? {
    var blocked = taken + axes.time.folds.map { $0.start...$0.end }
    for arrow in arrows {
      for piece in arrow.pieces {
        let (first, last) = (axes.across(piece.start), axes.across(piece.end))
        guard min(first, last) < wall.across.upperBound, max(first, last) > wall.across.lowerBound else { continue }
        let alongs = [wall.across.lowerBound, wall.across.upperBound].map { across -> Double in
          let fraction = last == first ? 0 : min(max((across - first) / (last - first), 0), 1)
          return axes.along(piece.point(at: fraction))
        }
        blocked.append((min(alongs[0], alongs[1]) - 3)...(max(alongs[0], alongs[1]) + 3))
      }
    }
    for words
      in (style.isOfPostMortem && endOfProof(of: wall) == wall.along.lowerBound
      ? ["inferred cut; it may end earlier"] : []) + wall.words
    {
      let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
      // They hide neither where the hatching ends, nor the words behind that.
      let proof = endOfProof(of: wall)
      let isPartlyProven = style.isOfPostMortem && wall.along.lowerBound < proof && proof < wall.along.upperBound
      let blocked = blocked + [wordedDoubt(of: wall) ?? (isPartlyProven ? proof...proof : nil)].compactMap(\.self)
      if let gap = Intervals.longestGap(in: wall.along, without: blocked), gap.upperBound - gap.lowerBound >= width + 16
      {
        return (words, (gap.lowerBound + gap.upperBound) / 2, width)
      }
    }
    return nil
  }
}
