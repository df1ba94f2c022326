import Simulator
import Timelines

/// Zab, the atomic broadcast of ZooKeeper (Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems",
/// 2011), with the election that ZooKeeper has before it.
///
/// **Guarantees** that all nodes execute the same writes in the same order. Each leader goes through three phases: *discovery*, in which
/// a majority promises it a new epoch; *synchronisation*, in which a majority takes its history; and *broadcast*, in which a write costs
/// 3(n − 1) messages.
///
/// **Does not guarantee** that a read is fresh: every node answers from what it has executed, as ZooKeeper does without `sync`.
///
/// Zab counts on connections that keep their order and break when they lose something. Here a follower that sees a gap does what it
/// would after such a break: it joins again.
struct Zab: KeepingCommandLog {
  struct Settings: Hashable, Sendable {
    /// How often a leader pings.
    var heartbeat: Elapsed
    /// How long a follower waits for its leader, and a leader for a majority: ZooKeeper's syncLimit.
    var timeout: ClosedRange<Elapsed>
    /// How long a node that has seen a majority agree on a leader waits for a better one.
    var finalizeWait: Elapsed
    /// The mistake `ignoresHistory`: whoever is elected leads, whatever it lacks.
    var ignoresHistory: Bool
    /// The mistake `commitsAlone`: a leader commits without waiting for anybody.
    var commitsAlone: Bool
  }

  struct Persistent: Hashable, Sendable {
    /// The last epoch that this node has promised; it follows no older one.
    var acceptedEpoch = Term(0)
    /// The epoch of the last leader whose history it has taken.
    var currentEpoch = Term(0)
    var history: SharedList<CommandLog.Entry> = []
  }

  enum Phase: Hashable, Sendable {
    case looking
    /// `isSynchronised` once it has this leader's history.
    case following(NodeID, isSynchronised: Bool)
    /// Elected, it waits to hear which epochs a majority has promised.
    case gathering
    /// It has asked for a new epoch.
    case discovering
    /// `isEstablished` once a majority has its history.
    case leading(isEstablished: Bool)
  }

  enum Timer: Hashable, Sendable {
    /// While looking: the vote is said again.
    case notify
    case finalize
    /// Until it leads: the leader, or a majority, has been silent for too long.
    case silence
    case ping
  }

  var acceptedEpoch: Term
  var currentEpoch: Term
  var log: CommandLog
  var phase = Phase.looking
  var election: Election
  /// By node, for one that is to lead: the epoch that it had promised when it came to follow.
  var promisedBefore: [Term?]
  /// Who has promised this node its epoch, itself first.
  var promises: [NodeID] = []
  /// By node, on a leader: how much of its history that one has confirmed; -1 where it was sent it, and nil where it was not.
  var acknowledged: [Int?] = []
  /// By node, on a leader: for how long it has pinged without hearing from that one.
  var silences: [Elapsed] = []
  /// On a follower: how long the history was that it took. It reads once it has executed that much, as ZooKeeper after UPTODATE.
  var taken = 0

  let me: NodeID
  let nodeCount: Int
  let settings: Settings
  private let isRestarted: Bool
  private var recorded: (role: Role, epoch: Term)?

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    (me, nodeCount, self.settings, isRestarted) = (node, count, settings, persistent != nil)
    let stored = persistent ?? Persistent()
    (acceptedEpoch, currentEpoch, log) = (
      stored.acceptedEpoch, stored.currentEpoch, CommandLog(entries: stored.history)
    )
    election = Election(round: 0, nodes: count)
    promisedBefore = Array(repeating: nil, count: count)
  }

  var persistent: Persistent {
    Persistent(acceptedEpoch: acceptedEpoch, currentEpoch: currentEpoch, history: log.entries)
  }
  var quorum: Int { nodeCount / 2 + 1 }

  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }

  static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Message, Timer>) {
    CommandLog.recordChange(from: lost.history, to: kept.history, &turn)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) { look(Cause(isRestarted ? "restart" : "start"), &turn) }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .notify: askAgain(&turn)
    case .finalize: finalizeElection(&turn)
    case .ping: ping(&turn)
    case .silence: look(Cause("timeout"), &turn)
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .notification(let notification): receive(notification, from: source, &turn)
    case .followerInfo(let epoch): receiveFollowerInfo(epoch, from: source, &turn)
    case .newEpoch(let epoch): receiveNewEpoch(epoch, from: source, &turn)
    case .ackEpoch(let epoch, let standing): receiveAckEpoch(epoch, standing, from: source, &turn)
    case .newLeader(let epoch, let history): receiveNewLeader(epoch, history, from: source, &turn)
    case .ack(let epoch, let index, _): receiveAck(epoch, index, from: source, &turn)
    case .proposal, .commit, .ping: receiveOrder(message, from: source, &turn)
    }
  }

  func wait(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.silence, after: turn.random.draw(in: settings.timeout))
  }

  /// Goes over to `phase`, and records role and epoch if either has changed.
  mutating func enter(_ phase: Phase, _ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    self.phase = phase
    let role: Role =
      switch phase {
      case .looking, .gathering: .preCandidate
      case .following: .follower
      case .discovering: .candidate
      case .leading: .leader
      }
    if let recorded, recorded == (role, acceptedEpoch) { return }
    recorded = (role, acceptedEpoch)
    turn.recordState(role, term: acceptedEpoch, cause)
  }
}
