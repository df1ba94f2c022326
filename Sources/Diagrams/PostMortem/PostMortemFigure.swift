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
    if options.from == nil, options.to == nil,
      let troubled = (options.annotations.isEmpty ? facts.aroundInterruptions : nil) ?? facts.troubled
    {
      (options.from, options.to) = (troubled.from, troubled.to)
    }
    let seen = options.seen(of: facts)
    let telling = PostMortemTelling(of: seen)
    var run = try DrawnRun(facts.timeline, facts, seen: seen, caption: telling.caption, options: options)
    run.showsDecisive = true
    // The row of the clients has what is done.
    if telling.subject != nil { run = run.withToldCommits }
    guard run.nodes.count <= mostLanes else { throw .tooManyLanes(run.nodes.count, limit: mostLanes) }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return PostMortemPage(run, telling, options, canvas).scene(canvas)
  }
}

/// Lays the page out: beside the plot where it is wide, below it otherwise, stand the causes.
private struct PostMortemPage {
  @Boxed private var whole: DrawnRun
  /// The part of it that is on the axis.
  @Boxed private var run: DrawnRun
  private let telling: PostMortemTelling
  private let options: FigureOptions
  private let order: [NodeID]
  private let time: TimeMap
  private let chain: CauseChain
  private let arrows: [Arrow]
  private let signs: SignRows

  /// From this width on the causes stand beside the plot.
  private static let wide = 1_000.0
  private static let share = 0.58
  /// Between the notes of an author and the strip, in pixels.
  private static let roomOfLengths = 14.0

  init(_ whole: DrawnRun, _ telling: PostMortemTelling, _ options: FigureOptions, _ canvas: Canvas) {
    let prelude = whole.endOfStartUp
    let callouts = SpaceTimeFigure.callouts(whole, options).filter { callout in
      callout.isAuthors || prelude.map { callout.at > $0 } ?? true
    }
    let run = Self.withoutStartUp(whole, before: callouts.map(\.at), options)
    (self.whole, self.run, self.telling) = (whole, run, telling)
    self.options = options
    signs = SignRows(run, hasClients: false)
    time = Self.time(
      of: run, options, from: RightFrame.plotStart(run, canvas, titles: signs.titles + [ClientRow.title]))
    chain = CauseChain(
      callouts, under: options.callouts ? telling.finding : nil, run.seen, time, quoting: options.quote)
    let (decisive, given) = (DecisiveArrows(in: run), LaneOrder.arranged(run.nodes, cuts: run.facts.cuts.map(\.sides)))
    order = options.nodes.isEmpty ? decisive.lanes(given) : given
    // A line that ends nowhere, or a request that comes to nothing, says less than the step that tells of it.
    let lines = time.withoutFolded(run.arrows).filter { arrow in
      telling.subject == nil || arrow.fate != .unseen && (arrow.isLost || decisive.part(of: arrow) != .request)
    }
    arrows = decisive.chosen(among: lines, on: order, time)
  }

  /// From a little before the first thing that matters, where a leader is in office by then; all of a window that is asked for.
  private static func withoutStartUp(_ run: DrawnRun, before told: [Instant], _ options: FigureOptions) -> DrawnRun {
    let seen = run.seen
    guard seen.needsLeader, run.facts.troubled?.from ?? .zero == run.from,
      seen.endOfUndisturbedStartUp != nil || run.from > .zero,
      let first = (told + seen.faults.map(\.from) + seen.requests.map(\.at) + options.annotations.map(\.at)).min(),
      let lead = seen.leaderships.last(where: { $0.stretch.from < first }), !lead.stretch.isEarlier
    else { return run }
    let margin = Elapsed(microseconds: (run.to - first).microseconds / 6)
    let earliest = seen.faults.compactMap(\.begins?.lowerBound).reduce(first, min)
    let from = max(lead.stretch.from + .microseconds(1), earliest - margin)
    return (first - from) * 6 >= margin && from < first ? run.part(from: from, to: run.to) : run
  }

  /// Room behind the axis for the signs of what happens in its last moment, as when logs end with the recovery; in pixels.
  private static func overhang(of run: DrawnRun) -> Double {
    (run.changes + run.caption.callouts.map(\.at)).contains { (run.to - $0) * 30 < run.to - run.from } ? 26 : 0
  }

