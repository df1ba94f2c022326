extension Timeline {
  /// Records a cut and returns its index in ``Timeline/partitions``.
  @discardableResult
  public mutating func recordPartition(
    _ partition: Partition, at time: Instant, reason: String = "", provenance: Provenance = .logged
  ) -> Int {
    let label = intern(reason)
    partitions.append(partition)
    append(
      Event(
        .partition, at: time, node: .network, first: UInt32(partitions.count - 1), second: label.index,
        provenance: provenance))
    return partitions.count - 1
  }

  /// Records the end of a cut.
  public mutating func recordHeal(_ partition: Int, at time: Instant, provenance: Provenance = .logged) {
    precondition(partitions.indices.contains(partition), "heal of partition \(partition), which never began")
    append(Event(.heal, at: time, node: .network, first: UInt32(partition), provenance: provenance))
  }

  // MARK: Remarks

  /// Records a remark.
  ///
  /// - Parameters:
  ///   - text: The remark, for people.
  ///   - code: What the remark is about, as a word: `checksum-mismatch`.
  ///   - key: The key that it is about.
  ///   - writes: Writes of `key` that it found not to have known of each other.
  ///   - evidence: The messages that it is about.
  ///   - time: When it holds; not before the last recorded event.
  ///   - node: Whom it concerns; ``NodeID/network`` for the run as a whole.
  ///   - provenance: Whether somebody printed it or it was concluded.
  public mutating func recordNote(
    _ text: String, code: String = "", key: String? = nil, writes: ConcurrentWrites? = nil,
    evidence: [MessageID] = [], at time: Instant, node: NodeID, provenance: Provenance = .logged
  ) {
    precondition(writes == nil || key != nil, "concurrent writes without their key: \(text)")
    let label = intern(text)
    append(Event(.note, at: time, node: node, second: label.index, provenance: provenance))
    setCodeOfLastEvent(code)
    setSubjectOfLastEvent(key: key)
    if let writes { details.concurrences.set(writes, ofEvent: recordedEvents.count - 1) }
    setEvidenceOfLastEvent(evidence)
  }

  /// Records a `note` with the code `quorum`: `node` ends a round and does `deed` ("commits"), counting the `answers` ("acks") of `quorum`.
  public mutating func recordRound(
    _ deed: String, counting answers: String, of quorum: CountedAnswers, at time: Instant, node: NodeID,
    provenance: Provenance = .logged
  ) {
    precondition(!quorum.counted.isEmpty, "a round in which nobody is counted: \(deed)")
    recordNote(deed, code: "quorum", key: answers, at: time, node: node, provenance: provenance)
    details.answers.set(quorum, ofEvent: recordedEvents.count - 1)
  }

  /// Records that a rule of the protocol was broken: `text` is the rule's name, a colon, and what was found; `rule` is the
  /// name alone.
  public mutating func recordViolation(
    _ text: String, rule: String = "", at time: Instant, node: NodeID, provenance: Provenance = .logged
  ) {
    let label = intern(text)
    append(Event(.violation, at: time, node: node, second: label.index, provenance: provenance))
    if !rule.isEmpty { details.codes.set(intern(rule), ofEvent: recordedEvents.count - 1) }
  }
}

extension Timeline {
  /// The code of the `note` with which a leader gives up its `transfer`, and takes writes again.
  package static let abandonedTransfer = "transfer-abandoned"
  /// The code of a `drop` in a direction that loses every message at the time, though no cut is there.
  package static let deadLink = "dead-link"
}
