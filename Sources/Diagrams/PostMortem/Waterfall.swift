import Facts
import Scenes
import Telling
import Timelines

/// All interruptions of a run across the page, each a bar in a row of its own with its length and its cause beside it.
struct Waterfall {
  @Boxed private(set) var run: DrawnRun
  private let survey: Survey
  private let time: TimeMap
  private(set) var strip: LeaderStrip
  let clients: ClientRow

  /// In pixels.
  private static let (pitch, bar, gutter) = (17.0, 6.0, 7.0)
  /// Words that have less room at either side of their bars stand below them; in pixels.
  private static let narrowestWords = 200.0

  init(_ survey: Survey, of run: DrawnRun, from start: Double, to end: Double) {
    (self.run, self.survey) = (run, survey)
    time = TimeMap(run, without: [], foldWidth: 0, start: start, length: end - start)
    (strip, clients) = (LeaderStrip(story: run, time: time), ClientRow(run, time))
    strip.isOfLanes = false
  }

  /// With a funnel to the plot of the `detail`; returns the y at which that may begin.
  func draw(from top: Double, above detail: TimeMap, on canvas: inout Canvas) -> Double {
    var y = clients.draw(from: top - 8, on: &canvas)
    y = MemberRow(run, time).draw(from: y, on: &canvas)
    y = CutRow(story: run, order: [], time: time).draw(from: y, isUnderStrip: false, on: &canvas)
    strip.draw(from: y, on: &canvas)
    y += strip.height - 5
    canvas.text(
      "gaps", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start - 8, y + 12), anchor: .end,
      Tag(.tick))
    for line in survey.lines { y = draw(line, from: y, on: &canvas) }
    y += 6
    let axes = Axes(orientation: .right, time: time, lanes: [], positions: [])
    TimeAxis(story: run, axes: axes, numbersEveryWindow: false, name: "overview").draw(at: y, on: &canvas)
    return Funnel(overview: time, detail: detail, remark: "the longest gap").draw(across: (y - 3)...y, on: &canvas)
  }

  /// Returns the y below.
  private func draw(_ line: Survey.Line, from top: Double, on canvas: inout Canvas) -> Double {
    let taken = drawBars(of: line, at: top + Self.pitch / 2, on: &canvas)
    let (before, behind) = (taken.lowerBound - Self.gutter - time.start, time.end - taken.upperBound - Self.gutter)
    func wrapped(_ width: Double) -> [[TextRun]] {
      canvas.paragraph(line.callout.text, size: Metrics.labelSize, width: width, color: canvas.theme.ink)
    }
    let isBelow = max(before, behind) < Self.narrowestWords
    let lines = wrapped(isBelow ? time.end - time.start : max(before, behind))
    let widths = lines.map { canvas.extent($0, size: Metrics.labelSize).width }
    let isBehind = widths.allSatisfy { $0 <= behind }
    var y = top + (isBelow ? Self.pitch : 0)
    for (runs, width) in zip(lines, widths) {
      let x = isBelow ? time.start : isBehind ? time.end - behind : time.start + before - width
      canvas.add(.text(canvas.line(runs, size: Metrics.labelSize, at: Point(x, y + 12.5))), Tag(.note), in: .text)
      y += Self.pitch
    }
    return y
  }

  /// A dot for what has no length; bars that would touch are one. Returns what they take of the row.
  private func drawBars(of line: Survey.Line, at y: Double, on canvas: inout Canvas) -> ClosedRange<Double> {
    var bars: [ClosedRange<Double>] = []
    for span in line.spans {
      let from = time.position(span.lowerBound)
      let start = bars.last.map { from < $0.upperBound + 1 } == true ? bars.removeLast().lowerBound : from
      bars.append(start...max(time.position(span.upperBound), from + 1.5))
    }
    for bar in bars {
      let rect = Rect(minX: bar.lowerBound, minY: y - Self.bar / 2, maxX: bar.upperBound, maxY: y + Self.bar / 2)
      canvas.fill(.rect(rect), canvas.theme.fail, Tag(.decoration, style: "interruption"), in: .band)
    }
    if let first = bars.first, let last = bars.last { return first.lowerBound...last.upperBound }
    let x = time.position(line.callout.at)
    canvas.fill(.circle(Point(x, y), radius: 2.5), canvas.theme.ink, Tag(.decoration, style: "instant"), in: .band)
    return (x - 2)...(x + 2)
  }
}
