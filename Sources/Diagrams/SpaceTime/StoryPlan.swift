import Facts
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
    var run: DrawnRun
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
    /// How far a gist is stretched at most.
    var stretch = Stretch.flattest
  }

  /// A scale for a gist: the median message falls at `tilt` degrees, or more steeply where a usual latency would be less than `fall` pixels.
  struct Stretch: Equatable {
    var tilt: Double
    var fall: Double

    /// The best first: steep lines part, and pass pills at a distance; but words lie along lines that are not steep, and need less room
    /// between the lanes there.
    static let all = [Self(tilt: 42, fall: 100), Self(tilt: 36, fall: 86), Self(tilt: 30, fall: 72), flattest]
    static let flattest = Self(tilt: 24, fall: 60)
  }

  let grid: Grid
  /// The lanes from left to right.
  let order: [NodeID]
  let columns: [Column]
  /// Pixels per microsecond.
  let scale: Double

  /// The degrees at which the median message falls: where the page is short, as a rule, and where events are close: of
  /// many messages, of few, and of few among many lanes, where the shortest fall far more steeply.
  private static let tilts = (least: 15.5, usual: 21.0, most: 24.0, mostOfFew: 38.0, mostOfFewInFans: 30.0)
  /// A gist that falls into more pieces is better seen in a strip; the band for a prelude is one of its folds.
  private static let mostFolds = (all: 8, gist: 4)
  /// Up to this height a gist is stretched.
  private static let usualHeight = 780.0
  /// Up to this many messages a round is drawn twice or three times rather than folded.
  private static let few = 24
  private static let margin = 17.0
  /// Between lanes that are closer than this, words have no room.
  private static let leastGapBesideRemarks = 65.0

  /// The ways in which the story fits the page, the best first; each is worked out when it is asked for.
  ///
  /// - Parameter isForced: whether the last way is one that always works, however flat or long.
  static func ways(
    for story: DrawnRun, _ options: FigureOptions, hasRemarks: Bool, isForced: Bool
  ) -> some Sequence<StoryPlan> {
    let width = options.width
    let lanes = story.nodes.count
    func gap(_ room: Double) -> Double { room / Double(max(lanes - 1, 1)) }
    // Many lanes move closer to the axis, and to each other, to leave the remarks their place.
    let inset = Phases(of: story) == nil ? 0 : Phases.breadth
    let first = (lanes > 3 ? Metrics.downFirstLane - 10 : Metrics.downFirstLane) + inset
    let narrow = max(gap(width - first - 262), min(leastGapBesideRemarks, gap(width - first - 208)))
    let besideRemarks = Grid(
      columns: 1, hasMargin: true, firstLane: first,
      laneGap: lanes > 3 ? narrow : Metrics.downLaneGap + (width - 700) / 3 - inset / 2, height: 1_050)
    let wide = Grid(
      columns: 1, hasMargin: false, firstLane: Metrics.downFirstLane + inset,
      laneGap: gap(width - Metrics.downFirstLane - inset - 62), height: 1_050)
    let two = Grid(
      columns: 2, hasMargin: false, firstLane: wide.firstLane, laneGap: gap(width / 2 - wide.firstLane - 40),
      height: 1_050)
    let hasMargin = hasRemarks && width >= 620 && besideRemarks.laneGap >= leastGapBesideRemarks
    let grids = (hasMargin ? [besideRemarks] : []) + (hasMargin && lanes <= 3 ? [] : [wide])
    let single = grids.flatMap { grid in
      (story.showsGist ? Stretch.all : [.flattest]).map { stretch in
        var grid = grid
        grid.stretch = stretch
        return grid
      }
    }
    let tall = grids.map { grid in
      var grid = grid
      grid.height = 1_500
      return grid
    }
    let most = isForced ? SpaceTimeFigure.mostArrows : SpaceTimeFigure.mostStoryArrows
    var order = LaneOrder.arranged(story.nodes, cuts: story.facts.cuts.map(\.sides))
    if story.showsGist, options.nodes.isEmpty {
      order = LaneOrder.untangled(story: story, order, for: Gist(of: story, refusal: .omitted).arrows)
    }
    let gist = story.showsGist ? Folding(Gist(of: story, refusal: .nearest(among: order))) : nil
    let (spare, all) = (gist ?? Folding(story, minimumRepeats: 3), gist ?? Folding(story, minimumRepeats: 1))
    var ways = gist == nil && spare.arrows.count <= few ? [(spare, single[0], tilts.least)] : []
    if all.arrows.count <= most {
      ways += (single + (two.laneGap >= 95 ? [two] : []) + tall).map { (all, $0, tilts.least) }
      if isForced { ways.append((all, tall[tall.count - 1], 5)) }
    }
    return ways.lazy.filter { isForced || !$0.0.arrows.isEmpty }.compactMap { [order] folding, grid, tilt in
      StoryPlan(story, folding, grid, order, leastTilt: tilt, takesAnyHeight: tilt < tilts.least)
    }
  }

  /// The rounds that repeat at least so often, and the messages that are left.
  private struct Folding {
    let repeats: [Rounds.Repeat]
    let arrows: [Arrow]

    init(_ gist: Gist) { (repeats, arrows) = ([], gist.arrows) }

    init(_ story: DrawnRun, minimumRepeats: Int) {
      repeats = Rounds.repeats(in: story, minimum: minimumRepeats)
      let hidden = Set(repeats.flatMap(\.arrows))
      arrows = story.arrows.enumerated().filter { !hidden.contains($0.offset) }.map(\.element)
    }
  }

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
    // The lines of a gist are worth their room, as long as a page of the usual height has it.
    let stretched = max(
      scale(at: grid.stretch.tilt), grid.stretch.fall / Double(max(story.typicalLatency.microseconds, 1)))
    var scale = story.showsGist ? stretched : min(max(scale(at: Self.tilts.usual), apart), scale(at: most))
    let mostFolds =
      story.showsGist && !takesAnyHeight ? Self.mostFolds.gist - (story.from > .zero ? 1 : 0) : Self.mostFolds.all
    while true {
      let columns = grid.columns == 1 ? [whole] : Self.halves(of: whole, folding, scale: scale)
      let maps = columns.map { TimeMap($0.time, scale: scale, start: 0) }
      let height = story.showsGist && scale > usual ? Self.usualHeight : grid.height
      let fits = maps.allSatisfy { $0.end <= height && $0.folds.count <= mostFolds }
      // Many lines between close lanes, on half a page: they are better off with all of its width.
      let isCramped =
        story.showsGist && grid.hasMargin && folding.arrows.count > Self.few && maps[0].end < Self.usualHeight * 0.55
      if isCramped, !takesAnyHeight { return nil }
      if fits && columns.count == grid.columns || takesAnyHeight && scale <= least {
        (self.grid, self.order, self.columns, self.scale) = (grid, order, columns, scale)
        return
      }
      guard scale > least else { return nil }
      scale = max(scale * 0.94, least)
    }
  }

  // MARK: Time

  private static func column(_ run: DrawnRun, _ folding: Folding) -> Column {
    let arrows = folding.arrows.filter { $0.end >= run.from && $0.start <= run.to }
    var anchors = run.drawnInstants
    for arrow in arrows {
      anchors.append(arrow.start)
      if arrow.fate != .onItsWay { anchors.append(arrow.end) }
    }
    anchors = Array(Set(anchors)).sorted().filter(run.contains)
    let lastAnchor = anchors.last ?? run.from
    // After the gist only rounds are worth a fold.
    let isOver = run.showsGist && !run.arrows.contains { $0.messageClass == .append && $0.start > lastAnchor }
    let time = TimeMap.Plan(
      from: run.from, to: run.to, anchors: anchors,
      flights: arrows.map { ($0.start, min($0.end, run.to)) } + run.doubts,
      repeats: folding.repeats.map { ($0.from, $0.to, $0.words(atEnd: $0.from >= lastAnchor)) },
      margin: margin, foldLength: Metrics.downFold, threshold: run.showsGist ? 130 : 60,
      // Steps without events are as long as others.
      maximumFolds: run.facts.header.isOrder ? 0 : 40,
      shortestTail: Elapsed(microseconds: (run.to - run.from).microseconds / (isOver ? 1 : 5)))
    return Column(run: run, arrows: arrows, time: time)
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

  /// Microseconds per pixel across, of the median message.
  private static func medianSlope(of arrows: [Arrow], in story: DrawnRun, _ order: [NodeID], laneGap: Double) -> Double
  {
    let places = Dictionary(uniqueKeysWithValues: order.enumerated().map { ($1, $0) })
    // Lines run from the edge of one ribbon or pill to that of another.
    func breadth(_ gaps: Int) -> Double { max(Double(gaps) * laneGap - 12, 1) }
    let slopes = arrows.filter { $0.end > $0.start }.map { arrow in
      Double((arrow.end - arrow.start).microseconds)
        / breadth(abs((places[arrow.source] ?? 0) - (places[arrow.target] ?? 0)))
    }.sorted()
    return slopes.isEmpty ? Double(max(story.typicalLatency.microseconds, 1)) / breadth(1) : slopes[slopes.count / 2]
  }

  /// The smallest positive distance in microseconds between two message ends on one lane.
  private static func closestEvents(_ arrows: [Arrow]) -> Int64? {
    var instants: [NodeID: [Int64]] = [:]
    for arrow in arrows {
      instants[arrow.source, default: []].append(arrow.start.microseconds)
      if arrow.fate == .received { instants[arrow.target, default: []].append(arrow.end.microseconds) }
    }
    let distances = instants.values.flatMap { times -> [Int64] in
      let sorted = times.sorted()
      return zip(sorted, sorted.dropFirst()).map { $1 - $0 }.filter { $0 > 0 }
    }
    return distances.min()
  }
}
