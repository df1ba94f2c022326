import Simulator
import Timelines

extension QuorumStore {
  private static func count(_ name: String, _ summary: String, _ standard: Int) -> SettingKey {
    SettingKey(name, summary, standard: .integer(standard), limits: 1...100).undrawn
  }
  static let copies = count("copies", "N: on how many nodes each key lies", 3)
  static let reads = count("reads", "R: how many of them a read waits for", 2)
  static let writes = count("writes", "W: how many of them a write waits for", 2)
  static let sloppy = SettingKey.toggle(
    "sloppy", "whether other nodes stand in for those that do not answer, and hand over later")
  static let repair = SettingKey(
    "repair", "whether a read brings those up to date that answered with something old", standard: .choice("on"),
    words: ["on", "off"])
  static let patience = SettingKey(
    "patience", "how long a coordinator waits for enough answers", standard: .elapsed(.milliseconds(50)))
  static let handoff = SettingKey(
    "handoff", "how often what was taken for another node is offered to it", standard: .elapsed(.milliseconds(100)))
  static let asks = SettingKey(
    "asks", "whom a coordinator asks: all N nodes, or only as many as it waits for, drawn at random",
    standard: .choice("all"),
    words: ["all", "quorum"]
  ).undrawn
  static let antiEntropy = SettingKey(
    "antiEntropy", "how often a node compares its keys with another one by a tree of hashes, or off",
    standard: .optionalElapsedRange(nil))
  static let flaws = SettingKey.flaws([
    "answersEarly": "a write is acknowledged when W − 1 nodes have it",
    "forgetsWrites": "a node that crashes comes back empty",
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "QuorumStore", name: "quorum-store",
      summary: "a store with N copies of each key, of which R answer a read and W a write, as in Dynamo",
      settings: [copies, reads, writes, sloppy, repair, patience, handoff, asks, antiEntropy, flaws],
      scenarios: [
        "quorum-store", "quorum-store-stale", "quorum-store-refuses", "quorum-store-accepts",
        "quorum-store-anti-entropy",
      ]
    ) { plan in
      let settings = Settings(plan)
      let isStrict = settings.reads + settings.writes > settings.copies && !settings.isSloppy
      return plan.run(
        QuorumStore.self, named: "quorum-store", settings, invariants: isStrict ? [ReadsSeeWrites()] : [])
    }
    entry.nodeLimit = 100
    entry.clients = { nodes, duration, stream in
      (0..<stream.draw(below: 16)).map { number in
        let node = NodeReference.named(nodes[stream.draw(below: nodes.count)])
        let command = stream.happens(Chance(1, outOf: 2)) ? "get x" : "x=\(number)"
        return Directive(.at(.zero + stream.draw(in: .zero...duration)), .request(command, to: node))
      }
    }
    entry.liveness = .answer.sparing { $0 < 3 ? 0 : 1 }
    return entry
  }()
}

extension QuorumStore.Settings {
  fileprivate init(_ plan: RunPlan) {
    copies = min(plan.number(QuorumStore.copies), plan.nodes.count)
    reads = min(plan.number(QuorumStore.reads), copies)
    writes = min(plan.number(QuorumStore.writes), copies)
    asksQuorumOnly = plan.value(of: QuorumStore.asks) == .choice("quorum")
    if case .optionalElapsedRange(let pause) = plan.value(of: QuorumStore.antiEntropy) { antiEntropy = pause }
    isSloppy = plan.isOn(QuorumStore.sloppy)
    repairs = plan.isOn(QuorumStore.repair)
    patience = plan.elapsed(QuorumStore.patience)
    handoff = plan.elapsed(QuorumStore.handoff)
    answersEarly = plan.words(QuorumStore.flaws).contains("answersEarly")
    forgetsWrites = plan.words(QuorumStore.flaws).contains("forgetsWrites")
  }
}
