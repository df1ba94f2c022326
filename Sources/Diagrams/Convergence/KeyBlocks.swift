import Facts
import Scenes
import Telling
import Timelines

/// The rows of a convergence figure by key instead of by replica, and right of them what is held at the end. Where rows are many,
/// those that have to be compared then lie together.
struct KeyBlocks {
  @Boxed private var story: DrawnRun
  private let rows: [ContentRow]
  /// By row.
  private let standIns: [StandInRows]
  /// By row; none at all where some row has too many.
  private let misses: [[MissedCopy]]
  private let missesLeftOut: Int
  /// When a stand-in takes or gives up a write, or a copy misses one.
  let marked: [Instant]
  private let order: [NodeID]
  private let page: Page
  private let names: (replicas: ShownNames, keys: ShownNames)
  /// Whether a block may lack the rows of nodes that do not keep its key.
  private let isPartial: Bool
  /// How many rows the largest block has.
  let depth: Int
  private var style = KeyBlock.Style(hasBars: false, hasFlags: false, tintsOutcomes: false)
  /// All cuts, where each can be a band between bars; otherwise none.
  private(set) var walledCuts: [Cut] = []
  /// Keys without a block.
  let keysLeftOut: Int
  /// Of the column of what is held at the end; 0 without one.
  private(set) var endWidth = 0.0
  /// What bars need behind their last change to say it themselves.
  private(set) var lastWidth = 0.0

  /// Up to so many rows stand by replica, unless these are more than four, one is ever away, a write is lost, they end apart or are enlarged.
  private static let mostByReplica = 9
  /// Of more replicas, rows by replica would leave out most keys too.
  private static let mostWithAllKeys = 9
  /// More replicas stand in each block by what they hold.
  static let mostInOneOrder = 12
  /// Of more replicas, most may have thin rows.
  static let mostInFull = 18
  /// In all blocks together: with room for words in each, and without.
  private static let mostRows = (full: 72, thin: 240)
  /// In one row; more are drawn as crowds, which a block does not have.
  static let mostChanges = 24
  /// In all blocks together.
  private static let mostBars = 27
  /// More would leave most values of a bar without words.
  private static let mostChangesOfBar = 8
  /// In one block; more crosses would leave its values no room.
  private static let mostMisses = 10
  static let keySize = 14.0
  private static let widestEnd = 84.0

  /// Nil where rows by replica show it better, which they never do where the placement of keys `isPartial`.
  init?(
    _ story: DrawnRun, _ histories: [KeyHistory], order: [NodeID], isPartial: Bool, chief: LabelID?, page: Page,
    _ canvas: Canvas
  ) {
    guard isPartial || order.count > 1 && !histories.isEmpty && page.width >= 560 else { return nil }
    let shown = Set(order)
    let kept = histories.filter { $0.keepers.contains(where: shown.contains) }
    self.story = story
    (self.order, self.page, self.isPartial) = (order, page, isPartial)
    depth = kept.map { $0.keepers.count(where: shown.contains) }.max() ?? 1
    let room = (depth > Self.mostInFull ? Self.mostRows.thin : Self.mostRows.full) / depth
    rows = ContentRow.mostTelling(min(room, 12), of: kept, chief: chief, story)
    keysLeftOut = histories.count - rows.count
    let hints = (isPartial ? HeldHints.all(in: story.seen) : []).filter {
      shown.contains($0.node) && $0.stretch.meets(story.window)
    }
    standIns = rows.map { row in StandInRows(hints.filter { story.timeline.text($0.key) == row.title }) }
    let missed = rows.map { $0.history?.misses.filter { shown.contains($0.node) && story.contains($0.at) } ?? [] }
    misses = missed.allSatisfy { $0.count <= Self.mostMisses } ? missed : rows.map { _ in [] }
    missesLeftOut = missed.joined().count - misses.joined().count
    marked = hints.flatMap { [$0.stretch.from, $0.stretch.to] } + misses.joined().map(\.at)
    let width = (page.right - page.left) * 0.14
    names = (
      ShownNames(of: order, in: story.timeline, size: Metrics.smallSize, weight: .regular, width: width, canvas),
      ShownNames(
        rows.map(\.title), size: Self.keySize, width: width, sign: "no. ", short: story.seen.longValues.evenlyAbridged,
        canvas)
    )
    guard isPartial || isBetterThanRows else { return nil }
    style = chooseStyle()
    walledCuts = canWallAllCuts ? story.cutsInWindow : []
    let words =
      rows.flatMap { row in
        clockWords(of: row) ?? (tally(of: row, canvas) ?? [])
          + lasts(in: row).map { self.words(for: $0.lanes.count, holding: $0.contents, row, canvas) }
      }
    let widths = (words + [endHeading]).map { canvas.width($0, size: Metrics.labelSize, weight: .semibold) }
    // What ends in agreement has room for short values in its blocks.
    let widest = story.to < story.seen.end ? 30.0 : endsAtRest ? (style.hasBars ? 68 : 44) : 0
    let isSaid = words.count == rows.count && widths.dropLast().allSatisfy { $0 < widest }
    lastWidth = isSaid && style.hasBars ? 14 + (widths.dropLast().max() ?? 0) : 0
    endWidth = isSaid ? 0 : 16 + (widths.max() ?? 0)
  }

