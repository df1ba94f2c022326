import Simulator
import Timelines

extension Viewstamped {
  private static let heartbeat = SettingKey(
    "heartbeat", "how often a primary says what is committed", standard: .elapsed(.milliseconds(50)))
  private static let timeout = SettingKey(
    "viewTimeout", "how long a backup waits for the primary, and anybody for a view to begin",
    standard: .elapsedRange(.milliseconds(150) ... .milliseconds(300)))
  private static let flaws = SettingKey.flaws([
    "skipsRecovery": "a replica that has crashed takes part at once, with an empty log",
    "longestLog": "a new primary takes the longest log, of whatever view",
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "Viewstamped", name: "viewstamped",
      summary: "Viewstamped Replication: primaries in turn, view changes, and recovery without a disk",
      settings: [heartbeat, timeout, Raft.clientRetry, flaws],
      scenarios: ["viewstamped-view-change", "viewstamped-restart", "viewstamped-forgotten-view"]
    ) { plan in
      let settings = Settings(
        heartbeat: plan.elapsed(heartbeat), timeout: plan.range(timeout), skipsRecovery: plan.hasFlaw("skipsRecovery"),
        takesLongestLog: plan.hasFlaw("longestLog"))
      return plan.run(
        Viewstamped.self, named: "viewstamped", settings, invariants: [Agreement<Viewstamped>()],
        clientRetry: plan.optionalRange(Raft.clientRetry))
    }
    entry.clockwork = Clockwork(period: heartbeat, patience: timeout) { $0 - 1 }
    entry.liveness = .answer
    entry.liveness?.isDiskless = true
    entry.assume = { $0.network.isOrdered = true }
    return entry
  }()
}
