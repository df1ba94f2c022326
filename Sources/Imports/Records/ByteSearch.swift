import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

extension [UInt8] {
  /// Where `byte` first stands from `start` on. The C library looks at many bytes at once: ten times as fast as `firstIndex(of:)`.
  func place(of byte: UInt8, from start: Int = 0) -> Int? {
    withUnsafeBytes { bytes in
      guard start < bytes.count, let base = bytes.baseAddress else { return nil }
      return memchr(base + start, Int32(byte), bytes.count - start).map { UnsafeRawPointer($0) - base }
    }
  }
}

extension ByteBuffer {
  /// Whether the bytes in `range` are `wanted`.
  @inline(__always) func holds(_ wanted: [UInt8], at range: Range<Int>) -> Bool {
    bytes.withUnsafeBufferPointer { $0.holds(wanted, at: range) }
  }
}

/// What is done to every line of a log, eight bytes at a time. Nothing checks that ranges and ends lie within the buffer.
extension UnsafeBufferPointer<UInt8> {
  /// Whether the bytes in `range` are `wanted`.
  @inline(__always) func holds(_ wanted: [UInt8], at range: Range<Int>) -> Bool {
    guard range.count == wanted.count, let base = baseAddress else { return range.isEmpty && wanted.isEmpty }
    // Most that differ do so in their last byte, which spares the call.
    return range.isEmpty
      || self[range.upperBound - 1] == wanted[wanted.count - 1]
        && memcmp(base + range.lowerBound, wanted, wanted.count) == 0
  }

  /// Where the first quotation mark or backslash stands from `start` on; `end` or more where there is none before it.
  @inline(__always) func endOfPlainText(from start: Int, to end: Int) -> Int {
    var position = start
    while position + 8 <= end {
      let word = word(at: position)
      let marks = Self.marks(of: UInt8(ascii: "\""), in: word) | Self.marks(of: UInt8(ascii: "\\"), in: word)
      if marks != 0 { return position + marks.trailingZeroBitCount / 8 }
      position += 8
    }
    while position < end, self[position] != UInt8(ascii: "\""), self[position] != UInt8(ascii: "\\") { position += 1 }
    return position
  }

  /// A hash for tables, of which the lowest bits are as good as any.
  func hash(of range: Range<Int>) -> UInt64 {
    var (hash, position) = (UInt64(range.count), range.lowerBound)
    while position < range.upperBound {
      let isWhole = position + 8 <= range.upperBound
      let word = isWhole ? word(at: position) : self[position..<range.upperBound].reduce(0) { $0 << 8 | UInt64($1) }
      let product = (hash ^ word).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
      hash = product.high ^ product.low
      position += 8
    }
    return hash
  }

  /// Eight bytes, the first of them lowest.
  private func word(at position: Int) -> UInt64 {
    UInt64(littleEndian: UnsafeRawBufferPointer(self).loadUnaligned(fromByteOffset: position, as: UInt64.self))
  }

  /// Zero where `word` has no such byte; otherwise the lowest bit that is set lies in the first one (Hacker's Delight, §6-1).
  private static func marks(of byte: UInt8, in word: UInt64) -> UInt64 {
    let ones: UInt64 = 0x0101_0101_0101_0101
    let differences = word ^ (ones &* UInt64(byte))
    return (differences &- ones) & ~differences & (ones << 7)
  }
}
