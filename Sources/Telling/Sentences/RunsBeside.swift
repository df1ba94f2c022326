import Facts
import Timelines

// What several runs are that stand beside each other, and how each of them went.

/// "Raft, three nodes, seed 3", "Raft and Multi-Paxos, three nodes, cold start". Where the runs have little in common each is
/// told, "healthy: Raft, three nodes. lossy: …", or, if that takes more than a line, what is true of all.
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
      // A fault that only some runs have would be taken for an effect of what varies.
      if Set(summaries.map(\.nodes.number)).count > 1 || Set(troubles).count > 1 {
        return outline(in: words, called: labels) + (source.seed.map { " Seed \($0)." } ?? "")
      }
      let shared =
        common == clauses[0].count ? String(whole[0].dropLast()) : clauses[0].prefix(common).joined(separator: ", ")
      // Runs that lose other messages have the same faults all the same.
      let opening = summaries[0].opening(in: words[0]).count
      let faults = common < clauses[0].count && common <= opening ? sharedTroubles : []
      let told = ([shared] + faults + [source.seed.map { "seed \($0)" } ?? ""]).filter { !$0.isEmpty }.joined(
        separator: ", ")
      return "\(told.isEmpty ? source.scenario : told)."
    }
    // The systems, and what is the same of all.
    let systems = words.map(\.system)
    if !systems.contains(""), Set(zip(summaries, words).map { $0.told(in: $1, of: "") }).count == 1 {
      let names = systems.reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
      return summaries[0].told(in: words[0], of: Wording.join(names))
    }
    // What is said of several is said once.
    let each = whole.indices.filter { whole.firstIndex(of: whole[$0]) == $0 && !whole[$0].isEmpty }.map { first in
      let label = Wording.join(zip(labels, whole).filter { $1 == whole[first] }.map(\.0))
      return whole[first].hasPrefix(label) ? whole[first] : "\(label): \(whole[first])"
    }.joined(separator: " ")
    return each.count <= Self.line ? each : outline(in: words, called: labels)
  }

  /// So many letters fit into one line of a subtitle.
  private static let line = 100

  /// "Raft and Zab, three to five nodes"; without the systems where most labels name theirs.
  func systemsAndSizes(in words: [Wording], called labels: [String]) -> String {
    let systems = words.map(\.system).reduce(into: [String]()) { if !$0.contains($1), !$1.isEmpty { $0.append($1) } }
    let areNamed = 2 * zip(labels, words).count { $0.contains($1.system) } > labels.count
    let sizes = summaries.map(\.nodes.number)
    let (least, most) = (sizes.min() ?? 0, sizes.max() ?? 0)
    let size = (least == most ? "" : "\(Wording.word(least)) to ") + Wording.count(most, "node")
    // Of many systems the labels say enough.
    return areNamed || systems.isEmpty || Wording.join(systems).count > Self.line * 2 / 3
      ? Wording.capitalised(size) : "\(Wording.join(systems)), \(size)"
  }

  /// "Three nodes; one crash in each run."
  private func outline(in words: [Wording], called labels: [String]) -> String {
    let shared = sharedTroubles
    let others = zip(labels, troubles).map { ($0, $1.filter { !shared.contains($0) }) }.filter { !$1.isEmpty }
    let each = others.map { "\(Wording.join($1)) \(source == nil ? "in \($0)" : Wording.with($0))" }.joined(
      separator: ", ")
    // Who reads only what they share takes it for all.
    let rest = others.isEmpty ? "" : each.count <= Self.line / 2 ? ", \(each)" : ", and other faults in some"
    let own = source == nil || others.isEmpty ? "" : "; \(each.count <= Self.line / 2 ? each : "the faults differ")"
    return systemsAndSizes(in: words, called: labels)
      + (shared.isEmpty ? "\(own)." : "; \(Wording.join(shared)) in each run\(rest).")
  }

  /// "one crash", "two liars", by run.
  private var troubles: [[String]] {
    summaries.map(\.troubles).map { troubles in
      (troubles.liars.isEmpty ? [] : [Wording.count(troubles.liars.count, "liar")]) + troubles.faultCounts
    }
  }

  /// What every run has.
  private var sharedTroubles: [String] {
    let troubles = troubles
    return (troubles.first ?? []).filter { trouble in troubles.allSatisfy { $0.contains(trouble) } }
  }
}

