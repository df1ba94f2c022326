/// A named group of a pattern that took part in a match, and where it lies.
struct Capture {
  var name: FieldName
  var range: Range<Int>

  /// The same group in a text that begins `offset` bytes later.
  func moved(by offset: Int) -> Capture {
    Capture(name: name, range: range.lowerBound + offset..<range.upperBound + offset)
  }
}

/// The name of a group or a field as a hash of 64 bits, which is compared in one instruction. Of the few dozen names in a mapping, two
/// have the same one in 10¹⁶ mappings.
struct FieldName: Equatable, Sendable {
  private let hash: UInt64

  init(_ name: String) { hash = Array(name.utf8).withUnsafeBufferPointer { $0.hash(of: $0.indices) } }
}

extension PatternMatcher {
  /// Adds the named groups of the last match, which was one of `pattern`, in a text that begins `offset` bytes later.
  @inline(__always) func capture(_ pattern: Pattern, offset: Int = 0, into captures: inout [Capture]) {
    for index in pattern.named.indices {
      let (name, group) = pattern.named[index]
      if let range = range(group) { captures.append(Capture(name: name, range: range).moved(by: offset)) }
    }
  }
}
