import Facts
import Telling
import Timelines

// Long runs: incidents to scale, and the routine between them folded.

extension TimeMap {
  private static let mostTears = 5
  /// Of a leader's, between incidents that have room for their words.
  private static let leastRoundsInTear: Int64 = 6
  /// What is drawn of the routine on either side of a tear, at least, in pixels.
  private static let leastContext = 26.0
  /// Enough for "cut" in a wall, and to part "A crashes" from "A is back"; in pixels.
  private static let roomOfFault = 52.0
  /// In less than this, the signs of a fault and of its end touch; in pixels.
  private static let roomOfSigns = 20.0
  /// The width of one of many tears, and of the routine before and after it, in pixels. Who leads when a fault comes is seen after it.
  private static let narrow: Margins = (fold: 26, before: 7, after: 19)
  /// The least that they can be, where some routine would else be left that dwarfs every incident.
  private static let narrowest: Margins = (fold: 22, before: 9, after: 11)

  private typealias Margins = (fold: Double, before: Double, after: Double)

  /// In a shorter fault, single messages are seen and tell of it.
  private static let latenciesOfLongFault: Int64 = 1_000

  /// Between the disc of a note and the tear after it, in pixels.
  private static let roomOfDisc = 16.0

  /// Whether its tears are so many that each has only a sliver of routine beside it.
  var isTornOften: Bool { folds.contains { $0.end - $0.start < Metrics.rightFold - 1 } }

  /// A map of `length` pixels in which the incidents of a run are to scale and long stretches of routine are torn out; nil where the
  /// incidents have a good part of the axis anyway.
  ///
  /// - Parameter marked: further instants that have to be seen.
  init?(incidentsOf story: DrawnRun, marked: [Instant], start: Double, length: Double) {
    if let last = story.lastTear, story.from < last, last < story.to {
      var before = story.part(from: story.from, to: last)
      before.lastTear = nil
      let folds =
        TimeMap(incidentsOf: before, marked: marked, start: start, length: length - Metrics.rightFold)?.folds ?? []
      let hidden = folds.map { (from: $0.from, to: $0.to) } + [(last, story.to)]
      self.init(
        story, without: hidden, foldWidth: folds.first.map { $0.end - $0.start } ?? Metrics.rightFold, start: start,
        length: length)
      return
    }
    guard !story.facts.header.isOrder, let pauses = story.pausesBetweenIncidents(and: marked) else { return nil }
    var torn = TimeMap(story, tearingSomeOf: pauses, start: start, length: length)
    var scale: Double { torn?.scale ?? length / Double((story.to - story.from).microseconds) }
    var isCramped: Bool { story.usualFault.map { Double($0.microseconds) * scale < Self.roomOfSigns } ?? false }
    // Where faults are then no more than a blot, the work of clients is routine however little it is; then there may be many tears.
    if isCramped, let pauses = story.pausesBetweenIncidents(and: marked, isWorkRoutine: true) {
      let few = TimeMap(story, tearingSomeOf: pauses, start: start, length: length)
      let many = TimeMap(story, tearingManyOf: pauses, start: start, length: length)
      let most = TimeMap(story, tearingManyOf: pauses, in: Self.narrowest, start: start, length: length)
      for case let other? in [few, many, most] where isCramped && other.scale > 3 * scale { torn = other }
    }
    // Nor is a long fault worth being to scale where that makes hairlines of the others, or of every standstill.
    let standstill = story.facts.unwritable.filter { !$0.isStartUp }.map(\.length.microseconds).max()
    if isCramped || torn == nil && standstill.map({ Double($0) * scale < 2 }) == true, let usual = story.usualFault,
      story.facts.faults.contains(where: {
        $0.length > max(usual * 3, story.typicalLatency * Self.latenciesOfLongFault)
      }),
      let pauses = story.pausesBetweenIncidents(and: marked, isWorkRoutine: true, longestFault: usual * 3)
    {
      let few = TimeMap(story, tearingSomeOf: pauses, start: start, length: length)
      let many = TimeMap(story, tearingManyOf: pauses, start: start, length: length)
      for case let other? in [few, many] where other.scale > 3 * scale { torn = other }
    }
    // A note in quiet time needs room for its flag, and no routine round it.
    let chosen = Array(pauses.prefix(torn?.folds.count ?? 0))
    if story.facts.notes.contains(where: { chosen.map(\.to).contains($0.at) && chosen.map(\.from).contains($0.at) }),
      case let margins = (Self.narrow.fold, Self.roomOfDisc, Self.narrow.after),
      let narrow = TimeMap(story, tearingManyOf: chosen, in: margins, start: start, length: length),
      narrow.scale > 1.15 * scale
    {
      torn = narrow
    }
    guard let torn else { return nil }
    self = torn
  }

