import Facts
import Scenarios
import Telling
import Testing
import Timelines

/// Remarks that say why a step is taken, in runs of the scenarios.
struct StepSentencesTests {
  private func caption(_ name: String, nodes: Int) throws -> Caption {
    let run = try ScenarioCatalog.scenario(named: name).run(seed: 7, overrides: [Override("nodes", "\(nodes)")])
    return Caption(of: RunFacts(of: run, in: library))
  }

  private func remarks(_ name: String, nodes: Int) throws -> [String] {
    try caption(name, nodes: nodes).callouts.map(\.text.plain)
  }

  @Test func `a handover is told with what it saves`() throws {
    #expect(try caption("raft-transfer", nodes: 5).headline == "A hands over to B, and nobody waits for a timeout")
    let remarks = try remarks("raft-transfer", nodes: 5)
    #expect(remarks.contains("A hands over to B: it wants B to stand at once."))
    #expect(remarks.contains("B does not wait for its timer. It enters t2 and asks for votes."))
  }

  @Test func `among many nodes the first command is told with its majority`() throws {
    #expect(
      try remarks("raft-replication", nodes: 7).contains(
        "The client sends x=1 to A. To commit it, four of seven need to hold it."))
    #expect(try !remarks("raft-replication", nodes: 3).contains { $0.contains("need to hold") })
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `the promise that reports a command is told when it leaves`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "multi-paxos-leader-crash").run(
      seed: seed, overrides: [Override("nodes", "5")])
    let remark = try #require(
      Caption(of: RunFacts(of: run, in: library)).callouts.first { $0.text.plain.contains("reports") })
    let sent = try #require(run.events.first { $0.kind == .send && $0.time == remark.at && $0.node == remark.node })
    let promise = run.message(sent.message)
    #expect(promise.messageClass == .yes)
    #expect(remark.text.plain.hasPrefix("\(run.name(sent.node))’s promise reports \(run.text(promise.detail)):"))
  }

  @Test func `a node called I does not speak of itself`() throws {
    #expect(
      try remarks("two-phase-commit", nodes: 9).contains("All have voted yes, so node I decides “commit”."))
  }
}
