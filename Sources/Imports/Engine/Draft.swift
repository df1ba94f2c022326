import Timelines

/// One event as a line says it, before ids are tied to nodes and messages to each other.
struct Draft {
  var kind: EmitKind
  /// Whether it turned out to be part of another event.
  var isDropped = false
  /// Index into the nodes of the import.
  var node: Int
  /// Microseconds since 1970.
  var time: Int64
  var source: SourceLine
  var rule: Int = -1
  var provenance = Provenance.logged
  /// Texts of the event; which it has follows from its kind.
  var values: SmallTable<Attribute, String> = [:]
  /// What it says in fields of the timeline file.
  var fields = Fields()
  /// The receipt that it is because of: an index into the drafts.
  var because: Int?
  /// The receipt of which this one turned out to be a part.
  var mergedInto: Int?
  /// When it happened at the latest, where its stamp has a coarse unit; at the earliest it was ``time``.
  var latest: Int64?
  /// What its node knew of the others, where the line tells it.
  var clock: VectorClock?
  /// The node at the other end, once it is known.
  var peer: Int?
  var term: Int?
  var verdict = Verdict.unknown
  /// For a send or receive: index into the messages of the import.
  var message: Int?
  /// For a start: the time of the node's last line before, if it had one.
  var lastSeen: Int64?
  /// For a late heartbeat: the silence before it.
  var silence: (start: Int64, end: Int64)?
  /// The unit in which its time was written.
  var resolution: Int64 = 1
  /// Whether its key is the same for all messages of its kind, and tells it from none of them.
  var hasCommonKey = false

  /// Inlined, or the whole draft would be copied out of its array to be asked.
  subscript(_ attribute: Attribute) -> String? { @inline(__always) get { values[attribute] } }

  /// Since when at least what it tells has been so.
  var since: Int64 { time - (self[.by].flatMap { DurationReader.read($0) } ?? 0) }
}

/// One message with what is known of its ends.
struct Parcel {
  var source: Int
  var target: Int
  var type: String
  var messageClass: MessageClass
  var term: Int?
  var detail: String
  var fields = Fields()
  /// Index into the drafts of its send and of its receipt.
  var send: Int?
  var receive: Int?
  var lost = false
}
