import Facts
import Scenes
import Telling
import Timelines

/// What replicas hold in one stretch of a run, in the form that suits it: from the strips on top to the axis.
struct ContentsPanel {
  @Boxed private(set) var story: DrawnRun
  let facts: Replication
  let frame: RightFrame
  private let page: Page
  let words: ConvergenceTelling
  /// Of all the picture: those outside of this panel stand in its overview.
  let callouts: [Callout]
  /// Nil where replicas are only counted.
  private let rows: ContentRows?
  /// At most one of them takes the place of the rows.
  private let growth: GrowthChart?
  let blocks: KeyBlocks?
  private let holders: HolderCharts?
  private let annotations: AnnotationRow
  /// Those of an enlargement of lost writes, beside which others may differ too; otherwise nil.
  private let onlyKeys: [KeyHistory]?

  /// More replicas than these are counted.
  static let mostReplicas = 60

  init(
    _ run: DrawnRun, part: ClosedRange<Instant>? = nil, _ facts: Replication, _ histories: [KeyHistory],
    _ words: ConvergenceTelling,
    _ options: FigureOptions, _ canvas: Canvas
  ) {
    let story = part.map { run.part(from: $0.lowerBound, to: $0.upperBound) } ?? run
    self.story = story
    self.facts = facts
    self.words = words
    onlyKeys = part == nil || words.losses.isEmpty ? nil : histories
    let page = Page(options)
    let isCounted = !facts.isPartial && story.nodes.count > Self.mostReplicas
    let order = isCounted ? [] : LaneOrder.arranged(story.nodes, cuts: story.cutsInWindow.map(\.sides))
    let rows = isCounted ? nil : ContentRows(story, facts, histories, order: order, page: page, canvas)
    let growth = part == nil && !facts.isPartial ? rows.flatMap { GrowthChart($0, order: order) } : nil
    let callouts = options.printed(words.remarks(among: SpaceTimeFigure.callouts(run, options))).filter { callout in
      run.contains(callout.at) && callout.node.map(story.nodes.contains) ?? true
    }
    let told = callouts.compactMap(words.key)
    let chief =
      words.chiefKey
      ?? histories.map(\.key).first { key in 2 * told.count { $0 == run.timeline.text(key) } > told.count }
    let blocks =
      growth == nil
      ? KeyBlocks(story, histories, order: order, isPartial: facts.isPartial, chief: chief, page: page, canvas)
      : nil
    let holders = growth == nil && blocks == nil ? HolderCharts(story, histories, page: page, canvas) : nil
    (self.page, self.growth, self.blocks, self.holders) = (page, growth, blocks, holders)
    self.rows = holders == nil ? rows : nil
    self.callouts = callouts
    let whole = RightFrame(
      story, order: order, from: story.from, to: story.to,
      start: growth?.start(on: page) ?? blocks?.start ?? holders?.start ?? max(rows?.start ?? 0, CountChart.start),
      width: options.width - (blocks?.endWidth ?? 0), gap: (rows?.height ?? 0) + (order.count <= 9 ? 18 : 12))
    let time = whole.time.folded(
      aroundChangesOf: facts, in: story,
      marked: callouts.map(\.at) + options.annotations.map(\.at) + (blocks?.marked ?? []),
      lastWidth: blocks?.lastWidth ?? 0)
    annotations = AnnotationRow(options.annotations, story, time, canvas)
    frame = RightFrame(story, order: order, time: time, gap: whole.gap)
  }

  /// Returns the y of its axis.
  func draw(from start: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) -> Double {
    // A remark stands at the block of its key, or at the rows of its replica.
    let discs = Dictionary(grouping: Discs.each(of: callouts).filter { story.contains($0.at) }) { disc -> Int? in
      let callout = callouts[disc.first - 1]
      if isByReplica { return disc.node.flatMap(frame.order.firstIndex) }
      return blocks?.row(of: callout, key: words.key(of: callout))
        ?? words.key(of: callout).flatMap { holders?.row(of: $0) }
    }
    var y = drawStrips(from: start + annotations.height, on: &canvas)
    if let above = discs[nil] {
      _ = frame.drawDiscs(above, y: y + 17, reach: 15, page, on: &canvas)
      y += 20
    }
    let top = y + 12
    y = drawContents(discs, from: y, &drawn, on: &canvas)
    // Where every key has its rows, they show how many differ.
    if keysLeftOut > 0 { y = differingKeys.draw(from: y, on: &canvas) + 8 }
    annotations.draw(from: start, to: y, on: &canvas)
    return drawTime(from: top, to: y, sparing: drawn.headings, on: &canvas)
  }

