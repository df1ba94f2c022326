import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// Which headline a run gets.
struct LessonTests {
  private static let seeds: Range<UInt64> = 0..<20

  private func scenario(_ rest: String) throws -> Scenario {
    try Scenario(reading: "protocol: raft\nnodes: [A, B, C]\nduration: 2s\n\(rest)", file: "s.yaml", name: "s")
  }

  private func facts(_ scenario: Scenario, _ seed: UInt64) throws -> RunFacts {
    RunFacts(of: try scenario.run(seed: seed), in: ProtocolCatalog.dialects)
  }

  @Test func `an author's lesson stands above the whole run, and above no part of it`() throws {
    let facts = try facts(scenario("lesson: Patience wins"), 1)
    #expect(Caption(of: facts).headline == "Patience wins")
    #expect(Caption(of: facts.seen(from: .seconds(1), to: .seconds(2))).headline != "Patience wins")
    #expect(Caption(of: facts.told(of: [NodeID(0)])).headline != "Patience wins")
  }

  @Test func `a lesson with claims stands exactly where they hold`() throws {
    let scenario = try scenario("lesson: {says: B wins, claims: [leader is B]}")
    #expect(try Scenario(reading: scenario.yaml(), file: "s.yaml", name: "s") == scenario)
    let runs = try Self.seeds.map { try facts(scenario, $0) }
    let isTrue = runs.map { $0.leaderships.last?.node == NodeID(1) }
    #expect(runs.map { Caption(of: $0).headline == "B wins" } == isTrue && Set(isTrue).count == 2)
    #expect(ScenarioCatalog.scenarios.allSatisfy { $0.lesson == nil })
  }

  @Test func `a node that suspects much later than the first is named, and one that does not is not`() throws {
    let accrual = try ScenarioCatalog.scenario(named: "phi-accrual")
    #expect(
      Caption(of: try facts(accrual, 7)).headline == "A crashes; B suspects it after 43.5 ms, C only after 143 ms")
    let fixed = try accrual.run(seed: 7, overrides: [Override("detector", "timeout")])
    #expect(Caption(of: RunFacts(of: fixed, in: ProtocolCatalog.dialects)).headline.hasSuffix("later B suspects it"))
  }

  @Test func `a cut that leaves no majority is the lesson before the first leader, too`() throws {
    let scenario = try scenario("events: [{at: 50ms, partition: [[A], [B], [C]]}, {at: 850ms, heal: all}]")
    for seed in Self.seeds {
      #expect(Caption(of: try facts(scenario, seed)).headline == "No side has a majority for 800 ms")
    }
  }

  @Test(arguments: [
    ("quorum-store", "its quorum meets the write’s"), ("quorum-store-stale", "was acknowledged"),
    ("quorum-store-refuses", "two refused"),
    ("generals-four", "all honest nodes decide attack"), ("generals-signed", "all honest nodes decide retreat"),
    ("paxos-adversary", "Against an adversary"),
    ("omega-paxos", "no duel"), ("omega-paxos-crash", "B suspects A"), ("raft-disk", "Votes wait for the disk"),
    ("raft-disk-faults", "with disk faults"), ("gossip-anti-entropy", "The mail misses"),
    ("nakamoto-attack", "replaces"), ("pbft", "One command committed"),
    ("pbft-lying-primary", "only x=1 is committed"), ("ranges-crash", "A crashes: three of nine ranges"),
    ("crdt-lost-delta", "repeats to B what is not acknowledged"), ("crdt-growing-set", "in place of a state"),
    ("ranges-split", "splits"), ("ranges-partition", "r3 cannot commit"), ("spanner-failover", "g1 cannot commit"),
  ])
  func `the systems of the study day tell what came of a run`(name: String, words: String) throws {
    for seed in Self.seeds {
      let headline = Caption(of: try facts(ScenarioCatalog.scenario(named: name), seed)).headline
      #expect(headline.contains(words), "seed \(seed)")
    }
  }

  @Test(arguments: [("900ms..950ms", false), ("0ms..100ms", true)])
  func `where all messages take equally long, only what a rule has held back is an adversary's`(
    sent: String, isHeld: Bool
  ) throws {
    let yaml = """
      protocol: paxos
      nodes: 3
      duration: 1s
      network: {latency: 10ms, rules: [hold every accept sent \(sent) until the next prepare]}
      events: [{at: 10ms, propose: "x=1", to: A}, {at: 35ms, propose: "x=2", to: C}, {at: 55ms, propose: "x=3", to: B}]
      """
    let caption = Caption(of: try facts(Scenario(reading: yaml, file: "s.yaml", name: "s"), 1))
    #expect(caption.headline.contains("adversary") == isHeld)
  }
}
