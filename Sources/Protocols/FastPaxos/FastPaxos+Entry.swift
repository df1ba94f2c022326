import Simulator
import Timelines

extension FastPaxos {
  private static let patience = SettingKey(
    "patience", "how long a proposer waits for a decision before it begins a classic ballot",
    standard: .elapsedRange(.milliseconds(100) ... .milliseconds(200)))
  private static let flaws = SettingKey.flaws(["majorityIsFast": "a majority decides in the fast ballot too"])

  static let entry = {
    var entry = ProtocolEntry(
      folder: "FastPaxos", name: "fast-paxos",
      summary:
        "Fast Paxos: two message delays with three quarters of the nodes, and a classic ballot after a collision",
      settings: [patience, flaws], scenarios: ["fast-paxos", "fast-paxos-collision"]
    ) { plan in
      plan.run(
        FastPaxos.self, named: "fast-paxos",
        Settings(patience: plan.range(patience), majorityIsFast: plan.hasFlaw("majorityIsFast")),
        invariants: [Agreement<FastPaxos>(), Validity<FastPaxos>()])
    }
    // Values that compete.
    entry.clients = { nodes, duration, stream in
      let start = Instant.zero + stream.draw(in: .zero...duration)
      return ["x=1", "x=2", "x=3"].prefix(1 + stream.draw(below: 3)).map { command in
        let node = NodeReference.named(nodes[stream.draw(below: nodes.count)])
        return Directive(.at(start + stream.draw(in: .zero ... .milliseconds(15))), .request(command, to: node))
      }
    }
    entry.nodeLimit = 100
    entry.liveness = .decision
    return entry
  }()
}
