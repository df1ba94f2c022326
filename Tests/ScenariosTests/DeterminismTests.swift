import Foundation
import Protocols
import Scenarios
import Testing
import Timelines

struct DeterminismTests {
  @Test func `a scenario run twice gives the same timeline`() throws {
    for scenario in ScenarioCatalog.scenarios {
      let first = try scenario.run()
      let second = try scenario.run()
      #expect(first == second, "\(scenario.name)")
      #expect(try scenario.run(seed: scenario.seed + 1) != first, "\(scenario.name)")
    }
  }

  /// The built-in scenarios at their own seeds, and a hundred drawn runs. They change only when a simulation is meant to: `RECORD=1`
  /// rewrites the file of a protocol, and fails once.
  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `runs are the same in every build, on every machine`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    let own = try entry.scenarios.map { ($0.name, try ScenarioCatalog.scenario(named: $0.name).run().digest) }
    let drawn = (0..<100).reduce(0 as UInt64) { $0 &* 31 &+ entry.run(Swarm.plan(of: entry, seed: UInt64($1))).digest }
    let found = (own + [("\(name)-swarm", drawn)]).map { "\($0) \(String($1, radix: 16))\n" }.joined()
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/digests/\(name).txt")
    let committed = try? String(contentsOf: file, encoding: .utf8)
    #expect(found == committed, "RECORD=1 make test rewrites it")
    if found != committed, ProcessInfo.processInfo.environment["RECORD"] == "1" {
      try found.write(to: file, atomically: true, encoding: .utf8)
    }
  }
}
