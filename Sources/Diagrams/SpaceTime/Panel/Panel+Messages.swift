import Facts
import Scenes
import Telling
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

// Messages: slanted lines from lane to lane; the head, the dash and the weight say what kind.

extension Panel {
  /// How a message of a kind is drawn: any two kinds that occur together differ in dash or clearly in width, and most in
  /// their heads, so that an overview without words is read in grey as well.
  struct Pen {
    /// Filled heads bring something, hollow ones ask for something, open ones answer or inform.
    enum Head { case filled, hollow, open }

    /// How broad lines are: among many lanes fine ones leave room for each other, and in an overview heads are small too.
    /// Of the few that make a gist none is faint.
    enum Weight { case full, gist, fine, overview }

    static let dashOfOther = [10, 2.2]

    var color: Color
    var width: Double
    var dash: [Double]
    /// Length of the head.
    var length: Double
    var head: Head
    var labelWeight: TextRun.Weight

    init(_ arrow: Arrow, _ weight: Weight, theme: Theme) {
      switch arrow.messageClass {
      case .ask: self.init(theme.ask, 1.85, [], 10, .hollow, .medium)
      case .yes: self.init(theme.yes, 2.6, [], 10, .filled, .semibold)
      case .no: self.init(theme.neutral, 1.3, [4, 3], 8, .open, .medium)
      case .append: self.init(theme.append, 1.3, [], 8, .filled, .medium)
      case .ok: self.init(theme.append, 1.1, [2, 2.4], 7, .open, .medium)
      case .client, .gossip: self.init(theme.client, 1.3, [], 8, .filled, .medium)
      case .other where weight == .gist: self.init(theme.ink, 1.85, [], 9, .open, .semibold)
      case .other: self.init(theme.muted, 1.3, Self.dashOfOther, 8, .open, .medium)
      }
      // What is lost has no head: only its width tells a solid line from a yes, which may be in an overview.
      let isBold = weight == .gist && !(arrow.isLost && [.ask, .other].contains(arrow.messageClass))
      if weight != .full { (width, length) = (max(width * (isBold ? 0.88 : 0.77), 1), length * 0.9) }
      // Among few lines, what a leader sends is what the picture is about.
      if weight == .gist, arrow.messageClass == .append, !arrow.isLost { (width, length) = (1.25, 8.5) }
      if weight == .overview { length = min(length, arrow.isRoutine ? 5 : 6.5) }
      switch arrow.provenance {
      case .logged: break
      case .inferred: dash = dash.isEmpty ? [7, 3] : [6, 2.5, 1.5, 2.5]
      case .assumed: dash = [1.5, 3]
      }
    }

    private init(
      _ color: Color, _ width: Double, _ dash: [Double], _ length: Double, _ head: Head, _ weight: TextRun.Weight
    ) {
      self.color = color
      self.width = width
      self.dash = dash
      self.length = length
      self.head = head
      self.labelWeight = weight
    }

    /// How far before the tip the line ends: inside a filled head, at the back of a hollow one, in the tip of an open one.
    var lineEnd: Double {
      switch head {
      case .filled: length * 0.7
      case .hollow: length
      case .open: 0
      }
    }

    /// Half of the head's width at its back.
    var half: Double {
      switch head {
      case .filled: length * 0.36
      case .hollow: length * 0.38
      case .open: length * 0.42
      }
    }
  }

  /// Whether many nodes come to a decision without a gist: the news of it must not be the faintest line.
  private var isDecided: Bool {
    CausalChains.apply(to: story) && story.nodes.count > 4 && story.facts.tellsOfDecisions && !story.showsChains
      && arrows.count <= 42 && style.labels == .all
  }

  var penWeight: Pen.Weight {
    if decisive != nil, style.labels == .rare, arrows.count <= 16 { return .full }
    let isReadHere =
      story.showsKeyMessages || (story.sparesCrowds || story.mayRearrange) && axes.hasManyLanes && arrows.count <= 48
    if style.isOverview, style.labels == .none || !isReadHere { return .overview }
    let isSparse =
      axes.orientation == .down ? story.hasTwoPhases || story.isDistilled : story.showsChains && arrows.count <= 30
    if story.showsGist || isSparse || isDecided { return .gist }
    return axes.hasManyLanes && (axes.orientation == .right || arrows.count > 16) ? .fine : .full
  }

