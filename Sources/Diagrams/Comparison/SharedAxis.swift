import Facts
import Scenes
import Timelines

/// The one time axis of a comparison: distances from the zero of each run, in microseconds, to pixels.
struct SharedAxis {
  let low: Int64
  let high: Int64
  /// Where the axis begins and ends on the page, along it.
  let start: Double
  let end: Double
  /// Of distances as instants.
  private let time: TimeMap
  private let step: TickStep

  /// Enough for the length of what it hides, in pixels.
  private static let tearWidth = 21.0

  init(low: Int64, high: Int64, without tears: [(from: Instant, to: Instant)] = [], start: Double, end: Double) {
    self.low = low
    self.high = max(high, low + 1)
    self.start = start
    self.end = end
    time = TimeMap(
      Instant(microseconds: low)...Instant(microseconds: self.high), without: tears,
      foldWidth: min(Self.tearWidth, (end - start) / Double(2 * tears.count + 1)),
      start: start, length: end - start
    ) { ["\($1 - $0) skipped", "+\($1 - $0)"] }
    let farthest = Instant(microseconds: max(abs(low), abs(self.high)))
    let step = TickStep.fitting(scale: time.scale, spacing: tears.isEmpty ? 60 : 40, upTo: farthest)
    self.step = tears.isEmpty ? step : step.shortened(upTo: farthest)
  }

  /// Pixels per microsecond.
  var scale: Double { time.scale }

  /// The parts that are to scale, in pixels.
  var pieces: [ClosedRange<Double>] { time.windows.map { $0.start...max($0.start, $0.end) } }

  func position(_ distance: Elapsed) -> Double { time.extrapolated(.zero + distance) }

  func holds(_ distance: Elapsed) -> Bool { !time.isFolded(.zero + distance) }

  var ticks: [(along: Double, words: String)] {
    time.windows.flatMap { step.ticks(from: $0.from, to: $0.to) }.map { tick in
      let words = tick < .zero ? "−" + step.label(Instant(microseconds: -tick.microseconds)) : step.label(tick)
      return (position(tick - .zero), words)
    }
  }

  var unit: String { step.unit }

  /// The part of a run that lies on the axis, with its time map; nil when none of it does.
  func window(of row: ComparisonData.Row) -> (from: Instant, to: Instant, time: TimeMap)? {
    let run = row.run
    let first = min(.zero, run.timeline.events.first?.time ?? .zero)
    let from = max(first, run.zero + Elapsed(microseconds: low))
    let to = run.zero + min(row.end, Elapsed(microseconds: high))
    guard from < to else { return nil }
    func own(_ distance: Instant) -> Instant { min(max(run.zero + (distance - .zero), from), to) }
    func place(_ distance: Instant) -> Double { position(own(distance) - run.zero) }
    let windows = time.windows.map {
      TimeMap.Window(from: own($0.from), to: own($0.to), start: place($0.from), end: place($0.to))
    }
    let folds = time.folds.map {
      TimeMap.Fold(from: own($0.from), to: own($0.to), start: $0.start, end: $0.end, tear: $0.tear)
    }
    return (
      from, to,
      TimeMap(windows: windows.filter { $0.from < $0.to }, folds: folds.filter { $0.from < $0.to }, scale: scale)
    )
  }

  /// Bands without words across a plot whose time runs right.
  func drawTears(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    let axes = Axes(orientation: .right, time: time, lanes: [], positions: [])
    for fold in time.folds {
      FoldBand(fold: fold, axes: axes, near: top, far: bottom).draw(fill: canvas.theme.panel, words: [], on: &canvas)
    }
  }

  /// Whether a run goes on beyond the end of the axis.
  func cuts(_ row: ComparisonData.Row) -> Bool { row.end.microseconds > high }
}

extension SharedAxis {
  /// How much longer than the shortest run the longest on the axis may be: beyond it, runs are torn.
  static let mostStretch: Int64 = 6

  /// The last instant that has to be on the axis: the end of most runs, but not of those that would press the others flat.
  static func reach(of rows: [ComparisonData.Row]) -> Int64 {
    let ends = rows.map(\.end.microseconds).filter { $0 > 0 }.sorted()
    guard let shortest = ends.first else { return 1 }
    return ends.last { $0 <= shortest * mostStretch } ?? shortest
  }
}
