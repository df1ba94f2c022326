/// A set of byte values: one bit for each of the 256.
struct ByteSet: Hashable, Sendable {
  private var words = SIMD4<UInt64>.zero

  init() {}

  init(_ ranges: ClosedRange<UInt8>...) {
    for range in ranges { insert(range) }
  }

  func contains(_ byte: UInt8) -> Bool { words[Int(byte >> 6)] >> UInt64(byte & 63) & 1 != 0 }

  mutating func insert(_ byte: UInt8) { words[Int(byte >> 6)] |= 1 << UInt64(byte & 63) }

  mutating func insert(_ range: ClosedRange<UInt8>) {
    for byte in range { insert(byte) }
  }

  mutating func formUnion(_ other: ByteSet) { words |= other.words }

  /// For each byte whether it is in the set: to look it up is one instruction.
  var table: [Bool] { (0..<256).map { contains(UInt8($0)) } }

  var inverted: ByteSet {
    var result = self
    result.words = ~words
    return result
  }

  static let digits = ByteSet(0x30...0x39)
  static let word = ByteSet(0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0x5F...0x5F)
  static let space = ByteSet(0x09...0x0D, 0x20...0x20)
  static let all = ByteSet(0x00...0xFF)
}
