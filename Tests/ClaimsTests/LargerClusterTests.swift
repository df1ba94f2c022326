import Dialects
import Facts
import Protocols
import Scenarios
import Simulator
import Testing
import Timelines

/// What holds of built-in scenarios with five to nine nodes, whatever the seed.
struct LargerClusterTests {
  private func runs(of name: String, _ settings: [String] = []) throws -> [Timeline] {
    try (0..<UInt64(15)).map { seed in
      let overrides = try (settings + ["nodes=\(5 + seed % 5)"]).map { try Override(parsing: $0) }
      return try ScenarioCatalog.scenario(named: name).run(seed: seed, overrides: overrides)
    }
  }

  @Test(arguments: ["paxos-basic", "paxos-duelling", "two-phase-commit", "omega-paxos-crash"])
  func `a run stops when every node that is not down has decided`(name: String) throws {
    for run in try runs(of: name, ["latency=2ms..22ms"]) {
      let ends = run.events.filter { $0.kind == .decide || $0.kind == .crash }
      #expect(Set(ends.map(\.node)).count == run.nodes.count)
      #expect(run.header.end == ends.last.map { $0.time + .milliseconds(10) })
    }
  }

  @Test(arguments: [("pbft-primary-crash", "view-change"), ("viewstamped-view-change", "DoViewChange")])
  func `the quorum of a view change is its primary and those whom it has heard`(name: String, type: String) throws {
    for run in try runs(of: name) {
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      let rows = Quorums(of: run, in: facts.dialect).all.filter { $0.kind == .election }
      #expect(rows.map(\.at) == facts.leaderships.dropFirst().map(\.stretch.from))
      for row in rows {
        let arrivals = run.events.filter { $0.kind == .receive && $0.node == row.decider && $0.time <= row.at }
        let reports = arrivals.map { run.message($0.message) }.filter {
          run.text($0.type) == type && $0.term == row.term
        }
        #expect(Set(row.members) == Set(reports.map(\.source) + [row.decider]))
        #expect(2 * row.members.count > run.nodes.count)
      }
    }
  }

  @Test func `a small world has the links that flooding uses, however few a rumour does`() throws {
    let sparing = try runs(of: "gossip-rumor", ["topology=small-world", "loss=20%"])
    let flooding = try runs(of: "gossip-push", ["topology=small-world", "fanout=8", "strategy=push-pull"])
    for (run, flood) in zip(sparing, flooding) {
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      let used = Set(flood.messages.map { Ground.Link(Int($0.source.index), Int($0.target.index)) })
      #expect(Ground(of: facts.spreads[0], facts)?.links == used.sorted())
    }
  }

  @Test func `no primary regains a majority that has left its view`() throws {
    var regained = 0
    for seed in 0..<UInt64(60) {
      var scenario = try ScenarioCatalog.scenario(named: "viewstamped-view-change")
      let heal = Instant.milliseconds(120 + 10 * Int64(seed))
      scenario.events = [
        Directive(.at(.milliseconds(100)), .partition([[.leader], [.others]])), Directive(.at(heal), .heal),
      ]
      scenario.duration = .seconds(1)
      let run = try scenario.run(seed: seed, overrides: [Override(parsing: "nodes=\(5 + seed % 5)")])
      let gone = Set(run.events.filter { $0.kind == .state && $0.time <= heal && $0.term > Term(1) }.map(\.node))
      let isBack = RunFacts(of: run, in: ProtocolCatalog.dialects).timesWithQuorum(of: NodeID(0)).contains {
        $0.from == heal
      }
      #expect(isBack == (2 * gone.count < run.nodes.count), "seed \(seed)")
      if isBack { regained += 1 }
    }
    #expect((1..<60).contains(regained))
  }
}
