import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Strips of five nodes and more: who has a lane in the overview and in the enlargement, and what that shows.
struct EnlargedGistTests: SpaceTimeCases {
  private func strip(_ run: Timeline) throws -> Scene { try scene(run) { $0.orientation = .right } }

  private func lanes(of scene: Scene) throws -> (above: Set<String>, enlarged: Set<String>) {
    let panel = scene.items.lazy.compactMap { item -> Rect? in
      if item.tag.style == "enlarged", case .fill(let path, _) = item.shape { path.bounds } else { nil }
    }.first
    let (edge, names) = (try #require(panel).minY, texts(in: scene) { $0.kind == .laneName }.map(\.text))
    return (
      Set(names.filter { $0.position.y < edge }.map(\.string)), Set(names.filter { $0.position.y > edge }.map(\.string))
    )
  }

  private func names(in list: Substring) -> Set<String> { Set(list.split(separator: ", ").map(String.init)) }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `those who only follow share a row, and a node without a lane is named`(seed: UInt64) throws {
    let run = try run(seed < 3 ? "raft-failover" : "raft-leader-isolated", seed: seed, ["nodes": "9"])
    let (scene, all) = (try strip(run), Set(run.nodeIDs.map(run.name)))
    let (lanes, row) = (try lanes(of: scene), words(in: scene) { $0.style == "bystanders" })
    let followers = names(in: try #require(row.last).prefix { $0 != ":" })
    let actors = run.events.filter { $0.kind == .crash || $0.kind == .state && $0.role != .follower }
    #expect(lanes.above == Set(actors.map { run.name($0.node) }))
    #expect(followers == all.subtracting(lanes.above) && row.first == "\(followers.count) more")
    let caption = try #require(words(in: scene) { $0.kind == .note }.first { $0.hasPrefix("enlarged") })
    let absent = caption.split(separator: "without ").dropFirst().first.map(names) ?? []
    #expect(absent == all.subtracting(lanes.enlarged) && lanes.enlarged.count >= 5)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [(5, 8_781), (7, 6_456), (9, 9_393)] as [(Int, UInt64)])
  func `an overwritten entry has words, at most one tear before it, and few words on answers`(nodes: Int, seed: UInt64)
    throws
  {
    let scene = try strip(run("raft-overwritten-entry", seed: seed, ["nodes": "\(nodes)"]))
    #expect(words(in: scene) { $0.style == "happening" }.contains("x=3 overwrites x=2"))
    let tears = words(in: scene) { $0.kind == .foldText }
    #expect(tears.map { $0.contains("the cut heals") } == (nodes < 9 ? [true] : []), "\(tears)")
    // Where the old leader is refused first, that is tale enough.
    #expect(try lanes(of: scene).enlarged.count == (nodes < 9 ? 5 : 3))
    #expect(!scene.items.contains { $0.tag.style == "repeats" })
    #expect(words(in: scene) { $0.kind == .label }.count { $0 == "ok" } <= 3)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `the tries of a client are numbered, and the election between them is enlarged`() throws {
    let scene = try strip(run("raft-client-retry", seed: 2_819, ["nodes": "9"]))
    let labels = words(in: scene) { $0.kind == .label }
    #expect(Set(labels.filter { $0.hasPrefix("try ") }.map { $0.prefix(5) }) == ["try 1", "try 2", "try 3"])
    #expect(labels.contains("yes"))
  }
}
