import Diagrams
import Facts
import Scenarios
import Scenes
import Telling
import Testing
import Timelines

/// What is said of runs with liars, forks, groups and faults that no built-in scenario has.
struct OwnRunsWordsTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<8

  private func facts(_ lines: String..., seed: UInt64) throws -> RunFacts {
    RunFacts(of: try run(written: lines.joined(separator: "\n"), seed: seed), in: library)
  }

  private func twoLiars(seed: UInt64) throws -> RunFacts {
    RunFacts(of: try run("pbft-lying-primary", seed: seed, ["lies": "A:equivocate,B:equivocate"]), in: library)
  }

  // MARK: Liars

  @Test(arguments: seeds)
  func `who was told another command is in no quorum for this one`(seed: UInt64) throws {
    let facts = try twoLiars(seed: seed)
    let quorum = try #require(Quorums(of: facts.timeline, in: facts.dialect).all.first)
    let misled = facts.timeline.events.filter {
      $0.kind == .append && facts.timeline.entries[$0.entry].value != quorum.value
    }
    #expect(!misled.isEmpty)
    #expect(Set(misled.map(\.node)).isDisjoint(with: quorum.members + quorum.late))
  }

  @Test func `a command is not committed by the commit of another in its place`() throws {
    var seen = 0
    for seed in 0..<24 as Range<UInt64> {
      let facts = try twoLiars(seed: seed)
      if facts.commitments.first?.value != facts.requests[0].text { seen += 1 }
      #expect(Episodes(of: facts).commands.allSatisfy { $0.commitment.value == $0.request.text })
    }
    #expect(seen > 0)
  }

  @Test func `a log grid says that the leader lacks what another has committed`() throws {
    let facts = RunFacts(of: try run("raft-replication", seed: 7, ["lies": "A:equivocate"]), in: library)
    #expect(facts.logs(at: facts.end).missingCommits != nil)
  }

  @Test(arguments: seeds)
  func `no entry is of a view that never began`(seed: UInt64) throws {
    let run = try run("pbft-lying-primary", seed: seed)
    let begun = Set(run.events.filter { $0.kind == .state }.map(\.term))
    #expect(run.entries.allSatisfy { !$0.term.isKnown || begun.contains($0.term) })
  }

  // MARK: Forks and groups

  @Test(arguments: seeds)
  func `a block that a node holds is not lost, and one that half of them hold is not kept`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: nakamoto", "nodes: 4", "duration: 3s", "events: [{at: 300ms, partition: [[A, B], [others]]}]",
      seed: seed)
    let late = try #require(facts.blockTree).blocks.filter { $0.found > .zero + .milliseconds(300) }
    let held = Set(facts.logs(at: facts.end).logs.joined().compactMap { $0?.value })
    #expect(late.count > 4)
    #expect(late.allSatisfy { $0.fate != .kept && ($0.fate == .lost) != held.contains($0.name) })
  }

  @Test func `a range that is said to commit again can do so at that instant`() throws {
    var seen = 0
    for seed in Self.seeds {
      let facts = try facts(
        "protocol: multi-raft", "nodes: 5", "duration: 1500ms", "settings: {ranges: 5}",
        "events: [{at: 200ms, crash: A}, {at: 500ms, crash: B}, {at: 900ms, restart: A}, {at: 1s, pause: D}]",
        seed: seed)
      let history = try #require(facts.groupHistory)
      for callout in Caption(of: facts).callouts where callout.text.plain.contains("commit again") {
        for group in history.groups where callout.text.plain.contains(facts.text(group)) {
          seen += 1
          #expect(history.reigns.contains { $0.group == group && $0.stretch.covers(callout.at) }, "seed \(seed)")
        }
      }
    }
    #expect(seen > 8)
  }

  @Test func `a vote that is sent once more after a crash is not told as the first`() throws {
    // Without its read, whose remarks would take the room.
    var scenario = try ScenarioCatalog.scenario(named: "spanner-failover")
    scenario.events.removeLast()
    let facts = RunFacts(of: try scenario.run(seed: 7), in: library)
    #expect(Caption(of: facts).callouts.contains { $0.text.plain.contains("again votes yes") })
  }

  // MARK: Descriptions

  @Test(arguments: seeds)
  func `a proposer that has decided leaves no outage behind`(seed: UInt64) throws {
    let facts = RunFacts(of: try run("paxos-basic", seed: seed), in: library)
    #expect(facts.incidents.isEmpty)
    #expect(!facts.keyNumbers.contains { $0.meaning.hasPrefix("without") })
  }

  @Test func `nodes that are left out still keep an election from being won`() throws {
    var seen = 0
    for seed in Self.seeds {
      let facts = try facts(
        "protocol: raft", "nodes: 5", "duration: 3s",
        "events: [{at: 600ms, crash: A}, {at: 600ms, crash: B}, {at: 600ms, crash: C}]", seed: seed)
      let late = facts.elections.filter { $0.outcome == .split && $0.start > .zero + .milliseconds(600) }
      seen += late.count
      for part in [facts.told(of: [NodeID(3), NodeID(4)])]
        + late.map({ facts.seen(from: $0.start + .milliseconds(1), to: facts.end) })
      {
        #expect(!late.contains(where: Episodes(of: part).isSplit), "seed \(seed)")
      }
    }
    #expect(seen > 0)
  }

  @Test(arguments: seeds)
  func `a node that is down refuses nothing`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: raft", "nodes: 5", "duration: 1s", "events: [{at: 500ms, crash: A}, {at: 600ms, propose: x=1, to: A}]",
      seed: seed)
    #expect(facts.report.contains("found A down at 600 ms"))
  }

  @Test(arguments: seeds)
  func `three of five are not called no majority where it takes four`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: pbft", "nodes: 5", "duration: 1s",
      "events: [{at: 10ms, propose: x=0, to: A}, {at: 100ms, crash: D}, {at: 100ms, crash: E}, {at: 200ms, propose: x=1, to: A}]",
      seed: seed)
    #expect(facts.report.contains("x=1 reaches no quorum"))
  }

  @Test(arguments: seeds)
  func `a request that is done after its client has given up has failed`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: quorum-store", "nodes: 5", "duration: 2s",
      "clients: [{name: c1, asks: ['x={n}'], after: 60ms, nodes: [A], tries: 1, count: 6}]",
      "events: [{at: 100ms, pause: A}, {at: 1s, resume: A}]", seed: seed)
    let givenUp = facts.operations.count { $0.outcome == .unknown }
    #expect(givenUp > 0 && facts.incidents.map(\.failed.count) == [givenUp])
    #expect(facts.keyNumbers.contains { $0.value == "\(givenUp) of 6" })
  }

  @Test func `a request for a snapshot wants no answer, and a simulation has one clock`() throws {
    let page = IncidentPage(of: RunFacts(of: try run("chandy-lamport", seed: 7), in: library)) { _ in nil }.text()
    #expect(!page.contains("not answered") && !page.contains("clocks") && !page.contains("concluded"))
  }

  @Test(arguments: seeds)
  func `a conflict that a write has settled is not left when all agree`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: crdt", "nodes: 5", "duration: 3s",
      "events: [{at: 900ms, partition: [[A, C], [others]]}, {at: 1s, propose: x=3, to: A}, {at: 1100ms, propose: x=4, to: E},",
      "  {at: 1400ms, pause: D}, {at: 1500ms, heal: all}, {at: 2200ms, propose: x=5, to: E}, {at: 2500ms, resume: D}]",
      seed: seed)
    #expect(facts.replication?.conflicts.isEmpty == false)
    #expect(!Caption(of: facts).headline.contains("conflict"))
  }

  @Test(arguments: seeds)
  func `a window does not count the time to agree from its own edge`(seed: UInt64) throws {
    let whole = try facts(
      "protocol: crdt", "nodes: 5", "duration: 3s", "events: [{at: 1s, propose: x=1, to: A}]", seed: seed)
    let part = whole.seen(from: .zero + .milliseconds(1_002), to: whole.end)
    #expect(Caption(of: part).headline.hasPrefix("All agree again at "))
    #expect(part.report.contains("before 1 s to ") || part.report.contains("before 1.002 s to "))
  }

  @Test(arguments: seeds)
  func `a split vote stays one in a window, though a cut has long healed`(seed: UInt64) throws {
    let whole = try facts(
      "protocol: raft", "nodes: 3", "duration: 1s", "settings: {firstTimeouts: {A: 200ms, B: 200ms, C: 200ms}}",
      "events: [{at: 10ms, partition: [[A], [B, C]]}, {at: 20ms, heal: all}]", seed: seed)
    let part = whole.seen(from: .zero + .milliseconds(205), to: whole.end)
    #expect(Episodes(of: part).isSplit(try #require(part.elections.first)))
  }

  @Test(arguments: seeds)
  func `miners that are down have no say in what is kept`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: nakamoto", "nodes: 4", "duration: 5s", "events: [{at: 200ms, crash: B}, {at: 200ms, crash: C}]",
      seed: seed)
    let tree = try #require(facts.blockTree)
    #expect(tree.count(.kept) * 2 > tree.blocks.count)
  }

  @Test(arguments: seeds)
  func `the troubled part of a run of Paxos reaches to its decision`(seed: UInt64) throws {
    let facts = try facts(
      "protocol: paxos", "nodes: 3", "duration: 5s",
      "events: [{at: 10ms, propose: x, to: A}, {at: 12ms, crash: A}, {at: 100ms, restart: A}, {at: 2500ms, propose: y, to: B}]",
      seed: seed)
    #expect(try #require(facts.troubled).covers(try #require(facts.decided.first).at))
  }

  // MARK: The author's notes

  @Test(arguments: ["space-time", "post-mortem"], seeds)
  func `an early note is drawn, though the picture begins later without it`(figure: String, seed: UInt64) throws {
    let plain = try facts(
      "protocol: raft", "nodes: 5", "duration: 3s", "events: [{at: 1.5s, crash: leader}]", seed: seed)
    let at = try #require(plain.leaderships.first).stretch.from + .milliseconds(5)
    let facts = try facts(
      "protocol: raft", "nodes: 5", "duration: 3s",
      "events: [{at: \(at.microseconds)us, note: the deploy starts}, {at: 1.5s, crash: leader}]", seed: seed)
    var options = FigureOptions()
    options.orientation = .right
    #expect(try Figure.named(figure).scene(facts, options, FixedTextMeasurer()).saysWhole("the deploy starts"))
  }
}
