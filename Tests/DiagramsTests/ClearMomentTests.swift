import Diagrams
import Dialects
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// The instant that decides is where most lines, signs and words meet. Nothing that could be spared lies on them, and what the headline
/// is about is there to be seen.
struct ClearMomentTests: SpaceTimeCases {
  @Test(arguments: [
    "raft-split-vote", "raft-leader-crash", "raft-replication", "raft-leader-isolated", "paxos-basic",
    "multi-paxos-steady", "multi-paxos-leader-crash",
  ])
  func `no word and no arrow of a client lies on a pale line`(name: String) throws {
    var count = 0
    for (_, scene, call) in try pictures(of: name, seeds: 3) {
      let pale = straightLines(in: scene) { $0.style == "backdrop" }.map(\.line)
      count += pale.count
      let covering = texts(in: scene) { $0.kind == .label }.map(\.text).filter {
        pale.contains(where: OrientedBox($0).isTouched)
      }
      #expect(covering.isEmpty, "\(call): \(covering.map(\.string))")
      let clients = straightLines(in: scene) { $0.kind == .mark && ["request", "response"].contains($0.style) }.map(
        \.line)
      #expect(!clients.contains { client in pale.contains { $0.distance(to: client.end) < 3 } }, "\(call)")
    }
    #expect(count > 5)
  }

  @Test(arguments: ["raft-replication", "multi-paxos-steady", "paxos-basic"])
  func `no line breaks an acknowledgement that is counted, but another consent`(name: String) throws {
    for (run, scene, call) in try pictures(of: name) where runsDown(scene) {
      let classes = scene.items.filter { $0.tag.kind == .arrow }.compactMap(\.tag.message).map {
        run.message(MessageID($0)).messageClass
      }
      #expect(classes.drop { $0 != .ok }.allSatisfy { $0 == .ok || $0 == .yes }, "\(call)")
    }
  }

  @Test func `among five nodes and more, a story of Zab has no line between two that only follow`() throws {
    var stories = 0
    for (run, scene, call) in try pictures(of: "zab-leader-crash", seeds: 6)
    where runsDown(scene) {
      stories += 1
      let leaders = RunFacts(of: run, in: library).leaderships.map(\.node)
      let messages = drawn(in: scene).map { run.message(MessageID($0)) }
      #expect(messages.allSatisfy { leaders.contains($0.source) || leaders.contains($0.target) }, "\(call)")
    }
    #expect(stories > 5)
  }

  @Test func `an inquiry that lacks a line says that it goes to all`() throws {
    var told = 0
    for (run, scene, call) in try pictures(of: "two-phase-commit-blocked", seeds: 6) where runsDown(scene) {
      let lanes = words(in: scene) { $0.kind == .laneName }
      let asked = drawn(in: scene).filter { run.text(run.message(MessageID($0)).type) == "inquiry" }
      let isNamed = !words(in: scene) { $0.kind == .label && $0.message.map(asked.contains) == true }.isEmpty
      // Neither the one who asks nor the manager, which is down, has a line. Eight lanes leave no room for a second line of words.
      guard isNamed, (1..<lanes.count - 2).contains(asked.count), lanes.count < 8 else { continue }
      told += 1
      #expect(words(in: scene) { $0.kind == .label }.contains { $0.hasSuffix("to all") }, "\(call)")
    }
    #expect(told > 0)
  }

  @Test func `a story of commands begins after the rivals of its first election have given up`() throws {
    var contests = 0
    for (run, scene, call) in try pictures(of: "raft-replication", seeds: 8) where runsDown(scene) {
      let facts = RunFacts(of: run, in: library)
      let ends = facts.elections.flatMap(\.candidacies).compactMap(\.end)
      guard ends.count > 1, scene.saysWhole("the first"), let asked = facts.requests.first?.at,
        ends.allSatisfy({ $0 + .milliseconds(5) < asked })
      else { continue }
      contests += 1
      #expect(!scene.saysWhole("from the new leader"), "\(call)")
    }
    #expect(contests > 3)
  }

