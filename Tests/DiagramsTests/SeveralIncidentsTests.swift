import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Of several faults under a leader, a picture tells what each comes to, and enlarges that which costs the majority.
struct SeveralIncidentsTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6
  private static let threeCrashes = (0..<3).map { "at: \(600 + 200 * $0)ms, crash: follower 1" }

  @Test func `the round that is enlarged is one without a majority`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, nodes: 5, seconds: 3, Self.threeCrashes)
      let scene = try scene(run) { $0.orientation = .right }
      let sends = run.events.filter { $0.kind == .send && drawn(in: scene).contains(Int($0.message.index)) }
      #expect(!sends.isEmpty && sends.allSatisfy { $0.time > .milliseconds(980) }, "seed \(seed)")
      #expect(text(.roleWord, in: overview(of: scene)).contains("cannot commit"), "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `each crash of a follower says what is left, and the same count is not told twice`() throws {
    let notes = text(.note, in: try scene(ownRun(seed: 1, nodes: 5, seconds: 3, Self.threeCrashes)))
    #expect(notes.contains("still reaches four of five") && notes.contains("still reaches three of five"))
    let turns = (0..<3).flatMap {
      ["at: \(600 + 500 * $0)ms, crash: follower \($0 + 1)", "at: \(850 + 500 * $0)ms, restart: stopped"]
    }
    #expect(
      text(.note, in: try scene(ownRun(seed: 1, nodes: 5, seconds: 3, turns))).ranges(of: "still reaches").count == 1)
  }

  @Test func `where the names of the fallen are too long for a headline, it counts them`() throws {
    let title = try scene(
      ownRun(seed: 1, nodes: 5, seconds: 3, Self.threeCrashes.map { $0.replacing("0ms", with: "7ms") })
    )
    .title
    #expect(title == "With three nodes down, no majority from 1.01 s to the end")
  }

  @Test func `a few rounds between two faults are not torn out, however quick the network`() throws {
    for seed in Self.seeds {
      let text = """
        protocol: raft
        nodes: [A, B, C, D, E]
        duration: 3500ms
        network: {latency: 1ms..3ms}
        events: [\(Self.threeCrashes.map { "{\($0)}" }.joined(separator: ", "))]
        """
      let above = overview(of: try scene(run(written: text, seed: seed)))
      #expect(words(in: above) { $0.kind == .foldText }.count < 2, "seed \(seed)")
    }
  }

  @Test func `a victory is not timed from the crash of a leader that was cut off before`() throws {
    for seed in Self.seeds {
      let events = ["at: 700ms, partition: [[leader], [others]]", "at: 780ms, crash: leader"]
      let notes = text(.note, in: try scene(ownRun(seed: seed, seconds: 2, events)))
      #expect(notes.contains("without writes") && !notes.contains("’s crash"), "seed \(seed)")
      #expect(!notes.contains("Followers are not told"), "seed \(seed)")
    }
  }

  @Test func `the band below a story says when what it stands for happens`() throws {
    let scene = try scene(ownRun(seed: 0, seconds: 2, ["at: 700ms, crash: leader", "at: 1400ms, restart: stopped"]))
    #expect(words(in: scene) { $0.style == "left out" }.last?.hasSuffix("is back at 1400 ms") == true)
  }

  @Test func `that band gives no one instant for several commits`() throws {
    let commands = [1200, 1700, 1710].map { "at: \($0)ms, propose: x=\($0), to: leader" }
    for seed in Self.seeds {
      let scene = try scene(ownRun(seed: seed, seconds: 3, ["at: 700ms, crash: leader"] + commands))
      #expect(!words(in: scene) { $0.style == "left out" }.contains { $0.contains("committed at") }, "seed \(seed)")
    }
  }

  @Test func `two nodes that come back at once have a length each`() throws {
    let events = ["at: 600ms, crash: follower 1", "at: 900ms, crash: follower 1", "at: 1200ms, restart: stopped"]
    let notes = text(.note, in: try scene(ownRun(seed: 2, nodes: 5, seconds: 2, events)))
    #expect(notes.contains("are back after 300 ms and 600 ms"))
  }

  @Test func `the legend says what a no-op is, where one is drawn`() throws {
    let events = ["at: 700ms, crash: leader"]
    let (with, without) = (
      try scene(ownRun(of: "raft-service", seed: 0, seconds: 2, events)), try scene(ownRun(seed: 0, seconds: 2, events))
    )
    #expect(text(.legendText, in: with).contains("no-op: ") && !text(.legendText, in: without).contains("no-op"))
    let asked = try scene(ownRun(seed: 0, seconds: 2, ["at: 700ms, propose: mode=no-op, to: leader"]))
    #expect(!text(.legendText, in: asked).contains("empty entry"))
  }
}
