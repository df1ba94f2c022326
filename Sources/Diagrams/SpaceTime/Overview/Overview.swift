import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// What a strip and a texture share: the order of lanes, the axis of time, the rows above the lanes, and all that stands below the plots.
struct Overview {
  @Boxed private(set) var story: DrawnRun
  let options: FigureOptions
  private(set) var order: [NodeID]
  private(set) var time: TimeMap
  /// The messages that no fold hides.
  let arrows: [Arrow]
  private(set) var callouts: [Callout]
  /// Nil where requests are few enough for arrows on the lanes.
  private let clients: ClientRow?
  let tries: ClientLane?
  private let signs: SignRows
  private var strip: LeaderStrip
  private let annotations: AnnotationRow

  init(_ story: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    (self.story, self.options) = (story, options)
    let arranged = LaneOrder.arranged(story.nodes, cuts: story.facts.cuts.map(\.sides))
    order = story.isChronicle && options.nodes.isEmpty ? LaneOrder.enclosing(story.facts.cuts, arranged) : arranged
    let isBurst = story.hasBurstOfRequests
    signs = SignRows(story, hasClients: !isBurst)
    let titles = signs.titles + (isBurst ? [ClientRow.title] : []) + (story.isRumor ? RoundRows.titles : [])
    let start = RightFrame.plotStart(story, canvas, titles: titles)
    let length = options.width - Metrics.rightEnd - start
    let marked = options.annotations.map(\.at)
    // The waits of an abdication are what its picture is about.
    let torn = story.framesAbdication ? nil : TimeMap(incidentsOf: story, marked: marked, start: start, length: length)
    let time =
      torn
      ?? RightFrame(story, order: order, from: story.from, to: story.to, start: start, width: options.width, gap: 0)
      .time
    self.time = time
    // How the run began, the lanes say themselves; and of routine commands one remark tells at most, where there are few others.
    let all = SpaceTimeFigure.callouts(story, options).filter { !$0.setsScene }
    let few = story.isAboutTakeover ? 3 : 4
    let sample = all.count { !$0.isRoutine } < few ? all.last { $0.isRoutine && !time.isTornOut($0.at) } : nil
    let told = all.filter { !$0.isRoutine || $0 == sample }
    callouts = story.showsGist ? Self.weightiest(of: told, in: story).inOrderOfCrosses(in: story) : told
    arrows = time.withoutFolded(story.arrows)
    clients = isBurst ? ClientRow(story, time) : nil
    tries = ClientLane(story, time)
    strip = LeaderStrip(story: story, time: time)
    annotations = AnnotationRow(options.annotations, story, time, canvas)
  }

  /// The same with its lanes in an order in which `arrows` are easily followed, unless the order was asked for.
  func untangled(for arrows: [Arrow]) -> Overview {
    var overview = self
    if options.nodes.isEmpty { overview.order = untangled(order, for: arrows) }
    return overview
  }

  /// The same in the order that its ``DecisiveArrows`` ask for, unless an order was asked for.
  func ordered(for decisive: DecisiveArrows) -> Overview { ordered(as: decisive.lanes(order)) }

  /// The same on these lanes, unless an order was asked for.
  func ordered(as lanes: [NodeID]) -> Overview {
    var overview = self
    if options.nodes.isEmpty { overview.order = lanes }
    return overview
  }

  /// The same untangled, where that shortens `arrows` enough.
  func shortening(_ arrows: [Arrow]) -> Overview {
    guard story.mayRearrange else { return self }
    let between = arrows.filter { order.way(of: $0) != 0 }
    let other = untangled(for: Array(between.prefix(SpaceTimeFigure.mostStoryArrows)))
    return other.order.shortens(between, against: order) ? other : self
  }

  /// The same untangled for key messages, where that saves three of their knots and of the lanes that they pass.
  func loosening(_ arrows: [Arrow]) -> Overview {
    func trouble(_ lanes: [NodeID]) -> Int {
      arrows.reduce(Knots(on: lanes, of: story).count(of: arrows)) { $0 + abs(lanes.way(of: $1)) - 1 }
    }
    let other = story.mayRearrange ? untangled(for: arrows) : self
    return trouble(other.order) + 3 <= trouble(order) ? other : self
  }

  /// The same on the two sides of its cuts of some links, with a wall between them, and on the lanes of others only where these lead or
  /// have a sign; nil where it has no such cuts.
  var severed: Overview? {
    guard options.nodes.isEmpty, let severance = Severance(of: story) else { return nil }
    var overview = self
    overview.story.severance = severance
    let leaders = story.facts.leaderships.map(\.node)
    // A remark on a split vote is of more than those who happen to be at the cut.
    let rivals = nodes(namedIn: callouts.filter(\.tellsTally))
    overview.order = severance.arranged(story.lanes(among: order, with: Set(rivals)), leaders: leaders)
    return overview
  }

