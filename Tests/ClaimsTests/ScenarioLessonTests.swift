import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What is said of scenarios that are there to show one thing: that it is said, and true.
struct ScenarioLessonTests {
  private func told(_ yaml: String) throws -> Told {
    try Told(Scenario(reading: yaml, file: "s.yaml", name: "s").run())
  }

  private func remarks(_ told: Told) -> [String] { Caption(of: told.facts).callouts.map(\.text.plain) }

  private func expectTruth(_ told: Told) {
    for claim in told.claims { #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "\(claim)") }
  }

  @Test(arguments: [
    ("consul", "Cut off, A reads x under its lease; it steps down after 1.36 s"),
    ("zookeeper", "Cut off, C reads x by itself; it steps down after 10.2 s"),
    ("kubernetes-lease", "Cut off, A steps down; 4.19 s later B takes the lock"),
    ("zab", "C may broadcast only once 2 of 3 have taken its history"),
    ("zab-leader-crash", "A leads, and not the higher B: its history is more recent"),
    ("viewstamped-view-change", "A crashes; 165 ms later B begins a new view: primaries take turns"),
    ("three-phase-commit", "TM commits only once all know that all have voted yes"),
    ("fast-paxos-collision", "A sees a collision in the fast ballot, and begins a classic one"),
    ("flexible-paxos", "A decides x; E, asked for y, adopts x from B’s promise"),
    ("raft-learner", "D joins as a learner, and has no vote for its first 180 ms"),
    ("raft-joint-consensus", "B and C leave and D and E join, by joint consensus"),
    ("raft-membership-bug", "Two leaders each change one voter; Leader Completeness is broken"),
    ("raft-witness", "W is a witness: it refuses B its vote, and cannot give it entry 2"),
    ("reliable-broadcast-three", "C withholds one message; one of two honest nodes delivers"),
    ("reliable-broadcast", "All four nodes deliver “x=1” by 36.4 ms"),
  ])
  func `the headline of a scenario states its lesson`(name: String, headline: String) throws {
    let told = try Told(ScenarioCatalog.scenario(named: name).run())
    #expect(Caption(of: told.facts).headline == headline)
    expectTruth(told)
  }

  @Test(arguments: [1, 3, 5])
  func `no write can commit at a leader of Zab before it is established`(nodes: Int) throws {
    let facts = try told("protocol: zab-ensemble\nnodes: \(nodes)\nduration: 1s").facts
    let (lead, writable) = (try #require(facts.leaderships.first), try #require(facts.writable.first))
    #expect(facts.milestones.contains { $0.node == lead.node && $0.at == writable.stretch.from })
    #expect((lead.stretch.from < writable.stretch.from) == (nodes > 1))
  }

  @Test func `a step of calm runs does not hide a crash`() throws {
    let told = try told("protocol: zab-ensemble\nnodes: [A, B, C]\nduration: 1s\nevents: [{at: 300ms, crash: C}]")
    #expect(Caption(of: told.facts).headline.hasPrefix("C crashes"))
  }

  @Test(arguments: ["paxos-commit", "paxos-commit-crash", "three-phase-commit", "three-phase-commit-crash"])
  func `a decision that a step tells is not told again`(name: String) throws {
    let remarks = try remarks(Told(ScenarioCatalog.scenario(named: name).run()))
    #expect(remarks.count { $0.contains(" commits") || $0.contains(" decides") } == 1)
  }

  @Test func `a replica of PBFT that is alone in giving up a view is told`() throws {
    let told = try told(
      """
      protocol: pbft
      nodes: [A, B, C, D]
      duration: 2s
      events: [{at: 1ms, partition: [[D], [A, B, C]]}, {at: 10ms, propose: x=1, to: D}]
      """)
    #expect(Caption(of: told.facts).headline.contains("D hears nobody else ask for a new view"))
    #expect(remarks(told).contains { $0.hasPrefix("D asks for a new view") })
    expectTruth(told)
  }

  // MARK: Lost requests

  /// A and B stand at once, and C hears neither or, without the second rule, B.
  private func splitVote(_ rules: String, events: String = "") throws -> Told {
    try told(
      """
      protocol: raft
      nodes: [A, B, C]
      duration: 1s
      network: {latency: 8ms..14ms, rules: [\(rules)]}
      settings: {firstTimeouts: {A: 150ms, B: 156ms, C: 280ms}}
      events: [\(events)]
      """)
  }

  @Test(arguments: 0..<12 as Range<UInt64>)
  func `a request that no leader has taken is given no entry of the log`(seed: UInt64) throws {
    let run = try Scenario(
      reading: """
        protocol: raft
        nodes: 7
        duration: 5s
        clients: [{name: a, asks: [get x], after: 150ms}, {name: b, asks: [get x], after: 200ms}]
        events: [{at: 1s, pause: follower 1}, {at: 1s, pause: follower 2}, {at: 1.6s, crash: leader}, {at: 3.5s, resume: stopped}]
        """, file: "s.yaml", name: "s"
    ).run(seed: seed)
    let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
    for attempt in facts.requests.flatMap(\.attempts) where attempt.entry != nil {
      #expect(facts.leaderships.contains { $0.node == attempt.node && $0.stretch.covers(attempt.at) })
    }
  }

  @Test(arguments: ["raft", "raft-service", "multi-paxos", "zab-ensemble"], 0..<8)
  func `where a leader is said to be able to commit, lost messages keep no command waiting`(system: String, seed: Int)
    throws
  {
    let run = { (rules: String, asked: String) in
      try Scenario(
        reading: """
          protocol: \(system)
          nodes: \(5 + seed % 5)
          duration: 4s
          network: {rules: [\(rules)]}
          events: [{at: \(1100 + 30 * seed)ms, propose: x=1, to: \(asked)}]
          """, file: "s.yaml", name: "s"
      ).run(seed: UInt64(seed))
    }
    let calm = RunFacts(of: try run("", "A"), in: ProtocolCatalog.dialects)
    let leader = try #require(calm.leaderships.last { $0.stretch.from < .milliseconds(1000) }).node
    let told = try Told(run("drop every message to \(calm.name(leader)) sent 1s..\(2 + seed % 3)s", calm.name(leader)))
    let asked = try #require(told.facts.requests.first).at
    let done = told.facts.commitments.first { $0.value != .empty }?.at ?? told.facts.end
    for part in told.facts.writable where part.node == leader && part.stretch.from < asked {
      #expect(min(done, part.stretch.to) - asked < .milliseconds(100))
    }
    expectTruth(told)
  }

  @Test(arguments: 5...9)
  func `a leader that stalls on its disk until another is elected cannot commit meanwhile`(nodes: Int) throws {
    let told = try told(
      """
      protocol: raft-service
      nodes: \(nodes)
      duration: 2s
      settings: {firstTimeouts: {A: 50ms}}
      events: [{at: 200ms, disk: slow by \(nodes + 2)00ms, of: A}, {at: 2\(nodes)0ms, propose: x=1, to: A}]
      """)
    #expect(told.facts.unwritable.contains { $0.holds(at: Instant(microseconds: 300_000)) })
    #expect(told.facts.incidents.count == 1)
    #expect(remarks(told).contains { $0.contains("A stalls on its disk") })
    expectTruth(told)
  }

  @Test(arguments: 5...9)
  func `a handover that is given up costs writes for as long as it is tried`(nodes: Int) throws {
    let told = try told(
      """
      protocol: raft-service
      nodes: \(nodes)
      duration: 1s
      settings: {firstTimeouts: {A: 50ms}}
      events: [{at: 200ms, crash: E}, {at: 3\(nodes)0ms, propose: transfer E, to: A}]
      """)
    #expect(told.facts.unwritable.last?.length == .milliseconds(300))
    #expect(remarks(told).contains { $0.contains("A waits in vain for E") })
    expectTruth(told)
  }

  @Test(arguments: ["raft", "raft-service", "multi-raft", "zab-ensemble", "pbft"], ["", ", {at: 1600ms, crash: A}"])
  func `a stall on a disk is found in every protocol with a leader, though the write never ends`(
    name: String, more: String
  ) throws {
    let told = try told(
      """
      protocol: \(name)
      nodes: 5
      duration: 2s
      clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 620ms}]
      events: [{at: 1s, disk: slow by 1500ms, of: leader}\(more)]
      """)
    #expect(told.facts.leaderStalls.count == 1)
    expectTruth(told)
  }

  private static let bothLost = "drop the first RequestVote from A to C, drop the first RequestVote from B to C"

  @Test func `a lost request that would have made a majority is the cause of a split vote`() throws {
    let told = try splitVote(Self.bothLost)
    #expect(Caption(of: told.facts).headline.hasPrefix("One lost request, one split vote"))
    #expect(remarks(told).contains("A’s request to C is lost. C’s vote is still free, and would give A a majority."))
    expectTruth(told)
    let claim = try #require(told.claims.first { $0.kind == "lacks lost requests" })
    for altered in claim.arguments.keys.flatMap({ claim.alterations(of: $0, nodes: told.run.nodes) }) {
      #expect(NaiveChecks.byKind[claim.kind]?(told.run, altered) == false, "\(altered)")
    }
  }

  @Test func `a request that would have found its voter down is no cause`() throws {
    let told = try splitVote(Self.bothLost, events: "{at: 100ms, crash: C}")
    #expect(told.facts.elections.first?.outcome == .split)
    #expect(!told.claims.contains { $0.kind == "lacks lost requests" })
  }

  @Test func `lost requests are named truly in runs that lose many`() throws {
    let yaml = """
      protocol: raft
      nodes: [A, B, C, D, E]
      duration: 1500ms
      network: {latency: 20ms..60ms, loss: 30%}
      events: [{at: 500ms, propose: x=1, to: leader}, {at: 540ms, crash: leader}]
      """
    let scenario = try Scenario(reading: yaml, file: "s.yaml", name: "s")
    var named = 0
    for seed in 0..<30 as Range<UInt64> {
      let told = try Told(scenario.run(seed: seed))
      for claim in told.claims where claim.kind == "lacks lost requests" {
        named += 1
        #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "seed \(seed): \(claim)")
      }
    }
    #expect(named > 3)
  }

  // MARK: Order

  @Test(arguments: [
    ("raft-joint-consensus", "The joint configuration is committed", "B and C are removed: A, D and E vote"),
    ("raft-membership-bug", "The new leader has other voters in its log: B, C, D, A and E", "Broken"),
    ("etcd", "Without a majority, A steps down", "A refuses to read"),
  ])
  func `of two remarks of one instant the cause comes first`(name: String, cause: String, effect: String) throws {
    let callouts = try Caption(of: Told(ScenarioCatalog.scenario(named: name).run()).facts).callouts
    let places = try [cause, effect].map { words in try #require(callouts.firstIndex { $0.text.plain.hasPrefix(words) })
    }
    #expect(places[0] < places[1] && callouts[places[0]].at == callouts[places[1]].at)
  }

  @Test func `a crash that a victory sets off is told after it`() throws {
    let told = try told(
      "protocol: raft\nnodes: [A, B, C]\nduration: 400ms\nevents: [{when: a node becomes leader, crash: leader}]")
    let remarks = remarks(told)
    let places = try [" leads at ", " crashes"].map { words in try #require(remarks.firstIndex { $0.contains(words) }) }
    #expect(places[0] < places[1])
  }

  @Test func `a quorum is told with the voters of which it is one`() throws {
    let told = try Told(ScenarioCatalog.scenario(named: "raft-joint-consensus").run())
    expectTruth(told)
    #expect(remarks(told).contains { $0.contains("gives A two of {A, B, C}") })
    #expect(remarks(told).contains { $0.contains("of the old {A, B, C} and of the new {A, D, E}") })
  }

  @Test func `clocks that only show another time are off, and a length behind a setting is named`() throws {
    func subtitle(_ events: String) throws -> String {
      try Caption(
        of: told("protocol: raft\nnodes: [A, B]\nduration: 9ms\nmachines: {disk: 1ms}\nevents: [\(events)]").facts
      )
      .subtitle
    }
    #expect(
      try subtitle("{at: 0ms, clockStep: 4ms, of: A}, {at: 0ms, clockStep: -6ms, of: B}").contains("up to 6 ms off"))
    #expect(try subtitle("").hasSuffix("9 ms in all."))
  }
}
