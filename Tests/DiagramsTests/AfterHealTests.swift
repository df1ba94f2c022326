import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What comes of a heal is enlarged, and there no wall keeps a node at the edge.
struct AfterHealTests: SpaceTimeCases {
  /// The names of the lanes of the enlargement, from the top.
  private func enlargedLanes(in scene: Scene) -> [String] {
    let names = texts(in: scene) { $0.kind == .laneName }.map(\.text)
    let above = texts(in: overview(of: scene)) { $0.kind == .laneName }.count
    return names.sorted { $0.position.y < $1.position.y }.dropFirst(above).map(\.string)
  }

  private func isAmid(_ name: String, in scene: Scene) -> Bool {
    enlargedLanes(in: scene).dropFirst().dropLast().contains(name)
  }

  @Test(arguments: ["paxos", "flexible-paxos"])
  func `a proposer that was cut off stands amid those who answer it`(system: String) throws {
    let events = [
      "at: 5ms, partition: [[etcd-1], [others]]", "at: 10ms, propose: x, to: etcd-1", "at: 300ms, heal: all",
    ]
    var amid = 0
    for seed in 0..<10 as Range<UInt64> {
      let scene = try scene(ownRun(of: system, seed: seed, seconds: 1, events))
      amid += isAmid("etcd-1", in: scene) ? 1 : 0
      expectTruth(of: scene, "seed \(seed)")
    }
    // A ballot that begins with the heal has the wall beside it.
    #expect(amid >= 7)
  }

  @Test func `the ballot that adopts a value is enlarged, where that is the headline`() throws {
    let events = [
      "at: 10ms, propose: x, to: etcd-1", "at: 12ms, partition: [[etcd-2], [others]]",
      "at: 170ms, propose: y, to: etcd-2", "at: 400ms, heal: all",
    ]
    var (adoptions, enlarged) = (0, 0)
    for seed in 0..<10 as Range<UInt64> {
      let run = try ownRun(of: "paxos", seed: seed, seconds: 1, events)
      let scene = try scene(run)
      guard scene.title.contains("asked for y"), let focus = Caption(of: RunFacts(of: run, in: library)).focus else {
        continue
      }
      adoptions += 1
      enlarged += isEnlarged(NodeID(1), at: focus, of: run, in: scene) ? 1 : 0
    }
    #expect(adoptions >= 5)
    #expect(enlarged == adoptions)
  }

  @Test func `a node that returns and wins is enlarged amid its voters, and not a command before that`() throws {
    let events = [
      "at: 600ms, partition: [[etcd-2], [others]]", "at: 1200ms, propose: x=1, to: leader", "at: 1300ms, heal: all",
    ]
    var (returns, enlarged, amid) = (0, 0, 0)
    for seed in 0..<30 as Range<UInt64> {
      let run = try ownRun(of: "multi-paxos", seed: seed, seconds: 2, events)
      let scene = try scene(run)
      guard scene.title.hasPrefix("etcd-2 comes back"), let winner = RunFacts(of: run, in: library).leaderships.last,
        run.name(winner.node) == "etcd-2"
      else { continue }
      returns += 1
      enlarged += isEnlarged(winner.node, at: winner.stretch.from, of: run, in: scene) ? 1 : 0
      amid += isAmid("etcd-2", in: scene) ? 1 : 0
    }
    #expect(returns >= 5)
    #expect(enlarged * 10 >= returns * 8)
    #expect(amid * 2 >= returns)
  }
}
