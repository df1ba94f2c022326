public import Simulator
public import Timelines

extension Raft {
  /// The two remote procedure calls of the paper and their answers (Figure 2), and that of pre-votes.
  public enum Message: Hashable, Sendable {
    /// A pre-candidate asks all whether they would vote for it; only with the setting `preVote`.
    case preVote(PreVote)
    /// Whether the sender would; it binds nobody.
    case preVoteReply(PreVoteReply)
    /// A candidate asks all for their votes (§5.2).
    case requestVote(RequestVote)
    /// The vote, or why it is refused.
    case requestVoteReply(RequestVoteReply)
    /// The leader sends what a follower lacks, or a heartbeat where that is nothing (§5.3).
    case appendEntries(AppendEntries)
    /// How far the follower's log agrees with the leader's, or why it took nothing.
    case appendEntriesReply(AppendEntriesReply)
    /// A chunk of the leader's snapshot, for a follower that lacks entries which are gone (§7).
    indirect case installSnapshot(InstallSnapshot)
    /// Which chunk the follower wants next. The last one is answered as entries are.
    case installSnapshotReply(InstallSnapshotReply)
    /// The leader of this term wants its target to stand at once (dissertation §3.10).
    case timeoutNow(Term)
  }

  /// Whether its target would vote for its sender in the term after this one.
  public struct PreVote: Hashable, Sendable {
    /// The sender's term, which it has not left.
    public var term: Term
    /// Index of the sender's last log entry; 0 when its log is empty.
    public var lastLogIndex: Int
    /// Term of that entry; 0 when its log is empty.
    public var lastLogTerm: Term
  }

  /// The answer to a pre-vote. Whoever gives it keeps its term and its vote.
  public struct PreVoteReply: Hashable, Sendable {
    /// The voter's term, for the asker to update itself.
    public var term: Term
    /// The term of the question.
    public var asked: Term
    /// Nil when the vote would be granted.
    public var refusal: Refusal?
  }

  /// Sent to all others when an election begins, once: what is lost is not asked again in the same term.
  public struct RequestVote: Hashable, Sendable {
    /// The candidate's term.
    public var term: Term
    /// Index of the candidate's last log entry; 0 when its log is empty.
    public var lastLogIndex: Int
    /// Term of that entry; 0 when its log is empty.
    public var lastLogTerm: Term
    /// The leader has told the candidate to stand, so that it is no disruption.
    var isTransfer = false
  }

  /// The answer to a request for a vote. It counts only in the term in which it was given.
  public struct RequestVoteReply: Hashable, Sendable {
    /// The voter's term, for the candidate to update itself.
    public var term: Term
    /// Nil when the vote is granted.
    public var refusal: Refusal?
    /// Whom it is granted to; nil when it is refused.
    public var vote: NodeID?
  }

  /// Why a vote was refused.
  public enum Refusal: Hashable, Sendable {
    /// The asker's term, which is below the voter's.
    case staleTerm(Term)
    /// The voter has given its one vote of this term to another candidate (§5.2).
    case alreadyVoted(for: NodeID, in: Term)
    /// The voter's log is more up-to-date than the asker's (§5.4.1).
    case logBehind
    /// The voter has heard this leader within the shortest election timeout.
    case hears(NodeID)
  }

  /// Without entries, a heartbeat.
  public struct AppendEntries: Hashable, Sendable {
    /// The leader's term.
    public var term: Term
    /// Index of the entry immediately before the new ones; 0 when there is none.
    public var prevLogIndex: Int
    /// Term of that entry; 0 when there is none.
    public var prevLogTerm: Term
    /// All that the leader holds from the follower's next index on, in order; empty in a heartbeat.
    public var entries: [Entry]
    /// The leader's commitIndex.
    public var leaderCommit: Int
    /// Only where reads bypass the log.
    var probe: Probe?
  }

  /// The answer to AppendEntries, from which the leader learns what to send next.
  public struct AppendEntriesReply: Hashable, Sendable {
    /// The receiver's term, for the leader to update itself.
    public var term: Term
    /// Whether the entries are in the follower's log now; if not, why.
    public var outcome: Outcome
    /// The request had no entries.
    public var isHeartbeat: Bool
    /// That of the request.
    var probe: Probe?

