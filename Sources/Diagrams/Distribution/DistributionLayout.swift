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
    let numbers = data.rows.flatMap { Self.numbers(of: ValuePlot($0, on: rough), rows: data.rows.count) }
    let numberWidth = numbers.map { canvas.width($0.words, size: $0.size, weight: .medium) }.max() ?? 0
    let axis = ValueAxis(data, start: start, end: max(start + 60, page.right - numberWidth - Metrics.rightGap))
    self.axis = axis
    plots = data.rows.map { ValuePlot($0, on: axis) }
    let shares = plots.map(\.tallest).filter { $0 > 0 }
    sharedHeight = (shares.max() ?? 0) <= 2 * (shares.min() ?? 0) ? shares.max() : nil
  }

  /// Whether there is room, and reason, for the cumulative curve.
  var hasCurve: Bool { plots.count == 1 && !axis.isOfShares }

  /// Draws everything and returns the height of the page.
  mutating func draw() -> Double {
    var y = page.drawHeader(options.headline ?? data.title, options.subtitle ?? data.subtitle, on: &canvas)
    canvas.text(
      lines: heading, size: Shared.labelSize, leading: 15, weight: .semibold, color: canvas.theme.ink,
      at: Point(page.left, y), Tag(.label))
    y += 15 * Double(max(heading.count - 1, 0))
    canvas.text(
      data.measure, size: Shared.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(axis.start, y),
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
    let height = max(Metrics.plotHeight(rows: plots.count), label - ValuePlot.below)
    let baseline = top + 10 + plot.above + height
    for tick in axis.ticks.all where axis.isLogarithmic {
      canvas.stroke(
        .line(Point(tick.along, baseline - height), Point(tick.along, baseline)), theme.hair, width: 1, Tag(.grid),
        in: .ground)
    }
    plot.draw(baseline: baseline, height: height, full: sharedHeight ?? plot.tallest, on: &canvas)
    if hasCurve { drawCurve(plot.row, baseline: baseline, height: height) }
    let middle = baseline - (height - ValuePlot.below) / 2
    canvas.text(
      lines: labels[index], size: Metrics.parameterSize, leading: Metrics.parameterLeading, weight: .semibold,
      color: theme.ink, at: Point(page.left, middle - label / 2 + 14), Tag(.label, style: "setting"))
    let numbers = Self.numbers(of: plot, rows: plots.count)
    var y = middle - Metrics.numberLeading * Double(numbers.count) / 2 + 12
    for (words, size) in numbers {
      let isMain = size == Metrics.numberSize
      canvas.text(
        words, size: size, weight: words == numbers[0].words ? .medium : .regular,
        color: isMain ? theme.ink : theme.muted, at: Point(page.right, y - (isMain ? 0 : 2.5)), anchor: .end,
        tabular: true, Tag(.note))
      y += Metrics.numberLeading
    }
    let note = canvas.lines(of: plot.row.note, size: Shared.smallSize, width: min(page.right - axis.start, 380))
    let bottom = baseline + ValuePlot.below
    canvas.text(
      lines: note, size: Shared.smallSize, leading: Metrics.remark, color: theme.muted,
      at: Point(axis.start, bottom + 14), Tag(.note))
    return bottom + Metrics.remark * Double(note.count) + 2
  }

  /// Median and 95 %, each with its confidence below it where rows are high enough.
  private static func numbers(of plot: ValuePlot, rows: Int) -> [(words: String, size: Double)] {
    zip(plot.numbers, [plot.median, plot.tail]).flatMap { words, estimate in
      let confidence = rows <= Metrics.mostHighRows ? plot.confidence(of: estimate) : nil
      return [(words, Metrics.numberSize)] + (confidence.map { [("(\($0))", Shared.smallSize)] } ?? [])
    }
  }

  /// The share of runs up to each value, from the baseline (none) to the height of the plot (all). Censored runs are counted, so
  /// that the curve of a row that has any does not reach the top.
  private mutating func drawCurve(_ row: DistributionData.Row, baseline: Double, height: Double) {
    guard let first = row.values.first else { return }
    var points = [Point(axis.position(first), baseline)]
    for (index, value) in row.values.enumerated() {
      let (x, last) = (axis.position(value), points[points.count - 1])
      // One point for each pixel is enough.
      if index + 1 < row.values.count, axis.position(row.values[index + 1]).rounded() == x.rounded() { continue }
      if x - last.x > 2 { points.append(Point(x - 1, last.y)) }
      points.append(Point(x, baseline - height * Double(index + 1) / Double(row.runs)))
    }
    canvas.stroke(.polyline(points), canvas.theme.paper, width: 3.2, Tag(.halo), in: .message)
    canvas.stroke(.polyline(points), canvas.theme.muted, width: 1.2, Tag(.lane, style: "cumulative"), in: .message)
  }
}
