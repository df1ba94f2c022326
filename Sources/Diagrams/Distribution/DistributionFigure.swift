public import Scenes

/// How the values of one measure are distributed over many runs: bars and quantiles for each setting, on one axis that holds
/// them all. It is logarithmic where medians differ by more than five times, or a long tail would press the rest flat.
public enum DistributionFigure {
  /// What recipes of pictures call it. ``Figure/named(_:)`` does not know it: it shows many runs.
  public static let name = "distribution"
  /// One line for lists.
  public static let summary = "bars, median and 95 % with their confidence, of one measure over the runs of a sweep"
  /// The number of settings that still fit one page.
  public static let mostRows = 24
  /// The least width of a page, in logical pixels.
  public static let narrowest = 420.0

  /// Lays the figure out at ``FigureOptions/width``; its height follows from the number of rows.
  ///
  /// Of the options only width, theme, headline and subtitle count.
  ///
  /// - Throws: ``DiagramError`` when no run has a value or waits for one, there are more than ``mostRows``, or the page is narrower than
  ///   ``narrowest``.
  public static func scene(
    _ data: DistributionData, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard data.rows.contains(where: { $0.runs > 0 }) else {
      throw .noValues(measure: data.measure)
    }
    guard data.rows.count <= mostRows else { throw .tooManyRows(data.rows.count, limit: mostRows) }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    var layout = DistributionLayout(data, options, Canvas(theme: options.theme, measurer: measurer))
    let height = layout.draw()
    var scene = Scene(width: options.width, height: height.rounded(.up), background: options.theme.paper)
    scene.items = layout.canvas.items
    scene.title = options.headline ?? data.title
    scene.description = options.titled(layout.description)
    return scene
  }
}

/// The measures of distribution figures, in logical pixels at an embed width of 700.
enum DistributionMetrics {
  static let parameterSize = 14.0
  static let parameterLeading = 18.0
  static let numberSize = 12.5
  static let numberLeading = 16.0
  static let gap = 20.0
  /// Between plots and numbers: room for the bar of censored runs.
  static let rightGap = 28.0
  /// The widest that the column of settings may be.
  static let widestParameter = 160.0
  /// The leading of a remark under a plot.
  static let remark = 16.0

  /// How high the bars of a row may be.
  static func plotHeight(rows: Int) -> Double { rows == 1 ? 190 : rows <= 3 ? 76 : rows <= 8 ? 60 : 36 }
}
