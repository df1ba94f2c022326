import Simulator
import Timelines

/// The log of a node that follows or leads, the machine behind it, and the clients that wait for both.
struct CommandLog: Hashable, Sendable {
  struct Entry: Hashable, Sendable {
    /// The epoch or view in which it was first proposed.
    var term: Term
    var command: String
    /// The number of the client's request.
    var request: Int
  }

  /// The entry with index 1 comes first.
  private(set) var entries: SharedList<Entry>
  /// Up to this index entries are committed, and executed.
  private(set) var committed = 0
  private var registers = Registers()
  /// Requests that this node has taken as leader and not answered yet.
  private var unanswered: [Int] = []

  init(entries: SharedList<Entry> = []) { self.entries = entries }

  var count: Int { entries.count }

  /// Appends a client's command, and returns true; but one that is executed is answered again, and one that is under way waits.
  mutating func take<Message, Timer>(_ entry: Entry, _ turn: inout Turn<Message, Timer>) -> Bool {
    if let known = registers.answer(to: entry.request) {
      turn.tell(known, to: entry.request)
      return false
    }
    if unanswered.contains(entry.request) { return false }
    unanswered.append(entry.request)
    append(entry, &turn)
    return true
  }

  mutating func append<Message, Timer>(_ entry: Entry, _ turn: inout Turn<Message, Timer>) {
    entries.append(entry)
    turn.recordAppend(index: count, term: entry.term, value: entry.command)
  }

  /// Takes the log of another node in the place of this one.
  mutating func replace<Message, Timer>(by new: SharedList<Entry>, _ turn: inout Turn<Message, Timer>) {
    Self.recordChange(from: entries, to: new, &turn)
    // Only a flawed program takes back what is committed.
    committed = min(committed, entries.commonCount(with: new))
    entries = new
  }

  /// Executes the entries up to `index`, as far as they are here, and answers those who wait for them.
  mutating func commit<Message, Timer>(upTo index: Int, _ turn: inout Turn<Message, Timer>) {
    let index = min(index, count)
    guard index > committed else { return }
    turn.recordCommit(upTo: index, term: entries[index - 1].term, value: entries[index - 1].command)
    for entry in entries[committed..<index] {
      let answer = registers.apply(entry.command, number: entry.request)
      guard let place = unanswered.firstIndex(of: entry.request) else { continue }
      unanswered.remove(at: place)
      turn.tell(answer, to: entry.request)
    }
    committed = index
  }

  /// Answers a read from what this node has executed, whatever the others have.
  mutating func readHere<Message, Timer>(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    turn.tell(registers.apply(command, number: nil), to: number)
  }

  /// For a node that leads no more: its clients have to ask again.
  mutating func forgetClients() { unanswered = [] }

  static func recordChange<Message, Timer>(
    from old: SharedList<Entry>, to new: SharedList<Entry>, _ turn: inout Turn<Message, Timer>
  ) {
    turn.recordChange(from: old, to: new) { ($0.term, $0.command) }
  }
}

extension Turn {
  /// Records that the log `old` becomes `new`: what differs is cut off, and the rest appended.
  mutating func recordChange<Entry: Equatable>(
    from old: SharedList<Entry>, to new: SharedList<Entry>, telling: (Entry) -> (term: Term, value: String)
  ) {
    let common = old.commonCount(with: new)
    if common < old.count { recordTruncate(from: common + 1, term: telling(old[common]).term) }
    for index in common..<new.count {
      let (term, value) = telling(new[index])
      recordAppend(index: index + 1, term: term, value: value)
    }
  }

  /// Tells a client that this node does not lead, and who does, if it knows.
  mutating func refer(_ number: Int, to leader: NodeID?) {
    let text = leader.map { "\(name($0)) leads" } ?? "no leader known"
    respond(text, to: number, succeeded: false, code: leader == nil ? "no-leader-known" : "not-leader", leader: leader)
  }
}

extension MessageContent {
  /// Of a message that brings `entries`, the first of which has the index `first`.
  init(carrying entries: SharedList<CommandLog.Entry>, from first: Int, _ label: (String) -> LabelID) {
    self.init()
    self.entries = entries.enumerated().map { LogEntry(index: first + $0, term: $1.term, value: label($1.command)) }
  }

  /// Of an answer by a node whose log agrees with the leader's up to `index`.
  init(matching index: Int) {
    self.init()
    match = index
  }
}

/// A program with a ``CommandLog``, whose nodes have to agree on what is committed.
protocol KeepingCommandLog: Deciding {
  var log: CommandLog { get }
}

extension KeepingCommandLog {
  static var isSingleDecree: Bool { false }
  var decidedCount: Int { log.committed }
  func decision(in slot: Int) -> String { log.entries[slot - 1].command }
}
