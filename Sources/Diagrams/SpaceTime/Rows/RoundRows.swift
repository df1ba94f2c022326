import Facts
import Scenes
import Timelines

/// The rows above a ``Rumor`` that goes in rounds: their numbers, and how many nodes know after each.
struct RoundRows {
  static let titles = ["round", "informed"]
  private let time: TimeMap
  private let rounds: [(stretch: ClosedRange<Instant>, known: Int)]

  /// More have no room for their numbers.
  private static let most = 32

  /// Nil for any other run, and where time is torn.
  init?(_ run: DrawnRun, _ time: TimeMap) {
    guard run.isRumor, time.folds.isEmpty, let spread = run.facts.spreads.first, let length = spread.roundLength,
      let count = spread.round(of: run.to), (1...Self.most).contains(count)
    else { return nil }
    let coverage = spread.coverage
    self.time = time
    rounds = (1...count).map { round in
      let (from, to) = (Instant.zero + length * Int64(round - 1), min(.zero + length * Int64(round), run.to))
      return (from...to, coverage[min(round, coverage.count - 1)])
    }
  }

  /// Draws them from `y` on and returns the y below; nothing where their numbers have no room.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    let rows = Array(zip(Self.titles, [Array(1...rounds.count), rounds.map(\.known)]))
    let room = time.block(rounds[0].stretch.lowerBound, rounds[0].stretch.upperBound, below: y).width - 1
    guard rows.flatMap(\.1).allSatisfy({ canvas.width("\($0)", size: Metrics.labelSize) <= room }) else { return y }
    for (row, (title, numbers)) in rows.enumerated() {
      let blocks = rounds.map { time.block($0.stretch.lowerBound, $0.stretch.upperBound, row: row, below: y) }
      canvas.drawTitle(title, ofRowAt: blocks[0].minY, before: time)
      for (block, number) in zip(blocks, numbers) {
        // The edge may cut the last one short.
        let fits = canvas.width("\(number)", size: Metrics.labelSize) <= block.width - 1
        canvas.drawPlainBlock(block, saying: fits ? "\(number)" : nil, in: block, style: title)
      }
    }
    return y + 2 * Metrics.stripHeight + 2 + LeaderStrip.air
  }
}
