/// Reads lengths of time as Go and people write them: `3.818386111s`, `1m30s`, `250ms`, `12µs`.
enum DurationReader {
  /// The length in microseconds, or nil when `text` is not one. A bare number counts `unit` microseconds.
  static func read(_ text: String, bareUnit unit: Double? = nil) -> Int64? {
    var rest = text.utf8[...]
    var total = 0.0
    guard !rest.isEmpty else { return nil }
    while !rest.isEmpty {
      let (number, word) = (rest.prefix(while: isOfNumber), rest.drop(while: isOfNumber).prefix { !isOfNumber($0) })
      guard let value = Double(String(decoding: number, as: UTF8.self)) else { return nil }
      rest = rest[word.endIndex...]
      switch String(decoding: word, as: UTF8.self) {
      case "h": total += value * 3_600_000_000
      case "m", "min": total += value * 60_000_000
      case "s": total += value * 1_000_000
      case "ms": total += value * 1_000
      case "us", "µs", "μs": total += value
      case "ns": total += value / 1_000
      case "":
        guard let unit, rest.isEmpty else { return nil }
        total += value * unit
      default: return nil
      }
    }
    return total.isFinite && total < 9e17 ? Int64(total) : nil
  }

  private static func isOfNumber(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) || byte == UInt8(ascii: ".") }
}