  /// With as many tears as gain a twentieth each, and little routine beside each; `pauses` come longest first.
  private init?(
    _ story: DrawnRun, tearingManyOf pauses: [Pause], in margins: Margins = narrow, start: Double, length: Double
  ) {
    let (fold, before, after) = margins
    func room(_ count: Int) -> Double { length - Double(count) * (fold + before + after) }
    func scale(_ count: Int) -> Double { room(count) / Double(story.rest(without: pauses.prefix(count))) }
    let counts = (0...pauses.count).prefix { room($0) >= length / 5 }
    func worth(_ count: Int) -> Double { (0..<count).reduce(scale(count)) { worth, _ in worth * 0.95 } }
    guard let count = counts.max(by: { worth($0) < worth($1) }), count > 0 else { return nil }
    let most = (pauses[count - 1].to - pauses[count - 1].from).microseconds / 3
    func span(_ pixels: Double) -> Elapsed { Elapsed(microseconds: max(min(Int64(pixels / scale(count)), most), 1)) }
    let hidden = pauses.prefix(count).map { (from: $0.from + span(before), to: $0.to - span(after)) }
    self.init(story, without: hidden, foldWidth: fold, start: start, length: length)
  }

  /// With the few tears that are worth their room, if any are; `pauses` come longest first.
  private init?(_ story: DrawnRun, tearingSomeOf pauses: [Pause], start: Double, length: Double) {
    let (total, least) = ((story.to - story.from).microseconds, story.leastRest)
    func rest(without count: Int) -> Int64 { story.rest(without: pauses.prefix(count)) }
    // In a chronicle the leader that comes of a fault is named before the tear.
    func roomForName(before pause: Pause) -> Double {
      let isNew = story.facts.leaderships.contains {
        $0.stretch.holds(at: pause.from) && pause.from - $0.stretch.from < story.typicalLatency * 40
      }
      return story.isChronicle && isNew ? Overview.roomOfLeader - 10 - Self.leastContext : 0
    }
    func room(_ count: Int) -> Double {
      pauses.prefix(count).map(roomForName).reduce(length, -) - Double(count)
        * (Metrics.rightFold + 2 * Self.leastContext)
    }
    // Between incidents, a few rounds take less room than a tear and the time on either side of it.
    let leastPause =
      (story.showsIncidents ? story.heartbeatPeriod ?? .zero : .zero).microseconds * Self.leastRoundsInTear
    // Many tears are worth it only where they gain much.
    let worthwhile = (0...min(pauses.count, Self.mostTears)).last { count in
      guard count > 0, room(count) >= length / 4 else { return false }
      let shortest = (pauses[count - 1].to - pauses[count - 1].from).microseconds
      // After the last event nothing is lost by a tear.
      if count == 1, rest(without: 1) < total / 2, pauses[0].to == story.to, story.isSilent(after: pauses[0].from) {
        return true
      }
      // Nor before the first message, where that is two fifths of the run and sixty latencies, or leaves a crowd of lines less than half.
      let isBeforeAll = pauses[0].from == story.from && story.arrows.first.map { $0.start >= pauses[0].to } == true
      if count == 1, isBeforeAll, shortest * 5 >= total * 2, shortest > 3 * least { return true }
      if count == 1, isBeforeAll, shortest * 2 > total, story.arrows.count > 30, !story.showsGist { return true }
      // Nor is much where the routine goes on to the end.
      if count == 1, rest(without: 1) <= total / 3, pauses[0].to == story.to { return true }
      // Nor between the bars of a gist, where one stretch takes two fifths of the run.
      let hasBars = story.arrows.count > 4 * SpaceTimeFigure.mostArrows && total > 50 * least
      if count == 1, story.showsGist, hasBars, shortest * 5 >= total * 2 { return true }
      // Nor by two long waits, where remarks that crowd each other get twice the room.
      let isDoubled = room(count) * Double(total) >= 2 * length * Double(rest(without: count))
      if count <= 2, shortest * 5 >= total, isDoubled, story.hasCrowdedRemarks(onAxisOf: length) { return true }
      // Nor by the routine between incidents that have no room for their words.
      if count <= 2, shortest * 5 >= total, isDoubled,
        story.hasCrampedIncidents(onAxisOf: length, in: 2 * Self.roomOfFault)
      {
        return true
      }
      return shortest >= leastPause && rest(without: count) <= total / 6
        && shortest / (count <= 3 ? 3 : 4) >= rest(without: count)
    }
    func scale(_ count: Int) -> Double { room(count) / Double(rest(without: count)) }
    let count = story.isChronicle ? Self.tears(in: story, of: pauses.count, scale: scale) : worthwhile
    guard let count, count > 0 else { return nil }
    let share = max(Self.leastContext / room(count), story.isChronicle ? 0 : 1 / Double(6 + 2 * count))
    // On a narrow page it must not use up what is to be torn out.
    let most = (pauses[count - 1].to - pauses[count - 1].from).microseconds / 3
    let shown = min(rest(without: count), total * 3 / 5)
    let context = Elapsed(microseconds: max(min(Int64(Double(shown) * share), most), 1))
    func after(_ pause: Pause) -> Elapsed {
      let name = Double(context.microseconds) * roomForName(before: pause) / Self.leastContext
      return context + Elapsed(microseconds: min(Int64(name), (pause.to - pause.from).microseconds / 4))
    }
    // A plot ends in its last tear: beyond it there would be a sliver of routine. That of a window or a log goes on to its end.
    let endsInTear = story.isChronicle || !story.facts.isImported && !story.keepsEnds
    let hidden = pauses.prefix(count).map { pause in
      (from: pause.from + after(pause), to: endsInTear && pause.to == story.to ? pause.to : pause.to - context)
    }
    self.init(story, without: hidden, foldWidth: Metrics.rightFold, start: start, length: length)
  }

