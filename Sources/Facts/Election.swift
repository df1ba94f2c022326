public import Timelines

/// The candidates of one term and what became of them.
public struct Election: Hashable, Sendable {
  /// What became of all who stood in a term, as far as it is seen.
  public enum Outcome: Hashable, Sendable {
    /// The first node that is seen to lead in this term, and since when.
    case won(NodeID, at: Instant)
    /// Two or more candidates at once and none with a majority.
    case split
    /// One candidate at a time, and no majority reached it.
    case failed
    /// Undecided when the observation ended.
    case open
  }

  /// One node's attempt to lead one term; if it stands again in the same term, that is still the same one.
  public struct Candidacy: Hashable, Sendable {
    /// Who stood; it gives itself the first vote.
    public var node: NodeID
    /// When it first became a candidate in this term.
    public var start: Instant
    /// Nodes whose yes arrived, the candidate's own vote not included.
    public var granted: [NodeID] = []
    /// Nodes whose no arrived.
    public var refused: [NodeID] = []
    /// Nodes that granted, but whose yes did not arrive or is not known to have arrived.
    public var grantsNotReceived: [NodeID] = []
    /// When the node stopped standing in this term: it won, stepped down, stood again, crashed or stopped; nil when
    /// it never did.
    public var end: Instant?
    /// Every answer to it, in the order in which they were sent.
    public var votes: [Vote] = []
    /// Whether its election timer had just run out.
    public var timedOut = false
    /// Requests for a vote that it sent, those that it repeated included.
    public var asks = 0
    /// Those of them that a cut stopped; requests lost in any other way are not counted.
    public var asksStopped = 0
    /// When the last of them was.
    public var lastStopped: Instant?
    /// False for a node that is being removed, and may still stand (Raft thesis §4.2.2).
    package var hasVote = true
    /// Its requests that were lost at random, in order.
    package var lostAsks: [LostAsk] = []
    /// Messages of the leader lost on their way to it since it last heard from one.
    public var missed = 0
    /// The last message of a leader that reached it before it stood; nil too where one was kept from it since then.
    public var heard: Sign?

    /// A sign of life.
    public struct Sign: Hashable, Sendable {
      /// Who sent it.
      public var from: NodeID
      /// When it arrived.
      public var at: Instant
    }

    /// A candidacy without any answer yet.
    public init(node: NodeID, start: Instant) {
      self.node = node
      self.start = start
    }
  }

  /// One answer to a candidate.
  public struct Vote: Hashable, Sendable {
    /// Who answered; never the candidate itself.
    public var voter: NodeID
    /// Whether it is a yes. A no may name a newer term than the one asked about.
    public var isGrant: Bool
    /// Nil when no log printed it.
    public var sent: Instant?
    /// When it first arrived at the candidate; nil when it did not, or when no log printed it.
    public var received: Instant?
    /// Why it did not arrive; nil when it did, or when nobody knows.
    public var lost: DropCause?
    /// When it would have arrived.
    public var lostAt: Instant?
    /// Why it was refused, in the voter's words; may be empty.
    public var reason: LabelID = .empty
    /// What a voter reports with its yes to have accepted before; nil when that is nothing, or not known.
    public var accepted: LabelID?

    /// An answer of which only the sending is known so far.
    public init(voter: NodeID, isGrant: Bool, sent: Instant?) {
      self.voter = voter
      self.isGrant = isGrant
      self.sent = sent
    }
  }

  /// The term that the candidates wanted to lead; no other election has it.
  public var term: Term
  /// In the order in which they began; at least one.
  public var candidacies: [Candidacy]
  /// Who won, or why nobody did.
  public var outcome: Outcome

  /// An election with its `candidacies` in the order in which they began.
  public init(term: Term, candidacies: [Candidacy], outcome: Outcome) {
    self.term = term
    self.candidacies = candidacies
    self.outcome = outcome
  }

  /// When the first candidate stood; zero without any.
  public var start: Instant { candidacies.first?.start ?? .zero }
}
