import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The logs of all nodes at one instant: a row a node, a cell an entry, its term over its command.
///
/// After the log pictures of the Raft paper and dissertation; entries that the leader will overwrite are hatched, entries
/// that are missing dashed.
enum LogGridFigure {
  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let timeline = facts.timeline
    guard !timeline.nodes.isEmpty else { throw .noNodes }
    guard options.width >= 420 else { throw .tooNarrow(width: options.width, minimum: 420) }
    let at = options.at.map { min($0, facts.end) } ?? options.seen(of: facts).logsDifferMostAt
    let logs = facts.logs(at: at)
    if logs.isEmpty { try GroupsFigure.refuse("log-grid", of: facts, whoseGroupsHave: "a log") }
    guard !logs.isEmpty else { throw .nothingToShow(figure: "log-grid", reason: "no node has a log entry at \(at)") }
    let nodes = options.nodes.isEmpty ? timeline.nodeIDs : options.nodes
    guard nodes.count <= 40 else { throw .tooManyLanes(nodes.count, limit: 40) }
    if facts.isImported, let node = untold(among: nodes, logs, timeline) {
      throw .nothingToShow(
        figure: "log-grid",
        reason:
          "node \(timeline.name(node).tamed(to: 40)) has entries of which no line tells; choose others with --nodes")
    }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return LogGrid(facts: facts, logs: logs, nodes: arranged(nodes, logs), options: options, canvas: canvas)
      .scene(canvas)
  }

  /// A node that commits or acknowledges entries, and is seen to append none: it would seem to lack them all. O(events).
  private static func untold(among nodes: [NodeID], _ logs: ReplicatedLogs, _ timeline: Timeline) -> NodeID? {
    let events = timeline.events.prefix { $0.time <= logs.at }
    let holders = events.filter { event in
      event.kind == .commit
        || event.kind == .send && timeline.message(event.message).messageClass == .ok
          && timeline.content(of: event.message)?.match ?? 0 > 0
    }
    return nodes.first(
      where: Set(holders.map(\.node)).subtracting(events.filter { $0.kind == .append }.map(\.node)).contains)
  }

  /// The reference first, then the others in their own order.
  private static func arranged(_ nodes: [NodeID], _ logs: ReplicatedLogs) -> [NodeID] {
    let reference = logs.reference
    return nodes.filter { $0 == reference } + nodes.filter { $0 != reference }
  }
}

/// Lays one grid out.
struct LogGrid {
  @Boxed private(set) var facts: RunFacts
  let logs: ReplicatedLogs
  let nodes: [NodeID]
  let options: FigureOptions
  /// By node, what stands before its log.
  private let names: [String]
  private let roles: [String]
  /// Where a name and a role have no room beside each other, all roles stand below the names.
  private let isStacked: Bool
  private let firstColumn: Double
  private let words: LogGridTelling
  /// By term: which one with entries it is after the first.
  private let ranks: [Term: Int]

  init(facts: RunFacts, logs: ReplicatedLogs, nodes: [NodeID], options: FigureOptions, canvas: Canvas) {
    self.facts = facts
    self.logs = logs
    self.nodes = nodes
    self.options = options
    let words = LogGridTelling(logs, of: nodes, facts)
    self.words = words
    let terms = Set(facts.timeline.entries.map(\.term)).filter { $0 > Term(1) }.sorted()
    ranks = Dictionary(uniqueKeysWithValues: terms.enumerated().map { ($1, $0 + 2) })
    names = canvas.names(of: nodes, in: facts.timeline, size: Metrics.laneNameSize, width: Self.widestName)
    roles = nodes.map { words.role(of: $0) }
    let widths = zip(names, roles).map { name, role in
      (
        name: canvas.width(name, size: Metrics.laneNameSize, weight: .semibold),
        role: canvas.width(role, size: Metrics.smallSize, weight: .semibold)
      )
    }
    isStacked = widths.contains { $0.name + 8 + $0.role > Self.leastNames - Metrics.margin - 16 }
    let widest = widths.map { max($0.name, $0.role) }.max() ?? 0
    firstColumn = isStacked ? (Metrics.margin + 4 + widest + 14).rounded(.up) : Self.leastNames
  }

  private var timeline: Timeline { facts.timeline }
  private var dialect: Dialect { facts.dialect }

