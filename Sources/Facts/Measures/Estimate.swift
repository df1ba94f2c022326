/// A quantile of all runs, the censored ones among them, and how well so many runs pin it down.
public struct Estimate: Hashable, Sendable {
  /// How the quantile stands to ``value``: censored runs leave some quantiles open on one side.
  public enum Relation: Hashable, Sendable {
    /// It is that value, however the censored runs would have ended.
    case equal
    /// A run was censored earlier, and could have ended before it.
    case atMost
    /// It falls among the censored runs.
    case atLeast
  }

  /// A value of a run, or the time for which a censored one was observed.
  public let value: Int64
  /// Always ``Relation/equal`` where no run is censored.
  public let relation: Relation
  /// The lower end of its confidence interval of at least 95 %; nil where the runs are too few for one.
  public let low: Int64?
  /// The upper end; nil where the runs are too few, or too many of them are censored.
  public let high: Int64?
}

extension Statistics {
  /// The nearest-rank quantile of the runs that have a value or are censored; nil where there are none. O(n log n).
  ///
  /// The interval is that of order statistics, which holds for every distribution: the number of runs below the true quantile
  /// is binomial (Conover, "Practical Nonparametric Statistics", §3.2).
  public func estimate(_ thousandths: Int) -> Estimate? {
    // At the soonest, censored runs end as soon as nobody looks; at the latest, after all others.
    let soonest = censored.isEmpty ? sorted : (sorted + censored).sorted()
    guard !soonest.isEmpty else { return nil }
    func latest(_ rank: Int) -> Int64? { rank <= count ? sorted[rank - 1] : nil }
    let rank = Swift.max(1, (soonest.count * thousandths + 999) / 1_000)
    let (low, high) = Self.confidentRanks(of: soonest.count, Double(thousandths) / 1_000)
    return Estimate(
      value: latest(rank) ?? soonest[rank - 1],
      relation: latest(rank).map { $0 == soonest[rank - 1] ? .equal : .atMost } ?? .atLeast,
      low: low > 0 ? soonest[low - 1] : nil, high: latest(high))
  }

  /// The ranks, from 1, beyond each of which the true quantile lies with a chance of 2.5 % at most; 0 and `count` + 1 where
  /// there is none.
  private static func confidentRanks(of count: Int, _ share: Double) -> (low: Int, high: Int) {
    guard share > 0, share < 1 else { return (0, count + 1) }
    // Binomial weights outwards from the likeliest number, where they cannot underflow.
    var weights = [Double](repeating: 0, count: count + 1)
    let (mode, odds) = (Swift.min(count, Int(Double(count + 1) * share)), share / (1 - share))
    weights[mode] = 1
    for below in mode..<count { weights[below + 1] = weights[below] * odds * Double(count - below) / Double(below + 1) }
    for below in (0..<mode).reversed() {
      weights[below] = weights[below + 1] / odds * Double(below + 1) / Double(count - below)
    }
    let allowed = 0.025 * weights.reduce(0, +)
    func tail(_ weights: some Sequence<Double>) -> Int {
      var (sum, length) = (0.0, 0)
      for weight in weights {
        sum += weight
        if sum > allowed { break }
        length += 1
      }
      return length
    }
    return (tail(weights), count + 1 - tail(weights.reversed()))
  }
}