  /// The message as it is drawn. Where a reader counts acknowledgements among four nodes and more, they look like the votes that they are: dotted, and
  /// in the colour of what they answer, they would be the faintest lines.
  func look(of arrow: Arrow) -> Arrow {
    guard arrow.messageClass == .ok, style.labels == .all || story.followsAcceptor, story.timeline.nodes.count > 3,
      oddOnes.isEmpty,
      story.isDistilled || isDecided
    else { return arrow }
    var vote = arrow
    vote.messageClass = .yes
    return vote
  }

  /// The pen of its kind, as broad as the message matters among the others.
  func pen(for layout: ArrowLayout, _ theme: Theme) -> Pen {
    var pen = Pen(look(of: layout.arrow), penWeight, theme: theme)
    // Where none of its kind arrives, no head tells it from a heartbeat.
    if layout.arrow.messageClass == .other, layout.arrow.isLost, pen.dash.isEmpty,
      arrows.allSatisfy({ $0.arrow.messageClass != .other || $0.arrow.isLost })
    {
      pen.dash = Pen.dashOfOther
    }
    // Black and bold is the news of a decision; the steps of a leader's protocol must not outweigh its votes.
    if penWeight == .gist, layout.arrow.messageClass == .other, story.showsGist, story.facts.decided.isEmpty {
      (pen.color, pen.labelWeight) = (theme.muted, .medium)
    }
    // Dashed and grey, it would be taken for a refusal.
    if penWeight != .overview, tellsDecision(layout.arrow) {
      // Where nothing at all arrives, no head tells it from a request.
      let staysDashed = pen.dash != Pen.dashOfOther || arrows.allSatisfy(\.arrow.isLost)
      (pen.color, pen.dash) = (theme.ink, staysDashed ? pen.dash : [])
    }
    if style.isOfPostMortem, deposing.contains(where: { $0.arrow == layout.arrow }) {
      (pen.width, pen.length) = (2.2, 10)
    }
    if isOverwriting(layout.arrow) { (pen.width, pen.length) = (2.4, 10) }
    if stressesVotes || stressesAcknowledgements && layout.arrow.messageClass == .ok {
      pen.width = widthInGist(layout.arrow) ?? pen.width
      // A small open head on a bold line would be a blot.
      if pen.head == .open, pen.width > 2 { pen.length = 9 }
    }
    // Without a head only its width tells it from a request that is lost above.
    if isLabelledGist || story.showsOpinions, layout.arrow.isDoomed, layout.arrow.messageClass == .append {
      pen.width = 1
    }
    if oddOnes.contains(layout.arrow.message) {
      pen.color = oddColor(theme)
      if lies.isEmpty, rivals.isEmpty { (pen.width, pen.length) = (Self.widthOfUntinted, 10) }
    } else if usualValue != nil {
      pen.color = theme.append
    }
    if layout.arrow.messageClass == .append, hasOddConsent { pen.head = .open }
    if !story.showsGist, penWeight == .gist, layout.arrow.messageClass == .ok, !layout.arrow.isLost {
      let widths = widths(ofConsent: layout.arrow)
      (pen.width, pen.length) = setsOffRemark(layout.arrow) ? (widths.decisive, 9) : (widths.usual, pen.length)
    }
    // The news of a decision to many would outweigh all that has led to it.
    if penWeight == .gist, layout.arrow.messageClass == .other,
      arrows.count(where: { $0.arrow.departure == layout.arrow.departure }) > 4
    {
      pen.width = 1.25
    }
    if story.isChronicle {
      (pen.width, pen.length) = (1.5, 7.5)
      // A new leader's first round would drown among the bars of its colour; in print its head tells it from a yes.
      if layout.arrow.messageClass == .append { (pen.color, pen.head) = (theme.ink, .open) }
    }
    // The one line of an overview that turns the story is no routine.
    if story.showsGist, !story.isChronicle, style.labels == .none, layout.reachesTarget, story.endsLead(layout.arrow) {
      (pen.width, pen.length) = (max(pen.width, 1.4), 7.5)
    }
    if isCutShort(layout) { pen.width = min(pen.width, 1.5) }
    return pen
  }

