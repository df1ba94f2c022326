import ArgumentParser
import Diagrams
import Dialects
import Imports
import Protocols
import Scenarios
import Timelines

struct ShowCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print a built-in scenario, theme, importer or dialect as a file to copy.",
    discussion: """
      Examples:
        worldline show raft-leader-crash > my-crash.yaml
        worldline show dark > my-theme.yaml
        worldline show etcd > my-importer.yaml
        worldline show etcd --scenario > my-etcd.yaml
        worldline show raft > my-dialect.yaml
      """.reflowed)

  @Argument(help: "A name that 'worldline list' shows.", completion: .custom { _, _, _ in ShownFile.names })
  var name: String

  @Flag(help: "The scenario, where an importer has the same name.")
  var scenario = false

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      guard let text = (scenario ? try? ScenarioCatalog.yaml(named: name) : nil) ?? ShownFile.text(named: name) else {
        let hint = nearestWord(to: name, among: ShownFile.names).map { "; did you mean \($0)?" } ?? ";"
        throw Failure(.usage, "nothing built in is called '\(name)'\(hint) 'worldline list' shows what there is")
      }
      try Console.output(text)
    }
  }
}

/// The files that are built into the program.
enum ShownFile {
  static var names: [String] {
    ScenarioCatalog.names + Theme.all.map(\.name) + ImporterCatalog.names + ProtocolCatalog.entries.map(\.name)
      + ImporterCatalog.dialectNames + ["plain"]
  }

  static func text(named name: String) -> String? {
    if let importer = try? ImporterCatalog.mappingText(named: name) { return importer }
    if let scenario = try? ScenarioCatalog.yaml(named: name) { return scenario }
    if let theme = Theme.all.first(where: { $0.name == name }) { return theme.yaml(named: "my-\(name)") }
    if let entry = ProtocolCatalog.entry(named: name) { return entry.dialectText }
    if let dialect = ImporterCatalog.dialectText(named: name) { return dialect }
    return name == "plain" ? Dialect.plainText : nil
  }
}
