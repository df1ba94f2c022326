import Facts
import Telling
import Timelines

/// Chooses which time a post-mortem has to scale.
enum PostMortemAxis {
  /// From a little before the first thing that matters, where a leader is in office by then; a part that is cut to its interruptions stays as it is.
  static func withoutStartUp(_ run: DrawnRun, before told: [Instant], _ options: FigureOptions) -> DrawnRun {
    let seen = run.seen
    guard seen.needsLeader, run.facts.troubled?.from ?? .zero == run.from,
      seen.endOfUndisturbedStartUp != nil || run.from > .zero,
      let first = (told + seen.faults.map(\.from) + seen.requests.map(\.at) + options.annotations.map(\.at)).min(),
      let lead = seen.leaderships.last(where: { $0.stretch.from < first }), !lead.stretch.isEarlier
    else { return run }
    let margin = Elapsed(microseconds: (run.to - first).microseconds / 6)
    let earliest = seen.faults.compactMap(\.begins?.lowerBound).reduce(first, min)
    let from = max(lead.stretch.from + .microseconds(1), earliest - margin)
    return (first - from) * 6 >= margin && from < first ? run.part(from: from, to: run.to) : run
  }

  /// The part of a run above its enlargement: without the start-up, if that leaves enough to enlarge.
  static func surveyed(_ run: DrawnRun, by survey: Survey, _ options: FigureOptions) -> DrawnRun {
    let part = withoutStartUp(run, before: survey.lines.map(\.callout.at) + [survey.enlarged.lowerBound], options)
    return (survey.enlarged.upperBound - survey.enlarged.lowerBound) * 4 < part.to - part.from ? part : run
  }

  /// A simulated run until a little after the last thing that happens, where writes go on from then on and that saves a sixth of the axis.
  static func withoutQuietEnd(_ run: DrawnRun, _ options: FigureOptions) -> DrawnRun {
    let seen = run.seen
    guard !seen.isImported, options.compared == nil,
      !(seen.cuts.map(\.stretch) + seen.unwritable).contains(where: \.isOpen)
    else {
      return run
    }
    let told = run.caption.callouts.map(\.at) + options.annotations.map(\.at)
    // Steady clients go on to the end: what matters is when those are served that have met with trouble, and who never is.
    let calm = (run.changes + seen.unwritable.map(\.to)).max() ?? run.from
    let lastServed = seen.requests.last { $0.confirmed != nil }?.at ?? .zero
    let isSteady = run.facts.hasSteadyClients && (run.to - lastServed) * 8 < run.to - run.from
    let clients = seen.requests.filter { !isSteady || $0.at <= calm || $0.confirmed == nil && $0.at < lastServed }.map {
      $0.confirmed ?? run.to
    }
    let faults = seen.faults.map { $0.isOpen ? $0.from : $0.to }
    guard let last = (told + clients + run.changes + faults).filter(run.contains).max() else {
      return run
    }
    let end = last + Elapsed(microseconds: (last - run.from).microseconds / 5)
    return (run.to - end) * 6 > run.to - run.from ? run.part(from: run.from, to: end) : run
  }

  /// Room behind the axis for the signs of what happens in its last moment, as when logs end with the recovery; in pixels.
  static func overhang(of run: DrawnRun) -> Double {
    (run.changes + run.caption.callouts.map(\.at)).filter(run.contains).contains {
      (run.to - $0) * 30 < run.to - run.from
    } ? 26 : 0
  }

  /// Torn only where standstills would be slivers, and no other run shares the axis: that has its own elsewhere.
  static func time(of run: DrawnRun, _ options: FigureOptions, from start: Double, width: Double) -> TimeMap {
    let width = width - overhang(of: run)
    if options.compared == nil, let longest = run.longestStandstill, longest.length * 40 < run.to - run.from,
      let torn = TimeMap(
        incidentsOf: run, marked: options.annotations.map(\.at), start: start, length: width - Metrics.rightEnd - start)
    {
      return torn
    }
    if options.compared == nil, let wait = waitForReturn(in: run, marked: options.annotations.map(\.at)) {
      return TimeMap(
        run, without: [wait], foldWidth: Metrics.rightFold, start: start, length: width - Metrics.rightEnd - start)
    }
    return RightFrame(run, order: run.nodes, from: run.from, to: run.to, start: start, width: width, gap: 0).time
  }

  /// Most of the time in which all is well again and only a node is still away, where that would leave the standstill a sliver.
  private static func waitForReturn(in run: DrawnRun, marked: [Instant]) -> (from: Instant, to: Instant)? {
    let span = run.to - run.from
    guard let longest = run.longestStandstill, longest.lengths.upperBound * 20 < span, run.seen.cuts.isEmpty else {
      return nil
    }
    let anchors = run.changes + run.caption.callouts.map(\.at) + run.seen.requests.map(\.at) + marked
    let pauses = TimeMap.pauses(from: longest.to, to: run.to, between: anchors.sorted(), flights: [])
    guard let pause = pauses.first(where: { ($0.to - $0.from) * 2 > span }) else { return nil }
    let context = Elapsed(microseconds: (span - (pause.to - pause.from)).microseconds / 10)
    return (pause.from + context * 3, pause.to - context)
  }
}
