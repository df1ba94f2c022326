import Facts
import Scenarios
import Scenes
import Testing
import Timelines

@testable import Diagrams

/// The post-mortem of a storm, measured on its scene.
struct WaterfallTests {
  private func boxes(_ style: String, in scene: Scene) -> [Rect] {
    scene.items.compactMap { item in
      if case .fill(let path, _) = item.shape, item.tag.style == style { path.bounds } else { nil }
    }
  }

  @Test(arguments: ["raft-swarm", "multi-paxos-swarm", "raft-service-swarm"], [700.0, 1_100])
  func `every interruption has a bar to scale, and the longest is enlarged`(name: String, width: Double) throws {
    var surveyed = 0
    for seed in 0..<30 as Range<UInt64> {
      let facts = RunFacts(of: try ScenarioCatalog.scenario(named: name).run(seed: seed), in: library)
      var options = FigureOptions()
      options.width = width
      let scene = try Figure.named("post-mortem").scene(facts, options, FixedTextMeasurer())
      let (bars, gaps) = (boxes("interruption", in: scene), facts.interruptions.map(\.stretch))
      guard let widest = bars.max(by: { $0.width < $1.width }), let longest = gaps.max(by: { $0.length < $1.length }),
        gaps.count <= 10
      else { continue }
      surveyed += 1
      func x(_ time: Instant) -> Double {
        widest.minX + widest.width * Double((time - longest.from).microseconds) / Double(longest.length.microseconds)
      }
      for gap in gaps where gap.length * 100 >= longest.length {
        #expect(
          bars.contains { abs($0.minX - x(gap.from)) < 0.1 && abs($0.maxX - x(gap.to)) < 1.6 }, "seed \(seed): \(gap)")
      }
      let below = boxes("none", in: scene).filter { $0.minY > widest.maxY }
      #expect(below.contains { $0.width > 1.1 * widest.width }, "seed \(seed)")
      options.enlargements = false
      let plain = try Figure.named("post-mortem").scene(facts, options, FixedTextMeasurer())
      #expect(boxes("interruption", in: plain).isEmpty)
    }
    #expect(surveyed >= 5)
  }
}
