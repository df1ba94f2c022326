import Simulator
import Timelines

extension OmegaPaxos {
  static let heartbeatKey = SettingKey(
    "heartbeat", "how often a node that waits for a decision says that it is there",
    standard: .elapsed(.milliseconds(60)))
  static let patience = SettingKey(
    "patience", "after how long a silence a node is suspected; twice as long after each mistake",
    standard: .elapsed(.milliseconds(80)))

  static let entry = {
    var entry = ProtocolEntry(
      folder: "OmegaPaxos", name: "omega-paxos",
      summary: "Paxos with the failure detector Ω: only the node that it names proposes",
      settings: [heartbeatKey, patience, Paxos.timeout, PaxosFlaws.key],
      scenarios: ["omega-paxos", "omega-paxos-crash"]
    ) { plan in
      let paxos = Paxos.Settings(
        backoff: .milliseconds(3) ... .milliseconds(3), timeout: plan.elapsed(Paxos.timeout),
        flaws: PaxosFlaws(words: plan.words(PaxosFlaws.key)))
      return plan.run(
        OmegaPaxos.self, named: "omega-paxos",
        Settings(paxos: paxos, heartbeat: plan.elapsed(heartbeatKey), patience: plan.elapsed(patience)),
        invariants: [Agreement<OmegaPaxos>(), Validity<OmegaPaxos>(), SingleChoice<OmegaPaxos>()])
    }
    // Nothing is assumed of the detector: in every other drawn run it begins by suspecting everybody.
    entry.assume = { plan in
      if plan.seed % 2 == 1 { plan.settings.insert(Setting(patience.name, .elapsed(.milliseconds(1))), at: 0) }
    }
    entry.nodeLimit = 100
    entry.liveness = .decision
    return entry
  }()
}
