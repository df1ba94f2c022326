import Facts
import Scenes
import Telling
import Timelines

/// Operations in lines of one scale, one below the other as the staves of a score, so that each has its words in its bar. From every bar a
/// plumb line falls to the row of the register, which so has the order from left to right, and its value after each step.
struct OperationsScore {
  private let history: ClientHistory
  private let plot: ClosedRange<Double>
  /// Pixels per microsecond.
  private let scale: Double
  /// An effect at its instant.
  private struct Step {
    var effect: Linearization.Effect
    var at: Instant
    /// How far behind that instant it stands, in pixels: less than a microsecond.
    var shift: Double
  }
  private let steps: [Step]
  private let words: (ClientOperation) -> String
  /// Until when each operation is drawn, by its number: one without an answer as far as its effect.
  private var reach: [Int: Instant] = [:]
  private var lines: [ClosedRange<Instant>] = []
  /// For the strip that says who can commit; nil where the run has no messages.
  private var story: DrawnRun?
  private var remarks: [Callout] = []

  private static let mostLines = 5
  /// A further line is worth its height for so many operations.
  private static let fewestInLine = 7
  /// In all lines together.
  private static let mostRows = 26
  /// What share of each line is left empty on average, so that no bar is cut in two; the least that does is taken.
  private static let slacks = [0.001, 0.02, 0.04, 0.06, 0.09, 0.13]
  /// What share of the operations may have their words beside their bars; the least that does is taken.
  private static let sharesBeside = [0.04, 0.17]
  private static let rowHeight = 25.0
  private static let barHeight = 17.0
  /// Between words and the ends of their bar, and between two values of the register.
  private static let padding = 3.0

  /// With as few lines as give every operation its words, whole or else short. Nil where that takes too many, and where there is no order.
  init?(_ history: ClientHistory, across plot: ClosedRange<Double>, _ options: FigureOptions, _ canvas: Canvas) {
    let most = min(
      Self.mostLines, Self.mostRows / history.clients.count, 1 + history.operations.count / Self.fewestInLine)
    guard !history.effects.isEmpty, most > 0, history.operations.count <= 20 * Self.mostRows else { return nil }
    let legible = [history.telling.label, history.telling.shortLabel].lazy.compactMap { words -> Self? in
      let scores = (1...most).compactMap { count in
        Self.slacks.lazy.compactMap { Self(history, across: plot, lines: count, slack: $0, words, canvas) }.first
      }
      let shares = most == 1 ? [1] : Self.sharesBeside
      return shares.lazy.compactMap { share in scores.first { $0.isLegible(beside: share, canvas) } }.first
    }
    guard let score = legible.first else { return nil }
    self = score
    if !history.facts.timeline.messages.isEmpty {
      story = try? DrawnRun(history.facts.timeline, history.facts, options: options)
    }
    if options.callouts { remarks = chosenRemarks }
  }

  private init?(
    _ history: ClientHistory, across plot: ClosedRange<Double>, lines count: Int, slack: Double,
    _ words: @escaping (ClientOperation) -> String, _ canvas: Canvas
  ) {
    let (window, width) = (history.window, plot.upperBound - plot.lowerBound)
    let first = max(history.operations[0].invoked, window.lowerBound)
    let busy = (window.upperBound - first).microseconds
    let from = max(first - Elapsed(microseconds: busy / Int64(30 * count)), window.lowerBound)
    guard busy > 0 else { return nil }
    (self.history, self.plot, self.words) = (history, plot, words)
    scale = width * (Double(count) - slack * Double(count - 1)) / Double((window.upperBound - from).microseconds)
    let values = history.effects.prefix(200).map {
      canvas.width(history.telling.value(after: $0), size: Metrics.smallSize, weight: .semibold)
    }
    let times = history.instants(gap: ((values.max() ?? 0) + 2 * Self.padding) / scale)
    steps = zip(history.effects, times).map { [scale] effect, time in
      let whole = time.rounded(.down)
      return Step(effect: effect, at: Instant(microseconds: Int64(whole)), shift: (time - whole) * scale)
    }
    for operation in history.operations { reach[operation.number] = history.end(of: operation) }
    for step in steps
    where step.at >= history.end(of: step.effect.operation) && step.effect.operation.outcome == .unknown {
      reach[step.effect.operation.number]? = step.at + .microseconds(1)
    }
    lines = broken(from: from, length: Elapsed(microseconds: max(1, Int64((width / scale).rounded(.up)))))
    guard lines.count <= count else { return nil }
  }

