import Facts
import Timelines

// A node that broadcasts from the outermost lane sends a bundle of nearly parallel lines past all others, and each seems to be relayed
// by the nodes that it passes. From the middle they part.

extension LaneOrder {
  /// What the lines of an election cost more than others: where two of them cross, where one passes a lane, and where a ribbon.
  struct VoteCosts {
    var crossing = 0.0
    var passing = 0.0
    var ribbon = 0.0
    /// For any line that runs right through the end of another, and less as it keeps off.
    var merging = 0.0
  }

  /// The best few orders of the lanes, in which `arrows` are easy to follow, keep off ribbons and the arrows of clients, and no cut is shown
  /// worse; each with what it costs more than the first. `order` itself where lanes or arrows are too many.
  ///
  /// From several orders on, it moves the lane, or swaps the two, by which most is gained, as long as that helps. O(lanes² · arrows²) a move.
  ///
  /// - Parameter isEven: whether all lanes stand equally far apart, as where time runs right.
  static func choices(
    for story: DrawnRun, _ order: [NodeID], arrows: [Arrow], votes: VoteCosts = .init(), isEven: Bool = false
  ) -> [(order: [NodeID], excess: Double)] {
    guard order.count <= 9, arrows.count <= SpaceTimeFigure.mostStoryArrows else { return [(order, 0)] }
    var tangle = Tangle(arrows, given: order, in: story, votes: votes)
    if isEven { tangle.hubs = [] }
    let first = improved(order, tangle)
    let half = order.count / 2
    let others = [Array(first.order.reversed()), Array(order[half...] + order[..<half])].map { improved($0, tangle) }
    let best = others.reduce(first) { $1.cost < $0.cost ? $1 : $0 }
    var known: Set<[NodeID]> = [best.order]
    let near = (([first] + others).map(\.order) + neighbours(of: best.order)).filter { known.insert($0).inserted }
      .map { (order: $0, excess: max(tangle.cost(of: $0) - best.cost, 0)) }
    return [(best.order, 0)] + near.sorted { $0.excess < $1.excess }.prefix(9)
  }

  /// How often the lines that a reader counts cross each other on lanes in this order; a crossing with another line is half of one.
  static func knots(of arrows: [Arrow], in story: DrawnRun, _ order: [NodeID]) -> Int {
    let costs = [0, 1].map { Tangle(arrows, given: order, in: story, votes: .init(crossing: $0)).cost(of: order) }
    return Int((costs[1] - costs[0]).rounded())
  }

  /// The nodes that ask for votes or, where none does, send entries. The steepest lines, and most words, are beside them.
  static func hubs(of arrows: [Arrow]) -> Set<NodeID> {
    let asks = arrows.filter { $0.messageClass == .ask }
    return Set((asks.isEmpty ? arrows.filter { $0.messageClass == .append } : asks).map(\.source))
  }

  /// How the gaps between the lanes of a story compare: those beside `hubs` are wider, and far wider beside the only one among many lanes.
  static func gaps(between order: [NodeID], hubs: Set<NodeID>) -> [Double] {
    let share = order.count > 6 && hubs.count == 1 ? 1.9 : 1.35
    return zip(order, order.dropFirst()).map { hubs.contains($0) || hubs.contains($1) ? share : 1 }
  }

  /// The orders in which one lane has moved, or two have swapped places.
  private static func neighbours(of order: [NodeID]) -> [[NodeID]] {
    order.indices.flatMap { from in
      order.indices.filter { $0 != from }.flatMap { to in
        var (moved, swapped) = (order, order)
        moved.insert(moved.remove(at: from), at: to)
        swapped.swapAt(from, to)
        return from + 1 < to ? [moved, swapped] : [moved]
      }
    }
  }

  private static func improved(_ order: [NodeID], _ tangle: Tangle, where isAllowed: ([NodeID]) -> Bool = { _ in true })
    -> (order: [NodeID], cost: Double)
  {
    var best = (order: order, cost: tangle.cost(of: order))
    for _ in 0..<2 * order.count {
      let before = best
      for candidate in neighbours(of: before.order) where isAllowed(candidate) {
        let cost = tangle.cost(of: candidate)
        if cost < best.cost { best = (candidate, cost) }
      }
      if best.order == before.order { break }
    }
    return best
  }
}

/// How hard it is to follow some messages over lanes in one order or another.
private struct Tangle {
  private struct Line {
    var source: Int
    var target: Int
    /// In typical latencies.
    var start: Double
    var end: Double
    /// How much it matters that it is easily followed: most where it is lost by chance, or the only one of its type; then where it elects or commits.
    var weight: Double
    /// Whether it asks for a vote, or gives one.
    var isVote: Bool
    /// Whether it is such a line or an acknowledgement, in a gist: there a reader counts those.
    var isCounted: Bool
  }

  /// By places in the given order: a node whose answer is not needed, the one whose answer decides that round, and who counts them.
  private typealias Latecomer = (node: Int, decider: Int, counter: Int)

