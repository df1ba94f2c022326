import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Where writes stop, the picture says why, blames nothing else, and has the number of its headline.
struct CauseOfStandstillTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<8

  private func postMortem(_ run: Timeline) throws -> Scene {
    try Figure.named("post-mortem").scene(RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
  }

  @Test func `two standstills have their causes in the headline, and the deposition among them its remark`() throws {
    var count = 0
    for seed in Self.seeds {
      let events = [
        "at: 500ms, partition: [[follower 1], [others]]", "at: 1200ms, heal: all", "at: 2200ms, crash: leader",
      ]
      let run = try run(
        written: "{protocol: raft, nodes: 5, duration: 3s, events: [{\(events.joined(separator: "}, {"))}]}", seed: seed
      )
      let scene = try scene(run)
      guard scene.title.contains("in all") else { continue }
      count += 1
      #expect(scene.title.contains(" is deposed, then "), "seed \(seed): \(scene.title)")
      #expect(text(.note, in: scene).contains(" steps down"), "seed \(seed)")
    }
    #expect(count > 1)
  }

  @Test func `a headline on a lost majority has the length that the row of writes has`() throws {
    for seed in Self.seeds {
      let events = ["at: 600ms, partition: [[etcd-1, etcd-2, etcd-3], [others]]", "at: 1200ms, heal: all"]
      let run = try ownRun(seed: seed, nodes: 6, seconds: 3, events)
      let gap = try #require(RunFacts(of: run, in: library).unwritable.first { $0.from == .milliseconds(600) })
      let title = try scene(run).title
      #expect(title.hasSuffix("\(gap.length)") || gap.length < .milliseconds(613), "seed \(seed): \(title)")
    }
  }

  @Test func `the fault that is one too many says so`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 600ms, partition: [[follower 3, follower 4], [others]], oneWay: true", "at: 800ms, pause: follower 1",
        "at: 900ms, heal: all",
      ]
      let remarks = text(.note, in: try scene(ownRun(seed: seed, nodes: 5, seconds: 2, events)))
      #expect(remarks.contains("No node reaches a majority for 100 ms"), "seed \(seed): \(remarks)")
    }
  }

  @Test func `rivals who are refused for their logs split no vote`() throws {
    let text = """
      protocol: raft
      nodes: 5
      duration: 330ms
      settings:
        electionTimeout: 150ms..300ms
        firstTimeouts: {A: 20ms, B: 21ms, C: 290ms, D: 290ms, E: 290ms}
        logs: {A: "1", B: "1", C: 1 1, D: 1 1, E: 1 1}
      """
    for seed in Self.seeds {
      let facts = RunFacts(of: try run(written: text, seed: seed), in: library)
      let first = try #require(facts.elections.first)
      guard first.outcome == .split else { continue }
      #expect(!Episodes(of: facts).isSplit(first), "seed \(seed)")
      return
    }
    Issue.record("no election of the two is over")
  }

  @Test func `a post-mortem does not blame a cut among those who are cut off already`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 600ms, partition: [[leader, follower 1], [others]]", "at: 620ms, partition: [[leader], [others]]",
      ]
      let title = try postMortem(ownRun(of: "multi-paxos", seed: seed, nodes: 5, seconds: 1, events)).title
      #expect(!title.contains("another cut"), "seed \(seed): \(title)")
    }
  }

  @Test func `a replica that recovers behind a cut is no part of a majority`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 500ms, partition: [[etcd-1, etcd-2, etcd-3, etcd-4], [others]]", "at: 550ms, crash: etcd-4",
        "at: 560ms, crash: etcd-7", "at: 800ms, restart: etcd-4", "at: 1300ms, heal: all",
      ]
      let facts = RunFacts(of: try ownRun(of: "viewstamped", seed: seed, nodes: 7, seconds: 2, events), in: library)
      #expect(facts.lapsesOfMajority.map(\.stretch.length) == [.milliseconds(750)], "seed \(seed)")
    }
  }

  @Test(arguments: [false, true])
  func `a one-way cut is a box round its lanes, above every shade`(isPostMortem: Bool) throws {
    for seed in Self.seeds {
      let events = [
        "at: 500ms, partition: [[follower 1], [others]], oneWay: true", "at: 700ms, crash: leader",
        "at: 1200ms, heal: all",
      ]
      let run = try ownRun(seed: seed, seconds: 2, events)
      let scene = try isPostMortem ? postMortem(run) : scene(run) { $0.orientation = .right }
      let box = try #require(scene.items.firstIndex { $0.tag.style == "enclosure" }, "seed \(seed)")
      #expect(!scene.items[box...].contains { $0.tag.style == "longest interruption" }, "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `rounds to nodes that are down are folded, whatever becomes of them on the way`() throws {
    var count = 0
    for seed in Self.seeds {
      let run = try ownRun(
        seed: seed, nodes: 3, seconds: 2, loss: 10, ["at: 900ms, crash: follower 1", "at: 900ms, crash: follower 1"])
      let facts = RunFacts(of: run, in: library)
      guard facts.leaderships.last?.stretch.isOpen == true else { continue }
      let scene = try scene(run) { ($0.from, $0.to) = (.milliseconds(1_000), .milliseconds(1_600)) }
      #expect(drawn(in: scene).count <= 6, "seed \(seed)")
      count += 1
    }
    #expect(count > 3)
  }

  @Test func `a window does not enlarge routine, nor draw the scraps of a round under its first pills`() throws {
    for seed in Self.seeds {
      let run = try ownRun(
        seed: seed, nodes: 7, seconds: 2, ["at: 1000ms, pause: follower 1", "at: 1040ms, crash: follower 2"])
      let round = try #require(
        run.events.first {
          $0.kind == .send && $0.time > .milliseconds(600) && run.message($0.message).messageClass == .append
        })
      let from = round.time + .milliseconds(2)
      let scene = try scene(run) { ($0.from, $0.to, $0.orientation) = (from, .milliseconds(1_300), .right) }
      let plain = try self.scene(run) {
        ($0.from, $0.to, $0.orientation, $0.gist) = (from, .milliseconds(1_300), .right, false)
      }
      #expect(!plain.saysWhole("enlarged"), "seed \(seed)")
      // Among key messages, the round that finds a node down is no routine.
      let futile = run.events.filter { $0.kind == .drop && $0.cause == .down }.map { Int($0.message.index) }
      #expect(!scene.saysWhole("enlarged") || !drawn(in: scene).isDisjoint(with: futile.prefix(1)), "seed \(seed)")
      #expect(!drawn(in: scene).contains(Int(round.message.index)), "seed \(seed)")
    }
  }
}
