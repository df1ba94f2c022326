import Facts
import Scenes
import Timelines

/// When each node heard against how many links it is from the source, and the line below which no node can lie.
struct DistancePlot {
  let data: SpreadData
  let ground: Ground
  let left: Double
  let right: Double
  var height = 150.0

  /// The room for a piece of the line before its words.
  private static let sample = 22.0
  /// From the line of those that never hear to the top of the plot.
  private static let belowUnreached = 18.0

  /// The ends of its axes.
  private var farthest: Int { Self.steps(upTo: ground.distances.compactMap { $0 }.max() ?? 1).last ?? 1 }
  private var latest: Double {
    data.axis.isInRounds ? Double(Self.steps(upTo: Int(data.lastPlace.rounded(.up))).last ?? 1) : data.lastPlace
  }
  /// How far away those are that heard nothing.
  private var unreached: [Int] { data.unreached.compactMap { ground.distances[Int($0.index)] } }

  private var wordForUnreached: String { data.mayStillHear ? "not yet" : "never" }

  /// Draws from `top` on; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let what = data.axis.isInRounds ? "round" : "time"
    canvas.drawHeading(
      ["\(what) of hearing against distance", "\(what) against distance"], at: Point(left, top), width: right - left)
    let levels = levels()
    let words = levels.map(\.words) + (unreached.isEmpty ? [] : [wordForUnreached])
    let start = left + (words.map { canvas.width($0, size: Metrics.smallSize) }.max() ?? 0) + 10
    let limit = limit
    let roof = top + (unreached.isEmpty ? 22 : 44) + (limit == nil ? 0 : 14)
    let area = Rect(minX: start, minY: roof, maxX: right - 8, maxY: roof + height)
    drawGrid(levels, area, on: &canvas)
    drawUnreached(area, on: &canvas)
    drawDots(area, on: &canvas)
    if let limit { drawLimit(limit, area, y: top + 18, on: &canvas) }
    let source = ground.sources.count == 1 ? "the source" : "the nearest source"
    canvas.text(
      ground.hasAllLinks ? "links from \(source)" : "used links from \(source)", size: Metrics.smallSize,
      color: canvas.theme.muted, at: Point(area.center.x, area.maxY + 32), anchor: .middle, Tag(.tick, style: "unit"))
    return area.maxY + 34
  }

  private func point(_ distance: Double, _ place: Double, in area: Rect) -> Point {
    Point(
      area.minX + distance / Double(farthest) * area.width,
      area.maxY - (place - data.firstPlace) / (latest - data.firstPlace) * area.height)
  }

  /// 0 and at most six round numbers, the last of them `most` or more.
  private static func steps(upTo most: Int) -> [Int] {
    let step = [1, 2, 3, 5, 10, 20, 30, 50, 100, 200, 300, 500].first { most <= 6 * $0 } ?? (most / 6_000 + 1) * 1_000
    return Array(stride(from: 0, to: max(most, 1) + step, by: step))
  }

  private func levels() -> [(place: Double, words: String)] {
    if data.axis.isInRounds { return Self.steps(upTo: Int(data.lastPlace.rounded(.up))).map { (Double($0), "\($0)") } }
    let (from, to) = (Instant(microseconds: Int64(data.firstPlace)), Instant(microseconds: Int64(data.lastPlace)))
    let step = TickStep.fitting(scale: height / (data.lastPlace - data.firstPlace), spacing: 26, upTo: to)
    return step.ticks(from: from, to: to).map { (Double($0.microseconds), "\(step.label($0)) \(step.unit)") }
  }

  private func drawGrid(_ levels: [(place: Double, words: String)], _ area: Rect, on canvas: inout Canvas) {
    let theme = canvas.theme
    let rows = levels.map { (point(0, $0.place, in: area).y, $0.words) }
    for (y, words) in rows + (unreached.isEmpty ? [] : [(area.minY - Self.belowUnreached, wordForUnreached)]) {
      canvas.stroke(.line(Point(area.minX, y), Point(area.maxX, y)), theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        words, size: Metrics.smallSize, color: theme.muted, at: Point(area.minX - 9, y + 4), anchor: .end,
        Tag(.tick, style: "level"))
    }
    for distance in Self.steps(upTo: ground.distances.compactMap { $0 }.max() ?? 1) {
      let x = point(Double(distance), 0, in: area).x
      canvas.stroke(.line(Point(x, area.minY), Point(x, area.maxY)), theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        "\(distance)", size: Metrics.smallSize, color: theme.muted, at: Point(x, area.maxY + 17), anchor: .middle,
        Tag(.tick, style: "distance"))
    }
  }

  /// A bar for each distance, as high as many have heard nothing there.
  private func drawUnreached(_ area: Rect, on canvas: inout Canvas) {
    let counts = Dictionary(unreached.map { ($0, 1) }, uniquingKeysWith: +).sorted { $0.key < $1.key }
    let step = min(4, 12 / Double(counts.map(\.value).max() ?? 1))
    let half = min(4, 0.35 * area.width / Double(farthest))
    for (distance, count) in counts {
      let (x, foot) = (point(Double(distance), 0, in: area).x, area.minY - Self.belowUnreached)
      let bar = Rect(minX: x - half, minY: foot - max(step * Double(count), 1.2), maxX: x + half, maxY: foot)
      canvas.fill(
        .rect(bar), canvas.theme.rule, Tag(.mark, style: "never"), in: .mark, hint: "\(count) at distance \(distance)")
    }
  }

  /// Nodes that share a place stand side by side, as far as their distance has room, the larger with a rim of paper.
  private func drawDots(_ area: Rect, on canvas: inout Canvas) {
    let theme = canvas.theme
    let radius = data.nodes.count <= SpreadMetrics.mostNumbers ? 3 : 1.6
    let dots = data.told.compactMap { hearer in
      ground.distances[Int(hearer.node.index)].map { distance in
        (point(Double(distance), data.axis.place(hearer.time), in: area), hearer.isMisled ? "misled" : "told")
      }
    }
    let room = min(0.55 * area.width / Double(farthest), 20)
    let twins = Dictionary(grouping: dots.indices) { dots[$0].0 }
    for (index, (place, style)) in dots.enumerated() {
      let all = twins[place] ?? [index]
      let step = min(max(2 * radius - 1, 3), room / Double(max(all.count - 1, 1)))
      let centre = place + Point((Double(all.firstIndex(of: index) ?? 0) - Double(all.count - 1) / 2) * step, 0)
      let outline = NodeDisc.outline(centre, style == "misled" ? radius * 1.4 : radius, misled: style == "misled")
      if all.count > 1, step >= 1.5, radius >= 3 {
        canvas.stroke(outline, theme.paper, width: 1.6, Tag(.halo), in: .mark)
      }
      canvas.fill(outline, style == "told" ? theme.append : theme.fail, Tag(.mark, style: style), in: .mark)
    }
  }

  /// How far along the axis a link takes at best, with words for that, the longest first. Without rounds it is the fastest of the steps from
  /// one first hearing to the next.
  private var limit: (pace: Double, wordings: [String])? {
    let keepsLimit = data.told.filter(\.isMisled).allSatisfy { hearer in
      ground.distances[Int(hearer.node.index)].map { data.axis.place(hearer.time) >= Double($0) } ?? true
    }
    if ground.takesARoundALink, keepsLimit {
      return (1, ["at best: a link a round", "a link a round", "at best"])
    }
    guard !data.axis.isInRounds, !data.isOfSome, !data.hasMisled else { return nil }
    let steps = zip(data.told, data.tellers).compactMap { hearer, teller in
      teller.map { hearer.time - data.told[$0].time }
    }
    guard let least = steps.min(), least > .zero else { return nil }
    return (Double(least.microseconds), ["fastest step: \(least)", "fastest step"])
  }

  /// The line, and its key at the height `y`.
  private func drawLimit(_ limit: (pace: Double, wordings: [String]), _ area: Rect, y: Double, on canvas: inout Canvas)
  {
    func draw(_ start: Point, _ end: Point, _ tag: Tag) {
      canvas.stroke(.line(start, end), canvas.theme.rule, width: 1.3, dash: [4, 3], tag, in: .lane)
    }
    let most = min(Double(farthest), (latest - data.firstPlace) / limit.pace)
    let end = point(most, data.firstPlace + most * limit.pace, in: area)
    draw(point(0, data.firstPlace, in: area), end, Tag(.lane, style: "limit"))
    draw(Point(left, y - 4), Point(left + Self.sample - 4, y - 4), Tag(.decoration, style: "limit"))
    let words = limit.wordings.first { left + Self.sample + canvas.width($0, size: Metrics.smallSize) <= right }
    canvas.text(
      words ?? limit.wordings[limit.wordings.count - 1], size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(left + Self.sample, y), Tag(.label, style: "limit"))
  }
}
