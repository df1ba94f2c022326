import Facts
import Telling
import Timelines

/// A run without a gist whose messages come in a few bursts, on two plots of which the second goes on where the first ends.
///
/// On one plot their lines would stand upright, and an enlargement would have only one of the bursts.
struct Rows {
  /// With its lanes in their order.
  let overview: Overview
  @Boxed private var story: DrawnRun
  /// The key messages of the whole run, for which time is torn.
  private let lines: [Arrow]
  /// Of all that is drawn, in order; not empty.
  private let instants: [Instant]

  /// By so many pixels a usual message advances on a plot that needs no other; and on each of two, as a rule and at least.
  private static let slants = (enough: 58.0, good: 50.0, least: 40.0)
  /// By so much two plots have to be larger than one.
  private static let leastGain = 1.5
  /// So many pauses are tried as the end of the first plot, the longest.
  private static let mostTrials = 5
  /// More outages and cuts, like leaders, are better seen on one axis of time.
  private static let mostFaults = 3

  /// Nil where the run is well seen on one axis of time, or needs one.
  init?(of plain: Overview) {
    let (whole, options) = (plain.story, plain.options)
    guard CausalChains.apply(to: whole), options.enlargements, options.nodes.isEmpty, plain.slant < Self.slants.enough,
      whole.arrows.count <= SpaceTimeFigure.mostArrows, whole.facts.notes.isEmpty, !whole.facts.hasRoles,
      whole.facts.outages.count + whole.facts.cuts.count <= Self.mostFaults, whole.coins == nil, !whole.isRing
    else { return nil }
    let chains = CausalChains(in: whole)
    overview = plain.loosening(chains.untangling(whole.arrows, on: plain.order) ?? whole.arrows)
    lines = chains.untangling(whole.arrows, on: overview.order) ?? whole.arrows
    var story = whole.withFirstCommits(and: whole.answeringSteps)
    story.showsChains = true
    self.story = story
    let drawn = story.drawnInstants.filter { $0 > whole.from } + plain.callouts.map(\.at)
    instants = (drawn + lines.flatMap { [$0.start, $0.end] }).filter(whole.contains).sorted()
    guard (3...SpaceTimeFigure.mostStoryArrows).contains(lines.count), !instants.isEmpty else { return nil }
  }

  /// The two plots, parted at a long pause that leaves their lines well slanted; nil where none does.
  var panels: [ZoomPanel]? {
    let (first, last, latency) = (instants[0], instants[instants.count - 1], story.typicalLatency)
    func slant(of panels: [ZoomPanel]) -> Double {
      (panels.map(\.frame.time.scale).min() ?? 0) * Double(latency.microseconds)
    }
    // Tears alone may make room enough.
    let single = overview.showing(chains: lines).slant
    guard single < Self.slants.enough else { return nil }
    let pauses = TimeMap.pauses(
      from: first, to: last, between: instants, flights: lines.map { ($0.start, $0.end) } + story.doubts)
    let trials = pauses.filter { $0.to - $0.from > latency }.sorted(by: TimeMap.Pause.isLonger).prefix(Self.mostTrials)
    let pairs = trials.map { [panel(from: first, to: $0.from), panel(from: $0.to, to: last)].compactMap(\.self) }
      .filter { $0.count == 2 && slant(of: $0) >= max(Self.slants.least, Self.leastGain * overview.slant) }
    // What is slanted well enough is not parted in the middle of a tale.
    return pairs.first { slant(of: $0) >= Self.slants.good } ?? pairs.max { slant(of: $0) < slant(of: $1) }
  }

  /// With all of its messages that can be followed.
  private func panel(from first: Instant, to last: Instant) -> ZoomPanel? {
    let (air, near) = (
      Elapsed(microseconds: story.typicalLatency.microseconds / 2),
      Elapsed(microseconds: story.typicalLatency.microseconds * 3 / 2)
    )
    let window = ZoomWindow(
      from: first - story.from < near ? story.from : first - air, to: story.to - last < near ? story.to : last + air)
    let part = story.part(from: window.from, to: window.to)
    let keys = lines.filter { window.contains($0.start) }
    // The pauses between key messages stay free for tears.
    let others = part.arrows.filter { arrow in
      // What has no class and no part in any chain is the upkeep of an overlay.
      (arrow.messageClass != .other || lines.contains { $0.type == arrow.type })
        && window.contains(arrow.start) && window.contains(arrow.end)
        && keys.contains { $0.start - near <= arrow.start && arrow.end <= $0.end + near }
    }
    let (all, chains) = (Array(Set(keys + others)).inOrderOfSending, CausalChains(in: part))
    let own = (chains.untangling(all, on: overview.order).map { Array(Set($0 + keys)).inOrderOfSending } ?? all)
      .filter { !chains.isSurplus($0) }
    guard keys.count > 1 else { return nil }
    let survivors = chains.survivors(beside: own).filter { window.contains($0.end) }
    return ZoomPanel(
      window, of: story, only: (own + survivors).inOrderOfSending, order: overview.order, start: overview.time.start,
      width: overview.options.width)?.seen(by: chains)
  }
}
