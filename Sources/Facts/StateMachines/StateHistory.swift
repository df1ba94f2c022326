public import Dialects
public import Timelines

/// What the nodes of a run did in their state machine: which ways they took and why, and how long they stayed.
public struct StateHistory: Hashable, Sendable {
  /// A change of state, or a `state` event that leaves it, by cause.
  public struct Transition: Hashable, Sendable {
    /// Nil for the first state of a node, and for the one after a restart, unless it has kept that on stable
    /// storage.
    public var from: Int?
    /// The state that is entered; both are places among the states of ``StateHistory/machine``.
    public var to: Int
    /// Without names of nodes, so that equal causes are one.
    public var cause: String
    /// How often nodes went this way, for this cause, in the window.
    public var count: Int
  }

  /// How long a node was what; the lengths add up to the length of the window.
  public struct Stay: Hashable, Sendable {
    /// Whose time it is.
    public var node: NodeID
    /// By state of the machine.
    public var lengths: [Elapsed]
    /// Crashed or stopped.
    public var crashed = Elapsed.zero
    /// Paused, in whatever state.
    public var paused = Elapsed.zero
    /// Before the first event that tells, or between a restart and the next one.
    public var unknown = Elapsed.zero

    /// The same in the order of time, without gaps; neighbours differ.
    public var spells: [Spell] = []

    /// As long as the window, whatever the node did.
    public var total: Elapsed { lengths.reduce(crashed + paused + unknown, +) }
  }

  /// A stretch for which a node was one thing.
  public struct Spell: Hashable, Sendable {
    /// A place among the shares of ``StateShares``: the states, then down, paused and not known.
    public var share: Int
    /// When it began, or the window did.
    public var from: Instant
    /// When it was over, or the window was.
    public var to: Instant
  }

  /// How a node went down, and in which state; nil where it was not known.
  struct Fall: Hashable {
    var kind: Outage.Kind
    var state: Int?
  }

  /// Whose words causes are told in.
  public let dialect: Dialect
  /// The machine that the events were replayed in, with every state, entered or not.
  public let machine: StateMachine
  /// What is counted. Events before it only tell in which state a node is when it begins.
  public let window: Stretch
  /// Those with most counts first within each way; ways in the order of their states.
  public private(set) var transitions: [Transition] = []
  /// One for each node that was asked for, in that order.
  public private(set) var stays: [Stay] = []
  /// By state: the nodes that came into it.
  private(set) var visitors: [Set<NodeID>]
  /// How often a node went down so. Only looked up.
  private(set) var fallen: [Fall: Int] = [:]
  /// By state: how often a node that had been down came back into it.
  public private(set) var returns: [Int]
  /// By state: how many of the ``returns`` are no transition, since the node had stored that state. Only looked up.
  private(set) var resumed: [Int: Int] = [:]
  /// By state: how often a node was paused in it, which it does not leave by that. Only looked up.
  package private(set) var pauses: [Int: Int] = [:]
  /// The states that nodes were in before the window, and have left in it.
  package private(set) var inherited: Set<Int> = []
  /// Whether there are crashes and no log says so of any.
  public private(set) var crashesAreInferred = false
  /// How nodes went down, until the end of the window: by crashes, stops or both.
  public private(set) var endings: Set<Outage.Kind> = []

  /// Replays the events of `nodes` in `window`, told in `dialect`. O(events).
  public init(
    of timeline: Timeline, in dialect: Dialect, machine: StateMachine, nodes: [NodeID], window: Stretch
  ) {
    self.dialect = dialect
    self.machine = machine
    self.window = window
    visitors = machine.states.map { _ in [] }
    returns = machine.states.map { _ in 0 }
    var walkers = timeline.nodeIDs.map { Walker(node: $0, machine: machine, window: window) }
    var reader = StateReader(timeline, machine, dialect)
    var counts = TransitionCounts()
    let shown = Set(nodes)
    var provenances: Set<Provenance> = []
    for (place, event) in timeline.events.enumerated() {
      if event.time > window.to { break }
      guard event.node != .network, shown.contains(event.node) else { continue }
      let index = Int(event.node.index)
      let isInside = event.time >= window.from
      defer { if let state = walkers[index].comeBack(), isInside { returns[state] += 1 } }
      switch event.kind {
      case .crash, .stop:
        let kind = event.kind == .stop ? Outage.Kind.stop : .crash
        if isInside, !walkers[index].isDown { fallen[Fall(kind: kind, state: walkers[index].state), default: 0] += 1 }
        endings.insert(kind)
        if event.kind == .crash { provenances.insert(event.provenance) }
        walkers[index].goDown(at: event.time)
      case .note where timeline.isWipe(place): walkers[index].forget(at: event.time)
      case .request where walkers[index].isDown: continue
      case .restart:
        walkers[index].restart(at: event.time)
        if timeline.retiresByRestart(place + 1),
          let step = reader.read(timeline.events[place + 1], place + 1, state: walkers[index].state)
        {
          walkers[index].enter(step.state, at: event.time)
          if isInside { visitors[step.state].insert(event.node) }
        }
      case .retire where timeline.retiresByRestart(place): continue
      case .pause:
        if isInside, let state = walkers[index].runningState { pauses[state, default: 0] += 1 }
        walkers[index].pause(true, at: event.time)
      case .resume: walkers[index].pause(false, at: event.time)
      case .state where event.role == .unknown: walkers[index].vanish(at: event.time)
      default: break
      }
      guard let step = reader.read(event, place, state: walkers[index].state) else {
        if isInside, event.kind == .restart, machine.isStored, let state = walkers[index].state {
          resumed[state, default: 0] += 1
        }
        continue
      }
      if event.provenance != .logged, event.kind == .state, event.role == .follower {
        // What others say of a node may only confirm what it is.
        if step.state == walkers[index].state { continue }
        // That it does not lead leaves open what it is instead.
        if timeline.sourceLine(ofEvent: place) == nil {
          walkers[index].vanish(at: event.time)
          continue
        }
      }
      if isInside {
        let isStart = machine.isStored && event.kind == .state && timeline.reasonCode(ofEvent: place) == "start"
        // It has left its last state by going down.
        counts.add(from: isStart || event.kind == .restart ? nil : walkers[index].state, to: step.state, step.cause)
        if window.from > .zero, let old = walkers[index].state, !visitors[old].contains(event.node) {
          inherited.insert(old)
        }
        visitors[step.state].insert(event.node)
      }
      walkers[index].enter(step.state, at: event.time)
    }
    let unmissed = timeline.unmissedLeaders
    stays = nodes.map { node in
      if let proof = unmissed[node], proof < window.to { walkers[Int(node.index)].vanish(at: proof) }
      walkers[Int(node.index)].finish()
      return walkers[Int(node.index)].stay
    }
    transitions = counts.sorted()
    crashesAreInferred = !provenances.isEmpty && !provenances.contains(.logged)
  }

