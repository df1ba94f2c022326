import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

struct QuorumsTests {
  private func run(_ name: String, seed: UInt64? = nil, _ overrides: [Override] = []) throws -> Timeline {
    try ScenarioCatalog.scenario(named: name).run(seed: seed, overrides: overrides)
  }

  private func scene(_ timeline: Timeline, _ options: FigureOptions = FigureOptions()) throws -> Scene {
    try Figure.named("quorums").scene(RunFacts(of: timeline, in: library), options, FixedTextMeasurer())
  }

  private func texts(_ scene: Scene) -> [String] {
    scene.items.compactMap { item in if case .text(let text) = item.shape { text.string } else { nil } }
  }

  /// "election t1 A: A B", with the late ones in brackets.
  private func lines(_ name: String) throws -> [String] {
    let timeline = try run(name)
    return Quorums(of: timeline, in: library.dialect(of: timeline.header)).all.map { quorum in
      let names = { (nodes: [NodeID]) in nodes.map { timeline.name($0) }.joined(separator: " ") }
      let late = quorum.late.isEmpty ? "" : " (\(names(quorum.late)))"
      let value = timeline.text(quorum.value)
      return "\(quorum.kind) \(quorum.term) \(timeline.name(quorum.decider))\(value.isEmpty ? "" : " \(value)"): "
        + names(quorum.members) + late
    }
  }

  // MARK: Pictures

  @Test(arguments: ["raft-figure-8", "paxos-duelling"])
  func `a row for each quorum and a disc for each node in it`(name: String) throws {
    try expectSnapshot(scene(run(name)).dump(), named: "quorums-\(name).scene.txt")
  }

