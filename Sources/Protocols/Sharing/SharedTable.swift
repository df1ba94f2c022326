import Timelines

/// Values by numbers from 0, of which copies share all that neither has changed since: a trie (Bagwell, "Ideal Hash Trees", 2001).
///
/// Invariants and disks keep earlier states of a program. An array or a dictionary that has been kept is copied whole at its next change,
/// which makes a run quadratic in its commands; here only the way to the changed value is. Reading and writing take O(log n).
struct SharedTable<Value> {
  /// A leaf has values, any other node branches. What lies beyond their end is empty.
  fileprivate struct Node {
    var branches: [Node] = []
    var values: [Value?] = []
  }

  private var root = Node()
  /// How many low bits of a number lie below the digit that chooses a branch of the root; 0 where the root is a leaf.
  private var shift = 0
  /// How many numbers have a value.
  private(set) var count = 0

  /// Nil where there is none. Only numbers from 0 on can be given one.
  subscript(number: Int) -> Value? {
    get { reaches(number) ? root.value(at: number, shift) : nil }
    set {
      precondition(number >= 0, "a value for the number \(number)")
      while !reaches(number) { grow() }
      let hadValue = root.set(newValue, at: number, shift)
      count += (newValue == nil ? 0 : 1) - (hadValue ? 1 : 0)
    }
  }

  /// All values, by rising number. O(n).
  var pairs: [(number: Int, value: Value)] {
    var pairs: [(number: Int, value: Value)] = []
    root.forEach(from: 0, shift) { pairs.append(($0, $1)) }
    return pairs
  }

  private func reaches(_ number: Int) -> Bool { number >> (shift + bitsOfDigit) == 0 }

  private mutating func grow() {
    root = Node(branches: [root])
    shift += bitsOfDigit
  }
}

/// A node has up to 16 branches or values.
private let bitsOfDigit = 4

extension SharedTable.Node {
  private static func digit(of number: Int, _ shift: Int) -> Int { number &>> shift & (1 << bitsOfDigit - 1) }

  func value(at number: Int, _ shift: Int) -> Value? {
    let digit = Self.digit(of: number, shift)
    if shift == 0 { return digit < values.count ? values[digit] : nil }
    return digit < branches.count ? branches[digit].value(at: number, shift - bitsOfDigit) : nil
  }

  /// Returns whether there was a value before.
  mutating func set(_ value: Value?, at number: Int, _ shift: Int) -> Bool {
    let digit = Self.digit(of: number, shift)
    if shift > 0 {
      while branches.count <= digit { branches.append(Self()) }
      return branches[digit].set(value, at: number, shift - bitsOfDigit)
    }
    while values.count <= digit { values.append(nil) }
    defer { values[digit] = value }
    return values[digit] != nil
  }

  func forEach(from first: Int, _ shift: Int, _ body: (Int, Value) -> Void) {
    for case (let digit, let value?) in values.enumerated() { body(first + digit, value) }
    for (digit, branch) in branches.enumerated() {
      branch.forEach(from: first + digit << shift, shift - bitsOfDigit, body)
    }
  }

  /// Whether one is a copy of the other, and neither has been changed since.
  func isIdentical(to other: Self) -> Bool {
    branches.address == other.branches.address && values.address == other.values.address
  }
}

extension Array {
  /// Only for comparing: arrays that are alive at the same time have the same one just where they share their elements.
  fileprivate var address: UnsafeRawPointer? { withUnsafeBufferPointer { UnsafeRawPointer($0.baseAddress) } }
}

// MARK: Comparing

extension SharedTable: Equatable where Value: Equatable {
  /// The lowest number for which the two have different values, or only one has any; nil when they are equal. What they share is not
  /// looked at: O(log n) between a table and an earlier copy of it.
  @inline(__always)
  func firstDifference(from other: SharedTable) -> Int? {
    isIdentical(to: other) ? nil : searchDifference(from: other)
  }

  private func searchDifference(from other: SharedTable) -> Int? {
    var (one, other) = (self, other)
    while one.shift < other.shift { one.grow() }
    while other.shift < one.shift { other.grow() }
    return one.root.firstDifference(from: other.root, one.shift)
  }

  static func == (left: SharedTable, right: SharedTable) -> Bool {
    left.count == right.count && left.firstDifference(from: right) == nil
  }
}

extension SharedTable {
  /// Whether one is a copy of the other, and neither has been changed since. O(1).
  func isIdentical(to other: SharedTable) -> Bool { root.isIdentical(to: other.root) }
}

extension SharedTable.Node where Value: Equatable {
  func firstDifference(from other: Self, _ shift: Int) -> Int? {
    if shift == 0 {
      return (0..<max(values.count, other.values.count)).first { value(at: $0, 0) != other.value(at: $0, 0) }
    }
    let common = min(branches.count, other.branches.count)
    for digit in 0..<max(branches.count, other.branches.count) {
      if digit < common, branches[digit].isIdentical(to: other.branches[digit]) { continue }
      guard let found = branch(digit).firstDifference(from: other.branch(digit), shift - bitsOfDigit) else { continue }
      return digit << shift + found
    }
    return nil
  }

  private func branch(_ digit: Int) -> Self { digit < branches.count ? branches[digit] : Self() }
}

extension SharedTable: Hashable where Value: Hashable {
  func hash(into hasher: inout Hasher) { hasher.combine(count) }
}

extension SharedTable: Sendable where Value: Sendable {}
extension SharedTable.Node: Sendable where Value: Sendable {}
