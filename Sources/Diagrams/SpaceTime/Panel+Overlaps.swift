import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Two ribbons that overlap for a few pixels, lanes apart, are not seen to: an enlargement measures that between the old leader and its wall.

extension Panel {
  /// The overlap of two leaders that a remark tells of, where all of it is shown untorn: its bracket, with the words for it.
  func overlap(_ theme: Theme) -> Happening? {
    guard isLabelledGist, let overlap = story.facts.overlaps.first(where: isMeasured),
      let lane = axes.lanes.firstIndex(of: overlap.leaders[0]),
      let wall = walls.first(where: { $0.lane == lane || $0.lane == lane - 1 })
    else { return nil }
    let (stretch, y) = (overlap.stretch, axes.positions[lane] + (wall.lane == lane ? 1 : -1) * (style.ribbon + 9))
    let two = "two \(story.dialect.noun(.leader).many)"
    return Happening(
      at: stretch.from, node: story.timeline.name(overlap.leaders[0]),
      rect: axes.rect(
        along: axes.time.position(stretch.from), axes.time.position(stretch.to), across: y - 3.5, y + 3.5),
      words: ["\(two) for \(stretch.to - stretch.from)", two], color: theme.ink)
  }

  private func isMeasured(_ overlap: Overlap) -> Bool {
    let stretch = overlap.stretch
    // The first remark of that instant is on the victory. What the old leader sends to the wall would run through the bracket.
    return overlap.leaders.count == 2 && story.caption.callouts.count { $0.at == stretch.from } > 1
      && axes.time.windows.contains { $0.from <= stretch.from && stretch.to <= $0.to }
      && !arrows.contains { $0.arrow.source == overlap.leaders[0] && $0.arrow.isDoomed }
  }

  func drawOverlap(on canvas: inout Canvas) {
    guard let rect = overlap(canvas.theme)?.rect else { return }
    let middle = (Point(rect.minX, rect.center.y), Point(rect.maxX, rect.center.y))
    for (from, to) in [middle] + [rect.minX, rect.maxX].map({ (Point($0, rect.minY), Point($0, rect.maxY)) }) {
      canvas.stroke(.line(from, to), canvas.theme.ink, width: 1.2, Tag(.decoration, style: "overlap"), in: .band)
    }
  }
}
