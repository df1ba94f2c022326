import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A plot whose time runs right: its time map, its lanes from top to bottom.
struct RightFrame {
  @Boxed private(set) var story: DrawnRun
  let order: [NodeID]
  let time: TimeMap
  let gap: Double
  /// The nodes that share a row beside the lanes.
  var bystanders: Bystanders?
  var client: ClientLane?
  /// Whether a disc has room between a wall and a lane.
  var hasDiscsBesideWalls = false

  /// With `folding`, quiet time between the given messages and the given repeats are folded; without, all time is to
  /// scale from end to end. Time in which an undrawn message is on its way is not quiet. The plot begins at `start`, with the
  /// names before it.
  init(
    _ story: DrawnRun, order: [NodeID], from: Instant, to: Instant,
    folding: (arrows: [Arrow], undrawn: [Arrow], repeats: [Rounds.Repeat])? = nil,
    start: Double = Metrics.rightPlotStart, width: Double,
    gap: Double
  ) {
    self.story = story
    self.order = order
    self.gap = gap
    let length = width - Metrics.rightEnd - start
    let arrows = folding?.arrows ?? []
    /// A line to a paused node ends where it arrives, long before it is taken.
    func end(_ arrow: Arrow) -> Instant { story.findsPaused(arrow) ? arrow.landing : arrow.end }
    var drawn = (story.drawnInstants + arrows.flatMap { [$0.start, end($0), $0.end] }).filter { from <= $0 && $0 <= to }
    if story.showsChains || !story.showsGist {
      let told = story.told.filter { !story.showsOutcomes || !$0.explainsNone(of: arrows) }
      drawn += told.map(\.at).filter { from <= $0 && $0 <= to }
    }
    if story.showsGist {
      // Before a tear there is room for the word in a leader's ribbon, for those on a commit, for the disc of a remark, and round a
      // broken rule.
      let commits = story.localEvents.filter { $0.event.kind == .commit }.map(\.event.time)
      let half = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
      let remarked = story.caption.callouts.map(\.at).filter { at in
        arrows.contains { $0.start <= at && at < $0.end + story.typicalLatency * 2 }
      }
      let rooms =
        (story.facts.leaderships.map(\.stretch.from) + commits).map { $0 + story.typicalLatency }
        + story.facts.violations.flatMap { [$0.at - half, $0.at + half] }
        + remarked.map { $0 + Elapsed(microseconds: half.microseconds / 2) }
      drawn =
        Self.withoutSlivers(drawn, in: story, arrows) + rooms.filter { from + story.typicalLatency < $0 && $0 < to }
    }
    if story.showsOutcomes, !story.showsGist { drawn = Self.withoutSlivers(drawn, in: story, arrows) }
    let (first, last) = (drawn.min() ?? to, drawn.max() ?? from)
    let undrawn = (folding?.undrawn ?? []).filter { $0.start < last && $0.end > first }
    let anchors = (drawn + undrawn.flatMap { [$0.start, end($0), $0.end] }.filter { first < $0 && $0 < last }).sorted()
    // In a gist, and at the edge of any plot, a tear for so short a pause would disturb more than the pause.
    let breaths = zip(anchors, anchors.dropFirst()).filter { one, next in
      story.showsKeyMessages
        ? next - one < story.longestBreath : (one == from || next == to) && next - one <= story.typicalLatency
    }
    let plan = TimeMap.Plan(
      from: from, to: to, anchors: anchors,
      flights: (arrows + undrawn).map { ($0.start, end($0)) } + story.doubts
        + breaths.map { (from: $0, to: $1) },
      repeats: (folding?.repeats ?? []).map { ($0.from, $0.to, $0.words(atEnd: false)) },
      margin: story.showsChains ? 32 : 20,
      foldLength: Metrics.rightFold, threshold: 0, maximumFolds: folding == nil ? 0 : 3,
      shortestTail: folding == nil ? .zero : to - from)
    time = TimeMap(plan, start: start, length: length, largestShare: 0.2)
  }

