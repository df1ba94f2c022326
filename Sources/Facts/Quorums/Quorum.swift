public import Dialects
public import Timelines

/// The nodes whose word decided something, as far as the decider had heard when it decided.
public struct Quorum: Hashable, Sendable {
  /// What a quorum decides: who may lead or propose, or what is settled.
  public enum Kind: String, Hashable, Sendable {
    /// Votes, in Multi-Paxos promises for all slots, in a view change the reports of the replicas, made the decider a leader.
    case election
    /// Promises let the decider propose a value (Paxos, phase 1).
    case promises
    /// The decider, a leader, committed an entry of its log or a slot.
    case commit
    /// Acceptances let the decider know that its value is chosen (Paxos, phase 2).
    case acceptance
    /// Enough others said the same, so that the decider, who leads nobody, took it for decided.
    case witness
    /// The manager of a transaction ended it, having heard that these were prepared. Only all are enough to commit.
    case transaction
    /// The decider told a client what these hold under a key.
    case read
    /// The decider told a client that these hold what it wrote.
    case write
    /// The run says itself that the decider ended a round on the word of these: ``value`` is what it did, and ``answers`` what it counted.
    case round
  }

  /// What was decided.
  public var kind: Kind
  /// When the decider had heard enough and acted on it.
  public var at: Instant
  /// The last of several equal commits that stand together, otherwise ``at``.
  public var until: Instant
  /// How many decisions of one kind and leader in a row were made by these very nodes; 1 unless gathered.
  public var count = 1
  /// The term or ballot in which it was decided, which an old entry's own term may precede.
  public var term: Term
  /// Who counted: the winner, leader or proposer; one of ``members``, but for a read or write that it only coordinates, a value that it learns
  /// without having vouched for it, and where it is no voter any more.
  public var decider: NodeID
  /// In node order, each once.
  public var members: [NodeID]
  /// Nodes that said yes too, but were not heard before the decision: later, or never; in node order.
  public var late: [NodeID] = []
  /// What was committed, accepted, decided, read or written; may be empty.
  public var value: LabelID = .empty
  /// The place in the log of a commit, otherwise 0.
  public var index = 0
  /// How many entries before it were committed with it for the first time (Raft §5.3).
  public var before = 0
  /// Of whom the decider needed a majority, each, by its own configuration; empty where all nodes vote. Nobody else is among
  /// ``members`` or ``late``, not even the decider.
  public var voters: [[NodeID]] = []

  /// What was counted in a round: "acks". Empty for other decisions.
  public var answers: LabelID = .empty
  /// Whether the decider still waits at ``at``, so that nothing is decided. No such quorum is among ``Quorums/all``.
  package var isOpen = false

  /// What a read or a write is about; nil for other decisions.
  public var access: Access?

  /// A client's read or write.
  public struct Access: Hashable, Sendable {
    /// What is read or written; empty where there is but one thing.
    public var key: LabelID
    /// When the client first asked.
    public var since: Instant
    /// The N nodes that should hold the key, in node order; members that are none of them stood in.
    public var holders: [NodeID]
    /// The number of the request. One that arrives twice may have two quorums.
    public var request = 0
  }

  /// A quorum of `members` in node order.
  public init(_ kind: Kind, at: Instant, term: Term, decider: NodeID, members: [NodeID]) {
    self.kind = kind
    self.at = at
    until = at
    self.term = term
    self.decider = decider
    self.members = members
  }

  /// The nodes that are in both, in node order.
  public func shared(with other: Quorum) -> [NodeID] { members.filter(other.members.contains) }

  /// Whether both are commits of one leadership by the same nodes, so that they can be told as one.
  func repeats(_ other: Quorum) -> Bool {
    kind == .commit && other.kind == .commit && term == other.term && decider == other.decider
      && members == other.members && voters == other.voters
  }
}

/// Every quorum of a run with elections, a log, slots, ballots, a transaction, or reads and writes, in order of time.
///
/// Counted are the decider itself and the nodes whose answers it had received before it decided: each yes in the term or
/// ballot of an election; each ok to a request that was sent when the leader's log already held the entry, for such a
/// request reaches to the end of that log (Raft §5.3); in Multi-Paxos each ok to a request for that slot; in Paxos each
/// promise and each acceptance of the ballot. Pre-votes decide nothing, and what a follower commits because its leader
/// says so needs no quorum. Of a read or a write, the answer to the client says itself who was counted, and of a round its note. Where nodes count
/// each other's words, the decider is among them only if it has vouched for the value.
public struct Quorums: Hashable, Sendable {
  /// In order of time, and not gathered: see ``gathered(_:)``.
  public var all: [Quorum]
  /// Decisions of which an imported log does not tell who was heard; they are not in ``all``.
  public var untold = 0
  /// Whom the manager of a transaction has counted by the end, where it has not decided.
  package var pending: Quorum?
  /// Nodes of the run.
  public var nodeCount: Int

  /// One pass over the events. Of a `window` only what was decided in it is told, and nothing that is known later.
  public init(of timeline: Timeline, in dialect: Dialect, window: Stretch? = nil) {
    var tracker = QuorumTracker(timeline, dialect, from: window?.from ?? .zero)
    for (index, event) in timeline.events.enumerated() where event.node != .network {
      if let window, event.time > window.to { break }
      tracker.absorb(event, index)
    }
    (all, untold) = tracker.finish()
    pending = tracker.pending(at: min(window?.to ?? .never, timeline.header.end))
    nodeCount = timeline.nodes.count
  }

  /// `quorums` with equal commits that follow each other gathered into one.
  public static func gathered(_ quorums: [Quorum]) -> [Quorum] {
    quorums.reduce(into: []) { rows, quorum in
      guard var last = rows.last, quorum.repeats(last) else { return rows.append(quorum) }
      last.until = quorum.until
      last.count += 1
      last.before += quorum.before
      last.late = Set(last.late).union(quorum.late).sorted()
      rows[rows.count - 1] = last
    }
  }
}

extension RunFacts {
  /// A quorum from logs with the voters that are in force by all logs together: what one node prints of them may be old. Any other as it is.
  package func withLoggedVoters(_ quorum: Quorum) -> Quorum {
    let voters = voters(at: quorum.at).sorted()
    guard isImported, quorum.access == nil, quorum.voters.isEmpty, voters.count < nodes.count,
      quorum.members.allSatisfy(voters.contains)
    else { return quorum }
    var quorum = quorum
    (quorum.voters, quorum.late) = ([voters], quorum.late.filter(voters.contains))
    return quorum
  }
}
