import Dialects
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
  func changesLane(_ step: NodeStep) -> Bool {
    nodeEvents[step.node]?.contains { $0.time == step.at && $0.kind == .state } ?? false
  }
}

extension Panel {
  /// Whether its pale lines only complete what key messages begin. Words may then stand close to them.
  var hasFaintBackdrop: Bool { story.showsGist }

  /// What words keep off: the heads of pale lines and stubs, with less air where they are faint, and their crosses.
  var signsOfBackdrop: [Rect] {
    guard hasFaintBackdrop else { return (backdrop.map(\.visible) + stubs.map(\.line)).map(\.head) }
    return backdrop.compactMap { line in
      let tip = line.visible.end.toward(line.visible.start, by: min(3 / max(line.visible.length, 1), 1))
      return (line.cross?.at ?? (line.reachesTarget ? tip : nil)).map { Rect(center: $0, width: 8, height: 8) }
    }
  }

  /// Half of its breadth in pixels, by the way in which time runs.
  static let shadeOfWitness = (down: 13.0, right: 11.0)

  /// Shades the lane from whose place key messages are seen, from before its name on.
  func shadeWitness(from start: Double, on canvas: inout Canvas) {
    guard let lane = style.witness.map(axes.across) else { return }
    let half = axes.orientation == .down ? Self.shadeOfWitness.down : Self.shadeOfWitness.right
    let band = axes.rect(along: start, axes.time.end, across: lane - half, lane + half)
    let shade = style.paper == canvas.theme.panel ? canvas.theme.paper : canvas.theme.panel
    canvas.fill(.roundedRect(band, radius: 3), shade, Tag(.panel, style: "witness"), in: .ground)
  }

  func drawBackdrop(on canvas: inout Canvas) {
    for layout in backdrop {
      let tag = Tag(.decoration, message: layout.arrow.message, style: "backdrop")
      pen(behind: layout.arrow, canvas.theme)
        .drawPale(layout.pieces, hasHead: layout.reachesTarget, paper: style.paper, tag, on: &canvas)
      if let cross = layout.cross { canvas.drawSmallCross(at: cross.at, tag) }
    }
  }

  static let stylesOfPaleWords = (vote: "late vote", other: "of a pale line")

  /// Where all other words have left room: "late yes" on one pale vote for each candidate of a gist, "E is down" on a request in vain, and "no, t2" on a
  /// refusal that deposes.
  func drawWordsOfBackdrop(with placer: inout LabelPlacer, on canvas: inout Canvas) {
    let requests = backdrop.compactMap { layout -> LabelPlacer.Request? in
      let arrow = layout.arrow
      guard layout.reachesTarget || layout.cross != nil, let words = words(ofPale: arrow) else { return nil }
      return LabelPlacer.Request(
        message: arrow.message, kind: "",
        fan: Fan(source: arrow.target, start: story.from, messageClass: .yes, isLaden: false, only: nil),
        words: [words],
        segment: layout.visible, half: 0.5, pieces: layout.pieces,
        group: .init(messageClass: .yes, type: arrow.type, traits: []), name: arrow.short, weight: .regular,
        color: Pen(look(of: arrow), penWeight, theme: canvas.theme).color, need: .never,
        twins: .init(isBehind: false, type: arrow.type, contents: "", isDuplicate: false))
    }
    let votes = backdrop.map(\.arrow).filter { story.showsGist && $0.messageClass == .yes }.map(\.message)
    for label in placer.place(requests, on: canvas).placed {
      let style = votes.contains(label.message) ? Self.stylesOfPaleWords.vote : Self.stylesOfPaleWords.other
      canvas.add(.text(label.text), Tag(.label, style: style), in: .text)
    }
  }

  private func words(ofPale arrow: Arrow) -> String? {
    if arrow.isLost {
      return arrow.messageClass == .ask ? "\(Wording.called(story.name(of: arrow.target, within: 10))) is down" : nil
    }
    guard story.showsGist else { return nil }
    return arrow.messageClass == .yes ? "late \(arrow.short)" : words(ofDeposing: arrow).last
  }