  /// Whether all differences and faults are over before the last eighth.
  private var endsAtRest: Bool {
    let troubles = rows.flatMap(\.apart) + story.outagesInWindow.map(\.stretch) + story.cutsInWindow.map(\.stretch)
    return keysLeftOut == 0
      && (troubles.map(\.to) + changes.joined()).allSatisfy { (story.to - $0) * 8 > story.to - story.from }
  }

  /// Whether each block says when its copies differ, as the headline does of one, and no strip does of all keys.
  var haveOwnStrips: Bool { story.seen.hasQuorumsOfCopies }

  private var isBetterThanRows: Bool {
    let isWanted =
      rows.count * depth > Self.mostByReplica || depth > 4 || !story.facts.outages.isEmpty
      || story.seen.hasQuorumsOfCopies || !story.seen.lostWrites.isEmpty || story.isEnlargement
      || rows.contains { $0.apart.last?.isOpen == true }
    let faults = story.outagesInWindow.count + story.cutsInWindow.count
    return isWanted && (keysLeftOut == 0 || depth > Self.mostWithAllKeys)
      && max(faults, changesOfBusiest) <= Self.mostChanges
  }

  /// When each row changes.
  var changes: [[Instant]] {
    rows.flatMap { row in row.keepers.map { row.changes[Int($0.index)]?.map(\.at).filter(story.contains) ?? [] } }
  }

  /// How often the row changes that does so most often.
  var changesOfBusiest: Int { changes.map(\.count).max() ?? 0 }

  /// Where the plot may begin, right of the names.
  var start: Double {
    let liars = order.contains(where: story.isLiar) ? 22.0 : 0
    let afterNames = (page.left + liars + max(names.keys.width, 22) + 12 + names.replicas.width + 9).rounded(.up)
    return keysLeftOut > 0 ? max(afterNames, CountChart.start) : afterNames
  }
  var key: [KeyEntry] { names.keys.key + names.replicas.key }

  /// What a legend has to say to be left out.
  var omissions: [String] {
    let further = standIns.reduce(0) { $0 + $1.leftOut }
    let unseen = story.outagesInWindow.count { outage in
      !(rows.flatMap(\.keepers) + standIns.flatMap(\.nodes)).contains(outage.node)
    }
    let others = unseen > 0 ? "; not drawn: \(Wording.count(unseen, "outage")) among the others" : ""
    return
      (depth > Self.mostInOneOrder
      ? ["\(depth) rows, sorted by what they hold\(isThin ? ", not all named" : "")"] : [])
      + (isPartial ? ["rows: the nodes that keep the key\(others)"] : [])
      + (missesLeftOut > 0 ? ["\(Wording.count(missesLeftOut, "missed write", digits: true)) not marked"] : [])
      + (further > 0 ? ["\(Wording.count(further, "more row")) of stand-ins left out"] : [])
      + (keysLeftOut > 0 ? ["\(Wording.count(keysLeftOut, "more key")) only counted"] : [])
  }

