import Facts
import Scenes
import Telling
import Timelines

/// The quorums of several runs: a table for each, below or beside each other, with what it shows.
struct QuorumTablesLayout {
  private let sheet: ComparisonSheet
  private var canvas: Canvas
  private let isBeside: Bool
  private let tables: [QuorumTable]
  /// Of one table.
  private let width: Double
  private static let gap = 26.0

  init(_ data: ComparisonData, isBeside: Bool, _ options: FigureOptions, _ canvas: Canvas) throws(DiagramError) {
    let page = Page(options)
    let count = Double(isBeside ? data.rows.count : 1)
    width = (page.right - page.left - Self.gap * (count - 1)) / count
    var tables: [QuorumTable] = []
    let lanes = ComparisonSheet(data, options, canvas)
    for (index, row) in data.rows.enumerated() {
      var own = FigureOptions()
      own.from = max(.zero, row.run.zero + ((options.from ?? .zero) - Instant.zero))
      own.to = options.to.map { row.run.zero + ($0 - Instant.zero) }
      let left = page.left + (isBeside ? (width + Self.gap) * Double(index) : 0)
      tables.append(
        try QuorumTable(
          row.run.timeline, QuorumsFigure.telling(of: row.facts, own),
          nodes: options.nodes.isEmpty ? [] : lanes.nodes(of: index).map(\.node), from: left, to: left + width, canvas))
    }
    // No column is headed by what the runs differ in.
    let labels = data.rows.map { Wording.called($0.label, under: data.parameter) }
    var data = data
    for (index, label) in labels.enumerated() { data.rows[index].label = label }
    data.title = options.headline ?? QuorumTelling.headline(of: tables.map(\.words), called: labels)
    data.subtitle = options.subtitle ?? "\(data.subtitle) The quorums of each run, in order of time."
    data.description = zip(labels, tables).map { "\($0): \($1.words.description)" }.joined(separator: " ")
    sheet = ComparisonSheet(data, options, canvas)
    (self.canvas, self.isBeside, self.tables) = (canvas, isBeside, tables)
  }

  mutating func scene() -> Scene {
    let (page, theme) = (sheet.page, canvas.theme)
    var y = page.drawHeader(sheet.data.title, sheet.data.subtitle, on: &canvas) + 4
    // Tables beside each other begin at one height.
    for group in isBeside ? [Array(tables.indices)] : tables.indices.map({ [$0] }) {
      let top = y
      let start = group.map { drawHead($0, from: top) }.max() ?? top
      let bottom = group.map { tables[$0].draw(from: start, on: &canvas) }.max() ?? start
      for x in group.dropFirst().map({ left(of: $0) - Self.gap / 2 }) {
        canvas.stroke(.line(Point(x, top - 12), Point(x, bottom)), theme.hair, width: 1, Tag(.grid), in: .ground)
      }
      y = bottom + 30
    }
    y = page.drawLegend(QuorumLegend.entries(tables, theme), from: y - 16, on: &canvas)
    let shared = Set(tables.map(\.key)).count == 1 && !tables[0].key.isEmpty ? [tables[0].key] : []
    let keys =
      zip(sheet.data.rows, tables).compactMap { row, table -> String? in
        let key = (table.words.omissions + (shared.isEmpty ? [table.key] : [])).filter { !$0.isEmpty }
        return key.isEmpty ? nil : "\(row.label): \(key.joined(separator: " "))"
      } + shared
    y = page.drawSmallPrint(keys.joined(separator: " "), from: y + 2, on: &canvas)
    return sheet.finish(canvas, height: y + (keys.isEmpty ? 0 : 4), [])
  }

  private func left(of table: Int) -> Double { sheet.page.left + (isBeside ? (width + Self.gap) * Double(table) : 0) }

  /// The label of a run and the lesson of its table; returns the y below.
  private mutating func drawHead(_ index: Int, from top: Double) -> Double {
    let label = sheet.label(of: index, width: width, on: canvas)
    let y = sheet.draw(label: label, at: Point(left(of: index), top), on: &canvas) + 18
    let lesson = canvas.lines(
      of: tables[index].words.headline, size: ComparisonMetrics.remarkSize,
      width: min(width, ComparisonMetrics.remarkWidth))
    canvas.text(
      lines: lesson, size: ComparisonMetrics.remarkSize, leading: ComparisonMetrics.remarkLeading,
      color: canvas.theme.muted, at: Point(left(of: index), y), Tag(.note))
    return y + ComparisonMetrics.remarkLeading * Double(lesson.count) + 4
  }
}
