import Dialects
import Facts
import Timelines

/// What a spread picture shows: one item, the chosen nodes and window, counted into the columns of the axis.
struct SpreadData {
  @Boxed private(set) var timeline: Timeline
  @Boxed private(set) var facts: RunFacts
  let spread: Spread
  /// What can be seen in the part that is drawn, and of the item.
  @Boxed private(set) var seen: RunFacts
  let seenSpread: Spread
  let method: SpreadMethod?
  /// The nodes shown, in node order.
  let nodes: [NodeID]
  let axis: SpreadAxis
  /// Those that heard by the end of the axis, in order, with the instant and the message.
  let hearers: [Hearer]
  /// Those that heard another version by then, because somebody lied, in order.
  let misled: [Misled]
  /// Both together, in order.
  let told: [Hearer]
  /// Those that heard the truth first, and take a false version number later.
  let renumbered: Set<NodeID>
  /// The nodes that told others another version.
  let liars: Set<NodeID>
  /// What they do. Only looked up.
  let lies: Set<Lie?>
  /// How many tellings of the item have a false version number and are in no column, since they were news to nobody.
  private(set) var misnumbered = 0
  /// Those that heard nothing.
  let unreached: [NodeID]
  let crashed: Set<NodeID>
  /// Message ends by column.
  private(set) var columns: [SpreadTraffic]
  /// Message ends after the last column.
  private(set) var after = SpreadTraffic()
  /// By row and column, arrivals at the nodes of the row beyond their first hearing.
  private(set) var repeats: [[Int]]
  /// How many nodes share a row; the last one may have fewer.
  let nodesPerRow: Int
  /// Whether nodes or a window were chosen.
  let isPart: Bool

  struct Hearer {
    var node: NodeID
    var time: Instant
    var message: MessageID?
    /// It heard another version first: other words, or the same under a false number.
    var isMisled = false
  }

  init(_ timeline: Timeline, _ facts: RunFacts, _ options: FigureOptions, mostRows: Int, width: Double)
    throws(DiagramError)
  {
    self.timeline = timeline
    self.facts = facts
    guard !timeline.nodes.isEmpty else { throw .noNodes }
    // The words count all nodes, whichever are drawn.
    let seen = options.window(of: facts)
    self.seen = seen
    seenSpread = try Self.item(seen, facts, options)
    let what = seenSpread.what
    guard let spread = facts.spreads.first(where: { $0.what == what }) else { throw .noNodes }
    self.spread = spread
    method = SpreadMethod(of: spread, in: timeline, told: facts.dialect)
    var isShown = [Bool](repeating: options.nodes.isEmpty, count: timeline.nodes.count)
    for node in options.nodes { isShown[Int(node.index)] = true }
    nodes = isShown.indices.filter { isShown[$0] }.map { NodeID($0) }
    let allMisled = facts.misled(about: spread)
    let lastHearing = max(spread.stretch.to, allMisled.last?.at ?? .zero)
    let axis = try Self.axis(timeline, spread, heardUntil: lastHearing, options, width: width)
    self.axis = axis
    isPart = !options.nodes.isEmpty || options.from != nil || options.to != nil
    var row = [Int32](repeating: -1, count: timeline.nodes.count)
    var hearers: [Hearer] = []
    let falsified = Set(facts.misnumberedTellings(of: spread))
    for (place, node) in spread.nodes.enumerated() where isShown[Int(node.index)] {
      guard axis.place(spread.hearings[place]) <= axis.high else { continue }
      let telling = spread.tellings[place]
      hearers.append(
        Hearer(
          node: node, time: spread.hearings[place], message: telling, isMisled: telling.map(falsified.contains) ?? false
        ))
      row[Int(node.index)] = 0
    }
    self.hearers = hearers
    renumbered = Set(seen.renumbered(in: seenSpread))
    misled = allMisled.filter { isShown[Int($0.node.index)] && axis.place($0.at) <= axis.high }
    let lies = misled.map(\.lie) + hearers.compactMap(\.message).filter { timeline.message($0).lie == .version }
    let untrue = (lies + Self.falsifications(of: spread, facts, within: axis)).map(timeline.message)
    (liars, self.lies) = (Set(untrue.map(\.source)), Set(untrue.map(\.lie)))
    misnumbered = max(0, falsified.count - hearers.count(where: \.isMisled) - spread.traffic.updates)
    let others = misled.map { one in
      let rival = facts.spreads.first { $0.what == one.version }
      let message = rival?.nodes.firstIndex(of: one.node).flatMap { rival?.tellings[$0] }
      return Hearer(node: one.node, time: one.at, message: message, isMisled: true)
    }
    // Who hears it under a false number may have heard other words for it before.
    let versions = falsified.isEmpty ? [] : facts.spreads.filter { facts.original(of: $0).what == what }
    let firsts = hearers.map { hearer in
      (hearer.isMisled ? versions : []).reduce(into: hearer) { first, rival in
        guard let place = rival.nodes.firstIndex(of: hearer.node), rival.hearings[place] < first.time else { return }
        (first.time, first.message) = (rival.hearings[place], rival.tellings[place])
      }
    }
    told = (firsts + others).sorted { $0.time < $1.time }
    for one in misled { row[Int(one.node.index)] = 0 }
    unreached = nodes.filter { row[Int($0.index)] < 0 }
    crashed = seen.crashedNodes
    nodesPerRow = (nodes.count + mostRows - 1) / mostRows
    for (place, node) in (hearers.map(\.node) + misled.map(\.node) + unreached).enumerated() {
      row[Int(node.index)] = Int32(place / nodesPerRow)
    }
    columns = Array(repeating: SpreadTraffic(), count: axis.count)
    let rows = (nodes.count + nodesPerRow - 1) / nodesPerRow
    repeats = Array(repeating: Array(repeating: 0, count: axis.count), count: rows)
    count(rows: row)
  }

