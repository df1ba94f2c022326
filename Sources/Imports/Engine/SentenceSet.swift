import Timelines

/// Sentences by their bytes, numbered in the order in which they came, and looked up without making anything of them.
struct SentenceSet {
  /// As many as are worth the room; sentences with numbers in them would have no end.
  private static let most = 4_096
  private static let mostBytes = 1 << 20
  private static let slotCount = 4 * most
  private var slots = [Int16](repeating: -1, count: slotCount)
  /// All sentences one after the other, and where each lies.
  private var letters = ByteBuffer()
  private var places: [Range<Int>] = []

  var isFull: Bool { places.count == Self.most || letters.end > Self.mostBytes }

  mutating func removeAll() {
    slots.withUnsafeMutableBufferPointer { $0.update(repeating: -1) }
    letters.cut(at: 0)
    places.removeAll(keepingCapacity: true)
  }

  /// Adds a sentence, unless it is known or the set is full.
  mutating func insert(_ bytes: [UInt8], _ range: Range<Int>) {
    let slot = bytes.withUnsafeBufferPointer { self.slot($0, range) }
    guard !isFull, slots[slot] < 0 else { return }
    slots[slot] = Int16(places.count)
    places.append(letters.append(bytes, range))
  }

  /// For a set that is never emptied: long sentences seldom come again, and would fill it.
  mutating func insertShort(_ sentence: Slice) {
    if sentence.range.count <= 200 { insert(sentence.bytes, sentence.range) }
  }

  /// How many sentences were added before this one; nil when it was not.
  func number(of bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Int? {
    let number = slots[slot(bytes, range)]
    return number < 0 ? nil : Int(number)
  }

  func contains(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool { number(of: bytes, range) != nil }

  /// Where a sentence stands or would stand. The table is never more than a quarter full.
  private func slot(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Int {
    let sentence = UnsafeBufferPointer(rebasing: bytes[range])
    var slot = Int(bytes.hash(of: range) % UInt64(Self.slotCount))
    while slots[slot] >= 0, case let place = places[Int(slots[slot])] {
      let isSame = letters.bytes.withUnsafeBufferPointer {
        place.count == sentence.count && $0.holds(sentence, at: place.lowerBound)
      }
      if isSame { break }
      slot = (slot + 1) % Self.slotCount
    }
    return slot
  }
}
