import Facts
import Scenes
import Timelines

/// What all replicas hold under one key, in rows without gaps. Neighbours that hold the same are one area with one label and one
/// tint, so that agreement is a plain block and news run down it as steps.
struct KeyBlock {
  /// What a row shows for a while.
  enum Holding: Hashable {
    case nothing
    /// A place in ``ContentRow/values``.
    case value(Int)
    case absent(isDown: Bool)
  }

  /// A stretch of one row in which neither what it holds changes, nor whether all hold it.
  struct Cell {
    let lane: Int
    let along: ClosedRange<Double>
    let holding: Holding
    let isApart: Bool

    func lies(in places: [ClosedRange<Double>]) -> Bool { places.contains { $0.shared(with: along) != nil } }
  }

  @Boxed private(set) var story: DrawnRun
  let row: ContentRow
  /// What the key is called in the picture.
  let title: String
  let order: [NodeID]
  let time: TimeMap
  /// The y above each row, and that below the last.
  let edges: [Double]
  /// The writes that are marked where they fail to arrive.
  let misses: [MissedCopy]
  /// Where an arrow from a stand-in comes up to a lane.
  let handoffs: [(x: Double, lane: Int)]
  /// Of what stands between the block and its discs.
  let headHeight: Double

  /// What a line of words needs.
  static let lineHeight = 13.0
  /// In a difference of fewer pixels, tints would tell no values apart, and only flicker.
  private static let narrowestTinted = 12.0

  var top: Double { y(0) }
  var bottom: Double { y(order.count) }

  func y(_ lane: Int) -> Double { edges[lane] }
  func middle(_ lane: Int) -> Double { (y(lane) + y(lane + 1)) / 2 }
  func takesWords(_ lanes: Range<Int>) -> Bool { y(lanes.upperBound) - y(lanes.lowerBound) >= Self.lineHeight }
  func name(_ lane: Int) -> String { story.timeline.name(order[lane]) }