  /// Each line ends in its last eighth, as late as it cuts the fewest short bars.
  private func broken(from start: Instant, length: Elapsed) -> [ClosedRange<Instant>] {
    let short = history.operations.filter { (history.end(of: $0) - $0.invoked) * 4 < length }
    let step = Elapsed(microseconds: length.microseconds / 100)
    var (lines, from) = ([ClosedRange<Instant>](), start)
    while from + length < history.window.upperBound, lines.count <= Self.mostLines {
      func bars(cutAt end: Instant) -> Int {
        short.count { $0.invoked - step <= end && end <= history.end(of: $0) + step }
      }
      let end = (0...12).map { from + length - step * Int64($0) }.min { bars(cutAt: $0) < bars(cutAt: $1) } ?? from
      lines.append(from...end)
      from = end
    }
    return lines + [from...history.window.upperBound]
  }

  // MARK: Places

  private func x(_ time: Instant, in line: ClosedRange<Instant>) -> Double {
    plot.lowerBound + scale * Double((min(max(time, line.lowerBound), line.upperBound) - line.lowerBound).microseconds)
  }

  /// What happens where two lines meet belongs to the second.
  private func line(of time: Instant) -> ClosedRange<Instant>? { lines.last { $0.contains(time) } }

  /// The effects of a line, each with the x of its plumb line.
  private func plumbs(in line: ClosedRange<Instant>) -> [(effect: Linearization.Effect, x: Double)] {
    steps.filter { self.line(of: $0.at) == line }.map { ($0.effect, x($0.at, in: line) + $0.shift) }
  }

  private func bar(of operation: ClientOperation, in line: ClosedRange<Instant>) -> ClosedRange<Double> {
    let start = x(operation.invoked, in: line)
    return start...max(x(history.end(of: operation), in: line), start + 3)
  }

  private func width(of words: String, _ operation: ClientOperation, _ canvas: Canvas) -> Double {
    canvas.width(words, size: Metrics.smallSize, weight: operation.number == history.obstacle ? .semibold : .regular)
  }

  private enum Seat {
    case inside, before, after
  }

  /// Where an operation has its words in a line: in its bar, or else beside it where no other bar and no plumb line is in the way.
  private func seat(
    of operation: ClientOperation, in row: ClientHistory.Row, _ line: ClosedRange<Instant>, _ canvas: Canvas
  ) -> Seat? {
    let (own, need) = (bar(of: operation, in: line), width(of: words(operation), operation, canvas) + Self.padding)
    guard history.end(of: operation) >= line.lowerBound else { return nil }
    if own.upperBound - own.lowerBound >= need { return .inside }
    // Half of the way to the next bar is that one's.
    let others = row.operations.filter { $0.number != operation.number }.map { other in
      let bar = bar(of: other, in: line)
      let claim = fits(other, in: line, width(of: words(other), other, canvas) + Self.padding) ? 8 : need + 8
      return (bar.lowerBound - claim)...(max(bar.upperBound, x(reach[other.number] ?? .zero, in: line)) + 8)
    }
    let plumbs = plumbs(in: line).map(\.x)
    let rooms: [(Seat, ClosedRange<Double>)] = [
      (.before, (own.lowerBound - need - 2)...own.lowerBound - 1),
      (.after, own.upperBound + 1...own.upperBound + need + 2),
    ]
    return rooms.first { _, room in
      plot.contains(room.lowerBound) && room.upperBound <= x(line.upperBound, in: line)
        && !others.contains { $0.overlaps(room) } && !plumbs.contains(where: room.contains)
    }?.0
  }

  private func fits(_ operation: ClientOperation, in line: ClosedRange<Instant>, _ need: Double) -> Bool {
    x(history.end(of: operation), in: line) - x(operation.invoked, in: line) >= need
  }

  private func rows(in line: ClosedRange<Instant>) -> [ClientHistory.Row] {
    func end(_ operation: ClientOperation) -> Instant { reach[operation.number] ?? .never }
    let shown = history.operations.filter { operation in
      self.line(of: operation.invoked) == line
        || operation.invoked <= line.lowerBound && end(operation) >= line.lowerBound
    }
    return history.rows(of: shown, until: end)
  }

