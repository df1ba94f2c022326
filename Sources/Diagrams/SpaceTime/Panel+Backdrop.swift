import Facts
import Scenes
import Telling
import Timelines

// Among key messages, most nodes decide, convict or send on a message that is none of them. Without its line they would seem to do so out
// of the blue; with a full one it would hide those that are followed. It is drawn pale, behind all else.

extension CausalChains {
  /// With more ``Knots`` each, those among themselves included, pale lines would be a web.
  private static let mostKnotsOfPaleLine = 2

  /// The messages that bring about what is seen beside `lines`, in order of sending: those that set off a sign, a change of a lane or one of
  /// these lines, in turn what has set off those, and the rest of a broadcast that a remark explains; as far as they keep out of the way, and no more than there are `lines`.
  ///
  /// - Parameter time: each lies within one of its windows.
  func backdrop(behind lines: [Arrow], on lanes: [NodeID], _ time: TimeMap) -> [Arrow] {
    // Where coins are tossed, pills stand in their way on every lane; stages say themselves what nodes have heard.
    guard story.coins == nil, story.stages(among: lines).isEmpty else { return [] }
    // Where one node stands for the others, that they decide too needs no line.
    let signs = Signs(story, isOverview: true, hasClients: true).marked.filter {
      !story.spares($0, beside: lines) && (witness(of: lines) == nil || $0.kind == .detection)
    }
    var steps = (signs.map(\.step) + visibleChanges.filter(story.changesLane) + lines.map(\.departure))[...]
    var (known, backdrop) = (Set(lines.map(\.message)), [Arrow]())
    let knots = Knots(on: lanes, of: story)
    func takes(_ arrow: Arrow) -> Bool {
      guard backdrop.count < max(lines.count, lanes.count), lanes.contains(arrow.source), lanes.contains(arrow.target),
        time.windows.contains(where: { $0.from <= arrow.start && arrow.end <= $0.to }),
        known.insert(arrow.message).inserted, !knots.merges(arrow, with: lines),
        // Where somebody lies, it must not seem to say what the words on another line do.
        story.facts.liars.isEmpty || knots.count(of: [arrow], beside: lines) == 0,
        knots.count(of: [arrow], beside: lines + backdrop) <= Self.mostKnotsOfPaleLine
      else { return false }
      backdrop.append(arrow)
      return true
    }
    while let step = steps.popFirst() {
      if let cause = causality.cause(of: step), takes(cause) { steps.append(cause.departure) }
    }
    for step in story.told.filter(\.tellsSending).compactMap(step(of:)) {
      let type = lines.first { $0.departure == step }?.type
      for arrow in causality.sent[step] ?? [] where arrow.fate == .received && arrow.type == type { _ = takes(arrow) }
    }
    return backdrop.inOrderOfSending
  }
}

extension DrawnRun {
  /// What a gist spares of the elections that are won among `lines` without a rival: without it a node would seem not to be asked, or to
  /// refuse. Of one election all or nothing, as far as it keeps off the vote that decides and off other lines. Nothing where entries follow at once.
  ///
  /// - Parameter time: each lies within one of its windows.
  func surplus(beside lines: [Arrow], on lanes: [NodeID], _ time: TimeMap) -> [Arrow] {
    let (causality, knots, drawn) = (Causality(self), Knots(on: lanes, of: self), Set(lines.map(\.message)))
    return lines.filter { $0.messageClass == .yes && causality.changesReceiver($0) }.flatMap { last -> [Arrow] in
      guard let question = causality.cause(of: last) else { return [] }
      let round = (causality.sent[question.departure] ?? []).filter { $0.type == question.type }
      let votes = arrows.filter { $0.messageClass == .yes && causality.cause(of: $0).map(round.contains) == true }
      let spared = (round + votes).filter { $0.fate == .received && !drawn.contains($0.message) }
      let end = spared.map(\.landing).reduce(last.end, max)
      let others = lines.filter { $0.start < end && question.start < $0.end && !(round + votes).contains($0) }
      func fits(_ arrow: Arrow) -> Bool {
        lanes.contains(arrow.source) && lanes.contains(arrow.target)
          && time.windows.contains { $0.from <= arrow.start && arrow.landing <= $0.to }
          && (!arrow.isAnswer || time.position(arrow.landing) - time.position(last.end) >= Self.clearOfVictory)
      }
      let isClear =
        others.allSatisfy { $0.source == question.source && $0.messageClass == .append && $0.detail.isEmpty }
        && spared.allSatisfy(fits) && knots.count(of: spared, beside: lines) <= 2 * spared.count
      return isClear ? spared : []
    }
  }

