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

  /// A value of a run, or the time for which a censored one was observed, or ``Statistics/never``.
  public let value: Int64
  /// Always ``Relation/equal`` where no run is censored.
  public let relation: Relation
  /// The lower end of its confidence interval of at least 95 %; nil where the runs are too few for one.
  public let low: Int64?
  /// The upper end; nil where the runs are too few, or too many of them are censored.
  public let high: Int64?
}

extension Statistics {
  /// The nearest-rank quantile of the runs that have a value or are censored; nil where there are none.
  ///
  /// The interval is that of order statistics, which holds for every distribution: the number of runs below the true quantile
  /// is binomial (Conover, "Practical Nonparametric Statistics", §3.2).
  public func estimate(_ thousandths: Int) -> Estimate? {
    // At the soonest, censored runs end as soon as nobody looks; at the latest, after all others.
    let soonest = values.adding(bounds)
    guard soonest.count > 0 else { return nil }
    func latest(_ rank: Int) -> Int64? { rank <= count ? values[rank: rank] : nil }
    let rank = Swift.max(1, (soonest.count * thousandths + 999) / 1_000)
    let (low, high) = Self.confidentRanks(of: soonest.count, Double(thousandths) / 1_000)
    return Estimate(
      value: latest(rank) ?? soonest[rank: rank],
      relation: latest(rank).map { $0 == soonest[rank: rank] ? .equal : .atMost } ?? .atLeast,
      low: low > 0 ? soonest[rank: low] : nil, high: latest(high))
  }

  /// The ranks, from 1, beyond each of which the true quantile lies with a chance of 2.5 % at most; 0 and `count` + 1 where
  /// there is none.
  private static func confidentRanks(of count: Int, _ share: Double) -> (low: Int, high: Int) {
    guard share > 0, share < 1 else { return (0, count + 1) }
    // Binomial weights outwards from the likeliest number, as long as they add anything: some 25 standard deviations in all.
    let (mode, odds) = (Swift.min(count, Int(Double(count + 1) * share)), share / (1 - share))
    var (lower, upper) = ([1.0], [1.0])
    for below in (0..<mode).reversed() {
      guard let last = lower.last, last > 1e-30 else { break }
      lower.append(last / odds * Double(below + 1) / Double(count - below))
    }
    for below in mode..<count {
      guard let last = upper.last, last > 1e-30 else { break }
      upper.append(last * odds * Double(count - below) / Double(below + 1))
    }
    let weights = Array(lower.reversed()) + upper.dropFirst()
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
    return (mode + 1 - lower.count + tail(weights), mode + upper.count - tail(weights.reversed()))
  }
}
