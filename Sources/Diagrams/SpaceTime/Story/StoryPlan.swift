import Dialects
import Facts
import Telling
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// One way to get a story on a page: what is folded, in how many columns it stands, and at which scale.
struct StoryPlan {
  /// A part of the run, or all of it, with the messages that are not folded.
  struct Column {
    @Boxed var run: DrawnRun
    var arrows: [Arrow]
    var time: TimeMap.Plan
  }

  /// How the lanes share the page.
  struct Grid {
    var columns: Int
    /// Whether remarks stand beside the lanes, and not below them.
    var hasMargin: Bool
    var firstLane = Metrics.downFirstLane
    var laneGap: Double
    /// The plot is at most this high.
    var height: Double
    /// The degrees at which the median message of a gist falls, where the page has room for that.
    var tilt = StoryPlan.tilts.most
  }

  /// A way before it is worked out.
  struct Way {
    /// What it is worse than the first way, if nothing is amiss in either; in the units of ``StoryFlaws``.
    /// Infinite for one that is taken only where none before it will do.
    var handicap = Double.infinity
    /// Nil when the story does not fit like that.
    let plan: () -> StoryPlan?
  }

  let grid: Grid
  /// The lanes from left to right.
  let order: [NodeID]
  let columns: [Column]
  /// Pixels per microsecond.
  private(set) var scale: Double

  /// The degrees at which the median message falls: where the page is short, as a rule, and where events are close: of
  /// many messages, of few, and of few among many lanes, where the shortest fall far more steeply.
  fileprivate static let tilts = (least: 15.5, usual: 21.0, most: 24.0, mostOfFew: 38.0, mostOfFewInFans: 30.0)
  /// A gist that falls into more pieces is better seen in a strip; the bands for a prelude and an epilogue are among its folds.
  /// In all columns together, a run with faults has few enough for their lengths to be seen.
  private static let mostFolds = (all: 8, gist: 4, ofFaults: 11)
  /// The handicap of a gist whose remarks stand below it.
  private static let remarksBelow = 40.0
  /// The tilts that are tried for a gist, with their handicaps. Between close lanes few messages need to be steep to stand apart.
  private static let gistTilts = (
    ofMany: [(21.5, 0.0), (tilts.most, 0)], ofFew: [(tilts.most, 0.0), (30, 1), (36, 2), (42, 3), (48, 4)],
    ofWitness: [(36.0, 0.0), (44, 1), (52, 2), (60, 3)]
  )
  /// In pixels, for a usual latency.
  private static let leastFallOfMany = 58.0
  /// The remarks on a witness are long, and its messages arrive together: so much of its fall counts.
  private static let fallOfWitness = 0.55
  /// Up to this height a gist is stretched.
  private static let usualHeight = 780.0
  /// Up to this many messages a round is drawn twice or three times rather than folded.
  static let few = 24
  private static let margin = 17.0
  /// Between lanes that are closer than this on average, words have no room. Among many lanes they stand in the wider gaps beside a hub.
  private static let leastGapBesideRemarks = (usual: 65.0, gist: 63.0, ofMany: 44.0)

