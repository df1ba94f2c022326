import Timelines

/// One event as a line says it, before ids are tied to nodes and messages to each other.
///
/// There are up to two for every line, so it is kept small: the narrow parts stand together, and what few have lies apart.
struct Draft {
  fileprivate(set) var kind: EmitKind
  /// Whether it turned out to be part of another event.
  var isDropped = false
  var provenance = Provenance.logged
  var verdict = Verdict.unknown
  /// Whether its key is the same for all messages of its kind, and tells it from none of them.
  var hasCommonKey = false
  /// Whether it is known that nothing in its texts and fields waits for the names of nodes.
  var isSettled = false
  /// For what a client does: whether it is the answer to its ``request``.
  var isResponse = false
  /// For what a client does: which request of the import it belongs to, counted from 0.
  @Narrow var request: Int?
  /// The receipt that it is because of: an index into the drafts.
  @Narrow var because: Int?
  /// The receipt of which this one turned out to be a part.
  @Narrow var mergedInto: Int?
  /// The node at the other end, once it is known.
  @Narrow var peer: Int?
  @Narrow var term: Int?
  /// For a send or receive: index into the messages of the import.
  @Narrow var message: Int?
  /// Index into the nodes of the import.
  var node: Int
  /// Microseconds since 1970.
  var time: Int64
  /// The unit in which its time was written.
  var resolution: Int64 = 1
  var source: SourceLine
  var rule: Int
  /// Texts of the event; which it has follows from its kind. A term that is a number is ``term`` alone.
  var values: SmallTable<Attribute, String> = [:]
  /// What it says in fields of the timeline file.
  var fields = Fields()
  @Apart private var rare: Rare?

  private struct Rare {
    var latest: Int64?
    var clock: VectorClock?
    var lastSeen: Int64?
    var silence: (start: Int64, end: Int64)?
  }

  init(kind: EmitKind, node: Int, time: Int64, source: SourceLine, rule: Int = -1) {
    (self.kind, self.node, self.time, self.source, self.rule) = (kind, node, time, source, rule)
  }

  /// When it happened at the latest, where its stamp has a coarse unit; at the earliest it was ``time``.
  var latest: Int64? {
    @inline(__always) get { rare?.latest }
    set { changeRare(to: newValue) { $0.latest = $1 } }
  }

  /// What its node knew of the others, where the line tells it.
  var clock: VectorClock? {
    @inline(__always) get { rare?.clock }
    set { changeRare(to: newValue) { $0.clock = $1 } }
  }

  /// For a start: the time of the node's last line before, if it had one.
  var lastSeen: Int64? {
    get { rare?.lastSeen }
    set { changeRare(to: newValue) { $0.lastSeen = $1 } }
  }

  /// For a late heartbeat: the silence before it.
  var silence: (start: Int64, end: Int64)? {
    get { rare?.silence }
    set { changeRare(to: newValue) { $0.silence = $1 } }
  }

  private mutating func changeRare<Value>(to value: Value?, _ set: (inout Rare, Value?) -> Void) {
    guard value != nil || rare != nil else { return }
    var changed = rare ?? Rare()
    set(&changed, value)
    rare = changed
  }

  /// Inlined, or the whole draft would be copied out of its array to be asked.
  subscript(_ attribute: Attribute) -> String? { @inline(__always) get { values[attribute] } }

  /// Since when at least what it tells has been so.
  var since: Int64 { time - (self[.by].flatMap { DurationReader.read($0) } ?? 0) }
}

/// The drafts of an import, in the order in which they were made.
///
/// Their kinds stand in a column of their own, a byte each. Dozens of passes ask for a few kinds, and a log of clients has a hundred times
/// as much of another one: none of them has to touch that.
struct Drafts: RandomAccessCollection {
  private var rows: [Draft] = []
  private var kinds: [EmitKind] = []
  /// A bit for each kind that there is or was.
  private var present = EmitKind.note.bit

  var startIndex: Int { 0 }
  var endIndex: Int { rows.count }

  /// The draft where it lies: to read or change a part of it copies nothing. Only ``turnIntoNote(_:)`` changes its kind.
  subscript(index: Int) -> Draft {
    @inline(__always) _read { yield rows[index] }
    @inline(__always) _modify { yield &rows[index] }
  }

  func kind(at index: Int) -> EmitKind { kinds[index] }

  /// Those of `places` at which a draft of one of the `wanted` kinds stands that still counts.
  func select(_ wanted: [EmitKind], among places: some Sequence<Int>) -> [Int] {
    let mask = wanted.reduce(UInt64(0)) { $0 | $1.bit }
    guard mask & present != 0 else { return [] }
    var found: [Int] = []
    for place in places where kinds[place].bit & mask != 0 && !rows[place].isDropped { found.append(place) }
    return found
  }

  mutating func reserveCapacity(_ count: Int) { rows.reserveLargePages(for: count) }

  @inline(__always) mutating func append(_ draft: consuming Draft) {
    present |= draft.kind.bit
    kinds.append(draft.kind)
    rows.append(draft)
  }

  /// What cannot be drawn as a message is told in words.
  mutating func turnIntoNote(_ index: Int) {
    rows[index].kind = .note
    kinds[index] = .note
  }
}

extension EmitKind {
  /// One bit for each kind, which is stored as its place among the cases.
  @inline(__always) fileprivate var bit: UInt64 { 1 &<< UInt64(unsafeBitCast(self, to: UInt8.self)) }
}