  /// Either end of a cut, in a gist a client that is turned away, or a proposer that gives up, far from all else, would be a sliver between two tears.
  /// It goes into one tear, whose words tell of the cut; the overview shows both. The request whose answer the headline is about stays.
  private static func withoutSlivers(_ instants: [Instant], in story: DrawnRun, _ arrows: [Arrow]) -> [Instant] {
    let clients = story.localEvents.filter { $0.event.kind == .request || $0.event.kind == .response }.map(\.event.time)
    let headed = story.facts.requests.filter { $0.answered != nil && $0.answered?.at == story.caption.focus }
    let ends = story.facts.cuts.flatMap { [$0.stretch.from, $0.stretch.to] }
    let ofBallots = story.dialect.capabilities.has(.decree) ? story.localEvents.map(\.event) : []
    let surrenders = ofBallots.filter {
      $0.kind == .state && $0.role == .follower && $0.time > story.from && !story.isFault(at: $0.time)
    }
    let minor = Set(ends + (story.showsGist ? clients : []))
      .subtracting(headed.filter { $0.attempts.count == 1 }.map(\.at))
      .subtracting(story.changes.filter { !ends.contains($0) })
      .union(surrenders.map(\.time))
      .subtracting(arrows.flatMap { [$0.start, $0.end] })
    let (others, reach) = (instants.filter { !minor.contains($0) }, story.typicalLatency * 2)
    return instants.filter { instant in
      !minor.contains(instant) || others.contains { instant - reach < $0 && $0 < instant + reach }
    }
  }

  init(_ story: DrawnRun, order: [NodeID], time: TimeMap, gap: Double) {
    (self.story, self.order, self.time, self.gap) = (story, order, time, gap)
  }

  /// Where the plot of a story begins, so that its names and the titles of the rows above it fit before it; very long names are cut.
  static func plotStart(_ story: DrawnRun, _ canvas: Canvas, titles: [String] = []) -> Double {
    let widths = story.nodes.map {
      canvas.width(story.timeline.name($0), size: Metrics.laneNameSize, weight: .semibold)
    }
    let voters = story.nodes.flatMap { LaneVoters(of: $0, in: story).lines(canvas) }.map {
      // An enlargement may begin with "voters" where the overview says "then".
      canvas.width($0.replacing("then", with: "voters"), size: Metrics.smallSize)
    }
    let longest = min((widths + voters).max() ?? 0, Metrics.rightLongestName)
    let rows =
      story.nodes.map { LaneTitle(of: $0, in: story)?.word }
      + [story.dialect.stripQuestion, story.facts.membershipChanges.isEmpty ? nil : MemberRow.title]
    let question = (titles + rows.compactMap { $0 }).map { canvas.width($0, size: Metrics.smallSize) }.max() ?? 0
    return max(Metrics.rightPlotStart, (10 + longest + Metrics.rightNameGap).rounded(.up), (question + 28).rounded(.up))
  }

  /// - Parameter isEnlarged: whether messages are read in an enlargement, so that many lanes may stand closer.
  static func overviewGap(_ lanes: Int, isEnlarged: Bool = false) -> Double {
    let gap = max(24, min(Metrics.rightOverviewGap, 62 - 4 * Double(max(0, lanes - 5))))
    return isEnlarged && lanes > 3 ? min(gap, max(40, 58 - 3 * Double(lanes - 2))) : gap
  }

  /// From lane to lane in a plot with words that has the page to itself: as much as its lines can take without standing upright.
  ///
  /// - Parameter slant: the pixels by which a usual message advances.
  static func roomyGap(_ lanes: Int, slant: Double) -> Double {
    max(overviewGap(lanes), min(Metrics.rightZoomGap, Metrics.rightLanes / Double(max(lanes - 1, 1)), 0.8 * slant))
  }

