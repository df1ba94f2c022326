import Facts
public import Scenes
import Telling
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Being late against being wrong: a curve for each method, with time to the right and the share of errors upwards, in powers of ten.
public enum TradeOffFigure {
  /// What recipes of pictures call it. ``Figure/named(_:)`` does not know it: it shows many runs.
  public static let name = "trade-off"

  /// Lays the figure out at ``FigureOptions/width``. Of the options only width, theme, headline and subtitle count.
  ///
  /// - Throws: ``DiagramError`` when no point has an error, or the page is narrower than ``DistributionFigure/narrowest``.
  public static func scene(
    _ data: TradeOffData, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard data.curves.contains(where: { !$0.drawn.isEmpty }) else { throw .noValues(measure: data.errors) }
    let narrowest = DistributionFigure.narrowest
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    var canvas = Canvas(theme: options.theme, measurer: measurer)
    let page = Page(options)
    let top = page.drawHeader(options.headline ?? data.title, options.subtitle ?? data.subtitle, on: &canvas)
    let plot = Plot(data, in: Rect(minX: page.left + 76, minY: top + 20, maxX: page.right, maxY: top + 340))
    canvas.text(
      data.errors, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(page.left, top),
      Tag(.label))
    plot.drawShares(on: &canvas)
    plot.drawTimes(data.time, on: &canvas)
    for (index, curve) in data.curves.enumerated() { plot.draw(curve, index, on: &canvas) }
    let legend = data.curves.enumerated().map { index, curve in
      Page.LegendEntry(words: curve.legend, swatchWidth: 8) { canvas, at in
        Plot.drawMark(index, at: Point(at.x + 4, at.y), Tag(.legend), on: &canvas)
      }
    }
    let height = page.drawLegend(legend, from: plot.area.maxY + 56, on: &canvas)
    var scene = Scene(width: options.width, height: height.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = options.headline ?? data.title
    scene.description =
      ([options.titled("The \(data.errors) against the \(data.time).")] + data.curves.map(\.description))
      .joined(separator: " ")
    return scene
  }
}

private struct Plot {
  let area: Rect
  /// In microseconds, with room for labels at both ends.
  private let times: ClosedRange<Int64>
  /// The top and the bottom are one in ten to these powers.
  private let decades: ClosedRange<Int>

  init(_ data: TradeOffData, in area: Rect) {
    self.area = area
    let points = data.curves.flatMap(\.drawn)
    let (first, last) = (points.map(\.time).min() ?? 0, points.map(\.time).max() ?? 0)
    let room = max(1, (last - first) / 7)
    times = max(0, first - room)...last + room
    let highest = Int(points.map(\.rarity).min() ?? 0)
    decades = highest...max(highest + 1, Int((points.map(\.rarity).max() ?? 0).rounded(.up)))
  }

  private var scale: Double { (area.maxX - area.minX) / Double(times.upperBound - times.lowerBound) }
  private func x(_ time: Int64) -> Double { area.minX + Double(time - times.lowerBound) * scale }
  private func y(_ rarity: Double) -> Double {
    area.minY + (rarity - Double(decades.lowerBound)) / Double(decades.count - 1) * (area.maxY - area.minY)
  }

  func drawShares(on canvas: inout Canvas) {
    for decade in decades {
      let (y, among) = (y(Double(decade)), (0..<decade).reduce(Int64(1)) { product, _ in 10 * product })
      canvas.stroke(
        .line(Point(area.minX, y), Point(area.maxX, y)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      canvas.text(
        decade == 0 ? "all" : "1 in \(among.formattedWithSeparators)", size: Metrics.smallSize,
        color: canvas.theme.muted, at: Point(area.minX - 8, y + 4), anchor: .end, Tag(.tick))
    }
  }

  func drawTimes(_ title: String, on canvas: inout Canvas) {
    let (start, end) = (Instant(microseconds: times.lowerBound), Instant(microseconds: times.upperBound))
    let (step, y) = (TickStep.fitting(scale: scale, spacing: 60, upTo: end), area.maxY)
    canvas.stroke(.line(Point(area.minX, y), Point(area.maxX, y)), canvas.theme.rule, width: 1, Tag(.axis), in: .lane)
    for tick in step.ticks(from: start, to: end) {
      let x = x(tick.microseconds)
      canvas.stroke(
        .line(Point(x, y), Point(x, y + 4)), canvas.theme.rule, width: 1, Tag(.axis, style: "tick"), in: .lane)
      canvas.text(
        step.label(tick), size: Metrics.smallSize, color: canvas.theme.muted, at: Point(x, y + 18), anchor: .middle,
        tabular: true, Tag(.tick))
    }
    canvas.text(
      "\(title), \(step.unit)", size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
      at: Point(area.maxX, y + 40), anchor: .end, Tag(.label))
  }

  func draw(_ curve: TradeOffData.Curve, _ index: Int, on canvas: inout Canvas) {
    let places = curve.drawn.map { Point(x($0.time), y($0.rarity)) }
    let color = Self.color(index, canvas.theme)
    if places.count > 1 { canvas.stroke(.polyline(places), color, width: 1.8, Tag(.lane, style: "curve"), in: .lane) }
    for (point, place) in zip(curve.drawn, places) {
      Self.drawMark(index, at: place, Tag(.mark, style: "point"), on: &canvas)
      // Curves fall to the right, which leaves room above on that side and below on the other.
      canvas.text(
        point.label, size: Metrics.smallSize, color: color,
        at: index == 0 ? Point(place.x + 7, place.y - 5) : Point(place.x - 8, place.y + 12),
        anchor: index == 0 ? .start : .end, halo: canvas.theme.paper, Tag(.label, style: "setting"))
    }
  }

  private static func color(_ index: Int, _ theme: Theme) -> Color {
    [theme.ask, theme.append, theme.client][index % 3]
  }

  /// Squares and discs in turn, for print.
  static func drawMark(_ index: Int, at place: Point, _ tag: Tag, on canvas: inout Canvas) {
    let shape: Path =
      index.isMultiple(of: 2) ? .rect(Rect(center: place, width: 7, height: 7)) : .circle(place, radius: 4)
    canvas.fill(shape, color(index, canvas.theme), tag, in: .mark)
  }
}

extension TradeOffData.Point {
  /// One in ten to this power errs.
  fileprivate var rarity: Double { log10(Double(max(trials, errors)) / Double(errors)) }
}

extension TradeOffData.Curve {
  fileprivate var drawn: [TradeOffData.Point] { points.filter { $0.errors > 0 } }

  fileprivate var legend: String {
    let faultless = points.filter { $0.errors <= 0 }.map(\.label)
    return faultless.isEmpty ? name : "\(name) (no error with \(faultless.joined(separator: ", ")))"
  }

  /// For readers who cannot see the picture.
  fileprivate var description: String {
    let told = points.map { "\($0.label), \(Elapsed(microseconds: $0.time)) and \($0.errors) of \($0.trials)" }
    return "\(name): \(told.joined(separator: "; "))."
  }
}
