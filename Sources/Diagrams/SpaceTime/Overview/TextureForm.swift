import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; routine traffic becomes bars on each lane, received above and lost below; the rare is drawn, and the
/// moments at which most changes are enlarged below, message by message.
struct TextureForm {
  private let overview: Overview
  @Boxed private var story: DrawnRun
  /// With the silence at its end.
  @Boxed private var whole: DrawnRun
  private let frame: RightFrame
  private let bars: TrafficBars
  /// Messages that are drawn one by one.
  private let rare: [Arrow]
  private let zooms: [ZoomPanel]
  private let votes: VoteMatrix?

  private static let mostRare = 60
  /// Up to so many have words at their marks in place of pills.
  private static let mostElections = 10
  private static let mostElectionsWithArrows = 4
  private static let mostTakeoversWithArrows = 7
  /// Room for the words on a ribbon.
  static let ribbon = 6.6
  /// Above the bars, for the arrows of clients.
  private static let roomForClients = 16.0
  private static let mostEnlargedLanes = 9

  init(_ plain: Overview, in whole: DrawnRun) {
    let story = plain.story
    let isFlapping = story.hasFlappingLinks
    let mayEnlarge = plain.options.enlargements && plain.order.count <= Self.mostEnlargedLanes && !story.isChronicle
    // The gist of a long run is when nodes fell and who was elected, unless its headline is about one moment, or its elections are
    // too many to be told in words.
    let isOfTimers = story.showsGist && story.caption.focus != nil && Abdication(in: story) != nil
    let isEnlarged =
      mayEnlarge
      && (!story.showsGist || story.caption.focus != nil
        || !isFlapping && story.facts.elections.count > Self.mostElections)
    // Why links that fail unseat a leader is seen only in the messages of one election; and in a short run one would be a smear. What a leader does
    // behind a cut is seen on the scale of its timers.
    let isShort = plain.slant > 2
    let hasPassage = mayEnlarge && story.showsGist && (isFlapping && !isEnlarged || isShort || isOfTimers)
    let arranged = hasPassage ? EnlargedGist(Gist(of: story), in: plain) : nil
    let fewer = arranged == nil && !isEnlarged ? plain.withFewFollowers : nil
    let chained = isEnlarged && arranged == nil ? ZoomWindow.ofChains(in: plain) : nil
    let loosened = chained.flatMap(plain.enlargement).map { plain.loosening($0.arrows) }
    var overview = arranged?.overview ?? fewer?.0 ?? loosened ?? plain
    let election = arranged?.zooms
    let bystanders = arranged?.bystanders ?? fewer?.1
    (self.story, self.whole) = (story, whole)
    let crowd = Double(max(0, overview.order.count - (bystanders?.nodes.count ?? 0) - 5))
    let gap =
      story.showsGist
      ? max(story.isChronicle ? 50 : 44, (election == nil ? 60 : 50) - 4 * crowd) : max(36, 52 - 4 * crowd)
    let mayCover = story.isChronicle && plain.order.count <= Self.mostEnlargedLanes
    let covered = mayCover ? overview.turmoil(under: overview.frame(gap: gap, bystanders: bystanders)) : nil
    let turmoil = covered?.zoom
    if let covered { overview = overview.covering(covered.churn) }
    frame = overview.frame(gap: gap, bystanders: bystanders)
    // Where one election is enlarged, the requests of the others would only cut the bars to pieces.
    rare = (election == nil ? Self.rare(in: overview) : []).filter { [lanes = frame.order] in
      lanes.contains($0.source) && lanes.contains($0.target) && turmoil?.part.contains($0.start) != true
    }
    let hasRoom = mayEnlarge && !isEnlarged && election == nil && (1...3).contains(story.facts.faults.count)
    let detail = turmoil ?? (story.isChronicle || hasRoom ? overview.takeover : nil)
    bars = TrafficBars(overview.story, on: frame.order, overview.time, besides: rare + (detail?.arrows ?? []))
    let windows = isEnlarged && election == nil ? chained.map { [$0] } ?? ZoomWindow.busiestInLongRun(overview) : []
    let zooms =
      election ?? detail.map { [$0] }
      ?? (windows.count == 2 ? overview.enlargements(of: windows[0], beside: windows[1]) : nil)
      ?? Array(windows.compactMap(overview.enlargement).prefix(1))
    // Of elections that were won at once, an enlargement says enough.
    let votes = VoteMatrix(of: overview, enlarged: zooms.map(\.shown)).flatMap {
      (zooms.isEmpty || $0.isContested) && !(story.isChronicle && plain.options.enlargements) ? $0 : nil
    }
    self.overview = story.showsGist && votes == nil ? overview.telling(of: zooms.flatMap(\.arrows)) : overview
    (self.zooms, self.votes) = (zooms.map { $0.sparing(votes) }, votes)
  }

