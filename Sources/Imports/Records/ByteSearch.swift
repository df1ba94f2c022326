import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

extension [UInt8] {
  /// Whether the bytes in `range` are one of `texts`.
  func holds(oneOf texts: [[UInt8]], at range: Range<Int>) -> Bool {
    withUnsafeBufferPointer { bytes in texts.indices.contains { bytes.holds(texts[$0], at: range) } }
  }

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

/// What is done to every line of a log, many bytes at a time. Nothing checks that ranges and ends lie within the buffer.
extension UnsafeBufferPointer<UInt8> {
  /// Whether the bytes in `range` are `wanted`.
  @inline(__always) func holds(_ wanted: [UInt8], at range: Range<Int>) -> Bool {
    guard range.upperBound &- range.lowerBound == wanted.count else { return false }
    return wanted.withUnsafeBufferPointer { holds($0, at: range.lowerBound) }
  }

  /// Whether `wanted` begins at `position`. Words of logs are too short to be worth a call of `memcmp`.
  @inline(__always) func holds(_ wanted: UnsafeBufferPointer<UInt8>, at position: Int) -> Bool {
    let count = wanted.count
    guard count >= 8 else { return word(at: position, count: count) == wanted.word(at: 0, count: count) }
    var offset = 0
    while offset &+ 8 < count {
      if word(at: position &+ offset) != wanted.word(at: offset) { return false }
      offset &+= 8
    }
    return word(at: position &+ count &- 8) == wanted.word(at: count &- 8)
  }

  /// Where the first quotation mark or backslash stands from `start` on; `end` where there is none before it.
  @inline(__always) func endOfPlainText(from start: Int, to end: Int) -> Int {
    var position = start
    while position < end, position &+ 16 <= count {
      let marks = lanes(at: position, with: UInt8(ascii: "\"")) .| lanes(at: position, with: UInt8(ascii: "\\"))
      if let lane = Self.firstLane(of: marks) {
        return Swift.min(position &+ lane, end)
      }
      position &+= 16
    }
    while position < end, self[position] != UInt8(ascii: "\""), self[position] != UInt8(ascii: "\\") { position += 1 }
    return Swift.min(position, end)
  }

  /// Whether `wanted` stands anywhere in `range`. Its middle and last byte are looked for at sixteen places at once (after Muła, 2016).
  func contains(_ wanted: [UInt8], in range: Range<Int>) -> Bool {
    guard let last = wanted.last else { return true }
    let half = (wanted.count - 1) / 2
    let middle = wanted[half]
    var position = range.lowerBound
    while position &+ wanted.count <= range.upperBound {
      if position &+ wanted.count &+ 15 <= count {
        let fits = lanes(at: position &+ half, with: middle) .& lanes(at: position &+ wanted.count &- 1, with: last)
        guard let lane = Self.firstLane(of: fits) else {
          position &+= 16
          continue
        }
        position &+= lane
      }
      let end = position &+ wanted.count
      if end <= range.upperBound, holds(wanted, at: position..<end) { return true }
      position &+= 1
    }
    return false
  }

  /// A hash for tables, of which the lowest bits are as good as any.
  func hash(of range: Range<Int>) -> UInt64 {
    var (hash, position) = (UInt64(truncatingIfNeeded: range.count), range.lowerBound)
    func fold(_ word: UInt64) {
      let product = (hash ^ word).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
      hash = product.high ^ product.low
    }
    while position &+ 8 < range.upperBound {
      fold(word(at: position))
      position &+= 8
    }
    fold(word(at: position, count: range.upperBound &- position))
    return hash
  }

  /// Up to eight bytes, the first of them lowest.
  @inline(__always) func word(at position: Int, count wanted: Int) -> UInt64 {
    guard position &+ 8 <= count else {
      var (word, place) = (UInt64(0), position &+ wanted)
      while place > position {
        place &-= 1
        word = word &<< 8 | UInt64(self[place])
      }
      return word
    }
    return wanted == 8 ? word(at: position) : word(at: position) & (1 &<< UInt64(truncatingIfNeeded: wanted &* 8) &- 1)
  }

  @inline(__always) private func word(at position: Int) -> UInt64 {
    UInt64(littleEndian: UnsafeRawPointer(baseAddress.unsafelyUnwrapped + position).loadUnaligned(as: UInt64.self))
  }

  /// Which of sixteen bytes are `byte`. Two vectors are compared in one instruction, a vector and a number lane by lane.
  @inline(__always) private func lanes(at position: Int, with byte: UInt8) -> SIMDMask<SIMD16<Int8>> {
    let block = UnsafeRawPointer(baseAddress.unsafelyUnwrapped + position).loadUnaligned(as: SIMD16<UInt8>.self)
    return block .== SIMD16<UInt8>(repeating: byte)
  }

  /// The first lane in which a comparison came out true: all its bits are set.
  @inline(__always) private static func firstLane(of mask: SIMDMask<SIMD16<Int8>>) -> Int? {
    let halves = unsafeBitCast(mask, to: SIMD2<UInt64>.self)
    if halves.x != 0 { return UInt64(littleEndian: halves.x).trailingZeroBitCount &>> 3 }
    return halves.y == 0 ? nil : 8 &+ UInt64(littleEndian: halves.y).trailingZeroBitCount &>> 3
  }
}
