import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Beside one cut, what each node is left with is a ribbon, and a row above the lanes sums those up.
struct OutcomeTests: SpaceTimeCases {
  private static let commits = ["two-phase-commit", "three-phase-commit", "paxos-commit"]

  /// The cut strikes one node or two in any phase of the transaction.
  private func commit(of system: String, seed: UInt64) throws -> Timeline {
    let nodes = 5 + Int(seed % 5)
    let side = [[1], [nodes], [nodes - 2], [2, 3]][Int(seed % 4)].map { "etcd-\($0)" }.joined(separator: ", ")
    let events = [
      "at: 10ms, propose: transfer, to: etcd-1", "at: \(14 + seed * 7 % 36)ms, partition: [[\(side)], [others]]",
      "at: 400ms, heal: all",
    ]
    return try ownRun(of: system, seed: seed, seconds: 1, events)
  }

  /// A write, another one during the cut, and a read after it.
  private func store(seed: UInt64) throws -> Timeline {
    func node(_ number: UInt64) -> String { "etcd-\(1 + number % 5)" }
    let events = [
      "at: 10ms, propose: x=1, to: \(node(seed / 2))", "at: 100ms, partition: [[\(node(seed))], [others]]",
      "at: 160ms, propose: x=2, to: \(node(seed / 3))", "at: 380ms, heal: all",
      "at: 450ms, propose: get x, to: \(node(seed / 5))",
    ]
    return try ownRun(of: "quorum-store", seed: seed, seconds: 1, events)
  }

  private func row(in scene: Scene) -> [String] { words(in: scene) { $0.style == "outcome" } }

  private func ribbons(in scene: Scene) -> [(node: String, words: String)] {
    texts(in: scene) { $0.kind == .roleWord && $0.style == "stage" }.map { ($0.tag.node ?? "", $0.text.string) }
  }

  private func hasEnlargement(_ scene: Scene) -> Bool { scene.items.contains { $0.tag.style == "funnel" } }

  @Test(arguments: commits)
  func `a transaction has an overview in which a ribbon says how each node has ended it`(system: String) throws {
    var (strips, shown) = (0, 0)
    for seed in 0..<12 as Range<UInt64> {
      let run = try commit(of: system, seed: seed)
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      expectTruth(of: scene, "seed \(seed)")
      guard !runsDown(scene) else { continue }
      let ends = ribbons(in: overview(of: scene)).filter { $0.words.contains(/^(decided )?(commit|abort)/) }
      for end in ends {
        let decision = try #require(facts.decided.first { run.name($0.node) == end.node })
        #expect(end.words.contains(run.text(decision.value)), "seed \(seed)")
        let hasSent = run.events.contains { $0.kind == .send && $0.node == decision.node && $0.time < decision.at }
        #expect(!end.words.contains("not voted") || !hasSent, "seed \(seed)")
      }
      for silence in ribbons(in: scene) where silence.words.hasSuffix(": no vote") {
        let votes = run.messages.filter { run.name($0.source) == silence.node && $0.messageClass == .yes }
        #expect(votes.allSatisfy { run.text($0.type) != "prepared" && run.text($0.type) != "yes" }, "seed \(seed)")
      }
      strips += 1
      shown += hasEnlargement(scene) && ends.count > 1 ? 1 : 0
    }
    #expect(strips >= 6)
    // Where all is over with the first word, one plot has it.
    #expect(shown * 2 > strips)
  }

  @Test func `an acceptor of Paxos Commit has heard the votes that its ribbon counts, and the first is the leader`()
    throws
  {
    var counted = 0
    for seed in 0..<16 as Range<UInt64> {
      let run = try commit(of: "paxos-commit", seed: seed)
      let scene = try scene(run)
      guard !runsDown(scene) else { continue }
      for ribbon in ribbons(in: scene) where ribbon.words.hasPrefix("has heard") {
        let heard = run.events.count {
          $0.kind == .receive && run.name($0.node) == ribbon.node
            && run.text(run.messages[Int($0.message.index)].type) == "prepared"
        }
        let words = heard == 0 ? "no vote" : "\(heard) of \(run.nodes.count - 3) votes"
        #expect(ribbon.words == "has heard " + words, "seed \(seed)")
        counted += 1
      }
      let leaders = texts(in: scene) { _ in true }.filter { $0.text.string == "leader" }.compactMap(\.tag.node)
      #expect(Set(leaders) == ["etcd-\(run.nodes.count - 2)"], "seed \(seed)")
    }
    #expect(counted >= 10)
  }

