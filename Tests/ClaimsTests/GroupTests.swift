import Checks
import Facts
import Protocols
import Scenarios
import Testing
import Timelines

/// Several groups on the same nodes: ranges, and Spanner's.
struct GroupTests {
  private func answers(_ run: Timeline) -> [String] {
    run.events.filter { $0.kind == .response && $0.succeeded }.map { run.text($0.label) }
  }

  private func history(_ run: Timeline) throws -> GroupHistory {
    try #require(RunFacts(of: run, in: ProtocolCatalog.dialects).groupHistory)
  }

  @Test(arguments: 0..<20 as Range<UInt64>)
  func `a crash stalls the ranges that its node led, and no others`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "ranges-crash").run(seed: seed)
    let stalls = try history(run).stalls
    #expect(stalls.map { run.text($0.group) }.sorted() == ["r1", "r5", "r9"])
    #expect(stalls.allSatisfy { $0.stretch.from == .milliseconds(300) && $0.after != NodeID(0) })
  }

  @Test(arguments: 0..<20 as Range<UInt64>)
  func `a key keeps its value through a split, a transfer and a merge`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "ranges-split").run(seed: seed)
    #expect(answers(run) == ["x=1", "split t", "handing over", "x=2", "merge x", "x=2"])
    let history = try history(run)
    #expect(history.changes.map(\.kind) == [.split, .merge])
    let frozen = try #require(history.freezes.first)
    #expect(history.reigns.last { $0.group == frozen.key }?.stretch.to == frozen.value.from)
    #expect(frozen.value.to == history.changes[1].at)
    #expect(history.reigns.filter { run.text($0.group) == "r2.1" }.map { run.name($0.node) } == ["B", "C"])
  }

  @Test(arguments: [("130ms", "x=1, y=1"), ("112ms", "no x, no y")])
  func `the successor of a coordinator commits what is in the log, and aborts what is not`(crash: String, read: String)
    throws
  {
    let text = """
      protocol: spanner
      nodes: [A, B, C, D, E, F]
      duration: 3s
      network: {latency: 3ms..3ms}
      events: [{at: 110ms, propose: "x=1,y=1", to: A}, {at: \(crash), crash: A}, {at: 160ms, propose: "get x,y", to: D}]
      """
    for seed in 0..<20 as Range<UInt64> {
      #expect(answers(try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)) == [read])
    }
  }

  @Test(arguments: ["spanner-group", "dynamodb"])
  func `a leader under a lease is gone before the next one leads, which stays when the cut heals`(name: String) throws {
    for seed in 0..<20 as Range<UInt64> {
      let facts = RunFacts(of: try ScenarioCatalog.scenario(named: name).run(seed: seed), in: ProtocolCatalog.dialects)
      let leads = facts.leaderships.map(\.stretch)
      #expect(leads[0].to <= leads[1].from)
      #expect(leads.contains { $0.isOpen && $0.from < facts.cuts[0].stretch.to })
    }
  }

  @Test func `the first node of a group does not lead again by itself when it comes back empty`() throws {
    let text = """
      protocol: spanner
      nodes: [A, B, C]
      duration: 2s
      settings: {groups: 1}
      events: [{at: 10ms, propose: x=1, to: A}, {at: 200ms, crash: A}, {at: 205ms, wipe: A}, {at: 210ms, restart: A},
        {at: 330ms, propose: get x, to: A}, {at: 1500ms, propose: get x, to: leader}]
      """
    #expect(!answers(try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 7)).contains("no x"))
  }

  @Test func `what other groups do is no note of an author`() throws {
    let run = try ScenarioCatalog.scenario(named: "ranges-crash").run()
    #expect(RunFacts(of: run, in: ProtocolCatalog.dialects).notes.isEmpty)
  }

  @Test func `a group lives on though nothing is known of one of its nodes`() throws {
    var run = Timeline(nodes: ["A", "B", "C"])
    for group in ["p", "q"] {
      for (node, role) in zip(run.nodeIDs, [Role.leader, .follower, .unknown]) {
        run.recordState(role, term: Term(1), at: .zero, node: node)
        run.setGroupOfLastEvent(run.intern(group))
      }
    }
    run.recordFault(.crash, at: .milliseconds(5), node: NodeID(0))
    #expect(try history(run).stalls.count == 2)
  }

  /// A and B lead term 1, in the groups that are given.
  private func led(_ groups: [String]) -> RunFacts {
    var run = Timeline(nodes: ["A", "B", "C"])
    for (place, group) in groups.enumerated() {
      run.recordState(.leader, term: Term(1), at: .milliseconds(Int64(place + 1)), node: NodeID(place))
      run.setGroupOfLastEvent(run.intern(group))
    }
    run.header.end = .milliseconds(9)
    return RunFacts(of: run)
  }

  @Test func `leaders of two groups are no rivals, and those of one are`() {
    func failed(_ facts: RunFacts) -> [String] { Verdict.all(on: facts).filter { $0.outcome == .failed }.map(\.name) }
    #expect(led(["p", "q"]).overlaps.isEmpty && failed(led(["p", "q"])).isEmpty)
    #expect(failed(led(["p", "p"])) == ["one leader per term"])
    #expect(failed(led(["p", "q", "p"])) == ["one leader per term"])
  }
}
