import Scenes
import Telling
import Timelines

/// Where all tell all and a story follows one node: all other messages, as hairlines behind its arrows.
///
/// Nobody follows one of them. Together they show that a broadcast goes to everybody, and why the other nodes decide too.
struct Mesh {
  let witness: NodeID
  let arrows: [Arrow]

  /// In pixels: half of the gap where a hairline passes a lane, and the shade of the witness; the air round words; a piece that is a speck.
  private static let (gapAtLane, gapAtWitness, air, speck) = (6.5, Panel.shadeOfWitness.down, 1.5, 3.0)
  /// Of the colour of their kind. Many lines add up, and are paler.
  private static let tints = (few: 0.22, many: 0.15)
  private static let few = 60
  private static let width = 0.6

  /// One line a message, of those that meet no fold of `time`. Nil where the story has no witness, or no other messages than `drawn`.
  init?(of story: DrawnRun, beside drawn: Set<Int>, on time: @autoclosure () -> TimeMap) {
    guard let witness = story.witness else { return nil }
    self.witness = witness
    let windows = time().windows
    var known = drawn
    arrows = story.arrows.filter { arrow in
      windows.contains { $0.from <= arrow.start && arrow.start < $0.to && min(arrow.landing, story.to) <= $0.to }
        && known.insert(arrow.message).inserted
    }
    if arrows.isEmpty { return nil }
  }

  /// Behind a panel that is on `canvas` already, with gaps for its words.
  func draw(behind panel: Panel, on canvas: inout Canvas) {
    let (axes, time) = (panel.axes, panel.axes.time)
    let words = canvas.items.compactMap { item -> Rect? in
      guard item.tag.kind == .label, case .text(let text) = item.shape else { return nil }
      return OrientedBox(text).bounds.inset(by: -Self.air)
    }
    let plot = axes.rect(along: time.start, time.end, across: panel.breadth.near, panel.breadth.far)
    for arrow in arrows {
      // Some arrive after the end of the plot.
      let landing = time.position(arrow.start) + Double((arrow.landing - arrow.start).microseconds) * time.scale
      let line = Segment(
        axes.point(arrow.start, arrow.source), axes.point(along: landing, across: axes.across(arrow.target)))
      guard let shown = line.fractions(inside: plot) else { continue }
      let lanes = axes.lanes.filter { $0 != arrow.source && $0 != arrow.target }.map { node in
        let half = node == witness ? Self.gapAtWitness : Self.gapAtLane
        return axes.rect(along: time.start, time.end, across: axes.across(node) - half, axes.across(node) + half)
      }
      let pieces = Intervals.gaps(in: shown, without: (lanes + words).compactMap(line.fractions(inside:)))
        .map { Segment(line.point(at: $0.lowerBound), line.point(at: $0.upperBound)) }
      for piece in pieces where piece.length > Self.speck {
        canvas.stroke(
          .line(piece.start, piece.end), color(of: arrow, on: panel, canvas.theme), width: Self.width,
          Tag(.decoration, message: arrow.message, style: "mesh"), in: .ground)
      }
    }
  }

  /// "49 other messages, all “commit” or “prepare”".
  func legend(on panel: Panel) -> Page.LegendEntry {
    let words = Wording.count(arrows.count, "other message", digits: true) + Legend.mainKinds(of: arrows)
    return Page.LegendEntry(words: words, swatchWidth: 24) { canvas, point in
      let color = color(of: arrows[arrows.count - 1], on: panel, canvas.theme, tint: 2 * Self.tints.few)
      for (from, to) in [(-7.0, 2.0), (-2, 7), (2, -7), (7, -2)] {
        canvas.stroke(
          .line(point + Point(0, from), point + Point(24, to)), color, width: Self.width, Tag(.legend), in: .mark)
      }
    }
  }

  private func color(of arrow: Arrow, on panel: Panel, _ theme: Theme, tint: Double? = nil) -> Color {
    let usual = arrows.count <= Self.few ? Self.tints.few : Self.tints.many
    return Panel.Pen(panel.look(of: arrow), .overview, theme: theme).color.opacity(tint ?? usual).over(theme.paper)
  }
}
