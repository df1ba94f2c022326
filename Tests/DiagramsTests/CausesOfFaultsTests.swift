import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Where a fault decides how a ballot, a transaction or a round ends, the words say so and the lines show it.
struct CausesOfFaultsTests: SpaceTimeCases {
  private static let request = "at: 0ms, propose: x, to: etcd-1"
  private static let seeds: Range<UInt64> = 0..<8

  /// The types of the messages that are lines below the overview, or in the only plot, and die at a cut.
  private func stopped(in scene: Scene, of run: Timeline) -> [String] {
    let lost = Set(run.events.filter { $0.kind == .drop && $0.cause == .partition }.map { Int($0.message.index) })
    let above = overview(of: scene)
    func pieces(of message: Int, in scene: Scene) -> Int {
      scene.items.count { $0.tag.kind == .arrow && $0.tag.message == message }
    }
    return lost.intersection(drawn(in: scene))
      .filter { above.items.count == scene.items.count || pieces(of: $0, in: scene) > pieces(of: $0, in: above) }
      .map { run.text(run.message(MessageID($0)).type) }
  }

  private func isEnlarged(_ scene: Scene) -> Bool { scene.items.contains { $0.tag.style == "funnel" } }

  // MARK: Transactions

  @Test func `an abort behind a cut is seen to come of the first phase, in one plot where nobody waits`() throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 2ms, partition: [[etcd-2, etcd-3], [others]]", "at: 400ms, heal: all"]
      let run = try ownRun(of: "two-phase-commit", seed: seed, seconds: 1, events)
      let scene = try scene(run)
      #expect(stopped(in: scene, of: run).contains("prepare"), "seed \(seed)")
      #expect(!isEnlarged(scene) && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a prepared node behind a cut is seen to learn the end, though another there hears of it first`() throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 16ms, partition: [[etcd-1, etcd-2], [others]]"]
      let run = try ownRun(of: "two-phase-commit", seed: seed, seconds: 1, events)
      guard let end = RunFacts(of: run, in: library).decided.first(where: { $0.node == NodeID(0) }) else { continue }
      #expect(isEnlarged(end.node, at: end.at, of: run, in: try scene(run)), "seed \(seed)")
    }
  }

  @Test func `the title of a lane stands nearer to its own name than to the next`() throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 45ms, partition: [[etcd-1], [others]]", "at: 400ms, heal: all"]
      let scene = try scene(ownRun(of: "two-phase-commit", seed: seed, seconds: 1, events))
      let names = texts(in: scene) { $0.kind == .laneName }.map(\.text.position.y)
      for title in texts(in: scene, where: { $0.style == "manager" }).map(\.text.position.y) {
        #expect(names.allSatisfy { $0 < title || $0 - title > 26 }, "seed \(seed)")
      }
    }
  }

  @Test func `three-phase commit says that it aborts for want of votes`() throws {
    let events = [Self.request, "at: 1ms, partition: [[etcd-2, etcd-3], [others]]"]
    let scene = try scene(ownRun(of: "three-phase-commit", seed: 1, seconds: 1, events))
    #expect(scene.title == "etcd-1 aborts: 2 of the votes have not come in time")
  }

  // MARK: Stores

  @Test func `a cut that keeps the writes of one side from the other is the headline`() throws {
    let events = [
      "at: 300ms, partition: [[etcd-4], [others]]", "at: 400ms, propose: x=1, to: etcd-1", "at: 1100ms, heal: all",
    ]
    for seed in Self.seeds {
      #expect(try scene(ownRun(of: "store", seed: seed, seconds: 3, events)).title.contains("after the heal"))
    }
  }

  // MARK: Ballots

  @Test(arguments: [("", "ballots in vain"), ("at: 300ms, heal: all", "only after the heal")])
  func `a proposer in a minority is said to have no quorum`(heal: String, ending: String) throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 2ms, partition: [[etcd-1, etcd-2], [others]]", heal].filter { !$0.isEmpty }
      let run = try ownRun(of: "paxos", seed: seed, seconds: 1, events)
      let scene = try scene(run)
      #expect(scene.title.hasPrefix("Cut off from a quorum") && scene.title.hasSuffix(ending), "seed \(seed)")
      #expect(text(.note, in: scene).contains("etcd-1 reaches only two of"), "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a proposer whose majority is down is said to wait for a restart`() throws {
    let crashes = (3...5).map { "at: 2ms, crash: etcd-\($0)" }
    let events = [Self.request] + crashes + ["at: 300ms, restart: etcd-4"]
    let scene = try scene(ownRun(of: "paxos", seed: 3, nodes: 5, seconds: 1, events))
    #expect(scene.title == "With three of five down, etcd-1 decides x only after a restart")
  }

  @Test func `a proposer in a majority decides without the others, and its requests are seen to die`() throws {
    let seen = try Self.seeds.count { seed in
      let events = [Self.request, "at: 2ms, partition: [[etcd-4, etcd-5], [others]]", "at: 500ms, heal: all"]
      let run = try ownRun(of: "paxos", seed: seed, nodes: 5, seconds: 1, events)
      let scene = try scene(run)
      #expect(scene.title.hasPrefix("etcd-4 and etcd-5 are cut off; etcd-1 still decides x"), "seed \(seed)")
      return stopped(in: scene, of: run).contains("prepare")
    }
    #expect(seen == Self.seeds.count)
  }

  @Test func `of two proposers that a cut parts, the headline says which has a quorum`() throws {
    for seed in Self.seeds {
      let events = [
        Self.request, "at: 2ms, partition: [[etcd-1, etcd-2], [others]]", "at: 150ms, propose: y, to: etcd-3",
      ]
      let scene = try scene(ownRun(of: "paxos", seed: seed, seconds: 1, events))
      #expect(scene.title == "etcd-1 is cut off from a quorum; etcd-3 has one, and decides y", "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a fault after the decision, or losses beside it, are not blamed`() throws {
    let late = try ownRun(of: "paxos", seed: 1, seconds: 1, [Self.request, "at: 200ms, crash: etcd-2"])
    #expect(try scene(late).title.hasPrefix("One ballot decides x"))
    let lossy = try ownRun(of: "paxos", seed: 1, seconds: 1, loss: 30, [Self.request, "at: 2ms, crash: etcd-2"])
    #expect(try !scene(lossy).title.contains("down"))
  }

  @Test(arguments: [
    "paxos; links: [{between: [A, B], loss: 100%}]; {at: 2ms, partition: [[D, E], [others]]}",
    "omega-paxos; loss: 0%; {at: 0ms, crash: A}",
    "paxos; loss: 0%; {at: 2ms, crash: A}, {at: 2ms, crash: C}, {at: 2ms, crash: D}, {at: 2ms, crash: E}, "
      + "{at: 150ms, restart: C}, {at: 800ms, restart: D}",
  ])
  func `nor is a fault that is not all there is to it`(parts: String) throws {
    let part = parts.split(separator: "; ")
    let file = """
      protocol: \(part[0])
      nodes: [A, B, C, D, E]
      duration: 1500ms
      network: {\(part[1])}
      events: [{at: 1ms, propose: x, to: B}, \(part[2])]
      """
    let scene = try scene(run(written: file))
    #expect(!(scene.title + text(.note, in: scene)).contains("still") && !scene.title.contains("only after"))
  }

  // MARK: All tell all

  @Test func `a cut of PBFT into halves is the headline, and the round that it breaks is enlarged`() throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 16ms, partition: [[etcd-1, etcd-2], [others]]"]
      let run = try ownRun(of: "pbft", seed: seed, nodes: 4, seconds: 2, events)
      let scene = try scene(run)
      #expect(scene.title.hasPrefix("One cut"), "seed \(seed)")
      #expect(stopped(in: scene, of: run).contains { $0 == "commit" || $0 == "prepare" }, "seed \(seed)")
    }
  }

  @Test func `the loss that a remark tells of is drawn`() throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "reliable-broadcast", seed: seed, seconds: 1, [Self.request, "at: 11ms, crash: etcd-1"])
      let scene = try scene(run)
      guard text(.note, in: scene).contains("finds its target down"), !isEnlarged(scene) else { continue }
      let first = try #require(run.events.first { $0.kind == .drop })
      #expect(drawn(in: scene).contains(Int(first.message.index)), "seed \(seed)")
    }
  }

  @Test func `no tear follows the last thing that happens`() throws {
    for seed in Self.seeds {
      let events = [Self.request, "at: 7ms, partition: [[etcd-4], [others]]", "at: 400ms, heal: all"]
      let scene = try scene(ownRun(of: "pbft", seed: seed, nodes: 4, seconds: 2, events))
      #expect(isEnlarged(scene) || words(in: scene) { $0.kind == .foldText }.count < 2, "seed \(seed)")
    }
  }

  @Test func `an enlargement has one lane for all that a broadcast fails to reach`() throws {
    let events = ["at: 355ms, partition: [[etcd-2], [others]]", "at: 529ms, heal: all"]
    let scene = try scene(ownRun(of: "bully", seed: 579, nodes: 5, seconds: 2, events))
    func lanes(in scene: Scene) -> Int { words(in: scene) { $0.kind == .laneName }.count }
    #expect(lanes(in: scene) - lanes(in: overview(of: scene)) == 2 && scene.lintFailures.isEmpty)
  }
}
