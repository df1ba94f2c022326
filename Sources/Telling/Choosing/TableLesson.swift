import Facts

/// Chooses what a table shows: that a setting matters only if the numbers prove it.
enum TableLesson {
  /// - Parameter variation: the only thing in which the rows differ; nil where there are several or none.
  static func of(_ rows: [Distribution], _ variation: Variation?) -> any TableSentence {
    if rows.count == 1 { return HalfOfRuns(runs: rows[0]) }
    if let missing = missing(in: rows) { return missing }
    if let shares = shares(of: rows) { return shares }
    guard let variation, let measure = rows.first?.measure else { return between(rows) }
    let statistics = rows.map(\.statistics)
    if let trend = Trend(measure, variation, statistics, ofTail: false) { return SettingMatters(trend: trend) }
    if MeasureWords(measure).hasTail {
      if let trend = Trend(measure, variation, statistics, ofTail: true) { return SettingMatters(trend: trend) }
      if let worst = worstEnd(rows, variation) { return worst }
    }
    return between(rows, variation)
  }

  /// The same where some runs could not be made, so many in each row: those must not pass for runs in which the protocol fails.
  static func of(_ rows: [Distribution], _ variation: Variation?, failures: [Int]) -> any TableSentence {
    let (lesson, failing) = (of(rows, variation), zip(rows, failures).filter { $1 > 0 }.map(\.0))
    guard !failing.isEmpty, lesson is RunsInVain || lesson is HalfOfRuns || lesson is SharesApart else { return lesson }
    return RunsNotMade(rows: failing, runs: Count("runs that could not be made", failures.reduce(0, +)))
  }

  /// Whether the first has the lower quantile beyond chance: the limits of their confidence lie apart.
  private static func isBelow(_ low: Statistics, _ high: Statistics, at thousandths: Int) -> Bool {
    guard let most = low.estimate(thousandths)?.high, let least = high.estimate(thousandths)?.low else { return false }
    return most < least
  }

  /// Whether the first has the lower median beyond chance.
  private static func isBelow(_ low: Statistics, _ high: Statistics) -> Bool {
    Statistics.falls([high, low]) == true || isBelow(low, high, at: 500)
  }

  /// The setting at one end is worse than every other one, beyond chance, and far worse than the other end. Told of times alone, of which less is better.
  private static func worstEnd(_ rows: [Distribution], _ variation: Variation) -> OneEndIsWorst? {
    guard variation.order == .wider || variation.order == .longer, rows.count > 2, rows[0].measure.unit == .time else {
      return nil
    }
    let statistics = rows.map(\.statistics)
    let isFirst = statistics.dropFirst().allSatisfy { isBelow($0, statistics[0]) }
    let isLast = statistics.dropLast().allSatisfy { isBelow($0, statistics[rows.count - 1]) }
    guard isFirst || isLast, !areClose([rows[0], rows[rows.count - 1]], at: 500, percent: 10),
      let best = least(rows, by: \.median)
    else {
      return nil
    }
    return OneEndIsWorst(
      variation: variation, isFirst: isFirst, worst: isFirst ? rows[0] : rows[rows.count - 1], best: best)
  }

  /// Medians of those that came to an end say little where many did not: more than one run in twenty, or so many that the median
  /// of all reads otherwise.
  private static func missing(in rows: [Distribution]) -> RunsInVain? {
    guard let measure = rows.first?.measure, measure.isWait || measure.mayBeCutShort else { return nil }
    // Runs that could not be made or aligned have no value either, and have not ended too soon.
    let missing = rows.reduce(0) { $0 + (measure.isWait ? $1.statistics.missing : $1.statistics.censored.count) }
    let all = missing + rows.reduce(0) { $0 + $1.statistics.count }
    let isMoved = rows.contains { row in
      let ofAll = row.statistics.estimate(500)?.value
      return ofAll == Statistics.never
        || row.statistics.median.map { measure.text($0) } != ofAll.map { measure.text($0) }
    }
    return (missing * 20 > all || isMoved)
      && (missing < all || rows.allSatisfy(\.statistics.isCensored) || measure.mayBeCutShort)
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

  /// Of cases that show no trend: those with the least and the most, or that all are alike.
  static func between(_ rows: [Distribution], _ variation: Variation? = nil) -> any TableSentence {
    if let missing = missing(in: rows) { return missing }
    if let shares = shares(of: rows) { return shares }
    guard let low = least(rows, by: \.median), let high = most(rows, by: \.median) else {
      return MediansSpan(rows: rows)
    }
    guard areClose(rows, at: 500, percent: 10) else {
      guard isBelow(low.statistics, high.statistics) else { return MediansSpan(rows: rows) }
      if let pair = likeForLike(rows) { return pair }
      let isTied = rows.count { $0.statistics.median == low.statistics.median } > 1
      return MediansApart(least: low, most: high, isLeastShared: isTied)
    }
    if areClose(rows, at: 950, percent: 25), rows.allSatisfy(isMedianPinnedDown) {
      return HardlyMatters(rows: rows, variation: variation)
    }
    // Where medians are close, the slow runs are what differs.
    guard low.measure.unit == .time, !rows.contains(where: \.statistics.isCensored),
      let best = least(rows, by: { $0.quantile(950) }), let worst = most(rows, by: { $0.quantile(950) }),
      isBelow(best.statistics, worst.statistics, at: 950)
    else { return MediansSpan(rows: rows) }
    return TailsApart(best: best, worst: worst)
  }

  /// Where several settings vary: the two rows that lie farthest apart among those that differ in one. The least and the most of all may differ in two, and
  /// one would be praised for what the other does.
  private static func likeForLike(_ rows: [Distribution]) -> OneSettingApart? {
    func ratio(_ pair: OneSettingApart) -> Double {
      Double(pair.most.statistics.median ?? 0) / Double(max(pair.least.statistics.median ?? 0, 1))
    }
    let pairs = rows.flatMap { low in rows.compactMap { OneSettingApart(least: low, most: $0) } }
      .filter { ratio($0) >= 1.1 && isBelow($0.least.statistics, $0.most.statistics) }
    // What is varied first is what is asked about.
    return pairs.max { ($1.place, ratio($0)) < ($0.place, ratio($1)) }
  }

  /// Whether the runs are enough to know their median within a factor of two: a few may be alike by chance.
  private static func isMedianPinnedDown(_ row: Distribution) -> Bool {
    guard let median = row.statistics.estimate(500), let low = median.low, let high = median.high else { return false }
    return high / 2 <= low
  }

  /// Whether all rows have that quantile, and none has it more than so many percent above the least.
  private static func areClose(_ rows: [Distribution], at thousandths: Int, percent: Int) -> Bool {
    let values = rows.compactMap { $0.statistics.quantile(thousandths) }.map { Double($0) }
    return values.count == rows.count && 100 * (values.max() ?? 0) <= Double(100 + percent) * (values.min() ?? 0)
  }

  /// The first row with the lowest number, of those that have one.
  private static func least(_ rows: [Distribution], by number: (Statistics) -> Int64?) -> Distribution? {
    rows.filter { number($0.statistics) != nil }.min { number($0.statistics) ?? 0 < number($1.statistics) ?? 0 }
  }

  private static func most(_ rows: [Distribution], by number: (Statistics) -> Int64?) -> Distribution? {
    rows.filter { number($0.statistics) != nil }.max { number($0.statistics) ?? 0 < number($1.statistics) ?? 0 }
  }
}
