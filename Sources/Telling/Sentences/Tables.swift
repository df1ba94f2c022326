import Facts

/// A sentence about many runs: it names no node and no term, and needs no dialect.
protocol TableSentence: Sentence {
  /// Longest first.
  var wordings: [String] { get }
}

extension TableSentence {
  /// The longest that fits above a picture.
  var title: String { wordings.first { $0.count <= 64 } ?? wordings.first ?? "" }
}

/// "A wider election timeout range ends elections sooner", "More loss lengthens the longest waits".
struct SettingMatters: TableSentence {
  let trend: Trend

  var wordings: [String] {
    let words = MeasureWords(trend.measure)
    let effect =
      trend.isOfTail ? (trend.isLess ? words.lessTail : words.moreTail) : trend.isLess ? words.less : words.more
    return ["\(Wording.step(trend.variation)) \(effect)"]
  }
}

/// "Too narrow an election timeout range: 2.29 s without a leader, not 171 ms".
struct OneEndIsWorst: TableSentence {
  let variation: Variation
  let isFirst: Bool
  let worst: Distribution
  let best: Distribution

  var wordings: [String] {
    guard let most = worst.statistics.median, let least = best.statistics.median else { return [] }
    let words = MeasureWords(worst.measure)
    let price = "\(words.brief(worst.measure.text(most))), not \(worst.measure.text(least))"
    let isRange = variation.order == .wider
    let excess = isRange ? (isFirst ? "narrow" : "wide") : isFirst ? "short" : "long"
    let name = Wording.settingName(variation.key)
    if Wording.amounts.contains(variation.key) { return ["Too \(isFirst ? "little" : "much") \(name): \(price)"] }
    // "Too narrow a timeout range" where the whole name of the setting does not fit a line.
    let short = name.split(separator: " ").dropFirst().joined(separator: " ")
    return [name, short].filter { !$0.isEmpty }.map { name in
      let article = "aeiou".contains(name.prefix(1)) ? "an" : "a"
      return "Too \(excess) \(article) \(name)\(isRange ? " range" : ""): \(price)"
    }
  }
}

/// "Half of 10,000 runs have a stable leader within 423 ms", "Three of 500 runs have no leader to the end", "29 % of 300
/// runs break a rule".
struct HalfOfRuns: TableSentence {
  let runs: Distribution

  var wordings: [String] {
    let (measure, statistics) = (runs.measure, runs.statistics)
    let words = MeasureWords(measure, isCensored: statistics.isCensored)
    let all = Wording.digits(statistics.count + statistics.missing)
    // Said of all runs, a quantile holds only when runs without a value count as beyond every number.
    if let (count, why) = MeasureWords.absences(statistics.missing, in: statistics, of: measure).first,
      count < statistics.count + statistics.missing
    {
      return ["\(Wording.digits(count)) of \(all) runs \(why)"]
    }
    guard let median = statistics.median, let most = statistics.max else {
      return [
        all == "1"
          ? "The run \(measure.mayBeCutShort ? words.missing(in: 1) : "has no such value")"
          : "All \(all) runs \(words.missing)"
      ]
    }
    if all == "1" { return ["One run: \(words.brief(measure.text(median)))"] }
    let (number, some) = (measure.text(median), statistics.aboveZero)
    if median == 0, some > 0, let having = words.having(some) {
      let share = some > 12 ? Wording.percent(some, of: statistics.count) : Wording.capitalised(Wording.word(some))
      return ["\(share) of \(all) runs \(having)"]
    }
    return [
      statistics.min == most
        ? "All \(all) runs \(words.exactly(number))" : "Half of \(all) runs \(words.atMost(number))"
    ]
  }
}

/// "124 of 300 runs leave nodes undecided": a median of the others would say little of all.
struct RunsInVain: TableSentence {
  let rows: [Distribution]
  let runs: Count

  var wordings: [String] {
    guard let measure = rows.first?.measure else { return [] }
    let words = MeasureWords(measure, isCensored: true)
    func told(of whole: Int) -> String {
      "\(Wording.digits(runs.number)) of \(Wording.digits(whole)) runs \(words.missing(in: runs.number))"
    }
    // Where they are all of one row, that is the lesson.
    let only = rows.first { row in
      (measure.isWait ? row.statistics.missing : row.statistics.censored.count) == runs.number && !row.label.isEmpty
    }
    let all = (only.map { [$0] } ?? rows).reduce(0) { $0 + $1.statistics.count + $1.statistics.missing }
    return [(only.map { "\(Wording.capitalised(Wording.with($0.label))), " } ?? "") + told(of: all)]
  }
}

/// "With 3 nodes, 20 runs could not be made".
struct RunsNotMade: TableSentence {
  /// Those that have such runs.
  let rows: [Distribution]
  let runs: Count

  var wordings: [String] {
    let told = "\(Wording.count(runs.number, "run")) could not be made"
    let named = rows.count == 1 && !rows[0].label.isEmpty ? ["\(Wording.with(rows[0].label)), \(told)"] : []
    return (named + [told]).map { Wording.capitalised($0) }
  }
}

