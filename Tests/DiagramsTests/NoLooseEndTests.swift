import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What a picture begins, it brings to an end: a request has its answer, a count its last voice, a line its fate.
struct NoLooseEndTests: SpaceTimeCases {
  private static let seeds = 0..<10 as Range<UInt64>

  private func messages(in scene: Scene, styled style: String) -> Set<Int> {
    Set(scene.items.filter { $0.tag.style == style }.compactMap(\.tag.message))
  }

  /// The consents to the drawn requests of each broadcast of which some consent is drawn.
  private func consents(of run: Timeline, drawn: Set<Int>) -> [Int] {
    let sends = run.events.filter { $0.kind == .send }
    func consent(to request: Event) -> Int? {
      let receipt = run.events.first { $0.kind == .receive && $0.message == request.message }
      return sends.first {
        let message = run.message($0.message)
        return $0.node == receipt?.node && $0.time == receipt?.time && message.target == request.node
          && [.yes, .ok].contains(message.messageClass)
      }.map { Int($0.message.index) }
    }
    let rounds = Dictionary(grouping: sends.filter { drawn.contains(Int($0.message.index)) }, by: \.time).values
    return rounds.map { $0.compactMap(consent) }.filter { $0.count(where: drawn.contains) > 1 }.flatMap(\.self)
  }

  @Test(arguments: ["raft-election", "raft-replication", "paxos-basic", "multi-paxos-steady"])
  func `a node that is seen to be asked is seen to answer, or the legend says that some are not`(name: String) throws {
    var (spared, seen, mute) = (0, 0, [String]())
    for (run, scene, call) in try pictures(of: name, seeds: 3) {
      let undrawn = Set(consents(of: run, drawn: drawn(in: scene))).subtracting(drawn(in: scene))
      spared += undrawn.count
      seen += undrawn.intersection(pale(in: scene)).count
      guard !scene.saysWhole("late answer") else { continue }
      mute += undrawn.subtracting(pale(in: scene)).map { "\(call): m\($0)" }
    }
    #expect(spared > 5 && seen * 5 >= spared, "\(seen) of \(spared)")
    // One that would run through the lines of a rival has no room.
    #expect(mute.count * 10 <= spared, "\(mute)")
  }

  @Test func `the answers that find a crashed leader down are seen to leave`() throws {
    let stories = try pictures(of: "multi-paxos-leader-crash").filter { runsDown($0.scene) }
    try #require(stories.count > 4)
    for (run, scene, call) in stories {
      let lost = run.events.filter { $0.kind == .drop && run.message($0.message).messageClass == .ok }
      #expect(pale(in: scene).intersection(lost.map { Int($0.message.index) }).count > 1, "\(call)")
    }
  }

  @Test(arguments: seeds)
  func `an answer that comes when its client has given up is no plain success`(seed: UInt64) throws {
    func picture(patience: Int) throws -> Scene {
      let text = """
        protocol: raft
        nodes: 3
        duration: 400ms
        settings: {firstTimeouts: {A: 50ms}, electionTimeout: 400ms..500ms}
        clients: [{name: alice, asks: [x=1], nodes: [A], start: 200ms, patience: \(patience)ms, tries: 1, count: 1}]
        events: [{at: 190ms, pause: B}, {at: 190ms, pause: C}, {at: 330ms, resume: B}, {at: 330ms, resume: C}]
        """
      return try scene(run(written: text, seed: seed)) { $0.from = .zero + .milliseconds(300) }
    }
    #expect(try picture(patience: 60).saysWhole("after the client has given up"))
    #expect(try !picture(patience: 190).saysWhole("given up"))
    #expect(try !picture(patience: 60).title.contains(/^[BC] wakes/))
  }

  @Test func `a duel tells why a proposer gives up its value`() throws {
    var turns = 0
    for (run, scene, call) in try pictures(of: "paxos-duelling", seeds: 4) {
      // A is asked for x, and B for y.
      let proposals = run.events.filter { $0.kind == .send && run.message($0.message).messageClass == .append }
      let decided = run.events.first { $0.kind == .decide }
      let hasTurned = proposals.contains {
        $0.time < decided?.time ?? .zero && run.message($0.message).detail == decided?.label
          && run.name($0.node) == (decided.map { run.text($0.label) } == "x" ? "B" : "A")
      }
      guard hasTurned else { continue }
      turns += 1
      #expect(text(.note, in: scene).contains(/proposes [xy] ?, not [xy]/), "\(call)")
    }
    #expect(turns > 8)
  }

  @Test func `a stale read is told with the write that it misses`() throws {
    for (_, scene, call) in try pictures(of: "raft-stale-read") where scene.title.hasPrefix("Broken") {
      #expect(scene.saysWhole("x=2 is committed"), "\(call)")
    }
  }

  @Test(arguments: seeds)
  func `among five nodes too the vote that elects has its tally`(seed: UInt64) throws {
    let scene = try scene(run("raft-failover", seed: seed, ["nodes": "5"]))
    #expect(text(.label, in: scene).contains("3 of 5"))
  }

  @Test func `the last vote for a commit says that it is`() throws {
    let pictures = try pictures(of: "two-phase-commit")
    let bare = pictures.filter { !text(.label, in: $0.scene).contains("all \($0.run.nodes.count - 1)") }
    // Among seven lanes and more the words may have no room.
    #expect(bare.count <= 3 && bare.allSatisfy { $0.run.nodes.count > 6 }, "\(bare.map(\.call))")
  }

