import Facts
import Telling
import Timelines

/// The part of a run that is worth enlarging.
struct ZoomWindow: Hashable {
  var from: Instant
  var to: Instant

  func contains(_ instant: Instant) -> Bool { from <= instant && instant <= to }

  /// An enlargement shows at most this part of the run.
  private static let largestShare: Int64 = 5

  /// An enlargement is at least this many units of the stamps long: below that it would show their rounding.
  private static let leastStamps: Int64 = 8

  /// The stretch that the headline is about, or that with the most state changes, remarks and rare messages for its length and slant;
  /// nil when the messages of the overview are slanted and few enough to be read there, or little happens.
  static func busiest(in overview: Overview) -> ZoomWindow? {
    let (story, span) = (overview.story, overview.time.shownLength.microseconds)
    let isSteep = overview.slant < (story.nodes.count > 5 ? 40 : 22)
    guard isSteep || overview.arrows.count(where: { !$0.isRoutine }) > mostMessages else { return nil }
    // Lines that follow each other, as round a ring, hide nothing.
    let isOneThread = zip(overview.arrows, overview.arrows.dropFirst()).allSatisfy { $0.end <= $1.start }
    if isOneThread, overview.slant >= 18, story.sparesCrowds, story.nodes.count > 3 { return nil }
    if let told = ofChains(in: overview) { return (told.to - told.from).microseconds > span * 2 / 5 ? nil : told }
    let moments = moments(in: story)
    guard moments.count >= 4 else { return nil }
    let surplus = overview.unfolded.surplusOfAllToAll
    let arrows = overview.arrows.filter { !surplus.contains($0.message) }
    let (starts, ends) = (arrows.map(\.start), arrows.map(\.end).sorted())
    /// A stretch is of no use where its messages hide each other.
    func isLegible(_ window: ZoomWindow) -> Bool {
      starts.partitioningIndex { $0 > window.to } - ends.partitioningIndex { $0 >= window.from } <= mostMessages
    }
    func choose(where fits: (ZoomWindow) -> Bool) -> ZoomWindow? {
      // Long windows hold more; a short one that holds nearly as much shows it larger.
      var best: (score: Double, window: ZoomWindow)?
      // One in which no message is seen from end to end is of no use either.
      for share in [40, 25, 16, 10, 7, largestShare] as [Int64]
      where span / share >= 3 * story.typicalLatency.microseconds {
        guard let found = heaviest(moments, within: span / share, where: fits) else { continue }
        let clarity = overview.enlargement(of: found.window.framed(in: story))?.clarity ?? 0
        let score = Double(found.weight) * (1 - 0.9 / Double(share)) * max(clarity, 0.3)
        if score > (best?.score ?? 0) * 1.25 { best = (score, found.window) }
      }
      return best?.window
    }
    // What the headline is about comes first, with the messages that bring it about.
    let focused = story.caption.focus.flatMap { focus in
      choose { $0.contains(focus) && isLegible($0) }.map { window in
        let lead = focus - Elapsed(microseconds: story.typicalLatency.microseconds * 3 / 2)
        return ZoomWindow(from: max(min(window.from, lead), story.from), to: window.to)
      }
    }
    guard let core = focused ?? choose(where: isLegible) else { return nil }
    let window = core.framed(in: story)
    // Framed, it may hold a hairball, or no message but stubs. Where no log has messages, changes of state are what there is to see.
    let part = story.part(from: window.from, to: window.to)
    let count = part.arrows.count {
      !surplus.contains($0.message) && (window.contains($0.start) || !story.sparesCrowds) && $0.fate != .unseen
    }
    let isOfNoUse = !(story.arrows.isEmpty && story.facts.isImported) && !(1...2 * mostMessages).contains(count)
    // Around a fault of a simulated run there may be nothing but rounds like all the others.
    let isRoutine =
      !story.facts.isImported && story.facts.hasRoles && part.changes.allSatisfy(story.isFault)
      && part.arrows.allSatisfy {
        [.append, .ok].contains($0.messageClass) && $0.detail.isEmpty && !$0.isLostByChance && !$0.isDuplicate
          && !$0.isTelling && $0.lie == nil
      }
      && !story.told.contains { window.contains($0.at) && !story.isFault(at: $0.at) }
    return isOfNoUse || isRoutine || (window.to - window.from).microseconds > span / 2 ? nil : window
  }

