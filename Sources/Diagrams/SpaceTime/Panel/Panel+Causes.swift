import Dialects
import Facts
import Scenes
import Timelines

// A broken rule is shown with what led to it: the answers and entries that brought the node where it broke it.

extension Panel {
  /// The messages that a node received between its last change of term and its violation, and that could have brought it
  /// there: answers, entries and lies, no honest requests. What is decided as a timer runs out comes of lies, or of what has not arrived.
  /// Of a snapshot, those that it miscounts.
  static func causes(among arrows: [ArrowLayout], _ story: DrawnRun, _ lanes: [NodeID: Lane]) -> [ArrowLayout] {
    if let snapshot = SnapshotCut(in: story) { return arrows.filter { snapshot.miscount(of: $0.arrow) != nil } }
    let violations = Dictionary(grouping: story.facts.violations, by: \.node)
    return arrows.filter { layout in
      let arrow = layout.arrow
      guard layout.reachesTarget, arrow.lie != nil || [.yes, .ok, .append].contains(arrow.messageClass),
        let own = violations[arrow.target], let next = own[own.partitioningIndex { $0.at >= arrow.end }...].first
      else { return false }
      let step = (story.nodeEvents[arrow.target] ?? []).filter { $0.time == next.at }.map(\.kind)
      if arrow.lie == nil, arrow.end < next.at, step.contains(.timer), step.contains(.decide) { return false }
      return arrow.end >= lanes[arrow.target]?.terms.last { $0.at < next.at }?.at ?? story.from
    }
  }

  func drawCause(_ layout: ArrowLayout, on canvas: inout Canvas) {
    drawTint(under: layout, canvas.theme.failFill, "led to the violation", on: &canvas)
  }

  /// A broad tinted line under the message, and under the lanes that it joins.
  func drawTint(under layout: ArrowLayout, _ tint: Color, _ style: String, on canvas: inout Canvas) {
    for piece in layout.pieces {
      canvas.stroke(
        .line(piece.start, piece.end), tint, width: 9, roundCaps: true,
        Tag(.halo, message: layout.arrow.message, style: style), in: .band)
    }
  }
}

extension Legend {
  /// What the tint of causes means; of a snapshot, what it makes of those messages. One that deposes a leader has it too.
  static func causeEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    if let panel = panels.first(where: { !$0.deposing.isEmpty }) {
      let pen = panel.pen(for: panel.deposing[0], theme)
      return [tintEntry("deposes the \(panel.story.dialect.word(.leader))", pen.color, width: pen.width, theme)]
    }
    let causes = panels.flatMap(\.causesOfViolations).map(\.arrow)
    guard let story = panels.first?.story, !causes.isEmpty else { return [] }
    let snapshot = SnapshotCut(in: story)
    let miscounts = Set(causes.compactMap { snapshot?.miscount(of: $0)?.rawValue }).sorted()
    return miscounts.isEmpty
      ? [tintEntry("part of the cause", theme.yes, width: 2, theme)]
      : [tintEntry(miscounts.joined(separator: ", or "), theme.client, width: 1.2, theme)]
  }
}
