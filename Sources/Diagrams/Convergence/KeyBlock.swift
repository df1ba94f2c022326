import Facts
import Scenes
import Timelines

/// What all replicas hold under one key. Few rows with few changes are bars, each with its own words. Others have no gaps: neighbours
/// that hold the same are then one area with one label and one tint, so that agreement is a plain block and news run down it as steps.
struct KeyBlock {
  /// What a row shows for a while.
  enum Holding: Hashable {
    case nothing
    /// A place in ``ContentRow/values``.
    case value(Int)
    case absent(isDown: Bool)

    /// That of its value; 0 without one.
    var number: Int { if case .value(let number) = self { number } else { 0 } }
    var isValue: Bool { number > 0 }
  }

  /// A stretch of one row in which neither what it holds changes, nor whether all hold it.
  struct Cell {
    let lane: Int
    let along: ClosedRange<Double>
    let holding: Holding
    let isApart: Bool

    func lies(in places: [ClosedRange<Double>]) -> Bool { places.contains { $0.shared(with: along) != nil } }
  }

  /// What all blocks of a figure have in common.
  struct Style {
    /// Whether rows are bars with gaps between them.
    let hasBars: Bool
    /// Whether writes stand above the bars, and not in them.
    let hasFlags: Bool
    /// Whether one tint is kept for what prevails in a difference, so that a value need not have the same in the next one.
    let tintsOutcomes: Bool
  }

  @Boxed private(set) var story: DrawnRun
  let row: ContentRow
  /// What the key is called in the picture.
  let title: String
  let order: [NodeID]
  let time: TimeMap
  let stack: BlockStack
  let style: Style
  /// The writes that are marked where they fail to arrive.
  let misses: [MissedCopy]
  /// The arrows from stand-ins.
  let handoffs: [Upright]
  /// Of what stands between the block and its discs.
  let headHeight: Double

  /// What a line of words needs.
  static let lineHeight = 13.0
  /// In a difference of fewer pixels, tints would tell no values apart, and only flicker.
  private static let narrowestTinted = 12.0

  var top: Double { y(0) }
  var bottom: Double { foot(order.count - 1) }

  func y(_ lane: Int) -> Double { stack[order[lane]].lowerBound }
  func foot(_ lane: Int) -> Double { stack[order[lane]].upperBound }
  /// Whether no gap lies above a lane.
  func adjoins(_ lane: Int) -> Bool { lane > 0 && foot(lane - 1) == y(lane) }
  func middle(_ lane: Int) -> Double { (y(lane) + foot(lane)) / 2 }
  func takesWords(_ lanes: Range<Int>) -> Bool { foot(lanes.upperBound - 1) - y(lanes.lowerBound) >= Self.lineHeight }
  func name(_ lane: Int) -> String { story.timeline.name(order[lane]) }

  func x(_ instant: Instant) -> Double { time.position(min(max(instant, story.from), story.to)) }
  func places(_ stretch: Stretch) -> ClosedRange<Double> {
    x(stretch.from)...x(stretch.isOpen ? story.to : max(stretch.to, stretch.from))
  }

  func changes(_ lane: Int) -> [KeyHistory.Change] { row.changes[Int(order[lane].index)] ?? [] }
  func writes(_ lane: Int) -> [KeyHistory.Change] {
    row.writes(of: order[lane], in: story)
  }

