import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Blocks at the instant at which they were found, each joined to the one below it; what was lost to a fork stands beside the chain that
/// most nodes have in the end.
enum ChainFigure {
  static let mostBlocks = 600
  static let mostRows = 24
  static let narrowest = 480.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let seen = options.window(of: facts)
    guard seen.begin < seen.end else { throw .emptyWindow(from: seen.begin, to: seen.end, end: facts.end) }
    guard let tree = seen.blockTree, tree.blocks.contains(where: { $0.found >= seen.begin }) else {
      throw .nothingToShow(figure: "chain", reason: "no block is found; only runs of a protocol with chains have some")
    }
    guard tree.blocks.count <= mostBlocks else {
      throw .tooMany(tree.blocks.count, of: "blocks", limit: mostBlocks, remedy: "end sooner with --to")
    }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return try ChainPicture(tree, seen, options).scene(
      canvas, faultsOf: DrawnRun(facts.timeline, facts, options: options))
  }
}

/// Lays one picture out.
private struct ChainPicture {
  let tree: BlockTree
  @Boxed private(set) var facts: RunFacts
  let options: FigureOptions
  private let telling: ChainTelling
  /// By block: 0 for the chain that is kept, 1 and on below it.
  private let rows: [Int]

  private static let rowHeight = 50.0
  private static let radius = 6.0
  private static let labels = 62.0

  init(_ tree: BlockTree, _ facts: RunFacts, _ options: FigureOptions) {
    (self.tree, self.facts, self.options, telling) = (tree, facts, options, ChainTelling(tree, facts))
    rows = Self.rows(of: tree, apart: Elapsed(microseconds: (facts.end - facts.begin).microseconds / 25))
  }

  /// A lost block follows the one below it; where that is kept, or has another one behind it, it begins the first row that is free.
  ///
  /// - Parameter apart: the least time between two branches in one row, which would else be seen as one.
  private static func rows(of tree: BlockTree, apart: Elapsed) -> [Int] {
    var rows: [Int] = []
    // By row: the last block in it, and when a branch that left it last was found.
    var last: [Int] = [-1]
    for (place, block) in tree.blocks.enumerated() {
      if block.fate == .kept || block.fate == .new {
        rows.append(0)
        continue
      }
      if let parent = block.parent, rows[parent] > 0, last[rows[parent]] == parent {
        rows.append(rows[parent])
      } else {
        // A row is free when its branch has ended before this block's parent.
        let start = block.parent.map { tree.blocks[$0].found } ?? .zero
        let free = last.indices.dropFirst().first { row in
          tree.blocks[last[row]].found < min(start, block.found - apart)
        }
        rows.append(free ?? last.count)
        if free == nil { last.append(place) }
      }
      last[rows[place]] = place
    }
    return rows
  }

  /// Whether several blocks have none below them but the genesis block, which is then drawn before the axis.
  private var forksAtGenesis: Bool { tree.blocks.count { $0.parent == nil && $0.found >= facts.begin } > 1 }

  private func genesis(_ top: Double) -> Point { Point(plot.start - 34, top) }

  /// Where the line to a block begins.
  private func origin(of place: Int, _ top: Double) -> Point? {
    guard let parent = tree.blocks[place].parent else { return forksAtGenesis ? genesis(top) : nil }
    let below = point(parent, top)
    return below.x < plot.start ? Point(plot.start - 8, below.y) : below
  }

  private var plot: (start: Double, end: Double) {
    (Metrics.margin + Self.labels + (forksAtGenesis ? 14 : 0), options.width - Metrics.margin - 12)
  }
  private var scale: Double { (plot.end - plot.start) / Double(max(1, (facts.end - facts.begin).microseconds)) }

  private func x(_ time: Instant) -> Double { plot.start + scale * Double((time - facts.begin).microseconds) }

