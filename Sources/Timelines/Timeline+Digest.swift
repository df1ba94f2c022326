extension Timeline {
  /// A number for what the timeline says: its header, nodes, events, messages and what they carry, entries, cuts, evidence
  /// and details of events.
  ///
  /// Equal timelines have equal digests on every machine and in every version of the file format, so that tests and
  /// recipes can hold a run by one number; one that says nothing which only format 2 knows has the digest that it had in
  /// format 1. It is no cryptographic hash: it finds accidents, not forgeries. O(events +
  /// messages); the 51 million of a gossip among a million nodes take less than a second.
  public var digest: UInt64 {
    var digest = TimelineDigest(self)
    return digest.value()
  }

  /// A number for what events and messages say beyond ``recordedEvents`` and ``recordedMessages``.
  var digestOfDetails: UInt64 {
    var digest = TimelineDigest(self)
    return digest.valueOfDetails()
  }
}

/// Folds a timeline into one number, word by word. Texts count by what they say, since in which order they were interned
/// is not part of it.
struct TimelineDigest {
  let timeline: Timeline
  /// By label, the hash of its text.
  let texts: [UInt64]
  private(set) var hash = FNV.offsetBasis

  init(_ timeline: Timeline) {
    self.timeline = timeline
    texts = timeline.labels.map { FNV.hash($0.utf8) }
  }

  mutating func value() -> UInt64 {
    foldHeader()
    for event in timeline.recordedEvents { fold(event) }
    for message in timeline.recordedMessages { fold(message) }
    for entry in timeline.entries {
      fold(UInt64(entry.index))
      fold(UInt64(entry.term.number))
      fold(texts[Int(entry.value.index)])
    }
    for partition in timeline.partitions { fold(partition) }
    for evidence in timeline.evidence {
      fold(UInt64(evidence.event))
      fold(UInt64(evidence.messages.count))
      for message in evidence.messages { fold(UInt64(message.index)) }
    }
    for (index, line) in timeline.lines.enumerated() where line != .none {
      fold(UInt64(index))
      fold(UInt64(UInt32(bitPattern: line.file)) << 32 | UInt64(UInt32(bitPattern: line.line)))
    }
    return valueOfDetails()
  }

  /// The header is short: as it is written, under the version that it had when digests began.
  private mutating func foldHeader() {
    fold(FNV.hash(TimelineWriter.header(of: timeline, version: 1)))
    fold(UInt64(timeline.recordedEvents.count))
    fold(UInt64(timeline.recordedMessages.count))
  }

  @inline(__always) mutating func fold(_ word: UInt64) { hash = FNV.fold(word, into: hash) }

  @inline(__always) private mutating func fold(_ event: Event) {
    fold(UInt64(bitPattern: event.time.microseconds))
    fold(UInt64(event.node.index) << 32 | UInt64(event.first))
    let text = event.isMessage ? 0 : texts[Int(event.label.index)]
    fold(text ^ UInt64(event.kind.rawValue) << 16 ^ UInt64(event.code) << 8 ^ UInt64(event.provenance.rawValue))
  }

  @inline(__always) private mutating func fold(_ message: Message) {
    fold(UInt64(message.source.index) << 32 | UInt64(message.target.index))
    fold(texts[Int(message.type.index)])
    fold(texts[Int(message.detail.index)])
    let lie = message.lie.map { UInt64($0.rawValue) + 1 } ?? 0
    fold(UInt64(message.term.number) << 16 | UInt64(message.messageClass.rawValue) << 8 | lie)
  }

  private mutating func fold(_ partition: Partition) {
    fold(partition.oneWay ? 1 : 0)
    for side in partition.sides {
      fold(UInt64(side.count))
      for node in side { fold(UInt64(node.index)) }
    }
  }
}
