import Simulator
import Timelines

/// Transactions with timestamps that mean something, as in Spanner (Corbett et al., "Spanner: Google's Globally-Distributed Database",
/// 2012, §4). The nodes form groups, each of which keeps some keys and writes every step to a majority of itself; a write to several
/// groups is a two-phase commit among their leaders. *TrueTime* tells a node that it is now within ε of what its clock shows.
///
/// **Guarantees** external consistency: who begins after a write was acknowledged gets a later timestamp, on whatever node. For that a
/// commit takes the latest time that it may be, and is not told before that is certainly past: at least 2ε. Reads need no locks.
///
/// **Does not guarantee** that if a clock is off by more than ε. Every group is a ``LeasedPaxos``: what a leader has promised is in its log,
/// so that its successor keeps the promise and nobody waits for a node to come back; but everybody waits for a lease to end.
struct Spanner: NodeProgram {
  struct Settings: Hashable, Sendable {
    var groups: Int
    var epsilon: Elapsed
    var paxos: MultiPaxos.Settings
    var lease: Elapsed
    /// After how long all that has not been answered is said again.
    var resend: Elapsed
    /// The mistake `skipsCommitWait`.
    var skipsCommitWait: Bool
  }

  /// What a leader has been asked to do. It is tried after every event until it is done, and lost with the lead.
  enum Errand: Hashable {
    /// As coordinator: to lock, and to ask the participants.
    case coordinate(Int, [Write])
    /// As coordinator: to say how it has ended once that can be said, to a participant or else to the client and all participants.
    case conclude(Int, for: NodeID?)
    /// As participant: to lock, and to promise in the log.
    case prepare(Int, [Write], coordinator: Int)
    /// As participant: to tell the coordinator of that promise once it is in the log for good.
    case vote(Int)
    case beginReading(Int, keys: [String])
    case read(Int, Instant, key: String, for: NodeID)
  }

  /// A write that its coordinator has not decided on yet. It holds its locks, and is in no log.
  struct Collection {
    var writes: [Write]
    /// The groups that have not voted.
    var awaited: [Int]
    /// The latest of their prepare timestamps.
    var least = Instant.zero
  }

  /// A read-only transaction on the leader that was asked.
  struct Reading {
    var number: Int
    var stamp: Instant
    var keys: [String]
    var versions: [String: Version] = [:]
    /// Whether it has had to ask again.
    var isLate = false
  }

  struct Version: Hashable, Sendable {
    var value: String?
    var stamp = Instant.zero
  }

  /// What a node has done for a client, for the invariant.
  enum Deed: Hashable {
    case wasAsked(Int)
    case acknowledged(Int, stamp: Instant, keys: [String])
    case read(Int, key: String, Version)
    case ended(Int, stamp: Instant?)
  }

  enum Timer: Hashable, Sendable {
    case group(LeasedPaxos.Timer)
    /// One for each request, so that later ones do not put it off.
    case resend(Int)
    case commitWait(Instant)
  }

  var paxos: LeasedPaxos
  /// What the decided slots say.
  private(set) var ledger = Ledger()
  private var applied = 0
  /// The ballot that this node leads, or led last.
  private var ballot: Ballot?
  var errands: [Errand] = []
  /// By transaction; never walked in order.
  var collections: [Int: Collection] = [:]
  var readings: [Reading] = []
  /// The commits that this leader has found in the log, and told nobody of yet.
  var inherited: Set<Int> = []
  /// The latest timestamp that this node has given or read at; all that it gives are later. Those of its predecessors lay within their leases.
  var latest = Instant.zero
  /// By group: who led it when last heard of.
  var leaders: [NodeID]
  var deeds = SharedList<Deed>()
  let me: NodeID
  let settings: Settings
  let groups: [[NodeID]]
  /// The place of this node's among ``groups``.
  let own: Int

