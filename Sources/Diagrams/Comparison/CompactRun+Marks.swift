import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Messages and marks of a small run. Heads are left out where lanes are close: time runs one way, so that a line that
// touches a lane at its later end arrives there.

extension Theme {
  /// Of messages that happen in the first run too: paler than lanes where requests or gossip look grey as well, to some eyes.
  var shared: Color {
    isAlike(rule, ask) || isAlike(rule, client) ? rule.mixed(with: paper, by: 0.22) : rule
  }

  fileprivate func isAlike(_ one: Color, _ other: Color) -> Bool {
    ColorVision.allCases.contains { one.difference(from: other, seenWith: $0) < 11 }
  }
}

extension CompactRun {
  /// A dash for what would otherwise be taken for a request.
  private static let beads = [1.4, 1.1]

  /// Colour, width and dash of a message. Widths differ clearly from kind to kind, because heads are small or missing.
  static func line(_ arrow: Arrow, isShared: Bool, _ theme: Theme) -> (color: Color, width: Double, dash: [Double]) {
    let pen = Panel.Pen(arrow, .overview, theme: theme)
    if arrow.lie != nil { return (theme.fail, 1.6, Diagrams.Metrics.liarDash) }
    if isShared { return (theme.shared, 0.7, pen.dash) }
    switch arrow.messageClass {
    case .client where pen.dash.isEmpty: return (pen.color, 1.4, beads)
    case .gossip where pen.dash.isEmpty && theme.isAlike(theme.client, theme.ask): return (pen.color, 1, beads)
    case .append, .ok, .no, .gossip: return (pen.color, 1, pen.dash)
    case .yes: return (pen.color, 2, pen.dash)
    case .ask, .client, .other: return (pen.color, 1.4, pen.dash)
    }
  }

  static func plainLine(_ theme: Theme) -> (color: Color, width: Double, dash: [Double]) { (theme.muted, 1, []) }

  /// Where lanes are close, all lines are thinner in one proportion.
  var weight: Double { hasHeads && !isBesideCloseLanes ? 1 : 0.8 }

  func draw(_ layout: ArrowLayout, _ story: DrawnRun, on canvas: inout Canvas) {
    let message = layout.arrow.message
    let isShared = row.shared.indices.contains(message) && row.shared[message]
    let isPlain = isPlain && layout.arrow.lie == nil
    let line = isPlain ? Self.plainLine(canvas.theme) : Self.line(layout.arrow, isShared: isShared, canvas.theme)
    let (color, width, dash) = (line.color, line.width * weight, line.dash)
    let kind =
      layout.arrow.lie != nil ? "lie" : isPlain ? "message" : isShared ? "in all runs" : layout.arrow.messageClass.word
    let pieces = hasTunnels ? layout.pieces : [layout.visible]
    // Where lanes are close, halos would cut the neighbours of every message in pieces.
    for piece in pieces where hasTunnels {
      canvas.stroke(
        .line(piece.start, piece.end), canvas.theme.paper, width: width + 2,
        Tag(.halo, message: firstMessage + message), in: layer)
    }
    for piece in pieces {
      canvas.stroke(
        .line(piece.start, piece.end), color, width: width, dash: dash,
        Tag(.arrow, message: firstMessage + message, node: story.timeline.name(layout.arrow.source), style: kind),
        in: layer)
    }
    // On upright lines among many lanes, heads would lie on each other.
    let isHeaped =
      nodes.count > 4 && row.hasUpkeep && abs(layout.flight.end.x - layout.flight.start.x) < 6 && orientation == .right
    if layout.reachesTarget, hasHeads, !isHeaped { drawHead(layout, color, kind, story, on: &canvas) }
    if let end = layout.unknownEnd, hasHeads, isClear(end) {
      canvas.text(
        "?", size: Metrics.smallSize, weight: .semibold, color: canvas.theme.muted, at: Point(end.x, end.y + 4),
        anchor: .middle, halo: canvas.theme.paper, Tag(.unseen, message: firstMessage + message))
    }
    if let cross = layout.cross {
      if layout.arrow.fate == .lost(.refused) {
        let frame = Path.frameOfRefusal(at: cross.at, half: hasHeads ? 5.5 : 4.2)
        canvas.fill(frame, canvas.theme.paper, Tag(.halo), in: .head)
        canvas.stroke(frame, canvas.theme.fail, width: 1.2, Tag(.decoration, style: "refused"), in: .mark)
      }
      drawCross(at: cross.at, firstMessage + message, on: &canvas)
    }
  }