  /// Lanes from `firstLane` down, with room for a wall where a cut separates neighbours, beside the bars if there are any.
  func axes(
    firstLane: Double, bars: [(before: Double, behind: Double)] = [], hasClients: Bool = true, sharesLanes: Bool = false
  ) -> Axes {
    /// From the lane to the next one. Between bars it is what these need.
    func distance(after index: Int, hasWall: Bool) -> Double {
      // Beside a wall there is room for the crosses of what it stops, unless lanes are very many.
      guard !bars.isEmpty else {
        if hasWall, hasDiscsBesideWalls { return max(gap, 78) + Metrics.rightWall }
        return (hasWall && (gap >= 40 || story.showsGist) ? max(gap, 58) : gap) + (hasWall ? Metrics.rightWall : 0)
      }
      let wall = hasWall ? Metrics.rightWall + 2 * Metrics.wallEnd : 0
      return max(gap, bars[index].behind + wall + 8 + bars[index + 1].before)
    }
    // An enlargement has the gaps of its overview, whichever cuts it shows, unless that is a waterfall without lanes or it is of
    // one incident among several; crowds have no walls.
    let cuts =
      story.facts.cuts.count > RowCapacity.alone / 2
        || story.showsIncidents && story.facts.faults.count > 1 && !sharesLanes
        || story.showsDecisive && !story.facts.isImported
      ? story.cuts(on: time).singles : story.facts.cuts
    var positions: [Double] = []
    var y = firstLane
    for index in order.indices {
      let hasWall = index > 0 && cuts.contains { story.hasWall(of: $0, among: order, after: index - 1) }
      let isAsked = hasClients && story.showsGist && story.isAsked(order[index])
      // "B leads t2" stands below a ribbon that has clients above it.
      let hasWords =
        index > 0 && story.showsGist && story.isAsked(order[index - 1]) && story.comesToLead(order[index - 1])
      if index > 0 {
        let room = isAsked ? Self.roomForClients * (hasWall ? 2.5 : 1) : hasWords ? Self.roomForClients : 0
        let isTitled = bars.isEmpty && title(of: order[index - 1]) != nil
        y += max(distance(after: index - 1, hasWall: hasWall), room, isTitled ? Self.roomForTitle : 0)
      }
      positions.append(y)
    }
    return Axes(orientation: .right, time: time, lanes: order, positions: positions, bars: bars)
  }

  /// Between a lane and the one above it, for the arrows of clients.
  private static let roomForClients = 42.0
  /// Below a lane with a word under its name: in less, that word would seem to belong to the next name.
  private static let roomForTitle = 42.0

  /// Nil for a node like the others, and where lanes stand too close for a title.
  private func title(of node: NodeID) -> LaneTitle? {
    LaneTitle(of: node, in: story).flatMap { gap >= ($0.isWarning ? 24 : 30) ? $0 : nil }
  }

  // MARK: Drawing

  /// Whether arrows of clients stand above the first lane, below the discs.
  var hasClientsAtTop: Bool {
    story.localEvents.contains { _, event in
      event.node == order.first && (event.kind == .request || event.kind == .response)
    }
  }

  /// From the last lane to the axis: more where a disc, or the words of a box, may have to stand between them.
  func roomBelow(for discs: [Discs.Disc]) -> Double {
    if story.enclosures(among: order).contains(where: { $0.placeOfWords(among: order)?.isBelow == true }) { return 42 }
    // Between the last lane and a bundle, the wait of a successor may be measured.
    if bystanders?.isAbove == false, story.facts.leaderships.dropFirst().contains(where: { $0.node == order.last }) {
      return 38
    }
    return order.count > 3 && discs.contains { $0.node ?? story.victor(at: $0.at) == order.last } ? 38 : 30
  }

  /// What their row takes, in pixels. Above the lanes it has the air of these.
  var roomOfBystanders: (above: Double, below: Double) {
    guard let bystanders else { return (0, 0) }
    return bystanders.isAbove ? (Bystanders.height - 8, 0) : (0, Bystanders.height)
  }

  /// Draws their row at the edge of a plot that ends at its axis, and returns what words keep off.
  func drawBystanders(between top: Double, and axis: Double, on canvas: inout Canvas) -> [Rect] {
    guard let bystanders else { return [] }
    return [bystanders.draw(at: bystanders.isAbove ? top + 14 : axis - 22, time, story, on: &canvas)]
  }

