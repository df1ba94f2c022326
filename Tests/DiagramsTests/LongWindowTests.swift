import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// A window of many rounds is drawn like a run of that length, and a node that comes back is seen to find its leader.
struct LongWindowTests: SpaceTimeCases {
  /// Five to nine nodes.
  private static let seeds: Range<UInt64> = 0..<5
  private static let cut = ["at: 600ms, partition: [[etcd-1, etcd-2], [others]]", "at: 1300ms, heal: all"]

  private func scene(_ run: Timeline, from: Int64, to: Int64) throws -> Scene {
    try scene(run) { ($0.from, $0.to) = (.milliseconds(from), .milliseconds(to)) }
  }

  private func messages(_ numbers: Set<Int>, of run: Timeline) -> [Message] {
    numbers.map { run.message(MessageID($0)) }
  }

  private func notes(_ code: String, in run: Timeline) -> [Event] {
    run.events.indices.filter { run.events[$0].kind == .note && run.code(ofEvent: $0).map(run.text) == code }
      .map { run.events[$0] }
  }

  @Test(arguments: ["raft", "multi-paxos", "zab-ensemble"])
  func `a long window on a follower that falls has one round, and its axis reaches both ends`(system: String) throws {
    for seed in Self.seeds {
      let run = try ownRun(of: system, seed: seed, seconds: 2, ["at: 800ms, crash: follower 1"])
      let scene = try scene(run, from: 600, to: 1_300)
      #expect((run.nodes.count / 2..<2 * run.nodes.count).contains(drawn(in: scene).count), "seed \(seed)")
      #expect(scene.truth.axis == 600_000...1_300_000 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a window on a takeover has no round of the leader that falls, and is a story of nine nodes too`() throws {
    var stories = 0
    for seed in 0..<6 as Range<UInt64> {
      let run = try ownRun(seed: seed, nodes: 8 + Int(seed % 2), seconds: 2, ["at: 800ms, crash: leader"])
      let (scene, old) = (try scene(run, from: 600, to: 1_300), RunFacts(of: run, in: library).leaderships[0].node)
      #expect(messages(drawn(in: scene), of: run).allSatisfy { $0.source != old }, "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
      guard runsDown(scene) else { continue }
      #expect(texts(in: scene) { $0.kind == .roleWord }.contains { $0.tag.node == run.name(old) }, "seed \(seed)")
      stories += 1
    }
    #expect(stories > 2)
  }

  @Test func `a node that is down as a window begins answers its leader when it is back`() throws {
    for seed in Self.seeds {
      let run = try ownRun(seed: seed, seconds: 2, ["at: 500ms, crash: follower 1", "at: 1s, restart: stopped"])
      let (scene, back) = (try scene(run, from: 700, to: 1_400), RunFacts(of: run, in: library).outages[0].node)
      let lines = messages(drawn(in: scene), of: run)
      #expect(
        lines.contains { $0.source == back } && lines.allSatisfy { $0.source == back || $0.target == back },
        "seed \(seed)")
    }
  }

  @Test func `a leader stands beside its wall, and its rounds are seen to die there`() throws {
    var seen = 0
    for seed in 0..<10 as Range<UInt64> {
      let run = try ownRun(seed: seed, seconds: 2, Self.cut)
      let (scene, leader) = (try scene(run, from: 450, to: 1_000), RunFacts(of: run, in: library).leaderships[0].node)
      guard leader.index > 1 else { continue }
      let stopped = messages(drawn(in: overview(of: scene)), of: run).filter {
        $0.source == leader && $0.target.index < 2
      }
      #expect(stopped.count > 3 && scene.lintFailures.isEmpty, "seed \(seed)")
      seen += 1
    }
    #expect(seen > 3)
  }

  @Test func `lines to nodes that are down do not make a story`() throws {
    for seed in Self.seeds {
      let events = ["at: 400ms, crash: leader", "at: 1100ms, crash: leader"]
      let run = try ownRun(of: "viewstamped", seed: seed, nodes: 5, seconds: 2, events)
      #expect(try !runsDown(scene(run, from: 1_000, to: 1_800)), "seed \(seed)")
    }
  }