  /// Bars where the rows are so few, and change so seldom, that each can say by itself what it holds.
  private func chooseStyle() -> KeyBlock.Style {
    let hasBars =
      depth <= Self.mostWithAllKeys && rows.count * depth <= Self.mostBars && changesOfBusiest <= Self.mostChangesOfBar
    let haveOutcomes =
      rows.allSatisfy {
        $0.apart.last?.isOpen != true
          || haveOwnStrips && story.seen.end == story.timeline.header.end && $0.prevailing(at: story.seen.end) != nil
      }
      && story.seen.lastingFalls.isEmpty
      && story.seen.lostWrites.isEmpty
    return .init(
      hasBars: hasBars, hasFlags: hasBars && haveOwnStrips,
      tintsOutcomes: hasBars && haveOutcomes && !rows.contains(where: \.hasManyRivals))
  }

  /// The copies and stand-ins of a block, from top to bottom.
  private func nodes(ofBlock index: Int) -> [NodeID] {
    standIns[index].stacked(
      around: order(in: rows[index]), at: story.cutsInWindow.max { $0.stretch.length < $1.stretch.length })
  }

  /// Those that have all rows of a block on one side, and keep writes from them.
  private func cuts(aroundBlock index: Int) -> [Cut] {
    walledCuts.filter { !$0.isWalled(among: nodes(ofBlock: index)) && $0.stopsAny(of: misses[index]) }
  }

  private var canWallAllCuts: Bool {
    let cuts = story.cutsInWindow
    guard style.hasBars, cuts.count <= 2, cuts.count < 2 || cuts[0].stretch.to < cuts[1].stretch.from else {
      return false
    }
    return cuts.allSatisfy { cut in
      let parted = rows.indices.map(nodes).filter { nodes in
        nodes.contains { one in nodes.contains { cut.separates(one, from: $0) } }
      }
      return cut.provenance == .logged
        && (!isPartial || cut.sides.count == 2 && cut.isComplete(among: story.timeline.nodes.count))
        && (!parted.isEmpty || misses.contains(where: cut.stopsAny))
        && parted.allSatisfy(cut.isWalled)
    }
  }

  private var isThin: Bool { depth > Self.mostInFull && rows.count * depth > Self.mostRows.full / 2 }

  /// Many rows on the same sides of all cuts stand by the values that they go through in the longest difference, or the last, and then
  /// by when they begin to: each value then spreads as few fronts, and not as a comb.
  private func order(in row: ContentRow) -> [NodeID] {
    let order = isPartial ? order.filter(row.keepers.contains) : order
    let seen = row.apart.filter { $0.meets(story.window) }
    // A block that stands alone need not keep to the order of others.
    guard order.count > Self.mostInOneOrder || order.count > 6 && rows.count == 1 && seen.count == 1,
      let apart = seen.first(where: \.isOpen) ?? seen.max(by: { $0.length < $1.length })
    else { return order }
    let cuts = story.cutsInWindow
    func sides(_ node: NodeID) -> [Int?] { cuts.map { $0.sides.firstIndex { $0.contains(node) } } }
    // Of a difference that lasts, the newest value first.
    func course(_ node: NodeID) -> [Int64] {
      let end = min(apart.to, story.to)
      let changes = row.changes[Int(node.index)]?.filter { max(apart.from, story.from) <= $0.at && $0.at <= end } ?? []
      let values = changes.map { Int64(row.original(of: $0.contents)) }
      let steps = zip(values, [-1] + values).filter { $0 != $1 }.map(\.0)
      let last = Int64(row.original(of: row.contents(of: node, at: end)))
      return [-last] + steps + [.max, (changes.first?.at ?? .never).microseconds, Int64(node.index)]
    }
    let camps = order.reduce(into: [[NodeID]]()) { camps, node in
      if camps.last?.last.map(sides) == sides(node) {
        camps[camps.count - 1].append(node)
      } else {
        camps.append([node])
      }
    }
    return camps.flatMap { $0.map { ($0, course($0)) }.sorted { $0.1.lexicographicallyPrecedes($1.1) }.map(\.0) }
  }