  /// Whether a question mark at `point` stays off all lanes; where it does not, the open end of the line has to say it.
  private func isClear(_ point: Point) -> Bool {
    let across = orientation == .down ? point.x : point.y
    return positions.allSatisfy { abs($0 - across) > ribbon + 7 }
  }

  private func drawHead(
    _ layout: ArrowLayout, _ color: Color, _ kind: String, _ story: DrawnRun, on canvas: inout Canvas
  ) {
    let direction = layout.flight.end - layout.flight.start
    guard direction.length > 0 else { return }
    let unit = direction * (1 / direction.length)
    let normal = Point(-unit.y, unit.x)
    let (tip, length) = (layout.visible.end, 5.0)
    let outline = Path.polyline(
      [tip, tip - unit * length + normal * 1.9, tip - unit * length - normal * 1.9], closed: true)
    canvas.stroke(outline, canvas.theme.paper, width: 2, Tag(.halo), in: .head)
    canvas.fill(
      outline, color,
      Tag(
        .arrowHead, message: firstMessage + layout.arrow.message, node: story.timeline.name(layout.arrow.target),
        style: kind),
      in: .head)
  }

  private func drawCross(at point: Point, _ message: Int, on canvas: inout Canvas) {
    let radius = min(3.2, max(2.2, gap * 0.12))
    let arms = [(-1.0, 1.0), (1.0, -1.0)].flatMap { arm in
      [
        Path.Element.move(Point(point.x - radius, point.y + arm.0 * radius)),
        .line(Point(point.x + radius, point.y + arm.1 * radius)),
      ]
    }
    canvas.stroke(
      Path(arms), canvas.theme.fail, width: 1.4, Tag(.lostCross, message: message), in: .mark)
  }

  func drawStop(at point: Point, _ name: String, on canvas: inout Canvas) {
    let size = 2 * min(4, max(2.2, gap * 0.2))
    let square = Path.rect(Rect(center: point, width: size, height: size))
    canvas.fill(square, canvas.theme.paper, Tag(.halo), in: .mark)
    canvas.stroke(square, canvas.theme.ink, width: 1.4, Tag(.mark, node: name, style: "stop"), in: .mark)
  }

  /// Of the cross of a crash that no log has.
  static let dashOfInferred = [2.0, 1.4]

  /// - Parameter isCovered: whether the sign of a decision stands on it, beyond which its arms have to reach.
  func drawCrash(at point: Point, _ provenance: Provenance, _ name: String, isCovered: Bool, on canvas: inout Canvas) {
    let radius = min(5, max(2.6, gap * 0.24)) + (isCovered ? 2.5 : 0)
    canvas.fill(.circle(point, radius: radius + 1.6), canvas.theme.paper, Tag(.halo), in: .mark)
    let arms = [(-1.0, 1.0), (1.0, -1.0)].flatMap { arm in
      [
        Path.Element.move(Point(point.x - radius, point.y + arm.0 * radius)),
        .line(Point(point.x + radius, point.y + arm.1 * radius)),
      ]
    }
    canvas.stroke(
      Path(arms), canvas.theme.fail, width: provenance == .logged ? 2 : 1.4,
      dash: provenance == .logged ? [] : Self.dashOfInferred, Tag(.crash, node: name, style: provenance.word), in: .mark
    )
  }