  /// The stretches of a run of thousands of messages in which most changes, the weightiest first.
  ///
  /// Each is short enough for its messages to be slanted, and holds few enough to be told
  /// apart. The second is there only when at least half as much happens in it.
  static func busiestInLongRun(_ overview: Overview, most: Int = 2) -> [ZoomWindow] {
    let (story, width) = (overview.story, overview.time.end - overview.time.start)
    let latency = max(story.typicalLatency.microseconds, 1)
    var moments = moments(in: story)
    // What the headline is about weighs as much as an election, with the round trip that brings it about.
    if let focus = story.caption.focus, story.contains(focus) {
      let first = story.arrows[story.arrows.partitioningIndex { $0.start >= focus - story.typicalLatency * 3 }...].first
      for at in [min(first?.start ?? focus, focus), focus] where story.contains(at) {
        moments.insert((at, 150), at: moments.partitioningIndex { $0.at > at })
      }
    }
    var found: [(weight: Int, window: ZoomWindow)] = []
    while found.count < most, moments.count >= 4 {
      /// The best window among the heaviest of each length that `fits`.
      func choose(where fits: (ZoomWindow) -> Bool) -> (score: Double, weight: Int, window: ZoomWindow)? {
        [90.0, 60, 40, 26].reduce(nil) { best, pixels in
          let length = Int64(Double(latency) * width / pixels)
          guard length * largestShare <= overview.time.shownLength.microseconds,
            let heaviest = heaviest(moments, within: length, where: fits)
          else { return best }
          let window = heaviest.window.framed(in: story)
          let score = Double(heaviest.weight) * (1 + pixels / 100)
          guard score > best?.score ?? 0,
            (1...mostMessages).contains(story.part(from: window.from, to: window.to).arrows.count)
          else { return best }
          return (score, heaviest.weight, window)
        }
      }
      /// Where the busiest stretches are hairballs, one with a remark that leaves room for its frame and for what is under way.
      func isSecondBest(_ window: ZoomWindow) -> Bool {
        story.caption.callouts.contains { $0.at > story.from && window.contains($0.at) }
          && (1...mostMessages * 2 / 3).contains(story.sends(during: window))
      }
      let best = choose { _ in true } ?? (found.isEmpty ? choose(where: isSecondBest) : nil)
      guard let best, best.weight * 2 >= found.first?.weight ?? 0 else { break }
      found.append((best.weight, best.window))
      // What happens right beside an enlarged stretch belongs to the same tale.
      let reach = Elapsed(
        microseconds: max(8 * (best.window.to - best.window.from).microseconds, Int64(20 / overview.time.scale)))
      moments.removeAll { best.window.from - reach <= $0.at && $0.at <= best.window.to + reach }
    }
    // Where faults are told, a round like all the others would be taken for what comes of them.
    let isOfFaults = !story.facts.isImported && story.facts.hasRoles && !story.facts.faults.isEmpty
    return found.map(\.window).filter { window in
      !isOfFaults || (story.changes + story.caption.callouts.map(\.at)).contains(where: window.contains)
    }
  }

  /// More than this cannot be told apart in one enlargement.
  static let mostMessages = 64

  /// With a twelfth more on either side, or what stamps and messages need, and with whole messages at its edges.
  func framed(in story: DrawnRun) -> ZoomWindow {
    // In less time than a message takes, all lines are level.
    let flight = story.arrows.isEmpty ? 0 : story.typicalLatency.microseconds * 3 / 2
    let missing = max(Self.leastStamps * (story.stampUnit ?? .zero).microseconds, flight) - (to - from).microseconds
    let margin = Elapsed(microseconds: max((to - from).microseconds / 12, (missing + 1) / 2))
    return Self.widened(ZoomWindow(from: max(from - margin, story.from), to: min(to + margin, story.to)), in: story)
  }

