import Scenarios
import Testing
import Timelines

/// What holds for messages between nodes holds for those of clients.
struct ClientNetworkTests {
  private func runs(_ system: String = "store", network: String, client: String) throws -> [Timeline] {
    let text =
      "protocol: \(system)\nnodes: [A, B, C]\nduration: 3s\nnetwork: {\(network)}\nclients: [{name: c, \(client)}]"
    let scenario = try Scenario(reading: text, file: "s.yaml", name: "s")
    return try (0..<20).map { try scenario.run(seed: $0) }
  }

  private func requests(in run: Timeline) -> [Event] { run.events.filter { $0.kind == .request } }

  @Test func `a rule can lose the first answer to a client, which asks again`() throws {
    for run in try runs(network: "rules: [drop the first response to c]", client: "asks: x=1, count: 1") {
      #expect(requests(in: run).map(\.number) == [1, 1])
    }
  }

  @Test func `a link of a client has its own delay`() throws {
    for run in try runs(network: "links: [{from: c, to: A, latency: 90ms}]", client: "asks: x=1, count: 1") {
      #expect(requests(in: run).map(\.time) == [.milliseconds(90)])
    }
  }

  @Test func `a request that is held back arrives when the rule ends`() throws {
    let rule = "rules: [hold every request sent 0s..1s until the next nothing]"
    for run in try runs(network: rule, client: "asks: x=1, count: 1, tries: 1") {
      #expect(requests(in: run).map(\.time) == [.seconds(1)])
    }
  }

  @Test func `links that keep their order keep that of requests, copies and all`() throws {
    func areInOrder(_ order: String) throws -> Bool {
      let network = "latency: 1ms..80ms, duplication: 50%, order: \(order)"
      return try runs(network: network, client: "asks: get x, every: 2ms, count: 30, nodes: [A]").allSatisfy { run in
        var seen: Set<Int> = []
        return requests(in: run).map(\.number).filter { seen.insert($0).inserted } == Array(1...30)
      }
    }
    #expect(try areInOrder("sent") && !areInOrder("any"))
  }

  @Test func `a narrow line spreads a burst of requests`() throws {
    let client = "asks: get x, every: 1ms, count: 5, nodes: [A], patience: 2s"
    for run in try runs(network: "latency: 1ms, bandwidth: 100/s", client: client) {
      #expect(requests(in: run).map(\.time) == [11, 21, 31, 41, 51].map { .milliseconds($0) })
    }
  }

  @Test func `bursts lose requests`() throws {
    let all = try runs(
      network: "bursts: {every: 100ms, last: 100ms}", client: "asks: get x, every: 10ms, count: 100, tries: 1")
    #expect((700...1_300).contains(all.map { requests(in: $0).count }.reduce(0, +)))
  }

  @Test(arguments: ["raft", "multi-paxos", "store"])
  func `an increment that the network duplicates counts once`(system: String) throws {
    let client = "asks: [x+=1, get x], count: 2, start: 1s, after: 300ms, tries: 6"
    for run in try runs(system, network: "duplication: 100%", client: client) {
      let read = try #require(run.events.lastIndex { $0.kind == .response && $0.number == 2 && $0.succeeded })
      #expect(requests(in: run).count >= 4 && run.value(ofEvent: read).map(run.text) == "1")
    }
  }

  @Test(arguments: ["attested-gossip", "two-phase-commit", "quorum-store"])
  func `a client is told that its write is done, and its history has the key`(system: String) throws {
    for run in try runs(system, network: "duplication: 100%", client: "asks: x=1, count: 1") {
      let steps = run.events.indices.filter { run.events[$0].kind == .operation }.map(run.operation)
      #expect(steps.map(\.phase) == [.invoke, .ok] && steps.allSatisfy { $0.key.map(run.text) == "x" })
    }
  }

  @Test func `a miner that has lost its disk names no block twice`() throws {
    let events =
      "events: [{at: 1s, crash: A}, {at: 1s, wipe: A}, {at: 1s, partition: [[A], [B]]}, {at: 1.1s, restart: A}]"
    let scenario = try Scenario(
      reading: "protocol: nakamoto\nnodes: [A, B]\nduration: 3s\n\(events)", file: "s.yaml", name: "s")
    for seed in 0..<20 as Range<UInt64> {
      let run = try scenario.run(seed: seed)
      let found = run.messages.filter { $0.source == NodeID(0) && run.text($0.type) == "block" }.map(\.detail)
      #expect(Set(found).count == found.count, "\(seed)")
    }
  }

  @Test(arguments: [("nakamoto", "attack", "selfish"), ("gossip-push", "disk", "5ms")])
  func `a setting that would change nothing is refused`(name: String, key: String, value: String) {
    #expect(throws: ScenarioError.self) {
      try ScenarioCatalog.scenario(named: name).run(overrides: [Override(key, value)])
    }
  }
}
