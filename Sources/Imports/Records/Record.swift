import Timelines

/// One framed line: its time, its sentence and a way to its fields. Reused from line to line.
///
/// Every value is a range of its ``buffer``, which costs nothing to hand on: only what an event keeps becomes a `String`.
struct Record {
  /// The line, and behind it whatever is made of its parts: a string without its escapes, the result of a filter.
  var buffer = ByteBuffer()
  var framing = 0
  var stamp = TimeReader.Stamp(microseconds: 0, resolution: 1)
  var message = 0..<0
  var node: String?
  /// Which of the groups on its node it is about.
  var group: String?
  /// Whether the line says when it was printed, or where it stands in the order.
  var hasTime = true
  var json = JSONObject()
  /// For a framing by pattern: the pattern and where its groups lie.
  var groups: (pattern: Pattern, ranges: [Range<Int>?])?
  var splitsPairs = false
  /// The groups of the rule or identity whose templates are being filled.
  var captures: [Capture] = []
  /// What the lines before it have told.
  var history = History()
  /// False where a line is looked at alone.
  var hasHistory = false
  /// Whether a template has asked for any of that.
  private(set) var looksBack = false
  /// The working memory of filters.
  var matcher = PatternMatcher()
  private var spellings = Spellings()

  /// What a template may ask for although the line does not say it: `last.term`, `node.name`, `setting.NAME`.
  struct History {
    var lastTerm: Int?
    var nodeName = ""
    /// What lines have said of how the system is set, by name.
    var settings: [String: String] = [:]

    subscript(path: FieldPath) -> String? {
      switch path.name {
      case "last.term": lastTerm.map { String($0) }
      case "node.name": nodeName
      default: settings[String(path.name.dropFirst("setting.".count))]
      }
    }
  }

  /// The sentence, for as long as the record stays as it is: to keep it would have the buffer copied.
  var sentence: Slice { Slice(buffer.bytes, message) }

  /// Takes `bytes[line]` in place of the line before, and tells where it lies now.
  mutating func load(_ bytes: [UInt8], _ line: Range<Int>) -> Range<Int> {
    (hasHistory, looksBack) = (false, false)
    dropCaptures()
    buffer.cut(at: 0)
    return buffer.append(bytes, line)
  }

  @inline(__always) mutating func dropCaptures() {
    if !captures.isEmpty { captures.removeAll(keepingCapacity: true) }
  }

  /// A value as text, with the replacement character where the bytes are not UTF-8.
  mutating func text(_ value: Range<Int>) -> String {
    buffer.bytes.withUnsafeBufferPointer { spellings.text(of: $0, value) }
  }

  @inline(__always) func captured(_ name: FieldName) -> Range<Int>? {
    for capture in captures where capture.name == name { return capture.range }
    return nil
  }

  /// What a template means by a name: one of the ``captures``, something of the ``history``, or a field.
  mutating func value(_ path: FieldPath) -> Range<Int>? {
    if let value = captured(path.key) { return value }
    if path.isSpecial {
      looksBack = true
      if hasHistory, let text = history[path] { return buffer.append(text) }
    }
    return field(path)
  }

  /// The value of a field of the line.
  mutating func field(_ path: FieldPath) -> Range<Int>? {
    if let groups {
      if let index = groups.pattern.group(named: path.key), let range = groups.ranges[index] { return range }
      if splitsPairs { return pair(path.whole) }
    }
    return json.field(path, in: &buffer)
  }

  /// False where the line is known to lack the field that has this ``FieldPath/mark``.
  func mayHave(_ mark: KeyMarks) -> Bool { groups != nil || json.marks.covers(mark) }

  /// The value of a field of the line as text.
  mutating func text(of path: FieldPath) -> String? { field(path).map { text($0) } }

  /// The value of `key=value` or `key="value"` in the sentence.
  private func pair(_ key: [UInt8]) -> Range<Int>? {
    let bytes = buffer.bytes
    var position = message.lowerBound
    let end = message.upperBound
    while position + key.count < end {
      let isStart = position == message.lowerBound || bytes[position - 1] == 0x20
      let valueStart = position + key.count + 1
      guard isStart, bytes[valueStart - 1] == UInt8(ascii: "="), bytes[position..<valueStart - 1].elementsEqual(key)
      else {
        position += 1
        continue
      }
      let quoted = valueStart < end && bytes[valueStart] == UInt8(ascii: "\"")
      let first = quoted ? valueStart + 1 : valueStart
      let stop = quoted ? UInt8(ascii: "\"") : 0x20
      return first..<(bytes[first..<end].firstIndex(of: stop) ?? end)
    }
    return nil
  }
}
