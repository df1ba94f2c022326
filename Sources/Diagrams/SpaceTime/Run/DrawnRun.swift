import Dialects
import Facts
import Telling
import Timelines

/// The part of a timeline that one picture tells: its window, its lanes and the messages between them.
struct DrawnRun {
  @Boxed private(set) var timeline: Timeline
  @Boxed private(set) var facts: RunFacts
  /// The facts of the part that is drawn.
  @Boxed private(set) var seen: RunFacts
  /// What is said of it; empty where a picture has no room for words.
  var caption: Caption
  /// What the picture covers.
  private(set) var from: Instant
  private(set) var to: Instant
  /// The nodes that get a lane, in timeline order; ``LaneOrder`` arranges them.
  private(set) var nodes: [NodeID]
  /// Messages with an end inside the window and both nodes on lanes, by start.
  private(set) var arrows: [Arrow] = []
  /// How many of them are of each class, by its raw value; in a part, of the whole.
  private(set) var countsByClass = MessageClass.allCases.map { _ in 0 }
  /// Messages of the run that the window or the choice of nodes leaves out.
  private(set) var outside = 0
  /// Messages a node sent to itself inside the window; they have no slant and are drawn as dots.
  private(set) var selfMessages: [(message: Int, node: NodeID, at: Instant)] = []
  /// The median time from send to receipt (of an even sample when there are many), or a hundredth of the window when
  /// nothing is known of it.
  private(set) var typicalLatency = Elapsed.zero
  /// The same, where some message shows it.
  private(set) var usualLatency: Elapsed?
  private let flights: [Flight]
  /// By type and class: what messages are called, once one has been met.
  private var messageWords: [Arrow.Names?] = []

  /// Nil as long as every message has its send.
  private var departures: Departures?

  /// Nil unless logical clocks are asked for.
  var stamps: ClockStamps?
  /// Whether its picture, or a crowded enlargement of it, may do with the ``Gist``.
  var allowsGist = false
  /// Whether its ends were asked for, so that its axis reaches both however little is drawn there.
  private(set) var keepsEnds = false
  /// Whether its picture draws the ``Gist`` and counts the rest.
  var showsGist = false
  /// Whether that is of a few incidents among three nodes. There an election has room for what goes to a node that is down, and for the
  /// answers to the first round of its winner.
  var isGistOfThree = false
  /// Whether its picture is the texture of a ``Chronicle``: faults and leaders with words at their marks.
  var isChronicle = false
  /// Whether it is drawn message by message below a chronicle.
  var enlargesChronicle = false
  /// In the overview of a chronicle, what is left to its enlargement.
  var churn: Churn?
  /// Whether its picture draws the ``CausalChains`` and counts the rest.
  var showsChains = false
  /// Whether its picture is on the scale of an outage and not of its messages: it draws ``DecisiveArrows``, and times its standstills.
  var showsDecisive = false
  /// In the story of a ``LongChain``, a ``witness`` or a ``hub``, its key messages: its plan draws these and chooses no others.
  var chosen: [Arrow]?
  /// In the story of a run in which all tell all, the node that stands for the others.
  var witness: NodeID?
  /// In a story on the lanes of a few participants, the node that asks them all.
  var hub: NodeID?
  /// Whether it is drawn as a ``Rumor``.
  var isRumor = false
  /// Whether it is drawn as a ``Duel``.
  var followsAcceptor = false
  /// Whether it is the part of a run that an ``Abdication`` fills, so that this needs no enlargement.
  var framesAbdication = false
  /// Where its overview ends in a tear: from when on nothing but routine follows.
  var lastTear: Instant?
  /// In a story, the long times between incidents in which nothing but routine commands happens: folds count those.
  private(set) var lulls: [ClosedRange<Instant>] = []
  var showsKeyMessages: Bool { showsGist || showsChains }
  /// Where its picture has a wall for a cut of some links.
  var severance: Severance?
  /// Whether a strip of it may count the messages that would hide each other, in place of drawing them.
  var sparesCrowds = false
  /// Whether a candidacy that is too short for its hatching only colours the lane.
  var sparesSlivers: Bool { showsGist || CausalChains.apply(to: self) }
  /// Whether its picture may choose the order of the lanes. That hides nothing, so that it may where a rule is broken too.
  var mayRearrange = false
  /// The nodes that have no lane because they have no part in the run.
  var idleNodes: [NodeID] = []

