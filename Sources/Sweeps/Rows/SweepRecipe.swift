import Facts
import Scenarios
import Timelines

/// What decides the rows of a sweep, besides seeds and values, which stand in the rows themselves. A file of rows begins
/// with it, so that a sweep goes on only with rows of its own kind, and only such rows are merged.
struct SweepRecipe {
  /// What a shard says of the sweep that it is a part of: without it nobody could tell that the last shard is missing.
  struct Whole {
    var shard: Shard
    var build: String
    var seeds: Seeds
    /// For each varied key.
    var values: [[String]]
  }

  var version: String
  /// Of the scenario.
  var name: String
  var fingerprint: String
  var settings: [Override]
  var varied: [String]
  var measures: [String]
  /// Nil but for a shard.
  var whole: Whole?

  init(_ sweep: Sweep, version: String, build: String) {
    let plan = sweep.plan
    self.version = version
    name = sweep.scenario.name
    fingerprint = Self.fingerprint(of: sweep.scenario)
    settings = sweep.settings
    varied = plan.variations.map(\.key)
    measures = plan.measures.map(\.name)
    whole = plan.shard.map { Whole(shard: $0, build: build, seeds: plan.seeds, values: plan.variations.map(\.values)) }
  }

  /// Reads the first line of a file of either format; nil when it is no recipe.
  init?(line: ArraySlice<UInt8>) {
    var scanner = JSONScanner(Array(line.starts(with: "# ".utf8) ? line.dropFirst(2) : line))
    guard let recipe = try? Self(scanner.value()) else { return nil }
    self = recipe
  }

  private init(_ object: JSONValue) throws {
    func member(_ key: String) throws -> JSONValue {
      guard let value = object[key] else { throw object.mismatch(key) }
      return value
    }
    func words(_ list: JSONValue) throws -> [String] { try list.array().map { try $0.string() } }
    version = try member("worldline").string()
    name = try member("sweep").string()
    fingerprint = try member("scenario").string()
    settings = try member("settings").object().map { Override($0.key, try $0.value.string()) }
    varied = try words(member("varied"))
    measures = try words(member("measures"))
    guard let shard = try object["shard"]?.string() else { return }
    let values = try member("values").array().map(words)
    guard values.count == varied.count, !values.contains([]) else { throw object.mismatch("values for each key") }
    whole = Whole(
      shard: try Shard(parsing: shard), build: try member("build").string(),
      seeds: try Seeds(parsing: member("seeds").string(), limit: Sweep.mostRuns), values: values)
  }

  /// Part and value, as JSON text, in the order in which they stand in the file.
  private var parts: [(name: String, value: String)] {
    func list(_ texts: [String]) -> String { "[" + texts.joined(separator: ",") + "]" }
    let common = [
      ("worldline", json(version)), ("sweep", json(name)), ("scenario", json(fingerprint)),
      ("settings", json(settings)), ("varied", list(varied.map(json))), ("measures", list(measures.map(json))),
    ]
    guard let whole else { return common }
    return common + [
      ("shard", json(whole.shard.description)), ("build", json(whole.build)), ("seeds", json(whole.seeds.text)),
      ("values", list(whole.values.map { list($0.map(json)) })),
    ]
  }

  /// One line of JSON.
  var line: String { "{" + parts.map { json($0.name) + ":" + $0.value }.joined(separator: ",") + "}" }

  /// The first part, of those that `counts`, in which `other` differs from this recipe, with both values.
  func difference(
    to other: SweepRecipe, where counts: (String) -> Bool = { _ in true }
  ) -> (part: String, found: String, expected: String)? {
    let (mine, theirs) = (parts, other.parts)
    for name in (mine + theirs).map(\.name) where counts(name) {
      let (found, expected) = (theirs.first { $0.name == name }?.value, mine.first { $0.name == name }?.value)
      if found != expected { return (name, Self.shortened(found), Self.shortened(expected)) }
    }
    return nil
  }

  private static func shortened(_ value: String?) -> String {
    value.map { $0.count > 100 ? $0.prefix(100) + "…" : $0 } ?? "none"
  }

  /// A number for everything the scenario says but its own seed, which a sweep does not use.
  private static func fingerprint(of scenario: Scenario) -> String {
    var scenario = scenario
    scenario.seed = 0
    let digits = String(FNV.hash("\(scenario)".utf8), radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}

/// `text` as a JSON string.
func json(_ text: String) -> String { String(decoding: JSONQuoting.quoted(text), as: UTF8.self) }

/// `settings` as a JSON object.
func json(_ settings: [Override]) -> String {
  "{" + settings.map { json($0.key) + ":" + json($0.value) }.joined(separator: ",") + "}"
}
