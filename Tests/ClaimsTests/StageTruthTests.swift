import Facts
import Protocols
import Scenarios
import Testing
import Timelines

/// The stages of a dialect are read off sends and notes. Here they are held against what the programs say of themselves in other ways.
struct StageTruthTests {
  private struct Case {
    let run: Timeline
    let facts: RunFacts
    let stages: [Stage]
    let call: String

    /// That in which the node of an event is just after it.
    func stage(at event: Event) -> Stage? {
      stages.first { $0.node == event.node && $0.from <= event.time && event.time < $0.to }
    }

    func sends(_ type: String) -> [(event: Event, detail: String)] {
      run.events.filter { $0.kind == .send && run.text(run.message($0.message).type) == type }
        .map { ($0, run.text(run.message($0.message).detail)) }
    }

    func notes(_ codes: String...) -> [(event: Event, text: String)] {
      run.events.indices.filter { codes.contains(run.text(run.code(ofEvent: $0) ?? .empty)) }
        .map { (run.events[$0], run.text(run.events[$0].label)) }
    }
  }

  private static let storm = """
    network: {latency: 5ms..20ms, loss: 5%}
    faults: {crashes: 1..3, partitions: 0..1, pauses: 0..1, between: 10ms..90ms, mend: 10ms..120ms}
    """
  private static let calm = "network: {latency: 5ms..40ms, order: sent}"

  /// Of four to nine nodes; `commands` are given 7 ms apart, each to the node that stands before it.
  private func cases(_ system: String, _ commands: [(String, String)], weather: String = storm) throws -> [Case] {
    let events = commands.enumerated().map { "{at: \(5 + 7 * $0)ms, propose: \"\($1.1)\", to: \($1.0)}" }
    return try (0..<60 as Range<UInt64>).map { seed in
      let text = """
        protocol: \(system)
        nodes: \(4 + seed % 6)
        duration: 900ms
        \(weather)
        events: [\(events.joined(separator: ", "))]
        """
      let run = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      return Case(run: run, facts: facts, stages: Stage.all(in: facts, upTo: .max), call: "\(system), seed \(seed)")
    }
  }

  @Test func `a node of three-phase commit is in the stage that it names when asked, and in one after a restart`()
    throws
  {
    var (answers, inquiries) = (0, 0)
    for one in try cases("three-phase-commit", [("A", "transfer")]) {
      for (event, state) in one.sends("state") {
        #expect(one.stage(at: event)?.words == [state], "\(one.call)")
        answers += 1
      }
      for (event, _) in one.sends("inquiry") {
        #expect(one.stage(at: event) != nil, "\(one.call)")
        inquiries += 1
      }
      for decision in one.facts.decided {
        #expect(!one.stages.contains { $0.node == decision.node && $0.to > decision.at }, "\(one.call)")
      }
    }
    #expect(answers > 20 && inquiries > 20)
  }

  @Test func `an acceptor of Fast Paxos has accepted the value that its promise reports, and none after it decides`()
    throws
  {
    var promises = 0
    for one in try cases("fast-paxos", [("A", "x"), ("D", "y")]) {
      for (event, value) in one.sends("promise") {
        guard let stage = one.stage(at: event) else { continue }
        #expect(stage.words == ["accepted"] && stage.detail == value, "\(one.call)")
        promises += 1
      }
      for decision in one.facts.decided {
        #expect(!one.stages.contains { $0.node == decision.node && $0.to > decision.at }, "\(one.call)")
      }
    }
    #expect(promises > 50)
  }

  @Test func `a node of Paxos Commit is prepared when it inquires, and has no ballot of its own when it promises`()
    throws
  {
    var inquiries = 0
    for one in try cases("paxos-commit", [("A", "transfer")]) {
      for (event, _) in one.sends("inquiry") {
        // One that wakes may find the outcome waiting behind its timer.
        if one.facts.decided.contains(where: { $0.node == event.node && $0.at == event.time }) { continue }
        #expect(one.stage(at: event)?.words == ["prepared"], "\(one.call)")
        inquiries += 1
      }
      #expect(one.sends("phase 1b").allSatisfy { one.stage(at: $0.event) == nil }, "\(one.call)")
    }
    #expect(inquiries > 20)
  }

