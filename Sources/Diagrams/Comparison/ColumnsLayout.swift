import Facts
import Scenes
import Timelines

/// Two to four runs beside each other, time downwards: equal times stand at equal heights.
struct ColumnsLayout {
  let sheet: ComparisonSheet
  var canvas: Canvas

  private typealias Own = ComparisonMetrics
  private static let height = 520.0
  private static let axisRoom = 46.0

  init(_ data: ComparisonData, _ options: FigureOptions, _ canvas: Canvas) {
    sheet = ComparisonSheet(data, options, canvas)
    self.canvas = canvas
  }

  mutating func scene() -> Scene {
    let page = sheet.page
    var y = page.drawHeader(sheet.data.title, sheet.data.subtitle, on: &canvas)
    let left = page.left + Self.axisRoom
    let width = (page.right - left) / Double(sheet.data.rows.count)
    let heads = sheet.data.rows.map { head(of: $0, width: width - 20) }
    for (column, lines) in heads.enumerated() {
      sheet.draw(label: lines, at: Point(left + width * (Double(column) + 0.5), y), anchor: .middle, on: &canvas)
    }
    let gap = (width - 40) / Double(max(sheet.shownLanes.count - 1, 1))
    // The outer names have half of the room between two runs.
    let step = nameStep(gap)
    let names = sheet.names(size: Metrics.labelSize, weight: .semibold, width: min(gap * Double(step) - 4, 38), canvas)
    y += Double((heads.map(\.count).max() ?? 1) - 1) * Own.labelLeading + 40
    let axis = sheet.axis(from: y, to: y + Self.height)
    drawAxis(axis, x: left - 6)
    let sieve = sheet.commonSieve(.down, axis)
    var runs: [CompactRun] = []
    for column in sheet.data.rows.indices {
      let start = left + width * Double(column)
      runs.append(draw(column, axis, sieve, names, from: start, gap: gap))
      if column > 0 {
        canvas.stroke(
          .line(Point(start, y - 24), Point(start, axis.end)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      }
    }
    y = drawRemarks(axis, runs, names, from: axis.end + 14)
    y = NumbersTable(sheet).draw(from: y + 22, on: &canvas)
    y = page.drawLegend(ComparisonLegend.entries(runs, canvas.theme), from: y, on: &canvas)
    y = page.drawSmallPrint(
      [names.key, sheet.data.method, sheet.leftOut(runs, and: step > 1 ? ["some names of lanes"] : [])].joined(
        separator: " "), from: y + 2, on: &canvas)
    return sheet.finish(canvas, height: y + 6, runs)
  }

  /// In lines; a bare number has the setting before it.
  private func head(of row: ComparisonData.Row, width: Double) -> [String] {
    let isBare = !sheet.data.parameter.isEmpty && !row.label.contains(where: \.isLetter)
    let words = isBare ? "\(sheet.data.parameter) \(row.label)" : row.label
    return canvas.lines(of: words, size: Own.labelSize, weight: .semibold, width: width)
  }

  /// One lane in so many is named: each of them where names are as short as letters.
  private func nameStep(_ gap: Double) -> Int {
    let isRoomy = sheet.names(size: Metrics.labelSize, weight: .semibold, width: gap - 4, canvas).key.isEmpty
    return isRoomy ? 1 : max(1, Int((26 / max(gap, 1)).rounded(.up)))
  }

  private mutating func drawAxis(_ axis: SharedAxis, x: Double) {
    let theme = canvas.theme
    for piece in axis.pieces {
      canvas.stroke(
        .line(Point(x, piece.lowerBound), Point(x, piece.upperBound)), theme.rule, width: 1, Tag(.axis), in: .lane)
    }
    for (y, words) in axis.ticks {
      canvas.stroke(.line(Point(x - 4, y), Point(x, y)), theme.rule, width: 1, Tag(.axis, style: "tick"), in: .lane)
      canvas.text(
        words, size: Metrics.smallSize, color: theme.muted, at: Point(x - 7, y + 4), anchor: .end, tabular: true,
        Tag(.tick))
    }
    canvas.text(
      axis.unit, size: Metrics.smallSize, color: theme.muted, at: Point(x - 7, axis.start - 14), anchor: .end,
      Tag(.tick))
  }

  private mutating func draw(
    _ column: Int, _ axis: SharedAxis, _ sieve: Int?, _ names: KeyedNames, from start: Double, gap: Double
  ) -> CompactRun {
    let row = sheet.data.rows[column]
    let members = sheet.nodes(of: column)
    let positions = members.map { start + 20 + gap * Double($0.lane) }
    let run = CompactRun(
      row, .down, axis, nodes: members.map(\.node), positions: positions, gap: min(gap, 40),
      firstMessage: sheet.firstMessages[column]
    ).sifted(with: sieve)
    let step = nameStep(gap)
    for ((lane, node), x) in zip(members, positions) where lane % step == 0 {
      let name = row.run.timeline.name(node)
      canvas.text(
        names[name], size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
        at: Point(x, axis.start - 12),
        anchor: .middle, Tag(.laneName, node: name))
    }
    run.draw(on: &canvas)
    for divergence in sheet.data.rows.compactMap(\.divergence) where axis.holds(divergence) {
      let y = axis.position(divergence)
      let x = (positions.min() ?? start) - run.ribbon - 4
      canvas.fill(
        .polyline([Point(x, y), Point(x - 7, y - 4), Point(x - 7, y + 4)], closed: true), canvas.theme.ink,
        Tag(.mark, style: "divergence"), in: .mark)
    }
    return run
  }

  private mutating func drawRemarks(_ axis: SharedAxis, _ runs: [CompactRun], _ names: KeyedNames, from top: Double)
    -> Double
  {
    let page = sheet.page
    var y = top
    for (row, run) in zip(sheet.data.rows, runs) {
      var words = row.remark.isEmpty ? "" : "\(row.label): \(names.adopted(in: row.remark, about: row.facts))."
      if axis.cuts(row) { words += " \(row.label) goes on to \(row.run.end), off this axis." }
      if case let cut = run.wordsOnCut(below: sheet.data.subtitle), !cut.isEmpty { words += " " + cut }
      if run.story == nil { words += " Nothing of \(row.label) lies on the axis." }
      for runs in sheet.wrapped(
        words, size: Own.remarkSize, width: Own.remarkWidth, color: canvas.theme.ink, on: canvas)
      {
        y += Own.remarkLeading
        canvas.add(.text(canvas.line(runs, size: Own.remarkSize, at: Point(page.left, y))), Tag(.note), in: .text)
      }
    }
    return y
  }
}
