import Simulator
import Timelines

extension Swim {
  private static let period = SettingKey(
    "period", "how often a member pings another one", standard: .elapsed(.milliseconds(120)))
  private static let pingTimeout = SettingKey(
    "pingTimeout", "how long it waits for the answer before it asks others to try",
    standard: .elapsed(.milliseconds(40)))
  private static let helpers = SettingKey("helpers", "how many others it asks", standard: .integer(3))
  private static let suspicion = SettingKey(
    "suspicion", "how long a suspect has to refute before it is declared dead", standard: .elapsed(.milliseconds(480)))
  private static let targets = SettingKey(
    "targets", "whom a member pings: each in a shuffled round, or any at random", standard: .choice("roundRobin"),
    words: ["roundRobin", "random"])
  private static let syncEvery = SettingKey(
    "syncEvery", "after how many periods a member exchanges all that it knows with any other", standard: .integer(5),
    limits: 1...1_000_000)
  private static let flaws = SettingKey.flaws(["ignoresIncarnations": "the latest news to arrive win"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "Swim", name: "swim", summary: "SWIM: members that ping each other, suspect, refute and declare dead",
      settings: [period, pingTimeout, helpers, suspicion, targets, syncEvery, flaws],
      scenarios: ["swim-crash", "swim-refutation", "consul-memberlist"]
    ) { plan in
      let settings = Settings(
        period: plan.elapsed(period), pingTimeout: plan.elapsed(pingTimeout), helpers: plan.number(helpers),
        suspicion: plan.elapsed(suspicion), isRoundRobin: plan.value(of: targets) == .choice("roundRobin"),
        syncEvery: plan.number(syncEvery), ignoresIncarnations: plan.hasFlaw("ignoresIncarnations"))
      return plan.run(Swim.self, named: "swim", settings, invariants: [NewsOnlyRise()])
    }
    entry.clockwork = Clockwork(period: period) { 2 * $0 }
    entry.clients = { _, _, _ in [] }
    entry.liveness = Liveness(failure: "a member is wrong about who is dead") { run, nodes in
      let down = Set(run.nodeIDs.filter { !nodes.contains($0) }.map(run.name))
      return nodes.allSatisfy { dead(to: $0, in: run) == down }
    }.sparing { $0 - 1 }
    return entry
  }()

  /// Whom `node` holds to be dead at the end.
  private static func dead(to node: NodeID, in run: Timeline) -> Set<String> {
    var dead: Set<String> = []
    for (index, event) in run.events.enumerated() where event.node == node {
      if event.kind == .restart { dead = [] }
      guard event.kind == .note, let member = run.key(ofEvent: index).map({ run.text($0) }) else { continue }
      switch run.code(ofEvent: index).map({ run.text($0) }) {
      case "hears-alive": dead.remove(member)
      case "hears-dead", "declares-dead": dead.insert(member)
      default: continue
      }
    }
    return dead
  }
}
