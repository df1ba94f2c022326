import Simulator
import Timelines

extension ChandyLamport {
  private static let coins = SettingKey("coins", "how many each node begins with", standard: .integer(100)).undrawn
  private static let pause = SettingKey(
    "pace", "how long a node waits between two transfers",
    standard: .elapsedRange(.milliseconds(20) ... .milliseconds(120)))
  private static let flaws = SettingKey.flaws(["ignoresLinks": "what is on its way is not recorded"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "ChandyLamport", name: "chandy-lamport",
      summary: "the snapshot of Chandy and Lamport: markers cut a run so that no coin is lost or counted twice",
      settings: [coins, pause, flaws], scenarios: ["chandy-lamport"]
    ) { plan in
      let settings = Settings(
        coins: plan.number(coins), pause: plan.range(pause), ignoresLinks: plan.hasFlaw("ignoresLinks"))
      return plan.run(
        ChandyLamport.self, named: "chandy-lamport", settings,
        invariants: [NoCoinIsLost(coins: settings.coins * plan.nodes.count)])
    }
    entry.assume = { plan in
      plan.loseNothing()
      plan.network.isOrdered = true
      // Whatever a client says begins a snapshot.
      for (place, directive) in plan.directives.enumerated() {
        if case .request(_, let node) = directive.action {
          plan.directives[place].action = .request("snapshot", to: node)
        }
      }
    }
    entry.nodeLimit = 100
    entry.liveness = Liveness(failure: "the snapshot is not complete") { run, _ in
      run.events.indices.contains { run.code(ofEvent: $0).map { run.text($0) } == "total" }
    }.sparing { _ in 0 }
    entry.liveness?.needsEveryMessage = true
    return entry
  }()
}
