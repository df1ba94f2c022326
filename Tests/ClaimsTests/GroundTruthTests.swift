import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What is said of the network under a spread, held against the file of the run.
struct GroundTruthTests {
  private struct Says: Sentence { let ground: Ground }

  @Test(arguments: ["grid", "ring", "small-world", "random-regular", "edges"], 0..<6 as Range<UInt64>)
  func `shape, links and the farthest node are those of the run`(shape: String, seed: UInt64) throws {
    let count = 6 + 3 * Int(seed)
    let edges = (1..<count).map { "n\($0)--n\(($0 * 7 + Int(seed)) / 3 % $0)" }.joined(separator: ",")
    let timeline = try ScenarioCatalog.scenario(named: "gossip-push-pull").run(
      seed: seed,
      overrides: [
        Override("nodes", (0..<count).map { "n\($0)" }.joined(separator: ",")), Override("source", "n\(seed)"),
        shape == "edges" ? Override("edges", edges) : Override("topology", shape),
      ])
    let facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
    let spread = try #require(facts.widestSpread)
    let ground = try #require(Ground(of: spread, facts))
    let run = try NaiveRun(file: timeline.written())
    let claims = NaiveClaim.all(in: try JSON.reading(facts.json(claimedBy: [Says(ground: ground)]).utf8))
    let (claim, check) = try (#require(claims.first), #require(NaiveChecks.byKind["spreads over"]))
    #expect(check(run, claim), "\(claim)")
    for key in claim.arguments.keys {
      for altered in claim.alterations(of: key, nodes: run.nodes) where altered[key] != claim[key] {
        #expect(!check(run, altered), "\(altered)")
      }
    }
    #expect(ground.takesARoundALink)
  }

  @Test func `a shape that messages do not keep to is not believed`() throws {
    var timeline = try ScenarioCatalog.scenario(named: "gossip-push").run()
    let place = try #require(timeline.header.settings.firstIndex { $0.key == "topology" })
    timeline.header.settings[place].value = "ring"
    let facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
    let spread = try #require(facts.widestSpread)
    #expect(Ground(of: spread, facts) == nil)
  }
}
