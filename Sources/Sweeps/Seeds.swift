import Timelines

/// The seeds of a sweep, in the order in which their rows stand.
///
/// They are kept as ranges, so that a hundred million take no more room than ten; a seed is found in O(log ranges).
public struct Seeds: Hashable, Sendable {
  /// The most that can be asked for in a text, by those who keep something of every run.
  public static let limit = 10_000_000

  /// In the order in which they were given; none goes on where the one before it ends.
  public private(set) var ranges: [ClosedRange<UInt64>] = []
  /// How many there are.
  public private(set) var count = 0
  /// For each range, the place of its first seed.
  private var starts: [Int] = []
  /// The indices of ``ranges``, by their lowest seeds.
  private var ascending: [Int] = []

  /// Each seed must stand there once: a file of rows tells runs apart by it.
  public init(_ values: some Sequence<UInt64>) {
    for value in values { append(value...value) }
    sortRanges()
  }

  /// Reads `0..<10000`, `1...100`, `7`, or a list of them: `1,5,9`, `0..<10,100..<110`.
  public init(parsing text: String, limit: Int = Seeds.limit) throws(SweepError) {
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      guard let range = Self.range(part) else { throw .malformedSeeds(found: text) }
      try append(range, of: text, limit: limit)
    }
    try refuseRepetitions()
  }

  /// Reads what another program has printed: seeds and ranges, parted by line ends, blanks or commas.
  public init(lines text: String, limit: Int = Seeds.limit) throws(SweepError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      for word in line.split(whereSeparator: { $0 == "," || $0.isWhitespace }) {
        guard let range = Self.range(word) else { throw .noSeed(line: index + 1, found: String(word.prefix(40))) }
        try append(range, of: "-", limit: limit)
      }
    }
    guard count > 0 else { throw .noSeed(line: 1, found: "") }
    try refuseRepetitions()
  }

  /// All of them. O(n).
  public var values: [UInt64] { Array(self) }

  /// As ``init(parsing:limit:)`` reads them; the same seeds have the same text, however they were written.
  public var text: String {
    ranges.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)...\($0.upperBound)" }.joined(separator: ",")
  }

  /// Where `seed` stands; nil when it is none of these.
  func place(of seed: UInt64) -> Int? {
    let lower = ascending.countOfPrefix { ranges[$0].lowerBound <= seed }
    guard lower > 0, case let index = ascending[lower - 1], ranges[index].contains(seed) else { return nil }
    return starts[index] + Int(seed - ranges[index].lowerBound)
  }

  private mutating func append(_ range: ClosedRange<UInt64>, of text: String, limit: Int) throws(SweepError) {
    // The count of a range that no `Int` can hold must not be asked for.
    guard range.upperBound - range.lowerBound < UInt64(limit - count) else {
      throw .tooManySeeds(found: text, limit: limit)
    }
    append(range)
  }

  private mutating func append(_ range: ClosedRange<UInt64>) {
    if let last = ranges.last, range.lowerBound > 0, last.upperBound == range.lowerBound - 1 {
      ranges[ranges.count - 1] = last.lowerBound...range.upperBound
    } else {
      ranges.append(range)
      starts.append(count)
    }
    count += range.count
  }

  private mutating func sortRanges() {
    ascending = ranges.indices.sorted { ranges[$0].lowerBound < ranges[$1].lowerBound }
  }

  private mutating func refuseRepetitions() throws(SweepError) {
    sortRanges()
    for (lower, upper) in zip(ascending, ascending.dropFirst()) where ranges[lower].overlaps(ranges[upper]) {
      throw .repeatedSeed(ranges[upper].lowerBound)
    }
  }

  /// Nil for what is no number and no range, and for a range that is empty.
  private static func range(_ part: Substring) -> ClosedRange<UInt64>? {
    func number(_ word: Substring) -> UInt64? { UInt64(trimmed(word)).flatMap { $0 < .max ? $0 : nil } }
    if let single = number(part) { return single...single }
    for (sign, isClosed) in [("..<", false), ("...", true)] {
      guard let place = part.firstRange(of: sign), let low = number(part[..<place.lowerBound]),
        let high = number(part[place.upperBound...]), low < high || isClosed && low == high
      else { continue }
      return low...(isClosed ? high : high - 1)
    }
    return nil
  }
}

extension Seeds: RandomAccessCollection {
  /// Always 0.
  public var startIndex: Int { 0 }
  /// The same as ``count``.
  public var endIndex: Int { count }

  /// The seed at `place`, counted from 0.
  public subscript(place: Int) -> UInt64 {
    precondition(place >= 0 && place < count, "no place \(place) among \(count) seeds")
    let index = starts.countOfPrefix { $0 <= place } - 1
    return ranges[index].lowerBound + UInt64(place - starts[index])
  }
}
