import Facts
import Scenarios
import Sweeps
import Telling

/// What `sweep` and `merge` say of the rows that they have counted.
struct SweepTables {
  var tally: SweepTally
  private let plan: SweepPlan
  /// Empty where the rows decide.
  private let asked: [Measure]

  /// - Parameter asked: the measures to make tables of; empty for the one that says most of these runs, nil for no tables.
  init(of plan: SweepPlan, asked: [Measure]?) {
    self.plan = plan
    self.asked = asked ?? []
    tally = SweepTally(of: plan, measures: asked.map { $0.isEmpty ? plan.measures : $0 } ?? [])
  }

  /// One for each measure; the arguments say what was run.
  func reports(scenario: String, summary: String, settings: [Override]) throws -> [TableReport] {
    try (asked.isEmpty ? [principalMeasure()] : asked).map {
      TableReport(of: tally.table(of: $0, scenario: scenario, summary: summary, settings: settings))
    }
  }

  static func print(_ reports: [TableReport], asJSON: Bool) throws {
    try Console.output(
      asJSON ? reports.map { $0.jsonLine + "\n" }.joined() : reports.map(\.table).joined(separator: "\n"))
  }

  /// How many runs break a rule, with the command that shows the first; nil when none does.
  func brokenRules(scenario: String, settings: [Override]) -> Failure? {
    guard let (count, first) = tally.broken else { return nil }
    let words = (settings + plan.combinations[first.combination]).map { " --set \($0.key)=\($0.value)" }.joined()
    return Failure(
      .checkFailed,
      "\(count) of \(tally.runs) runs break a rule or cannot be made; the first: "
        + "\(Worldline.program) run \(scenario) --seed \(first.seed)\(words)")
  }

  /// What the runs have values of. Of those that elect, how long it took and not how long they were without a leader, unless that
  /// would praise a row which is without one for much longer than another: its first leader may come after the fault that the others suffer.
  private func principalMeasure() throws -> Measure {
    let measure = MeasureCatalog.principal(by: tally.statistics)
    guard measure.name == "time-without-leader" else { return measure }
    let stable = try MeasureCatalog.measure(named: "time-to-stable-leader")
    let medians = zip(tally.statistics(of: stable), tally.statistics(of: measure)).compactMap { stable, vacant in
      stable.median.flatMap { since in vacant.median.map { (since: since, vacant: $0) } }
    }
    guard let soonest = medians.min(by: { $0.since < $1.since }) else { return stable }
    // Where most of that time has a leader, it mainly says when the scenario strikes.
    let isOfScript = medians.allSatisfy { $0.since > 2 * $0.vacant }
    return isOfScript || medians.contains { 3 * $0.vacant < 2 * soonest.vacant } ? measure : stable
  }
}

extension Seeds {
  /// What `--seeds` says, where "-" stands for the lines of standard input.
  init(argument: String) throws {
    if argument == "-" {
      try self.init(lines: Files.text("-"), limit: Sweep.mostRuns)
    } else {
      try self.init(parsing: argument, limit: Sweep.mostRuns)
    }
  }
}

extension Failure {
  /// Runs `body`; what is wrong with a sweep or its scenario gets its exit status.
  static func ofSweep<Result>(_ body: () throws -> Result) throws -> Result {
    do {
      return try body()
    } catch let error as SweepError {
      throw Failure(error.status, error.description)
    } catch let error as ScenarioError {
      throw Failure(.usage, error.description)
    }
  }
}

extension SweepError {
  fileprivate var status: Failure.Status {
    switch self {
    case .noSeed, .otherRecipe, .notRows, .foreignRow, .mixedRecipes, .repeatedRow, .missingRows, .cutOff, .cannotRead:
      .badInput
    case .inUse, .cannotWrite: .cannotWrite
    default: .usage
    }
  }
}