  /// Torn only where standstills would be slivers, and no other run shares the axis: that has its own elsewhere.
  private static func time(of run: DrawnRun, _ options: FigureOptions, from start: Double) -> TimeMap {
    let width = (options.width >= wide ? options.width * share : options.width) - overhang(of: run)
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
    let way =
      "Time runs right\(time.folds.isEmpty ? "" : ", and is torn between incidents")."
    let subtitle = SpaceTimeFigure.subtitle(run, options, direction: way)
    // Above the strip there is room for the lengths of short standstills.
    let top = page.drawHeader(SpaceTimeFigure.headline(run, options), subtitle, on: &canvas) + 6
    var frame = frame(gap: RightFrame.overviewGap(order.count))
    var bottom = top
    if isWide {
      bottom = chain.draw(
        from: top, left: frame.time.end + 40 + Self.overhang(of: run), right: page.right, page, on: &canvas)
      frame = self.frame(gap: gap(of: frame, from: top, until: bottom, page, canvas))
    }
    var (panel, strip, plotEnd) = drawPlot(frame, from: top, page, on: &canvas)
    if let other = options.compared, let counter = CounterStrip(other, under: run, frame.time) {
      plotEnd = counter.draw(from: plotEnd + 10, page, on: &canvas)
    }
    if !isWide {
      bottom = chain.draw(
        from: plotEnd + 18, left: page.left, right: page.right, page, on: &canvas)
    }
    var y = NumberRow(run.seen.keyNumbers).draw(from: max(plotEnd, bottom) + 12, page, on: &canvas)
    var legend =
      Legend.entries([panel], on: canvas) + ClientRow(run, time).legend(canvas.theme) + signs.legend(time, canvas.theme)
    if let entry = strip.unprovenEntry(canvas.theme) { legend.append(entry) }
    if let entry = leftOut { legend.append(entry) }
    y = page.drawLegend(legend, from: y + 10, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, run, options, height: y, account: run.account(of: [panel], with: arrows), panels: [panel], of: whole,
      saying: telling.sayings.isEmpty ? nil : telling.sayings)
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
    let first = top + (annotations.height == 0 ? 0 : annotations.height + Self.roomOfLengths)
    strip.draw(from: first, on: &canvas)
    strip.drawLengthsOfSlivers(above: first, on: &canvas)
    var y = MemberRow(run, frame.time).draw(from: first + strip.height, on: &canvas)
    y = ClientRow(run, frame.time).draw(from: y, on: &canvas)
    y = CutRow(story: run, order: order, time: frame.time).draw(from: y, isUnderStrip: false, on: &canvas)
    y = OverlapRow(run, time, canvas).draw(from: y, on: &canvas)
    y = signs.draw(from: y, frame.time, on: &canvas)
    var style = Panel.Style(
      paper: canvas.theme.paper, ribbon: Metrics.rightRibbon, isOverview: true, labels: .rare, labelsWithTerm: true,
      hasClients: false, tearsFrom: first - 4)
    style.datesFaults = true
    style.overhang = Self.overhang(of: run)
    if telling.subject != nil, run.seen.faults.count > 3, !run.facts.isImported { style.terms = .ofCandidates }
    let (panel, bottom) = frame.drawPanel(
      style, arrows, chain.discs, from: y, page, on: &canvas)
    annotations.draw(from: top, to: bottom - 26, on: &canvas)
    shadeSubject(from: first, to: bottom - 26, on: &canvas)
    for along in panel.ticks {
      canvas.stroke(
        .line(Point(along, first), Point(along, bottom - 26)),
        canvas.theme.hair.opacity(0.5).over(canvas.theme.paper), width: 1,
        Tag(.grid), in: .ground)
    }
    return (panel, strip, bottom)
  }

  /// Carries the longest interruption from the strip down through the lanes.
  private func shadeSubject(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    guard let subject = telling.subject else { return }
    let rect = Rect(minX: time.position(subject.from), minY: top, maxX: time.position(subject.to), maxY: bottom)
    guard rect.width >= 6 else { return }
    canvas.fill(.rect(rect), canvas.theme.panel, Tag(.panel, style: "longest interruption"), in: .ground)
  }

  private var leftOut: Page.LegendEntry? {
    let count = Set(whole.arrows.map(\.message)).subtracting(arrows.map(\.message)).count
    let parts =
      (run.from > whole.from ? ["the start-up"] : [])
      + (count > 0 ? [Wording.count(count, "message", digits: true)] : [])
    guard !parts.isEmpty else { return nil }
    let words = "\(Wording.join(parts)) \(parts.count == 1 && count <= 1 ? "is" : "are") not drawn"
    return Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }
  }
}