/// "With 30 % loss, 62 % of runs abort; with no loss, none": the cases with the most and the fewest such runs.
struct SharesApart: TableSentence {
  let least: Distribution
  let most: Distribution

  var wordings: [String] {
    func share(_ row: Distribution) -> String {
      Wording.percent(row.statistics.aboveZero, of: row.statistics.count + row.statistics.missing)
    }
    guard let deed = MeasureWords(most.measure).having(2) else { return [] }
    let other = least.statistics.aboveZero == 0 ? "none" : share(least)
    let worst = "\(Wording.capitalised(Wording.with(most.label))), \(share(most)) of runs \(deed)"
    return ["\(worst); \(Wording.with(least.label)), \(other)", worst]
  }
}

/// "Fewer rounds with push-pull than with push: 4, not 6": the cases with the least and the most, by their medians.
struct MediansApart: TableSentence {
  let least: Distribution
  let most: Distribution
  /// Whether other cases have as little, so that none may be praised for it.
  let isLeastShared: Bool

  var wordings: [String] {
    guard let low = least.statistics.median, let high = most.statistics.median else { return [] }
    let measure = least.measure
    if isLeastShared {
      let price = "\(MeasureWords(measure).brief(measure.text(high))), not \(measure.text(low))"
      return ["\(Wording.capitalised(Wording.with(most.label))): \(price)"]
    }
    return MeasureWords(measure).lessons(
      least: (least.label, measure.text(low)), most: (most.label, measure.text(high)))
  }
}

/// "Fewer bytes with comparison merkle: 7,507, not 72,183 (preload 1000)": two rows that have all settings but one in common.
struct OneSettingApart: TableSentence {
  let least: Distribution
  let most: Distribution

  /// Nil unless both have several settings, and differ in just one.
  init?(least: Distribution, most: Distribution) {
    (self.least, self.most) = (least, most)
    guard least.settings.count == most.settings.count, least.settings.count > 1, differing.count == 1 else {
      return nil
    }
  }

  private var differing: [(least: String, most: String)] { zip(least.settings, most.settings).filter { $0 != $1 } }
  /// Of that setting among all.
  var place: Int { zip(least.settings, most.settings).prefix { $0 == $1 }.count }

  var wordings: [String] {
    guard let low = least.statistics.median, let high = most.statistics.median else { return [] }
    let (measure, own) = (least.measure, differing[0])
    let common = least.settings.filter { $0 != own.least }.joined(separator: ", ")
    return MeasureWords(measure).lessons(least: (own.least, measure.text(low)), most: (own.most, measure.text(high)))
      .map { "\($0) (\(common))" }
  }
}

/// "Slow runs are slower with pre-vote off: 480 ms, not 212 ms": the 95 % quantiles, where medians are close.
struct TailsApart: TableSentence {
  let best: Distribution
  let worst: Distribution

  var wordings: [String] {
    guard let low = best.statistics.quantile(950), let high = worst.statistics.quantile(950) else { return [] }
    let lesson = "Slow runs are slower \(Wording.with(worst.label))"
    let price = ": \(worst.measure.text(high)), not \(best.measure.text(low))"
    return ["\(lesson) than \(Wording.with(best.label))\(price)", lesson + price, lesson]
  }
}

/// "Cluster size hardly matters: 181–197 ms to the stable leader": medians and slow runs are alike in all rows.
struct HardlyMatters: TableSentence {
  let rows: [Distribution]
  /// Nil where the rows differ in no one setting.
  let variation: Variation?

  var wordings: [String] {
    guard let span = rows.medians else { return [] }
    let alike = Wording.alike(rows.map(\.label), span)
    guard let key = variation?.key else { return alike }
    let name = key == "nodes" ? "cluster size" : Wording.settingName(key)
    // What costs as many messages may take ten times as long.
    let verb = rows.first?.measure.name == "messages-sent" ? "changes the traffic" : "matters"
    return ["\(name.count > 2 ? Wording.capitalised(name) : name) hardly \(verb): \(span)"] + alike
  }
}

/// "No clear winner: typically 2–3 elections": the runs prove neither a difference nor that there is none.
struct MediansSpan: TableSentence {
  let rows: [Distribution]

  var wordings: [String] {
    [rows.medians.map { "No clear winner: typically \($0)" } ?? "No values over \(Wording.word(rows.count)) settings"]
  }
}

extension [Distribution] {
  /// From the least to the most: "181–197 ms to the stable leader"; nil where no row has one.
  fileprivate var medians: String? {
    let medians = compactMap(\.statistics.median)
    guard let measure = first?.measure, let low = medians.min(), let high = medians.max() else { return nil }
    return MeasureWords(measure).brief(from: measure.text(low), to: measure.text(high))
  }
}

extension Distribution {
  /// The parts of its label, see ``Wording/settings(_:)``.
  fileprivate var settings: [String] { label.split(separator: ", ").map(String.init) }
}
