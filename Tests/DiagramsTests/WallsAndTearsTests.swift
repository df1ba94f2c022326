import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Something is seen to die at a wall, and no part of a plot is kept for nothing.
struct WallsAndTearsTests: SpaceTimeCases {
  private func messages(in scene: Scene, of run: Timeline) -> [Message] {
    drawn(in: scene).map { run.message(MessageID($0)) }
  }

  @Test func `a leader behind a wall is seen to go on sending in the enlargement`() throws {
    let seen = try (0..<10 as Range<UInt64>).count { seed in
      let run = try ownRun(seed: seed, seconds: 2, ["at: 700ms, partition: [[leader], [others]]"])
      let (scene, old) = (try scene(run), RunFacts(of: run, in: library).leaderships[0].node)
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
      func lines(in scene: Scene) -> Int {
        scene.items.count { $0.tag.kind == .arrow && $0.tag.message.map { run.message(MessageID($0)).source } == old }
      }
      return lines(in: scene) > lines(in: overview(of: scene))
    }
    // An election is shorter than the time between two rounds.
    #expect(seen > 4)
  }

  @Test func `where nothing is enlarged, the leader stands beside the wall and followers share a row`() throws {
    for seed in 0..<6 as Range<UInt64> {
      let events = ["at: 600ms, partition: [[follower 1], [others]]"]
      let run = try ownRun(seed: seed, nodes: 7 + Int(seed % 3), seconds: 2, events)
      let (scene, leader) = (try scene(run), RunFacts(of: run, in: library).leaderships[0].node)
      #expect(messages(in: scene, of: run).count { $0.source == leader } > 20, "seed \(seed)")
      #expect(words(in: scene) { $0.kind == .laneName }.count < 7 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `the news of a decision is seen to die at the cut`() throws {
    for seed in 0..<5 as Range<UInt64> {
      let events = ["at: 0ms, propose: x, to: etcd-1", "at: 2ms, partition: [[etcd-4, etcd-5], [others]]"]
      let run = try ownRun(of: "paxos", seed: seed, seconds: 1, events)
      let lost = messages(in: try scene(run), of: run).filter { [3, 4].contains($0.target.index) }
      #expect(lost.contains { run.text($0.type).lowercased().hasPrefix("decide") }, "seed \(seed)")
    }
  }

  @Test func `a command before a cut is not enlarged in one piece with the search behind it`() throws {
    let events = [
      "at: 480ms, propose: x=1, to: leader", "at: 880ms, partition: [[follower 1, follower 2], [others]]",
      "at: 1225ms, heal: all",
    ]
    for seed in 0..<10 as Range<UInt64> {
      let scene = try scene(ownRun(of: "zab-ensemble", seed: seed, seconds: 2, events))
      func tears(in scene: Scene) -> Int { words(in: scene) { $0.kind == .foldText }.count }
      #expect(tears(in: scene) - tears(in: overview(of: scene)) < 3 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `no story is made flat so that a pause needs no tear`() throws {
    for seed in 60_840..<60_852 as Range<UInt64> {
      let scene = try scene(run("raft-witness", seed: seed, ["nodes": "5"]))
      guard runsDown(scene) else { continue }
      let falls = straightLines(in: scene) { $0.kind == .arrow }.map { abs($0.line.end.y - $0.line.start.y) }
      #expect(falls.max() ?? 0 > 48, "seed \(seed)")
    }
  }

  @Test(arguments: ["pbft", "viewstamped"])
  func `a command at the very start is no log that differs`(system: String) throws {
    let events = ["at: 0ms, propose: x, to: etcd-1", "at: 45ms, partition: [[etcd-4], [others]]"]
    let scene = try scene(ownRun(of: system, seed: 1, nodes: system == "pbft" ? 4 : 5, seconds: 1, events))
    #expect(!words(in: scene) { _ in true }.contains { $0.contains("logs differ") })
  }
}
