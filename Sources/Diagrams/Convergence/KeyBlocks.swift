import Facts
import Scenes
import Telling
import Timelines

/// The rows of a convergence figure by key instead of by replica, and right of them what is held at the end. Where rows are many,
/// those that have to be compared then lie together.
struct KeyBlocks {
  @Boxed private var story: DrawnRun
  private let rows: [ContentRow]
  private let order: [NodeID]
  private let page: Page
  private let names: (replicas: ShownNames, keys: ShownNames)
  /// Keys without a block.
  let keysLeftOut: Int
  /// Of the column of what is held at the end.
  private(set) var endWidth = 0.0

  /// Up to so many rows stand by replica, unless these are more than four or one is ever away.
  private static let mostByReplica = 9
  /// Of more replicas, most may have thin rows.
  private static let mostInFull = 18
  /// In all blocks together: with room for words in each, and without.
  private static let mostRows = (full: 72, thin: 240)
  /// In one row; more are drawn as crowds, which a block does not have.
  private static let mostChanges = 24
  private static let keySize = 14.0
  private static let widestEnd = 84.0

  /// Nil where rows by replica show it better.
  init?(_ story: DrawnRun, _ histories: [KeyHistory], order: [NodeID], page: Page, _ canvas: Canvas) {
    guard order.count > 1, !histories.isEmpty, page.width >= 560 else { return nil }
    self.story = story
    let room = (order.count > Self.mostInFull ? Self.mostRows.thin : Self.mostRows.full) / order.count
    rows = ContentRow.mostTelling(min(room, 12), of: histories, story)
    keysLeftOut = histories.count - rows.count
    let faults = story.facts.outages.count + story.facts.cuts.count
    guard keysLeftOut == 0 || order.count > Self.mostByReplica,
      rows.count * order.count > Self.mostByReplica || order.count > 4 || !story.facts.outages.isEmpty,
      faults <= Self.mostChanges,
      rows.allSatisfy({ !$0.values.isEmpty && $0.changes.values.allSatisfy { $0.count <= Self.mostChanges } }),
      !order.contains(where: story.isLiar)
    else { return nil }
    (self.order, self.page) = (order, page)
    let width = (page.right - page.left) * 0.14
    names = (
      ShownNames(
        order.map(story.timeline.name), size: Metrics.smallSize, weight: .regular, width: width, sign: "no. ", canvas),
      ShownNames(rows.map(\.title), size: Self.keySize, width: width, sign: "no. ", canvas)
    )
    let words =
      rows.flatMap { row in tally(of: row, canvas) ?? lasts(in: row).map { endWords($0.contents, row, canvas) } }
    endWidth =
      16 + ((words + [endHeading]).map { canvas.width($0, size: Metrics.labelSize, weight: .semibold) }.max() ?? 0)
  }

  /// Where the plot may begin, right of the names.
  var start: Double {
    let afterNames = (page.left + max(names.keys.width, 22) + 12 + names.replicas.width + 9).rounded(.up)
    return keysLeftOut > 0 ? max(afterNames, CountChart.start) : afterNames
  }
  var key: [KeyEntry] { names.keys.key + names.replicas.key }

  /// What a legend has to say to be left out.
  var omissions: [String] {
    (isThin ? ["a row for each of \(order.count) replicas, not all named"] : [])
      + (keysLeftOut > 0 ? ["\(Wording.count(keysLeftOut, "more key")) only counted"] : [])
  }

  private var isThin: Bool { order.count > Self.mostInFull && rows.count * order.count > Self.mostRows.full / 2 }

  /// The edges of the rows of a block. Among thin rows, a replica that takes a write or is ever away has room for words.
  private func edges(of row: ContentRow, from top: Double) -> [Double] {
    let count = rows.count * order.count
    let (full, thin) = (count <= 12 ? 22.0 : count <= 21 ? 18 : 15, Double(min(max(480 / count, 3), 7)))
    return order.reduce(into: [top]) { edges, node in
      let writes = row.changes[Int(node.index)]?.contains { $0.cause != .heard } ?? false
      let isFull = !isThin || writes || story.facts.outages.contains { $0.node == node }
      edges.append(edges[edges.count - 1] + (isFull ? full : thin))
    }
  }

  /// The row of the `key` of a remark; without one, the first in which something changes at its instant.
  func row(of callout: Callout, key: String?) -> Int? {
    if let key { return rows.firstIndex { $0.title == key } }
    return rows.firstIndex { row in
      order.contains { node in
        (callout.node ?? node) == node && row.changes[Int(node.index)]?.contains { $0.at == callout.at } == true
      }
    }
  }

