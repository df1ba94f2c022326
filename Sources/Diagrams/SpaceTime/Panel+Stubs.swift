import Scenes
import Timelines

// Among key messages, most nodes decide or convict on a message that is not drawn. Without its last few pixels they would seem to do so
// out of the blue.

extension Panel {
  /// The end of a message, as it comes to the sign of what it brings about.
  struct Stub {
    var arrow: Arrow
    var line: Segment
  }

  /// In pixels.
  private static let stubLength = 20.0

  /// Of a plot whose time runs right; none that would touch a line, a pill or another sign.
  static func stubs(
    at marks: [MarkLayout], beside drawn: [ArrowLayout], _ pills: [PillLayout], _ story: DrawnRun, _ axes: Axes
  ) -> [Stub] {
    let causality = Causality(story)
    let boxes = marks.map(\.rect) + pills.compactMap(\.rect)
    var steps: Set<NodeStep> = []
    return marks.compactMap { mark in
      let step = NodeStep(node: mark.node, at: mark.at)
      guard [.commit, .decision, .detection, .doubt].contains(mark.kind) || mark.isMilestone,
        !mark.words.isEmpty || !mark.isMilestone,
        mark.point == axes.point(mark.at, mark.node), steps.insert(step).inserted,
        let cause = causality.cause(of: step), axes.lanes.contains(cause.source),
        !drawn.contains(where: { $0.arrow.arrival == step })
      else { return nil }
      // From the side of its sender, and steep enough to stand clear of the lane.
      let way = Point(-0.78, axes.across(cause.source) < mark.point.y ? -0.63 : 0.63)
      let near = mark.rect.width / 2 + 1.5
      let line = Segment(mark.point + way * (near + stubLength), mark.point + way * near)
      let room = OrientedBox(line.bounds.inset(by: -2))
      let isFree =
        !drawn.flatMap(\.pieces).contains(where: room.isTouched) && line.start.x > axes.time.start
        && !boxes.contains { $0 != mark.rect && $0.touches(line.bounds) }
        && !axes.time.folds.contains { ($0.start...$0.end).overlaps((line.start.x - 4)...line.end.x) }
      return isFree ? Stub(arrow: cause, line: line) : nil
    }
  }

  func drawStubs(on canvas: inout Canvas) {
    for stub in stubs {
      Pen(stub.arrow, .overview, theme: canvas.theme)
        .drawStub(stub.line, paper: style.paper, Tag(.decoration, style: "stub"), on: &canvas)
    }
  }
}

extension Panel.Pen {
  /// A dot, a dash and the head: the line goes on where it is not drawn.
  fileprivate func drawStub(_ line: Segment, paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    let unit = (line.end - line.start) * (1 / line.length)
    canvas.stroke(
      .line(line.start, line.end - unit * lineEnd), color, width: min(width, 1.4), dash: [1.4, 2, 2.6, 2, 20], tag,
      in: .message)
    drawHead(at: line.end, along: unit, paper: paper, tag, on: &canvas)
  }
}

extension Legend {
  /// "“ready” arrives (only its end)".
  static func stubEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    let stubs = panels.flatMap(\.stubs)
    guard let first = stubs.first else { return [] }
    let what = stubs.allSatisfy { $0.arrow.type == first.arrow.type } ? "“\(first.arrow.kindWord)”" : "message"
    return [
      Page.LegendEntry(words: "\(what) arrives (only its end)", swatchWidth: 20) { canvas, point in
        Panel.Pen(first.arrow, .overview, theme: theme)
          .drawStub(Segment(point + Point(0, 5), point + Point(19, -4)), paper: theme.paper, Tag(.legend), on: &canvas)
      }
    ]
  }
}