  private static let rowHeight = 46.0
  private static let cellHeight = 38.0
  private static let leastNames = 120.0
  private static let widestName = 110.0
  /// Room that the cells leave for remarks, and the most that a remark takes.
  private static let notesWidth = 138.0
  private static let widestNote = 260.0

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let top = page.drawHeader(options.headline ?? words.headline, options.subtitle ?? words.subtitle, on: &canvas)
    let columns = LogColumns(
      logs: logs, nodes: nodes, room: options.width - Metrics.margin - Self.notesWidth - 14 - firstColumn
    ) { canvas.width(timeline.text($0).tamed(to: 40), size: Metrics.labelSize) + 12 }
    let x = { (place: Int) in firstColumn + Double(place) * columns.cellWidth }
    drawIndices(columns, x, y: top + 4, on: &canvas)
    let firstRow = top + 16
    // Remarks follow the cells they speak of.
    let notes = min(x(columns.columns.count) + 28, page.right - Self.notesWidth)
    for (row, node) in nodes.enumerated() {
      let y = firstRow + Double(row) * Self.rowHeight
      drawName(row, y, on: &canvas)
      drawRow(node, columns, x, y, on: &canvas)
      drawNote(on: node, Point(notes, y), page, on: &canvas)
    }
    var bottom = firstRow + Double(nodes.count) * Self.rowHeight
    bottom = drawCommit(columns, x, from: top - 6, to: bottom, on: &canvas)
    bottom = page.drawLegend(legend(columns, on: canvas) + canvas.nameKey, from: bottom + 8, on: &canvas)
    var scene = Scene(width: options.width, height: bottom.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = options.headline ?? words.headline
    scene.description = words.description
    scene.messages.total = timeline.messages.count
    scene.messages.outside = timeline.messages.count
    return scene
  }

  // MARK: Rows

  private func drawIndices(_ columns: LogColumns, _ x: (Int) -> Double, y: Double, on canvas: inout Canvas) {
    canvas.text(
      "index", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(firstColumn - 12, y), anchor: .end,
      Tag(.tick))
    for (place, column) in columns.columns.enumerated() {
      canvas.text(
        column.title, size: Metrics.smallSize, color: canvas.theme.muted,
        at: Point(x(place) + columns.cellWidth / 2, y), anchor: .middle, tabular: true, Tag(.tick))
    }
  }

  private func drawName(_ row: Int, _ y: Double, on canvas: inout Canvas) {
    let name = timeline.name(nodes[row])
    let middle = y + Self.cellHeight / 2
    let left = Metrics.margin + 4
    let role = roles[row]
    canvas.text(
      names[row], size: Metrics.laneNameSize, weight: .semibold, color: canvas.theme.ink,
      at: Point(left, middle + (isStacked && !role.isEmpty ? -3 : 5)), Tag(.laneName, node: name))
    let leads = logs.leader == nodes[row] || role == dialect.word(.leader)
    canvas.text(
      role, size: Metrics.smallSize, weight: leads ? .semibold : .regular,
      color: leads ? canvas.theme.append : canvas.theme.muted,
      at: isStacked ? Point(left, middle + 12) : Point(firstColumn - 12, middle + 4), anchor: isStacked ? .start : .end,
      Tag(.roleWord, node: name, style: role))
  }

  private func drawRow(
    _ node: NodeID, _ columns: LogColumns, _ x: (Int) -> Double, _ y: Double, on canvas: inout Canvas
  ) {
    let log = logs.logs[Int(node.index)]
    let difference = logs.difference(of: node)
    for (place, column) in columns.columns.enumerated() {
      let rect = Rect(
        minX: x(place) + 0.5, minY: y, maxX: x(place) + columns.cellWidth - 0.5, maxY: y + Self.cellHeight)
      switch column {
      case .entry(let index):
        if index <= log.count, let cell = log[index - 1] {
          draw(cell, conflicts: difference.conflicting.contains(index), node, rect, on: &canvas)
        } else if index <= logs.logs[Int(logs.reference.index)].count {
          drawMissing(node, rect, on: &canvas)
        }
      case .equal(let count): drawEqual(count, min(count, log.count), node, rect, on: &canvas)
      case .more(let from): drawMore(max(0, log.count - from + 1), rect, on: &canvas)
      }
    }
  }

