import Simulator
import Timelines

extension LeaseLock {
  private static let leaseDuration = SettingKey(
    "leaseDuration", "how long the others leave a record alone that does not change",
    standard: .elapsed(.milliseconds(450)))
  private static let renewDeadline = SettingKey(
    "renewDeadline", "how long a holder tries to renew before it gives up", standard: .elapsed(.milliseconds(300)))
  private static let retryPeriod = SettingKey(
    "retryPeriod", "how often the holder renews; the others read at once to 2.2 times that",
    standard: .elapsed(.milliseconds(60)))
  private static let flaws = SettingKey.flaws([
    "ignoresVersion": "the store takes every write, whatever its writer has seen"
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "LeaseLock", name: "lease-lock",
      summary: "leader election by a lock with a lease in a store (the last node), as in Kubernetes",
      settings: [leaseDuration, renewDeadline, retryPeriod, flaws], scenarios: ["kubernetes-lease"]
    ) { plan in
      let settings = Settings(
        leaseDuration: plan.elapsed(leaseDuration), renewDeadline: plan.elapsed(renewDeadline),
        retryPeriod: plan.elapsed(retryPeriod), ignoresVersion: plan.hasFlaw("ignoresVersion"))
      return plan.run(LeaseLock.self, named: "lease-lock", settings, invariants: [OneHolder()])
    }
    entry.clockwork = Clockwork(period: retryPeriod) { 2 * ($0 - 1) }
    entry.clients = { _, _, _ in [] }
    entry.liveness = Liveness(failure: "not exactly one node holds the lock") { run, nodes in
      let last = nodes.map { node in run.events.last { $0.node == node && $0.kind == .state }?.role }
      return last.count { $0 == .leader } == min(1, nodes.count - 1)
    }.sparing { _ in 0 }
    return entry
  }()
}
