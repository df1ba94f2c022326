import Scenarios
import Testing
import Timelines

/// What CRDTs, Plumtree and the failure detector are there to show.
struct MembershipAndCRDTTests {
  private func run(_ name: String, seed: UInt64 = 7, _ settings: String...) throws -> Timeline {
    try ScenarioCatalog.scenario(named: name).run(seed: seed, overrides: settings.map { try Override(parsing: $0) })
  }

  /// By node, what it holds under `key` at the end.
  private func held(_ key: String, in run: Timeline) -> [String?] {
    run.nodeIDs.map { node in
      run.events.lastIndex { $0.kind == .learn && $0.node == node && run.text($0.label) == key }
        .flatMap(run.value(ofEvent:)).map(run.text)
    }
  }

  private func details(of type: String, in run: Timeline) -> [String] {
    run.messages.filter { run.text($0.type) == type }.map { run.text($0.detail) }
  }

  @Test(arguments: ["state", "delta"], [("siblings", "1 and 2"), ("lastWriterWins", "2")])
  func `after a cut the addition wins, both increments count, and the register is as its policy says`(
    ship: String, register: (policy: String, value: String)
  ) throws {
    for seed in 0..<20 as Range<UInt64> {
      let run = try run("crdt-partition", seed: seed, "ship=\(ship)", "conflicts=\(register.policy)", "duration=4s")
      for (key, value) in [("cart", "{eggs, milk}"), ("likes", "5"), ("x", register.value)] {
        #expect(held(key, in: run) == [value, value, value], "seed \(seed)")
      }
    }
  }

  @Test func `an interval begins with what has not been acknowledged (Almeida 6)`() throws {
    #expect(details(of: "delta", in: try run("crdt-lost-delta")) == ["+milk", "+milk +tea", "removal"])
    #expect(held("cart", in: try run("crdt-lost-delta")) == ["{milk}", "{milk}"])
    #expect(held("cart", in: try run("crdt-lost-delta", "flaws=assumesDelivery")) == ["{milk}", "nothing"])
  }

  @Test func `deltas of a growing set cost less than a quarter of its states`() throws {
    let bytes = try ["state", "delta"].map { ship in
      let run = try run("crdt-growing-set", "ship=\(ship)")
      return run.events.filter { $0.kind == .send }.reduce(0) { $0 + (run.content(of: $1.message)?.bytes ?? 0) }
    }
    #expect(bytes[1] > 0 && 4 * bytes[1] < bytes[0])
  }

  @Test func `the second item is sent once to each node, and fetched where that is lost (Plumtree 3.4)`() throws {
    #expect(details(of: "gossip", in: try run("plumtree")) == ["m1", "m1", "m1", "m1", "m1", "m2", "m2", "m2"])
    #expect(details(of: "GRAFT", in: try run("plumtree")).isEmpty)
    #expect(details(of: "GRAFT", in: try run("plumtree-repair")).count == 1)
  }

  @Test func `copies of heartbeats teach φ nothing`() throws {
    func suspected(_ settings: String...) throws -> Instant? {
      let all = try (["duplication=100%"] + settings).map { try Override(parsing: $0) }
      return try ScenarioCatalog.scenario(named: "phi-accrual").run(seed: 7, overrides: all).events
        .last { $0.kind == .detect && $0.node == NodeID(1) }?.time
    }
    #expect(try #require(try suspected()) < .milliseconds(875))
    #expect(try #require(try suspected("flaws=takesStale")) > .milliseconds(900))
  }

  @Test(arguments: [
    ("crdt", "keepsRemoved", "Strong Eventual Consistency"), ("crdt", "assumesDelivery", "Strong Eventual Consistency"),
    ("crdt", "assumesDelivery", "Causal Consistency"), ("failure-detector", "takesStale", "Freshness"),
    ("plumtree", "deliversAnswers", "No Duplication"), ("plumtree", "graftsOnce", "Tree Repair"),
  ])
  func `every rule catches its flaw`(system: String, flaw: String, rule: String) throws {
    let isCaught = try (0..<2_000 as Range<UInt64>).contains { seed in
      let run = try run("\(system)-swarm", seed: seed, "flaws=\(flaw)")
      return run.events.contains { $0.kind == .violation && run.text($0.label).hasPrefix(rule) }
    }
    #expect(isCaught)
  }
}