  @Test
  func
    `who takes over in Paxos Commit says how many votes it lacks, and nobody is said to miss a call that is never made`()
    throws
  {
    for seed in 0..<5 as Range<UInt64> {
      let (nodes, leader) = (5 + Int(seed), "etcd-\(3 + seed)")
      let events = [
        "at: 10ms, propose: transfer, to: etcd-1", "at: 11ms, partition: [[\(leader)], [others]]",
        "at: 700ms, heal: all",
      ]
      let scene = try scene(ownRun(of: "paxos-commit", seed: seed, seconds: 1, events)) { $0.orientation = .right }
      #expect(scene.saysWhole(" lacked \(nodes - 4) of \(nodes - 3) votes"), "seed \(seed)")
      #expect(scene.saysWhole("in place of the leader, \(leader)"), "seed \(seed)")
      #expect(scene.saysWhole("calls for the votes once it has the first"), "seed \(seed)")
      #expect(ribbons(in: scene).contains { $0.words == "is not asked: no vote" }, "seed \(seed)")
      #expect(!ribbons(in: scene).contains { $0.words.hasPrefix("misses") }, "seed \(seed)")
    }
  }

  @Test func `a read that finds a refused write beside another value is the headline`() throws {
    var found = 0
    for seed in 0..<60 as Range<UInt64> {
      let events = [
        "at: 10ms, propose: x=1, to: etcd-1",
        "at: 100ms, partition: [[etcd-\(1 + seed % 5), etcd-\(1 + (seed + 2) % 5)], [others]]",
        "at: 160ms, propose: x=2, to: etcd-\(1 + seed % 5)", "at: 380ms, heal: all",
        "at: 450ms, propose: get x, to: etcd-\(1 + seed / 5 % 5)",
      ]
      let run = try ownRun(of: "quorum-store", seed: seed, nodes: 5, seconds: 1, events)
      let facts = RunFacts(of: run, in: library)
      guard !facts.requests[1].succeeded, run.text(facts.requests[2].answer).contains(" and ")
      else { continue }
      found += 1
      let scene = try scene(run) { $0.orientation = .right }
      #expect(scene.title.contains(/refuses x=2, yet a read|A write is refused, yet/), "seed \(seed): \(scene.title)")
      #expect(row(in: scene).last == "x=2 is refused", "seed \(seed)")
    }
    #expect(found >= 3)
  }

