import Facts
import Scenes
import Timelines

// The signs of crashes, stops and restarts.

extension Legend {
  static func outageEntries(_ panels: [Panel], _ said: SaidInPlace?, _ theme: Theme) -> [Page.LegendEntry] {
    var entries: [Page.LegendEntry] = []
    let lanes = panels.flatMap { $0.lanes.values }
    let outages = panels.flatMap { panel in
      panel.lanes.values.flatMap(\.stretches).filter { $0.condition == .crashed && !panel.isQuick($0) }
    }
    let comesBack = panels.contains { panel in
      panel.lanes.values.contains { lane in lane.restarts.contains { panel.hasRing(on: lane, at: $0) } }
    }
    let hasQuick = panels.contains { $0.lanes.values.flatMap(\.stretches).contains(where: $0.isQuick) }
    // Words that stand at a cross in a ring do not explain a plain one.
    let isSaid = !hasQuick && said?.namesOutages(comesBack: comesBack) == true
    for isInferred in [false, true] {
      let outages = outages.filter { ($0.provenance != .logged) == isInferred }
      if outages.isEmpty || !isInferred && isSaid { continue }
      // What was so already has no beginning on the page.
      let begins = panels.contains { panel in outages.contains { $0.from > panel.story.from } }
      let isSolid = !isInferred && panels.contains(where: \.style.setsOffCrashes)
      entries.append(downEntry(isInferred: isInferred, begins: begins, isSolid: isSolid, comesBack: comesBack, theme))
    }
    let stops = lanes.flatMap(\.stretches).filter { $0.condition == .stopped }
    for isInferred in [false, true] where stops.contains(where: { ($0.provenance != .logged) == isInferred }) {
      entries.append(stoppedEntry(isInferred: isInferred, comesBack: comesBack, theme))
    }
    if hasQuick {
      entries.append(
        Page.LegendEntry(words: "crash and quick restart", swatchWidth: 15) { canvas, point in
          Panel.drawQuickRestart(at: point + Point(7.5, 0), (Tag(.legend), Tag(.legend)), on: &canvas)
        })
    }
    return entries
  }

  private static func stoppedEntry(isInferred: Bool, comesBack: Bool, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(
      words: "stopped\(comesBack ? " until it restarts" : "")\(isInferred ? ", inferred" : "")",
      swatchWidth: comesBack ? 38 : 30
    ) {
      canvas, point in
      canvas.stroke(
        .line(Point(point.x + 12, point.y), Point(point.x + 30, point.y)), theme.rule, width: 1.2, dash: [1.5, 4],
        roundCaps: true, Tag(.legend), in: .mark)
      let square = Path.rect(Rect(center: Point(point.x + 5, point.y), width: 8, height: 8))
      canvas.stroke(square, theme.ink, width: 1.5, dash: isInferred ? [2.6, 2.1] : [], Tag(.legend), in: .mark)
      guard comesBack else { return }
      canvas.stroke(.circle(Point(point.x + 34, point.y), radius: 4), theme.ink, width: 1.5, Tag(.legend), in: .mark)
    }
  }

  private static func downEntry(
    isInferred: Bool, begins: Bool, isSolid: Bool, comesBack: Bool, _ theme: Theme
  ) -> Page.LegendEntry {
    let until = comesBack ? " until it restarts" : ""
    let words = isInferred ? "silent\(until): down, inferred" : "down\(until)"
    return Page.LegendEntry(words: words, swatchWidth: comesBack ? 38 : 30) { canvas, point in
      // An outage may be too short for any of its line to be seen.
      if canvas.has(in: .lane, { $0.style == "down" }) {
        canvas.stroke(
          .line(Point(point.x + 12, point.y), Point(point.x + 30, point.y)), theme.rule, width: 1.2, dash: [1.5, 4],
          roundCaps: true, Tag(.legend), in: .mark)
      }
      let centre = Point(point.x + 5, point.y)
      if begins, isSolid {
        canvas.drawSolidCrash(at: centre + Point(2, 0), paper: theme.paper, Tag(.legend, style: "crash"))
      } else if begins {
        cross(at: centre, radius: isInferred ? 3.2 : 5, width: isInferred ? 1.6 : 2.2, theme, &canvas)
      }
      if begins, isInferred {
        canvas.stroke(
          .circle(centre, radius: 6.5), theme.fail, width: 1.2, dash: [2.4, 1.9], Tag(.legend, style: "inferred"),
          in: .mark)
      }
      guard comesBack else { return }
      canvas.stroke(.circle(Point(point.x + 34, point.y), radius: 4), theme.ink, width: 1.5, Tag(.legend), in: .mark)
    }
  }
}
