import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// In random runs with many faults, a picture shows what its headline says, and nothing that is not so.
struct ManyFaultsTests: SpaceTimeCases {
  private typealias Case = (facts: RunFacts, scene: Scene, call: String)

  private func cases(_ names: [String], seeds: Int, where fits: (RunFacts) -> Bool = { _ in true }) throws -> [Case] {
    try names.flatMap { name in
      try (0..<seeds).compactMap { index in
        let seed = RandomRunLegibilityTests.seed(index + name.count) % 100_000
        let run = try run(name, seed: seed)
        let facts = RunFacts(of: run, in: library)
        return fits(facts) ? (facts, try scene(run), "\(name) --seed \(seed)") : nil
      }
    }
  }

  private static let elected = ["raft-swarm", "multi-paxos-swarm"]

  /// "A crashes; 255 ms later B leads": B.
  private func successor(in headline: String) -> Substring? {
    headline.firstMatch(of: /^\w+ crashes; .*later,? (\w+) leads$/)?.1
  }

  @Test func `the victory of which the headline speaks has a remark`() throws {
    var seen = 0
    for (facts, scene, call) in try cases(Self.elected, seeds: 150, where: { $0.outages.count > 2 }) {
      guard let leader = successor(in: scene.title) else { continue }
      let crash = try #require(facts.outages.first { $0.ledTerm != nil }).stretch.from
      let told = Caption(of: facts).callouts.filter { $0.at > crash && $0.text.plain.contains("\(leader) leads") }
      #expect(!told.isEmpty && scene.saysWhole("\(leader) leads"), "\(call): \(scene.title)")
      seen += 1
    }
    #expect(seen > 12)
  }

  @Test func `three nodes that fall again and again are no hairball`() throws {
    let storms = try cases(Self.elected, seeds: 120) { $0.nodes.count == 3 && $0.outages.count > 2 }
    for (_, scene, call) in storms { #expect(drawn(in: scene).count <= 60, "\(call)") }
    #expect(storms.count > 12)
  }

  @Test func `the words that a node is down stand where it is`() throws {
    var seen = 0
    // In this one two nodes come back just as the enlargement begins.
    let found = (try scene(run("raft-swarm", seed: 5_151)), "raft-swarm --seed 5151")
    let drawn = try cases(Self.elected, seeds: 120) { $0.outages.count > 2 }.map { ($0.scene, $0.call) }
    for (scene, call) in drawn + [found] {
      for (tag, text) in texts(in: scene, where: { $0.style == "happening" }) where text.string.hasSuffix("down") {
        guard text.string != "steps down" else { continue }
        let box = OrientedBox(text).bounds
        let dots = boxes(in: scene) { $0.kind == .lane && $0.style == "down" && $0.node == tag.node }
        #expect(
          dots.contains { $0.inset(by: -30).contains(box.center) && $0.maxX > box.center.x }, "\(call): \(text.string)")
        seen += 1
      }
    }
    #expect(seen > 12)
  }

  @Test func `a wall that is too short for its words is in the legend`() throws {
    var seen = 0
    for (_, scene, call) in try cases(Self.elected, seeds: 80, where: { !$0.cuts.isEmpty }) {
      func hasSliver(_ scene: Scene) -> Bool {
        boxes(in: scene) { $0.kind == .wall && $0.style?.hasPrefix("cut") == true }.contains { $0.width < 34 }
      }
      // The edge of an enlargement may leave a sliver of a long one.
      let isShort = hasSliver(overview(of: scene))
      let isExplained = words(in: scene) { $0.kind == .legendText }.contains { $0.hasSuffix("network cut") }
      #expect(isShort ? isExplained : !isExplained || hasSliver(scene), "\(call)")
      seen += isShort ? 1 : 0
    }
    #expect(seen > 5)
  }

  @Test func `a cut that begins as another ends has a wall of its own`() throws {
    let run = try run(
      written: """
        protocol: raft
        nodes: 3
        duration: 1500ms
        events:
          - {at: 400ms, partition: [[A, B], [C]]}
          - {at: 800ms, heal: all}
          - {at: 800ms, partition: [[A, B], [C]]}
          - {at: 1200ms, heal: all}
        """)
    let scene = try scene(run) { $0.enlargements = false }
    #expect(boxes(in: scene) { $0.kind == .wall && $0.style?.hasPrefix("cut") == true }.count == 2)
  }

  @Test func `a run without messages has no enlargement`() throws {
    let silent = try cases(["paxos-swarm"], seeds: 200) { $0.timeline.messages.isEmpty && !$0.outages.isEmpty }
    for (_, scene, call) in silent { #expect(!scene.saysWhole("enlarged"), "\(call)") }
    #expect(silent.count > 3)
  }

  @Test(arguments: [
    ("raft-election", "votesTwice", "votes twice"), ("pbft", "skipsCommit", "skips commit"),
    ("gossip-push", "forgetsItems", "forgets items"),
  ])
  func `a protocol that is broken on purpose is called so`(name: String, flaw: String, words: String) throws {
    func subtitle(_ run: Timeline) -> String { Caption(of: RunFacts(of: run, in: library)).subtitle }
    #expect(subtitle(try run(name, seed: 1, ["flaws": flaw])).contains("broken on purpose (\(words))"))
    #expect(!subtitle(try run(name, seed: 1)).contains("on purpose"))
  }

  @Test func `a description calls an election split that could be won, beside one that could not`() throws {
    var seen = 0
    for number in 0..<400 {
      let run = try run("raft-swarm", seed: RandomRunLegibilityTests.seed(number) % 100_000)
      let facts = RunFacts(of: run, in: library)
      let split = facts.elections.filter { $0.outcome == .split }
      let winnable = split.count(where: Episodes(of: facts).couldBeWon)
      guard winnable > 0, winnable < split.count else { continue }
      seen += 1
      #expect(Caption(of: facts).alt.contains(/(is|are) split/), "\(number)")
    }
    #expect(seen > 0)
  }

  @Test func `a witness is named, where there is one`() throws {
    #expect(try scene(run("raft-witness", seed: 1)).saysWhole("W as witness"))
    #expect(try !scene(run("raft-learner", seed: 1)).saysWhole("witness"))
  }
}