  @Test
  func `the ballot that decides beside a rival behind the cut is enlarged to its end, and who misses its news says so`()
    throws
  {
    // After a heal, the rival would adopt the value, and that would be enlarged.
    let events = [
      "at: 10ms, propose: x, to: etcd-1", "at: 17ms, partition: [[etcd-1, etcd-2], [others]]",
      "at: 120ms, propose: y, to: etcd-4",
    ]
    for seed in 0..<10 as Range<UInt64> {
      let run = try ownRun(of: "paxos", seed: seed, seconds: 1, events)
      let scene = try scene(run) { $0.orientation = .right }
      let first = try #require(RunFacts(of: run, in: library).decided.first)
      #expect(isEnlarged(first.node, at: first.at, of: run, in: scene), "seed \(seed)")
      #expect(
        Set(ribbons(in: scene).filter { $0.words == "misses the decision" }.map(\.node)) == ["etcd-2"], "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test func `a refusal does not hide a later write that is acknowledged`() throws {
    var overtaken = 0
    for seed in 0..<10 as Range<UInt64> {
      let events = [
        "at: 10ms, propose: x=1, to: etcd-2", "at: 100ms, partition: [[etcd-1], [others]]",
        "at: 150ms, propose: x=2, to: etcd-1",
        "at: 160ms, propose: x=3, to: etcd-3", "at: 380ms, heal: all", "at: 450ms, propose: get x, to: etcd-4",
      ]
      let scene = try scene(ownRun(of: "quorum-store", seed: seed, seconds: 1, events)) { $0.orientation = .right }
      guard let last = row(in: scene).last else { continue }
      #expect(last == "x=3 is acknowledged", "seed \(seed)")
      overtaken += 1
    }
    #expect(overtaken >= 5)
  }

  @Test func `the row says that both are decided just where agreement is broken`() throws {
    var broken = 0
    for seed in 0..<16 as Range<UInt64> {
      let run = try commit(of: "three-phase-commit", seed: seed)
      let (scene, isBroken) = (try scene(run), RunFacts(of: run, in: library).decisions.count == 2)
      guard !runsDown(scene) else { continue }
      #expect(row(in: scene).contains { $0.contains(/both|and/) } == isBroken, "seed \(seed)")
      broken += isBroken ? 1 : 0
    }
    #expect(broken > 0)
  }

  @Test func `a replica is said to lack a write just where it has not got it when the read begins`() throws {
    var lacking = 0
    for seed in 0..<30 as Range<UInt64> {
      let run = try store(seed: seed)
      let (scene, requests) = (try scene(run), RunFacts(of: run, in: library).requests)
      expectTruth(of: scene, "seed \(seed)")
      guard !runsDown(scene) else { continue }
      let copies = run.events.filter { $0.kind == .learn && $0.time < requests[2].at }
      let behind = Set(copies.map(\.node)).subtracting(copies.filter { $0.time >= requests[1].at }.map(\.node))
      let said = Set(ribbons(in: scene).filter { $0.words == "lacks x=2" }.map(\.node))
      #expect(said == (requests[1].succeeded ? Set(behind.map(run.name)) : []), "seed \(seed)")
      lacking += said.count
    }
    #expect(lacking >= 5)
  }

  @Test func `a replica that has a later write lacks an earlier one of the other side`() throws {
    let text = """
      protocol: quorum-store
      nodes: [A, B, C, D, E]
      duration: 700ms
      settings: {copies: 5, writes: 1}
      events:
        - {at: 100ms, partition: [[A, B], [others]]}
        - {at: 150ms, propose: x=2, to: A}
        - {at: 200ms, propose: x=3, to: E}
        - {at: 380ms, heal: all}
        - {at: 450ms, propose: get x, to: C}
      """
    let scene = try scene(run(written: text)) { $0.orientation = .right }
    let lacking = Set(ribbons(in: scene).filter { $0.words.hasPrefix("lacks") }.map { "\($0.node) \($0.words)" })
    #expect(lacking.isSuperset(of: ["A lacks x=3", "E lacks x=2"]))
  }

  @Test func `a node that votes no is not said to have not voted`() throws {
    let text = """
      protocol: two-phase-commit
      nodes: [A, B, C, D, E, F]
      duration: 1s
      settings: {unwilling: [C]}
      events: [{at: 10ms, propose: transfer, to: A}, {at: 30ms, partition: [[B], [others]]}, {at: 400ms, heal: all}]
      """
    let scenes = try (0..<5).map { try scene(run(written: text, seed: $0)) { $0.orientation = .right } }
    let own = scenes.flatMap(ribbons).filter { $0.node == "C" }.map(\.words)
    #expect(own.contains("decided abort") && !own.contains { $0.contains("voted") })
  }

  @Test(arguments: ["at: 160ms, propose: get y, to: etcd-1", "at: 120ms, propose: x=2, to: etcd-1"])
  func `no cut is said to keep a write from a replica beside another key, or the same value`(other: String) throws {
    for seed in 2...5 as ClosedRange<UInt64> {
      let events = [
        other, "at: 150ms, partition: [[etcd-\(seed)], [others]]", "at: 160ms, propose: x=2, to: etcd-1",
        "at: 380ms, heal: all", "at: 450ms, propose: get x, to: etcd-1",
      ]
      let run = try ownRun(of: "quorum-store", seed: seed, nodes: 5, seconds: 1, events)
      #expect(!Caption(of: RunFacts(of: run, in: library)).headline.contains("keeps"), "seed \(seed)")
    }
  }

  @Test func `who decides on the word of an acceptor that has taken over is seen to get it`() throws {
    let events = ["at: 10ms, propose: transfer, to: etcd-1", "at: 32ms, crash: etcd-7", "at: 440ms, restart: etcd-7"]
    for seed in 0..<4 as Range<UInt64> {
      let run = try ownRun(of: "paxos-commit", seed: seed, nodes: 9, seconds: 1, events)
      let decision = try #require(RunFacts(of: run, in: library).decided.first { $0.node == NodeID(0) })
      let word = try #require(
        run.events.first { $0.kind == .receive && $0.node == decision.node && $0.time == decision.at })
      #expect(drawn(in: try scene(run)).contains(Int(word.message.index)), "seed \(seed)")
    }
  }

  @Test func `the headline of a store says what the cut does to a write, and counts no requests`() throws {
    var kinds: Set<String> = []
    for seed in 0..<30 as Range<UInt64> {
      let facts = RunFacts(of: try store(seed: seed), in: library)
      let headline = Caption(of: facts).headline
      #expect(!headline.contains("no stale read"), "seed \(seed)")
      #expect(headline.contains("refuses x=2") == !facts.requests[1].succeeded, "seed \(seed)")
      #expect(!headline.contains("stops no message") || facts.cuts[0].lost == 0, "seed \(seed)")
      kinds.formUnion(["refuses", "keeps x=2 from", "stops no message"].filter(headline.contains))
    }
    #expect(kinds.count == 3)
  }

