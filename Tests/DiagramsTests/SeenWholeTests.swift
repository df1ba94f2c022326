import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Where a picture follows one node or one moment, a reader still sees what the others do, and has nothing to convert or to guess.
struct SeenWholeTests: SpaceTimeCases {
  private func hairlines(in scene: Scene) -> [(message: Int, line: Segment)] {
    straightLines(in: scene) { $0.style == "mesh" }.map { ($0.tag.message ?? -1, $0.line) }
  }

  /// From top to bottom.
  private func lanes(in scene: Scene) -> [String] {
    texts(in: scene) { $0.kind == .laneName }.sorted { $0.text.position.y < $1.text.position.y }.compactMap(\.tag.node)
  }

  @Test(arguments: ["pbft", "reliable-broadcast", "fast-paxos"])
  func `where all tell all, whatever makes a node decide is an arrow or a hairline`(name: String) throws {
    let stories = try pictures(of: name, seeds: 1).filter { runsDown($0.scene) }
    try #require(stories.count > 2)
    for (run, scene, call) in stories {
      let ends = Set(
        run.events.filter { $0.kind == .decide || $0.kind == .commit }.map {
          [Int64($0.node.index), $0.time.microseconds]
        })
      let causes = run.events.filter {
        $0.kind == .receive && ends.contains([Int64($0.node.index), $0.time.microseconds])
      }
      let shown = drawn(in: scene).union(meshed(in: scene))
      #expect(causes.count >= run.nodes.count && shown.isSuperset(of: causes.map { Int($0.message.index) }), "\(call)")
      #expect(scene.saysWhole("\(scene.messages.texture) other messages") && scene.messages.texture > 5, "\(call)")
    }
  }

  @Test(arguments: ["pbft", "reliable-broadcast"])
  func `a hairline touches no word, and no lane but its own`(name: String) throws {
    for (run, scene, call) in try pictures(of: name, seeds: 1) where runsDown(scene) {
      let (words, lanes) = (texts(in: scene) { $0.kind == .label }, texts(in: scene) { $0.kind == .laneName })
      let touching = hairlines(in: scene).filter { number, line in
        let message = run.message(MessageID(number))
        let others = lanes.filter { ![message.source, message.target].map(run.name).contains($0.tag.node) }
        return words.contains { OrientedBox($0.text).isTouched(by: line) }
          || others.contains { (line.bounds.minX - 3...line.bounds.maxX + 3).contains($0.text.position.x) }
      }
      #expect(!hairlines(in: scene).isEmpty && touching.isEmpty, "\(call)")
    }
  }

  @Test(arguments: [
    "duplication: 20%",
    "links: [{from: B, to: G, latency: 150ms}, {from: C, to: G, latency: 150ms}, {from: D, to: G, latency: 150ms}]",
  ])
  func `the legend counts as many messages as have hairlines`(network: String) throws {
    let file = """
      protocol: reliable-broadcast
      nodes: 7
      duration: 1s
      network: {latency: 8ms..12ms, \(network)}
      events: [{at: 10ms, propose: x=1, to: A}]
      """
    let scenes = try (0..<6).map { try scene(run(written: file, seed: $0)) }.filter { $0.messages.texture > 0 }
    try #require(!scenes.isEmpty)
    for scene in scenes {
      // One that leaves at the very end has no room.
      let count = meshed(in: scene).count
      #expect((count...count + 2).contains(scene.messages.texture) && scene.messages.folded >= 0)
    }
  }

  @Test func `no acceptance in the overview of a duel leaves from under the pill of a higher ballot`() throws {
    var answers = 0
    for seed in 0..<40 as Range<UInt64> {
      let run = try run("paxos-duelling", seed: seed, ["nodes": "\(5 + seed % 5)", "latency": "3ms..20ms"])
      let scene = try scene(run)
      guard scene.saysWhole("none of them prepares"), case let above = overview(of: scene) else { continue }
      let pills = texts(in: above) { $0.kind == .pillText }.filter { $0.tag.node == lanes(in: above)[1] }
      try #require(pills.count > 1, "seed \(seed)")
      for (tag, line) in straightLines(in: above, where: { $0.kind == .arrow }) {
        guard let number = tag.message, case let message = run.message(MessageID(number)), message.messageClass == .ok
        else { continue }
        answers += 1
        let covering = pills.filter {
          OrientedBox($0.text).grown(by: 4, lengthwise: 2).bounds.minX < line.start.x
            && line.start.x < $0.text.position.x + 12
        }
        #expect(covering.allSatisfy { $0.text.string == "b\(message.term.number)" }, "seed \(seed)")
      }
    }
    #expect(answers > 5)
  }

  @Test func `a fast decision says how many it takes`() throws {
    let stories = try pictures(of: "fast-paxos").filter { runsDown($0.scene) }
    #expect(stories.count > 6 && stories.count { !$0.scene.saysWhole("three quarters") } <= 1)
  }

