import Simulator
import Timelines

extension Generals {
  static let order = SettingKey(
    "commander", "what the commander, the first node, orders", standard: .choice("attack"),
    words: ["attack", "retreat"])
  static let messages = SettingKey(
    "messages", "whether a general can change what another has said", standard: .choice("oral"),
    words: ["oral", "signed"])
  static let traitors = SettingKey(
    "traitors", "how many traitors it is built for; 0 for as many as n > 3m allows", standard: .integer(0),
    limits: 0...4
  ).undrawn
  static let round = SettingKey(
    "round", "how long the generals wait in each round; longer than any message takes",
    standard: .elapsed(.milliseconds(25)))
  static let flaws = SettingKey.flaws(["trustsCommander": "everybody obeys what the commander told it"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "ByzantineGenerals", name: "byzantine-generals",
      summary: "the Byzantine generals with oral or signed messages: loyal lieutenants obey one order",
      settings: [order, messages, traitors, round, .lies(of: Generals.self), flaws],
      scenarios: ["generals-four", "generals-three", "generals-signed"]
    ) { plan in
      plan.run(
        Generals.self, named: "byzantine-generals", Settings(plan), invariants: [Agreement<Generals>()],
        bindingLiars: false)
    }
    // With m traitors every order goes to n·(n − 1)·…·(n − m) generals.
    entry.nodeLimit = 10
    entry.mostLiars = { ($0 - 1) / 3 }
    entry.clients = { _, _, _ in [] }
    entry.assume = { plan in
      // Who is down or cut off is a traitor to them, and a message later than a round is no message.
      plan.directives = []
      plan.network = Network(latency: .milliseconds(1) ... .milliseconds(20), duplication: plan.network.duplication)
      plan.settings.removeAll { $0.key == round.name }
    }
    entry.liveness = .decision
    return entry
  }()
}

extension Generals.Settings {
  fileprivate init(_ plan: RunPlan) {
    isSigned = plan.value(of: Generals.messages) == .choice("signed")
    traitors = (plan.nodes.count - 1) / 3
    if case .integer(let given) = plan.value(of: Generals.traitors), given > 0 { traitors = given }
    attacks = plan.value(of: Generals.order) == .choice("attack")
    round = plan.elapsed(Generals.round)
    trustsCommander = plan.words(Generals.flaws).contains("trustsCommander")
  }
}
