/// One framed line: its time, its sentence and a way to its fields. Reused from line to line.
///
/// It is a class because every template is handed a way to it, and a copy would count eight references.
final class Record {
  var bytes: [UInt8] = []
  var line = 0..<0
  var framing = 0
  var stamp = TimeReader.Stamp(microseconds: 0, resolution: 1)
  var message = Slice([], 0..<0)
  var node: Slice?
  /// Which of the groups on its node it is about.
  var group: Slice?
  /// Whether the line says when it was printed, or where it stands in the order.
  var hasTime = true
  var json = JSONObject()
  /// For a framing by pattern: the pattern and where its groups lie.
  var groups: (pattern: Pattern, ranges: [Range<Int>?])?
  var splitsPairs = false

  /// What a template means by a name: a group of the pattern that took the line, one of the `specials`, or a field.
  func field(_ path: FieldPath, _ captures: RuleBook.Captures?, _ specials: (FieldPath) -> Slice?) -> Slice? {
    if let captured = captures?.field(path) { return captured }
    if path.isSpecial, let special = specials(path) { return special }
    return field(path)
  }

  /// The value of a field of the line.
  func field(_ path: FieldPath) -> Slice? {
    if let groups {
      if let index = groups.pattern.group(named: path.name), let range = groups.ranges[index] {
        return Slice(bytes, range)
      }
      if splitsPairs { return pair(path.whole) }
    }
    return json.field(path, in: bytes)
  }

  /// The value of `key=value` or `key="value"` in the sentence.
  private func pair(_ key: [UInt8]) -> Slice? {
    let bytes = message.bytes
    var position = message.range.lowerBound
    let end = message.range.upperBound
    while position + key.count < end {
      let isStart = position == message.range.lowerBound || bytes[position - 1] == 0x20
      let valueStart = position + key.count + 1
      guard isStart, bytes[valueStart - 1] == UInt8(ascii: "="), bytes[position..<valueStart - 1].elementsEqual(key)
      else {
        position += 1
        continue
      }
      let quoted = valueStart < end && bytes[valueStart] == UInt8(ascii: "\"")
      let first = quoted ? valueStart + 1 : valueStart
      let stop = quoted ? UInt8(ascii: "\"") : 0x20
      return Slice(bytes, first..<(bytes[first..<end].firstIndex(of: stop) ?? end))
    }
    return nil
  }
}
