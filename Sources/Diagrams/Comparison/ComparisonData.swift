public import Facts
public import Telling
public import Timelines

/// What a comparison sheet shows: runs on one time axis, with the numbers in which they differ.
public struct ComparisonData: Sendable {
  /// One run of the sheet, or the median run of many that differ only in their seeds.
  public struct Row: Sendable {
    /// What is different about the run: "150–300 ms".
    public var label: String
    /// The run that is drawn, with the instant of its own clock that lies at zero of the shared axis.
    public var run: AlignedRun
    /// Of the whole run, not since its zero.
    @Boxed public var facts: RunFacts
    /// What it came to, for the end of its row.
    public var outcome: Outcome?
    /// The measure of all runs that this one stands for, ascending; empty when it stands for itself.
    public var values: [Int64]
    /// For each of those runs that ended before it had a value, what its value is at least.
    public var censored: [Int64]
    /// What is said below it: where it first differs, what its values leave out; may be empty.
    public var remark: String
    /// Where it first differs from the first row, on the shared axis.
    public var divergence: Elapsed?
    /// At which of its nodes it does; nil where that is not known.
    public var divergingNode: NodeID?
    /// By message: whether it is muted because it happens in the first row too; empty when nothing is.
    public var shared: [Bool]
    /// Why its run came to what it did, in a line above it; may be empty.
    public var lesson = ""
    /// What happens in its run, in a line above its lanes where there is no ``lesson``; may be empty.
    public var account = ""
    /// What its author calls the run, where that does not stand above the headline; may be empty.
    public var title = ""
    /// Where the row stops because only routine follows; nil where it goes on to the end of the run.
    var stop: Elapsed?
    /// How long a message usually takes in the slowest run of the sheet, or the middle one among many nodes, so that all rows leave out alike.
    var latency: Elapsed?
    /// That of its sheet.
    var shortestPeriod: Elapsed?
    /// Whether all lines would be a thicket in some run of its sheet, although no leader is kept up by them.
    var isThicket = false
    /// How decisions are marked, the same in all rows; empty where all have a diamond.
    var signs: [(value: String, sign: DecisionSign)] = []

    /// How far it is drawn, on the shared axis.
    var end: Elapsed { stop ?? run.end }

    /// `values` may come in any order. What is left out is not drawn.
    public init(
      label: String, run: AlignedRun, facts: RunFacts, outcome: Outcome? = nil, values: [Int64] = [],
      censored: [Int64] = [], remark: String = "", divergence: Elapsed? = nil, shared: [Bool] = []
    ) {
      self.label = label
      self.run = run
      self.facts = facts
      self.outcome = outcome
      self.values = values.sorted()
      self.censored = censored
      self.remark = remark
      self.divergence = divergence
      self.shared = shared
    }
  }

  /// A number in which the rows differ.
  public struct Number: Hashable, Sendable {
    /// What is counted or measured, as the sheet calls it.
    public var name: String
    /// By row.
    public var words: [String]
    /// By row, for the length of a bar; empty where it is no number.
    public var values: [Int64?]

    /// `words` has one text for every row of the sheet, in their order.
    public init(name: String, words: [String], values: [Int64?] = []) {
      self.name = name
      self.words = words
      self.values = values
    }
  }

  /// What was changed and what that did.
  public var title: String
  /// Where the runs come from, and what the zero of the axis is.
  public var subtitle: String { didSet { subtitleWithoutBars = nil } }
  /// In its place where rows stand for many runs, and the figure does not draw their distributions.
  package var subtitleWithoutBars: String?
  /// What the rows differ in: "election timeout"; empty when there is no one thing.
  public var parameter: String
  /// What the values of the rows are: "time without leader"; empty when rows stand for single runs.
  public var measure: String
  /// Of the values of all rows; it means nothing where they have none.
  public var unit: DistributionData.Unit
  /// From top to bottom, or from left to right; the others are compared with the first.
  public var rows: [Row]
  /// Which nodes of the runs share a lane; made of the timelines of `rows`, in the same order.
  public var matching: LaneMatching
  /// The most telling first.
  public var numbers: [Number]
  /// For readers who cannot see the picture.
  public var description: String
  /// How the courses of the runs were held against each other, for the small print; may be empty.
  public var method = ""
  /// Whether rows show where they first differ, and in grey what they share.
  public var showsCourses = true
  /// Whether chance parts the runs; ``ComparisonFigure/Form/rows`` then has no first differences and no grey.
  package var partByChance = false
  /// What is torn out of the shared axis, in order.
  var tears: [(from: Instant, to: Instant)] = []
  /// Nil without any.
  var endOfTornAxis: Instant?

  /// ``ComparisonFigure`` takes 2 to 12 rows, and needs ``matching`` to have a lane.
  public init(
    title: String, subtitle: String, parameter: String = "", measure: String = "",
    unit: DistributionData.Unit = .time, rows: [Row], matching: LaneMatching, numbers: [Number] = [],
    description: String = ""
  ) {
    self.title = title
    self.subtitle = subtitle
    self.parameter = parameter
    self.measure = measure
    self.unit = unit
    self.rows = rows
    self.matching = matching
    self.numbers = numbers
    self.description = description
  }

  /// Whether rows stand for many runs each.
  var hasValues: Bool { rows.contains { !$0.values.isEmpty || !$0.censored.isEmpty } }
}