  func x(_ instant: Instant) -> Double { time.position(min(max(instant, story.from), story.to)) }
  private func places(_ stretch: Stretch) -> ClosedRange<Double> {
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
        let isApart = holding == .value(contents) && apart.contains { $0.contains(middle) }
        var start = ends.0
        if let last = cells.last, last.holding == holding, last.isApart == isApart {
          start = cells.removeLast().along.lowerBound
        }
        cells.append(Cell(lane: lane, along: start...ends.1, holding: holding, isApart: isApart))
      }
    }
  }

  /// Where a cut lies between a lane and the next one.
  func walls(after lane: Int) -> [ClosedRange<Double>] {
    guard lane + 1 < order.count else { return [] }
    // Between thin rows that alternate, walls would hide all else.
    let parted = story.cutsInWindow.filter {
      $0.parts(order, after: lane)
        || takesWords(lane..<lane + 1) && takesWords(lane + 1..<lane + 2)
          && $0.parts([order[lane], order[lane + 1]], after: 0)
    }
    return parted.map { places($0.stretch) }.filter { $0.lowerBound < $0.upperBound }
  }

  // MARK: Drawing

  /// A line leads from each of the `discs` above the block to the row of which its remark tells.
  func draw(pointingAt discs: [Discs.Disc], _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, cells) = (canvas.theme, cells)
    let tints = tints(of: Array(cells.joined()), theme, &drawn)
    let tinted = tinted
    func color(of cell: Cell) -> Color {
      guard case .value = cell.holding else { return theme.paper }
      guard cell.isApart else { return theme.panel }
      return cell.lies(in: tinted) ? tints[cell.holding] ?? theme.hair : theme.panel.mixed(with: theme.askFill, by: 0.5)
    }
    for cell in cells.joined() { fill(cell, color(of: cell), &drawn, on: &canvas) }
    let needsHalos = tints.values.contains { $0.contrast(with: theme.client) < 4 }
    let pointers = drawPointers(from: discs, on: &canvas)
    for along in row.apart.map(places) where headHeight == 0 { canvas.drawBar(ofDifference: along, below: bottom) }
    canvas.stroke(
      borders(cells), theme.rule, width: order.indices.allSatisfy { takesWords($0..<$0 + 1) } ? 0.9 : 0.5,
      Tag(.strip, style: "border"), in: .lane)
    let repairs = drawRepairs(on: &canvas)
    drawn.hasDeliveries = drawn.hasDeliveries || !repairs.isEmpty || !handoffs.isEmpty
    var marks: [[ClosedRange<Double>]] = []
    for lane in order.indices {
      for wall in walls(after: lane) {
        drawn.hasWalls = true
        let line = Path.line(Point(wall.lowerBound, y(lane + 1)), Point(wall.upperBound, y(lane + 1)))
        canvas.stroke(line, theme.paper, width: 3.8, Tag(.halo), in: .message)
        canvas.stroke(line, theme.fail, width: 2.6, Tag(.wall, style: "line"), in: .message)
      }
      let (writes, merges) = (writes(lane), drawMergedClocks(lane, &drawn, on: &canvas))
      for write in writes {
        drawn.causes.insert(write.cause)
        let centre = Point(x(write.at), middle(lane) + 0.5)
        if needsHalos {
          canvas.fill(.circle(centre + Point(0, -0.8), radius: 6), theme.paper, Tag(.halo), in: .ghost)
        }
        write.cause.draw(at: centre, kind: .mark, node: name(lane), on: &canvas)
      }
      let crosses = misses.filter { $0.node == order[lane] }.map { x($0.at) }
      for along in crosses {
        drawn.hasMisses = true
        canvas.drawMiss(at: Point(along, middle(lane)), Tag(.mark, node: name(lane), style: "missed"))
      }
      let lines =
        pointers.filter { $0.lane >= lane } + handoffs.filter { $0.lane <= lane } + repairs.filter { $0.lane == lane }
      let passing = lines.map { ($0.x - 2)...($0.x + 2) } + crosses.map { ($0 - 4)...($0 + 4) }
      marks.append(
        passing + merges + writes.map { (x($0.at) - $0.cause.reach)...(x($0.at) + $0.cause.reach) } + time.torn)
    }
    func grounds(_ lane: Int, _ along: ClosedRange<Double>) -> [Color] {
      cells[lane].filter { $0.along.overlaps(along) }.map(color)
    }
    // What is lost comes before all other words.
    let lost = drawRequests(of: [.lostWrite], beside: [], taking: &marks, grounds: grounds, on: &canvas)
    labelMisses(cells, taking: &marks, ground: color, &drawn, on: &canvas)
    let labels = drawLabels(cells, without: marks, beside: lost, ground: color, &drawn, on: &canvas)
    _ = drawRequests(of: [.write, .deletion], beside: labels, taking: &marks, grounds: grounds, on: &canvas)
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
        at: Point(along, middle(lane)), height: min(y(lane + 1) - y(lane) - 1, 6),
        Tag(.strip, node: name(lane), style: "clock"))
      return (along - 1)...(along + 1)
    }
  }

  /// An arrow wherever one copy brings another up to date; returns where they pass each lane.
  private func drawRepairs(on canvas: inout Canvas) -> [(x: Double, lane: Int)] {
    var passed: [(x: Double, lane: Int)] = []
    for lane in order.indices where takesWords(lane..<lane + 1) {
      for change in changes(lane) where story.contains(change.at) {
        guard let source = change.source.flatMap(order.firstIndex), source != lane else { continue }
        canvas.drawDelivery(
          from: Point(x(change.at), middle(source)), to: middle(lane) + (source > lane ? 4 : -4),
          Tag(.connector, node: name(lane), style: "repair"))
        passed += (min(source, lane)...max(source, lane)).map { (x(change.at), $0) }
      }
    }
    return passed
  }

  /// It skips the bar below a strip, on which it would not be seen.
  private func drawPointer(to tip: Point, _ tag: Tag, on canvas: inout Canvas) {
    for (from, to) in headHeight == 0 ? [(top - 4, tip.y)] : [(top - headHeight - 4, top - 6), (top - 3, tip.y)] {
      canvas.stroke(
        .line(Point(tip.x, from), Point(tip.x, to)), canvas.theme.ink, width: 0.9, dash: [2, 1.6], tag, in: .lane)
    }
  }

  /// Returns where they end.
  private func drawPointers(from discs: [Discs.Disc], on canvas: inout Canvas) -> [(x: Double, lane: Int)] {
    let pointers = discs.compactMap { disc in disc.node.flatMap(order.firstIndex).map { (x: x(disc.at), lane: $0) } }
    for (along, lane) in pointers {
      let (tip, tag) = (Point(along, middle(lane)), Tag(.connector, node: name(lane), style: "pointer"))
      drawPointer(to: tip, tag, on: &canvas)
      // The mark of a write is end enough.
      if changes(lane).contains(where: { $0.cause != .heard && abs(x($0.at) - along) < 7 }) { continue }
      if misses.contains(where: { x($0.at) == along }) { continue }
      canvas.fill(.circle(tip, radius: 3), canvas.theme.paper, Tag(.halo), in: .ghost)
      canvas.fill(.circle(tip, radius: 2.2), canvas.theme.ink, tag, in: .ghost)
    }
    // What stand-ins do is below the block.
    let isPartial = row.keepers.count < story.timeline.nodes.count
    let passing = discs.filter { isPartial && $0.node == nil && $0.at < story.to }.map { x($0.at) }
    for along in passing {
      drawPointer(to: Point(along, bottom + 7), Tag(.connector, style: "pointer"), on: &canvas)
    }
    return pointers + passing.map { ($0, order.count) }
  }

  /// The differences in which values have tints of their own.
  private var tinted: [ClosedRange<Double>] {
    let hasLosses = row.changes.values.joined().contains { $0.cause == .lostWrite }
    return row.apart.map(places).filter { hasLosses || $0.upperBound - $0.lowerBound >= Self.narrowestTinted }
  }

  private func tints(of cells: [Cell], _ theme: Theme, _ drawn: inout ContentRows.Drawn) -> [Holding: Color] {
    let cells = cells.filter { [tinted] in $0.lies(in: tinted) }
    let held = Dictionary(grouping: cells) { $0.holding }.compactMap { holding, cells -> (Double, Int, Double)? in
      guard case .value(let number) = holding else { return nil }
      return (cells.map(\.along.lowerBound).min() ?? 0, number, cells.map(\.along.upperBound).max() ?? 0)
    }
    return Dictionary(uniqueKeysWithValues: row.tints(of: held, theme, &drawn).map { (.value($0), $1) })
  }

  private func fill(_ cell: Cell, _ color: Color, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, name) = (canvas.theme, name(cell.lane))
    let rect = Rect(
      minX: cell.along.lowerBound, minY: y(cell.lane), maxX: cell.along.upperBound, maxY: y(cell.lane + 1))
    guard case .value(let number) = cell.holding else {
      canvas.fill(.rect(rect), theme.paper, Tag(.knockout, node: name), in: .band)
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
    drawn.note(look, in: color)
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

  /// Round the block, and wherever two cells that touch hold different things.
  private func borders(_ cells: [[Cell]]) -> Path {
    var lines = [Path.rect(Rect(minX: x(story.from), minY: top, maxX: x(story.to), maxY: bottom))]
    for (lane, own) in cells.enumerated() {
      for (before, cell) in zip(own, own.dropFirst()) where before.holding != cell.holding {
        lines.append(.line(Point(cell.along.lowerBound, y(lane)), Point(cell.along.lowerBound, y(lane + 1))))
      }
      for cell in own where lane > 0 {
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
