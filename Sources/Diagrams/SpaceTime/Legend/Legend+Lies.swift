import Dialects
import Facts
import Scenes
import Timelines

extension Legend {
  /// What liars, and those who find them out, add to a picture.
  static func lieEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    let marks = panels.flatMap(\.marks)
    var entries: [Page.LegendEntry] = []
    let hasLiar = panels.contains { panel in panel.axes.lanes.contains(where: panel.story.isLiar) }
    if hasLiar { entries.append(laneEntry(theme)) }
    if marks.contains(where: { $0.kind == .equivocation }) {
      entries.append(pairEntry(hasArc: panels.contains { !$0.brackets.isEmpty }, theme))
    }
    let spared = panels.prefix(1).flatMap(\.sparedSigns).count { $0.kind == .detection }
    if spared > 0 || marks.contains(where: { $0.kind == .detection }) {
      let isRight = panels.allSatisfy { panel in
        panel.story.facts.detections.allSatisfy { panel.story.isLiar($0.suspect) }
      }
      let isProven = panels.contains { $0.story.facts.detections.contains { !$0.evidence.isEmpty } }
      let verb = isProven ? "accuses" : panels[0].story.dialect.words[.suspect].one
      entries.append(
        glassEntry(isRight ? "liar exposed" : "\(verb) a node", isDashed: false, theme).counting(spared: spared))
    }
    if marks.contains(where: { $0.kind == .doubt }) {
      entries.append(glassEntry("noticed; nobody can say who lies", isDashed: true, theme))
    }
    let lying = panels.first { !$0.lies.isEmpty }
    if panels.contains(where: { !$0.evidence.isEmpty }) {
      // Both have one tint: two entries would differ in colour alone.
      entries.append(tintEntry(lying == nil ? "evidence" : "a lie, or evidence", theme.client, theme))
    } else if let panel = lying {
      entries.append(tintEntry("a lie", panel.oddOnes.isEmpty ? theme.ink : panel.oddColor(theme), theme))
    }
    if panels.contains(where: { $0.arrows.contains { $0.arrow.fate == .lost(.refused) && $0.cross != nil } }) {
      entries.append(refusedEntry(theme))
    }
    return entries
  }

  private static func laneEntry(_ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "liar", swatchWidth: 30) { canvas, point in
      canvas.stroke(
        .line(point, Point(point.x + 30, point.y)), theme.rule, width: 2, dash: Metrics.liarDash, Tag(.legend),
        in: .mark)
    }
  }

  private static func pairEntry(hasArc: Bool, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "tells nodes different things", swatchWidth: hasArc ? 23 : 16) { canvas, point in
      let centre = Point(point.x + 8, point.y)
      if hasArc {
        let arc = [-32.0, -16, 0, 16, 32].map { centre + Point(13.5, 0).rotated(degrees: $0) }
        canvas.stroke(.polyline(arc), theme.fail, width: 2, Tag(.legend), in: .mark)
      }
      canvas.fill(.circle(centre, radius: 8), theme.fail, Tag(.legend), in: .mark)
      for line in [(-4.0, -2.2, 4.0, -2.2), (-4, 2.2, 4, 2.2), (-2.6, 5, 2.6, -5)] {
        canvas.stroke(
          .line(centre + Point(line.0, line.1), centre + Point(line.2, line.3)), theme.paper, width: 1.7,
          Tag(.decoration), in: .mark)
      }
    }
  }

  private static func glassEntry(_ words: String, isDashed: Bool, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 17) { canvas, point in
      Panel.drawGlass(
        at: Point(point.x + 7, point.y - 1.5), isDashed: isDashed, paper: theme.paper, theme, Tag(.legend), on: &canvas)
    }
  }

  /// A line of that colour on a tint, without one on that of what goes wrong.
  static func tintEntry(_ words: String, _ color: Color, width: Double = 1.6, on tint: Color? = nil, _ theme: Theme)
    -> Page.LegendEntry
  {
    Page.LegendEntry(words: words, swatchWidth: 22) { canvas, point in
      canvas.stroke(
        .line(Point(point.x + 4, point.y), Point(point.x + 18, point.y)), tint ?? theme.failFill, width: 9,
        roundCaps: true,
        Tag(.legend), in: .mark)
      canvas.stroke(
        .line(Point(point.x + 2, point.y), Point(point.x + 20, point.y)), color, width: width, Tag(.legend),
        in: .mark)
    }
  }

  private static func refusedEntry(_ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "refused", swatchWidth: 16) { canvas, point in
      let centre = Point(point.x + 8, point.y)
      for sign in [-1.0, 1.0] {
        canvas.stroke(
          .line(centre + Point(-4.5, -4.5 * sign), centre + Point(4.5, 4.5 * sign)), theme.fail, width: 2.2,
          Tag(.legend, style: "refused"), in: .mark)
      }
      canvas.stroke(.frameOfRefusal(at: centre, half: 7), theme.fail, width: 1.5, Tag(.legend), in: .mark)
    }
  }
}
