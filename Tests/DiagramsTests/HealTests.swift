import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What the heal of the only cut brings about is told and enlarged, to its end.
struct HealTests: SpaceTimeCases {
  private static let followerCut = ["at: 600ms, partition: [[etcd-2], [others]]", "at: 1300ms, heal: all"]

  private func lanes(aboveIn scene: Scene) -> [String] {
    texts(in: overview(of: scene)) { $0.kind == .laneName }.map(\.text).sorted { $0.position.y < $1.position.y }.map(
      \.string)
  }

  /// The runs in which the first leader outlasts the cut, and one other lead follows.
  private func comebacks(in system: String) throws -> [(run: Timeline, old: Leadership, new: Leadership, seed: UInt64)]
  {
    let found = try (0..<20 as Range<UInt64>).compactMap { seed -> (Timeline, Leadership, Leadership, UInt64)? in
      let run = try ownRun(of: system, seed: seed, seconds: 2, Self.followerCut)
      let facts = RunFacts(of: run, in: library)
      guard facts.leaderships.count == 2, facts.leaderships[0].node != NodeID(1),
        facts.leaderships[0].stretch.to > facts.cuts[0].stretch.to
      else { return nil }
      return (run, facts.leaderships[0], facts.leaderships[1], seed)
    }
    #expect(found.count >= 8)
    return found
  }

  @Test(arguments: ["raft", "raft-service", "multi-paxos"])
  func `the deposition and the vote that elects the next leader are both enlarged`(system: String) throws {
    for (run, old, new, seed) in try comebacks(in: system) {
      let scene = try scene(run)
      expectTruth(of: scene, "seed \(seed)")
      // Why all refuse is the rarer lesson.
      guard !scene.saysWhole(" refuse ") else { continue }
      #expect(isEnlarged(old.node, at: old.stretch.to, of: run, in: scene), "seed \(seed)")
      #expect(isEnlarged(new.node, at: new.stretch.from, of: run, in: scene), "seed \(seed)")
    }
  }

  @Test func `a request that deposes has its refusal, though another node grants it`() throws {
    let text = """
      protocol: raft
      nodes: [A, B, C, D, E, F, G, H]
      duration: 1755ms
      events:
        - {at: 470ms, propose: "x=1", to: leader}
        - {at: 612ms, partition: [[G, H], [others]]}
        - {at: 1300ms, propose: "x=2", to: leader}
        - {at: 1303ms, heal: all}
      """
    let scene = try scene(run(written: text, seed: 2791))
    #expect(words(in: scene) { $0.kind == .label }.contains { $0.hasPrefix("no") && $0.contains("log") })
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `a leader that outlasts the cut stands right above the wall`(system: String) throws {
    for (run, old, _, seed) in try comebacks(in: system) {
      #expect(try lanes(aboveIn: scene(run)).suffix(2) == [run.name(old.node), "etcd-2"], "seed \(seed)")
    }
  }

  @Test func `a replica that comes back with a higher view is named, and the heal is told with the deposition`() throws
  {
    var named = 0
    for (run, old, _, seed) in try comebacks(in: "viewstamped") {
      let facts = RunFacts(of: run, in: library)
      let caption = Caption(of: facts)
      let remarks = caption.callouts.map(\.text.plain)
      let delay = old.stretch.to - facts.cuts[0].stretch.to
      #expect(
        remarks.contains { $0.hasPrefix("\(run.name(old.node)) steps down \(delay) after the heal") }, "seed \(seed)")
      #expect(!remarks.contains { $0.hasPrefix("Healed") }, "seed \(seed)")
      named += caption.headline.hasPrefix("etcd-2 comes back with a higher view") ? 1 : 0
    }
    #expect(named >= 6)
  }

  @Test func `headline and strip of Zab have one length, and the old leader is seen to join`() throws {
    let events = ["at: 600ms, partition: [[leader], [others]]", "at: 1300ms, heal: all"]
    var joins = 0
    for seed in 0..<10 as Range<UInt64> {
      let facts = RunFacts(of: try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, events), in: library)
      let (caption, stop) = (Caption(of: facts), try #require(facts.unwritable.last))
      guard !caption.headline.contains("still believes") else { continue }
      #expect(caption.headline.contains(" \(stop.length)"), "seed \(seed): \(caption.headline)")
      let reopening = caption.callouts.contains { $0.at == stop.to && $0.text.plain.contains("may broadcast") }
      #expect(reopening, "seed \(seed)")
      joins += caption.callouts.count { $0.text.plain.contains(/joins .* after the heal/) }
    }
    #expect(joins >= 5)
  }

  @Test func `a verdict long before the heal is enlarged with the probe that has led to it`() throws {
    let events = ["at: 200ms, partition: [[etcd-2], [others]]", "at: 1300ms, heal: all"]
    for seed in 0..<10 as Range<UInt64> {
      let scene = try scene(ownRun(of: "swim", seed: seed, seconds: 2, events))
      func verdicts(in scene: Scene) -> Int { words(in: scene) { $0.style == "stage" }.count { $0.hasSuffix("dead") } }
      #expect(verdicts(in: scene) > verdicts(in: overview(of: scene)), "seed \(seed)")
      // The wait between the two is a tear.
      #expect(words(in: scene) { $0.kind == .foldText }.contains { $0.contains("suspicion") }, "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test func `a proposer that was cut off is seen to adopt the value of its rival`() throws {
    let events = [
      "at: 5ms, partition: [[etcd-1], [others]]", "at: 10ms, propose: x, to: etcd-1",
      "at: 90ms, propose: y, to: etcd-3",
      "at: 300ms, heal: all",
    ]
    for seed in 0..<10 as Range<UInt64> {
      let run = try ownRun(of: "paxos", seed: seed, seconds: 1, events)
      let facts = RunFacts(of: run, in: library)
      #expect(Caption(of: facts).headline.hasPrefix("etcd-3 decides y; etcd-1, asked for x,"), "seed \(seed)")
      let proposal = try #require(facts.leaderships.last).stretch.from
      #expect(try isEnlarged(NodeID(0), at: proposal, of: run, in: scene(run)), "seed \(seed)")
    }
  }

  @Test func `the refutation of SWIM has its line, and one that says alive ends a ribbon`() throws {
    var alive = 0
    for seed in 0..<20 as Range<UInt64> {
      // The earlier heal comes about as soon as the verdict.
      let events = ["at: 200ms, partition: [[etcd-2], [others]]", "at: \(seed < 10 ? 950 : 760)ms, heal: all"]
      let run = try ownRun(of: "swim", seed: seed, seconds: 2, events)
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      let suspect = try #require(Caption(of: facts).suspect)
      let refutation = try #require(
        facts.milestones.first { $0.node == suspect && run.text($0.text).contains("refutes") })
      let news = run.events.first { $0.kind == .receive && $0.node == refutation.node && $0.time == refutation.at }
      #expect(drawn(in: scene).contains(Int(try #require(news).message.index)), "seed \(seed)")
      #expect(drawn(in: scene).contains { run.text(run.messages[$0].type) == "ping-req" }, "seed \(seed)")
      for (tag, text) in texts(in: scene, where: { $0.kind == .label }) where text.string.hasSuffix("is alive") {
        guard let arrival = run.events.first(where: { $0.kind == .receive && Int($0.message.index) == tag.message })
        else { continue }
        let steps = facts.milestones.filter { $0.node == arrival.node && $0.at == arrival.time && $0.peer == suspect }
        #expect(steps.contains { run.text($0.text).contains(/is alive|no longer suspects/) }, "seed \(seed)")
        alive += 1
      }
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(alive >= 5)
  }
}
