/// Tells cheaply which of many selectors can take a sentence: those whose fixed part it contains.
///
/// It looks at every fourth place of the sentence. Wherever a fixed part stands, one of its first four places is among these, so that
/// a table of the four bytes which begin there finds it, however many parts there are (as in Wu and Manber, 1994).
struct Prefilter {
  /// Four bytes of a fixed part.
  private struct Gram {
    var id: Int
    /// Where the whole part lies among the `literals`, and where these bytes begin in it.
    var literal: Range<Int>
    var offset: Int
    /// The next one with the same hash; -1 for none.
    var next: Int32
  }

  private static let stride = 4
  private static let hashBits: UInt64 = 12
  private var literals: [UInt8] = []
  private var grams: [Gram] = []
  /// By hash, the first of the grams.
  private var table = [Int32](repeating: -1, count: 1 << hashBits)
  /// Those whose fixed part is too short to be found so.
  private var always: [Int] = []

  /// Adds something that can only match a text that contains `literal`, or another one that was added with its id. Ids never fall.
  mutating func add(_ id: Int, literal: [UInt8]) {
    guard literal.count >= 2 * Self.stride - 1 else {
      if always.last != id { always.append(id) }
      return
    }
    let place = literals.count..<literals.count + literal.count
    literals += literal
    for offset in 0..<Self.stride {
      let hash = literal.withUnsafeBufferPointer { Self.hash($0, at: offset) }
      grams.append(Gram(id: id, literal: place, offset: offset, next: table[hash]))
      table[hash] = Int32(grams.count - 1)
    }
  }

  /// The ids that `text[range]` does not rule out, in order.
  func candidates(_ text: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, into found: inout [Int]) {
    found.removeAll(keepingCapacity: true)
    for id in always { found.append(id) }
    var position = range.lowerBound
    while position &+ Self.stride <= range.upperBound {
      var next = table[Self.hash(text, at: position)]
      while next >= 0, case let gram = grams[Int(next)] {
        next = gram.next
        let start = position &- gram.offset
        guard start >= range.lowerBound, start &+ gram.literal.count <= range.upperBound,
          literals.withUnsafeBufferPointer({ text.holds(UnsafeBufferPointer(rebasing: $0[gram.literal]), at: start) }),
          !found.contains(gram.id)
        else { continue }
        found.insert(gram.id, at: found.firstIndex { $0 > gram.id } ?? found.count)
      }
      position &+= Self.stride
    }
  }

  @inline(__always) private static func hash(_ bytes: UnsafeBufferPointer<UInt8>, at position: Int) -> Int {
    Int(truncatingIfNeeded: (bytes.word(at: position, count: stride) &* 0x9E37_79B9_7F4A_7C15) &>> (64 - hashBits))
  }
}
