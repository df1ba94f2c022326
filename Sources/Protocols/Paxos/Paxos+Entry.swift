extension Paxos {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "Paxos", name: "paxos",
      summary: "single-decree Paxos: prepare, promise, accept; proposers that may duel", settings: settingKeys,
      scenarios: ["paxos-basic", "paxos-duelling", "paxos-adversary"], run: run)
    // Almost surely, by back-offs drawn at random.
    entry.liveness = .decision
    return entry
  }()
}