  /// By lane, from left to right.
  var cells: [[Cell]] {
    let apart = row.apart.map(places)
    return order.indices.map { lane in
      let outages = story.outagesInWindow.filter { $0.node == order[lane] }.map { (places($0.stretch), $0.isDown) }
      let ends = (apart + outages.map(\.0)).flatMap { [$0.lowerBound, $0.upperBound] }
      let edges = Set(ends + changes(lane).map { x($0.at) } + [x(story.from), x(story.to)]).sorted()
      return zip(edges, edges.dropFirst()).reduce(into: [Cell]()) { cells, ends in
        let middle = (ends.0 + ends.1) / 2
        let contents = row.original(of: changes(lane).last { x($0.at) < middle }?.contents ?? 0)
        let holding: Holding =
          outages.first { $0.0.contains(middle) }.map { .absent(isDown: $0.1) }
          ?? (contents > 0 ? .value(contents) : .nothing)
        // A copy that lacks a key is behind; among many replicas, blanks show better how far news have come.
        let isBehind = holding == .nothing && style.hasFlags && style.tintsOutcomes
        let isApart = (holding == .value(contents) || isBehind) && apart.contains { $0.contains(middle) }
        var start = ends.0
        if let last = cells.last, last.holding == holding, last.isApart == isApart {
          start = cells.removeLast().along.lowerBound
        }
        cells.append(Cell(lane: lane, along: start...ends.1, holding: holding, isApart: isApart))
      }
    }
  }

  // MARK: Drawing

  /// A line leads from each of the `discs` above the block to the row of which its remark tells. Returns all upright lines.
  func draw(pointingAt discs: [Discs.Disc], _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) -> [Upright] {
    let (theme, cells) = (canvas.theme, cells)
    let color = colors(of: Array(cells.joined()), theme, &drawn)
    for cell in cells.joined() { fill(cell, color(cell), &drawn, on: &canvas) }
    let needsHalos = cells.joined().contains { color($0).contrast(with: theme.client) < 4 }
    for along in row.apart.map(places) where headHeight == 0 {
      canvas.drawBar(ofDifference: along, below: bottom + (style.hasBars ? 2.5 : 0))
    }
    canvas.stroke(
      borders(cells), theme.rule, width: order.indices.allSatisfy { takesWords($0..<$0 + 1) } ? 0.9 : 0.5,
      Tag(.strip, style: "border"), in: .lane)
    let deliveries = drawRepairs(on: &canvas) + handoffs
    drawn.hasDeliveries = drawn.hasDeliveries || !deliveries.isEmpty
    if style.tintsOutcomes, headHeight > 0 { drawn.named.insert(.agreement) }
    drawn.hasMisses = drawn.hasMisses || !misses.isEmpty
    let lines = drawPointers(from: discs, beside: deliveries, on: &canvas) + deliveries
    drawCuts(crossedBy: lines, &drawn, on: &canvas)
    let marks = order.indices.map { lane in
      if style.hasFlags { drawn.unnamedWrites += drawFlags(lane, crossedBy: lines, on: &canvas) }
      drawn.causes.formUnion(writes(lane).map(\.cause))
      return drawMergedClocks(lane, &drawn, on: &canvas) + drawMarks(in: lane, withHalos: needsHalos, on: &canvas)
        + lines.places(at: middle(lane)) + time.torn
    }
    drawWords(cells, without: marks, on: color, &drawn, on: &canvas)
    return lines
  }

  /// Of writes and misses; returns the room that they take.
  private func drawMarks(in lane: Int, withHalos: Bool, on canvas: inout Canvas) -> [ClosedRange<Double>] {
    let writes = style.hasFlags ? [] : writes(lane)
    for write in writes {
      let centre = Point(x(write.at), middle(lane) + 0.5)
      if withHalos {
        canvas.fill(.circle(centre + Point(0, -0.8), radius: 6), canvas.theme.paper, Tag(.halo), in: .ghost)
      }
      write.cause.draw(at: centre, kind: .mark, node: name(lane), on: &canvas)
    }
    let crosses = missesInRows.filter { $0.node == order[lane] }.map { x($0.at) }
    for along in crosses {
      canvas.drawMiss(at: Point(along, middle(lane)), Tag(.mark, node: name(lane), style: "missed"))
    }
    return crosses.map { ($0 - 4)...($0 + 4) }
      + writes.map { (x($0.at) - $0.cause.reach)...(x($0.at) + $0.cause.reach) }
  }

