import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Below the one quorum of a transaction: the thread of each node through time, from its yes until it decides.
///
/// No second quorum can stand in for this one, and the threads show what that costs. Time runs down, to scale.
struct TransactionThreads {
  private let table: QuorumTable
  /// Of the nodes that have a column.
  private let waits: [Uncertainty]
  /// Whether nodes without a column wait too.
  private let isPartial: Bool
  private let outages: [Outage]
  private let span: ClosedRange<Instant>
  /// The words of the dialect.
  private let yes: String
  private let decides: String
  private let manager: String

  private static let height = 150.0

  /// Nil below any other table, where nobody with a column waits, and where no clock timed the run.
  init?(below table: QuorumTable, _ facts: RunFacts, until end: Instant) {
    guard table.words.rows.map(\.kind) == [.transaction], !facts.header.isOrder else { return nil }
    let all = facts.uncertainties(until: end)
    let waits = all.filter { table.nodes.contains($0.node) }
    isPartial = waits.count < all.count
    guard let first = waits.map(\.stretch.from).min(), let last = waits.map(\.stretch.to).max() else { return nil }
    let decided = table.words.rows[0].isOpen ? last : table.words.rows[0].at
    let span = min(first, decided)...max(last, decided)
    (self.table, self.waits, self.span) = (table, waits, span)
    let words = facts.dialect.words
    (yes, decides, manager) = (words[.answer].one, words[.decide].one, words[.manager].one)
    outages = facts.outages.filter {
      $0.isDown && table.nodes.contains($0.node) && $0.stretch.from < span.upperBound && span.lowerBound < $0.stretch.to
    }
  }

