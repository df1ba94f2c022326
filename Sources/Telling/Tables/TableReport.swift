public import Facts
public import Timelines

/// One measure over many runs in words, for a terminal, a picture or a program to read.
public struct TableReport: Sendable {
  /// The runs with one combination of what varies.
  public struct Row: Sendable {
    /// The values that vary, "150–300 ms"; empty when nothing does.
    public let label: String
    /// What varies, each with the value that it has in this row.
    public let settings: [Header.Parameter]
    /// Of the values of all runs of the row.
    public let statistics: Statistics
    /// Runs that could not be made.
    public let failures: Int
  }

  /// What the numbers are values of.
  public let measure: Measure
  /// The name of the scenario that was run.
  public let scenario: String
  /// One for each combination, in their order.
  public let rows: [Row]
  /// The lesson in one line, and only if the numbers prove it.
  public let headline: String
  /// What the headline claims.
  let claims: [Claim]
  /// How many runs break a rule or lose data, if any do; scenario, seeds and settings.
  public let subtitle: String
  /// What the rows differ in: "election timeout"; empty when nothing does.
  public let parameter: String

  /// Puts a table into words; it computes no number anew.
  public init(of table: MeasuredTable) {
    measure = table.measure
    scenario = table.scenario
    let rows = table.rows.map { row in
      Row(label: Wording.row(row.settings), settings: row.settings, statistics: row.statistics, failures: row.failures)
    }
    self.rows = rows
    let parameter = table.variations.map { Wording.settingName($0.key) }.joined(separator: ", ")
    self.parameter = parameter
    let distributions = rows.map {
      Distribution(table.measure, Wording.called($0.label, under: parameter), $0.statistics)
    }
    let variation = table.variations.count == 1 ? table.variations[0] : nil
    let lesson = TableLesson.of(distributions, variation, failures: rows.map(\.failures))
    headline = Wording.opened(lesson.title, under: parameter)
    claims = lesson.claims
    subtitle = table.warning + table.subtitle
  }
}

extension MeasuredTable {
  /// "raft-wan: five servers …. 10,000 runs, seeds 0–9999.", "Scenario raft-wan with 1 % loss. 400 runs for each row, seeds 0–399."
  fileprivate var subtitle: String {
    let shared = settings.isEmpty ? "" : " with \(Wording.settings(settings))"
    let isTold = !summary.isEmpty && Wording.keepsSummary(settings.map(\.key) + variations.map(\.key))
    return isTold ? "\(scenario)\(shared): \(summary). \(runs)" : "Scenario \(scenario)\(shared). \(runs)"
  }

  /// "A rule is broken in 6 of 40 runs. ", which no other measure would show.
  fileprivate var warning: String {
    let all = rows.count * runsPerRow
    let harms = [
      (measure: "violations", words: "A rule is broken", runs: rows.reduce(0) { $0 + $1.ruleBreakers }),
      (measure: "lost-writes", words: "Data are lost", runs: rows.reduce(0) { $0 + $1.dataLosers }),
    ]
    return harms.filter { $0.runs > 0 && $0.measure != measure.name }.map {
      "\($0.words)\(all == 1 ? "" : " in \(Wording.digits($0.runs)) of \(Wording.digits(all)) runs"). "
    }.joined()
  }

  private var runsPerRow: Int { seeds.reduce(0) { $0 + $1.count } }

  private var runs: String {
    let each = rows.count > 1 ? " for each row" : ""
    guard let first = seeds.first?.lowerBound, let last = seeds.last?.upperBound, runsPerRow > 1 else {
      return "One run\(each), seed \(seeds.first?.lowerBound ?? 0)."
    }
    return "\(Wording.digits(runsPerRow)) runs\(each), seeds \(first)\(seeds.count == 1 ? "–" : " … ")\(last)."
  }
}
