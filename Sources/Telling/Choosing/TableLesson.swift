import Facts

/// Chooses what a table shows: that a setting matters only if the numbers prove it.
enum TableLesson {
  /// - Parameter variation: the only thing in which the rows differ; nil where there are several or none.
  static func of(_ rows: [Distribution], _ variation: Variation?) -> any TableSentence {
    if rows.count == 1 { return HalfOfRuns(runs: rows[0]) }
    if let missing = missing(in: rows) { return missing }
    if let shares = shares(of: rows) { return shares }
    guard let variation, let measure = rows.first?.measure else { return MediansSpan(rows: rows) }
    let statistics = rows.map(\.statistics)
    if let trend = Trend(measure, variation, statistics, ofTail: false) { return SettingMatters(trend: trend) }
    if MeasureWords(measure).hasTail {
      if let trend = Trend(measure, variation, statistics, ofTail: true) { return SettingMatters(trend: trend) }
      if let worst = worstEnd(rows, variation) { return worst }
    }
    // Values in no order, and medians far apart, are told by their names.
    let medians = statistics.compactMap(\.median)
    let isTold = variation.order == nil || medians.max() ?? 0 > 5 * max(1, medians.min() ?? 0)
    return isTold && !rows.contains(where: \.label.isEmpty) ? between(rows) : MediansSpan(rows: rows)
  }

  /// The setting at one end is worse than every other one, beyond chance. Told of times alone, of which less is better.
  private static func worstEnd(_ rows: [Distribution], _ variation: Variation) -> OneEndIsWorst? {
    guard variation.order == .wider || variation.order == .longer, rows.count > 2, rows[0].measure.unit == .time else {
      return nil
    }
    let statistics = rows.map(\.statistics)
    let isFirst = statistics.dropFirst().allSatisfy { Statistics.falls([statistics[0], $0]) == true }
    let isLast = statistics.dropLast().allSatisfy { Statistics.falls([$0, statistics[rows.count - 1]]) == false }
    guard isFirst || isLast, let best = least(rows, by: \.median) else { return nil }
    return OneEndIsWorst(
      variation: variation, isFirst: isFirst, worst: isFirst ? rows[0] : rows[rows.count - 1], best: best)
  }

  /// Medians of those that came to an end say little where many did not: more than one run in twenty, or so many that the median
  /// of all reads otherwise.
  private static func missing(in rows: [Distribution]) -> RunsInVain? {
    guard let measure = rows.first?.measure, measure.isWait else { return nil }
    let missing = rows.reduce(0) { $0 + $1.statistics.missing }
    let all = missing + rows.reduce(0) { $0 + $1.statistics.count }
    let isMoved = rows.contains { row in
      row.statistics.median.map { measure.text($0) } != row.statistics.estimate(500).map { measure.text($0.value) }
    }
    return (missing * 20 > all || isMoved) && missing < all
      ? RunsInVain(rows: rows, runs: Count("runs without a value", missing, of: all)) : nil
  }

  /// Of what should not happen at all: the cases in which the fewest and the most runs have any.
  private static func shares(of rows: [Distribution]) -> SharesApart? {
    guard let measure = rows.first?.measure, MeasureWords(measure).isHarm,
      let low = least(rows, by: { $0.shareThousandths.map(Int64.init) }),
      let high = most(rows, by: { $0.shareThousandths.map(Int64.init) }),
      low.statistics.shareThousandths != high.statistics.shareThousandths
    else { return nil }
    return SharesApart(least: low, most: high)
  }

  /// Of cases that are no steps of one setting: those with the least and the most.
  static func between(_ rows: [Distribution]) -> any TableSentence {
    if let missing = missing(in: rows) { return missing }
    if let shares = shares(of: rows) { return shares }
    guard let low = least(rows, by: \.median), let high = most(rows, by: \.median),
      let least = low.statistics.median, let most = high.statistics.median, least < most
    else { return MediansSpan(rows: rows) }
    // Where medians are close, the slow runs are what differs.
    if low.measure.unit == .time, !rows.contains(where: \.statistics.isCensored), 10 * most < 11 * least,
      let best = self.least(rows, by: { $0.quantile(950) }),
      let worst = self.most(rows, by: { $0.quantile(950) }), let fast = best.statistics.quantile(950),
      let slow = worst.statistics.quantile(950), 5 * slow > 6 * fast
    {
      return TailsApart(best: best, worst: worst)
    }
    return MediansApart(least: low, most: high)
  }

  /// The first row with the lowest number, of those that have one.
  private static func least(_ rows: [Distribution], by number: (Statistics) -> Int64?) -> Distribution? {
    rows.filter { number($0.statistics) != nil }.min { number($0.statistics) ?? 0 < number($1.statistics) ?? 0 }
  }

  private static func most(_ rows: [Distribution], by number: (Statistics) -> Int64?) -> Distribution? {
    rows.filter { number($0.statistics) != nil }.max { number($0.statistics) ?? 0 < number($1.statistics) ?? 0 }
  }
}
