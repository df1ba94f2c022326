public import Simulator
public import Timelines

/// Raft: a replicated log under one leader per term (Ongaro and Ousterhout, "In Search of an Understandable Consensus
/// Algorithm", extended version, 2014, §5 and §8).
///
/// **Guarantees**, whatever the network loses, delays or doubles and whichever nodes crash and return (Figure 3):
/// - Election Safety (§5.2): at most one leader per term, because a node gives at most one vote per term, keeps it on
///   stable storage, and two majorities share a node.
/// - Leader Append-Only (§5.3): a leader never overwrites or deletes entries of its log.
/// - Log Matching (§5.3): logs that hold an entry of the same index and term agree up to it.
/// - Leader Completeness (§5.4): an entry committed in a term is in the logs of the leaders of all later terms.
/// - State Machine Safety (§5.4.3): no two nodes apply different commands at the same index.
///
/// **Does not guarantee** that there is a leader: votes may split again and again. Randomised timeouts make that rare
/// as long as messages travel much faster than timers run. Nor that there is one leader *at a time*: a cut-off leader
/// goes on leading its old term until it hears of a newer one. Nodes that lie are outside its model.
///
/// Each file next to this one is a topic of the paper. Options beyond the basic algorithm are off unless a setting asks
/// for them. What a service needs beside that (reads, sessions, changes of the members, snapshots, handing over) lies in
/// `Service/`, and is there only in the protocol `raft-service`.
public struct Raft: NodeProgram {
  // MARK: Persistent state on all servers (Figure 2)

  /// What is written to stable storage before a message is answered.
  public struct Persistent: Hashable, Sendable {
    /// The latest term this node has seen; 0 at first, and it only ever grows.
    public internal(set) var currentTerm = Term(0)
    /// Whom this node gave its vote in `currentTerm`; nil if nobody. Within a term it changes only once, from nil.
    public internal(set) var votedFor: NodeID?
    /// The log after the snapshot; without one, the entry with index 1 comes first. Terms never fall from one entry to the next.
    public internal(set) var log: SharedList<Entry> = []
    /// What has taken the place of the first entries (§7).
    var snapshot: Snapshot? {
      didSet { (covered, coveredTerm) = (snapshot?.covered ?? [], snapshot?.term ?? Term(0)) }
    }
    /// The entries that the snapshot stands for, and the term of the last. Asked for at every step, for which a snapshot is too large.
    private(set) var covered: SharedList<Entry> = []
    private(set) var coveredTerm = Term(0)
  }

  /// What a crash leaves; ``persistent`` is the same unless a flaw forgets something.
  public internal(set) var stored: Persistent

  // MARK: Volatile state on all servers (Figure 2)

  /// The highest index known to be committed; 0 at first, grows, and never passes the end of the log.
  public internal(set) var commitIndex = 0
  /// The highest index applied to ``machine``; equal to `commitIndex` between handlers.
  public internal(set) var lastApplied = 0
  /// What the applied entries have made of an empty machine; after a crash it begins anew, as the log is applied again.
  public internal(set) var machine = StateMachine()

  // MARK: Volatile state on leaders (Figure 2)

  /// By node: index of the next entry to send. Empty unless this node leads; never above one past the end of the log.
  public internal(set) var nextIndex: [Int] = []
  /// By node: the highest index known to be replicated there. Empty unless this node leads; below `nextIndex`.
  public internal(set) var matchIndex: [Int] = []
  /// Numbers of the clients' requests that this leader has taken and not answered yet.
  var unanswered: [Int] = []
  /// Who has answered since the last look; see `Raft+CheckQuorum.swift`.
  var heard: [NodeID] = []

  /// What it keeps for reads, snapshots and handing over; see `Service/`.
  var duties = Duties()

  // MARK: Roles

