import Facts
import Scenes
import Telling
import Timelines

/// How fast the same news spreads in several runs: a curve for each in one plot, named where it arrives.
struct CoverageLayout {
  let sheet: ComparisonSheet
  var canvas: Canvas
  private let curves: [Curve]
  private let labels: KeyedNames
  private static let height = 250.0
  private static let axisRoom = 40.0
  private static let labelLeading = 17.0

  /// One run's curve: after each hearing, the share of all nodes that know.
  struct Curve {
    let label: String
    let steps: [(at: Elapsed, share: Double)]
    let end: Elapsed
    /// Nodes that hear of it, and nodes in all.
    let reached: Int
    let nodes: Int
    /// Whether its run ends while more might hear.
    let isStillRising: Bool
    /// Whether all have heard that are not down at its end.
    let hasAllRunning: Bool

    var isWhole: Bool { reached == nodes }

    /// - Parameter item: the name of one of several; the first where the run has none of that name.
    init?(_ row: ComparisonData.Row, item: String?) {
      let named = row.facts.spreads.first { row.facts.text($0.what) == item }
      guard let spread = named ?? row.facts.spreads.first else { return nil }
      let run = row.run
      nodes = run.timeline.nodes.count
      label = row.label
      end = run.end
      isStillRising = OpenEnd.stillSpreading.measure.value(row.facts) == 1
      hasAllRunning = row.facts.nodesDownAtEnd.isSuperset(of: row.facts.unreached(by: spread))
      var known: Set<NodeID> = []
      var steps: [(at: Elapsed, share: Double)] = []
      for event in run.timeline.events where event.kind == .learn && event.label == spread.what {
        guard known.insert(event.node).inserted else { continue }
        steps.append((event.time - run.zero, Double(known.count) / Double(nodes)))
      }
      self.steps = steps
      reached = known.count
    }

    /// One for each row.
    static func all(of data: ComparisonData, figure: String) throws(DiagramError) -> [Curve] {
      let item = item(of: data)
      let curves = data.rows.compactMap { Curve($0, item: item) }
      guard curves.count == data.rows.count else {
        throw .nothingToShow(figure: figure, reason: "not every run has news that nodes learn of")
      }
      return curves
    }

    /// "nodes that know “m2”".
    static func title(of data: ComparisonData) -> String {
      "nodes that know" + (item(of: data).map { " “\(Wording.tame($0, limit: 24))”" } ?? "")
    }

    /// Where runs have several items: of those that all have, the one that misses most nodes in any run, or else the first.
    private static func item(of data: ComparisonData) -> String? {
      let runs = data.rows.map(\.facts)
      let several = runs.filter(\.hasSeveralItems)
      let failing = several.compactMap { run in
        run.failingItem.map { (name: run.text($0.what), missed: run.unreached(by: $0).count) }
      }
      let names = failing.sorted { $0.missed > $1.missed }.map(\.name) + several.map { $0.text($0.spreads[0].what) }
      return names.first { name in runs.allSatisfy { run in run.spreads.contains { run.text($0.what) == name } } }
    }

    /// When it stops to rise.
    var last: Elapsed { steps.last?.at ?? .zero }

    /// Where it stops to rise, or else where an axis ends, and how many know then.
    func end(by edge: Elapsed) -> (at: Elapsed, known: Int) { (min(last, edge), steps.count { $0.at <= edge }) }
  }

  init(_ data: ComparisonData, _ options: FigureOptions, _ canvas: Canvas) throws(DiagramError) {
    curves = try Curve.all(of: data, figure: "spread")
    sheet = ComparisonSheet(data.torn(options, insteadOf: Self.reach(of: curves, options)), options, canvas)
    self.canvas = canvas
    labels = KeyedNames(
      curves.map(\.label), size: Metrics.labelSize, weight: .semibold, width: options.width / 3, canvas)
  }

  mutating func scene() -> Scene {
    let page = sheet.page
    var y = page.drawHeader(sheet.data.title, sheet.data.subtitle, on: &canvas)
    canvas.text(
      Curve.title(of: sheet.data), size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
      at: Point(page.left, y),
      Tag(.label))
    let axis = axis(page)
    let names = names(axis)
    let top = y + 40 + Self.labelLeading * Double(names.map(\.level).max() ?? 0)
    let bottom = top + Self.height
    drawGrid(axis, top: top, bottom: bottom)
    if let row = rowOfCuts {
      let window = (row.run.zero + Elapsed(microseconds: axis.low))...(row.run.zero + Elapsed(microseconds: axis.high))
      canvas.drawCutBars(
        row.facts.cuts, in: window, place: { axis.position($0 - row.run.zero) },
        bar: { Rect(minX: $0, minY: top - 9, maxX: $1, maxY: top - 4) })
    }
    for (index, curve) in curves.enumerated() { draw(curve, pen(index), axis, top: top, bottom: bottom) }
    axis.drawTears(from: top - 10, to: bottom, on: &canvas)
    for name in names { draw(name, axis, top: top, bottom: bottom) }
    canvas.drawAxis(axis.ticks, unit: axis.unit, along: axis.pieces, y: bottom, limit: page.right + 10)
    y = page.drawLegend(legend, from: bottom + 34, on: &canvas)
    y = NumbersTable(sheet).draw(from: y + 12, on: &canvas)
    y = page.drawSmallPrint(key, from: y + 6, on: &canvas)
    return sheet.finish(canvas, height: y + 6, [])
  }

