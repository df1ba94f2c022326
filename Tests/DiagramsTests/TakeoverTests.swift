import Diagrams
import Dialects
import Facts
import Testing
import Timelines

@testable import Scenes

/// Among five to nine nodes a takeover gets the room, and what has no part in it makes way.
struct TakeoverTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10

  @Test func `most stories keep the pills of their voters`() throws {
    var (stories, whole) = (0, 0)
    for seed in 0..<UInt64(30) {
      let run = try ownRun(seed: seed, seconds: 2, ["at: 1s, crash: leader"])
      let scene = try scene(run)
      guard runsDown(scene) else { continue }
      stories += 1
      if !text(.legendText, in: scene).contains("not all are shown") { whole += 1 }
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(stories >= 15 && whole * 10 >= stories * 8, "\(whole) of \(stories)")
  }

  @Test func `commands between a takeover and the waking of the old leader are counted in a fold`() throws {
    var folded = 0
    for seed in Self.seeds {
      let events = ["at: 600ms, pause: leader", "at: 1050ms, propose: x=1, to: leader", "at: 1250ms, resume: stopped"]
      let scene = try scene(ownRun(seed: seed, nodes: 5, seconds: 2, events))
      guard runsDown(scene) else { continue }
      folded += 1
      #expect(text(.foldText, in: scene).contains("one command committed in"), "seed \(seed)")
      #expect(!text(.label, in: scene).contains("x=1"), "seed \(seed)")
    }
    #expect(folded >= 3)
  }

  @Test func `a leader that steps down as it wakes has one remark for both`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 3, ["at: 1s, pause: leader", "at: 1700ms, resume: stopped"])
      let remarks = try text(.note, in: scene(run))
      #expect(remarks.contains("wakes and steps down: "), "seed \(seed): \(remarks)")
      #expect(remarks.ranges(of: "wakes").count == 1, "seed \(seed): \(remarks)")
    }
  }

  @Test func `a lost vote is drawn where a remark tells of it, and not told with one that is given long after`() throws
  {
    let run = try ownRun(
      seed: 46_779, nodes: 5, seconds: 2, loss: 3,
      [
        "at: 476ms, pause: leader", "at: 792ms, propose: x=1, to: leader", "at: 946ms, propose: x=2, to: leader",
        "at: 1033ms, resume: stopped",
      ])
    let scene = try scene(run)
    let lost = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .yes }
    #expect(text(.note, in: scene).contains("the reply is lost") && lost.count == 2)
    #expect(drawn(in: scene).contains(Int(lost[0].message.index)))
  }

  @Test func `the headline adds up the gaps between primaries`() throws {
    for seed in Self.seeds {
      let events = ["at: 1s, pause: leader", "at: 1500ms, resume: stopped", "at: 2s, crash: leader"]
      let run = try ownRun(of: "viewstamped", seed: seed, seconds: 3, events)
      let sum = RunFacts(of: run, in: library).leaderless.reduce(Elapsed.zero) { $0 + $1.length }
      #expect(try scene(run).title.hasSuffix("\(sum) in all"), "seed \(seed)")
    }
  }

  @Test func `a window that nobody leads says so`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 2, ["at: 1s, crash: leader"])
      let scene = try scene(run) { ($0.from, $0.to) = (.milliseconds(10), .milliseconds(100)) }
      #expect(scene.title == "No leader from 10 ms to 100 ms", "seed \(seed)")
    }
  }
}
