extension Raft {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "Raft", name: "raft",
      summary: "Raft: leader election and log replication, with pre-votes and quorum checks as options",
      settings: settingKeys,
      scenarios: [
        "raft-election", "raft-split-vote", "raft-lost-vote", "raft-leader-crash", "raft-failover",
        "raft-minority-partition", "raft-leader-isolated", "raft-flapping-link", "raft-replication",
        "raft-overwritten-entry", "raft-divergent-logs", "raft-pre-vote", "raft-client-retry", "raft-clients",
        "raft-disk", "raft-disk-faults",
        "raft-twenty-seconds",
        "raft-wan", "raft-figure-7", "raft-figure-8",
      ], run: run)
    entry.clockwork = Clockwork(period: heartbeat, patience: electionTimeout) { 2 * ($0 - 1) }
    entry.liveness = .answer
    return entry
  }()
}
