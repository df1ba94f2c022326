import Simulator
import Timelines

extension ReliableBroadcast {
  static let flaws = SettingKey.flaws([
    "smallEchoes": "f + 1 echoes are enough to be ready",
    "deliversEarly": "a single ready is enough to deliver",
  ])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "ReliableBroadcast", name: "reliable-broadcast",
      summary: "Bracha's reliable broadcast: all honest nodes deliver the first node's value, or none does",
      settings: [.faulty, .lies(of: ReliableBroadcast.self), flaws],
      scenarios: ["reliable-broadcast", "reliable-broadcast-liar", "reliable-broadcast-three"]
    ) { plan in
      var settings = Settings(faulty: plan.faulty)
      settings.smallEchoes = plan.words(flaws).contains("smallEchoes")
      settings.deliversEarly = plan.words(flaws).contains("deliversEarly")
      var rules: [any Invariant<ReliableBroadcast>] = [Agreement<ReliableBroadcast>()]
      if plan.lies[NodeID(0)] == nil { rules.append(SendersWord()) }
      return plan.run(
        ReliableBroadcast.self, named: "reliable-broadcast", settings, invariants: rules, bindingLiars: false)
    }
    entry.mostLiars = { ($0 - 1) / 3 }
    entry.clients = { nodes, duration, stream in
      let half = Elapsed(microseconds: duration.microseconds / 2)
      return [Directive(.at(.zero + stream.draw(in: .zero...half)), .request("x=1", to: .named(nodes[0])))]
    }
    // Totality; and what an honest sender that stays up says is delivered.
    entry.liveness = Liveness(failure: "a node has not delivered") { run, nodes in
      let isOwed = nodes.contains(NodeID(0)) || run.events.contains { $0.kind == .decide && nodes.contains($0.node) }
      return !isOwed || Liveness.decision.isKept(run, nodes)
    }.sparing { ($0 - 1) / 3 }
    entry.liveness?.needsEveryMessage = true
    return entry
  }()
}