  /// The same on the lanes of a passage alone, in the best order for it; upside down where `others` have its first and last one so.
  func onLanes(of passage: Passage, like others: [NodeID] = []) -> Overview {
    var overview = self
    overview.order = untangled(order.filter { !passage.absent.contains($0) }, for: passage.essentials(in: story))
    let places = overview.order.compactMap(others.firstIndex)
    if let first = places.first, let last = places.last, first > last { overview.order.reverse() }
    return overview
  }

  /// The same on the lanes of a passage, in the best order in which those that are among `others` stand as they do there.
  func onLanes(of passage: Passage, keeping others: [NodeID]) -> Overview {
    var overview = onLanes(of: passage, like: others)
    overview.order = LaneOrder.evenlyUntangled(
      overview.order, for: passage.essentials(in: story), in: story, keeping: others)
    return overview
  }

  /// The lanes of those who lead, have a sign or a remark, or are among `others`.
  func busyLanes(and others: [NodeID] = []) -> [NodeID] {
    story.lanes(among: order, with: Set(others + callouts.compactMap(\.node)))
  }

  /// The same on the lanes that a client which retries has to do with. The node that serves it comes last, so that its
  /// arrows do not pass that ribbon.
  var withLanesOfClient: (Overview, Bystanders)? {
    guard let tries, options.nodes.isEmpty else { return nil }
    func rank(_ node: NodeID) -> (Int, NodeID) {
      (node == tries.nodes.first ? 0 : node == tries.nodes.last ? 2 : 1, node)
    }
    return narrowed(
      to: busyLanes(and: tries.nodes + nodes(namedIn: callouts.filter(\.tellsTally))).sorted { rank($0) < rank($1) })
  }

  /// Above an enlargement: the same on the lanes of those who lead, stand, fall, have a remark or are `needed`, and of one follower, which
  /// stands for all, unless a rival that loses does; nil where that does not save two of the `count` lanes that would else be drawn.
  ///
  /// - Parameter enlarged: the lanes below; the follower is one of them, if possible.
  func withOneFollower(of enlarged: [NodeID], beside needed: Set<NodeID>, ofLanes count: Int) -> (Overview, Bystanders)?
  {
    guard options.nodes.isEmpty, !story.isChronicle, story.facts.hasRoles, story.hasRoutineReplies else { return nil }
    // Where primaries take turns, everybody takes part in every change.
    let elections = story.dialect.capabilities.hasVotes ? story.facts.elections : []
    let standing = elections.filter { story.contains($0.start) }.flatMap(\.candidates)
    // One row cannot be on both sides of a cut: if need be, the smaller sides keep all their lanes.
    let apart = story.facts.cuts.flatMap { $0.sides.sorted { $0.count > $1.count }.dropFirst().joined() }
    let ways = [[], apart].lazy.flatMap {
      self.waysWithOneFollower(of: enlarged, beside: needed + standing + $0, standing)
    }
    return ways.filter { $0.count + 2 <= count }.compactMap(narrowedKeepingOrder).first
  }

  /// The lanes that are busy or `needed`, if one of the `standing` does for a follower, and those with a follower.
  private func waysWithOneFollower(of enlarged: [NodeID], beside needed: [NodeID], _ standing: [NodeID]) -> [[NodeID]] {
    let busy = busyLanes(and: needed)
    // One that stands below the others leaves the row of those who are like it on its side of any cut.
    let below = order.drop { $0 != busy.last }.dropFirst()
    let all = below + order.reversed().filter { !busy.contains($0) }
    let followers = all.filter(enlarged.contains) + all
    // One that misses a message by chance is no sample of them.
    let missing = Set(arrows.filter(\.isLostByChance).map(\.target))
    let follower = followers.first { !missing.contains($0) } ?? followers.first
    let lanes = order.filter { busy.contains($0) || $0 == follower }
    // A rival that loses is a follower for most of the time.
    let hasRival = standing.contains { node in
      !missing.contains(node) && !story.facts.leaderships.contains { $0.node == node }
        && !story.facts.outages.contains { $0.node == node }
        && story.facts.cuts.allSatisfy { $0.sides.contains { $0.contains(node) && $0.count * 2 > story.nodes.count } }
    }
    return (hasRival && busy.count > 2 ? [busy] : []) + [lanes]
  }

