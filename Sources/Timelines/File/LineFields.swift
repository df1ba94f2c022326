/// The fields of a line that only format 2 knows, collected while the line is read. Few lines have any.
struct LineFields {
  /// What a message carries, as far as its keys are of messages alone.
  var content = MessageContent()
  var exchange = ExchangeContent(number: 0)
  var details = LineDetails()
  /// `bounds` as written, in microseconds: from and to, or how much around the time.
  var bounds: (from: Int64, to: Int64)?
  var tolerance: Int64?
}

/// What a line says of its event beyond an ``EventDraft``. Which fields count follows from the kind.
struct LineDetails {
  var bounds: ClosedRange<Instant>?
  var group: LabelID?
  /// The reason code, or the broken rule.
  var code: LabelID?
  /// The word of a role beyond the five.
  var role: LabelID?
  var peer: NodeID?
  /// Number of the message id in the file.
  var because: Int?
  var index: Int?
  var subject = EventSubject()
  var bytes: Int?
  var process: LabelID?
  var writes = ConcurrentWrites(here: [], arrived: [], kept: [])
  var hasWrites = false
  var clock = ClockSetting()
  var voters: [NodeID] = []
  var learners: [NodeID] = []
  var outgoing: [NodeID] = []
  var counted: [NodeID] = []
  var wait = Elapsed.zero

  /// Whether it says nothing that the line of a message may say of itself.
  var isEmpty: Bool { bounds == nil && group == nil && code == nil && wait == .zero }
}

/// What drafts point into: values that do not fit into a few plain numbers.
struct DraftTables {
  /// The sides of the partitions, for ``EventDraft/sides``.
  var sides: [[[NodeID]]] = []
  /// The messages that detections and notes name, by their numbers of ``MessageKeys``, for ``EventDraft/evidence``.
  var evidence: [[Int]] = []
  /// For ``EventDraft/details``.
  var details: [LineDetails] = []
  /// For ``EventDraft/content``.
  var contents = ContentTable()
}
