import Facts
import Protocols
import Scenarios
import Timelines

extension Sweep {
  /// How many runs one thread takes at a time, at most: enough that taking costs nothing, few enough that little is lost when
  /// the program is killed.
  private static let largestPortion = 64

  /// Makes every run and keeps every row, about 500 bytes each; ``run(into:threads:each:)`` keeps none.
  ///
  /// - Parameters:
  ///   - threads: how many runs are made at once.
  ///   - progress: told each portion of rows as soon as it is its turn. An error it throws ends the sweep.
  /// - Returns: all rows, by combination and then by seed, whatever the number of threads.
  public func run(
    threads: Int = Sweep.processors, progress: ([SweepRow]) throws -> Void = { _ in }
  ) throws -> [SweepRow] {
    var all: [SweepRow] = []
    try run(into: [], threads: threads) { rows in
      all += rows
      try progress(rows)
    }
    return all
  }

  /// Goes through all rows in their order: reads those that one of `files` holds, makes the others, and appends each to the
  /// files that lack it. Memory does not grow with the number of runs.
  ///
  /// - Parameters:
  ///   - files: opened for this sweep; may be empty.
  ///   - threads: how many runs are made at once.
  ///   - body: told a portion of rows at a time, on the calling thread. An error it throws ends the sweep.
  public func run(
    into files: [RowFile], threads: Int = Sweep.processors, each body: ([SweepRow]) throws -> Void
  ) throws {
    var next = plan.positions.lowerBound
    func deliver(_ rows: [SweepRow]) throws {
      for file in files { try file.append(rows, from: next) }
      next += rows.count
      try body(rows)
    }
    let stored = files.flatMap { file in file.blocks.map { (file: file, block: $0) } }
    for (file, block) in stored.sorted(by: { $0.block.positions.lowerBound < $1.block.positions.lowerBound }) {
      if next < block.positions.lowerBound { try make(next..<block.positions.lowerBound, threads: threads, deliver) }
      if next < block.positions.upperBound { try file.reader.read(block, from: next, deliver) }
    }
    try make(next..<plan.positions.upperBound, threads: threads, deliver)
  }

  private func make(_ positions: Range<Int>, threads: Int, _ deliver: ([SweepRow]) throws -> Void) throws {
    // Several portions for each thread, so that they finish together also where the runs are few and long.
    let size = max(1, min(Self.largestPortion, positions.count / max(1, threads) / 8))
    try Parallel.forEach(
      of: (positions.count + size - 1) / size, threads: threads,
      make: { portion in positions.dropFirst(portion * size).prefix(size).map(row(at:)) }, take: deliver)
  }

  /// Makes one run. What goes wrong in it stands in its row.
  func row(at position: Int) -> SweepRow {
    let (combination, seed) = plan.run(at: position)
    var row = SweepRow(combination: combination, seed: seed)
    do {
      let needs = plan.columns.reduce(into: FactKinds()) { $0.formUnion(MeasureCatalog.measures[$1].needs) }
      let facts = RunFacts(of: try scenarios[combination].run(seed: seed), in: ProtocolCatalog.dialects, asking: needs)
      for column in plan.columns { row.values[column] = MeasureCatalog.measures[column].value(facts) }
    } catch {
      row.failure = "\(error)"
    }
    return row
  }
}
