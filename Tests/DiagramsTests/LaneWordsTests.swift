import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// What a space-time picture shows of voters, and of messages that were not lost on the network.
struct LaneWordsTests {
  private func scene(_ timeline: Timeline, _ change: (inout FigureOptions) -> Void = { _ in }) throws -> Scene {
    var options = FigureOptions()
    change(&options)
    return try Figure.named("space-time").scene(RunFacts(of: timeline, in: library), options, FixedTextMeasurer())
  }

  private func words(in scene: Scene, where fits: (Scenes.Tag) -> Bool = { _ in true }) -> [String] {
    scene.items.compactMap { if case .text(let text) = $0.shape, fits($0.tag) { text.string } else { nil } }
  }

  @Test(arguments: FigureOptions.Orientation.allCases)
  func `the voters of a node stand under the name of its lane`(orientation: FigureOptions.Orientation) throws {
    // In a whole run, lanes that all go through one change only say who joins and leaves.
    func header(_ name: String, from: Instant? = .milliseconds(1)) throws -> [String] {
      let scene = try scene(ScenarioCatalog.scenario(named: name).run()) {
        ($0.orientation, $0.enlargements, $0.from) = (orientation, false, from)
      }
      return words(in: scene) { $0.style == "voters" && $0.kind == .roleWord && $0.node == "A" }
    }
    #expect(try header("raft-learner") == ["voters A B C", "then A B C D"])
    #expect(try header("raft-learner", from: Instant(microseconds: 400_000)) == ["voters A B C D"])
    #expect(try header("raft-joint-consensus").last == "then A D E")
    #expect(try header("raft-lease-read") == [])
  }

  @Test(arguments: FigureOptions.Orientation.allCases)
  func `a withheld message is crossed out at the instant of its sending`(orientation: FigureOptions.Orientation) throws
  {
    let timeline = try ScenarioCatalog.scenario(named: "reliable-broadcast-three").run()
    let message = try #require(timeline.messages.firstIndex { $0.lie == .withhold })
    let scene = try scene(timeline) { $0.orientation = orientation }
    let sendings = scene.truth.ends.filter { $0.message == message }.map(\.place)
    let crosses = scene.items.filter { $0.tag.kind == .lostCross && $0.tag.message == message }
    #expect(!crosses.isEmpty)
    for cross in crosses {
      guard case .stroke(let path, _) = cross.shape, let centre = path.bounds?.center else { continue }
      #expect(sendings.contains { abs(orientation == .down ? $0.y - centre.y : $0.x - centre.x) < 1 })
    }
  }

  @Test func `a message that waits for the disk of a node that crashes is unread, not lost`() throws {
    let yaml = """
      protocol: raft
      nodes: [A, B, C]
      duration: 135ms
      machines: {disk: 20ms..22ms}
      settings: {firstTimeouts: {A: 100ms, B: 480ms, C: 490ms}}
      events: [{at: 120ms, crash: B}]
      """
    let words = words(in: try scene(Scenario(reading: yaml, file: "s.yaml", name: "s").run(seed: 7)))
    #expect(words.contains("unread at a crash") && !words.contains("lost"))
  }
}
