public import Simulator
public import Timelines

// The log, and how it is read: everything else asks by index, counted from 1.

extension Raft {
  /// What the log holds at one index. Two entries of the same index and term are the same (Log Matching).
  public struct Entry: Hashable, Sendable {
    /// The term in which a leader first received it.
    public var term: Term
    /// As the client wrote it, such as `x=1`; `no-op` from a new leader; empty where the setting `logs` gave it.
    public var command: String
    /// The number of the client's request; nil for an entry that no client asked for.
    public var request: Int?
    /// Who takes part from this entry on (§6); nil for all others.
    var members: Membership? { memberships.first }
    /// At most one: an optional would double the size of every entry.
    private let memberships: [Membership]

    init(term: Term, command: String, request: Int? = nil, members: Membership? = nil) {
      (self.term, self.command, self.request) = (term, command, request)
      memberships = members.map { [$0] } ?? []
    }
  }

  /// Index and term of the last entry that the snapshot stands for; 0 and 0 without one.
  var base: (index: Int, term: Term) { (stored.covered.count, stored.coveredTerm) }

  /// Index of the last log entry.
  var lastIndex: Int { base.index + stored.log.count }

  /// Index and term of the last log entry.
  var lastEntry: (index: Int, term: Term) { (lastIndex, stored.log.last?.term ?? base.term) }

  /// The entry at `index`, which must be in the log and after the snapshot.
  func entry(at index: Int) -> Entry { stored.log[index - base.index - 1] }

  /// The term of the entry at `index`: 0 before the first entry; nil after the last, and where the snapshot has swallowed it.
  func term(at index: Int) -> Term? {
    if index == base.index { return base.term }
    return base.index < index && index <= lastIndex ? entry(at: index).term : nil
  }

  /// The entries from `index` on, which lies after the snapshot; none when it is one past the end.
  func entries(from index: Int) -> [Entry] { index > lastIndex ? [] : Array(stored.log[(index - base.index - 1)...]) }

  mutating func append(_ entry: Entry, _ turn: inout Turn<Message, Timer>) {
    stored.log.append(entry)
    turn.recordAppend(index: lastIndex, term: entry.term, value: entry.command)
    if entry.members != nil { reconfigure(&turn) }
  }

  /// Removes the entries from `index` on.
  mutating func truncate(from index: Int, _ turn: inout Turn<Message, Timer>) {
    turn.recordTruncate(from: index, term: entry(at: index).term)
    stored.log.removeSubrange((index - base.index - 1)...)
    reconfigure(&turn)
  }

  /// A candidate asks while it writes its own vote: if it crashes before that is on disk, so does its candidacy (Ongaro 2014, §10.2.1, for
  /// entries).
  public static func promises(on timer: Timer) -> Bool { false }

  public static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Message, Timer>) {
    // What was lost may have overwritten entries, which are back now.
    recordChange(from: lost.history, to: kept.history, &turn)
  }

  static func recordChange(from old: History, to new: History, _ turn: inout Turn<Message, Timer>) {
    turn.recordChange(from: old.entries, to: new.entries) { ($0.term, $0.command) }
  }

  /// Records the entries that the settings gave the log.
  public func recordStorage(_ turn: inout Turn<Message, Timer>) {
    for (index, entry) in stored.log.enumerated() {
      turn.recordAppend(index: index + 1, term: entry.term, value: entry.command)
    }
  }
}
