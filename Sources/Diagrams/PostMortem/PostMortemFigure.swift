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
    let hasWindow = options.from != nil || options.to != nil
    let hasAdditions = !options.annotations.isEmpty || options.compared != nil
    var options = options
    if !hasWindow,
      let troubled = hasAdditions ? facts.troubled : facts.underInquiry
    {
      (options.from, options.to) = (troubled.from, troubled.to)
    }
    let seen = options.seen(of: facts)
    let telling = PostMortemTelling(
      of: seen, maySurvey: options.enlargements && options.callouts && !hasWindow && !hasAdditions)
    var run = try DrawnRun(facts.timeline, facts, seen: seen, caption: telling.caption, options: options).withLearners
    run.showsDecisive = true
    // The row of the clients has what is done.
    if telling.subject != nil { run = run.withToldCommits }
    guard run.nodes.count <= mostLanes else { throw .tooManyLanes(run.nodes.count, limit: mostLanes) }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return PostMortemPage(run, telling, options, hasWindow: hasWindow, canvas).scene(canvas)
  }
}

/// Lays the page out: beside the plot where it is wide and they are few, below it otherwise, stand the causes.
private struct PostMortemPage {
  @Boxed private var whole: DrawnRun
  /// The part of it that is on the axis.
  @Boxed private var run: DrawnRun
  private let telling: PostMortemTelling
  private let options: FigureOptions
  private let lanes: PostMortemLanes
  private let time: TimeMap
  private let chain: CauseChain
  private let waterfall: Waterfall?
  private let signs: SignRows
  private let hasCausesBeside: Bool

  /// More causes would be far higher than the plot, and their discs need its width.
  private static let mostBeside = 6
  /// From this width on the page has two columns.
  private static let wide = 1_000.0
  private static let share = 0.58
  /// Between the notes of an author and the strip, in pixels.
  private static let roomOfLengths = 14.0

  /// - Parameter hasWindow: whether the user has said which time is to be drawn.
  init(_ whole: DrawnRun, _ telling: PostMortemTelling, _ options: FigureOptions, hasWindow: Bool, _ canvas: Canvas) {
    let prelude = whole.endOfStartUp
    let callouts = SpaceTimeFigure.callouts(whole, options).filter { callout in
      callout.isAuthors || prelude.map { callout.at > $0 } ?? true
    }
    var run = whole
    if let enlarged = telling.survey?.enlarged {
      run = whole.part(from: enlarged.lowerBound, to: enlarged.upperBound)
    } else if !hasWindow {
      run = PostMortemAxis.withoutStartUp(whole, before: callouts.map(\.at), options)
      if telling.subject != nil { run = PostMortemAxis.withoutQuietEnd(run, options) }
    }
    (self.whole, self.run, self.telling) = (whole, run, telling)
    self.options = options
    signs = SignRows(run, hasClients: false)
    let start = RightFrame.plotStart(run, canvas, titles: signs.titles + [ClientRow.title])
    waterfall = telling.survey.map {
      Waterfall(
        $0, of: PostMortemAxis.surveyed(whole, by: $0, options), from: start, to: options.width - Metrics.rightEnd)
    }
    let isEnlargedEnough = telling.survey == nil || (run.to - run.from) * 4 < whole.to - whole.from
    hasCausesBeside = options.width >= Self.wide && callouts.count <= Self.mostBeside && isEnlargedEnough
    time = PostMortemAxis.time(
      of: run, options, from: start,
      width: options.width * (hasCausesBeside ? Self.share : 1))
    chain = CauseChain(
      callouts, under: options.callouts ? telling.finding : nil, run.seen, time, quoting: options.quote)
    lanes = PostMortemLanes(of: run, telling, on: time, mayChoose: options.nodes.isEmpty)
  }

