import Simulator
import Timelines

/// Flexible Paxos (Howard, Malkhi and Spiegelman, "Flexible Paxos: Quorum Intersection Revisited", 2016) is ``Paxos`` as it is, with other
/// quorums: its proof needs only that whoever has promises has met one of any who have accepted. Two quorums of one phase need not meet.
enum FlexiblePaxos {
  private static let promises = SettingKey(
    "promises", "how many nodes have to promise; 0 for as few as meet every quorum of acceptances",
    standard: .integer(0)
  ).undrawn
  private static let acceptances = SettingKey(
    "acceptances", "how many nodes have to accept", standard: .integer(2), limits: 1...1_000)
  private static let flaws = SettingKey.flaws([
    "onePromiseLess": "the quorums of the two phases add up to n, and need not meet"
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "FlexiblePaxos", name: "flexible-paxos",
      summary: "Flexible Paxos: quorums of any size, as long as those of the two phases meet",
      settings: [promises, acceptances, Paxos.backoff, Paxos.timeout, flaws], scenarios: ["flexible-paxos"]
    ) { plan in
      let (count, given) = (plan.nodes.count, plan.number(promises))
      let second = min(plan.number(acceptances), count)
      let first = max(
        1, (given == 0 ? count + 1 - second : min(given, count)) - (plan.hasFlaw("onePromiseLess") ? 1 : 0))
      var settings = Paxos.Settings(backoff: plan.range(Paxos.backoff), timeout: plan.elapsed(Paxos.timeout))
      (settings.promises, settings.acceptances) = (first, second)
      return plan.run(
        Paxos.self, named: "flexible-paxos", settings,
        invariants: [Agreement<Paxos>(), Validity<Paxos>(), SingleChoice<Paxos>(quorum: second)])
    }
    // One of its quorums may be everybody.
    entry.liveness = .decision.sparing { _ in 0 }
    return entry
  }()
}
