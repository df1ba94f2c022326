import Facts
import Scenes

// The right column of a row: how the measure is distributed over all runs that its median run stands for.

extension RowsLayout {
  static func plots(of data: ComparisonData, upTo right: Double) -> [ValuePlot] {
    let distribution = DistributionData(
      title: "", subtitle: "", measure: data.measure, unit: data.unit,
      rows: data.rows.map { .init(label: $0.label, values: $0.values, censored: $0.censored) })
    let axis = ValueAxis(
      distribution, start: right - Metrics.columnWidth, end: right - ValuePlot.gutter, leastBar: 2.2, tickGap: 34)
    return distribution.rows.map { ValuePlot($0, on: axis) }
  }

  /// Draws numbers, bars and what these leave out, their line at the height of the `last` lane if that is not far below; returns the y below.
  mutating func drawDistribution(_ index: Int, top: Double, beside last: Double) -> Double {
    let (plot, theme) = (plots[index], canvas.theme)
    let ceiling = top + Metrics.above + Metrics.numberLeading + 8 + plot.above
    let height = min(max(last - ceiling, Metrics.barHeight), 2 * Metrics.barHeight)
    // The numbers of a share stand right on its bar.
    let place =
      plot.axis.isOfShares
      ? Point(plot.axis.start, ceiling + height / 2 - 27) : Point(page.right, top + Metrics.above)
    for (line, words) in plot.numbers.enumerated() {
      canvas.text(
        words, size: Metrics.numberSize, weight: line == 0 ? .medium : .regular,
        color: line == 0 ? theme.ink : theme.muted,
        at: place + Point(0, Double(line) * Metrics.numberLeading), anchor: plot.axis.isOfShares ? .start : .end,
        tabular: true, Tag(.note, style: "numbers"))
    }
    plot.draw(baseline: ceiling + height, height: height, full: plot.tallest, on: &canvas)
    let (bottom, remark) = (ceiling + height + ValuePlot.below + 3, data.rows[index].remark)
    guard !remark.isEmpty, labels(sharing: remark).count < 2 else { return bottom }
    let lines = canvas.lines(of: remark, size: Diagrams.Metrics.smallSize, width: Metrics.columnWidth)
    canvas.text(
      lines: lines, size: Diagrams.Metrics.smallSize, leading: 14, color: theme.ink, at: Point(page.right, bottom + 10),
      anchor: .end, Tag(.note))
    return bottom + 4 + 14 * Double(lines.count)
  }
}