  private var order: [NodeID] { lanes.order }
  private var arrows: [Arrow] { lanes.arrows }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    // The subtitle names the time of which the numbers tell.
    let isPart =
      waterfall == nil && (whole.from > .zero || whole.to < whole.facts.end)
      && (run.to - run.from) * 10 < (whole.to - whole.from) * 9
    let words = Wording(run.facts)
    let drawn = "The axis runs from \(words.instant(run.from)) to \(words.instant(run.to))"
    let way =
      "\(isPart ? drawn : "Time runs right")\(time.folds.isEmpty ? "" : ", and is torn \(run.seen.faults.count > 1 ? "between incidents" : "where nothing changes")")."
    let subtitle = SpaceTimeFigure.subtitle(run, options, direction: way)
    // Above the strip there is room for the lengths of short standstills.
    var top = page.drawHeader(SpaceTimeFigure.headline(run, options), subtitle, on: &canvas) + 6
    top = waterfall?.draw(from: top, above: time, on: &canvas) ?? top
    var frame = frame(gap: RightFrame.overviewGap(order.count))
    var bottom = top
    if hasCausesBeside {
      bottom = chain.draw(
        from: top, left: frame.time.end + 40 + PostMortemAxis.overhang(of: run), right: page.right, page, on: &canvas)
      frame = self.frame(gap: gap(of: frame, from: top, until: bottom, page, canvas))
    }
    var (panel, strip, plotEnd) = drawPlot(frame, from: top, page, on: &canvas)
    if let other = options.compared, let counter = CounterStrip(other, under: run, frame.time) {
      plotEnd = counter.draw(from: plotEnd + 10, page, on: &canvas)
    }
    if !hasCausesBeside {
      bottom = chain.draw(
        from: plotEnd + 18, left: page.left, right: page.right, inTwoColumns: options.width >= Self.wide, page,
        on: &canvas)
    }
    var y = NumberRow(run.seen.keyNumbers).draw(from: max(plotEnd, bottom) + 12, page, on: &canvas)
    var legend =
      Legend.entries([panel], on: canvas) + (waterfall?.clients ?? ClientRow(run, time)).legend
      + signs.legend(time, canvas.theme)
    legend += panel.legendOfBriefLeads + panel.legendOfVotes
    if let entry = (waterfall?.strip ?? strip).unprovenEntry(canvas.theme) { legend.append(entry) }
    if let entry = leftOut { legend.append(entry) }
    y = page.drawLegend(legend, from: y + 10, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, run, options, height: y, account: run.account(of: [panel], with: arrows), panels: [panel], of: whole,
      saying: telling.sayings.isEmpty ? nil : telling.sayings)
  }

  private func frame(gap: Double) -> RightFrame {
    var frame = RightFrame(run, order: order, time: time, gap: gap)
    frame.bystanders = lanes.bystanders
    frame.hasDiscsBesideWalls = telling.subject != nil && run.seen.cuts.count == 1
    return frame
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
    if waterfall == nil { strip.drawLengths(above: first, on: &canvas) }
    let spent = options.callouts ? telling.finding?.times ?? [] : []
    var y = DimensionRow(spent, time, canvas).draw(from: first + strip.height, on: &canvas)
    y = MemberRow(run, frame.time).draw(from: y, on: &canvas)
    if waterfall == nil { y = ClientRow(run, frame.time).draw(from: y, on: &canvas) }
    y = CutRow(story: run, order: order, time: frame.time).draw(from: y, isUnderStrip: false, on: &canvas)
    y = OverlapRow(run, time, canvas).draw(from: y, on: &canvas)
    y = signs.draw(from: y, frame.time, on: &canvas)
    var style = Panel.Style(
      paper: canvas.theme.paper, ribbon: Metrics.rightRibbon, isOverview: true, labels: .rare, labelsWithTerm: true,
      hasClients: false, tearsFrom: first - 4)
    style.isOfPostMortem = true
    style.overhang = PostMortemAxis.overhang(of: run)
    (style.terms, style.dottedVotes) = (lanes.terms, lanes.dottedVotes)
    let (panel, bottom) = frame.drawPanel(
      style, arrows, chain.discs, from: y, page, on: &canvas)
    panel.drawBriefLeads(on: &canvas)
    annotations.draw(from: top, to: bottom - 26, on: &canvas)
    if style.overhang > 0 { drawEnd(from: first, to: bottom - 26, on: &canvas) }
    shadeSubject(from: first, to: bottom - 26, on: &canvas)
    for along in panel.ticks {
      canvas.stroke(
        .line(Point(along, first), Point(along, bottom - 26)),
        canvas.theme.hair.opacity(0.5).over(canvas.theme.paper), width: 1,
        Tag(.grid), in: .ground)
    }
    return (panel, strip, bottom)
  }

  /// Carries what is proven of the longest interruption from the strip down through the lanes.
  private func shadeSubject(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    guard let subject = telling.subject, !subject.isStartUp, waterfall == nil,
      telling.finding != nil || telling.interruptions.count == 1
    else { return }
    let (from, to) = (subject.begins?.upperBound ?? subject.from, subject.ends?.lowerBound ?? subject.to)
    let rect = Rect(minX: time.position(from), minY: top, maxX: time.position(max(from, to)), maxY: bottom)
    guard rect.width >= 6 else { return }
    canvas.shade(rect, Tag(.panel, style: "longest interruption"))
  }

  /// Says why nothing follows the signs at the edge.
  private func drawEnd(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    guard run.to == run.facts.header.end else { return }
    canvas.stroke(
      .line(Point(time.end, top), Point(time.end, bottom)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
    let words = run.facts.isImported ? ["logs", "end"] : ["run", "ends"]
    for (word, baseline) in zip(words, [top + 6, top + 19]) {
      canvas.text(
        word, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.end + 6, baseline), Tag(.stripText))
    }
  }

  private var leftOut: Page.LegendEntry? {
    // As the subtitle counts them.
    let count = Set(whole.arrows.filter { $0.start >= whole.from || $0.fate == .unsent }.map(\.message)).subtracting(
      arrows.map(\.message)
    ).count
    let drawn = whole.seen.cuts.count + whole.seen.outages.count { waterfall == nil || $0.stretch.meets(run.window) }
    let faults = options.nodes.isEmpty ? whole.facts.faults.count - drawn : 0
    let shown = waterfall?.run ?? run
    let ends = (shown.from > whole.from ? ["the start-up"] : []) + (shown.to < whole.to ? ["a quiet end"] : [])
    let counts = [(faults, "other fault"), (count, "message")].filter { $0.0 > 0 }
    let steps = options.callouts ? telling.leftOut : nil
    let parts = ends + [steps].compactMap(\.self) + counts.map { Wording.count($0, $1, digits: true) }
    guard !parts.isEmpty else { return nil }
    let total = ends.count + faults + count + (steps == nil ? 0 : telling.stepsLeftOut)
    let words = "\(Wording.join(parts)) \(total == 1 ? "is" : "are") not drawn"
    return Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }
  }
}
