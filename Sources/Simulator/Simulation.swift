public import Timelines

/// A run of one program on all nodes of a network, recorded as a `Timeline`.
///
/// The same program, settings, network, directives and seed give the same timeline on every machine. The engine is
/// generic and inlinable so that it is specialised for the program in the module that runs it; without that it is ten
/// times slower.
///
/// ```swift
/// var simulation = Simulation<Raft>(nodes: ["A", "B", "C"], settings: Raft.Settings(), network: Network(), seed: 7)
/// simulation.schedule(Directive(.at(.milliseconds(400)), .crash(.leader)))
/// simulation.run(until: .seconds(1))
/// print(simulation.timeline.events.count)
/// ```
public struct Simulation<Program: NodeProgram> {
  @usableFromInline typealias Payload = Program.Payload

  /// The state of every node, in the order of the nodes.
  @usableFromInline var states: [Program]
  @usableFromInline var turn: Turn<Program.Payload, Program.Timer>
  @usableFromInline var now = Instant.zero
  @usableFromInline var queue = EventQueue()
  @usableFromInline var sequence: UInt64 = 0
  @usableFromInline var parcels = Slab<Parcel<Program.Payload>>()
  @usableFromInline var conditions: [Condition]
  /// Whether a node has ever run.
  @usableFromInline var hasStarted: [Bool]
  /// By node: whether its start waits in the queue.
  @usableFromInline var isStartDue: [Bool]
  @usableFromInline var timers: [[ArmedTimer<Program.Timer>]]
  @usableFromInline var kinds: [MessageKind]
  /// The label of each kind's type, made when the first such message is sent, so that labels stand in order of first
  /// use.
  @usableFromInline var typeLabels: [LabelID?]
  /// By kind, the message that was not like the one before it; steady runs repeat themselves.
  @usableFromInline var latestPayloads: [Program.Payload?]
  @usableFromInline var latestMessages: [MessageID]
  @usableFromInline var network: Network
  /// The network's latency where it is a range and nothing else happens to messages: no loss, no duplicates, no rules and no links with
  /// a state, as in most runs.
  @usableFromInline let plainLatency: ClosedRange<Elapsed>?
  @usableFromInline let hasLinks: Bool
  /// Whether a rule keeps messages back.
  @usableFromInline let mayHold: Bool
  @usableFromInline var hasDisksOrClients = false
  /// By source and target; never walked, only looked up.
  var links: [UInt64: LinkState] = [:]
  /// By node, then by client: when its line is free again.
  var lineFree: [Instant] = []
  /// What a rule keeps back.
  @usableFromInline var held: [HeldParcel<Program.Payload>] = []
  let seed: UInt64
  /// By node; empty where machines need no time.
  @usableFromInline var desks: [Desk] = []
  /// Whether the handler that runs has waited for its turn.
  @usableFromInline var isAtDesk = false
  /// By node; empty where disks need no time and never fail.
  @usableFromInline var disks: [Disk<Program.Persistent>] = []
  var machineStream: Prng
  @usableFromInline var rules: [ActiveRule]
  @usableFromInline var latencyStream: Prng
  @usableFromInline var lossStream: Prng
  @usableFromInline var duplicationStream: Prng
  @usableFromInline var ruleStream: Prng
  @usableFromInline var cuts: [ActiveCut] = []
  /// What has arrived at each paused node, in order.
  @usableFromInline var waiting: [[Pending]]
  /// By slot: when a parcel that is buffered has reached its target. Only looked up.
  var arrivals: [UInt32: Instant] = [:]
  @usableFromInline var copies: [MessageID: Copies] = [:]
  @usableFromInline var watches = Watches()
  var leaders = Leaders()
  var requests: [ClientRequest] = []
  var calls = Slab<ClientCall>()
  var clientStream: Prng
  /// By index of ``Network/clients``.
  var clients: [ClientState] = []
  var errands = Slab<Errand>()
  var heldErrands: [HeldErrand] = []
  @usableFromInline var hasBegun = false
  @usableFromInline var hasStopped = false
  var settings: Program.Settings
  var directives: [Directive] = []

  /// Checked after every step; a breach is recorded as a `violation`.
  public var invariants: [any Invariant<Program>] = []

  /// How long a client waits for an answer before it asks again with the same number: the node that it was referred to,
  /// or else the next one in order. Drawn anew each time; nil for clients that ask once.
  public var clientRetry: ClosedRange<Elapsed>?

