import Timelines

extension JSONObject {
  /// A raw JSON value as text: strings without their quotes and escapes, everything else as it stands; nil for `null`.
  static func decode(_ bytes: [UInt8], _ raw: Range<Int>) -> Slice? {
    guard let (text, hasEscapes) = contents(bytes, raw) else { return nil }
    guard hasEscapes else { return Slice(bytes, text) }
    var buffer = ByteBuffer()
    let plain = buffer.append(atMost: text.count + 1) { _, new in
      bytes.withUnsafeBufferPointer { unescape($0, text, into: new) }
    }
    return Slice(buffer.bytes, plain)
  }

  /// A raw value without its quotes, if it has any; nil for `null`.
  @inline(__always) static func contents(_ bytes: [UInt8], _ raw: Range<Int>) -> (range: Range<Int>, hasEscapes: Bool)?
  {
    guard let first = raw.first.map({ bytes[$0] }) else { return nil }
    guard first == UInt8(ascii: "\"") else { return first == UInt8(ascii: "n") && raw.count == 4 ? nil : (raw, false) }
    let inner = raw.lowerBound + 1..<max(raw.lowerBound + 1, raw.upperBound - 1)
    let end = bytes.withUnsafeBufferPointer { $0.endOfPlainText(from: inner.lowerBound, to: inner.upperBound) }
    return (inner, end < inner.upperBound)
  }

  /// Writes `bytes[range]` without its escapes, and tells how long that is.
  ///
  /// `result` needs one byte more than the range: no escape is shorter than what it stands for, but for a bare `\u` at the end.
  static func unescape(
    _ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, into result: UnsafeMutableBufferPointer<UInt8>
  ) -> Int {
    var (position, count) = (range.lowerBound, 0)
    var high: UInt32?
    func put(_ byte: UInt8) {
      result[count] = byte
      count &+= 1
    }
    while position < range.upperBound {
      let byte = bytes[position]
      guard byte == UInt8(ascii: "\\"), position &+ 1 < range.upperBound else {
        put(byte)
        position &+= 1
        continue
      }
      position += 2
      switch bytes[position - 1] {
      case UInt8(ascii: "n"): put(10)
      case UInt8(ascii: "t"): put(9)
      case UInt8(ascii: "r"): put(13)
      case UInt8(ascii: "b"): put(8)
      case UInt8(ascii: "f"): put(12)
      case UInt8(ascii: "u"):
        let digits = String(decoding: bytes[position..<min(position + 4, range.upperBound)], as: UTF8.self)
        position = min(position + 4, range.upperBound)
        var code = UInt32(digits, radix: 16) ?? 0xFFFD
        if (0xD800...0xDBFF).contains(code) {
          high = code
          continue
        }
        if let first = high, (0xDC00...0xDFFF).contains(code) {
          code = 0x10000 + (first - 0xD800) << 10 + (code - 0xDC00)
        }
        high = nil
        for byte in (Unicode.Scalar(code) ?? "\u{FFFD}").utf8 { put(byte) }
      case let other: put(other)
      }
    }
    return count
  }
}