  @Test func `above the ballot that decides a duel, one acceptor is seen to answer every proposal`() throws {
    var duels = 0
    for (run, scene, call) in try pictures(of: "paxos-duelling", seeds: 3)
    where scene.saysWhole("enlarged ") && !scene.saysWhole("The whole duel") {
      duels += 1
      let above = overview(of: scene)
      let (upper, decided) = (lanes(in: above), try #require(run.events.first { $0.kind == .decide }))
      let answers = run.events.filter { event in
        guard event.kind == .receive, event.time <= decided.time else { return false }
        let message = run.message(event.message)
        return run.name(message.source) == upper[1] && [.no, .ok].contains(message.messageClass)
      }
      #expect(upper.count == 3 && answers.count > 2, "\(call)")
      #expect(drawn(in: above).isSuperset(of: answers.map { Int($0.message.index) }), "\(call)")
      #expect(isEnlarged(decided.node, at: decided.time, of: run, in: scene), "\(call)")
      let lower = lanes(in: scene).dropFirst(3).filter(upper.contains)
      #expect(lower == upper.filter(lower.contains) && lower.contains(upper[1]), "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
    }
    #expect(duels > 6)
  }

  @Test(arguments: ["raft-failover", "raft-leader-crash"])
  func `as a rule, a takeover among seven or eight nodes has a lane for each`(name: String) throws {
    let stories = try pictures(of: name, seeds: 4).filter { runsDown($0.scene) && (7...8).contains($0.run.nodes.count) }
    let bundled = stories.filter { lanes(in: $0.scene).count < $0.run.nodes.count }.map(\.call)
    #expect(stories.count > 5 && bundled.count * 3 <= stories.count, "\(bundled)")
  }

  @Test func `a blocked commit among eight or nine nodes is a story as a rule`() throws {
    let many = try pictures(of: "two-phase-commit-blocked", seeds: 6).filter { $0.run.nodes.count > 7 }
    let strips = many.filter { !runsDown($0.scene) }.map(\.call)
    #expect(strips.count * 4 <= many.count, "\(strips)")
  }

  @Test func `a client that asks three times among many nodes has a lane`() throws {
    let retried = try pictures(of: "raft-client-retry", seeds: 4).filter { $0.scene.title.contains("three times") }
    let without = retried.filter { !$0.scene.items.contains { $0.tag.style == "client" } }.map(\.call)
    #expect(retried.count > 5 && without == [])
  }

  @Test(arguments: ["etcd", "raft-stale-read"])
  func `a leader whose election is not enlarged says by how many votes it has won`(name: String) throws {
    var told = 0
    for (run, scene, call) in try pictures(of: name, seeds: 1) {
      let lead = try #require(RunFacts(of: run, in: library).leaderships.last)
      guard let said = text(.roleWord, in: scene).firstMatch(of: /won with (\d+) of (\d+) votes/) else { continue }
      told += 1
      let votes = run.events.filter { $0.kind == .receive && $0.node == lead.node && $0.time <= lead.stretch.from }
        .map { run.message($0.message) }.filter { $0.messageClass == .yes && $0.term == lead.term }
      #expect(Int(said.1) == Set(votes.map(\.source)).count + 1 && Int(said.2) == run.nodes.count, "\(call)")
      #expect(!isEnlarged(lead.node, at: lead.stretch.from, of: run, in: scene), "\(call)")
    }
    #expect(told > 2)
  }

  @Test(arguments: ["etcd", "raft-flapping-link"])
  func `an overview of a few seconds has the unit of its enlargement`(name: String) throws {
    for (_, scene, call) in try pictures(of: name, seeds: 1) {
      let units = words(in: scene) { $0.kind == .tick }.filter(["s", "ms"].contains)
      #expect(units == ["ms", "ms"], "\(call)")
    }
  }

  @Test func `where links fail again and again, the legend names the ticks between leaders`() throws {
    let strips = try pictures(of: "raft-flapping-link", seeds: 1).filter { _, scene, _ in
      boxes(in: scene) { $0.kind == .strip && $0.style == "none" }.contains { $0.width < 6 }
    }
    #expect(strips.count > 2 && strips.allSatisfy { $0.scene.saysWhole("writes: nobody, briefly") })
  }

  @Test func `every change of view that an enlargement shows to end has the line that ends it`() throws {
    var ends = 0
    for (run, scene, call) in try pictures(of: "viewstamped-view-change", seeds: 2) where scene.saysWhole("enlarged ") {
      let lead = try #require(RunFacts(of: run, in: library).leaderships.last)
      let below = lanes(in: scene).dropFirst(lanes(in: overview(of: scene)).count)
      for event in run.events where event.kind == .receive && below.contains(run.name(event.node)) {
        guard run.text(run.message(event.message).type) == "StartView", run.message(event.message).source == lead.node
        else { continue }
        ends += 1
        #expect(isEnlarged(event.node, at: event.time, of: run, in: scene), "\(call): \(run.name(event.node))")
      }
    }
    #expect(ends > 20)
  }

  @Test func `the one rival that a higher ballot outbids has a remark`() throws {
    var rivals = 0
    for (run, scene, call) in try pictures(of: "multi-paxos-leader-crash", seeds: 8)
    where !runsDown(scene) && run.nodes.count > 5 {
      let facts = RunFacts(of: run, in: library)
      let failed = facts.elections.filter { $0.start > facts.outages[0].stretch.from && $0.outcome == .failed }
      guard failed.count == 1, case let rival = run.name(failed[0].candidates[0]),
        scene.items.contains(where: { $0.tag.kind == .ribbon && $0.tag.node == rival })
      else { continue }
      rivals += 1
      #expect(text(.note, in: scene).contains("no majority"), "\(call)")
    }
    #expect(rivals > 2)
  }
}
