import Facts
import Scenes
import Telling
import Timelines

/// The space-time diagram: one line per node, one slanted line per message, roles as ribbons.
///
/// Three forms, chosen by what the run holds:
/// - **story** (time runs down): as many messages as can be labelled, all drawn, remarks beside them;
/// - **strip** (time runs right): up to 400 messages beside routine replies, or more of a gist, as lines or ticks; one part or two are enlarged below, or stand alone;
/// - **texture** (time runs right): more than that, as bars of messages received and lost, with the rare drawn.
///
/// Where time runs right and a long run has little to tell, what lies between its incidents is folded first. Among four nodes and
/// more, and in a long run of three with a few incidents, all three draw the ``Gist`` of a run; a strip of gossip draws its ``Rumor``.
enum SpaceTimeFigure {
  /// Up to this many messages are drawn one by one.
  static let mostArrows = 400
  /// Up to this many may make a story, if there is room for their words.
  static let mostStoryArrows = 72
  static let mostStoryLanes = 7
  /// A few broadcasts and their answers make a story of so many lanes too, where its remarks have room in the margin.
  static let mostDistilledLanes = 9
  static let mostLanes = 60
  /// With more, the story of a real cluster is shreds, and no longer shows how long anything took.
  private static let mostTears = 5
  /// The pixels of a page, margins included, for each letter of a subtitle that fills its line.
  private static let pixelsOfLetter = 6.35

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let timeline = facts.timeline
    var story = try DrawnRun(timeline, facts, options: options)
    guard story.nodes.count <= mostLanes else { throw .tooManyLanes(story.nodes.count, limit: mostLanes) }
    guard options.width >= 320 else { throw .tooNarrow(width: options.width, minimum: 320) }
    if let kind = options.stamps { story.stamps = ClockStamps(kind, of: story) }
    story = story.withHoldings.withStages
    let maySpare = options.gist && options.stamps == nil
    let isWhole = options.isOfWhole(facts)
    if maySpare, isWhole || story.isTangle { story = (isWhole ? story : story.asWindow).sparing(options) }
    story = story.withoutNeedlessPrinciples
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    if story.isChronicle { return TextureForm(.chronicle(of: story, options, canvas), in: story).scene(canvas) }
    let isOfOutage = maySpare && story.isOfUprightVotes(width: options.width)
    // In a story, a recovery would be a third of the page between two rounds of routine.
    let isOfRecovery = story.loneRecovery != nil && Overview(story, options, canvas).recovery != nil
    // The author's remarks stand above a plot whose time runs right.
    if options.orientation != .right, options.orientation == .down || options.annotations.isEmpty && !isOfRecovery,
      let scene = StoryForm.scene(story, options, canvas, isForced: options.orientation == .down),
      !isOfOutage || options.orientation == .down || scene.items.count(where: { $0.tag.kind == .foldText }) <= mostTears
    {
      return scene
    }
    story.showsDecisive = isOfOutage
    let mayTrim = isWhole && options.enlargements && options.annotations.isEmpty
    if mayTrim { story = story.withDecisions }
    let overview = Overview(story, options, canvas)
    if mayTrim, let form = StripForm(aroundCutOf: story, options, canvas) { return form.scene(canvas) }
    guard story.showsGist else {
      if isWhole, options.enlargements, options.nodes.isEmpty, let form = StripForm(rumorOf: story, options, canvas) {
        return form.scene(canvas)
      }
      if mayTrim, maySpare, let framed = overview.aroundIncidents(of: story, canvas) {
        return isStrip(framed)
          ? StripForm(framed, in: story).scene(canvas) : TextureForm(framed, in: story).scene(canvas)
      }
      let body = mayTrim ? story.withoutRoutineEnd ?? story.beforeIdleHeal : nil
      if let brief = body.map({ Overview($0, options, canvas) }), isStrip(brief) {
        return ChaptersForm(rowsOf: brief, in: story)?.scene(canvas) ?? StripForm(brief, in: story).scene(canvas)
      }
      if mayTrim, let form = ChaptersForm(rowsOf: overview, in: story) { return form.scene(canvas) }
      let later = mayTrim ? story.afterCrowdedStart : nil
      let part = mayTrim && story.nodes.count > 3 ? (later ?? story).withoutSilentEnd() ?? later : nil
      let shorter = part.map { Overview($0, options, canvas) }
      if later != nil, let shorter, isStrip(shorter) { return StripForm(shorter, in: story).scene(canvas) }
      guard isStrip(overview) else { return TextureForm(shorter ?? overview, in: story).scene(canvas) }
      return StripForm(shorter.flatMap { isStrip($0) ? $0 : nil } ?? overview, in: story).scene(canvas)
    }
    if mayTrim, options.nodes.isEmpty, let run = Duel(in: story)?.run,
      let form = StripForm(duelOf: Overview(run, options, canvas), in: story)
    {
      return form.scene(canvas)
    }
    if isWhole, let form = ChaptersForm(overview, in: story) { return form.scene(canvas) }
    let later =
      mayTrim
      ? overview.story.aroundAbdication ?? overview.story.afterFirstElection ?? overview.story.withoutSilentEnd() : nil
    var shorter = later.map { Overview($0, options, canvas) } ?? overview
    if mayTrim, shorter.time.folds.isEmpty, isStrip(shorter), let brief = shorter.story.withoutLastRounds {
      shorter = Overview(brief, options, canvas)
    }
    let framed = mayTrim ? shorter.aroundIncidents(of: story, canvas) : nil
    guard let strip = [framed, shorter].compactMap(\.self).first(where: isStrip) else {
      return TextureForm(framed ?? overview, in: story).scene(canvas)
    }
    return StripForm(gistOf: strip, in: story).scene(canvas)
  }

  /// Whether messages are few enough to be drawn one by one. The replies to a leader's rounds do not count where those stand well apart.
  private static func isStrip(_ overview: Overview) -> Bool {
    let (story, arrows) = (overview.story, overview.arrows)
    guard arrows.count > mostArrows else { return true }
    // Bars of rounds that are all alike would hide the values on their pills, and those of a few bursts would be specks.
    let isInBursts = CausalChains.apply(to: story) && story.facts.hasRoles && !story.hasRoutineReplies
    let most = story.isToldByCoins ? 10 * mostArrows : isInBursts || story.showsIncidents ? 2 * mostArrows : 0
    if arrows.count <= most, overview.options.enlargements, ZoomWindow.ofChains(in: overview) != nil { return true }
    // A gist has ticks for them, which need less room than lines.
    if story.showsGist, arrows.count <= 4 * mostArrows, story.facts.elections.count <= 10,
      overview.options.enlargements,
      story.facts.hasRoles || !isThicket(overview)
    {
      let rounds =
        Double(arrows.count { $0.messageClass == .append && !(story.showsIncidents && $0.isDoomed) })
        / Double(story.nodes.count - 1)
      if story.hasFlappingLinks || rounds * 7 <= overview.time.end - overview.time.start { return true }
    }
    guard arrows.count <= 2 * mostArrows, story.hasRoutineReplies, let period = story.heartbeatPeriod else {
      return false
    }
    return Double(period.microseconds) * overview.time.scale >= 14
      && arrows.count { $0.messageClass != .ok || !$0.isRoutine } <= mostArrows
  }

  /// Whether its key messages are too many to be lines, and no enlargement stands for them.
  private static func isThicket(_ overview: Overview) -> Bool {
    let gist = Gist(of: overview.story)
    return gist.arrows.count > mostArrows && EnlargedGist(gist, in: overview) == nil
  }

  // MARK: Shared parts

  static func headline(_ story: DrawnRun, _ options: FigureOptions) -> String {
    options.headline ?? (story.caption.headline.isEmpty ? story.timeline.header.title : story.caption.headline)
  }

  /// The subtitle with the direction of time, and what is left out of the picture.
  static func subtitle(_ story: DrawnRun, _ options: FigureOptions, direction: String) -> String {
    if let subtitle = options.subtitle { return subtitle }
    let isOrder = story.timeline.header.isOrder
    let way = isOrder ? direction.replacing("Time runs", with: "Order, not time, runs") : direction
    let endsEarly = story.showsGist && story.facts.outages.contains { !$0.stretch.isOpen && story.to < $0.stretch.to }
    let hasManyFaults = story.isChronicle || story.showsIncidents && story.facts.faults.count > 1
    let brief = hasManyFaults && options.headline == nil ? story.caption.subtitleWithoutFaults : nil
    var summary = brief ?? (endsEarly ? story.caption.subtitleBeforeAftermath : story.caption.subtitle)
    // The picture of a few incidents tells them itself, which is not worth a second line.
    let room = Int(options.width / pixelsOfLetter) - way.count
    if story.showsIncidents, summary.count > room, story.caption.briefSubtitle.count <= room {
      summary = story.caption.briefSubtitle
    }
    var sentences = [summary, way].filter { !$0.isEmpty }
    if let clock = story.facts.clock {
      sentences.append("\(clock.date(story.from)), times in \(clock.zone).")
    } else if let origin = story.timeline.header.origin {
      sentences.append("Zero is \(clock(origin)).")
    }
    sentences += story.timeline.header.remarks.map(Wording(story.facts).sentence)
    return sentences.joined(separator: " ")
  }

  /// "2026-11-23 03:25:08.959 UTC" of an RFC 3339 time; anything else as it stands.
  private static func clock(_ origin: String) -> String {
    guard origin.hasSuffix("Z"), let separator = origin.firstIndex(of: "T") else { return origin }
    var time = origin[origin.index(after: separator)...].dropLast()
    if let point = time.firstIndex(of: ".") {
      time = time.prefix(upTo: time.index(point, offsetBy: 4, limitedBy: time.endIndex) ?? time.endIndex)
    }
    return "\(origin[..<separator]) \(time) UTC"
  }

  /// The callouts inside the window that concern a drawn node, by instant.
  static func callouts(_ story: DrawnRun, _ options: FigureOptions) -> [Callout] {
    options.printed(story.caption.callouts).filter {
      story.contains($0.at) && ($0.node.map(story.nodes.contains) ?? true)
    }
  }

  /// For the subtitle of a picture that leaves messages out.
  static let gistReading = "Key messages only. "

  /// The scene with its words for readers who cannot see it.
  ///
  /// - Parameter whole: what the picture is of, where it says that it leaves out the start or the end of that; its axis is that of `story`.
  /// - Parameter saying: what it says in place of the caption of the run.
  static func finish(
    _ canvas: Canvas, _ story: DrawnRun, _ options: FigureOptions, height: Double, account: Scene.MessageAccount,
    panels: [Panel], of whole: DrawnRun? = nil, saying: [Saying]? = nil
  ) -> Scene {
    let window = (whole ?? story).window
    var scene = Scene(width: options.width, height: height.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline(story, options)
    scene.description = story.alt(with: options.annotations)
    scene.messages = account.counting(panels)
    scene.truth = panels.map(\.truth).reduce(SceneTruth(), +)
    scene.truth.window = window.lowerBound.microseconds...window.upperBound.microseconds
    scene.truth.bounds = story.bounds.map(\.microseconds)
    let windows = panels.flatMap(\.axes.time.windows)
    if let first = windows.map(\.from).min(), let last = windows.map(\.to).max() {
      scene.truth.axis = first.microseconds...last.microseconds
    }
    let facts = story.facts
    scene.truth.told = OnDemand {
      (saying ?? Caption.sayings(of: options.seen(of: facts))).filter { $0.at.map(window.contains) ?? true }.map {
        saying in
        .init(text: saying.text, instants: saying.instants.map(\.microseconds), isForGood: saying.isForGood)
      }
    }
    return scene
  }
}