  /// Decisions and broken rules; commits of every entry would hide what a small picture can show.
  func drawMarks(_ story: DrawnRun, _ axes: Axes, on canvas: inout Canvas) {
    let theme = canvas.theme
    drawCrowdsOfMarks(story, axes, on: &canvas)
    let events = markedEvents
    for event in events {
      let point = axes.point(event.time, event.node)
      let name = story.timeline.name(event.node)
      switch event.kind {
      case .decide:
        let sign = row.signs.first { $0.value == story.timeline.text(event.label) }?.sign ?? .diamond
        sign.draw(at: point, radius: min(5.5, gap * 0.25), Tag(.mark, node: name, style: "decision"), on: &canvas)
      case .violation:
        canvas.fill(.circle(point, radius: min(5, gap * 0.3) + 1.6), theme.paper, Tag(.halo), in: .mark)
        canvas.fill(.circle(point, radius: min(5, gap * 0.3)), theme.fail, Tag(.mark, style: "violation"), in: .mark)
      case .detect:
        let circle = Path.circle(point, radius: min(4, gap * 0.22))
        canvas.fill(.circle(point, radius: min(4, gap * 0.22) + 2), theme.paper, Tag(.halo), in: .mark)
        canvas.stroke(circle, theme.fail, width: 1.8, Tag(.mark, node: name, style: "detection"), in: .mark)
        canvas.fill(.circle(point, radius: 1.5), theme.fail, Tag(.mark, node: name, style: "detection"), in: .mark)
      case .restart:
        // What a node decides as it comes back stands inside the circle.
        let isCovered = events.contains {
          $0.kind == .decide && $0.node == event.node && abs(axes.along(axes.point($0.time, $0.node) - point)) < 4
        }
        let circle = Path.circle(point, radius: isCovered ? min(8.5, gap * 0.45) : min(3.6, gap * 0.2))
        canvas.fill(circle, theme.paper, Tag(.restart, node: name), in: .mark)
        canvas.stroke(circle, theme.ink, width: 1.3, Tag(.restart, node: name), in: .mark)
      default: continue
      }
    }
  }

  /// The notes of the author that stand on a drawn part of a lane; the foot of the sheet tells them.
  var flaggedNotes: [(node: NodeID, at: Instant)] {
    guard let story, let time else { return [] }
    return row.facts.notes.compactMap { note in note.node.map { ($0, note.at) } }.filter {
      lanes[$0.node] != nil && story.contains($0.at) && !time.isTornOut($0.at)
    }
  }

  /// Of flags that would touch, the first. It stands on a lane that runs right, and beside one that runs down; never on a ribbon.
  func drawFlags(_ story: DrawnRun, _ axes: Axes, on canvas: inout Canvas) {
    var free: [NodeID: Double] = [:]
    for (node, at) in flaggedNotes where axes.time.position(at) >= free[node] ?? -.infinity {
      free[node] = axes.time.position(at) + 10
      let isOnRibbon =
        lanes[node]?.stretches.contains { $0.condition.isRibbon && $0.from <= at && at <= $0.to } ?? false
      let edge = isOnRibbon ? ribbon + 1 : 0
      canvas.drawFlag(
        at: axes.point(at, node) + (orientation == .down ? Point(edge + 8, 3) : Point(2.6, -6 - edge)),
        paper: canvas.theme.paper,
        Tag(.mark, node: story.timeline.name(node), style: "note"))
    }
  }

  /// By lane: the events that get a mark, and the crowds of them.
  private var marks: [(node: NodeID, events: Crowding<(index: Int, event: Event)>)] {
    guard let story, let time else { return [] }
    let kinds: [EventKind] = [.decide, .violation, .detect, .restart]
    let events = Dictionary(
      grouping: story.localEvents.filter { kinds.contains($0.event.kind) && !time.isTornOut($0.event.time) },
      by: \.event.node)
    return nodes.map { node in
      let bands = lanes[node]?.stretches.filter { $0.condition == .crowded } ?? []
      // The band of a lane speaks for the restarts in it.
      let own = (events[node] ?? []).filter { _, event in
        event.kind != .restart || !bands.contains { $0.from <= event.time && event.time <= $0.to }
      }
      let most = RowCapacity.each(of: 2 * nodes.count)
      return (
        node,
        Crowding(own, most: most, in: story.window, place: time.position) {
          Stretch(from: $0.event.time, to: $0.event.time)
        }
      )
    }
  }