  var dialect: Dialect { facts.dialect }
  /// What happened on lanes and to the network, messages left out, in order: of the whole run.
  private var quietEvents: [(index: Int, event: Event)]
  /// The same by lane.
  let nodeEvents: [NodeID: [Event]]
  /// The states of nodes that only the run's own system knows, in its words.
  var states: [NodeID: [(at: Instant, word: String)]]
  /// Whether those are the values that replicas hold.
  var showsHoldings = false
  /// What its lanes show beside roles.
  var stages: [Stage] = []
  /// Whether those tell what each node is left with, as in a ``CutStrip``.
  var showsOutcomes = false
  /// When nodes entered a state of which no line tells, only what others say of them.
  let concluded: [NodeID: Set<Instant>]
  /// The first event of each node, when that is well inside the run: before it nothing is known of the node.
  let firstSeen: [NodeID: Instant]
  /// The rows of the dialect's milestones that occur in the whole run.
  let milestoneRanks: Set<Int>
  /// Nil where none is tossed.
  let coins: Coins?
  /// What stands under the names of nodes that have a part of their own, or no log.
  let titles: [NodeID: String]

  init(
    _ timeline: Timeline, _ facts: RunFacts, seen: RunFacts? = nil, caption: Caption? = nil, options: FigureOptions
  ) throws(DiagramError) {
    self.timeline = timeline
    self.facts = facts
    let seen = seen ?? (caption == nil ? options.seen(of: facts) : facts)
    self.seen = seen
    self.caption = caption ?? Caption(of: seen)
    flights = timeline.flights()
    firstSeen = Self.lateNodes(timeline)
    coins = Coins(of: facts)
    titles = LaneTitle.words(in: timeline, facts)
    milestoneRanks = Set(facts.milestones.lazy.map(\.rank))
    quietEvents = timeline.events.enumerated().compactMap {
      $1.isMessage || $1.kind == .note && timeline.isBookkeeping($0, in: facts.dialect) ? nil : ($0, $1)
    }
    nodeEvents = Dictionary(grouping: quietEvents, by: \.event.node).mapValues { $0.map(\.event) }
    let own = quietEvents.filter { step in
      step.event.kind == .state && step.event.role == .member
        && timeline.roleWord(ofEvent: step.index) != Role.member.word
    }
    states = Dictionary(grouping: own, by: \.event.node).mapValues { steps in
      steps.map { ($0.event.time, timeline.roleWord(ofEvent: $0.index)) }
    }
    let unprinted = quietEvents.filter { step in
      step.event.kind == .state && step.event.provenance == .inferred && timeline.sourceLine(ofEvent: step.index) == nil
    }
    concluded = Dictionary(grouping: unprinted, by: \.event.node).mapValues { Set($0.map(\.event.time)) }
    let end = max(timeline.header.end, Instant(microseconds: 1))
    from = max(options.from ?? .zero, min(.zero, timeline.events.first?.time ?? .zero))
    to = min(options.to ?? end, end)
    guard from < to else { throw .emptyWindow(from: from, to: options.to ?? end, end: end) }
    nodes = options.nodes.isEmpty ? timeline.nodeIDs : options.nodes
    guard !nodes.isEmpty else { throw .noNodes }
    collectArrows()
  }

  /// The same story between two instants of it, without looking at the whole timeline again.
  func part(from: Instant, to: Instant) -> DrawnRun {
    var part = self
    (part.from, part.to) = (from, to)
    // Arrows are in order of their starts, so that what begins too late need not be looked at.
    part.arrows = arrows[..<arrows.partitioningIndex { $0.start > to }].filter { $0.end >= from }
    part.selfMessages = selfMessages.filter { part.contains($0.at) }
    part.outside = total - Set(part.arrows.map(\.message)).count - part.selfMessages.count
    return part
  }

  /// The same, knowing only what can be seen between its ends: a cut or a leader of another time has no say in its lanes and key messages.
  var asWindow: DrawnRun {
    var story = self
    (story.facts, story.keepsEnds) = (seen, true)
    // Who lies, and what is settled already, holds in it too.
    (story.facts.liars, story.facts.equivocations) = (facts.liars, facts.equivocations)
    story.facts.decided = facts.decided.filter { $0.at <= to }
    story.facts.commitments = facts.commitments.filter { $0.at <= to }
    story.facts.transaction = facts.transaction
    return story
  }

