public import Timelines

/// One measure over many runs of a scenario: a row for every combination of what varies.
public struct MeasuredTable: Sendable {
  /// The runs of all seeds with one value for each setting that varies.
  public struct Row: Sendable {
    /// The value of each setting that varies.
    public var settings: [Header.Parameter]
    /// Of the values of those runs; a run that could not be made counts as missing, too.
    public var statistics: Statistics
    /// Runs that could not be made.
    public var failures: Int
    /// Runs that break a rule of their protocol; their values count like any other.
    public var ruleBreakers: Int
    /// Runs that lose an acknowledged write, as far as that is measured.
    public var dataLosers: Int

    /// `failures` are among the missing values of `statistics`.
    public init(
      settings: [Header.Parameter], statistics: Statistics, failures: Int, ruleBreakers: Int = 0, dataLosers: Int = 0
    ) {
      self.settings = settings
      self.statistics = statistics
      self.failures = failures
      self.ruleBreakers = ruleBreakers
      self.dataLosers = dataLosers
    }
  }

  /// What was measured in every run.
  public var measure: Measure
  /// The scenario's name.
  public var scenario: String
  /// What the scenario is about, in a line without a full stop.
  public var summary: String
  /// Of each row, in the order of the runs; no range goes on where the one before it ends.
  public var seeds: [ClosedRange<UInt64>]
  /// Those that all runs share.
  public var settings: [Header.Parameter]
  /// In what the rows differ; empty when there is only one.
  public var variations: [Variation]
  /// One for each combination, in the order of ``Variation/combinations(of:)``.
  public var rows: [Row]

  /// Has a row for every combination of `variations`.
  public init(
    measure: Measure, scenario: String, summary: String, seeds: [ClosedRange<UInt64>], settings: [Header.Parameter],
    variations: [Variation], rows: [Row]
  ) {
    self.measure = measure
    self.scenario = scenario
    self.summary = summary
    self.seeds = seeds
    self.settings = settings
    self.variations = variations
    self.rows = rows
  }
}
