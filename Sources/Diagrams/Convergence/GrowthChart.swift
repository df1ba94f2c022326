import Facts
import Scenes
import Timelines

/// One set that only grows, by more writes than have room for their words: how many items have been written, and for each replica
/// how many of those it lacks.
struct GrowthChart {
  private typealias Steps = [(at: Instant, count: Int)]

  @Boxed private var story: DrawnRun
  private let row: ContentRow
  private let order: [NodeID]
  private let names: ShownNames
  /// In order.
  private let writes: [Instant]

  private static let writeCounts = 12...400
  private static let mostReplicas = 9

  /// Nil unless every write adds one item, as is seen from a replica that comes to hold as many as there were writes.
  init?(_ contents: ContentRows, order: [NodeID]) {
    guard contents.rows.count == 1, order.count <= Self.mostReplicas, contents.story.facts.outages.isEmpty else {
      return nil
    }
    (story, row, names, self.order) = (contents.story, contents.rows[0], contents.names.replicas, order)
    let taken = row.changes.values.joined().filter { $0.cause != .heard }
    let sizes = row.values.dropFirst().map(\.items)
    guard Self.writeCounts.contains(taken.count), taken.allSatisfy({ $0.cause == .write }), !sizes.contains(nil),
      sizes.compactMap(\.self).max() == taken.count
    else { return nil }
    writes = taken.map(\.at).sorted()
  }

  /// Where the plot may begin, right of the names.
  func start(on page: Page) -> Double { page.left + max(names.width, 20) + 32 }
  var key: [KeyEntry] { names.key }

  private func lacks(of node: NodeID) -> Steps {
    let changes = row.changes[Int(node.index)] ?? []
    return Set(writes + changes.map(\.at)).sorted().map { instant in
      let held = row.value(changes.last { $0.at <= instant }?.contents ?? 0).items ?? 0
      return (instant, max(writes.count { $0 <= instant } - held, 0))
    }
  }

  /// Draws from `top` on; returns the y below.
  func draw(_ time: TimeMap, _ page: Page, from top: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas)
    -> Double
  {
    let (theme, width) = (canvas.theme, page.right - time.start)
    let set = "items written to “\(row.title.tamed(to: 24))” so far, at any replica"
    canvas.drawHeading([set, "items written"], at: Point(time.start, top + 26), width: width)
    let written = writes.enumerated().map { (at: $1, count: $0 + 1) }
    var y = draw(written, most: writes.count, time, top: top + 40, height: 84, (theme.panel, theme.rule), on: &canvas)
    canvas.drawHeading(["how many of them each replica lacks", "lacking"], at: Point(time.start, y + 28), width: width)
    drawn.headings += [(top + 10)...(top + 34), (y + 12)...(y + 36)]
    y += 22
    let all = order.map(lacks)
    let most = max(all.joined().map(\.count).max() ?? 0, 1)
    let height = order.count <= 4 ? 50.0 : 30
    for (index, node) in order.enumerated() {
      y = draw(all[index], most: most, time, top: y + 20, height: height, (theme.askFill, theme.ask), on: &canvas)
      let name = story.timeline.name(node)
      canvas.text(
        names.labels[index], size: Metrics.laneNameSize, weight: .semibold, color: theme.ink,
        at: Point(page.left, y - height / 2 + 5), Tag(.laneName, node: name))
      for write in row.changes[Int(node.index)] ?? [] where write.cause == .write && story.contains(write.at) {
        drawn.causes.insert(.write)
        write.cause.draw(at: Point(time.position(write.at), y + 5), kind: .mark, node: name, on: &canvas)
      }
      drawComplete(all[index], most: most, time, at: y - height / 2 + 4, on: &canvas)
    }
    return y + 18
  }

  /// "has all 60", from when on a replica does; where that is too late for words, "has all at 2.9 s" above the last few that it lacks.
  private func drawComplete(_ lacks: Steps, most: Int, _ time: TimeMap, at y: Double, on canvas: inout Canvas) {
    guard let last = lacks.last, last.count == 0, story.contains(last.at) else { return }
    func width(_ words: String) -> Double { canvas.width(words, size: Metrics.labelSize, weight: .semibold) }
    var x = time.position(last.at) + 6
    let end = time.torn.first { $0.upperBound > x }?.lowerBound ?? time.end + 6
    // On a row of what a replica lacks, "all" alone would say the opposite.
    var words = ["has all \(writes.count)", "has all"].first { x + width($0) <= end }
    if words == nil, time.folds.isEmpty, case let dated = "has all at \(last.at)" {
      x = end - width(dated)
      let below = lacks[(lacks.lastIndex { time.position($0.at) <= x - 4 } ?? 0)...]
      if x > time.start, below.allSatisfy({ $0.count * 4 <= most }) { words = dated }
    }
    guard let words else { return }
    canvas.text(
      words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(x, y), Tag(.label))
  }

  /// Steps with the area below them, between lines for 0 and `most`; returns the y of 0.
  private func draw(
    _ steps: Steps, most: Int, _ time: TimeMap, top: Double, height: Double, _ colors: (fill: Color, edge: Color),
    on canvas: inout Canvas
  ) -> Double {
    func y(_ count: Int) -> Double { top + height * (1 - Double(count) / Double(most)) }
    for level in [0, most] {
      let line = Path.line(Point(time.start, y(level)), Point(time.end, y(level)))
      canvas.stroke(line, canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        "\(level)", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start - 8, y(level) + 4),
        anchor: .end,
        Tag(.label, style: "level"))
    }
    var points = [Point(time.start, y(steps.last { $0.at <= story.from }?.count ?? 0))]
    for step in steps where story.from < step.at && step.at <= story.to {
      let x = time.position(step.at)
      points += [Point(x, points[points.count - 1].y), Point(x, y(step.count))]
    }
    points.append(Point(time.end, points[points.count - 1].y))
    let area = Path.polyline(points + [Point(time.end, y(0)), Point(time.start, y(0))], closed: true)
    canvas.fill(area, colors.fill, Tag(.panel, style: "count"), in: .band)
    canvas.stroke(.polyline(points), colors.edge, width: 1.3, Tag(.lane, style: "count"), in: .lane)
    return y(0)
  }
}