  private func drawWords(
    _ cells: [[Cell]], without marks: [[ClosedRange<Double>]], on color: (Cell) -> Color,
    _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) {
    var marks = marks
    func grounds(_ lane: Int, _ along: ClosedRange<Double>) -> [Color] {
      cells[lane].filter { $0.along.overlaps(along) }.map(color)
    }
    // What is lost comes before all other words.
    var requests = drawRequests(
      where: { $0.cause == .lostWrite }, beside: [], taking: &marks, grounds: grounds, on: &canvas)
    requests += drawRequests(where: standsForItsValue, beside: [], taking: &marks, grounds: grounds, on: &canvas)
    labelMisses(cells, taking: &marks, ground: color, &drawn, on: &canvas)
    let labels = drawLabels(cells, without: marks, beside: requests, ground: color, &drawn, on: &canvas)
    func isLeft(_ write: KeyHistory.Change) -> Bool {
      write.cause != .lostWrite
        && !(standsForItsValue(write) && requests.contains { $0.holding == .value(write.contents) })
    }
    _ = drawRequests(
      where: isLeft, beside: labels, taking: &marks, grounds: grounds,
      on: &canvas)
    labelBlank(cells, without: marks, on: &canvas)
  }

  /// A tick where a replica takes in the clock of a write that has lost, when all have the winner already: nothing else would show in
  /// what they still differ. Returns the room that the ticks take.
  private func drawMergedClocks(_ lane: Int, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) -> [ClosedRange<
    Double
  >] {
    let merges = zip(changes(lane), changes(lane).dropFirst()).filter {
      row.original(of: $0.contents) == row.original(of: $1.contents) && story.contains($1.at)
    }
    let falls = story.seen.lastingFalls
    func isOneValue(at instant: Instant) -> Bool {
      let down = falls.filter { $0.stretch.from <= instant }.map(\.node)
      return Set(order.filter { !down.contains($0) }.map { row.original(of: row.contents(of: $0, at: instant)) }).count
        == 1
    }
    return merges.map(\.1.at).filter(isOneValue).map(x).map { along in
      drawn.hasMergedClocks = true
      canvas.drawMergedClock(
        at: Point(along, middle(lane)), height: min(foot(lane) - y(lane) - 1, 6),
        Tag(.strip, node: name(lane), style: "clock"))
      return (along - 1)...(along + 1)
    }
  }

  /// An arrow wherever one copy brings another up to date; one with two heads where both do at about the same time.
  private func drawRepairs(on canvas: inout Canvas) -> [Upright] {
    var arrows: [Upright] = []
    for lane in order.indices where takesWords(lane..<lane + 1) {
      for change in changes(lane) where story.contains(change.at) {
        guard let source = change.source.flatMap(order.firstIndex), source != lane else { continue }
        let back = changes(source).first {
          $0.source == order[lane] && story.contains($0.at) && abs(x($0.at) - x(change.at)) < 7
        }
        let along = x(max(change.at, back?.at ?? .zero))
        canvas.drawDelivery(
          from: Point(along, back == nil ? middle(source) : (middle(source) + middle(lane)) / 2),
          to: middle(lane) + (source > lane ? 4 : -4),
          hasDot: back == nil, Tag(.connector, node: name(lane), style: "repair"))
        arrows.append(Upright(x: along, from: middle(source), to: middle(lane)))
      }
    }
    return arrows
  }

  /// It skips the bar below a strip, on which it would not be seen.
  private func drawPointer(to tip: Point, _ tag: Tag, on canvas: inout Canvas) {
    let top = stack.top
    for (from, to) in headHeight == 0 ? [(top - 4, tip.y)] : [(top - headHeight - 4, top - 6), (top - 3, tip.y)] {
      canvas.stroke(
        .line(Point(tip.x, from), Point(tip.x, to)), canvas.theme.ink, width: 0.9, dash: [2, 1.6], tag, in: .lane)
    }
  }