  var hasMisled: Bool { told.contains(where: \.isMisled) }

  private static func item(
    _ seen: RunFacts, _ facts: RunFacts, _ options: FigureOptions
  ) throws(DiagramError) -> Spread {
    guard !facts.spreads.isEmpty else {
      let reason =
        facts.dialect.learnsNews
        ? "no node learns anything in this run; it needs 'learn' events"
        : "what nodes learn in this protocol is not meant to reach all of them; --figure convergence shows who holds what"
      throw .nothingToShow(figure: "spread", reason: reason)
    }
    if let name = options.item, !facts.spreads.contains(where: { facts.text($0.what) == name }) {
      throw .unknownItem(name, known: facts.spreads.map { facts.text($0.what) })
    }
    let chosen = options.item.map { name in seen.spreads.first { seen.text($0.what) == name } } ?? seen.chiefSpread
    guard let chosen else {
      throw .nothingToShow(figure: "spread", reason: "nobody has heard of anything by \(seen.end); show more with --to")
    }
    return chosen
  }

  /// From the start, or `from`, to `to`, or to a little after the last first hearing of any version: what follows is only
  /// repetition.
  private static func axis(
    _ timeline: Timeline, _ spread: Spread, heardUntil: Instant, _ options: FigureOptions, width: Double
  ) throws(DiagramError) -> SpreadAxis {
    let end = max(timeline.header.end, heardUntil)
    let (from, to) = (options.from ?? .zero, options.to ?? .never)
    guard from < to, from <= end else { throw .emptyWindow(from: from, to: min(to, end), end: end) }
    if let length = spread.roundLength {
      let heard = spread.round(of: heardUntil) ?? 0
      let active = max(spread.lastActiveRound, heard)
      var last = active
      if options.to == nil {
        last = min(active, max(heard + max(2, heard / 4), heard == 0 ? 10 : 1))
      } else {
        last = min(Int((to.microseconds + length.microseconds - 1) / length.microseconds), max(active, 1))
      }
      let first = Int(from.microseconds / length.microseconds) + 1
      var axis = SpreadAxis.rounds(min(first, max(last, 1)), max(last, 1), length: length)
      axis.isCut = last < active
      return axis
    }
    var last = end
    let (begun, taken) = (spread.stretch.from, heardUntil - spread.stretch.from)
    // An item that begins late would be pressed into a corner.
    if options.from == nil, options.to == nil, taken > .zero, begun - .zero > taken * 10 {
      return SpreadAxis.time(from: begun, to: min(end, heardUntil + taken), width: width)
    }
    if options.to == nil {
      let heard = heardUntil.microseconds
      last = min(end, Instant(microseconds: max(heard + heard / 4, 1)))
    } else {
      last = min(to, end)
    }
    return SpreadAxis.time(from: min(from, last), to: max(last, Instant(microseconds: 1)), width: width)
  }

  /// Whether only some of the nodes are shown.
  var isOfSome: Bool { nodes.count < timeline.nodes.count }

  // MARK: Counting