  @Test(arguments: 0..<UInt64(4))
  func `a write from before a window has the replicas down that were so then`(seed: UInt64) throws {
    let events = "[{at: 50ms, crash: C}, {at: 100ms, propose: x=1, to: A}, {at: 400ms, propose: get x, to: B}]"
    let text = "protocol: quorum-store\nnodes: 5\nduration: 1s\nsettings: {copies: 5}\nevents: \(events)"
    var options = FigureOptions()
    options.from = .milliseconds(300)
    let scene = try scene(Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed), options)
    #expect(Set(scene.items.filter { $0.tag.kind == .mark && $0.tag.node == "C" }.map(\.tag.style)) == ["down"])
  }

  @Test func `two quorums that share no node are hatched and named`() throws {
    let scene = try scene(run("raft-swarm", seed: 682, [Override("flaws", "halfQuorum")]))
    #expect(scene.title.hasPrefix("Two quorums share no node: "))
    #expect(
      scene.items.contains { item in
        if case .hatch = item.shape { item.tag.style == "breach" } else { false }
      })
    #expect(texts(scene).contains { $0.contains("share no node") })
  }

  @Test(arguments: ["three-phase-commit", "paxos-commit"], 0..<UInt64(12))
  func `whoever ends a transaction by its own count has a row`(system: String, seed: UInt64) throws {
    let timeline = try run(system + "-swarm", seed: seed)
    let rows = Quorums(of: timeline, in: library.dialect(of: timeline.header)).all
    let steps = timeline.events.indices.filter { timeline.code(ofEvent: $0).map(timeline.text) == "terminates" }
    for step in steps.map({ timeline.events[$0] }) {
      #expect(rows.contains { $0.decider == step.node && $0.at == step.time })
    }
    if !rows.isEmpty { #expect(try scene(timeline).lintFailures.isEmpty) }
  }

  @Test func `the sides of a cut that end three-phase commit differently share no node`() throws {
    let scene = try scene(run("three-phase-commit-partition"))
    #expect(scene.title.hasPrefix("Two quorums share no node: "))
    #expect(scene.title.contains("commits") && scene.title.contains("aborts"))
  }

  @Test func `two sides that both abort are no breach, and a timeout is called so`() throws {
    let text = """
      protocol: three-phase-commit
      nodes: 5
      duration: 1s
      network: {latency: 10ms}
      events: [{at: 10ms, propose: transfer, to: A}, {at: 21ms, partition: [[A], [others]]}]
      """
    let scene = try scene(Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 1))
    #expect(scene.title == "Two quorums share no node: A aborts at a timeout, B aborts")
    #expect(!scene.items.contains { $0.tag.style == "breach" })
  }

  // MARK: Counted by hand

  @Test func `the votes and oks that had arrived count, and no others`() throws {
    #expect(
      try lines("raft-replication") == [
        "election t1 A: A C (B)", "commit t1 A x=1: A B (C)", "commit t1 A y=2: A B (C)",
      ])
    #expect(try lines("raft-split-vote") == ["election t2 B: A B (C)"])
    // What S1 wrote in t2 and t4 was never committed: S5 overwrote it (Raft, Figure 8).
    #expect(
      try lines("raft-figure-8") == [
        "election t2 S1: S1 S2 S3 (S4 S5)", "election t3 S5: S3 S4 S5", "election t4 S1: S1 S2 S4 (S3)",
        "election t5 S5: S2 S4 S5 (S3)", "commit t5 S5 five: S3 S4 S5 (S2)",
      ])
    #expect(try lines("paxos-basic") == ["promises t1 A: A C (B)", "acceptance t1 A x: A C (B)"])
  }

  // MARK: Swarms

  private static let swarms = ["raft-swarm", "paxos-swarm", "multi-paxos-swarm"]

  /// A program goes on as soon as a majority has answered, so that counting one answer too many or too few would show.
  @Test(arguments: swarms, [UInt64(0), 100, 200, 300])
  func `in a correct run every quorum is a bare majority and any two share a node`(name: String, from: UInt64) throws {
    var pairs = 0
    for seed in from..<from + 50 {
      let timeline = try run(name, seed: seed)
      let quorums = Quorums(of: timeline, in: library.dialect(of: timeline.header))
      #expect(quorums.untold == 0)
      for quorum in quorums.all {
        let isExact = name != "multi-paxos-swarm" || quorum.kind != .commit
        let majority = timeline.nodes.count / 2 + 1
        #expect(
          isExact ? quorum.members.count == majority : quorum.members.count >= majority,
          "\(name) seed \(seed) \(quorum)")
      }
      let overlap = QuorumOverlap(quorums.all)
      if let least = overlap.least {
        pairs += 1
        #expect(least >= 1, "\(name) seed \(seed)")
      }
    }
    #expect(pairs > 10)
  }

  @Test(arguments: [
    ("raft-swarm", "halfQuorum"), ("paxos-swarm", "halfIsEnough"), ("multi-paxos-swarm", "halfIsEnough"),
  ])
  func `with half of the nodes for a quorum some two share none`(name: String, flaw: String) throws {
    var apart = 0
    for seed in UInt64(0)..<60 {
      let timeline = try run(name, seed: seed, [Override("flaws", flaw)])
      let quorums = Quorums(of: timeline, in: library.dialect(of: timeline.header)).all
      let half = max(1, timeline.nodes.count / 2)
      #expect(quorums.allSatisfy { $0.members.count >= half }, "\(name) seed \(seed)")
      if QuorumOverlap(quorums).least == 0 { apart += 1 }
    }
    #expect(apart > 0)
  }

  /// The slow twin: for each leader, all that was received before, looked through from the start.
  @Test(arguments: 0..<30 as Range<UInt64>)
  func `elections agree with a count from the start for each of them`(seed: UInt64) throws {
    let timeline = try run("raft-swarm", seed: seed)
    var expected: [[NodeID]] = []
    for (place, event) in timeline.events.enumerated() where event.kind == .state && event.role == .leader {
      let voters = timeline.nodeIDs.filter { node in
        node == event.node
          || timeline.events[..<place].contains { earlier in
            guard earlier.kind == .receive else { return false }
            let message = timeline.message(earlier.message)
            return message.source == node && message.target == event.node && message.term == event.term
              && timeline.text(message.type) == "RequestVoteReply" && message.messageClass == .yes
          }
      }
      expected.append(voters)
    }
    #expect(
      Quorums(of: timeline, in: library.dialect(of: timeline.header)).all.filter { $0.kind == .election }.map(\.members)
        == expected)
  }

  @Test(arguments: 0..<40 as Range<UInt64>)
  func `a read has R nodes and a write W, and they meet where R + W > N`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let copies = 2 + random.below(5)
    let (reads, writes) = (1 + random.below(copies), 1 + random.below(copies))
    let settings = [
      ("nodes", copies + random.below(3) * 9 + 1), ("copies", copies), ("reads", reads), ("writes", writes),
    ]
    let timeline = try run("quorum-store", seed: seed, settings.map { Override($0, "\($1)") })
    let quorums = Quorums(of: timeline, in: library.dialect(of: timeline.header)).all
    #expect(quorums.map(\.kind) == [.write, .read] && quorums.map(\.members.count) == [writes, reads])
    let scene = try scene(timeline)
    let shared = quorums[0].shared(with: quorums[1]).count
    #expect(shared >= reads + writes - copies)
    #expect(scene.title.hasPrefix(reads + writes > copies ? "R + W > N: " : "R + W ≤ N"))
    #expect(scene.items.count { $0.tag.kind == .connector && $0.tag.style == "thread" } == shared)
    #expect(scene.items.contains { $0.tag.style == "breach" } == (shared == 0))
    #expect(scene.lintFailures == [])
  }

  @Test func `the quorum of a transaction is everybody`() throws {
    #expect(try scene(run("two-phase-commit")).title == "The quorum is everybody: TM decides commit")
    #expect(
      try scene(run("two-phase-commit", [Override("unwilling", "C")])).title.hasSuffix(
        "C refuses, and TM decides abort"))
  }

  @Test(arguments: [5, 9, 13, 26, 40, 59], ["", "etcd-production-", "東京のデータセンターの第"])
  func `many nodes with any names have a column each`(count: Int, stem: String) throws {
    let plain = try run("raft-election", [Override("nodes", "\(count)"), Override("duration", "400ms")])
    let scene = try scene(plain.renamed((1...count).map { "\(stem)\($0)" }))
    #expect(Set(scene.items.filter { $0.tag.kind == .mark }.compactMap(\.tag.node)).count == count)
    #expect(scene.lintFailures == [])
  }

  // MARK: Forms

  @Test func `the pair with the least in common tells most, first of all one that shares nothing`() throws {
    func quorum(_ term: Int, _ nodes: [Int], _ kind: Quorum.Kind = .election) -> Quorum {
      Quorum(kind, at: .zero, term: Term(term), decider: NodeID(nodes[0]), members: nodes.map { NodeID($0) })
    }
    let fine = QuorumOverlap([quorum(1, [0, 1, 2]), quorum(1, [0, 1, 2], .commit), quorum(2, [2, 3, 4])])
    #expect(fine.pair?.first == 1 && fine.pair?.second == 2)
    #expect(fine.least == 1 && fine.shared == [NodeID(2)] && fine.common == [NodeID(2)] && fine.distinct == 2)
    let broken = QuorumOverlap([quorum(1, [0, 1]), quorum(2, [2, 3]), quorum(2, [0, 1])])
    #expect(broken.pair?.first == 1 && broken.pair?.second == 2 && broken.least == 0 && broken.shared.isEmpty)
    #expect(QuorumOverlap([]).pair == nil && QuorumOverlap([quorum(1, [0])]).least == nil)
  }

  @Test func `many rows are folded and the fold says how many`() throws {
    for seed in UInt64(0)..<40 {
      let timeline = try run("raft-swarm", seed: seed)
      let rows = Quorums.gathered(Quorums(of: timeline, in: library.dialect(of: timeline.header)).all)
      guard !rows.isEmpty, timeline.nodes.count <= 15 else { continue }
      let scene = try scene(timeline)
      let folds = scene.items.count { $0.tag.kind == .fold }
      let numbers = scene.items.count { $0.tag.kind == .tick }
      #expect((folds > 0) == (rows.count > 14), "seed \(seed)")
      #expect(numbers <= 14 && (folds > 0 || numbers == rows.count), "seed \(seed)")
    }
  }

  @Test(arguments: ["raft-leader-crash", "paxos-basic", "two-phase-commit"], [81, 130])
  func `among very many nodes every member of a quorum has its sign`(name: String, nodes: Int) throws {
    let timeline = try run(name, [Override("nodes", "\(nodes)")])
    let rows = Quorums.gathered(Quorums(of: timeline, in: library.dialect(of: timeline.header)).all)
    let scene = try scene(timeline)
    let signs = scene.items.filter { ["member", "decider"].contains($0.tag.style) }.compactMap(\.tag.node)
    #expect(signs == rows.flatMap(\.members).map(timeline.name))
    #expect(scene.lintFailures == [])
  }

  @Test func `runs without quorums and too many nodes are refused with the way out`() throws {
    #expect(throws: DiagramError.self) { try scene(run("gossip-push")) }
    #expect(throws: DiagramError.tooManyLanes(800, limit: 772)) {
      try scene(run("two-phase-commit", [Override("nodes", "800")]))
    }
    #expect(throws: DiagramError.noNodes) { try scene(Timeline(nodes: [])) }
    let wide = try run("raft-swarm", seed: 1)
    var options = FigureOptions()
    options.width = 300
    #expect(throws: DiagramError.tooNarrow(width: 300, minimum: 560)) { try scene(wide, options) }
  }
}