  private func drawPointers(from discs: [Discs.Disc], beside arrows: [Upright], on canvas: inout Canvas) -> [Upright] {
    discs.compactMap { disc in
      guard let (y, needsDot) = end(ofPointerFrom: disc, beside: arrows) else { return nil }
      let (tip, tag) = (
        Point(x(disc.at), y), Tag(.connector, node: disc.node.map(story.timeline.name), style: "pointer")
      )
      drawPointer(to: tip, tag, on: &canvas)
      if needsDot {
        canvas.fill(.circle(tip, radius: 3), canvas.theme.paper, Tag(.halo), in: .ghost)
        canvas.fill(.circle(tip, radius: 2.2), canvas.theme.ink, tag, in: .ghost)
      }
      return Upright(x: tip.x, from: stack.top, to: y)
    }
  }

  /// At the first mark of what the remark tells, or else at a dot in the row of its node. One without a row points past all copies, if at all.
  private func end(ofPointerFrom disc: Discs.Disc, beside arrows: [Upright]) -> (y: Double, needsDot: Bool)? {
    guard let node = disc.node, stack.has(node) else {
      return row.keepers.count < story.timeline.nodes.count && disc.at < story.to ? (bottom, false) : nil
    }
    guard let lane = order.firstIndex(of: node) else { return (stack[node].lowerBound, true) }
    let along = x(disc.at)
    // What dies at a cut reaches no row.
    if let band = misses.first(where: { $0.node == node && $0.at == disc.at }).flatMap(band) {
      return (stack.bands[band].across.lowerBound, false)
    }
    if let arrow = arrows.first(where: { $0.x == along }) { return (min(arrow.across.lowerBound, y(lane)), false) }
    if writes(lane).contains(where: { abs(x($0.at) - along) < (style.hasFlags ? 1 : 7) }) {
      return (style.hasFlags ? y(lane) - 8 : middle(lane), false)
    }
    return (middle(lane), !missesInRows.contains { x($0.at) == along })
  }

  /// The ground of each of the `cells`.
  private func colors(of cells: [Cell], _ theme: Theme, _ drawn: inout ContentRows.Drawn) -> (Cell) -> Color {
    let tint = style.tintsOutcomes ? tintByOutcome(of: cells, theme, &drawn) : tintByValue(of: cells, theme, &drawn)
    return { $0.isApart ? tint($0) : $0.holding.isValue ? theme.panel : theme.paper }
  }

  /// In each difference, what most hold at its end has one tint, and all that gives way to it has others, each its own.
  private func tintByOutcome(of cells: [Cell], _ theme: Theme, _ drawn: inout ContentRows.Drawn) -> (Cell) -> Color {
    let differences = row.apart.map { difference in
      let (along, outcome) = (places(difference), Holding.value(row.prevailing(at: difference.to) ?? 0))
      let rivals = spans(of: cells.filter { $0.isApart && $0.holding != outcome && $0.lies(in: [along]) })
      let tints = ContentRow.places(of: rivals, among: theme.rivalTints.count).mapValues { theme.rivalTints[$0] }
      drawn.lacksTints = drawn.lacksTints || tints.count < rivals.count
      return (along: along, outcome: outcome, tints: tints)
    }
    return { cell in
      guard let own = differences.first(where: { cell.lies(in: [$0.along]) }) else { return theme.hair }
      return cell.holding == own.outcome ? theme.outcomeTint : own.tints[cell.holding.number] ?? theme.hair
    }
  }

  private func tintByValue(of cells: [Cell], _ theme: Theme, _ drawn: inout ContentRows.Drawn) -> (Cell) -> Color {
    let tinted = tinted
    let tints = row.tints(of: spans(of: cells.filter { $0.holding.isValue && $0.lies(in: tinted) }), theme, &drawn)
    return {
      $0.lies(in: tinted) ? tints[$0.holding.number] ?? theme.hair : theme.panel.mixed(with: theme.askFill, by: 0.5)
    }
  }

