import Facts
import Scenes
import Telling
import Timelines

/// What the strip of a commit or a store with one cut shows where. The overview has the wall to scale, and ribbons for what each node is left with;
/// the ``Passage/climax(of:)`` is enlarged below, on the same lanes; or drawn in the overview, where it takes most of that.
struct CutStrip {
  /// With its lanes in their order.
  let overview: Overview
  let bystanders: Bystanders?
  let zoom: ZoomPanel?
  /// The messages that the overview draws.
  let lines: [Arrow]

  /// So many lanes stay when others share a row.
  private static let leastLanes = 5
  /// In pixels: a broadcast that advances less is a blot, and so are crosses that stand closer than half of that.
  private static let leastSlant = 28.0
  /// With less, the two plots would be the same twice.
  private static let leastEnlargement = 1.5
  /// As a rule.
  private static let mostRemarks = 5

  /// Nil where more goes wrong than the cut and two outages, the run has no outcomes, or no climax.
  init?(of whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    guard whole.sparesCrowds || whole.mayRearrange, !whole.keepsEnds, (5...12).contains(whole.timeline.nodes.count),
      whole.facts.soleCut?.isComplete(among: whole.timeline.nodes.count) == true, whole.facts.notes.isEmpty,
      options.nodes.isEmpty, !whole.facts.hasGroups, whole.arrows.count <= SpaceTimeFigure.mostArrows,
      !whole.arrows.contains(where: \.isLostByChance), var story = whole.withOutcomes?.untilSettled,
      let climax = Passage.climax(of: story)
    else { return nil }
    (story.showsChains, story.sparesCrowds, story.mayRearrange) = (true, true, true)
    let plain = Overview(story, options, canvas)
    let alike = Self.surplus(beside: climax, in: plain.explaining(only: climax.arrows))
    let fewer = Self.arranged(plain.ordered(as: plain.order.filter { !alike.contains($0) }), for: climax)
    // Between two walls no row can stand.
    let few = plain.narrowedKeepingOrder(to: fewer.order)
    let arranged = few == nil && !alike.isEmpty ? Self.arranged(plain, for: climax) : fewer
    let needed = Self.lanes(of: climax.among(arranged.order, in: story), in: arranged)
    guard plain.time.folds.isEmpty,
      let zoom = arranged.wholeEnlargement(of: climax.among(needed, in: story))
    else { return nil }
    let isLarger = zoom.frame.time.scale >= Self.leastEnlargement * plain.time.scale
    guard isLarger || plain.slant >= 2 * Self.leastSlant else { return nil }
    let above = Self.lines(of: arranged, above: zoom)
    (bystanders, self.zoom) = (few?.1, isLarger ? zoom : nil)
    lines = isLarger ? above : Array(Set(above + zoom.arrows)).inOrderOfSending
    let told = (few?.0 ?? arranged).explaining(only: lines.filter { !$0.isLost } + zoom.arrows)
    overview = told.with(Self.fewest(of: told.callouts, in: story))
  }

  /// Without those that a loss or the ribbons say again. The first of many others to go are that on the heal, which the wall shows, and one before the cut that has no principle.
  private static func fewest(of remarks: [Callout], in story: DrawnRun) -> [Callout] {
    let cut = story.facts.cuts[0].stretch
    let plain = remarks.filter { $0.principle == nil && !$0.tellsLoss }
    let minor = plain.filter { $0.at == cut.to && $0.node == nil } + plain.filter { $0.at < cut.from }.prefix(1)
    // That on a loss says that there is a cut, and two discs would crowd the end of the wall.
    let isTold = remarks.contains { $0.tellsLoss && $0.at - cut.from < story.typicalLatency * 2 }
    let start = plain.filter { isTold && $0.at == cut.from && $0.node == nil }
    // How many more nodes break the rule, their ribbons show.
    let echoes = plain.filter { remark in
      remark.node == nil && story.facts.violations.dropFirst().contains { $0.at == remark.at }
        && remark.at > story.facts.violations[0].at
    }
    let dropped = start + echoes + minor.prefix(max(remarks.count - start.count - echoes.count - mostRemarks, 0))
    return remarks.filter { !dropped.contains($0) }
  }

  /// Untangled for the climax and for the first message that the wall stops. The arrows of clients point up, and at the wall they would seem to
  /// die there: the side with fewer of them beside it stands below. Else that first message runs down.
  private static func arranged(_ overview: Overview, for climax: Passage) -> Overview {
    let between = overview.arrows.filter(overview.order.joins)
    let stopped = between.filter { $0.fate == .lost(.partition) }
    // A call is seen to die whoever stands behind the wall; a vote only if its sender does.
    let vote = stopped.first { $0.messageClass == .yes && $0.target == stopped[0].source }
    let first = between.first(where: overview.story.isToldLost) ?? vote ?? stopped.first
    let heard = climax.arrows.filter { !$0.isLost && overview.order.joins($0) }
    let lanes = overview.untangled(for: heard + [first].compactMap(\.self)).order
    let facts = overview.story.facts
    let answered = facts.requests.compactMap(\.answered).filter { facts.cuts[0].stretch.holds(at: $0.at) }.map(\.node)
    let beside = zip(lanes, lanes.dropFirst()).first { facts.cuts[0].separates($0, from: $1) }
    let lead = beside.map { above, below in answered.count { $0 == above } - answered.count { $0 == below } } ?? 0
    return overview.ordered(as: (lead != 0 ? lead : first.map(lanes.way) ?? 0) < 0 ? lanes.reversed() : lanes)
  }