extension Stretch {
  /// Not where a window only cuts it off.
  func beginsOrEnds(at instant: Instant) -> Bool { from == instant && !isEarlier || to == instant && !isLater }
}

extension DrawnRun {
  /// Instants at which a lane or the network visibly changes.
  var changes: [Instant] {
    localEvents.compactMap { _, event in
      switch event.kind {
      case .state, .crash, .stop, .restart, .pause, .resume, .partition, .heal, .violation: event.time
      default: nil
      }
    }
  }

  /// When the first node falls or the first cut begins; nil where that never happens.
  var firstFault: Instant? {
    [facts.cuts.first?.stretch.from, facts.outages.first?.stretch.from].compactMap { $0 }.min()
  }

  /// Whether a node falls or comes back, or a cut begins or ends.
  func isFault(at instant: Instant) -> Bool {
    facts.faults.contains { $0.beginsOrEnds(at: instant) }
  }

  /// What nodes know of the time at their milestones, as far as it lies in the picture; such a bar is no more torn than an arrow is.
  var doubts: [(from: Instant, to: Instant)] {
    facts.milestones.filter { contains($0.at) }.compactMap(\.bounds).map {
      (max($0.lowerBound, from), min($0.upperBound, to))
    }
  }

  /// Instants of everything that is drawn on a lane or between lanes, messages left out.
  var drawnInstants: [Instant] {
    let steps = facts.milestones.filter { step in
      nodes.contains(step.node) && (isMarked(step) || caption.callouts.contains { $0.at == step.at })
    }
    let stalls = facts.leaderStalls.map(\.stretch.from).filter(contains)
    return stalls + bounds + changes + steps.map(\.at) + facts.notes.map(\.at) + doubts.flatMap { [$0.from, $0.to] }
      + localEvents.filter { isShown($1, number: $0) }.map(\.event.time)
  }

  /// Whether an event that changes no lane has a sign, or a remark in place of one.
  private func isShown(_ event: Event, number: Int) -> Bool {
    switch event.kind {
    case .request, .response, .commit, .decide, .detect: true
    case .note:
      timeline.diskNote(ofEvent: number)?.isFault ?? (timeline.evidence(ofEvent: number).count > 1)
    case .learn: showsHoldings
    case .clock: caption.callouts.contains { $0.at == event.time }
    default: false
    }
  }
}
