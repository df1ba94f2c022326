public import Facts
public import Scenarios
public import Timelines

/// The statistics of a sweep, taken row by row. They are exact, and no row is kept: see `ValueCounter`.
public struct SweepTally: Sendable {
  /// How many rows were added.
  public private(set) var runs = 0
  /// How many of them broke a rule or could not be made, and the first of these.
  public private(set) var broken: (count: Int, first: SweepRow)?
  /// The first run that could not be made.
  public private(set) var firstFailure: SweepRow?

  private let plan: SweepPlan
  /// What is counted: its place in a row, whether a run without it is censored, and the place of what says that its value is a bound.
  private let columns: [(index: Int, isWait: Bool, openEnd: Int?)]
  /// By combination, then by column.
  private var counters: [ValueCounter]
  /// By combination.
  private var failures: [Int]
  private var ruleBreakers: [Int]
  private var dataLosers: [Int]

  private static let (violations, end) = (MeasureCatalog.column(of: "violations"), MeasureCatalog.column(of: "end"))
  private static let lostWrites = MeasureCatalog.column(of: "lost-writes")
  private static let atRest = MeasureCatalog.column(of: MeasureCatalog.atRest.name)

  /// Of no row yet. It counts `measures`, which have to be among those of `plan`; with none it only looks for broken rules.
  public init(of plan: SweepPlan, measures: [Measure]) {
    self.plan = plan
    columns = measures.map {
      (MeasureCatalog.column(of: $0.name), $0.isWait, $0.openEnd.map { MeasureCatalog.column(of: $0.measure.name) })
    }
    counters = Array(repeating: ValueCounter(), count: plan.combinations.count * measures.count)
    failures = plan.combinations.map { _ in 0 }
    (ruleBreakers, dataLosers) = (failures, failures)
  }

  /// Counts `rows`, in O(1) for each of their values.
  public mutating func add(_ rows: [SweepRow]) {
    runs += rows.count
    for row in rows {
      for (place, column) in columns.enumerated() {
        let (counter, value) = (row.combination * columns.count + place, row.values[column.index])
        if let value, let openEnd = column.openEnd, row.values[openEnd] ?? 0 > 0 {
          counters[counter].add(nil)
          counters[counter].censor(after: value)
          continue
        }
        counters[counter].add(value)
        // A run that could not be made has no end either.
        if value == nil, column.isWait, let end = row.values[Self.end] {
          counters[counter].censor(after: row.values[Self.atRest] == 1 ? Statistics.never : end)
        }
      }
      if row.failure != nil {
        failures[row.combination] += 1
        firstFailure = firstFailure ?? row
      }
      let breaksRule = row.values[Self.violations] ?? 0 > 0
      if row.values[Self.lostWrites] ?? 0 > 0 { dataLosers[row.combination] += 1 }
      if breaksRule { ruleBreakers[row.combination] += 1 }
      if row.failure != nil || breaksRule {
        broken = ((broken?.count ?? 0) + 1, broken?.first ?? row)
      }
    }
  }

  /// The statistics of `measure` for each combination; none where it was not counted.
  public func statistics(of measure: Measure) -> [Statistics] {
    let index = MeasureCatalog.column(of: measure.name)
    guard let place = columns.firstIndex(where: { $0.index == index }) else { return [] }
    return plan.combinations.indices.map { Statistics(counted: counters[$0 * columns.count + place]) }
  }

  /// `measure` of all runs, a row for each combination; the other arguments say what was run.
  public func table(of measure: Measure, scenario: String, summary: String, settings: [Override]) -> MeasuredTable {
    MeasuredTable(
      measure: measure, scenario: scenario, summary: summary, seeds: plan.seeds.ranges,
      settings: settings.map(\.parameter), variations: plan.variations,
      rows: statistics(of: measure).enumerated().map { index, statistics in
        MeasuredTable.Row(
          settings: plan.combinations[index].map(\.parameter), statistics: statistics, failures: failures[index],
          ruleBreakers: ruleBreakers[index], dataLosers: dataLosers[index])
      })
  }
}

extension Sweep {
  /// The statistics of `measure` for each combination. `rows` as ``run(threads:progress:)`` returns them.
  public func statistics(of measure: Measure, in rows: [SweepRow]) -> [Statistics] {
    var tally = SweepTally(of: plan, measures: [measure])
    tally.add(rows)
    return tally.statistics(of: measure)
  }
}

extension Override {
  /// As it stands in the header of a timeline.
  public var parameter: Header.Parameter { Header.Parameter(key: key, value: value) }
}
