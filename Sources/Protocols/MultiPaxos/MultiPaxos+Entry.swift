extension MultiPaxos {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "MultiPaxos", name: "multi-paxos",
      summary: "Multi-Paxos: one leader prepares once for all slots, then two delays per command",
      settings: settingKeys, scenarios: ["multi-paxos-steady", "multi-paxos-leader-crash", "multi-paxos-failover"],
      run: run)
    entry.clockwork = Clockwork(period: heartbeat, patience: electionTimeout) { $0 - 1 }
    entry.liveness = .answer
    return entry
  }()
}