  /// For a chronicle: none where its usual fault and its shortest cut have room for their words, and no one tear gains half; else
  /// all that gain a seventh each.
  ///
  /// - Parameter scale: pixels for a microsecond, by the number of tears.
  private static func tears(in story: DrawnRun, of pauses: Int, scale: (Int) -> Double) -> Int? {
    let shortest = story.facts.cuts.map(\.stretch.length).reduce(story.usualFault ?? .zero, min)
    guard Double(shortest.microseconds) * scale(0) < roomOfFault || scale(min(pauses, 1)) > 1.5 * scale(0) else {
      return nil
    }
    // More than twice the room for words is of no use.
    let enough = 2 * roomOfFault / Double(max(shortest.microseconds, 1))
    func worth(_ count: Int) -> Double { (0..<count).reduce(min(scale(count), enough)) { worth, _ in worth * 7 / 8 } }
    return (0...min(pauses, mostTears - 2)).max { worth($0) < worth($1) }
  }

  /// A map of `length` pixels with a fold for each of the `hidden` stretches, which lie apart and `within` what it spans, by
  /// default the whole story.
  init(
    _ story: DrawnRun, without hidden: [(from: Instant, to: Instant)], within: ClosedRange<Instant>? = nil,
    foldWidth: Double, start: Double, length: Double
  ) {
    self.init(
      within ?? story.window, without: hidden, foldWidth: foldWidth, start: start, length: length, words: story.routine)
  }

  /// The same of any `span`, with the `words` for what lies between two instants.
  init(
    _ span: ClosedRange<Instant>, without hidden: [(from: Instant, to: Instant)], foldWidth: Double, start: Double,
    length: Double, words: (Instant, Instant) -> [String]
  ) {
    let hidden = hidden.sorted { $0.from < $1.from }
    let shown = zip([span.lowerBound] + hidden.map(\.to), hidden.map(\.from) + [span.upperBound])
    let time = shown.reduce(Elapsed.zero) { $0 + ($1.1 - $1.0) }
    let scale = (length - Double(hidden.count) * foldWidth) / Double(time.microseconds)
    var windows: [Window] = []
    for (from, to) in shown {
      let begin = windows.last.map { $0.end + foldWidth } ?? start
      windows.append(Window(from: from, to: to, start: begin, end: begin + Double((to - from).microseconds) * scale))
    }
    let folds = zip(windows, windows.dropFirst()).map { before, after in
      Fold(
        from: before.to, to: after.from, start: before.end, end: after.start,
        tear: .routine(words(before.to, after.from)))
    }
    self.init(windows: windows, folds: folds, scale: scale)
  }
}

