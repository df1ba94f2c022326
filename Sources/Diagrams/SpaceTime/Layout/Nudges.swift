import Timelines

/// By how many pixels level lines are drawn later than their stamp.
///
/// A request and its answer may leave and arrive within one stamp of a log, and would be one line with two heads. They stand apart in the order
/// of their sending, all within the first half of that stamp. A slanted line leaves after those that have reached its sender.
struct Nudges {
  private var byMessage: [Int: Double] = [:]

  /// Room for the heads of two lines.
  private static let distance = 8.0

  init() {}

  /// O(level lines × those of one stamp).
  init(of arrows: [Arrow], in story: DrawnRun, on axes: Axes) {
    guard let unit = story.stampUnit else { return }
    let most = Int(Double(unit.microseconds) * axes.time.scale / 2 / Self.distance)
    guard most > 0 else { return }
    for ofStamp in Dictionary(grouping: arrows, by: \.start).values {
      var placed: [(span: ClosedRange<Double>, row: Int)] = []
      var reached: [NodeID: Double] = [:]
      for arrow in ofStamp.sorted(by: { $0.message < $1.message }) {
        guard arrow.start == arrow.landing, arrow.fate == .received else {
          if arrow.start < arrow.landing { byMessage[arrow.message] = reached[arrow.source] }
          continue
        }
        let ends = [axes.across(arrow.source), axes.across(arrow.target)].sorted()
        let below = placed.filter { $0.span.lowerBound < ends[1] && ends[0] < $0.span.upperBound }.map { $0.row + 1 }
        let row = min(below.max() ?? 0, most)
        placed.append((ends[0]...ends[1], row))
        byMessage[arrow.message] = Double(row) * Self.distance
        reached[arrow.target] = max(reached[arrow.target] ?? 0, Double(row) * Self.distance)
      }
    }
  }

  /// Of that end of an arrow which has this stamp.
  subscript(arrow: Arrow, at stamp: Instant) -> Double {
    byMessage.isEmpty || stamp != arrow.start ? 0 : byMessage[arrow.message] ?? 0
  }
}