  /// The ways in which the story may fit the page, the best first.
  ///
  /// - Parameter isForced: whether the last way is one that always works, however flat or long.
  static func ways(for story: DrawnRun, _ options: FigureOptions, hasRemarks: Bool, isForced: Bool) -> [Way] {
    let (single, two) = grids(for: story, width: options.width, hasRemarks: hasRemarks, isForced: isForced)
    guard !single.isEmpty else { return [] }
    let tall = single.map { grid in
      var grid = grid
      grid.height = 1_500
      return grid
    }
    let given = LaneOrder.arranged(story.nodes, cuts: story.facts.cuts.map(\.sides))
    let orders = Arrangement.all(for: story, given, isFixed: !options.nodes.isEmpty)
    let backlog = options.gist ? story.repliesToBacklog : []
    let all =
      (orders.first?.lines ?? story.chosen).map(Folding.init(gist:))
      ?? Folding(story, minimumRepeats: 1, sparing: backlog)
    guard
      let order = orders.first?.order ?? order(for: all.arrows, in: story, given)
        ?? (isForced || !options.enlargements ? given : nil)
    else {
      return []
    }
    func way(_ folding: Folding, _ grid: Grid, tilt: Double = tilts.least) -> Way {
      Way {
        guard isForced || !folding.arrows.isEmpty else { return nil }
        return StoryPlan(story, folding, grid, order, leastTilt: tilt, takesAnyHeight: tilt < tilts.least)
      }
    }
    let spare = story.showsKeyMessages ? nil : Folding(story, minimumRepeats: 3, sparing: backlog)
    var ways = spare.flatMap { $0.arrows.count <= few ? [way($0, single[0])] : nil } ?? []
    guard all.arrows.count <= (isForced ? SpaceTimeFigure.mostArrows : mostLines(of: story)) else { return ways }
    if story.isDistilled, !all.arrows.isEmpty {
      ways = single.flatMap { self.ways(for: story, orders, $0, hasRemarks: hasRemarks) }.sorted {
        $0.handicap < $1.handicap
      }
    } else {
      ways += single.map { way(all, $0) }
    }
    // Three lanes have room for two columns, but in those several incidents are shreds.
    guard isForced || order.count <= SpaceTimeFigure.mostStoryLanes && !story.isGistOfThree else { return ways }
    return ways + (two + tall).map { way(all, $0) } + (isForced ? [way(all, tall[tall.count - 1], tilt: 5)] : [])
  }

  /// With more it is a thicket, and its strip is better: sooner among many lanes, and in a duel.
  private static func mostLines(of story: DrawnRun) -> Int {
    let lanes = story.nodes.count
    if lanes > SpaceTimeFigure.mostStoryLanes { return few }
    return story.isDuel && lanes > 4 ? few * 3 / 2 : SpaceTimeFigure.mostStoryArrows
  }

  /// The lanes of a story without a gist; nil where its lines are a tangle even so, and a strip can do with the key messages, or where
  /// many of them go to nodes that are down.
  private static func order(for arrows: [Arrow], in story: DrawnRun, _ given: [NodeID]) -> [NodeID]? {
    if story.chosen != nil, !story.facts.hasGroups {
      return LaneOrder.choices(for: story, given, arrows: arrows, votes: .init(merging: 10), isEven: true)[0].order
    }
    // Lines to nodes that are down would be much of what is seen.
    let futile = arrows.count { $0.fate == .lost(.down) }
    if story.mayRearrange, story.facts.hasRoles, futile > few / 3, futile * 3 > arrows.count { return nil }
    guard story.mayRearrange || CausalChains.apply(to: story), arrows.count <= SpaceTimeFigure.mostStoryArrows,
      given.count > 4 || Knots(on: given, of: story).areMany(among: arrows, each: 0)
    else { return given }
    let costs = LaneOrder.VoteCosts(crossing: 2, ribbon: 2)
    let other =
      story.mayRearrange
      ? LaneOrder.choices(for: story, given, arrows: arrows, votes: costs, isEven: true)[0].order : given
    let order = other.shortens(arrows, against: given) ? other : given
    // Four nodes that all tell all twice are the picture of the textbooks.
    if order.count == 4, arrows.count <= 30 { return order }
    // Many rounds of routine do not make the knots of an incident fewer.
    let isDiluted = story.showsIncidents && arrows.count > 2 * few
    let isTangle = Knots(on: order, of: story).areMany(
      among: arrows, each: isDiluted ? 0 : order.count > 5 ? 0.5 : order.count > 4 ? 1 : 2.5)
    return isTangle && CausalChains.apply(to: story) ? nil : order
  }

