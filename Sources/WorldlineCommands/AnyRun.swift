import Protocols
import Scenarios
import Simulator

/// A run that nobody chose: what a user's first picture may be like.
struct AnyRun {
  /// "07-raft-failover".
  var name: String
  /// What draws it.
  var command: String

  /// The same for one release, and others for the next: a third are swarms, the rest built-in scenarios, with five to nine nodes
  /// where they can have that many.
  static func drawn(_ count: Int) -> [AnyRun] {
    var stream = Prng(seed: DrawingCode.release.utf8.reduce(0) { $0 &* 257 &+ UInt64($1) })
    let (swarms, scenarios) = (ProtocolCatalog.entries.map { "\($0.name)-swarm" }, ScenarioCatalog.names)
    var runs: [AnyRun] = []
    while runs.count < count {
      let isSwarm = runs.count % 3 == 2
      let names = isSwarm ? swarms : scenarios
      let name = names[stream.draw(below: names.count)]
      let (seed, nodes): (UInt64, Int) = (stream.draw(below: 100_000), 5 + stream.draw(below: 5))
      guard let scenario = try? ScenarioCatalog.scenario(named: name) else { continue }
      let isLarger =
        !isSwarm && scenario.nodes.count < nodes
        && (try? scenario.run(seed: seed, overrides: [Override("nodes", "\(nodes)")])) != nil
      // A swarm may draw settings that do not go together.
      guard isLarger || (try? scenario.run(seed: seed)) != nil else { continue }
      let number = "\(runs.count < 9 ? "0" : "")\(runs.count + 1)"
      runs.append(
        AnyRun(
          name: "\(number)-\(name)", command: "run \(name) --seed \(seed)\(isLarger ? " --set nodes=\(nodes)" : "")"))
    }
    return runs
  }
}
