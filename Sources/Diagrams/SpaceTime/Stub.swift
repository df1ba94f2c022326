import Facts
import Scenes
import Telling
import Timelines

/// One end of a message that has no line, which fades out towards the other: the head of one that sets off a sign or a key message, or the
/// start of an answer that no majority needs or nobody hears.
struct Stub {
  let arrow: Arrow
  /// From where it has faded to its lane.
  let line: Segment
  let hasHead: Bool
  /// Whether it is lost, and can have been where it has faded.
  fileprivate(set) var hasCross = false

  /// In pixels.
  private static let length = (least: 15.0, most: 40.0)
  fileprivate static let mostLinesBeside = 48
  /// From other lines, and from where they end; in pixels.
  private static let air = 7.0
  /// With more of the way to the next lane it would seem to come from there, or to end there.
  private static let mostOfGap = (ofHead: 0.48, ofStart: 0.72)

  /// Nil where too little of it keeps off `lines`.
  fileprivate init?(endOf layout: ArrowLayout, on axes: Axes, beside lines: [Segment]) {
    guard layout.reachesTarget, let last = layout.pieces.last,
      let line = Self.end(of: last, at: layout.arrow.target, on: axes, within: Self.mostOfGap.ofHead)
    else { return nil }
    // What it sets off begins at its head.
    let isClear = lines.allSatisfy { other in
      [0, 0.2, 0.4, 0.6].allSatisfy { other.distance(to: line.point(at: $0)) >= Self.air }
        && (other.end - line.end).length >= Self.air
    }
    guard isClear else { return nil }
    (arrow, self.line, hasHead) = (layout.arrow, line, true)
  }

  /// Nil where it would lie along one of `lines`. It may cross them: without it, its node would seem to stay silent.
  fileprivate init?(startOf layout: ArrowLayout, on axes: Axes, beside lines: [Segment]) {
    guard let first = layout.pieces.first,
      let line = Self.end(
        of: Segment(first.end, first.start), at: layout.arrow.source, on: axes, within: Self.mostOfGap.ofStart),
      !lines.contains(where: { other in [0, 0.6].allSatisfy { other.distance(to: line.point(at: $0)) < Self.air / 2 } })
    else { return nil }
    (arrow, self.line, hasHead) = (layout.arrow, line, false)
  }

  /// The last part of a line that ends at the lane of `node`, within a share of the gap beside that; nil where that is a speck.
  private static func end(of line: Segment, at node: NodeID, on axes: Axes, within share: Double) -> Segment? {
    let (lane, rise) = (axes.across(node), axes.across(line.start - line.end))
    let gap = axes.positions.map { ($0 - lane) * (rise < 0 ? -1 : 1) }.filter { $0 > 0 }.min() ?? 0
    let room = (share * gap - abs(axes.across(line.end) - lane)) * line.length / max(abs(rise), 1)
    let length = min(Self.length.most, line.length, room)
    return length < Self.length.least ? nil : Segment(line.end.toward(line.start, by: length / line.length), line.end)
  }

  fileprivate func lies(within window: TimeMap.Window, on axes: Axes) -> Bool {
    [line.start, line.end].map(axes.along).allSatisfy((window.start...window.end).contains)
  }

  /// - Parameter line: its own, or that of its sample in the legend.
  fileprivate func draw(along line: Segment, _ pen: Panel.Pen, paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    guard hasHead else { return drawStart(line, pen, paper: paper, tag, on: &canvas) }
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

  /// A tapering stroke, since dashes would leave too little of it; to a small cross where it is lost.
  private func drawStart(_ line: Segment, _ pen: Panel.Pen, paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    let widths = [0.4, 0.7, 1, 1.3, 1.6]
    for (part, width) in widths.enumerated() {
      let (from, to) = (Double(part) / Double(widths.count), Double(part + 1) / Double(widths.count))
      canvas.stroke(
        .line(line.point(at: from), line.point(at: to)), pen.color.opacity(0.75).over(paper), width: width, tag,
        in: tag.kind == .legend ? .mark : .band)
    }
    guard hasCross else { return }
    canvas.stroke(.cross(in: Self.cross(at: line.start)), canvas.theme.fail, width: 1.4, tag, in: .mark)
  }

  private static func cross(at tip: Point) -> Rect { Rect(center: tip, width: 5, height: 5) }

  /// What words keep off beside its line: a head or a cross.
  var sign: Rect? {
    if hasHead { return line.head }
    return hasCross ? Self.cross(at: line.start).inset(by: -2) : nil
  }
}

extension Panel {
  func stubs(by layouter: ArrowLayouter) -> [Stub] {
    guard style.labels == .all else { return [] }
    return story.showsGist ? startsOfSparedAnswers(by: layouter) : endsOfCauses(by: layouter)
  }

