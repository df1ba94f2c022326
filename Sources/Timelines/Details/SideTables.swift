/// What events say beyond their 24 bytes. All empty in a run that says none of it.
struct SideTables: Hashable, Sendable {
  var bounds = EventTable<ClosedRange<Instant>>()
  var groups = EventTable<LabelID>()
  /// Reason codes; of a `violation`, its rule.
  var codes = EventTable<LabelID>()
  /// Roles beyond ``Role``, of `state` events.
  var roles = EventTable<LabelID>()
  /// Who and which message made it so.
  var grounds = EventTable<EventGrounds>()
  /// Slots, of `decide` events.
  var indices = EventTable<Int>()
  /// Terms of `transfer` events.
  var terms = EventTable<Term>()
  var subjects = EventTable<EventSubject>()
  /// Sizes of learned items, in bytes.
  var sizes = EventTable<Int>()
  /// Who carries out an `operation`.
  var processes = EventTable<LabelID>()
  var concurrences = EventTable<ConcurrentWrites>()
  /// Of `response` events.
  var answers = EventTable<CountedAnswers>()
  /// How long a message had waited at its target, of `receive` events.
  var waits = EventTable<Elapsed>()
  /// What `clock` events point at.
  var clocks: [ClockSetting] = []
  /// What `membership` events point at.
  var memberships: [Membership] = []

  var isEmpty: Bool { self == SideTables() }
}

/// Why a state was entered or a value decided.
struct EventGrounds: Hashable, Sendable {
  var peer: NodeID?
  var because: MessageID?
}

/// What a command, or what a node knows, is about.
struct EventSubject: Hashable, Sendable {
  var function = OptionalLabel()
  var key = OptionalLabel()
  var value = OptionalLabel()
}
