import Facts
import Scenes
import Telling
import Timelines

/// Places the parts of a distribution figure: settings at the left, plots, numbers at the right, one axis below.
struct DistributionLayout {
  let data: DistributionData
  let options: FigureOptions
  var canvas: Canvas
  let page: Page
  let axis: ValueAxis
  let plots: [ValuePlot]
  /// The share of its runs that the tallest bar of all holds, where all rows have one height scale; otherwise nil, and the tallest
  /// bar of each fills its height.
  let sharedHeight: Double?
  /// By row, in lines.
  private let labels: [[String]]
  private let heading: [String]

  typealias Metrics = DistributionMetrics
  private typealias Shared = Diagrams.Metrics

  init(_ data: DistributionData, _ options: FigureOptions, _ canvas: Canvas) {
    self.data = data
    self.options = options
    self.canvas = canvas
    page = Page(options)
    let room = min(Metrics.widestParameter, options.width / 4)
    labels = data.rows.map { canvas.lines(of: $0.label, size: Metrics.parameterSize, weight: .semibold, width: room) }
    heading = canvas.lines(of: data.parameter, size: Shared.labelSize, weight: .semibold, width: room)
    let widths =
      labels.joined().map { canvas.width($0, size: Metrics.parameterSize, weight: .semibold) }
      + heading.map { canvas.width($0, size: Shared.labelSize, weight: .semibold) }
    let start = page.left + (widths.max().map { $0 + Metrics.gap } ?? 0)
    // The numbers' column must be known before the axis is; words of values do not depend on its scale.
    let rough = ValueAxis(data, start: 0, end: 100)
    let numbers = data.rows.flatMap { ValuePlot($0, on: rough).numbers }
    let numberWidth = numbers.map { canvas.width($0, size: Metrics.numberSize, weight: .medium) }.max() ?? 0
    let axis = ValueAxis(data, start: start, end: max(start + 60, page.right - numberWidth - Metrics.rightGap))
    self.axis = axis
    plots = data.rows.map { ValuePlot($0, on: axis) }
    let shares = plots.map(\.tallest).filter { $0 > 0 }
    sharedHeight = (shares.max() ?? 0) <= 2 * (shares.min() ?? 0) ? shares.max() : nil
  }

  /// Draws everything and returns the height of the page.
  mutating func draw() -> Double {
    var y = page.drawHeader(options.headline ?? data.title, options.subtitle ?? data.subtitle, on: &canvas)
    canvas.text(
      lines: heading, size: Shared.labelSize, leading: 15, weight: .semibold, color: canvas.theme.ink,
      at: Point(page.left, y), Tag(.label))
    y += 15 * Double(max(heading.count - 1, 0))
    canvas.text(
      axis.isOfShares ? "runs with \(data.measure)" : data.measure, size: Shared.labelSize, weight: .semibold,
      color: canvas.theme.ink, at: Point(axis.start, y),
      Tag(.label))
    y += 10
    for index in plots.indices { y = draw(row: index, from: y) }
    canvas.draw(axis, at: y + 6, limit: page.right)
    return page.drawSmallPrint(key, from: y + 48, on: &canvas) + 5
  }

  // MARK: Rows

  /// Returns the y below it.
  private mutating func draw(row index: Int, from top: Double) -> Double {
    let (plot, theme) = (plots[index], canvas.theme)
    let label = Metrics.parameterLeading * Double(labels[index].count)
    let height = max(Metrics.plotHeight(rows: axis.isOfShares ? .max : plots.count), label - ValuePlot.below)
    let baseline = top + 10 + plot.above + height
    for tick in axis.ticks.all where !axis.isEmpty && (axis.isLogarithmic || axis.unit == .time) {
      canvas.stroke(
        .line(Point(tick.along, baseline - height), Point(tick.along, baseline)), theme.hair, width: 1, Tag(.grid),
        in: .ground)
    }
    plot.draw(baseline: baseline, height: height, full: sharedHeight ?? plot.tallest, on: &canvas)
    let middle = baseline - (height - ValuePlot.below) / 2
    canvas.text(
      lines: labels[index], size: Metrics.parameterSize, leading: Metrics.parameterLeading, weight: .semibold,
      color: theme.ink, at: Point(page.left, middle - label / 2 + 14), Tag(.label, style: "setting"))
    for (line, words) in plot.numbers.enumerated() {
      canvas.text(
        words, size: Metrics.numberSize, weight: line == 0 ? .medium : .regular,
        color: line == 0 ? theme.ink : theme.muted,
        at: Point(page.right, middle - 4 + Metrics.numberLeading * Double(line)), anchor: .end, tabular: true,
        Tag(.note))
    }
    let note = canvas.lines(of: plot.row.note, size: Shared.smallSize, width: min(page.right - axis.start, 380))
    let bottom = baseline + ValuePlot.below
    canvas.text(
      lines: note, size: Shared.smallSize, leading: Metrics.remark, color: theme.muted,
      at: Point(axis.start, bottom + 14), Tag(.note))
    return bottom + Metrics.remark * Double(note.count) + 2
  }
}
