import Scenes
import Telling
import Timelines

/// Measures off under the strip where the time of an interruption went, as the dimension lines of a technical drawing do.
struct DimensionRow {
  private var dimensions: [(along: ClosedRange<Double>, words: String?)] = []
  /// The length of a last part that has no room for it.
  private var tail: String?

  private static let height = 18.0

  /// Empty unless one of the `times` has room for all its words.
  init(_ times: [SpentTime], _ time: TimeMap, _ canvas: Canvas) {
    func fits(_ words: String, in room: Double) -> Bool { canvas.width(words, size: Metrics.smallSize) + 14 <= room }
    let all = times.map { part in
      let (from, to) = (time.position(part.span.lowerBound), time.position(part.span.upperBound))
      return (along: from...to, words: part.wordings.first { fits($0, in: to - from) })
    }
    guard time.folds.isEmpty, zip(all, times).contains(where: { $0.words == $1.wordings.first }), let last = all.last
    else { return }
    dimensions = all
    if last.words == nil, all.dropLast().last?.words != nil {
      tail = times.last?.wordings.last { fits($0, in: time.end + 20 - last.along.upperBound) }
    }
  }

  /// Draws it right below the strip, which ends at `y`; returns the y below.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    guard let last = dimensions.last else { return y }
    let (level, theme, tag) = (y + 1, canvas.theme, Tag(.decoration, style: "dimension"))
    func write(_ words: String, from x: Double) {
      canvas.text(
        words, size: Metrics.smallSize, color: theme.ink, at: Point(x, level + 4), halo: theme.paper, Tag(.stripText))
    }
    for (along, words) in dimensions {
      let middle = (along.lowerBound + along.upperBound) / 2
      let half = words.map { canvas.width($0, size: Metrics.smallSize) / 2 + 4 } ?? 0
      for (outer, inner) in [(along.lowerBound, middle - half), (along.upperBound, middle + half)] {
        canvas.stroke(.line(Point(outer, level - 4), Point(outer, level + 4)), theme.muted, width: 1, tag, in: .lane)
        canvas.stroke(.line(Point(outer, level), Point(inner, level)), theme.muted, width: 1, tag, in: .lane)
      }
      if let words { write(words, from: middle - half + 4) }
    }
    if let tail { write(tail, from: last.along.upperBound + 5) }
    return y + Self.height
  }
}