  /// How often the way was taken, whatever the cause.
  public func count(from: Int?, to: Int) -> Int {
    transitions.filter { $0.from == from && $0.to == to }.reduce(0) { $0 + $1.count }
  }
}

extension Timeline {
  /// Whether that event says that a node no longer tells others as it comes back: then it never is back in its old state.
  fileprivate func retiresByRestart(_ index: Int) -> Bool {
    guard index > 0, index < events.count else { return false }
    let (before, event) = (events[index - 1], events[index])
    return event.kind == .retire && (before.kind, before.node, before.time) == (.restart, event.node, event.time)
  }
}

/// Transitions as they are counted; never walked in the order of their hashes.
private struct TransitionCounts {
  private struct Key: Hashable {
    var from: Int?
    var to: Int
    var cause: String
  }

  private var found: [StateHistory.Transition] = []
  private var places: [Key: Int] = [:]

  mutating func add(from: Int?, to: Int, _ cause: String) {
    let key = Key(from: from, to: to, cause: cause)
    if let place = places[key] {
      found[place].count += 1
    } else {
      places[key] = found.count
      found.append(StateHistory.Transition(from: from, to: to, cause: cause, count: 1))
    }
  }

  func sorted() -> [StateHistory.Transition] {
    found.enumerated().sorted { left, right in
      let (a, b) = (left.element, right.element)
      if a.from != b.from { return (a.from ?? -1) < (b.from ?? -1) }
      if a.to != b.to { return a.to < b.to }
      return a.count != b.count ? a.count > b.count : left.offset < right.offset
    }.map(\.element)
  }
}

/// One node on its way through the machine.
private struct Walker {
  var state: Int?
  var isDown = false
  private var isPaused = false
  /// It went down, and has not been seen in a state since.
  private var isAway = false
  var stay: StateHistory.Stay
  private var since: Instant
  private let window: Stretch
  /// Whether the state is on stable storage.
  private let keepsState: Bool

  init(node: NodeID, machine: StateMachine, window: Stretch) {
    stay = StateHistory.Stay(node: node, lengths: machine.states.map { _ in .zero })
    // Whose state is stored is in the first one before anything is said of it.
    keepsState = machine.isStored
    state = keepsState ? 0 : nil
    since = window.from
    self.window = window
  }

  /// Nil while it is down or paused.
  var runningState: Int? { isDown || isPaused ? nil : state }

  mutating func enter(_ next: Int, at time: Instant) {
    settle(until: time)
    state = next
    isDown = false
  }

  /// Nothing tells its state from here on.
  mutating func vanish(at time: Instant) {
    settle(until: time)
    state = nil
  }

  /// Its disk is replaced.
  mutating func forget(at time: Instant) {
    settle(until: time)
    if keepsState { state = 0 }
  }

  mutating func goDown(at time: Instant) {
    settle(until: time)
    (isDown, isPaused, isAway) = (true, false, true)
  }

  mutating func pause(_ isPaused: Bool, at time: Instant) {
    settle(until: time)
    self.isPaused = isPaused
  }

  mutating func restart(at time: Instant) {
    guard isDown else { return }
    settle(until: time)
    isDown = false
    if !keepsState { state = nil }
  }

  /// The first state in which it is known to be after it was down, once.
  mutating func comeBack() -> Int? {
    guard isAway, !isDown, let state else { return nil }
    isAway = false
    return state
  }

  mutating func finish() { settle(until: window.to) }

  private mutating func settle(until time: Instant) {
    let end = min(max(time, window.from), window.to)
    guard end > since else { return }
    if isDown {
      stay.crashed = stay.crashed + (end - since)
    } else if isPaused {
      stay.paused = stay.paused + (end - since)
    } else if let state {
      stay.lengths[state] = stay.lengths[state] + (end - since)
    } else {
      stay.unknown = stay.unknown + (end - since)
    }
    let states = stay.lengths.count
    let share = isDown ? states : isPaused ? states + 1 : state ?? states + 2
    if stay.spells.last?.share == share {
      stay.spells[stay.spells.count - 1].to = end
    } else {
      stay.spells.append(StateHistory.Spell(share: share, from: since, to: end))
    }
    since = end
  }
}