  init(node: NodeID, of count: Int, settings: Settings, persistent: MultiPaxos.Persistent?) {
    (me, self.settings) = (node, settings)
    let number = min(settings.groups, count)
    groups = (0..<number).map {
      (($0 * count + number - 1) / number..<(($0 + 1) * count + number - 1) / number).map { NodeID($0) }
    }
    own = groups.firstIndex { $0.contains(node) } ?? 0
    leaders = groups.map { $0[0] }
    let group = LeasedPaxos.Settings(
      paxos: settings.paxos, lease: settings.lease, margin: settings.epsilon * 2, members: groups[own],
      isLedFromStart: true)
    paxos = LeasedPaxos(node: node, of: count, settings: group, persistent: persistent)
  }

  var persistent: MultiPaxos.Persistent { paxos.persistent }

  /// By the last letter: x is in the first group, y in the second.
  func group(of key: String) -> Int { (Int(key.utf8.last ?? 0) + 136 * groups.count - 120) % groups.count }

  /// TT.now().
  func trueTime(_ turn: Turn<Message, Timer>) -> ClosedRange<Instant> {
    turn.now - settings.epsilon...turn.now + settings.epsilon
  }

  /// With digits enough to tell the ends of an interval apart.
  func text(_ stamp: Instant) -> String { stamp.text(within: settings.epsilon) }

  static func reading(_ command: String) -> ClientCommand? {
    command.contains(",") ? nil : ClientCommand(assignment: command)
  }

