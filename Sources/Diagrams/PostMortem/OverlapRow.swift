import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A bracket over each time in which several nodes took themselves for the leader: on the lanes their ribbons may be far apart.
struct OverlapRow {
  private let brackets: [(along: ClosedRange<Double>, words: String)]

  private static let height = 20.0

  /// Leaves out those that are too short for their words.
  init(_ run: DrawnRun, _ time: TimeMap, _ canvas: Canvas) {
    let wording = Wording(run.seen)
    brackets = run.seen.provenOverlaps.compactMap { overlap in
      let who = "\(overlap.leaders.count == 2 ? "two" : "\(overlap.leaders.count)") \(run.dialect.noun(.leader).many)"
      let (from, to) = (time.position(overlap.stretch.from), time.position(overlap.stretch.to))
      let isTorn = time.folds.contains { $0.start < to && from < $0.end }
      let words = ["\(who) for \(wording.length(of: [overlap]))", who].first {
        to - from >= canvas.width($0, size: Metrics.smallSize, weight: .semibold) + 18
      }
      return isTorn ? nil : words.map { (from...to, $0) }
    }
  }

  /// Returns the y below it.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    for (along, words) in brackets {
      let middle = (along.lowerBound + along.upperBound) / 2
      let half = canvas.width(words, size: Metrics.smallSize, weight: .semibold) / 2
      canvas.drawBracket(along, around: (middle - half)...(middle + half), at: y + 8, style: "overlap")
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.fail, at: Point(middle, y + 12),
        anchor: .middle,
        Tag(.stripText))
    }
    return brackets.isEmpty ? y : y + Self.height
  }
}
