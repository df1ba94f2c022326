extension Store {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "Store", name: "store",
      summary: "a replicated store: writes anywhere, anti-entropy by full state, digests or Merkle trees",
      settings: settingKeys, scenarios: ["gossip-merkle", "gossip-partition-heal"], run: run)
    entry.clockwork = Clockwork(period: exchangeEvery) { 2 * $0 }
    entry.clients = { nodes, duration, stream in
      StoreClients.directives(nodes: nodes, duration: duration, &stream)
    }
    // Exchanges may go round a ring, which any node that is down breaks.
    entry.liveness = .convergence.sparing { _ in 0 }
    return entry
  }()
}