  /// From the head of the vote that elects to that of a later one, in pixels.
  private static let clearOfVictory = 8.0

  func changesLane(_ step: NodeStep) -> Bool {
    nodeEvents[step.node]?.contains { $0.time == step.at && $0.kind == .state } ?? false
  }
}

extension Panel {
  /// The heads of the pale lines, and the signs of stubs.
  var backdropHeads: [Rect] { backdrop.map(\.visible.head) + stubs.compactMap(\.sign) }

  /// Shades the lane from whose place key messages are seen, from before its name on.
  func shadeWitness(from start: Double, on canvas: inout Canvas) {
    guard let lane = style.witness.map(axes.across) else { return }
    let half = axes.orientation == .down ? 13.0 : 11
    let band = axes.rect(along: start, axes.time.end, across: lane - half, lane + half)
    let shade = style.paper == canvas.theme.panel ? canvas.theme.paper : canvas.theme.panel
    canvas.fill(.roundedRect(band, radius: 3), shade, Tag(.panel, style: "witness"), in: .ground)
  }

  func drawBackdrop(on canvas: inout Canvas) {
    for layout in backdrop {
      let tag = Tag(.decoration, message: layout.arrow.message, style: "backdrop")
      pen(behind: layout.arrow, canvas.theme).drawPale(layout.pieces, paper: style.paper, tag, on: &canvas)
    }
  }

  /// "late yes" on the pale votes of a gist, where all other words have left room.
  func drawWordsOfLateVotes(with placer: inout LabelPlacer, on canvas: inout Canvas) {
    let requests = backdrop.filter { story.showsGist && $0.arrow.messageClass == .yes }.map { layout in
      let arrow = layout.arrow
      return LabelPlacer.Request(
        message: arrow.message, kind: "", fan: fan(arrow), words: ["late \(arrow.short)", "late"],
        segment: layout.visible, half: 0.5, pieces: layout.pieces,
        group: .init(messageClass: .yes, type: arrow.type, traits: []), name: arrow.short, weight: .regular,
        color: canvas.theme.yes, need: .never)
    }
    for label in placer.place(requests, on: canvas).placed {
      canvas.add(.text(label.text), Tag(.label, style: "late vote"), in: .text)
    }
  }

  /// Thin and pale, with the dash and the head of its kind; grey where colours tell values.
  func pen(behind arrow: Arrow, _ theme: Theme) -> Pen {
    var pen = Pen(arrow, .overview, theme: theme)
    let color = (usualValue == nil ? pen.color : theme.neutral).opacity(
      pen.dash.isEmpty && !story.showsGist ? 0.55 : 0.7)
    (pen.color, pen.width, pen.length) = (color.over(style.paper), 0.9, 6.5)
    return pen
  }
}

extension Segment {
  /// Its last pixels, which a small head covers.
  var head: Rect { Segment(end.toward(start, by: min(12 / max(length, 1), 1)), end).bounds }
}

extension Panel.Pen {
  func drawPale(_ pieces: [Segment], paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    guard let last = pieces.last, last.length > 0 else { return }
    let unit = (last.end - last.start) * (1 / last.length)
    for piece in pieces.dropLast() + [Segment(last.start, last.end - unit * min(lineEnd, last.length))] {
      canvas.stroke(
        .line(piece.start, piece.end), color, width: width, dash: dash, tag, in: tag.kind == .legend ? .mark : .band)
    }
    drawHead(at: last.end, along: unit, paper: paper, tag, on: &canvas)
  }
}

extension Legend {
  /// "other “ready”"; in a gist "not needed for the majority".
  static func backdropEntries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    let arrows = panels.flatMap(\.backdrop).map(\.arrow)
    guard let first = arrows.first, let panel = panels.first(where: { !$0.backdrop.isEmpty }) else { return [] }
    // "late yes" says it in place.
    if arrows.allSatisfy(\.isAnswer), canvas.items.contains(where: { $0.tag.style == "late vote" }) { return [] }
    let (theme, what) = (canvas.theme, arrows.allSatisfy { $0.type == first.type } ? "“\(first.kindWord)”" : "message")
    return [
      Page.LegendEntry(words: panel.story.showsGist ? "not needed for the majority" : "other \(what)", swatchWidth: 26)
      { canvas, point in
        panel.pen(behind: first, theme)
          .drawPale(
            [Segment(point + Point(0, 4), point + Point(26, -4))], paper: theme.paper, Tag(.legend), on: &canvas)
      }
    ]
  }
}
