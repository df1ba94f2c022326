import Facts
import Telling
import Timelines

/// What the strip of a run shows where, whose ribbons follow one suspect across a cut until it is cleared. The overview has the waits to scale.
/// Below it is the probe that fails: up to the verdict, or beside the news that ends the case where these come first or soon after.
struct CaseStrip {
  /// With its lanes in their order.
  let overview: Overview
  let bystanders: Bystanders?
  /// One, or two side by side.
  let zooms: [ZoomPanel]
  /// The messages that the overview draws.
  let lines: [Arrow]

  /// Of those who are asked to probe, so many stand for all.
  private static let helpers = 2
  /// In latencies: a verdict that is no longer before the news is enlarged with them.
  private static let reachOfVerdict: Int64 = 6

  /// Nil where no one wall stands for the cut, no remark tells of a suspicion and of news for the suspect, the probe is one line, or chance takes a message.
  init?(_ plain: Overview) {
    let story = plain.story
    guard let suspect = story.suspectOfRibbons, story.mayRearrange, plain.options.enlargements, !story.keepsEnds,
      let cut = story.facts.cuts.first, cut.isComplete(among: story.nodes.count), cut.sides.count == 2, !cut.oneWay,
      plain.time.folds.isEmpty, !story.arrows.contains(where: \.isLostByChance)
    else { return nil }
    let chains = CausalChains(in: story)
    let news = story.bringersOfNews(among: plain.arrows).filter { story.contains($0.start) }
    guard let suspicion = chains.toldSteps.first(where: story.isSuspicion),
      news.contains(where: { $0.target == suspect })
    else { return nil }
    let whole = Self.lastProbe(of: suspect, by: suspicion.node, in: chains.chain(to: suspicion))
    let told = plain.callouts.filter { !$0.tellsFallOrReturn }.compactMap(\.node)
    let core = Set(news.flatMap { [$0.source, $0.target] } + told + [suspect])
    let asked = whole.filter { $0.source == suspicion.node && $0.target != suspect }
    let wanted = asked.contains { !$0.isLost } ? Self.helpers : 1
    // Beside a request that arrives, one that the wall stops would only add an empty lane.
    let futile = wanted == Self.helpers ? asked.filter(\.isLost) : []
    let helpers = asked.filter { !futile.contains($0) }.map(\.target)
    let cast = core.union(
      helpers.filter { !core.contains($0) }.prefix(max(wanted - helpers.count(where: core.contains), 0)))
    let probe = whole.filter { cast.contains($0.source) && cast.contains($0.target) && !futile.contains($0) }

    let lanes = plain.ordered(as: plain.order.filter(cast.contains)).untangled(for: probe + news).order
    guard probe.count > 1, let (arranged, row) = Self.arranged(plain, around: lanes) else { return nil }
    let trial = Self.enlargement(of: probe, untilVerdictBefore: news, on: lanes, under: plain)
    guard let zooms = trial.map({ [$0] }) ?? Self.enlargements(of: probe, beside: news, on: lanes, under: plain) else {
      return nil
    }
    (overview, bystanders, self.zooms) = (arranged, row, zooms)
    let above = arranged.order.filter { row?.nodes.contains($0) != true }
    let probes = plain.arrows.filter {
      $0.messageClass == .append && above.contains($0.source) && !plain.isCrowdedOut($0, on: above)
    }
    let stopped = StoppedLines(among: probes.filter(above.joins), on: above, of: story).besideWalls(on: plain.time)
    lines = (stopped + (trial == nil ? [] : news)).inOrderOfSending
  }

  /// The timer of a period leads back to the probe before, which was of another node.
  private static func lastProbe(of suspect: NodeID, by prober: NodeID, in chain: [Arrow]) -> [Arrow] {
    let start = chain.last { $0.target == suspect && $0.source == prober }?.start ?? .zero
    return chain.filter { $0.start >= start }
  }

  /// From the probe to the verdict of which the headline tells, on the lanes that have a part in that; nil where there is none well before the news.
  private static func enlargement(
    of probe: [Arrow], untilVerdictBefore news: [Arrow], on lanes: [NodeID], under overview: Overview
  ) -> ZoomPanel? {
    let (story, latency) = (overview.story, overview.story.typicalLatency)
    guard let begin = probe.map(\.start).min(), let end = probe.map(\.end).max(), let first = news.map(\.start).min(),
      let verdict = story.caption.focus, end < verdict, verdict <= first - latency * reachOfVerdict
    else { return nil }
    let window = ZoomWindow(from: max(begin - latency, story.from), to: verdict + latency * 3)
    let told = overview.callouts.filter { window.contains($0.at) && !$0.tellsFallOrReturn }
    let cast = probe.flatMap { [$0.source, $0.target] } + told.compactMap(\.node)
    // The ribbon of the verdict needs room for its words.
    let room = (1...3).map { verdict + latency * $0 }
    return ZoomPanel(
      chain: probe, at: probe.flatMap { [$0.start, $0.end] } + told.map(\.at) + room, in: window, of: story,
      order: lanes.filter(cast.contains), start: overview.time.start, width: overview.options.width)
  }

  /// These lanes in their order; the other nodes of one side share a row if they are several, and else keep their lanes at the ends.
  private static func arranged(_ plain: Overview, around lanes: [NodeID]) -> (Overview, Bystanders?)? {
    let (cut, others) = (plain.story.facts.cuts[0], plain.order.filter { !lanes.contains($0) })
    let first = others.filter { !cut.separates($0, from: lanes[0]) }
    let last = others.filter { !first.contains($0) }
    guard !last.contains(where: { cut.separates($0, from: lanes[lanes.count - 1]) }) else { return nil }
    let all = plain.ordered(as: first + lanes + last)
    // A row would show a node that falls as running.
    let (above, below) = (first.filter(plain.story.runsThroughout), last.filter(plain.story.runsThroughout))
    let shared = above.count > below.count ? above : below
    guard shared.count > 1, let (fewer, row) = all.narrowedKeepingOrder(to: all.order.filter { !shared.contains($0) })
    else { return (all, nil) }
    return (fewer, row)
  }

  /// Nil where the page is too narrow for two, or the news do not come after the probe.
  private static func enlargements(
    of probe: [Arrow], beside news: [Arrow], on lanes: [NodeID], under overview: Overview
  ) -> [ZoomPanel]? {
    let (story, latency) = (overview.story, overview.story.typicalLatency)
    guard let begin = probe.map(\.start).min(), let end = probe.map(\.end).max(), let first = news.map(\.start).min(),
      let last = news.map(\.end).max(), end < first, let (left, right) = overview.halves
    else { return nil }
    let verdict = story.caption.focus.flatMap { first - latency * reachOfVerdict < $0 && $0 < first ? $0 : nil }
    let window = ZoomWindow(from: (verdict ?? first) - latency, to: min(last + latency * 2, story.to))
    // No ribbon there should change for no reason.
    let turns = overview.arrows.filter {
      lanes.joins($0) && window.contains($0.start) && window.contains($0.end) && story.turnsOpinion($0)
    }
    let gossip = Array(Set(news + turns)).inOrderOfSending
    let air = ZoomWindow(from: max(begin - latency, story.from), to: end + latency)
    return [(probe, air, left), (gossip, window, right)].map { lines, window, place in
      ZoomPanel(
        chain: lines, at: lines.flatMap { [$0.start, $0.end] } + story.told.map(\.at).filter(window.contains),
        in: window, of: story, order: lanes, start: place.start, width: place.width)
    }
  }
}