  @Test func `votes for a candidacy that is over as a window begins are no key messages`() throws {
    var late = 0
    for seed in 0..<10 as Range<UInt64> {
      let run = try ownRun(
        seed: seed, seconds: 2, ["at: 600ms, crash: leader", "at: 1100ms, propose: x=1, to: leader"])
      let from = RunFacts(of: run, in: library).leaderships[1].stretch.from + .microseconds(100)
      let scene = try scene(run) { ($0.from, $0.to) = (from, .milliseconds(1_400)) }
      late += run.events.count { $0.kind == .receive && $0.time > from && run.message($0.message).messageClass == .yes }
      #expect(!messages(drawn(in: scene), of: run).contains { $0.messageClass == .yes }, "seed \(seed)")
    }
    #expect(late > 5)
  }

  @Test(arguments: ["raft", "viewstamped"])
  func `a window that begins amid a takeover enlarges that, and no later command`(system: String) throws {
    var enlarged = 0
    for seed in Self.seeds {
      let events = ["at: 600ms, pause: leader", "at: 1s, propose: x=1, to: leader", "at: 1200ms, resume: stopped"]
      let run = try ownRun(of: system, seed: seed, nodes: 7, seconds: 2, events)
      let next = RunFacts(of: run, in: library).leaderships[1]
      let scene = try scene(run) {
        ($0.from, $0.to, $0.orientation) = (next.stretch.from - Elapsed.milliseconds(7), .milliseconds(1_190), .right)
      }
      guard scene.items.contains(where: { $0.tag.style == "funnel" }) else { continue }
      #expect(isEnlarged(next.node, at: next.stretch.from, of: run, in: scene), "seed \(seed)")
      enlarged += 1
    }
    #expect(enlarged > 1)
  }

  // MARK: Zab

  @Test func `behind a cut a Zab node says once that it still looks, and then that it follows again`() throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, Self.cut)
      let (searches, returns) = (notes("asks-again", in: run), notes("rejoins", in: run))
      #expect(
        searches.map(\.node.index).sorted() == [0, 1] && returns.map(\.node.index).sorted() == [0, 1], "seed \(seed)")
      #expect(searches.allSatisfy { $0.time < .milliseconds(1_300) }, "seed \(seed)")
      #expect(returns.allSatisfy { $0.time > .milliseconds(1_300) }, "seed \(seed)")
      let calm = try ownRun(of: "zab-ensemble", seed: seed, seconds: 1, [])
      #expect(notes("asks-again", in: calm).isEmpty && notes("rejoins", in: calm).isEmpty, "seed \(seed)")
    }
  }

  @Test(arguments: [false, true])
  func `the way back to a Zab leader is enlarged whole, and the first election is not drawn`(isWindow: Bool) throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, Self.cut)
      let scene = try isWindow ? scene(run, from: 1_100, to: 1_600) : scene(run)
      let back = try #require(notes("rejoins", in: run).first)
      let lines = messages(drawn(in: scene), of: run)
      let own = lines.filter { $0.source == back.node || $0.target == back.node }.map { run.text($0.type) }
      #expect(Set(own).isSuperset(of: ["notification", "FOLLOWERINFO", "NEWLEADER"]), "seed \(seed)")
      #expect(isEnlarged(back.node, at: back.time, of: run, in: scene), "seed \(seed)")
      #expect(!lines.contains { $0.messageClass == .ask } && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `the reports to a new Zab leader share a label`() throws {
    var reports = 0
    for seed in Self.seeds {
      let events = ["at: 600ms, partition: [[leader], [others]]", "at: 1400ms, heal: all"]
      let run = try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, events)
      let scene = try scene(run)
      reports += messages(drawn(in: scene), of: run).count { run.text($0.type) == "FOLLOWERINFO" }
      #expect(words(in: scene) { $0.kind == .label }.count { $0.hasPrefix("FOLLOWERINFO") } <= 1, "seed \(seed)")
    }
    #expect(reports > 10)
  }
}
