import Facts
import Scenes
import Telling
import Timelines

/// Runs below each other, time to the right: what is different about each, its lanes or a curve, and, where it is the median of
/// many, the distribution of all of them. Each row is as high as it needs to be.
struct RowsLayout {
  let sheet: ComparisonSheet
  var canvas: Canvas
  /// By row, what stands in the place of its lanes; empty where lanes are drawn.
  let curves: [StepCurve]
  let laneNames: KeyedNames
  /// Left edges: the names of lanes end here, and the plot begins.
  let names: Double
  let axis: SharedAxis
  private lazy var sieve = sheet.commonSieve(.right, axis, areCutsTold: true)
  /// By row; empty when rows stand for single runs.
  let plots: [ValuePlot]
  /// In the place of distributions; nil where the numbers stand in a table below.
  let column: NumbersColumn?
  let yardstick: Yardstick?
  /// By row, in lines: left of the rows or, where one is too long for that, above them.
  private let labels: [[String]]
  private let areLabelsAbove: Bool

  typealias Metrics = ComparisonMetrics
  private typealias Shared = Diagrams.Metrics

  var data: ComparisonData { sheet.data }
  var page: Page { sheet.page }

  init(_ data: ComparisonData, curves: [StepCurve] = [], _ options: FigureOptions, _ canvas: Canvas) {
    let stops = curves.isEmpty && options.to == nil
    let start = Elapsed(microseconds: options.from?.microseconds ?? 0)
    let sheet = ComparisonSheet(stops ? data.withoutQuietEnds(after: start) : data, options, canvas)
    self.sheet = sheet
    self.canvas = canvas
    self.curves = curves
    let (left, right) = (sheet.page.left, sheet.page.right)
    let beside = data.rows.indices.map { sheet.label(of: $0, width: Metrics.widestLabel, on: canvas) }
    areLabelsAbove = beside.contains { $0.count > Metrics.mostLabelLines } || data.rows.contains { !$0.lesson.isEmpty }
    labels = areLabelsAbove ? data.rows.indices.map { sheet.label(of: $0, width: right - left, on: canvas) } : beside
    let heading = canvas.lines(
      of: data.parameter, size: Shared.labelSize, weight: .semibold, width: Metrics.widestLabel)
    let widths =
      heading.map { canvas.width($0, size: Shared.labelSize, weight: .semibold) - 16 }
      + (areLabelsAbove ? [] : beside.joined().map { canvas.width($0, size: Metrics.labelSize, weight: .semibold) })
    laneNames =
      curves.isEmpty
      ? sheet.names(size: Shared.smallSize, weight: .regular, width: Metrics.widestName, canvas)
      : KeyedNames(curves.map(\.most.formattedWithSeparators), size: Shared.smallSize, width: .infinity, canvas)
    names = left + (widths.max().map { $0 + Metrics.gap } ?? 0) + laneNames.width
    plots = data.hasValues ? Self.plots(of: data, upTo: right) : []
    column =
      data.hasValues || options.width < Metrics.leastWithColumn ? nil : NumbersColumn(data.numbers, upTo: right, canvas)
    let beyond = data.hasValues ? right - Metrics.columnWidth : column?.left
    let end = beyond.map { $0 - Metrics.columnGap } ?? sheet.rightmost - 4
    axis = Self.axis(sheet, canvas, start: names + 9, end: end)
    yardstick = curves.isEmpty ? Yardstick(data, on: axis) : nil
  }

  /// The axis with room behind the ends of short runs for what they came to, and for some more of a run that is torn.
  private static func axis(_ sheet: ComparisonSheet, _ canvas: Canvas, start: Double, end: Double) -> SharedAxis {
    let (rows, (low, reach)) = (sheet.data.rows, sheet.span)
    // Runs that have more to show than what they came to need the whole width.
    func endsWithOutcome(_ row: ComparisonData.Row) -> Bool {
      let at = row.outcome?.at.microseconds ?? low
      return row.facts.cuts.isEmpty && 3 * (at - low) > 2 * (row.end.microseconds - low)
    }
    let endWithOutcomes =
      rows.allSatisfy {
        $0.end.microseconds > reach || ($0.stop != nil || $0.hasUpkeep) && endsWithOutcome($0)
      } || rows.contains { !$0.undecided.isEmpty }
    guard sheet.options.to == nil, sheet.data.tears.isEmpty, sheet.data.hasValues || endWithOutcomes else {
      return sheet.axis(from: start, to: end)
    }
    let ends = rows.map(\.end.microseconds)
    // A run that goes on beyond the axis makes use of any room.
    let isFilled = ends.contains { $0 > reach }
    let roomy = min(Double(reach - low) * Metrics.forTornRun, Double((ends.min() ?? 0) * SharedAxis.mostStretch - low))
    var high = max(reach, isFilled ? min(low + Int64(roomy), ends.max() ?? 0) : 0)
    for row in rows where row.end.microseconds <= reach && (isFilled || endsWithOutcome(row) || !row.undecided.isEmpty)
    {
      guard let outcome = row.outcome else { continue }
      let words = (outcome.lines.map { canvas.width($0, size: Metrics.remarkSize) }.max() ?? 0) + 12
      let needed = Double(row.end.microseconds - low) * (end - start) / (end - start - words)
      // Words that would press the runs together go below their row instead.
      guard words < (end - start) / 2, isFilled || needed < Double(reach - low) * Metrics.mostForWords else { continue }
      high = max(high, low + Int64(needed.rounded(.up)))
    }
    return SharedAxis(low: min(low, high - 1), high: high, start: start, end: end)
  }

