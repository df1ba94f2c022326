import Dialects
import Facts
import Scenes
import Timelines

// World lines: thin for followers, hatched ribbons for candidates, solid ribbons for leaders, dots while down.

extension Panel {
  func draw(_ lane: Lane, on canvas: inout Canvas) {
    let name = story.timeline.name(lane.node)
    var end = -Double.infinity
    for stretch in lane.stretches {
      // Even the shortest ribbon is a pixel long; what follows begins after it.
      let from = max(axes.time.position(stretch.from), end)
      let to = max(axes.time.position(stretch.to), stretch.condition.isRibbon ? from + 1 : from)
      end = to
      switch stretch.condition {
      case .up(.leader): drawRibbon(stretch, name, solid: true, from, to, lane, on: &canvas)
      case .up(.candidate), .up(.preCandidate): drawRibbon(stretch, name, solid: false, from, to, lane, on: &canvas)
      case .unknown:
        drawLine(lane.node, from, to, width: 1, dash: [1, 5], Tag(.lane, node: name, style: "unknown"), on: &canvas)
      case .up where story.isLiar(lane.node):
        drawLine(
          lane.node, from, to, width: 2, dash: Metrics.liarDash, Tag(.lane, node: name, style: "liar"), on: &canvas)
      case .up: drawLine(lane.node, from, to, width: 1.6, dash: [], Tag(.lane, node: name), on: &canvas)
      case .crashed, .stopped: drawOutage(stretch, lane.node, from, to, on: &canvas)
      case .paused: drawPause(stretch, lane.node, from, to, on: &canvas)
      case .crowded: drawCrowd(stretch, lane, from, to, on: &canvas)
      case .staged(let look): drawStage(stretch, look, lane, from, to, on: &canvas)
      }
    }
    drawRoleWords(lane, name, on: &canvas)
  }

  private func drawLine(
    _ node: NodeID, _ from: Double, _ to: Double, width: Double, dash: [Double], round: Bool = false, _ tag: Tag,
    on canvas: inout Canvas
  ) {
    let across = axes.across(node)
    // A stretch of no length is a speck on its neighbour.
    guard to - from > 1.2 else { return }
    let words = outageLengths.filter { $0.node == node }.map { $0.rect.minX...$0.rect.maxX }
    for part in Intervals.gaps(in: from...to, without: words) {
      canvas.stroke(
        .line(axes.point(along: part.lowerBound, across: across), axes.point(along: part.upperBound, across: across)),
        canvas.theme.rule, width: width, dash: dash, roundCaps: round, tag, in: .lane)
    }
  }

  // MARK: Ribbons

  /// In pixels.
  static let leastHatched = 5.0

  private func drawRibbon(
    _ stretch: Lane.Stretch, _ name: String, solid: Bool, _ from: Double, _ to: Double, _ lane: Lane,
    on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let across = axes.across(lane.node)
    let rect = axes.rect(along: from, to, across: across - style.ribbon, across + style.ribbon)
    let area = Path.rect(rect)
    if solid {
      let style = Tag(.ribbon, node: name, style: "leader")
      if stretch.isConcluded {
        canvas.fillConcluded(rect, style)
      } else if stretch.isUnproven {
        canvas.fill(area, theme.appendFill, Tag(.ribbon, node: name, style: "tint"), in: .band)
        canvas.fillUnproven(rect, Tag(.decoration, node: name, style: "unproven"))
        canvas.stroke(.rect(rect.inset(by: 0.6)), theme.append, width: 1.2, style, in: .lane)
      } else if stretch.isPowerless {
        canvas.fillPowerless(rect, style, openTowards: stretch.to >= story.to ? axes.orientation : nil)
      } else {
        canvas.fill(area, theme.append, style, in: .lane)
      }
      return
    }
    let role = if case .up(let role) = stretch.condition { role.word } else { "candidate" }
    // In an overview, so short a ribbon would be a speck: the lane takes its colour.
    if story.sparesSlivers, style.isOverview, isHidden(stretch, of: lane.node) {
      let line = Path.line(axes.point(along: from, across: across), axes.point(along: to, across: across))
      return canvas.stroke(line, theme.ask, width: 3, Tag(.lane, node: name, style: role), in: .lane)
    }
    canvas.fill(area, theme.askFill, Tag(.ribbon, node: name, style: role), in: .lane)
    // The slant of a hatch is not enough to tell a candidate from a node that only asks whether it should stand.
    let isFaint = role != "candidate"
    let hatch = Hatch(
      theme.ask.opacity(isFaint || isAllOfOneChange ? 0.15 : 0.55), width: 1, gap: role == "candidate" ? 5.5 : 9,
      angle: role == "candidate" ? 45 : -45)
    canvas.add(.hatch(area, hatch), Tag(.ribbon, node: name, style: "hatch"), in: .lane)
    // Shorter edges would be specks, in part on the neighbouring ribbon.
    for edge in [-style.ribbon, style.ribbon] where to - from >= 4 {
      canvas.stroke(
        .line(axes.point(along: from, across: across + edge), axes.point(along: to, across: across + edge)), theme.ask,
        width: 1.2, dash: isFaint ? [3, 2] : [], Tag(.ribbon, node: name, style: "edge"), in: .lane)
    }
  }

