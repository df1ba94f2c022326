import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// How one item spreads: who told whom first as a tree, how many know, what messages were good for, and when every
/// node first heard.
///
/// Up to 80 nodes the discs of the tree have names, up to 250 they have none; beyond that, and where a tree would be too
/// deep for the page, the plots take its place. Where nodes reach only their neighbours, a map of them stands for the tree.
/// The tree is radial where its rings have room, and has a column for each round otherwise. A handful of nodes without rounds
/// have a lane each, with every message.
enum SpreadFigure {
  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let timeline = facts.timeline
    guard options.width >= 360 else { throw .tooNarrow(width: options.width, minimum: 360) }
    let data = try SpreadData(
      timeline, facts, options, mostRows: SpreadMetrics.mostRows, width: options.width / 2 - 60)
    return SpreadPage(data, options).scene(Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect]))
  }
}

/// The page of one spread.
struct SpreadPage {
  let data: SpreadData
  let options: FigureOptions
  private let page: Page
  /// What can be seen in the part that is drawn.
  @Boxed private var seen: RunFacts
  private let telling: SpreadTelling
  private let expectation: SpreadExpectation

  init(_ data: SpreadData, _ options: FigureOptions) {
    self.data = data
    self.options = options
    page = Page(options)
    seen = data.seen
    telling = data.seen.telling(of: data.seenSpread, by: data.method)
    expectation = data.facts.expectation(of: data.spread, by: data.method)
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let top = page.drawHeader(options.headline ?? telling.headline, subtitle, on: &canvas)
    let map = map(canvas)
    let lanes = map == nil ? SpreadLanes(data, page, canvas) : nil
    let panel = map == nil && lanes == nil ? treePanel(canvas) : nil
    var bottom =
      map.map { draw($0, from: top, on: &canvas) } ?? lanes.map { draw($0, from: top, on: &canvas) }
      ?? draw(panel, from: top, on: &canvas)
    let entries = panel.map { $0.legend(canvas.theme) + SpreadLegend.entries(data, canvas.theme) } ?? []
    if !entries.isEmpty { bottom = page.drawLegend(entries, from: bottom + 12, on: &canvas) - 10 }
    if let key = panel?.key, !key.isEmpty { bottom = page.drawKey(key, from: bottom + 14, on: &canvas) - 10 }
    if lanes == nil { bottom = drawLeftOuts(map, panel, from: bottom, on: &canvas) }
    var scene = Scene(width: options.width, height: (bottom + 10).rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = options.headline ?? telling.headline
    scene.description = telling.alt.isEmpty ? Caption(of: seen).alt : telling.alt
    scene.messages = lanes?.account ?? account(drawn: map?.messages ?? panel?.messages ?? 0)
    return scene
  }

  private var isNarrow: Bool { options.width < SpreadMetrics.narrow }

  /// A map on the left, which takes more of the page where its discs then have room for numbers; a crowded ring takes all of it.
  private func map(_ canvas: Canvas) -> SpreadMap? {
    guard !data.isOfSome, let ground = Ground(of: data.seenSpread, seen) else { return nil }
    func map(_ share: Double) -> SpreadMap? {
      let right = page.left + ((page.right - page.left) * share).rounded()
      return SpreadMap(data, ground, left: page.left, right: right, canvas: canvas)
    }
    let usual = map(isNarrow ? 1 : ground.shape == .smallWorld ? 0.69 : 0.64)
    // Many shortcuts part only in a large ring.
    let few = SpreadMetrics.fewShortcuts * (data.nodes.count <= SpreadMetrics.mostWithLargeDiscs ? 2 : 1)
    if ground.jumps ?? 0 > few, let whole = map(1), whole.hasNumbers { return whole }
    if ground.shape == .ring, usual?.isRoomy == false, options.width >= SpreadMetrics.roundAboutPlot,
      data.nodes.count > SpreadMetrics.mostWithLargeDiscs, let whole = map(1), whole.hasNumbers
    {
      return whole
    }
    guard !isNarrow, usual?.hasNumbers == false, let wide = map(0.69), wide.hasNumbers else { return usual }
    return wide
  }

  /// The map with its legend, beside it hearings against distance and the remarks, and below them, where the network
  /// was cut, coverage and messages: a map does not show when.
  private func draw(_ map: SpreadMap, from top: Double, on canvas: inout Canvas) -> Double {
    if !isNarrow, map.right >= page.right - 1, let middle = map.middle(from: top) {
      guard map.ground.shape == .ring else { return draw(whole: map, from: top, on: &canvas) }
      return draw(map, about: middle, from: top, on: &canvas)
    }
    var bottom = map.draw(from: top, on: &canvas)
    let left = isNarrow ? page.left : map.right + SpreadMetrics.gutter / 2
    var plot = DistancePlot(data: data, ground: map.ground, left: left, right: page.right)
    // Where the headline tells neither of the speed limit nor of shortcuts it tells of the price, which then has to be seen.
    let showsPrice = !isNarrow && !mapHasPlots && !map.ground.hasAllLinks && map.ground.jumps ?? 0 == 0
    // Otherwise it has the height that the remarks leave.
    if !isNarrow, !showsPrice { plot.height = min(max(bottom - top - 200, plot.height), 240) }
    var beside = plot.draw(from: isNarrow ? bottom + 24 : top, on: &canvas)
    if showsPrice {
      let plots = SpreadPlots(data, expectation, [.messages], left: left, right: page.right, canvas: canvas)
      beside = plots.draw(from: beside + 30, on: &canvas)
    }
    // Remarks stand beside a map that leaves them room, and otherwise below all.
    let hasRoom = !isNarrow && bottom - beside > 90
    if hasRoom { beside = drawRemarks(from: beside + 26, at: left, to: page.right, columns: 1, on: &canvas) - 14 }
    bottom = drawFoot(of: map, from: max(bottom, beside + 4), on: &canvas)
    if hasRoom { return bottom }
    return drawRemarks(from: bottom + 18, to: page.right, columns: isNarrow ? 1 : 2, on: &canvas)
  }

  /// A ring as wide as the page, with hearings against distance inside it, and the remarks too if they are short enough.
  private func draw(_ ring: SpreadMap, about middle: Point, from top: Double, on canvas: inout Canvas) -> Double {
    let bottom = ring.draw(from: top, on: &canvas)
    let (left, right) = (middle.x - 150, middle.x + 150)
    let plot = DistancePlot(data: data, ground: ring.ground, left: left, right: right)
    var trial = canvas
    let (plotHeight, words) = (
      plot.draw(from: 0, on: &trial), drawRemarks(from: 26, at: left, to: right, columns: 1, on: &trial)
    )
    let hasRoom = plotHeight + words <= 364
    let below = plot.draw(from: middle.y + 12 - (plotHeight + (hasRoom ? words : 0)) / 2, on: &canvas)
    let foot = drawFoot(of: ring, from: bottom, on: &canvas)
    guard hasRoom else { return drawRemarks(from: foot + 18, to: page.right, columns: 2, on: &canvas) }
    _ = drawRemarks(from: below + 26, at: left, to: right, columns: 1, on: &canvas)
    return foot
  }

  /// A map as wide as the page; below it hearings against distance, and the remarks beside those.
  private func draw(whole map: SpreadMap, from top: Double, on canvas: inout Canvas) -> Double {
    let (foot, middle) = (map.draw(from: top, on: &canvas) + 22, (page.left + page.right) / 2)
    let plot = DistancePlot(data: data, ground: map.ground, left: page.left, right: middle, height: 120)
    let bottom = plot.draw(from: foot, on: &canvas) + 4
    let words = drawRemarks(from: foot + 44, at: middle + SpreadMetrics.gutter, to: page.right, columns: 1, on: &canvas)
    return drawFoot(of: map, from: max(bottom, words), on: &canvas)
  }

  private func drawFoot(of map: SpreadMap, from top: Double, on canvas: inout Canvas) -> Double {
    var bottom = page.drawLegend(map.legend(canvas.theme), from: top + 8, on: &canvas)
    bottom = page.drawKey(map.key, from: bottom, on: &canvas)
    guard mapHasPlots else { return bottom - 10 }
    return drawPlots([.coverage], [.messages], height: 96, from: bottom + 16, on: &canvas) + 8
  }

  /// Without remarks, only the plots count the messages that tell nothing new.
  private var mapHasPlots: Bool { !data.facts.cuts.isEmpty || !options.callouts }

  /// The tree, if there is one, with plots and remarks.
  private func draw(_ panel: (any TellingPanel)?, from top: Double, on canvas: inout Canvas) -> Double {
    var bottom: Double
    if let panel, panel.right > page.left + (page.right - page.left) * 0.66, !isNarrow {
      // A large tree has the remarks beside it and the plots below.
      bottom = panel.draw(from: top, on: &canvas)
      let left = panel.right + SpreadMetrics.gutter / 2
      bottom = max(bottom, drawRemarks(from: top + 30, at: left, to: page.right, columns: 1, on: &canvas))
      bottom = drawPlots([.coverage], [.messages], height: 110, from: bottom + 22, on: &canvas) + 10
    } else if let panel {
      let middle = panel.right
      bottom = panel.draw(from: top, on: &canvas)
      let left = isNarrow ? page.left : middle + SpreadMetrics.gutter - 6
      var plots = SpreadPlots(
        data, expectation, [.coverage, .messages, .strip], left: left, right: page.right, canvas: canvas)
      plots.heights = [.coverage: 108]
      // Beside a high tree the plots grow to its foot.
      var trial = canvas
      let spare = isNarrow ? 0 : min(max(bottom - plots.draw(from: top, on: &trial), 0), 160)
      plots.heights = [.coverage: 108 + 0.6 * spare, .messages: SpreadMetrics.barsHeight + 0.4 * spare]
      let beside = plots.draw(from: isNarrow ? bottom + 20 : top, on: &canvas)
      // Remarks stand in the room below a tree that is less high than the plots, or below the plots.
      if !isNarrow, bottom - beside > 110 {
        return max(bottom, drawRemarks(from: beside + 24, at: left, to: page.right, columns: 1, on: &canvas) - 10)
      }
      if !isNarrow, beside - bottom > 50 {
        return max(beside + 6, drawRemarks(from: bottom + 18, to: middle, columns: 1, on: &canvas) - 10)
      }
      return drawRemarks(
        from: max(bottom, beside) + 24, to: page.right, columns: isNarrow ? 1 : 2, second: left, on: &canvas) - 10
    } else {
      bottom = drawPlots(from: top, on: &canvas)
    }
    if panel == nil {
      bottom = drawRemarks(from: bottom + 26, to: page.right, columns: isNarrow ? 1 : 2, on: &canvas)
    }
    return bottom
  }

  private func draw(_ lanes: SpreadLanes, from top: Double, on canvas: inout Canvas) -> Double {
    var bottom = page.drawLegend(lanes.legend(canvas.theme), from: lanes.draw(from: top, on: &canvas), on: &canvas)
    bottom = page.drawKey(lanes.key, from: bottom, on: &canvas)
    bottom = drawRemarks(from: bottom + 10, to: page.right, columns: 1, on: &canvas)
    return lanes.leftOut.isEmpty ? bottom - 10 : page.drawSmallPrint(lanes.leftOut, from: bottom + 4, on: &canvas) - 6
  }

  /// The tree on the left half, or on as much as makes room for names: radial if that is roomy, else in columns if those fit.
  private func treePanel(_ canvas: Canvas) -> (any TellingPanel)? {
    let shares = isNarrow ? [1] : [0.54, 0.58, 0.64, 0.72]
    let edges = shares.map { page.left + ((page.right - page.left) * $0).rounded() }
    let panels = edges.lazy.compactMap { SpreadTreePanel(data, left: page.left, right: $0, canvas: canvas) }
    // The widest has room for most names, where there are any.
    let radial =
      panels.first { $0.isNamed } ?? (data.nodes.count <= SpreadMetrics.mostNumbers ? panels.last : panels.first)
    if let radial, radial.isRoomy, data.told.count <= SpreadMetrics.mostOnRings { return radial }
    // Plots stay beside the tree for as long as they can.
    let (near, far) = (edges.prefix(2), edges.dropFirst(2))
    let trials = [near, far].flatMap { edges in [false, true].flatMap { squeezes in edges.map { ($0, squeezes) } } }
    for (right, squeezes) in trials {
      if let columns = RoundsPanel(data, left: page.left, right: right, squeezes: squeezes, canvas: canvas) {
        return columns
      }
    }
    return radial
  }

  private var subtitle: String {
    if let subtitle = options.subtitle { return subtitle }
    let part =
      data.isOfSome
      ? " Only \(data.nodes.count.formattedWithSeparators) of \(data.timeline.nodes.count.formattedWithSeparators) nodes are drawn; the words count all."
      : ""
    return telling.subtitle + part
  }

  /// Plots in two columns, or on a narrow page in one. `height` is that of coverage and messages.
  private func drawPlots(
    _ first: [SpreadPlots.Kind] = [.coverage, .hearings], _ second: [SpreadPlots.Kind] = [.messages, .strip],
    height: Double = 150, from top: Double, on canvas: inout Canvas
  ) -> Double {
    let middle = page.left + (page.right - page.left - SpreadMetrics.gutter) / 2
    let columns =
      isNarrow
      ? [(zip(first, second).flatMap { [$0, $1] }, page.left, page.right)]
      : [(first, page.left, middle), (second, middle + SpreadMetrics.gutter, page.right)]
    var bottom = top
    for (kinds, left, right) in columns {
      var plots = SpreadPlots(data, expectation, kinds, left: left, right: right, canvas: canvas)
      plots.heights = [.coverage: height, .messages: height, .hearings: 110, .strip: 110]
      bottom = max(bottom, plots.draw(from: top, on: &canvas))
    }
    return bottom
  }

  // MARK: Words below

  /// In one column or two; the `second` begins in the middle unless it is told where.
  private func drawRemarks(
    from top: Double, at left: Double? = nil, to right: Double, columns: Int, second: Double? = nil,
    on canvas: inout Canvas
  ) -> Double {
    // Where nothing went wrong, speed and price are all there is to say: who hears last is seen.
    let isPlain = data.unreached.isEmpty && data.misled.isEmpty && seen.detections.isEmpty
    let remarks = options.callouts ? Array(telling.remarks.prefix(isPlain ? 2 : 4)) : []
    guard !remarks.isEmpty else { return top - 20 }
    let gap = columns == 1 ? 0 : SpreadMetrics.gutter
    let left = left ?? page.left
    let edges = columns == 1 ? [left, right] : [left, second ?? (left + right + gap) / 2, right + gap]
    var y = top
    for row in stride(from: 0, to: remarks.count, by: columns) {
      var tallest = 0.0
      for (column, remark) in remarks[row..<min(row + columns, remarks.count)].enumerated() {
        let lines = page.lines(of: remark, width: edges[column + 1] - edges[column] - gap, canvas: canvas)
        page.draw(note: lines, at: Point(edges[column], y), on: &canvas)
        tallest = max(tallest, Double(lines.count) * Metrics.noteLeading)
      }
      y += tallest + 8
    }
    return y
  }

  /// What the picture leaves out, in small letters.
  private func drawLeftOuts(_ map: SpreadMap?, _ panel: (any TellingPanel)?, from top: Double, on canvas: inout Canvas)
    -> Double
  {
    var parts = map?.leftOut ?? []
    if let count = panel?.unnamed, count > 0 {
      parts.append("names in \(Wording.count(count, "disc", digits: true)) without room for one")
    }
    if map == nil, panel == nil, data.nodes.count > 1, data.nodes.count <= SpreadMetrics.mostInTree,
      data.hearers.count > 1
    {
      parts.append("who told whom, since the tree is too deep for the page")
    }
    if data.facts.replication != nil { parts.append("messages that bring no replica a new value") }
    // Nodes that keep an overlay ask for neighbours too.
    let purpose = data.timeline.messages.contains { $0.messageClass == .other } ? "" : " for news"
    if data.asks > 0 { parts.append(Wording.count(data.asks, "request", digits: true) + purpose) }
    if data.facts.dialect.capabilities.has(.rumors), !data.isPart {
      let classes = data.timeline.messages.lazy.map(\.messageClass)
      let answers = classes.count { $0 == .ok || $0 == .no }
      // Nodes that keep an overlay send much else than news and answers to them.
      let rest = classes.contains(.other) ? classes.count { $0 != .gossip } - data.asks : answers
      if rest > answers {
        parts.append("\(Wording.count(rest, "message", digits: true)) of other kinds")
      } else if answers > 0 {
        parts.append(Wording.count(answers, "answer", digits: true))
      }
    }
    // The first tellings of a lie are drawn.
    let others = data.facts.spreads.reduce(-data.misled.count) {
      $0 + ($1.what == data.spread.what ? 0 : $1.traffic.sent)
    }
    if others > 0, !data.isPart {
      let what = data.facts.misled(about: data.spread).isEmpty ? "other items" : "other versions or items"
      // Messages that state a lie in its author's name are counted for no item.
      let isCounted = data.facts.liars.isEmpty || data.spread.value == nil
      parts.append("\(isCounted ? Wording.count(others, "telling", digits: true) : "the tellings") of \(what)")
    }
    if data.misnumbered > 0, !data.isPart {
      parts.append("\(Wording.count(data.misnumbered, "telling", digits: true)) with a false version number")
    }
    if map != nil, !mapHasPlots {
      let late = data.spread.round(of: data.spread.stretch.to).map { last in
        let count = data.spread.rounds.dropFirst(last).reduce(0) { $0 + $1.sent }
        return count == 0 || data.isPart ? "" : ", \(Wording.digits(count)) of them after round \(last)"
      }
      if data.spread.traffic.sent > data.told.count { parts.append("messages that told nobody first\(late ?? "")") }
    } else if data.after.ended > 0 {
      let new =
        data.after.useful + data.after.updates + data.after.unheeded > 0 ? "" : ", which brought nobody the news"
      // The axis goes on for a little after the last hearing.
      let last = "the last \(data.axis.isInRounds ? "round" : "moment") shown"
      parts.append(
        "\(Wording.count(data.after.ended, data.asks > 0 ? "other message" : "message", digits: true)) after \(last)\(new)"
      )
    }
    if data.spread.traffic.unreceived > 0 {
      parts.append("\(Wording.count(data.spread.traffic.unreceived, "message", digits: true)) of which no end is seen")
    }
    guard !parts.isEmpty else { return top }
    var y = top + 14
    for runs in canvas.wrap(
      Prose("Not drawn: \(parts.joined(separator: "; "))."), size: Metrics.smallSize,
      width: min(page.right - page.left, 480), color: canvas.theme.muted)
    {
      let line = canvas.line(runs, size: Metrics.smallSize, at: Point(page.left, y))
      canvas.add(.text(line), Tag(.legendText), in: .text)
      y += 15
    }
    return y
  }

  /// Messages drawn as edges of the tree, counted in bars, named as left out, and the rest: of other items, or outside
  /// the choice of nodes and times.
  private func account(drawn: Int) -> Scene.MessageAccount {
    var account = Scene.MessageAccount()
    account.total = data.timeline.messages.count
    account.drawn = drawn
    let counted = min(data.total.ended, account.total)
    account.texture = max(0, counted - drawn)
    let room = account.total - account.drawn - account.texture
    account.folded = data.isPart ? 0 : min(room, data.asks + data.after.ended + data.spread.traffic.unreceived)
    account.outside = room - account.folded
    return account
  }
}
