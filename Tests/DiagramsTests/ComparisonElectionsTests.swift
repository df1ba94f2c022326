import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What the small runs of many nodes show of their elections, held against their events.
struct ComparisonElectionsTests: SpaceTimeCases {
  /// Two runs of one random seed, of which the first splits its votes often; both are drawn to their ends or to 900 ms.
  private func sheet(nodes: Int) throws -> (runs: [Timeline], scene: Scene) {
    let seed = RandomRunLegibilityTests.seed(nodes) % 100_000
    let runs = try ["150ms..155ms", "150ms..300ms"].map {
      try Trial.run("raft-failover", ["nodes": "\(nodes)", "electionTimeout": $0], seed: seed)
    }
    var options = FigureOptions()
    options.to = Self.end
    let scene = try ComparisonFigure.scene(Trial.data(runs), .rows, of: .spaceTime, options, FixedTextMeasurer())
    return (runs.map(\.timeline), scene)
  }

  private static let end = Instant(microseconds: 900_000)

  private func nodes(withMark style: String, in scene: Scene) -> [String] {
    scene.items.filter { $0.tag.kind == .mark && $0.tag.style == style }.compactMap(\.tag.node).sorted()
  }

  @Test(arguments: 5...12)
  func `a dot stands for each vote that a winner has when it wins`(count: Int) throws {
    let (runs, scene) = try sheet(nodes: count)
    let voters = runs.flatMap { run in
      run.events.filter { $0.kind == .state && $0.role == .leader && $0.time <= Self.end }.flatMap { victory in
        run.events.filter { $0.kind == .receive && $0.node == victory.node && $0.time <= victory.time }
          .map { run.message($0.message) }.filter { $0.messageClass == .yes && $0.term == victory.term }
          .map { run.name($0.source) }
      }
    }
    #expect(voters.count >= 3 * (count / 2) && nodes(withMark: "vote", in: scene) == voters.sorted())
    #expect(drawn(in: scene).isEmpty && scene.saysWhole("elects the winner"))
    #expect(scene.lintFailures == [])
  }

  @Test func `a notch stands where a candidate stands again, and words under each split vote`() throws {
    var (notches, splits) = (0, 0)
    for count in 5...12 {
      let (runs, scene) = try sheet(nodes: count)
      func stands(forMoreThan least: Int64) -> [String] {
        runs.flatMap { run in
          run.nodeIDs.flatMap { node in
            let states = run.events.filter { $0.kind == .state && $0.node == node && $0.time <= Self.end }
            // A candidacy of a moment has no room for one.
            return states.indices.dropFirst().filter { place in
              let end = place + 1 < states.count ? states[place + 1].time : Self.end
              return states[place - 1].role == .candidate && states[place].role == .candidate
                && end - states[place].time > Elapsed(microseconds: least)
            }.map { _ in run.name(node) }
          }
        }
      }
      let (again, marked) = (stands(forMoreThan: 5_000), nodes(withMark: "stands again", in: scene))
      for name in runs[0].nodes {
        let bounds = again.count { $0 == name }...stands(forMoreThan: 0).count { $0 == name }
        #expect(bounds.contains(marked.count { $0 == name }), "\(name) of \(count) nodes")
      }
      let split = runs.flatMap { RunFacts(of: $0, in: library).elections }.count {
        $0.outcome == .split && $0.start <= Self.end
      }
      // Where one has no room, a row has their number.
      let told = words(in: scene) { $0.style == "no winner" }.reduce(0) {
        $0 + (Int($1.prefix(while: \.isNumber)) ?? 1)
      }
      #expect(told == split, "\(count) nodes")
      (notches, splits) = (notches + again.count, splits + told)
    }
    #expect(notches > 20 && splits > 8)
  }
}
