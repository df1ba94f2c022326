import Timelines

extension TwoPhaseCommit {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "TwoPhaseCommit", name: "two-phase-commit",
      summary:
        "two-phase commit: all commit or all abort, and wait while the transaction manager (the last node) is down",
      settings: settingKeys, scenarios: ["two-phase-commit", "two-phase-commit-blocked"], run: run)
    // Only with everybody up. Who never heard of the transaction waits for nothing.
    entry.liveness = Liveness(failure: "a prepared node does not know the outcome") { run, _ in
      Liveness.decision.isKept(run, run.messages.filter { run.text($0.type) == "prepared" }.map(\.source))
    }.sparing { _ in 0 }
    return entry
  }()
}
