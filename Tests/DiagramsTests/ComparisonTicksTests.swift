import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What the small runs of many nodes draw as ticks, since lines would stand upright.
struct ComparisonTicksTests: SpaceTimeCases {
  private func sheet(_ setting: String, _ values: [String], nodes: Int) throws -> (data: ComparisonData, scene: Scene) {
    let seed = RandomRunLegibilityTests.seed(nodes) % 100_000
    let data = Trial.data(
      try values.map { try Trial.run("raft-leader-crash", ["nodes": "\(nodes)", setting: $0], seed: seed) })
    var options = FigureOptions()
    // No row stops early.
    options.to = Instant(microseconds: 900_000)
    return (data, try ComparisonFigure.scene(data, .rows, of: .spaceTime, options, FixedTextMeasurer()))
  }

  private func ticks(_ style: String, in scene: Scene) -> [String?] {
    scene.items.filter { $0.tag.kind == .mark && $0.tag.style == style }.map(\.tag.node)
  }

  @Test(arguments: [6, 7, 8, 9, 12])
  func `every loss by chance is a tick at its receiver, and no vote is a line`(nodes: Int) throws {
    let (data, scene) = try sheet("loss", ["0", "20%"], nodes: nodes)
    let run = data.rows[1].run.timeline
    let lost = run.events.filter { $0.kind == .drop && $0.cause == .loss && $0.time.microseconds <= 900_000 }
    let (receivers, ticked) = (lost.map { run.name(run.message($0.message).target) }, ticks("round lost", in: scene))
    // Two may fall on one pixel.
    #expect(Set(ticked) == Set(receivers) && (lost.count * 2 / 3...lost.count).contains(ticked.count))
    #expect(drawn(in: scene).isEmpty && scene.saysWhole("lost on its way"))
    #expect(scene.messages.texture == lost.count && scene.messages.outside >= 0)
    #expect(scene.lintFailures == [])
  }

  @Test func `a run that loses more has more ticks, however many`() throws {
    let counts = try ["1%", "30%"].map { loss in
      let runs = try ["0", loss].map { try Trial.run("raft-twenty-seconds", ["loss": $0]) }
      return ticks("round lost", in: try Trial.scene(Trial.data(runs), .rows)).count
    }
    #expect(0 < counts[0] && 4 * counts[0] < counts[1])
  }

  @Test(arguments: 5...9)
  func `heartbeats are ticks only where runs differ in them`(nodes: Int) throws {
    let scene = try sheet("heartbeat", ["20ms", "100ms"], nodes: nodes).scene
    #expect(ticks("round", in: scene).count > 4 * nodes && scene.saysWhole(" received"))
    #expect(try ticks("round", in: sheet("loss", ["0", "1%"], nodes: nodes).scene).isEmpty)
  }
}