  /// The same on these lanes, with all other nodes in a row below; nil where they cannot stand there.
  func narrowed(to lanes: [NodeID]) -> (Overview, Bystanders)? {
    guard let row = Bystanders(Set(order).subtracting(lanes), below: lanes, of: story) else { return nil }
    var overview = self
    overview.order = lanes + row.nodes
    return (overview, row)
  }

  /// With the row above the lanes where it cannot stand below them: an enlargement has their order already.
  func narrowedKeepingOrder(to lanes: [NodeID]) -> (Overview, Bystanders)? {
    if let below = narrowed(to: lanes) { return below }
    guard tries == nil, let row = Bystanders(Set(order).subtracting(lanes), above: lanes, of: story) else { return nil }
    var overview = self
    overview.order = row.nodes + lanes
    return (overview, row)
  }

  /// The same with a row for the nodes that have no lane and are on no side of a cut; nil where there are none.
  var aboveAllOthers: (Overview, Bystanders)? {
    var all = self
    all.order = story.nodes.filter { node in !story.facts.cuts.contains { $0.sides.joined().contains(node) } }
    return all.narrowed(to: order)
  }

  /// The same for these key messages alone, which get the room of the pauses between them.
  func showing(chains: [Arrow]) -> Overview {
    // Commits that have no sign need no room.
    var overview = withFirstCommits.ofKeyMessages
    let trimmed = story.keepsEnds ? nil : overview.trimmed(to: chains)
    if time.folds.isEmpty {
      overview = trimmed ?? overview
      return overview.torn(between: chains) ?? overview
    }
    // Its tears were made for all messages; those for the key messages alone may be fewer.
    let again = arrows.count == story.arrows.count ? trimmed?.torn(between: chains) : nil
    return again.flatMap { $0.time.scale > time.scale ? $0 : nil } ?? overview
  }

  /// The same from the first to the last of these messages, of its signs and of its remarks; untorn. Nil where that gains less than an eighth.
  private func trimmed(to lines: [Arrow]) -> Overview? {
    let instants = lines.map(\.end) + story.told.map(\.at) + story.drawnInstants.filter { $0 < story.to }
    let last = instants.max() ?? story.to
    let first =
      (instants.filter { $0 > story.from } + story.arrows.prefix(1).map(\.start) + callouts.map(\.at)).min()
      ?? story.from
    let air = Elapsed(microseconds: (last - first).microseconds / 10)
    // What is so from the beginning on is drawn from there.
    let beginsSilent = !story.localEvents.contains {
      $0.event.time == story.from && ![.state, .timer].contains($0.event.kind)
    }
    let start = beginsSilent && (first - air - story.from) > air ? first - air : story.from
    let end = story.facts.cuts.contains(where: \.stretch.isOpen) ? story.to : min(last + air, story.to)
    guard start < end, (end - start) * 8 < (story.to - story.from) * 7 else { return nil }
    let part = story.part(from: start, to: end)
    let frame = RightFrame(
      part, order: order, from: part.from, to: end, start: time.start, width: options.width, gap: 0)
    return limited(to: part, on: frame.time)
  }

  /// The same without the longest pauses between these messages; nil where that gains less than an eighth, would hide a remark,
  /// or leaves too little to fill the page.
  func torn(between lines: [Arrow]) -> Overview? {
    let torn = RightFrame(
      story, order: order, from: story.from, to: story.to, folding: (lines, [], []), start: time.start,
      width: options.width, gap: 0
    ).time
    // What has been left of a silent end is not worth a tear, and another sliver beyond that.
    if let last = torn.folds.last, last.to == story.to, story.to < story.facts.end, !story.keepsEnds,
      case let end = last.from + Elapsed(microseconds: story.typicalLatency.microseconds / 2), end < story.to,
      let shorter = limited(to: story.part(from: story.from, to: end), on: time)?.torn(between: lines)
    {
      return shorter
    }
    guard time.folds.isEmpty, lines.count > 2, torn.end > time.end - 1, torn.scale > 1.125 * time.scale,
      !callouts.contains(where: { torn.isFolded($0.at) })
    else {
      return nil
    }
    return limited(to: story, on: torn)
  }

  /// The same as no chronicle, for the enlargement of single messages.
  var inDetail: Overview {
    var overview = self
    (overview.story.isChronicle, overview.story.enlargesChronicle) = (false, true)
    return overview
  }

  /// The same with one commit of each entry, and those at which a client is answered.
  var withFirstCommits: Overview {
    var overview = self
    overview.story = story.withFirstCommits(and: story.answeringSteps)
    return overview
  }

