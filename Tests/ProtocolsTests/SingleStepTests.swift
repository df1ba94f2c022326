import Testing
import Timelines

@testable import Protocols
@testable import Simulator

/// Rules of several protocols that show in a few steps of one node.
struct SingleStepTests {
  @Test func `a miner that loses blocks records its chain anew from the first that differs`() {
    func stored(_ miners: [Int]) -> Nakamoto.Persistent {
      var stored = Nakamoto.Persistent()
      for (place, miner) in miners.enumerated() {
        let name = Nakamoto.BlockName(miner: NodeID(miner), number: place + 1)
        stored.blocks[name] = Nakamoto.Block(name: name, parent: stored.chain.last, height: place + 1)
        stored.chain.append(name)
      }
      return stored
    }
    func recorded(losing lost: [Int], keeping kept: [Int]) -> [String] {
      var turn = Turn<Nakamoto.Message, Nakamoto.Timer>(nodes: ["A", "B"], seed: 7)
      Nakamoto.recordLoss(of: stored(lost), keeping: stored(kept), &turn)
      return turn.timeline.events.map { "\($0.kind.word) \(turn.timeline.entries[$0.entry].index)" }
    }
    #expect(recorded(losing: [0, 0, 0], keeping: [0, 0]) == ["truncate 3"])
    #expect(recorded(losing: [0, 0, 0, 0], keeping: [0, 0, 1]) == ["truncate 3", "append 3"])
    #expect(recorded(losing: [0], keeping: []) == ["truncate 1"])
    #expect(recorded(losing: [0, 1], keeping: [0, 1]).isEmpty)
  }

  @Test func `a PBFT backup that had nothing to wait for times the next command, and only once (4.4)`() {
    let settings = PBFT.Settings(faulty: 1, patience: .milliseconds(100), interval: 10)
    var turn = Turn<PBFT.Message, PBFT.Timer>(nodes: ["A", "B", "C", "D"], seed: 7)
    turn.node = NodeID(1)
    var backup = PBFT(node: NodeID(1), of: 4, settings: settings, persistent: PBFT.Persistent())
    backup.start(&turn)
    #expect(turn.timerRequests.isEmpty)
    backup.request("x=1", number: 1, &turn)
    backup.request("x=2", number: 2, &turn)
    #expect(turn.timerRequests.map(\.delay) == [.milliseconds(100)])
  }

  @Test func `a node of single-decree Paxos has one slot, in which nothing is accepted at first`() {
    let settings = Paxos.Settings(backoff: .milliseconds(3) ... .milliseconds(3), timeout: .milliseconds(100))
    let node = Paxos(node: NodeID(0), of: 3, settings: settings, persistent: nil)
    #expect(node.slotCount == 1 && node.decidedCount == 0 && node.acceptance(in: 1) == nil)
  }

  @Test func `no two exchanges of replicas have the same number`() throws {
    let entry = try #require(ProtocolCatalog.entry(named: "crdt"))
    let writes = ["A", "B", "C"].map { Directive(.at(.zero), .request("\($0)=1", to: .named($0))) }
    let run = entry.run(RunPlan(nodes: ["A", "B", "C"], seed: 7, duration: .seconds(3), directives: writes))
    for node in 0..<3 {
      let offers = run.messages.indices.filter {
        run.messages[$0].source == NodeID(node) && run.text(run.messages[$0].type) != "ack"
      }
      let numbers = offers.map { run.content(of: MessageID($0))?.exchange?.number }
      #expect(numbers.count > 1 && numbers == numbers.indices.map { 3 * $0 + node })
    }
  }

  @Test func `a gossip that is told different things of one version says so once`() {
    var turn = Turn<Gossip.Message, Gossip.Timer>(nodes: ["A", "B"], seed: 7)
    turn.arrived = turn.timeline.recordSend(at: .zero, from: NodeID(1), to: NodeID(0), type: "mail", class: .ask)
    let settings = Gossip.Settings(rules: GossipRules(.directMail), neighbours: Neighbours(complete: 2))
    var node = Gossip(node: NodeID(0), of: 2, settings: settings, persistent: nil)
    for value in ["rain", "rain", "sun", "snow"] {
      node.receive(.mail(Gossip.Claim(value, version: 1)), from: NodeID(1), &turn)
    }
    let notes = turn.timeline.events.filter { $0.kind == .note }.map { turn.timeline.text($0.label) }
    #expect(notes == ["rain or sun? Unsigned"])
  }

  /// With one traitor more than SM(1) bears, an order misses a loyal lieutenant with the chance 1/4 × 3/8: the commander gives it to
  /// neither of them, and the other traitor neither passes it on nor makes it up. He attacks if just the order to retreat misses him.
  @Test func `traitors who sign for each other send to every lieutenant alike`() {
    var attacks = [0, 0]
    for seed in 0..<2_000 as Range<UInt64> {
      var game = SignedMessages(count: 4, m: 1, traitors: [0, 3], seed: seed)
      let obeyed = game.obeyed(order: true)
      for lieutenant in 0..<2 where obeyed[lieutenant] { attacks[lieutenant] += 1 }
    }
    // 2,000 × 3/32 × 29/32 = 170, with a standard deviation of 12.5.
    #expect(attacks.allSatisfy { (130...210).contains($0) }, "\(attacks)")
  }

  @Test(arguments: [4, 5, 6] as [Int64])
  func `a Spanner read must not be older than a write that was acknowledged before it (4.1.2)`(stamp: Int64) {
    let settings = Spanner.Settings(
      groups: 1, epsilon: .milliseconds(1), paxos: MultiPaxos.Settings(), lease: .seconds(1), resend: .seconds(1),
      skipsCommitWait: false)
    var nodes = (0..<2).map { Spanner(node: NodeID($0), of: 2, settings: settings, persistent: nil) }
    var rule = ExternalConsistency()
    nodes[0].deeds.append(.acknowledged(1, stamp: .milliseconds(5), keys: ["x"]))
    let afterWrite = rule.check(nodes, changed: NodeID(0), names: ["A", "B"])
    nodes[1].deeds.append(.wasAsked(2))
    nodes[1].deeds.append(.read(2, key: "x", Spanner.Version(value: "1", stamp: .milliseconds(stamp))))
    let afterRead = rule.check(nodes, changed: NodeID(1), names: ["A", "B"])
    #expect(afterWrite == nil)
    #expect(afterRead == (stamp < 5 ? "B misses a write of x that was acknowledged before" : nil))
  }
}