  /// Whether it enlarges a change of primaries in which four nodes and more take part: full hatches on all lanes would hide the lines that cross them.
  private var isAllOfOneChange: Bool {
    !style.isOverview && story.showsChains && story.facts.hasFaultsAmongPrimaries && axes.orientation == .right
      && lanes.values.count { $0.stretches.contains { $0.condition == .up(.candidate) } } > 3
  }

  private func drawCrowd(_ stretch: Lane.Stretch, _ lane: Lane, _ from: Double, _ to: Double, on canvas: inout Canvas) {
    let across = axes.across(lane.node)
    func band(_ along: ClosedRange<Double>) -> Rect {
      axes.rect(along: along.lowerBound, along.upperBound, across: across - style.ribbon, across + style.ribbon)
    }
    canvas.drawCrowd(
      band(from...to), words: stretch.words,
      room: band(Intervals.longestGap(in: from...to, without: taken(on: lane)) ?? from...from), .ribbon,
      node: story.timeline.name(lane.node), in: .lane, isDown: axes.orientation == .down)
  }

  // MARK: Outages

  private func drawOutage(
    _ stretch: Lane.Stretch, _ node: NodeID, _ from: Double, _ to: Double, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let name = story.timeline.name(node)
    drawLine(
      node, from, to, width: 1.2, dash: [1.5, 4], round: true, Tag(.lane, node: name, style: "down"), on: &canvas)
    if isQuick(stretch) {
      let tags = (Tag(.crash, node: name, style: stretch.provenance.word), Tag(.restart, node: name))
      return Self.drawQuickRestart(at: axes.point(along: from, across: axes.across(node)), tags, on: &canvas)
    }
    if stretch.from > story.from, stretch.condition == .stopped {
      let square = Path.rect(Rect(center: axes.point(along: from, across: axes.across(node)), width: 10, height: 10))
      canvas.fill(square, style.paper, Tag(.halo), in: .mark)
      canvas.stroke(
        square, theme.ink, width: 1.6, dash: stretch.provenance == .logged ? [] : [2.6, 2.1],
        Tag(.mark, node: name, style: "stop"), in: .mark)
    } else if stretch.from > story.from, stretch.provenance == .logged, style.setsOffCrashes {
      canvas.drawSolidCrash(
        at: axes.point(along: from, across: axes.across(node)), paper: style.paper,
        Tag(.crash, node: name, style: stretch.provenance.word))
    } else if stretch.from > story.from, stretch.provenance == .logged, isAsked(node, rightBefore: stretch.from) {
      // In the gap before its cross, the request would seem to find the lead over.
      let centre = axes.point(along: from, across: axes.across(node))
      canvas.stroke(
        .cross(in: Rect(center: centre, width: 14, height: 14)), style.paper, width: 5.6, Tag(.halo), in: .mark)
      drawCross(
        at: centre, radius: 6, width: 2.4, halo: nil, Tag(.crash, node: name, style: stretch.provenance.word),
        on: &canvas)
    } else if stretch.from > story.from {
      if stretch.provenance == .logged { squareRibbon(of: node, endingAt: stretch.from, on: &canvas) }
      drawCross(
        at: axes.point(along: from, across: axes.across(node)), radius: stretch.provenance == .logged ? 6 : 4,
        width: stretch.provenance == .logged ? 2.4 : 1.8, halo: style.paper,
        isInferred: stretch.provenance != .logged, Tag(.crash, node: name, style: stretch.provenance.word), on: &canvas)
    }
    drawRestart(after: stretch, node, to, on: &canvas)
  }

  /// Whether a leader's ribbon in an overview ends with the crash, and the arrow of a client where the halo of the cross would be.
  private func isAsked(_ node: NodeID, rightBefore crash: Instant) -> Bool {
    guard style.isOverview, !story.hasBurstOfRequests,
      lanes[node]?.stretches.contains(where: { $0.to == crash && $0.isSolid }) == true,
      let asked = story.nodeEvents[node]?.last(where: { $0.kind == .request && $0.time < crash })?.time
    else { return false }
    return story.contains(asked) && axes.time.position(crash) - axes.time.position(asked) < 9
  }

