/// A bit for each of some keys, by its length and its last byte, as in a Bloom filter: a key whose bit is not set is not among them.
///
/// Selectors that look in a field are tried on every line, and most lines do not have that field.
struct KeyMarks: Sendable {
  private var bits: UInt64 = 0

  @inline(__always) mutating func add(count: Int, last: UInt8) {
    bits |= 1 &<< UInt64(truncatingIfNeeded: count &* 7 &+ Int(last))
  }

  /// Whether the keys of `other` may all be among these.
  func covers(_ other: KeyMarks) -> Bool { other.bits & ~bits == 0 }
}