  /// Whether every operation has its words somewhere, and no more than `share` of them beside their bars, but for those that the end cuts short.
  private func isLegible(beside share: Double, _ canvas: Canvas) -> Bool {
    var seats: [Int: Seat] = [:]
    var drawn: Set<Int> = []
    for line in lines {
      for row in rows(in: line) {
        for operation in row.operations {
          drawn.insert(operation.number)
          guard seats[operation.number] != .inside, let seat = seat(of: operation, in: row, line, canvas) else {
            continue
          }
          seats[operation.number] = seat
        }
      }
    }
    let cutShort = history.operations.count { history.end(of: $0) >= history.window.upperBound }
    return seats.count == drawn.count
      && Double(seats.values.count { $0 != .inside } - cutShort) <= share * Double(drawn.count)
      && lines.map { rows(in: $0).count }.reduce(0, +) <= Self.mostRows
  }

  /// What is said of the first faults, and what surprises in the order.
  private var chosenRemarks: [Callout] {
    let faults = story.map { story in story.caption.callouts.filter { story.isFault(at: $0.at) } } ?? []
    let surprises = history.telling.surprises(in: history.window).map { surprise in
      let effect = steps.first { $0.effect.operation == surprise.operation }
      return Callout(at: effect?.at ?? history.end(of: surprise.operation), text: surprise.text, weight: 0)
    }
    return (faults.prefix(2) + surprises).filter { line(of: $0.at) != nil }.sorted { $0.at < $1.at }
  }

  /// How to read it.
  var reading: String { history.telling.reading(lines: lines.count) }

  // MARK: Drawing

  /// Draws lines, remarks and legend; returns the y below them.
  func draw(from top: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    var y = top
    for line in lines { y = draw(line, from: y, page, on: &canvas) }
    y = page.drawNotes(remarks.map(\.text), from: y + (remarks.isEmpty ? 0 : 8), on: &canvas)
    let kinds = [(false, "is written"), (true, "is read")].filter { isRead, _ in
      canvas.has(in: .mark) { $0.style == Self.style(isRead: isRead) }
    }
    let entries = kinds.map { isRead, words in
      Page.LegendEntry(words: "\(history.telling.register) \(words)", swatchWidth: 8) { canvas, point in
        Self.drawStep(isRead: isRead, at: point + Point(4, 0), Tag(.legend), on: &canvas)
      }
    }
    return page.drawLegend(
      canvas.outcomeEntries + entries + canvas.instantEntries(history) + canvas.nameKey, from: y, on: &canvas)
  }

  private func draw(_ line: ClosedRange<Instant>, from top: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let across = plot.lowerBound...x(line.upperBound, in: line)
    var y = drawHead(of: line, from: top, page, on: &canvas)
    var feet: [Int: Double] = [:]
    let rows = rows(in: line)
    for (place, row) in rows.enumerated() {
      let middle = y + Self.rowHeight / 2
      let isFurther = place > 0 && rows[place - 1].client == row.client
      canvas.drawRow(of: row.client, in: history, isFurther: isFurther, across: across, y: middle)
      for operation in row.operations {
        feet[operation.number] = draw(operation, in: row, line, y: middle, on: &canvas)
      }
      y += Self.rowHeight
    }
    drawRegister(in: line, below: feet, y: y + 14, on: &canvas)
    canvas.drawTimeAxis(
      of: history.facts, line, across: across, scale: scale, y: y + 39, upTo: history.window.upperBound,
      name: line == lines[0] ? nil : "line from \(line.lowerBound)")
    return y + 78
  }

  /// The discs of the remarks of a line, who can commit in it, and its cuts.
  private func drawHead(of line: ClosedRange<Instant>, from top: Double, _ page: Page, on canvas: inout Canvas)
    -> Double
  {
    let own = Discs.each(of: remarks).filter { self.line(of: $0.at) == line }
    let discs = Discs.joined(own) { x($1.at, in: line) - x($0.at, in: line) < 3 * Metrics.calloutRadius + 4 }
    for disc in discs {
      page.drawRange(disc.first, disc.last, at: Point(x(disc.at, in: line), top + Metrics.calloutRadius), on: &canvas)
    }
    let y = discs.isEmpty ? top : top + 2 * Metrics.calloutRadius + 4
    guard let story else { return y }
    let time = TimeMap(line, start: plot.lowerBound, scale: scale)
    let part = story.part(from: line.lowerBound, to: line.upperBound)
    let strip = LeaderStrip(story: part, time: time)
    strip.draw(from: y, on: &canvas)
    let cuts = CutRow(story: part, order: [], time: time)
    let end = cuts.draw(from: y + strip.height, isUnderStrip: strip.rows > 0, on: &canvas)
    return end > y ? end - LeaderStrip.air + 3 : y
  }