  @Test(arguments: [("raft-overwritten-entry", "overwritten", "x=2"), ("raft-stale-read", "reads 1", "x=1")])
  func `the command that a deposed leader wrongly holds is a cell on its lane`(
    name: String, headline: String, command: String
  ) throws {
    let pictures = try pictures(of: name).filter { $0.scene.title.contains(headline) }
    let shown = pictures.count { run, scene, _ in
      let first = run.name(RunFacts(of: run, in: library).leaderships[0].node)
      return words(in: scene) { $0.style == "entry" && $0.node == first }.contains("has \(command)")
    }
    #expect(pictures.count > 6 && shown >= pictures.count - 1)
  }

  @Test func `the row of a duel has the ballots that its headline counts, and none after the decision`() throws {
    var duels = 0
    for (run, scene, call) in try pictures(of: "paxos-duelling", seeds: 6) where scene.title.contains("ballots duel") {
      let facts = RunFacts(of: run, in: library)
      let decision = try #require(facts.decided.first)
      let late = facts.elections.filter { $0.start > decision.at + .milliseconds(2) }.map { "b\($0.term.number)" }
      duels += late.count.signum()
      #expect(Set(words(in: scene) { $0.kind == .pillText }).isDisjoint(with: late), "\(call)")
    }
    #expect(duels > 2)
  }

  @Test func `two enlargements side by side have their axes at one height`() throws {
    var pairs = 0
    for (_, scene, call) in try pictures(of: "zab-leader-crash", seeds: 8) + pictures(of: "raft-client-retry", seeds: 4)
    {
      let grounds = boxes(in: scene) { $0.style == "enlarged" }
      pairs += grounds.count / 2
      #expect(Set(grounds.map(\.maxY)).count <= 1, "\(call)")
    }
    #expect(pairs > 10)
  }

  @Test func `rounds of routine after the last incident take no third of an overview`() throws {
    for (run, scene, call) in try pictures(of: "raft-stale-read") {
      let above = overview(of: scene)
      let lanes = boxes(in: above) { $0.kind == .lane }
      let (start, end) = (try #require(lanes.map(\.minX).min()), try #require(lanes.map(\.maxX).max()))
      let last = try #require(boxes(in: above) { $0.kind == .pill }.map(\.center.x).max())
      #expect(RunFacts(of: run, in: library).leaderships.count < 2 || (end - last) * 3 < end - start, "\(call)")
    }
  }

  @Test(arguments: ["raft", "multi-paxos"])
  func `a refusal calls no term newer that is the deposed leader’s own`(system: String) throws {
    var refusals = 0
    for seed in 0..<30 as Range<UInt64> {
      let events = ["at: 500ms, partition: [[follower 1, follower 2], [others]]", "at: 850ms, heal: all"]
      let run = try ownRun(of: system, seed: seed, seconds: 2, events)
      let (facts, scene) = (RunFacts(of: run, in: library), try scene(run))
      for lead in facts.leaderships {
        guard let message = lead.deposedBy, run.message(message).messageClass == .no else { continue }
        let label = words(in: scene) { $0.kind == .label && $0.message == Int(message.index) }.joined()
        refusals += label.isEmpty ? 0 : 1
        #expect(!label.hasSuffix("\(facts.dialect.short(lead.term)) is newer"), "seed \(seed)")
      }
    }
    #expect(refusals > 2)
  }

  @Test func `a ribbon that goes on in the next term does not have the tally of the first alone`() throws {
    let text = """
      protocol: raft
      nodes: 7
      duration: 1000ms
      network: {latency: 10ms..30ms, loss: 15%}
      events: [{at: 293ms, crash: leader}]
      """
    let above = overview(of: try scene(run(written: text, seed: 979)))
    // E has one vote in t2, and three in t3.
    #expect(Set(words(in: above) { $0.kind == .roleWord && $0.node == "E" }) == ["candidate"])
  }

  @Test func `a split vote of which an overview draws no line has its tallies in the ribbons`() throws {
    let above = overview(of: try scene(run("raft-client-retry", seed: 51_557, ["nodes": "7"])))
    #expect(words(in: above) { $0.kind == .roleWord }.count { $0.hasSuffix("3 of 7 votes") } == 2)
  }
}
