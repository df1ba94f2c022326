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
        worldline show pbft --dialect > my-dialect.yaml
      """.reflowed)

  @Argument(
    help: "A name that 'worldline list' shows.", completion: .custom { _, _, _ in ShownFile.allCases.flatMap(\.names) })
  var name: String

  @Flag(help: "Which of them, where several have the name; the first that has it when absent.")
  var kind: ShownFile?

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      let kinds = kind.map { [$0] } ?? ShownFile.allCases
      let found = kinds.compactMap { kind in kind.text(named: name).map { (kind: kind, text: $0) } }
      guard let first = found.first else { throw Failure(.usage, absence(among: kinds)) }
      try Console.output(first.text)
      for other in found.dropFirst() {
        Console.note("note: this is the \(first.kind) \(name); --\(other.kind) prints the \(other.kind)")
      }
    }
  }

  private func absence(among kinds: [ShownFile]) -> String {
    if ScenarioCatalog.drawnNames.contains(name) {
      return
        "\(name) is drawn whole from its seed and has no file; 'worldline run \(name) --seed 1' tells one of its runs"
    }
    let hint = nearestWord(to: name, among: kinds.flatMap(\.names)).map { "; did you mean \($0)?" } ?? ";"
    let what = kind.map { "no \($0)" } ?? "nothing built in"
    return "\(what) is called '\(name)'\(hint) 'worldline list' shows what there is"
  }
}

/// The kinds of files that are built into the program.
enum ShownFile: String, EnumerableFlag {
  case importer, scenario, theme, dialect

  var names: [String] {
    switch self {
    case .importer: ImporterCatalog.names
    case .scenario: ScenarioCatalog.names
    case .theme: Theme.all.map(\.name)
    case .dialect: DialectLibrary.known.dialects.map(\.name) + ["plain"]
    }
  }

  func text(named name: String) -> String? {
    switch self {
    case .importer: try? ImporterCatalog.mappingText(named: name)
    case .scenario: try? ScenarioCatalog.yaml(named: name)
    case .theme: Theme.all.first { $0.name == name }?.yaml(named: "my-\(name)")
    case .dialect:
      name == "plain"
        ? Dialect.plainText
        : ProtocolCatalog.entry(named: name)?.dialectText ?? ImporterCatalog.dialectText(named: name)
    }
  }
}
