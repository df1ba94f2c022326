import Facts
import Foundation
import Imports
import Scenarios
import Scenes
import Testing
import Timelines

@testable import Diagrams

/// Messages on the scale of an outage, as a reader sees them: from the strokes and words of the scene.
@Suite struct DecisiveArrowsTests {
  private static let captures = [
    "etcd/3n-leader-kill", "etcd/3n-leader-partition", "etcd/3n-rolling-restart", "etcd/5n-leader-kill",
    "etcd/5n-leader-pause", "etcd/5n-majority-lost", "etcd/5n-debian-rolling-restart", "consul/3s-leader-kill",
    "nomad/leader-partition", "mongodb/leader-partition", "ovsdb/3n-leader-partition",
  ]

  private func facts(of capture: String) throws -> RunFacts {
    let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(
      path: "../ImportsTests/Fixtures/\(capture)")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".log") }
      .sorted().map {
        ImportFile(name: $0, bytes: Array(try Data(contentsOf: folder.appending(path: $0))))
      }
    return RunFacts(
      of: try Importer.import(files: files, format: String(capture.prefix { $0 != "/" })).timeline, in: library)
  }

  private func scene(_ figure: String, of facts: RunFacts, gist: Bool = true) throws -> Scene {
    var options = FigureOptions()
    (options.orientation, options.gist) = (.right, gist)
    // An enlargement of a post-mortem has one change of leader only.
    options.enlargements = figure != "post-mortem"
    return try Figure.named(figure).scene(facts, options, FixedTextMeasurer())
  }

  /// The pairs of upright strokes of two messages that lie on each other for ten pixels.
  private func overprints(in scene: Scene) -> Int {
    let strokes = scene.items.compactMap { item -> (message: Int?, box: Rect)? in
      guard item.tag.kind == .arrow, case .stroke(let path, _) = item.shape, let box = path.bounds, box.width < 1.5
      else { return nil }
      return (item.tag.message, box)
    }
    return strokes.indices.reduce(0) { count, index in
      let (message, box) = strokes[index]
      return count
        + strokes[..<index].count {
          $0.message != message && abs($0.box.center.x - box.center.x) < 2
            && min($0.box.maxY, box.maxY) - max($0.box.minY, box.minY) > 10
        }
    }
  }

  @Test(arguments: captures, ["post-mortem", "space-time"])
  func `no message of a real cluster is printed over another`(capture: String, figure: String) throws {
    #expect(overprints(in: try scene(figure, of: facts(of: capture))) == 0)
  }

  @Test func `all of them are drawn on request, and then hide each other`() throws {
    #expect(overprints(in: try scene("space-time", of: facts(of: "etcd/5n-leader-kill"), gist: false)) > 10)
  }

  @Test(arguments: ["raft-swarm", "raft-storm", "multi-paxos-swarm"])
  func `what is tinted ends a lead, and what has a tally begins one`(name: String) throws {
    var (tints, tallies) = (0, 0)
    for seed in 0..<60 as Range<UInt64> {
      let facts = RunFacts(of: try ScenarioCatalog.scenario(named: name).run(seed: seed), in: library)
      let scene = try scene("post-mortem", of: facts)
      #expect(overprints(in: scene) == 0, "\(name), seed \(seed)")
      func arrives(_ message: Int?, at edge: KeyPath<Stretch, Instant>) -> Bool {
        facts.timeline.events.contains { event in
          event.kind == .receive && Int(event.message.index) == message
            && facts.leaderships.contains { $0.node == event.node && $0.stretch[keyPath: edge] == event.time }
        }
      }
      for item in scene.items where item.tag.message != nil {
        if item.tag.style == "deposes" {
          tints += 1
          #expect(arrives(item.tag.message, at: \.to), "\(name), seed \(seed)")
        } else if case .text(let text) = item.shape, text.string.contains(/: \d of \d/) {
          tallies += 1
          #expect(arrives(item.tag.message, at: \.from), "\(name), seed \(seed)")
        }
      }
    }
    #expect(tints > 3 && tallies > 10)
  }
}
