import Scenes
import Timelines

/// Leads from a part of the axis of an overview to the plot below, which enlarges it.
struct Funnel {
  let overview: TimeMap
  let detail: TimeMap
  /// Follows the factor of the enlargement.
  var remark: String?

  private static let height = 20.0

  /// `across` ends at the axis. Returns the y below the words.
  func draw(across: ClosedRange<Double>, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    let ends = [detail.windows.first?.from, detail.windows.last?.to].map { overview.position($0 ?? .zero) }
    let (neck, mouth) = (across.upperBound + 22, across.upperBound + 22 + Self.height)
    // Where most of it is skipped, a factor would seem to belie the funnel.
    let words =
      (detail.folds.isEmpty ? detail.enlargement(of: overview) : "enlarged")
      + (remark.map { "; \($0)" } ?? "")
    let lines = canvas.lines(of: words, size: Metrics.smallSize, width: detail.end - detail.start - 8)
    let bottom = mouth + 13 * Double(lines.count) + 2
    let sides = zip(ends, [detail.start, detail.end]).map {
      [Point($0, across.lowerBound), Point($0, neck), Point($1, mouth), Point($1, bottom)]
    }
    canvas.fill(
      .polyline(sides[0] + sides[1].reversed(), closed: true), theme.panel, Tag(.panel, style: "funnel"), in: .ground)
    for side in sides {
      canvas.stroke(.polyline(Array(side.dropFirst())), theme.rule, width: 0.9, Tag(.connector), in: .ground)
      canvas.stroke(
        .line(side[0], Point(side[0].x, across.upperBound)), theme.rule, width: 0.9, Tag(.grid), in: .ground)
    }
    let bar = Rect(
      minX: ends[0] - 0.5, minY: across.upperBound - 1.5, maxX: ends[1] + 0.5, maxY: across.upperBound + 1.5)
    canvas.fill(.rect(bar), theme.ink, Tag(.connector, style: "enlarged below"), in: .message)
    canvas.text(
      lines: lines, size: Metrics.smallSize, leading: 13, color: theme.muted,
      at: Point((detail.start + detail.end) / 2, mouth + 10),
      anchor: .middle, Tag(.note))
    return bottom + 7
  }
}
