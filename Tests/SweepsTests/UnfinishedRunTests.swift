import Facts
import Scenarios
import Testing
import Timelines

@testable import Sweeps

/// A run that ends in the middle of what is measured has a bound, and no value.
struct UnfinishedRunTests {
  private static let seeds = Seeds(0..<20)

  private func statistics(_ name: String, _ measure: String, _ settings: [Override]) throws -> Statistics {
    let one = ComparedCase(scenario: try ScenarioCatalog.scenario(named: name), overrides: settings)
    let measure = try MeasureCatalog.measure(named: measure)
    let report = CaseReport.all(of: [one], seeds: Self.seeds, measure: measure, alignment: nil)[0]
    // A sweep, which has only its rows to go by, counts the same.
    let sweep = try Sweep(of: one.scenario, settings: settings, plan: SweepPlan(seeds: Self.seeds, measures: [measure]))
    #expect(sweep.statistics(of: measure, in: try sweep.run()) == [report.statistics])
    return report.statistics
  }

  @Test(arguments: [
    ("gossip-merkle", "time-apart", "40%"), ("gossip-push", "rounds", "70%"),
    ("raft-election", "longest-without-leader", "80%"),
  ])
  func `what is said of the median holds for runs that go on for much longer`(
    name: String, measure: String, loss: String
  ) throws {
    let short = try statistics(name, measure, [Override("loss", loss), Override("duration", "1s")])
    let long = try statistics(name, measure, [Override("loss", loss), Override("duration", "30s")])
    let (early, late) = (try #require(short.estimate(500)), try #require(long.estimate(500)))
    #expect(late.value > early.value)
    #expect(early.relation == .atLeast)
  }

  @Test func `a group that still stalls at the end may stall for longer`() throws {
    #expect(try statistics("ranges-crash", "longest-stall", [Override("loss", "95%")]).isCensored)
    #expect(try !statistics("ranges-crash", "longest-stall", [Override("duration", "4s")]).isCensored)
  }

  @Test func `a rumour that has died is finished, though it leaves nodes out`() throws {
    #expect(try statistics("gossip-rumor", "nodes-left-out", [Override("k", "1")]).aboveZero > 0)
    #expect(try !statistics("gossip-rumor", "rounds", [Override("k", "1")]).isCensored)
  }

  @Test func `a rumour that has died never reaches all, and one that is stopped may still`() throws {
    #expect(try Set(statistics("gossip-rumor", "time-to-all", [Override("k", "1")]).censored) == [Statistics.never])
    #expect(try Set(statistics("gossip-push", "time-to-all", [Override("rounds", "2")]).censored) == [200_000])
    let inFlight = [Override("strategy", "direct-mail"), Override("until", "message is sent")]
    #expect(try Set(statistics("gossip-push", "time-to-all", inFlight).censored) == [0])
  }

  @Test func `a decided value needs no leader, and replicas that differ may all have heard`() throws {
    #expect(try !statistics("flexible-paxos", "time-without-leader", []).isCensored)
    let loss = [Override("loss", "60%")]
    #expect(try statistics("crdt-partition", "time-apart", loss).isCensored)
    #expect(try !statistics("crdt-partition", "last-arrival", loss).isCensored)
  }
}