  /// Follower at every start. A candidate has voted for itself in `currentTerm`; a leader has the votes of a majority.
  public internal(set) var role = Role.follower
  /// Who leads `currentTerm`, as far as this node has heard; nil at the start of every term.
  public internal(set) var leader: NodeID?
  /// Who voted for this node in `currentTerm`, in the order in which the votes arrived; empty unless it is a candidate
  /// or leader. For a pre-candidate, who would.
  public internal(set) var votes: [NodeID] = []
  /// When this node last heard the leader of its term, on its own clock; forgotten in a crash.
  var heardLeaderAt: Instant?
  /// Role and term that were last recorded, so that only changes are.
  var recorded: (role: Role, term: Term)?
  /// Whether an election timeout has been drawn since the start of the run; the first one may be given by the settings.
  var hasDrawnTimeout = false

  /// The latest configuration in the log, committed or not (§6); nil where all nodes vote for ever.
  var configuration: Configuration?
  /// What invariants want to know of clients, since this node started. The program never reads it.
  var deeds = SharedList<Deed>()

  let me: NodeID
  let nodeCount: Int
  let settings: Settings
  let isRestarted: Bool
  /// Whether the settings have a service, and whether this node is one of its witnesses.
  let isService: Bool
  let isWitness: Bool

  public enum Timer: Hashable, Sendable {
    /// Runs on all but leaders.
    case election
    /// Runs on leaders.
    case heartbeat
    /// Runs on leaders that check their quorum.
    case quorum
    /// Runs on a leader that hands over.
    case transfer
  }

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    nodeCount = count
    self.settings = settings
    let index = Int(node.index)
    let initial = settings.initial.indices.contains(index) ? settings.initial[index] : Persistent()
    stored = persistent ?? initial
    isRestarted = persistent != nil
    isService = settings.service != nil
    isWitness = settings.service?.witnesses.contains(node) ?? false
    if let snapshot = stored.snapshot { restore(snapshot) }
    configuration = configuration(at: lastIndex)
  }

  public var persistent: Persistent {
    var kept = stored
    if settings.flaws.contains(.forgetsVotes) { kept.votedFor = nil }
    if settings.flaws.contains(.forgetsEntries) { kept.log.removeLast(max(0, kept.log.count - commitIndex)) }
    return kept
  }

  // MARK: Events

  public static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }

  public mutating func start(_ turn: inout Turn<Message, Timer>) {
    record(Cause(isRestarted ? "restart" : "start"), &turn)
    recordConfiguration(&turn)
    // It may have helped a leader to a lease a moment before it crashed.
    if isRestarted, settings.service?.reads == .lease { heardLeaderAt = turn.now }
    if !isRestarted {
      recordStorage(&turn)
    } else if settings.flaws.contains(.forgetsEntries) {
      turn.recordTruncate(from: lastIndex + 1, term: stored.currentTerm)
    }
    resetElectionTimer(&turn)
  }

  public mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .election where !mayStand: resetElectionTimer(&turn)
    case .election:
      turn.recordTimerFired("election timeout")
      if settings.preVote { startPreVote(&turn) } else { startElection(&turn) }
    case .heartbeat: broadcastHeartbeat(&turn)
    case .quorum: checkQuorum(&turn)
    case .transfer: abandonTransfer(&turn)
    }
  }

  /// Passes a message to the method for its type. All but the question of a pre-vote adopt a higher term first (§5.1).
  public mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .preVote(let request): receive(request, from: source, &turn)
    case .preVoteReply(let reply): receive(reply, from: source, &turn)
    case .requestVote(let request): receive(request, from: source, &turn)
    case .requestVoteReply(let reply): receive(reply, from: source, &turn)
    case .appendEntries(let request): receive(request, from: source, &turn)
    case .appendEntriesReply(let reply): receive(reply, from: source, &turn)
    case .installSnapshot(let request): receive(request, from: source, &turn)
    case .installSnapshotReply(let reply): receive(reply, from: source, &turn)
    case .timeoutNow(let term): receiveTimeoutNow(term, from: source, &turn)
    }
  }
}
