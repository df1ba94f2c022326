/// A dictionary for a handful of keys, which are compared one after the other: that is faster than hashing one of them.
struct SmallTable<Key: Equatable & Sendable, Value: Sendable>: Sendable {
  /// In the order in which the keys were first set.
  private(set) var pairs: [(key: Key, value: Value)] = []

  subscript(_ key: Key) -> Value? {
    get { place(of: key).map { pairs[$0].value } }
    set {
      switch (place(of: key), newValue) {
      case (let place?, let value?): pairs[place].value = value
      case (let place?, nil): pairs.remove(at: place)
      case (nil, let value?):
        // Few tables have more, and none has to grow on the way there.
        pairs.reserveCapacity(4)
        pairs.append((key, value))
      case (nil, nil): break
      }
    }
  }

  private func place(of key: Key) -> Int? { pairs.indices.first { pairs[$0].key == key } }
}

extension SmallTable: ExpressibleByDictionaryLiteral {
  init(dictionaryLiteral elements: (Key, Value)...) {
    for (key, value) in elements { self[key] = value }
  }
}
