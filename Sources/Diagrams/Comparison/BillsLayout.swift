import Facts
import Scenes
import Timelines

/// What the replicas of each run paid to agree: a row for each run, a column of bars for each item of the bill.
struct BillsLayout {
  private let sheet: ComparisonSheet
  private var canvas: Canvas
  /// By item, its number in each run.
  private let items: [(name: String, counts: [Int])]
  /// By run: whether it ends before its replicas agree.
  private let areBounds: [Bool]

  private typealias Own = ComparisonMetrics

  init(_ data: ComparisonData, _ options: FigureOptions, _ canvas: Canvas) throws(DiagramError) {
    let stores = try data.stores(for: .merkle)
    guard data.rows.contains(where: { $0.facts.replication != nil }) || stores.contains(where: { $0.bytes > 0 }) else {
      throw .nothingToShow(figure: "merkle", reason: "in no run do replicas compare what they hold; set antiEntropy")
    }
    var data = data
    // The bars tell these.
    data.numbers.removeAll { ["bytes sent", "hashes compared"].contains($0.name) }
    sheet = ComparisonSheet(data, options, canvas)
    self.canvas = canvas
    areBounds = data.rows.map { OpenEnd.unfinished.measure.value($0.facts) == 1 }
    let counted: [(name: String, counts: [Int])] = [
      ("tree hashes", stores.map(\.hashesCompared)), ("key digests", stores.map(\.digestsCompared)),
      ("named records", stores.map(\.recordsCrossed)), ("whole stores", stores.map(\.wholes)),
    ]
    items = counted.filter { $0.counts.contains { $0 > 0 } } + [("bytes", stores.map(\.bytes))]
  }

  mutating func scene() -> Scene {
    let (page, theme) = (sheet.page, canvas.theme)
    var y = page.drawHeader(sheet.data.title, sheet.data.subtitle, on: &canvas)
    let labels = sheet.data.rows.indices.map { sheet.label(of: $0, width: Own.widestLabel, on: canvas) }
    let widest = labels.joined().map { canvas.width($0, size: Own.labelSize, weight: .semibold) }.max() ?? 0
    let parameter = canvas.lines(
      of: sheet.data.parameter, size: Metrics.labelSize, weight: .semibold, width: max(widest, 80))
    let left = page.left + max(widest, parameter.isEmpty ? 0 : 80) + 22
    let widths = columnWidths(in: page.right - left + Own.gap)
    let lefts = widths.reduce(into: [left]) { $0.append($0[$0.count - 1] + $1) }
    let heads =
      [parameter]
      + zip(items, widths).map { canvas.lines(of: $0.name, size: Metrics.labelSize, weight: .semibold, width: $1 - 8) }
    for (column, head) in heads.enumerated() {
      canvas.text(
        lines: head, size: Metrics.labelSize, leading: 15, weight: .semibold, color: theme.ink,
        at: Point(column == 0 ? page.left : lefts[column - 1], y), Tag(.label, style: "head"))
    }
    y += 15 * Double(heads.map(\.count).max() ?? 1) - 6
    for (row, label) in labels.enumerated() {
      canvas.stroke(.line(Point(page.left, y), Point(page.right, y)), theme.hair, width: 1, Tag(.grid), in: .ground)
      for (column, item) in items.enumerated() {
        drawBar(
          item.counts[row], row, of: item.counts.max() ?? 0, at: Point(lefts[column], y), widths[column] - Own.gap)
      }
      y = max(y + 46, sheet.draw(label: label, at: Point(page.left, y + 28), on: &canvas) + 14)
    }
    y = NumbersTable(sheet).draw(from: y + 26, on: &canvas)
    let key =
      "Sums over \(sheet.data.hasValues ? "the median run" : "the whole run"): bytes that were sent, and of the others what arrived. "
      + (sheet.data.rows.contains(where: \.facts.hasQuorumsOfCopies) ? "Reads and writes are not counted. " : "")
      + "Each column has a scale of its own."
      + (sheet.data.rows.contains { $0.run.zero > .zero } && !sheet.data.numbers.isEmpty
        ? " The table counts from zero." : "")
    y = page.drawSmallPrint(key, from: y + 2, on: &canvas)
    return sheet.finish(canvas, height: y + 6, [])
  }

  /// Each with the gap after it. They are equal as long as every number has room; else each has what it needs, and a like part of the rest.
  private func columnWidths(in room: Double) -> [Double] {
    let needs = items.map { item in
      let numbers = item.counts.indices.map {
        [TextRun(words(item.counts[$0], $0), weight: .medium, color: canvas.theme.ink)]
      }
      let widths =
        numbers.map { canvas.extent($0, size: Own.numberSize, tabular: true).width }
        + item.name.split(separator: " ").map { canvas.width(String($0), size: Metrics.labelSize, weight: .semibold) }
      return (widths.max() ?? 0) + Own.gap
    }
    let (equal, rest) = (room / Double(items.count), (room - needs.reduce(0, +)) / Double(items.count))
    return needs.allSatisfy { $0 <= equal } ? needs.map { _ in equal } : needs.map { $0 + rest }
  }

  private func words(_ count: Int, _ row: Int) -> String {
    (areBounds[row] && count > 0 ? "≥ " : "") + count.formattedWithSeparators
  }

  /// The number, and below it its bar.
  private mutating func drawBar(_ count: Int, _ row: Int, of most: Int, at corner: Point, _ width: Double) {
    let theme = canvas.theme
    canvas.text(
      words(count, row), size: Own.numberSize,
      weight: count > 0 ? .medium : .regular,
      color: count > 0 ? theme.ink : theme.muted, at: corner + Point(0, 20), tabular: true, Tag(.barText))
    guard count > 0 else { return }
    let length = max(1, width * Double(count) / Double(most))
    canvas.fill(
      .rect(Rect(minX: corner.x, minY: corner.y + 26, maxX: corner.x + length, maxY: corner.y + 37)), theme.append,
      Tag(.bar), in: .band)
  }
}
