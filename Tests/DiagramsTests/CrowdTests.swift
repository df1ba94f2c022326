import Diagrams
import Scenes
import Testing
import Timelines

/// Strips of protocols that have no gist: rounds from all to all, blots, and the ends of enlargements.
struct CrowdTests: SpaceTimeCases {
  @Test(arguments: 0..<6 as Range<UInt64>)
  func `where all tell all, what makes each node decide is drawn, and most of the rest is counted`(seed: UInt64) throws
  {
    let run = try run("fast-paxos", seed: seed, ["nodes": "\(8 + seed % 2)"])
    let scene = try scene(run) { $0.enlargements = false }
    let drawn = drawn(in: scene)
    let decisions = run.events.filter { $0.kind == .decide }
    let deciding = run.events.filter { arrival in
      arrival.kind == .receive && run.message(arrival.message).source != arrival.node
        && decisions.contains { $0.node == arrival.node && $0.time == arrival.time }
    }
    #expect(deciding.count > 4 && deciding.allSatisfy { drawn.contains(Int($0.message.index)) })
    let between = run.messages.count { $0.source != $0.target }
    #expect(2 * drawn.count < between)
    #expect(
      words(in: scene) { $0.kind == .legendText }.contains(
        "not drawn: \(between - drawn.count) messages from all to all"))
    expectTruth(of: scene, "seed \(seed)")
    #expect(self.drawn(in: try self.scene(run) { ($0.enlargements, $0.gist) = (false, false) }).count == between)
  }

  @Test func `lines that would be a blot above an enlargement are counted, and only those of a leader are ticks`()
    throws
  {
    let run = try run("bully-crash", seed: 58_804, ["nodes": "9"])
    let (scene, full) = (try scene(run), try scene(run) { $0.gist = false })
    let (ticks, legend) = (scene.items.count { $0.tag.style == "round" }, words(in: scene) { $0.kind == .legendText })
    #expect(drawn(in: scene).count < drawn(in: full).count - 200)
    #expect(legend.contains("heartbeat received (\(ticks))"))
    let counted = legend.compactMap { $0.wholeMatch(of: /not .* (\d+) messages/).flatMap { Int($0.1) } }
    #expect(counted.reduce(0, +) > 200)
    expectTruth(of: scene, "bully")
  }

  @Test func `an enlargement has no tear with nothing beyond it`() throws {
    let scene = try scene(run("attested-gossip-swarm", seed: 95_862))
    #expect(words(in: scene) { $0.kind == .foldText }.count == 1)
  }

  @Test func `signs of life that change nothing are no key messages`() throws {
    let scene = try scene(run("omega-paxos-crash", seed: 61_423, ["nodes": "9"]))
    let labels = words(in: scene) { $0.kind == .label }
    #expect(!labels.contains { $0.hasPrefix("alive") } && labels.contains { $0.hasPrefix("prepare") })
  }
}
