import Scenes
import Timelines

/// Where instants lie along the time axis: linear with one scale inside windows, torn where time is folded away.
struct TimeMap {
  enum Tear: Hashable {
    /// Nothing happens.
    case quiet
    /// Messages happen that repeat what was just drawn; the words say what, longest form first.
    case repeats([String])
    /// Nothing but routine happens, between the incidents of a long run; the words say how much, longest form first.
    case routine([String])
  }

  struct Fold: Hashable {
    /// The last and the next drawn instant: the length of the pause.
    var from: Instant
    var to: Instant
    /// Along the axis, in pixels.
    var start: Double
    var end: Double
    var tear: Tear
  }

  struct Window: Hashable {
    var from: Instant
    var to: Instant
    var start: Double
    var end: Double
  }

  let windows: [Window]
  let folds: [Fold]
  /// Pixels per microsecond, the same in all windows.
  let scale: Double

  var start: Double { windows.first?.start ?? 0 }
  var end: Double { max(windows.last?.end ?? 0, folds.last?.end ?? 0) }

  /// The place of an instant in pixels. Inside a fold: linear across the fold, so that order is kept.
  func position(_ instant: Instant) -> Double {
    if let window = windows.first(where: { instant <= $0.to }), instant >= window.from {
      return window.start + Double((instant - window.from).microseconds) * scale
    }
    for fold in folds where instant >= hidden(fold).from && instant <= hidden(fold).to {
      let hidden = hidden(fold)
      let fraction =
        Double((instant - hidden.from).microseconds) / Double(max((hidden.to - hidden.from).microseconds, 1))
      return fold.start + fraction * (fold.end - fold.start)
    }
    return instant < (windows.first?.from ?? .zero) ? start : end
  }

  /// Like `position`, but goes on at the same scale beyond both ends, for messages that leave the picture.
  func extrapolated(_ instant: Instant) -> Double {
    if let first = windows.first, instant < first.from {
      return first.start - Double((first.from - instant).microseconds) * scale
    }
    if let last = windows.last, instant > last.to {
      return last.end + Double((instant - last.to).microseconds) * scale
    }
    return position(instant)
  }

  /// Whether an instant lies inside a fold and is therefore not drawn.
  func isFolded(_ instant: Instant) -> Bool {
    !windows.contains { $0.from <= instant && instant <= $0.to }
  }

  /// Whether an instant lies in the routine between the incidents of a long run.
  func isTornOut(_ instant: Instant) -> Bool {
    folds.contains { if case .routine = $0.tear { $0.from < instant && instant < $0.to } else { false } }
  }

  /// How much time is to scale.
  var shownLength: Elapsed { windows.reduce(.zero) { $0 + ($1.to - $1.from) } }

  /// The block for a stretch of time in one of the strips from `top` down, with a slit to its neighbours.
  func block(_ from: Instant, _ to: Instant, row: Int = 0, below top: Double) -> Rect {
    let (start, top) = (position(from) + 0.75, top + Double(row) * (Metrics.stripHeight + 2))
    return Rect(minX: start, minY: top, maxX: max(position(to) - 0.75, start + 1), maxY: top + Metrics.stripHeight)
  }

  /// What words keep off, along the axis: the folds with their teeth.
  var torn: [ClosedRange<Double>] { folds.map { ($0.start - 4)...($0.end + 4) } }

  /// The longest part of a box, in a plot whose time runs right, that no fold covers; none is a box without width.
  func unfolded(_ box: Rect) -> Rect {
    guard !folds.isEmpty, box.minX < box.maxX else { return box }
    let gap = Intervals.longestGap(in: box.minX...box.maxX, without: torn)
    return Rect(minX: gap?.lowerBound ?? box.minX, minY: box.minY, maxX: gap?.upperBound ?? box.minX, maxY: box.maxY)
  }

  /// The time that a fold really hides: windows reach a little beyond the last event before it.
  func hidden(_ fold: Fold) -> (from: Instant, to: Instant) {
    let before = windows.last { $0.end <= fold.start + 0.01 }?.to ?? fold.from
    let after = windows.first { $0.start >= fold.end - 0.01 }?.from ?? fold.to
    return (before, after)
  }
}

// MARK: - Making maps

extension TimeMap {
  /// What a map is made of.
  struct Plan {
    var from: Instant
    var to: Instant
    /// Instants that have to be drawn, sorted.
    var anchors: [Instant]
    /// Stretches that must not be torn: messages in flight.
    var flights: [(from: Instant, to: Instant)]
    /// Stretches that are always folded, with the words for them.
    var repeats: [(from: Instant, to: Instant, words: [String])]
    /// Room kept between an event and a tear, in pixels.
    var margin: Double
    /// Length of a fold along the axis, in pixels.
    var foldLength: Double
    /// A quiet pause is folded when it would be longer than this many pixels.
    var threshold: Double
    var maximumFolds: Int
    /// Quiet time at the very beginning and end is cut off rather than folded when it is shorter than this.
    var shortestTail: Elapsed
  }

  /// A map that begins at `start` pixels with the given scale in pixels per microsecond.
  init(_ plan: Plan, scale: Double, start: Double) {
    self.init(plan, Self.foldablePauses(plan), scale: scale, start: start)
  }

