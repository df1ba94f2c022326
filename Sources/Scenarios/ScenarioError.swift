public import Timelines

/// What can be wrong with a request to run a scenario.
public enum ScenarioError: Error, Hashable, Sendable {
  /// No scenario has this name; `suggestion` is the one that was probably meant, nil when none is near.
  case unknownScenario(found: String, suggestion: String?)
  /// The scenario names a protocol that is not in the catalog.
  case unknownSystem(found: String, suggestion: String?)
  /// `known` in the order in which they are documented.
  case unknownKey(found: String, suggestion: String?, known: [String])
  /// `expected` says what would be right, with an example.
  case badValue(key: String, found: String, expected: String)
  /// Something that the scenario says, told in `by`, names a node that it has not: often since `nodes` was changed.
  case unknownNode(found: String, by: String, nodes: [String])
  /// The text has no `=`, or no key before it.
  case malformedOverride(found: String)
  /// The run would fill the memory: it has about so many events, or had `limit` of them by `until`.
  case tooManyEvents(about: Int?, limit: Int, until: Instant)
  /// A scenario file is wrong at this place; line and column count from 1.
  case badFile(file: String, line: Int, column: Int, found: String, expected: String)
}

extension ScenarioError: CustomStringConvertible {
  public var description: String {
    switch self {
    case .unknownScenario(let found, let suggestion):
      "there is no scenario '\(found)'" + Self.hint(suggestion) + "; 'worldline list' shows all of them"
    case .unknownSystem(let found, let suggestion):
      "there is no protocol '\(found)'" + Self.hint(suggestion)
    case .unknownKey(let found, let suggestion, let known):
      "there is no setting '\(found)'" + Self.hint(suggestion) + "; known are \(known.joined(separator: ", "))"
    case .badValue(let key, let found, let expected):
      "\(key) is \(found == "\"\"" ? "not set" : "'\(found)'"), but must be \(expected)"
    case .unknownNode(let found, let by, let nodes):
      "\(by) names node '\(found)', but the nodes are \(Self.list(nodes))"
    case .malformedOverride(let found):
      "'\(found)' is not of the form key=value, such as electionTimeout=150ms..300ms"
    case .tooManyEvents(let about, let limit, let until):
      (about.map { "a run of \(until) has about \(Self.millions($0)) events\(Self.memory(for: $0)), " }
        ?? "the run had \(Self.millions(limit)) events by \(until) and was not over, ")
        + "more than the \(Self.millions(limit)) that are taken to fit into memory; make it shorter (--set duration=1s), or "
        + "allow more: --events \(about ?? 2 * limit), or --trust where a file asks for it"
    case .badFile(let file, let line, let column, let found, let expected):
      "\(file):\(line):\(column): found \(found); expected \(expected)"
    }
  }

  private static func millions(_ count: Int) -> String {
    count < 1_000_000 ? "\(count)" : "\(count / 1_000_000) million"
  }

  /// " (about 20 GB)", at 50 bytes an event; nothing below a gigabyte.
  private static func memory(for events: Int) -> String {
    events < 20_000_000 ? "" : " (about \((events / 10_000_000 + 1) / 2) GB)"
  }

  /// All of a few names, the first of many.
  private static func list(_ names: [String]) -> String {
    names.count <= 26
      ? names.joined(separator: ", ") : names.prefix(8).joined(separator: ", ") + " and \(names.count - 8) more"
  }

  private static func hint(_ suggestion: String?) -> String { suggestion.map { " (did you mean '\($0)'?)" } ?? "" }
}