  private mutating func count(rows: [Int32]) {
    var isShown = [Bool](repeating: false, count: timeline.nodes.count)
    for node in nodes { isShown[Int(node.index)] = true }
    var columns = columns
    var after = after
    var repeats = repeats
    let axis = axis
    spread.forEachArrival(in: timeline, isOnly: facts.spreads.count == 1) { arrival in
      let node = Int(arrival.node.index)
      guard isShown[node] else { return }
      guard let column = axis.column(of: arrival.time) else {
        if arrival.time > axis.end { Self.add(arrival.fate, to: &after) }
        return
      }
      Self.add(arrival.fate, to: &columns[column])
      if arrival.fate == .known || arrival.fate == .update, rows[node] >= 0 { repeats[Int(rows[node])][column] += 1 }
    }
    self.columns = columns
    self.after = after
    self.repeats = repeats
  }

  private static func add(_ fate: SpreadArrival.Fate, to traffic: inout SpreadTraffic) {
    switch fate {
    case .news: traffic.useful += 1
    case .update: traffic.updates += 1
    case .known: traffic.repeated += 1
    case .unheeded: traffic.unheeded += 1
    case .lost(let cause): traffic.lost[Int(cause.rawValue)] += 1
    }
  }

  /// How many of the shown nodes know at each end of a column, the start of the first included.
  var coverage: [Int] {
    var counts = [Int](repeating: 0, count: axis.count + 1)
    for hearer in hearers {
      let place = axis.place(hearer.time)
      let index = max(0, Int(((place - axis.low) / axis.step).rounded(.up)))
      if index < counts.count { counts[index] += 1 }
    }
    for index in counts.indices.dropFirst() { counts[index] += counts[index - 1] }
    return counts
  }

  /// By place in ``told``: the place of who told it, where that one is shown.
  var tellers: [Int?] {
    var places: [NodeID: Int] = [:]
    return told.enumerated().map { index, hearer in
      defer { places[hearer.node] = index }
      return hearer.message.flatMap { places[timeline.message($0).source] }
    }
  }

  /// Those that heard, but would have done so sooner had a message to them not been lost. O(events).
  var delayed: Set<NodeID> {
    let hearings = Dictionary(hearers.map { ($0.node, axis.place($0.time)) }) { first, _ in first }
    let pauses = Dictionary(grouping: facts.outages.filter { $0.kind == .pause }, by: \.node)
    var delayed: Set<NodeID> = []
    spread.forEachArrival(in: timeline, isOnly: facts.spreads.count == 1) { arrival in
      guard case .lost = arrival.fate, let heard = hearings[arrival.node] else { return }
      let waking = pauses[arrival.node]?.first { $0.stretch.holds(at: arrival.time) }?.stretch.to
      if axis.place(waking ?? arrival.time) < heard { delayed.insert(arrival.node) }
    }
    return delayed
  }

  /// What all columns hold together.
  var total: SpreadTraffic {
    columns.reduce(into: SpreadTraffic(), +=)
  }

  /// What those are called that have heard nothing.
  var wordsForUnreached: String { mayStillHear ? "not yet told" : "never heard" }
  var mayStillHear: Bool { isPart || !timeline.header.isQuiet }

  /// Where the first hearing lies on the axis, or round 0.
  var firstPlace: Double { axis.isInRounds ? 0 : axis.place(spread.stretch.from) }
  /// Where the last one lies, at least a column later.
  var lastPlace: Double { max(told.last.map { axis.place($0.time) } ?? 0, firstPlace + axis.step) }

  /// How late something was heard: 0 at ``firstPlace``, 1 at ``lastPlace``.
  func lateness(_ time: Instant) -> Double { (axis.place(time) - firstPlace) / (lastPlace - firstPlace) }
}

extension SpreadData {
  /// Those too that mislead nobody, since they are withheld or told to nodes that know better; none where they might be about another item.
  /// O(events).
  fileprivate static func falsifications(of spread: Spread, _ facts: RunFacts, within axis: SpreadAxis) -> [MessageID] {
    guard !facts.liars.isEmpty, facts.spreads.allSatisfy({ facts.original(of: $0).what == spread.what }) else {
      return []
    }
    return facts.timeline.events.filter { event in
      guard event.kind == .send, axis.place(event.time) <= axis.high else { return false }
      let message = facts.message(event.message)
      return message.messageClass == .gossip && [.equivocate, .corrupt, .version, .withhold].contains(message.lie)
    }.map(\.message)
  }
}
