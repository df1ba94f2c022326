import Timelines

/// The top level of one JSON object: where its keys and values lie, nothing decoded.
///
/// Reading only what a rule asks for is several times faster than building a value of every line. Nested values are
/// skipped by counting brackets without recursion, so depth cannot exhaust the stack.
struct JSONObject {
  struct Field {
    var key: Range<Int>
    var value: Range<Int>
  }

  private(set) var fields: [Field] = []
  private(set) var marks = KeyMarks()

  /// Finds the fields of the object that `bytes[range]` holds; false when it holds something else or is cut off.
  mutating func scan(_ bytes: [UInt8], _ range: Range<Int>) -> Bool {
    fields.removeAll(keepingCapacity: true)
    marks = KeyMarks()
    return bytes.withUnsafeBufferPointer { scan($0, range) }
  }

  private mutating func scan(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool {
    let end = range.upperBound
    guard var position = Self.skip("{", bytes, range.lowerBound, end) else { return false }
    if let rest = Self.skip("}", bytes, position, end) { return rest == end }
    while true {
      guard let keyEnd = Self.skipString(bytes, position, end) else { return false }
      let key = Range(uncheckedBounds: (position &+ 1, keyEnd &- 1))
      guard let start = Self.skip(":", bytes, keyEnd, end),
        let valueEnd = Self.skipString(bytes, start, end) ?? Self.skipValue(bytes, start, end)
      else { return false }
      fields.append(Field(key: key, value: Range(uncheckedBounds: (start, valueEnd))))
      marks.add(count: key.upperBound &- key.lowerBound, last: bytes[keyEnd &- 2])
      guard let next = Self.skip(",", bytes, valueEnd, end) else { return Self.skip("}", bytes, valueEnd, end) == end }
      position = next
    }
  }

  /// The position after a mark and the space around it; nil where something else comes next.
  @inline(__always)
  private static func skip(_ mark: Unicode.Scalar, _ bytes: UnsafeBufferPointer<UInt8>, _ start: Int, _ end: Int)
    -> Int?
  {
    // Loggers write no space.
    if start &+ 1 < end, bytes[start] == UInt8(ascii: mark), bytes[start &+ 1] > 0x20 { return start &+ 1 }
    let position = skipSpace(bytes, start, end)
    return position < end && bytes[position] == UInt8(ascii: mark) ? skipSpace(bytes, position &+ 1, end) : nil
  }

  /// The raw value of the field `key`, or nil.
  @inline(__always) func value(_ key: [UInt8], in bytes: [UInt8]) -> Range<Int>? {
    bytes.withUnsafeBufferPointer { bytes in
      for field in fields where bytes.holds(key, at: field.key) { return field.value }
      return nil
    }
  }

  /// The raw value at `path`, or nil.
  @inline(__always) func value(at path: FieldPath, in bytes: [UInt8]) -> Range<Int>? {
    value(path.whole, in: bytes) ?? (path.steps.count > 1 ? nestedValue(at: path, in: bytes) : nil)
  }

  /// Where the value at `path` lies as text, see ``decode(_:_:)``; what has escapes is added to the buffer without them.
  func field(_ path: FieldPath, in buffer: inout ByteBuffer) -> Range<Int>? {
    guard marks.covers(path.mark), let raw = value(at: path, in: buffer.bytes),
      let (text, hasEscapes) = Self.contents(buffer.bytes, raw)
    else {
      return nil
    }
    return hasEscapes ? buffer.append(atMost: text.count + 1) { Self.unescape($0, text, into: $1) } : text
  }

  private func nestedValue(at path: FieldPath, in bytes: [UInt8]) -> Range<Int>? {
    var object = self
    var rest = 0
    for (depth, step) in path.steps.enumerated() {
      guard let raw = object.value(step, in: bytes) else {
        // Some keys have a point in them: `{"ip": {"ip.src": …}}`.
        return depth == 0 ? nil : object.value(Array(path.whole[rest...]), in: bytes)
      }
      rest += step.count + 1
      if depth == path.steps.count - 1 { return raw }
      guard object.scan(bytes, raw) else { return nil }
    }
    return nil
  }

  @inline(__always) private static func skipSpace(_ bytes: UnsafeBufferPointer<UInt8>, _ start: Int, _ end: Int) -> Int
  {
    var position = start
    while position < end, bytes[position] <= 0x20,
      bytes[position] == 0x20 || (bytes[position] >= 9 && bytes[position] <= 13)
    { position += 1 }
    return position
  }

  /// The position after the string that begins at `start`.
  @inline(__always) private static func skipString(_ bytes: UnsafeBufferPointer<UInt8>, _ start: Int, _ end: Int)
    -> Int?
  {
    guard start < end, bytes[start] == UInt8(ascii: "\"") else { return nil }
    var position = start &+ 1
    while case let mark = bytes.endOfPlainText(from: position, to: end), mark < end {
      if bytes[mark] == UInt8(ascii: "\"") { return mark &+ 1 }
      position = mark + 2
    }
    return nil
  }

  private static func skipValue(_ bytes: UnsafeBufferPointer<UInt8>, _ start: Int, _ end: Int) -> Int? {
    guard start < end else { return nil }
    var position = start
    var depth = 0
    repeat {
      guard position < end else { return nil }
      switch bytes[position] {
      case UInt8(ascii: "\""):
        guard let after = skipString(bytes, position, end) else { return nil }
        position = after
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        depth += 1
        position += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        guard depth > 0 else { return nil }
        depth -= 1
        position += 1
      case UInt8(ascii: ","), UInt8(ascii: ":"), 0x20, 9:
        guard depth > 0 else { return nil }
        position += 1
      default:
        while position < end, !isDelimiter(bytes[position]) { position += 1 }
      }
    } while depth > 0
    return position
  }

  private static func isDelimiter(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: ","), UInt8(ascii: ":"), UInt8(ascii: "}"), UInt8(ascii: "]"), UInt8(ascii: "{"),
      UInt8(ascii: "["), UInt8(ascii: "\""), 0x20, 9:
      true
    default: false
    }
  }
}
