import Facts
import Scenarios
import Telling
import Testing
import Timelines

/// What is said of nodes that lose what they have stored, held against what their clients find.
struct ForgettingTests {
  private func told(_ head: String, _ events: [String], seed: UInt64) throws -> Told {
    let text = "\(head)\nduration: 4s\nevents: [\(events.map { "{\($0)}" }.joined(separator: ", "))]"
    let told = try Told(Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed))
    for claim in told.claims + told.lists {
      #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "\(claim)")
    }
    return told
  }

  @Test(arguments: ["raft", "multi-paxos", "zab-ensemble"], 0..<8 as Range<UInt64>)
  func `a leader that needs a wiped follower can commit exactly when a write does`(system: String, seed: UInt64) throws
  {
    let spare = 1 + Int(seed % 4)
    let wipe = [
      "at: 1s, propose: x=1, to: leader", "at: 1.2s, crash: follower 1", "at: 1.3s, wipe: stopped",
      "at: 1.4s, restart: stopped",
    ]
    let crashes = Array(repeating: "at: 2s, crash: follower 2", count: spare)
    let probe = ["at: 2.5s, propose: x=2, to: leader", "at: 3.5s, restart: stopped"]
    let told = try told("protocol: \(system)\nnodes: \(2 * spare + 1)", wipe + crashes + probe, seed: seed)
    let commits = told.run.events("commit").contains { $0.text("value") == "x=2" && $0.time < 3_500_000 }
    #expect(commits == (system != "raft"))
    #expect(told.facts.writable.contains { $0.stretch.holds(at: .milliseconds(2_500)) } == commits)
    #expect(told.facts.writable.last?.stretch.isOpen == true)
    #expect(told.claims.contains { $0.kind == "lacks lost entries" } != commits)
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `no group commits during its stall, and one that needs a wiped follower has one`(seed: UInt64) throws {
    let events = [
      "at: 800ms, crash: B", "at: 900ms, wipe: B", "at: 1s, restart: B", "at: 2s, crash: C", "at: 3s, restart: C",
    ]
    let probes = ["a", "h", "p", "x"].map { "at: 2.7s, propose: \($0)=1, to: A" }
    let told = try told("protocol: multi-raft\nnodes: 3", events + probes, seed: seed)
    let late = told.run.grouped.filter { (2_700_000..<3_000_000).contains($0.time) }
    let (asked, done) = (late.filter { $0.kind == "append" }, late.filter { $0.kind == "commit" })
    let stalls = try #require(told.facts.groupHistory).stalls.filter { $0.stretch.holds(at: .milliseconds(2_800)) }
    #expect(!asked.isEmpty)
    for group in asked.map({ $0.text("group") }) {
      #expect(stalls.contains { told.facts.text($0.group) == group } != done.contains { $0.text("group") == group })
    }
  }

  @Test(arguments: 0..<20 as Range<UInt64>)
  func `a write is said to be lost with its last copy exactly when a read of all copies finds nothing`(seed: UInt64)
    throws
  {
    let names = "ABCDEFGHI".prefix(5 + Int(seed % 5))
    let wipes = names.enumerated().dropFirst(Int(seed % 4)).flatMap { place, name in
      zip(0..., ["crash", "wipe", "restart"]).map { "at: \(500 + 100 * place + 10 * $0)ms, \($1): \(name)" }
    }
    let events = ["at: 100ms, propose: x=1, to: A", "at: 3s, propose: get x, to: A"] + wipes
    // Stand-ins turn off the rule that reads see writes, whose breach would be the headline.
    let told = try told(
      "protocol: quorum-store\nnodes: \(names.count)\nsettings: {reads: 3, sloppy: on}", events, seed: seed)
    let words = ConvergenceTelling(
      try #require(told.facts.contentsOfReplicas()), of: told.facts, Caption(of: told.facts))
    let isLost = told.run.events("response").last?.text("value") == nil
    #expect((words.headline == "The acknowledged x=1 is lost with its last copy") == isLost)
    #expect(KeyHistory.all(in: told.facts)[0].changes.values.joined().contains { $0.cause == .lostWrite } == isLost)
    for claim in NaiveClaim.all(in: try JSON.reading(told.facts.json(claimedBy: words.sentences).utf8)) {
      #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "\(claim)")
    }
  }

  private static let forgetful = [
    "protocol: store\nsettings: {flaws: [forgetsWrites]}", "protocol: store\nmachines: {disk: 30ms, answers: early}",
    "protocol: crdt\nmachines: {disk: 30ms, answers: early}",
  ]

  @Test(arguments: forgetful, 0..<8 as Range<UInt64>)
  func `a replica is said to hold what a client reads there after a crash`(head: String, seed: UInt64) throws {
    let events = [
      "at: 100ms, propose: x=1, to: A", "at: 1s, propose: x=2, to: A", "at: 1001ms, propose: y=5, to: A",
      "at: \(1_002 + 2 * seed * seed)ms, crash: A", "at: 1.5s, restart: A", "at: 3.5s, propose: get x, to: A",
      "at: 3.5s, propose: get y, to: A",
    ]
    let told = try told("\(head)\nnodes: \(5 + seed % 5)", events, seed: seed)
    let read = told.run.events("response").suffix(2).map { $0.text("value").flatMap { Int($0) } }
    let held = KeyHistory.all(in: told.facts).map { history in
      history.contents[history.changes[0]?.last?.contents ?? 0].values.first.flatMap { Int(told.facts.text($0)) }
    }
    #expect(held == read)
    #expect(told.facts.lostWrites.map(\.text) == (read[0] == 2 ? [] : ["x=2"]) + (read[1] == 5 ? [] : ["y=5"]))
    #expect(told.facts.replication?.divergences.last?.stretch.isOpen == false)
    if seed == 0 { #expect(read == [1, nil]) }
  }
}