  /// To a little beyond the last hearing of all: how long a run goes on in silence is no part of its spread.
  private static func reach(of curves: [Curve], _ options: FigureOptions) -> Int64 {
    let last = curves.map(\.last.microseconds).max() ?? 1
    return options.to?.microseconds ?? max(last * 21 / 20, (options.from?.microseconds ?? 0) + 1)
  }

  /// Where its axis begins, in microseconds: news that start late would be an upright line at the end of an empty plot.
  private var low: Int64 {
    let first = curves.compactMap(\.steps.first?.at.microseconds).min() ?? 0
    return sheet.options.from?.microseconds ?? max(min(2 * first - Self.reach(of: curves, sheet.options), first), 0)
  }

  private func axis(_ page: Page) -> SharedAxis {
    let (reach, start) = (Self.reach(of: curves, sheet.options), page.left + Self.axisRoom)
    guard !sheet.data.tears.isEmpty else {
      return SharedAxis(low: low, high: reach, start: start, end: page.right - 12)
    }
    return sheet.axis(from: start, to: sheet.rightmost)
  }

  private var key: String {
    let short = curves.filter { !$0.isWhole && !$0.hasAllRunning }
    let down = curves.filter { !$0.isWhole && $0.hasAllRunning }.map(\.label)
    let whose = down.count == curves.count ? "In every run" : "With \(Wording.join(down))"
    let missing =
      (down.isEmpty ? [] : ["\(whose), all hear but those that are down"])
      + short.map { curve in
        let some = "\(curve.nodes - curve.reached) of \(curve.nodes) nodes"
        return curve.isStillRising
          ? "\(curve.label) has yet to reach \(some) when its run ends" : "\(curve.label) leaves \(some) without it"
      }
    let (axis, zero) = (axis(sheet.page), rowOfCuts?.run.zero ?? .zero)
    let isSeen = (rowOfCuts?.facts.cuts ?? []).contains {
      ($0.stretch.from - zero).microseconds < axis.high && axis.low < ($0.stretch.to - zero).microseconds
    }
    let cuts =
      rowOfCuts != nil
      ? (isSeen ? "Hatched above the curves: the network is cut. " : "Not drawn: cuts of the network at other times. ")
      : sheet.data.rows.contains { !$0.facts.cuts.isEmpty }
        ? "Not drawn: cuts of the network, which differ between runs. " : ""
    let tears = sheet.data.wordsOnSkips.map { "Skipped: \($0). " }.joined()
    return (missing.isEmpty ? "" : missing.joined(separator: "; ") + ". ") + cuts + tears + labels.key
  }

  /// The longest run, where it has cuts and every other one has the same as long as it lasts.
  private var rowOfCuts: ComparisonData.Row? {
    func cuts(of row: ComparisonData.Row, until end: Elapsed) -> [Elapsed] {
      row.facts.cuts.filter { $0.stretch.from - row.run.zero < end }
        .flatMap { [$0.stretch.from - row.run.zero, min($0.stretch.to - row.run.zero, end)] }
    }
    let rows = sheet.data.rows
    guard let longest = rows.max(by: { $0.run.end < $1.run.end }), !longest.facts.cuts.isEmpty else { return nil }
    return rows.allSatisfy { cuts(of: $0, until: $0.run.end) == cuts(of: longest, until: $0.run.end) } ? longest : nil
  }

  // MARK: Curves

  private struct Pen {
    let color: Color
    let dash: [Double]
  }

  /// Five hues, and from the sixth on other dashes.
  private func pen(_ index: Int) -> Pen {
    let theme = canvas.theme
    let colors = [theme.append, theme.ask, theme.client, theme.yes, theme.fail]
    let dashes: [[Double]] = [[], [6, 3], [2, 2.5], [9, 3, 2, 3], [4, 2]]
    return Pen(color: colors[index % 5], dash: dashes[(index + index / 5) % 5])
  }

  /// Curves that end in one point are told apart by their dashes, also on paper without colour.
  private var legend: [Page.LegendEntry] {
    curves.enumerated().map { index, curve in
      let pen = pen(index)
      return Page.LegendEntry(words: labels[curve.label], swatchWidth: 26) { canvas, point in
        canvas.stroke(
          .line(point, point + Point(26, 0)), pen.color, width: 1.9, dash: pen.dash, Tag(.legend), in: .mark)
      }
    }
  }

