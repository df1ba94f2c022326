import Protocols
import Scenarios
import Testing
import Timelines

struct SwarmScenarioTests {
  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `every protocol has a swarm whose runs can be drawn again by their seed`(name: String) throws {
    let swarm = try ScenarioCatalog.scenario(named: "\(name)-swarm")
    let timeline = try swarm.run(seed: 4_711)
    let entry = try #require(ProtocolCatalog.entry(named: name))
    #expect(timeline.events == entry.run(Swarm.plan(of: entry, seed: 4_711)).events)
    #expect(timeline.header.source == .simulated(scenario: "\(name)-swarm", seed: 4_711, parameters: []))
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `no setting of a protocol has the name of one of the network or the machines`(name: String) throws {
    let yaml = """
      protocol: raft
      nodes: [A, B, C, D]
      duration: 1ms
      network: {order: sent, bandwidth: 1000/s, queue: 9}
      machines: {service: 1ms, disk: 1ms}
      """
    let keys = try Scenario(reading: yaml, file: "all", name: "all").run().header.settings.map(\.key)
    let general = Set(keys).subtracting(try #require(ProtocolCatalog.entry(named: "raft")).settings.map(\.name))
    let own = try #require(ProtocolCatalog.entry(named: name)).settings.map(\.name)
    #expect(general.contains("order") && general.isDisjoint(with: own) && Set(own).count == own.count, "\(own)")
  }

  @Test func `a flaw can be built into a swarm`() throws {
    let swarm = try ScenarioCatalog.scenario(named: "raft-swarm")
    let overrides = [Override("flaws", "votesTwice")]
    #expect(try swarm.run(seed: 1, overrides: overrides).events.contains { $0.kind == .violation })
  }

  @Test func `what is drawn cannot be given`() throws {
    let swarm = try ScenarioCatalog.scenario(named: "raft-swarm")
    #expect(throws: ScenarioError.self) { try swarm.run(overrides: [Override("nodes", "3")]) }
    #expect(throws: ScenarioError.self) { try ScenarioCatalog.scenario(named: "bluff-swarm") }
  }
}