  /// The rows of a block. Among thin rows, a replica that takes a write, is `told` of, lies, is ever away, or is one of few that change or are cut off has room for words.
  private func stack(ofBlock index: Int, in order: [NodeID], told: [NodeID], from top: Double) -> BlockStack {
    let row = rows[index]
    // Copies of which nothing is said stand back behind the first block.
    let isAside = haveOwnStrips && told.isEmpty && row.title != rows[0].title
    let count = rows.count * order.count
    let (full, thin) = (
      count <= 6 ? 30.0 : count <= 12 ? 23 : count <= 21 ? 18 : 15, Double(min(max(480 / count, 3), 7))
    )
    let isolated = story.cutsInWindow.flatMap(\.sides).filter { $0.count <= 3 }.joined()
    let moved = order.filter { row.changes[Int($0.index)]?.contains { story.contains($0.at) } == true }
    let isMostlyStill = moved.count <= min(order.count / 4, 8)
    return BlockStack(nodes(ofBlock: index), partedBy: walledCuts, from: top) { node in
      guard order.contains(node) else { return StandInRows.size }
      let writes = !row.writes(of: node, in: story).isEmpty
      if style.hasBars { return (style.hasFlags && writes ? 3 + KeyBlock.flagHeight : 3, min(max(full - 3, 17), 22)) }
      let isFull =
        !isThin || writes || isMostlyStill && moved.contains(node) || told.contains(node) || story.isLiar(node)
        || isolated.contains(node) || story.outagesInWindow.contains { $0.node == node }
      return (0, isFull ? min(full, isAside ? 18 : full) : isMostlyStill ? 3 : thin)
    }
  }

  /// The row of the `key` of a remark; without one, the first in which something changes at its instant.
  func row(of callout: Callout, key: String?) -> Int? {
    if let key { return rows.firstIndex { $0.title == key } }
    // A note on a replica points at its first row.
    if callout.isAuthors, let node = callout.node { return rows.firstIndex { order(in: $0).contains(node) } }
    return rows.firstIndex { row in
      order.contains { node in
        (callout.node ?? node) == node && row.changes[Int(node.index)]?.contains { $0.at == callout.at } == true
      }
    }
  }

  /// Draws from `top` on, each block below its `discs`; returns the y below.
  func draw(
    _ frame: RightFrame, of store: Replication, discs: [Int?: [Discs.Disc]], from top: Double,
    _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) -> Double {
    var y = top.rounded(.up)
    drawn.staysApart = rows.contains { $0.apart.last?.isOpen == true }
    drawn.hasLastingFalls = !story.seen.lastingFalls.isEmpty
    for (index, row) in rows.enumerated() {
      let (gap, order) = ((discs[index] == nil ? 16.0 : 30) + (style.hasBars && index > 0 ? 10 : 0), order(in: row))
      drawn.headings.append((y + 4)...(y + gap - 2))
      y += gap
      if let discs = discs[index] { _ = frame.drawDiscs(discs, y: y - 13, reach: 13, page, on: &canvas) }
      let head = y
      if haveOwnStrips, let history = row.history {
        drawn.hasCopies = true
        let strip = DivergenceStrip(
          story: story, facts: store, keys: [history], time: frame.time.seamless, recovery: nil, title: "copies",
          measuresLongest: index == 0,
          pointers: discs[index]?.map { frame.time.position($0.at) } ?? [])
        y = strip.draw(from: y, on: &canvas) + 4
        Slits(time: frame.time).drawNotches(from: y - 4 - Metrics.stripHeight, to: y - 4, on: &canvas)
        drawn.headings.append((head - 2)...(y - 2))
      }
      let handoffs = StandInRows.thinned(standIns[index].handoffs(to: order, in: row, story), on: frame.time)
      var stack = stack(ofBlock: index, in: order, told: discs[index]?.compactMap(\.node) ?? [], from: y)
      stack.addBands(of: cuts(aroundBlock: index))
      let arrows = handoffs.map { handoff in
        let (from, to) = (stack[handoff.standIn], stack.middle(of: handoff.keeper))
        return Upright(x: frame.time.position(handoff.at), from: min(max(to, from.lowerBound), from.upperBound), to: to)
      }
      let block = KeyBlock(
        story: story, row: row, title: names.keys.labels[index], order: order, time: frame.time, stack: stack,
        style: style,
        misses: misses[index], handoffs: arrows, headHeight: y - head)
      let lines = block.draw(pointingAt: discs[index] ?? [], &drawn, on: &canvas)
      drawNames(of: block, on: &canvas)
      if endWidth > 0 { drawEnd(of: block, isFirst: index == 0, &drawn, on: &canvas) }
      for node in standIns[index].nodes {
        drawn.hasHints = true
        drawName(
          of: node, before: Point(block.time.start, stack.middle(of: node)), style: "stand-in",
          on: &canvas)
      }
      standIns[index].draw(in: block, with: handoffs, crossedBy: lines, &drawn, on: &canvas)
      y = stack.bottom
    }
    return y + 12
  }

