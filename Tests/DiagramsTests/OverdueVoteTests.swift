import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// A manager that aborts because the network is slow.
struct OverdueVoteTests: SpaceTimeCases {
  @Test(arguments: 3...10)
  func `the votes that it has missed are drawn and told`(nodes: Int) throws {
    var aborts = 0
    for place in 0..<6 {
      let seed = RandomRunLegibilityTests.seed(10 * nodes + place) % 100_000
      let run = try run("two-phase-commit", seed: seed, ["nodes": "\(nodes)", "latency": "35ms..80ms"])
      let decision = try #require(run.events.first { $0.kind == .decide })
      guard run.text(decision.label) == "abort" else { continue }
      aborts += 1
      let (scene, call) = (try scene(run), "\(nodes) nodes, seed \(seed)")
      let late = run.events.filter { event in
        event.kind == .receive && event.time > decision.time && run.text(run.message(event.message).type) == "prepared"
      }
      #expect(Set(drawn(in: scene)).isSuperset(of: late.map { Int($0.message.index) }), "\(call)")
      #expect(scene.title.contains("vote") && scene.saysWhole("not come"), "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
    }
    #expect(aborts > 0)
  }
}
