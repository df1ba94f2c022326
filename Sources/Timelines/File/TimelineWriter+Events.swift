// What each kind of event says beside its time, node and kind.

extension TimelineWriter {
  mutating func putFields(of event: Event, _ index: Int) {
    switch event.kind {
    case .state:
      if let word = timeline.details.roles[index] {
        put(",\"role\":", text: word)
      } else {
        put(",\"role\":", word: event.role.word)
      }
      put(term: event.term)
      put(",\"reason\":", label: event.label)
    case .timer:
      put(",\"phase\":", word: event.phase.word)
      put(",\"name\":", label: event.label)
    case .append, .truncate, .commit:
      let entry = timeline.entries[event.entry]
      put(",\"index\":", number: entry.index)
      put(term: entry.term)
      put(",\"value\":", label: entry.value)
    case .learn, .retire:
      put(",\"item\":", text: event.label)
      if event.number != 0 { put(",\"version\":", number: event.number) }
    case .decide:
      put(",\"value\":", text: event.label)
      put(term: event.term)
    case .detect:
      put(",\"suspect\":", node: event.suspect)
      put(",\"reason\":", label: event.label)
    case .request:
      put(",\"number\":", number: event.number)
      put(",\"text\":", label: event.label)
    case .response:
      put(",\"number\":", number: event.number)
      put(event.succeeded ? ",\"succeeded\":true" : ",\"succeeded\":false")
      put(",\"text\":", label: event.label)
    case .partition: putPartition(of: event)
    case .heal: put(",\"partition\":", number: event.partition)
    case .note, .violation: put(",\"text\":", text: event.label)
    case .crash, .restart, .pause, .resume, .stop: put(",\"reason\":", label: event.label)
    case .clock: putClock(timeline.clock(ofEvent: index))
    case .transfer:
      put(",\"to\":", node: event.successor)
      put(term: timeline.term(ofEvent: index))
    case .membership: putMembership(timeline.membership(ofEvent: index))
    case .operation: putOperation(timeline.operation(ofEvent: index))
    case .send, .receive, .drop: preconditionFailure("the message of a \(event.kind) has a method of its own")
    }
  }

  mutating func putEvidence(_ messages: [MessageID]) {
    guard !messages.isEmpty else { return }
    for (position, message) in messages.enumerated() {
      put(position == 0 ? ",\"evidence\":[" : ",")
      put(Int64(message.index))
    }
    put("]")
  }

  private mutating func putPartition(of event: Event) {
    let partition = timeline.partitions[event.partition]
    put(",\"sides\":[")
    for (position, side) in partition.sides.enumerated() {
      put(position == 0 ? "" : ",", nodes: side)
    }
    put("]")
    if partition.oneWay { put(",\"oneWay\":true") }
    put(",\"reason\":", label: event.label)
  }

  private mutating func putClock(_ clock: ClockSetting) {
    if let offset = clock.offset {
      put(",\"offset\":")
      put(offset.microseconds)
    }
    if let rate = clock.rate {
      put(",\"rate\":[", number: rate.numerator)
      put(",", number: rate.denominator)
      put("]")
    }
  }

  private mutating func putMembership(_ membership: Membership) {
    put(",\"voters\":", nodes: membership.voters)
    if !membership.learners.isEmpty { put(",\"learners\":", nodes: membership.learners) }
    if !membership.outgoing.isEmpty { put(",\"outgoing\":", nodes: membership.outgoing) }
    put(",\"index\":", number: membership.index)
    put(term: membership.term)
  }

  private mutating func putOperation(_ operation: Operation) {
    put(",\"phase\":", word: operation.phase.word)
    put(",\"number\":", number: operation.number)
    put(",\"function\":", label: operation.function)
    put(",\"key\":", text: operation.key)
    put(",\"value\":", text: operation.value)
    put(",\"process\":", text: operation.process)
  }
}
