import Facts
import Scenes

// The right column of a row: how the measure is distributed over all runs that its median run stands for.

extension RowsLayout {
  static func plots(of data: ComparisonData, upTo right: Double) -> [ValuePlot] {
    let distribution = DistributionData(
      title: "", subtitle: "", measure: data.measure, unit: data.unit,
      rows: data.rows.map { .init(label: $0.label, values: $0.values, censored: $0.censored) })
    let axis = ValueAxis(
      distribution, start: right - Metrics.columnWidth, end: right - ValuePlot.gutter, leastBar: 2.2, tickGap: 46)
    return distribution.rows.map { ValuePlot($0, on: axis) }
  }

  /// Draws numbers and bars, their line at the height of the `last` lane if that is not far below; returns the y below.
  mutating func drawDistribution(_ index: Int, top: Double, beside last: Double) -> Double {
    let (plot, theme) = (plots[index], canvas.theme)
    for (line, words) in plot.numbers.enumerated() {
      canvas.text(
        words, size: Metrics.numberSize, weight: line == 0 ? .medium : .regular,
        color: line == 0 ? theme.ink : theme.muted,
        at: Point(page.right, top + Metrics.above + Double(line) * Metrics.numberLeading), anchor: .end,
        tabular: true, Tag(.note, style: "numbers"))
    }
    let ceiling = top + Metrics.above + Metrics.numberLeading + 8 + plot.above
    let height = min(max(last - ceiling, Metrics.barHeight), 2 * Metrics.barHeight)
    plot.draw(baseline: ceiling + height, height: height, full: plot.tallest, on: &canvas)
    return ceiling + height + ValuePlot.below + 3
  }
}
