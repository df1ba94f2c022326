import Simulator
import Timelines

/// ``MultiPaxos`` whose leader holds a *lease*, as in Chubby, Spanner and DynamoDB (Chandra, Griesemer and Redstone, "Paxos Made Live",
/// 2007, §5.2). Who answers a heartbeat promises no other node anything for the length of the lease. So while the answers of a majority are
/// younger than that, nobody else can lead, and the leader reads without asking anybody.
///
/// **Guarantees** what Multi-Paxos does, and fresh reads as long as no clock gains more than the margin on another within one lease.
///
/// **Does not guarantee** a quick successor: when a leader falls, everybody waits for its lease to end.
struct LeasedPaxos: NodeProgram {
  struct Settings: Hashable, Sendable {
    var paxos: MultiPaxos.Settings
    var lease: Elapsed
    /// By how much a leader holds its lease to be shorter than those do who granted it.
    var margin: Elapsed
    /// Who takes part.
    var members: [NodeID]
    /// Whether the first of them leads from the start, with a lease.
    var isLedFromStart = false
    /// The mistakes of these names.
    var forgetsGrants = false
    var readsEarly = false
  }

  enum Message: Hashable, Sendable {
    /// A heartbeat says when it was sent, on the leader's clock.
    case paxos(MultiPaxos.Message, sent: Instant? = nil)
    /// The answer to that.
    case grant(Ballot, sent: Instant)
    /// Whether the target is bound by a lease; answered only if it is not. So a node that is cut off begins no ballots, with which it would
    /// depose the leader when it is back (Elhemali et al. 2022, §6.2).
    case poll(Int)
    case free(Int)
  }

  enum Timer: Hashable, Sendable {
    case paxos(MultiPaxos.Timer)
    /// Runs on a leader.
    case lease
  }

  private(set) var paxos: MultiPaxos
  private(set) var deeds = SharedList<Deed>()
  /// To whom this node has granted a lease last, and until when. After a crash it knows only that it may have.
  private var granted: (node: NodeID?, until: Instant) = (nil, .zero)
  /// On a leader: by node, when the latest heartbeat was sent that it has answered.
  private var grants: [NodeID: Instant] = [:]
  /// On a leader: its ballot, and up to which slot its predecessors may have decided something.
  private var office: (ballot: Ballot, inherited: Int)?
  /// The number of its latest poll, and who has answered; nobody when none is open.
  private var poll: (number: Int, free: Set<NodeID>) = (0, [])
  private var registers = Registers()
  private var executed = 0
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: MultiPaxos.Persistent?) {
    var inner = settings.paxos
    inner.acceptors = settings.members.count
    paxos = MultiPaxos(node: node, of: count, settings: inner, persistent: persistent)
    self.settings = settings
  }

  var persistent: MultiPaxos.Persistent { paxos.persistent }

  static func reading(_ command: String) -> ClientCommand? { MultiPaxos.reading(command) }

  // MARK: The lease

  /// Until when, on its own clock, this node is certain to be the only leader; nil unless a majority has granted it a lease.
  var leaseEnd: Instant? {
    let times = grants.values.sorted(by: >)
    guard office != nil, times.count >= paxos.quorum else { return nil }
    return times[paxos.quorum - 1] + settings.lease - settings.margin
  }

  /// Whether its own log tells all that is decided.
  func mayRead(at now: Instant) -> Bool {
    guard let office, let leaseEnd, now < leaseEnd else { return false }
    return paxos.stored.committed >= office.inherited || settings.readsEarly
  }

  private func isBound(against node: NodeID, at now: Instant) -> Bool { granted.node != node && now < granted.until }

  /// A lease runs from when it was asked for: for those who grant it, it begins later and ends later.
  private mutating func note(grantOf node: NodeID, sent: Instant, _ turn: inout Turn<Message, Timer>) {
    grants[node] = max(grants[node] ?? sent, sent)
    if let leaseEnd, turn.now < leaseEnd { turn.setTimer(.lease, after: leaseEnd - turn.now) }
  }

  private mutating func grantOwnLease(_ turn: inout Turn<Message, Timer>) {
    granted = (turn.me, turn.now + settings.lease)
    note(grantOf: turn.me, sent: turn.now, &turn)
  }

  // MARK: Events

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    let isFirst = turn.isAtStart && !paxos.isRestarted
    if !isFirst, !settings.forgetsGrants { granted = (nil, turn.now + settings.lease) }
    guard settings.isLedFromStart, isFirst else { return withPaxos(&turn) { $0.start(&$1) } }
    let first = settings.members[0]
    granted = (first, turn.now + settings.lease)
    withPaxos(&turn) { $0.start(ledBy: first, &$1) }
    if first == turn.me { for node in settings.members { note(grantOf: node, sent: .zero, &turn) } }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .paxos(.election) where isBound(against: turn.me, at: turn.now):
      let range = settings.paxos.electionTimeout
      let delay = turn.random.draw(in: range) - range.lowerBound
      turn.setTimer(timer, after: granted.until - turn.now + delay)
    case .paxos(.election):
      withPaxos(&turn) { $0.resetElectionTimer(&$1) }
      poll = (poll.number + 1, [turn.me])
      for node in settings.members where node != turn.me { turn.send(.poll(poll.number), to: node) }
      standIfFree(&turn)
    case .paxos(.heartbeat):
      if office != nil { grantOwnLease(&turn) }
      withPaxos(&turn) { $0.expire(.heartbeat, &$1) }
    case .lease:
      guard office != nil else { return }
      withPaxos(&turn) { paxos, turn in
        paxos.leader = nil
        paxos.follow(paxos.stored.promised, Cause("lease ended"), &turn)
      }
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .paxos(.prepare, _) where isBound(against: source, at: turn.now): break
    case .paxos(let message, let sent):
      withPaxos(&turn) { $0.receive(message, from: source, &$1) }
      guard let sent, case .heartbeat(let heartbeat) = message, heartbeat.ballot == paxos.stored.promised else {
        return
      }
      granted = (source, turn.now + settings.lease)
      turn.send(.grant(heartbeat.ballot, sent: sent), to: source)
    case .grant(let ballot, let sent): if ballot == office?.ballot { note(grantOf: source, sent: sent, &turn) }
    case .poll(let number): if !isBound(against: source, at: turn.now) { turn.send(.free(number), to: source) }
    case .free(let number):
      guard number == poll.number, !poll.free.isEmpty else { return }
      poll.free.insert(source)
      standIfFree(&turn)
    }
  }

  private mutating func standIfFree(_ turn: inout Turn<Message, Timer>) {
    guard poll.free.count >= paxos.quorum, office == nil, !isBound(against: turn.me, at: turn.now) else { return }
    poll.free = []
    withPaxos(&turn) { $0.expire(.election, &$1) }
  }

  /// Without a lease a read goes through the log, like a write.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard let key = ClientCommand.key(readBy: command), mayRead(at: turn.now) else {
      return withPaxos(&turn) { $0.request(command, number: number, &$1) }
    }
    deeds += [.wasAsked(request: number, key: key), .read(request: number, key: key, index: executed)]
    turn.recordMilestone("read-leased", "reads \(key) under its lease: no message is needed")
    turn.tell(registers.apply(command, number: nil), to: number)
  }

  /// For a program that keeps its own records in the log.
  mutating func propose(_ text: String, _ turn: inout Turn<Message, Timer>) {
    withPaxos(&turn) { $0.propose(MultiPaxos.Command(text: text, request: 0), &$1) }
  }

  private mutating func withPaxos(
    _ turn: inout Turn<Message, Timer>,
    _ handler: (inout MultiPaxos, inout Turn<MultiPaxos.Message, MultiPaxos.Timer>) -> Void
  ) {
    let now = turn.now
    func stamped(_ message: MultiPaxos.Message) -> Message {
      if case .heartbeat = message { .paxos(message, sent: now) } else { .paxos(message) }
    }
    turn.lend(stamped, Timer.paxos) { handler(&paxos, &$0) }
    turn.confineMessages(to: settings.members)
    if paxos.role != .leader {
      (office, grants) = (nil, [:])
    } else if office == nil {
      office = (paxos.stored.promised, paxos.stored.log.count)
      // If nobody grants it a lease, it gives up after the length of one.
      turn.setTimer(.lease, after: settings.lease)
      grantOwnLease(&turn)
    }
    executeCommitted()
  }

  private mutating func executeCommitted() {
    while executed < paxos.stored.committed {
      executed += 1
      guard let command = paxos.stored.log[executed - 1]?.command, command.request > 0 else { continue }
      _ = registers.apply(command.text, number: command.request)
      guard office != nil, let said = Self.reading(command.text), said.function != "read", let key = said.key else {
        continue
      }
      deeds.append(.acknowledged(key: key, index: executed))
    }
  }
}