  func scene(_ canvas: Canvas, faultsOf story: DrawnRun) throws(DiagramError) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let headline = options.headline ?? telling.headline
    let count = (rows.max() ?? 0) + 1
    guard count <= ChainFigure.mostRows else {
      throw .tooMany(count, of: "rows of forks", limit: ChainFigure.mostRows, remedy: "end sooner with --to")
    }
    let header = page.drawHeader(headline, options.subtitle ?? telling.subtitle, on: &canvas)
    let top = drawFaults(of: story, from: header, on: &canvas) + 14
    let bottom = top + Double(count - 1) * Self.rowHeight
    drawRowNames(count, from: top, on: &canvas)
    if forksAtGenesis { drawGenesis(at: genesis(top), on: &canvas) }
    for place in tree.blocks.indices { drawLink(place, from: top, on: &canvas) }
    let passing = tree.blocks.indices.compactMap { place -> Segment? in
      guard let start = origin(of: place, top), start.y != point(place, top).y else { return nil }
      let way = way(from: start, to: point(place, top), top)
      return Segment(way[0], way[1])
    }
    let seen = tree.blocks.indices.filter { tree.blocks[$0].found >= facts.begin }
    for place in seen { draw(place, from: top, on: &canvas) }
    var taken = [[ClosedRange<Double>]](repeating: [0...plot.start - 20], count: count)
    if forksAtGenesis { taken[0] = [0...genesis(top).x + canvas.width("genesis", size: Metrics.smallSize) / 2] }
    // Nothing else tells of the blocks that others hide.
    let piles = seen.filter { rows[$0] == 0 && covering($0) > 0 }
    let named = (piles + seen.filter { !piles.contains($0) }).filter {
      drawName(of: $0, from: top, beside: passing, taken: &taken, on: &canvas)
    }
    canvas.drawTimeAxis(
      of: facts, facts.begin...facts.end, across: plot.start...max(plot.start, plot.end), scale: scale, y: bottom + 34)
    let y = drawRemarks(page, from: bottom + 80, on: &canvas)
    let end = page.drawLegend(
      legend(canvas.theme) + leftOut(seen.count - named.count, isPiled: named.contains(where: piles.contains)), from: y,
      on: &canvas)
    var scene = Scene(width: options.width, height: end.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = telling.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = scene.messages.total
    return scene
  }

  /// Cuts and outages in rows above the blocks, since most forks come of them; returns the y below.
  private func drawFaults(of story: DrawnRun, from top: Double, on canvas: inout Canvas) -> Double {
    let time = TimeMap(facts.begin...facts.end, start: plot.start, scale: scale)
    let cuts = CutRow(story: story, order: [], time: time)
    var drawn = ContentRows.Drawn()
    let y = cuts.draw(from: top, isUnderStrip: false, on: &canvas) - (cuts.isEmpty ? 0 : LeaderStrip.air)
    let bottom = AbsenceStrip(story: story, time: time).draw(from: y, &drawn, on: &canvas)
    return bottom > top ? bottom + 24 : top
  }

  private func drawRowNames(_ count: Int, from top: Double, on canvas: inout Canvas) {
    // While a fork is open, nobody knows which branch will be kept.
    let names = [tree.blocks.contains { $0.fate == .open } ? "most" : "kept"] + (count > 1 ? ["forks"] : [])
    for (row, name) in names.enumerated() {
      canvas.text(
        name, size: Metrics.labelSize, color: canvas.theme.muted,
        at: Point(forksAtGenesis ? genesis(top).x - 12 : plot.start - 16, top + Double(row) * Self.rowHeight + 4),
        anchor: .end, Tag(.tick))
    }
  }

  // MARK: Blocks

  private func drawGenesis(at centre: Point, on canvas: inout Canvas) {
    let square = Rect(center: centre, width: 2 * Self.radius - 1, height: 2 * Self.radius - 1)
    canvas.fill(.rect(square), canvas.theme.append, Tag(.mark, style: "genesis"), in: .mark)
    canvas.text(
      "genesis", size: Metrics.smallSize, color: canvas.theme.ink, at: centre - Point(0, 12), anchor: .middle,
      Tag(.label))
  }

  private func point(_ place: Int, _ top: Double) -> Point {
    Point(x(tree.blocks[place].found), top + Double(rows[place]) * Self.rowHeight)
  }

  /// Straight, or round a corner where that keeps off a block in a row between, which would seem to be the one below.
  private func way(from start: Point, to end: Point, _ top: Double) -> [Point] {
    let between = tree.blocks.indices.map { point($0, top) }.filter { start.y < $0.y && $0.y < end.y }
    func clearance(_ target: Point) -> Double {
      between.map(Segment(start, target).distance).reduce(2 * Self.radius, min)
    }
    let corner = Point(start.x, end.y)
    // Below the genesis block nothing is in the way.
    let isRival = forksAtGenesis && start == genesis(top) && end.y > top
    return isRival || clearance(corner) > clearance(end) ? [start, corner, end] : [start, end]
  }

  /// How many later blocks of its row lie on it.
  private func covering(_ place: Int) -> Int {
    let own = x(tree.blocks[place].found)
    return tree.blocks.indices[(place + 1)...].prefix { x(tree.blocks[$0].found) - own < Self.radius }.count {
      rows[$0] == rows[place]
    }
  }

  /// From the block below.
  private func drawLink(_ place: Int, from top: Double, on canvas: inout Canvas) {
    let block = tree.blocks[place]
    guard let start = origin(of: place, top), block.found >= facts.begin else { return }
    let (end, theme) = (point(place, top), canvas.theme)
    let isKept = block.fate == .kept
    canvas.stroke(
      .polyline(way(from: start, to: end, top)), isKept ? theme.append : theme.muted, width: isKept ? 2.4 : 1.4,
      dash: isKept ? [] : [3, 3],
      Tag(.connector, style: block.fate.rawValue), in: .lane)
  }

