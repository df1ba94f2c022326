import Scenarios
import Testing
import Timelines

struct DeterminismTests {
  /// The digests of the built-in scenarios at their own seeds. They change only when the simulation is meant to.
  private static let digests: [(name: String, digest: String)] = [
    ("raft-election", "cf3e42c31b253cfe"),
    ("raft-split-vote", "dce295e128dae136"),
    ("raft-lost-vote", "2a276790235a0aff"),
    ("raft-leader-crash", "529c4d32a6db4e88"),
    ("raft-failover", "71ae2edbafde8686"),
    ("raft-minority-partition", "676adc8929416f95"),
    ("raft-leader-isolated", "6e0baaef0421e9ae"),
    ("raft-flapping-link", "3f9a85e0599b14"),
    ("raft-replication", "bb3016201512ab7"),
    ("raft-overwritten-entry", "9e5c9badeca55c80"),
    ("raft-divergent-logs", "5a083e797e01211e"),
    ("raft-pre-vote", "a9ffd8ab1adf1e95"),
    ("raft-client-retry", "4e704dfae0c25e4c"),
    ("raft-clients", "caddaaf8426fa5e2"),
    ("raft-disk", "16f4666e433866e7"),
    ("raft-disk-faults", "ebdaf1a5d47a93c6"),
    ("raft-twenty-seconds", "c8cdcc4a0e1f5b09"),
    ("raft-wan", "d2d74f5a6e33e767"),
    ("raft-figure-7", "9dcc7a0e0021346f"),
    ("raft-figure-8", "def9abccbb3c3ff4"),
    ("paxos-basic", "66b3ae2583cbba32"),
    ("paxos-duelling", "9d97f71a7383e885"),
    ("paxos-adversary", "3edbe26d177ca813"),
    ("multi-paxos-steady", "b81eadfe564b90da"),
    ("multi-paxos-leader-crash", "50a8b5b51ca6c5fa"),
    ("multi-paxos-failover", "db7614d9a9183ec3"),
    ("two-phase-commit", "71b4d6f43f1ab749"),
    ("two-phase-commit-blocked", "2db669b14135592f"),
    ("gossip-push", "328a7b7c6e99f3fb"),
    ("gossip-pull", "81f4f6cde8a63f39"),
    ("gossip-push-pull", "1efcad71c759bd80"),
    ("gossip-direct-mail-with-loss", "442ba79dcd4eda08"),
    ("gossip-rumor", "18226f904e5209a9"),
    ("gossip-anti-entropy", "b0f9158cb792ac81"),
    ("gossip-thousand", "31cc94cb8811f146"),
    ("gossip-merkle", "9ce60f2350504410"),
    ("gossip-partition-heal", "48306fb6b97cd72f"),
    ("gossip-byzantine", "386f17ffa4f77307"),
    ("gossip-equivocation-signed", "e964f448d2450c1f"),
    ("gossip-equivocation-unsigned", "baa40d73f67ecb46"),
    ("bully-crash", "342f22dd2bbb8cd"),
    ("chang-roberts", "6ce41c14bf69fa8"),
    ("reliable-broadcast", "ea6210a343a322c6"),
    ("reliable-broadcast-liar", "34056b93d00ee714"),
    ("reliable-broadcast-three", "fde1e36550a1fe24"),
    ("generals-four", "ff42efea0aa332a0"),
    ("generals-three", "80a7f8b9cff32a06"),
    ("generals-signed", "e62a569036484834"),
    ("pbft", "85b0db230b588eb9"),
    ("pbft-lying-primary", "636e976c51be2bc"),
    ("pbft-primary-crash", "275fef4d1c990d15"),
    ("ben-or", "cc984354c0d27718"),
    ("quorum-store", "5fbaf1a612abb468"),
    ("quorum-store-stale", "a60033ba487f7ba4"),
    ("quorum-store-refuses", "4fc503156bd931a3"),
    ("quorum-store-accepts", "e913cf818909f2ab"),
    ("quorum-store-anti-entropy", "54eb178e3512653"),
    ("nakamoto", "e8f0d0da52da8fd6"),
    ("nakamoto-attack", "a5274f5a7cc4d0e9"),
    ("nakamoto-selfish", "f7ea2b7c2958346"),
    ("omega-paxos", "efaf3a62cca5828"),
    ("omega-paxos-crash", "83b46b36b406659f"),
  ]

  @Test func `a scenario run twice gives the same timeline`() throws {
    for scenario in ScenarioCatalog.scenarios {
      let first = try scenario.run()
      let second = try scenario.run()
      #expect(first == second, "\(scenario.name)")
      #expect(try scenario.run(seed: scenario.seed + 1) != first, "\(scenario.name)")
    }
  }

  @Test func `every built-in scenario has its committed digest`() throws {
    let found = try ScenarioCatalog.scenarios.map { "\($0.name) \(String(try $0.run().digest, radix: 16))" }
    #expect(found == Self.digests.map { "\($0.name) \($0.digest)" })
  }
}