  private let lines: [Line]
  private let latecomers: [Latecomer]
  /// The pairs of lines that are under way together, and do not leave together.
  private let meetings: [(Int, Int)]
  /// By place in the given order: when lines begin and end on the lane.
  private let ends: [[Double]]
  private let places: [NodeID: Int]
  private let cuts: [Cut]
  /// Who leads while a wall stands, and the nodes behind that.
  private let walledOff: [(leader: NodeID, others: Set<NodeID>)]
  /// By place in the given order: when a lane is a ribbon or down, and when a client comes to it.
  private let ribbons: [[ClosedRange<Double>]]
  private let clients: [[Double]]
  var hubs: Set<NodeID>
  private let votes: LaneOrder.VoteCosts

  /// What a lane that is passed costs, and what it costs more where a line begins or ends there; a crossing; two lanes that swap sides; a side of a
  /// cut that is torn apart.
  private static let costs = (passing: 0.9, grazing: 5.0, crossing: 0.7, swap: 0.1, cut: 1_000.0)
  /// What passing a ribbon costs more, to any line and to one of an election; a line through the arrow of a client; two heads at one place; a client
  /// without room for its words.
  private static let surcharges = (ribbon: 1.2, voteUnderRibbon: 3.0, client: 3.0, merging: 2.5, wedgedClient: 12.0)
  /// What two heads at one place cost more where a reader counts them.
  private static let mergingOfCounted = 6.0
  /// What a late answer costs on the side of the one that decides: it takes the room for the tally.
  private static let costOfLatecomer = 1.2
  /// What a lane costs between a leader and its wall: the rounds that die there are drawn only from the next lane.
  private static let costOfScreen = 0.5
  /// In latencies: a line that passes so near to the end of another one seems to end there too.
  private static let near = 0.2

  init(_ arrows: [Arrow], given order: [NodeID], in story: DrawnRun, votes: LaneOrder.VoteCosts) {
    self.votes = votes
    let places = Dictionary(uniqueKeysWithValues: order.enumerated().map { ($1, $0) })
    let unit = Double(max(story.typicalLatency.microseconds, 1))
    let types = Dictionary(grouping: arrows, by: \.type)
    func decides(_ arrow: Arrow) -> Bool {
      story.facts.leaderships.contains { $0.node == arrow.target && $0.stretch.from == arrow.end }
        || story.isDistilled && [.yes, .ok].contains(arrow.messageClass) && story.bringsAbout(arrow)
    }
    let deciding = story.showsGist ? arrows.filter { $0.isAnswer && decides($0) } : []
    latecomers = deciding.flatMap { last -> [Latecomer] in
      let round = arrows.first { $0.arrival == last.departure }?.departure
      let unanswered = arrows.filter { request in
        request.departure == round && request.fate == .received && !arrows.contains { $0.departure == request.arrival }
      }
      return unanswered.map { (places[$0.target] ?? 0, places[last.source] ?? 0, places[last.target] ?? 0) }
    }
    let lines = arrows.map {
      Line(
        source: places[$0.source] ?? 0, target: places[$0.target] ?? 0, start: Double($0.start.microseconds) / unit,
        end: Double($0.landing.microseconds) / unit,
        weight: $0.isLostByChance || types[$0.type]?.count == 1 && $0.messageClass != .append
          ? 4 : decides($0) ? 2.5 : 1,
        isVote: $0.messageClass == .ask || $0.messageClass == .yes,
        isCounted: story.isDistilled && [.ask, .yes, .ok].contains($0.messageClass))
    }
    meetings = lines.indices.flatMap { one in
      lines.indices[..<one].filter {
        lines[$0].start != lines[one].start && lines[$0].start < lines[one].end && lines[one].start < lines[$0].end
      }.map { (one, $0) }
    }
    ends = order.indices.map { lane in
      Array(Set(lines.filter { $0.source == lane }.map(\.start) + lines.filter { $0.target == lane }.map(\.end)))
    }
    var known: Set<[[NodeID]]> = []
    // A cut of some links has no wall in any order.
    let walled = story.facts.cuts.filter { $0.isComplete(among: story.timeline.nodes.count) }
    (self.lines, self.places, cuts) = (lines, places, walled.filter { known.insert($0.sides).inserted })
    walledOff = cuts.flatMap { cut in
      story.facts.leaderships.filter {
        $0.stretch.holds(at: cut.stretch.from) || cut.stretch.holds(at: $0.stretch.from)
      }.map { lead in
        (lead.node, Set(cut.sides.filter { !$0.contains(lead.node) }.joined()))
      }
    }
    func time(_ instant: Instant) -> Double { Double(instant.microseconds) / unit }
    ribbons = order.map {
      Lane($0, in: story).stretches.filter { $0.condition.isRibbon || $0.condition.isDown }
        .map { time($0.from)...time($0.to) }
    }
    clients = order.map { node in
      story.localEvents.filter { $0.event.kind == .request && $0.event.node == node }.map { time($0.event.time) }
    }
    hubs = story.hubs.isEmpty ? LaneOrder.hubs(of: story.arrows) : story.hubs
  }