  /// Without long silences at its ends, each of which would be a tear with nothing beyond it. Stamps may need them.
  func withoutSilentEnds(in story: DrawnRun) -> ZoomWindow {
    let part = story.part(from: from, to: to)
    let instants =
      part.drawnInstants.filter { from < $0 && $0 < to } + part.arrows.flatMap { [$0.start, $0.end] }
      + story.caption.callouts.map(\.at).filter(contains)
    guard story.stampUnit == nil, !part.arrows.isEmpty, let first = instants.min(), let last = instants.max() else {
      return self
    }
    let air = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    return ZoomWindow(from: max(from, first - air), to: min(to, last + air))
  }

  /// What happens when, and how much it matters.
  private static func moments(in story: DrawnRun) -> [(at: Instant, weight: Int)] {
    var moments: [(at: Instant, weight: Int)] = story.changes.filter { $0 > story.from }.map { ($0, 6) }
    moments += story.caption.callouts.filter { $0.at > story.from && !$0.isRoutine }.map { ($0.at, $0.weight / 3) }
    let routine = [MessageClass.append, .ok].reduce(0) { $0 + story.countsByClass[Int($1.rawValue)] }
    let isAllRoutine = routine == story.countsByClass.reduce(0, +)
    for arrow in isAllRoutine ? [] : story.arrows where arrow.messageClass != .append && arrow.messageClass != .ok {
      moments.append((arrow.start, 1))
      moments.append((arrow.end, 1))
    }
    // What follows the first fault is the story; what came before sets the scene.
    let firstFault = story.firstFault ?? .zero
    // What has no remark for that reason is not enlarged either.
    let prelude = story.caption.callouts.last(where: \.setsScene).map {
      min($0.at + story.typicalLatency * 3, firstFault)
    }
    return moments.filter { story.contains($0.at) && $0.at >= prelude ?? .zero }.map {
      ($0.at, $0.at >= firstFault ? 3 * $0.weight : $0.weight)
    }
    .sorted { $0.0 < $1.0 }
  }

  /// The heaviest run of moments not longer than `length`; the later of equals.
  private static func heaviest(
    _ moments: [(at: Instant, weight: Int)], within length: Int64, where fits: (ZoomWindow) -> Bool = { _ in true }
  ) -> (weight: Int, window: ZoomWindow)? {
    var best: (weight: Int, window: ZoomWindow)?
    var start = 0
    var weight = 0
    for moment in moments {
      weight += moment.weight
      while (moment.at - moments[start].at).microseconds > length {
        weight -= moments[start].weight
        start += 1
      }
      let window = ZoomWindow(from: moments[start].at, to: moment.at)
      if window.from < window.to, weight >= (best?.weight ?? 0), fits(window) { best = (weight, window) }
    }
    return best
  }

  /// Grown so that messages in flight at its edges are whole, as far as that takes less than a quarter more.
  private static func widened(_ window: ZoomWindow, in story: DrawnRun) -> ZoomWindow {
    var result = window
    let limit = Elapsed(microseconds: (window.to - window.from).microseconds / 4)
    // A line that begins at the very edge would lie under the first pills.
    let air = Elapsed(microseconds: limit.microseconds / 5)
    let begun = story.arrows[..<story.arrows.partitioningIndex { $0.start > window.to }]
    for arrow in begun where arrow.end >= window.from {
      if arrow.start - air < result.from, arrow.start >= window.from - limit {
        result.from = max(arrow.start - air, story.from)
      }
      if arrow.end > result.to, arrow.end <= window.to + limit { result.to = min(arrow.end, story.to) }
    }
    return result
  }
}

extension DrawnRun {
  /// How many messages leave in a window. O(log messages).
  func sends(during window: ZoomWindow) -> Int {
    arrows.partitioningIndex { $0.start > window.to } - arrows.partitioningIndex { $0.start >= window.from }
  }
}
