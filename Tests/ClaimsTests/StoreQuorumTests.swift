import Facts
import Protocols
import Scenarios
import Testing
import Timelines

/// What the strip of a quorum store says, held against what its clients get.
struct StoreQuorumTests {
  @Test(arguments: 5...9, ["on", "off"])
  func `nothing is done while there is said to be no quorum`(nodes: Int, sloppy: String) throws {
    let text = """
      protocol: quorum-store
      nodes: \(nodes)
      duration: 2s
      settings: {sloppy: \(sloppy)}
      clients: [{name: c, asks: ["x={n}", "y={n}", get x, get z], after: 20ms}]
      events:
        - {at: 300ms, partition: [[A, B], [C, D], [others]]}
        - {at: 1s, partition: [\("ABCDEFGHI".prefix(nodes).map { "[\($0)]" }.joined(separator: ", "))]}
        - {at: 1500ms, heal: all}
      """
    for seed in 0..<6 as Range<UInt64> {
      let run = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      let quorate = facts.quorate
      #expect(!quorate.contains { $0.holds(at: .milliseconds(1_200)) })
      let quorums = Quorums(of: run, in: facts.dialect).all
      #expect(!quorums.isEmpty)
      for quorum in quorums {
        let since = try #require(quorum.access).since
        #expect(quorate.contains { $0.meets(since...quorum.at) }, "seed \(seed), at \(quorum.at)")
      }
    }
  }
}
