import Facts
import Scenarios
import Sweeps
import Testing

/// Quantiles of all runs with their confidence, and what is measured when nobody says.
struct EstimateTests {
  /// The ranks are those of the tables of the binomial distribution.
  @Test(
    arguments: [
      (5, 500, nil, nil), (6, 500, 1, 6), (20, 500, 6, 15), (100, 500, 40, 61), (1_000, 500, 469, 532),
      (71, 950, 63, nil), (72, 950, 64, 72),
    ] as [(Int64, Int, Int64?, Int64?)])
  func `the confidence of a quantile lies between two runs`(runs: Int64, thousandths: Int, low: Int64?, high: Int64?) {
    let statistics = Statistics((1...runs).map(Optional.some))
    let estimate = statistics.estimate(thousandths)
    #expect(estimate?.value == statistics.quantile(thousandths) && estimate?.relation == .equal)
    #expect(estimate?.low == low && estimate?.high == high)
  }

  @Test(arguments: [150, 180, 200, 230, 400])
  func `what censored runs leave of a quantile holds for the runs that are seen to their end`(milliseconds: Int) throws
  {
    let measure = try MeasureCatalog.measure(named: "time-to-first-leader")
    let sweep = try Sweep(
      of: ScenarioCatalog.scenario(named: "raft-election"), seeds: Seeds(0..<60),
      variations: [Variation("duration", ["\(milliseconds)ms", "5s"])])
    let both = sweep.statistics(of: measure, in: try sweep.run())
    #expect(both[0].censored == Array(repeating: Int64(milliseconds) * 1_000, count: both[0].missing))
    for thousandths in [50, 500, 950] {
      let (estimate, truth) = (try #require(both[0].estimate(thousandths)), try #require(both[1].quantile(thousandths)))
      #expect(estimate.relation == .atLeast ? truth >= estimate.value : truth == estimate.value)
    }
  }

  @Test func `a run that is censored early leaves a quantile open below`() {
    let estimate = Statistics([10, 20, 30, 40, nil], censored: [5]).estimate(500)
    #expect(estimate?.value == 30 && estimate?.relation == .atMost)
  }

  @Test(arguments: [
    ("two-phase-commit", "loss", "0,30%", "aborts"), ("two-phase-commit", "latency", "1ms,9ms", "time-to-decide"),
    ("gossip-push", "fanout", "1,2", "rounds"), ("gossip-rumor", "k", "1,2", "nodes-left-out"),
    ("gossip-merkle", "comparison", "full,merkle", "bytes-sent"),
    ("raft-election", "loss", "0,5%", "time-without-leader"), ("paxos-commit", "latency", "1ms,9ms", "time-to-decide"),
    ("pbft", "latency", "1ms,9ms", "time-to-answer"), ("quorum-store", "latency", "1ms,4ms", "time-to-answer"),
    ("caspaxos", "loss", "0,30%", "undone-requests"), ("nakamoto", "latency", "1ms,60ms", "lost-blocks"),
    ("swim-crash", "latency", "1ms,4ms", "time-to-suspect"),
  ])
  func `each protocol is measured by what its settings do`(name: String, key: String, values: String, measure: String)
    throws
  {
    let sweep = try Sweep(
      of: ScenarioCatalog.scenario(named: name), seeds: Seeds(0..<12),
      variations: [Variation(parsing: "\(key)=\(values)")])
    let rows = try sweep.run()
    #expect(MeasureCatalog.principal { sweep.statistics(of: $0, in: rows) }.name == measure)
  }
}
