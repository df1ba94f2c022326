public import Timelines

/// What the replicas of a store held over time, and what they told each other; see Sources/Protocols/Store/README.md for the events.
public struct Replication: Hashable, Sendable {
  /// Stretches in which not all replicas held the same, in order. The last is open when they never agreed again.
  public var divergences: [Divergence] = []
  /// In how many keys the replicas differed, from each instant on at which that changed; none before the first.
  public var differing: [DifferingKeys] = []
  /// What each replica held: by node, each change.
  public var states: [[ReplicaState]] = []
  /// Every client's write, in order.
  public var writes: [ClientWrite] = []
  /// Where a replica found that two writes had not known of each other, in order.
  public var conflicts: [WriteConflict] = []
  /// By the first message, in order.
  public var exchanges: [Exchange] = []
  /// Whether some key does not lie on all nodes. Only those that keep a key then differ in it, and replicas that agree may have
  /// different ``states``.
  public var isPartial = false

  /// A store in which nothing was written or exchanged.
  public init() {}

  /// A stretch in which the replicas differed.
  public struct Divergence: Hashable, Sendable {
    /// From the first write that not all had until all held the same again.
    public var stretch: Stretch
    /// The largest number of keys that differed at once.
    public var mostKeys: Int
    /// Every key that differed at some time of it, in the order in which they began to.
    public var keys: [LabelID]
  }

  /// How many keys differ from an instant on.
  public struct DifferingKeys: Hashable, Sendable {
    /// When the number changed.
    public var at: Instant
    /// Keys of which not all replicas hold the same version; 0 when they agree.
    public var count: Int
  }

  /// What one replica holds from an instant on. Equal numbers mean that the same is held, on whatever replica and at
  /// whatever time; 0 is what all hold at the start.
  public struct ReplicaState: Hashable, Sendable {
    /// Since when the replica holds it.
    public var at: Instant
    /// Numbered from 1 in the order in which contents first appeared anywhere.
    public var state: Int
  }

  /// A write that a client asked for, at the instant at which its replica took it.
  public struct ClientWrite: Hashable, Sendable {
    /// When the replica took it; it tells the others later.
    public var at: Instant
    /// The replica that took it.
    public var node: NodeID
    /// The key that was written.
    public var key: LabelID
    /// The request: "x=1".
    public var text: LabelID
  }

  /// A replica was sent a record whose writes and its own did not know of each other.
  public struct WriteConflict: Hashable, Sendable {
    /// When the record arrived.
    public var at: Instant
    /// The replica that found it.
    public var node: NodeID
    /// The key that both writes are about.
    public var key: String
    /// What it held, and what arrived: "1 | 2". Two siblings stand in the order in which they are kept.
    public var values: String
    /// What became of them: "kept both".
    public var verdict: String

    /// Whether somebody has to decide between values.
    public var leavesSiblings: Bool
  }

  // MARK: Sums

  /// When the replicas last came to hold the same; nil when they never differed or still do at the end.
  public var converged: Instant? { divergences.last.flatMap { $0.stretch.isOpen ? nil : $0.stretch.to } }
  /// Hashes of tree nodes that were compared, over all exchanges.
  public var hashesCompared: Int { exchanges.reduce(0) { $0.adding($1.hashesCompared) } }
  /// Hashes of single keys that were compared, over all exchanges.
  public var digestsCompared: Int { exchanges.reduce(0) { $0.adding($1.digestsCompared) } }
  /// Records that arrived.
  public var recordsCrossed: Int { exchanges.reduce(0) { $0 + $1.crossed.count } }
  /// How often all records of a replica arrived, without being named.
  public var wholes: Int { exchanges.reduce(0) { $0 + $1.wholes } }
  /// How many rounds of anti-entropy there were between two instants: the most exchanges that any one replica began.
  public func rounds(from start: Instant, to stop: Instant) -> Int {
    var begun: [NodeID: Int] = [:]
    for exchange in exchanges where start <= exchange.stretch.from && exchange.stretch.from < stop {
      begun[exchange.initiator, default: 0] += 1
    }
    return begun.values.max() ?? 0
  }