  // MARK: Drawing

  mutating func scene() -> Scene {
    var y = page.drawHeader(data.title, data.subtitle, on: &canvas)
    y = drawHeadings(at: y)
    var runs: [CompactRun] = []
    for index in data.rows.indices {
      y = draw(row: index, from: y, &runs)
      if index < data.rows.count - 1 {
        canvas.stroke(
          .line(Point(page.left, y), Point(page.right, y)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      }
    }
    // The first number of the other axis reaches a little to the left of it.
    sheet.drawTicks(axis, at: y + 4, upTo: plots.first.map { $0.axis.start - 20 }, on: &canvas)
    // A little lower, so that nobody, and no program, takes the two for one axis.
    if let values = plots.first?.axis { canvas.draw(values, at: y + 5.2, limit: page.right + 10) }
    y = column == nil && !data.numbers.isEmpty ? NumbersTable(sheet).draw(from: y + 46, on: &canvas) : y + 34
    let ticks = yardstick == .withoutService ? [ClientRow.legendOfTick] : []
    y = page.drawLegend(ComparisonLegend.entries(runs, canvas.theme) + ticks, from: y, on: &canvas)
    y = page.drawSmallPrint(key(runs), from: y + (runs.isEmpty ? 12 : 3), on: &canvas)
    return sheet.finish(canvas, height: y + 6, runs)
  }

  /// Returns the y at which the first row begins.
  private mutating func drawHeadings(at y: Double) -> Double {
    let what = [plots.isEmpty ? nil : "median run", curves.first?.what].compactMap(\.self).joined(separator: ": ")
    let last = column?.left ?? page.right - Metrics.columnWidth
    let headings = [
      (data.parameter, page.left, Metrics.widestLabel), (what, axis.start, axis.end - axis.start),
      (column?.heading ?? (plots.isEmpty ? "" : data.measure), last, page.right - last),
    ]
    var most = 0
    for (words, x, width) in headings {
      let lines = canvas.lines(of: words, size: Shared.labelSize, weight: .semibold, width: width)
      canvas.text(
        lines: lines, size: Shared.labelSize, leading: 15, weight: .semibold, color: canvas.theme.ink, at: Point(x, y),
        Tag(.label))
      most = max(most, lines.count)
    }
    return most == 0 ? y - 12 : y + 15 * Double(most) - 7
  }

  /// Draws one row from `top` on and returns the y below it.
  private mutating func draw(row index: Int, from top: Double, _ runs: inout [CompactRun]) -> Double {
    let row = data.rows[index]
    var top = areLabelsAbove ? sheet.draw(label: labels[index], at: Point(page.left, top + 20), on: &canvas) + 2 : top
    top = drawLesson(of: row, from: top)
    if curves.isEmpty { top = drawAccount(of: row, from: top) }
    let divergence = divergence(of: row)
    if curves.isEmpty { top = drawCutRow(of: index, from: top) }
    let hasBars = !row.facts.cuts.isEmpty && !curves.isEmpty
    let clearance = (hasBars ? 8.0 : 0) + (divergence == nil ? 0 : 6)
    let first = top + Metrics.above + clearance + (yardstick == nil ? 0 : Yardstick.height)
    var run: CompactRun?
    if curves.isEmpty {
      run = drawLanes(of: index, first: first)
    } else {
      curves[index].draw(row, axis, top: first, names: names, on: &canvas)
    }
    let last = run.map { $0.positions.last ?? first } ?? first + Metrics.curveHeight
    let ribbon = run?.ribbon ?? 0
    if let run { runs.append(run) }
    yardstick?.draw(row, axis, lanes: (first - ribbon - clearance)...(last + ribbon), on: &canvas)
    if axis.cuts(row) { drawTear(from: first - max(ribbon, 5), to: last + max(ribbon, 5)) }
    if let divergence {
      let lane = run.flatMap { divergingPosition(of: index, $0) } ?? first
      sheet.drawTriangle(at: Point(axis.position(divergence), lane - ribbon - (lane == first ? 3 : 1)), on: &canvas)
    }
    let foot = run.map { drawFailedElections(of: $0, below: last) } ?? last
    var bottom = drawWords(row, run, middle: (first + last) / 2, from: foot + Metrics.below)
    if let run { bottom = max(bottom, drawManager(of: run)) }
    if !plots.isEmpty { bottom = max(bottom, drawDistribution(index, top: top, beside: last)) }
    if let column { bottom = max(bottom, column.draw(row: index, top: top, middle: (first + last) / 2, on: &canvas)) }
    guard !areLabelsAbove else { return bottom + 2 }
    let half = Metrics.labelLeading * Double(labels[index].count - 1) / 2
    let baseline = max((first + last) / 2 + 5 - half, top + 18)
    return max(bottom, sheet.draw(label: labels[index], at: Point(page.left, baseline), on: &canvas) + 8) + 2
  }

  /// Where a run first differs, if that is marked: a curve does not show the event.
  func divergence(of row: ComparisonData.Row) -> Elapsed? {
    row.divergence.flatMap { axis.holds($0) && curves.isEmpty ? $0 : nil }
  }

  /// Where the lane lies on which a run first differs, if there is room for a triangle above it.
  private func divergingPosition(of index: Int, _ run: CompactRun) -> Double? {
    run.hasHeads ? data.rows[index].divergingNode.flatMap(run.nodes.firstIndex).map { run.positions[$0] } : nil
  }

  /// Cuts that walls cannot show, with the words who does not reach whom; returns the y below.
  private mutating func drawCutRow(of index: Int, from top: Double) -> Double {
    let (row, nodes) = (data.rows[index], nodes(of: index))
    guard !row.facts.cuts.isEmpty, walledLanes(of: index).isEmpty else { return top }
    let run = CompactRun(row, .right, axis, nodes: nodes, positions: nodes.map { _ in 0 }, gap: 0, firstMessage: 0)
    guard let story = run.story, let time = run.time else { return top }
    let cuts = CutRow(story: story, order: [], time: time)
    return cuts.isEmpty ? top : cuts.draw(from: top + 8, isUnderStrip: false, on: &canvas) - LeaderStrip.air - 4
  }

  /// None where the cuts of any row need a row of their own: a cut has one look on a sheet.
  private func walledLanes(of index: Int) -> Set<Int> {
    let all = data.rows.indices.map { CompactRun.walledLanes(data.rows[$0], nodes(of: $0)) }
    return zip(data.rows, all).contains { !$0.facts.cuts.isEmpty && $1.isEmpty } ? [] : all[index]
  }

  /// In the order of the sheet where rows are held against each other or have walls, and else in their own.
  private func nodes(of index: Int) -> [NodeID] {
    let nodes = sheet.nodes(of: index).map(\.node)
    let isFree = sheet.options.nodes.isEmpty && data.rows.allSatisfy { $0.facts.cuts.isEmpty && $0.divergence == nil }
    guard isFree, !data.hasValues else { return nodes }
    // Namesakes of the nodes of the first run keep the order that they have there.
    let (own, known) = (data.rows[index].run.timeline, data.rows[0].run.timeline.nodes)
    var namesakes = known.flatMap { name in nodes.filter { own.name($0) == name } }[...]
    return nodes.sorted().map { known.contains(own.name($0)) ? namesakes.popFirst() ?? $0 : $0 }
  }

  private func laneGap(of index: Int) -> Double {
    Metrics.laneGap(
      sheet.nodes(of: index).count, rows: data.rows.count,
      hasUpkeep: data.rows.contains { $0.hasElections || $0.hasBallots && $0.isThicket })
  }

  /// The lanes that the run has, and as many of their names as there is room for: all, or one in so many.
  private mutating func drawLanes(of index: Int, first: Double) -> CompactRun {
    let (row, nodes) = (data.rows[index], nodes(of: index))
    let gap = laneGap(of: index)
    let walled = walledLanes(of: index)
    let positions = nodes.indices.map { lane in
      first + gap * Double(lane) + CompactRun.wallRoom * Double(walled.count { $0 < lane })
    }
    var run = CompactRun(
      row, .right, axis, nodes: nodes, positions: positions, gap: gap, walled: walled,
      firstMessage: sheet.firstMessages[index]
    ).sifted(with: sieve)
    run.isBesideCloseLanes = data.rows.indices.contains { laneGap(of: $0) < CompactRun.leastGapForHeads }
    for lane in stride(from: 0, to: nodes.count, by: Metrics.nameStep(gap)) {
      let name = row.run.timeline.name(nodes[lane])
      canvas.text(
        laneNames[name], size: Shared.smallSize, color: canvas.theme.muted, at: Point(names, run.positions[lane] + 4),
        anchor: .end, Tag(.laneName, node: name))
    }
    run.draw(on: &canvas)
    drawUndecided(in: run)
    return run
  }

  /// A torn edge: the run goes on beyond the axis.
  private mutating func drawTear(from top: Double, to bottom: Double) {
    let count = max(2, 2 * Int(((bottom - top) / 10).rounded(.up)))
    let points = (0...count).map { step in
      Point(
        axis.end + (step.isMultiple(of: 2) ? 0 : Metrics.tooth), top + (bottom - top) * Double(step) / Double(count))
    }
    let outside = [Point(axis.end + Metrics.tooth + 4, bottom), Point(axis.end + Metrics.tooth + 4, top)]
    canvas.fill(.polyline(points + outside, closed: true), canvas.theme.paper, Tag(.knockout), in: .mark)
    canvas.stroke(.polyline(points), canvas.theme.rule, width: 0.9, Tag(.fold, style: "edge"), in: .mark)
  }
}
