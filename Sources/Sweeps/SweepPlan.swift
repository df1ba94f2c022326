public import Facts
public import Scenarios

/// The rows and columns of a sweep, without the scenario that fills them: all that it takes to read, join and count rows.
///
/// Rows stand by combination and then by seed. The *position* of a row is its place in this order, counted from 0.
public struct SweepPlan: Sendable {
  /// Each combination has a scenario in memory.
  static let mostCombinations = 1_000_000

  /// Every combination is run with each of them.
  public let seeds: Seeds
  /// The keys that differ between combinations, each with its values; empty for a sweep over seeds alone.
  public let variations: [Variation]
  /// One setting for each varied key, in the order of the rows.
  public let combinations: [[Override]]
  /// The part of the rows that is to be made; nil for all.
  public let shard: Shard?
  /// What is measured, as indices in `MeasureCatalog.measures`, ascending.
  let columns: [Int]

  /// - Parameters:
  ///   - seeds: at least one.
  ///   - variations: each of another key.
  ///   - measures: what is asked for; nil for all. `violations` is always measured, so that no broken rule goes unseen, and
  ///     `end` and `at-rest` beside a wait, for the runs that wait in vain, and beside what the end may cut short the measure that says whether it has.
  ///   - shard: the part of the rows that is to be made.
  public init(
    seeds: Seeds, variations: [Variation] = [], measures: [Measure]? = nil, shard: Shard? = nil
  ) throws(SweepError) {
    var count = 1
    for (index, variation) in variations.enumerated() {
      if variations[..<index].contains(where: { $0.key == variation.key }) { throw .variedTwice(key: variation.key) }
      count *= variation.values.count
      guard count <= Self.mostCombinations else { throw .tooManyCombinations(limit: Self.mostCombinations) }
    }
    guard count * seeds.count <= Sweep.mostRuns else { throw .tooManyRuns(count * seeds.count, limit: Sweep.mostRuns) }
    self.seeds = seeds
    self.variations = variations
    self.shard = shard
    combinations = Variation.overrides(of: variations)
    let asked = measures ?? MeasureCatalog.measures
    var names = Set(asked.map(\.name) + ["violations"])
    if asked.contains(where: \.isWait) { names.formUnion(["end", MeasureCatalog.atRest.name]) }
    names.formUnion(asked.compactMap(\.openEnd?.measure.name))
    columns = MeasureCatalog.measures.indices.filter { names.contains(MeasureCatalog.measures[$0].name) }
  }

  /// What is measured, in the order of the catalog.
  public var measures: [Measure] { columns.map { MeasureCatalog.measures[$0] } }

  /// How many runs the whole sweep has, all shards together.
  public var runCount: Int { combinations.count * seeds.count }

  /// Those of the rows that are to be made.
  public var positions: Range<Int> { shard?.positions(among: runCount) ?? 0..<runCount }

  /// Which run stands at `position`.
  func run(at position: Int) -> (combination: Int, seed: UInt64) {
    let (combination, place) = position.quotientAndRemainder(dividingBy: seeds.count)
    return (combination, seeds[place])
  }

  /// Where the row of a run stands; nil when the sweep has no such seed.
  func position(combination: Int, seed: UInt64) -> Int? { seeds.place(of: seed).map { combination * seeds.count + $0 } }

  /// The run at `position` for messages: "loss=5%, seed 7".
  func name(at position: Int) -> String {
    let (combination, seed) = run(at: position)
    return (combinations[combination].map { "\($0.key)=\($0.value)" } + ["seed \(seed)"]).joined(separator: ", ")
  }
}