  /// The same for messages that are chosen by their causes.
  var ofKeyMessages: Overview {
    var overview = self
    overview.story.showsChains = true
    return overview
  }

  /// The same with boxes in place of what happens in `churn`.
  func covering(_ churn: Churn) -> Overview {
    var overview = self
    overview.story.churn = churn
    overview.strip = LeaderStrip(story: overview.story, time: time)
    return overview
  }

  /// The run without the messages in its folds, which may be millions.
  var unfolded: DrawnRun { story.with(only: arrows) }

  /// The pixels by which a usual message advances.
  var slant: Double { Double(story.typicalLatency.microseconds) * time.scale }

  /// The callouts as they are numbered.
  var remarks: [Callout] { story.numbered(callouts) }

  func with(_ callouts: [Callout]) -> Overview {
    var overview = self
    overview.callouts = callouts
    return overview
  }

  /// The same with its lanes in the best order for a passage, and the nodes that are absent from it in a row below the others. Nil where they cannot stand there.
  func untangled(for passage: Passage) -> (Overview, Bystanders)? {
    let lanes = onLanes(of: passage).order
    return (story.cutOfLoneLeader == nil ? nil : narrowedKeepingOrder(to: lanes)) ?? narrowedEitherWay(to: lanes)
  }

  /// Upside down where the others cannot stand below the lanes as they are.
  func narrowedEitherWay(to lanes: [NodeID]) -> (Overview, Bystanders)? {
    narrowed(to: lanes) ?? narrowed(to: lanes.reversed())
  }

  /// The same on about five lanes, with the others, who only follow like one of those, in a row below; nil where there are none such.
  var withFewFollowers: (Overview, Bystanders)? {
    guard story.showsGist, options.nodes.isEmpty else { return nil }
    // Where it is not plain which side of a cut has the majority, a reader counts their lanes.
    if story.isChronicle, story.facts.cuts.contains(where: { cut in cut.sides.allSatisfy { $0.count > 2 } }) {
      return nil
    }
    let failed = story.facts.elections.filter { [.split, .failed].contains($0.outcome) }.compactMap(\.candidates.first)
    let named = nodes(namedIn: callouts)
    let needed = story.lanes(among: order, with: Set(callouts.compactMap(\.node) + failed + named))
    let ways = [order, order.reversed()].compactMap { order -> (Overview, Bystanders)? in
      let alike = order.filter { node in
        !needed.contains(node)
          && story.facts.cuts.allSatisfy {
            $0.sides.contains { $0.contains(node) && $0.contains(order[order.count - 1]) }
          }
      }
      let absent = alike.dropFirst().suffix(order.count > 5 ? max(order.count - 5, 2) : 0)
      var overview = self
      let lanes = order.filter { !absent.contains($0) }
      overview.order = lanes + absent
      return absent.count < 2 ? nil : Bystanders(Set(absent), below: lanes, of: story).map { (overview, $0) }
    }
    return ways.max { $0.1.nodes.count < $1.1.nodes.count }
  }

  /// Upside down an order is as good: the first leader stands above the second, as they are told; but one that outlasts the only cut above
  /// its wall, so that what it loses there does not run among the arrows of its clients.
  private func untangled(_ lanes: [NodeID], for arrows: [Arrow]) -> [NodeID] {
    let order = LaneOrder.evenlyUntangled(lanes, for: arrows, in: story)
    let leads = story.facts.leaderships.drop { lead in
      story.cutOfLoneLeader.map { lead.stretch.to <= $0.stretch.from } == true
    }
    let places = leads.compactMap { order.firstIndex(of: $0.node) }
    guard let first = places.first else { return order }
    let beyond = order.firstIndex { story.cutOfLoneLeader?.separates(order[first], from: $0) == true }
    guard let second = beyond ?? places.first(where: { $0 != first }) else { return order }
    return first < second ? order : order.reversed()
  }

  /// The same for a part of the run on its own axis of time; nil where it has rows that tell of more than that part.
  func limited(to part: DrawnRun, on time: TimeMap) -> Overview? {
    guard clients == nil, tries == nil, signs.titles.isEmpty, options.annotations.isEmpty else { return nil }
    var overview = self
    (overview.story, overview.time, overview.strip) = (part, time, LeaderStrip(story: part, time: time))
    overview.callouts.removeAll { !part.contains($0.at) }
    return overview
  }

  var page: Page { Page(options) }

  func frame(gap: Double, bystanders: Bystanders? = nil) -> RightFrame {
    let lanes = order.filter { bystanders?.nodes.contains($0) != true }
    var frame = RightFrame(story.narrowed(to: lanes), order: lanes, time: time, gap: gap)
    (frame.bystanders, frame.client) = (bystanders, tries)
    return frame
  }

