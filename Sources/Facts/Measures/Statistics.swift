import Timelines

/// What a set of whole numbers is like. Quantiles are values of the set; nothing is interpolated.
///
/// Each value is kept once, with how often it occurs.
public struct Statistics: Hashable, Sendable {
  /// The bound of a ``censored`` run that has come to rest: what it waits for never happens.
  public static let never = Int64.max

  /// Runs that had no value.
  public let missing: Int
  let values: Frequencies
  /// See ``censored``.
  let bounds: Frequencies
  /// A billion runs of a day have more microseconds than 64 bits hold.
  private let sum: Int128

  /// Takes the value of every run, nil where it has none; those that are `censored` are among these. O(n log n).
  public init(_ values: some Sequence<Int64?>, censored: [Int64] = []) {
    var counter = ValueCounter()
    for value in values { counter.add(value) }
    for time in censored { counter.censor(after: time) }
    self.init(counted: counter)
  }

  /// Of the runs that `counter` has seen. O(d log d) for d different values.
  public init(counted counter: ValueCounter) {
    values = Frequencies(counter.values)
    bounds = Frequencies(counter.censored)
    missing = counter.missing
    sum = counter.values.reduce(0) { $0 + Int128($1.key) * Int128($1.value) }
  }

  /// A value for each run that has one, ascending. O(n) at each call.
  public var sorted: [Int64] { values.all }
  /// Of those runs without a value that ended while they waited for it: for how long each was observed, or ``never``; ascending.
  /// O(n) at each call.
  public var censored: [Int64] { bounds.all }
  /// Whether any run is ``censored``.
  public var isCensored: Bool { bounds.count > 0 }

  /// How many values there are.
  public var count: Int { values.count }
  /// Nil when no run had a value.
  public var min: Int64? { values.values.first }
  /// Nil when no run had a value.
  public var max: Int64? { values.values.last }
  /// Of an even number of values the lower of the two in the middle; nil when no run had one.
  public var median: Int64? { quantile(500) }

  /// The smallest value that at least `thousandths` in a thousand of all values do not exceed (nearest rank).
  public func quantile(_ thousandths: Int) -> Int64? {
    precondition((1...1_000).contains(thousandths), "no quantile of \(thousandths) thousandths")
    guard count > 0 else { return nil }
    return values[rank: (count * thousandths + 999) / 1_000]
  }

  /// The mean times a thousand, rounded half up: whole, so that it prints the same everywhere.
  public var meanThousandths: Int64? {
    guard count > 0 else { return nil }
    let (whole, rest) = sum.quotientAndRemainder(dividingBy: Int128(count))
    return Int64(whole * 1_000 + (rest * 1_000 + Int128(count) / 2) / Int128(count))
  }

  /// To compute with: ``meanThousandths`` is what is printed. Nil when no run had a value.
  public var mean: Double? { count > 0 ? Double(sum) / Double(count) : nil }

  /// The standard error of the mean, from the spread of the values; nil for fewer than two.
  public var standardError: Double? {
    guard let mean, count > 1 else { return nil }
    let squares = values.counted.reduce(0.0) { squares, next in
      let deviation = Double(next.value) - mean
      return squares + Double(next.count) * deviation * deviation
    }
    return (squares / Double(count - 1) / Double(count)).squareRoot()
  }
}

extension Statistics {
  /// How many runs have a value above zero.
  public var aboveZero: Int { values.counted.reduce(0) { $1.value > 0 ? $0 + $1.count : $0 } }

  /// Of how many runs the value is more than zero, in tenths of a percent of all runs, rounded half up.
  public var shareThousandths: Int? {
    let all = count + missing
    guard all > 0 else { return nil }
    return (aboveZero * 2_000 + all) / (2 * all)
  }
}