extension DrawnRun {
  /// What there is more of than this is the routine of a run.
  static let mostIncidental = (events: 24, messages: 2_000)
  /// Requests, and what comes of them.
  static let workOfClients: Set<EventKind> = [.request, .response, .operation, .append, .commit, .learn, .decide]
  /// For so long after the last event, messages may still be what it has set off.
  private static let latenciesOfAftermath: Int64 = 6

  /// The median of how long its faults last; nil without any.
  fileprivate var usualFault: Elapsed? {
    let lengths = facts.faults.map(\.length).sorted()
    return lengths.isEmpty ? nil : lengths[(lengths.count - 1) / 2]
  }

  /// One instant is no stretch to scale by: so many microseconds are taken to be left of it, at least.
  fileprivate var leastRest: Int64 {
    max(20 * max(typicalLatency, stampUnit ?? .zero).microseconds, (to - from).microseconds / 100_000, 1)
  }

  /// The microseconds that are left when `pauses` are torn out.
  func rest(without pauses: ArraySlice<TimeMap.Pause>) -> Int64 {
    max(pauses.reduce((to - from).microseconds) { $0 - ($1.to - $1.from).microseconds }, leastRest)
  }

  /// What may be torn, longest first. An incident is all that happens but the leader's rounds and what else goes on steadily; nil
  /// without any.
  ///
  /// - Parameter isWorkRoutine: whether requests and what comes of them are steady even where they are few.
  /// - Parameter longestFault: of a longer one, only the beginning and the end are incidents.
  fileprivate func pausesBetweenIncidents(
    and marked: [Instant], isWorkRoutine: Bool = false, longestFault: Elapsed? = nil
  ) -> [TimeMap.Pause]? {
    let steady = Self.workOfClients.union([.note])
    let hasRoutine = !caption.routineRequests.isEmpty
    let events = Dictionary(grouping: localEvents.map(\.event), by: \.kind).filter { kind, events in
      kind != .timer
        && (!steady.contains(kind) || !isWorkRoutine && !hasRoutine && events.count <= Self.mostIncidental.events)
    }
    let told =
      caption.callouts.filter { !$0.isRoutine }.map(\.at) + facts.notes.map(\.at) + facts.hindrances.map(\.stretch.from)
      + marked + (hasRoutine && !isWorkRoutine ? instantsOfTellingRequests : [])
    var anchors = (events.values.joined().map(\.time) + facts.milestones.map(\.at) + told).filter(contains)
    // For notes alone nothing is torn: all that would be left is some microseconds round their flags.
    let noted = Set(facts.notes.map(\.at)).subtracting(facts.faults.flatMap { [$0.from, $0.to] })
    guard anchors.contains(where: { $0 > from && !noted.contains($0) }) else { return nil }
    let rare = MessageClass.allCases.filter {
      $0 != .append && $0 != .ok && (1...Self.mostIncidental.messages).contains(countsByClass[Int($0.rawValue)])
    }
    let mask = rare.reduce(0) { $0 | 1 << Int($1.rawValue) }
    // A simulation records all that messages bring about: those that go on long after the last of it are routine, however few.
    let aftermath = facts.isImported ? .never : anchors.reduce(from, max) + typicalLatency * Self.latenciesOfAftermath
    // In a gist, what cannot arrive is no incident.
    var flights = arrows.indices.prefix { arrows[$0].start <= aftermath }.filter {
      mask >> Int(arrows[$0].messageClass.rawValue) & 1 == 1 && !(showsGist && arrows[$0].isDoomed)
    }.map {
      (from: arrows[$0].start, to: arrows[$0].end)
    }
    // How long a fault lasts, and how long nobody can write, is what a reader has come to see. One that is never mended becomes routine.
    let lasting = 100 * leastRest
    let faults = facts.faults.filter { !$0.isOpen || $0.length.microseconds < lasting }
    let troubles = facts.unwritable + faults.filter { $0.length <= longestFault ?? $0.length }
    // A chronicle may begin late.
    let span = to - (isChronicle ? facts.begin : from)
    flights += troubles.filter { $0.length.microseconds < span.microseconds / (isChronicle ? 2 : 4) }.map {
      ($0.from, $0.to)
    }
    // Among steady requests, the few that are given up.
    let failures = (facts.hasSteadyClients ? facts.requests : []).compactMap { request in
      request.wait?.givenUp.map { (from: request.begun, to: $0) }
    }
    flights += doubts + (failures.count <= 4 ? failures : [])
    // Of a majority that is lost for good, a few rounds show what that means.
    if showsIncidents, let period = heartbeatPeriod, let lapse = facts.lapsesOfMajority.last?.stretch, lapse.isOpen,
      contains(lapse.from)
    {
      flights.append((lapse.from, min(lapse.from + period * 4, to)))
    }
    // A fault that nothing comes of would stand among bare lanes: the next round shows that all goes on.
    if flights.isEmpty, !facts.isImported, !isChronicle, let fault = firstFault, fault > from,
      let round = arrows.first(where: { $0.start >= fault && $0.messageClass == .append }),
      round.start - fault <= typicalLatency * 20
    {
      flights.append((fault, min(round.start + typicalLatency * 2, to)))
    }
    anchors += flights.flatMap { [$0.from, $0.to] }.filter(contains)
    return TimeMap.pauses(from: from, to: to, between: anchors.sorted(), flights: flights).sorted(
      by: TimeMap.Pause.isLonger)
  }