  /// Draws the header and the rows above the lanes; returns the y of the first row, and that below the last.
  ///
  /// - Parameter reading: how the plot is read, for the subtitle.
  func drawHead(reading: String = "", on canvas: inout Canvas) -> (top: Double, bottom: Double) {
    let hidesRequests = story.facts.requests.contains { time.isTornOut($0.at) }
    let hidesBlocks = story.facts.blockTree?.blocks.contains { time.isTornOut($0.found) } ?? false
    let tears = hidesRequests || hidesBlocks ? ", and is torn between incidents" : ", and is torn where nothing changes"
    let way = reading + "Time runs right\(time.folds.isEmpty ? "" : tears)."
    let subtitle = SpaceTimeFigure.subtitle(story, options, direction: way)
    // The lengths of short standstills stand above the strip, and would seem to belong to the subtitle.
    let air =
      (story.isChronicle || story.showsDecisive || story.showsIncidents)
        && !(subtitle.isEmpty && options.headline == "") ? 8.0 : 0
    let top = page.drawHeader(SpaceTimeFigure.headline(story, options), subtitle, on: &canvas) + air
    // Who reaches whom has to be known before the lanes are read.
    let start = LinkMap(of: story).map { $0.draw(from: top - 6, page, on: &canvas) + 18 } ?? top
    return (start, drawRows(from: start, on: &canvas))
  }

  /// Draws the rows above the lanes, and returns the y below the last.
  func drawRows(from top: Double, on canvas: inout Canvas) -> Double {
    strip.draw(from: top + annotations.height, on: &canvas)
    if annotations.height == 0, !story.hasFlappingLinks { strip.drawLengths(above: top, on: &canvas) }
    var y = MemberRow(story, time).draw(from: top + annotations.height + strip.height, on: &canvas)
    y = RoundRows(story, time)?.draw(from: y, on: &canvas) ?? y
    y = CutRow(story: story, order: order, time: time).draw(
      from: y, isUnderStrip: strip.rows > 0, on: &canvas)
    if let phases = Phases(of: story) {
      phases.draw(from: y, time, .right, on: &canvas)
      y += Phases.breadth + LeaderStrip.air
    }
    if time.folds.isEmpty, let row = OutcomeRow(of: story) { y = row.draw(from: y, time, on: &canvas) }
    y = story.lease(inOverviewOn: time)?.draw(on: time, from: y - 3, on: &canvas) ?? y
    y = clients?.draw(from: y, on: &canvas) ?? y
    return signs.draw(from: y, time, on: &canvas)
  }

  /// How the lanes are drawn below rows that begin at `top`.
  func style(ribbon: Double, labels: Panel.Style.Labels, hasBars: Bool, below top: Double) -> Panel.Style {
    Panel.Style(
      paper: options.theme.paper, ribbon: ribbon, isOverview: true, labels: labels,
      labelsWithTerm: !hasBars && !story.showsOutcomes,
      hasBars: hasBars, hasClients: clients == nil && tries == nil, tearsFrom: top + annotations.height - 4)
  }

  func drawAnnotations(from top: Double, to axis: Double, on canvas: inout Canvas) {
    annotations.draw(from: top, to: axis, on: &canvas)
  }

  /// Draws votes, remarks and legend from `y` on, and returns the height of the page.
  ///
  /// - Parameter own: the entries of the legend that stand before those of the panels, and after them.
  func drawFoot(
    _ panels: [Panel], votes: VoteMatrix?, own: (before: [Page.LegendEntry], after: [Page.LegendEntry]), from y: Double,
    on canvas: inout Canvas
  ) -> Double {
    var y = votes?.draw(from: y + 10, page, on: &canvas) ?? y
    y = LogExcerpt(of: story, width: options.width)?.draw(from: y + 4, page, on: &canvas) ?? y
    y = page.drawRemarks(remarks, of: story, from: y + 14, on: &canvas)
    var legend = own.before + Legend.entries(panels, on: canvas) + (clients?.legend ?? [])
    legend += signs.legend(time, canvas.theme)
    legend += [strip.staleEntry(canvas.theme), strip.unprovenEntry(canvas.theme), strip.tickEntry(canvas.theme)]
      .compactMap(\.self)
    if panels.contains(where: \.hasSilentNode) { legend.append(.note("not every late answer is drawn")) }
    return page.drawLegend(legend + own.after + Legend.entry(ofIdleNodesIn: story), from: y + 10, on: &canvas)
  }
}
