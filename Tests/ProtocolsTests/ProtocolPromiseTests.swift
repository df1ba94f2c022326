import Protocols
import Simulator
import Testing
import Timelines

/// What the catalog says of each protocol, by which drawn runs are made and judged.
struct ProtocolPromiseTests {
  private func entry(_ name: String) throws -> ProtocolEntry { try #require(ProtocolCatalog.entry(named: name)) }

  private func names(where holds: (ProtocolEntry) -> Bool) -> Set<String> {
    Set(ProtocolCatalog.entries.filter(holds).map(\.name))
  }

  /// How many of 1, 2 … 7 nodes may be missing, and the protocols of which that is so.
  static let spares: [([Int], [String])] = [
    (
      [0, 0, 1, 1, 2, 2, 3],
      [
        "raft", "paxos", "multi-paxos", "omega-paxos", "fast-paxos", "leased-paxos", "caspaxos", "zab-ensemble",
        "viewstamped", "ben-or", "crdt", "nakamoto", "failure-detector",
      ]
    ),
    ([0, 0, 0, 1, 1, 1, 2], ["pbft", "reliable-broadcast"]),
    ([0, 1, 2, 3, 4, 5, 6], ["swim", "bully", "three-phase-commit"]),
    ([0, 0, 1, 1, 1, 1, 1], ["quorum-store", "multi-raft"]),
    ([0, 0, 0, 1, 1, 1, 1], ["paxos-commit"]),
    (
      [0, 0, 0, 0, 0, 0, 0],
      [
        "two-phase-commit", "lease-lock", "store", "raft-service", "spanner", "chandy-lamport", "total-order",
        "flexible-paxos",
      ]
    ),
  ]

  @Test(arguments: spares)
  func `progress is promised without as many nodes as the quorums can spare`(spare: [Int], names: [String]) throws {
    for name in names {
      let liveness = try #require(try entry(name).liveness, "\(name)")
      #expect((1...7).map(liveness.spare) == spare, "\(name)")
    }
  }

  @Test func `protocols of one value promise a decision, and stores that they converge`() {
    #expect(
      names { $0.liveness?.failure == Liveness.decision.failure }
        == ["paxos", "omega-paxos", "flexible-paxos", "fast-paxos", "ben-or", "byzantine-generals"])
    #expect(names { $0.liveness?.failure == Liveness.convergence.failure } == ["store", "crdt"])
  }

  @Test func `some promises hold only without losses, and one only with few crashes`() {
    #expect(
      names { $0.liveness?.needsEveryMessage == true }
        == ["ben-or", "reliable-broadcast", "chandy-lamport", "total-order"])
    #expect(names { $0.liveness?.isDiskless == true } == ["viewstamped"])
  }

  @Test func `fewer than a third may lie where messages are not signed, and all where they are attested`() throws {
    for name in ["pbft", "reliable-broadcast", "byzantine-generals"] {
      #expect((1...7).map(try entry(name).mostLiars) == [0, 0, 0, 1, 1, 1, 2], "\(name)")
    }
    #expect(try entry("attested-gossip").mostLiars(5) == 5)
    #expect(try entry("raft").mostLiars(5) == 0)
  }

  @Test func `protocols that begin by themselves have no clients in drawn runs`() {
    let unasked = names { entry in
      var stream = Prng(seed: 7)
      return (0..<20).allSatisfy { _ in entry.clients(["A", "B", "C"], .seconds(2), &stream).isEmpty }
    }
    #expect(unasked == ["ben-or", "byzantine-generals", "failure-detector", "lease-lock", "nakamoto", "swim"])
  }

  /// A leader's heartbeat to four others, with or without answers; or so many messages of each of the five.
  static let traffic: [(Int, [String])] = [
    (4, ["failure-detector", "bully", "multi-paxos", "viewstamped", "nakamoto"]),
    (8, ["raft", "raft-service", "zab-ensemble", "lease-lock", "leased-paxos"]), (5, ["crdt", "attested-gossip"]),
    (10, ["swim", "store", "spanner"]), (20, ["multi-raft"]), (25, ["plumtree"]),
  ]

  @Test(arguments: traffic)
  func `the regular traffic of five nodes is known before a run`(messages: Int, names: [String]) throws {
    for name in names { #expect(try entry(name).clockwork?.messages(5) == messages, "\(name)") }
  }

  @Test func `a broadcast is owed to all once its sender stays up or anybody has delivered`() throws {
    let liveness = try #require(try entry("reliable-broadcast").liveness)
    var run = Timeline(nodes: ["A", "B", "C"])
    let others = [NodeID(1), NodeID(2)]
    #expect(!liveness.isKept(run, run.nodeIDs) && liveness.isKept(run, others))
    run.recordDecide("x=1", term: Term(1), at: .zero, node: NodeID(1))
    #expect(!liveness.isKept(run, others))
    run.recordDecide("x=1", term: Term(1), at: .zero, node: NodeID(2))
    #expect(liveness.isKept(run, others))
  }
}