  /// The same as if the network were never cut, to arrange the lanes of a time in which it is not; no panel is drawn of it.
  var withoutCuts: DrawnRun {
    var story = self
    story.facts.cuts = []
    return story
  }

  /// The same story on some of its lanes. Its arrows stay, for the words of folds: a panel is given those that it draws.
  func narrowed(to lanes: [NodeID]) -> DrawnRun {
    var story = self
    story.nodes = nodes.filter(lanes.contains)
    story.selfMessages = selfMessages.filter { lanes.contains($0.node) }
    return story
  }

  /// The same story with some of its messages, to choose among; no panel is drawn of it.
  func with(only arrows: [Arrow]) -> DrawnRun {
    var story = self
    story.arrows = arrows
    return story
  }

  /// The same story without the commits by which the other nodes learn of the first one of an entry, and without those of
  /// entries that nobody has asked for, unless a remark tells of them.
  ///
  /// - Parameter steps: those whose commits stay in any case.
  func withFirstCommits(and steps: Set<NodeStep> = []) -> DrawnRun {
    var (story, committed) = (self, Set<Int>())
    story.quietEvents.removeAll { _, event in
      guard event.kind == .commit else { return false }
      let entry = timeline.entries[event.entry]
      let isFirst = committed.insert(entry.index).inserted
      if steps.contains(event.step) { return false }
      return !isFirst || isFiller(entry.value) && !caption.callouts.contains { $0.at == event.time }
    }
    return story
  }

  /// The same story without the commits of which no remark tells.
  var withToldCommits: DrawnRun {
    var story = self
    story.quietEvents.removeAll { _, event in
      event.kind == .commit && !caption.callouts.contains { $0.at == event.time }
    }
    return story
  }

  /// The same story without the signs and remarks of the commands in some ``lulls``.
  func folding(_ lulls: [ClosedRange<Instant>]) -> DrawnRun {
    var story = self
    story.lulls = lulls
    let isInLull = story.isInLull
    story.quietEvents.removeAll { [.request, .response, .commit].contains($1.kind) && isInLull($1.time) }
    story.caption.callouts.removeAll { isInLull($0.at) }
    return story
  }

  /// Whether it is the value of an entry that no client has asked for, such as the first of a new leader.
  func isFiller(_ value: LabelID) -> Bool { value != .empty && timeline.text(value) == dialect.capabilities.filler }

  /// Number of messages of the whole run.
  var total: Int { timeline.messages.count }

  var window: ClosedRange<Instant> { from...to }

  func contains(_ instant: Instant) -> Bool { from <= instant && instant <= to }

  /// Instants that its axis has to reach: what lanes were at the beginning stands there, and a part of a run ends where it is said
  /// to end. A whole run may end after its last event.
  var bounds: [Instant] { keepsEnds || to < timeline.header.end ? [from, to] : [from] }

  /// Events of the window that belong to a lane or to the network, without messages.
  var localEvents: [(index: Int, event: Event)] {
    let shown = Set(nodes)
    if shown.count == timeline.nodes.count { return Array(quietEventsOfWindow) }
    return quietEventsOfWindow.filter { $0.event.node == .network || shown.contains($0.event.node) }
  }

  /// Those of all nodes from the beginning of the run.
  func localEvents(until end: Instant) -> ArraySlice<(index: Int, event: Event)> {
    quietEvents[..<quietEvents.partitioningIndex { $0.event.time > end }]
  }

  private var quietEventsOfWindow: ArraySlice<(index: Int, event: Event)> {
    let begun = quietEvents[quietEvents.partitioningIndex { $0.event.time >= from }...]
    return begun[..<begun.partitioningIndex { $0.event.time > to }]
  }

  /// Nodes that first appear after a fiftieth of the run, with that instant.
  private static func lateNodes(_ timeline: Timeline) -> [NodeID: Instant] {
    var first: [NodeID: Instant] = [:]
    for event in timeline.events where event.kind != .drop && event.node != .network && first[event.node] == nil {
      first[event.node] = event.time
      if first.count == timeline.nodes.count { break }
    }
    let early = Instant(microseconds: timeline.header.end.microseconds / 50)
    return first.filter { $0.value > early }
  }

