extension Array {
  /// For how many elements `holds` is true, where all of them stand before the others. O(log n).
  func countOfPrefix(while holds: (Element) -> Bool) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if holds(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