  func draw(_ layout: ArrowLayout, on canvas: inout Canvas) {
    var pen = pen(for: layout, canvas.theme)
    if isBackground(layout) { pen.color = pen.color.opacity(0.75).over(style.paper) }
    // Where lanes stand close, a head of full length would leave no line.
    let line = min(layout.visible.length, layout.pieces.last?.length ?? 0)
    if layout.reachesTarget { pen.length = min(pen.length, max(3, line * 0.75)) }
    let message = layout.arrow.message
    let kind = look(of: layout.arrow).messageClass.word
    let hint = hint(for: layout.arrow)
    // The lines of a chronicle run through boxes, which a broad halo would cut to pieces.
    let halo = pen.width + (story.isChronicle ? 1.8 : 4.4)
    for bridge in style.hasBars ? layout.pieces : layout.bridges {
      canvas.stroke(
        .line(bridge.start, bridge.end), style.paper, width: halo, Tag(.halo, message: message), in: .message)
    }
    for (index, piece) in layout.pieces.enumerated() {
      // The line stops inside the head, so that its blunt end does not stick out of the tip.
      let isLast = index == layout.pieces.count - 1 && layout.reachesTarget
      let end =
        isLast
        ? piece.start.toward(piece.end, by: max(0, 1 - pen.lineEnd / max(piece.length, pen.length + 1))) : piece.end
      canvas.stroke(
        .line(piece.start, end), pen.color, width: pen.width, dash: pen.dash,
        Tag(.arrow, message: message, node: story.timeline.name(layout.arrow.source), style: kind), in: .message,
        hint: hint)
    }
    for pass in passes(of: layout) {
      canvas.stroke(.line(pass.start, pass.end), style.paper, width: 3.4, Tag(.halo, message: message), in: .message)
      canvas.stroke(
        .line(pass.start, pass.end), pen.color, width: 0.9, dash: pen.dash,
        Tag(.ghost, message: message, style: "pass"),
        in: .message)
    }
    if layout.reachesTarget { drawHead(layout, pen, on: &canvas) }
    let isExpected = isExpected(layout.arrow)
    for ghost in layout.ghosts where !isExpected {
      canvas.stroke(
        .line(ghost.start, ghost.end), pen.color.opacity(0.6), width: 1.1, dash: [1.5, 3],
        Tag(.ghost, message: message), in: .ghost)
    }
    if let cross = layout.cross {
      let isBlocked = cross.radius < 4
      // In an overview losses come in rows, where big crosses would hide each other.
      let isSmall =
        !isBlocked && (style.isOverview && layout.arrow.fate != .lost(.refused) || isLikeItsFan(layout.arrow))
      drawCross(
        at: cross.at, radius: isExpected ? (isBlocked && !hasFewLines ? 2.1 : 2.7) : isSmall ? 4 : cross.radius,
        width: isExpected && !hasFewLines ? 1.15 : isBlocked ? 1.5 : isSmall ? 1.9 : 2.4,
        // Crosses at a wall stand in a row; one on a bar would drown in it.
        halo: isBlocked && !style.hasBars ? nil : style.paper,
        Tag(isBlocked ? .blockedCross : .lostCross, message: message), on: &canvas)
    }
    if layout.arrow.fate == .lost(.refused), let cross = layout.cross {
      let frame = Path.frameOfRefusal(at: cross.at, half: 7)
      canvas.stroke(frame, canvas.theme.fail, width: 1.5, Tag(.decoration), in: .mark)
    }
    if let end = layout.unknownEnd {
      canvas.text(
        "?", size: Metrics.labelSize, weight: .semibold, color: canvas.theme.muted, at: Point(end.x, end.y + 4),
        anchor: .middle, halo: style.paper, Tag(.unseen, message: message))
    }
  }

  /// Where a slanted line of a plot with words passes the ribbon of a candidate. In a tunnel so long the eye loses it, and it goes on as a hairline.
  func passes(of layout: ArrowLayout) -> [Segment] {
    guard axes.orientation == .right, axes.hasManyLanes, style.labels == .all else { return [] }
    return zip(layout.pieces, layout.pieces.dropFirst()).map { Segment($0.end, $1.start) }.filter { gap in
      let middle = gap.point(at: 0.5)
      return abs(gap.end.y - gap.start.y) > 2 * style.ribbon && gap.end.x - gap.start.x > 8
        && !pills.contains { $0.rect.map { gap.length(inside: $0.inset(by: -2)) > 0 } ?? false }
        && !marks.contains { $0.rect.inset(by: -6).contains(middle) }
    }
  }

  /// Of a consent that is one among several, clearly more than that of what a leader sends; and of the one that decides.
  private func widths(ofConsent arrow: Arrow) -> (usual: Double, decisive: Double) {
    look(of: arrow).messageClass == .yes ? (1.8, 2.6) : (1.5, 2.3)
  }

