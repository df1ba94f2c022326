import Diagrams
import Scenes
import Testing
import Timelines

/// Among many lanes the number of a remark stands at its event.
struct PinTests: SpaceTimeCases {
  private static let scenarios = [
    "raft-leader-crash", "raft-leader-isolated", "raft-overwritten-entry", "paxos-duelling", "two-phase-commit-blocked",
    "pbft", "total-order", "quorum-store-accepts", "swim-crash", "etcd", "viewstamped-view-change",
  ]

  /// Of five to nine nodes, with time running right.
  private func strips(of name: String) throws -> [(scene: Scene, call: String)] {
    try (5...9).map { nodes in
      let seed = RandomRunLegibilityTests.seed(nodes + name.count) % 100_000
      let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
      return (try scene(run) { $0.orientation = .right }, "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  /// Those above the last axis, each with the numbers that it stands for.
  private func discs(in scene: Scene) -> [(numbers: [Int], centre: Point)] {
    let bottom = boxes(in: scene) { $0.kind == .axis }.map(\.maxY).max() ?? 0
    return texts(in: scene) { $0.kind == .calloutDigit }.compactMap { _, text in
      let ends = text.string.split(separator: "–").compactMap { Int($0) }
      guard let first = ends.first, let last = ends.last, text.position.y < bottom else { return nil }
      return (Array(first...last), text.position - Point(0, 4))
    }
  }

  @Test(arguments: scenarios)
  func `every number stands once in the plots, on no line and no words`(name: String) throws {
    for (scene, call) in try strips(of: name) {
      let discs = discs(in: scene)
      let remarks = words(in: scene) { $0.kind == .calloutDigit }.compactMap { Int($0) }.max() ?? 0
      #expect(remarks > 0 && discs.flatMap(\.numbers).sorted() == Array(1...max(remarks, 1)), "\(call)")
      for item in scene.items where item.tag.kind == .arrow {
        guard case .stroke(let path, _) = item.shape, let box = path.bounds else { continue }
        // A line is one of the diagonals of its box.
        let ways = [(box.minY, box.maxY), (box.maxY, box.minY)].map {
          Segment(Point(box.minX, $0), Point(box.maxX, $1))
        }
        let way = ways.filter { path == .line($0.start, $0.end) || path == .line($0.end, $0.start) }
        #expect(way.allSatisfy { line in discs.allSatisfy { line.distance(to: $0.centre) > 8.5 } }, "\(call)")
      }
      #expect(!scene.lintFailures.contains { $0.hasPrefix("L1 ") || $0.hasPrefix("L3 ") }, "\(call)")
    }
  }

  @Test func `the number of a crash is at its cross, whichever lane that is on`() throws {
    var lanes: Set<Double> = []
    for (scene, call) in try strips(of: "swim-crash") + strips(of: "two-phase-commit-blocked") {
      let cross = try #require(boxes(in: scene) { $0.kind == .crash }.last).center
      #expect(discs(in: scene).contains { ($0.centre - cross).length < 40 }, "\(call)")
      lanes.insert(cross.y)
    }
    #expect(lanes.count > 2)
  }

  @Test func `the number of a victory is where the ribbon of the leader begins`() throws {
    for (scene, call) in try strips(of: "raft-leader-crash") {
      let lead = try #require(boxes(in: scene) { $0.kind == .ribbon && $0.style == "leader" }.last)
      #expect(discs(in: scene).contains { ($0.centre - Point(lead.minX, lead.center.y)).length < 56 }, "\(call)")
    }
  }

  @Test func `a number that lies on a lane points along it`() throws {
    var onLanes = 0
    for (scene, call) in try (Self.scenarios + ["raft-stale-read"]).flatMap(strips) {
      let lanes = boxes(in: scene) { $0.kind == .lane }
      let beaks = boxes(in: scene) { $0.style == "beak" }
      for (_, centre) in discs(in: scene) where lanes.contains(where: { abs($0.center.y - centre.y) < 1 }) {
        onLanes += 1
        #expect(beaks.contains { ($0.center - centre).length < 12 }, "\(call)")
      }
    }
    #expect(onLanes > 0)
  }

  @Test func `among three nodes the numbers stand in a row`() throws {
    let scene = try scene(run("raft-minority-partition", seed: 7))
    #expect(Set(discs(in: scene).map(\.centre.y)).count == 2 && boxes(in: scene) { $0.style == "pin" }.isEmpty)
  }
}
