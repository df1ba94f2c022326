/// Writes a timeline as JSON Lines: fixed order of keys, whole numbers only, nothing said that goes without saying, so
/// that equal timelines give equal bytes.
struct TimelineWriter {
  let timeline: Timeline
  /// What is written and not yet taken.
  private var buffer = ByteBuffer()
  /// Whether any event says more than its plain numbers.
  let hasDetails: Bool
  private let names: QuotedTexts
  private let labels: QuotedTexts
  /// How many messages the lines so far have mentioned.
  var mentioned: UInt32 = 0
  var repeats: RepeatedMessages
  /// How far the details are written that many events may have.
  var cursors = (codes: 0, subjects: 0, bounds: 0)

  init(_ timeline: Timeline) {
    if let first = timeline.events.first, let last = timeline.events.last {
      precondition(first.time >= .zero, "a timeline starts at zero, not at \(first.time.microseconds) µs")
      precondition(
        last.time.microseconds <= TimeUnit.lastInstant, "an event at \(last.time.microseconds) µs is beyond 2^53 µs")
    }
    self.timeline = timeline
    hasDetails = !timeline.details.isEmpty
    names = QuotedTexts(timeline.nodes)
    labels = QuotedTexts(timeline.labels)
    repeats = RepeatedMessages(timeline)
  }

  /// How many bytes wait to be taken.
  var count: Int { buffer.end }

  /// What has been written since the last time.
  mutating func take() -> [UInt8] {
    defer { buffer.cut(at: 0) }
    return Array(buffer.bytes[..<buffer.end])
  }

  // MARK: Lines

  mutating func writeEvent(_ index: Int) {
    let event = timeline.recordedEvents[index]
    put("{\"t\":")
    put(event.time.microseconds)
    if event.node != .network { put(",\"node\":", node: event.node) }
    put(",\"event\":\"")
    put(event.kind.staticWord)
    put("\"")
    if event.isMessage { putMessage(of: event) } else { putFields(of: event, index) }
    if hasDetails { putDetails(of: event, index) }
    if event.kind == .detect || event.kind == .note { putEvidence(timeline.evidence(ofEvent: index)) }
    if hasDetails { putGroupAndBounds(index) }
    if event.provenance != .logged { put(",\"provenance\":", word: event.provenance.word) }
    if let line = timeline.sourceLine(ofEvent: index) {
      put(",\"at\":\"")
      put(Int64(line.file))
      put(":")
      put(Int64(line.line))
      put("\"")
    }
    put("}\n")
  }

  // MARK: Pieces

  @inline(__always)
  mutating func put(_ text: StaticString) {
    text.withUTF8Buffer { _ = buffer.append($0) }
  }

  mutating func put(text: String) { buffer.append(text) }

  mutating func put(_ number: Int64) {
    if number < 0 { put("-") }
    put(number.magnitude)
  }

  mutating func put(_ number: UInt64) {
    var (count, bound) = (1, UInt64(10))
    while count < 20, number >= bound { (count, bound) = (count &+ 1, bound &* 10) }
    buffer.append(atMost: count) { _, digits in
      // Two digits for each division of the whole, which is what takes time.
      var (rest, place) = (number, count)
      while place > 1 {
        let pair = UInt8(truncatingIfNeeded: rest % 100)
        (rest, place) = (rest / 100, place &- 2)
        (digits[place], digits[place &+ 1]) = (0x30 &+ pair / 10, 0x30 &+ pair % 10)
      }
      if place == 1 { digits[0] = 0x30 &+ UInt8(truncatingIfNeeded: rest) }
      return count
    }
  }

  mutating func put(_ key: StaticString, string: String) {
    put(key)
    buffer.append(JSONQuoting.quoted(string))
  }

  @inline(__always)
  mutating func put(_ key: StaticString, number: Int?) {
    guard let number else { return }
    put(key)
    put(Int64(number))
  }

  mutating func put(_ key: StaticString, word: String) {
    put(key)
    put("\"")
    buffer.append(word)
    put("\"")
  }

  @inline(__always)
  mutating func put(_ key: StaticString, node: NodeID?) {
    guard let node else { return }
    put(key)
    names.write(Int(node.index), to: &buffer)
  }

  mutating func put(_ key: StaticString, nodes: [NodeID]) {
    put(key)
    put("[")
    for (position, node) in nodes.enumerated() { put(position == 0 ? "" : ",", node: node) }
    put("]")
  }

  mutating func put(_ key: StaticString, texts: [LabelID]) {
    put(key)
    put("[")
    for (position, text) in texts.enumerated() { put(position == 0 ? "" : ",", text: text) }
    put("]")
  }

  mutating func put(_ key: StaticString, label: LabelID) {
    if label != .empty { put(key, text: label) }
  }

  /// Puts a text even when it is empty; nothing when there is none.
  @inline(__always)
  mutating func put(_ key: StaticString, text label: LabelID?) {
    guard let label else { return }
    put(key)
    labels.write(Int(label.index), to: &buffer)
  }

  mutating func put(_ key: StaticString = ",\"term\":", term: Term) {
    guard term.isKnown else { return }
    put(key)
    put(Int64(term.number))
  }
}

/// Texts as JSON strings, one after the other: to write one counts no reference.
private struct QuotedTexts {
  private var bytes: [UInt8] = []
  /// Where each begins, and where the last one ends.
  private var starts = [0]

  init(_ texts: [String]) {
    for text in texts {
      bytes += JSONQuoting.quoted(text)
      starts.append(bytes.count)
    }
  }

  func write(_ index: Int, to buffer: inout ByteBuffer) { buffer.append(bytes, starts[index]..<starts[index + 1]) }
}
