// What events say beyond their 24 bytes, by index in ``Timeline/events``. Nil means that nobody knows, or that events of this
// kind do not say it. Each costs a binary search at most, and nothing in a run that says none of it.

extension Timeline {
  /// Between which instants the event happened, when that is not known exactly: around its time, both ends included.
  public func bounds(ofEvent index: Int) -> ClosedRange<Instant>? { details.bounds[index] }

  /// The instants of all events that are not known exactly, with their bounds, in order.
  package var boundedEvents: [(Instant, ClosedRange<Instant>)] {
    zip(details.bounds.events, details.bounds.rows).map { (recordedEvents[Int($0)].time, $1) }
  }

  /// The group that it concerns, where a node takes part in several: a sub-lane of its lane.
  public func group(ofEvent index: Int) -> LabelID? { details.groups[index] }

  /// The reason code of a `state`, `drop`, `detect`, `crash`, `restart`, `pause`, `resume`, `stop`, `note` or `response`: a
  /// word that names no node, such as `higher-term`.
  public func code(ofEvent index: Int) -> LabelID? {
    recordedEvents[index].kind == .violation ? nil : details.codes[index]
  }

  /// The name of the rule that a `violation` broke.
  public func rule(ofEvent index: Int) -> LabelID? {
    recordedEvents[index].kind == .violation ? details.codes[index] : nil
  }

  /// The role that a `state` event enters, in the word of the file: that of ``Event/role`` or another one.
  public func roleWord(ofEvent index: Int) -> String {
    details.roles[index].map { text($0) } ?? recordedEvents[index].role.word
  }

  /// The run in which `state` events of other roles than the five have the role that `like` gives their word; their words
  /// stay. Whatever `like` does not know stays as it is. O(such events), and nothing in a run without them.
  public func withRoles(_ like: (String) -> Role?) -> Timeline {
    guard !details.roles.isEmpty else { return self }
    var run = self
    for (index, word) in zip(details.roles.events, details.roles.rows) {
      if let role = like(text(word)) { run.recordedEvents[Int(index)].code = role.rawValue }
    }
    return run
  }

  /// The node that made a `state` event's node change: whose higher term it heard, for instance.
  public func peer(ofEvent index: Int) -> NodeID? { details.grounds[index]?.peer }

  /// The message that led to a `state` or `decide` event.
  public func because(ofEvent index: Int) -> MessageID? { details.grounds[index]?.because }

  /// The place in the log of an `append`, `truncate`, `commit`, `decide` or `membership`.
  public func index(ofEvent index: Int) -> Int? {
    let event = recordedEvents[index]
    switch event.kind {
    case .append, .truncate, .commit: return entries[event.entry].index
    case .membership: return details.memberships[Int(event.first)].index
    default: return details.indices[index]
    }
  }

  /// The term of a `state`, `decide`, `append`, `truncate`, `commit`, `transfer` or `membership`; unknown for others.
  public func term(ofEvent index: Int) -> Term {
    let event = recordedEvents[index]
    switch event.kind {
    case .state, .decide: return event.term
    case .append, .truncate, .commit: return entries[event.entry].term
    case .membership: return details.memberships[Int(event.first)].term
    default: return details.terms[index] ?? .unknown
    }
  }

  /// What a `request` asks for, or an `operation` does: `write`, `read`, `increment`.
  public func function(ofEvent index: Int) -> LabelID? {
    let event = recordedEvents[index]
    if event.kind == .operation { return event.label == .empty ? nil : event.label }
    return details.subjects[index]?.function.value
  }

  /// The key that a `request`, `response`, `operation` or `note` is about, and the item of a `learn` or `retire`.
  public func key(ofEvent index: Int) -> LabelID? {
    let event = recordedEvents[index]
    return event.kind == .learn || event.kind == .retire ? event.label : details.subjects[index]?.key.value
  }

  /// The value of a `request`, `response`, `operation` or `learn`; of a `decide`, what was decided; of an `append`,
  /// `truncate` or `commit`, that of its entry.
  public func value(ofEvent index: Int) -> LabelID? {
    let event = recordedEvents[index]
    switch event.kind {
    case .decide: return event.label
    case .append, .truncate, .commit:
      let value = entries[event.entry].value
      return value == .empty ? nil : value
    default: return details.subjects[index]?.value.value
    }
  }

  /// The size in bytes of what a `learn` brought.
  public func bytes(ofEvent index: Int) -> Int? { details.sizes[index] }

  /// The writes that a `note` found not to have known of each other.
  public func concurrentWrites(ofEvent index: Int) -> ConcurrentWrites? {
    details.concurrences[index].flatMap { events[index].kind == .note ? $0 : nil }
  }

  /// The values that stand side by side in what a `learn` tells; nil where the event does not name them.
  public func siblings(ofEvent index: Int) -> [LabelID]? {
    details.concurrences[index].flatMap { events[index].kind == .learn && !$0.kept.isEmpty ? $0.kept : nil }
  }

  /// On whose word a `response` was given, or the step of a `note` was taken.
  public func countedAnswers(ofEvent index: Int) -> CountedAnswers? {
    details.answers[index].flatMap { events[index].kind == .learn ? nil : $0 }
  }

  /// The nodes that should hold the key of a `learn`; nil where the event does not name them.
  public func keepers(ofEvent index: Int) -> [NodeID]? {
    details.answers[index].flatMap { events[index].kind == .learn && !$0.voters.isEmpty ? $0.voters : nil }
  }

  /// How long a `request`, or the message of a `receive`, had lain at its node, which was paused, busy or writing to its disk: it has
  /// arrived so much earlier. More than zero.
  public func wait(ofEvent index: Int) -> Elapsed? { details.waits[index] }

  /// Whether any message or request has waited at its node.
  package var hasWaits: Bool { !details.waits.isEmpty }

  /// What a `clock` event says.
  public func clock(ofEvent index: Int) -> ClockSetting { details.clocks[recordedEvents[index].clockIndex] }

  /// What a `membership` event says.
  public func membership(ofEvent index: Int) -> Membership {
    details.memberships[recordedEvents[index].membershipIndex]
  }

  /// What an `operation` event says.
  public func operation(ofEvent index: Int) -> Operation {
    let event = recordedEvents[index]
    return Operation(
      event.operationPhase, number: event.number, function: event.label, key: key(ofEvent: index),
      value: value(ofEvent: index), process: details.processes[index])
  }
}