  /// Bytes of all payloads that were sent.
  public var bytes: Int { exchanges.reduce(0) { $0.adding($1.bytes) } }
}

/// One comparison of two replicas, from its first message to its last.
public struct Exchange: Hashable, Sendable {
  /// The exchange's own number, which all its messages carry.
  public var number: Int
  /// The replica that sent the first message.
  public var initiator: NodeID
  /// Whom the initiator asked to compare.
  public var peer: NodeID
  /// From the first send to the last arrival.
  public var stretch: Stretch
  /// How the two found out what differs; `full` as long as no message says otherwise.
  public var comparison = Comparison.full
  /// Hashes of tree nodes that arrived and were compared.
  public var hashesCompared = 0
  /// Hashes of single keys that arrived.
  public var digestsCompared = 0
  /// In how many messages they did; more than one where a question was repeated.
  package var digestLists = 0
  /// Leaves of the trees; 0 without trees.
  public var leafCount = 0
  /// The root of the initiator's tree; empty when it is not told.
  public var root = ""
  /// By level, the root first: the nodes of the trees that were found to differ.
  public var differing: [[Int]] = []
  /// The records that arrived, in order.
  public var crossed: [Crossed] = []
  /// Of the payloads that were sent.
  public var bytes = 0
  /// In the order in which they were sent, lost ones included.
  public var messages: [MessageID] = []
  /// Messages that arrived and carried all records of their sender, without naming them.
  public var wholes = 0
  /// Messages that were sent and not received.
  public var missing = 0
  /// Those of them that arrived and were refused.
  public var refused = 0
  /// Those of them that were dropped for any other cause; the rest is still under way, or of unknown fate.
  public var lost = 0

  /// What is told before any record crosses: nothing (`full`), a hash of every key (`digests`), or the hashes of a tree
  /// over the keys from its root down, as far as they differ (`merkle`).
  public enum Comparison: String, Hashable, Sendable {
    /// No comparison: all records are sent.
    case full
    /// A hash of every key is sent first.
    case digests
    /// The hashes of a tree over the keys, from its root down.
    case merkle
  }

  /// A record that arrived.
  public struct Crossed: Hashable, Sendable {
    /// The key that the record is held under.
    public var key: String
    /// The leaf of the trees that it belongs to; nil without trees.
    public var leaf: Int?
    /// The replica that sent it.
    public var source: NodeID
    /// When it arrived at the other replica.
    public var at: Instant
    /// The receiver held something else before; what it knew already is no news.
    public var isNews = false
  }

  /// An exchange that begins with a message sent at `start`.
  public init(number: Int, initiator: NodeID, peer: NodeID, at start: Instant) {
    self.number = number
    self.initiator = initiator
    self.peer = peer
    stretch = Stretch(from: start, to: start)
  }

  /// Levels below the root.
  public var depth: Int { leafCount.trailingZeroBitCount == Int.bitWidth ? 0 : leafCount.trailingZeroBitCount }

  /// The keys that crossed in either direction, each once, by leaf and then in the order in which they crossed.
  public var keys: [String] {
    var keys: [(leaf: Int, key: String)] = []
    var known: Set<String> = []
    for record in crossed where known.insert(record.key).inserted {
      keys.append((record.leaf ?? 0, record.key))
    }
    return keys.enumerated().sorted { ($0.element.leaf, $0.offset) < ($1.element.leaf, $1.offset) }.map(\.element.key)
  }

  /// Every message arrived.
  public var isComplete: Bool { missing == 0 }

  /// Leaves that were found to differ.
  public var differingLeaves: Int { differing.count == depth + 1 ? differing[depth].count : 0 }

  /// Records that the receiver did not hold yet.
  public var news: Int { crossed.count(where: \.isNews) }

  /// Whether the comparison ended at equal roots.
  public var endsAtRoot: Bool { comparison == .merkle && differing.isEmpty && isComplete }
}
