import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// Where other nodes reach both sides of a cut, a wall stands between these sides, and no line goes through it.
struct CutLinksTests: SpaceTimeCases {
  private func strip(_ seed: UInt64, nodes: Int? = nil) throws -> (run: Timeline, scene: Scene) {
    let name = seed.isMultiple(of: 2) ? "raft-pre-vote" : "raft-minority-partition"
    let run = try run(name, seed: seed, ["nodes": "\(nodes ?? 5 + Int(seed % 5))"])
    return (run, try scene(run))
  }

  @Test(arguments: 0..<24 as Range<UInt64>)
  func `overview and enlargement have the same lanes, and in both a wall names the sides that it parts`(seed: UInt64)
    throws
  {
    let (_, scene) = try strip(seed, nodes: 5 + Int(seed / 2 % 5))
    let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first)
    let names = texts(in: scene) { $0.kind == .laneName }.map(\.text)
    let (above, below) = (
      names.filter { $0.position.y < enlargement.minY }, names.filter { $0.position.y > enlargement.minY }
    )
    #expect(above.map(\.string) == below.map(\.string))
    let walls = boxes(in: scene) { $0.kind == .wall && $0.style?.hasPrefix("cut ") == true }
    #expect(walls.count == 2)
    for (wall, names) in zip(walls, [above, below]) {
      let before = Set(names.filter { $0.position.y < wall.minY }.map(\.string))
      #expect(before.contains("A") == before.contains("B") && before.contains("A") != before.contains("C"))
    }
    let said = words(in: scene) { $0.kind == .wallText }
    #expect(!said.isEmpty && said.allSatisfy { $0.hasPrefix("A, B do not reach C") })
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `where one node votes for both sides, the cut is a row, with a cross for each heartbeat that it stops`()
    throws
  {
    let (run, scene) = try strip(1, nodes: 4)
    #expect(!scene.items.contains { $0.tag.kind == .wall })
    #expect(words(in: scene) { $0.kind == .stripText }.contains("A, B do not reach C, and vice versa"))
    let missed = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .append }
      .map { run.name(run.message($0.message).target) }
    let crosses = scene.items.filter { $0.tag.style == "round lost" }.compactMap(\.tag.node)
    #expect(!missed.isEmpty && crosses.sorted() == missed.sorted())
    expectTruth(of: scene, "four nodes")
  }

  @Test func `the answer that ends a lead is seen to arrive, also from beyond the wall`() throws {
    var detours = 0
    for seed in stride(from: 1 as UInt64, to: 40, by: 2) {
      let (run, scene) = try strip(seed)
      let end = try #require(RunFacts(of: run, in: library).leaderships.first).stretch.to
      guard let answer = run.events.first(where: { $0.kind == .receive && $0.time == end }) else { continue }
      if scene.items.contains(where: { $0.tag.kind == .arrowHead && $0.tag.message == Int(answer.message.index) }) {
        continue
      }
      detours += 1
      #expect(scene.items.contains { $0.tag.style == "detour" && $0.tag.node == "A" }, "seed \(seed)")
      let from = "from \(run.name(run.message(answer.message).source))"
      #expect(words(in: scene) { $0.style == "happening" }.contains { $0.hasPrefix(from) }, "seed \(seed)")
    }
    #expect(detours >= 5)
  }

  @Test func `a short overlap of two leaders is measured`() throws {
    var measured = 0
    for seed in stride(from: 1 as UInt64, to: 40, by: 2) {
      let (run, scene) = try strip(seed)
      for said in words(in: scene, where: { $0.style == "happening" }) where said.hasPrefix("two leaders for") {
        let overlap = try #require(RunFacts(of: run, in: library).overlaps.first).stretch
        #expect(said == "two leaders for \(overlap.to - overlap.from)")
        measured += 1
      }
    }
    #expect(measured >= 5)
  }

  @Test(arguments: [0, 2, 4, 6, 8] as [UInt64])
  func `one round of pre-votes is enlarged, with the reason for refusing them`(seed: UInt64) throws {
    let (run, scene) = try strip(seed)
    let heads = Set(scene.items.filter { $0.tag.kind == .arrowHead && $0.tag.style == "ask" }.compactMap(\.tag.message))
    #expect(Set(run.events.filter { $0.kind == .send && heads.contains(Int($0.message.index)) }.map(\.time)).count == 1)
    #expect(words(in: scene) { $0.style == "happening" }.contains("no: hears leader A"))
  }

  @Test(arguments: 0..<10 as Range<UInt64>)
  func `what is lost by chance on its way around a cut does not die at the wall`(seed: UInt64) throws {
    let run = try run("raft-minority-partition", seed: seed, ["nodes": "\(5 + seed % 5)", "loss": "2%"])
    let scene = try scene(run)
    let enlargement = boxes(in: scene) { $0.style == "enlarged" }.first?.minY ?? .infinity
    let names = texts(in: scene) { $0.kind == .laneName }.map(\.text).filter { $0.position.y < enlargement }
    let walls = boxes(in: scene) { $0.kind == .wall && $0.style?.hasPrefix("cut ") == true }
    let cut = try #require(RunFacts(of: run, in: library).cuts.first).stretch
    for drop in run.events where drop.kind == .drop && cut.holds(at: drop.time) {
      guard let wall = walls.first,
        scene.items.contains(where: { $0.tag.kind == .lostCross && $0.tag.message == Int(drop.message.index) })
      else { continue }
      let message = run.message(drop.message)
      let sides = [message.source, message.target].map { node in
        names.contains { $0.string == run.name(node) && $0.position.y < wall.minY }
      }
      #expect(sides[0] == sides[1], "message \(drop.message.index)")
    }
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `the message by which a node that asked in vain follows again is enlarged`() throws {
    var worded = 0
    for seed in [0, 2, 4, 6, 8] as [UInt64] {
      let (run, scene) = try strip(seed)
      let back = try #require(run.events.last { $0.kind == .state && run.name($0.node) == "C" })
      let call = try #require(run.events.first { $0.kind == .receive && $0.time == back.time })
      #expect(scene.items.contains { $0.tag.kind == .arrowHead && $0.tag.message == Int(call.message.index) })
      worded += words(in: scene) { $0.style == "happening" }.count { $0.hasSuffix("follows again") }
    }
    // Behind two tears the words may find no room.
    #expect(worded >= 4)
  }
}
