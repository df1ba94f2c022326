import Facts
import Scenarios
import Testing
import Timelines

@testable import Sweeps

struct ComparedCaseTests {
  @Test func `numbers count from the zero of the axis`() throws {
    let scenario = try ScenarioCatalog.scenario(named: "raft-failover")
    let one = ComparedCase(scenario: scenario)
    let measure = try MeasureCatalog.measure(named: "time-without-leader")
    let aligned = try one.run(seed: 5, alignment: Alignment("crash"))
    let next = try #require(aligned.timeline.events.last { $0.kind == .state && $0.role == .leader })
    #expect(measure.value(of: aligned) == (next.time - aligned.zero).microseconds)
    let whole = try one.run(seed: 5, alignment: nil)
    #expect(try #require(measure.value(of: whole)) > (next.time - aligned.zero).microseconds)
  }

  @Test func `the median run is the first of those with the median value`() throws {
    let report = CaseReport([5, nil, 3, 3, 9].map(CaseReport.Value.measured), seeds: [10, 11, 12, 13, 14])
    #expect(report.medianSeed == 12 && report.statistics.count == 4)
    // Censored runs count as the slowest.
    #expect(CaseReport([.measured(1), .censored(9), .measured(5)], seeds: [1, 2, 3]).medianSeed == 3)
    #expect(CaseReport([.measured(1), .censored(9), .censored(9)], seeds: [1, 2, 3]).medianSeed == 2)
    #expect(CaseReport([nil, nil].map(CaseReport.Value.measured), seeds: [4, 5]).medianSeed == 4)
  }

  @Test func `reports do not depend on the number of threads and equal single runs`() throws {
    let list = try CaseList(
      [(ScenarioCatalog.scenario(named: "raft-failover"), [])],
      variations: [Variation(parsing: "electionTimeout=150ms..160ms,150ms..300ms")])
    #expect(list.cases.count == 2)
    let measure = try MeasureCatalog.measure(named: "time-without-leader")
    let seeds = Seeds(3..<23)
    func reports(_ threads: Int) -> [CaseReport] {
      CaseReport.all(of: list.cases, seeds: seeds, measure: measure, alignment: Alignment("crash"), threads: threads)
    }
    let (one, four) = (reports(1), reports(4))
    #expect(one.map(\.statistics) == four.map(\.statistics) && one.map(\.medianSeed) == four.map(\.medianSeed))
    for (single, report) in zip(list.cases, one) {
      let values = try seeds.values.map { seed in
        try measure.value(of: single.run(seed: seed, alignment: Alignment("crash")))
      }
      #expect(report.statistics == Statistics(values))
      #expect(
        try measure.value(of: single.run(seed: report.medianSeed, alignment: Alignment("crash")))
          == report.statistics.median)
    }
  }

  @Test func `a setting that no run can have is refused before the first run`() throws {
    let paxos = try ScenarioCatalog.scenario(named: "multi-paxos-steady")
    #expect(throws: ScenarioError.self) { try CaseList([(paxos, [Override("preVote", "on")])], variations: []) }
  }
}
