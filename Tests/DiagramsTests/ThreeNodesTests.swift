import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// The cluster that most people run: three nodes, a few faults, and many rounds of a leader around them.
struct ThreeNodesTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6
  private static let systems = ["raft", "multi-paxos", "zab-ensemble"]
  private static let isolation = ["at: 900ms, partition: [[leader], [others]]", "at: 1500ms, heal: all"]

  private func runs(of system: String = "raft", seconds: Int = 3, _ events: [String]) throws -> [Timeline] {
    try Self.seeds.map { try ownRun(of: system, seed: $0, nodes: 3, seconds: seconds, events) }
  }

  @Test(arguments: systems)
  func `the crash of a leader is one column, without the first election`(system: String) throws {
    let events = ["at: 500ms, propose: x=1, to: leader", "at: 900ms, crash: leader", "at: 1700ms, restart: stopped"]
    for (seed, run) in try runs(of: system, events).enumerated() {
      let scene = try scene(run)
      #expect(!text(.subtitle, in: scene).contains("second column"), "seed \(seed)")
      #expect(scene.truth.axis?.lowerBound ?? 0 > 400_000 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `the successor asks both others and is answered, as a rule from the middle`() throws {
    var inMiddle = 0
    for (seed, run) in try runs(["at: 900ms, crash: leader"]).enumerated() {
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      guard facts.elections.count(where: { $0.start > .milliseconds(900) }) == 1,
        facts.elections.last?.candidates.count == 1
      else { continue }
      let (old, new) = (facts.outages[0].node, try #require(facts.leaderships.last).node)
      let names = texts(in: scene) { $0.kind == .laneName }.sorted { $0.text.position.x < $1.text.position.x }
      if names[1].tag.node == run.name(new) { inMiddle += 1 }
      let lines = drawn(in: scene).map { run.message(MessageID($0)) }.filter { $0.source != old }
      #expect(lines.count { $0.target == old } == 2 && lines.count { $0.target == new } == 2, "seed \(seed)")
      #expect(lines.count == 6, "seed \(seed)")
    }
    // Not where the last two heartbeats would then lie on each other.
    #expect(inMiddle > 3)
  }

  @Test(arguments: systems + ["viewstamped"])
  func `a cut takes a third of the overview at least`(system: String) throws {
    for (seed, run) in try runs(of: system, Self.isolation).enumerated() {
      let scene = try scene(run)
      let axis = try #require(scene.truth.axis)
      #expect(axis.upperBound - axis.lowerBound < 1_800_000 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `the enlargement has the election behind the wall, and the message that ends the old lead`() throws {
    for (seed, run) in try runs(Self.isolation).enumerated() {
      let (scene, leads) = (try scene(run), RunFacts(of: run, in: library).leaderships)
      let (old, new) = (leads[leads.count - 2], leads[leads.count - 1])
      #expect(isEnlarged(new.node, at: new.stretch.from, of: run, in: scene), "seed \(seed)")
      #expect(isEnlarged(old.node, at: old.stretch.to, of: run, in: scene), "seed \(seed)")
    }
  }

  @Test func `a remark says why the protocol wants it so, unless all messages are drawn`() throws {
    let run = try ownRun(seed: 1, nodes: 3, seconds: 3, ["at: 900ms, crash: leader"])
    func explains(_ scene: Scene) -> Bool {
      words(in: scene) { _ in true }.contains { $0.hasPrefix("Nobody votes twice") }
    }
    let (gist, all) = (try scene(run), try scene(run) { $0.gist = false })
    #expect(explains(gist) && !explains(all))
  }

  @Test func `a node that takes over twice has its first wait measured once`() throws {
    let events = ["at: 500ms, crash: leader", "at: 800ms, crash: leader", "at: 840ms, restart: stopped"]
    for seed in 0..<16 as Range<UInt64> {
      let waits = words(in: try scene(ownRun(seed: seed, nodes: 3, seconds: 2, events))) { $0.style == "timeout" }
      #expect(Set(waits.map { $0.filter(\.isNumber) }).count == waits.count, "seed \(seed)")
    }
  }

  @Test func `a flaw is told among all messages too`() throws {
    let scene = try scene(run("raft-split-vote", seed: 7, ["flaws": "votesTwice"])) { $0.orientation = .right }
    #expect(words(in: scene) { _ in true }.contains { $0.hasPrefix("The flaw") })
  }

  @Test func `a majority that is lost for good is no stop that is summed up with others`() throws {
    for (seed, run) in try runs(["at: 700ms, crash: leader", "at: 2880ms, crash: leader"]).enumerated() {
      #expect(try !scene(run).title.hasSuffix("in all"), "seed \(seed)")
    }
  }

  @Test func `the message that overwrites an entry is enlarged`() throws {
    let events = [
      "at: 500ms, partition: [[leader], [others]]", "at: 520ms, propose: x=1, to: leader",
      "at: 1200ms, propose: x=2, to: leader", "at: 1500ms, heal: all",
    ]
    for (seed, run) in try runs(seconds: 2, events).enumerated() {
      let lost = try #require(RunFacts(of: run, in: library).overwritings.first, "seed \(seed)")
      #expect(isEnlarged(lost.node, at: lost.at, of: run, in: try scene(run)), "seed \(seed)")
    }
  }

  @Test func `a short run keeps all its messages and its first election`() throws {
    for (seed, run) in try runs(seconds: 1, ["at: 500ms, crash: leader"]).enumerated() {
      let scene = try scene(run)
      #expect(scene.truth.axis?.lowerBound == 0 && !text(.subtitle, in: scene).contains("Key messages"), "seed \(seed)")
    }
  }

  @Test func `a headline on a time without a majority is not on the shorter of two stops`() throws {
    // The crash takes the majority for less time than the election after the heal takes.
    let events = [
      "at: 600ms, partition: [[follower 1], [others]]", "at: 900ms, crash: follower 2", "at: 1010ms, restart: stopped",
      "at: 1400ms, heal: all",
    ]
    var seen = 0
    for seed in 0..<16 as Range<UInt64> {
      let run = try ownRun(seed: seed, nodes: 3, seconds: 3, events)
      let stops = RunFacts(of: run, in: library).unwritable.filter { !$0.isStartUp }
      guard stops.count == 2, stops[0].length < stops[1].length else { continue }
      #expect(try scene(run).title.hasSuffix("in all"), "seed \(seed)")
      seen += 1
    }
    #expect(seen > 2)
  }
}
