// The only ways to add to a timeline are its `record…` methods. Each appends one event and keeps the tables in order of
// first appearance; what may be said of any event is set after it.

extension Timeline {
  /// Makes room, so that a long run of known size is not copied as it grows.
  public mutating func reserveCapacity(events: Int, messages: Int) {
    recordedEvents.reserveLargePages(for: events)
    recordedMessages.reserveLargePages(for: messages)
  }

  // MARK: Of any event

  /// Ties the last recorded event to the line of the file it was read from.
  public mutating func setSourceOfLastEvent(_ line: SourceLine) {
    let index = indexOfLastEvent
    while lines.count <= index { lines.append(.none) }
    lines[index] = line
  }

  /// Says between which instants the last recorded event happened; its time lies between them.
  public mutating func setBoundsOfLastEvent(_ bounds: ClosedRange<Instant>) {
    let index = indexOfLastEvent
    precondition(
      bounds.contains(recordedEvents[index].time) && bounds.lowerBound >= .zero,
      "an event at \(recordedEvents[index].time.microseconds) µs outside its bounds \(bounds)")
    details.bounds.set(bounds, ofEvent: index)
  }

  /// Says which group of its node the last recorded event concerns: a word of 1 to 64 characters.
  public mutating func setGroupOfLastEvent(_ group: LabelID) {
    precondition(WordRule.role.allows(text(group)), "a group by the name \(quoted(text(group)))")
    details.groups.set(group, ofEvent: indexOfLastEvent)
  }

  private var indexOfLastEvent: Int {
    precondition(!recordedEvents.isEmpty, "no event to say anything of")
    return recordedEvents.count - 1
  }

  // MARK: Appending

  @inlinable @inline(__always)
  mutating func append(_ event: Event) {
    if let last = recordedEvents.last, last.time > event.time { Self.refuse(event.time, after: last.time) }
    recordedEvents.append(event)
    if event.time > header.end { header.end = event.time }
  }

  /// Apart from ``append(_:)``, which would otherwise prepare these words for every event.
  @usableFromInline @inline(never)
  static func refuse(_ time: Instant, after last: Instant) -> Never {
    preconditionFailure("event at \(time.microseconds) µs recorded after one at \(last.microseconds) µs")
  }

  /// Gives the last recorded event a reason code; the empty text gives none.
  mutating func setCodeOfLastEvent(_ code: String) {
    guard !code.isEmpty else { return }
    precondition(WordRule.code.allows(code), "\(quoted(code)) is not a reason code: 1 to 64 characters without spaces")
    setCodeOfLastEvent(intern(code))
  }

  @usableFromInline mutating func setCodeOfLastEvent(_ code: LabelID) {
    guard code != .empty else { return }
    details.codes.set(code, ofEvent: recordedEvents.count - 1)
  }

  mutating func setGroundsOfLastEvent(peer: NodeID?, because: MessageID?) {
    guard peer != nil || because != nil else { return }
    precondition(
      because.map { Int($0.index) < recordedMessages.count } ?? true, "because of a message that has not appeared")
    details.grounds.set(EventGrounds(peer: peer, because: because), ofEvent: recordedEvents.count - 1)
  }

  mutating func setSubjectOfLastEvent(function: String = "", key: String? = nil, value: String? = nil) {
    var subject = EventSubject()
    if !function.isEmpty { subject.function.value = intern(function) }
    subject.key.value = key.map { intern($0) }
    subject.value.value = value.map { intern($0) }
    setSubjectOfLastEvent(subject)
  }

  mutating func setSubjectOfLastEvent(_ subject: EventSubject) {
    guard subject != EventSubject() else { return }
    details.subjects.set(subject, ofEvent: recordedEvents.count - 1)
  }
}

/// What a word of the timeline file may look like.
package enum WordRule {
  /// A role or a group: 1 to 64 characters.
  case role
  /// A reason code: 1 to 64 characters, none of them white space, so that codes can stand in a list.
  case code

  package func allows(_ word: String) -> Bool {
    // Most words are plain ASCII, for which no table of Unicode has to be asked.
    if (1...64).contains(word.utf8.count), word.utf8.allSatisfy({ (33...126).contains($0) }) { return true }
    guard (1...64).contains(word.unicodeScalars.prefix(65).count) else { return false }
    return self == .role || !word.unicodeScalars.contains { $0.properties.isWhitespace }
  }
}
