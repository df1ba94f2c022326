public import Facts
import Timelines

/// What is said of many runs of several cases beside each other.
public struct CasesReport: Sendable {
  /// What the rows are called: "150–300 ms", "raft-wan, 5 % loss".
  public let labels: [String]
  /// What the rows differ in: "election timeout"; empty when there is no one thing.
  public let parameter: String
  private let subjects: ComparedSubjects

  /// - Parameters:
  ///   - subjects: the scenarios and what varies in them, from which the rows get their names.
  ///   - labels: replace the generated ones, as far as they go.
  ///   - systems: what the system of each scenario is called: "Raft". Where each has another one, they name the rows.
  public init(of subjects: ComparedSubjects, labels: [String] = [], systems: [String] = []) {
    self.subjects = subjects
    let variations = subjects.variations
    // "on" and "off" say nothing without the name of what they switch.
    let isWordy =
      variations.contains { $0.values.contains { ["on", "off", "none", "all"].contains($0) } }
      // Nor does one of several values.
      || variations.count > 1
    let combinations = Variation.combinations(of: variations).map { isWordy ? Wording.settings($0) : Wording.row($0) }
    let generated = Self.names(subjects.runs, systems).flatMap { name in
      combinations.map { varied in
        subjects.runs.count == 1 && !varied.isEmpty
          ? varied : [name, varied].filter { !$0.isEmpty }.joined(separator: ", ")
      }
    }
    self.labels = Array(labels.prefix(generated.count)) + generated.dropFirst(labels.count)
    let isNamed = variations.isEmpty || subjects.runs.count > 1 || isWordy || !labels.isEmpty
    parameter = isNamed ? "" : variations.map { Wording.settingName($0.key) }.joined(separator: ", ")
  }

  /// Names that tell the runs apart: of the system or the scenario, or of what was set where the scenario is one.
  private static func names(_ runs: [ComparedSubjects.Run], _ systems: [String]) -> [String] {
    let isOne = Set(runs.map(\.scenario)).count == 1
    let shared = runs.dropFirst().reduce(Set(runs.first?.settings ?? [])) { $0.intersection($1.settings) }
    let areOwn = Set(systems).subtracting([""]).count == runs.count
    return runs.enumerated().map { index, run in
      let name = areOwn ? systems[index] : run.scenario
      let settings = Wording.settings(run.settings.filter { !shared.contains($0) })
      if !isOne { return settings.isEmpty ? name : "\(name), \(settings)" }
      return settings.isEmpty ? (runs.count > 1 ? "as it is" : run.scenario) : settings
    }
  }

  /// The lesson of many runs for each case, as far as the numbers prove one. `statistics` stand in the order of the labels.
  public func headline(_ measure: Measure, _ statistics: [Statistics]) -> String {
    let rows = zip(labels, statistics).map { Distribution(measure, Wording.called($0, under: parameter), $1) }
    guard subjects.runs.count == 1 else { return TableLesson.between(rows).title }
    let lesson = TableLesson.of(rows, subjects.variations.count == 1 ? subjects.variations[0] : nil)
    return Wording.opened(lesson.title, under: parameter)
  }

  /// For readers who cannot see the picture.
  public func description(_ measure: Measure, _ statistics: [Statistics]) -> String {
    let rows = zip(labels, statistics).map { MedianOfRow(row: Distribution(measure, $0, $1)).title }
    let name = Wording.capitalised(measure.title)
    return "Median runs on one time axis, with distributions. \(name): \(rows.joined(separator: "; "))."
  }

  /// Systems and sizes, zero, and what the rows show.
  ///
  /// - Parameters:
  ///   - medians: the run that is drawn for each row.
  ///   - seeds: how many runs each row has.
  ///   - zero: what the axis calls zero: "the first leader"; nil for the start.
  ///   - hasFailures: whether some of these runs could not be made or aligned.
  ///   - hasEndless: whether some of them will never have a value.
  ///   - unseen: what they are the medians of, for a picture without the distributions.
  public func subtitle(
    of medians: [RunFacts], seeds: Int, zero: String?, hasFailures: Bool = false, hasEndless: Bool = false,
    unseen: Measure? = nil
  ) -> String {
    let stories = medians.map { Story($0) }
    let about = RunsAbout(summaries: stories.map { $0.summary() }, source: nil)
    // What befalls the median runs need not befall the others.
    var sentences = [about.systemsAndSizes(in: stories.map(\.words), called: labels) + "."]
    if let zero { sentences.append(Wording.origin(zero)) }
    sentences.append(
      RowsShowMedians(
        runs: Count("runs of a row", seeds), hasFailures: hasFailures, hasEndless: hasEndless, measure: unseen?.title
      ).title)
    return sentences.joined(separator: " ")
  }

  /// What the values leave out: "3 runs have no leader to the end"; empty when nothing.
  ///
  /// - Parameters:
  ///   - measure: what was measured, which says what runs without a value lack.
  ///   - statistics: those of one row.
  ///   - failures: runs that could not be made or aligned; they count as missing too.
  public func remark(_ measure: Measure, _ statistics: Statistics, failures: Int) -> String {
    RunsWithoutValue(row: Distribution(measure, "", statistics), failures: Count("failed runs", failures)).title
  }
}
