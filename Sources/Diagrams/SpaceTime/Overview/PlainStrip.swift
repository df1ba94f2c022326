import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// What the strip of a run without a ``Gist`` shows where. Every message is a line, unless lines would hide each other: then a plot with
/// words has the ``CausalChains``, and an overview above it ticks.
struct PlainStrip {
  /// With its lanes in their order.
  private(set) var overview: Overview
  /// Who shares a row beside the lanes.
  private(set) var bystanders: Bystanders?
  /// None or one.
  private(set) var zooms: [ZoomPanel]
  let votes: VoteMatrix?
  /// The messages that the overview draws as lines.
  private(set) var lines: [Arrow]
  /// Those that it draws pale behind key messages.
  private(set) var backdrop: [Arrow] = []
  private(set) var ticks: RoundTicks
  /// What it does not draw, for the legend.
  private(set) var leftOut: [Page.LegendEntry] = []

  /// More messages than these hide each other.
  private static let many = 60
  /// By how many pixels lines have to advance to stand apart in a fan, to have room for words, and for both among all messages.
  private static let slants = (ofFans: 18.0, ofWords: 30.0, ofAll: 45.0)

  /// - Parameter whole: with the silence at its end.
  init(_ plain: Overview, in whole: DrawnRun) {
    let allToAll = plain.unfolded.surplusOfAllToAll
    // Where a rule is broken among few nodes every line is drawn, and no second plot gives them room.
    let wanted = plain.story.sparesCrowds ? Self.slants.ofWords : Self.slants.ofAll
    let mayTear =
      plain.options.enlargements && (CausalChains.apply(to: plain.story) || plain.story.mayRearrange)
      && plain.slant < wanted
      && plain.arrows.count <= SpaceTimeFigure.mostStoryArrows
    // A few exchanges far apart are better all seen than one of them enlarged.
    let shorter = mayTear ? plain.torn(between: plain.arrows) : nil
    var torn = shorter.flatMap { $0.slant >= Self.slants.ofWords ? $0 : nil }
    let long = plain.options.enlargements && torn == nil ? plain.enlargementOfLongChain : nil
    let busiest = plain.options.enlargements && torn == nil && long == nil ? ZoomWindow.busiest(in: plain) : nil
    if long == nil, busiest == nil { torn = shorter }
    var overview = (torn ?? plain).shortening(
      plain.arrows.filter { busiest?.contains($0.start) != false && !allToAll.contains($0.message) })
    let change = busiest.flatMap(plain.viewChange)
    if let change { overview = overview.untangled(for: change.arrows) }
    func enlargement(under overview: Overview) -> ZoomPanel? {
      change.flatMap(overview.withFirstCommits.ofKeyMessages.centredEnlargement)
        ?? (long == nil ? busiest.flatMap(overview.enlargement) : overview.enlargementOfLongChain)
    }
    var zoomed = enlargement(under: overview)
    // The order of all nodes may be their rank, and is not given up for the lines between a few, unless a cut has changed it anyway.
    if let first = zoomed, first.part.showsChains,
      !plain.story.facts.hasRoles || first.frame.order.count + 3 > overview.order.count
        || first.arrows.contains(where: { $0.fate == .lost(.partition) })
    {
      overview = overview.loosening(first.arrows)
      zoomed = enlargement(under: overview)
    }
    if case let moved = overview.withLeaderAtWall, moved.order != overview.order {
      (overview, zoomed) = (moved, enlargement(under: moved))
    }
    if overview.story.cutOfLoneLeader != nil { overview = overview.withoutCommitsBeforeReturn }
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap(\.self))
    zooms = [zoomed?.sparing(votes)].compactMap(\.self)
    (self.overview, lines, ticks) = (overview, plain.arrows, RoundTicks(overview))
    let spared = zoomed == nil ? takeChains() : nil
    var crowds = spared == nil ? spareCrowds(allToAll) : []
    if spared == nil, overview.story.mayRearrange, zoomed == nil || !overview.story.facts.hasRoles { spareBrooms() }
    let idle = busiest.map { foldBystanders(beside: $0) } ?? []
    crowds += spared == nil ? foldFollowers() + foldPeers(beside: busiest) + foldJudges() : []
    // Key messages may end before others do.
    let last = self.overview.time.windows.last?.to ?? whole.to
    let isCut = plain.story.to < whole.to || (spared != nil || torn != nil) && last < whole.to
    let end =
      !isCut ? [] : whole.arrows.contains { $0.end > last } ? ["the last \(whole.to - last)"] : ["the silent end"]
    let first = self.overview.story.from
    let prelude = whole.arrows.filter { $0.end < first }
    let epilogue = whole.arrows.filter { $0.start > plain.story.to }
    let start = self.overview.story.startLeftOut(of: whole).map { prelude.isEmpty ? "the silent start" : $0 }
    let ends = start + end == ["the silent start", "the silent end"] ? ["the silent ends"] : start + end
    leftOut += Legend.entry(
      counting: prelude + epilogue + (spared ?? idle) + crowds, of: overview.story.facts,
      besides: ends + self.overview.story.healLeftOut
        + self.overview.story.routineCommands { $0 < first || $0 > plain.story.to },
      opening: StripForm.opening(of: overview, isEnlarged: !crowds.isEmpty))
  }

  /// Above the ``Overview/viewChange`` or the ``Overview/recovery``, those who lead or have a remark and one more, with what the primaries send them. Nil where there is none, or that is much.
  init?(viewChangeOrRecoveryOf plain: Overview, in whole: DrawnRun) {
    guard let zoom = plain.viewChange ?? plain.recovery else { return nil }
    let plain = plain.withFirstCommits
    let facts = plain.story.facts
    let needed = Set(
      facts.leaderships.map(\.node) + plain.callouts.compactMap(\.node) + facts.notes.compactMap(\.node)
        + facts.requests.flatMap(\.attempts).map(\.node))
    let busy = plain.order.filter(needed.contains)
    let lanes = busy + (busy.count < 3 ? zoom.frame.order.filter { !busy.contains($0) }.prefix(1) : [])
    let fallen = lanes.filter { !zoom.frame.order.contains($0) }
    guard let (few, row) = plain.narrowed(to: fallen + zoom.frame.order.filter(lanes.contains)) else { return nil }
    (overview, bystanders, zooms, votes, ticks) = (few, row, [zoom], nil, RoundTicks())
    let heard = few.arrows.filter {
      $0.messageClass == .append && $0.fate == .received && lanes.contains($0.source) && lanes.contains($0.target)
    }
    guard heard.count <= CausalChains.crowd else { return nil }
    lines = heard
    leftOut = Legend.entry(
      counting: whole.arrows.filter { !heard.contains($0) }, of: whole.facts, besides: few.story.endsLeftOut(of: whole),
      opening: StripForm.opening(of: few, isEnlarged: true))
  }

  /// Of a real cluster: the overview has the ``DecisiveArrows``, and an enlargement is there only where it can show more.
  init(decisiveOf plain: Overview) {
    let decisive = DecisiveArrows(in: plain.story)
    let overview = plain.ordered(for: decisive)
    self.overview = overview
    let chosen = decisive.chosen(among: overview.arrows, on: overview.order, overview.time)
    zooms = [overview.options.enlargements ? overview.enlargementOfTakeover : nil].compactMap(\.self)
    votes = VoteMatrix(of: overview, enlarged: zooms.map(\.shown))
    let rest = overview.arrows.filter { !chosen.contains($0) }
    (lines, ticks) = (chosen, RoundTicks(among: rest, in: overview, terms: .all))
    let ticked = Set(ticks.arrows)
    leftOut = Legend.entry(
      counting: rest.filter { !ticked.contains($0) }, of: overview.story.facts, besides: [],
      opening: StripForm.opening(of: overview, isEnlarged: !zooms.isEmpty))
  }

  /// Keeps the key messages alone, where all would be a tangle that is slanted enough to be read; returns the others, if it does.
  private mutating func takeChains() -> [Arrow]? {
    let (story, all) = (overview.story, lines)
    guard CausalChains.apply(to: story), overview.options.enlargements, overview.slant >= ArrowLayouter.steep else {
      return nil
    }
    let chains = CausalChains(in: overview.unfolded)
    guard let first = chains.untangling(all, on: overview.order) else { return nil }
    // On other lanes, other lines are near.
    overview = overview.loosening(first)
    let chosen = chains.untangling(all, on: overview.order) ?? first
    overview = overview.showing(chains: chosen)
    (lines, ticks) = (chosen, RoundTicks())
    backdrop = chains.backdrop(behind: chosen, on: overview.order, overview.time)
    let drawn = Set((chosen + backdrop).map(\.message))
    return all.filter { !drawn.contains($0.message) }
  }

  /// Gives one row to two nodes or more that have no lane in the enlargement, and nothing but ticks above it; returns those ticks.
  private mutating func foldBystanders(beside window: ZoomWindow) -> [Arrow] {
    guard let zoom = zooms.first, overview.story.mayRearrange else { return [] }
    let (story, ends) = (overview.story, lines.flatMap { [$0.source, $0.target] })
    let eventful = overview.order.filter { !story.hasBareLane($0) } + story.facts.violations.map(\.node)
    let lanes = overview.busyLanes(and: zoom.frame.order + ends + eventful)
    guard lanes.count + 1 < overview.order.count, let (fewer, row) = overview.narrowedEitherWay(to: lanes) else {
      return []
    }
    if fewer.order.first != lanes.first {
      guard let upsideDown = fewer.enlargement(of: window) else { return [] }
      zooms = [upsideDown.sparing(votes)]
    }
    return take(row, in: fewer)
  }

  /// Above the enlargement of one of a few incidents, gives one row to the nodes that only follow like one that keeps its lane; returns their messages.
  private mutating func foldFollowers() -> [Arrow] {
    guard let zoom = zooms.first, overview.story.showsIncidents, bystanders == nil else { return [] }
    // What a wall stops of one of them, it stops of the others too.
    let ends = Set(lines.filter { $0.fate != .lost(.partition) }.flatMap { [$0.source, $0.target] })
    let folded = overview.withFirstCommits.withOneFollower(
      of: zoom.frame.order, beside: ends, ofLanes: overview.order.count)
    guard let (fewer, row) = folded else { return [] }
    let stopped = lines.filter { row.nodes.contains($0.source) || row.nodes.contains($0.target) }
    // A round that dies at a wall keeps a line, to the nearest lane that is left.
    let substitutes = stopped.filter { !row.nodes.contains($0.source) }.compactMap { line in
      fewer.arrows.filter { $0.departure == line.departure && $0.fate == line.fate && !row.nodes.contains($0.target) }
        .min { abs(fewer.order.way(of: $0)) < abs(fewer.order.way(of: $1)) }
    }
    let added = Set(substitutes).subtracting(lines)
    lines = (lines.filter { !stopped.contains($0) } + added).inOrderOfSending
    // Those that are added have been counted as left out, and go on being so in place of as many others.
    return stopped.dropLast(added.count) + take(row, in: fewer)
  }

  /// Beside a cut where nobody leads, gives one row to three nodes or more that have no line, and nothing on their lanes that an enlargement does not
  /// show; returns their ticks. Two of the larger side keep their lanes.
  private mutating func foldPeers(beside window: ZoomWindow?) -> [Arrow] {
    let (story, order) = (overview.story, overview.order)
    guard story.mayRearrange, !story.facts.hasRoles, story.facts.cuts.count == 1, bystanders == nil, story.coins == nil,
      story.stamps == nil, !story.keepsEnds
    else { return [] }
    let unseen = story.localEvents.map(\.event).filter { event in
      event.kind != .timer && (event.kind != .state || event.time > story.from)
        && !zooms.contains { $0.part.contains(event.time) && $0.frame.order.contains(event.node) }
    }
    let told = overview.callouts.filter { callout in !zooms.contains { $0.part.contains(callout.at) } }
    let sides = story.facts.cuts[0].sides.sorted { $0.count > $1.count }
    let larger = order.filter(sides[0].contains)
    let samples = order.first == larger.first ? larger.suffix(2) : larger.prefix(2)
    let needed = Set(
      unseen.map(\.node) + told.compactMap(\.node) + lines.flatMap { [$0.source, $0.target] } + samples
        + sides.dropFirst().joined())
    let lanes = order.filter(needed.contains)
    guard lanes.count + 3 <= order.count, let (fewer, row) = overview.narrowedKeepingOrder(to: lanes) else { return [] }
    if let window, let zoom = enlargement(of: window, spreading: row) { zooms = [zoom] }
    return take(row, in: fewer)
  }

  /// Where ribbons follow one suspect, gives one row to two nodes or more that are cut from it and suspect it too, but have no remark and no lane in the enlargement;
  /// returns their messages.
  private mutating func foldJudges() -> [Arrow] {
    let story = overview.story
    guard let zoom = zooms.first, let suspect = story.suspectOfRibbons, story.mayRearrange, bystanders == nil else {
      return []
    }
    let needed = zoom.frame.order + overview.callouts.compactMap(\.node) + lines.filter { !$0.isLost }.map(\.source)
    let lanes = overview.order.filter { node in
      needed.contains(node) || !story.stages.contains { $0.node == node }
        || !story.facts.cuts.contains { $0.separates(node, from: suspect) }
    }
    guard lanes.count + 2 <= overview.order.count, let (fewer, row) = overview.narrowedKeepingOrder(to: lanes) else {
      return []
    }
    let gone = lines.filter { !lanes.joins($0) }
    lines.removeAll(where: gone.contains)
    return gone + take(row, in: fewer)
  }

  /// Where the cut is over by then, the node that it has kept at the edge gets half of all others on its far side, out of `row`; nil where that hardly shortens its lines.
  private func enlargement(of window: ZoomWindow, spreading row: Bystanders) -> ZoomPanel? {
    let (story, order) = (overview.story, overview.order)
    guard let zoom = zooms.first, let cut = story.facts.cuts.first, cut.stretch.to < zoom.part.from,
      zoom.frame.order == order
    else { return nil }
    let moved = Array(order.filter(row.nodes.contains).prefix((order.count - 1) / 2))
    let rest = order.filter { !moved.contains($0) }
    let spread = overview.ordered(as: row.isAbove ? rest + moved : moved + rest)
    return spread.order.shortens(zoom.arrows, against: order) ? spread.enlargement(of: window) : nil
  }

  /// Returns the ticks that have no lanes any more.
  private mutating func take(_ row: Bystanders, in fewer: Overview) -> [Arrow] {
    let idle = ticks.arrows.filter { row.nodes.contains($0.target) }
    (overview, bystanders, ticks) = (fewer, row, ticks.removing(idle))
    return idle
  }

  /// Takes from the lines what is routine, stands in the table, is one of many from all to all, or is better a tick.
  ///
  /// - Returns: those that the legend has yet to count. Below incidents and many nodes it has one line for all that is left out.
  private mutating func spareCrowds(_ allToAll: Set<Int>) -> [Arrow] {
    let isEnlarged = !zooms.isEmpty
    let tabled = isEnlarged ? votes?.messages ?? [] : []
    // Of a loss by chance, a copy or a lie the table says nothing.
    let singular = lines.filter { $0.isLostByChance || $0.isDuplicate || $0.lie != nil }
    let hiddenVotes = tabled.subtracting(singular.map(\.message))
    let replies = lines.count > Self.many ? Self.routine(in: overview) : []
    let routine = replies + scraps.filter { !replies.contains($0) }
    let victories = isEnlarged ? Self.votesOfVictories(in: overview).filter { !tabled.contains($0.message) } : []
    let hidden = hiddenVotes.union((routine + victories + ticks.arrows).map(\.message))
    lines.removeAll { hidden.contains($0.message) }
    let ticked = betterTicked
    var heaped = heaped(among: ticked)
    ticks = ticks.adding(ticked).removing(heaped)
    let surplus = allToAll.intersection(lines.map(\.message)).subtracting(ticked.map(\.message))
    let echoes = lines.filter { surplus.contains($0.message) }
    lines.removeAll { [ticked = Set(ticked)] in surplus.contains($0.message) || ticked.contains($0) }
    // Where others are ticks, one that has no arrival would be the only line, and seem to matter most.
    let unfinished =
      ticked.count > lines.count
      ? lines.filter { [story = overview.story] in
        ($0.fate == .onItsWay
          || (story.keepsEnds || $0.isRoutine || $0.messageClass == .other) && $0.landing > story.to) && $0.lie == nil
      } : []
    lines.removeAll(where: unfinished.contains)
    let facts = overview.story.facts
    let isOfManyLed = overview.story.mayRearrange && facts.hasRoles && facts.outages.allSatisfy(\.isDown)
    // Where nodes suspect each other or break a rule, each loss may be why.
    let isOfManyPeers =
      overview.story.mayRearrange && !facts.hasRoles && facts.detections.isEmpty && facts.violations.isEmpty
    if !ticked.isEmpty, overview.story.showsIncidents || isOfManyLed || isOfManyPeers {
      heaped += leaveToWallsAndPauses()
    }
    if overview.story.showsOpinions, !ticked.isEmpty { heaped += leaveToOpinions() }
    let isOneLine = (overview.story.showsIncidents || overview.story.mayRearrange) && isEnlarged && hiddenVotes.isEmpty
    if !isOneLine {
      leftOut = Self.legend(
        counting: (routine + heaped, victories, hiddenVotes, surplus), in: overview, isEnlarged: isEnlarged)
    }
    leftOut += Legend.entry(
      counting: isOneLine ? [] : unfinished, of: overview.story.facts, besides: [], opening: "on their way at the end")
    leftOut += Legend.entry(
      counting: sparePassers(), of: overview.story.facts, besides: [], opening: "not drawn, with both ends outside")
    return isOneLine ? routine + heaped + victories + echoes + unfinished : []
  }

  private mutating func spareBrooms() {
    let brooms = StoppedLines(among: lines, on: overview.order, of: overview.story).brooms
    lines.removeAll(where: Set(brooms).contains)
    leftOut += Legend.entry(
      counting: brooms, of: overview.story.facts, besides: [],
      opening: "stopped too, and " + StripForm.opening(of: overview, isEnlarged: !zooms.isEmpty))
  }

  /// What is left of a round that has set out before a window, where all of that would lie among the first pills; and the first pixels
  /// of one that sets out at its end.
  private var scraps: [Arrow] {
    let (story, time) = (overview.story, overview.time)
    guard overview.options.gist, story.hasRoutineReplies, !story.facts.isImported else { return [] }
    let empty = lines.filter {
      ($0.isRoutine || $0.fate == .lost(.down) && $0.messageClass == .append) && $0.detail.isEmpty
    }
    let early = empty.filter { $0.isRoutine && $0.start < story.from && $0.landing >= story.from }
    let late = story.clippedRounds.filter { time.end - time.position($0.start) < Self.slants.ofFans }
    return (early.allSatisfy(overview.isAmongFirstPills) ? early : []) + empty.filter(late.contains)
  }

  /// Takes away the messages that neither leave nor end in a window, where they outnumber its lanes, and returns them: such a line shows
  /// neither of its nodes.
  private mutating func sparePassers() -> [Arrow] {
    let window = overview.story.window
    let passers = lines.filter { $0.start < window.lowerBound && window.upperBound < $0.landing && $0.lie == nil }
    guard passers.count > overview.order.count, overview.options.gist else { return [] }
    lines.removeAll(where: Set(passers).contains)
    return passers
  }

  /// Of a round that a wall stops one line runs into that, as in a gist: a tick below every lane behind it would be a fringe, as are
  /// those on the dashes of a paused node. Returns the messages that are no longer drawn.
  private mutating func leaveToWallsAndPauses() -> [Arrow] {
    let (story, lanes) = (overview.story, overview.order)
    let sent = Dictionary(grouping: story.facts.hasRoles ? [] : overview.arrows, by: \.departure)
    func isOfRound(_ arrow: Arrow) -> Bool {
      if story.facts.hasRoles { return arrow.messageClass == .append }
      return arrow.lie == nil && sent[arrow.departure]?.count { $0.type == arrow.type } ?? 0 >= lanes.count - 2
    }
    let stopped = (lines + ticks.arrows).filter {
      $0.fate == .lost(.partition) && isOfRound($0) && !story.isStoppedWithoutWall($0, among: lanes)
    }
    // One lane between a leader and the wall does not hide that its rounds die there.
    let passing = stopped.filter { story.facts.hasRoles && abs(lanes.way(of: $0)) == 2 }.map(\.message)
    let first = StoppedLines(among: stopped, on: lanes, of: story).firstOfEach(on: overview.time, passing: Set(passing))
    let kept = stopped.filter {
      first.contains($0.message) && story.contains($0.start) && !overview.isCrowdedOut($0, on: lanes)
    }
    let waiting = ticks.arrows.filter { !$0.isLost && story.findsPaused($0) }
    ticks = ticks.removing(stopped + waiting)
    lines = (lines.filter { !stopped.contains($0) } + kept).inOrderOfSending
    return stopped.filter { !kept.contains($0) } + waiting
  }

  /// Ribbons say what comes of all probes, and ticks would be a fringe on them. What stays are the probes from the lanes beside a wall into that,
  /// the messages of which remarks tell, and ticks for losses by chance, which nothing else would show. Returns the messages that are no longer drawn.
  private mutating func leaveToOpinions() -> [Arrow] {
    let (all, lanes) = (lines + ticks.arrows, overview.order)
    let probes = all.filter { $0.messageClass == .append && !overview.isCrowdedOut($0, on: lanes) }
    let stopped = StoppedLines(among: probes, on: lanes, of: overview.story).besideWalls(on: overview.time)
    let kept = stopped + overview.story.bringersOfNews(among: overview.arrows.filter(lanes.joins))
    let losses = all.filter { $0.isLostByChance && overview.story.contains($0.end) }
    (lines, ticks) = (kept.inOrderOfSending, RoundTicks().adding(losses))
    return Array(Set(all).subtracting(kept + losses)).inOrderOfSending
  }

  /// Where somebody leads, ticks show who hears from it. Those of elections would be heaps on pills and ribbons, as would those of rounds with coins.
  private func heaped(among ticked: [Arrow]) -> [Arrow] {
    if overview.story.isToldByCoins { return ticked.filter { !$0.isLost } }
    guard overview.story.facts.hasRoles, overview.order.count > 3 else { return [] }
    var heard = Set(RoundTicks(among: ticked, in: overview, terms: .all).arrows)
    // What one leader hears of another has all its ticks, or none.
    if ticks.arrows.contains(where: overview.story.reachesLeader) {
      heard.formUnion(ticked.filter { $0.messageClass == .append && overview.story.reachesLeader($0) })
    }
    // A request that is passed on to all would seem to reach nobody, if its one loss were all that is drawn of it.
    let relays = Set(
      Set(lines).subtracting(ticked).filter { $0.isLost && [.client, .other].contains($0.messageClass) }.map(
        \.departure))
    return ticked.filter {
      $0.isLost ? $0.messageClass != .append : !heard.contains($0) && !relays.contains($0.departure)
    }
  }

  /// Above an enlargement, the lines that would be a blot. Among four lanes and more that is all or nothing, since some messages as lines
  /// and their like as ticks would seem to be two kinds: there only what goes wrong stays a line, where it stands alone, and the
  /// first few messages for which the node of a remark has waited in vain.
  private var betterTicked: [Arrow] {
    let (story, time) = (overview.story, overview.time)
    guard let zoom = zooms.first, story.sparesCrowds else { return [] }
    func crowded(_ arrows: [Arrow], least: Int) -> [Arrow] {
      let blots = time.blots(of: arrows, least: least)
      return arrows.filter { arrow in blots.contains { $0.contains(time.position(arrow.start)) } }
    }
    func isWrong(_ arrow: Arrow) -> Bool { arrow.isLost || arrow.lie != nil || arrow.isTelling }
    let ended = lines.filter {
      story.contains(story.keepsEnds ? $0.landing : $0.end) && ($0.fate == .received || $0.isLost)
    }
    // Routine runs in parallel, and among three lanes little crosses: it takes twice as many.
    let blotted = crowded(ended, least: 16)
    let isUpright = overview.slant < Self.slants.ofFans
    // Those who wait for an office that nobody votes for ask all the time; where an answer lies on its question, that is one line.
    let isFence =
      isUpright && overview.slant > 1 && 3 * ended.count > 2 * Self.many && story.facts.hasRoles
      && !story.facts.keepsLog
    guard overview.order.count > 3 || zoom.part.showsChains || isFence else {
      return blotted.filter { !isWrong($0) || zoom.arrows.contains($0) }
    }
    let isBlotted = isUpright && !(blotted + crowded(ended.filter { !$0.isRoutine }, least: 6)).isEmpty
    let isBackground = zoom.part.showsChains && ended.count(where: \.isRoutine) + ticks.arrows.count > 16
    guard
      isBlotted || isBackground || isFence && overview.order.count == 3
        || Knots(on: overview.order, of: story).areMany(among: ended, each: isUpright ? 0 : 0.5)
    else {
      return []
    }
    let wrong = ended.filter { isWrong($0) && $0.fate != .lost(.down) && ($0.isDoomed || !zoom.arrows.contains($0)) }
    let alone = Set(wrong).subtracting(crowded(wrong, least: 4))
      .subtracting(GistStrip.commonLosses(among: wrong, in: overview))
    let chains = CausalChains(in: overview.unfolded)
    let awaited = story.told.compactMap(chains.step).map(chains.chain).filter { chain in
      chain.count <= 7 && !chain.contains { zoom.part.contains($0.start) }
        && chain.contains { $0.isDoomed || $0.end - $0.start > story.typicalLatency * 4 }
    }
    // What a liar holds back is too long for an enlargement.
    let late = wrong.filter { $0.lie == .delay }
    // One message that ends a lead, where a remark tells of that.
    let single = story.told.compactMap(chains.step).map(chains.chain).filter { chain in
      chain.count == 1 && !zoom.part.contains(chain[0].end) && story.endsLead(chain[0])
    }
    let deposing = ended.filter { overview.tellsDeposition(by: $0) && !zoom.part.contains($0.end) }
    let kept = Set(
      [Array(alone), deposing, Array(single.prefix(2).joined()), awaited.first ?? [], late.count <= 8 ? late : []]
        .joined().map(
          \.message))
    return ended.filter { !kept.contains($0.message) }
  }
}
