import Protocols
import Simulator
import Timelines

// Runs that are drawn whole from their seed: `raft-swarm`, `raft-storm` and `raft-recovery` and the like, three for every protocol. They are
// not stories, so that no list shows them; a test that finds a broken one prints the command that draws it.

extension Scenario {
  static let drawnEndings = ["-swarm", "-storm", "-recovery"]

  /// The runs called `name`, such as `raft-swarm` or `raft-storm`; nil if there are none.
  init?(drawnNamed name: String) {
    guard let dash = name.lastIndex(of: "-"), Self.drawnEndings.contains(String(name[dash...])),
      let entry = ProtocolCatalog.entry(named: String(name[..<dash]))
    else { return nil }
    self.init(
      name: name, title: "A run drawn from its seed", summary: "nodes, network, options, faults and clients are random",
      system: entry.name, nodes: [], seed: 0, duration: .zero)
  }

  /// Whether nodes, network and events are to be drawn.
  var isDrawn: Bool { name == "\(system)-swarm" || isStorm || isRecovery }

  var isRecovery: Bool { name == "\(system)-recovery" }
  private var isStorm: Bool { name == "\(system)-storm" }

  /// The plan drawn from the seed, but for the settings that are given.
  func drawnPlan(overrides: [Override]) throws(ScenarioError) -> RunPlan {
    let entry = try entry()
    let known = ["seed", "until"] + Self.machineKeys + entry.settings.map(\.name)
    for override in overrides where !known.contains(override.key) {
      throw .unknownKey(found: override.key, suggestion: nil, known: known)
    }
    var plan =
      isRecovery
      ? Recovery.plan(of: entry, seed: seed, settings: settings)
      : isStorm
        ? Storm.plan(of: entry, seed: seed, settings: settings) : Swarm.plan(of: entry, seed: seed, settings: settings)
    plan.directives += events
    let (drawn, given) = (plan.network.machines, network.machines)
    plan.network.machines = Machines(
      service: given.service ?? drawn.service, disk: given.disk ?? drawn.disk, slow: drawn.slow,
      answersEarly: given.answersEarly)
    plan.network.machines.dropsCorrupt = given.dropsCorrupt
    Swarm.tempt(&plan)
    return plan
  }
}
