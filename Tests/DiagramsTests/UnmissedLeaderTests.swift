import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// A leader that nobody has missed when the logs end: it may be dead since its last line.
@Suite struct UnmissedLeaderTests {
  private func facts(provenUntil proof: Instant?) -> RunFacts {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    timeline.header.source = .imported(format: "etcd", files: ["a.log"])
    for node in timeline.nodeIDs {
      timeline.recordState(node == NodeID(0) ? .leader : .follower, term: Term(1), at: .zero, node: node)
    }
    timeline.header.end = .seconds(4)
    if let proof {
      timeline.recordNote(
        "nobody has missed it", code: "not-missed", at: .seconds(4), node: NodeID(0), provenance: .inferred)
      timeline.setBoundsOfLastEvent(proof...(.seconds(4)))
    }
    return RunFacts(of: timeline, in: library)
  }

  private func scene(_ figure: String, _ facts: RunFacts) throws -> Scene {
    var options = FigureOptions()
    (options.from, options.to, options.orientation) = (.zero, facts.end, .right)
    return try Figure.named(figure).scene(facts, options, FixedTextMeasurer())
  }

  @Test(arguments: ["space-time", "post-mortem"], [nil, .zero, .seconds(1)] as [Instant?])
  func `after its last sign of life it is not known, on its lane and in the strip`(figure: String, proof: Instant?)
    throws
  {
    let scene = try scene(figure, facts(provenUntil: proof))
    let unknown = scene.items.filter { $0.tag.style == "unknown" }.map(\.tag)
    // In a post-mortem its ribbon goes on, dotted.
    let (kind, style): (Scenes.Tag.Kind, String) =
      figure == "post-mortem" ? (.decoration, "unproven") : (.lane, "unknown")
    #expect(
      scene.items.map(\.tag).contains { $0.kind == kind && $0.style == style && $0.node == "A" } == (proof != nil))
    #expect(unknown.contains { $0.kind == .strip } == (proof != nil))
  }

  @Test func `the time after it is spent in no state`() throws {
    let facts = facts(provenUntil: .seconds(1))
    let history = StateHistory(
      of: facts.timeline, in: facts.dialect, machine: try #require(facts.dialect.machine(of: facts.timeline)),
      nodes: [NodeID(0)], window: Stretch(from: .zero, to: facts.end))
    #expect(history.stays.map(\.unknown) == [.seconds(3)] && facts.unprovenEnd == .seconds(3))
  }
}
