/// FNV-1a with 64 bits: fast, stable on every machine, and not cryptographic.
package enum FNV {
  static let offsetBasis: UInt64 = 0xCBF2_9CE4_8422_2325

  @inline(__always) static func fold(_ byte: UInt8, into hash: UInt64) -> UInt64 {
    (hash ^ UInt64(byte)) &* 0x0000_0100_0000_01B3
  }

  /// Folds a whole word: as fast as a byte, and every bit of it reaches the upper half by the next word.
  @inline(__always) static func fold(_ word: UInt64, into hash: UInt64) -> UInt64 {
    let product = (hash ^ word) &* 0x9E37_79B9_7F4A_7C15
    return product ^ product >> 32
  }

  package static func hash(_ bytes: some Sequence<UInt8>) -> UInt64 {
    var hash = offsetBasis
    for byte in bytes { hash = fold(byte, into: hash) }
    return hash
  }

  /// Goes on from the hash of what came before.
  package static func hash(_ bytes: [UInt8], after hash: UInt64) -> UInt64 {
    bytes.withUnsafeBufferPointer { $0.reduce(hash) { fold($1, into: $0) } }
  }

  /// The hash of all parts with `separator` between them. Not generic: a file of 190 MB takes a quarter of a second, and
  /// twenty-five through an unspecialised iterator of joined arrays.
  package static func hash(_ parts: [[UInt8]], separator: UInt8) -> UInt64 {
    var hash = offsetBasis
    for (index, part) in parts.enumerated() {
      if index > 0 { hash = fold(separator, into: hash) }
      part.withUnsafeBufferPointer { bytes in
        for byte in bytes { hash = fold(byte, into: hash) }
      }
    }
    return hash
  }
}

/// The hash of a byte string, made of eight bytes at a time.
///
/// Up to seven bytes are their own hash, with their number above them: short words, as most keys are, need not be compared.
struct WordHash {
  /// Set in the hash of every longer string.
  static let longBit: UInt64 = 1 << 63
  private var hash: UInt64 = 0

  @inline(__always) mutating func add(_ word: UInt64) { hash = FNV.fold(word, into: hash) | Self.longBit }

  /// The hash when the string ends with the lowest `count` bytes of `word`, from 0 to 7.
  @inline(__always) func ending(with word: UInt64, count: Int) -> UInt64 {
    let count = UInt64(truncatingIfNeeded: count)
    return hash ^ (word & (1 &<< (count &* 8) &- 1) | count &<< 56)
  }
}

/// Byte strings, each numbered once in the order of first use: a `Dictionary<String, Int>` that never makes a `String`.
///
/// A line of a timeline file names about ten keys and words; making a `String` for each costs more than the rest of the
/// line.
package struct WordTable: Sendable {
  private var arena: [UInt8] = []
  private var ends: [Int] = []
  /// Open addressing with a step of one; an empty slot has no word.
  private var slots = [Slot](repeating: Slot(), count: 256)

  private struct Slot {
    var hash: UInt64 = 0
    var word = -1
  }

  package init(_ words: [String] = []) {
    for word in words { _ = intern(Array(word.utf8)) }
  }

  var count: Int { ends.count }

  /// What the table knows `bytes` by; a scanner finds the same while it passes over them.
  package static func hash(_ bytes: some Sequence<UInt8>) -> UInt64 {
    var (hash, word, count) = (WordHash(), UInt64(0), 0)
    for byte in bytes {
      word |= UInt64(byte) << (8 * count)
      count += 1
      guard count == 8 else { continue }
      hash.add(word)
      (word, count) = (0, 0)
    }
    return hash.ending(with: word, count: count)
  }

  /// The number of `bytes[range]`, whose ``hash(_:)`` is known, or nil.
  @inline(__always)
  package func number(of bytes: [UInt8], _ range: Range<Int>, hash: UInt64) -> Int? {
    var place = Self.place(of: hash, among: slots.count)
    while case let slot = slots[place], slot.word >= 0 {
      if slot.hash == hash, hash & WordHash.longBit == 0 || holds(slot.word, bytes, range) { return slot.word }
      place = (place &+ 1) & (slots.count &- 1)
    }
    return nil
  }

  /// The number of `bytes[range]`, or nil.
  package func number(of bytes: [UInt8], _ range: Range<Int>) -> Int? {
    number(of: bytes, range, hash: Self.hash(bytes[range]))
  }

  /// The number of a word, which is added if it is new.
  package mutating func intern(_ word: [UInt8]) -> Int {
    number(of: word, word.indices) ?? insert(word, word.indices, hash: Self.hash(word))
  }

  /// Adds a word that is not in the table and returns its number.
  package mutating func insert(_ bytes: [UInt8], _ range: Range<Int>, hash: UInt64) -> Int {
    if (count + 1) * 2 > slots.count { grow() }
    put(Slot(hash: hash, word: count))
    arena.append(contentsOf: bytes[range])
    ends.append(arena.count)
    return count - 1
  }

  /// Whether a word of eight bytes or more is `bytes[range]`.
  @inline(__always)
  private func holds(_ word: Int, _ bytes: [UInt8], _ range: Range<Int>) -> Bool {
    let start = word == 0 ? 0 : ends[word - 1]
    guard ends[word] - start == range.count, range.count >= 8, range.upperBound <= bytes.count else { return false }
    func agree(at offset: Int) -> Bool {
      arena.withUnsafeBytes { $0.word(at: start &+ offset) }
        == bytes.withUnsafeBytes { $0.word(at: range.lowerBound &+ offset) }
    }
    var offset = 0
    while offset < range.count - 8, agree(at: offset) { offset += 8 }
    return offset >= range.count - 8 && agree(at: range.count - 8)
  }

  private mutating func put(_ slot: Slot) {
    var place = Self.place(of: slot.hash, among: slots.count)
    while slots[place].word >= 0 { place = (place + 1) & (slots.count - 1) }
    slots[place] = slot
  }

  private mutating func grow() {
    let old = slots
    slots = [Slot](repeating: Slot(), count: slots.count * 2)
    for slot in old where slot.word >= 0 { put(slot) }
  }

  /// The highest bits of a product depend on all bits of the hash (Knuth, volume 3, §6.4).
  @inline(__always) private static func place(of hash: UInt64, among count: Int) -> Int {
    Int(
      truncatingIfNeeded: (hash &* 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(by: UInt64(truncatingIfNeeded: count))
        .high)
  }
}