  /// Of nodes that are seen to be asked: the consents that come after a majority that is drawn; and in a story those to an entry that find its leader down.
  private func startsOfSparedAnswers(by layouter: ArrowLayouter) -> [Stub] {
    // A transaction needs every vote; and in a crowd, or beside changes of the voters, words need the room.
    guard story.facts.transaction == nil, story.facts.membershipChanges.isEmpty, arrows.count <= Stub.mostLinesBeside
    else { return [] }
    let (drawn, known) = (arrows.map(\.arrow), Set((arrows + backdrop).map(\.arrow.message)))
    let requests = drawn.filter { !$0.isAnswer && $0.fate == .received }
    let late = drawn.filter(completesQuorum).flatMap { last in
      let round = requests.first { $0.arrival == last.departure && $0.source == last.target }?.departure
      // Who has got an entry twice may be counted by its other answer.
      let counted = drawn.filter {
        ($0.target, $0.messageClass) == (last.target, last.messageClass) && $0.start > round?.at ?? .never
          && $0.end <= last.end
      }.map(\.source)
      return requests.filter { $0.departure == round && !counted.contains($0.target) }.compactMap(story.answer).filter {
        !$0.isLost && $0.messageClass == last.messageClass && $0.end >= last.end
      }
    }
    // Their crosses would drown that of a loss by chance.
    let mayCross = axes.orientation == .down && !drawn.contains(where: \.isLostByChance)
    let entries = requests.filter { mayCross && $0.messageClass == .append && !$0.detail.isEmpty }
    let unheard = entries.compactMap(story.answer).filter { $0.messageClass == .ok && $0.fate == .lost(.down) }
    let lines = (arrows + backdrop).flatMap(\.pieces)
    let stubs = layouter.layouts(
      of: Set(late + unheard).filter { !known.contains($0.message) }.map(\.self).inOrderOfSending
    )
    .compactMap { Stub(startOf: $0, on: axes, beside: lines) }
    .filter { stub in axes.time.windows.contains { stub.lies(within: $0, on: axes) } }
    // Some with a cross and some without would seem to fare differently.
    let areCrossed = stubs.allSatisfy { !$0.arrow.isLost || fadesWhenDown($0) }
    return stubs.map { stub in
      var stub = stub
      stub.hasCross = areCrossed && stub.arrow.isLost
      return stub
    }
  }

  /// No cross stands where its target is still up.
  private func fadesWhenDown(_ stub: Stub) -> Bool {
    let loss = stub.arrow.loss(story.facts.cuts, lanes[stub.arrow.target])
    return loss.map { axes.time.position($0.lowerBound) <= axes.along(stub.line.start) } ?? false
  }

  /// Among key messages with words: for the decisions, commits, steps and lines whose causes have no line. None where stages say what
  /// nodes wait for, or the ribbon of a change of view.
  private func endsOfCauses(by layouter: ArrowLayouter) -> [Stub] {
    guard story.showsChains, story.coins == nil, stagedStretches.isEmpty, quietStages.isEmpty else { return [] }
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
      guard let stub = Stub(endOf: layout, on: axes, beside: lines + stubs.map(\.line)),
        !stubs.contains(where: { ($0.line.start - stub.line.start).length < 16 }),
        !marks.contains(where: { $0.outside.map { stub.line.distance(to: $0) < 12 } ?? false }),
        axes.time.windows.contains(where: { stub.lies(within: $0, on: axes) })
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
      let tag = Tag(.decoration, message: stub.arrow.message, style: stub.hasHead ? "stub" : "start of an answer")
      stub.draw(along: stub.line, pen(of: stub, canvas.theme), paper: style.paper, tag, on: &canvas)
    }
  }

  /// Grey where colours tell values.
  fileprivate func pen(of stub: Stub, _ theme: Theme) -> Pen {
    var pen = Pen(stub.arrow, .overview, theme: theme)
    if usualValue != nil { pen.color = theme.neutral }
    return pen
  }
}

extension DrawnRun {
  /// What the target of a request sends back as it takes that. O(log messages).
  fileprivate func answer(to request: Arrow) -> Arrow? {
    arrows[arrows.partitioningIndex { $0.start >= request.end }...].prefix { $0.start == request.end }.first {
      $0.isAnswer && ($0.source, $0.target) == (request.target, request.source) && !$0.isDuplicate
    }
  }
}

extension Legend {
  /// "end of an undrawn “ready”", "answer not needed for the quorum".
  static func stubEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    let all = panels.flatMap { panel in panel.stubs.map { (stub: $0, panel: panel) } }
    let samples = [all.first { !$0.stub.hasCross }, all.first(where: \.stub.hasCross)].compactMap(\.self)
    return samples.map { stub, panel in
      Page.LegendEntry(words: words(of: stub, among: panels), swatchWidth: 26) { canvas, point in
        let (left, right) = (point + Point(0, 4), point + Point(26, -4))
        let line = stub.hasHead ? Segment(left, right) : Segment(right, left)
        stub.draw(along: line, panel.pen(of: stub, theme), paper: theme.paper, Tag(.legend), on: &canvas)
      }
    }
  }

  private static func words(of stub: Stub, among panels: [Panel]) -> String {
    if stub.hasCross { return "answer to a node that is down" }
    if panels.flatMap(\.stubs).contains(where: { $0.arrow.isLost && !$0.hasCross }) {
      return "answer that changes nothing"
    }
    guard stub.hasHead else {
      // The entry of pale requests stands beside it, and says the rest.
      let follows = panels.contains { $0.backdrop.contains { !$0.arrow.isAnswer } }
      return follows ? "start of such an answer" : "answer not needed for the quorum"
    }
    let isOfOneType = panels.flatMap(\.stubs).allSatisfy { $0.arrow.type == stub.arrow.type }
    return "end of an undrawn \(isOfOneType ? "“\(stub.arrow.kindWord)”" : "message")"
  }
}
