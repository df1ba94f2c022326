// The events and messages of a binary timeline file, 24 bytes each.

extension BinaryReader {
  mutating func readMessages() throws(TimelineFileError) {
    let (nodes, labels) = (timeline.nodes.count, timeline.labels.count)
    var messages: [Message] = []
    messages.reserveCapacity(messageCount)
    for index in 0..<messageCount {
      let offset = offset(ofRecord: eventCount + index)
      guard let message = Message(record: bytes, at: offset) else {
        throw error(at: offset + 20, found: "message \(index) with unknown numbers", expected: "a class and a lie")
      }
      guard max(message.source, message.target).index < nodes, max(message.type.index, message.detail.index) < labels
      else {
        throw error(
          at: offset, found: "message \(index) with a node or a label that there is not",
          expected: "nodes below \(nodes) and labels below \(labels)")
      }
      messages.append(message)
    }
    timeline.recordedMessages = messages
  }

  mutating func readEvents() throws(TimelineFileError) {
    var rules = EventRules(for: timeline)
    var events: [Event] = []
    events.reserveCapacity(eventCount)
    for index in 0..<eventCount {
      let offset = offset(ofRecord: index)
      guard let event = Event(record: bytes, at: offset) else {
        throw error(at: offset + 20, found: "event \(index) with unknown numbers", expected: "a kind and a provenance")
      }
      if let broken = rules.broken(by: event, at: index) {
        throw error(at: offset, found: "event \(index), \(event.kind.withArticle)", expected: broken.rawValue)
      }
      events.append(event)
    }
    guard rules.isComplete else {
      throw error(
        at: offset(ofRecord: eventCount), found: "a message or a partition of which no event speaks",
        expected: "an event for each")
    }
    (timeline.recordedEvents, firstEvents) = (events, rules.firstEvents)
  }

  private func offset(ofRecord index: Int) -> Int { BinaryTimeline.Offset.events + index * BinaryTimeline.recordSize }
}

extension Event {
  /// Nil for a kind or a provenance that there is not.
  fileprivate init?(record bytes: UnsafeRawBufferPointer, at offset: Int) {
    let ((node, first), (second, small)) = (bytes.halves(at: offset + 8), bytes.halves(at: offset + 16))
    guard small >> 24 == 0, let kind = EventKind(rawValue: UInt8(small & 0xFF)),
      let provenance = Provenance(rawValue: UInt8(small >> 16))
    else { return nil }
    self.init(
      kind, at: Instant(microseconds: Int64(bitPattern: bytes.word(at: offset))), node: NodeID(Int(node)), first: first,
      second: second, code: UInt8(small >> 8 & 0xFF), provenance: provenance)
  }
}

extension Message {
  /// Nil for a class or a lie that there is not.
  fileprivate init?(record bytes: UnsafeRawBufferPointer, at offset: Int) {
    let ((source, target), (type, detail)) = (bytes.halves(at: offset), bytes.halves(at: offset + 8))
    let (term, small) = bytes.halves(at: offset + 16)
    guard small >> 16 == 0, let messageClass = MessageClass(rawValue: UInt8(small & 0xFF)) else { return nil }
    let lie = Lie(rawValue: UInt8(small >> 8) &- 1)
    guard lie != nil || small >> 8 == 0 else { return nil }
    self.init(
      from: NodeID(Int(source)), to: NodeID(Int(target)), type: LabelID(Int(type)), class: messageClass,
      term: Term(Int(term)), detail: LabelID(Int(detail)), lie: lie)
  }
}

extension UnsafeRawBufferPointer {
  fileprivate func halves(at offset: Int) -> (first: UInt32, second: UInt32) {
    let word = word(at: offset)
    return (UInt32(truncatingIfNeeded: word), UInt32(word >> 32))
  }
}
