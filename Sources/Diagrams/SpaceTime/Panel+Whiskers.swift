import Facts
import Scenes
import Timelines

// Logs tell of a cut only when something fails to cross it. A whisker before its wall reaches back to the last contact, and its
// hatching ends where it may have healed.

extension Panel {
  private static let shortestWhisker = 8.0

  /// From the earliest instant at which a cut can have begun, or from the edge of the plot, to its wall.
  var whiskers: [Segment] {
    guard style.isOverview else { return [] }
    return walls.compactMap { wall in
      guard let earliest = wall.earliestStart else { return nil }
      let before = walls.last { $0.lane == wall.lane && $0.to <= wall.from }?.to ?? story.from
      let (start, middle) = (axes.time.position(max(earliest, before, story.from)), axes.middle(after: wall.lane))
      guard wall.along.lowerBound - start >= Self.shortestWhisker else { return nil }
      return Segment(axes.point(along: start, across: middle), axes.point(along: wall.along.lowerBound, across: middle))
    }
  }

  /// Where along the axis its hatching ends.
  func endOfProof(of wall: Wall) -> Double {
    guard let end = wall.earliestEnd, end < story.to else { return wall.along.upperBound }
    let place = max(axes.time.position(max(end, story.from)), wall.along.lowerBound)
    return wall.along.upperBound - place < Self.shortestWhisker ? wall.along.upperBound : place
  }

  func drawWhiskers(on canvas: inout Canvas) {
    for whisker in whiskers {
      canvas.drawWhisker(
        whisker, isOpen: axes.along(whisker.start) <= axes.time.start, Tag(.connector, style: "may be cut"))
    }
  }
}

extension Legend {
  static func doubtEntries(ofWallsIn panels: [Panel]) -> [Page.LegendEntry] {
    let begun = Page.LegendEntry(words: "inferred cut: may have begun", swatchWidth: 22) { canvas, point in
      canvas.drawWhisker(Segment(point, point + Point(22, 0)), isOpen: false, Tag(.legend))
    }
    let healed = Page.LegendEntry(words: "cut may be over", swatchWidth: 22) { canvas, point in
      canvas.fill(
        .rect(Rect(center: point + Point(11, 0), width: 22, height: 13)), canvas.theme.failFill, Tag(.legend), in: .band
      )
    }
    let mayBeOver = panels.contains { panel in panel.walls.contains { panel.endOfProof(of: $0) < $0.along.upperBound } }
    return (panels.contains { !$0.whiskers.isEmpty } ? [begun] : []) + (mayBeOver ? [healed] : [])
  }
}

extension Canvas {
  fileprivate mutating func drawWhisker(_ line: Segment, isOpen: Bool, _ tag: Tag) {
    let cap = isOpen ? [] : Path.line(line.start - Point(0, 5), line.start + Point(0, 5)).elements
    stroke(Path(cap + Path.line(line.start, line.end).elements), theme.fail, width: 1.2, dash: [2, 2], tag, in: .band)
  }
}
