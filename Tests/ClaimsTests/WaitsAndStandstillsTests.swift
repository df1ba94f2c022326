import Facts
import Protocols
import Scenarios
import Testing
import Timelines

@testable import Telling

/// What is said of waits and of overlapping faults among five to nine nodes, held against what the scenario does and the nodes commit.
struct WaitsAndStandstillsTests {
  private static let seeds: Range<UInt64> = 0..<10
  private static let client = "clients: [{name: c, asks: ['x={n}'], after: 30ms, patience: 150ms}]"

  private func facts(of system: String, seed: UInt64, _ more: String = "", events: [String]) throws -> RunFacts {
    let text = """
      protocol: \(system)
      nodes: \(5 + seed % 5)
      duration: 4s
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      \(more)
      """
    return RunFacts(
      of: try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed), in: ProtocolCatalog.dialects)
  }

  /// One follower pauses from 0.9 s to 3 s; from 1 s on so many crash, until 2 s, that no majority is left.
  private func overlappingFaults(seed: UInt64) -> [String] {
    ["at: 900ms, pause: follower 1"] + (0..<(4 + seed % 5) / 2).map { "at: \(1000 + 50 * $0)ms, crash: follower 1" }
      + ["at: 2s, restart: stopped", "at: 3s, resume: stopped"]
  }

  @Test(arguments: ["quorum-store", "raft-service"], seeds)
  func `a request to a paused node is timed from its arrival`(system: String, seed: UInt64) throws {
    let asked = 600 + 17 * Int64(seed)
    let facts = try facts(
      of: system, seed: seed,
      events: ["at: 500ms, pause: C", "at: \(asked)ms, propose: x=1, to: C", "at: 1s, resume: C"])
    #expect(Episodes(of: facts).commandFates().map(\.begun) == [.milliseconds(asked)])
    #expect(facts.operations.map(\.invoked) == [.milliseconds(asked)])
    let written = try NaiveRun(file: facts.timeline.written()).events("request")
    #expect(written.map(\.arrival) == [Int(asked) * 1000] && written.map(\.time) == [1_000_000])
  }

  @Test(arguments: [false, true])
  func `a read that has lain at its node since before a write may miss that`(hasLain: Bool) throws {
    var run = Timeline(nodes: ["A", "B"])
    (run.header.system, run.header.end) = ("quorum-store", .milliseconds(100))
    run.recordRequest("x=1", number: 1, function: "write", key: "x", value: "1", at: .milliseconds(20), node: NodeID(0))
    run.recordResponse("ok", number: 1, succeeded: true, at: .milliseconds(30), node: NodeID(0))
    run.recordRequest(
      "get x", number: 2, function: "read", key: "x", at: .milliseconds(50), after: .milliseconds(hasLain ? 40 : 0),
      node: NodeID(1))
    run.recordResponse("nothing", number: 2, succeeded: true, at: .milliseconds(60), node: NodeID(1))
    let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
    #expect(facts.staleReads.isEmpty == hasLain && (facts.unexplainedOperation == nil) == hasLain)
  }

  @Test(arguments: ["raft", "raft-service", "multi-paxos"], seeds)
  func `with a steady client a run is told by its fault, and by the longest wait`(system: String, seed: UInt64) throws {
    let fault = ["crash: leader", "pause: leader"][Int(seed % 2)]
    let whole = try facts(of: system, seed: seed, Self.client, events: ["at: 2s, \(fault)"])
    let run = try NaiveRun(file: whole.timeline.written())
    for facts in [whole, whole.seen(from: .milliseconds(1500), to: .milliseconds(3800))] {
      let story = Story(facts)
      let headline = story.headline()
      #expect(headline.sentence is LeaderFalls, "\(headline.text)")
      let remarks = story.remarks(under: headline.sentence).map(\.sentence)
      #expect(!remarks.contains { $0 is AskedAgain || $0 is TakesEffectOnce || $0 is CommandCommitted })
      let wait = try #require(remarks.first { $0 is ServesAgain })
      let claims = NaiveClaim.all(in: try JSON.reading(facts.json(claimedBy: [wait]).utf8))
      #expect(claims.map { NaiveChecks.byKind[$0.kind]?(run, $0) } == [true])
    }
  }

  @Test func `no write that is said to have failed is in any log`() throws {
    var failed = 0
    for seed in 0..<40 as Range<UInt64> {
      let told = try Told("raft-service-swarm", seed: seed)
      let refused = told.facts.operations.filter { $0.function == "write" && $0.outcome == .failed }.map(\.number)
      for request in told.facts.requests where refused.contains(request.number) && request.isOnly {
        failed += 1
        #expect(
          !told.run.events("append").contains { $0.text("value") == told.facts.text(request.text) }, "\(told.command)")
      }
    }
    #expect(failed > 10)
  }

  @Test(arguments: ["viewstamped", "pbft", "raft", "multi-paxos"], seeds)
  func `an outage is as long as commits stay out, and all faults behind it are told`(system: String, seed: UInt64)
    throws
  {
    let facts = try facts(of: system, seed: seed, Self.client, events: overlappingFaults(seed: seed))
    let telling = PostMortemTelling(of: facts)
    let gap = try #require(telling.subject)
    // Answers that are on their way still count, and a client may take a while to ask again.
    let next = try #require(facts.commitments.first { $0.at > gap.from + .milliseconds(50) })
    #expect(gap.to <= next.at && next.at - gap.to < .milliseconds(system == "pbft" ? 1100 : 500), "\(gap), \(next.at)")
    let told = Set(telling.sayings.filter { $0.at != nil }.flatMap(\.instants))
    #expect(told.isSuperset(of: facts.outages.map(\.stretch.from)))
    #expect(!telling.caption.headline.contains("crashes:"), "\(telling.caption.headline)")
  }

  @Test(arguments: seeds)
  func `nodes are said to count for nothing where their restart brings no commit`(seed: UInt64) throws {
    let facts = try facts(of: "viewstamped", seed: seed, Self.client, events: overlappingFaults(seed: seed).dropLast())
    let run = try NaiveRun(file: facts.timeline.written())
    let remarks = Story(facts).recoveryRemarks().map(\.sentence)
    let claims = NaiveClaim.all(in: try JSON.reading(facts.json(claimedBy: remarks).utf8))
    #expect(claims.isEmpty == facts.commitments.contains { $0.at > Instant.zero + .seconds(2) })
    #expect(claims.allSatisfy { NaiveChecks.byKind[$0.kind]?(run, $0) == true })
  }

  @Test(arguments: ["raft", "viewstamped", "quorum-store"], seeds)
  func `the time without service is that in which clients ask in vain`(system: String, seed: UInt64) throws {
    let faults = overlappingFaults(seed: seed)
    for events in [[], faults, faults.dropLast(2), ["at: 1ms, pause: A", "at: 1s, resume: A"]] as [[String]] {
      guard system != "quorum-store" || !events.joined().contains("follower") else { continue }
      let facts = try facts(of: system, seed: seed, Self.client, events: events)
      let (run, gap) = (try NaiveRun(file: facts.timeline.written()), ServiceRecord(of: facts)?.longestGap)
      #expect((gap == nil) == events.isEmpty)
      #expect(gap.map { Int($0.length.microseconds) } == NaiveMeasures.byName["longest-without-service"]?(run))
      #expect((gap?.isOpen == true ? 1 : 0) == NaiveMeasures.byName["unserved"]?(run))
    }
  }

  @Test(arguments: seeds)
  func `a read that a backup passes on is known by the commit that answers it`(seed: UInt64) throws {
    let clients = "clients: [{name: [c, d], asks: ['x={n}', get x], after: 90ms, patience: 300ms}]"
    let facts = try facts(
      of: "pbft", seed: seed, clients, events: ["at: 1s, pause: leader", "at: 2s, resume: stopped"])
    let late = Episodes(of: facts).commandFates().filter { $0.begun > Instant.zero + .seconds(3) && $0.done != nil }
    #expect(!late.isEmpty)
    for fate in late { #expect(fate.committed.map((fate.begun...(fate.done ?? .never)).contains) == true) }
  }
}
