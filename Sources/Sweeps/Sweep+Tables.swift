public import Facts
public import Scenarios
public import Timelines

extension Sweep {
  /// The statistics of `measure` for each combination. `rows` as ``run(done:threads:progress:)`` returns them.
  public func statistics(of measure: Measure, in rows: [SweepRow]) -> [Statistics] {
    let groups = Dictionary(grouping: rows, by: \.combination)
    let end = measure.isWait ? try? MeasureCatalog.measure(named: "end") : nil
    return combinations.indices.map { combination in
      let rows = groups[combination] ?? []
      let values = rows.map { $0.value(of: measure) }
      // A run that could not be made has no end either.
      return Statistics(values, censored: zip(rows, values).compactMap { $1 == nil ? end.flatMap($0.value) : nil })
    }
  }

  /// `measure` of all runs, a row for each combination.
  public func table(of measure: Measure, in rows: [SweepRow]) -> MeasuredTable {
    var failures = combinations.map { _ in 0 }
    for row in rows where row.failure != nil { failures[row.combination] += 1 }
    let statistics = statistics(of: measure, in: rows)
    return MeasuredTable(
      measure: measure, scenario: scenario.name, summary: scenario.summary, seeds: seeds.values,
      settings: settings.map(\.parameter), variations: variations,
      rows: combinations.indices.map { index in
        MeasuredTable.Row(
          settings: combinations[index].map(\.parameter), statistics: statistics[index], failures: failures[index])
      })
  }

  /// How many of `rows` broke a rule or could not be made, and the first of them.
  public func broken(in rows: [SweepRow]) -> (count: Int, first: SweepRow)? {
    let broken = rows.filter { row in
      row.failure != nil || zip(MeasureCatalog.measures, row.values).contains { $0.name == "violations" && $1 ?? 0 > 0 }
    }
    return broken.first.map { (broken.count, $0) }
  }
}

extension Override {
  /// As it stands in the header of a timeline.
  public var parameter: Header.Parameter { Header.Parameter(key: key, value: value) }
}
