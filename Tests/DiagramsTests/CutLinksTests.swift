import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// Where other nodes reach both sides of a cut, a wall stands only in a plot in which they have no lanes; elsewhere its sides are tinted.
struct CutLinksTests: SpaceTimeCases {
  private func strip(_ seed: UInt64, nodes: Int? = nil) throws -> (run: Timeline, scene: Scene) {
    let name = seed.isMultiple(of: 2) ? "raft-pre-vote" : "raft-minority-partition"
    let run = try run(name, seed: seed, ["nodes": "\(nodes ?? 5 + Int(seed % 5))"])
    return (run, try scene(run))
  }

  @Test(arguments: 0..<10 as Range<UInt64>)
  func `a wall names the sides that it parts, and those who reach both share a row`(seed: UInt64) throws {
    let (_, scene) = try strip(seed)
    let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first)
    let above = texts(in: scene) { $0.kind == .laneName }.filter { $0.text.position.y < enlargement.minY }
    #expect(Set(above.map(\.text.string)) == ["A", "B", "C"])
    #expect(words(in: scene) { $0.kind == .wallText } == ["A, B do not reach C, and vice versa"])
    #expect(words(in: scene) { $0.style == "bystanders" }.last?.hasSuffix("reach both sides throughout") == true)
    #expect(!scene.items.contains { $0.tag.style == "severed" })
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `beside one node that reaches both, the sides are tinted and have a cross for each heartbeat that is stopped`(
    seed: UInt64
  ) throws {
    let (run, scene) = try strip(2 * seed, nodes: 4)
    let tints = boxes(in: scene) { $0.kind == .panel && $0.style == "severed" }
    #expect(!scene.items.contains { $0.tag.kind == .wall })
    for (tag, name) in texts(in: scene, where: { $0.kind == .laneName }).prefix(4) {
      let isTinted = tints.contains { ($0.minY...$0.maxY).contains(name.position.y - 5) }
      #expect(isTinted == (tag.node != "D"), "\(name.string) at \(name.position.y)")
    }
    let missed = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .append }
      .map { run.name(run.message($0.message).target) }
    let crosses = scene.items.filter { $0.tag.style == "round lost" }.compactMap(\.tag.node)
    #expect(!missed.isEmpty && crosses.sorted() == missed.sorted())
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [0, 2, 4, 6, 8] as [UInt64])
  func `one round of pre-votes is enlarged, with the reason for refusing them`(seed: UInt64) throws {
    let (run, scene) = try strip(seed)
    let heads = Set(scene.items.filter { $0.tag.kind == .arrowHead && $0.tag.style == "ask" }.compactMap(\.tag.message))
    #expect(Set(run.events.filter { $0.kind == .send && heads.contains(Int($0.message.index)) }.map(\.time)).count == 1)
    #expect(words(in: scene) { $0.style == "happening" }.contains("no: hears leader A"))
  }

  @Test(arguments: [(5, 100_005), (8, 623_809), (8, 252_159)] as [(Int, UInt64)])
  func `words on a tint have their contrast`(nodes: Int, seed: UInt64) throws {
    let scene = try scene(try run("raft-minority-partition", seed: seed, ["nodes": "\(nodes)", "loss": "10%"]))
    let contrast = try #require(scene.lint().results.first { $0.check.id == "L5" })
    #expect(!contrast.hasFailed, "\(contrast.offenders)")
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
