/// Reads lengths of time as Go and people write them: `3.818386111s`, `1m30s`, `250ms`, `12µs`.
enum DurationReader {
  private typealias Bytes = UnsafeBufferPointer<UInt8>

  /// The length in microseconds, or nil when `text` is not one. A bare number counts `unit` microseconds.
  static func read(_ text: String, bareUnit unit: Double? = nil) -> Int64? {
    var text = text
    return text.withUTF8 { read($0, bareUnit: unit) }
  }

  private static func read(_ bytes: Bytes, bareUnit unit: Double?) -> Int64? {
    var (position, total) = (bytes.startIndex, 0.0)
    guard !bytes.isEmpty else { return nil }
    func take(number: Bool) -> Bytes {
      let start = position
      while position < bytes.endIndex, isOfNumber(bytes[position]) == number { position += 1 }
      return Bytes(rebasing: bytes[start..<position])
    }
    while position < bytes.endIndex {
      let (digits, word) = (take(number: true), take(number: false))
      guard let value = number(digits), let length = word.isEmpty ? unit.map({ value * $0 }) : length(value, word)
      else {
        return nil
      }
      total += length
    }
    return total.isFinite && total < 9e17 ? Int64(total) : nil
  }

  /// So many of a unit in microseconds; nil for a word that is none.
  private static func length(_ value: Double, _ word: Bytes) -> Double? {
    @inline(__always) func spells(_ unit: StaticString) -> Bool {
      word.count == unit.utf8CodeUnitCount && unit.withUTF8Buffer { word.holds($0, at: 0) }
    }
    if spells("h") { return value * 3_600_000_000 }
    if spells("m") || spells("min") { return value * 60_000_000 }
    if spells("s") { return value * 1_000_000 }
    if spells("ms") { return value * 1_000 }
    if spells("us") || spells("µs") || spells("μs") { return value }
    return spells("ns") ? value / 1_000 : nil
  }

  /// What `Double(_:)` makes of digits and points. Up to 15 digits and their power of ten are exact, so that one division rounds as it does
  /// (Clinger, 1990).
  private static func number(_ digits: Bytes) -> Double? {
    let points = digits.count { $0 == UInt8(ascii: ".") }
    guard points <= 1, (1...15).contains(digits.count - points) else {
      return Double(String(decoding: digits, as: UTF8.self))
    }
    var (whole, scale, isFraction) = (0, 1, false)
    for digit in digits {
      guard digit != UInt8(ascii: ".") else {
        isFraction = true
        continue
      }
      whole = whole * 10 + Int(digit - 0x30)
      if isFraction { scale *= 10 }
    }
    return Double(whole) / Double(scale)
  }

  private static func isOfNumber(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) || byte == UInt8(ascii: ".") }
}