  /// Returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let (theme, quorum) = (canvas.theme, table.words.rows[0])
    let scale = Self.height / Double((span.upperBound - span.lowerBound).microseconds)
    func y(_ time: Instant) -> Double {
      top + min(max(Double((time - span.lowerBound).microseconds) * scale, 0), Self.height)
    }
    for (x, node) in zip(table.columns, table.nodes) {
      let name = table.timeline.name(node)
      canvas.stroke(
        .line(Point(x, top - 12), Point(x, top + Self.height)), theme.hair, width: 1, Tag(.grid), in: .ground)
      for wait in waits where wait.node == node {
        let half = table.barWidth.map { $0 / 2 } ?? table.radius * 0.8
        let area = Rect(minX: x - half, minY: y(wait.stretch.from), maxX: x + half, maxY: y(wait.stretch.to))
        Self.drawThread(area, wait.ending, Tag(.panel, node: name, style: "thread"), on: &canvas)
      }
      for outage in outages where outage.node == node {
        Self.drawOutage(.line(Point(x, y(outage.stretch.from)), Point(x, y(outage.stretch.to))), on: &canvas)
      }
      if node == quorum.decider, !quorum.isOpen {
        canvas.fill(
          .circle(Point(x, y(quorum.at)), radius: max(table.radius / 2, 2)), theme.append,
          Tag(.decoration, node: name, style: "decision"), in: .front)
      }
    }
    drawLongest(at: top + Self.height / 2, on: &canvas)
    return max(top + Self.height, drawInstants(y, on: &canvas)) + 12
  }

  /// A level line for each instant that matters, with its words before the columns; returns the y of the lowest words.
  private func drawInstants(_ y: (Instant) -> Double, on canvas: inout Canvas) -> Double {
    let quorum = table.words.rows[0]
    let (first, last) = (waits.map(\.stretch.from).min(), waits.map(\.stretch.to).max())
    let fall = outages.first { $0.node == quorum.decider && span.contains($0.stretch.from) }?.stretch.from
    let ending = isPartial ? "drawn until" : waits.contains(where: \.stretch.isOpen) ? "seen until" : "waits end at"
    let opening = isPartial ? "drawn from" : "first \(yes) at"
    let decision = quorum.isOpen ? nil : quorum.at
    let instants = [(first, opening), (fall, "\(manager) down at"), (decision, "\(decides) at"), (last, ending)]
      .compactMap { time, words in time.map { (time: $0, words: "\(words) \($0)") } }.sorted { $0.time < $1.time }
    let places = Intervals.spread(
      instants.map { y($0.time) }, lengths: instants.map { _ in 15 }, from: y(span.lowerBound))
    let (start, end) = (table.columns[0] - table.radius - 2, table.columns[table.columns.count - 1] + table.radius)
    for ((time, words), place) in zip(instants, places) {
      canvas.stroke(
        .polyline([Point(start - 9, place), Point(start, y(time)), Point(end, y(time))]),
        time == decision ? canvas.theme.rule : canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        words, size: Metrics.smallSize, color: time == decision ? canvas.theme.ink : canvas.theme.muted,
        at: Point(start - 12, place + 4), anchor: .end, Tag(.label))
    }
    return places.last ?? 0
  }

  private func drawLongest(at y: Double, on canvas: inout Canvas) {
    guard let right = table.right, let longest = waits.map(\.stretch.length).max() else { return }
    let bound = waits.contains(where: \.stretch.isOpen) ? "≥ " : ""
    canvas.text(
      "\(bound)\(longest)", size: 13, weight: .semibold, color: canvas.theme.ink, at: Point(right, y), Tag(.label))
    canvas.text(
      isPartial ? "longest wait drawn" : "longest wait", size: Metrics.smallSize,
      color: canvas.theme.muted, at: Point(right, y + 14), Tag(.label))
  }

  /// Its lower end is a bar, a cross for another decision, a point where it lasts, and plain where it is forgotten.
  private static func drawThread(_ area: Rect, _ ending: Uncertainty.Ending, _ tag: Tag, on canvas: inout Canvas) {
    let (left, right) = (Point(area.minX, area.maxY), Point(area.maxX, area.maxY))
    let tip = ending == .lasts ? [Point(area.center.x, area.maxY + 6)] : []
    let shape = Path.polyline(
      [left, Point(area.minX, area.minY), Point(area.maxX, area.minY), right] + tip, closed: true)
    canvas.fill(shape, canvas.theme.askFill, tag, in: .band)
    canvas.stroke(shape, canvas.theme.ask, width: min(1, area.width / 3), Tag(.decoration), in: .lane)
    let mark = Tag(.decoration, node: tag.node, style: "\(ending)")
    if ending == .decides { canvas.stroke(.line(left, right), canvas.theme.ink, width: 2.4, mark, in: .mark) }
    guard ending == .dissents else { return }
    for slope in [-1.0, 1] {
      let rise = Point(0, slope * area.width / 2)
      canvas.stroke(.line(left + rise, right - rise), canvas.theme.fail, width: 2.2, mark, in: .mark)
    }
  }

  private func words(for ending: Uncertainty.Ending) -> String {
    switch ending {
    case .decides: "from its \(yes) until it \(decides)"
    case .dissents: "has said \(yes), and \(decides) otherwise"
    case .forgets: "has said \(yes), and loses that with its disk"
    case .lasts: "has said \(yes), and still waits"
    }
  }

  private static func drawOutage(_ line: Path, on canvas: inout Canvas) {
    canvas.stroke(line, canvas.theme.fail, width: 1.8, dash: [1.5, 4], Tag(.decoration, style: "down"), in: .mark)
  }

  var legend: [Page.LegendEntry] {
    let endings = Uncertainty.Ending.allCases.filter { waits.map(\.ending).contains($0) }
    let threads = endings.map { ending in
      let words = self.words(for: ending) + (ending == endings[0] ? "; time runs down" : "")
      return Page.LegendEntry(words: words, swatchWidth: 10) { canvas, point in
        let bottom = point.y + ([.lasts, .dissents].contains(ending) ? 2 : 7)
        let area = Rect(minX: point.x, minY: point.y - 7, maxX: point.x + 10, maxY: bottom)
        Self.drawThread(area, ending, Tag(.legend), on: &canvas)
      }
    }
    let down = Page.LegendEntry(words: "while down", swatchWidth: 4) { canvas, point in
      Self.drawOutage(.line(point + Point(2, -7), point + Point(2, 7)), on: &canvas)
    }
    return threads + (outages.isEmpty ? [] : [down])
  }
}
