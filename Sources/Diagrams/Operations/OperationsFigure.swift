import Facts
import Scenes
import Telling
import Timelines

/// What clients did: a row for each, a bar from every invocation to its completion, and the instants at which the operations seem to have
/// happened one after the other.
enum OperationsFigure {
  static let mostRows = 150
  static let mostOperations = 4_000

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let (from, to) = (options.from ?? .zero, min(options.to ?? facts.end, facts.end))
    guard from < to || facts.end == .zero else { throw .emptyWindow(from: from, to: to, end: facts.end) }
    let all = facts.operations
    let seen = all.filter { $0.invoked <= to && ($0.completed ?? facts.end) >= from }
    guard !seen.isEmpty else {
      throw .nothingToShow(figure: "operations", reason: "no client's operations are told")
    }
    guard seen.count <= mostOperations else { throw .tooManyRows(seen.count, limit: mostOperations) }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let rows = OperationsPicture.rows(seen, facts)
    guard rows.count <= mostRows else { throw .tooManyRows(rows.count, limit: mostRows) }
    return OperationsPicture(all, seen, rows, from...max(from, to), facts, options).scene(canvas)
  }
}

/// Lays one picture out.
private struct OperationsPicture {
  let window: ClosedRange<Instant>
  @Boxed private(set) var facts: RunFacts
  let options: FigureOptions
  private let telling: OperationsTelling
  /// What stands in a row: what one client did one after the other. Who did several things at once has several rows.
  struct Row {
    var client: String
    var operations: [ClientOperation]
    /// Whether the row above is that of the same client.
    var isFurther = false
  }
  let rows: [Row]
  /// When each operation seems to have happened, by its number.
  private var instants: [Int: Instant] = [:]
  private var obstacle: Int?

  private static let rowHeight = 33.0
  /// What a row needs more for labels below its bars.
  private static let secondLine = 13.0
  private static let barHeight = 12.0
  private static let names = 76.0

  init(
    _ all: [ClientOperation], _ seen: [ClientOperation], _ rows: [Row], _ window: ClosedRange<Instant>,
    _ facts: RunFacts,
    _ options: FigureOptions
  ) {
    (self.window, self.facts, self.options) = (window, facts, options)
    self.rows = rows
    // Several registers have an order each, and one picture shows that of one.
    let isOne = Set(all.map(\.key)).count == 1
    let linearization = isOne ? Linearization(of: all) : .otherFunction("")
    telling = OperationsTelling(isOne ? all : seen, linearization, facts)
    var order: [Int] = []
    switch linearization {
    case .found(let found): order = found
    case .impossible(let place, let longest): (order, obstacle) = (longest, all[place].number)
    case .undecided, .otherFunction: break
    }
    // Each as early as its invocation and those before it allow.
    var time = Instant.zero
    for place in order {
      time = max(time, all[place].invoked)
      instants[all[place].number] = time
    }
  }

  /// Clients by their numbers where they have some, else in the order in which they began.
  static func rows(_ operations: [ClientOperation], _ facts: RunFacts) -> [Row] {
    func client(_ operation: ClientOperation) -> String {
      operation.process ?? (operation.node == .network ? "" : facts.name(operation.node))
    }
    var known: Set<String> = []
    var names = operations.map(client).filter { known.insert($0).inserted }
    if names.allSatisfy({ Int($0) != nil }) { names.sort { (Int($0) ?? 0) < (Int($1) ?? 0) } }
    let groups = Dictionary(grouping: operations, by: client)
    return names.flatMap { name -> [Row] in
      var rows: [Row] = []
      for operation in groups[name] ?? [] {
        let place = rows.firstIndex { row in
          row.operations.last.map { ($0.completed ?? .never) <= operation.invoked } ?? true
        }
        if let place {
          rows[place].operations.append(operation)
        } else {
          rows.append(Row(client: name, operations: [operation], isFurther: !rows.isEmpty))
        }
      }
      return rows
    }
  }

  private var plot: (start: Double, end: Double) { (Metrics.margin + Self.names, options.width - Metrics.margin - 8) }
  private var scale: Double {
    (plot.end - plot.start) / Double(max(1, (window.upperBound - window.lowerBound).microseconds))
  }

