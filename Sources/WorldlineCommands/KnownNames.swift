import Diagrams
import Dialects
import Facts
import Imports
import Protocols
import Scenarios
import Timelines

/// Everything that a user can name, read from the catalogs: lists, the reference and completions are made of it.
enum KnownNames {
  enum Kind: String, CaseIterable {
    case scenarios, protocols, settings, flaws, figures, measures, importers, themes, dialects, expectations

    /// Those that fit a screen or two.
    static let usual: [Kind] = [.scenarios, .protocols, .figures, .measures, .importers, .themes]

    var title: String {
      switch self {
      case .scenarios: "Scenarios (worldline run NAME)"
      case .protocols: "Protocols (protocol: NAME in a scenario file; NAME-swarm and NAME-storm are drawn runs)"
      case .settings: "Settings (--set NAME=VALUE)"
      case .flaws: "Flaws (--set flaws=NAME)"
      case .figures: "Figures (--figure NAME; sweep and compare have theirs)"
      case .measures: "Measures (worldline sweep --measure NAME)"
      case .importers: "Importers (worldline import NAME FILES…)"
      case .themes: "Themes (--theme NAME)"
      case .dialects: "Dialects (--dialect NAME)"
      case .expectations: "Expectations (expect: in a scenario file)"
      }
    }
  }

  struct Row {
    var name: String
    var summary: String
    /// Further members of the JSON object.
    var details: [(key: String, value: String)] = []
  }

  static func rows(_ kind: Kind) -> [Row] {
    switch kind {
    case .scenarios:
      ScenarioCatalog.scenarios.map { Row(name: $0.name, summary: $0.summary, details: [("protocol", $0.system)]) }
    case .protocols: ProtocolCatalog.entries.map { Row(name: $0.name, summary: $0.summary) }
    case .settings:
      CommonSetting.all.map { setting($0.name, of: everyProtocol, $0.summary, $0.usual, $0.expected) }
        + ProtocolCatalog.entries.flatMap { entry in
          entry.settings.map { setting($0.name, of: entry.name, $0.summary, $0.usual, $0.expected) }
        }
    case .flaws:
      ProtocolCatalog.entries.flatMap { entry in
        let key = entry.settings.first { $0.name == "flaws" }
        return (key?.words ?? []).enumerated().map { index, word in
          Row(
            name: "\(entry.name) \(word)",
            summary: key.flatMap { $0.meanings.indices.contains(index) ? $0.meanings[index] : nil }
              ?? "a mistake built into the program",
            details: [("protocol", entry.name)])
        }
      }
    case .figures:
      Figure.catalog.map { Row(name: $0.name, summary: $0.summary) } + [
        Row(name: DistributionFigure.name, summary: DistributionFigure.summary + " (sweep)"),
        Row(name: ComparisonFigure.name, summary: ComparisonFigure.summary + " (compare)"),
      ]
    case .measures: MeasureCatalog.measures.map { Row(name: $0.name, summary: $0.summary) }
    case .importers: ImporterCatalog.entries.map { Row(name: $0.name, summary: $0.title) }
    case .themes: Theme.all.map { Row(name: $0.name, summary: $0.summary) }
    case .dialects:
      DialectLibrary.known.dialects.map { dialect in
        let importer = ImporterCatalog.entries.first { $0.name == dialect.name }
        return Row(name: dialect.name, summary: dialect.title ?? importer?.title ?? "")
      }
    case .expectations: Expectation.forms.map { Row(name: $0, summary: "") }
    }
  }

  /// Those that belong to one of `protocols`, or to no particular one; all for an empty list.
  static func rows(_ kind: Kind, of protocols: [String]) -> [Row] {
    rows(kind).filter { row in
      protocols.isEmpty
        || row.details.allSatisfy { $0.key != "protocol" || (protocols + [everyProtocol]).contains($0.value) }
    }
  }

  /// In place of the protocol of a setting that all have.
  private static let everyProtocol = "any"

  private static func setting(
    _ name: String, of owner: String, _ summary: String, _ usual: String, _ expected: String
  ) -> Row {
    Row(
      name: "\(owner) \(name)", summary: "\(summary) (\(usual))",
      details: [("protocol", owner), ("setting", name), ("usual", usual), ("value", expected)])
  }

  static func json(_ kinds: [Kind], of protocols: [String]) -> String {
    func text(_ value: String) -> String { PictureRecipe.quoted(value) }
    let lists = kinds.map { kind -> String in
      let objects = rows(kind, of: protocols).map { row in
        let members = [("name", row.name), ("summary", row.summary)] + row.details
        return "    {" + members.map { "\(text($0.0)): \(text($0.1))" }.joined(separator: ", ") + "}"
      }
      return "  \(text(kind.rawValue)): [\n\(objects.joined(separator: ",\n"))\n  ]"
    }
    return "{\n\(lists.joined(separator: ",\n"))\n}\n"
  }
}
