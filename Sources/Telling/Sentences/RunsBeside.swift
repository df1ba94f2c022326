import Facts
import Timelines

// What several runs are that stand beside each other, and how each of them went.

/// "raft-failover: Raft, three nodes, seed 3", "Raft and Multi-Paxos, three nodes, cold start"; where the runs have nothing in
/// common each is told: "healthy: Raft, three nodes. lossy: …".
struct RunsAbout: Sentence {
  let summaries: [Summary]
  let source: SharedSource?

  /// Settings that differ have a sentence of their own.
  private var withSharedSettings: [Summary] {
    summaries.map { summary in
      var summary = summary
      summary.settings.removeAll { setting in summaries.contains { !$0.settings.contains(setting) } }
      return summary
    }
  }

  /// - Parameters:
  ///   - words: those of each run.
  ///   - labels: what the runs are called.
  func told(in words: [Wording], called labels: [String]) -> String {
    let summaries = Set(words.map(\.system)).count == 1 ? withSharedSettings : summaries
    let whole = zip(summaries, words).map { $1.opened($0.told(in: $1)) }
    if let source {
      let clauses = zip(summaries, words).map { $0.clauses(in: $1) }
      let common = clauses.map { zip(clauses[0], $0).prefix { $0 == $1 }.count }.min() ?? 0
      let shared =
        common == clauses[0].count ? String(whole[0].dropLast()) : clauses[0].prefix(common).joined(separator: ", ")
      let told = [shared, source.seed.map { "seed \($0)" } ?? ""].filter { !$0.isEmpty }.joined(separator: ", ")
      return told.isEmpty ? "\(source.scenario)." : "\(source.scenario): \(told)."
    }
    // The systems, and what is the same of all.
    let systems = words.map(\.system)
    if !systems.contains(""), Set(zip(summaries, words).map { $0.told(in: $1, of: "") }).count == 1 {
      let names = systems.reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
      return summaries[0].told(in: words[0], of: Wording.join(names))
    }
    // What is said of several is said once.
    return whole.indices.filter { whole.firstIndex(of: whole[$0]) == $0 && !whole[$0].isEmpty }.map { first in
      let label = Wording.join(zip(labels, whole).filter { $1 == whole[first] }.map(\.0))
      return whole[first].hasPrefix(label) ? whole[first] : "\(label): \(whole[first])"
    }.joined(separator: " ")
  }
}

/// "Fanout: 2 and 1."
struct SettingOfEachRun: TableSentence {
  let setting: ComparedSetting

  var wordings: [String] {
    let name = Wording.settingName(setting.key)
    let values = setting.values.map { $0.isEmpty ? "–" : Wording.tame(Wording.settingValue($0), limit: 1_000) }
    // Long values are not read here, and a part of one would be false.
    if values.contains(where: { $0.count > 24 }) { return ["They differ in \(name)."] }
    return ["\(Wording.capitalised(name)): \(Wording.join(values))."]
  }
}

/// "Elections: two and three."
struct NumberOfEachRun: TableSentence {
  let number: ComparedValues

  var wordings: [String] {
    let texts = number.values.map { value in value.map { number.measure.text($0) } ?? "–" }
    return ["\(Wording.capitalised(number.measure.title)): \(Wording.join(texts))."]
  }
}

/// "raft-wan: median 428 ms, 95 % ≤ 1.2 s": a row of many runs.
struct MedianOfRow: TableSentence {
  let row: Distribution

  var wordings: [String] {
    let (measure, statistics) = (row.measure, row.statistics)
    let numbers = statistics.estimate(500).map { median in
      "\(median.asMedian { measure.text($0) }), \((statistics.estimate(950) ?? median).asTail { measure.text($0) })"
    }
    return ["\(row.label): \(numbers ?? "no values")"]
  }
}

/// "Each row shows the median of 500 seeded runs; the bars show all of them."
struct RowsShowMedians: TableSentence {
  let runs: Count

  var wordings: [String] {
    ["Each row shows the median of \(Wording.digits(runs.number)) seeded runs; the bars show all of them."]
  }
}

/// What the values of a row leave out: "3 runs have no leader to the end"; empty when nothing.
struct RunsWithoutValue: TableSentence {
  let row: Distribution
  /// Runs that could not be made or aligned; they count as missing too.
  let failures: Count

  var wordings: [String] {
    let missing = row.statistics.missing - failures.number
    var parts: [String] = []
    if missing > 0 {
      parts.append("\(Wording.count(missing, "run", digits: true)) \(MeasureWords(row.measure).missing(in: missing))")
    }
    if failures.number > 0 { parts.append("\(Wording.digits(failures.number)) runs could not be made or aligned") }
    return [parts.joined(separator: "; ")]
  }
}
