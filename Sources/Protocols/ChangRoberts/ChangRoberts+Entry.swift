import Simulator
import Timelines

extension ChangRoberts {
  static let numbers = SettingKey(
    "numbers", "how the numbers 1, 2, 3 … stand in the ring", standard: .choice("random"),
    words: ["random", "rising", "falling"])
  static let initiators = SettingKey(
    "initiators", "the nodes that begin without being asked; all when there are none", standard: .nodes([]))
  static let flaws = SettingKey.flaws([
    "passesAll": "lower numbers are passed on, too"
  ])

  static let entry = ProtocolEntry(
    folder: "ChangRoberts", name: "chang-roberts",
    summary: "the election in a one-way ring of Chang and Roberts: the highest number comes back to its node",
    settings: [numbers, initiators, flaws], scenarios: ["chang-roberts"]
  ) { plan in
    plan.run(ChangRoberts.self, named: "chang-roberts", Settings(plan), invariants: [HighestWins()])
  }
}

extension ChangRoberts.Settings {
  fileprivate init(_ plan: RunPlan) {
    var numbers = Array(1...plan.nodes.count)
    switch plan.value(of: ChangRoberts.numbers) {
    case .choice("falling"): numbers.reverse()
    case .choice("random"):
      var stream = Prng(seed: plan.seed, component: .plan)
      numbers = stream.permutation(of: numbers)
    default: break
    }
    var initiators = plan.nodes.indices.map { NodeID($0) }
    if case .nodes(let names) = plan.value(of: ChangRoberts.initiators), !names.isEmpty {
      initiators = initiators.filter { names.contains(plan.nodes[Int($0.index)]) }
    }
    self.init(
      numbers: numbers, initiators: initiators, passesAll: plan.words(ChangRoberts.flaws).contains("passesAll"))
  }
}
