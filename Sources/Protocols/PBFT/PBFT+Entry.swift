import Simulator
import Timelines

extension PBFT {
  static let patience = SettingKey(
    "patience",
    "how long a replica waits for a command before it wants another primary; twice as long after each change",
    standard: .elapsed(.milliseconds(120)))
  static let interval = SettingKey(
    "checkpointInterval", "how many commands lie between two checkpoints", standard: .integer(8), limits: 1...100_000
  ).undrawn
  static let clientRetry = SettingKey(
    "clientRetry", "how long a client waits for an answer before it asks the next replica, or off",
    standard: .optionalElapsedRange(.milliseconds(150) ... .milliseconds(200)))
  static let flaws = SettingKey.flaws([
    "skipsCommit": "what is prepared is executed without a commit",
    "smallQuorum": "f + 1 are a quorum instead of 2f + 1",
    "forgetsPrepared": "a view change does not say what was prepared",
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "PBFT", name: "pbft",
      summary: "Practical Byzantine Fault Tolerance: a replicated log that bears liars, even as primary",
      settings: [patience, interval, clientRetry, .faulty, .lies(of: PBFT.self), flaws],
      scenarios: ["pbft", "pbft-lying-primary", "pbft-primary-crash"]
    ) { plan in
      plan.run(
        PBFT.self, named: "pbft", Settings(plan), invariants: [Agreement<PBFT>()],
        clientRetry: plan.optionalRange(clientRetry),
        bindingLiars: false)
    }
    entry.mostLiars = { ($0 - 1) / 3 }
    entry.liveness = .answer.sparing { ($0 - 1) / 3 }
    return entry
  }()
}

extension PBFT.Settings {
  fileprivate init(_ plan: RunPlan) {
    var interval = 8
    if case .integer(let given) = plan.value(of: PBFT.interval) { interval = given }
    self.init(faulty: plan.faulty, patience: plan.elapsed(PBFT.patience), interval: interval)
    let flaws = plan.words(PBFT.flaws)
    skipsCommit = flaws.contains("skipsCommit")
    smallQuorum = flaws.contains("smallQuorum")
    forgetsPrepared = flaws.contains("forgetsPrepared")
  }
}
