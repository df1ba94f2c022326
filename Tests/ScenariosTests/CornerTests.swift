import Scenarios
import Testing
import Timelines

/// Corners of single protocols that no invariant looks into, and so no swarm.
struct CornerTests {
  private func run(_ system: String, nodes: String = "A, B, C", _ more: String = "", events: [String]) throws
    -> Timeline
  {
    let script = events.map { "{\($0)}" }.joined(separator: ", ")
    let text = "protocol: \(system)\nnodes: [\(nodes)]\nduration: 20s\n\(more)\nevents: [\(script)]"
    return try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 7)
  }

  private func answers(in run: Timeline, to number: Int) -> [Event] {
    run.events.filter { $0.kind == .response && $0.number == number }
  }

  @Test func `a replica without a disk recovers as ever when that is wiped`() throws {
    let events = [
      "at: 100ms, propose: x=1, to: A", "at: 300ms, crash: A", "at: 310ms, wipe: A", "at: 320ms, restart: A",
    ]
    let run = try run("viewstamped", events: events + ["at: 321ms, propose: x=2, to: A"])
    #expect(!run.events.contains { $0.kind == .violation })
    #expect(answers(in: run, to: 2).map(\.succeeded) == [false])
  }

  @Test func `a member that restarts and hears news in one instant has not taken older news for newer`() throws {
    let run = try ScenarioCatalog.scenario(named: "swim-swarm").run(seed: 60_132)
    #expect(!run.events.contains { $0.kind == .violation })
  }

  @Test func `reads do not put off saying a lost prepare again`() throws {
    let cut = ["at: 1ms, partition: [[A], [B]]", "at: 10ms, propose: 'x=1,y=1', to: A", "at: 50ms, heal: all"]
    let run = try run("spanner", nodes: "A, B", events: cut + (1...25).map { "at: \($0)00ms, propose: get z, to: A" })
    #expect(try #require(answers(in: run, to: 1).first).time < .milliseconds(400))
  }

  private let zooKeeper = "network: {latency: 1ms..3ms, order: sent}\nsettings: {heartbeat: 1s, syncLimit: 10s..10s}"

  @Test func `a follower that has restarted does not read before it has executed its history`() throws {
    let events = ["at: 500ms, propose: x=1, to: C", "at: 1300ms, crash: A", "at: 1400ms, restart: A"]
    let reads = ["at: 1600ms, propose: get x, to: A", "at: 3s, propose: get x, to: A"]
    let run = try run("zab-ensemble", zooKeeper, events: events + reads)
    #expect([2, 3].flatMap { answers(in: run, to: $0) }.map(\.succeeded) == [false, true])
  }

  @Test func `a leader that is cut off gives up within a ping of its sync limit`() throws {
    let run = try run("zab-ensemble", zooKeeper, events: ["at: 5s, partition: [[C], [A, B]]"])
    let end = run.events.first { $0.kind == .state && $0.node == NodeID(2) && $0.time > .seconds(5) }
    #expect((Instant.seconds(14)...Instant.seconds(16)).contains(try #require(end).time))
  }

  @Test func `the second of two voters hears that it is removed`() throws {
    let settings = "settings: {firstTimeouts: {A: 50ms}}"
    let run = try run("raft-service", nodes: "A, B", settings, events: ["at: 300ms, propose: remove B, to: A"])
    #expect(run.events.contains { $0.kind == .membership && $0.node == NodeID(1) && $0.time > .milliseconds(300) })
  }

  @Test(arguments: ["[[leader, A], [others]]", "[[leader], [A, B, C]]"])
  func `a node that is meant twice stands on one side of a cut`(sides: String) throws {
    let run = try run("raft", "settings: {firstTimeouts: {A: 50ms}}", events: ["at: 300ms, partition: \(sides)"])
    #expect(run.partitions.map(\.sides) == [[[NodeID(0)], [NodeID(1), NodeID(2)]]])
  }

  @Test(arguments: ["add Z", "voters A Z", "learner B"])
  func `an order that cannot be obeyed is refused`(order: String) throws {
    let settings = "settings: {firstTimeouts: {A: 50ms}}"
    let run = try run("raft-service", settings, events: ["at: 300ms, propose: \(order), to: A"])
    #expect(answers(in: run, to: 1).map(\.succeeded) == [false])
  }
}