  /// The log lines that a message was read from: its send, then its receipt.
  func sourceLines(of message: Int) -> [SourceLine] {
    [flights[message].send, flights[message].receive].compactMap { $0.flatMap(timeline.sourceLine(ofEvent:)) }
  }

  /// The index up to which a simulated node commits because a message has come: what that has told it of commitment.
  func commitment(broughtBy arrow: Arrow) -> Int? {
    guard case .simulated = timeline.header.source, !arrow.isDuplicate, let receipt = flights[arrow.message].receive
    else { return nil }
    let step = timeline.events[(receipt + 1)...].prefix {
      $0.time == arrow.end && $0.node == arrow.target && $0.kind != .receive
    }
    return step.last { $0.kind == .commit }.map { timeline.entries[$0.entry].index }
  }

  /// Whether clients ask too often for each request to have an arrow; half as often will do of steady clients or beside many outages, and far less where an
  /// answer would stand on its request.
  var hasBurstOfRequests: Bool {
    let most = facts.hasSteadyClients || showsGist && hasManyOutages ? 12 : 24
    return quietEventsOfWindow.count { $0.event.kind == .request } > (showsDecisive && facts.isImported ? 2 : most)
  }

  private mutating func collectArrows() {
    // Tables instead of sets: they are asked for every message.
    var isShown = [Bool](repeating: false, count: timeline.nodes.count)
    for node in nodes { isShown[Int(node.index)] = true }
    func shows(_ node: NodeID) -> Bool { node != .network && isShown[Int(node.index)] }
    let kinds = MessageClass.allCases.count
    messageWords = Array(repeating: nil, count: timeline.labels.count * kinds)
    let (telling, hasWaits) = (tellingMessages, timeline.hasWaits)
    let simulated = if case .simulated = timeline.header.source { true } else { false }
    usualLatency = Self.medianLatency(of: flights, in: timeline, simulated: simulated)
    typicalLatency =
      usualLatency ?? Elapsed(microseconds: (to - from).microseconds / 100)
    let crashes = Dictionary(grouping: facts.outages.filter(\.isDown), by: \.stretch.from)
    arrows.reserveCapacity(to == timeline.header.end && from <= .zero ? flights.count : 0)
    for flight in flights {
      let message = timeline.message(flight.message)
      guard shows(message.source), shows(message.target) else {
        outside += 1
        continue
      }
      let key = Int(message.type.index) * kinds + Int(message.messageClass.rawValue)
      let known = messageWords[key]
      let words = known ?? words(of: message)
      if case nil = known { messageWords[key] = words }
      if flight.send == nil, departures == nil { departures = Departures(nodeEvents) }
      var arrow = arrow(for: flight, message, words, simulated: simulated)
      arrow.lie = message.lie
      if hasWaits, let receipt = flight.receive {
        // The estimate of a send that nobody printed goes back from the arrival.
        if flight.send == nil, let wait = timeline.wait(ofEvent: receipt) {
          arrow.start = max(arrow.start - wait, .zero)
        }
        arrow.wait = wait(of: arrow, until: receipt)
      }
      if case .onItsWay = arrow.fate, message.lie == .withhold { arrow.fate = .lost(.byzantine) }
      if simulated, case .lost(.down) = arrow.fate {
        arrow.isUnread = crashes[arrow.end]?.contains { $0.node == arrow.target } ?? false
      }
      arrow.isTelling = !telling.isEmpty && telling.contains(arrow.message)
      guard arrow.end >= from, arrow.start <= to else {
        outside += 1
        continue
      }
      if message.source == message.target {
        selfMessages.append((arrow.message, message.source, max(arrow.start, from)))
        continue
      }
      arrows.append(arrow)
      countsByClass[Int(arrow.messageClass.rawValue)] += 1
      for duplicate in flight.duplicates {
        var again = arrow
        again.end = timeline.events[duplicate].time
        again.wait = wait(of: again, until: duplicate)
        again.fate = .received
        again.isDuplicate = true
        if again.start <= to { arrows.append(again) }
      }
    }
    arrows.estimateOpenEnds(after: timeline.header.end)
    // Messages are numbered in the order of their sends, so that long runs are mostly in order already.
    func place(_ arrow: borrowing Arrow) -> (Instant, Int, Instant) { (arrow.start, arrow.message, arrow.end) }
    if arrows.indices.dropFirst().contains(where: { place(arrows[$0]) < place(arrows[$0 - 1]) }) {
      arrows.sort { place($0) < place($1) }
    }
  }