  /// Whether remarks of a simulated strip would follow each other more than once within the width of a few words, on so many pixels.
  /// Those of one exchange do not count: no tear parts them.
  fileprivate func hasCrowdedRemarks(onAxisOf length: Double) -> Bool {
    let scale = length / Double((to - from).microseconds)
    let gaps = zip(told, told.dropFirst()).map { $1.at - $0.at }.filter { $0 > typicalLatency * 4 }
    return !facts.isImported && arrows.count <= 4 * SpaceTimeFigure.mostArrows
      && gaps.count { Double($0.microseconds) * scale < 45 } > 1
  }

  /// Whether it is about incidents, and the longest time without writes or cut in it would take less `room` on so many pixels.
  fileprivate func hasCrampedIncidents(onAxisOf length: Double, in room: Double) -> Bool {
    guard showsIncidents else { return false }
    let troubles = (facts.unwritable + facts.leaderless).filter { !$0.isStartUp } + facts.cuts.map(\.stretch)
    guard let longest = troubles.map(\.length).max() else { return false }
    return Double(longest.microseconds) * length < room * Double((to - from).microseconds)
  }

  /// Whether hardly anything is sent after an instant: what has been set off by then, and no more.
  fileprivate func isSilent(after instant: Instant) -> Bool {
    guard let last = arrows.last else { return false }
    return last.start <= instant + typicalLatency * 3
  }

  /// "9 min 41 s: 93,140 messages, 12 of them lost", longest first.
  fileprivate func routine(from: Instant, to: Instant) -> [String] {
    let sent = arrows[arrows.partitioningIndex { $0.start >= from }..<arrows.partitioningIndex { $0.start >= to }]
    let (count, lost) = (sent.count { !$0.isDuplicate }, sent.count { $0.isLost && !$0.isDuplicate })
    let length = (to - from).description
    let messages = Wording.count(count, "message", digits: true)
    let traffic =
      count == 0 ? [] : (lost > 0 ? ["\(messages), \(lost.formattedWithSeparators) of them lost"] : []) + [messages]
    // Few requests would have their arrows, were they not torn out.
    let asked =
      facts.requests.count <= Self.mostIncidental.events ? facts.requests.filter { from < $0.at && $0.at < to } : []
    let open = asked.isEmpty || facts.awaitedRequests.isEmpty ? 0 : asked.count { $0.confirmed == nil }
    let requests = Wording.count(asked.count, "request") + (open > 0 ? ", \(Wording.word(open)) unconfirmed" : "")
    let contents = asked.isEmpty ? traffic : traffic.map { "\($0); \(requests)" } + [requests] + traffic
    return (contents.isEmpty ? ["\(length) folded"] : contents.map { "\(length): \($0)" }) + [length]
  }
}

extension TimeMap {
  /// Whether a tear would cover a part of the sign at an instant that it does not hide.
  func isAtTear(_ instant: Instant) -> Bool {
    folds.contains { fold in
      instant <= fold.from && fold.start - position(instant) < Self.roomOfSigns / 2
        || fold.to <= instant && position(instant) - fold.end < Self.roomOfSigns / 2
    }
  }

  /// The messages of which no fold hides a part.
  func withoutFolded(_ arrows: [Arrow]) -> [Arrow] {
    folds.isEmpty
      ? arrows : arrows.filter { arrow in !folds.contains { arrow.start < $0.to && $0.from < arrow.landing } }
  }
}
