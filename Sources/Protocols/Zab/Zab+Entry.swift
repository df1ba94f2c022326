import Simulator
import Timelines

extension Zab {
  private static let heartbeat = SettingKey(
    "heartbeat", "how often a leader pings", standard: .elapsed(.milliseconds(50)))
  private static let timeout = SettingKey(
    "syncLimit", "how long a follower waits for its leader, and a leader for a majority",
    standard: .elapsedRange(.milliseconds(200) ... .milliseconds(250)))
  private static let finalizeWait = SettingKey(
    "finalizeWait", "how long a node that has seen a majority agree on a leader waits for a better one",
    standard: .elapsed(.milliseconds(20)))
  private static let flaws = SettingKey.flaws([
    "ignoresHistory": "whoever is elected leads, whatever it lacks",
    "commitsAlone": "a leader commits without waiting for anybody",
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "Zab", name: "zab-ensemble",
      summary: "Zab, ZooKeeper's atomic broadcast: election, discovery, synchronisation, broadcast",
      settings: [heartbeat, timeout, finalizeWait, Raft.clientRetry, flaws],
      scenarios: ["zab", "zab-leader-crash", "zookeeper"]
    ) { plan in
      let settings = Settings(
        heartbeat: plan.elapsed(heartbeat), timeout: plan.range(timeout), finalizeWait: plan.elapsed(finalizeWait),
        ignoresHistory: plan.hasFlaw("ignoresHistory"), commitsAlone: plan.hasFlaw("commitsAlone"))
      return plan.run(
        Zab.self, named: "zab-ensemble", settings, invariants: [Agreement<Zab>()],
        clientRetry: plan.optionalRange(Raft.clientRetry))
    }
    entry.clockwork = Clockwork(period: heartbeat, patience: timeout) { 2 * ($0 - 1) }
    entry.liveness = .answer
    entry.assume = { $0.network.isOrdered = true }
    return entry
  }()
}