  /// The few most promising ways for a gist on one grid: each order of the lanes at each tilt.
  private static func ways(for story: DrawnRun, _ orders: [Arrangement], _ grid: Grid, hasRemarks: Bool) -> [Way] {
    let isSecondChoice = hasRemarks && !grid.hasMargin
    var ways: [Way] = []
    for arrangement in orders {
      let (order, excess, folding) = (arrangement.order, arrangement.excess, Folding(gist: arrangement.lines))
      var scale = 0.0
      let ofGist = folding.arrows.count <= few ? gistTilts.ofFew : gistTilts.ofMany
      for (tilt, handicap) in story.witness == nil ? ofGist : gistTilts.ofWitness {
        var grid = grid
        grid.tilt = tilt
        // Where the page limits the scale, a steeper way is the same again.
        guard let plan = StoryPlan(story, folding, grid, order, leastTilt: tilts.least, takesAnyHeight: false),
          plan.scale > scale * 1.05
        else { continue }
        scale = plan.scale
        // Where time runs right, so many lanes have more room than in a flat story.
        if order.count > SpaceTimeFigure.mostStoryLanes, grid.hasMargin, plan.fall < leastFallOfMany { continue }
        // Among many lanes the real layout tells more than the estimate for an order.
        let cost =
          handicap + (order.count > 4 ? 0.4 : 0.7) * excess
          + StoryFlaws.cost(ofFall: plan.fall * (story.witness == nil ? 1 : fallOfWitness))
        ways.append(Way(handicap: cost + (isSecondChoice ? remarksBelow : 0)) { plan })
      }
    }
    // A layout of many messages takes long.
    let most = isSecondChoice ? 3 : orders[0].lines.count <= few ? 13 : 7
    return Array(ways.sorted { $0.handicap < $1.handicap }.prefix(most))
  }

  /// The grids of one column, that with remarks beside the lanes first; and that of two columns, where lanes are few enough.
  private static func grids(for story: DrawnRun, width: Double, hasRemarks: Bool, isForced: Bool) -> (
    single: [Grid], two: [Grid]
  ) {
    let lanes = story.nodes.count
    func gap(_ room: Double) -> Double { room / Double(max(lanes - 1, 1)) }
    // Many lanes move closer to the axis, and to each other, to leave the remarks their place.
    let inset = Phases(of: story) == nil ? 0 : Phases.breadth
    let first = Metrics.downFirstLane - (story.isDistilled ? 20 : lanes > 3 ? 10 : 0) + inset
    let margin = story.isDistilled ? (lanes > 5 ? 218.0 : 232) : 262
    let gaps = leastGapBesideRemarks
    let least = !story.isDistilled ? gaps.usual : lanes > 6 ? gaps.ofMany : gaps.gist
    let narrow = max(gap(width - first - margin), min(least, gap(width - first - 208)))
    let besideRemarks = Grid(
      columns: 1, hasMargin: true, firstLane: first,
      laneGap: lanes > 3 ? narrow : Metrics.downLaneGap + (width - 700) / 3 - inset / 2, height: 1_050)
    let wide = Grid(
      columns: 1, hasMargin: false, firstLane: Metrics.downFirstLane + inset,
      laneGap: gap(width - Metrics.downFirstLane - inset - 62), height: 1_050)
    let two = Grid(
      columns: 2, hasMargin: false, firstLane: wide.firstLane, laneGap: gap(width / 2 - wide.firstLane - 40),
      height: 1_050)
    let hasMargin = hasRemarks && width >= 620 && besideRemarks.laneGap >= least
    // With their remarks below, so many lanes are better read where time runs right.
    let isWideWanted = isForced || lanes <= SpaceTimeFigure.mostStoryLanes
    return (
      (hasMargin ? [besideRemarks] : []) + (hasMargin && lanes <= 3 || !isWideWanted ? [] : [wide]),
      two.laneGap >= 95 && isWideWanted ? [two] : []
    )
  }

  /// The rounds that repeat at least so often, and the messages that are left.
  private struct Folding {
    let repeats: [Rounds.Repeat]
    let arrows: [Arrow]

    init(gist: [Arrow]) { (repeats, arrows) = ([], gist) }

    init(_ story: DrawnRun, minimumRepeats: Int, sparing spared: Set<Arrow>) {
      repeats = Rounds.repeats(in: story, minimum: minimumRepeats)
      let hidden = Set(repeats.flatMap(\.arrows))
      arrows = story.arrows.enumerated().filter { !hidden.contains($0.offset) && !spared.contains($0.element) }.map(
        \.element)
    }
  }

  /// The same at a part of its scale.
  func flattened(to share: Double) -> StoryPlan {
    var plan = self
    plan.scale *= share
    return plan
  }