  /// None where a file says that it has waited since before it was sent.
  private func wait(of arrow: Arrow, until receipt: Int) -> Elapsed {
    timeline.wait(ofEvent: receipt).flatMap { $0 <= arrow.end - arrow.start ? $0 : nil } ?? .zero
  }

  private func words(of message: Message) -> Arrow.Names {
    let type = timeline.text(message.type)
    return Arrow.Names(type: dialect.word(ofType: type), short: dialect.shortWord(ofType: type, message.messageClass))
  }

  private func arrow(
    for flight: Flight, _ message: Message, _ words: Arrow.Names, simulated: Bool
  ) -> Arrow {
    let sent = flight.send.map { timeline.events[$0] }
    let ended = (flight.receive ?? flight.drop).map { timeline.events[$0] }
    let fate: Arrow.Fate =
      if sent == nil { .unsent } else if flight.receive != nil { .received } else if let ended {
        .lost(ended.cause)
      } else if simulated { .onItsWay } else { .unseen }
    let end = ended?.time ?? .zero
    let start =
      sent?.time ?? max(end - (usualLatency ?? shortestFlight), departures?.earliest(of: message, before: end) ?? .zero)
    return Arrow(
      message: Int(flight.message.index), source: message.source, target: message.target, start: start,
      end: ended?.time ?? expectedEnd(start, fate), fate: fate, messageClass: message.messageClass,
      term: message.term, names: words,
      detail: simulated ? carried(by: message) : timeline.text(message.detail),
      provenance: max(sent?.provenance ?? .inferred, ended?.provenance ?? .logged),
      saysDetail: !facts.hasRoles && simulated && saysDetails)
  }

  private var saysDetails: Bool {
    facts.tellsOfDecisions || dialect.capabilities.has(.registers) || dialect.capabilities.has(.chain)
      || !dialect.milestones.isEmpty
  }

  /// As short as an arrow can be that still has a slant: of a message of which nobody knows how long it took.
  private var shortestFlight: Elapsed { Elapsed(microseconds: max((to - from).microseconds / 500, 1)) }

  /// When a message arrives of which no arrival is known: after the usual time. What was sent shortly before the end of
  /// the run is on its way there; at most four fifths of the way are behind it. What was sent long before waits for a
  /// node that stands still, or is held up by a rule.
  private func expectedEnd(_ start: Instant, _ fate: Arrow.Fate) -> Instant {
    let usual = start + typicalLatency
    let flown = timeline.header.end - start
    guard fate == .onItsWay, flown <= typicalLatency * 4 else { return usual }
    return max(usual, timeline.header.end + Elapsed(microseconds: flown.microseconds / 4))
  }

  /// The median latency of what arrives; where nothing does, of what is dropped, or in a simulation of what is on its
  /// way at the end. Nil when none takes any time.
  private static func medianLatency(of flights: [Flight], in timeline: Timeline, simulated: Bool) -> Elapsed? {
    let step = max(1, flights.count / 20_000)
    func median(until end: (Flight) -> Instant?) -> Elapsed? {
      let latencies = stride(from: 0, to: flights.count, by: step).compactMap { index -> Elapsed? in
        guard let send = flights[index].send, let end = end(flights[index]) else { return nil }
        return max(end - timeline.events[send].time, .zero)
      }.sorted()
      return latencies.isEmpty ? nil : latencies[latencies.count / 2]
    }
    func time(_ event: Int?) -> Instant? { event.map { timeline.events[$0].time } }
    func landing(_ receipt: Int) -> Instant {
      timeline.events[receipt].time - (timeline.wait(ofEvent: receipt) ?? .zero)
    }
    let latency =
      median { $0.receive.map(landing) } ?? median { time($0.drop) }
      ?? median { _ in simulated ? timeline.header.end : nil }
    return latency.flatMap { $0 > .zero ? $0 : nil }
  }
}

extension Provenance {
  fileprivate static func > (left: Provenance, right: Provenance) -> Bool { left.rawValue > right.rawValue }
}

private func max(_ left: Provenance, _ right: Provenance) -> Provenance { left > right ? left : right }
