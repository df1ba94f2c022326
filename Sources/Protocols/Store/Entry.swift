public import Timelines

/// What one write left behind under a key.
public struct Entry: Hashable, Sendable {
  /// The write that left it; a write leaves at most one entry.
  public let dot: Dot
  /// The same on every replica that holds this dot, as long as nobody lies.
  public let content: Content

  /// The clock of the record that it is put into has to cover `dot`.
  public init(dot: Dot, content: Content) {
    self.dot = dot
    self.content = content
  }

  /// What is left of a write, by what its key is used as.
  public enum Content: Hashable, Sendable {
    /// A register's value, written at this time of the writer's clock.
    case value(String, at: Instant)
    /// The register was deleted.
    case deletion(at: Instant)
    /// A set has this element.
    case element(String)
    /// What one replica has added to a counter in all.
    case total(Int)
  }

  /// What a key is used as: a `register` has a value, a `set` elements, a `counter` a sum. Entries of different kinds
  /// never supersede each other.
  public enum Kind: String, Hashable, Sendable {
    /// One value; the last write wins.
    case register
    /// Elements that are added and removed.
    case set
    /// A sum of what every replica has added.
    case counter
  }

  /// What the writer used the key as. A deletion is one of a register.
  public var kind: Kind {
    switch content {
    case .value, .deletion: .register
    case .element: .set
    case .total: .counter
    }
  }

  /// By which the last writer is found: time, then the writer, then its count. No two writes have the same.
  var rank: (Int64, Dot)? {
    switch content {
    case .value(_, let at), .deletion(let at): (at.microseconds, dot)
    case .element, .total: nil
    }
  }
}

extension Entry {
  /// How many bytes ``append(to:)`` writes.
  var size: Int {
    switch content {
    case .value(let text, _): 19 + text.utf8.count
    case .element(let text): 11 + text.utf8.count
    case .deletion, .total: 17
    }
  }

  /// Its bytes as they cross the network and are hashed: the dot, a byte for the kind, and the content.
  func append(to bytes: inout [UInt8]) {
    bytes.append(big: UInt64(dot.node.index) << 32 | UInt64(dot.counter))
    switch content {
    case .value(let text, let at):
      bytes.append(0)
      bytes.append(big: UInt64(bitPattern: at.microseconds))
      bytes.append(counted: text)
    case .deletion(let at):
      bytes.append(1)
      bytes.append(big: UInt64(bitPattern: at.microseconds))
    case .element(let text):
      bytes.append(2)
      bytes.append(counted: text)
    case .total(let amount):
      bytes.append(3)
      bytes.append(big: UInt64(bitPattern: Int64(amount)))
    }
  }
}

extension [UInt8] {
  /// Eight bytes, the highest first.
  mutating func append(big number: UInt64) {
    for shift in stride(from: UInt64(56), through: 0, by: -8) { append(UInt8(truncatingIfNeeded: number >> shift)) }
  }

  /// The length of the text in two bytes, then its UTF-8: two texts in a row cannot be mistaken for two others.
  mutating func append(counted text: String) {
    let length = text.utf8.count
    append(UInt8(truncatingIfNeeded: length >> 8))
    append(UInt8(truncatingIfNeeded: length))
    append(contentsOf: text.utf8)
  }
}
