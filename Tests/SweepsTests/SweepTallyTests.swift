import Facts
import Scenarios
import Testing

@testable import Sweeps

/// What is counted of rows, and how they are handed over.
struct SweepTallyTests {
  private func row(_ seed: UInt64, of combination: Int = 0, _ values: [String: Int64] = [:], failure: String? = nil)
    -> SweepRow
  {
    SweepRow(
      combination: combination, seed: seed, values: MeasureCatalog.measures.map { values[$0.name] }, failure: failure)
  }

  private func plan() throws -> SweepPlan {
    try SweepPlan(seeds: Seeds(0..<9), variations: [Variation(parsing: "loss=1%,2%")])
  }

  @Test func `a run is broken if it broke a rule or could not be made`() throws {
    var tally = SweepTally(of: try plan(), measures: [])
    #expect(tally.runs == 0)
    tally.add([row(0, ["violations": 0]), row(1)])
    #expect(tally.runs == 2 && tally.broken == nil)
    tally.add([row(2, ["violations": 1])])
    #expect(tally.broken?.count == 1 && tally.firstFailure == nil)
    tally.add([row(3, failure: "first"), row(4, ["violations": 2]), row(5, failure: "second")])
    #expect(tally.runs == 6 && tally.broken?.count == 4 && tally.broken?.first.seed == 2)
    #expect(tally.firstFailure?.failure == "first")
  }

  @Test func `each combination and measure is counted apart, and who waited in vain waited until the end`() throws {
    let wait = try MeasureCatalog.measure(named: "time-to-first-leader")
    let violations = try MeasureCatalog.measure(named: "violations")
    var tally = SweepTally(of: try plan(), measures: [wait, violations])
    tally.add([
      row(0, [wait.name: 5, "violations": 1, "end": 70]), row(1, ["end": 80]),
      row(0, of: 1, [wait.name: 9, "violations": 3, "end": 90]), row(1, of: 1, failure: "no"),
    ])
    #expect(tally.statistics(of: wait) == [Statistics([5, nil], censored: [80]), Statistics([9, nil])])
    #expect(tally.statistics(of: violations) == [Statistics([1, nil]), Statistics([3, nil])])
    #expect(tally.statistics(of: try MeasureCatalog.measure(named: "end")).isEmpty)
    #expect(tally.table(of: wait, scenario: "", summary: "", settings: []).rows.map(\.failures) == [0, 1])
  }

  @Test(arguments: [(3, 1, [1, 1, 1]), (17, 1, [2, 2, 2, 2, 2, 2, 2, 2, 1]), (32, 2, Array(repeating: 2, count: 16))])
  func `rows come in about eight portions for each thread, and none is empty`(runs: Int, threads: Int, sizes: [Int])
    throws
  {
    let sweep = try Sweep(of: ScenarioCatalog.scenario(named: "raft-election"), seeds: Seeds(0..<UInt64(runs)))
    var found: [Int] = []
    _ = try sweep.run(threads: threads) { found.append($0.count) }
    #expect(found == sizes)
  }

  @Test func `lines of seeds need one seed at least, and an error names its line`() throws {
    #expect(try Seeds(lines: "7\n").values == [7])
    #expect(try Seeds(lines: "7 1,2\n\n4..<6").values == [7, 1, 2, 4, 5])
    #expect(throws: SweepError.noSeed(line: 1, found: "")) { try Seeds(lines: " \n") }
    #expect(throws: SweepError.noSeed(line: 3, found: "x")) { try Seeds(lines: "1\n\n2 x") }
    #expect(throws: SweepError.repeatedSeed(1)) { try Seeds(lines: "1\n0...2") }
    let long = String(repeating: "x", count: 40)
    #expect(throws: SweepError.noSeed(line: 1, found: long)) { try Seeds(lines: long + "y") }
  }
}
