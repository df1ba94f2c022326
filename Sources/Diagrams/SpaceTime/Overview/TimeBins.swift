import Timelines

/// The bars of a plot whose time runs right: equally long, about five pixels wide, counted from the beginning of the picture.
struct TimeBins {
  /// Of one bar.
  let length: Elapsed
  private let time: TimeMap
  /// The share of its place, beyond two pixels, that a bar leaves free on either side. Behind the ribbons and arrows of a chronicle, bars are a light ground.
  private let slit: Double
  private let window: ClosedRange<Instant>
  /// By window of the axis: the numbers of its bars. None reaches into a fold.
  private let numbers: [Range<Int>]

  /// - Parameter rhythm: of what is counted. A bar is made as long, up to a dozen pixels, so that not every other one is empty; twice as long where a late round would leave a hole.
  /// - Parameter width: the least of a bar, in pixels.
  init(_ story: DrawnRun, _ time: TimeMap, rhythm: Elapsed? = nil, width: Double = 5) {
    let beat = Double(rhythm?.microseconds ?? 0) * time.scale * 0.98
    var bin = TickStep.fitting(scale: time.scale, spacing: (5...12).contains(beat) ? beat : width).microseconds
    // Two and a half rounds in a bar would be a saw.
    if story.showsGist, let period = rhythm?.microseconds, bin < 4 * period, !bin.isMultiple(of: period) {
      let longer = TickStep.fitting(scale: time.scale, spacing: Double(bin) * time.scale * 1.5).microseconds
      if Double(longer) * time.scale <= 12, longer.isMultiple(of: period) { bin = longer }
    }
    // Of a single round in each, one that comes a little late would leave a hole, as if it were lost.
    // Where two are too wide for a bar, each round is a tick near its instant.
    if story.isChronicle, let period = rhythm?.microseconds, bin < 2 * period {
      let fits = Double(2 * period) * time.scale <= 12
      bin = fits ? 2 * period : TickStep.fitting(scale: time.scale, spacing: 1.2).microseconds
    } else if story.sparesCrowds, let period = rhythm?.microseconds, (period..<2 * period).contains(bin),
      Self.leavesHoles(bin, in: story)
    {
      bin = 2 * period
    }
    (length, self.time, window) = (Elapsed(microseconds: bin), time, story.window)
    slit = story.isChronicle ? 0.3 : 0
    numbers = time.windows.map { window in
      let first = ((window.from - story.from).microseconds + bin - 1) / bin
      let end = (window.to - story.from).microseconds / bin + (window.to == story.to ? 1 : 0)
      return Int(first)..<Int(max(first, end))
    }
  }

  /// Whether bars of so many microseconds leave one empty between two rounds that reach a node in their rhythm. O(messages).
  private static func leavesHoles(_ bin: Int64, in story: DrawnRun) -> Bool {
    var last: [NodeID: Int64] = [:]
    return story.arrows.contains { arrow in
      guard arrow.messageClass == .append, arrow.fate == .received else { return false }
      let arrival = (arrow.end - story.from).microseconds
      guard let before = last.updateValue(arrival, forKey: arrow.target) else { return false }
      return 2 * (arrival - before) < 3 * bin && arrival / bin - before / bin > 1
    }
  }

  /// Whether they are too narrow to be seen as bars, as those for single rounds of a chronicle are.
  var areTicks: Bool { slit > 0 && Double(length.microseconds) * time.scale < 2.6 }

  var count: Int { numbers.reduce(0) { $0 + $1.count } }

  /// Which of all bars holds an instant, the last one what is later than the picture; nil at a fold.
  func bar(of instant: Instant) -> Int? {
    let number = Int((min(instant, window.upperBound) - window.lowerBound).microseconds / length.microseconds)
    var before = 0
    for range in numbers {
      if range.contains(number) { return before + number - range.lowerBound }
      before += range.count
    }
    return nil
  }

  /// Where each bar stands, with a slit to its neighbours; nil for one that begins at the very end.
  var places: [ClosedRange<Double>?] {
    numbers.joined().map { number in
      let start = time.position(window.lowerBound + length * Int64(number))
      let end = time.position(min(window.lowerBound + length * Int64(number + 1), window.upperBound))
      let air = max(0.4, slit * (end - start - 2))
      guard end > start else { return nil }
      return areTicks ? start...(start + 1.8) : (start + air)...max(end - air, start + air + 0.4)
    }
  }
}