  @Test(arguments: ["raft", "multi-paxos", "swim"], seeds)
  func `a crash has its sign though the restart comes in the same instant`(system: String, seed: UInt64) throws {
    let events = ["at: 500ms, crash: etcd-1", "at: 500ms, restart: etcd-1"]
    let scene = try scene(ownRun(of: system, seed: seed, nodes: 3 + Int(seed % 4), seconds: 1, events))
    #expect(scene.items.contains { $0.tag.kind == .crash && $0.tag.node == "etcd-1" })
    #expect(!scene.saysWhole("after 0 µs"))
    expectTruth(of: scene, "\(system) \(seed)")
  }

  @Test(arguments: ["links: [{between: [A, C], latency: 75ms}]", "links: [{between: [A, C], latency: 2s}]"], seeds)
  func `no line ends in the air`(slowness: String, seed: UInt64) throws {
    let text = """
      protocol: raft
      nodes: 3
      duration: \(480 + 7 * seed)ms
      settings: {firstTimeouts: {A: 150ms, B: 900ms, C: 900ms}}
      network: {latency: 5ms, \(slowness)}
      """
    let run = try run(written: text, seed: seed)
    let scene = try scene(run) { $0.orientation = .down }
    let open = drawn(in: scene).subtracting(scene.items.filter { $0.tag.kind == .arrowHead }.compactMap(\.tag.message))
    try #require(!open.isEmpty)
    for message in open.subtracting(messages(in: scene, styled: "left waiting")) {
      let end = boxes(in: scene) { $0.kind == .arrow && $0.message == message }.max { $0.maxY < $1.maxY }
      // Of its own column; a steep line may be in its tunnel under a lane there.
      let lanes = boxes(in: scene) { $0.kind == .lane }.filter { abs($0.center.x - (end?.center.x ?? 0)) < 100 }
      #expect(end?.maxY ?? 0 > (lanes.map(\.maxY).max() ?? .infinity) - 40, "m\(message)")
    }
  }

  @Test func `ballots that are prepared at once are told together`() throws {
    var races = 0
    for seed in 0..<120 as Range<UInt64> {
      let run = try run("multi-paxos-failover", seed: seed, ["nodes": "\(5 + seed % 5)"])
      let facts = RunFacts(of: run, in: library)
      let later = facts.elections.filter { $0.start > facts.outages[0].stretch.from }
      guard later.count > 1, later.count(where: \.isWon) == 1,
        later.allSatisfy({ later[later.count - 1].start < $0.candidacies[0].end ?? .never })
      else { continue }
      races += 1
      let told = Caption(of: facts).callouts.filter { $0.at >= later[0].start }.map(\.text.plain)
      #expect(told.count { $0.contains(/times? out/) } == 1 && !told.joined().contains("its own"), "\(seed): \(told)")
      #expect(told.count { $0.contains("no majority") } == 1, "\(seed): \(told)")
    }
    #expect(races > 10)
  }

  @Test func `a higher ballot is blamed only where the loser has heard of one`() throws {
    var blamed = 0
    for seed in 0..<120 as Range<UInt64> {
      let cut = seed % 3 == 0 ? ["at: 0ms, partition: [[etcd-1], [others]]"] : []
      let run = try ownRun(of: "multi-paxos", seed: seed, seconds: 1, loss: seed % 3 == 1 ? 25 : 0, cut)
      for remark in Caption(of: RunFacts(of: run, in: library)).callouts where remark.text.plain.hasSuffix("is higher.")
      {
        blamed += 1
        let losers = run.nodeIDs.filter { remark.text.plain.prefix { $0 != ":" }.contains(run.name($0)) }
        for loser in losers {
          let own = run.events.first { $0.kind == .state && $0.node == loser && $0.role == .candidate }?.term
          let heard = run.events.filter { $0.kind == .receive && $0.node == loser && $0.time <= remark.at }
          // A refusal has the ballot that it refuses.
          let messages = heard.map { run.message($0.message) }
          #expect(
            messages.contains { $0.term > own ?? .unknown || $0.messageClass == .no }, "\(seed): \(remark.text.plain)")
        }
      }
    }
    #expect(blamed > 5)
  }

  @Test func `a table of votes has the split vote of which a remark tells`() throws {
    var tables = 0
    for seed in 0..<3_000 as Range<UInt64> {
      let run = try run("raft-leader-isolated", seed: seed, ["nodes": "\(5 + seed % 3)"])
      guard RunFacts(of: run, in: library).elections.count(where: { $0.outcome == .split }) > 1 else { continue }
      let scene = try scene(run)
      let told = text(.note, in: scene)
      guard scene.saysWhole("candidacies"), let term = told.firstMatch(of: /split vote in (t\d+)/)?.1 else { continue }
      tables += 1
      let axis = boxes(in: scene) { $0.kind == .axis }.map(\.maxY).max() ?? 0
      let below = texts(in: scene) { $0.kind != .note && $0.kind != .legendText && $0.kind != .legend }
      #expect(below.contains { $0.text.position.y > axis && $0.text.string == term }, "\(seed)")
    }
    #expect(tables > 2)
  }

  @Test(arguments: seeds)
  func `the questions that a cut stops are seen where the enlargement has no wall`(seed: UInt64) throws {
    let run = try run("raft-pre-vote", seed: seed, ["nodes": "\(5 + seed % 5)"])
    let asks = run.events.filter {
      $0.kind == .drop && $0.cause == .partition && run.message($0.message).messageClass == .ask
    }
    let first = try #require(asks.first)
    let round = asks.filter { $0.time - first.time < .milliseconds(20) }.map { Int($0.message.index) }
    #expect(!drawn(in: try scene(run)).isDisjoint(with: round))
  }
}
