import Facts
import Scenes
import Timelines

/// A cut between two sides that other nodes both reach: a low bar between the lanes of its sides, which the messages of those others pass.
struct PartialCut {
  let rect: Rect
  let from: Instant
  /// "C cut from A, B", longest first.
  let words: [String]

  static let height = 12.0

  /// Those of a plot whose time runs right and that shows the gist.
  static func all(in story: DrawnRun, _ axes: Axes) -> [PartialCut] {
    guard story.showsGist, axes.orientation == .right else { return [] }
    return story.cuts(on: axes.time).singles.compactMap { cut in
      guard let index = cut.partialGap(among: axes.lanes) else { return nil }
      let ends = [max(cut.stretch.from, story.from), min(cut.stretch.to, story.to)].map(axes.time.position)
      // Its words stand above it.
      let middle = axes.middle(after: index) + 7
      let sides = cut.sides.sorted { $0.count < $1.count }.map { $0.map(story.timeline.name).joined(separator: ", ") }
      return PartialCut(
        rect: axes.rect(along: ends[0], max(ends[1], ends[0] + 1), across: middle - height / 2, middle + height / 2),
        from: cut.stretch.from,
        words: ["\(sides[0]) cut from \(sides[1])", "links cut", "cut"].filter { $0.count <= 40 })
    }
  }

  static func draw(_ rect: Rect, _ tag: Tag, on canvas: inout Canvas) {
    let (theme, area) = (canvas.theme, Path.rect(rect))
    canvas.fill(area, theme.failFill, tag, in: .band)
    canvas.add(.hatch(area, Hatch(theme.fail.opacity(0.45), width: 1, gap: 7)), tag, in: .band)
    canvas.stroke(area, theme.fail, width: 1, dash: [3, 2.5], tag, in: .band)
  }

  static var legend: Page.LegendEntry {
    Page.LegendEntry(words: "links cut; the other nodes reach both sides", swatchWidth: 24) { canvas, point in
      draw(Rect(center: point + Point(12, 0), width: 24, height: height), Tag(.legend), on: &canvas)
    }
  }
}

extension Cut {
  /// The lane after which its two sides meet: all of one stand before, all of the other behind. Nil where they do not.
  func gap(among lanes: [NodeID]) -> Int? {
    let places = sides.map { $0.compactMap(lanes.firstIndex).sorted() }.sorted { $0.first ?? 0 < $1.first ?? 0 }
    guard places.count == 2, let last = places[0].last, places[1].first == last + 1 else { return nil }
    return last
  }

  /// The same, of a cut in both directions for which no wall can stand there.
  func partialGap(among lanes: [NodeID]) -> Int? {
    gap(among: lanes).flatMap { oneWay || parts(lanes, after: $0) ? nil : $0 }
  }
}