  /// Requests of kinds that make up less than 5 % of the traffic; none when they are too many to be told apart.
  private static func rare(in overview: Overview) -> [Arrow] {
    if overview.story.isChronicle { return overview.changesOfLeader }
    guard overview.story.countsByClass[Int(MessageClass.ask.rawValue)] > 0 else { return [] }
    let asks = overview.arrows.filter { $0.messageClass == .ask }
    if overview.story.showsGist { return requestsOfElections(among: asks, overview.story, overview.time) }
    var counts: [String: Int] = [:]
    for arrow in asks { counts[arrow.type, default: 0] += 1 }
    let rare = asks.filter { counts[$0.type, default: 0] <= overview.arrows.count / 20 }
    return rare.count <= mostRare ? rare : []
  }

  /// The requests that arrive of one candidate in each election after the prelude: the winner, or else the first. None of many elections.
  private static func requestsOfElections(among asks: [Arrow], _ story: DrawnRun, _ time: TimeMap) -> [Arrow] {
    let prelude = story.endOfPrelude ?? .zero
    let stands = story.facts.elections.filter { $0.start >= prelude }.compactMap { election in
      election.candidacies.first { if case .won(let winner, _) = election.outcome { $0.node == winner } else { true } }
    }
    // Where cuts stop only some of them, they are worth their room only if those are the story.
    let isWhole = story.facts.cuts.allSatisfy { Set($0.sides.joined()).count == story.nodes.count }
    let most = story.hasFlappingLinks ? mostTakeoversWithArrows : isWhole ? mostElectionsWithArrows : 0
    guard stands.count <= most else { return [] }
    // Two that follow closely would be one column of heads.
    let apart = stands.filter { one in
      !stands.contains { $0.start > one.start && time.position($0.start) - time.position(one.start) < 10 }
    }
    return asks.filter { ask in !ask.isLost && apart.contains { $0.node == ask.source && $0.start == ask.start } }
  }

  func scene(_ canvas: Canvas) -> Scene {
    let (scene, needsRow) = scene(canvas, hasRow: story.timeline.nodes.count <= 3)
    return needsRow ? self.scene(canvas, hasRow: true).scene : scene
  }

