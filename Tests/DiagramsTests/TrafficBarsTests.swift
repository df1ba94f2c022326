import Diagrams
import Scenes
import Testing
import Timelines

/// The bars of a gist are what leaders send; the legend counts all else.
struct TrafficBarsTests: SpaceTimeCases {
  /// The number of the legend that stands before `words`.
  private func number(before words: String, in scene: Scene) -> Int? {
    let legend = self.words(in: scene) { $0.kind == .legendText }.joined(separator: " ")
    return legend.firstRange(of: " " + words).flatMap {
      Int(legend[..<$0.lowerBound].split(separator: " ").last?.filter(\.isNumber) ?? "")
    }
  }

  @Test(arguments: 0..<3 as Range<UInt64>)
  func `a few lanes stand for all, no follower’s bars are dwarfed, and every message is counted`(seed: UInt64) throws {
    let run = try run("raft-twenty-seconds", seed: seed, ["nodes": "\(5 + 2 * seed)"])
    let scene = try scene(run)
    let lanes = words(in: overview(of: scene)) { $0.kind == .laneName }
    let heights = lanes.compactMap { node in
      boxes(in: scene) { $0.style == "received" && $0.node == node }.map(\.height).max()
    }
    #expect(lanes.count <= 6 && heights.count == lanes.count && heights.allSatisfy { $0 > 10 })
    #expect(run.events.allSatisfy { $0.kind != .state || $0.role != .leader || lanes.contains(run.name($0.node)) })
    let (inBars, others) = (
      number(before: "messages in bars", in: scene), number(before: "replies and others", in: scene)
    )
    #expect(try #require(inBars) + #require(others) + scene.messages.drawn == run.events.count { $0.kind == .send })
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [("etcd", "20ms", 13_077), ("cockroachdb", "50ms", 16_893)] as [(String, String, UInt64)])
  func `what a leader does behind a cut is enlarged on the lanes of those who lead`(
    name: String, heartbeat: String, seed: UInt64
  ) throws {
    let scene = try scene(try run(name, seed: seed, ["nodes": name == "etcd" ? "5" : "7", "heartbeat": heartbeat]))
    let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first)
    #expect(texts(in: scene) { $0.kind == .laneName }.count { $0.text.position.y > enlargement.minY } == 2)
    #expect(words(in: scene) { $0.kind == .note }.contains { $0.hasSuffix("without replies and the other nodes") })
    #expect(words(in: scene) { $0.kind == .roleWord }.contains { $0.contains("t1") })
    #expect(scene.saysWhole("cannot commit"))
    expectTruth(of: scene, name)
  }

  @Test(arguments: [216_214, 340_792] as [UInt64])
  func `bars keep off the end of a leader’s ribbon`(seed: UInt64) throws {
    let scene = try scene(try run("etcd", seed: seed, ["nodes": "6", "heartbeat": "20ms"])) { $0.theme = .dark }
    let contrast = try #require(scene.lint().results.first { $0.check.id == "L6" })
    #expect(!contrast.hasFailed, "\(contrast.offenders)")
  }

  @Test(arguments: 0..<2 as Range<UInt64>)
  func `beside a cut a steady loss by chance is counted, and red bars stand only at the cut`(seed: UInt64) throws {
    let run = try run("raft-twenty-seconds", seed: seed, ["nodes": "\(6 + seed)", "loss": "3%"])
    let scene = try scene(run)
    let wall = try #require(boxes(in: scene) { $0.kind == .wall }.first)
    let lost = boxes(in: scene) { $0.style == "lost" && $0.kind == .bar }
    #expect(!lost.isEmpty && lost.allSatisfy { wall.minX - 8 < $0.minX && $0.maxX < wall.maxX + 8 })
    let byChance = run.events.count { $0.kind == .drop && ![.partition, .down].contains($0.cause) }
    #expect(number(before: "of them lost by chance", in: scene) == byChance)
  }
}
