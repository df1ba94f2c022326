import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Runs with losses, crashes and cuts at once: what a remark or a sign points at is there, and what is counted is all there is.
struct StormyRunTests: SpaceTimeCases {
  private func seeds(_ count: Int) -> [UInt64] { (0..<count).map { RandomRunLegibilityTests.seed($0) % 100_000 } }

  /// Two proposers, of which the first crashes; and one node behind a cut.
  private func ballots(seed: UInt64) throws -> Timeline {
    try ownRun(
      of: "paxos", seed: seed, seconds: 2, loss: 10,
      [
        "at: 10ms, propose: red, to: etcd-1", "at: 25ms, propose: blue, to: etcd-5", "at: 42ms, crash: etcd-1",
        "at: 60ms, partition: [[etcd-2], [others]]", "at: 400ms, restart: etcd-1", "at: 500ms, heal: all",
      ])
  }

  @Test func `a decision in an enlargement has the message on which it is taken`() throws {
    var count = 0
    for seed in seeds(24) {
      let run = try ballots(seed: seed)
      let scene = try scene(run)
      guard let first = run.events.first(where: { $0.kind == .decide }) else { continue }
      func signs(in scene: Scene) -> Int {
        scene.items.count { $0.tag.kind == .mark && $0.tag.style == "decision" && $0.tag.node == run.name(first.node) }
      }
      guard signs(in: scene) > signs(in: overview(of: scene)) else { continue }
      count += 1
      #expect(isEnlarged(first.node, at: first.time, of: run, in: scene), "seed \(seed)")
    }
    #expect(count > 5)
  }

  @Test func `beside the crosses of lost messages a crash has a sign of its own`() throws {
    var count = 0
    for (_, scene, call) in try pictures(of: "two-phase-commit-blocked") + pictures(of: "zab-leader-crash")
    where scene.items.contains(where: { $0.tag.kind == .lostCross }) {
      for crash in scene.items where crash.tag.kind == .crash {
        count += 1
        if case .stroke = crash.shape { Issue.record("\(call): a plain cross") }
      }
    }
    #expect(count > 10)
  }

  @Test func `no node is said to stand after its crash`() throws {
    var count = 0
    for seed in seeds(30) {
      let cut = "at: 500ms, partition: [[follower 1], [others]]"
      let run = try ownRun(seed: seed, seconds: 2, [cut])
      guard
        let stands = run.events.first(where: {
          $0.kind == .state && $0.role == .candidate && $0.time > .zero + .milliseconds(500)
        })
      else { continue }
      let name = run.name(stands.node)
      let fallen = try ownRun(
        seed: seed, seconds: 2,
        [cut, "at: \(stands.time.microseconds + 900)us, crash: \(name)"])
      let crash = try #require(fallen.events.first { $0.kind == .crash })
      for remark in Caption(of: RunFacts(of: fallen, in: library)).callouts
      where remark.node == crash.node && remark.text.plain.contains("die at the cut") {
        count += 1
        #expect(remark.at <= crash.time, "seed \(seed): \(remark.text.plain)")
      }
    }
    #expect(count > 5)
  }

  @Test func `a fold after a victory counts the round that the winner sends at once`() throws {
    var count = 0
    for seed in seeds(10) {
      let run = try run(
        written: """
          protocol: raft
          nodes: 5
          duration: 1s
          settings: {heartbeat: 100ms}
          events:
            - {when: a node becomes leader, after: 40ms, propose: "x=1", to: leader}
            - {when: a node becomes leader, after: 45ms, crash: leader}
            - {when: a node becomes leader (2nd), after: 150ms, propose: "y=2", to: leader}
            - {when: a node becomes leader (2nd), after: 190ms, stop: run}
          """, seed: seed)
      for fold in words(in: try scene(run), where: { $0.kind == .foldText }) where fold.hasSuffix(" 150 ms") {
        count += 1
        #expect(fold.hasPrefix("2 heartbeat rounds"), "seed \(seed)")
      }
    }
    #expect(count > 3)
  }

  @Test func `a client row has one sum in all at most`() throws {
    for seed in seeds(6) {
      let run = try run(
        written: """
          protocol: raft
          nodes: 7
          duration: 5s
          network: {loss: 8%, latency: 10ms..50ms}
          clients: [{name: [c1, c2], asks: ["x={n}", get x], after: 100ms}]
          faults: {crashes: 3..4, partitions: 2..2, between: 400ms..4s, mend: 400ms..1200ms}
          """, seed: seed)
      let sums = words(in: try scene(run)) { $0.kind == .label }.filter { $0.contains("requests unconfirmed") }
      #expect(sums.count == 1 || !sums.contains { $0.hasSuffix("in all") }, "seed \(seed): \(sums)")
    }
  }
}