  private func drawNames(of block: KeyBlock, on canvas: inout Canvas) {
    let theme = canvas.theme
    page.drawName(ofKey: block.title, at: (block.top + block.bottom) / 2, on: &canvas)
    // Full rows first; of the thin ones, those beside which there is still room.
    var named = block.order.indices.filter { block.takesWords($0..<$0 + 1) }
    for lane in [block.order.count - 1] + block.order.indices
    where named.allSatisfy({ abs(block.middle($0) - block.middle(lane)) >= 1.5 * KeyBlock.lineHeight }) {
      named.append(lane)
    }
    for lane in named.sorted() {
      let edge = Point(block.time.start, block.middle(lane))
      if story.isLiar(block.order[lane]) {
        canvas.markLiar(block.name(lane), at: edge + Point(-13 - names.replicas.width, 4), anchor: .end)
      }
      drawName(of: block.order[lane], before: edge, on: &canvas)
      if isThin { canvas.stroke(.line(edge - Point(5, 0), edge), theme.rule, width: 0.9, Tag(.connector), in: .lane) }
    }
  }

  private func drawName(of node: NodeID, before edge: Point, style: String? = nil, on canvas: inout Canvas) {
    canvas.text(
      names.replicas.labels[order.firstIndex(of: node) ?? 0], size: Metrics.smallSize, color: canvas.theme.ink,
      at: edge + Point(-9, 4), anchor: .end, Tag(.laneName, node: story.timeline.name(node), style: style))
  }

  // MARK: At the end

  private var endHeading: String { story.to < story.timeline.header.end ? "at \(story.to)" : "at the end" }

  /// Neighbours that hold the same at the end.
  private func lasts(in row: ContentRow) -> [(lanes: Range<Int>, contents: Int)] {
    let held = order(in: row).map { row.contents(of: $0, at: story.to) }
    // Clocks matter only where they differ, and nothing else does.
    let values = held.map(row.original)
    return (Set(values).count == 1 && Set(held).count > 1 ? held : values).enumerated().reduce(into: []) { runs, lane in
      let contents = lane.element
      let first = runs.last?.contents == contents ? runs.removeLast().lanes.lowerBound : lane.offset
      runs.append((first..<lane.offset + 1, contents))
    }
  }

  private func endWords(_ contents: Int, _ row: ContentRow, _ canvas: Canvas) -> String {
    guard contents > 0 else { return story.wordsOfBlank(in: row) }
    return row.wordings(of: contents).first {
      canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= Self.widestEnd
    }
      ?? "#\(contents)"
  }

  /// Nil unless all end with one value, and some have yet to hear of a write that has lost to it.
  private func clockWords(of row: ContentRow) -> [String]? {
    let held = lasts(in: row).map { row.original(of: $0.contents) }
    guard held.count > 1, Set(held).count == 1 else { return nil }
    let value = row.wordings(of: held[0], marksTwins: false).first { $0.count <= 8 }
    return ["\(value ?? "one value"), but", "clocks differ"]
  }

