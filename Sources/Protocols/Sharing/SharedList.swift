import Timelines

/// A list, such as a log, of which copies share all that neither has changed since.
///
/// Whoever keeps an array makes its owner copy it whole at the next change. Invariants and disks keep the log of a node after every
/// step; with this list that costs O(log n), as reading, changing and appending one element do, and so does finding out where the log
/// has changed since.
///
/// ```swift
/// var log: SharedList = ["x=1", "y=2"]
/// let before = log
/// log.append("x=3")
/// print(log.commonCount(with: before))  // 2
/// ```
public struct SharedList<Element>: RandomAccessCollection, MutableCollection, RangeReplaceableCollection {
  /// Has a value for every index and no others.
  private var table = SharedTable<Element>()

  /// An empty list.
  public init() {}

  /// Always 0.
  public var startIndex: Int { 0 }
  /// The number of elements.
  public var endIndex: Int { table.count }

  /// O(log n), also where a copy of the list is kept.
  public subscript(index: Int) -> Element {
    get {
      guard let element = table[index] else { preconditionFailure("element \(index) of a list of \(count)") }
      return element
    }
    set {
      precondition(indices.contains(index), "element \(index) of a list of \(count)")
      table[index] = .some(newValue)
    }
  }

  /// O(log n), also where a copy of the list is kept.
  public mutating func append(_ element: Element) { table[table.count] = .some(element) }

  /// O(log n) for each element from the start of `range` on; those before it stay shared.
  public mutating func replaceSubrange(_ range: Range<Int>, with new: some Collection<Element>) {
    let rest = Array(self[range.upperBound...])
    for index in range.lowerBound..<endIndex { table[index] = .none }
    for element in new { append(element) }
    for element in rest { append(element) }
  }

  /// Whether one is a copy of the other, and neither has been changed since. O(1).
  func isIdentical(to other: SharedList) -> Bool { table.isIdentical(to: other.table) }
}

extension SharedList: Equatable where Element: Equatable {
  /// How many elements from the start on are equal in both. O(log n) between a list and an earlier copy of it; between lists that were
  /// made apart, O(n).
  public func commonCount(with other: SharedList) -> Int { table.firstDifference(from: other.table) ?? count }
}

extension SharedList: Hashable where Element: Hashable {}
extension SharedList: Sendable where Element: Sendable {}

extension SharedList: ExpressibleByArrayLiteral {
  /// `["x=1", "y=2"]`, as an array is written.
  public init(arrayLiteral elements: Element...) {
    for element in elements { append(element) }
  }
}
