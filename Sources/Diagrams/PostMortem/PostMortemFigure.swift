import Facts
import Scenes
import Telling
import Timelines

/// One page about an outage: whether writes were possible, how clients fared, what the nodes did, the causes in order with the
/// lines of the logs that say so, and what it cost.
enum PostMortemFigure {
  static let narrowest = 520.0
  static let mostLanes = 15

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    var options = options
    if options.from == nil, options.to == nil, let troubled = facts.troubled {
      (options.from, options.to) = (troubled.from, troubled.to)
    }
    var run = try DrawnRun(facts.timeline, facts, options: options)
    run.showsDecisive = true
    run.caption.callouts = run.seen.withDiscards(run.caption.callouts)
    guard run.nodes.count <= mostLanes else { throw .tooManyLanes(run.nodes.count, limit: mostLanes) }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return PostMortemPage(run, options, canvas).scene(canvas)
  }
}

/// Lays the page out: beside the plot where it is wide, below it otherwise, stand the causes.
private struct PostMortemPage {
  @Boxed private var run: DrawnRun
  private let options: FigureOptions
  private let order: [NodeID]
  private let time: TimeMap
  private let chain: CauseChain
  private let arrows: [Arrow]
  private let signs: SignRows

  /// From this width on the causes stand beside the plot.
  private static let wide = 1_000.0
  private static let share = 0.62

  init(_ run: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    self.run = run
    self.options = options
    signs = SignRows(run, hasClients: false)
    time = Self.time(
      of: run, options, from: RightFrame.plotStart(run, canvas, titles: signs.titles + [ClientRow.title]))
    let prelude = run.endOfStartUp
    let callouts = SpaceTimeFigure.callouts(run, options).filter { callout in
      callout.isAuthors || prelude.map { callout.at > $0 } ?? true
    }
    chain = CauseChain(callouts, run.seen, time, quoting: options.quote)
    let (decisive, given) = (DecisiveArrows(in: run), LaneOrder.arranged(run.nodes, cuts: run.facts.cuts.map(\.sides)))
    order = options.nodes.isEmpty ? decisive.lanes(given) : given
    arrows = decisive.chosen(among: time.withoutFolded(run.arrows), on: order, time)
  }

  /// Torn only where standstills would be slivers, and no other run shares the axis: that has its own elsewhere.
  private static func time(of run: DrawnRun, _ options: FigureOptions, from start: Double) -> TimeMap {
    let width = options.width >= wide ? options.width * share : options.width
    if options.compared == nil, let longest = run.longestStandstill, longest.length * 40 < run.to - run.from,
      let torn = TimeMap(
        incidentsOf: run, marked: options.annotations.map(\.at), start: start, length: width - Metrics.rightEnd - start)
    {
      return torn
    }
    return RightFrame(run, order: run.nodes, from: run.from, to: run.to, start: start, width: width, gap: 0).time
  }

  private var isWide: Bool { options.width >= Self.wide }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let way = "Time runs right\(time.folds.isEmpty ? "" : ", and is torn between incidents")."
    let subtitle = SpaceTimeFigure.subtitle(run, options, direction: way)
    // Above the strip there is room for the lengths of short standstills.
    let top = page.drawHeader(SpaceTimeFigure.headline(run, options), subtitle, on: &canvas) + 6
    var frame = frame(gap: RightFrame.overviewGap(order.count))
    var bottom = top
    if isWide {
      bottom = chain.draw(from: top, left: frame.time.end + 40, right: page.right, columns: 1, page, on: &canvas)
      frame = self.frame(gap: gap(of: frame, from: top, until: bottom, page, canvas))
    }
    var (panel, strip, plotEnd) = drawPlot(frame, from: top, page, on: &canvas)
    if let other = options.compared, let counter = CounterStrip(other, under: run, frame.time) {
      plotEnd = counter.draw(from: plotEnd + 10, page, on: &canvas)
    }
    if !isWide {
      bottom = chain.draw(
        from: plotEnd + 14, left: page.left, right: page.right,
        columns: chain.discs.count == 3 && options.width >= 700 ? 3 : 2, page, on: &canvas)
    }
    var y = NumberRow(run.seen.keyNumbers).draw(from: max(plotEnd, bottom) + 12, page, on: &canvas)
    var legend =
      Legend.entries([panel], on: canvas) + ClientRow(run, time).legend(canvas.theme) + signs.legend(time, canvas.theme)
    if let entry = strip.unprovenEntry(canvas.theme) { legend.append(entry) }
    if let entry = leftOut { legend.append(entry) }
    y = page.drawLegend(legend, from: y + 10, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, run, options, height: y, account: run.account(of: [panel], with: arrows), panels: [panel])
  }

  private func frame(gap: Double) -> RightFrame {
    RightFrame(run, order: order, time: time, gap: gap)
  }

  /// A distance between lanes at which the plot is as high as the causes beside it, if it need not be too wide for that.
  private func gap(
    of frame: RightFrame, from top: Double, until bottom: Double, _ page: Page, _ canvas: Canvas
  ) -> Double {
    var trial = canvas
    let end = drawPlot(frame, from: top, page, on: &trial).2
    return min(max(frame.gap, frame.gap + (bottom - end) / Double(max(order.count - 1, 1))), 1.6 * frame.gap)
  }

  /// Draws the rows about writes and clients, and the lanes; returns the y below the axis.
  private func drawPlot(
    _ frame: RightFrame, from top: Double, _ page: Page, on canvas: inout Canvas
  ) -> (Panel, LeaderStrip, Double) {
    let annotations = AnnotationRow(options.annotations, run, frame.time, canvas)
    let strip = LeaderStrip(story: run, time: frame.time)
    strip.draw(from: top + annotations.height, on: &canvas)
    if annotations.height == 0 { strip.drawLengthsOfSlivers(above: top, on: &canvas) }
    var y = MemberRow(run, frame.time).draw(from: top + annotations.height + strip.height, on: &canvas)
    y = ClientRow(run, frame.time).draw(from: y, on: &canvas)
    y = CutRow(story: run, order: order, time: frame.time).draw(from: y, isUnderStrip: false, on: &canvas)
    y = OverlapRow(run, time, canvas).draw(from: y, on: &canvas)
    y = signs.draw(from: y, frame.time, on: &canvas)
    let style = Panel.Style(
      paper: canvas.theme.paper, ribbon: Metrics.rightRibbon, isOverview: true, labels: .rare, labelsWithTerm: true,
      hasClients: false, tearsFrom: top + annotations.height - 4)
    let (panel, bottom) = frame.drawPanel(
      style, arrows, chain.discs, from: y, page, on: &canvas)
    annotations.draw(from: top, to: bottom - 26, on: &canvas)
    for along in panel.ticks {
      canvas.stroke(
        .line(Point(along, top + annotations.height), Point(along, bottom - 26)),
        canvas.theme.hair.opacity(0.5).over(canvas.theme.paper), width: 1,
        Tag(.grid), in: .ground)
    }
    return (panel, strip, bottom)
  }

  private var leftOut: Page.LegendEntry? {
    let count = Set(run.arrows.map(\.message)).subtracting(arrows.map(\.message)).count
    guard count > 0 else { return nil }
    let words = "\(count.formattedWithSeparators) \(count == 1 ? "message is" : "messages are") not drawn"
    return Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }
  }
}
