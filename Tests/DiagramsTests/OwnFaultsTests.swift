import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// With faults that no built-in scenario has, the parts of a picture agree with each other and with the run.
struct OwnFaultsTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10

  /// Of five to nine nodes, by the seed.
  private func run(
    of system: String, seed: UInt64, nodes: Int? = nil, settings: String = "", _ events: String...
  ) throws -> Timeline {
    let text = """
      protocol: \(system)
      nodes: \(nodes ?? 5 + Int(seed % 5))
      duration: 2s
      settings: {\(settings)}
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      """
    return try run(written: text, seed: seed)
  }

  private func hollow(in scene: Scene) -> Bool { scene.saysWhole("cannot commit") }

  @Test(arguments: ["raft", "multi-paxos"])
  func `the election after a pause is enlarged, though the paused node reads its request much later`(system: String)
    throws
  {
    for seed in Self.seeds {
      let run = try run(of: system, seed: seed, "at: 700ms, pause: leader", "at: 1500ms, resume: stopped")
      let scene = try scene(run) { $0.orientation = .right }
      #expect(scene.saysWhole("enlarged"), "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test(arguments: [10, 100, 1000])
  func `keys that a store holds from the start are told from new ones, and bytes count from zero`(preload: Int) throws {
    let run = try run(of: "store", seed: 1, settings: "preload: \(preload)", "at: 10ms, propose: k\(preload)=1, to: A")
    let facts = RunFacts(of: run, in: library)
    #expect(["k\(preload)", "k\(preload + 1)", "k0", "x"].map(facts.isPreloaded) == [true, false, false, false])
    let measure = try #require(MeasureCatalog.measures.first { $0.name == "bytes-sent" })
    let bytes = [facts, facts.since(.seconds(1))].compactMap { measure.value($0) }
    #expect(bytes.count == 2 && 0 < bytes[1] && bytes[1] < bytes[0])
  }

  @Test(arguments: [(20, "20:00"), (70, "1:10:00"), (185, "3:05:00")])
  func `late in a run the axis reads as a stopwatch does`(minutes: Int, tick: String) throws {
    let run = try run(
      written: """
        protocol: raft
        nodes: 5
        duration: \(minutes + 10)min
        settings: {electionTimeout: 10s..20s, heartbeat: 3s}
        events: [{at: \(minutes)min, partition: [[leader], [others]]}, {at: \(minutes + 1)min, heal: all}]
        """)
    let scene = try scene(run)
    #expect(words(in: scene) { $0.kind == .tick }.contains(tick))
    expectTruth(of: scene, tick)
  }

  @Test(arguments: [("raft", "halfQuorum"), ("multi-paxos", "halfIsEnough"), ("zab-ensemble", "commitsAlone")])
  func `a flawed leader that needs no majority commits nothing while the writes row says nobody`(
    system: String, flaw: String
  ) throws {
    var seen = 0
    for seed in Self.seeds {
      let run = try run(
        of: system, seed: seed, nodes: 6, settings: "flaws: \(flaw)", "at: 600ms, partition: [[A, B, C], [D, E, F]]",
        "at: 610ms, propose: x=1, to: leader", "at: 1500ms, heal: all")
      let facts = RunFacts(of: run, in: library)
      let commits = run.events.filter { $0.kind == .commit && (610_000..<700_000).contains($0.time.microseconds) }
      guard let commit = commits.first else { continue }
      seen += 1
      #expect(!facts.unwritable.contains { $0.holds(at: commit.time) }, "seed \(seed)")
      #expect(!hollow(in: try scene(run)), "seed \(seed)")
    }
    #expect(seen > 4)
  }

  @Test(arguments: seeds)
  func `a command that has waited for a slow disk is not timed from when the client asked`(seed: UInt64) throws {
    let run = try run(
      of: "raft", seed: seed, nodes: 3, settings: "firstTimeouts: {A: 100ms}", "at: 300ms, disk: slow by 60ms, of: A",
      "at: 500ms, propose: x=1, to: A")
    let scene = try scene(run)
    #expect(!scene.saysWhole("after the client asked") && !scene.saysWhole("after it arrived"))
  }

  @Test(arguments: seeds)
  func `a fold of rounds tells of the silence at its end`(seed: UInt64) throws {
    let run = try run(
      of: "raft", seed: seed, nodes: 3, settings: "firstTimeouts: {A: 100ms}, electionTimeout: 400ms..500ms",
      "at: 200ms, disk: slow by 250ms, of: A", "at: 600ms, propose: x=1, to: A")
    #expect(try scene(run).saysWhole("then none for"))
  }

  @Test(arguments: seeds)
  func `nodes that were removed split no vote, and begin nobody’s wait`(seed: UInt64) throws {
    let run = try run(
      of: "raft-service", seed: seed, nodes: 5, settings: "firstTimeouts: {A: 100ms}",
      "at: 400ms, propose: voters A B C, to: A", "at: 900ms, crash: D", "at: 900ms, crash: E", "at: 1s, crash: A")
    let facts = RunFacts(of: run, in: library)
    let early = facts.elections.filter { $0.candidacies.allSatisfy { $0.node.index > 2 } }
    #expect(!early.contains(where: Episodes(of: facts).isSplit))
    let waits = words(in: try scene(run)) { _ in true }.compactMap {
      $0.firstMatch(of: /waits (\d+)/).flatMap { Int($0.1) }
    }
    #expect(waits.allSatisfy { $0 <= 300 })
  }

  @Test func `a slow machine is in the subtitle`() throws {
    let run = try run(written: "{protocol: raft, nodes: 3, duration: 1s, machines: {disk: 2ms, slow: {B: 60}}}")
    #expect(try scene(run).saysWhole("slowed (B: 60 times)"))
  }

  @Test(arguments: seeds)
  func `two of five are called no majority, though a flaw lets them commit`(seed: UInt64) throws {
    let run = try run(
      of: "raft", seed: seed, nodes: 5, settings: "flaws: halfQuorum, firstTimeouts: {A: 100ms}", "at: 300ms, crash: C",
      "at: 300ms, crash: D", "at: 400ms, partition: [[A, B], [C, D], [E]]")
    #expect(try scene(run).saysWhole("A keeps its quorum"))
  }

  @Test(arguments: seeds)
  func `a leader whose followers are down is hollow until they are back`(seed: UInt64) throws {
    let run = try run(
      of: "raft", seed: seed, nodes: 5, "at: 600ms, crash: follower 1", "at: 650ms, crash: follower 1",
      "at: 700ms, crash: follower 1", "at: 800ms, propose: x=1, to: leader", "at: 1400ms, restart: stopped")
    let scene = try scene(run)
    #expect(hollow(in: scene))
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `of two leaders it is the one that wakes from a pause that is still in its epoch`() throws {
    var seen = 0
    for seed in Self.seeds {
      let run = try run(of: "zab-ensemble", seed: seed, "at: 400ms, pause: leader", "at: 1100ms, resume: stopped")
      let scene = try scene(run)
      let paused = run.name(try #require(run.events.first { $0.kind == .pause }).node)
      guard scene.saysWhole("Two leaders for") || scene.saysWhole("wakes as leader") else { continue }
      seen += 1
      #expect(
        scene.saysWhole("\(paused) still in epoch") || scene.saysWhole("\(paused) wakes as leader of epoch 1"),
        "seed \(seed)")
    }
    #expect(seen > 0)
  }

  @Test func `a vote of which a remark says that it dies at the cut is drawn`() throws {
    var seen = 0
    for seed in Self.seeds {
      let run = try run(
        of: "raft", seed: seed, "at: 400ms, partition: [[leader], [others]], oneWay: true", "at: 1200ms, heal: all")
      let scene = try scene(run)
      guard scene.saysWhole("the reply dies at the cut") else { continue }
      seen += 1
      let lost = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .yes }
      #expect(lost.contains { drawn(in: scene).contains(Int($0.message.index)) }, "seed \(seed)")
    }
    #expect(seen > 0)
  }

  @Test(arguments: seeds)
  func `the decision that fails to reach a participant is drawn`(seed: UInt64) throws {
    let run = try run(
      of: "two-phase-commit", seed: seed, nodes: 6, "at: 10ms, propose: transfer, to: A", "at: 12ms, crash: C",
      "at: 60ms, partition: [[D], [others]]", "at: 700ms, restart: C")
    let lost = run.events.filter {
      $0.kind == .drop && run.name(run.message($0.message).target) == "D"
    }
    #expect(drawn(in: try scene(run)).contains(Int(try #require(lost.first).message.index)))
  }

  @Test(arguments: seeds)
  func `the row of replicas agrees with a headline on those that run`(seed: UInt64) throws {
    let (crash, write) = ("at: 100ms, crash: E", "at: 200ms, propose: likes+=2, to: B")
    let scene = try scene(try run(of: "crdt", seed: seed, crash, write))
    #expect(scene.saysWhole("replicas that run agree"))
    #expect(words(in: scene) { $0.kind == .stripText }.contains("those that run agree"))
  }

  @Test(arguments: seeds)
  func `calls for two views are not told as one`(seed: UInt64) throws {
    let scene = try scene(try run(of: "viewstamped", seed: seed, "at: 300ms, crash: A", "at: 310ms, crash: B"))
    #expect(scene.saysWhole("calls for the next view, v2"))
  }

  @Test func `a lead that begins beside another is told once`() throws {
    for seed in Self.seeds {
      let run = try run(of: "bully", seed: seed, "at: 300ms, partition: [[A, B, C], [others]]", "at: 800ms, heal: all")
      let scene = try scene(run)
      #expect(scene.saysWhole("coordinates too") && !scene.saysWhole("becomes coordinator beside"), "seed \(seed)")
    }
  }

  @Test func `among several keys an operation names its own`() throws {
    let run = try run(
      of: "quorum-store", seed: 0, "at: 10ms, propose: x=1, to: D", "at: 600ms, propose: y=3, to: A",
      "at: 1200ms, propose: get x, to: B")
    let scene = try Figure.named("operations").scene(
      RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    #expect(["write x: 1", "write y: 3", "read x: 1"].allSatisfy(scene.saysWhole))
  }

  @Test func `a single link is cut, and a one-way cut has no arrow that seems to pass`() throws {
    let link = try run(of: "raft", seed: 0, "at: 400ms, partition: [[A], [C]]", "at: 1600ms, heal: all")
    #expect(try scene(link).saysWhole("the link between A and C is cut"))
    for seed in Self.seeds {
      let run = try run(
        of: "zab-ensemble", seed: seed, "at: 500ms, partition: [[others], [leader]], oneWay: true",
        "at: 1300ms, heal: all")
      #expect(!words(in: try scene(run)) { $0.kind == .stripText }.contains { $0.contains("→") }, "seed \(seed)")
    }
  }

  /// The coins of the tinted messages are exactly those by which the snapshot is off.
  @Test(arguments: [
    "network: {latency: 5ms..40ms}",
    "network: {latency: 1ms..25ms, order: sent}, settings: {flaws: ignoresLinks, pace: 5ms..20ms}",
  ])
  func `a snapshot that is off tints the messages that it miscounts`(cause: String) throws {
    var seen = 0
    for seed in 0..<20 as Range<UInt64> {
      let text =
        "{protocol: chandy-lamport, nodes: 3, duration: 200ms, \(cause), events: [{at: 50ms, propose: s, to: A}]}"
      let run = try run(written: text, seed: seed)
      guard let breach = run.events.first(where: { $0.kind == .violation }) else { continue }
      let scene = try scene(run)
      let tinted = Set(scene.items.filter { $0.tag.style == "led to the violation" }.compactMap(\.tag.message))
      let records = RunFacts(of: run, in: library).milestones.filter { run.text($0.text).hasSuffix("sends markers") }
      // What leaves after its sender has recorded is counted there already.
      let excess = run.events.filter { $0.kind == .send && tinted.contains(Int($0.message.index)) }.reduce(0) {
        sum, send in
        let coins = Int(run.text(run.message(send.message).detail)) ?? 1_000
        return sum + (records.contains { $0.node == send.node && $0.at <= send.time } ? coins : -coins)
      }
      seen += 1
      #expect(scene.saysWhole("has \(300 + excess) of 300 coins"), "seed \(seed), at \(breach.time)")
    }
    #expect(seen > 2)
  }

  @Test(arguments: seeds)
  func `every replica answers the client of PBFT in the same words`(seed: UInt64) throws {
    let scene = try scene(try run("pbft", seed: seed))
    let words = scene.items.compactMap { item in if case .text(let text) = item.shape { text.string } else { nil } }
    #expect(words.count { $0 == "x=1" } <= 1)
  }

  @Test(arguments: seeds)
  func `a view whose primary is down is told as given up`(seed: UInt64) throws {
    let run = try run(of: "viewstamped", seed: seed, "at: 300ms, crash: A", "at: 310ms, crash: B")
    #expect(try scene(run).saysWhole("gives up on v2"))
  }

  @Test(arguments: seeds)
  func `a copy that arrives with its message has not heard otherwise`(seed: UInt64) throws {
    let run = try run(written: "{protocol: gossip, nodes: 14, duration: 3s, network: {duplication: 40%}}", seed: seed)
    let scene = try Figure.named("spread").scene(RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    #expect(!scene.saysWhole("heard otherwise") && scene.saysWhole("messages that arrive or are lost"))
  }

  @Test func `a table of quorums says who lies`() throws {
    let run = try run(
      of: "reliable-broadcast", seed: 3, nodes: 7, settings: "lies: {C: equivocate, F: withhold}",
      "at: 10ms, propose: x=1, to: A")
    let scene = try Figure.named("quorums").scene(RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    #expect(scene.saysWhole("C and F are liars."))
  }

  @Test func `stale reads are marked among several keys too`() throws {
    let run = try run(
      of: "quorum-store", seed: 4, nodes: 7, settings: "sloppy: on", "at: 10ms, propose: x=1, to: D",
      "at: 60ms, partition: [[A, C, F], [others]]", "at: 180ms, propose: x=2, to: A", "at: 200ms, propose: y=3, to: D",
      "at: 300ms, propose: get x, to: G")
    let scene = try Figure.named("operations").scene(
      RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    #expect(scene.title == "One stale read among four operations" && scene.saysWhole("read x: 1, stale"))
  }
}