  /// Whether a remark tells of messages that are not drawn, or of such a refusal that changes no lane: it would point at nothing.
  func hides(_ callout: Callout) -> Bool {
    if callout.explainsNone(of: columns.flatMap(\.arrows)) { return true }
    guard let run = columns.first(where: { $0.run.contains(callout.at) })?.run, run.showsGist,
      callout.at != run.caption.focus, !callout.tellsTally,
      let refusal = run.arrows.first(where: { $0.messageClass == .no && $0.end == callout.at })
    else { return false }
    return !columns.contains { $0.arrows.contains(refusal) } && !run.drawnInstants.contains(callout.at)
  }

  /// The pixels that a usual latency takes.
  var fall: Double { Double(columns[0].run.typicalLatency.microseconds) * scale }

  /// Nil when messages that fall at `leastTilt` degrees do not fit.
  private init?(
    _ story: DrawnRun, _ folding: Folding, _ grid: Grid, _ order: [NodeID], leastTilt: Double, takesAnyHeight: Bool
  ) {
    let slope = Self.medianSlope(of: folding.arrows, in: story, order, laneGap: grid.laneGap)
    func scale(at degrees: Double) -> Double { tan(degrees * .pi / 180) / slope }
    let apart = Self.closestEvents(folding.arrows).map { 14 / Double($0) } ?? 0
    let whole = Self.column(story, folding)
    let (least, usual) = (scale(at: leastTilt), scale(at: Self.tilts.most))
    let ofFew = story.nodes.count > 3 ? Self.tilts.mostOfFewInFans : Self.tilts.mostOfFew
    let most = folding.arrows.count <= Self.few ? ofFew : Self.tilts.most
    var scale = story.isDistilled ? scale(at: grid.tilt) : min(max(scale(at: Self.tilts.usual), apart), scale(at: most))
    if grid.hasMargin, !story.isDistilled { scale = Self.stretched(scale, besideRemarksOf: whole) }
    if !story.isDistilled, story.timeline.nodes.count > 3, folding.arrows.count <= Self.few {
      scale = max(
        scale, Self.roomy(whole, upTo: usual * (grid.laneGap < 90 ? Self.mostStretch.close : Self.mostStretch.wide)))
    }
    // A window has none, and one fold more for the time up to its end.
    let bands = story.keepsEnds ? -1 : (story.from > .zero ? 1 : 0) + (story.to < story.facts.end ? 1 : 0)
    // A node that is back waits for the next round, or for an election.
    let isBack = story.facts.outages.contains { !$0.stretch.isOpen && story.contains($0.stretch.to) }
    let waits = isBack && story.showsIncidents ? 1 : 0
    let mostFolds = story.showsGist && !takesAnyHeight ? Self.mostFolds.gist + waits - bands : Self.mostFolds.all
    while true {
      let columns = grid.columns == 1 ? [whole] : Self.halves(of: whole, folding, scale: scale)
      let maps = columns.map { TimeMap($0.time, scale: scale, start: 0) }
      let height = story.isDistilled && scale > usual ? Self.usualHeight : grid.height
      let fits =
        maps.allSatisfy { $0.end <= height && $0.folds.count <= mostFolds }
        && (takesAnyHeight || story.facts.faults.isEmpty
          || maps.map(\.folds.count).reduce(0, +) <= Self.mostFolds.ofFaults)
      if fits && columns.count == grid.columns || takesAnyHeight && scale <= least {
        (self.grid, self.order, self.columns, self.scale) = (grid, order, columns, scale)
        return
      }
      guard scale > least else { return nil }
      scale = max(scale * 0.94, least)
      // A scale that only saves a tear leaves that pause blank, which is not worth crowded messages.
      let savesOnlyTear = story.showsGist && !takesAnyHeight && !fits && maps.allSatisfy { $0.end <= height }
      if savesOnlyTear, Double(story.typicalLatency.microseconds) * scale < StoryFlaws.crowdedFall { return nil }
    }
  }

  // MARK: Time

