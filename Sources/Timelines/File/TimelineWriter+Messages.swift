// What a message says, on the first line that speaks of it.

extension TimelineWriter {
  mutating func putMessage(of event: Event) {
    let id = event.message
    put(",\"message\":")
    put(Int64(id.index))
    if id.index == mentioned {
      mentioned += 1
      let message = timeline.recordedMessages[Int(id.index)]
      if event.kind == .send {
        put(",\"to\":", node: message.target)
      } else {
        put(",\"from\":", node: message.source)
      }
      put(",\"type\":", label: message.type)
      if let like = repeats.first(like: id, in: timeline) {
        put(",\"like\":")
        put(Int64(like.index))
      } else {
        var content = timeline.content(of: id)
        // On this line the key is the drop's own.
        if event.kind == .drop { content?.code = nil }
        putSpeech(of: message, content)
      }
      if let lie = message.lie { put(",\"lie\":", word: lie.word) }
    }
    if event.kind == .drop { put(",\"cause\":", word: event.cause.word) }
  }

  private mutating func putSpeech(of message: Message, _ content: MessageContent?) {
    put(",\"class\":\"")
    put(message.messageClass.staticWord)
    put("\"")
    put(term: message.term)
    put(",\"detail\":", label: message.detail)
    if let content { put(content) }
  }

  private mutating func put(_ content: MessageContent) {
    put(",\"index\":", number: content.index)
    put(",\"last\":", position: content.last)
    put(",\"previous\":", position: content.previous)
    put(",\"commit\":", number: content.commit)
    put(",\"match\":", number: content.match)
    if let entries = content.entries { put(entries) }
    put(",\"vote\":", node: content.vote)
    put(",\"asked\":", term: content.asked)
    put(",\"promised\":", term: content.promised)
    put(",\"code\":", text: content.code)
    put(",\"peer\":", node: content.peer)
    put(",\"request\":", number: content.request)
    put(",\"key\":", text: content.key)
    put(",\"value\":", text: content.value)
    put(",\"version\":", number: content.version)
    put(",\"bytes\":", number: content.bytes)
    if let exchange = content.exchange { put(exchange) }
  }

  private mutating func put(_ exchange: ExchangeContent) {
    put(",\"exchange\":", number: exchange.number)
    put(",\"root\":", text: exchange.root)
    put(",\"leaves\":", number: exchange.leaves)
    put(",\"level\":", number: exchange.level)
    for (position, node) in exchange.under.enumerated() { put(position == 0 ? ",\"under\":[" : ",", number: node) }
    if !exchange.under.isEmpty { put("]") }
    put(",\"hashes\":", number: exchange.hashes)
    put(",\"digests\":", number: exchange.digests)
    if exchange.isAll { put(",\"all\":true") }
    put(",\"items\":[", items: exchange.items)
    put(",\"wants\":[", items: exchange.wants)
  }

  private mutating func put(_ key: StaticString, position: LogPosition?) {
    guard let position else { return }
    put(key)
    put("[", number: position.index)
    put(",", termOrNull: position.term)
    put("]")
  }

  private mutating func put(_ key: StaticString, termOrNull term: Term) {
    put(key)
    if term.isKnown { put(Int64(term.number)) } else { put("null") }
  }

  private mutating func put(_ entries: [LogEntry]) {
    put(",\"entries\":[")
    for (position, entry) in entries.enumerated() {
      put(position == 0 ? "[" : ",[", number: entry.index)
      put(",", termOrNull: entry.term)
      put(",", text: entry.value)
      put("]")
    }
    put("]")
  }

  private mutating func put(_ key: StaticString, items: [ExchangeContent.Item]) {
    guard !items.isEmpty else { return }
    put(key)
    for (position, item) in items.enumerated() {
      put(position == 0 ? "[" : ",[", text: item.key)
      put(",")
      if let leaf = item.leaf { put(Int64(leaf)) } else { put("null") }
      put("]")
    }
    put("]")
  }
}

/// Finds for a message with content the first one that says the same.
struct RepeatedMessages {
  private struct Speech: Hashable {
    var content: UInt32
    var type: LabelID
    var detail: LabelID
    var term: Term
    var messageClass: MessageClass

    init(_ message: Message, _ content: UInt32) {
      self.content = content
      type = message.type
      detail = message.detail
      term = message.term
      messageClass = message.messageClass
    }
  }

  /// By content, the first message that carries it, plus one.
  private var firsts: [UInt32]
  /// The first messages that carry a content under other words than the first one that does.
  private var others: [Speech: MessageID] = [:]

  init(_ timeline: Timeline) { firsts = Array(repeating: 0, count: timeline.contents.count) }

  /// The first message before `id`, asked for in order, that has the same type, class, term, detail and content. Nil for a
  /// message without content: a reference would be no shorter than what it says.
  mutating func first(like id: MessageID, in timeline: Timeline) -> MessageID? {
    let content = timeline.contentNumber(of: id)
    guard content > 0 else { return nil }
    let place = Int(content) - 1
    guard firsts[place] != 0 else {
      firsts[place] = id.index + 1
      return nil
    }
    let first = MessageID(Int(firsts[place] - 1))
    let speech = Speech(timeline.message(id), content)
    if Speech(timeline.message(first), content) == speech { return first }
    if let other = others[speech] { return other }
    others[speech] = id
    return nil
  }
}
