// Logs, values and clients. A function or code that is the empty text stands for none; a key or value that is nil, too.

extension Timeline {
  /// Records an `append`, `truncate` (from this entry on) or `commit` (up to this entry) of a replicated log.
  public mutating func recordEntry(
    _ kind: EventKind, index: Int, term: Term, value: String = "", at time: Instant, node: NodeID,
    provenance: Provenance = .logged
  ) {
    precondition([.append, .truncate, .commit].contains(kind), "\(kind) does not concern a log entry")
    let label = intern(value)
    entries.append(LogEntry(index: index, term: term, value: label))
    append(Event(kind, at: time, node: node, first: UInt32(entries.count - 1), provenance: provenance))
  }

  /// Records that `node` first heard of gossip `item` in `version`: `value` is what it says, `bytes` its size.
  /// `keepers` are the nodes that should hold a key which does not lie on all, `siblings` the concurrent values in `value`.
  public mutating func recordLearn(
    _ item: LabelID, version: Int = 0, value: LabelID? = nil, bytes: Int? = nil, keepers: [NodeID] = [],
    siblings: [LabelID] = [],
    at time: Instant, node: NodeID,
    provenance: Provenance = .logged
  ) {
    append(
      Event(
        .learn, at: time, node: node, first: UInt32(version), second: item.index, provenance: provenance))
    if let value {
      var subject = EventSubject()
      subject.value.value = value
      setSubjectOfLastEvent(subject)
    }
    if !siblings.isEmpty {
      details.concurrences.set(
        ConcurrentWrites(here: [], arrived: [], kept: siblings), ofEvent: recordedEvents.count - 1)
    }
    if !keepers.isEmpty { details.answers.set(CountedAnswers([], of: keepers), ofEvent: recordedEvents.count - 1) }
    if let bytes {
      precondition(bytes >= 0, "an item of \(bytes) bytes")
      details.sizes.set(bytes, ofEvent: recordedEvents.count - 1)
    }
  }

  /// Records that `node` loses interest in `item` and spreads it no more.
  public mutating func recordRetire(
    _ item: LabelID, version: Int = 0, at time: Instant, node: NodeID, provenance: Provenance = .logged
  ) {
    append(
      Event(
        .retire, at: time, node: node, first: UInt32(version), second: item.index, provenance: provenance))
  }

  /// Records that `node` knows what was agreed, in which slot (`index`), and by which message it knows.
  public mutating func recordDecide(
    _ value: String, term: Term, index: Int? = nil, because: MessageID? = nil, at time: Instant, node: NodeID,
    provenance: Provenance = .logged
  ) {
    let label = intern(value)
    append(
      Event(
        .decide, at: time, node: node, first: term.number, second: label.index, provenance: provenance))
    setGroundsOfLastEvent(peer: nil, because: because)
    if let index {
      precondition(index >= 0, "a decision at \(index)")
      details.indices.set(index, ofEvent: recordedEvents.count - 1)
    }
  }

  /// Records a client's request at `node`; `number` pairs it with its response. `function`, `key` and `value` say what the
  /// text says, so that nobody has to read it. The node takes it up at `time`, after it has lain there for `wait`.
  public mutating func recordRequest(
    _ text: String, number: Int, function: String = "", key: String? = nil, value: String? = nil, at time: Instant,
    after wait: Elapsed = .zero, node: NodeID, provenance: Provenance = .logged
  ) {
    let label = intern(text)
    append(
      Event(.request, at: time, node: node, first: UInt32(number), second: label.index, provenance: provenance))
    setSubjectOfLastEvent(function: function, key: key, value: value)
    if wait > .zero { details.waits.set(wait, ofEvent: recordedEvents.count - 1) }
  }

  /// Records the answer to the client's request of this `number`. `code` says why it did not succeed, `key` and `value` what
  /// was read or written, so that nobody has to read the text, and `quorum` on whose word it is given.
  public mutating func recordResponse(
    _ text: String, number: Int, succeeded: Bool, code: String = "", key: String? = nil, value: String? = nil,
    quorum: CountedAnswers? = nil, at time: Instant, node: NodeID, provenance: Provenance = .logged
  ) {
    let label = intern(text)
    append(
      Event(
        .response, at: time, node: node, first: UInt32(number), second: label.index, code: succeeded ? 1 : 0,
        provenance: provenance))
    setCodeOfLastEvent(code)
    setSubjectOfLastEvent(key: key, value: value)
    if let quorum, quorum != CountedAnswers([]) { details.answers.set(quorum, ofEvent: recordedEvents.count - 1) }
  }

  /// Records a step of what a client does. The client is no node: `node` is where it asked, or the network.
  public mutating func recordOperation(
    _ operation: Operation, at time: Instant, node: NodeID = .network, provenance: Provenance = .logged
  ) {
    append(
      Event(
        .operation, at: time, node: node, first: UInt32(operation.number), second: operation.function.index,
        code: operation.phase.rawValue, provenance: provenance))
    var subject = EventSubject()
    subject.key.value = operation.key
    subject.value.value = operation.value
    setSubjectOfLastEvent(subject)
    if let process = operation.process { details.processes.set(process, ofEvent: recordedEvents.count - 1) }
  }
}
