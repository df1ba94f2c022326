import Protocols
import Timelines

/// The scenarios that can be run by name, in the order in which they are listed: those of every protocol, which lie in its folder.
///
/// Only the one that is asked for is read.
public enum ScenarioCatalog {
  private static var files: [ScenarioFile] { ProtocolCatalog.entries.flatMap(\.scenarios) }

  /// In the order of lists, by protocol; runs that are drawn whole, such as `raft-swarm`, are not among them.
  public static var names: [String] { files.map(\.name) }

  /// All of them, read from their files.
  public static let scenarios: [Scenario] = names.map { name in
    do throws(ScenarioError) { return try scenario(named: name) } catch { preconditionFailure(error.description) }
  }

  /// The scenario called `name`.
  public static func scenario(named name: String) throws(ScenarioError) -> Scenario {
    if let drawn = Scenario(drawnNamed: name) { return drawn }
    return try Scenario(reading: try yaml(named: name), file: "\(name).yaml", name: name)
  }

  /// The file of the scenario called `name`.
  public static func yaml(named name: String) throws(ScenarioError) -> String {
    if let file = files.first(where: { $0.name == name }) { return file.text }
    throw .unknownScenario(found: name, suggestion: suggestion(for: name))
  }

  /// The runs that are drawn whole from their seeds, three of each protocol: `raft-swarm`, `raft-storm`, `raft-recovery`.
  package static var drawnNames: [String] {
    ProtocolCatalog.entries.flatMap { entry in Scenario.drawnEndings.map { entry.name + $0 } }
  }

  /// What is probably meant by a name that no scenario has: of a protocol its first scenario, or else the nearest name.
  package static func suggestion(for name: String) -> String? {
    ProtocolCatalog.entry(named: name)?.scenarios.first?.name
      ?? nearestWord(to: name, among: (names + drawnNames).filter { $0 != name })
  }
}
