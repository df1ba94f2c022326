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
  /// Of the column of what is held at the end.
  private(set) var endWidth = 0.0

  /// Up to so many rows stand by replica, unless one of these is ever away.
  private static let mostByReplica = 9
  private static let mostReplicas = 18
  /// In one row; more are drawn as crowds, which a block does not have.
  private static let mostChanges = 24
  private static let keySize = 14.0
  private static let widestEnd = 84.0
  private static let endHeading = "at the end"

  /// Nil where rows by replica show it better.
  init?(_ contents: ContentRows, order: [NodeID], page: Page, _ canvas: Canvas) {
    let story = contents.story
    self.story = story
    rows = contents.rows
    let faults = story.facts.outages.count + story.facts.cuts.count
    guard (2...Self.mostReplicas).contains(order.count), contents.keysLeftOut == 0, page.width >= 560,
      rows.count * order.count > Self.mostByReplica || !story.facts.outages.isEmpty, faults <= Self.mostChanges,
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
    let words = rows.flatMap { row in lasts(in: row).map { endWords($0.contents, row, canvas) } } + [Self.endHeading]
    endWidth = 16 + (words.map { canvas.width($0, size: Metrics.labelSize, weight: .semibold) }.max() ?? 0)
  }

  /// Where the plot may begin, right of the names.
  var start: Double { (page.left + max(names.keys.width, 22) + 12 + names.replicas.width + 9).rounded(.up) }
  var key: [KeyEntry] { names.keys.key + names.replicas.key }

  /// The row in which something changes at the instant of a remark.
  func row(of callout: Callout) -> Int? {
    rows.firstIndex { row in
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
    let count = rows.count * order.count
    var y = top.rounded(.up)
    for (index, row) in rows.enumerated() {
      y += discs[index] == nil ? 16 : 30
      if let discs = discs[index] { _ = frame.drawDiscs(discs, y: y - 13, reach: 13, page, on: &canvas) }
      let block = KeyBlock(
        story: story, row: row, title: names.keys.labels[index], order: order, time: frame.time, top: y,
        rowHeight: count <= 12 ? 22 : count <= 21 ? 18 : 15)
      block.draw(&drawn, on: &canvas)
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
    for (lane, label) in names.replicas.labels.enumerated() {
      canvas.text(
        label, size: Metrics.smallSize, color: theme.ink,
        at: Point(block.time.start - 9, block.y(lane) + block.rowHeight / 2 + 4), anchor: .end,
        Tag(.laneName, node: block.name(lane)))
    }
  }

  // MARK: At the end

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

  /// One value where all agree; else each in a second hue, with a bar along those that hold it.
  private func drawEnd(of block: KeyBlock, isFirst: Bool, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, x, runs) = (canvas.theme, block.time.end + 14, lasts(in: block.row))
    if isFirst {
      canvas.text(
        Self.endHeading, size: Metrics.smallSize, color: theme.muted, at: Point(x, block.top - 5), Tag(.label))
    }
    for (lanes, contents) in runs {
      let (top, bottom, words) = (
        block.y(lanes.lowerBound), block.y(lanes.upperBound), endWords(contents, block.row, canvas)
      )
      drawn.note(words)
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold, color: runs.count > 1 ? theme.fail : theme.ink,
        at: Point(x, (top + bottom) / 2 + 4), Tag(.label, style: runs.count > 1 ? "differs at the end" : "at the end"))
      guard runs.count > 1 else { continue }
      drawn.endsApart = true
      canvas.stroke(
        .line(Point(x - 5, top + 2), Point(x - 5, bottom - 2)), theme.fail, width: 2, Tag(.connector), in: .lane)
    }
  }
}