  /// The differences in which values have tints of their own.
  private var tinted: [ClosedRange<Double>] {
    let hasLosses = row.changes.values.joined().contains { $0.cause == .lostWrite }
    return row.apart.map(places).filter { hasLosses || $0.upperBound - $0.lowerBound >= Self.narrowestTinted }
  }

  /// From where to where each thing that `cells` hold is seen; in no order.
  private func spans(of cells: [Cell]) -> [(from: Double, number: Int, to: Double)] {
    Dictionary(grouping: cells, by: \.holding.number).map { number, cells in
      (cells.map(\.along.lowerBound).min() ?? 0, number, cells.map(\.along.upperBound).max() ?? 0)
    }
  }

  private func fill(_ cell: Cell, _ color: Color, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, name) = (canvas.theme, name(cell.lane))
    let rect = Rect(
      minX: cell.along.lowerBound, minY: y(cell.lane), maxX: cell.along.upperBound, maxY: foot(cell.lane))
    guard case .value(let number) = cell.holding else {
      canvas.fill(.rect(rect), color, Tag(.knockout, node: name), in: .band)
      if cell.isApart { drawn.note(.apart, in: color) }
      if cell.holding == .nothing {
        // Between thin rows, lines would be a tint.
        guard rect.height >= 5 else { return }
        let line = Path.line(Point(rect.minX, rect.maxY), Point(rect.maxX, rect.maxY))
        return canvas.stroke(line, theme.hair, width: 0.8, Tag(.grid), in: .band)
      }
      drawn.looks.insert(.absent)
      return ContentLook.absent.draw(rect, Tag(.strip, node: name, style: "absent"), on: &canvas)
    }
    let look = cell.isApart ? ContentLook.apart : .same
    if style.tintsOutcomes, color == theme.outcomeTint { drawn.hasOutcomes = true } else { drawn.note(look, in: color) }
    canvas.fill(
      .rect(rect), color,
      Tag(.strip, node: name, style: look.rawValue), in: .band,
      hint: "\(title) #\(number) \(row.value(number).words)")
    guard row.value(number).hasSiblings else { return }
    drawn.looks.insert(.siblings)
    canvas.add(
      .hatch(.rect(rect), cell.isApart ? theme.siblingsHatch : theme.settledHatch),
      Tag(.strip, node: name, style: "siblings"), in: .band)
  }

  /// Round the rows that adjoin, and wherever two cells that touch hold different things.
  private func borders(_ cells: [[Cell]]) -> Path {
    let firsts = order.indices.filter { !adjoins($0) }
    var lines = zip(firsts, firsts.dropFirst() + [order.count]).map {
      Path.rect(Rect(minX: x(story.from), minY: y($0), maxX: x(story.to), maxY: foot($1 - 1)))
    }
    for (lane, own) in cells.enumerated() {
      for (before, cell) in zip(own, own.dropFirst()) where before.holding != cell.holding {
        lines.append(.line(Point(cell.along.lowerBound, y(lane)), Point(cell.along.lowerBound, foot(lane))))
      }
      for cell in own where adjoins(lane) {
        for above in cells[lane - 1] where above.holding != cell.holding {
          guard let shared = above.along.shared(with: cell.along) else { continue }
          lines.append(.line(Point(shared.lowerBound, y(lane)), Point(shared.upperBound, y(lane))))
        }
      }
    }
    return Path(lines.flatMap(\.elements))
  }
}

extension ClosedRange<Double> {
  /// Nil where the two have no more than a point in common.
  func shared(with other: Self) -> Self? {
    let (from, to) = (Swift.max(lowerBound, other.lowerBound), Swift.min(upperBound, other.upperBound))
    return from < to ? from...to : nil
  }
}