  /// Ends a ribbon straight before the cross of a crash, whose round halo would bite into it. A short one keeps its corners.
  private func squareRibbon(of node: NodeID, endingAt crash: Instant, on canvas: inout Canvas) {
    let end = axes.time.position(crash)
    guard let last = lanes[node]?.stretches.first(where: { $0.to == crash && $0.condition.isRibbon }),
      end - axes.time.position(last.from) > 30
    else { return }
    let (across, half) = (axes.across(node), style.ribbon + 0.7)
    let corners = axes.rect(along: end - 9, end + 0.7, across: across - half, across + half)
    canvas.fill(.rect(corners), style.paper, Tag(.halo), in: .lane)
  }

  private static let restartRadius = 5.0

  /// Whether it is a crash whose cross the ring of its restart would lie on: the two are one sign, unless a decision stands in that ring.
  func isQuick(_ stretch: Lane.Stretch) -> Bool {
    stretch.condition == .crashed && stretch.provenance == .logged && story.from < stretch.from && stretch.to < story.to
      && axes.time.position(stretch.to) - axes.time.position(stretch.from) < 2 * Self.restartRadius
      && !axes.time.isFolded(stretch.from) && !axes.time.isFolded(stretch.to)
      && !marks.contains { $0.isInRing && $0.at == stretch.to }
  }

  /// Whether the node restarts at that instant, and has a sign for that alone.
  func hasRing(on lane: Lane, at instant: Instant) -> Bool {
    lane.restarts.contains(instant) && !lane.stretches.contains { $0.to == instant && isQuick($0) }
  }

  static func drawQuickRestart(at centre: Point, _ tags: (cross: Tag, ring: Tag), on canvas: inout Canvas) {
    let ring = Path.circle(centre, radius: 7.5)
    canvas.fill(ring, canvas.theme.paper, tags.ring, in: .mark)
    canvas.stroke(ring, canvas.theme.ink, width: 1.4, tags.ring, in: .mark)
    canvas.stroke(
      .cross(in: Rect(center: centre, width: 7, height: 7)), canvas.theme.fail, width: 2, tags.cross, in: .mark)
  }

  private func drawRestart(after stretch: Lane.Stretch, _ node: NodeID, _ along: Double, on canvas: inout Canvas) {
    guard stretch.to < story.to else { return }
    let circle = Path.circle(axes.point(along: along, across: axes.across(node)), radius: Self.restartRadius)
    let tag = Tag(.restart, node: story.timeline.name(node))
    canvas.fill(circle, style.paper, tag, in: .mark)
    canvas.stroke(circle, canvas.theme.ink, width: 1.6, tag, in: .mark)
  }

  func drawCross(
    at point: Point, radius: Double, width: Double, halo: Color?, isInferred: Bool = false, _ tag: Tag,
    on canvas: inout Canvas
  ) {
    let ring = Path.circle(point, radius: radius + 4)
    if isInferred {
      canvas.fill(.circle(point, radius: radius + 6), halo ?? style.paper, Tag(.halo), in: .mark)
      canvas.stroke(ring, canvas.theme.fail, width: 1.3, dash: [2.6, 2.1], tag, in: .mark)
    }
    let cross = Path.cross(in: Rect(center: point, width: 2 * radius, height: 2 * radius))
    // Below all crosses: the halo of one must not cut its neighbour.
    if let halo, !isInferred { canvas.fill(.circle(point, radius: radius + 3), halo, Tag(.halo), in: .head) }
    canvas.stroke(cross, canvas.theme.fail, width: width, tag, in: .mark)
  }

  private func drawPause(
    _ stretch: Lane.Stretch, _ node: NodeID, _ from: Double, _ to: Double, on canvas: inout Canvas
  ) {
    let name = story.timeline.name(node)
    let across = axes.across(node)
    drawLine(node, from, to, width: 1.6, dash: [7, 4], Tag(.lane, node: name, style: "paused"), on: &canvas)
    // One that began before the page has no sign on it.
    let isRare = style.isOfPostMortem ? !story.hasManyFaults : story.facts.outages.count { $0.kind == .pause } <= 4
    guard to - from > 6 || isRare, stretch.from > story.from else { return }
    // The sign stands on the end of a ribbon.
    let patch = axes.rect(along: from - 3, from + 8, across: across - 8.5, across + 8.5)
    canvas.fill(.rect(patch), style.paper, Tag(.halo), in: .mark)
    for offset in [0.0, 5.0] {
      canvas.stroke(
        .line(
          axes.point(along: from + offset, across: across - 6), axes.point(along: from + offset, across: across + 6)),
        canvas.theme.ink, width: 2.4, Tag(.pause, node: name), in: .mark)
    }
  }

