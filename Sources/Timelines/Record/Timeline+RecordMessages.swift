extension Timeline {
  /// Records that `message` left its source and returns its number.
  @inlinable @inline(__always) @discardableResult
  public mutating func recordSend(_ message: Message, at time: Instant, provenance: Provenance = .logged) -> MessageID {
    let id = MessageID(recordedMessages.count)
    recordedMessages.append(message)
    append(Event(.send, at: time, node: message.source, first: id.index, provenance: provenance))
    return id
  }

  /// Records that `message` left its source, and what it carries.
  @discardableResult
  public mutating func recordSend(
    _ message: Message, carrying content: MessageContent, at time: Instant, provenance: Provenance = .logged
  ) -> MessageID {
    let id = recordSend(message, at: time, provenance: provenance)
    setContentOfLastMessage(contentTable.intern(content))
    return id
  }

  /// Records that `message` left its source, and that it carries what an earlier message does, at the cost of one that
  /// carries nothing.
  @discardableResult
  public mutating func recordSend(
    _ message: Message, carryingWhat earlier: MessageID, at time: Instant, provenance: Provenance = .logged
  ) -> MessageID {
    let id = recordSend(message, at: time, provenance: provenance)
    setContentOfLastMessage(contentNumber(of: earlier))
    return id
  }

  /// Records a send, interning its texts.
  @discardableResult
  public mutating func recordSend(
    at time: Instant, from source: NodeID, to target: NodeID, type: String, class messageClass: MessageClass,
    term: Term = .unknown, detail: String = "", content: MessageContent = MessageContent(),
    provenance: Provenance = .logged
  ) -> MessageID {
    let type = intern(type)
    let detail = intern(detail)
    return recordSend(
      Message(from: source, to: target, type: type, class: messageClass, term: term, detail: detail),
      carrying: content, at: time, provenance: provenance)
  }

  /// Records the arrival of a message; a second arrival of one message is a duplicate.
  @inlinable @inline(__always)
  public mutating func recordReceive(_ id: MessageID, at time: Instant, provenance: Provenance = .logged) {
    append(Event(.receive, at: time, node: message(id).target, first: id.index, provenance: provenance))
  }

  /// Records that the target of a message takes it after it has lain there for `wait`, which is not negative.
  public mutating func recordReceive(
    _ id: MessageID, at time: Instant, after wait: Elapsed, provenance: Provenance = .logged
  ) {
    precondition(wait >= .zero, "a message has waited for \(wait)")
    recordReceive(id, at: time, provenance: provenance)
    if wait > .zero { details.waits.set(wait, ofEvent: recordedEvents.count - 1) }
  }

  /// Records the arrival of a message whose send was never seen, and what it carries.
  @discardableResult
  public mutating func recordUnsentReceive(
    _ message: Message, carrying content: MessageContent = MessageContent(), at time: Instant,
    provenance: Provenance = .logged
  ) -> MessageID {
    let id = MessageID(recordedMessages.count)
    recordedMessages.append(message)
    recordReceive(id, at: time, provenance: provenance)
    setContentOfLastMessage(contentTable.intern(content))
    return id
  }

  /// Records that a message will not arrive; `code` is the reason code, beyond the cause.
  ///
  /// `time` is when it would have arrived. Where on its way it got lost is not known, so a picture ends it in mid-air.
  @inlinable
  public mutating func recordDrop(
    _ id: MessageID, at time: Instant, cause: DropCause, code: LabelID = .empty, provenance: Provenance = .logged
  ) {
    append(
      Event(
        .drop, at: time, node: message(id).target, first: id.index, code: cause.rawValue, provenance: provenance))
    if code != .empty { setCodeOfLastEvent(code) }
  }

  /// Records the end of a message whose send was never seen, and what it carries but for the content's code: the `code` of
  /// a drop is that of the drop, and what the message itself gave as a reason has no place in its line.
  @discardableResult
  public mutating func recordUnsentDrop(
    _ message: Message, carrying content: MessageContent = MessageContent(), at time: Instant, cause: DropCause,
    code: LabelID = .empty, provenance: Provenance = .logged
  ) -> MessageID {
    let id = MessageID(recordedMessages.count)
    recordedMessages.append(message)
    recordDrop(id, at: time, cause: cause, code: code, provenance: provenance)
    var content = content
    content.code = nil
    setContentOfLastMessage(contentTable.intern(content))
    return id
  }
}
