import Facts
import Scenes
import Telling
import Timelines

/// Any number of operations on one axis: thin bars, named where there is room, and bands that count where there is none.
struct OperationsOverview {
  typealias Row = ClientHistory.Row

  private let history: ClientHistory
  let rows: [Row]
  private let plot: ClosedRange<Double>
  /// The margin of the page.
  private let right: Double
  /// When each operation seems to have happened, by its number; in microseconds.
  private var instants: [Int: Double] = [:]

  private static let rowHeight = 33.0
  /// What a row needs more for labels below its bars.
  private static let secondLine = 13.0
  private static let barHeight = 12.0
  /// In pixels, between the dots of the order.
  private static let dotGap = 6.0

  init(_ history: ClientHistory, across plot: ClosedRange<Double>, _ page: Page) {
    (self.history, self.plot, right) = (history, plot, page.right)
    rows = history.rows(of: history.operations) { $0.completed ?? .never }
    let times = history.instants(gap: Self.dotGap / scale)
    for (effect, time) in zip(history.effects, times) { instants[effect.operation.number] = time }
  }

  private var window: ClosedRange<Instant> { history.window }
  private var scale: Double {
    (plot.upperBound - plot.lowerBound) / Double(max(1, (window.upperBound - window.lowerBound).microseconds))
  }

  private func x(_ time: Instant) -> Double {
    let shown = min(max(time, window.lowerBound), window.upperBound)
    return plot.lowerBound + scale * Double((shown - window.lowerBound).microseconds)
  }

  /// Draws rows, axis and legend; returns the y below them.
  func draw(from top: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    var bottom = top
    for (place, labels) in labels(canvas).enumerated() {
      let (row, y) = (rows[place], bottom + 0.7 * Self.rowHeight)
      bottom += Self.rowHeight + (labels.values.contains(where: \.isBelow) ? Self.secondLine : 0)
      canvas.drawRow(
        of: row.client, in: history, isFurther: place > 0 && rows[place - 1].client == row.client, across: plot, y: y)
      draw(row, labels, y: y, on: &canvas)
    }
    canvas.drawTimeAxis(of: history.facts, window, across: plot, scale: scale, y: bottom + 10)
    return page.drawLegend(
      canvas.outcomeEntries + canvas.instantEntries(history) + canvas.nameKey, from: bottom + 46, on: &canvas)
  }

  // MARK: Labels

  private struct Label {
    var words: String
    var x: Double
    var isBelow: Bool
  }

  /// For each row by the numbers of its operations. All are whole or all are short, whichever names more.
  private func labels(_ canvas: Canvas) -> [[Int: Label]] {
    let ways = [history.telling.label, history.telling.shortLabel].map { words in
      rows.map { labels(of: $0, words, canvas) }
    }
    return ways[1].joined().count > ways[0].joined().count ? ways[1] : ways[0]
  }

  /// A label begins with its bar, above it or else below; at the right edge it ends with the plot. It may reach over the next bar where
  /// that has its own on the other side. The operation that no order explains is named first, and whole.
  private func labels(of row: Row, _ words: (ClientOperation) -> String, _ canvas: Canvas) -> [Int: Label] {
    var labels: [Int: Label] = [:]
    var taken: [Bool: [ClosedRange<Double>]] = [:]
    let singles = Set(places(in: row).singles)
    for place in row.operations.indices.filter({ row.operations[$0].number == history.obstacle }) + singles.sorted() {
      let operation = row.operations[place]
      guard labels[operation.number] == nil else { continue }
      let isObstacle = operation.number == history.obstacle
      let text = isObstacle ? history.telling.label(of: operation) : words(operation)
      let width = canvas.width(text, size: Metrics.smallSize, weight: isObstacle ? .semibold : .regular)
      let start = min(x(operation.invoked), right - width)
      // Over two more bars it would seem to be theirs.
      let limit = row.operations.dropFirst(place + 2).first.map { x($0.invoked) } ?? .infinity
      guard isObstacle || start >= plot.lowerBound && start + width <= limit,
        let isBelow = [false, true].first(where: { taken[$0]?.contains { $0.overlaps(start...start + width) } != true })
      else { continue }
      taken[isBelow, default: []].append((start - 8)...(start + width + 8))
      labels[operation.number] = Label(words: text, x: start, isBelow: isBelow)
    }
    return labels
  }

  // MARK: Bars

  private func places(in row: Row) -> Crowding<Int> {
    let all = row.operations
    return Crowding(Array(all.indices), most: RowCapacity.each(of: rows.count / 2), in: window, place: x) {
      Stretch(from: all[$0].invoked, to: all[$0].completed ?? history.facts.end)
    }
  }

  /// The operation that no order explains has its bar, also in a crowd.
  private func draw(_ row: Row, _ labels: [Int: Label], y: Double, on canvas: inout Canvas) {
    let (all, places) = (row.operations, places(in: row))
    for crowd in places.crowds {
      let (start, end) = (x(crowd.stretch.from), x(crowd.stretch.to))
      let undone = crowd.members.count { all[$0].outcome != .done }
      let words = crowd.words(counting: "operations")
      canvas.drawCrowd(
        Rect(minX: start, minY: y - 7, maxX: max(end, start + 3), maxY: y + 7),
        words: ["\(words[0]), \(undone == 0 ? "all done" : "\(undone.formattedWithSeparators) not known to be done")"]
          + words)
    }
    for place in places.singles + places.crowds.flatMap(\.members).filter({ all[$0].number == history.obstacle }) {
      draw(all[place], labels[all[place].number], y: y, on: &canvas)
    }
  }

  private func draw(_ operation: ClientOperation, _ label: Label?, y: Double, on canvas: inout Canvas) {
    let start = x(operation.invoked)
    let end = max(x(operation.completed ?? history.facts.end), start + 3)
    let area = Rect(minX: start, minY: y - Self.barHeight / 2, maxX: end, maxY: y + Self.barHeight / 2)
    canvas.drawBar(of: operation, area, in: window, history)
    if let label {
      canvas.drawLabel(
        label.words, of: operation, at: Point(label.x, label.isBelow ? area.maxY + 12 : area.minY - 4), anchor: .start,
        halo: canvas.theme.paper, history)
    }
    let dot = instants[operation.number].map { plot.lowerBound + scale * ($0 - Double(window.lowerBound.microseconds)) }
    if let dot, (plot.lowerBound...plot.upperBound + 0.5).contains(dot) { canvas.drawInstant(at: Point(dot, y)) }
  }
}
