import Timelines

/// Whole numbers in ascending order, each kept once with how often it occurs.
///
/// A hundred million elections end at a few million different microseconds, and after a dozen different terms.
struct Frequencies: Hashable, Sendable {
  /// Different from each other, ascending.
  let values: [Int64]
  /// For each of ``values`` how many numbers do not exceed it.
  private let ranks: [Int]

  /// O(d log d) for d different values.
  init(_ counts: [Int64: Int]) {
    values = counts.keys.sorted()
    var rank = 0
    ranks = values.map { value in
      rank += counts[value] ?? 0
      return rank
    }
  }

  /// How many numbers there are, each as often as it occurs.
  var count: Int { ranks.last ?? 0 }

  /// Each value with how often it occurs, ascending.
  var counted: some Sequence<(value: Int64, count: Int)> {
    values.indices.lazy.map { (value: values[$0], count: ranks[$0] - ($0 > 0 ? ranks[$0 - 1] : 0)) }
  }

  /// Each value as often as it occurs. O(n).
  var all: [Int64] { counted.flatMap { repeatElement($0.value, count: $0.count) } }

  /// The `rank`th smallest number, counted from 1. O(log d).
  subscript(rank rank: Int) -> Int64 {
    precondition(rank >= 1 && rank <= count, "no rank \(rank) among \(count) numbers")
    var (low, high) = (0, ranks.count - 1)
    while low < high {
      let middle = (low + high) / 2
      if ranks[middle] < rank { low = middle + 1 } else { high = middle }
    }
    return values[low]
  }

  /// The numbers of both.
  func adding(_ other: Frequencies) -> Frequencies {
    guard other.count > 0 else { return self }
    var counts: [Int64: Int] = [:]
    for part in [self, other] {
      for (value, count) in part.counted { counts[value, default: 0] += count }
    }
    return Frequencies(counts)
  }
}