  private func draw(_ place: Int, from top: Double, on canvas: inout Canvas) {
    let (block, centre, theme) = (tree.blocks[place], point(place, top), canvas.theme)
    let circle = Path.circle(centre, radius: Self.radius)
    let tag = Tag(.mark, node: facts.timeline.name(block.miner), style: block.fate.rawValue)
    let hint = "\(telling.label(of: block)), found by \(facts.name(block.miner)) at \(block.found)"
    let isKept = block.fate == .kept
    if isKept {
      // A rim parts it from the one that it lies on.
      canvas.fill(.circle(centre, radius: Self.radius + 1), theme.paper, Tag(.halo), in: .mark)
      canvas.fill(circle, theme.append, tag, in: .mark, hint: hint)
    } else {
      canvas.fill(circle, theme.paper, Tag(.knockout), in: .mark)
      let isLost = block.fate == .lost
      canvas.stroke(
        circle, isLost ? theme.fail : theme.append, width: 1.6, dash: isLost ? [] : [2, 2.4], tag, in: .mark, hint: hint
      )
    }
  }

  /// A name stands at its block where those `taken` in its row leave room, over the chain and under its forks, whose lines come from above.
  /// It makes way for `passing`, the lines from one row to another. Returns whether there was room.
  private func drawName(
    of place: Int, from top: Double, beside passing: [Segment], taken: inout [[ClosedRange<Double>]],
    on canvas: inout Canvas
  ) -> Bool {
    // Remarks name the blocks of forks, which must not lose their room to a count.
    let (centre, more) = (point(place, top), rows[place] == 0 ? covering(place) : 0)
    let label = telling.label(of: tree.blocks[place]) + (more > 0 ? " +\(more)" : "")
    let width = canvas.width(label, size: Metrics.smallSize)
    let middle = Point(centre.x, rows[place] == 0 ? centre.y - 16 : centre.y + 16)
    // Beside its own block, it would be read as the name of the next.
    let isFollowed = tree.blocks.indices.contains {
      $0 > place && rows[$0] == rows[place] && point($0, top).x - centre.x < width + 8
    }
    let spots = (rows[place] == 0 || isFollowed ? [0] : [0, width / 2 + 4]).map { middle + Point($0, 0) }
    let free = spots.first { spot in
      !taken[rows[place]].contains(where: (spot.x - width / 2 - 3...spot.x + width / 2 + 3).overlaps)
        && spot.x + width / 2 < options.width - 8
        && (rows[place] == 0 || !passing.contains { $0.distance(to: spot) < width / 2 + 4 })
    }
    guard let free else { return false }
    taken[rows[place]].append(free.x - width / 2...free.x + width / 2)
    canvas.text(
      label, size: Metrics.smallSize, color: canvas.theme.ink, at: free + Point(0, 4), anchor: .middle, Tag(.label))
    return true
  }

  private func leftOut(_ unnamed: Int, isPiled: Bool) -> [Page.LegendEntry] {
    let words =
      "no room for the \(unnamed == 1 ? "name of 1 block" : "names of \(unnamed) blocks")"
      + (isPiled ? "; + counts kept ones on one spot" : "")
    return unnamed == 0 ? [] : [Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }]
  }

  private func drawRemarks(_ page: Page, from y: Double, on canvas: inout Canvas) -> Double {
    guard options.callouts else { return y }
    var y = y
    for remark in telling.remarks(3) {
      let lines = page.lines(of: remark, width: page.right - page.left, canvas: canvas)
      page.draw(note: lines, at: Point(page.left, y), on: &canvas)
      y += Double(lines.count) * Metrics.noteLeading + 5
    }
    return y + 6
  }

  private func legend(_ theme: Theme) -> [Page.LegendEntry] {
    func disc(_ fate: ChainBlock.Fate, _ words: String) -> Page.LegendEntry? {
      guard tree.count(fate) > 0 else { return nil }
      return Page.LegendEntry(words: words, swatchWidth: 12) { canvas, point in
        let circle = Path.circle(Point(point.x + 6, point.y), radius: Self.radius)
        switch fate {
        case .kept: canvas.fill(circle, theme.append, Tag(.legend), in: .mark)
        case .lost: canvas.stroke(circle, theme.fail, width: 1.6, Tag(.legend), in: .mark)
        case .open, .new: canvas.stroke(circle, theme.append, width: 1.6, dash: [2, 2.4], Tag(.legend), in: .mark)
        }
      }
    }
    return [
      disc(.kept, "on the chain of most nodes\(tree.countsRunningOnly ? " that run" : "")"),
      disc(.lost, "lost to a longer chain"),
      disc(.open, "on a branch that some still hold"), disc(.new, "not yet with most nodes"),
    ].compactMap { $0 }
  }
}
