import Timelines

extension Bully {
  static let heartbeat = SettingKey(
    "heartbeat", "how often the coordinator says that it is there", standard: .elapsed(.milliseconds(50)))
  static let patience = SettingKey(
    "patience", "how long a node waits for a word of the coordinator before it calls an election",
    standard: .elapsed(.milliseconds(150)))
  static let answerTimeout = SettingKey(
    "answerTimeout", "how long a candidate waits for a higher node before it takes over",
    standard: .elapsed(.milliseconds(40)))
  static let flaws = SettingKey.flaws([
    "followsLower": "a node follows a coordinator that is lower than itself"
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "Bully", name: "bully",
      summary: "the bully election: the highest node that is up coordinates the others",
      settings: [heartbeat, patience, answerTimeout, flaws], scenarios: ["bully-crash"]
    ) { plan in
      plan.run(
        Bully.self, named: "bully",
        Settings(
          heartbeat: plan.elapsed(heartbeat), patience: plan.elapsed(patience),
          answerTimeout: plan.elapsed(answerTimeout), followsLower: plan.words(flaws).contains("followsLower")),
        invariants: [HigherCoordinator()])
    }
    entry.clockwork = Clockwork(period: heartbeat) { $0 - 1 }
    entry.liveness = Liveness(failure: "the highest node is not the only coordinator") { run, nodes in
      nodes.filter { node in run.events.last { $0.kind == .state && $0.node == node }?.role == .leader }
        == Array(nodes.suffix(1))
    }.sparing { $0 - 1 }
    return entry
  }()
}
