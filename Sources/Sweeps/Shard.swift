/// One of several equal parts of a sweep, for a process of its own: `3/8` is the third eighth of the rows.
///
/// The rows of a shard follow each other in the whole sweep, so `3/8` holds exactly the rows of `5/16` and `6/16`.
public struct Shard: Hashable, Sendable {
  /// From 1 to ``count``.
  public let number: Int
  /// Into how many parts the sweep is cut.
  public let count: Int

  /// Reads `3/8`.
  public init(parsing text: String) throws(SweepError) {
    let numbers = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard numbers.count == 2, let number = numbers[0], let count = numbers[1], number >= 1, number <= count,
      count <= Sweep.mostRuns
    else { throw .malformedShard(found: text) }
    (self.number, self.count) = (number, count)
  }

  /// Its rows among the `runCount` of the whole sweep. Some shards have none where there are more of them than runs.
  func positions(among runCount: Int) -> Range<Int> { (number - 1) * runCount / count..<number * runCount / count }

  /// The first shards, of as many as this one is of, that hold rows of `gaps`, which ascend.
  func siblings(holding gaps: [Range<Int>], among runCount: Int, atMost most: Int) -> [Shard] {
    var shards: [Shard] = []
    var position = 0
    for gap in gaps {
      position = max(position, gap.lowerBound)
      while position < gap.upperBound, shards.count < most {
        let shard = Shard(number: ((position + 1) * count + runCount - 1) / runCount, count: count)
        shards.append(shard)
        position = shard.positions(among: runCount).upperBound
      }
    }
    return shards
  }

  private init(number: Int, count: Int) { (self.number, self.count) = (number, count) }
}

extension Shard: CustomStringConvertible {
  public var description: String { "\(number)/\(count)" }
}