  private static func column(_ run: DrawnRun, _ folding: Folding) -> Column {
    let arrows = folding.arrows.filter { $0.end >= run.from && $0.start <= run.to }
    // No remark points into a fold.
    let remarks = run.caption.callouts.filter { !run.showsGist || !$0.explainsNone(of: arrows) }
    var anchors = (run.showsChains ? run.instantsOfChain : run.drawnInstants) + remarks.map(\.at)
    for arrow in arrows {
      anchors.append(arrow.start)
      if arrow.fate != .onItsWay { anchors += [arrow.landing, arrow.end] }
    }
    if run.showsGist {
      // Before a band there is room for the words on a commit.
      let room = Elapsed(microseconds: run.typicalLatency.microseconds / 3)
      anchors += run.localEvents.filter { $0.event.kind == .commit }.map { $0.event.time + room }
      // And for the crosses of answers that find their leader down.
      anchors += run.unheardConsents(to: arrows, withEntries: true).filter { $0.end - $0.start < room * 6 }.map(\.end)
      // And a node that comes back is seen to be away, and to be there.
      let returns = run.showsIncidents ? run.facts.outages.filter { !$0.stretch.isOpen }.map(\.stretch.to) : []
      anchors += returns.filter(run.contains).flatMap { [$0 - room, $0 + room] }
      // And in a window, the ribbon of a leader that falls has room for its word.
      let falls = run.keepsEnds ? run.facts.outages.filter { $0.ledTerm != nil && $0.stretch.from > run.from } : []
      anchors += falls.map { max($0.stretch.from - room * 3, run.from) }
    }
    // The answer to the client of a transaction leaves at the very end, and its words stand below it.
    let answers = run.hasTwoPhases ? run.facts.requests.compactMap(\.answered?.at) : []
    anchors += answers.map { min($0 + Elapsed(microseconds: run.typicalLatency.microseconds / 3), run.to) }
    anchors = Array(Set(anchors)).sorted().filter(run.contains)
    if run.showsGist { anchors = withoutSlivers(anchors, in: run, arrows) }
    let lastAnchor = anchors.last ?? run.from
    // After the gist only rounds are worth a fold.
    let isOver = run.showsGist && !run.arrows.contains { $0.messageClass == .append && $0.start > lastAnchor }
    // However steep a gist or a transaction is, a pause of a round trip is not worth a tear.
    let isSparse = run.showsKeyMessages || run.hasTwoPhases
    let breaths = zip(anchors, anchors.dropFirst()).filter { isSparse && $1 - $0 < run.typicalLatency * 2 }
    let time = TimeMap.Plan(
      from: run.from, to: run.to, anchors: anchors,
      flights: arrows.map { ($0.start, min($0.landing, run.to)) } + run.doubts + breaths.map { ($0, $1) },
      repeats: folding.repeats.map { ($0.from, $0.to, $0.words(atEnd: $0.from >= lastAnchor)) },
      margin: margin, foldLength: Metrics.downFold,
      // Many messages need the room of short pauses too.
      threshold: run.showsGist ? 130 : folding.arrows.count > 36 ? 60 : 100,
      // Steps without events are as long as others.
      maximumFolds: run.facts.header.isOrder ? 0 : 40,
      shortestTail: Elapsed(microseconds: (run.to - run.from).microseconds / (isOver ? 1 : run.showsGist ? 6 : 5)))
    return Column(run: run, arrows: arrows, time: time)
  }

  /// A node that only begins to look for a leader or gives up a ballot, far from all else, would have a sliver between two tears: it goes into one tear.
  private static func withoutSlivers(_ anchors: [Instant], in run: DrawnRun, _ arrows: [Arrow]) -> [Instant] {
    let needed = Set(arrows.flatMap { [$0.start, $0.end] } + run.caption.callouts.map(\.at))
    let events = Dictionary(grouping: run.localEvents.map(\.event).filter { $0.kind != .timer }, by: \.time)
    let (reach, isDecree) = (run.typicalLatency * 2, run.dialect.capabilities.has(.decree))
    return anchors.indices.filter { index in
      let at = anchors[index]
      guard index > 0, index < anchors.count - 1, at - anchors[index - 1] > reach, anchors[index + 1] - at > reach,
        !needed.contains(at), let own = events[at]
      else { return true }
      return !own.allSatisfy { $0.kind == .state && ($0.role == .preCandidate || $0.role == .follower && isDecree) }
    }.map { anchors[$0] }
  }