  /// The names for which numbers stand.
  var key: [KeyEntry] { [growth?.key, blocks?.key, holders?.key, rows?.names.key].compactMap(\.self).first ?? [] }

  /// Whether it can be drawn: keys that lie on some nodes have no form but blocks, in which a change needs a pixel or two.
  var fits: Bool { blocks?.changesOfBusiest ?? 0 <= Int(frame.time.end - frame.time.start) / 2 }

  private var isByReplica: Bool { rows != nil && growth == nil && blocks == nil }
  /// Whether it counts the items of a set, which takes no room for each write.
  var showsGrowth: Bool { growth != nil }

  private var keysLeftOut: Int { blocks?.keysLeftOut ?? holders?.keysLeftOut ?? rows?.keysLeftOut ?? 0 }

  /// In the one form that the figure has; returns the y below.
  private func drawContents(
    _ discs: [Int?: [Discs.Disc]], from top: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> Double {
    if let growth { return growth.draw(frame.time, page, from: top, &drawn, on: &canvas) }
    guard
      let bottom = blocks?.draw(frame, of: facts, discs: discs, from: top, &drawn, on: &canvas)
        ?? holders?.draw(frame, discs: discs, from: top, &drawn, on: &canvas)
    else { return rows.map { draw($0, discs, from: top, &drawn, on: &canvas) } ?? drawCounts(from: top, on: &canvas) }
    if blocks?.walledCuts.isEmpty == false { return bottom }
    // A cut lies behind all keys, so that it is seen what happened meanwhile.
    for cut in story.cuts(on: frame.time).singles {
      let ends = [max(cut.stretch.from, story.from), min(cut.stretch.to, story.to)].map(frame.time.position)
      let band = Rect(minX: ends[0], minY: top - LeaderStrip.air - 3, maxX: ends[1], maxY: bottom - 4)
      canvas.fill(.rect(band), canvas.theme.failFill.opacity(0.4), Tag(.panel, style: "cut"), in: .ground)
    }
    return bottom
  }

  /// When all agree, and the cuts that the rows do not show; returns the y below.
  private func drawStrips(from top: Double, on canvas: inout Canvas) -> Double {
    let time = frame.time.seamless
    var y = top
    if blocks?.haveOwnStrips != true {
      let strip = DivergenceStrip(
        story: story, facts: facts, keys: onlyKeys, time: time, recovery: words.recovery,
        title: onlyKeys == nil ? "all" : "below")
      y = strip.draw(from: top, on: &canvas)
      Slits(time: frame.time).drawNotches(from: y - Metrics.stripHeight, to: y, on: &canvas)
    }
    if blocks?.walledCuts.isEmpty == false { return y }
    // A row with only some of the cuts would seem to have them all.
    let unwalled = CutRow(story: story, order: isByReplica ? frame.order : [], time: time)
    let cuts = unwalled.isEmpty ? unwalled : CutRow(story: story, order: [], time: time)
    return cuts.draw(from: y + (cuts.isEmpty ? 0 : 4), isUnderStrip: false, on: &canvas)
  }

  /// "not drawn: the first 20 s and the last 3 min, without change", where the axis leaves these out.
  var quietEnds: [String] {
    guard let first = frame.time.windows.first?.from, let last = frame.time.windows.last?.to else { return [] }
    let ends = [("first", first - story.from), ("last", story.to - last)].filter { $1 > .zero }.map {
      "the \($0) \($1)"
    }
    return ends.isEmpty ? [] : ["not drawn: \(ends.joined(separator: " and ")), without change"]
  }

  /// What the legend says to be left out.
  var omissions: [String] {
    if let holders { return holders.omissions }
    guard let rows else { return ["All replicas are counted; --nodes draws what up to \(Self.mostReplicas) hold."] }
    if let blocks { return blocks.omissions }
    return rows.keysLeftOut > 0 ? ["\(Wording.count(rows.keysLeftOut, "key")) only in the row of all keys"] : []
  }

  /// Rows and walls, and the `discs` of each lane; returns the y below.
  private func draw(
    _ rows: ContentRows, _ discs: [Int?: [Discs.Disc]], from top: Double, _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  )
    -> Double
  {
    let half = rows.height / 2
    // Discs that push each other aside need room for the ties to their instants.
    let reaches = discs.mapValues { own in
      let places = own.map { frame.time.position($0.at) }
      return zip(places, places.dropFirst(2)).contains { $1 - $0 < 38 } ? 26.0 : 12
    }
    let bars = frame.order.indices.map { (before: half + (reaches[$0].map { $0 + 12 } ?? 2), behind: half + 2) }
    let axes = frame.axes(firstLane: top + 14 + bars[0].before, bars: bars)
    for (lane, middle) in axes.positions.enumerated() {
      guard let own = discs[lane], let reach = reaches[lane] else { continue }
      _ = frame.drawDiscs(own, y: middle - half - reach, reach: reach, page, on: &canvas)
      drawn.headings.append((middle - half - reach - 11)...(middle - half - 2))
    }
    let y = (axes.positions.last ?? top) + half + 10
    let style = Panel.Style(
      paper: canvas.theme.paper, ribbon: half, isOverview: true, labels: .none, labelsWithTerm: false)
    let area = Rect(minX: frame.time.start, minY: top, maxX: frame.time.end, maxY: y)
    let panel = Panel(story, axes: axes, style: style, arrows: [], area: area, canvas: canvas)
    panel.drawWalls(on: &canvas)
    rows.draw(axes, &drawn, on: &canvas)
    return y
  }

  private var differingKeys: CountChart {
    CountChart(title: ["keys that", "differ"], steps: facts.differing.map { ($0.at, $0.count) }, frame: frame)
  }

  /// The tears through all rows but the `headings`, and the axis below them, whose y it returns.
  private func drawTime(
    from top: Double, to bottom: Double, sparing headings: [ClosedRange<Double>], on canvas: inout Canvas
  ) -> Double {
    let slits = Slits(time: frame.time)
    slits.draw(through: Intervals.gaps(in: top...max(bottom - 4, top), without: headings), on: &canvas)
    let y = slits.drawLengths(from: bottom + (frame.time.folds.isEmpty ? 0 : 2), on: &canvas)
    let axes = Axes(orientation: .right, time: frame.time, lanes: [], positions: [])
    TimeAxis(story: story, axes: axes, numbersEveryWindow: true, isDense: true).draw(at: y, on: &canvas)
    return y
  }

  /// How many replicas hold what; returns the y below.
  private func drawCounts(from top: Double, on canvas: inout Canvas) -> Double {
    let camps = facts.camps
    let charts = [
      CountChart(title: ["replicas", "unlike most"], steps: camps.map { ($0.at, $0.dissenters) }, frame: frame),
      CountChart(
        title: ["different", "contents"], steps: [(.zero, 1)] + camps.map { ($0.at, $0.count) }, frame: frame),
      differingKeys,
    ]
    var y = top
    for chart in charts { y = chart.draw(from: y + 12, on: &canvas) }
    return y + 8
  }
}

extension DrawnRun {
  /// Whether it is only a part of what its picture tells of.
  var isEnlargement: Bool { from > seen.begin || to < seen.end }
  /// For what a replica holds before it learns anything: no event tells the value of a key that is preloaded.
  func wordsOfBlank(in row: ContentRow) -> String { facts.isPreloaded(row.title) ? "as at first" : "no value" }
  var cutsInWindow: [Cut] { facts.cuts.filter { $0.stretch.meets(window) } }
  var outagesInWindow: [Outage] { facts.outages.filter { $0.stretch.meets(window) } }
}
