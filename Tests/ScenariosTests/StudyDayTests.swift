import Scenarios
import Testing
import Timelines

/// What the systems of the study day are there to show, at many seeds.
struct StudyDayTests {
  private static let seeds: Range<UInt64> = 0..<30

  private func runs(_ system: String, nodes: String = "A, B, C, D", _ rest: String) throws -> [Timeline] {
    let scenario = try Scenario(
      reading: "protocol: \(system)\nnodes: [\(nodes)]\nduration: 5s\n\(rest)", file: "s.yaml", name: "s")
    return try Self.seeds.map { try scenario.run(seed: $0) }
  }

  /// The values with which a request was answered.
  private func values(of number: Int, in run: Timeline) -> Set<String?> {
    let answers = run.events.indices.filter { run.events[$0].kind == .response && run.events[$0].number == number }
    return Set(answers.map { run.value(ofEvent: $0).map(run.text) })
  }

  private func messages(_ type: String, in run: Timeline) -> [Message] {
    run.messages.filter { run.text($0.type) == type }
  }

  @Test(
    arguments: [
      "raft", "multi-paxos", "pbft", "paxos", "omega-paxos", "two-phase-commit", "store", "quorum-store",
      "reliable-broadcast", "attested-gossip",
    ], ["7", "007", "tea"])
  func `a read is answered with what was written`(system: String, value: String) throws {
    let node = ["raft", "multi-paxos"].contains(system) ? "leader" : "A"
    let events = "events: [{at: 2s, propose: x=\(value), to: \(node)}, {at: 3s, propose: get x, to: \(node)}]"
    for run in try runs(system, events) { #expect(values(of: 2, in: run) == [value]) }
  }

  @Test(arguments: ["prepared", "prepare", "commit", "message"], ["A, M", "A, B, C, M"])
  func `no single lost message blocks a transaction whose manager runs`(type: String, nodes: String) throws {
    let rest = "network: {rules: [drop the first \(type)]}\nevents: [{at: 1ms, propose: x=1, to: A}]"
    for run in try runs("two-phase-commit", nodes: nodes, rest) {
      #expect(run.events.contains { $0.kind == .response } && run.header.isQuiet)
    }
  }

  @Test(arguments: [("off", nil), ("50ms..100ms", "1")] as [(String, String?)])
  func `anti-entropy brings a write that a node has missed (Dynamo 4.7)`(pause: String, read: String?) throws {
    let rest = """
      network: {rules: [drop every write to C]}
      settings: {reads: 1, repair: off, antiEntropy: \(pause)}
      events: [{at: 1ms, propose: x=1, to: A}, {at: 3s, propose: get x, to: C}]
      """
    for run in try runs("quorum-store", nodes: "A, B, C", rest) { #expect(values(of: 2, in: run) == [read]) }
  }

  @Test func `a node that was down is handed what others took for it, quorum or not (Dynamo 4.6)`() throws {
    let writes = (1...8).map { "{at: \($0)ms, propose: k\($0)=1, to: A}" }.joined(separator: ", ")
    for run in try runs(
      "quorum-store", "settings: {sloppy: on}\nevents: [{at: 0ms, crash: C}, \(writes), {at: 1s, restart: C}]")
    {
      let missed = messages("write", in: run).count { $0.target == NodeID(2) }
      #expect(missed > 0 && messages("taken", in: run).count == missed)
    }
  }

  @Test func `a lying primary cannot make up a command (PBFT 4)`() throws {
    let rest = "settings: {lies: {A: equivocate}}\nevents: [{at: 1ms, propose: x=1, to: A}]"
    for run in try runs("pbft", nodes: "A, B, C, D, E, F, G", rest) {
      let executed = run.events.filter { $0.kind == .commit }.map { run.text(run.entries[$0.entry].value) }
      #expect(Set(executed).subtracting(["no-op"]) == ["x=1"])
    }
  }

  @Test func `an attacker with most of the work replaces confirmed blocks (Bitcoin 11)`() throws {
    let replaced = try runs("nakamoto", "settings: {attacker: D, share: 75%, confirmations: 2}").count { run in
      run.events.contains { $0.kind == .truncate && $0.node == NodeID(0) && run.entries[$0.entry].index == 1 }
    }
    // It shows its chain when that is level, and may still lose the next block.
    #expect(replaced >= 25)
  }

  @Test(arguments: [
    ("nakamoto", "events: [{at: 1s, crash: A}, {at: 1s, wipe: A}, {at: 1.1s, restart: A}]"),
    ("paxos", "clients: [{name: c, asks: get x, latency: 0ms, start: 4.9s}]"),
  ])
  func `a miner without its disk and a client without delays leave a run its end`(system: String, rest: String) throws {
    for run in try runs(system, rest) {
      #expect(run.header.end == .seconds(5) && !run.events.contains { $0.kind == .violation })
    }
  }

  @Test func `with Ω one ballot decides what a fixed back-off never does`() throws {
    let rest = "network: {latency: 8ms..10ms}\nevents: [{at: 10ms, propose: x, to: A}, {at: 23ms, propose: z, to: B}]\n"
    for run in try runs("paxos", rest + "settings: {backoff: 3ms}") {
      #expect(!run.events.contains { $0.kind == .decide })
    }
    for run in try runs("omega-paxos", rest) {
      #expect(run.events.count { $0.kind == .decide } == 4 && messages("prepare", in: run).count == 3)
    }
  }

  @Test func `Ω learns how long messages take`() throws {
    let rest = "network: {latency: 20ms}\nsettings: {patience: 1ms}\nevents: [{at: 1ms, propose: x, to: D}]"
    for run in try runs("omega-paxos", rest) { #expect(run.events.count { $0.kind == .decide } == 4) }
  }
}