  func cost(of order: [NodeID]) -> Double {
    let given = order.map { places[$0] ?? 0 }
    let swaps = given.indices.reduce(0) { sum, place in sum + given[..<place].count { $0 > given[place] } }
    let torn = LaneOrder.brokenSides(order, cuts.map(\.sides))
    // Between close lanes, what a client asks for has room for its words only at the edge and beside a hub.
    let wedged =
      order.count > 6 && !hubs.isEmpty
      ? order.indices.dropFirst().count { !clients[given[$0]].isEmpty && hubs.isDisjoint(with: order[($0 - 1)...$0]) }
      : 0
    return cost(ofLinesIn: order) + Self.surcharges.wedgedClient * Double(wedged) + Self.costs.swap * Double(swaps)
      + Self.costs.cut * Double(torn) + Self.costOfScreen * Double(screens(in: order))
  }

  /// How many lanes stand between leaders and their walls.
  private func screens(in order: [NodeID]) -> Int {
    walledOff.reduce(0) { sum, wall in
      guard let place = order.firstIndex(of: wall.leader) else { return sum }
      return sum + (order.indices.filter { wall.others.contains(order[$0]) }.map { abs($0 - place) - 1 }.min() ?? 0)
    }
  }

  private func cost(ofLinesIn order: [NodeID]) -> Double {
    let given = order.map { places[$0] ?? 0 }
    var place = given
    for (index, lane) in given.enumerated() { place[lane] = index }
    let positions = LaneOrder.gaps(between: order, hubs: hubs).reduce(into: [0.0]) { $0.append($0[$0.count - 1] + $1) }
    let crowding = latecomers.count { (place[$0.node] < place[$0.counter]) == (place[$0.decider] < place[$0.counter]) }
    var cost = Self.costOfLatecomer * Double(crowding)
    for line in lines {
      let (from, to) = (place[line.source], place[line.target])
      func time(at position: Double) -> Double {
        line.start + (line.end - line.start) * (position - positions[from]) / (positions[to] - positions[from])
      }
      for passed in min(from, to) + 1..<max(from, to) {
        let at = time(at: positions[passed])
        let miss = ends[given[passed]].reduce(Double.infinity) { min($0, abs($1 - at)) } / Self.near
        cost += line.weight * (Self.costs.passing + (miss < 1 ? Self.costs.grazing + votes.merging * (1 - miss) : 0))
        if line.isVote { cost += votes.passing }
        if ribbons[given[passed]].contains(where: { $0.contains(at) }) {
          cost += line.isVote ? Self.surcharges.voteUnderRibbon + votes.ribbon : Self.surcharges.ribbon
        }
      }
      // Clients come from the left. What a request sets off leaves beside it in any order.
      for lane in min(from, to) + 1...max(from, to) {
        for request in clients[given[lane]] where request != line.start {
          if abs(request - time(at: positions[lane] - 0.35)) < 2 * Self.near { cost += Self.surcharges.client }
        }
      }
    }
    func across(_ line: Line, at time: Double) -> Double {
      let (from, to) = (positions[place[line.source]], positions[place[line.target]])
      return from + (to - from) * (time - line.start) / max(line.end - line.start, 1e-9)
    }
    for (one, other) in meetings {
      let (one, other) = (lines[one], lines[other])
      let (first, last) = (max(one.start, other.start), min(one.end, other.end))
      let (before, after) = (
        across(one, at: first) - across(other, at: first), across(one, at: last) - across(other, at: last)
      )
      // Lines that come from one side and end together are seen as one.
      let side = (place[one.source] - place[one.target]) * (place[other.source] - place[other.target])
      if one.target == other.target, side > 0, abs(one.end - other.end) < Self.near {
        let overlap = one.isCounted && other.isCounted ? 1 - abs(one.end - other.end) / Self.near : 0
        cost += Self.surcharges.merging + Self.mergingOfCounted * overlap
      }
      guard before * after < -1e-9 else { continue }
      let share = one.isVote && other.isVote ? 1 : Double([one, other].count(where: \.isCounted)) / 2
      cost += Self.costs.crossing * max(one.weight, other.weight) + share * votes.crossing
    }
    return cost
  }
}

extension LaneOrder {
  /// The best order for a plot whose lanes stand at equal distances.
  static func evenlyUntangled(_ lanes: [NodeID], for arrows: [Arrow], in story: DrawnRun) -> [NodeID] {
    choices(for: story, lanes, arrows: arrows, votes: votesBetweenEvenLanes, isEven: true)[0].order
  }

  /// The best order that is found in which those of `lanes` that are among `others` stand as they do there.
  static func evenlyUntangled(_ lanes: [NodeID], for arrows: [Arrow], in story: DrawnRun, keeping others: [NodeID])
    -> [NodeID]
  {
    let kept = others.filter(lanes.contains)
    var queue = kept[...]
    let start = lanes.map { kept.contains($0) ? queue.removeFirst() : $0 }
    var tangle = Tangle(arrows, given: start, in: story, votes: votesBetweenEvenLanes)
    tangle.hubs = []
    return improved(start, tangle) { $0.filter(kept.contains) == kept }.order
  }

  private static let votesBetweenEvenLanes = VoteCosts(crossing: 3, ribbon: 8, merging: 10)
}