  /// Draws discs, lanes, messages and axis from `top` on; returns the panel and the y below its axis.
  func drawPanel(
    _ style: Panel.Style, _ arrows: [Arrow], _ discs: [Discs.Disc], from top: Double,
    shades: [(from: Instant, to: Instant)] = [], ticks: RoundTicks? = nil, _ page: Page, on canvas: inout Canvas
  ) -> (Panel, Double) {
    let y = top + roomOfBystanders.above
    let hasClients = style.hasClients && hasClientsAtTop || style.leavesRoomForClients
    // Above the first lane there may be words on an overwritten entry.
    let hasWords = !style.isOverview && story.overwritingOfHeadline.map { $0.node == order.first } ?? false
    var axes = axes(
      firstLane: y + (discs.isEmpty && style.isOverview ? 16 : 42) + (hasClients || hasWords ? 16 : 0)
        + (client == nil ? 0 : ClientLane.height),
      hasClients: style.hasClients, sharesLanes: style.sharesLanes)
    if style.labels == .all, !style.sharesLanes, axes.hasManyLanes, story.showsKeyMessages {
      let even = Panel(
        story, axes: axes, style: style, arrows: arrows, area: Rect(center: Point(0, 0), width: 0, height: 0),
        canvas: canvas)
      axes = LaneSpacing(of: even).eased ?? axes
    }
    let bottom = (axes.positions.last ?? y) + (style.roomBelow ?? roomBelow(for: discs)) + roomOfBystanders.below
    for shade in shades {
      let rect = Rect(minX: time.position(shade.from), minY: top + 2, maxX: time.position(shade.to), maxY: bottom)
      canvas.fill(.rect(rect), canvas.theme.panel, Tag(.panel, style: "enlarged below"), in: .ground)
      // So narrow a tint is not seen.
      guard rect.width < 3 else { continue }
      let line = Path.line(Point(rect.center.x, rect.minY), Point(rect.center.x, bottom))
      canvas.stroke(line, canvas.theme.hair, width: 2, Tag(.grid, style: "enlarged below"), in: .ground)
    }
    if style.paper == canvas.theme.panel {
      let rect = Rect(minX: time.start, minY: y - 4, maxX: time.end, maxY: bottom)
      canvas.fill(.rect(rect), canvas.theme.panel, Tag(.panel, style: "enlarged"), in: .ground)
    }
    let area = Rect(minX: time.start + 2, minY: y + 2, maxX: time.end - 2 + style.overhang, maxY: bottom - 4)
    var panel = Panel(story, axes: axes, style: style, arrows: arrows, area: area, canvas: canvas)
    if panel.isLabelledGist, style.terms == .ofCandidates {
      // Followers have pills too where none of them is in the way.
      var style = style
      style.terms = .all
      let full = Panel(story, axes: axes, style: style, arrows: arrows, area: area, canvas: canvas)
      // Where one refuses a leader, its term is the reason, and has to be seen.
      if !full.hasMisleadingPill || arrows.contains(where: { $0.messageClass == .no && story.endsLead($0) }) {
        panel = full
      }
    }
    panel = panel.withClearBackdrop(on: canvas)
    drawNames(axes, on: &canvas)
    panel.shadeWitness(from: 10, on: &canvas)
    var boxes = (ticks?.draw(on: panel, &canvas) ?? []) + (client?.draw(above: panel, on: &canvas) ?? [])
    boxes += drawBystanders(between: top, and: bottom, on: &canvas)
    panel.draw(on: &canvas, avoiding: boxes, with: discs, page) { [panel] discs, canvas in
      drawDiscs(panel.atCrosses(discs), y: y + 12, reach: hasClients ? 35 : 19, page, on: &canvas)
    }
    panel.drawAxis(at: bottom, on: &canvas)
    return (panel, bottom + 26)
  }

  func drawNames(_ axes: Axes, on canvas: inout Canvas) {
    let names = axes.lanes.map { story.timeline.name($0) }
    let size = gap < 34 && !story.showsGist ? 12.0 : Metrics.laneNameSize
    let shown = canvas.names(
      of: axes.lanes, in: story.timeline, size: size, width: time.start - Metrics.rightNameGap - 10)
    for (index, (node, y)) in zip(axes.lanes, axes.positions).enumerated() {
      let name = names[index]
      canvas.text(
        shown[index], size: size, weight: .semibold, color: canvas.theme.ink,
        at: Point(time.start - Metrics.rightNameGap, y + size * 0.36), anchor: .end, Tag(.laneName, node: name))
      let title = title(of: node)
      if let title {
        // A long word reaches nearer to the plot than the name does.
        let isShort = canvas.width(title.word, size: Metrics.smallSize) < Metrics.rightPlotStart / 2
        let end = time.start - (isShort ? Metrics.rightNameGap : 6)
        title.draw(of: name, at: Point(end, y + size * 0.36 + 13), anchor: .end, on: &canvas)
      }
      let (voters, taken) = (LaneVoters(of: node, in: story), title == nil ? 0 : 1)
      // Below the last lane the unit of the axis stands.
      let room = min(gap - 16, index == axes.lanes.count - 1 ? 30 : gap)
      let lines = voters.lines(
        most: Int(room / LaneVoters.leading) - taken, width: time.start - Metrics.rightNameGap - 9, canvas)
      let first = Point(time.start - Metrics.rightNameGap, y + size * 0.36 + LaneVoters.leading * Double(1 + taken))
      voters.draw(lines, at: first, anchor: .end, on: &canvas)
    }
  }

