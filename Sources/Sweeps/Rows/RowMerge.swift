public import Facts
public import Scenarios

/// Files with parts of one sweep that together hold each of its rows exactly once.
///
/// The files may come in any order and in both formats, and so may the rows in them. One file is open at a time, and of a file
/// that is in order only its range is kept.
public struct RowMerge {
  /// The rows and columns of the whole sweep.
  public let plan: SweepPlan
  private let recipe: SweepRecipe
  /// By position, without gap or overlap.
  private let parts: [Part]

  private struct Part {
    var path: String
    var coder: RowCoder
    var block: RowBlock
  }

  /// Reads and checks every row of every file.
  ///
  /// - Parameters:
  ///   - paths: at least one.
  ///   - seeds: those of the whole sweep; nil where the files are shards, which say them.
  ///   - variations: the same; empty where the files are shards, or nothing varies.
  public init(_ paths: [String], seeds: Seeds? = nil, variations: [Variation] = []) throws(SweepError) {
    let (first, path) = try Self.commonRecipe(of: paths, hasSeeds: seeds != nil, hasValues: !variations.isEmpty)
    let plan = try Self.plan(of: first, in: path, seeds: seeds, variations: variations)
    var recipe = first
    recipe.whole = nil
    let parts = try Self.parts(of: paths, csv: RowCoder(plan, recipe, .csv), json: RowCoder(plan, recipe, .jsonLines))
    try Self.requireEachRowOnce(in: parts, plan, shard: seeds == nil && variations.isEmpty ? first.whole?.shard : nil)
    (self.plan, self.recipe, self.parts) = (plan, recipe, parts)
  }

  /// The name of the scenario that was run.
  public var scenario: String { recipe.name }

  /// The settings that all runs share.
  public var settings: [Override] { recipe.settings }

  /// Writes header and rows as one process would have, had it made the whole sweep.
  public func coder(for format: RowFormat) -> RowCoder { RowCoder(plan, recipe, format) }

  /// Reads the files again, and hands over all rows in their order, in portions.
  public func eachPortion(_ body: ([SweepRow]) throws -> Void) throws {
    for part in parts {
      let reader = RowReader(file: try OpenFile(reading: part.path), coder: part.coder)
      try reader.read(part.block, from: part.block.positions.lowerBound, body)
    }
  }

  /// The recipe of the first shard, or else of the first file, with its path; all others have to agree with it.
  private static func commonRecipe(
    of paths: [String], hasSeeds: Bool, hasValues: Bool
  ) throws(SweepError) -> (SweepRecipe, String) {
    let free = ["shard"] + (hasSeeds ? ["seeds"] : []) + (hasValues ? ["values"] : [])
    var first: (recipe: SweepRecipe, path: String)?
    for path in paths {
      let recipe = try OpenFile(reading: path).recipe()
      if let first {
        let ignored = recipe.whole != nil && first.recipe.whole != nil ? free : ["shard", "build", "seeds", "values"]
        if let (part, found, expected) = first.recipe.difference(to: recipe, where: { !ignored.contains($0) }) {
          throw .mixedRecipes(file: path, other: first.path, part: part, found: found, expected: expected)
        }
      }
      if first == nil || first?.recipe.whole == nil && recipe.whole != nil { first = (recipe, path) }
    }
    guard let first else { throw .cannotRead(file: "rows", reason: "no file is named") }
    return first
  }

  private static func plan(
    of recipe: SweepRecipe, in path: String, seeds: Seeds?, variations: [Variation]
  ) throws(SweepError) -> SweepPlan {
    let stated = zip(recipe.varied, recipe.whole?.values ?? []).map { Variation($0, $1) }
    let variations = variations.isEmpty ? stated : variations
    guard let seeds = seeds ?? recipe.whole?.seeds, variations.map(\.key) == recipe.varied else {
      throw .unknownWhole(file: path, varied: recipe.varied)
    }
    let measures = MeasureCatalog.measures.filter { recipe.measures.contains($0.name) }
    let plan = try SweepPlan(seeds: seeds, variations: variations, measures: measures)
    guard plan.measures.map(\.name) == recipe.measures else {
      throw .notRows(file: path, line: 1, expected: "the measures of this release")
    }
    return plan
  }

  /// The blocks of all files, by position.
  private static func parts(of paths: [String], csv: RowCoder, json: RowCoder) throws(SweepError) -> [Part] {
    var parts: [Part] = []
    for path in paths {
      let file = try OpenFile(reading: path)
      // A recipe stands behind "# " in CSV, and perhaps behind a byte order mark.
      let coder = try file.bytes(at: 0..<4).prefix { $0 != UInt8(ascii: "{") }.contains(UInt8(ascii: "#")) ? csv : json
      let survey = try RowReader(file: file, coder: coder).survey()
      guard survey.end == file.size else { throw .cutOff(file: path, line: survey.lines + 1) }
      parts += survey.blocks.map { Part(path: path, coder: coder, block: $0) }
    }
    return parts.sorted { $0.block.positions.lowerBound < $1.block.positions.lowerBound }
  }

  /// - Parameter shard: one of those into which `plan` was cut, to name the ones that have to be run.
  private static func requireEachRowOnce(in parts: [Part], _ plan: SweepPlan, shard: Shard?) throws(SweepError) {
    for (earlier, later) in zip(parts, parts.dropFirst()) where earlier.block.positions.overlaps(later.block.positions)
    {
      throw .repeatedRow(file: later.path, other: earlier.path, run: plan.name(at: later.block.positions.lowerBound))
    }
    let ends = [0] + parts.map(\.block.positions.upperBound)
    let starts = parts.map(\.block.positions.lowerBound) + [plan.runCount]
    let gaps = zip(ends, starts).map { $0..<$1 }.filter { !$0.isEmpty }
    guard let first = gaps.first else { return }
    throw .missingRows(
      count: gaps.reduce(0) { $0 + $1.count }, first: plan.name(at: first.lowerBound),
      shards: shard?.siblings(holding: gaps, among: plan.runCount, atMost: 20) ?? [])
  }
}