  /// Two columns of about one height, parted shortly before an event, where few messages are on their way.
  private static func halves(of whole: Column, _ folding: Folding, scale: Double) -> [Column] {
    let map = TimeMap(whole.time, scale: scale, start: 0)
    let lead = Elapsed(microseconds: Int64((margin - 1) / scale))
    func cost(_ instant: Instant) -> Double {
      let flying = whole.arrows.count { $0.start < instant && instant < $0.end }
      let isCrowded = whole.time.anchors.contains { instant - lead < $0 && $0 < instant + lead }
      return abs(map.position(instant) - map.end / 2) + 25 * Double(flying) + (isCrowded ? 60 : 0)
    }
    let places = whole.time.anchors.map { $0 - lead }.filter { whole.run.from < $0 && !map.isFolded($0) }
    guard let place = places.min(by: { cost($0) < cost($1) }) else { return [whole] }
    return [(whole.run.from, place), (place, whole.run.to)].map {
      column(whole.run.part(from: $0, to: $1), folding)
    }
  }

  // MARK: Scale

  /// The scale, or up to three times as much for a run so short that its remarks would be longer than its plot: there signs pile up.
  private static func stretched(_ scale: Double, besideRemarksOf column: Column) -> Double {
    let wanted = Double(min(column.run.caption.callouts.count, 5)) * 44
    let scales = stride(from: 1.0, through: 3, by: 0.25).map { scale * $0 }
    return scales.first { TimeMap(column.time, scale: $0, start: 0).end >= wanted } ?? 3 * scale
  }

  /// How much steeper than usual a few messages may be: about 45° between close lanes, and 28° where words have room along them.
  private static let mostStretch = (close: 2.2, wide: 1.2)

  /// The largest scale, up to `most`, at which a usual latency takes no more than its words need and the plot is of usual height.
  private static func roomy(_ column: Column, upTo most: Double) -> Double {
    let wanted = min(70 / Double(max(column.run.typicalLatency.microseconds, 1)), most)
    let scales = stride(from: 1.0, to: 0.4, by: -0.06).map { wanted * $0 }
    return scales.first { TimeMap(column.time, scale: $0, start: 0).end <= usualHeight } ?? 0
  }

  /// Microseconds per pixel across, of the median message.
  private static func medianSlope(of arrows: [Arrow], in story: DrawnRun, _ order: [NodeID], laneGap: Double) -> Double
  {
    let gaps = gaps(between: order, in: story, mean: laneGap)
    let places = Dictionary(
      uniqueKeysWithValues: zip(order, gaps.reduce(into: [0.0]) { $0.append($0[$0.count - 1] + $1) }))
    // Lines run from the edge of one ribbon or pill to that of another.
    func breadth(_ distance: Double) -> Double { max(distance - (story.showsGist ? 16 : 12), 1) }
    let slopes = arrows.filter { $0.landing > $0.start }.map { arrow in
      Double((arrow.landing - arrow.start).microseconds)
        / breadth(abs((places[arrow.source] ?? 0) - (places[arrow.target] ?? 0)))
    }.sorted()
    return slopes.isEmpty
      ? Double(max(story.typicalLatency.microseconds, 1)) / breadth(laneGap) : slopes[slopes.count / 2]
  }

  /// The pixels between neighbouring lanes. In a gist, the gaps beside a node that broadcasts are wider.
  static func gaps(between order: [NodeID], in story: DrawnRun, mean: Double) -> [Double] {
    let shares = LaneOrder.gaps(between: order, hubs: story.hubs)
    return shares.map { $0 * (Double(shares.count) / shares.reduce(0, +)) * mean }
  }

  /// The smallest positive distance in microseconds between two message ends on one lane.
  private static func closestEvents(_ arrows: [Arrow]) -> Int64? {
    var instants: [NodeID: [Int64]] = [:]
    for arrow in arrows {
      instants[arrow.source, default: []].append(arrow.start.microseconds)
      if arrow.fate == .received { instants[arrow.target, default: []].append(arrow.landing.microseconds) }
    }
    let distances = instants.values.flatMap { times -> [Int64] in
      let sorted = times.sorted()
      return zip(sorted, sorted.dropFirst()).map { $1 - $0 }.filter { $0 > 0 }
    }
    return distances.min()
  }
}
