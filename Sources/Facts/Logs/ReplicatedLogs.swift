import Dialects
public import Timelines

/// The logs of all nodes at one instant, replayed from `append`, `truncate` and `commit` events and from disks that are replaced.
public struct ReplicatedLogs: Hashable, Sendable {
  /// One cell of a log.
  public struct Cell: Hashable, Sendable {
    /// The term in which the entry was made; unknown where the log of a real system does not print it.
    public var term: Term
    /// What the entry is for; empty for a no-op, and where only terms are known.
    public var value: LabelID

    /// An entry, without its place in the log.
    public init(term: Term, value: LabelID) {
      self.term = term
      self.value = value
    }

    /// Whether two cells of one place are one entry; a witness has it without its command.
    func isEntry(_ other: Cell) -> Bool {
      term == other.term && (value == other.value || value == .empty || other.value == .empty)
    }
  }

  /// By node, in node order: the entries from index 1 on. A log that begins after a snapshot has nil before it.
  public private(set) var logs: [[Cell?]]
  /// By node: the highest index it knows to be committed; 0 when none.
  public private(set) var commits: [Int]
  /// The node that led the highest term at that instant.
  public private(set) var leader: NodeID?
  /// The highest term that any node had led by then, even if its leader is gone; unknown without any.
  public private(set) var leaderTerm = Term.unknown
  /// The last instant whose events are replayed.
  public let at: Instant
  /// Whether entries are settled one by one: one that is settled again in a newer term is still the same.
  private let settlesSingly: Bool
  /// Entries that nobody told of, before those of which somebody did: a line can leave out millions.
  private var gaps = 0

  /// Replays everything up to and including `at`. O(events).
  ///
  /// `settlesSingly` says whether the log has slots, as in Multi-Paxos, and not a prefix that is committed.
  public init(of timeline: Timeline, at: Instant, settlesSingly: Bool = false) {
    self.at = at
    self.settlesSingly = settlesSingly
    logs = Array(repeating: [], count: timeline.nodes.count)
    commits = Array(repeating: 0, count: timeline.nodes.count)
    for (index, event) in timeline.events.enumerated() {
      if event.time > at { break }
      if timeline.isWipe(index) { (logs[Int(event.node.index)], commits[Int(event.node.index)]) = ([], 0) }
      apply(event, in: timeline)
    }
  }

  private mutating func apply(_ event: Event, in timeline: Timeline) {
    guard event.node != .network else { return }
    let node = Int(event.node.index)
    switch event.kind {
    case .append:
      let entry = timeline.entries[event.entry]
      let gap = max(0, entry.index - 1 - logs[node].count)
      guard entry.index >= 1, gap <= Self.mostGaps - gaps else { return }
      gaps += gap
      logs[node] += repeatElement(nil, count: max(0, entry.index - logs[node].count))
      logs[node][entry.index - 1] = Cell(term: entry.term, value: entry.value)
    case .truncate:
      let index = timeline.entries[event.entry].index
      if index >= 1, index <= logs[node].count { logs[node].removeSubrange((index - 1)...) }
    case .commit:
      commits[node] = max(commits[node], timeline.entries[event.entry].index)
    case .state where event.role == .leader:
      if !leaderTerm.isKnown || event.term >= leaderTerm { (leader, leaderTerm) = (event.node, event.term) }
    case .state, .crash, .stop:
      if leader == event.node { leader = nil }
    default: break
    }
  }

  private static let mostGaps = 2_000_000

  /// Whether no node holds any entry.
  public var isEmpty: Bool { logs.allSatisfy(\.isEmpty) }
  /// The longest log's length.
  public var length: Int { logs.map(\.count).max() ?? 0 }
  /// The highest index that any node knows to be committed.
  public var committed: Int { commits.max() ?? 0 }

  /// Whether any entry says what it is for; a log may hold terms alone.
  public var hasCommands: Bool { logs.contains { $0.contains { $0.map { $0.value != .empty } ?? false } } }

  /// A node that knows the most entries to be committed, the reference if it is one, else if possible one that still holds them;
  /// nil when nobody knows of any.
  public var committer: NodeID? {
    guard committed > 0 else { return nil }
    if commits[Int(reference.index)] == committed { return reference }
    let holder = commits.indices.first { commits[$0] == committed && logs[$0].count >= committed }
    return (holder ?? commits.firstIndex(of: committed)).map { NodeID($0) }
  }

  /// Indices that are committed on some node and that the reference lacks or holds otherwise: a broken rule, if the
  /// reference leads.
  public var lostCommits: RangeSet<Int> {
    guard let committer else { return RangeSet() }
    guard committer != reference else { return contradictedCommits }
    let difference = difference(of: reference, from: committer)
    // What a committer without a disk has forgotten is no evidence against the reference.
    let known = min(committed, logs[Int(committer.index)].count)
    return difference.conflicting.union(difference.missing).intersection(RangeSet(1..<known + 1))
  }

  /// Where some node has committed another command than the reference holds. Of slots, only the highest is known to be committed.
  private var contradictedCommits: RangeSet<Int> {
    var found = RangeSet<Int>()
    for (log, commit) in zip(logs, commits) {
      for (index, (own, other)) in zip(1..., zip(log.prefix(commit), logs[Int(reference.index)])) {
        guard let own = own?.value, let other = other?.value, own != other, own != .empty, other != .empty,
          !settlesSingly || index == commit
        else { continue }
        found.insert(contentsOf: index..<index + 1)
      }
    }
    return found
  }

