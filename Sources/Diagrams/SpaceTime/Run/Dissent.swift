import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Where agreement is broken, a decision for one value must not look like a decision for the other.

extension DrawnRun {
  /// Where a rule is broken and each node decides at most once, for one of two values: these. The second is the abort of a transaction,
  /// or else the later one.
  var dissent: (usual: Spread, other: Spread)? {
    let values = facts.decisions
    guard !facts.violations.isEmpty, values.count == 2, Set(values[0].nodes).isDisjoint(with: values[1].nodes),
      facts.violations.contains(where: { $0.at == values[1].stretch.from }), !dialect.capabilities.has(.registers)
    else { return nil }
    return timeline.text(values[1].what) == dialect.capabilities.goodEnd
      ? (values[1], values[0]) : (values[0], values[1])
  }
}

extension Panel {
  /// Whether it is a decision for the other of two values.
  func isDissent(_ mark: MarkLayout) -> Bool {
    mark.kind == .decision && story.dissent?.other.nodes.contains(mark.node) == true
  }
}

extension Legend {
  /// "decided", or a diamond for each of two values that is drawn.
  static func decisionEntries(_ marks: [MarkLayout], of panel: Panel, _ theme: Theme) -> [Page.LegendEntry] {
    let (story, decisions) = (panel.story, marks.filter { $0.kind == .decision })
    func words(_ value: Spread?) -> String {
      story.dialect.words[.decide].done
        + (value.map { " " + story.text($0.what, limit: 16) } ?? "")
    }
    let usual = diamondEntry(words(story.dissent?.usual), 6.5, panel.color(of: .decision, theme))
    let other = Page.LegendEntry(words: words(story.dissent?.other), swatchWidth: 13) { canvas, point in
      canvas.drawDissent(at: point + Point(6.5, 0), Tag(.legend))
    }
    return (decisions.allSatisfy(panel.isDissent) ? [] : [usual])
      + (decisions.contains(where: panel.isDissent) ? [other] : [])
  }
}

extension Canvas {
  /// A hollow diamond of ink.
  mutating func drawDissent(at centre: Point, _ tag: Tag) {
    fill(.diamond(at: centre, radius: 6.5), theme.ink, tag, in: .mark)
    fill(.diamond(at: centre, radius: 3.8), theme.paper, Tag(.halo), in: .mark)
  }
}

extension Path {
  static func diamond(at centre: Point, radius: Double) -> Path {
    .polyline(
      [(0.0, -radius), (radius, 0), (0, radius), (-radius, 0)].map { centre + Point($0.0, $0.1) }, closed: true)
  }
}