  private func draw(
    _ cell: ReplicatedLogs.Cell, conflicts: Bool, _ node: NodeID, _ rect: Rect, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let name = timeline.name(node)
    let area = Path.roundedRect(rect, radius: 2)
    canvas.fill(
      area, conflicts ? theme.askFill : tint(cell.term, theme), Tag(.strip, node: name, style: "entry"), in: .band)
    if conflicts {
      canvas.add(
        .hatch(area, Hatch(theme.ask.opacity(0.55), width: 1, gap: 6)), Tag(.mark, style: "conflict"), in: .band)
    }
    canvas.stroke(
      area, conflicts ? theme.ask : theme.rule, width: conflicts ? 1.4 : 1,
      Tag(.mark, node: name, style: conflicts ? "conflict" : "entry"), in: .lane)
    let centre = rect.center
    let value = timeline.text(cell.value)
    let shown = canvas.clipped(value, among: facts.longValues, size: Metrics.labelSize, width: rect.width - 6)
    // Blocks have no terms.
    let isBlock = dialect.capabilities.has(.chain)
    let isTall = !value.isEmpty && !isBlock
    if conflicts {
      let width =
        max(canvas.width(dialect.short(cell.term), size: 12, weight: .semibold), canvas.width(shown, size: 11.5))
        + 6
      canvas.fill(
        .rect(Rect(center: centre, width: min(width, rect.width - 4), height: rect.height - 4)), theme.askFill,
        Tag(.knockout), in: .band)
    }
    canvas.text(
      isBlock ? shown : dialect.short(cell.term), size: isBlock ? Metrics.labelSize : 12, weight: .semibold,
      color: theme.ink,
      at: Point(centre.x, isTall ? centre.y - 2.5 : centre.y + 4),
      anchor: .middle, Tag(.label, node: name))
    guard isTall else { return }
    canvas.text(
      shown, size: Metrics.labelSize, color: theme.ink, at: Point(centre.x, centre.y + 12.5), anchor: .middle,
      Tag(.label, node: name))
  }

  /// Term 1 is plain; later terms alternate between three tints, so that neighbours differ. Terms without entries are not
  /// counted, and at every instant of a run a term has the same tint.
  private func tint(_ term: Term, _ theme: Theme) -> Color {
    guard term.isKnown, term > Term(1) else { return theme.panel }
    return [theme.appendFill, theme.yesFill, theme.clientFill][ranks[term, default: 0] % 3]
  }

  private func drawMissing(_ node: NodeID, _ rect: Rect, on canvas: inout Canvas) {
    canvas.stroke(
      .roundedRect(rect.inset(by: 0.5), radius: 2), canvas.theme.hair, width: 1, dash: [3.5, 3],
      Tag(.grid, node: timeline.name(node), style: "missing"), in: .band)
  }

  /// One torn cell for the entries that all logs share, as far as they have them.
  private func drawEqual(_ count: Int, _ own: Int, _ node: NodeID, _ rect: Rect, on canvas: inout Canvas) {
    let theme = canvas.theme
    guard own > 0 else { return drawMissing(node, rect, on: &canvas) }
    let teeth = (0...8).map { step -> Point in
      Point(rect.maxX - (step.isMultiple(of: 2) ? 0 : 3), rect.minY + rect.height * Double(step) / 8)
    }
    let outline = Path.polyline([Point(rect.minX, rect.maxY), Point(rect.minX, rect.minY)] + teeth, closed: true)
    canvas.fill(outline, theme.panel, Tag(.fold, node: timeline.name(node), style: "equal"), in: .band)
    canvas.stroke(outline, theme.rule, width: 0.9, Tag(.fold, style: "edge"), in: .lane)
    // Off the teeth.
    let middle = rect.center.x - 2
    let rest = own == count ? "same" : "of \(count)"
    let words = "\(own) \(rest)"
    let isNarrow = canvas.width(words, size: Metrics.smallSize) > rect.width - 12
    let below = own == count && canvas.width(rest, size: Metrics.smallSize) > rect.width - 6 ? "=" : rest
    let lines = isNarrow ? ["\(own)", below] : [words]
    for (index, line) in lines.enumerated() {
      canvas.text(
        line, size: Metrics.smallSize, color: theme.muted,
        at: Point(middle, rect.center.y + (isNarrow ? -2.5 + 13 * Double(index) : 4)), anchor: .middle, Tag(.foldText))
    }
  }

  private func drawMore(_ count: Int, _ rect: Rect, on canvas: inout Canvas) {
    guard count > 0 else { return }
    canvas.text(
      "+ \(count)", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(rect.minX + 6, rect.center.y + 4),
      Tag(.foldText))
  }

