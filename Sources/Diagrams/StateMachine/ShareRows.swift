import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A row for each node: how its time divides between the states, as a bar and in percent.
struct ShareRows {
  let history: StateHistory
  let page: Page
  let rows: [Row]
  /// Of the rows.
  let names: ShownNames

  private static let rowHeight = 24.0
  private static let barHeight = 15.0
  private static let widestName = 130.0
  private static let nameSize = 12.5
  private static let columnGap = 14.0

  struct Row {
    var name: String
    var shares: StateShares
    var isLiar = false
  }

  init(_ timeline: Timeline, _ history: StateHistory, liars: Set<NodeID>, _ page: Page, _ canvas: Canvas) {
    self.history = history
    self.page = page
    rows = Self.rows(of: history.stays, liars: liars, timeline)
    names = ShownNames(rows.map(\.name), size: Self.nameSize, width: Self.widestName, canvas)
  }

  /// Where bars begin, right of the names.
  var barLeft: Double { page.left + max(names.width + (rows.contains(where: \.isLiar) ? 24 : 0), 34) + 12 }

  /// Draws heading and rows; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let columns = (0..<history.machine.states.count + 3).filter { column in
      rows.contains { $0.shares.percents[column] > 0 || $0.shares.isTiny[column] }
    }
    let words = columns.map(word)
    let bare = words.map { canvas.width($0, size: Metrics.smallSize) }
    func table(_ widths: [Double]) -> Double { widths.reduce(0) { $0 + $1 + Self.columnGap } }
    // Beside their words the swatches take a third of the room: with many states they stand above them.
    let beside = bare.map { max($0 + Self.swatchRoom, 40) }
    let isTight = page.right - table(beside) < barLeft + Self.shortestBar
    let widths = isTight ? bare.map { max($0, 30) } : beside
    let barRight = page.right - table(widths)
    drawHeading(top, columns, words, widths, barRight, isTight: isTight, on: &canvas)
    var y = top + (isTight ? 60 : 46)
    for (index, row) in rows.enumerated() {
      drawName(index, at: y + 12, on: &canvas)
      draw(row, y, barLeft...max(barRight, barLeft + Self.shortestBar), columns, widths, on: &canvas)
      y += Self.rowHeight
    }
    canvas.text(
      "Percentages are rounded so that each row adds up to 100.", size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(page.left, y + 10), Tag(.legendText))
    return y + 26
  }

  private static let swatchRoom = 17.0
  private static let shortestBar = 40.0

  // MARK: Rows

  /// The nodes. Of many: the liars and those that were most away from the first state, large crowds with the same percentages, and the others together.
  private static func rows(of stays: [StateHistory.Stay], liars: Set<NodeID>, _ timeline: Timeline) -> [Row] {
    func row(_ stay: StateHistory.Stay) -> Row? {
      StateShares(of: [stay]).map { Row(name: timeline.name(stay.node), shares: $0, isLiar: liars.contains(stay.node)) }
    }
    guard stays.count > StateMachineFigure.mostRows else { return stays.compactMap(row) }
    let crowds = crowds(among: stays.filter { !liars.contains($0.node) })
    let crowded = Set(crowds.joined().map(\.node))
    let ranked = stays.enumerated().filter { !crowded.contains($1.node) }.sorted { left, right in
      let lies = liars.contains(left.element.node)
      if lies != liars.contains(right.element.node) { return lies }
      let (a, b) = (away(left.element), away(right.element))
      return a != b ? a > b : left.offset < right.offset
    }
    let room = StateMachineFigure.mostRows - crowds.count
    let kept = ranked.prefix(ranked.count > room ? room - 1 : room).sorted { $0.offset < $1.offset }.map(\.element)
    let rest = ranked.dropFirst(kept.count).map(\.element)
    let shared = crowds.map { ("\($0.count) nodes", $0) } + [("\(rest.count) others", rest)]
    return kept.compactMap(row)
      + shared.compactMap { name, stays in StateShares(of: stays).map { Row(name: name, shares: $0) } }
  }

  private static func away(_ stay: StateHistory.Stay) -> Elapsed {
    stay.lengths.dropFirst().reduce(stay.crashed + stay.paused, +)
  }

  /// Nodes with the same percentages, where they are an eighth of all or never leave the first state; no two of one size, which is their name.
  private static func crowds(among stays: [StateHistory.Stay]) -> [[StateHistory.Stay]] {
    let alike = Dictionary(grouping: stays) { StateShares(of: [$0])?.percents }.values
      .filter { $0.count > 3 && ($0.count * 8 >= stays.count || $0.allSatisfy { away($0) == .zero }) }
      .sorted { (away($0[0]), $0[0].node) < (away($1[0]), $1[0].node) }
    return alike.reduce(into: []) { crowds, next in
      if !crowds.contains(where: { $0.count == next.count }) { crowds.insert(next, at: 0) }
    }
  }

  func word(_ column: Int) -> String {
    let states = history.machine.states
    if states.indices.contains(column) { return states[column].word }
    return [history.wordForDown, "paused", "not known"][column - states.count]
  }

  // MARK: Drawing

  func drawName(_ row: Int, at y: Double, on canvas: inout Canvas) {
    canvas.text(
      names.labels[row], size: Self.nameSize, weight: .semibold, color: canvas.theme.ink, at: Point(page.left, y),
      Tag(.laneName, node: rows[row].name))
    if rows[row].isLiar { canvas.markLiar(rows[row].name, at: Point(page.left + names.width + 6, y)) }
  }

  /// A rule, and what stands under it.
  func drawTitle(_ words: String, at y: Double, on canvas: inout Canvas) {
    canvas.stroke(
      .line(Point(page.left, y - 14), Point(page.right, y - 14)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
    canvas.text(
      words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(page.left, y + 8),
      Tag(.label, style: "heading"))
  }

  /// The colour of the edge of what is drawn for a share.
  func edge(_ column: Int, _ theme: Theme) -> Color {
    let states = history.machine.states
    if states.indices.contains(column) { return states[column].look.edge(theme) }
    return column == states.count ? theme.fail : theme.rule
  }

  private func drawHeading(
    _ y: Double, _ columns: [Int], _ words: [String], _ widths: [Double], _ tableLeft: Double, isTight: Bool,
    on canvas: inout Canvas
  ) {
    drawTitle("Share of the time in each state", at: y, on: &canvas)
    var right = tableLeft
    for (index, column) in columns.enumerated() {
      right += Self.columnGap + widths[index]
      let text = canvas.width(words[index], size: Metrics.smallSize)
      canvas.text(
        words[index], size: Metrics.smallSize, color: canvas.theme.muted, at: Point(right, y + (isTight ? 43 : 29)),
        anchor: .end, Tag(.tick))
      let end = isTight ? right : right - text - 5
      let swatch = Rect(minX: end - 11, minY: y + 19, maxX: end, maxY: y + 30)
      draw(column, swatch, on: &canvas)
    }
  }

  private func draw(
    _ row: Row, _ y: Double, _ bar: ClosedRange<Double>, _ columns: [Int], _ widths: [Double],
    on canvas: inout Canvas
  ) {
    var left = bar.lowerBound
    var right = bar.upperBound
    let pieces = Self.pieces(
      columns.map { row.shares.fractions[$0] }, length: bar.upperBound - bar.lowerBound)
    for (index, column) in columns.enumerated() {
      let width = pieces[index]
      if width > 0 {
        drawPiece(column, Rect(minX: left, minY: y, maxX: left + width, maxY: y + Self.barHeight), on: &canvas)
      }
      left += width
      right += Self.columnGap + widths[index]
      let percent = row.shares.percents[column]
      let words = row.shares.isTiny[column] ? "< 1 %" : percent == 0 ? "–" : "\(percent) %"
      canvas.text(
        words, size: Metrics.smallSize, color: percent == 0 ? canvas.theme.muted : canvas.theme.ink,
        at: Point(right, y + 12), anchor: .end, tabular: true, Tag(.barText))
    }
  }

  /// How long the pieces of a bar are. What there is shows, however little, at the cost of the longest.
  private static func pieces(_ fractions: [Double], length: Double) -> [Double] {
    var pieces = fractions.map { $0 > 0 ? max($0 * length, 4) : 0 }
    if let longest = pieces.indices.max(by: { pieces[$0] < pieces[$1] }) {
      pieces[longest] -= pieces.reduce(0, +) - fractions.reduce(0, +) * length
    }
    return pieces
  }

  /// A piece of a bar, with a slit of paper to the next one. One too thin for its fill is a line in the colour of its edge.
  func drawPiece(_ column: Int, _ rect: Rect, on canvas: inout Canvas) {
    if rect.width >= 5 {
      return draw(
        column, Rect(minX: rect.minX + 1, minY: rect.minY, maxX: rect.maxX - 1, maxY: rect.maxY), on: &canvas)
    }
    let line = Rect(center: rect.center, width: max(rect.width - 2, 1), height: rect.height)
    canvas.fill(.rect(line), edge(column, canvas.theme), Tag(.strip, style: "\(word(column)) sliver"), in: .mark)
  }

  /// A swatch or a piece. Time in a crash is empty paper with a dotted line, as on a world line; in a pause the line is
  /// dashed.
  private func draw(_ column: Int, _ rect: Rect, on canvas: inout Canvas) {
    let states = history.machine.states
    if states.indices.contains(column) {
      return states[column].look.draw(.rect(rect), word: states[column].word, on: &canvas)
    }
    let isDown = column == states.count
    let isPaused = column == states.count + 1
    canvas.stroke(
      .rect(rect), isDown ? canvas.theme.fail : canvas.theme.rule, width: 1, dash: isDown ? [1.5, 2.5] : [4, 3],
      Tag(.connector, style: word(column)), in: .lane)
    guard isDown || isPaused else { return }
    canvas.stroke(
      .line(Point(rect.minX, rect.center.y), Point(rect.maxX, rect.center.y)),
      isDown ? canvas.theme.fail : canvas.theme.ink, width: isDown ? 1.2 : 1.6, dash: isDown ? [1.5, 4] : [7, 4],
      roundCaps: isDown, Tag(.lane, style: isDown ? "down" : "paused"), in: .lane)
  }
}
