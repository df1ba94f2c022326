import ArgumentParser
import Protocols
import Timelines

struct ListCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "List what can be named: scenarios, protocols and their settings, figures, measures …",
    discussion: """
      Examples:
        worldline list
        worldline list settings raft
        worldline list measures --json

      'worldline show NAME' prints a scenario, a theme, an importer or a dialect as a file to copy.
      """.reflowed)

  @Argument(
    help: """
      \(Self.kindWords.joined(separator: ", ")); the usual ones when absent. The name of a protocol leaves out the \
      scenarios, settings and flaws of the others.
      """, completion: .custom { _, _, _ in Self.kindWords + ProtocolCatalog.entries.map(\.name) })
  var what: [String] = []

  @Flag(help: "Print JSON instead of text.")
  var json = false

  @OptionGroup var loudness: LoudnessArguments

  private static var kindWords: [String] { KnownNames.Kind.allCases.map(\.rawValue) }
  private var protocols: [String] { what.filter { !Self.kindWords.contains($0) } }

  func validate() throws {
    guard let word = protocols.first(where: { ProtocolCatalog.entry(named: $0) == nil }) else { return }
    let nearest = nearestWord(to: word, among: Self.kindWords + ProtocolCatalog.entries.map(\.name))
    let hint = nearest.map { "did you mean '\($0)'?" } ?? "there are \(Self.kindWords.joined(separator: ", "))"
    throw ValidationError("there is no list of '\(word)'; \(hint)")
  }

  func run() throws {
    try Failure.reporting {
      let kinds = what.compactMap(KnownNames.Kind.init)
      let usual =
        !protocols.isEmpty ? [.scenarios, .settings, .flaws] : json ? KnownNames.Kind.allCases : KnownNames.Kind.usual
      let chosen = kinds.isEmpty ? usual : kinds
      if json { return try Console.output(KnownNames.json(chosen, of: protocols)) }
      for kind in chosen { try Console.output(section(kind)) }
      guard what.isEmpty else { return }
      let others = KnownNames.Kind.allCases.filter { !chosen.contains($0) }.map(\.rawValue)
      try Console.output(
        "There are also \(others.dropLast().joined(separator: ", ")) and \(others.last ?? ""): worldline list KIND\n")
    }
  }

  private func section(_ kind: KnownNames.Kind) -> String {
    let rows = KnownNames.rows(kind, of: protocols)
    let width = rows.map(\.name.count).max() ?? 0
    let lines = rows.map { row in
      "  " + row.name + String(repeating: " ", count: width - row.name.count) + "  " + row.summary + "\n"
    }
    return "\(kind.title)\n" + lines.joined() + "\n"
  }
}
