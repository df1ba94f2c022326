import Facts
import Scenarios
import Scenes
import Testing
import Timelines

@testable import Diagrams

/// How long clients waited, to scale.
struct CommandsFigureTests {
  private func scene(_ name: String, seed: UInt64) throws -> (scene: Scene, facts: RunFacts) {
    let facts = RunFacts(of: try ScenarioCatalog.scenario(named: name).run(seed: seed), in: library)
    return (try Figure.named("commands").scene(facts, FigureOptions(), FixedTextMeasurer()), facts)
  }

  @Test(arguments: 0..<60 as Range<UInt64>)
  func `every request has a dot or a cross for each time it was asked, and a bar as long as the wait`(seed: UInt64)
    throws
  {
    for name in ["raft-swarm", "multi-paxos-swarm"] {
      guard let (scene, facts) = try? scene(name, seed: seed) else { continue }
      let dots = scene.items.filter { $0.tag.kind == .mark && ["asked", "asked in vain"].contains($0.tag.style) }
      #expect(dots.count == facts.requests.reduce(0) { $0 + $1.attempts.count }, "\(name), seed \(seed)")
      let axis = try #require(scene.items.first { $0.tag.kind == .axis && $0.tag.style == nil }?.pathBounds)
      let bars = scene.items.filter { $0.tag.kind == .panel && ["open", "done"].contains($0.tag.style) }.compactMap(
        \.pathBounds)
      #expect(bars.count == facts.requests.count)
      for (bar, request) in zip(bars, facts.requests.sorted { $0.arrival < $1.arrival }) {
        // Who asks again after a refusal goes on waiting.
        let end =
          request.answered.flatMap { answer in
            request.succeeded || request.attempts.allSatisfy { $0.at <= answer.at } ? answer.at : nil
          } ?? facts.end
        let wait = Double((end - request.arrival).microseconds) / Double(facts.end.microseconds)
        #expect(abs(bar.width - max(2, wait * axis.width)) < 0.6, "\(name), seed \(seed)")
      }
    }
  }

  @Test func `a run without clients has nothing to show`() {
    #expect(throws: DiagramError.self) { try scene("raft-election", seed: 7) }
  }
}

extension Item {
  fileprivate var pathBounds: Rect? {
    switch shape {
    case .fill(let path, _), .stroke(let path, _), .hatch(let path, _): path.bounds
    case .text: nil
    }
  }
}