  /// The pauses that some scale folds: those with repeats, and the longest of the others.
  private static func foldablePauses(_ plan: Plan) -> [Pause] {
    if plan.maximumFolds == 0, plan.repeats.isEmpty { return [] }
    let pauses = pauses(from: plan.from, to: plan.to, between: plan.anchors, flights: plan.flights).map { pause in
      Pause(
        from: pause.from, to: pause.to, repeats: plan.repeats.first { $0.from < pause.to && pause.from < $0.to }?.words)
    }
    let quiet = pauses.filter { pause in
      let isAtEnd = pause.from == plan.from && plan.anchors.first != plan.from || isTail(pause, plan)
      return pause.repeats == nil && !(isAtEnd && pause.to - pause.from < plan.shortestTail)
    }
    return pauses.filter { $0.repeats != nil } + quiet.sorted(by: Pause.isLonger).prefix(plan.maximumFolds)
  }

  private init(_ plan: Plan, _ pauses: [Pause], scale: Double, start: Double) {
    let reach = Elapsed(microseconds: Int64(plan.margin / scale))
    let gain = plan.foldLength + 2 * plan.margin
    var folded = pauses.filter { $0.repeats != nil && Double(($0.to - $0.from).microseconds) * scale > gain * 0.6 }
    let quiet = pauses.filter {
      $0.repeats == nil && Double(($0.to - $0.from).microseconds) * scale > max(plan.threshold, gain)
    }
    folded += quiet.prefix(max(0, plan.maximumFolds - folded.count))
    folded.sort { $0.from < $1.from }

    var windows: [Window] = []
    var folds: [Fold] = []
    // Short quiet time before the first event is left out, like that after the last.
    var windowFrom = plan.from
    if let anchor = plan.anchors.first, anchor > plan.from, anchor - plan.from < plan.shortestTail {
      windowFrom = max(plan.from, anchor - reach)
    }
    var along = start
    for pause in folded {
      let closesRun = pause.to == plan.to && plan.anchors.last != plan.to
      let last = min(pause.from + reach, pause.to)
      let end = along + Double((last - windowFrom).microseconds) * scale
      windows.append(Window(from: windowFrom, to: last, start: along, end: end))
      folds.append(
        Fold(
          from: pause.from, to: pause.to, start: end, end: end + plan.foldLength,
          tear: pause.repeats.map { .repeats($0) } ?? .quiet))
      along = end + plan.foldLength
      windowFrom = max(pause.to - (closesRun ? Elapsed(microseconds: Int64(5 / scale)) : reach), last)
    }
    // A short quiet tail is left out: the run ends a little after its last event.
    var last = plan.to
    if let anchor = plan.anchors.last, plan.to - anchor < plan.shortestTail { last = min(plan.to, anchor + reach) }
    last = max(last, windowFrom)
    windows.append(
      Window(from: windowFrom, to: last, start: along, end: along + Double((last - windowFrom).microseconds) * scale))
    self.windows = windows
    self.folds = folds
    self.scale = scale
  }

  /// A map of exactly `length` pixels; folds pauses that would take more than `largestShare` of it.
  init(_ plan: Plan, start: Double, length: Double, largestShare: Double) {
    var low = length / Double(max((plan.to - plan.from).microseconds, 1))
    var plan = plan
    plan.threshold = largestShare * length
    let pauses = Self.foldablePauses(plan)
    var map = TimeMap(plan, pauses, scale: low, start: start)
    // A larger scale makes pauses longer and folds more of them: widen until the length is reached, then bisect.
    var high = low
    // Hours of silence round a few milliseconds take many more steps.
    for step in 0..<120 where map.end - start < length && (step < 40 || high < Self.largestWidening) {
      low = high
      high *= 1.3
      map = TimeMap(plan, pauses, scale: high, start: start)
    }
    for _ in 0..<50 {
      let middle = (low + high) / 2
      if TimeMap(plan, pauses, scale: middle, start: start).end - start <= length {
        low = middle
      } else {
        high = middle
      }
    }
    self = TimeMap(plan, pauses, scale: low, start: start)
  }

  /// In pixels per microsecond: what does not fill its length at this scale has no length to speak of.
  private static let largestWidening = 0.05

  private static func isTail(_ pause: Pause, _ plan: Plan) -> Bool {
    pause.to == plan.to && plan.anchors.last != plan.to
  }

  struct Pause {
    var from: Instant
    var to: Instant
    var repeats: [String]?

    /// Of two that are equally long, the earlier.
    static func isLonger(_ one: Pause, than other: Pause) -> Bool {
      (one.to - one.from, other.from) > (other.to - other.from, one.from)
    }
  }

  /// The stretches between neighbouring `anchors`, which are sorted, over which nothing flies; in order.
  static func pauses(
    from start: Instant, to end: Instant, between anchors: [Instant], flights: [(from: Instant, to: Instant)]
  ) -> [Pause] {
    let stops = [start] + anchors.filter { $0 > start && $0 < end } + [end]
    var pauses: [Pause] = []
    var flights = flights.sorted { $0.from < $1.from }[...]
    var busyUntil = Instant(microseconds: .min)
    for (from, to) in zip(stops, stops.dropFirst()) where from < to {
      while let flight = flights.first, flight.from <= from {
        busyUntil = max(busyUntil, flight.to)
        flights = flights.dropFirst()
      }
      if busyUntil <= from { pauses.append(Pause(from: from, to: to)) }
    }
    return pauses
  }
}

extension TimeMap {
  /// All of `window` to scale; `scale` in pixels per microsecond.
  init(_ window: ClosedRange<Instant>, start: Double, scale: Double) {
    let end = start + scale * Double((window.upperBound - window.lowerBound).microseconds)
    self.init(
      windows: [Window(from: window.lowerBound, to: window.upperBound, start: start, end: end)], folds: [], scale: scale
    )
  }
}
