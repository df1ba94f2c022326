import Facts
import Scenarios

/// Writes and reads the rows of one sweep as lines of text.
public struct RowCoder: Sendable {
  let plan: SweepPlan
  let format: RowFormat
  let recipe: SweepRecipe
  /// Of the columns of the plan.
  let names: [String]
  /// The same as keys of a JSON object.
  private let keys: [String]
  /// For each combination, what its lines have before the seed.
  private let beginnings: [String]
  /// By the values that a line states.
  private let combinationOfValues: [[String]: Int]

  /// - Parameters:
  ///   - sweep: whose rows they are.
  ///   - format: how they are written.
  ///   - version: the release of the program.
  ///   - build: what tells builds of one release apart. Only shards state it, since several machines make them.
  public init(_ sweep: Sweep, _ format: RowFormat, version: String, build: String = "") {
    self.init(sweep.plan, SweepRecipe(sweep, version: version, build: build), format)
  }

  init(_ plan: SweepPlan, _ recipe: SweepRecipe, _ format: RowFormat) {
    self.plan = plan
    self.format = format
    self.recipe = recipe
    names = plan.measures.map(\.name)
    keys = names.map { json($0) + ":" }
    beginnings = plan.combinations.map { settings in
      switch format {
      case .csv: settings.map { CSV.field($0.value) + "," }.joined()
      case .jsonLines: "{\"settings\":\(json(settings)),\"seed\":"
      }
    }
    combinationOfValues = Dictionary(
      plan.combinations.enumerated().map { ($0.element.map(\.value), $0.offset) },
      uniquingKeysWith: { first, _ in first })
  }

  /// What stands before the rows, whole lines.
  public var header: [UInt8] { Array(headerLines.map { $0 + "\n" }.joined().utf8) }

  /// The recipe, and in CSV the names of the columns.
  var headerLines: [String] {
    guard format == .csv else { return [recipe.line] }
    let columns = plan.variations.map(\.key) + ["seed"] + names + ["failure"]
    // A spreadsheet makes cells of it, and would calculate some; in JSON the escapes mean the same.
    let line = ["=", "+", "-", "@"].reduce(recipe.line) { line, sign in
      line.replacing(",\(sign)", with: ",\\u00" + String(sign.utf8.first ?? 0, radix: 16))
    }
    return ["# " + line, columns.map(CSV.field).joined(separator: ",")]
  }

  /// A line for each row, each with its line feed.
  public func lines(of rows: [SweepRow]) -> [UInt8] {
    var text = ""
    for row in rows {
      text += beginnings[row.combination]
      text += String(row.seed)
      for (key, column) in zip(keys, plan.columns) {
        text += ","
        if format == .jsonLines { text += key }
        text += row.values[column].map(String.init) ?? (format == .csv ? "" : "null")
      }
      switch format {
      case .csv: text += ",\(row.failure.map(CSV.field) ?? "")\n"
      case .jsonLines: text += ",\"failure\":\(row.failure.map(json) ?? "null")}\n"
      }
    }
    return Array(text.utf8)
  }

  enum Reading: Equatable {
    case row(SweepRow, position: Int)
    /// A row, but not of this sweep.
    case foreign(run: String)
    case damaged
  }

  /// Reads a line without its line end.
  func read(_ line: ArraySlice<UInt8>) -> Reading {
    let parsed = format == .csv ? readCSV(String(decoding: line, as: UTF8.self)) : readJSON(Array(line))
    guard let (settings, seed, values, failure) = parsed else { return .damaged }
    guard let combination = combinationOfValues[settings],
      let position = plan.position(combination: combination, seed: seed), plan.positions.contains(position)
    else { return .foreign(run: (settings + ["seed \(seed)"]).joined(separator: ", ")) }
    var row = SweepRow(combination: combination, seed: seed)
    for (column, value) in zip(plan.columns, values) { row.values[column] = value }
    row.failure = failure
    return .row(row, position: position)
  }
}