  /// - Parameter hasRow: whether there is room above the lanes for discs that find no place at their events.
  private func scene(_ canvas: Canvas, hasRow: Bool) -> (scene: Scene, needsRow: Bool) {
    var canvas = canvas
    let usual = rare.isEmpty ? "Messages are counted in bars. " : "Routine messages are bars; rare ones are arrows. "
    // One line is enough for the subtitle of a chronicle.
    let reading =
      bars.isEmpty
      ? "" : !story.isChronicle ? usual : overview.time.folds.isEmpty && !bars.areTicks ? "Bars count messages. " : ""
    let (top, rows) = overview.drawHead(reading: reading, on: &canvas)
    let y = rows + frame.roomOfBystanders.above
    let allAbove = Discs(overview.remarks, enlarged: zooms).above
    var style = overview.style(ribbon: Self.ribbon, labels: .none, hasBars: true, below: top)
    style.leftToEnlargement = zooms.first.flatMap {
      if $0.part.isChronicle { return ZoomWindow(from: $0.shown.from, to: $0.shown.to) }
      return $0.part.showsChains ? $0.window(under: frame, narrowerThan: 120) : nil
    }
    if style.hasClients { style.skyline = skyline }
    // Where all lanes have bars of about one height, they stand evenly.
    let tallest = bars.reaches.map(\.before).max() ?? 0
    let named = story.enclosures(among: frame.order).compactMap { $0.placeOfWords(among: frame.order) }
    func roomOfEnclosure(at node: NodeID, isBelow: Bool) -> Double {
      named.contains { $0 == (node, isBelow) } ? Enclosure.roomForWords + (isBelow ? 8 : 0) : 0
    }
    let reaches = zip(frame.order, bars.reaches).map { node, reach in
      (
        before: (!story.showsGist && 2 * reach.before > tallest ? tallest : reach.before)
          + (style.skyline[node] == nil ? 0 : Self.roomForClients) + roomOfEnclosure(at: node, isBelow: false),
        behind: reach.behind + wordRoom(node) + roomOfEnclosure(at: node, isBelow: true)
      )
    }
    let isBare = allAbove.isEmpty || !hasRow
    let first = max(isBare ? 36 : 66, (reaches.first?.before ?? 0) + (isBare ? 4 : 34))
    let axes = frame.axes(firstLane: y + first, bars: reaches)
    let bottom =
      (axes.positions.last ?? y) + max(frame.roomBelow(for: allAbove), (reaches.last?.behind ?? 0) + 6)
      + frame.roomOfBystanders.below
    drawShades(from: rows + 2, to: bottom, on: &canvas)
    if story.showsGist {
      // Where most elections are won, pills would cover the ribbons of the winners.
      let elections = story.facts.elections
      let hasWords = elections.count <= Self.mostElections || 4 * elections.count(where: \.isWon) > 3 * elections.count
      style.terms = story.isChronicle || hasWords ? .none : .ofCandidates
    }
    let area = Rect(minX: axes.time.start, minY: y, maxX: axes.time.end, maxY: bottom - 2)
    let panel = Panel(frame.story, axes: axes, style: style, arrows: rare, area: area, canvas: canvas)
    let told = story.isChronicle ? overview.withoutRemarks(saidBy: panel.outageLengths) : overview
    let discs = Discs(told.remarks, enlarged: zooms)
    var boxes = bars.draw(on: panel, &canvas)
    boxes += frame.drawBystanders(between: rows, and: bottom + 4, on: &canvas)
    frame.drawNames(axes, on: &canvas)
    var loose = 0
    panel.draw(on: &canvas, avoiding: boxes, with: discs.above, overview.page) { discs, canvas in
      loose = discs.count
      return hasRow ? frame.drawDiscs(discs, y: y + 12, overview.page, on: &canvas) : []
    }
    if style.terms == .none { drawOrigins(on: panel, &canvas) }
    panel.drawAxis(at: bottom, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      zooms, under: frame, discs.inside, from: bottom + 26, overview.page, on: &canvas)
    for panel in enlarged where panel.story.isChronicle { drawOrigins(on: panel, &canvas) }
    let panels = [panel] + enlarged
    let height = told.drawFoot(
      panels, votes: votes,
      own: (bars.legend(canvas.theme), leftOut), from: end, on: &canvas)
    let scene = SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels), panels: panels, of: whole)
    return (scene, !hasRow && loose > 0)
  }

  /// What the legend says of messages that are in no bar, and of the ends of the run that are not on the axis. A chronicle says it at once, where the page is wide enough.
  private var leftOut: [Page.LegendEntry] {
    let isSilent = story.to < whole.to && !story.isChronicle && !whole.arrows.contains { $0.end > story.to }
    let ends =
      isSilent
      ? story.startLeftOut(of: whole) + ["the silent end"] + story.routineCommands { !story.contains($0) }
      : story.endsLeftOut(of: whole)
    guard story.isChronicle, overview.options.width >= 600, !ends.isEmpty, let spared = bars.sparedByRule else {
      let before = whole.arrows.prefix { $0.start < story.from }.filter { $0.end < story.from }
      let after = whole.arrows[whole.arrows.partitioningIndex { $0.start > story.to }...]
      return bars.leftOut + Legend.entry(counting: before + after, of: story.facts, besides: ends, opening: "not drawn")
    }
    let others = "\((story.outside + spared).formattedWithSeparators) replies and other messages"
    return Legend.entry(counting: [], of: story.facts, besides: ends + [others], opening: "not drawn")
  }

  /// The bars of the lanes to which clients come.
  private var skyline: [NodeID: [(along: ClosedRange<Double>, height: Double)]] {
    let asked = Set(story.localEvents.filter { $0.event.kind == .request }.map(\.event.node))
    return Dictionary(
      uniqueKeysWithValues: frame.order.enumerated().filter { asked.contains($1) }.map { ($1, bars.skyline(of: $0)) })
  }

  /// A dot where requests set out, since their candidate's ribbon is too short to be seen; in a chronicle, where any line does.
  private func drawOrigins(on panel: Panel, _ canvas: inout Canvas) {
    var origins: Set<Point> = []
    for layout in panel.arrows where story.isChronicle || layout.arrow.messageClass == .ask {
      let place = panel.axes.point(layout.arrow.start, layout.arrow.source)
      guard origins.insert(place).inserted else { continue }
      let color = panel.pen(for: layout, canvas.theme).color
      canvas.fill(.circle(place, radius: 5.2), canvas.theme.paper, Tag(.halo), in: .mark)
      canvas.fill(.circle(place, radius: 4.2), color, Tag(.mark, style: "origin"), in: .mark)
    }
  }

  /// Room below the bars of a lane for "B leads t2", where leaders are few.
  private func wordRoom(_ node: NodeID) -> Double {
    let leads = story.seen.leaderships
    // In a gist a leader has no bars above it.
    guard story.dialect.capabilities.hasVotes, leads.count <= 6, !story.showsGist else { return 0 }
    return leads.contains { $0.node == node && $0.stretch.from > story.from } ? 14 : 0
  }

  /// A message that an enlargement draws is also counted in a bar; here it counts as drawn.
  private func account(_ panels: [Panel]) -> Scene.MessageAccount {
    var account = Scene.MessageAccount()
    account.total = story.total
    account.outside = story.outside
    account.drawn = Set(panels.flatMap(\.arrows).map(\.arrow.message)).count
    let rest = account.total - account.outside - account.drawn
    account.folded = min(bars.uncounted, rest)
    account.texture = rest - account.folded
    return account
  }

  // MARK: Enlargements

  /// Marks what is enlarged: at least three pixels.
  private func drawShades(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    for part in zooms.flatMap({ $0.parts(under: frame.time) }) {
      let (start, end) = (frame.time.position(part.from), frame.time.position(part.to))
      let area = Rect(
        center: Point((start + end) / 2, (top + bottom) / 2), width: max(end - start, 3), height: bottom - top)
      canvas.fill(.rect(area), canvas.theme.panel, Tag(.panel, style: "enlarged below"), in: .ground)
    }
  }
}