  /// Beside the consent that decides, and in a crowd, a yes is fine; no acknowledgement is faint. Nil for other messages.
  private func widthInGist(_ arrow: Arrow) -> Double? {
    guard [.yes, .ok].contains(arrow.messageClass) else { return nil }
    // Many that are lost would outweigh the one that arrives.
    let isOneOfMany = isLikeItsFan(arrow) || arrow.isDoomed && story.hasOnlyVotes
    if arrow.isLost { return arrow.messageClass == .yes && isOneOfMany ? 1.5 : nil }
    let widths = widths(ofConsent: arrow)
    if completesQuorum(arrow) { return widths.decisive }
    if arrow.messageClass == .ok { return widths.usual }
    let votes = arrows.map(\.arrow).filter { $0.messageClass == .yes }
    // Without a bold one among them, only their colour would tell them from what a leader sends; among three nodes, in the overview too.
    let isBesideRounds = story.isGistOfThree || arrows.contains { $0.arrow.messageClass == .append }
    let areTold = votes.contains(where: completesQuorum) || !isBesideRounds
    return votes.count > 1 && areTold ? widths.usual : nil
  }

  /// Whether it has no class, and all such messages of a plot with stages are sent by nodes that have decided.
  private func tellsDecision(_ arrow: Arrow) -> Bool {
    arrow.messageClass == .other && !story.stages.isEmpty
      && arrows.lazy.map(\.arrow).allSatisfy { other in
        other.messageClass != .other || story.facts.decided.contains { $0.node == other.source && $0.at <= other.start }
      }
  }

  /// Whether a yes and a proposal both have the colour of the odd ones, so that only their heads can tell them apart.
  private var hasOddConsent: Bool {
    !oddOnes.isEmpty
      && Set(arrows.lazy.map(\.arrow).filter { oddOnes.contains($0.message) }.map(\.messageClass)).isSuperset(of: [
        .yes, .append,
      ])
  }

  private func setsOffRemark(_ arrow: Arrow) -> Bool {
    story.caption.callouts.contains { $0.at == arrow.end && $0.node == arrow.target }
  }

  /// Whether it is a yes of an enlargement that ends on one which came just before it: two bold lines would be a blot. One with a tally stays bold.
  private func isCutShort(_ layout: ArrowLayout) -> Bool {
    guard axes.orientation == .right, !style.isOverview, !story.showsGist, layout.arrow.messageClass == .yes,
      layout.reachesTarget, tallies[layout.arrow.message] == nil
    else { return false }
    return arrows.contains {
      $0.arrow.messageClass == .yes && $0.reachesTarget && $0.arrow.end < layout.arrow.end
        && ($0.visible.end - layout.visible.end).length < 7
    }
  }

  /// Whether it is an empty round that may be pale: on the tint of a wall, a wait, an opinion or of evidence that would not be seen.
  private func isBackground(_ layout: ArrowLayout) -> Bool {
    let arrow = layout.arrow
    guard hasBackground, evidence.isEmpty, lies.isEmpty, arrow.messageClass == .append, arrow.detail.isEmpty,
      arrow.isRoutine || arrow.isDoomed
    else { return false }
    if arrow.wait > .zero || !story.facts.leaderStalls.isEmpty { return false }
    // A probe that is lost is why somebody is suspected.
    if arrow.isLost, story.showsOpinions { return false }
    // The ribbon of an opinion begins and ends amid routine, which then grazes its corners.
    let opinions = [arrow.source, arrow.target].flatMap { node in
      (lanes[node]?.stretches ?? []).filter(\.isOpinion).map {
        axes.rect(
          along: axes.time.position($0.from) - 1.5, axes.time.position($0.to) + 1.5,
          across: axes.across(node) - style.ribbon + 1,
          axes.across(node) + style.ribbon - 1)
      }
    }
    return !(walls.map { axes.rect(of: $0).inset(by: -3) } + opinions).contains { tint in
      layout.pieces.contains { $0.length(inside: tint) > 0 }
    }
  }

  /// Whether their crosses have room to be drawn larger.
  private var hasFewLines: Bool { story.showsGist && arrows.count <= 22 }

  /// That a leader's routine does not reach a node that is down or cut off, the lane and the wall of an overview have said already.
  /// Among many lanes with all their messages, so it is with whatever is sent to a node that is down.
  func isExpected(_ arrow: Arrow) -> Bool {
    if style.isOverview, [.append, .ok].contains(arrow.messageClass), arrow.isDoomed { return true }
    return arrow.fate == .lost(.down) && !arrow.isUnread && axes.orientation == .right && axes.lanes.count > 4
      && !story.showsKeyMessages && decisive == nil
  }