  private mutating func draw(_ curve: Curve, _ pen: Pen, _ axis: SharedAxis, top: Double, bottom: Double) {
    var points: [Point] = []
    var share = 0.0
    for step in curve.steps where step.at.microseconds <= axis.high {
      let x = max(axis.position(step.at), axis.start)
      let y = bottom - (bottom - top) * share
      if let last = points.last, last.x == x {} else if !points.isEmpty { points.append(Point(x, y)) }
      share = step.share
      points.append(Point(x, bottom - (bottom - top) * share))
    }
    guard let last = points.last else { return }
    let end = min(axis.position(curve.end), axis.end)
    if end > last.x { points.append(Point(end, last.y)) }
    // No halo: where curves coincide, the one below shows in the gaps of the one on top.
    canvas.stroke(
      .polyline(points), pen.color, width: 1.9, dash: pen.dash, Tag(.lane, style: "coverage"), in: .message)
  }

  private mutating func drawGrid(_ axis: SharedAxis, top: Double, bottom: Double) {
    for (share, words) in [(0.0, "0"), (0.25, ""), (0.5, "50 %"), (0.75, ""), (1, "100 %")] {
      let y = bottom - (bottom - top) * share
      canvas.stroke(
        .line(Point(axis.start, y), Point(axis.end, y)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      guard !words.isEmpty else { continue }
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(axis.start - 7, y + 4), anchor: .end,
        tabular: true, Tag(.tick))
    }
  }

  // MARK: Names

  /// The name of a curve: where it stops to rise or leaves the plot, on a level above the plot on which it touches no other.
  private struct Name {
    let words: String
    let x: Double
    let left: Double
    let level: Int
    let share: Double
    let index: Int
  }

  private func names(_ axis: SharedAxis) -> [Name] {
    var placed: [Name] = []
    let ends = curves.map { $0.end(by: Elapsed(microseconds: axis.high)) }
    let order = curves.indices.sorted { (ends[$0].at, $0) < (ends[$1].at, $1) }
    // From left to right: the name of a later curve goes over the lines of earlier ones, never under a name.
    for index in order {
      let (curve, (at, known)) = (curves[index], ends[index])
      // Behind a tear, three digits may not tell one place from another.
      let when =
        sheet.data.tears.isEmpty
        ? "\(at)" : at.text(within: Elapsed(microseconds: Int64(min(4 / axis.scale, 1e18)) + 1))
      let words = "\(labels[curve.label]): \(known == curve.nodes ? "all" : "\(known) of \(curve.nodes)") at \(when)"
      let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
      let x = min(max(axis.position(at), axis.start), axis.end)
      // Left of its line or right of it, so that curves that end at one instant share a level.
      let sides = [x - width - 5, x + 5].filter { $0 >= sheet.page.left && $0 + width <= sheet.page.right }
      let left0 = max(sheet.page.left, min(x - width - 5, sheet.page.right - width))
      func isFree(_ level: Int, _ left: Double) -> Bool {
        placed.allSatisfy { other in
          let otherWidth = canvas.width(other.words, size: Metrics.labelSize, weight: .semibold)
          let isApart = left > other.left + otherWidth + 8 || other.left > left + width + 8
          // The line down to a curve must not cross a name below it.
          let crosses = other.level < level && other.left - 4 < x && x < other.left + otherWidth + 4
          let isCrossed = other.level > level && left - 4 < other.x && other.x < left + width + 4
          return other.level == level ? isApart && !isSpanned(other, x, left, width) : !crosses && !isCrossed
        }
      }
      let places = (0..<24).flatMap { level in (sides.isEmpty ? [left0] : sides).map { (level, $0) } }
      let (level, left) = places.first { isFree($0.0, $0.1) } ?? ((placed.map(\.level).max() ?? -1) + 1, left0)
      placed.append(
        Name(words: words, x: x, left: left, level: level, share: Double(known) / Double(curve.nodes), index: index))
    }
    return placed
  }

  /// Whether the line of one of two names on a level goes through the other.
  private func isSpanned(_ other: Name, _ x: Double, _ left: Double, _ width: Double) -> Bool {
    let otherWidth = canvas.width(other.words, size: Metrics.labelSize, weight: .semibold)
    return other.left - 3 < x && x < other.left + otherWidth + 3 || left - 3 < other.x && other.x < left + width + 3
  }

  private mutating func draw(_ name: Name, _ axis: SharedAxis, top: Double, bottom: Double) {
    let y = top - 14 - Self.labelLeading * Double(name.level)
    let end = bottom - (bottom - top) * name.share
    let color = pen(name.index).color
    canvas.stroke(
      .line(Point(name.x, y + 5), Point(name.x, end - 4)), canvas.theme.rule, width: 1, Tag(.connector), in: .band)
    canvas.fill(.circle(Point(name.x, end), radius: 3.4), color, Tag(.mark, style: "last node"), in: .mark)
    canvas.text(
      name.words, size: Metrics.labelSize, weight: .semibold, color: color, at: Point(name.left, y),
      halo: canvas.theme.paper, Tag(.label))
  }
}
