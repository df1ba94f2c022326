import Diagrams
import Facts
import Scenes
import Testing
import Timelines

struct FalseVersionsTests: SpaceTimeCases {
  @Test(arguments: ["version", "forge"], ["complete", "grid", "ring"])
  func `whoever first hears something else than the source has said is in the second hue`(lie: String, ground: String)
    throws
  {
    var deceived = 0
    for seed in 0..<6 as Range<UInt64> {
      let run = try run(
        "gossip-push", seed: seed, ["nodes": "16", "topology": ground, "lies": "B:\(lie)", "checks": "checksum"])
      let learned = run.events.filter { $0.kind == .learn }
      let firsts = run.nodeIDs.compactMap { node in learned.first { $0.node == node } }
      let wrong = firsts.filter { $0.label != learned[0].label || $0.number != learned[0].number }
      let scene = try Figure.named("spread").scene(RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
      let marked = scene.items.filter { $0.tag.kind == .pill && $0.tag.style == "misled" }.compactMap(\.tag.node)
      #expect(Set(marked) == Set(wrong.map { run.name($0.node) }), "seed \(seed)")
      #expect(scene.lintFailures == [], "seed \(seed)")
      deceived += wrong.count
    }
    #expect(deceived > 0)
  }
}
