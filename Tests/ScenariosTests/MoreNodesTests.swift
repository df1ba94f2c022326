import Scenarios
import Simulator
import Testing
import Timelines

/// `--set nodes=7` is the first thing that people try: a scenario goes on doing what its summary says.
struct MoreNodesTests {
  /// Among more nodes these are about links that fail while others reach both sides.
  private static let ofLinks = [
    "raft-minority-partition", "raft-pre-vote", "raft-flapping-link", "caspaxos", "caspaxos-own-state",
  ]

  @Test func `a partition has a side for nodes that are added`() {
    for scenario in ScenarioCatalog.scenarios where !Self.ofLinks.contains(scenario.name) {
      for case .partition(let sides, _) in scenario.events.map(\.action) {
        #expect(sides.joined().contains(.others), "\(scenario.name)")
      }
    }
  }

  @Test(arguments: ["zab", "zab-leader-crash", "zookeeper", "three-phase-commit-partition"], 5...9)
  func `what is expected of three nodes comes true of more`(name: String, nodes: Int) throws {
    let scenario = try ScenarioCatalog.scenario(named: name)
    let run = try scenario.run(seed: UInt64(nodes), overrides: [Override("nodes", "\(nodes)")])
    #expect(run.failures(of: scenario.expectations).isEmpty)
  }

  @Test(arguments: ["bully-crash", "zab-leader-crash"], 5...9)
  func `where the highest node leads, that is the one that crashes`(name: String, nodes: Int) throws {
    let run = try ScenarioCatalog.scenario(named: name).run(overrides: [Override("nodes", "\(nodes)")])
    #expect(run.events.first { $0.kind == .crash }?.node == run.nodeIDs.last)
  }
}
