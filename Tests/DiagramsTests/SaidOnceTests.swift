import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What a picture has to say, it says once and in one way.
struct SaidOnceTests: SpaceTimeCases {
  @Test func `the crash that leaves primaries no majority says so, and none adds that its node stays down`() throws {
    for seed in 0..<4 as Range<UInt64> {
      let events = [500, 1_100, 1_800].map { "at: \($0)ms, crash: leader" }
      let scene = try scene(ownRun(of: "viewstamped", seed: seed, nodes: 5 + Int(seed % 2), seconds: 4, events))
      #expect(scene.saysWhole("No node reaches a majority from here on"), "seed \(seed)")
      #expect(!scene.saysWhole("still down"), "seed \(seed)")
    }
  }

  @Test func `two primaries are told once`() throws {
    for seed in 0..<5 as Range<UInt64> {
      let events = ["at: 500ms, partition: [[leader], [others]]", "at: 1300ms, heal: all"]
      let scene = try scene(ownRun(of: "viewstamped", seed: seed, seconds: 2, events))
      #expect(scene.saysWhole("Two primaries for") != scene.saysWhole("is primary too"), "seed \(seed)")
    }
  }

  @Test func `no message is both a hairline and the end of an undrawn one`() throws {
    let meshes = try pictures(of: "lamport-clocks").filter { !meshed(in: $0.scene).isEmpty }
    try #require(!meshes.isEmpty)
    for (_, scene, call) in meshes { #expect(!scene.items.contains { $0.tag.style == "stub" }, "\(call)") }
  }

  @Test func `a stage with the second value of a liar has its colour above the enlargement too`() throws {
    func isTinted(_ scene: Scene) -> Bool {
      scene.items.contains { item in
        guard item.tag.kind == .ribbon, case .fill(_, let color) = item.shape else { return false }
        return color == Theme.light.failFill
      }
    }
    let tinted = try pictures(of: "pbft-lying-primary").filter { isTinted($0.scene) }
    let enlarged = tinted.filter { overview(of: $0.scene).saysWhole("pre-prepared no-op") }
    try #require(enlarged.count > 2)
    for (_, scene, call) in enlarged { #expect(isTinted(overview(of: scene)), "\(call)") }
  }

  @Test(arguments: ["bully-crash", "pbft-lying-primary"])
  func `above an enlargement of many nodes, one entry of the legend says what is left out`(name: String) throws {
    for (_, scene, call) in try pictures(of: name, seeds: 1) {
      #expect(!(scene.saysWhole("not in the overview:") && scene.saysWhole("not drawn: the")), "\(call)")
    }
  }

  @Test func `of a broadcast that a wall stops, an enlargement has a few lines`() throws {
    var stopped = 0
    for seed in 0..<6 as Range<UInt64> {
      let events = [
        "at: 10ms, propose: x=1, to: etcd-1", "at: 26ms, partition: [[etcd-1, etcd-3], [others]]",
        "at: 476ms, heal: all",
      ]
      let run = try ownRun(of: "pbft", seed: seed, nodes: 8, seconds: 1, events)
      let lines = drawn(in: try scene(run))
      let dropped = run.events.filter { $0.kind == .drop && lines.contains(Int($0.message.index)) }
      #expect(dropped.count < 12, "seed \(seed)")
      stopped += dropped.count
    }
    #expect(stopped > 3)
  }

  @Test func `rounds that a wall keeps from many nodes are crosses at it, and no fringe on their lanes`() throws {
    for seed in 0..<5 as Range<UInt64> {
      let events = ["at: 330ms, partition: [[leader], [others]]", "at: 780ms, heal: all"]
      #expect(
        try !scene(ownRun(of: "bully", seed: seed, seconds: 1, events)).saysWhole("heartbeat lost"), "seed \(seed)")
    }
  }

  @Test func `the first loss of a transaction among many nodes has a remark`() throws {
    var seen = 0
    for seed in 0..<15 as Range<UInt64> {
      let run = try ownRun(
        of: "two-phase-commit", seed: seed, seconds: 1, loss: 6, ["at: 10ms, propose: x=1, to: etcd-1"])
      guard run.events.contains(where: { $0.kind == .drop }), case let scene = try scene(run), runsDown(scene) else {
        continue
      }
      var remarks = scene
      remarks.items.removeAll { [.title, .subtitle].contains($0.tag.kind) }
      #expect(remarks.saysWhole("is lost"), "seed \(seed)")
      seen += 1
    }
    #expect(seen > 3)
  }

  @Test func `a replica that has all items late says when`() throws {
    let facts = RunFacts(of: try run("crdt-growing-set", seed: 69_611, ["nodes": "9"]), in: library)
    let scene = try Figure.named("convergence").scene(facts, FigureOptions(), FixedTextMeasurer())
    let said = words(in: scene) { $0.kind == .label }.filter { $0.hasPrefix("has all") }
    #expect(said.count == 9 && said.contains("has all at 2.9 s") && scene.lintFailures.isEmpty)
  }

  @Test func `a restart before an election may have a fifth fold`() throws {
    let run = try run("raft-witness", seed: 25_322, ["nodes": "9"])
    let scene = try scene(run)
    let votes = straightLines(in: scene) { $0.kind == .arrow }.filter {
      $0.tag.message.map { run.message(MessageID($0)).messageClass } == .yes
    }
    #expect(runsDown(scene) && votes.map(\.line.bounds.height).max() ?? 0 > 60)
  }
}