  /// Thin and pale, with the dash and the head of its kind; grey where colours tell values.
  func pen(behind arrow: Arrow, _ theme: Theme) -> Pen {
    var pen = Pen(look(of: arrow), .overview, theme: theme)
    let color = (usualValue == nil ? pen.color : theme.neutral).opacity(pen.dash.isEmpty ? 0.55 : 0.7)
    (pen.color, pen.width, pen.length) = (color.over(style.paper), 0.9, 6.5)
    return pen
  }
}

extension Segment {
  /// Its last pixels, which a small head covers.
  var head: Rect { Segment(end.toward(start, by: min(12 / max(length, 1), 1)), end).bounds }
}

extension Panel.Pen {
  func drawPale(_ pieces: [Segment], hasHead: Bool = true, paper: Color, _ tag: Tag, on canvas: inout Canvas) {
    guard let last = pieces.last, last.length > 0 else { return }
    let unit = (last.end - last.start) * (1 / last.length)
    for piece in pieces.dropLast() + [Segment(last.start, last.end - unit * min(hasHead ? lineEnd : 0, last.length))] {
      canvas.stroke(
        .line(piece.start, piece.end), color, width: width, dash: dash, tag, in: tag.kind == .legend ? .mark : .band)
    }
    if hasHead { drawHead(at: last.end, along: unit, paper: paper, tag, on: &canvas) }
  }
}

extension Canvas {
  fileprivate mutating func drawSmallCross(at point: Point, _ tag: Tag) {
    stroke(.cross(in: Rect(center: point, width: 5.4, height: 5.4)), theme.fail, width: 1.5, tag, in: .mark)
  }
}

extension Legend {
  /// "other “ready”"; in a gist "not needed for the quorum", and "sent to a node that is down".
  static func backdropEntries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    guard let panel = panels.first(where: { !$0.backdrop.isEmpty }) else { return [] }
    let (theme, lines) = (canvas.theme, panels.flatMap(\.backdrop))
    func entry(_ words: String, like line: ArrowLayout) -> Page.LegendEntry {
      Page.LegendEntry(words: words, swatchWidth: 26) { canvas, point in
        let sample = Segment(point + Point(0, 4), point + Point(line.cross == nil ? 26 : 23, -4))
        panel.pen(behind: line.arrow, theme)
          .drawPale([sample], hasHead: line.reachesTarget, paper: theme.paper, Tag(.legend), on: &canvas)
        if line.cross != nil { canvas.drawSmallCross(at: sample.end, Tag(.legend)) }
      }
    }
    let arriving = lines.filter { !$0.arrow.isLost }
    // A key message that is lost like them has its own entry.
    let isLossKnown = panels.flatMap(\.arrows).contains { $0.arrow.isAnswer && $0.arrow.fate == .lost(.down) }
    let lost = lines.first { $0.cross != nil && !isLossKnown }
    // "late yes" says it in place.
    let isSaid =
      arriving.allSatisfy { $0.arrow.messageClass == .yes }
      && canvas.items.contains { $0.tag.style == Panel.stylesOfPaleWords.vote }
    let sample = isSaid ? nil : arriving.first(where: \.reachesTarget) ?? arriving.first
    return [
      sample.map { entry(words(ofPale: arriving.map(\.arrow), in: panel.story), like: $0) },
      lost.map { entry("sent to a node that is down", like: $0) },
    ].compactMap(\.self)
  }

  private static func words(ofPale arrows: [Arrow], in story: DrawnRun) -> String {
    guard story.showsGist else {
      return "other \(arrows.allSatisfy { $0.type == arrows[0].type } ? "“\(arrows[0].kindWord)”" : "message")"
    }
    if arrows.allSatisfy(story.deposes) { return "deposes the \(story.dialect.word(.leader))" }
    if arrows.contains(where: story.deposes) { return "other message" }
    let answers = Set(arrows.filter(\.isAnswer).map(\.departure))
    if arrows.allSatisfy({ $0.isAnswer || answers.contains($0.arrival) }) { return "not needed for the quorum" }
    return answers.isEmpty ? "rest of a broadcast" : "rest of a broadcast, or a late answer"
  }
}
