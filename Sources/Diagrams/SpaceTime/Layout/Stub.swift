import Facts
import Scenes
import Telling
import Timelines

/// The end of a message that sets off a sign or a key message, and for whose line there is no room: it fades out towards its sender.
struct Stub {
  let arrow: Arrow
  /// To the tip of its head.
  let line: Segment

  /// In pixels.
  private static let length = (least: 15.0, most: 40.0)
  /// From other lines, and from where they end; in pixels.
  private static let air = 7.0
  /// With more of the way to the next lane it would seem to come from there.
  private static let mostOfGap = 0.48

  /// Nil where too little of it keeps off `lines`.
  fileprivate init?(_ layout: ArrowLayout, on axes: Axes, beside lines: [Segment]) {
    guard layout.reachesTarget, let last = layout.pieces.last, last.length > 0 else { return nil }
    let (lane, rise) = (axes.across(layout.arrow.target), axes.across(last.start - last.end))
    let gap = axes.positions.map { ($0 - lane) * (rise < 0 ? -1 : 1) }.filter { $0 > 0 }.min() ?? 0
    let room = (Self.mostOfGap * gap - abs(axes.across(last.end) - lane)) * last.length / max(abs(rise), 1)
    let length = min(Self.length.most, last.length, room)
    guard length >= Self.length.least else { return nil }
    let line = Segment(last.end.toward(last.start, by: length / last.length), last.end)
    // What it sets off begins at its head.
    let isClear = lines.allSatisfy { other in
      [0, 0.2, 0.4, 0.6].allSatisfy { other.distance(to: line.point(at: $0)) >= Self.air }
        && (other.end - line.end).length >= Self.air
    }
    guard isClear else { return nil }
    (arrow, self.line) = (layout.arrow, line)
  }

  fileprivate static func draw(_ line: Segment, _ pen: Panel.Pen, paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    var pale = pen
    for (part, strength) in [0.18, 0.34, 0.5].enumerated() {
      canvas.stroke(
        .line(line.point(at: Double(part) / 6), line.point(at: Double(part + 1) / 6)),
        pen.color.opacity(strength).over(paper),
        width: 1.1, dash: pen.dash, tag, in: tag.kind == .legend ? .mark : .band)
    }
    (pale.color, pale.width, pale.length) = (pen.color.opacity(0.68).over(paper), 1.1, 6.5)
    pale.drawPale([Segment(line.point(at: 0.5), line.end)], paper: paper, tag, on: &canvas)
  }
}

extension Panel {
  /// Among key messages with words: for the decisions, commits, steps and lines whose causes have no line. None where stages say what
  /// nodes wait for, or the ribbon of a change of view; nor beside a ``Mesh``, which has those lines.
  func stubs(by layouter: ArrowLayouter) -> [Stub] {
    guard story.showsChains, style.labels == .all, story.coins == nil, story.witness == nil, stagedStretches.isEmpty,
      quietStages.isEmpty
    else { return [] }
    let causality = Causality(story)
    var known = Set((arrows + backdrop).map(\.arrow.message))
    let signs = marks.filter { [.decision, .commit].contains($0.kind) || $0.isMilestone }
    let all =
      signs.map { NodeStep(node: $0.node, at: $0.at) } + arrows.map(\.arrow).filter { !isOffer($0) }.map(\.departure)
    let steps = all.filter { step in story.told.contains { $0.at == step.at } } + all
    let causes = steps.compactMap(causality.cause).filter {
      lanes[$0.source] != nil && $0.wait == .zero && known.insert($0.message).inserted
    }
    let lines = (arrows + backdrop).flatMap { $0.pieces + $0.ghosts }
    let stubs = layouter.layouts(of: causes).reduce(into: [Stub]()) { stubs, layout in
      // Two that begin at one place would be a fork.
      guard let stub = Stub(layout, on: axes, beside: lines + stubs.map(\.line)),
        !stubs.contains(where: { ($0.line.start - stub.line.start).length < 16 }),
        !marks.contains(where: { $0.outside.map { stub.line.distance(to: $0) < 12 } ?? false }),
        axes.time.windows.contains(where: {
          $0.start <= axes.along(stub.line.start) && axes.along(stub.line.end) <= $0.end
        })
      else { return }
      stubs.append(stub)
    }
    // One alone is not worth its entry in the legend.
    return stubs.count > 1 ? stubs : []
  }

  /// Whether it is a consent that leaves the ribbon of a candidate.
  private func isOffer(_ arrow: Arrow) -> Bool {
    arrow.messageClass == .yes
      && lanes[arrow.source]?.stretches.contains {
        $0.condition == .up(.candidate) && $0.from < arrow.start && arrow.start < $0.to
      }
        == true
  }

  func drawStubs(on canvas: inout Canvas) {
    for stub in stubs {
      let tag = Tag(.decoration, message: stub.arrow.message, style: "stub")
      Stub.draw(stub.line, pen(of: stub, canvas.theme), paper: style.paper, tag, on: &canvas)
    }
  }

  /// Grey where colours tell values.
  fileprivate func pen(of stub: Stub, _ theme: Theme) -> Pen {
    var pen = Pen(look(of: stub.arrow), .overview, theme: theme)
    if usualValue != nil { pen.color = theme.neutral }
    return pen
  }
}

extension Legend {
  /// "end of an undrawn “ready”".
  static func stubEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    guard let panel = panels.first(where: { !$0.stubs.isEmpty }), let first = panel.stubs.first else { return [] }
    let isOfOneType = panels.flatMap(\.stubs).allSatisfy { $0.arrow.type == first.arrow.type }
    let words = "end of an undrawn \(isOfOneType ? "“\(first.arrow.kindWord)”" : "message")"
    return [
      Page.LegendEntry(words: words, swatchWidth: 26) { canvas, point in
        let line = Segment(point + Point(0, 4), point + Point(26, -4))
        Stub.draw(line, panel.pen(of: first, theme), paper: theme.paper, Tag(.legend), on: &canvas)
      }
    ]
  }
}