  /// Draws from `top` on, each block below its `discs`; returns the y below.
  func draw(
    _ frame: RightFrame, discs: [Int?: [Discs.Disc]], from top: Double, _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) -> Double {
    var y = top.rounded(.up)
    for (index, row) in rows.enumerated() {
      y += discs[index] == nil ? 16 : 30
      if let discs = discs[index] { _ = frame.drawDiscs(discs, y: y - 13, reach: 13, page, on: &canvas) }
      let block = KeyBlock(
        story: story, row: row, title: names.keys.labels[index], order: order, time: frame.time,
        edges: edges(of: row, from: y))
      block.draw(pointingAt: discs[index] ?? [], &drawn, on: &canvas)
      drawNames(of: block, on: &canvas)
      drawEnd(of: block, isFirst: index == 0, &drawn, on: &canvas)
      y = block.bottom
    }
    // A cut lies behind all blocks, so that it is seen what happened meanwhile.
    for cut in story.cuts(on: frame.time).singles {
      let ends = [max(cut.stretch.from, story.from), min(cut.stretch.to, story.to)].map(frame.time.position)
      let band = Rect(minX: ends[0], minY: top - LeaderStrip.air - 3, maxX: ends[1], maxY: y + 12)
      canvas.fill(.rect(band), canvas.theme.failFill.opacity(0.55), Tag(.panel, style: "cut"), in: .ground)
    }
    return y + 12
  }

  private func drawNames(of block: KeyBlock, on canvas: inout Canvas) {
    let (theme, middle) = (canvas.theme, (block.top + block.bottom) / 2)
    canvas.text("key", size: Metrics.smallSize, color: theme.muted, at: Point(page.left, middle - 5), Tag(.label))
    canvas.text(
      block.title, size: Self.keySize, weight: .semibold, color: theme.ink, at: Point(page.left, middle + 11),
      Tag(.label, style: "key"))
    // Full rows first; of the thin ones, those beside which there is still room.
    var named = order.indices.filter { block.takesWords($0..<$0 + 1) }
    for lane in [order.count - 1] + order.indices
    where named.allSatisfy({ abs(block.middle($0) - block.middle(lane)) >= 1.5 * KeyBlock.lineHeight }) {
      named.append(lane)
    }
    for lane in named.sorted() {
      let edge = Point(block.time.start, block.middle(lane))
      canvas.text(
        names.replicas.labels[lane], size: Metrics.smallSize, color: theme.ink, at: edge + Point(-9, 4), anchor: .end,
        Tag(.laneName, node: block.name(lane)))
      if isThin { canvas.stroke(.line(edge - Point(5, 0), edge), theme.rule, width: 0.9, Tag(.connector), in: .lane) }
    }
  }

  // MARK: At the end

  private var endHeading: String { story.to < story.timeline.header.end ? "at \(story.to)" : "at the end" }

  /// Neighbours that hold the same at the end.
  private func lasts(in row: ContentRow) -> [(lanes: Range<Int>, contents: Int)] {
    order.enumerated().reduce(into: []) { runs, lane in
      let contents = row.changes[Int(lane.element.index)]?.last { $0.at <= story.to }?.contents ?? 0
      let first = runs.last?.contents == contents ? runs.removeLast().lanes.lowerBound : lane.offset
      runs.append((first..<lane.offset + 1, contents))
    }
  }

  private func endWords(_ contents: Int, _ row: ContentRow, _ canvas: Canvas) -> String {
    guard contents > 0 else { return "no value" }
    let hasTwin = lasts(in: row).contains {
      $0.contents != contents && row.value($0.contents).words == row.value(contents).words
    }
    return row.wordings(of: contents, isAlone: !hasTwin).first {
      canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= Self.widestEnd
    }
      ?? "#\(contents)"
  }

  /// "31 have tea", "1 has milk": how many hold what, the most first. Nil unless thin rows differ, which have no room for a value each.
  private func tally(of row: ContentRow, _ canvas: Canvas) -> [String]? {
    let holders = Dictionary(lasts(in: row).map { ($0.contents, $0.lanes.count) }, uniquingKeysWith: +)
    guard isThin, holders.count > 1 else { return nil }
    let lines = holders.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map {
      "\($0.value) \($0.value == 1 ? "has" : "have") \(endWords($0.key, row, canvas))"
    }
    return lines.count <= 4 ? lines : lines.prefix(3) + ["\(lines.count - 3) more values"]
  }

  /// One value where all agree; else each in a second hue, with a bar along those that hold it.
  private func drawEnd(of block: KeyBlock, isFirst: Bool, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, x, runs) = (canvas.theme, block.time.end + 14, lasts(in: block.row))
    if isFirst {
      canvas.text(
        endHeading, size: Metrics.smallSize, color: theme.muted, at: Point(x, block.top - 5), Tag(.label))
    }
    let parts =
      tally(of: block.row, canvas).map { [(order.indices, $0)] }
      ?? runs.map { ($0.lanes, [endWords($0.contents, block.row, canvas)]) }
    for (lanes, lines) in parts {
      let (top, bottom) = (block.y(lanes.lowerBound), block.y(lanes.upperBound))
      for line in lines { drawn.note(line) }
      canvas.text(
        lines: lines, size: Metrics.labelSize, leading: 15, weight: .semibold,
        color: runs.count > 1 ? theme.fail : theme.ink,
        at: Point(x, (top + bottom - 15 * Double(lines.count - 1)) / 2 + 4),
        Tag(.label, style: runs.count > 1 ? "differs at the end" : "at the end"))
      guard runs.count > 1 else { continue }
      drawn.endsApart = true
      canvas.stroke(
        .line(Point(x - 5, top + 2), Point(x - 5, bottom - 2)), theme.fail, width: 2, Tag(.connector), in: .lane)
    }
  }
}
