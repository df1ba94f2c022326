import Facts
import Timelines

// Long runs of a store: what changes to scale, and the time in which nothing does folded.

extension TimeMap {
  /// By how much each tear has to enlarge the rest. Between a few copies there are hardly any steps that it would bring out.
  private static let leastGain = (inRounds: 1.15, betweenCopies: 1.45)
  /// The same of a tear through a difference of copies, whose length is what the headline tells.
  private static let leastGainInDifference = 2.5
  /// Where a message takes so many pixels, the steps of news are seen, and no tear is needed. Between the few copies of a key a
  /// step takes one message, and not a round.
  private static let enoughForMessage = (inRounds: 1.5, betweenCopies: 3.0)
  /// The same of the longest difference of copies, where that is more than a write on its way.
  private static let enoughForDifference = 130.0
  /// In pixels: less is not worth a word.
  private static let leastLeftOut = 24.0

  /// This map, without the long stretches in which no replica changes and no fault begins or ends; itself where that gains little.
  /// Such a stretch at either end is cut off without a fold, unless something happens at that end or lasts up to it.
  ///
  /// - Parameters:
  ///   - marked: further instants that have to be seen.
  ///   - lastWidth: the pixels that words need behind the last change.
  func folded(aroundChangesOf store: Replication, in story: DrawnRun, marked: [Instant], lastWidth: Double = 0)
    -> TimeMap
  {
    guard !story.facts.header.isOrder else { return self }
    let (lulls, length) = (Lulls(of: store, in: story, marked: marked, lastWidth: lastWidth), end - start)
    // What is enough does not justify half a picture in which nothing changes.
    let isHalfIdle = lulls.all.contains {
      $0.from > story.from && $0.to < story.to && ($0.to - $0.from) * 2 > story.to - story.from
    }
    let pixels = store.isPartial ? Self.enoughForMessage.betweenCopies : Self.enoughForMessage.inRounds
    let measured = store.isPartial ? store.divergences.map(\.stretch).filter { !$0.isOpen } : []
    func gain(_ lull: Pause) -> Double {
      guard store.isPartial else { return Self.leastGain.inRounds }
      let isMeasured = measured[measured.partitioningIndex { $0.to >= lull.to }...].first?.from ?? .never <= lull.from
      return isMeasured ? Self.leastGainInDifference : Self.leastGain.betweenCopies
    }
    let longest = measured.map(\.length).filter { $0 > story.typicalLatency * 5 }.max()
    let enough = max(
      pixels / Double(max(story.typicalLatency.microseconds, 1)),
      longest.map { Self.enoughForDifference / Double($0.microseconds) } ?? 0)
    func room(_ tears: Int) -> Double {
      lulls.all.prefix(tears).reduce(length) { $0 - lulls.width(of: $1, among: tears) }
    }
    func rest(_ tears: Int) -> Int64 { story.rest(without: lulls.all.prefix(tears)) }
    func tornScale(_ tears: Int) -> Double { room(tears) / Double(rest(tears)) }
    // Beyond twice what is enough, nothing is gained.
    func worth(_ tears: Int) -> Double {
      lulls.all.prefix(tears).reduce(min(tornScale(tears), 2 * enough)) {
        lulls.opens($1) || lulls.closes($1) ? $0 : $0 / gain($1)
      }
    }
    let tears =
      (0...(scale < enough || isHalfIdle ? lulls.all.count : 0)).prefix { room($0) >= length / 5 }.max {
        worth($0) < worth($1)
      } ?? 0
    let skipped = lulls.all.enumerated().filter { $0 < tears || lulls.opens($1) || lulls.closes($1) }.map(\.element)
    let left = skipped.reduce(length) { $0 - lulls.width(of: $1, among: tears) }
    // Without the idle ends the rest grows, and the margins must not grow with it.
    let grown = min(max(left / Double(story.rest(without: skipped[...])), tornScale(tears)), 8 * tornScale(tears))
    func span(_ pixels: Double) -> Elapsed { Elapsed(microseconds: max(Int64(pixels / grown), 1)) }
    var (first, last, hidden) = (story.from, story.to, [(from: Instant, to: Instant)]())
    for lull in skipped {
      let margins = lulls.margins(of: lull, among: tears)
      let (from, to) = (lull.from + span(margins.before), lull.to - span(margins.after))
      guard to - from > span(Self.leastLeftOut) else { continue }
      if lulls.opens(lull) { first = to } else if lulls.closes(lull) { last = from } else { hidden.append((from, to)) }
    }
    // An axis that begins with the run needs no explanation.
    if (first - story.from) * 5 < hidden.reduce(last - first, { $0 - ($1.to - $1.from) }) { first = story.from }
    // Without a tear, the ends go only where they are a quarter of all.
    if hidden.isEmpty, 4 * (last - first).microseconds > 3 * (story.to - story.from).microseconds { return self }
    return TimeMap(story, without: hidden, within: first...last, foldWidth: Slits.width, start: start, length: length)
  }

