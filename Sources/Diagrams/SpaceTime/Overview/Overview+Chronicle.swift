import Dialects
import Facts
import Telling
import Timelines

// What a chronicle draws of its run: which messages one by one, and the stretch in which leaders come and go.

extension Overview {
  /// In pixels: lines that are closer would be one column of heads.
  private static let leastBetweenLines = 10.0
  private static let mostTakeovers = 5
  private static let leastEnlargement = 3.2

  /// The enlargement of its ``Churn``, with the cuts that begin or end near that, on the lanes of those who lead or meet a fault; nil where
  /// there is none, it is torn, or an enlargement gains little.
  func turmoil(under frame: RightFrame) -> (churn: Churn, zoom: ZoomPanel)? {
    guard options.enlargements, let churn = Churn(in: story, on: time) else { return nil }
    let near = Elapsed(microseconds: (churn.to - churn.from).microseconds / 4)
    let edges = story.facts.cuts.flatMap { [$0.stretch.from, $0.stretch.to] }
      .filter { churn.from - near <= $0 && $0 <= churn.to + near }
    let (first, last) = (edges.reduce(churn.from, min), edges.reduce(churn.to, max))
    let margin = Elapsed(microseconds: (last - first).microseconds / 6)
    let air = Elapsed(microseconds: margin.microseconds / 2)
    let window = ZoomWindow(
      from: max(min(first - air, churn.from - margin), story.from),
      to: min(max(last + air, churn.to + margin), story.to))
    let length = time.position(window.to) - time.position(window.from)
    guard length > 0, Self.leastEnlargement * length < time.end - time.start,
      !time.folds.contains(where: { $0.from < window.to && window.from < $0.to })
    else { return nil }
    let part = frame.story.part(from: window.from, to: window.to)
    let deposing = part.messages(ending: story.facts.leaderships).filter { frame.order.contains($0.source) }
    let lanes = part.lanes(among: frame.order, with: Set(deposing.map(\.source)), hasClients: false)
    let enlarged = RightFrame(
      part.narrowed(to: lanes), order: lanes, from: window.from, to: window.to, start: time.start, width: options.width,
      gap: 46)
    let lines = Self.thinned(deposing, on: enlarged.time, to: Self.leastBetweenLines)
    return (churn, ZoomPanel(turmoilIn: enlarged, lines, of: frame.order))
  }

  /// The same without the remarks on harmless outages whose lanes say how long they are, where two others remain.
  func withoutRemarks(saidBy lengths: [Panel.OutageLength]) -> Overview {
    let others = callouts.filter { callout in
      !callout.tellsOnlyOutage || !lengths.contains { $0.node == callout.node && $0.from == callout.at }
    }
    return others.count < 2 ? self : with(others)
  }

  /// The messages by which the deaf depose a leader; and outside such times the requests by which each leader but the first is elected, or where
  /// nobody votes its first round. None that would run beside the next.
  var changesOfLeader: [Arrow] {
    let (facts, episodes) = (story.facts, Episodes(of: story.facts))
    let (hasVotes, disruptions) = (facts.dialect.capabilities.hasVotes, facts.cuts.compactMap(episodes.disruption))
    // One that wakes from a pause may begin a term that is long over.
    let fresh = facts.leaderships.dropFirst().filter { $0.staleFrom ?? .never > $0.stretch.from }
    let takeovers = fresh.compactMap { lead -> NodeStep? in
      let stand = facts.elections.first { $0.term == lead.term }?.candidacies.last { $0.node == lead.node }
      return (hasVotes ? stand?.start : lead.stretch.from).map { NodeStep(node: lead.node, at: $0) }
    }.filter { step in story.contains(step.at) && !disruptions.contains { $0.cut.stretch.holds(at: step.at) } }
    let elected = Self.apart(takeovers, on: time)
    let deposing = Self.thinned(
      story.messages(ending: disruptions.flatMap(\.deposed)), on: time, to: 2 * Self.leastBetweenLines)
    guard elected.count <= Self.mostTakeovers else { return deposing }
    return deposing
      + arrows.filter {
        $0.fate == .received && $0.wait == .zero && $0.messageClass == (hasVotes ? .ask : .append)
          && elected.contains($0.departure) && !deposing.contains($0)
      }
  }

  /// The first, which has the remark, and of the others those whose heads stand so many pixels apart.
  private static func thinned(_ lines: [Arrow], on time: TimeMap, to pixels: Double) -> [Arrow] {
    lines.reduce(into: []) { kept, arrow in
      let distance = kept.last.map { abs(time.position(arrow.end) - time.position($0.end)) } ?? .infinity
      if distance > pixels { kept.append(arrow) }
    }
  }

  private static func apart(_ steps: [NodeStep], on time: TimeMap) -> [NodeStep] {
    steps.filter { step in
      steps.map(\.at).filter { $0 > step.at }.allSatisfy {
        abs(time.position($0) - time.position(step.at)) > Self.leastBetweenLines
      }
    }
  }
}

extension DrawnRun {
  /// Those of its messages on which these leaders step down as they arrive, in that order.
  func messages(ending leads: [Leadership]) -> [Arrow] {
    let ends = leads.filter { contains($0.stretch.to) }.compactMap { lead -> NodeStep? in
      if case .steppedDown = lead.ending { NodeStep(node: lead.node, at: lead.stretch.to) } else { nil }
    }
    guard let first = ends.map(\.at).min(), let last = ends.map(\.at).max() else { return [] }
    return arrows.filter {
      first <= $0.end && $0.end <= last && $0.fate == .received && $0.wait == .zero && contains($0.start)
        && ends.contains($0.arrival)
    }.sorted { $0.end < $1.end }
  }
}
