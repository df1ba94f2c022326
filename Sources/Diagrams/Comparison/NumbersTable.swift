import Facts
import Scenes
import Telling

/// The numbers in which runs differ: a line for each number and a column for each run or, where those do not fit, a line for
/// each run. No cell is cut: long ones take more lines, and columns that find no room go on in a table below.
struct NumbersTable {
  private let sheet: ComparisonSheet
  private var data: ComparisonData { sheet.data }
  private var page: Page { sheet.page }
  private static let mostNumbers = 9
  /// More runs have a line each, and so many numbers are told of them.
  private static let mostColumns = 5
  private static let size = 12.0
  private static let leading = 15.0
  private static let gap = 18.0
  private static let widestFirst = 220.0

  /// Its head and its cells, each in lines.
  private struct Column {
    let cells: [[String]]
    let width: Double

    init(_ texts: [String], room: Double, _ canvas: Canvas) {
      func weight(_ row: Int) -> TextRun.Weight { row == 0 ? .semibold : .regular }
      cells = texts.enumerated().map { canvas.lines(of: $1, size: size, weight: weight($0), width: room) }
      let widths = cells.enumerated().flatMap { row, lines in
        lines.map {
          canvas.extent([TextRun($0, weight: weight(row), color: canvas.theme.ink)], size: size, tabular: row > 0).width
        }
      }
      width = max(widths.max() ?? 0, 44)
    }
  }

  init(_ sheet: ComparisonSheet) { self.sheet = sheet }

  /// Draws the table from `y` on and returns the y below; nothing without numbers.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    guard !data.numbers.isEmpty else { return y }
    let numbers = Array(data.numbers.prefix(data.rows.count > Self.mostColumns ? Self.mostColumns : Self.mostNumbers))
    let (first, columns) = byRun(numbers, canvas) ?? byNumber(numbers, canvas)
    var (y, rest) = (y, columns[...])
    while !rest.isEmpty {
      var right = page.left + first.width
      let fitting = rest.prefix { column in
        right += Self.gap + column.width
        return right <= page.right + 0.5
      }
      let block = rest.prefix(max(1, fitting.count))
      rest = rest.dropFirst(block.count)
      y = draw([first] + block, from: y, on: &canvas) + (rest.isEmpty ? 0 : 10)
    }
    let others = data.numbers.dropFirst(numbers.count).map(\.name)
    return (others.isEmpty ? y : page.drawSmallPrint(Wording.alsoDifferent(others), from: y, on: &canvas)) + 2
  }

  /// A column for each run; nil where they are too many, or their labels too long.
  private func byRun(_ numbers: [ComparisonData.Number], _ canvas: Canvas) -> (Column, [Column])? {
    guard data.rows.count <= Self.mostColumns else { return nil }
    let first = Column(["what differs"] + numbers.map(\.name), room: Self.widestFirst, canvas)
    let room = (page.right - page.left - first.width) / Double(data.rows.count) - Self.gap
    let columns = data.rows.indices.map { row in
      Column([data.rows[row].label] + numbers.map { $0.words[row] }, room: room, canvas)
    }
    return room >= 56 && columns.allSatisfy { $0.cells[0].count <= 3 } ? (first, columns) : nil
  }

  private func byNumber(_ numbers: [ComparisonData.Number], _ canvas: Canvas) -> (Column, [Column]) {
    let first = Column(["what differs"] + data.rows.map(\.label), room: Self.widestFirst, canvas)
    let room = (page.right - page.left - first.width) / Double(numbers.count) - Self.gap
    return (first, numbers.map { Column([$0.name] + $0.words, room: max(room, 72), canvas) })
  }

  /// The first column flush left, the others flush right; returns the y below.
  private func draw(_ columns: [Column], from top: Double, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    var y = top
    for row in columns[0].cells.indices {
      let tallest = columns.map { $0.cells[row].count }.max() ?? 1
      var edge = page.left - Self.gap
      for (place, column) in columns.enumerated() {
        edge += Self.gap + column.width
        // Heads stand on the rule, cells hang from the top of their line.
        let skipped = row == 0 ? tallest - column.cells[row].count : 0
        for (line, words) in column.cells[row].enumerated() {
          canvas.text(
            words, size: Self.size, weight: row == 0 ? .semibold : .regular,
            color: row > 0 && place == 0 ? theme.muted : theme.ink,
            at: Point(place == 0 ? page.left : edge, y + Self.leading * Double(skipped + line)),
            anchor: place == 0 ? .start : .end, tabular: row > 0 && place > 0,
            Tag(.label, style: row == 0 ? "head" : place == 0 ? "row" : "number"))
        }
      }
      y += Self.leading * Double(max(tallest, 1)) + (row == 0 ? 6 : tallest > 1 ? 5 : 2)
      guard row == 0 else { continue }
      canvas.stroke(.line(Point(page.left, y - 15), Point(edge, y - 15)), theme.hair, width: 1, Tag(.grid), in: .ground)
    }
    return y
  }
}