  /// The first entry that more than half of the nodes hold and that the leader lacks (Raft §5.4.2, figure 8); nil without a
  /// leader.
  public var strandedMajority: (index: Int, cell: Cell, holders: Int)? {
    guard let leader else { return nil }
    let own = logs[Int(leader.index)]
    for index in 0..<length {
      let held = logs.compactMap { $0.indices.contains(index) ? $0[index] : nil }
      for cell in held where !own.indices.contains(index) || own[index]?.isEntry(cell) != true {
        let holders = held.count(where: cell.isEntry)
        if 2 * holders > logs.count { return (index + 1, cell, holders) }
      }
    }
    return nil
  }

  /// The log that the others will follow: the leader's, or without a leader the most up to date (Raft §5.4.1).
  public var reference: NodeID {
    if let leader { return leader }
    func lastTerm(_ node: Int) -> Term {
      (logs[node].last ?? nil).flatMap { $0.term.isKnown ? $0.term : nil } ?? Term(0)
    }
    let best = logs.indices.max { left, right in
      let terms = (lastTerm(left), lastTerm(right))
      return terms.0 != terms.1 ? terms.0 < terms.1 : (logs[left].count, right) < (logs[right].count, left)
    }
    return NodeID(best ?? 0)
  }

  /// How a node's log stands to the reference.
  public struct Difference: Hashable, Sendable {
    /// Indices of entries that differ from the reference or lie beyond it. Where a log is committed up to an entry, the first
    /// one that differs takes all behind it along.
    public var conflicting = RangeSet<Int>()
    /// Indices of the reference that the node lacks, conflicting ones not counted.
    public var missing = RangeSet<Int>()

    /// Whether the log is that of the reference, entry by entry.
    public var isSame: Bool { conflicting.isEmpty && missing.isEmpty }
    /// How many entries the node has to give up.
    public var discards: Int { conflicting.count }

    /// How many entries the node has to be sent once it has discarded.
    public func fetches(referenceLength: Int) -> Int {
      conflicting.intersection(RangeSet(1..<referenceLength + 1)).count + missing.count
    }
  }

  /// What the log of `node` has otherwise than the ``reference``, and what it lacks. O(entries).
  public func difference(of node: NodeID) -> Difference { difference(of: node, from: reference) }

  private func difference(of node: NodeID, from reference: NodeID) -> Difference {
    let (own, other) = (logs[Int(node.index)], logs[Int(reference.index)])
    var difference = Difference()
    if settlesSingly {
      for index in 0..<max(own.count, other.count) {
        let (mine, its) = (index < own.count ? own[index] : nil, index < other.count ? other[index] : nil)
        if mine?.value == its?.value { continue }
        let place = index + 1..<index + 2
        if mine == nil {
          difference.missing.insert(contentsOf: place)
        } else {
          difference.conflicting.insert(contentsOf: place)
        }
      }
      return difference
    }
    let shared = sharedPrefix(of: node, and: reference)
    if own.count > shared { difference.conflicting = RangeSet(shared + 1..<own.count + 1) }
    if other.count > own.count { difference.missing = RangeSet(own.count + 1..<other.count + 1) }
    return difference
  }

  /// How many entries two logs begin with alike.
  package func sharedPrefix(of node: NodeID, and other: NodeID) -> Int {
    zip(logs[Int(node.index)], logs[Int(other.index)]).prefix { one, other in
      guard let one, let other, !settlesSingly else { return one == other }
      return one.isEntry(other)
    }.count
  }

  /// Whether a log holds all that is committed, as the node has it that committed most.
  public func holdsCommitted(_ node: NodeID) -> Bool {
    let keeper = committer ?? reference
    guard logs[Int(keeper.index)].count >= committed else { return false }
    let difference = difference(of: node, from: keeper)
    return difference.conflicting.union(difference.missing).intersection(RangeSet(1..<committed + 1)).isEmpty
  }
}

extension RangeSet<Int> {
  /// How many numbers lie in all ranges together. O(ranges).
  public var count: Int { ranges.reduce(0) { $0 + $1.count } }
}

extension RunFacts {
  /// The logs of all nodes at an instant. O(events).
  public func logs(at instant: Instant) -> ReplicatedLogs {
    ReplicatedLogs(of: timeline, at: instant, settlesSingly: dialect.capabilities.settlesSingly)
  }

  /// What is most worth looking at: the start of the lead at which the logs differ most. Where they then differ only by what the
  /// leader has just added, the like among the ends of faults and the last instants before entries are overwritten; otherwise the end.
  public var logsDifferMostAt: Instant {
    func worst(of instants: [Instant]) -> Instant? {
      let scores = instants.suffix(200).compactMap { instant -> (score: Int, at: Instant)? in
        let differences = timeline.nodeIDs.map(logs(at: instant).difference)
        let isFresh =
          differences.count { $0.discards == 0 && $0.missing.count == 1 } == nodes.count - 1
          && timeline.events.contains { $0.time == instant && $0.kind == .append }
        let score = differences.reduce(0) { $0 + 3 * $1.discards + $1.missing.count }
        return score > 0 && !isFresh ? (score, instant) : nil
      }
      return scores.max { $0.score < $1.score }?.at
    }
    let repairs =
      faults.filter { !$0.isOpen }.map(\.to) + overwritings.map { max($0.at - Elapsed(microseconds: 1), begin) }
    return worst(of: leaderships.filter { !$0.stretch.isEarlier }.map(\.stretch.from)) ?? worst(of: repairs.sorted())
      ?? end
  }
}
