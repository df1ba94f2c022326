import Facts
import Scenes
import Timelines

/// Two runs about one axis: the first above it, the second below with its lanes turned over, so that what happens at the
/// same time stands face to face.
struct MirrorLayout {
  let sheet: ComparisonSheet
  var canvas: Canvas
  private let axis: SharedAxis
  private lazy var sieve = sheet.commonSieve(.right, axis)
  private let laneNames: KeyedNames
  private let names: Double
  private let gap: Double

  private typealias Own = ComparisonMetrics

  init(_ data: ComparisonData, _ options: FigureOptions, _ canvas: Canvas) {
    let sheet = ComparisonSheet(data, options, canvas)
    self.sheet = sheet
    self.canvas = canvas
    laneNames = sheet.names(size: Metrics.labelSize, weight: .semibold, width: Own.widestName, canvas)
    names = sheet.page.left + laneNames.width
    axis = sheet.axis(from: names + 10, to: sheet.rightmost - 8)
    gap = max(6, min(40, 240 / Double(max(sheet.shownLanes.count, 1))))
  }

  mutating func scene() -> Scene {
    let page = sheet.page
    var y = page.drawHeader(sheet.data.title, sheet.data.subtitle, on: &canvas)
    var runs: [CompactRun] = []
    let lanes = Double(sheet.shownLanes.count - 1) * gap
    let first = drawLabel(0, at: y) + 34
    runs.append(drawRun(0, first: first, isTurned: false))
    let middle = first + lanes + 26
    sheet.drawTicks(axis, at: middle, on: &canvas)
    let second = middle + 52
    runs.append(drawRun(1, first: second, isTurned: true))
    y = second + lanes + 34
    y = drawLabel(1, at: y) + 8
    for (row, run) in zip(sheet.data.rows, runs) where !row.remark.isEmpty {
      if row.divergence.map(axis.holds) == true, run.story != nil {
        sheet.drawTriangle(at: Point(page.left + 4, y + 16), on: &canvas)
      }
      for words in sheet.wrapped(
        laneNames.adopted(in: row.remark, about: row.facts), size: Own.remarkSize, width: Own.remarkWidth,
        color: canvas.theme.ink, on: canvas)
      {
        y += Own.remarkLeading
        canvas.add(
          .text(canvas.line(words, size: Own.remarkSize, at: Point(page.left + 14, y + 1))), Tag(.note), in: .text)
      }
    }
    y = NumbersTable(sheet).draw(from: y + 30, on: &canvas)
    y = page.drawLegend(ComparisonLegend.entries(runs, canvas.theme), from: y, on: &canvas)
    y = page.drawSmallPrint(key(runs), from: y + 2, on: &canvas)
    return sheet.finish(canvas, height: y + 6, runs)
  }

  /// Returns the baseline of its last line.
  private mutating func drawLabel(_ row: Int, at y: Double) -> Double {
    let lines = sheet.label(of: row, width: sheet.page.right - sheet.page.left, on: canvas)
    return sheet.draw(label: lines, at: Point(sheet.page.left, y), on: &canvas)
  }

  private mutating func drawRun(_ index: Int, first: Double, isTurned: Bool) -> CompactRun {
    let row = sheet.data.rows[index]
    let members = sheet.nodes(of: index)
    let count = sheet.shownLanes.count
    let positions = members.map { first + gap * Double(isTurned ? count - 1 - $0.lane : $0.lane) }
    let run = CompactRun(
      row, .right, axis, nodes: members.map(\.node), positions: positions, gap: gap,
      firstMessage: sheet.firstMessages[index]
    ).sifted(with: sieve)
    for ((lane, node), y) in zip(members, positions) where lane % Own.nameStep(gap) == 0 {
      let name = row.run.timeline.name(node)
      canvas.text(
        laneNames[name], size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(names, y + 4),
        anchor: .end,
        Tag(.laneName, node: name))
    }
    run.draw(on: &canvas)
    for other in sheet.data.rows where other.divergence.map(axis.holds) == true {
      guard let divergence = other.divergence else { continue }
      let edge = (positions.min() ?? first) - run.ribbon - (row.facts.cuts.isEmpty ? 4 : 14)
      sheet.drawTriangle(at: Point(axis.position(divergence), edge), on: &canvas)
    }
    return run
  }

  private func key(_ runs: [CompactRun]) -> String {
    let ends = sheet.data.rows.filter { axis.cuts($0) }.map {
      "\($0.label) goes on to \($0.run.end), off this axis."
    }
    let cuts = runs.map { $0.wordsOnCut(below: sheet.data.subtitle) }
    return ([laneNames.key] + cuts + ends + [sheet.data.method, sheet.leftOut(runs)]).joined(
      separator: " ")
  }
}
