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
  func `the overview has the two sides of a wall that names them, and a map says who reaches both`(seed: UInt64)
    throws
  {
    let (run, scene) = try strip(seed, nodes: 5 + Int(seed / 2 % 5))
    let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first)
    let names = texts(in: scene) { $0.kind == .laneName }.map(\.text).filter { $0.position.y < enlargement.minY }
    let walls = boxes(in: scene) { $0.kind == .wall && $0.style?.hasPrefix("cut ") == true }
    let wall = try #require(walls.first)
    #expect(walls.allSatisfy { $0.maxY < enlargement.minY })
    let before = Set(names.filter { $0.position.y < wall.minY }.map(\.string))
    #expect(before.contains("A") == before.contains("B") && before.contains("A") != before.contains("C"))
    let said = words(in: scene) { $0.kind == .wallText }
    #expect(!said.isEmpty && said.allSatisfy { $0.hasPrefix("A, B are cut from C") })
    let others = run.nodeIDs.dropFirst(3).map { run.name($0) }.joined(separator: ", ")
    #expect(words(in: scene) { $0.style == "links" }.contains(others))
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `on lanes in an order that is asked for, the cut is a row, with a cross for each heartbeat that it stops`()
    throws
  {
    let run = try run("raft-minority-partition", seed: 1, ["nodes": "4"])
    let scene = try scene(run) { $0.nodes = Array(run.nodeIDs) }
    #expect(!scene.items.contains { $0.tag.kind == .wall })
    #expect(words(in: scene) { $0.kind == .stripText }.contains("A, B do not reach C, and vice versa"))
    let missed = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .append }
      .map { run.name(run.message($0.message).target) }
    let crosses = scene.items.filter { $0.tag.style == "round lost" }.compactMap(\.tag.node)
    #expect(!missed.isEmpty && crosses.sorted() == missed.sorted())
    expectTruth(of: scene, "four nodes")
  }

  @Test func `the answer that ends a lead is seen to arrive`() throws {
    var answers = 0
    for seed in stride(from: 1 as UInt64, to: 40, by: 2) {
      let (run, scene) = try strip(seed)
      let end = try #require(RunFacts(of: run, in: library).leaderships.first).stretch.to
      guard let answer = run.events.first(where: { $0.kind == .receive && $0.time == end }) else { continue }
      answers += 1
      let heads = scene.items.filter { $0.tag.kind == .arrowHead }.compactMap(\.tag.message)
      #expect(heads.contains(Int(answer.message.index)), "seed \(seed)")
    }
    #expect(answers >= 5)
  }

  @Test(arguments: [0, 2, 4, 6, 8] as [UInt64])
  func `one round of pre-votes is enlarged, with the reason for refusing them`(seed: UInt64) throws {
    let (run, scene) = try strip(seed)
    let heads = Set(scene.items.filter { $0.tag.kind == .arrowHead && $0.tag.style == "ask" }.compactMap(\.tag.message))
    #expect(Set(run.events.filter { $0.kind == .send && heads.contains(Int($0.message.index)) }.map(\.time)).count == 1)
    #expect(words(in: scene) { $0.style == "happening" }.contains("no: hears leader A"))
  }

  @Test func `what is lost by chance on its way around a cut does not die at the wall`() throws {
    var losses = 0
    for seed in 0..<20 as Range<UInt64> {
      let run = try run("raft-minority-partition", seed: seed, ["nodes": "\(5 + seed % 5)", "loss": "2%"])
      let scene = try scene(run)
      expectTruth(of: scene, "seed \(seed)")
      guard let wall = boxes(in: scene, where: { $0.kind == .wall && $0.style?.hasPrefix("cut ") == true }).first
      else { continue }
      // The enlargement has no wall.
      let enlargement = boxes(in: scene) { $0.style == "enlarged" }.first?.minY ?? .infinity
      let above = texts(in: scene) { $0.kind == .laneName }.map(\.text).filter { $0.position.y < wall.minY }
      let cut = try #require(RunFacts(of: run, in: library).cuts.first).stretch
      for drop in run.events where drop.kind == .drop && cut.holds(at: drop.time) {
        let crosses = boxes(in: scene) { $0.kind == .lostCross && $0.message == Int(drop.message.index) }
        guard crosses.contains(where: { $0.maxY < enlargement }) else { continue }
        losses += 1
        let message = run.message(drop.message)
        let sides = [message.source, message.target].map { node in above.contains { $0.string == run.name(node) } }
        #expect(sides[0] == sides[1], "seed \(seed), message \(drop.message.index)")
      }
    }
    #expect(losses > 0)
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
