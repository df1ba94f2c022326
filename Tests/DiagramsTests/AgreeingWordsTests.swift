import Diagrams
import Dialects
import Facts
import Telling
import Testing
import Timelines

@testable import Scenes

/// A reader holds the parts of a picture against each other: headline, subtitle, strip, tears, remarks and legend agree.
struct AgreeingWordsTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10
  private static let leaderCut = ["at: 1s, partition: [[leader], [others]]", "at: 1600ms, heal: all"]

  @Test(arguments: [["at: 1s, crash: leader"], leaderCut, leaderCut + ["at: 3s, crash: leader"]])
  func `a subtitle counts no message as lost that a fault of which it tells has stopped`(events: [String]) throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 8, loss: 4, events)
      let strays = run.events.count { $0.kind == .drop && $0.cause == .loss }
      let subtitle = try text(.subtitle, in: scene(run))
      let told = subtitle.firstMatch(
        of: /(\d+) (?:of [\d,]+ messages are|messages) lost(?: besides| on the way|, and \w+ more at a cut)/)
      #expect(told.flatMap { Int($0.1) } == strays, "seed \(seed): \(subtitle)")
    }
  }

  @Test func `a sum is that of the lengths in the strip, or says that it is only about that`() throws {
    var rough = 0
    for seed in 0..<UInt64(24) {
      let events = ["at: 1s, pause: leader", "at: 1500ms, resume: stopped", "at: 2s, crash: leader"]
      let scene = try scene(ownRun(seed: seed, seconds: 3, events)) { $0.orientation = .right }
      let lengths = text(.stripText, in: scene).matches(of: /([\d.]+) ms/).compactMap { Int($0.1) }
      guard let sum = scene.title.firstMatch(of: /for (about )?(\d+) ms in all/), lengths.count == 2 else { continue }
      #expect((lengths[0] + lengths[1] == Int(sum.2)) == (sum.1 == nil), "seed \(seed): \(scene.title), \(lengths)")
      if sum.1 != nil { rough += 1 }
    }
    #expect(rough >= 2)
  }

  @Test func `a victory beside a stale leader tells the time without writes that the strip has`() throws {
    var told = 0
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 3, Self.leaderCut)
      let (remarks, facts) = (try text(.note, in: scene(run)), RunFacts(of: run, in: library))
      let standstill = try #require(facts.withoutWrites.first { $0.from == .seconds(1) })
      #expect(!remarks.contains("leads at"), "seed \(seed): \(remarks)")
      if remarks.contains("after \(standstill.length) without writes") { told += 1 }
    }
    #expect(told >= 7)
  }

  @Test func `a tear does not pass for the whole time without a leader`() throws {
    var torn = 0
    for seed in 0..<UInt64(40) {
      let run = try ownRun(seed: seed, nodes: 5, seconds: 2, ["at: 1s, crash: leader"])
      for fold in try words(in: scene(run), where: { $0.kind == .foldText }) where fold.contains("with no leader") {
        torn += 1
        #expect(fold.contains("ms more with no leader"), "seed \(seed)")
      }
    }
    #expect(torn >= 3)
  }

  @Test func `a cut that takes nothing more from a leader is told by whom it parts`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 1s, partition: [[leader], [others]]", "at: 1050ms, partition: [[follower 1], [others]]",
        "at: 1700ms, heal: all",
      ]
      let report = RunFacts(of: try ownRun(seed: seed, seconds: 3, events), in: library).report
      #expect(report.contains(/The second cut\.\W+etcd-\d is parted from/), "seed \(seed)")
    }
  }

  @Test func `the refusal that deposes a leader names its term`() throws {
    var named = 0
    for seed in Self.seeds {
      let events = ["at: 1s, partition: [[follower 1], [others]]", "at: 1600ms, heal: all"]
      let run = try ownRun(seed: seed, seconds: 3, events)
      let lead = try #require(RunFacts(of: run, in: library).leaderships.last { $0.stretch.from < .seconds(1) })
      guard case .steppedDown(_, let cause?) = lead.ending, run.message(cause).messageClass == .no else { continue }
      let label = try words(in: scene(run)) { $0.kind == .label && $0.message == Int(cause.index) }
      if label.contains(where: { $0.contains("\(run.message(cause).term)") }) { named += 1 }
      #expect(!label.contains { $0.contains("stale") }, "seed \(seed)")
    }
    #expect(named >= 4)
  }

  @Test func `the legend does not blame the network for a message to a node that is down`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, nodes: 5, seconds: 2, ["at: 1s, crash: follower 1"])
      let legend = try words(in: scene(run)) { $0.kind == .legendText }
      #expect(legend.contains("lost: sent to a node that is down") && !legend.contains("lost"), "seed \(seed)")
    }
  }

  @Test func `the edges of an overview cut no command in two`() throws {
    for seed in Self.seeds {
      // One of them is on its way at every instant at which the overview may begin.
      let commands = (0..<22).map { "at: \(1_550 + 15 * $0 + Int(seed))ms, propose: x=\($0), to: leader" }
      let events = ["at: 2s, partition: [[leader], [others]]", "at: 2500ms, heal: all"]
      let run = try ownRun(seed: seed, seconds: 4, stride(from: 0, to: 22, by: 2).map { commands[$0] } + events)
      let signs = try overview(of: scene(run)).items.filter { $0.tag.kind == .mark }.map(\.tag.style)
      #expect(signs.count { $0 == "request" } == signs.count { $0 == "response" }, "seed \(seed): \(signs)")
    }
  }
}
