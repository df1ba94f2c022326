/// Sentences by their bytes, numbered in the order in which they came, and looked up without making anything of them.
struct SentenceSet {
  /// As many as are worth the room; sentences with numbers in them would have no end.
  private static let most = 4_096
  private static let slotCount = 4 * most
  private var slots = [Int32](repeating: -1, count: slotCount)
  private var sentences: [[UInt8]] = []

  var isFull: Bool { sentences.count == Self.most }

  /// Whether the sentence was added: not if it is known, if it is long, or if the set is full.
  @discardableResult mutating func insert(_ sentence: Slice) -> Bool {
    guard !isFull, sentence.range.count <= 200 else { return false }
    let slot = sentence.bytes.withUnsafeBufferPointer { self.slot($0, sentence.range) }
    guard slots[slot] < 0 else { return false }
    slots[slot] = Int32(sentences.count)
    sentences.append(Array(sentence.bytes[sentence.range]))
    return true
  }

  func contains(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool { slots[slot(bytes, range)] >= 0 }

  /// How many sentences were added before this one; nil when it was not.
  func number(of bytes: [UInt8], _ range: Range<Int>) -> Int? {
    let number = bytes.withUnsafeBufferPointer { slots[slot($0, range)] }
    return number < 0 ? nil : Int(number)
  }

  /// Where a sentence stands or would stand. The table is never more than a quarter full.
  private func slot(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Int {
    var slot = Int(bytes.hash(of: range) % UInt64(Self.slotCount))
    while slots[slot] >= 0, !bytes.holds(sentences[Int(slots[slot])], at: range) { slot = (slot + 1) % Self.slotCount }
    return slot
  }
}