  /// The nodes on one side of the cut that decide or stay silent after the same stages as another, and have no client, no remark and no part in one; none, or two at least.
  private static func surplus(beside climax: Passage, in overview: Overview) -> Set<NodeID> {
    let story = overview.story
    let told =
      overview.callouts.compactMap(\.node) + overview.nodes(namedIn: overview.callouts.filter { $0.node != nil })
    let causality = Causality(story)
    let movers = climax.arrows.filter { told.contains($0.target) && causality.changesReceiver($0) }.map(\.source)
    let named = Set(
      told + movers + story.facts.outages.map(\.node) + story.facts.requests.flatMap(\.attempts).map(\.node))
    // Who does not decide may be one of those whose answers are counted.
    let deciders = overview.order.filter { story.facts.decidedFirst(by: $0) != nil || story.staysSilent($0) }
    let ways = story.facts.cuts[0].sides.map { side -> [NodeID] in
      let kinds = Dictionary(grouping: side.filter(deciders.contains)) { node in
        [story.titles[node] ?? ""] + story.stages.filter { $0.node == node }.map(\.words[0])
      }
      return kinds.values.flatMap { kind in
        let lines = kind.map { node in climax.arrows.count { !$0.isLost && [$0.source, $0.target].contains(node) } }
        let others = zip(kind, lines).filter { !named.contains($0.0) }.sorted { ($1.1, $0.0) < ($0.1, $1.0) }
        return others.dropFirst(kind.contains(where: named.contains) ? 0 : 1).map(\.0)
      }.sorted()
    }
    let most = (ways.max { $0.count < $1.count } ?? []).suffix(max(overview.order.count - leastLanes, 0))
    return most.count < 2 ? [] : Set(most)
  }

  /// Those on which something happens in a passage, and those beside the wall while that stands.
  private static func lanes(of passage: Passage, in overview: Overview) -> [NodeID] {
    let (story, order) = (overview.story, overview.order)
    let heard = passage.arrows.filter { !$0.isLost }.map(\.target)
    var needed = Set(heard + passage.arrows.map(\.source))
    let told = overview.callouts.filter { passage.window.contains($0.at) && !$0.tellsFallOrReturn }
    needed.formUnion(told.compactMap(\.node) + passage.arrows.filter { $0.fate == .lost(.down) }.map(\.target))
    let cut = story.facts.cuts[0]
    if cut.stretch.from < passage.window.to, passage.window.from < cut.stretch.to {
      needed.formUnion(zip(order, order.dropFirst()).filter { cut.separates($0, from: $1) }.flatMap { [$0, $1] })
    }
    // One lane less is no gain, and the plots would differ; but a fall that has no part in it would take two tears.
    let falls = story.facts.outages.contains { !needed.contains($0.node) && passage.window.contains($0.stretch.from) }
    return needed.count + 1 < order.count || falls ? order.filter(needed.contains) : order
  }

  /// What the wall stops, as far as it stands apart, and what a remark says that a fallen node misses; and of what is not enlarged, the messages that bring a remark about and, where they
  /// are slanted, the requests and words that change their receivers.
  private static func lines(of overview: Overview, above zoom: ZoomPanel) -> [Arrow] {
    let (story, time, lanes) = (overview.story, overview.time, overview.order)
    let between = overview.arrows.filter { lanes.joins($0) && story.contains($0.end) && !$0.isDuplicate }
    var last = -Double.infinity
    let stopped = StoppedLines(among: between, on: lanes, of: story).shortestOfEachStep.filter { line in
      let hasRoom = time.position(line.end) - last >= leastSlant / 2 && !overview.runsAmongClients(line, on: lanes)
      guard hasRoom || story.isToldLost(line) else { return false }
      last = time.position(line.end)
      return true
    }
    let chains = CausalChains(in: story)
    let starts = Set(story.stages.map { NodeStep(node: $0.node, at: $0.from) })
    let remarked = story.showsHoldings ? [] : story.told.filter { !$0.tellsSending && $0.node != nil }
    let news = remarked.compactMap(chains.step).compactMap(chains.causality.cause).filter { abs(lanes.way(of: $0)) < 3 }
    let heard = between.filter { line in
      let changes = chains.causality.changesReceiver(line) || !line.isLost && starts.contains(line.arrival)
      let isEnlarged = zoom.part.contains(line.end) && !zoom.frame.time.isFolded(line.end)
      return !isEnlarged && (news.contains(line) || changes && !line.isAnswer && overview.slant >= leastSlant)
    }
    let missed = between.filter { $0.fate == .lost(.down) && story.isToldLost($0) && !zoom.arrows.contains($0) }
    return (stopped + heard + missed).inOrderOfSending
  }
}

extension DrawnRun {
  /// The run up to a little after the last thing that happens on a lane, so that the last ribbons have room for their words; with the heal,
  /// unless the wait for that would be most of it and the wall has stopped something by then.
  fileprivate var untilSettled: DrawnRun {
    let heal = facts.cuts[0].stretch.to
    let events = localEvents.filter { ![.timer, .heal].contains($0.event.kind) }.map(\.event.time)
    let last = (events + told.filter { $0.at != heal }.map(\.at)).reduce(from, max)
    let (span, isWaitedFor) = ((last - from).microseconds, heal - last <= last - from || facts.cuts[0].lost == 0)
    let end = max(
      last + Elapsed(microseconds: span / (showsHoldings ? 3 : 6)),
      isWaitedFor ? heal + Elapsed(microseconds: span / 12) : last)
    return from < end && end < to ? part(from: from, to: end) : self
  }
}