  private func x(_ time: Instant) -> Double {
    plot.start + scale * Double((min(max(time, window.lowerBound), window.upperBound) - window.lowerBound).microseconds)
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let headline = options.headline ?? telling.headline
    let top = page.drawHeader(headline, options.subtitle ?? telling.subtitle, on: &canvas) - 8
    var bottom = top
    for (row, labels) in zip(rows, labels(canvas)) {
      let y = bottom + 0.7 * Self.rowHeight
      bottom += Self.rowHeight + (labels.values.contains(where: \.isBelow) ? Self.secondLine : 0)
      if !row.isFurther {
        canvas.text(
          canvas.clipped(row.client.isEmpty ? "client" : row.client, size: Metrics.labelSize, width: Self.names - 16),
          size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(plot.start - 12, y + 4),
          anchor: .end, Tag(.laneName, node: row.client))
      }
      canvas.stroke(
        .line(Point(plot.start, y), Point(plot.end, y)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      draw(row, labels, y: y, on: &canvas)
    }
    drawAxis(at: bottom + 10, on: &canvas)
    let end = page.drawLegend(legend(canvas), from: bottom + 46, on: &canvas)
    var scene = Scene(width: options.width, height: end.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = telling.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = scene.messages.total
    return scene
  }

  // MARK: Labels

  private struct Label {
    var words: String
    var x: Double
    var isBelow: Bool
  }

  /// For each row by the numbers of its operations. All are whole or all are short, whichever names more.
  private func labels(_ canvas: Canvas) -> [[Int: Label]] {
    let ways = [telling.label, telling.shortLabel].map { words in rows.map { labels(of: $0, words, canvas) } }
    return ways[1].joined().count > ways[0].joined().count ? ways[1] : ways[0]
  }

  /// A label begins with its bar, above it or else below; at the right edge it ends with the plot. It may reach over the next bar where
  /// that has its own on the other side. The operation that no order explains is named first, and whole.
  private func labels(of row: Row, _ words: (ClientOperation) -> String, _ canvas: Canvas) -> [Int: Label] {
    var labels: [Int: Label] = [:]
    var taken: [Bool: [ClosedRange<Double>]] = [:]
    let singles = Set(places(in: row).singles)
    for place in row.operations.indices.filter({ row.operations[$0].number == obstacle }) + singles.sorted() {
      let operation = row.operations[place]
      guard labels[operation.number] == nil else { continue }
      let isObstacle = operation.number == obstacle
      let text = isObstacle ? telling.label(of: operation) : words(operation)
      let width = canvas.width(text, size: Metrics.smallSize, weight: isObstacle ? .semibold : .regular)
      let start = min(x(operation.invoked), options.width - Metrics.margin - width)
      // Over two more bars it would seem to be theirs.
      let limit = row.operations.dropFirst(place + 2).first.map { x($0.invoked) } ?? .infinity
      guard isObstacle || start >= plot.start && start + width <= limit,
        let isBelow = [false, true].first(where: { taken[$0]?.contains { $0.overlaps(start...start + width) } != true })
      else { continue }
      taken[isBelow, default: []].append((start - 8)...(start + width + 8))
      labels[operation.number] = Label(words: text, x: start, isBelow: isBelow)
    }
    return labels
  }

  // MARK: Bars

  private func places(in row: Row) -> Crowding<Int> {
    let all = row.operations
    return Crowding(Array(all.indices), most: RowCapacity.each(of: rows.count / 2), in: window, place: x) {
      Stretch(from: all[$0].invoked, to: all[$0].completed ?? facts.end)
    }
  }

  /// The operation that no order explains has its bar, also in a crowd.
  private func draw(_ row: Row, _ labels: [Int: Label], y: Double, on canvas: inout Canvas) {
    let (all, places) = (row.operations, places(in: row))
    for crowd in places.crowds {
      let (start, end) = (x(crowd.stretch.from), x(crowd.stretch.to))
      let undone = crowd.members.count { all[$0].outcome != .done }
      let words = crowd.words(counting: "operations")
      canvas.drawCrowd(
        Rect(minX: start, minY: y - 7, maxX: max(end, start + 3), maxY: y + 7),
        words: ["\(words[0]), \(undone == 0 ? "all done" : "\(undone.formattedWithSeparators) not known to be done")"]
          + words)
    }
    for place in places.singles + places.crowds.flatMap(\.members).filter({ all[$0].number == obstacle }) {
      draw(all[place], labels[all[place].number], y: y, on: &canvas)
    }
  }

  private func colours(_ outcome: ClientOperation.Outcome, _ theme: Theme) -> (fill: Color, edge: Color) {
    switch outcome {
    case .done: (theme.clientFill, theme.client)
    case .failed: (theme.paper, theme.muted)
    case .unknown: (theme.failFill, theme.fail)
    }
  }

  private func draw(_ operation: ClientOperation, _ label: Label?, y: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let start = x(operation.invoked)
    let end = max(x(operation.completed ?? facts.end), start + 3)
    let area = Rect(minX: start, minY: y - Self.barHeight / 2, maxX: end, maxY: y + Self.barHeight / 2)
    let (fill, edge) = colours(operation.outcome, theme)
    let isObstacle = operation.number == obstacle
    canvas.fill(.rect(area), fill, Tag(.panel, node: operation.process ?? "", style: "\(operation.outcome)"), in: .band)
    if operation.outcome == .unknown {
      canvas.add(
        .hatch(.rect(area), Hatch(edge.opacity(0.35), width: 1, gap: 7)), Tag(.bar, style: "unknown"), in: .band)
    }
    // What may still happen has no end.
    let outline =
      operation.completed == nil
      ? Path.polyline([
        Point(end, area.minY), Point(start, area.minY), Point(start, area.maxY), Point(end, area.maxY),
      ]) : .rect(area)
    canvas.stroke(
      outline, isObstacle ? theme.fail : edge, width: isObstacle ? 2.4 : 1,
      dash: operation.outcome == .failed ? [3, 2] : [], Tag(.bar, style: isObstacle ? "obstacle" : "edge"), in: .lane,
      hint: hint(operation))
    if let label {
      canvas.text(
        label.words, size: Metrics.smallSize, weight: isObstacle ? .semibold : .regular,
        color: isObstacle ? theme.fail : operation.outcome == .failed ? theme.muted : theme.ink,
        at: Point(label.x, label.isBelow ? area.maxY + 12 : area.minY - 4), halo: theme.paper, Tag(.label))
    }
    if let instant = instants[operation.number], window.contains(instant) {
      canvas.fill(
        .circle(Point(max(x(instant), start) + 1.5, y), radius: 2.4), theme.ink, Tag(.mark, style: "happened"),
        in: .mark)
    }
  }

  private func hint(_ operation: ClientOperation) -> String {
    let end = operation.completed.map { " to \($0)" } ?? ", never completed"
    return "\(telling.label(of: operation)), \(operation.invoked)\(end)"
  }

  private func drawAxis(at y: Double, on canvas: inout Canvas) {
    let step = TickStep.fitting(scale: scale, spacing: 64, upTo: window.upperBound).counted(facts.header.isOrder)
    canvas.drawTimeAxis(step, window, from: plot.start, to: plot.end, y: y, at: x)
  }

  private func legend(_ canvas: Canvas) -> [Page.LegendEntry] {
    let theme = canvas.theme
    let fates: [(ClientOperation.Outcome, String)] = [
      (.done, "done"), (.failed, "failed: not done"), (.unknown, "nobody knows whether it was done"),
    ]
    var entries = fates.filter { outcome, _ in canvas.has(in: .band) { $0.style == "\(outcome)" } }.map {
      outcome, words in
      let (fill, edge) = colours(outcome, theme)
      return Page.LegendEntry(words: words, swatchWidth: 18) { canvas, point in
        let area = Path.rect(Rect(minX: point.x, minY: point.y - 5, maxX: point.x + 18, maxY: point.y + 5))
        canvas.fill(area, fill, Tag(.legend), in: .mark)
        if outcome == .unknown {
          canvas.add(.hatch(area, Hatch(edge.opacity(0.35), width: 1, gap: 7)), Tag(.legend), in: .mark)
        }
        canvas.stroke(area, edge, width: 1, dash: outcome == .failed ? [3, 2] : [], Tag(.legend), in: .mark)
      }
    }
    if canvas.has(in: .mark, { $0.style == "happened" }) {
      entries.append(
        Page.LegendEntry(words: telling.remark, swatchWidth: 8) { canvas, point in
          canvas.fill(.circle(Point(point.x + 4, point.y), radius: 2.4), theme.ink, Tag(.legend), in: .mark)
        })
    }
    return entries
  }
}
