import Simulator
import Timelines

extension ThreePhaseCommit {
  private static let timeout = SettingKey(
    "timeout", "longer than any message and its answer take: who has not answered by then is held to be down",
    standard: .elapsed(.milliseconds(45)))
  private static let flaws = SettingKey.flaws([
    "decidesOnReturn": "a node that restarts ends the transaction by its own state"
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "ThreePhaseCommit", name: "three-phase-commit",
      summary:
        "three-phase commit: an end without the coordinator (the first node), as long as no message is lost or late",
      settings: [TwoPhaseCommit.unwilling, timeout, flaws],
      scenarios: ["three-phase-commit", "three-phase-commit-crash", "three-phase-commit-partition"]
    ) { plan in
      let settings = Settings(
        timeout: plan.elapsed(timeout), unwilling: plan.nodeIDs(TwoPhaseCommit.unwilling),
        decidesOnReturn: plan.hasFlaw("decidesOnReturn"))
      return plan.run(
        ThreePhaseCommit.self, named: "three-phase-commit", settings, invariants: [Agreement<ThreePhaseCommit>()])
    }
    entry.clients = RandomClients.transaction
    // Crashes are all that it bears.
    entry.assume = { plan in
      plan.network = Network(latency: .milliseconds(1) ... .milliseconds(20), duplication: plan.network.duplication)
      plan.settings.removeAll { $0.key == timeout.name }
      plan.directives.removeAll { directive in
        switch directive.action {
        case .crash, .restart, .request: false
        default: true
        }
      }
    }
    entry.liveness = Liveness(failure: "a node that has voted and never crashed does not know the outcome") {
      run, nodes in
      let crashed = run.events.filter { $0.kind == .crash }.map(\.node)
      let voters = run.messages.filter { run.text($0.type) == "yes" }.map(\.source)
      return Liveness.decision.isKept(run, (voters + [NodeID(0)]).filter { !crashed.contains($0) })
    }.sparing { $0 - 1 }
    return entry
  }()
}
