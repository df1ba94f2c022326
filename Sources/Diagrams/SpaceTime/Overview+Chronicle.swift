import Dialects
import Facts
import Telling
import Timelines

// What a chronicle draws of its run: from when on, which messages one by one, and the stretch in which leaders come and go.

extension Overview {
  /// In pixels: lines that are closer would be one column of heads.
  private static let leastBetweenLines = 10.0
  private static let mostTakeovers = 5
  private static let leastEnlargement = 3.2
  /// Enough for "B leads t12" in a ribbon; in pixels.
  static let roomOfLeader = 84.0
  /// Of routine before the first fault and after the last, at least; in pixels.
  private static let margin = 40.0

  /// The chronicle of a run: where that gives its faults the room that they lack, only from shortly before the first to shortly after the last.
  static func chronicle(of whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) -> Overview {
    let (plain, facts) = (Overview(whole, options, canvas), whole.facts)
    let marked = whole.caption.callouts.map(\.at) + options.annotations.map(\.at) + facts.faults.map(\.from)
    let changes = whole.localEvents.filter { $0.event.kind == .state }.map(\.event.time)
    let troubles = facts.faults + facts.unwritable + (facts.weakness?.stretches ?? [])
    guard let first = marked.min(), let victory = facts.leaderships.first?.stretch.from,
      let last = (marked + changes + troubles.map(\.to)).max(), first < last
    else { return plain }
    let time = Overview(whole.part(from: first, to: last), options, canvas).time
    func span(_ pixels: Double) -> Elapsed {
      let room = max(time.end - time.start - roomOfLeader - margin, 2 * roomOfLeader)
      let granted = time.isTornOften ? pixels / 6 : pixels
      return Elapsed(microseconds: Int64(Double(time.shownLength.microseconds) * granted / room))
    }
    // The first leader and the last have room for their names.
    let ends = facts.unwritable.filter { !$0.isStartUp }.map(\.from) + facts.cuts.map(\.stretch.from)
    let fall = ends.reduce(facts.leaderships[0].stretch.to, min)
    let early = whole.betweenRounds(before: min(first - span(margin), fall - span(roomOfLeader + 6)))
    let late = max(last + span(margin), (facts.leaderships.last?.stretch.from ?? last) + span(roomOfLeader))
    let (start, end) = (victory < early ? early : whole.from, late + span(margin) < whole.to ? late : whole.to)
    let part = Overview(whole.part(from: start, to: end), options, canvas)
    return plain.isAtEase && part.time.scale < 2 * plain.time.scale ? plain : part
  }

  /// Whether it is untorn, and every fault and every lead has room for its words.
  private var isAtEase: Bool {
    time.folds.isEmpty
      && (story.facts.faults + story.facts.leaderships.map(\.stretch)).allSatisfy {
        time.position($0.to) - time.position($0.from) >= Self.roomOfLeader
      }
  }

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

  /// An instant shortly before `instant` from which bars can be counted without their edges parting the arrivals of a round: steady traffic
  /// would look ragged. O(messages).
  fileprivate func betweenRounds(before instant: Instant) -> Instant {
    let slots: Int64 = 10
    guard let period = heartbeatPeriod?.microseconds, period >= slots else { return instant }
    var arrivals = [Int](repeating: 0, count: Int(slots))
    for arrow in arrows where arrow.messageClass == .append && arrow.end > instant {
      arrivals[Int((period - 1 - (arrow.end - instant).microseconds % period) * slots / period)] += 1
    }
    let calmest = (0..<slots).min { arrivals[Int($0)] < arrivals[Int($1)] } ?? 0
    return instant - Elapsed(microseconds: (2 * calmest + 1) * period / (2 * slots))
  }
}