  /// "31 nodes: tea", "1 node: milk": how many hold what, the most first. Nil unless thin rows differ, which may have no room for a value each.
  private func tally(of row: ContentRow, _ canvas: Canvas) -> [String]? {
    let holders = Dictionary(lasts(in: row).map { ($0.contents, $0.lanes.count) }, uniquingKeysWith: +)
    guard isThin, holders.count > 1 else { return nil }
    let lines = holders.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map {
      words(for: $1, holding: $0, row, canvas)
    }
    return lines.count <= 4 ? lines : lines.prefix(3) + ["\(lines.count - 3) more values"]
  }

  /// "31 nodes: tea"; the bare value where rows can be counted, or all hold it.
  private func words(for count: Int, holding contents: Int, _ row: ContentRow, _ canvas: Canvas) -> String {
    (isThin && count < depth ? "\(Wording.count(count, "node", digits: true)): " : "")
      + endWords(contents, row, canvas)
  }

  /// One value where all agree; else each in a second hue, with a line along those that hold it. Every bar has its own.
  private func drawEnd(of block: KeyBlock, isFirst: Bool, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, x, runs) = (canvas.theme, block.time.end + 14, lasts(in: block.row))
    if isFirst {
      canvas.text(
        endHeading, size: Metrics.smallSize, color: theme.muted, at: Point(x, block.top - 5), Tag(.label))
    }
    let down = story.seen.lastingFalls.map(\.node)
    let hasRoom = runs.allSatisfy { block.foot($0.lanes.upperBound - 1) - block.y($0.lanes.lowerBound) >= 15 }
    let tally = clockWords(of: block.row) ?? (hasRoom ? nil : tally(of: block.row, canvas))
    let singly = runs.flatMap { run in run.lanes.map { (lanes: $0..<$0 + 1, contents: run.contents) } }
    let parts =
      tally.map { [(block.order.indices, $0)] }
      ?? (style.hasBars ? singly : runs).map {
        ($0.lanes, [words(for: $0.lanes.count, holding: $0.contents, block.row, canvas)])
      }
    for (lanes, lines) in parts {
      let (top, bottom) = (block.y(lanes.lowerBound), block.foot(lanes.upperBound - 1))
      // Where those that run agree, only the others stand out.
      let isOdd =
        runs.count > 1
        && (tally != nil || block.row.apart.contains { $0.holds(at: story.to) }
          || lanes.allSatisfy { down.contains(block.order[$0]) })
      let held = block.row.original(of: block.row.contents(of: block.order[lanes.lowerBound], at: story.to))
      let prevails = style.tintsOutcomes && tally == nil && held == block.row.prevailing(at: story.to)
      for line in lines { drawn.note(line) }
      canvas.text(
        lines: lines, size: Metrics.labelSize, leading: 15, weight: .semibold,
        color: isOdd && !prevails ? theme.fail : theme.ink,
        at: Point(x, (top + bottom - 15 * Double(lines.count - 1)) / 2 + 4),
        Tag(.label, style: runs.count > 1 ? "differs at the end" : "at the end"))
      guard isOdd else { continue }
      drawn.endsApart = endHeading
      if style.hasBars { continue }
      drawn.hasEndLines = true
      canvas.stroke(
        .line(Point(x - 5, top + 2), Point(x - 5, bottom - 2)), theme.fail, width: 2, Tag(.connector), in: .lane)
    }
  }
}

extension Page {
  /// In the left margin, beside the `middle` of what is held under it.
  func drawName(ofKey title: String, at middle: Double, on canvas: inout Canvas) {
    canvas.text("key", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(left, middle - 5), Tag(.label))
    canvas.text(
      title, size: KeyBlocks.keySize, weight: .semibold, color: canvas.theme.ink, at: Point(left, middle + 11),
      Tag(.label, style: "key"))
  }
}