/// "Fanout: 2 and 1."
struct SettingOfEachRun: TableSentence {
  let setting: ComparedSetting

  var wordings: [String] {
    let name = Wording.settingName(setting.key)
    let values = setting.values.map(words)
    if Set(setting.values).count == 1 { return ["\(Wording.capitalised(name)): \(values[0])."] }
    // Long values are not read here, a part of one would be false, and lists would run into each other.
    if values.contains(where: { $0.count > 24 || $0.contains(":") }) { return ["They differ in \(name)."] }
    return [
      "\(Wording.capitalised(name)): \(setting.key == "lies" ? values.joined(separator: "; ") : Wording.join(values))."
    ]
  }

  /// A header has chances as fractions, unless they were set otherwise.
  private func words(_ value: String) -> String {
    if value.isEmpty { return "none" }
    if setting.key == "lies" {
      return Wording.tame(Wording.setting(.init(key: setting.key, value: value)), limit: 1_000)
    }
    if let match = value.wholeMatch(of: /([0-9]{1,3})\/([1-9][0-9]{0,2})/), let part = Int(match.1),
      let whole = Int(match.2), (100 * part).isMultiple(of: whole)
    {
      return "\(100 * part / whole) %"
    }
    return Wording.tame(Wording.settingValue(value), limit: 1_000)
  }
}

/// "Both runs lose data", "All three runs break a rule and have stale reads."
struct HarmsOfAllRuns: TableSentence {
  /// One at least.
  let harms: [ComparedValues]

  var wordings: [String] {
    let count = harms[0].values.count
    let deeds = harms.compactMap { MeasureWords($0.measure).having(count) }
    return ["\(count == 2 ? "Both runs" : Wording.capitalised(Wording.all(count, "run"))) \(Wording.join(deeds))."]
  }
}

/// "Elections: two and three."
struct NumberOfEachRun: TableSentence {
  let number: ComparedValues
  /// By run.
  let isCutShort: [Bool]
  /// By run: what stands for a time that logs leave open.
  let ranges: [String?]

  var wordings: [String] {
    let texts = zip(number.values, isCutShort).map { value, isBound in
      value.map { (isBound ? "at least " : "") + number.measure.text($0) } ?? "–"
    }
    return ["\(Wording.capitalised(number.measure.title)): \(Wording.join(zip(ranges, texts).map { $0 ?? $1 }))."]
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

/// "Each row shows the median of 500 runs; the bars show all."
struct RowsShowMedians: TableSentence {
  let runs: Count
  var hasFailures = false
  /// Whether some runs will never have a value, and so have no bar.
  var hasEndless = false
  /// The title of the measure by which they are the medians, where no bars show it.
  var measure: String?

  var wordings: [String] {
    let median = "the median of \(hasFailures ? "up to " : "")\(Wording.digits(runs.number)) runs"
    let bars = hasEndless ? "all but those that wait in vain" : "all"
    return [measure.map { "Each run is \(median), by \($0)." } ?? "Each row shows \(median); the bars show \(bars)."]
  }
}

/// What the values of a row leave out: "3 runs have no leader to the end"; empty when nothing.
struct RunsWithoutValue: TableSentence {
  let row: Distribution
  /// Runs that could not be made or aligned; they count as missing too.
  let failures: Count

  var wordings: [String] {
    let missing = row.statistics.missing - failures.number
    var parts = MeasureWords.absences(missing, in: row.statistics, of: row.measure).map {
      "\(Wording.count($0, "run", digits: true)) \($1)"
    }
    if failures.number > 0 {
      parts.append("\(Wording.count(failures.number, "run", digits: true)) could not be made or aligned")
    }
    return [parts.joined(separator: "; ")]
  }
}

extension Wording {
  /// Of the numbers for which a sheet has no room, the most telling first; those that would make a second line are counted.
  package static func alsoDifferent(_ names: [String]) -> String {
    let named = names.prefix(names.count > 5 ? 4 : 5).joined(separator: ", ")
    return "Also different: \(named)\(names.count > 5 ? " and \(count(names.count - 4, "more number"))" : "")."
  }
}