  /// Two lines fit beside a row.
  private func drawNote(on node: NodeID, _ place: Point, _ page: Page, on canvas: inout Canvas) {
    let width = min(page.right - place.x, Self.widestNote)
    let forms = [false, true].map { isBrief in
      canvas.wrap(words.note(on: node, isBrief: isBrief), size: 12, width: width, color: canvas.theme.ink)
    }
    let lines = forms[0].count <= 2 ? forms[0] : forms[1]
    let leading = 15.5
    let first = place.y + Self.cellHeight / 2 + 4 - Double(lines.count - 1) * leading / 2
    for (index, runs) in lines.enumerated() {
      let line = canvas.line(runs, size: 12, at: Point(place.x, first + Double(index) * leading))
      canvas.add(.text(line), Tag(.note), in: .text)
    }
  }

  // MARK: Commit index

  /// The line after the last committed entry, with its caption; returns the y below.
  private func drawCommit(
    _ columns: LogColumns, _ x: (Int) -> Double, from top: Double, to bottom: Double, on canvas: inout Canvas
  ) -> Double {
    guard logs.committed > 0 else { return bottom }
    let (theme, edge) = (canvas.theme, columns.edge(after: logs.committed))
    // Where the last of them has no column of its own, the caption stands alone.
    let place = edge ?? 0
    // Past a log that lacks some of it, or holds other entries, the line is broken.
    for (row, node) in nodes.enumerated() where edge != nil && logs.holdsCommitted(node) {
      let start = row == 0 ? top : top + 22 + Double(row) * Self.rowHeight - 4
      let end = row == nodes.count - 1 ? bottom : top + 22 + Double(row + 1) * Self.rowHeight - 4
      canvas.stroke(
        .line(Point(x(place), start), Point(x(place), end)), theme.yes, width: 2, Tag(.mark, style: "commit index"),
        in: .front)
    }
    let width = canvas.width(words.commit, size: Metrics.labelSize, weight: .semibold)
    let right = min(max(x(place) + 2, firstColumn + width), options.width - Metrics.margin)
    canvas.text(
      words.commit, size: Metrics.labelSize, weight: .semibold, color: theme.yes, at: Point(right, bottom + 14),
      anchor: .end, Tag(.label, style: "commit index"))
    return bottom + 22
  }

  /// Of what stands on the canvas.
  private func legend(_ columns: LogColumns, on canvas: Canvas) -> [Page.LegendEntry] {
    let theme = canvas.theme
    var entries: [Page.LegendEntry] = []
    if canvas.items.contains(where: { $0.tag.style == "conflict" }) {
      entries.append(
        swatch(
          logs.leader == nil
            ? "differs from \(timeline.name(logs.reference))"
            : "not in the log of the \(dialect.word(.leader))", theme
        ) { canvas, area in
          canvas.fill(area, theme.askFill, Tag(.legend), in: .mark)
          canvas.add(.hatch(area, Hatch(theme.ask.opacity(0.55), width: 1, gap: 6)), Tag(.legend), in: .mark)
          canvas.stroke(area, theme.ask, width: 1.4, Tag(.legend, style: "conflict"), in: .mark)
        })
    }
    if canvas.items.contains(where: { $0.tag.kind == .grid && $0.tag.style == "missing" }) {
      entries.append(
        swatch("missing", theme) { canvas, area in
          canvas.stroke(area, theme.hair, width: 1, dash: [3.5, 3], Tag(.grid, style: "missing"), in: .mark)
        })
    }
    if columns.edge(after: logs.committed) != nil, nodes.contains(where: logs.holdsCommitted) {
      entries.append(
        Page.LegendEntry(words: "\(dialect.words[.commit].done) up to here", swatchWidth: 4) { canvas, point in
          canvas.stroke(
            .line(Point(point.x + 2, point.y - 8), Point(point.x + 2, point.y + 8)), theme.yes, width: 2, Tag(.legend),
            in: .mark)
        })
    }
    return entries
  }

  private func swatch(
    _ words: String, _ theme: Theme, _ draw: @escaping (inout Canvas, Path) -> Void
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 16) { canvas, point in
      draw(
        &canvas, .roundedRect(Rect(minX: point.x, minY: point.y - 8, maxX: point.x + 16, maxY: point.y + 8), radius: 2))
    }
  }
}
