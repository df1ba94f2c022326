import Scenarios
import Simulator
import Testing
import Timelines

struct IdleEventTests {
  private func scenario(_ events: [String], of system: String = "raft") throws -> Scenario {
    let text =
      "protocol: \(system)\nnodes: 5\nduration: 2s\nevents: [\(events.map { "{\($0)}" }.joined(separator: ", "))]"
    return try Scenario(reading: text, file: "s.yaml", name: "s")
  }

  @Test(arguments: ["raft", "bully", "store"], 0..<8 as Range<UInt64>)
  func `a fault is idle exactly if the run is the same without it`(system: String, seed: UInt64) throws {
    var random = Prng(seed: seed)
    let events = (1...10).map { step in
      let node = ["A", "B", "leader", "follower 4", "stopped"][random.draw(below: 5)]
      return "at: \(step * 90)ms, \(["crash", "restart", "pause", "resume", "wipe"][random.draw(below: 5)]): \(node)"
    }
    let whole = try scenario(events, of: system)
    let run = try whole.run(seed: seed)
    let idle = whole.idleEvents(in: run).map(\.directive)
    for (text, directive) in zip(events, whole.events) {
      let isSame = try scenario(events.filter { $0 != text }, of: system).run(seed: seed).events == run.events
      #expect(idle.contains(directive) == isSame, "\(text)")
    }
  }

  @Test func `random faults that happen less often than is asked for are told of`() throws {
    let text = "protocol: raft\nnodes: 3\nduration: 2s\nfaults: {crashes: 3..3, between: 0ms..600ms}"
    let scenario = try Scenario(reading: text, file: "s.yaml", name: "s")
    let outcomes = try (0..<40 as Range<UInt64>).map { seed in
      let run = try scenario.run(seed: seed)
      let isShort = run.events.count { $0.kind == .crash } < 3
      #expect(scenario.shortfalls(in: run).count == (isShort ? 1 : 0), "seed \(seed)")
      return isShort
    }
    #expect(Set(outcomes).count == 2)
  }

  @Test(arguments: [
    (["when: E crashes, note: never"], "that never happens"),
    (["at: 1ms, partition: [[leader, A], [others]]"], "cuts {A} | {B, C, D, E}"),
    (["at: 1s, pause: D", "at: 1.1s, propose: x=1, to: D"], "never taken"),
    (["at: 1s, crash: leader", "at: 1.01s, crash: leader"], "no leader is up"),
    (["at: 1ms, crash: leader", "at: 1ms, crash: A"], "or another of its kind"),
    (
      ["at: 1s, pause: D", "at: 1.1s, propose: x=1, to: D", "at: 1.2s, resume: D", "at: 1.3s, heal: all"], "no such cut"
    ),
  ])
  func `only the last event is named, and the words say why`(events: [String], words: String) throws {
    let scenario = try scenario(events)
    let idle = try scenario.idleEvents(in: scenario.run())
    #expect(idle.map(\.directive) == scenario.events.suffix(1) && idle.allSatisfy { $0.description.contains(words) })
  }
}