  /// Returns the y at which its plumb line begins.
  private func draw(
    _ operation: ClientOperation, in row: ClientHistory.Row, _ line: ClosedRange<Instant>, y: Double,
    on canvas: inout Canvas
  ) -> Double {
    let (bar, end) = (bar(of: operation, in: line), history.end(of: operation))
    let area = Rect(
      minX: bar.lowerBound, minY: y - Self.barHeight / 2, maxX: bar.upperBound, maxY: y + Self.barHeight / 2)
    if end >= line.lowerBound { canvas.drawBar(of: operation, area, in: line, history) }
    if let seat = seat(of: operation, in: row, line, canvas) {
      let (x, anchor): (Double, Text.Anchor) =
        switch seat {
        case .inside: (area.center.x, .middle)
        case .before: (area.minX - Self.padding, .end)
        case .after: (area.maxX + Self.padding, .start)
        }
      let halo = seat == .inside ? nil : canvas.theme.paper
      canvas.drawLabel(words(operation), of: operation, at: Point(x, y + 3.5), anchor: anchor, halo: halo, history)
    }
    guard let late = reach[operation.number], late > end else { return area.maxY }
    if end < line.upperBound {
      canvas.stroke(
        .line(Point(x(end, in: line), y), Point(x(late, in: line), y)), canvas.theme.ask, width: 1.2, dash: [1.2, 1.8],
        Tag(.connector, style: "pending"), in: .lane)
    }
    return y
  }

  /// - Parameter feet: where the plumb lines begin, by the numbers of their operations.
  private func drawRegister(
    in line: ClosedRange<Instant>, below feet: [Int: Double], y: Double, on canvas: inout Canvas
  ) {
    let (theme, size) = (canvas.theme, Metrics.smallSize)
    canvas.text(
      history.telling.register, size: Metrics.labelSize, weight: .semibold, color: theme.ink,
      at: Point(plot.lowerBound - 12, y + 4), anchor: .end, Tag(.tick))
    canvas.stroke(
      .line(Point(plot.lowerBound, y), Point(x(line.upperBound, in: line), y)), theme.ink, width: 1.2,
      Tag(.connector, style: "register"), in: .lane)
    var taken = -Double.infinity
    for (effect, x) in plumbs(in: line) {
      guard let foot = feet[effect.operation.number] else { continue }
      // It passes behind the bars of other clients.
      canvas.stroke(
        .line(Point(x, foot), Point(x, y)), theme.rule, width: 1, Tag(.connector, style: "plumb"), in: .ground)
      canvas.drawInstant(at: Point(x, foot))
      Self.drawStep(
        isRead: effect.isRead, at: Point(x, y), Tag(.mark, style: Self.style(isRead: effect.isRead)), on: &canvas)
      let (value, weight) = (history.telling.value(after: effect), effect.isRead ? TextRun.Weight.regular : .semibold)
      let half = canvas.width(value, size: size, weight: weight) / 2
      guard x - half >= taken + 1.5 else { continue }
      canvas.text(
        value, size: size, weight: weight, color: theme.ink, at: Point(x, y + 17), anchor: .middle,
        Tag(.stripText, style: "value"))
      taken = x + half
    }
  }

  private static func style(isRead: Bool) -> String { isRead ? "read" : "written" }

  /// A ring for a read, a square for a write.
  private static func drawStep(isRead: Bool, at point: Point, _ tag: Tag, on canvas: inout Canvas) {
    let theme = canvas.theme
    guard isRead else {
      return canvas.fill(.rect(Rect(center: point, width: 8, height: 8)), theme.client, tag, in: .mark)
    }
    canvas.fill(.circle(point, radius: 3.6), theme.paper, Tag(.knockout), in: .mark)
    canvas.stroke(.circle(point, radius: 3.6), theme.client, width: 1.4, tag, in: .mark)
  }
}