    /// The term is checked first, then the log (Figure 2, AppendEntries).
    public enum Outcome: Hashable, Sendable {
      /// The receiver's log agrees with the leader's up to this index.
      case success(matchIndex: Int)
      /// The leader's term, which was refused.
      case stale(Term)
      /// The logs differ before the new entries: the leader goes back and tries again (§5.3).
      case mismatch(Mismatch)
    }
  }

  /// A failed consistency check.
  public struct Mismatch: Hashable, Sendable {
    /// The index that was checked.
    public var prevLogIndex: Int
    /// "The first index it stores for that term", namely the term of the conflicting entry (§5.3); one past the end of a
    /// log that is too short.
    public var retryIndex: Int
  }
}

extension Raft.Message: MessagePayload {
  public static let kinds = [
    MessageKind("RequestVote", class: .ask),
    MessageKind("RequestVoteReply", class: .yes),
    MessageKind("RequestVoteReply", class: .no),
    MessageKind("heartbeat", class: .append),
    MessageKind("heartbeat reply", class: .ok),
    MessageKind("heartbeat reply", class: .no),
    MessageKind("AppendEntries", class: .append),
    MessageKind("AppendEntries reply", class: .ok),
    MessageKind("AppendEntries reply", class: .no),
    MessageKind("PreVote", class: .ask),
    MessageKind("PreVote reply", class: .yes),
    MessageKind("PreVote reply", class: .no),
    MessageKind("InstallSnapshot", class: .append),
    MessageKind("InstallSnapshot reply", class: .ok),
    MessageKind("TimeoutNow", class: .other),
  ]

  public var kind: Int {
    switch self {
    case .requestVote: 0
    case .requestVoteReply(let reply): reply.refusal == nil ? 1 : 2
    case .appendEntries(let request): request.entries.isEmpty ? 3 : 6
    case .appendEntriesReply(let reply): (reply.isHeartbeat ? 4 : 7) + (reply.isSuccess ? 0 : 1)
    case .preVote: 9
    case .preVoteReply(let reply): reply.refusal == nil ? 10 : 11
    case .installSnapshot: 12
    case .installSnapshotReply: 13
    case .timeoutNow: 14
    }
  }

  public var term: Term {
    switch self {
    case .preVote(let request): request.term
    case .preVoteReply(let reply): reply.term
    case .requestVote(let request): request.term
    case .requestVoteReply(let reply): reply.term
    case .appendEntries(let request): request.term
    case .appendEntriesReply(let reply): reply.term
    case .installSnapshot(let request): request.term
    case .installSnapshotReply(let reply): reply.term
    case .timeoutNow(let term): term
    }
  }

  public func detail(naming nodes: [String]) -> String {
    switch self {
    case .preVote(let request): "would be \(Term(Int(request.term.number) + 1))"
    case .preVoteReply(let reply): reply.refusal?.text(naming: nodes) ?? ""
    case .requestVoteReply(let reply): reply.refusal?.text(naming: nodes) ?? ""
    case .appendEntries(let request): request.summary
    case .appendEntriesReply(let reply):
      switch reply.outcome {
      case .success: ""
      case .stale: "stale term"
      case .mismatch(let mismatch): "log mismatch at \(mismatch.prevLogIndex)"
      }
    case .installSnapshot(let request): "chunk \(request.chunk + 1) of \(request.chunks)"
    case .requestVote, .installSnapshotReply, .timeoutNow: ""
    }
  }
}

extension Raft.Refusal {
  fileprivate func text(naming nodes: [String]) -> String {
    switch self {
    case .staleTerm(let term): "stale term \(term)"
    case .alreadyVoted(let node, let term): "already voted for \(nodes[Int(node.index)]) in \(term)"
    case .logBehind: "log behind"
    case .hears(let node): "hears leader \(nodes[Int(node.index)])"
    }
  }
}

extension Raft.AppendEntries {
  /// "x=1", "x=1, y=2" or "3 entries".
  fileprivate var summary: String {
    switch entries.count {
    case 0: ""
    case 1, 2: entries.map(\.command).joined(separator: ", ")
    default: "\(entries.count) entries"
    }
  }
}

extension Raft.AppendEntriesReply {
  fileprivate var isSuccess: Bool {
    if case .success = outcome { true } else { false }
  }
}
