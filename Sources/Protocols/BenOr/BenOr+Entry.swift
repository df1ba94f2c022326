import Simulator
import Timelines

extension BenOr {
  static let inputs = SettingKey(
    "inputs", "what the nodes begin with: 0 and 1 in turn, all the same, or drawn", standard: .choice("mixed"),
    words: ["mixed", "zeros", "ones", "random"])
  static let coins = SettingKey(
    "coins", "whether a node that sees no majority tosses a coin; without coins it keeps what it had",
    standard: .choice("on"), words: ["on", "off"]
  ).undrawn
  static let pace = SettingKey(
    "pace", "where all phases begin at once: how long each takes; as soon as enough were heard when it is off",
    standard: .optionalElapsedRange(nil))
  static let flaws = SettingKey.flaws(["halfIsEnough": "half of all reports let a node propose a value"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "BenOr", name: "ben-or", summary: "Ben-Or's randomised agreement: no leader, no timeout, a coin",
      settings: [inputs, coins, pace, flaws], scenarios: ["ben-or"]
    ) { plan in
      let settings = Settings(plan)
      return plan.run(
        BenOr.self, named: "ben-or", settings,
        invariants: [Agreement<BenOr>(), InputDecided(inputs: settings.inputs)])
    }
    entry.clients = { _, _, _ in [] }
    entry.liveness = .decision
    entry.liveness?.needsEveryMessage = true
    return entry
  }()
}

extension BenOr.Settings {
  fileprivate init(_ plan: RunPlan) {
    var stream = Prng(seed: plan.seed, component: .inputs)
    let kind = plan.value(of: BenOr.inputs)
    let inputs = plan.nodes.indices.map { node in
      switch kind {
      case .choice("zeros"): false
      case .choice("ones"): true
      case .choice("random"): stream.draw(below: 2) == 1
      default: node % 2 == 1
      }
    }
    self.init(crashes: (plan.nodes.count - 1) / 2, inputs: inputs)
    hasCoins = plan.value(of: BenOr.coins) == .choice("on")
    if case .optionalElapsedRange(let range?) = plan.value(of: BenOr.pace) { pace = range.upperBound }
    halfIsEnough = plan.words(BenOr.flaws).contains("halfIsEnough")
  }
}
