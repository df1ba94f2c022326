import Timelines

/// What a set of whole numbers is like. Quantiles are values of the set, found by sorting; nothing is interpolated.
public struct Statistics: Hashable, Sendable {
  /// Ascending.
  public let sorted: [Int64]
  /// Runs that had no value.
  public let missing: Int
  /// Of those runs without a value that ended while they waited for it: for how long each was observed, ascending.
  public let censored: [Int64]
  let sum: Int64

  /// Takes the value of every run, nil where it has none; those that are `censored` are among these. O(n log n).
  public init(_ values: some Sequence<Int64?>, censored: [Int64] = []) {
    self.censored = censored.sorted()
    var present: [Int64] = []
    var missing = 0
    for value in values {
      if let value { present.append(value) } else { missing += 1 }
    }
    present.sort()
    sorted = present
    self.missing = missing
    // Measures are at most a day in microseconds, and a sweep has at most 20 million runs: 1.8e18 fits.
    sum = present.reduce(0, +)
  }

  /// How many values there are.
  public var count: Int { sorted.count }
  /// Nil when no run had a value.
  public var min: Int64? { sorted.first }
  /// Nil when no run had a value.
  public var max: Int64? { sorted.last }
  /// Of an even number of values the lower of the two in the middle; nil when no run had one.
  public var median: Int64? { quantile(500) }

  /// The smallest value that at least `thousandths` in a thousand of all values do not exceed (nearest rank).
  public func quantile(_ thousandths: Int) -> Int64? {
    precondition((1...1_000).contains(thousandths), "no quantile of \(thousandths) thousandths")
    guard !sorted.isEmpty else { return nil }
    return sorted[(count * thousandths + 999) / 1_000 - 1]
  }

  /// The mean times a thousand, rounded half up: whole, so that it prints the same everywhere.
  public var meanThousandths: Int64? {
    guard count > 0 else { return nil }
    let (whole, rest) = sum.quotientAndRemainder(dividingBy: Int64(count))
    return whole * 1_000 + (rest * 1_000 + Int64(count) / 2) / Int64(count)
  }

  /// To compute with: ``meanThousandths`` is what is printed. Nil when no run had a value.
  public var mean: Double? { count > 0 ? Double(sum) / Double(count) : nil }

  /// The standard error of the mean, from the spread of the values; nil for fewer than two.
  public var standardError: Double? {
    guard let mean, count > 1 else { return nil }
    let squares = sorted.reduce(0.0) { $0 + (Double($1) - mean) * (Double($1) - mean) }
    return (squares / Double(count - 1) / Double(count)).squareRoot()
  }
}

extension Statistics {
  /// How many runs have a value above zero.
  public var aboveZero: Int { sorted.count { $0 > 0 } }

  /// Of how many runs the value is more than zero, in tenths of a percent of all runs, rounded half up.
  public var shareThousandths: Int? {
    let all = count + missing
    guard all > 0 else { return nil }
    return (aboveZero * 2_000 + all) / (2 * all)
  }
}
