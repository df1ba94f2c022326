/// The measures of comparison sheets, in logical pixels at an embed width of 700.
enum ComparisonMetrics {
  static let labelSize = 14.0
  static let labelLeading = 17.0
  static let widestLabel = 116.0
  /// Labels of more lines stand above their rows.
  static let mostLabelLines = 3
  static let widestName = 72.0
  static let gap = 14.0
  /// Between plot and distributions, and their width.
  static let columnGap = 24.0
  static let columnWidth = 160.0
  /// On narrower pages numbers stand below the rows.
  static let leastWithColumn = 640.0
  static let numberSize = 12.5
  static let numberLeading = 16.0
  static let remarkSize = 12.0
  /// So many times as long as its runs an axis may become for the words behind them.
  static let mostForWords = 1.45
  /// So many times as long as the other runs it becomes for one that is torn at its end.
  static let forTornRun = 1.9
  /// Lines of remarks hold 75 letters at most.
  static let remarkWidth = 400.0
  static let remarkLeading = 15.0
  /// Above the first lane and below the last one of a row.
  static let above = 16.0
  static let below = 15.0
  /// A row of distributions needs room for two lines of numbers over its bars.
  static let barHeight = 40.0
  /// Of the curve that stands in the place of lanes.
  static let curveHeight = 64.0
  static let tooth = 5.0
  /// Rows, lanes of a row, and lanes of a sheet that still fit.
  static let mostRows = 12
  static let mostLanes = 60
  /// News among more nodes are drawn as a curve.
  static let mostLanesOfNews = 20

  /// One lane in so many is named.
  static func nameStep(_ gap: Double) -> Int { max(1, Int((13 / gap).rounded(.up))) }

  /// The distance of neighbouring lanes: names fit down to 13. Without upkeep, messages are what a row shows, and need heads; ballots
  /// that are drawn as trunks count as upkeep.
  static func laneGap(_ lanes: Int, rows: Int, hasUpkeep: Bool) -> Double {
    switch (lanes, rows) {
    case (...3, ...2): 34
    case (...5, ...2): 26
    case (...3, ...3): 30
    case (...3, ...6), (...5, ...3): 24
    case (...5, _): 18
    case (...9, ...2): hasUpkeep ? 18 : 24
    case (...9, ...4): 16
    case (...9, _): 14
    case (...20, _): 9
    default: 6
    }
  }
}