  @Test func `the loss for which an acceptor has to take over is told, and is a line`() throws {
    var told = 0
    for seed in 0..<12 as Range<UInt64> {
      let run = try commit(of: "paxos-commit", seed: seed)
      let scene = try scene(run)
      guard scene.saysWhole("dies at the cut"),
        let drop = run.events.first(where: { $0.kind == .drop })
      else { continue }
      told += 1
      #expect(drawn(in: scene).contains(Int(drop.message.index)), "seed \(seed)")
    }
    #expect(told >= 4)
  }

  @Test func `a node of Paxos that a cut leaves undecided has no ribbon, and others have`() throws {
    let events = [
      "at: 10ms, propose: x, to: etcd-1", "at: 20ms, partition: [[etcd-2], [others]]",
      "at: 150ms, propose: y, to: etcd-3", "at: 300ms, heal: all",
    ]
    for seed in 0..<5 as Range<UInt64> {
      let scene = try scene(ownRun(of: "paxos", seed: seed, seconds: 1, events)) { $0.orientation = .right }
      let deciders = Set(ribbons(in: scene).filter { $0.words == "decided x" }.map(\.node))
      #expect(deciders.contains("etcd-1") && !deciders.contains("etcd-2"), "seed \(seed)")
      #expect(row(in: scene).contains("x is decided"), "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test func `the row of SWIM goes from suspicion to verdict, above fewer lanes than nine`() throws {
    let events = ["at: 200ms, partition: [[etcd-4], [others]]", "at: 1100ms, heal: all"]
    var folded = 0
    for seed in 0..<4 as Range<UInt64> {
      let scene = try scene(ownRun(of: "swim", seed: seed, nodes: 9, seconds: 2, events))
      #expect(row(in: scene).contains { $0.contains(/somebody suspects|suspected/) }, "seed \(seed)")
      #expect(row(in: scene).contains { $0.contains(/holds .* dead|wrong/) }, "seed \(seed)")
      folded += texts(in: overview(of: scene)) { $0.kind == .laneName }.count < 9 ? 1 : 0
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(folded >= 2)
  }

  @Test func `a lost probe is told from a request without colour`() throws {
    let text = """
      protocol: swim
      nodes: [A, B, C, D, E, F, G]
      duration: 2s
      events: [{at: 174ms, partition: [[G], [others]]}, {at: 909ms, heal: all}, {at: 296ms, pause: B}, {at: 600ms, resume: B}]
      """
    let run = try run(written: text, seed: 7203)
    let window = try scene(run) { ($0.from, $0.to) = (.zero + .milliseconds(30), .zero + .milliseconds(650)) }
    for scene in [window, try scene(run)] {
      #expect(scene.lint().results.first { $0.check.id == "L8" }?.hasFailed == false)
    }
  }

  @Test func `a line that grazes the ribbon of an opinion is not pale`() throws {
    let text = """
      protocol: swim
      nodes: [A, B, C, D, E, F, G, H]
      duration: 2s
      events: [{at: 274ms, crash: F}, {at: 314ms, pause: B}, {at: 435ms, resume: B}, {at: 918ms, restart: F}]
      """
    let scene = try scene(run(written: text, seed: 9564)) {
      ($0.from, $0.to) = (.zero + .milliseconds(312), .zero + .milliseconds(1496))
    }
    #expect(scene.lint().results.first { $0.check.id == "L6" }?.hasFailed == false)
  }

  @Test func `two refusals stand for all that a returning node gets, and the leader stands above the wall`() throws {
    let events = [
      "at: 600ms, partition: [[etcd-2], [others]]", "at: 900ms, propose: x=1, to: leader", "at: 1300ms, heal: all",
    ]
    var refused = 0
    for seed in 0..<20 as Range<UInt64> {
      let run = try ownRun(seed: seed, nodes: 8, seconds: 2, events)
      let scene = try scene(run)
      guard scene.title.hasPrefix("etcd-2 comes back"), let leader = RunFacts(of: run, in: library).leaderships.first
      else { continue }
      let names = texts(in: overview(of: scene)) { $0.kind == .laneName }.map(\.text)
      func place(_ name: String) -> Double? { names.first { $0.string == name }?.position.y }
      #expect(try #require(place(run.name(leader.node))) < #require(place("etcd-2")), "seed \(seed)")
      guard scene.saysWhole("Seven nodes refuse") else { continue }
      refused += 1
      let refusals = drawn(in: scene).map { run.messages[$0] }.filter {
        $0.messageClass == .no && $0.target == NodeID(1)
      }
      #expect(refusals.count <= 2, "seed \(seed)")
    }
    #expect(refused >= 3)
  }
}