extension MultiPaxos {
  /// Begins as if all had promised `first` its first ballot, and it had just sent a heartbeat.
  fileprivate mutating func start(ledBy first: NodeID, _ turn: inout Turn<Message, Timer>) {
    stored.promised = Ballot.next(after: .none, for: first, of: nodeCount)
    leader = first
    guard first == me else { return start(&turn) }
    stage = .leading(Leadership(acceptors: [], first: 0, overdue: 0))
    record(Cause("start"), &turn)
    turn.setTimer(.heartbeat, after: settings.heartbeat)
  }
}

extension LeasedPaxos.Message: MessagePayload {
  static let kinds = MultiPaxos.Message.kinds + ["lease", "poll", "free"].map { MessageKind($0, class: .other) }

  private var inner: MultiPaxos.Message? { if case .paxos(let message, _) = self { message } else { nil } }

  var kind: Int {
    switch self {
    case .paxos(let message, _): message.kind
    case .grant: Self.kinds.count - 3
    case .poll: Self.kinds.count - 2
    case .free: Self.kinds.count - 1
    }
  }

  var term: Term { if case .grant(let ballot, _) = self { ballot.term } else { inner?.term ?? .unknown } }

  func detail(naming nodes: [String]) -> String { inner?.detail(naming: nodes) ?? "" }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    inner?.content(naming: nodes, label)
  }
}

extension LeasedPaxos: Deciding, ServingClients {
  static var isSingleDecree: Bool { false }
  static var counted: String { "slot" }
  var decidedCount: Int { paxos.decidedCount }
  var slotCount: Int { paxos.slotCount }
  func acceptance(in slot: Int) -> Paxos.Acceptance? { paxos.acceptance(in: slot) }
  func decision(in slot: Int) -> String { paxos.decision(in: slot) }
  var lastRequest: String? { paxos.lastRequest }
}