  @Test func `a replica of PBFT is in no stage about a command that it has committed`() throws {
    var repeats = 0
    for one in try cases("pbft", [("A", "x=1")]) {
      for commit in one.run.events where commit.kind == .commit {
        let value = one.run.text(one.run.entries[commit.entry].value)
        #expect(
          !one.stages.contains { $0.node == commit.node && $0.detail == value && $0.to > commit.time }, "\(one.call)")
        repeats += one.sends("prepare").count { $0.event.node == commit.node && $0.event.time > commit.time }
      }
    }
    #expect(repeats > 0)
  }

  @Test func `a coordinator waits exactly while a request has no answer`() throws {
    let requests = [("A", "x=1"), ("A", "get x"), ("B", "y=2"), ("A", "get y")]
    for one in try cases("quorum-store", requests, weather: Self.calm) {
      for event in one.run.events where event.node != .network {
        let isOpen = one.facts.requests.contains {
          $0.attempts[0].node == event.node && $0.at <= event.time && event.time < $0.answered?.at ?? .never
        }
        #expect(isOpen == (one.stage(at: event) != nil), "\(one.call)")
      }
    }
  }

  @Test func `a node holds a command back exactly while it has one that it has not delivered`() throws {
    for one in try cases("total-order", [("A", "x=1"), ("C", "x=2"), ("B", "x=3")], weather: Self.calm) {
      let deliveries = one.notes("delivers", "reorders")
      let commands = one.run.events.filter {
        $0.kind == .request || $0.kind == .receive && one.run.text(one.run.message($0.message).type) == "command"
      }
      for event in one.run.events where event.kind == .receive {
        let delivered = deliveries.filter { $0.event.node == event.node && $0.event.time <= event.time }
        let stage = one.stage(at: event)
        #expect(
          (stage != nil) == (commands.count { $0.node == event.node && $0.time <= event.time } > delivered.count),
          "\(one.call)")
        #expect(!delivered.contains { $0.text.hasPrefix("delivers \(stage?.detail ?? "nothing")") }, "\(one.call)")
      }
    }
  }

  @Test func `what the nodes have recorded adds up to what the snapshot finds at them`() throws {
    for one in try cases("chandy-lamport", [("A", "snapshot")], weather: Self.calm) {
      // One whose first marker is its last reports at once.
      guard one.stages.count == one.run.nodes.count else { continue }
      let sum = one.stages.compactMap { Int($0.detail) }.reduce(0, +)
      #expect(one.notes("total").map { $0.text.contains(": \(sum) at the nodes") } == [true], "\(one.call)")
    }
  }

  @Test func `a general is told an order unless that comes too late`() throws {
    var late = 0
    for one in try cases("byzantine-generals", [], weather: Self.calm) {
      for event in one.run.events
      where event.kind == .receive && one.run.text(one.run.message(event.message).type) == "order" {
        let isPassedOn = one.sends("passed on").contains { $0.event.node == event.node && $0.event.time == event.time }
        #expect((one.stage(at: event) != nil) == isPassedOn, "\(one.call)")
        if !isPassedOn { late += 1 }
      }
    }
    #expect(late > 20)
  }

  @Test func `a stage that is not stored ends at a crash, and too many are none`() throws {
    var cutShort = 0
    for one in try cases("caspaxos", [("A", "x=1"), ("B", "x=2"), ("C", "get x")]) {
      for fall in one.facts.outages where fall.isDown {
        let own = one.stages.filter { $0.node == fall.node && $0.from < fall.stretch.from }
        #expect(own.allSatisfy { $0.to <= fall.stretch.from }, "\(one.call)")
        cutShort += own.count { $0.to == fall.stretch.from }
      }
      #expect(Stage.all(in: one.facts, upTo: one.stages.count - 1).isEmpty, "\(one.call)")
    }
    #expect(cutShort > 5)
  }
}