  // MARK: Words

  /// Where no word can stand on a lane.
  func taken(on lane: Lane) -> [ClosedRange<Double>] {
    var blocked = axes.time.folds.map { ($0.start - 2)...($0.end + 2) }
    blocked += boxesOfChurn.filter { $0.contains(Point($0.center.x, axes.across(lane.node))) }.map { $0.minX...$0.maxX }
    blocked += lane.restarts.map(axes.time.position).map { ($0 - 4)...($0 + 4) }
    for pill in pills where pill.node == lane.node {
      if pill.isBracket { blocked += pill.changes.map { ($0 - 3)...($0 + 3) } }
      guard let rect = pill.rect else { continue }
      let (near, far) = axes.orientation == .down ? (rect.minY, rect.maxY) : (rect.minX, rect.maxX)
      blocked.append((near - 3)...(far + 3))
    }
    for mark in marks where mark.node == lane.node && mark.outside == nil {
      let (near, far) =
        axes.orientation == .down ? (mark.rect.minY, mark.rect.maxY) : (mark.rect.minX, mark.rect.maxX)
      blocked.append((near - 3)...(far + (mark.kind == .equivocation ? Self.largestBracket - 4 : 3)))
    }
    // The dot at which a request of a texture sets out, or any line of a chronicle.
    for arrow in story.isChronicle || style.hasBars ? arrows.map(\.arrow) : []
    where arrow.source == lane.node && (story.isChronicle || arrow.messageClass == .ask) {
      let along = axes.time.position(arrow.start)
      blocked.append((along - 5)...(along + 1))
    }
    for cross in arrows.compactMap(\.cross) where abs(axes.across(cross.at) - axes.across(lane.node)) < 7 + cross.radius
    {
      let along = axes.along(cross.at)
      blocked.append((along - cross.radius - 3)...(along + cross.radius + 3))
    }
    for pass in arrows.flatMap(passes) where abs(pass.point(at: 0.5).y - axes.across(lane.node)) < style.ribbon {
      blocked.append(pass.start.x...pass.end.x)
    }
    // A flat line that leaves just before a ribbon begins runs through it.
    let middle = axes.across(lane.node)
    for piece in arrows.lazy.filter({ $0.arrow.source == lane.node }).compactMap(\.pieces.first) {
      let (offset, rise) = (abs(axes.across(piece.start) - middle), abs(axes.across(piece.end - piece.start)))
      guard offset < style.ribbon - 2, rise > 0 else { continue }
      let ends = [piece.start, piece.point(at: min((style.ribbon - 2 - offset) / rise, 1))].map(axes.along)
      if ends[1] - ends[0] > 8 { blocked.append(ends[0]...ends[1]) }
    }
    // The faint rest of a lost message ends at the edge of the ribbon.
    for end in arrows.flatMap(\.ghosts).flatMap({ [$0.start, $0.end] })
    where abs(axes.across(end) - axes.across(lane.node)) < style.ribbon + 2 {
      blocked.append((axes.along(end) - 4)...(axes.along(end) + 4))
    }
    for stretch in lane.stretches where stretch.condition.isDown || stretch.condition == .paused {
      // The signs of a crash, a stop and a pause stand on the end of the ribbon.
      let along = axes.time.position(stretch.from)
      blocked.append((along - 13)...(along + 13))
    }
    return blocked
  }

