import Diagrams
import Scenes
import Testing
import Timelines

/// However long a run is, and whatever else happens in it, its outages can be seen.
struct TornRunsTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<4

  /// Five minutes of Raft among five to eight nodes, by the seed.
  private func scene(seed: UInt64, _ events: [String]) throws -> Scene {
    let text = """
      protocol: raft
      nodes: \(5 + seed % 5)
      duration: 5min
      settings: {heartbeat: 200ms, electionTimeout: 600ms..1200ms}
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      """
    return try scene(run(written: text, seed: seed))
  }

  private func outage(at second: UInt64) -> [String] {
    ["at: \(second)s, crash: leader", "at: \(second + 2)s, restart: stopped"]
  }

  private func expectOutages(_ count: Int, in scene: Scene) {
    let widths = boxes(in: overview(of: scene)) { $0.kind == .lane && $0.style == "down" }.map(\.width)
    #expect(widths.count { $0 >= 12 } >= count, "\(widths)")
    #expect(scene.lintFailures.isEmpty)
  }

  @Test(arguments: seeds)
  func `a few writes far from the outage are folded, and the folds count them`(seed: UInt64) throws {
    let writes = [20, 50, 80, 110, 190, 220, 250, 280].map { "at: \($0)s, propose: x=\($0), to: leader" }
    let scene = try scene(seed: seed, outage(at: 150 + seed) + writes)
    expectOutages(1, in: scene)
    #expect(scene.saysWhole("requests") && !scene.saysWhole("where nothing changes"))
  }

  @Test(arguments: seeds, [5, 7] as [UInt64])
  func `each of many outages has room`(seed: UInt64, count: UInt64) throws {
    expectOutages(Int(count), in: try scene(seed: seed, (1...count).flatMap { outage(at: 40 * $0 + seed) }))
  }

  @Test(arguments: seeds)
  func `so has each of nine`(seed: UInt64) throws {
    expectOutages(9, in: try scene(seed: seed, (1...9).flatMap { outage(at: 30 * $0 + seed) }))
  }

  @Test(arguments: seeds)
  func `a clock that goes wrong far from the outages has a remark`(seed: UInt64) throws {
    let cut = ["at: 160s, partition: [[leader, follower 1], [others]]", "at: 164s, heal: all"]
    let scene = try scene(seed: seed, outage(at: 150) + cut + ["at: 50s, clockRate: 130%, of: B"])
    #expect(scene.saysWhole("B’s clock"))
  }
}
