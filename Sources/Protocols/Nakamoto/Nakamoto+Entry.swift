import Simulator
import Timelines

extension Nakamoto {
  static let interval = SettingKey(
    "interval", "how long it takes on average until anybody finds a block", standard: .elapsed(.milliseconds(100)))
  static let attacker = SettingKey(
    "attacker", "a node that keeps its blocks back", standard: .node(nil))
  static let attack = SettingKey(
    "attack", "what the attacker is after: to replace confirmed blocks, or more than its share of all blocks",
    standard: .choice("double-spend"), words: ["double-spend", "selfish"]
  ).undrawn
  static let share = SettingKey(
    "share", "the attacker's share of all work; the others have the rest in equal parts",
    standard: .chance(Chance(1, outOf: 4)))
  static let confirmations = SettingKey(
    "confirmations", "how many blocks the others must have found before the attacker shows its own",
    standard: .integer(2), limits: 0...1_000
  ).undrawn
  static let flaws = SettingKey.flaws(["keepsFirst": "a node never leaves the chain that it follows"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "Nakamoto", name: "nakamoto",
      summary: "a chain of blocks found by work, as in Bitcoin: all follow the longest one",
      settings: [interval, attacker, attack, share, confirmations, flaws],
      scenarios: ["nakamoto", "nakamoto-attack", "nakamoto-selfish"]
    ) { plan in
      plan.run(Nakamoto.self, named: "nakamoto", Settings(plan), invariants: [LongestChain()])
    }
    entry.clients = { _, _, _ in [] }
    entry.nodeLimit = 100
    entry.objection = { plan in
      let ofAttacker = [attack, share, confirmations].first { plan.value(of: $0) != $0.standard }
      guard let ofAttacker, plan.value(of: attacker) == .node(nil) else { return nil }
      return (attacker.name, "the name of a node, without which \(ofAttacker.name) changes nothing")
    }
    entry.clockwork = Clockwork(period: interval) { $0 - 1 }
    entry.liveness = Liveness(failure: "the chains differ below their last ten blocks") { run, nodes in
      var chains = run.nodes.map { _ in [LabelID]() }
      for event in run.events where event.kind == .append {
        let block = run.entries[event.entry]
        chains[Int(event.node.index)].replaceSubrange((block.index - 1)..., with: [block.value])
      }
      let settled = chains[Int(nodes[0].index)].dropLast(10)
      return !settled.isEmpty && nodes.allSatisfy { chains[Int($0.index)].starts(with: settled) }
    }
    return entry
  }()
}

extension Nakamoto.Settings {
  fileprivate init(_ plan: RunPlan) {
    var attacker: NodeID?
    if case .node(let name?) = plan.value(of: Nakamoto.attacker) {
      attacker = plan.nodes.firstIndex(of: name).map { NodeID($0) }
    }
    var shares = plan.nodes.map { _ in 1_000 / plan.nodes.count }
    if let attacker, case .chance(let share) = plan.value(of: Nakamoto.share), plan.nodes.count > 1 {
      let own = Int(share.numerator) * 1_000 / Int(share.denominator)
      shares = plan.nodes.indices.map { NodeID($0) == attacker ? own : (1_000 - own) / (plan.nodes.count - 1) }
    }
    self.init(
      interval: plan.elapsed(Nakamoto.interval), shares: shares, attacker: attacker,
      confirmations: plan.number(Nakamoto.confirmations))
    isSelfish = plan.value(of: Nakamoto.attack) == .choice("selfish")
    keepsFirst = plan.words(Nakamoto.flaws).contains("keepsFirst")
  }
}