  /// Sets each role's word into the longest free part of its ribbons; a ribbon too short for its word goes without.
  private func drawRoleWords(_ lane: Lane, _ name: String, on canvas: inout Canvas) {
    let blocked = taken(on: lane)
    for stretch in story.showsGist && style.labels == .all ? lane.stretchesByTerm : lane.stretches {
      guard case .up(let role) = stretch.condition, stretch.condition.isRibbon else { continue }
      let (from, to) = (axes.time.position(stretch.from), axes.time.position(stretch.to))
      let isLeader = role == .leader
      if isLeader, let lease = wordsOfLease(in: from...to, of: lane.node, without: blocked, canvas) {
        drawRoleWord(lease.words, stretch, role, lease.width, at: lease.along, lane.node, name, on: &canvas)
        continue
      }
      guard to > from, let room = Intervals.longestGap(in: from...to, without: blocked) else { continue }
      let word = word(in: stretch, of: lane.node, role, room: room.upperBound - room.lowerBound, canvas)
      let width = canvas.width(word, size: Metrics.roleSize, weight: .semibold)
      let gaps = Intervals.gaps(in: from...to, without: blocked).filter { $0.upperBound - $0.lowerBound >= width + 10 }
      // Down: once per ribbon, in its longest free part. Right: at the head of every long part, as one reads along.
      let places: [Double]
      if axes.orientation == .down {
        places =
          Intervals.longestGap(in: from...to, without: blocked).flatMap { gap in
            gap.upperBound - gap.lowerBound >= width + 8
              ? [min((gap.lowerBound + gap.upperBound) / 2, gap.lowerBound + width / 2 + 60)] : nil
          } ?? []
      } else {
        // Twice within a few words, it would seem to be two ribbons.
        // Nor does a line that passes make it two.
        let breaks = lane.terms.map { axes.time.position($0.at) } + axes.time.folds.map(\.end)
        let apart =
          gaps.prefix(1)
          + gaps.filter { gap in
            gap.lowerBound > gaps[0].lowerBound + 3 * width
              && breaks.contains { gaps[0].lowerBound < $0 && $0 < gap.lowerBound }
          }
        places = apart.prefix(isLeader ? 1 : 2).map {
          $0.lowerBound + min(10, ($0.upperBound - $0.lowerBound - width) / 2) + width / 2
        }
      }
      for place in places { drawRoleWord(word, stretch, role, width, at: place, lane.node, name, on: &canvas) }
    }
  }

  private func drawRoleWord(
    _ word: String, _ stretch: Lane.Stretch, _ role: Role, _ width: Double, at along: Double, _ node: NodeID,
    _ name: String,
    on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let across = axes.across(node)
    let isLeader = role == .leader
    if !isLeader || stretch.isUnproven {
      let rim = isLeader ? 1.2 : 0.6
      let patch = axes.rect(
        along: along - width / 2 - 4, along + width / 2 + 4, across: across - style.ribbon + rim,
        across + style.ribbon - rim)
      canvas.fill(.rect(patch), isLeader ? theme.appendFill : theme.askFill, Tag(.knockout, node: name), in: .lane)
    }
    let centre = axes.point(along: along, across: across)
    let position = axes.orientation == .down ? Point(centre.x + 4, centre.y) : Point(centre.x, centre.y + 4)
    canvas.text(
      word, size: Metrics.roleSize, weight: .semibold,
      color: stretch.isSolid ? theme.onSolid : theme.ink,
      at: position, anchor: .middle, angle: axes.orientation == .down ? -90 : 0,
      Tag(.roleWord, node: name, style: role.word))
  }
}

extension Canvas {
  /// The ribbon of a leader at which no write can commit: hollow.
  ///
  /// - Parameter way: that in which it goes on beyond the plot, and has no end.
  mutating func fillPowerless(_ rect: Rect, _ tag: Tag, openTowards way: FigureOptions.Orientation? = nil) {
    let corners =
      way == .down
      ? [(rect.minX, rect.maxY), (rect.minX, rect.minY), (rect.maxX, rect.minY), (rect.maxX, rect.maxY)]
      : [(rect.maxX, rect.minY), (rect.minX, rect.minY), (rect.minX, rect.maxY), (rect.maxX, rect.maxY)]
    fill(.rect(rect), theme.paper, Tag(.knockout, node: tag.node), in: .lane)
    stroke(way == nil ? .rect(rect) : .polyline(corners.map(Point.init)), theme.append, width: 1.2, tag, in: .lane)
  }

  /// The ribbon of a leader that only others call one: a dashed outline round a tint.
  mutating func fillConcluded(_ rect: Rect, _ tag: Tag) {
    fill(.rect(rect), theme.appendFill, Tag(tag.kind, node: tag.node, style: "tint"), in: .lane)
    stroke(.rect(rect.inset(by: 0.6)), theme.append, width: 1.2, dash: [4, 2.5], tag, in: .lane)
  }
}

extension Path {
  /// Both diagonals.
  static func cross(in box: Rect) -> Path {
    let arms = [(box.minY, box.maxY), (box.maxY, box.minY)].map { Path.line(Point(box.minX, $0), Point(box.maxX, $1)) }
    return Path(arms.flatMap(\.elements))
  }

  /// The square round the cross of a message that its receiver refuses. A ring round a cross is a crash with a quick restart.
  static func frameOfRefusal(at centre: Point, half: Double) -> Path {
    .roundedRect(Rect(center: centre, width: 2 * half, height: 2 * half), radius: 1.5)
  }
}