  /// The same for rows that go on across the folds, and in which nothing begins or ends there.
  var seamless: TimeMap { TimeMap(windows: windows, folds: [], scale: scale) }
}

/// The stretches in which nothing changes in a store, and how much is still drawn of one that is left out.
private struct Lulls {
  /// The longest first; none where nothing ever changes.
  let all: [TimeMap.Pause]
  private let window: ClosedRange<Instant>
  /// Whether nothing happens at either end of the window, and nothing lasts up to it.
  private let isIdle: (first: Bool, last: Bool)
  /// That those agree which run takes more pixels to say than that all do.
  private let coda: Double
  private let lastWidth: Double

  init(of store: Replication, in story: DrawnRun, marked: [Instant], lastWidth: Double) {
    self.lastWidth = lastWidth
    let lasting =
      story.facts.outages.map(\.stretch) + story.facts.cuts.map(\.stretch) + store.divergences.map(\.stretch)
    let ends = lasting.filter { $0.from <= story.to && $0.to >= story.from }.flatMap {
      [max($0.from, story.from), min($0.to, story.to)]
    }
    let changes = store.states.joined().filter { $0.state > 0 || $0.at > .zero }.map(\.at)
    let anchors = (changes + ends + marked).filter(story.window.contains).sorted()
    let pauses = TimeMap.pauses(from: story.from, to: story.to, between: anchors, flights: [])
    // One write that goes nowhere has no steps that a tear would show.
    all =
      pauses.count > 1 && !(story.isEnlargement && changes.count(where: story.contains) == 1)
      ? pauses.sorted(by: TimeMap.Pause.isLonger) : []
    window = story.window
    isIdle = (anchors.first != story.from, anchors.last != story.to)
    coda = store.divergences.last?.stretch.isOpen == true && story.seen.agreementOfRunning(in: store) != nil ? 70 : 0
  }

  func opens(_ lull: TimeMap.Pause) -> Bool { isIdle.first && lull.from == window.lowerBound }
  func closes(_ lull: TimeMap.Pause) -> Bool { isIdle.last && lull.to == window.upperBound }

  /// The pixels before and after what is left out: among few tears, a word has room there.
  func margins(of lull: TimeMap.Pause, among tears: Int) -> (before: Double, after: Double) {
    if opens(lull) { return (0, tears <= 6 ? 42 : 18) }
    if closes(lull) { return (max(52, lastWidth), 0) }
    let before = tears <= 4 ? max(30, lastWidth) : tears <= 8 ? 22 : 12
    // The end of the axis needs room for its number.
    if lull.to == window.upperBound, tears <= 2 { return (before + coda, 36) }
    return (before + (lull.to == window.upperBound ? coda : 0), tears <= 6 ? 14 : 10)
  }

  /// The pixels that it still takes.
  func width(of lull: TimeMap.Pause, among tears: Int) -> Double {
    let margins = margins(of: lull, among: tears)
    return margins.before + margins.after + (opens(lull) || closes(lull) ? 0 : Slits.width)
  }
}
