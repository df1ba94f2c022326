import Facts
import Timelines

/// What a distribution figure shows: one measure of many runs, a row for each setting.
public struct DistributionData: Hashable, Sendable {
  /// What one step of a value is: it decides how the axis and the numbers are written.
  public enum Unit: Hashable, Sendable {
    /// Values are whole microseconds.
    case time
    /// Values are numbers of things, such as elections or messages.
    case count
  }

  /// The runs of one setting, with a plot of their own.
  public struct Row: Hashable, Sendable {
    /// The setting: "150–300 ms"; empty when there is only one row.
    public var label: String
    /// Ascending.
    public let values: [Int64]
    /// For each run that ended before it had a value, what its value is at least; ascending.
    public let censored: [Int64]
    /// How many runs will never have a value; they are not among the ``censored``.
    public let endless: Int
    /// What the values leave out: "3 runs have no leader to the end"; may be empty.
    public var note: String
    let statistics: Statistics

    /// `values` come in any order, one for each run that has one; so do the bounds of the `censored` runs, which may be
    /// `Statistics.never`.
    public init(label: String, values: [Int64], censored: [Int64] = [], note: String = "") {
      self.label = label
      statistics = Statistics(values.map(Optional.some) + censored.map { _ in nil }, censored: censored)
      self.values = statistics.sorted
      self.censored = statistics.censored.filter { $0 != Statistics.never }
      endless = censored.count - self.censored.count
      self.note = note
    }
  }

  /// The lesson in one line.
  public var title: String
  /// Scenario, seeds, settings.
  public var subtitle: String
  /// What is measured: "time to stable leader".
  public var measure: String
  /// Of the values of all rows, which share one axis.
  public var unit: Unit
  /// What the rows differ in: "election timeout"; empty when there is only one.
  public var parameter: String
  /// From top to bottom; ``DistributionFigure/mostRows`` at most, and one of them with a run that has a value or waits for one.
  public var rows: [Row]

  /// The texts are drawn as they are: nothing is worked out from the rows.
  public init(
    title: String, subtitle: String, measure: String, unit: Unit, parameter: String = "", rows: [Row]
  ) {
    self.title = title
    self.subtitle = subtitle
    self.measure = measure
    self.unit = unit
    self.parameter = parameter
    self.rows = rows
  }
}

extension DistributionData.Row {
  /// Those with a value, the censored and the endless ones.
  var runs: Int { values.count + censored.count + endless }
}
