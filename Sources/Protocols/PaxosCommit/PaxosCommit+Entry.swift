import Simulator
import Timelines

extension PaxosCommit {
  private static let acceptors = SettingKey(
    "acceptors", "how many of the last nodes are acceptors, 2F + 1; fewer where no resource manager would be left",
    standard: .integer(3), limits: 1...999
  ).undrawn
  private static let inquiry = SettingKey(
    "patience", "how long a prepared node waits before it asks the next acceptor to bring it to an end",
    standard: .elapsedRange(.milliseconds(100) ... .milliseconds(200)))
  private static let flaws = SettingKey.flaws([
    "ignoresAccepted": "who takes over aborts, whatever the acceptors tell it"
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "PaxosCommit", name: "paxos-commit",
      summary: "Paxos Commit: two-phase commit with acceptors (the last nodes) in the place of the one manager",
      settings: [acceptors, TwoPhaseCommit.unwilling, inquiry, flaws],
      scenarios: ["paxos-commit", "paxos-commit-crash"]
    ) { plan in
      let most = max(1, min(plan.number(acceptors), plan.nodes.count - 1))
      let settings = Settings(
        acceptors: most - (most + 1) % 2, inquiry: plan.range(inquiry),
        unwilling: plan.nodeIDs(TwoPhaseCommit.unwilling),
        ignoresAccepted: plan.hasFlaw("ignoresAccepted"))
      return plan.run(PaxosCommit.self, named: "paxos-commit", settings, invariants: [Agreement<PaxosCommit>()])
    }
    entry.objection = { $0.number(acceptors) % 2 == 0 ? (acceptors.name, "an odd number") : nil }
    entry.clients = RandomClients.transaction
    entry.liveness = Liveness(failure: "a prepared node does not know the outcome") { run, nodes in
      let prepared = run.messages.filter { run.text($0.type) == "prepared" }.map(\.source)
      return Liveness.decision.isKept(run, prepared.filter(nodes.contains))
    }.sparing { $0 > 3 ? 1 : 0 }
    return entry
  }()
}
