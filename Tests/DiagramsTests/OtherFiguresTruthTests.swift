import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// Figures other than space-time stay true of runs with disks that are replaced, liars, witnesses, clients that give up, and windows.
struct OtherFiguresTruthTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6

  private func scene(_ figure: String, of run: Timeline, _ change: (inout FigureOptions) -> Void = { _ in }) throws
    -> Scene
  {
    var options = FigureOptions()
    change(&options)
    return try Figure.named(figure).scene(RunFacts(of: run, in: library), options, FixedTextMeasurer())
  }

  /// - Parameter head: keys of the scenario, but for its events.
  private func run(of head: String, seed: UInt64, _ events: String...) throws -> Timeline {
    try run(written: "{\(head), events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]}", seed: seed)
  }

  // MARK: Protocols other than Raft

  @Test(arguments: seeds, 4...7)
  func `a learner of Fast Paxos counts just a quorum, and itself only for its own value`(seed: UInt64, nodes: Int)
    throws
  {
    let run = try run("fast-paxos-collision", seed: seed, ["nodes": "\(nodes)", "loss": "20%", "duration": "2s"])
    let quorums = Quorums(of: run, in: library.dialect(of: run.header)).all
    let majority = nodes / 2 + 1
    #expect(!quorums.isEmpty)
    for quorum in quorums {
      #expect(quorum.members.count == (quorum.term.number > 0 ? majority : (2 * nodes - majority) / 2 + 1))
    }
  }

  @Test(arguments: 0..<20 as Range<UInt64>)
  func `the machine of PBFT has a primary as often as the run has`(seed: UInt64) throws {
    let run = try run("pbft-swarm", seed: seed)
    let facts = RunFacts(of: run, in: library)
    let machine = try #require(facts.dialect.machine(of: run))
    #expect(machine.states.map(\.word) == ["backup", "changing view", "primary"])
    let history = StateHistory(
      of: run, in: facts.dialect, machine: machine, nodes: run.nodeIDs, window: Stretch(from: .zero, to: facts.end))
    for stay in history.stays {
      let leads = facts.leadershipsAwake.filter { $0.node == stay.node }
      #expect(stay.lengths[2] == leads.reduce(Elapsed.zero) { $0 + $1.stretch.length })
    }
  }

  @Test(arguments: seeds, ["byzantine-generals", "caspaxos", "fast-paxos", "chandy-lamport"])
  func `a machine knows the state of every node from the start`(seed: UInt64, system: String) throws {
    let scene = try scene("state-machine", of: run("\(system)-swarm", seed: seed))
    #expect(!scene.saysWhole("not known") && scene.lintFailures == [])
  }

  @Test(arguments: seeds, ["space-time", "post-mortem"])
  func `a primary that hears nobody is not said to be well`(seed: UInt64, figure: String) throws {
    let run = try run(
      of:
        "protocol: viewstamped, nodes: \(4 + seed), duration: 4s, clients: [{name: c, asks: ['x={n}'], start: 500ms, after: 150ms}]",
      seed: seed, "at: 1s, partition: [[others], [leader]], oneWay: true", "at: 2.5s, heal: all")
    let scene = try scene(figure, of: run)
    let cost = "no primary \(figure == "post-mortem" ? "with" : "has") a majority for 1.5 s"
    #expect(scene.title.hasSuffix(cost) && scene.lintFailures == [])
    #expect(words(in: scene) { $0.kind == .stripText }.contains { $0.hasPrefix("none with a majority") })
    if figure == "post-mortem" { #expect(scene.items.contains { $0.tag.style == "failed" }) }
  }

  @Test(arguments: seeds)
  func `every block of a chain has a line, where first blocks are rivals`(seed: UInt64) throws {
    let scene = try scene("chain", of: run("nakamoto", seed: seed, ["loss": "100%"]))
    #expect(scene.items.count { $0.tag.kind == .connector } == scene.items.count { $0.tag.kind == .mark } - 1)
    #expect(scene.saysWhole("genesis") && scene.lintFailures == [])
  }

  // MARK: Disks that are replaced

  @Test(arguments: seeds, ["store", "crdt"])
  func `a replica with a new disk holds nothing`(seed: UInt64, system: String) throws {
    let run = try run(
      of: "protocol: \(system), nodes: \(3 + seed), duration: 3s", seed: seed, "at: 20ms, propose: x=1, to: A",
      "at: 2s, partition: [[B], [others]]", "at: 2100ms, crash: B", "at: 2200ms, wipe: B", "at: 2300ms, restart: B")
    let last = try #require(RunFacts(of: run, in: library).replication?.divergences.last?.stretch)
    #expect(last.isOpen && last.from == .milliseconds(2200))
    #expect(try scene("convergence", of: run).saysWhole("no value"))
    #expect(RunFacts(of: run, in: library).holdingsApart().map(\.since).max() == .milliseconds(2200))
  }

  @Test(arguments: seeds)
  func `a write goes with a disk only where that had the last copy`(seed: UInt64) throws {
    let run = try run(
      of: "protocol: store, nodes: \(3 + seed), duration: 3s", seed: seed, "at: 20ms, propose: x=1, to: B",
      "at: 2s, partition: [[B], [others]]", "at: 2050ms, propose: y=2, to: B", "at: 2100ms, crash: B",
      "at: 2200ms, wipe: B")
    #expect(LostWrite.all(in: run).map(\.text) == ["y=2"])
    #expect(try scene("convergence", of: run).saysWhole("the last copy of y=2"))
  }

  @Test(arguments: seeds, ["raft", "multi-paxos", "pbft", "viewstamped"])
  func `a new disk has no log`(seed: UInt64, system: String) throws {
    let run = try run(
      of: "protocol: \(system), nodes: \(5 + seed % 3), duration: 1500ms", seed: seed,
      "at: 800ms, propose: x=1, to: leader",
      "at: 1100ms, crash: B", "at: 1200ms, wipe: B")
    let facts = RunFacts(of: run, in: library)
    #expect(!facts.logs(at: .milliseconds(1090)).logs[1].isEmpty && facts.logs(at: facts.end).logs[1].isEmpty)
  }

  @Test(arguments: seeds)
  func `a stored state goes with the disk`(seed: UInt64) throws {
    let run = try run(
      of: "protocol: two-phase-commit, nodes: [A, B, TM], duration: 1s", seed: seed, "at: 10ms, propose: x=1, to: A",
      "at: 300ms, crash: B", "at: 320ms, wipe: B", "at: 400ms, restart: B", "at: 900ms, note: still working, of: B")
    try #require(run.events.contains { $0.kind == .decide && $0.node == NodeID(1) })
    let dialect = library.dialect(of: run.header)
    let history = StateHistory(
      of: run, in: dialect, machine: try #require(dialect.machine(of: run)), nodes: [NodeID(1)],
      window: Stretch(from: .milliseconds(500), to: .milliseconds(900)))
    #expect(history.stays.map { $0.lengths[0] } == [.milliseconds(400)])
  }

  // MARK: Logs

  @Test(arguments: seeds)
  func `a witness holds the same entries, without their commands`(seed: UInt64) throws {
    #expect(try !scene("log-grid", of: run("raft-witness", seed: seed)).items.contains { $0.tag.style == "conflict" })
  }

  @Test(arguments: seeds)
  func `a log grid keeps to its window, and says who is paused and who is not shown`(seed: UInt64) throws {
    let run = try run(
      of: "protocol: raft, nodes: \(5 + seed % 5), duration: 2s, settings: {firstTimeouts: {A: 100ms}}", seed: seed,
      "at: 300ms, propose: x=1, to: A", "at: 450ms, pause: A", "at: 1500ms, propose: x=2, to: leader")
    let scene = try scene("log-grid", of: run) { ($0.to, $0.nodes) = (.milliseconds(500), [NodeID(0), NodeID(1)]) }
    for words in ["Logs at 500 ms", "paused leader", "of those shown"] { #expect(scene.saysWhole(words), "\(words)") }
  }

  @Test(arguments: [420.0, 480, 560, 700], 5...7)
  func `at any width a conflict has a column`(width: Double, nodes: Int) throws {
    let scene = try scene("log-grid", of: run("raft-divergent-logs", seed: 7, ["nodes": "\(nodes)"])) {
      $0.width = width
    }
    #expect(scene.items.contains { $0.tag.style == "conflict" })
  }

  @Test func `who does not vote is no follower`() throws {
    #expect(try scene("log-grid", of: run("raft-learner", seed: 7)) { $0.at = .milliseconds(350) }.saysWhole("learner"))
  }

  // MARK: Clients

  @Test(arguments: seeds)
  func `a client waits for one thing at a time, and what it gives up in doubt is not refused`(seed: UInt64) throws {
    let run = try run(
      of:
        "protocol: raft, nodes: 3, duration: 2s, clients: [{name: c1, asks: [\"x={n}\"], after: 100ms, start: 400ms}]",
      seed: seed, "at: 600ms, crash: B", "at: 600ms, crash: C", "at: 700ms, crash: A")
    let bars = boxes(in: try scene("commands", of: run)) { $0.kind == .bar }
    #expect(bars.count > 2 && zip(bars, bars.dropFirst()).allSatisfy { $0.maxX <= $1.minX + 2 })
    let doubts = Set(run.operations.filter { $0.outcome == .unknown }.map(\.number))
    let fates = Episodes(of: RunFacts(of: run, in: library)).commandFates().filter {
      doubts.contains($0.request.number)
    }
    #expect(!fates.isEmpty && !fates.contains(where: \.isRefused))
  }

  // MARK: Quorums and trees

  @Test(arguments: seeds)
  func `a read in a window is held against the write before that`(seed: UInt64) throws {
    let run = try run("quorum-store-stale", seed: seed)
    #expect(try scene("quorums", of: run) { $0.from = .milliseconds(11) }.title == scene("quorums", of: run).title)
  }

  @Test(arguments: seeds)
  func `a table of quorums tells of failed requests and of a no, and of no vote that outlives its term`(seed: UInt64)
    throws
  {
    #expect(try scene("quorums", of: run("quorum-store-refuses", seed: seed)).saysWhole("more requests failed"))
    #expect(try scene("quorums", of: run("two-phase-commit", seed: seed, ["unwilling": "C"])).saysWhole("C said no"))
    #expect(try !scene("quorums", of: run("raft-leader-crash", seed: seed)).title.contains("its vote"))
  }

  @Test func `a no that comes after the abort is not its reason`() throws {
    let run = try run("two-phase-commit-swarm", seed: 2)
    try #require(RunFacts(of: run, in: library).transaction?.refuser != nil)
    #expect(try !scene("quorums", of: run).saysWhole("said no"))
  }

  @Test(arguments: seeds)
  func `keys that cross without being news are not said to differ`(seed: UInt64) throws {
    #expect(try scene("merkle", of: run("gossip-merkle", seed: seed, ["flaws": "sendsLeaves"])).title.hasSuffix("news"))
  }

  @Test(arguments: seeds)
  func `trees are those of the window`(seed: UInt64) throws {
    let scene = try scene("merkle", of: run("gossip-partition-heal", seed: seed)) { $0.from = .milliseconds(2500) }
    #expect(scene.title.hasPrefix("One hash shows"))
  }

  @Test(arguments: seeds)
  func `the line to a block passes no other`(seed: UInt64) throws {
    let scene = try scene("chain", of: run("nakamoto-selfish", seed: 7 + seed, ["nodes": "7"]))
    let blocks = boxes(in: scene) { $0.kind == .mark }.map(\.center)
    for item in scene.items where item.tag.kind == .connector {
      guard case .stroke(let path, _) = item.shape, path.elements.count == 2, let box = path.bounds else { continue }
      let line = Segment(Point(box.minX, box.minY), Point(box.maxX, box.maxY))
      #expect(blocks.filter { box.minY + 1 < $0.y && $0.y < box.maxY - 1 }.allSatisfy { line.distance(to: $0) > 8 })
    }
  }

  // MARK: Spreads and contents

  @Test(arguments: seeds, ["equivocate", "version"])
  func `among two liars, everybody who hears something counts, and is misled by who did it`(seed: UInt64, lie: String)
    throws
  {
    let run = try run(
      of:
        "protocol: gossip, nodes: 16, duration: 3s, settings: {strategy: push, topology: grid, lies: {B: [equivocate], E: [\(lie)]}}",
      seed: seed)
    let facts = RunFacts(of: run, in: library)
    let spread = SpreadFacts(facts.spreads[0], facts)
    #expect(Set(spread.unreached).isDisjoint(with: run.events.filter { $0.kind == .learn }.map(\.node)))
    for rival in facts.spreads.dropFirst() {
      for case (let node, let telling?) in zip(rival.nodes, rival.tellings)
      where run.message(telling).lie == .equivocate {
        #expect(spread.misled.allSatisfy { $0.node != node || $0.version != rival.what || $0.lie == telling })
      }
    }
  }

  @Test(arguments: seeds)
  func `nobody might still hear to whom no way leads`(seed: UInt64) throws {
    let head = "protocol: gossip, nodes: 12, duration: 3s, settings: {strategy: push, topology: ring}"
    let walled = try run(of: head, seed: seed, "at: 10ms, crash: D", "at: 10ms, crash: J")
    #expect(try scene("spread", of: walled).saysWhole("No way over running nodes"))
    let early = try run(of: head.replacing("3s", with: "200ms"), seed: seed, "at: 10ms, crash: D")
    #expect(try scene("spread", of: early).saysWhole("might still hear"))
  }

  @Test(arguments: seeds)
  func `of too many keys, the one with siblings has a row`(seed: UInt64) throws {
    let names = (0..<20 + 4 * seed).map { "n\($0)" }.joined(separator: ", ")
    let run = try run(
      of: "protocol: store, nodes: [\(names)], duration: 1500ms", seed: seed, "at: 10ms, propose: y=2, to: n1",
      "at: 20ms, propose: x=1, to: n0", "at: 20ms, propose: x=2, to: n10", "at: 50ms, propose: z=2, to: n2")
    #expect(try scene("convergence", of: run).saysWhole("concurrent values, all kept"))
  }
}
