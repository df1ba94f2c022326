public import Facts
public import Scenarios

/// One scenario over many seeds and settings: what is run, and in which order the rows stand.
public struct Sweep: Sendable {
  /// The most runs of one sweep, all shards together.
  public static let mostRuns = 1_000_000_000

  /// The scenario with the settings that all runs share.
  public let scenario: Scenario
  /// Those settings, as they were given.
  public let settings: [Override]
  /// Its rows and columns.
  public let plan: SweepPlan
  /// The scenario of each combination.
  let scenarios: [Scenario]

  /// A whole sweep that measures everything.
  ///
  /// Throws ``SweepError`` and `ScenarioError`.
  public init(
    of scenario: Scenario, seeds: Seeds, settings: [Override] = [], variations: [Variation] = []
  ) throws {
    try self.init(of: scenario, settings: settings, plan: SweepPlan(seeds: seeds, variations: variations))
  }

  /// Checks every setting and every value, so that a misspelt one is told before the first run.
  ///
  /// Throws ``SweepError`` and `ScenarioError`.
  public init(of scenario: Scenario, settings: [Override] = [], plan: SweepPlan) throws {
    for variation in plan.variations where settings.contains(where: { $0.key == variation.key }) {
      throw SweepError.variedAndSet(key: variation.key)
    }
    if (settings.map(\.key) + plan.variations.map(\.key)).contains("seed") { throw SweepError.variedSeed }
    var base = scenario
    for setting in settings { try base.apply(setting) }
    scenarios = try plan.combinations.map { combination throws(ScenarioError) in
      var changed = base
      for override in combination { try changed.apply(override) }
      return changed
    }
    self.scenario = base
    self.settings = settings
    self.plan = plan
  }

  /// One setting for each varied key, in the order of the rows.
  public var combinations: [[Override]] { plan.combinations }

  /// How many runs it makes: of a shard, those of the shard.
  public var runCount: Int { plan.positions.count }
}
