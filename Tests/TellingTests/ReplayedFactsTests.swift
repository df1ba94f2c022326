import Testing
import Timelines

@testable import Facts

/// Chains, logs, faults and networks, built again from a few events.
struct ReplayedFactsTests {
  private func facts(_ teller: Teller) -> RunFacts { RunFacts(of: teller.timeline(), in: library) }

  /// Each node has a chain, a letter a block.
  private func chains(_ chains: [String]) -> Teller {
    var teller = Teller(chains.indices.map { "n\($0)" })
    for (node, chain) in zip(teller.nodes, chains) {
      for (place, block) in chain.enumerated() { teller.entry(1, node, .append, place + 1, term: 0, String(block)) }
    }
    return teller
  }

  @Test func `a block is kept if it is on the chain of most nodes`() {
    let cases: [([String], [ChainBlock.Fate])] = [
      (["ab", "ab", "abc"], [.kept, .kept, .new]), (["ab", "ac"], [.kept, .open, .open]),
      (["ab", "acd"], [.kept, .open, .open, .open]), (["ab", "ab", "ac"], [.kept, .kept, .open]),
    ]
    for (held, fates) in cases {
      #expect(BlockTree(of: chains(held).timeline(), until: .milliseconds(1)).blocks.map(\.fate) == fates, "\(held)")
    }
  }

  @Test func `a node that leaves its blocks does so for those of a winner`() {
    var teller = chains(["abc", "ad"])
    teller.entry(5, "n0", .truncate, 4, term: 0)
    teller.entry(5, "n0", .truncate, 2, term: 0)
    teller.entry(5, "n0", .append, 2, term: 0, "d")
    teller.entry(5, "n0", .append, 3, term: 0, "e")
    let tree = BlockTree(of: teller.timeline(), until: .milliseconds(5))
    #expect(tree.blocks.map(\.height) == [1, 2, 3, 2, 3])
    #expect(tree.blocks.map(\.parent) == [nil, 0, 1, 0, 3])
    let left = Reorganisation(
      node: NodeID(0), at: .milliseconds(5), depth: 2, block: tree.blocks[1].name, miner: NodeID(0), winner: NodeID(1))
    #expect(tree.reorganisations == [left])
    #expect(tree.blocks.map(\.fate) == [.kept, .lost, .lost, .kept, .new])
  }

  /// The first and last index that are known after these entries, each an index and a term.
  private func extent(_ entries: [(Int, Int)], hasSlots: Bool = false) -> [Int] {
    var teller = Teller(["A"])
    for (index, term) in entries { teller.entry(1, "A", .append, index, term: term) }
    let timeline = teller.timeline()
    var replay = LogReplay(timeline, hasSlots: hasSlots)
    for (index, event) in timeline.events.enumerated() { replay.follow(event, index, in: timeline) }
    return [replay.logs[0].start, replay.logs[0].end]
  }

  @Test func `another entry takes all behind it along, unless the log has slots`() {
    let log = [(3, 1), (4, 1), (5, 1)]
    #expect(extent([]) == [1, 0])
    #expect(extent(log + [(4, 1)]) == [3, 5])
    #expect(extent(log + [(4, 2)]) == [3, 4])
    #expect(extent(log + [(7, 1)]) == [7, 7])
    #expect(extent(log + [(4, 2), (7, 1), (1, 1)], hasSlots: true) == [1, 7])
  }

  @Test func `a log with more than 10,000 empty slots begins anew`() {
    #expect(extent([(1, 1), (10_002, 1)], hasSlots: true) == [1, 10_002])
    #expect(extent([(1, 1), (10_003, 1)], hasSlots: true) == [10_003, 10_003])
    #expect(extent([(1, 1), (10_002, 1), (10_004, 1)], hasSlots: true) == [10_004, 10_004])
  }

  @Test func `a crash ends a pause, and only a restart ends a crash`() {
    var teller = Teller(["A", "B"])
    for (place, fault) in [EventKind.pause, .crash, .resume, .stop, .restart].enumerated() {
      teller.fault(Int64(10 * place + 10), "A", fault)
    }
    let outages = facts(teller).outages
    #expect(outages.map(\.kind) == [.pause, .crash])
    #expect(outages.map(\.stretch.to) == [.milliseconds(20), .milliseconds(50)])
  }

  @Test func `a loss counts for the newest cut in force, or else for the last that parted its ends`() {
    var teller = Teller(["A", "B", "C"])
    teller.cut([["A"], ["B", "C"]], from: 10, to: 50)
    teller.cut([["A"], ["B"]], from: 20, to: 30)
    teller.heartbeat(1, "A", "B", 24, 25, lost: .partition)
    teller.heartbeat(1, "A", "B", 34, 35, lost: .partition)
    teller.heartbeat(1, "A", "C", 49, 55, lost: .partition)
    #expect(facts(teller).cuts.map(\.lost) == [2, 1])
  }

  @Test(arguments: [3, 3_001])
  func `a one-way cut stops one direction and parts its two sides until it ends`(nodes: Int) {
    let (a, b, c) = (NodeID(0), NodeID(1), NodeID(2))
    var cuts = ActiveCuts()
    for index in 0..<2 { cuts.begin(index, sides: [[a], [b]], oneWay: true, nodes: nodes) }
    #expect([cuts.stopping(a, b), cuts.stopping(b, a), cuts.stopping(a, c)] == [1, nil, nil])
    cuts.end(1)
    #expect([cuts.connects(a, b), cuts.connects(b, a), cuts.connects(a, c)] == [false, false, true])
    cuts.begin(2, sides: [[b], [c]], oneWay: false, nodes: nodes)
    cuts.end(0)
    #expect([cuts.connects(a, b), cuts.connects(c, b)] == [true, false])
  }

  private func ground(_ key: String, _ value: String, nodes: Int, tells: Int = 1) -> Ground? {
    var timeline = Timeline(nodes: (0..<nodes).map { "n\($0)" })
    timeline.header.settings = [Header.Parameter(key: key, value: value)]
    let item = timeline.intern("news")
    timeline.recordLearn(item, at: .zero, node: NodeID(0))
    _ = timeline.recordSend(at: .zero, from: NodeID(0), to: NodeID(tells), type: "news", class: .gossip)
    let facts = RunFacts(of: timeline)
    return Ground(of: facts.spreads[0], facts)
  }

  @Test func `distances follow the links of the shape, if every message keeps to them`() {
    #expect(ground("topology", "ring", nodes: 5)?.distances == [0, 1, 2, 2, 1])
    #expect(ground("topology", "ring", nodes: 3)?.farthest == 1)
    #expect(ground("topology", "ring", nodes: 2) == nil)
    #expect(ground("topology", "ring", nodes: 5, tells: 2) == nil)
    #expect(ground("topology", "grid", nodes: 7)?.distances == [0, 1, 2, 1, 2, 3, 2])
    #expect(ground("topology", "grid", nodes: 7)?.links.count == 8)
    #expect(ground("topology", "small-world", nodes: 4)?.hasAllLinks == false)
    #expect(ground("edges", "n0--n1,n2--n1,n3--n3", nodes: 4)?.distances == [0, 1, 2, nil])
    #expect(ground("edges", "n0--n1,n2--n1,n3--n3", nodes: 4)?.links.count == 2)
  }
}