  /// The events that have a mark of their own, in order.
  var markedEvents: [Event] { marks.flatMap(\.events.singles).sorted { $0.index < $1.index }.map(\.event) }

  private func drawCrowdsOfMarks(_ story: DrawnRun, _ axes: Axes, on canvas: inout Canvas) {
    for (node, events) in marks {
      for crowd in events.crowds {
        let (from, to) = (axes.time.position(crowd.stretch.from), axes.time.position(crowd.stretch.to))
        let across = axes.across(node)
        canvas.drawCrowd(
          axes.rect(along: from, max(to, from + 1.5), across: across - ribbon, across + ribbon),
          words: Self.words(for: crowd.members.map(\.event)), .ribbon, node: story.timeline.name(node), in: .head,
          isDown: orientation == .down)
      }
    }
  }

  /// "4,000 decisions, 2 broken rules".
  private static func words(for events: [Event]) -> [String] {
    let nouns = [
      (EventKind.decide, "decision"), (.violation, "broken rule"), (.detect, "suspicion"), (.restart, "restart"),
    ]
    let counts = nouns.map { kind, noun in (events.count { $0.kind == kind }, noun) }.filter { $0.0 > 0 }
    return [counts.map { Wording.count($0, $1, digits: true) }.joined(separator: ", ")]
  }

  /// Each role's word at the head of its longest ribbon, if it fits.
  func drawRoleWords(_ lane: Lane, _ name: String, _ axes: Axes, on canvas: inout Canvas) {
    let theme = canvas.theme
    var longest: [Role: (from: Double, to: Double)] = [:]
    for stretch in lane.stretches {
      guard case .up(let role) = stretch.condition, stretch.condition.isRibbon, !stretch.isPowerless else { continue }
      let part = (axes.time.position(stretch.from), axes.time.position(stretch.to))
      if let known = longest[role], known.to - known.from >= part.1 - part.0 { continue }
      longest[role] = part
    }
    let instants =
      markedEvents.filter { $0.kind == .violation && $0.node == lane.node }.map(\.time)
      + elections.trunks.filter { $0.voters.contains(lane.node) }.map(\.at)
    let marks = instants.map(axes.time.position).map { ($0 - 1)...($0 + 1) }
    for role in [Role.preCandidate, .candidate, .leader] {
      guard let part = longest[role] else { continue }
      let word = row.facts.dialect.ribbon(role)
      let width = canvas.width(word, size: Metrics.smallSize, weight: .semibold)
      let rooms = Intervals.gaps(in: part.from...max(part.from, part.to), without: marks + axes.time.torn)
      guard let room = rooms.first(where: { $0.upperBound - $0.lowerBound >= width + 14 }) else { continue }
      let along = room.lowerBound + 8 + width / 2
      let across = axes.across(lane.node)
      // Neither a hatch nor the dashes of a liar run through the word.
      if role != .leader || story?.isLiar(lane.node) == true {
        let patch = axes.rect(
          along: along - width / 2 - 3, along + width / 2 + 3, across: across - ribbon + 0.6, across + ribbon - 0.6)
        canvas.fill(.rect(patch), role == .leader ? theme.append : theme.askFill, Tag(.knockout, node: name), in: .lane)
      }
      let centre = axes.point(along: along, across: across)
      let isDown = orientation == .down
      canvas.text(
        word, size: Metrics.smallSize, weight: .semibold, color: role == .leader ? theme.onSolid : theme.ink,
        at: isDown ? Point(centre.x + 4, centre.y) : Point(centre.x, centre.y + 4), anchor: .middle,
        angle: isDown ? -90 : 0, Tag(.roleWord, node: name, style: role.word))
    }
  }
}