  private func drawHead(_ layout: ArrowLayout, _ pen: Pen, on canvas: inout Canvas) {
    let direction = layout.flight.end - layout.flight.start
    guard direction.length > 0 else { return }
    let tag = Tag(
      .arrowHead, message: layout.arrow.message, node: story.timeline.name(layout.arrow.target),
      style: look(of: layout.arrow).messageClass.word)
    pen.drawHead(
      at: layout.visible.end, along: direction * (1 / direction.length), paper: style.paper,
      isCased: liesOnAnotherHead(layout, within: pen.length), tag, on: &canvas)
  }

  /// Whether, in a plot with words, its tip is so near to that of a line that is drawn before it, as are those of a quorum.
  private func liesOnAnotherHead(_ layout: ArrowLayout, within reach: Double) -> Bool {
    func side(_ line: ArrowLayout) -> Bool { axes.across(line.flight.end - line.flight.start) > 0 }
    return style.labels == .all
      && arrows.lazy.prefix { $0.arrow != layout.arrow }.contains {
        $0.reachesTarget && side($0) == side(layout) && ($0.visible.end - layout.visible.end).length < reach
      }
  }

  func drawSelf(_ message: (message: Int, node: NodeID, at: Instant), on canvas: inout Canvas) {
    var centre = axes.point(message.at, message.node)
    if let pill = pills.lazy.compactMap(\.rect).first(where: { [centre] in $0.contains(centre) }) {
      centre = centre + axes.point(along: 0, across: axes.across(Point(pill.width, pill.height)) / 2 + 1)
    }
    canvas.fill(
      .circle(centre, radius: 2.2), canvas.theme.muted,
      Tag(.mark, message: message.message, node: story.timeline.name(message.node), style: "to itself"), in: .mark)
  }

  /// The log lines behind a message, for readers who point at it.
  private func hint(for arrow: Arrow) -> String? {
    guard case .imported(_, let files) = story.timeline.header.source else { return nil }
    let places = story.sourceLines(of: arrow.message).map { line in
      (files.indices.contains(Int(line.file)) ? files[Int(line.file)] : "?") + ":\(line.line)"
    }
    return places.isEmpty ? nil : "\(arrow.type) \(places.joined(separator: " → "))"
  }
}

extension Panel.Pen {
  /// Draws the head of a line that comes along the unit vector.
  ///
  /// - Parameter isCased: whether a rim of paper sets it off from the heads below it.
  func drawHead(
    at tip: Point, along unit: Point, paper: Color, isCased: Bool = false, _ tag: Tag, on canvas: inout Canvas
  ) {
    let normal = Point(-unit.y, unit.x)
    let back = tip - unit * length
    let wings = [back + normal * half, back - normal * half]
    if isCased {
      let shape = Path.polyline([wings[0], tip - unit, wings[1]], closed: false)
      canvas.fill(shape, paper, Tag(.halo, style: "casing"), in: .head)
      canvas.stroke(shape, paper, width: head == .open ? 3.2 : 2.2, Tag(.halo), in: .head)
    }
    // Dashes inside an open head would make a blot of it; and a casing has covered the end of the line.
    if head == .open && !dash.isEmpty || isCased && head != .hollow {
      let stem = Path.line(tip - unit * (length + 0.5), tip - unit * (head == .open ? width : length * 0.7))
      canvas.stroke(stem, color, width: width, Tag(.decoration, style: "stem"), in: .head)
    }
    switch head {
    case .filled:
      let notch = tip - unit * (length * 0.78)
      canvas.fill(.polyline([tip, wings[0], notch, wings[1]], closed: true), color, tag, in: .head)
    case .hollow:
      // The corner of the outline reaches beyond the path: with both, the head ends at the tip.
      let size = min(1, length / 7)
      let outline = Path.polyline([wings[0], tip - unit * (1.6 * size), wings[1]], closed: true)
      canvas.fill(outline, paper, Tag(.halo), in: .head)
      canvas.stroke(outline, color, width: 1.3 * size, tag, in: .head)
    case .open:
      canvas.stroke(.polyline([wings[0], tip, wings[1]]), color, width: min(max(width, 1.2), 1.7), tag, in: .head)
    }
  }
}
