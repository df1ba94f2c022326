import Facts
import Scenes
import Timelines

// Logs tell of a cut only when something fails to cross it. A whisker before its wall reaches back to the last contact, and its
// hatching ends where it may have healed.

extension Panel {
  private static let shortestWhisker = 8.0

  /// The time in which an inferred fault has begun.
  struct Whisker {
    var line: Segment
    var words: String
    /// Where its words stand; nil where the legend has to say it.
    var room: Rect?
  }

  var whiskers: [Whisker] {
    guard style.isOverview else { return [] }
    let ofOutages = story.seen.outages.prefix(style.isOfPostMortem ? Episodes.detailed : 0).compactMap(whisker(of:))
    // Where a wall is too short to say that it is inferred, the legend has to.
    let areNamed = walls.allSatisfy { $0.along.upperBound - $0.along.lowerBound >= 100 }
    return linesBeforeWalls.map { areNamed ? whisker($0, saying: "may be cut already") : Whisker(line: $0, words: "") }
      + ofOutages
  }

  /// Under the lane of a leader, if it has room for words and the ribbon does not say it.
  private func whisker(of outage: Outage) -> Whisker? {
    guard let begins = outage.stretch.begins, outage.ledTerm != nil, outage.kind != .stop,
      let lane = lanes[outage.node], !lane.stretches.contains(where: { $0.isUnproven && $0.to == outage.stretch.from })
    else { return nil }
    let ends = [begins.lowerBound, begins.upperBound].map {
      axes.point(along: axes.time.position($0), across: axes.across(outage.node) + style.ribbon + 11)
    }
    let whisker = self.whisker(
      Segment(ends[0], ends[1]), saying: "\(outage.kind == .pause ? "pauses" : "fails") at some time in here")
    return whisker.room == nil ? nil : whisker
  }

  private func whisker(_ line: Segment, saying words: String) -> Whisker {
    let room = Rect(center: line.bounds.center, width: Double(words.count) * Metrics.smallSize * 0.56, height: 13)
    let isFree =
      style.isOfPostMortem && room.width + 24 < line.length && axes.time.unfolded(room) == room
      && !arrows.contains { OrientedBox(room).isTouched(by: $0.visible) }
    return Whisker(line: line, words: words, room: isFree ? room : nil)
  }

  /// From the earliest instant at which a cut can have begun, or from the edge of the plot, to its wall.
  private var linesBeforeWalls: [Segment] {
    walls.compactMap { wall in
      guard let earliest = wall.earliestStart else { return nil }
      let before = walls.last { $0.lane == wall.lane && $0.to <= wall.from }?.to ?? story.from
      let (start, middle) = (axes.time.position(max(earliest, before, story.from)), axes.middle(after: wall.lane))
      guard wall.along.lowerBound - start >= Self.shortestWhisker else { return nil }
      return Segment(axes.point(along: start, across: middle), axes.point(along: wall.along.lowerBound, across: middle))
    }
  }

  /// Where along the axis its hatching begins: by then it has surely begun.
  func startOfProof(of wall: Wall) -> Double {
    let place = min(wall.latestStart.map(axes.time.position) ?? wall.along.lowerBound, endOfProof(of: wall))
    return place - wall.along.lowerBound < Self.shortestWhisker ? wall.along.lowerBound : place
  }

  /// Where along the axis its hatching ends.
  func endOfProof(of wall: Wall) -> Double {
    guard let end = wall.earliestEnd, end < story.to else { return wall.along.upperBound }
    let place = max(axes.time.position(max(end, story.from)), wall.along.lowerBound)
    return wall.along.upperBound - place < Self.shortestWhisker ? wall.along.upperBound : place
  }

  /// The part of a wall without hatching, where both parts have room for words.
  func wordedDoubt(of wall: Wall) -> ClosedRange<Double>? {
    let proof = endOfProof(of: wall)
    let hasRoom = proof - wall.along.lowerBound >= 90 && wall.along.upperBound - proof >= 80
    return style.isOfPostMortem && axes.time.folds.isEmpty && hasRoom ? proof...wall.along.upperBound : nil
  }

  func drawWhiskers(on canvas: inout Canvas) {
    for wall in walls {
      guard let along = wordedDoubt(of: wall) else { continue }
      canvas.text(
        along.upperBound - along.lowerBound > 130 ? "may be healed already" : "may be over", size: Metrics.smallSize,
        color: canvas.theme.fail,
        at: Point((along.lowerBound + along.upperBound) / 2, axes.middle(after: wall.lane) + 4), anchor: .middle,
        Tag(.wallText))
    }
    for whisker in whiskers {
      let (line, tag) = (whisker.line, Tag(.connector, style: "may have begun"))
      let end = whisker.room.map { Point($0.minX, line.end.y) } ?? line.end
      canvas.drawWhisker(Segment(line.start, end), isOpen: axes.along(line.start) <= axes.time.start, tag)
      guard let room = whisker.room else { continue }
      canvas.drawWhisker(
        Segment(line.end, Point(room.maxX, line.end.y)), isOpen: axes.along(line.end) >= axes.time.end, tag)
      canvas.text(
        whisker.words, size: Metrics.smallSize, color: canvas.theme.fail, at: room.center + Point(0, 4),
        anchor: .middle, Tag(.stripText))
    }
  }
}

extension Legend {
  static func doubtEntries(ofWallsIn panels: [Panel]) -> [Page.LegendEntry] {
    let begun = Page.LegendEntry(words: "inferred cut: may have begun", swatchWidth: 22) { canvas, point in
      canvas.drawWhisker(Segment(point, point + Point(22, 0)), isOpen: false, Tag(.legend))
    }
    let healed = Page.LegendEntry(words: "inferred cut: may be over", swatchWidth: 22) { canvas, point in
      canvas.fill(
        .rect(Rect(center: point + Point(11, 0), width: 22, height: 13)), canvas.theme.failFill, Tag(.legend), in: .band
      )
    }
    let mayBeOver = panels.contains { panel in
      panel.walls.contains { panel.endOfProof(of: $0) < $0.along.upperBound && panel.wordedDoubt(of: $0) == nil }
    }
    return (panels.contains { $0.whiskers.contains { $0.room == nil } } ? [begun] : []) + (mayBeOver ? [healed] : [])
  }
}

extension Canvas {
  fileprivate mutating func drawWhisker(_ line: Segment, isOpen: Bool, _ tag: Tag) {
    let cap = isOpen ? [] : Path.line(line.start - Point(0, 5), line.start + Point(0, 5)).elements
    stroke(Path(cap + Path.line(line.start, line.end).elements), theme.fail, width: 1.2, dash: [2, 2], tag, in: .band)
  }
}
