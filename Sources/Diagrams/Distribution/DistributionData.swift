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
    /// What the values leave out: "3 runs have no leader to the end"; may be empty.
    public var note: String

    /// `values` come in any order, one for each run that has one.
    public init(label: String, values: [Int64], note: String = "") {
      self.label = label
      self.values = values.sorted()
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
  /// From top to bottom; ``DistributionFigure/mostRows`` at most, and one of them with values.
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
  /// The smallest value that at least `thousandths` in a thousand of the values do not exceed; nil without values.
  func quantile(_ thousandths: Int) -> Int64? {
    values.isEmpty ? nil : values[(values.count * thousandths + 999) / 1_000 - 1]
  }

  /// How many values lie below `limit`. O(log n).
  func count(below limit: Int64) -> Int { values.partitioningIndex { $0 >= limit } }
}
