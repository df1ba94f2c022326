extension Sequence {
  /// Stands in for that of the standard library in every file that imports this module, with the same stable order: O(n log n).
  ///
  /// The compiler writes and optimises the library's whole merge sort once more for every closure that it is given. This one sorts places,
  /// so that all callers share one. Where the call of a closure counts, `sort(by:)` is still the library's.
  @inlinable
  package func sorted(by areInIncreasingOrder: (Element, Element) throws -> Bool) rethrows -> [Element] {
    let elements = Array(self)
    guard elements.count > 1 else { return elements }
    let places = try sortedPlaces(count: elements.count) { try areInIncreasingOrder(elements[$0], elements[$1]) }
    return elements.arranged(by: places)
  }
}

extension Array {
  @inlinable @inline(never)
  func arranged(by places: [Int]) -> [Element] { places.map { self[$0] } }
}

@usableFromInline @inline(never)
func sortedPlaces(count: Int, by areInIncreasingOrder: (Int, Int) throws -> Bool) rethrows -> [Int] {
  var places = Array(0..<count)
  try places.sort(by: areInIncreasingOrder)
  return places
}
