import Simulator
import Timelines

extension TotalOrder {
  private static let shown = SettingKey(
    "clocks", "which clock stands at every event", standard: .choice("none"), words: Shown.allCases.map(\.rawValue))
  private static let flaws = SettingKey.flaws(["deliversAtOnce": "nobody waits to hear from all"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "TotalOrder", name: "total-order",
      summary: "total-order broadcast by Lamport's clocks; shows those, or vector clocks, at every event",
      settings: [shown, flaws], scenarios: ["total-order", "lamport-clocks", "vector-clocks"]
    ) { plan in
      let settings = Settings(
        shown: Shown.allCases.first { plan.value(of: shown) == .choice($0.rawValue) } ?? .none,
        deliversAtOnce: plan.hasFlaw("deliversAtOnce"))
      return plan.run(TotalOrder.self, named: "total-order", settings, invariants: [Agreement<TotalOrder>()])
    }
    // Nobody leads.
    entry.clients = { nodes, duration, stream in
      (0..<max(stream.draw(below: 12), 1)).map { number in
        let node = NodeReference.named(nodes[stream.draw(below: nodes.count)])
        return Directive(.at(.zero + stream.draw(in: .zero...duration)), .request("x=\(number)", to: node))
      }
    }
    entry.assume = { plan in
      plan.loseNothing()
      plan.network.isOrdered = true
    }
    entry.nodeLimit = 100
    entry.liveness = .answer.sparing { _ in 0 }
    entry.liveness?.needsEveryMessage = true
    return entry
  }()
}
