import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// A lane costs height, and is there for something.
struct SpareLaneTests: SpaceTimeCases {
  private static let systems = ["raft", "multi-paxos", "zab-ensemble", "viewstamped"]

  /// Of eight or nine nodes: the leader is cut off with a follower, and the next one crashes.
  private func strips(of system: String) throws -> [(run: Timeline, scene: Scene, call: String)] {
    let events = [
      "at: 600ms, partition: [[leader, follower 1], [others]]", "at: 1200ms, heal: all", "at: 1800ms, crash: leader",
    ]
    return try (0..<12 as Range<UInt64>).map { seed in
      let run = try ownRun(of: system, seed: seed, nodes: 8 + Int(seed % 2), seconds: 3, loss: Int(seed % 3), events)
      return (run, try scene(run), "\(system), seed \(seed)")
    }
  }

  private func lanes(in scene: Scene) -> [(name: String, y: Double)] {
    texts(in: scene) { $0.kind == .laneName }.map { ($0.tag.node ?? "", $0.text.position.y) }
  }

  @Test(arguments: systems)
  func `followers share a row on whichever side of a cut they are`(system: String) throws {
    let pictures = try strips(of: system)
    let tall = pictures.filter { lanes(in: overview(of: $0.scene)).count > 7 }
    // Where primaries take turns, those who call for a view have remarks, and often no two are left to share.
    #expect(tall.count <= (system == "viewstamped" ? 6 : 2), "\(tall.map(\.call))")
    for (_, scene, call) in pictures { #expect(scene.lintFailures == [], "\(call)") }
  }

  @Test(arguments: systems)
  func `the row of the followers is on their side of the wall`(system: String) throws {
    for (run, scene, call) in try strips(of: system) {
      let above = overview(of: scene)
      let lanes = lanes(in: above)
      guard let row = boxes(in: above, where: { $0.style == "bystanders" }).first?.center.y,
        let nearest = lanes.min(by: { abs($0.y - row) < abs($1.y - row) })
      else { continue }
      let together = Set(run.nodeIDs.map(run.name)).subtracting(lanes.map(\.name)).union([nearest.name])
      let sides = RunFacts(of: run, in: library).cuts[0].sides.map { $0.map(run.name) }
      #expect(sides.contains(where: together.isSubset), "\(call)")
    }
  }

  @Test func `a change of view is enlarged on the lanes of its majority, whatever else goes wrong`() throws {
    let strips = try strips(of: "viewstamped")
    let full = strips.filter {
      lanes(in: $0.scene).count - lanes(in: overview(of: $0.scene)).count == $0.run.nodes.count
    }
    #expect(full.count <= 3, "\(full.map(\.call))")
  }

  @Test func `a node that only looks for a leader has no lane in an enlargement`() throws {
    for seed in 0..<24 as Range<UInt64> {
      let events = ["at: 600ms, crash: leader", "at: 1400ms, restart: stopped"]
      let run = try ownRun(of: "zab-ensemble", seed: seed, nodes: 7 + Int(seed % 3), seconds: 2, loss: 2, events)
      let scene = try scene(run)
      let above = lanes(in: overview(of: scene)).count
      let ends = Set(
        drawn(in: scene).filter { message in
          func count(in scene: Scene) -> Int {
            scene.items.count { $0.tag.kind == .arrow && $0.tag.message == message }
          }
          return count(in: scene) > count(in: overview(of: scene))
        }.flatMap { [run.messages[$0].source, run.messages[$0].target] }.map(run.name))
      #expect(lanes(in: scene).dropFirst(above).map(\.name).filter { !ends.contains($0) } == [], "seed \(seed)")
    }
  }
}
