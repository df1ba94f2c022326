import Facts
import Scenes
import Timelines

/// A count over time, as steps.
struct CountChart {
  /// Lines before the chart.
  let title: [String]
  /// The count from each instant on, in order; 0 before the first.
  let steps: [(at: Instant, count: Int)]
  let frame: RightFrame

  /// Where the plot begins at least, for a title to have room.
  static let start = 88.0
  private static let height = 68.0

  /// Where there are more steps than could be seen, those within two pixels are one bar, as high as the highest of them.
  private var bars: [(from: Instant, to: Instant, count: Int)] {
    let (story, time) = (frame.story, frame.time)
    let all = zip(steps, steps.dropFirst().map(\.at) + [story.to]).map { step, end in
      (from: max(step.at, story.from), to: min(end, story.to), count: step.count)
    }.filter { $0.from < $0.to }
    guard Double(all.count) > time.end - time.start else { return all }
    return all.reduce(into: []) { bars, bar in
      guard let last = bars.last, time.position(bar.to) - time.position(last.from) < 2 else { return bars.append(bar) }
      bars[bars.count - 1] = (last.from, bar.to, max(last.count, bar.count))
    }
  }

  /// Returns the y of its base.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let (theme, time, bars) = (canvas.theme, frame.time, bars)
    let most = bars.map(\.count).max() ?? 0
    let baseline = top + Self.height
    let lines = title + [most == 0 ? "none" : "up to \(most.formattedWithSeparators)"]
    for (line, words) in lines.reversed().enumerated() {
      canvas.text(
        words, size: Metrics.smallSize, color: theme.muted, at: Point(time.start - 8, baseline - 4 - 14 * Double(line)),
        anchor: .end, Tag(.tick))
    }
    canvas.stroke(
      .line(Point(time.start, baseline), Point(time.end, baseline)), theme.hair, width: 1, Tag(.grid), in: .ground)
    func level(_ count: Int) -> Double {
      baseline - (count > 0 ? max((Self.height - 16) * Double(count) / Double(most), 1) : 0)
    }
    let outline = bars.flatMap { bar in [bar.from, bar.to].map { Point(time.position($0), level(bar.count)) } }
    if let first = outline.first {
      canvas.stroke(
        .polyline([Point(first.x, baseline)] + outline), theme.ask, width: 1.2, Tag(.strip, style: "outline"), in: .lane
      )
    }
    for (index, step) in bars.enumerated() where step.count > 0 {
      let start = time.position(step.from)
      let bar = Rect(
        minX: start, minY: level(step.count),
        maxX: max(time.position(step.to), start + 0.5) + 0.3, maxY: baseline)
      canvas.fill(
        .rect(bar), theme.askFill, Tag(.strip, style: "differing"), in: .band, hint: "\(step.count) from \(step.from)")
      let words = step.count.formattedWithSeparators
      let room = time.unfolded(bar)
      guard room.width >= 16, room.width >= canvas.width(words, size: Metrics.smallSize) + 3,
        index == 0 || bars[index - 1].count != step.count
      else { continue }
      canvas.text(
        words, size: Metrics.smallSize, color: theme.ink, at: Point(room.center.x, bar.minY - 3), anchor: .middle,
        tabular: true, Tag(.barText))
    }
    return baseline
  }
}
