import Simulator
import Timelines

/// Transactions with timestamps that mean something, as in Spanner (Corbett et al., "Spanner: Google's Globally-Distributed Database",
/// 2012, §4). The nodes form groups, each of which keeps some keys and writes every step to a majority of itself; a write to several
/// groups is a two-phase commit among their leaders. *TrueTime* tells a node that it is now within ε of what its clock shows.
///
/// **Guarantees** external consistency: who begins after a write was acknowledged gets a later timestamp, on whatever node. For that a
/// commit takes the latest time that it may be, and is not told before that is certainly past: at least 2ε. Reads need no locks.
///
/// **Does not guarantee** that if a clock is off by more than ε. Here the first node of a group leads it for ever: the election of another
/// one is left out, so that a group waits while its leader is away.
struct Spanner: NodeProgram {
  struct Settings: Hashable, Sendable {
    var groups: Int
    var epsilon: Elapsed
    /// After how long all that has not been answered is said again.
    var resend: Elapsed
    /// The mistake `skipsCommitWait`.
    var skipsCommitWait: Bool
  }

  struct Write: Hashable, Sendable {
    var key: String
    var value: String
  }

  /// A transaction as one leader has it. Its keys are locked until it has ended.
  struct Transaction: Hashable, Sendable {
    enum Phase: Hashable, Sendable {
      /// A participant's promise is on its way to its group; then it is prepared.
      case preparing, prepared
      /// The coordinator waits for the participants, then for its group, then for time to pass.
      case collecting, committing, waiting
      case committed, aborted
    }

    var number: Int
    /// All of them, of whatever group.
    var writes: [Write]
    var coordinator: NodeID
    var phase: Phase
    /// It will not commit at an earlier time; from `committing` on, that of its commit.
    var stamp: Instant
    /// On the coordinator: the leaders that have not answered yet, first that they are prepared, then that they know the end.
    var awaited: [NodeID] = []
    /// Who of its group has the step that is being written.
    var copies: Set<NodeID> = []

    var hasEnded: Bool { phase == .committed || phase == .aborted }
  }

  struct Persistent: Hashable, Sendable {
    /// On a leader, in the order in which it heard of them. The committed ones are the versions of its keys.
    var transactions: [Transaction] = []
    /// The latest timestamp that a leader has given or read at; all that it gives are later.
    var latest = Instant.zero
    /// On the others: how many steps they have been sent.
    var steps = 0
  }

  /// A read-only transaction on the leader that was asked.
  struct Reading {
    var number: Int
    var stamp: Instant
    var keys: [String]
    var versions: [String: Version] = [:]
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
  }

  enum Timer: Hashable, Sendable {
    /// One for each request, so that later ones do not put it off.
    case resend(Int)
    case commitWait(Int)
  }

  var persistent: Persistent
  var readings: [Reading] = []
  /// Reads of this group's keys that wait for a transaction which may commit before their time.
  var blocked: [(number: Int, stamp: Instant, key: String, asker: NodeID)] = []
  var deeds: [Deed] = []
  let me: NodeID
  let settings: Settings
  /// The first of each leads.
  let groups: [[NodeID]]

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    (me, self.settings, self.persistent) = (node, settings, persistent ?? Persistent())
    let number = min(settings.groups, count)
    groups = (0..<number).map {
      (($0 * count + number - 1) / number..<(($0 + 1) * count + number - 1) / number).map { NodeID($0) }
    }
  }

  var group: [NodeID] { groups.first { $0.contains(me) } ?? [me] }

  /// By the last letter: x is in the first group, y in the second.
  func leader(of key: String) -> NodeID {
    groups[(Int(key.utf8.last ?? 0) + 136 * groups.count - 120) % groups.count][0]
  }

  /// TT.now().
  func trueTime(_ turn: Turn<Message, Timer>) -> ClosedRange<Instant> {
    turn.now - settings.epsilon...turn.now + settings.epsilon
  }

  static func reading(_ command: String) -> ClientCommand? {
    command.contains(",") ? nil : ClientCommand(assignment: command)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    for place in persistent.transactions.indices { advance(place, &turn) }
  }

  /// `x=1,y=2` writes, at the leader of its first key; `get x,y` reads, at any leader.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if command.hasPrefix("get "), case let keys = command.dropFirst(4).split(separator: ",").map(String.init),
      !keys.isEmpty
    {
      return me == group[0] ? beginReading(keys, number: number, &turn) : turn.refer(number, to: group[0])
    }
    let parts = command.split(separator: ",").map { ClientCommand(assignment: String($0)) }
    let writes = parts.compactMap { part in part?.key.flatMap { key in part?.value.map { Write(key: key, value: $0) } }
    }
    guard let first = writes.first, parts.allSatisfy({ $0?.function == "write" }) else {
      return turn.respond("neither x=1,y=2 nor get x,y", to: number, succeeded: false, code: "no-transaction")
    }
    guard leader(of: first.key) == me else { return turn.refer(number, to: leader(of: first.key)) }
    beginWriting(writes, number: number, &turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .commitWait(let number): place(of: number).map { advance($0, &turn) }
    case .resend(let number):
      place(of: number).map { advance($0, &turn) }
      for reading in readings where reading.number == number { ask(reading, &turn) }
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .accept(let number):
      persistent.steps += 1
      turn.send(.accepted(number), to: source)
    case .accepted(let number): receiveCopy(of: number, from: source, &turn)
    case .prepare(let number, let writes): receivePrepare(number, writes, from: source, &turn)
    case .prepared(let number, let stamp): receiveVote(number, stamp, from: source, &turn)
    case .end(let number, let stamp): receiveEnd(number, stamp, from: source, &turn)
    case .ended(let number):
      if let place = place(of: number), persistent.transactions[place].hasEnded {
        persistent.transactions[place].awaited.removeAll { $0 == source }
      }
    case .read(let number, let stamp, let key): serveRead(number, at: stamp, of: key, for: source, &turn)
    case .version(let number, let stamp, let key, let version):
      receiveVersion(number, at: stamp, of: key, version, &turn)
    }
  }

  func place(of number: Int) -> Int? { persistent.transactions.lastIndex { $0.number == number } }
}
