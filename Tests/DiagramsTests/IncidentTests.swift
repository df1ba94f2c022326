import Diagrams
import Dialects
import Facts
import Testing
import Timelines

@testable import Scenes

/// A few faults in seconds of routine, with commands at any time: the picture is about the faults.
struct IncidentTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10
  private static let farCommands = (1...3).map { "at: \([700, 9_000, 11_000][$0 - 1])ms, propose: x=\($0), to: leader" }
  private static let leaderCut = ["at: 5s, partition: [[leader], [others]]", "at: 5500ms, heal: all"]

  private func remarks(in scene: Scene) -> String { words(in: scene) { $0.kind == .note }.joined(separator: " ") }

  private func legend(of scene: Scene) -> String { words(in: scene) { $0.kind == .legendText }.joined(separator: " ") }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `commands far from the only fault take no room, and are counted`(system: String) throws {
    for seed in Self.seeds {
      let scene = try scene(ownRun(of: system, seed: seed, seconds: 12, Self.leaderCut + Self.farCommands))
      let folds = words(in: overview(of: scene)) { $0.kind == .foldText }
      let wall = boxes(in: overview(of: scene)) { $0.kind == .wall }.map(\.width).max()
      #expect(wall ?? 0 > 150, "seed \(seed)")
      #expect(folds.count == 1 && folds[0].hasSuffix("two requests"), "seed \(seed): \(folds)")
      #expect(legend(of: scene).contains(/the first 4\.\d+ s, one command and/), "seed \(seed)")
      #expect(!remarks(in: scene).contains("committed"), "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a command that a cut is in force for keeps its place`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 2s, partition: [[etcd-1], [others]]", "at: 3s, propose: y=1, to: leader", "at: 4s, heal: all",
      ]
      let scene = try scene(ownRun(seed: seed, seconds: 12, events + Self.farCommands))
      #expect(words(in: scene) { _ in true }.contains { $0.contains("y=1") }, "seed \(seed)")
    }
  }

  @Test func `the story of a crash leaves far commands to its bands`() throws {
    for seed in Self.seeds {
      let scene = try scene(ownRun(seed: seed, nodes: 5, seconds: 12, ["at: 5s, crash: leader"] + Self.farCommands))
      let bands = words(in: scene) { $0.kind == .foldText && $0.style == "left out" }
      #expect(runsDown(scene), "seed \(seed)")
      #expect(bands.first?.hasSuffix("one command committed") == true, "seed \(seed): \(bands)")
      #expect(bands.last?.contains(": two more commands are committed") == true, "seed \(seed): \(bands)")
    }
  }

  @Test func `a story begins after the commands that are done when its leader falls`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 850ms, propose: x=1, to: leader", "at: 920ms, propose: x=2, to: leader", "at: 1s, crash: leader",
      ]
      let scene = try scene(ownRun(seed: seed, nodes: 5, seconds: 2, events))
      let bands = words(in: scene) { $0.kind == .foldText && $0.style == "left out" }
      #expect(bands.first?.hasSuffix("two commands committed") == true, "seed \(seed): \(bands)")
    }
  }

  @Test func `a change of the primary in a moment is not the headline of a long cut`() throws {
    var told = 0
    for seed in 0..<UInt64(30) {
      let events = ["at: 5s, partition: [[leader], [others]]", "at: 5160ms, heal: all"] + Self.farCommands
      let run = try ownRun(of: "viewstamped", seed: seed, seconds: 12, events)
      guard let gap = RunFacts(of: run, in: library).leaderless.last, gap.length < .milliseconds(15) else { continue }
      told += 1
      #expect(try scene(run).title.contains("no primary has a majority"), "seed \(seed)")
    }
    #expect(told >= 3)
  }

  @Test func `each of two takeovers has a remark, and the headline is not about the lesser alone`() throws {
    for seed in Self.seeds {
      let events = ["at: 2s, pause: leader", "at: 2400ms, resume: stopped", "at: 3s, crash: leader"]
      let run = try ownRun(seed: seed, seconds: 12, events + Self.farCommands)
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      for lead in facts.leaderships.dropFirst() {
        #expect(remarks(in: scene).contains("\(run.name(lead.node)) leads"), "seed \(seed)")
      }
      let gaps = facts.withoutWrites.dropFirst().map(\.length)
      let told = gaps[0] > gaps[1] * 2 ? gaps[0] : gaps[0] + gaps[1]
      #expect(scene.title.contains("\(told)"), "seed \(seed): \(scene.title)")
    }
  }

  @Test func `a write before the fault is not enlarged beside the takeover`() throws {
    for seed in Self.seeds {
      let events = ["at: 900ms, propose: x=1, to: leader", "at: 1s, pause: leader", "at: 1600ms, resume: stopped"]
      let run = try ownRun(seed: seed, seconds: 3, events)
      let (scene, facts) = (try scene(run) { $0.orientation = .right }, RunFacts(of: run, in: library))
      let (commit, lead) = (try #require(facts.commitments.first), try #require(facts.leaderships.last))
      #expect(isEnlarged(lead.node, at: lead.stretch.from, of: run, in: scene), "seed \(seed)")
      #expect(!isEnlarged(commit.node, at: commit.at, of: run, in: scene), "seed \(seed)")
    }
  }

  @Test func `of two changes of the primary, that with two primaries at once is enlarged under a headline about them`()
    throws
  {
    var told = 0
    for seed in Self.seeds {
      let later = ["at: 9s, partition: [[etcd-4, etcd-5], [others]]", "at: 9400ms, heal: all"]
      let run = try ownRun(
        of: "viewstamped", seed: seed, seconds: 12, loss: 2, Self.leaderCut + later + Self.farCommands)
      let (scene, lead) = (try scene(run), RunFacts(of: run, in: library).leaderships[1])
      guard scene.title.contains("at once") else { continue }
      told += 1
      #expect(isEnlarged(lead.node, at: lead.stretch.from, of: run, in: scene), "seed \(seed)")
    }
    #expect(told >= 5)
  }

  @Test func `a leader that was itself in the minority is not deposed by one who comes back`() throws {
    var deposed = 0
    for seed in 0..<UInt64(60) {
      let run = try ownRun(
        seed: seed, seconds: 2, ["at: 1s, partition: [[leader], [others]]", "at: 1160ms, heal: all"])
      let (scene, leads) = (try scene(run), RunFacts(of: run, in: library).leaderships)
      if leads.count > 1, leads[0].stretch.to < leads[1].stretch.from { deposed += 1 }
      #expect(!scene.title.contains("comes back") && !remarks(in: scene).contains("high term"), "seed \(seed)")
    }
    #expect(deposed >= 5)
  }

  @Test func `a leader that steps down as it wakes is not timed from the heal`() throws {
    for seed in Self.seeds {
      let events = Self.leaderCut + ["at: 5050ms, pause: leader", "at: 5600ms, resume: stopped"]
      let told = try remarks(in: scene(ownRun(seed: seed, seconds: 6, events + Self.farCommands.prefix(1))))
      #expect(told.contains("steps down") && !told.contains("after the heal"), "seed \(seed): \(told)")
    }
  }

  @Test func `a standstill has its length, and a lost heartbeat is no line in the overview`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 6, loss: 2, Self.leaderCut + Self.farCommands.prefix(1))
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      let gap = try #require(facts.withoutWrites.first { $0.from == .seconds(5) })
      #expect(words(in: scene) { $0.kind == .stripText }.contains { $0.hasSuffix("\(gap.length)") }, "seed \(seed)")
      let lost = run.events.filter {
        $0.kind == .drop && $0.cause == .loss && [.append, .ok].contains(run.message($0.message).messageClass)
      }
      #expect(drawn(in: overview(of: scene)).isDisjoint(with: lost.map { Int($0.message.index) }), "seed \(seed)")
    }
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `two nodes that come back from a minority depose the leader, and their attempts are told once`(system: String)
    throws
  {
    var headed = 0
    for seed in Self.seeds {
      let events = ["at: 1s, partition: [[follower 1, follower 2], [others]]", "at: 1800ms, heal: all"]
      let run = try ownRun(of: system, seed: seed, seconds: 3, events)
      let (scene, leads) = (try scene(run), RunFacts(of: run, in: library).leaderships)
      let (told, old) = (remarks(in: scene), try #require(leads.last { $0.stretch.from < .seconds(1) }))
      if scene.title.contains("deposes \(run.name(old.node))") { headed += 1 }
      #expect(
        told.ranges(of: "off from a majority").count <= 1 && !told.contains("more election"), "seed \(seed): \(told)")
      #expect(told.contains("steps down") && !told.contains("steps down, still"), "seed \(seed): \(told)")
    }
    // The call for a view may reach the primary by way of its own backups.
    #expect(headed >= Self.seeds.count - (system == "viewstamped" ? 2 : 0))
  }

  @Test(arguments: ["raft", "multi-paxos"])
  func `a leader is seen at work without a follower that has crashed`(system: String) throws {
    for seed in Self.seeds {
      let events = ["at: 1s, crash: follower 1", "at: 1500ms, restart: stopped"] + Self.farCommands.prefix(1)
      let run = try ownRun(of: system, seed: seed, seconds: 2, events)
      // A split vote at the start would be the lesson.
      guard RunFacts(of: run, in: library).elections.count == 1 else { continue }
      let (scene, futile) = (try scene(run), run.events.filter { $0.kind == .drop }.map { Int($0.message.index) })
      #expect(drawn(in: scene).intersection(futile).count == 1, "seed \(seed)")
      #expect(remarks(in: scene).contains("still reaches"), "seed \(seed)")
    }
  }

  @Test func `of three takeovers each cut has a remark and each lane its terms, and the subtitle counts no losses`()
    throws
  {
    for seed in Self.seeds {
      let cuts = [600, 2_200].flatMap {
        ["at: \($0)ms, partition: [[leader], [others]]", "at: \($0 + 450)ms, heal: all"]
      }
      let others = ["at: 400ms, propose: x=1, to: leader", "at: 1400ms, crash: leader", "at: 1900ms, restart: stopped"]
      let scene = try scene(ownRun(seed: seed, seconds: 3, cuts + others))
      let lanes = Set(texts(in: overview(of: scene)) { $0.kind == .laneName }.map(\.tag.node))
      #expect(Set(overview(of: scene).items.filter { $0.tag.kind == .pill }.map(\.tag.node)) == lanes, "seed \(seed)")
      #expect(remarks(in: scene).contains("The second cut"), "seed \(seed)")
      #expect(!words(in: scene) { $0.kind == .subtitle }.joined().contains("lost"), "seed \(seed)")
    }
  }

  @Test func `a stop between two first leaders is no cost of later faults`() throws {
    var contested = 0
    for seed in 0..<UInt64(200) {
      let events = ["at: 600ms, crash: leader", "at: 1200ms, crash: leader", "at: 500ms, propose: x=1, to: leader"]
      let run = try ownRun(of: "multi-paxos", seed: seed, seconds: 2, events)
      let stops = RunFacts(of: run, in: library).unwritable.dropFirst().map(\.from)
      guard stops.dropFirst() == [.milliseconds(600), .milliseconds(1_200)] else { continue }
      contested += 1
      #expect(try scene(run).title.hasPrefix("Two crashes: writes stop"), "seed \(seed)")
    }
    #expect(contested > 0)
  }

  @Test func `a replica that recovers an entry is not said to commit it`() throws {
    for seed in Self.seeds {
      let events = [
        "at: 600ms, crash: follower 1", "at: 800ms, propose: x=1, to: leader", "at: 1400ms, restart: stopped",
      ]
      let scene = try scene(ownRun(of: "viewstamped", seed: seed, seconds: 2, events)) { $0.orientation = .right }
      let labels = texts(in: scene) { $0.kind == .label && $0.node == "etcd-2" }.map(\.text.string)
      #expect(labels.contains("recovered") && !labels.contains("x=1 committed"), "seed \(seed): \(labels)")
    }
  }

  @Test func `a cut that no wall can show is a box round its lanes, which words or the legend explain`() throws {
    for seed in Self.seeds {
      let events = (0..<3).flatMap {
        ["at: \(600 + 500 * $0)ms, partition: [[leader], [others]]", "at: \(900 + 500 * $0)ms, heal: all"]
      }
      let scene = try scene(ownRun(seed: seed, seconds: 3, events + ["at: 400ms, propose: x=1, to: leader"]))
      #expect(!scene.items.contains { $0.tag.kind == .strip && $0.tag.style == "cut" }, "seed \(seed)")
      if scene.items.contains(where: { $0.tag.style == "enclosure" }) {
        #expect(words(in: scene) { [.label, .legendText].contains($0.kind) }.contains { $0.contains("cut off") })
      }
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }
}
