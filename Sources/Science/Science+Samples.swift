extension Science {
  /// A quantile of `values`, which are microseconds, beside a published one in milliseconds. Chance moves it as far as the values whose ranks are
  /// four standard errors (of the binomial count of values below it) away.
  ///
  /// - Parameters:
  ///   - thousandths: 500 for the median.
  ///   - share: how much of the published number they may lie apart.
  static func quantile(
    _ thousandths: Int, of values: [Int64], published: Double, within share: Double, _ what: String
  ) -> Comparison {
    let sorted = values.sorted()
    func value(at rank: Double) -> Double {
      Double(sorted[min(max(Int(rank * Double(sorted.count)), 0), sorted.count - 1)]) / 1_000
    }
    let rank = Double(thousandths) / 1_000
    let error = 4 * (rank * (1 - rank) / Double(sorted.count)).squareRoot()
    let found = value(at: rank)
    let slack = published > found ? value(at: rank + error) - found : found - value(at: rank - error)
    return Comparison(
      what: what, unit: .milliseconds, published: published, reproduced: max(0, found),
      tolerance: share * published + max(0, slack), rule: "±\(Int((100 * share).rounded())) % and 4 SE",
      runs: sorted.count)
  }

  /// How often something happened in independent trials, beside its chance.
  static func share(_ count: Int, of trials: Int, chance: Double, _ what: String) -> Comparison {
    let error = (chance * (1 - chance) / Double(trials)).squareRoot()
    return Comparison(
      what: what, unit: .percent, published: 100 * chance, reproduced: 100 * Double(count) / Double(trials),
      tolerance: 400 * error,
      rule: "4 SE", runs: trials)
  }

  /// The mean of independent values beside a published one, whose own standard error is `error`.
  static func mean(of values: [Double], published: Double, error: Double = 0, unit: Comparison.Unit, _ what: String)
    -> Comparison
  {
    let count = Double(values.count)
    let mean = values.reduce(0, +) / count
    let variance = values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / max(1, count - 1)
    return Comparison(
      what: what, unit: unit, published: published, reproduced: mean,
      tolerance: 4 * (variance / count + error * error).squareRoot(),
      rule: "4 SE", runs: values.count)
  }
}
