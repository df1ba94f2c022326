/// A dictionary for a handful of keys, which are compared one after the other: that is faster than hashing one of them.
struct SmallTable<Key: Equatable & Sendable, Value: Sendable>: Sendable {
  /// In the order in which the keys were first set.
  private(set) var pairs: [(key: Key, value: Value)] = []

  /// Makes room for so many pairs and no more: there is a table for every event.
  mutating func reserveCapacity(_ count: Int) { if count > 0 { pairs.reserveCapacity(count) } }

  /// Adds a key that is not there yet.
  @inline(__always) mutating func add(_ value: consuming Value, for key: Key) { pairs.append((key, value)) }

  subscript(_ key: Key) -> Value? {
    @inline(__always) get { place(of: key).map { pairs[$0].value } }
    set {
      switch (place(of: key), newValue) {
      case (let place?, let value?): pairs[place].value = value
      case (let place?, nil): pairs.remove(at: place)
      case (nil, let value?): pairs.append((key, value))
      case (nil, nil): break
      }
    }
  }

  @inline(__always) private func place(of key: Key) -> Int? { pairs.indices.first { pairs[$0].key == key } }
}

extension SmallTable: ExpressibleByDictionaryLiteral {
  init(dictionaryLiteral elements: (Key, Value)...) {
    for (key, value) in elements { self[key] = value }
  }
}