  /// A run that has not begun. Names must be different.
  public init(nodes: [String], settings: Program.Settings, network: Network, seed: UInt64) {
    precondition(!nodes.isEmpty, "a run needs at least one node")
    self.settings = settings
    self.network = network
    self.seed = seed
    let isPlain = !network.hasLinks && network.rules.isEmpty && network.loss.isNever && network.duplication.isNever
    plainLatency = isPlain ? network.latency.range : nil
    hasLinks = network.hasLinks
    mayHold = network.rules.contains { if case .hold = $0.verdict { true } else { false } }
    turn = Turn(nodes: nodes, seed: seed)
    states = nodes.indices.map {
      Program(node: NodeID($0), of: nodes.count, settings: settings, persistent: nil)
    }
    conditions = Array(repeating: .running, count: nodes.count)
    hasStarted = Array(repeating: false, count: nodes.count)
    isStartDue = hasStarted
    timers = Array(repeating: [], count: nodes.count)
    waiting = Array(repeating: [], count: nodes.count)
    kinds = Program.Payload.kinds
    typeLabels = Array(repeating: nil, count: kinds.count)
    latestPayloads = Array(repeating: nil, count: kinds.count)
    latestMessages = Array(repeating: MessageID(0), count: kinds.count)
    rules = network.rules.map { ActiveRule($0, nodes: Timeline(nodes: nodes), clients: network.clients) }
    latencyStream = Prng(seed: seed, component: .latency)
    lossStream = Prng(seed: seed, component: .loss)
    duplicationStream = Prng(seed: seed, component: .duplication)
    ruleStream = Prng(seed: seed, component: .rules)
    clientStream = Prng(seed: seed, component: .clients)
    machineStream = Prng(seed: seed, component: .machines)
  }

  /// What has happened so far.
  public var timeline: Timeline { turn.timeline }

  /// The state of every node, in the order of the nodes. A crashed node has only its persistent state.
  public var programs: [Program] { states }

  /// Makes room for `messages` messages and their events. Without it a run of ten million messages spends as long in
  /// copying the growing timeline and in page faults as in simulating.
  public mutating func reserveCapacity(messages: Int) {
    turn.timeline.reserveCapacity(events: 2 * messages, messages: messages)
  }

  /// Adds a directive. Directives of one instant are carried out in the order in which they were added.
  public mutating func schedule(_ directive: Directive) {
    directives.append(directive)
    let index = directives.count - 1
    switch directive.moment {
    case .at(let instant):
      precondition(instant >= now, "a directive for \(instant) was added at \(now)")
      enqueue(.directive, at: instant, slot: UInt32(index))
    case .when(let happening, let delay):
      for name in happening.namedNodes {
        precondition(
          turn.timeline.node(named: name) != nil, "a directive waits for \(name), which is not a node of the run")
      }
      watches.add(directive: index, waitingFor: happening, after: delay)
    }
  }

  /// Runs until nothing is left to happen up to `end`, which becomes the end of the observation, unless a directive
  /// stops it before, or it has recorded as many events as `EventLimit` allows.
  @inlinable
  public mutating func run(until end: Instant) {
    if !hasBegun { begin() }
    let most = EventLimit.current
    while !hasStopped, turn.timeline.events.count <= most, let next = queue.popFirst(upTo: end) { step(next) }
    finish(by: end)
  }

  @usableFromInline mutating func begin() {
    hasBegun = true
    prepareMachines()
    prepareClients()
    hasDisksOrClients = !disks.isEmpty || !clients.isEmpty
    for node in states.indices { enqueueStart(of: node, at: .zero) }
    for (index, rule) in network.rules.enumerated() {
      guard case .hold = rule.verdict, let end = rule.match.sent?.upperBound else { continue }
      enqueue(.release, at: end, slot: UInt32(index))
    }
  }

  @usableFromInline mutating func enqueueStart(of node: Int, at time: Instant) {
    isStartDue[node] = true
    enqueue(.start, at: time, slot: UInt32(node))
  }

  /// The observation ends at `end`, unless a directive or the limit of events has cut it short.
  @usableFromInline mutating func finish(by end: Instant) {
    let next = queue.nextTime
    let isCutShort = hasStopped || next.map { $0 <= end } ?? false
    turn.timeline.header.end = isCutShort ? now : end
    turn.timeline.header.isQuiet = next == nil
  }

  @inlinable
  mutating func enqueue(_ kind: Pending.Kind, at time: Instant, slot: UInt32) {
    queue.push(Pending(kind, at: time, sequence: sequence, slot: slot))
    sequence += 1
  }
}

/// Whether a node runs.
@usableFromInline enum Condition: UInt8, Sendable {
  case running, paused, crashed
}

/// A timer that is set: it runs out with the queue entry of this sequence number, and with no other.
@usableFromInline struct ArmedTimer<Timer: Hashable> {
  @usableFromInline var timer: Timer
  @usableFromInline var sequence: UInt64

  @inlinable init(timer: Timer, sequence: UInt64) {
    self.timer = timer
    self.sequence = sequence
  }
}
