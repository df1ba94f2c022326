// Eight bytes at a time, as one number.

extension UnsafeRawBufferPointer {
  /// The eight bytes from `offset` on as a little-endian number: the first is its lowest. They have to lie in the buffer, which only
  /// debug builds check.
  @inline(__always) func word(at offset: Int) -> UInt64 {
    UInt64(littleEndian: loadUnaligned(fromByteOffset: offset, as: UInt64.self))
  }
}

extension UInt64 {
  /// How many of its bytes stand before the first quotation mark, backslash or control character; 8 where it has none.
  ///
  /// Subtracting n from every byte sets the highest bit of one that is below n, and is exact up to the first such byte (Warren,
  /// Hacker's Delight, §6-1).
  @inline(__always) var plainBytesOfText: Int {
    let ones: UInt64 = 0x0101_0101_0101_0101
    let quotes = (self ^ (0x22 &* ones)) &- ones
    let backslashes = (self ^ (0x5C &* ones)) &- ones
    let controls = self &- 0x20 &* ones
    return ((quotes | backslashes | controls) & ~self & (0x80 &* ones)).trailingZeroBitCount >> 3
  }
}