  // MARK: Events

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    let members = Membership(voters: groups[own])
    withGroup(&turn) { paxos, turn in
      turn.recordMembership(members)
      paxos.start(&turn)
    }
    attend(&turn)
  }

  /// `x=1,y=2` writes, at the leader of its first key; `get x,y` reads, at any leader.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if command.hasPrefix("get "), case let keys = command.dropFirst(4).split(separator: ",").map(String.init),
      !keys.isEmpty, keys.allSatisfy({ ClientCommand.key(readBy: "get \($0)") != nil })
    {
      guard leads else { return turn.refer(number, to: paxos.paxos.leader) }
      add(.beginReading(number, keys: keys))
    } else if let writes = Write.all(in: command) {
      let group = group(of: writes[0].key)
      guard group == own, leads else {
        return turn.refer(number, to: group == own ? paxos.paxos.leader : leaders[group])
      }
      add(.coordinate(number, writes))
    } else {
      return turn.respond("neither x=1,y=2 nor get x,y", to: number, succeeded: false, code: "no-transaction")
    }
    deeds.append(.wasAsked(number))
    attend(&turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .group(let timer): withGroup(&turn) { $0.expire(timer, &$1) }
    case .commitWait: break
    case .resend(let number):
      askParticipants(number, isAgain: true, &turn)
      if leads { vote(number, isAgain: true, &turn) }
      for reading in readings where reading.number == number { ask(reading, isAgain: true, &turn) }
    }
    attend(&turn)
  }

  /// Between groups only leaders speak, and only leaders listen.
  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    let sender = groups.firstIndex { $0.contains(source) } ?? own
    leaders[sender] = source
    switch message {
    case .group(let message): withGroup(&turn) { $0.receive(message, from: source, &$1) }
    case .version(let number, let stamp, let key, let version):
      receiveVersion(number, at: stamp, of: key, version, &turn)
    case _ where !leads: break
    case .prepare(let number, let writes): add(.prepare(number, writes, coordinator: sender))
    case .prepared(let number, let stamp): receiveVote(number, stamp, from: source, of: sender)
    case .end(let number, let stamp): receiveEnd(number, stamp, &turn)
    case .read(let number, let stamp, let key): add(.read(number, stamp, key: key, for: source))
    }
    attend(&turn)
  }

  /// To the leader that was last heard of; when it is said again, to all, since that one may be gone.
  func send(_ message: Message, toGroup group: Int, isAgain: Bool, _ turn: inout Turn<Message, Timer>) {
    for node in isAgain ? groups[group] : [leaders[group]] where node != me { turn.send(message, to: node) }
  }

  // MARK: The group

  var leads: Bool { paxos.paxos.role == .leader }

  /// On a leader: what its log says, with all that it has proposed.
  var outlook: Ledger { paxos.paxos.stored.log.dropFirst(applied).reduce(into: ledger) { $0.apply($1?.command.text) } }

  /// On a leader: the transactions that what it has proposed will change, as they are and as they will be.
  var changes: [(before: Transaction?, after: Transaction)] {
    var outlook = ledger
    let numbers = paxos.paxos.stored.log.dropFirst(applied).compactMap { outlook.apply($0?.command.text) }
    return numbers.compactMap { number in outlook.transactions[number].map { (ledger.transactions[number], $0) } }
      .filter { $0 != $1 }
  }

  /// "A Paxos leader can only assign timestamps within the interval of its leader lease" (§4.1.2), and serve only when it knows all that
  /// its predecessors have decided.
  func maySpeak(of stamp: Instant, _ turn: Turn<Message, Timer>) -> Bool {
    paxos.mayRead(at: turn.now) && ledger.ballot == lead && paxos.leaseEnd.map { stamp <= $0 } ?? false
  }

  /// The ballot by which this node's records are known; that of the start needs no record of its own, and counts as 0.
  private var lead: Int {
    ballot == Ballot.next(after: .none, for: groups[own][0], of: paxos.paxos.nodeCount) ? 0 : ballot?.number ?? -1
  }

  mutating func write(_ step: Record.Step, _ turn: inout Turn<Message, Timer>) {
    let text = Record(step: step, ballot: lead).text
    withGroup(&turn) { $0.propose(text, &$1) }
  }

  mutating func add(_ errand: Errand) { if !errands.contains(errand) { errands.append(errand) } }

  private mutating func withGroup(
    _ turn: inout Turn<Message, Timer>,
    _ handler: (inout LeasedPaxos, inout Turn<LeasedPaxos.Message, LeasedPaxos.Timer>) -> Void
  ) {
    turn.within(group: "g\(own + 1)") { $0.lend(Message.group, Timer.group) { handler(&paxos, &$0) } }
    while applied < paxos.decidedCount {
      applied += 1
      guard let number = ledger.apply(paxos.decision(in: applied)), let ended = ledger.transactions[number],
        ended.phase != .prepared
      else { continue }
      deeds.append(.ended(number, stamp: ended.phase == .committed ? ended.stamp : nil))
    }
  }

  /// Follows the lead, and does what has become possible. One errand may make another possible.
  private mutating func attend(_ turn: inout Turn<Message, Timer>) {
    guard leads else {
      (errands, collections) = ([], [:])
      return
    }
    if ballot != paxos.paxos.stored.promised {
      ballot = paxos.paxos.stored.promised
      inherited = Set(outlook.transactions.pairs.filter { $0.value.phase == .committed }.map(\.number))
      if lead > 0 { write(.lead, &turn) }
      for (number, transaction) in outlook.transactions.pairs
      where transaction.phase == .prepared { add(.vote(number)) }
    }
    var hasDone = true
    while hasDone {
      let waiting = errands
      hasDone = decideCollected(&turn)
      for errand in waiting where run(errand, &turn) {
        errands.removeAll { $0 == errand }
        hasDone = true
      }
    }
  }

  /// Returns whether the errand is done.
  private mutating func run(_ errand: Errand, _ turn: inout Turn<Message, Timer>) -> Bool {
    guard maySpeak(of: nextStamp(turn), turn) else { return false }
    switch errand {
    case .coordinate(let number, let writes): coordinate(number, writes, &turn)
    case .conclude(let number, let asker): return conclude(number, for: asker, &turn)
    case .prepare(let number, let writes, let coordinator): prepare(number, writes, for: coordinator, &turn)
    case .vote(let number):
      guard ledger.transactions[number] == outlook.transactions[number] else { return false }
      vote(number, isAgain: false, &turn)
    case .beginReading(let number, let keys): beginReading(keys, number: number, &turn)
    case .read(let number, let stamp, let key, let asker):
      return serveRead(number, at: stamp, of: key, for: asker, &turn)
    }
    return true
  }
}