  /// Numbered discs above the plot; those that had to move aside are tied to their instants, `reach` below. Returns the
  /// boxes of discs and ties.
  func drawDiscs(
    _ discs: [Discs.Disc], y: Double, reach: Double = 19, _ page: Page, on canvas: inout Canvas
  ) -> [Rect] {
    func distance(_ one: Discs.Disc, _ other: Discs.Disc) -> Double { time.position(other.at) - time.position(one.at) }
    // Among the few remarks of a gist, two at one instant have room side by side; a third would be pushed far from its own.
    let isBunched = story.showsGist && zip(discs, discs.dropFirst(2)).contains { distance($0, $1) < 38 }
    let ranges = Discs.joined(discs) { distance($0, $1) < (isBunched ? 14 : 7) }
    let discs = story.showsGist && !isBunched && ranges.count + 1 >= discs.count ? discs : ranges
    // A note on no node has no lane for its flag.
    let flags = discs.map { disc in
      disc.first == disc.last && disc.node == nil && disc.isNote && story.facts.notes.contains { $0.at == disc.at }
    }
    let widths = zip(discs, flags).map { $1 ? 46.0 : $0.first == $0.last ? 18 : 32 }
    let instants = discs.map { min(max(time.position($0.at), time.start), time.end) }
    var places = zip(instants, widths).map { min($0, time.end - $1 / 2) }
    for index in places.indices.dropFirst() {
      places[index] = max(places[index], places[index - 1] + (widths[index] + widths[index - 1]) / 2 + 3)
    }
    for index in places.indices.reversed() {
      let limit =
        index == places.count - 1
        ? time.end - widths[index] / 2 : places[index + 1] - (widths[index] + widths[index + 1]) / 2 - 3
      places[index] = min(places[index], limit)
    }
    var boxes = zip(places, widths).map { Rect(center: Point($0, y), width: $1, height: 18) }
    for (index, disc) in discs.enumerated() {
      // In a gist the second of two leans on the first: its tie would seem to point at the first lane.
      let leans = story.showsGist && index > 0 && abs(places[index - 1] - instants[index - 1]) <= 3
      if abs(places[index] - instants[index]) > 3 && !leans || flags[index] {
        boxes.append(Segment(Point(places[index], y + 11), Point(instants[index], y + reach)).bounds.inset(by: -0.5))
        canvas.stroke(
          .polyline([Point(places[index], y), Point(places[index], y + 11), Point(instants[index], y + reach)]),
          canvas.theme.rule, width: 1, Tag(.connector), in: .band)
      }
      if let tie = Self.tie(from: Point(places[index], y), toCutAt: instants[index], on: canvas),
        story.isFault(at: disc.at), !flags[index]
      {
        canvas.stroke(
          .line(tie.start, tie.end), canvas.theme.ink, width: 1, Tag(.connector, style: "to the cut"), in: .band)
      }
      page.drawRange(disc.first, disc.last, at: Point(places[index], y), on: &canvas)
      if flags[index] {
        canvas.drawFlag(at: Point(places[index] + 17, y), paper: canvas.theme.paper, Tag(.decoration, style: "flag"))
      }
    }
    return boxes
  }

  /// From a disc up to the block of a ``CutRow`` that begins or ends at `x` above it; nil where there is none, or words are in the way.
  private static func tie(from disc: Point, toCutAt x: Double, on canvas: Canvas) -> Segment? {
    for item in canvas.items where item.tag.kind == .strip && item.tag.style == "cut" {
      guard case .fill(let path, _) = item.shape, let block = path.bounds, (0...80).contains(disc.y - block.maxY),
        let end = [block.minX, block.maxX].first(where: { abs($0 - x) < 1.5 })
      else { continue }
      let tie = Segment(disc, Point(end, block.maxY))
      let isBlocked = canvas.items.contains {
        if case .text(let text) = $0.shape { OrientedBox(text).isTouched(by: tie) } else { false }
      }
      if !isBlocked { return tie }
    }
    return nil
  }
}

extension DrawnRun {
  fileprivate func isAsked(_ node: NodeID) -> Bool { nodeEvents[node]?.contains { $0.kind == .request } ?? false }

  fileprivate func comesToLead(_ node: NodeID) -> Bool {
    facts.leaderships.contains { $0.node == node && from < $0.stretch.from && $0.stretch.from < to }
  }
}
