import Dialects
import Facts
import Telling
import Timelines

// What a chronicle draws of its run: from when on, and which messages one by one.

extension Overview {
  /// In pixels: lines that are closer would be one column of heads.
  private static let leastBetweenLines = 10.0
  private static let mostTakeovers = 5
  /// So many turns in a row, each within so many pixels of the last, are enlarged.
  private static let leastTurns = 4
  private static let leastBetweenTurns = 40.0
  /// Enough for "B leads t12" in a ribbon; in pixels.
  static let roomOfLeader = 84.0
  /// Of routine before the first fault and after the last, at least; in pixels.
  private static let margin = 40.0

  /// The chronicle of a run: where that gives its faults the room that they lack, only from shortly before the first to shortly after the last.
  static func chronicle(of whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) -> Overview {
    let (plain, facts) = (Overview(whole, options, canvas), whole.facts)
    let marked = whole.caption.callouts.map(\.at) + options.annotations.map(\.at) + facts.faults.map(\.from)
    let changes = whole.localEvents.filter { $0.event.kind == .state }.map(\.event.time)
    guard let first = marked.min(), let victory = facts.leaderships.first?.stretch.from,
      let last = (marked + changes + (facts.faults + facts.unwritable).map(\.to)).max(), first < last
    else { return plain }
    let time = Overview(whole.part(from: first, to: last), options, canvas).time
    func span(_ pixels: Double) -> Elapsed {
      let room = max(time.end - time.start - roomOfLeader - margin, 2 * roomOfLeader)
      return Elapsed(microseconds: Int64(Double(time.shownLength.microseconds) * pixels / room))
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

  /// The enlargement of a stretch in which leads begin and remarks stand too closely to be told apart; nil where there is none.
  func turmoil(under frame: RightFrame) -> ZoomPanel? {
    let leads = story.facts.leaderships.dropFirst().map(\.stretch.from)
    let turns = Set(callouts.filter { !$0.tellsOnlyOutage }.map(\.at) + leads).filter(story.contains).sorted()
    let rows = turns.reduce(into: [[Instant]]()) { rows, turn in
      let isClose = rows.last?.last.map { time.position(turn) - time.position($0) < Self.leastBetweenTurns } ?? false
      if isClose { rows[rows.count - 1].append(turn) } else { rows.append([turn]) }
    }
    guard options.enlargements, let row = rows.max(by: { $0.count < $1.count }), row.count >= Self.leastTurns else {
      return nil
    }
    // Two falls, each with its successor, need no second look.
    guard row.count > Self.leastTurns || row.count(where: leads.contains) != 2 else { return nil }
    let margin = Elapsed(microseconds: (row[row.count - 1] - row[0]).microseconds / 5)
    let window = ZoomWindow(from: max(row[0] - margin, story.from), to: min(row[row.count - 1] + margin, story.to))
    let length = time.position(window.to) - time.position(window.from)
    guard length > 0, 5 * length < 2 * (time.end - time.start),
      !time.folds.contains(where: { $0.from < window.to && window.from < $0.to })
    else { return nil }
    let part = frame.story.part(from: window.from, to: window.to)
    let enlarged = RightFrame(
      part, order: frame.order, from: window.from, to: window.to, start: time.start, width: options.width, gap: 48)
    let lines = changesOfLeader(in: part, on: enlarged.time).filter {
      frame.order.contains($0.source) && frame.order.contains($0.target)
    }
    return ZoomPanel(turmoilIn: enlarged, lines)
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
  func changesOfLeader(in story: DrawnRun, on time: TimeMap) -> [Arrow] {
    let (facts, episodes) = (story.facts, Episodes(of: story.facts))
    let (hasVotes, disruptions) = (facts.dialect.capabilities.hasVotes, facts.cuts.compactMap(episodes.disruption))
    let takeovers = facts.leaderships.dropFirst().compactMap { lead -> NodeStep? in
      let stand = facts.elections.first { $0.term == lead.term }?.candidacies.last { $0.node == lead.node }
      return (hasVotes ? stand?.start : lead.stretch.from).map { NodeStep(node: lead.node, at: $0) }
    }.filter { step in story.contains(step.at) && !disruptions.contains { $0.cut.stretch.holds(at: step.at) } }
    let elected = Self.apart(takeovers, on: time)
    // The first has the remark; of the others those that stand well apart.
    let deposed = disruptions.flatMap(\.deposed).reduce(into: [NodeStep]()) { steps, lead in
      let distance = steps.last.map { abs(time.position(lead.stretch.to) - time.position($0.at)) } ?? .infinity
      if distance > 3 * Self.leastBetweenLines { steps.append(NodeStep(node: lead.node, at: lead.stretch.to)) }
    }
    return arrows.filter { arrow in
      guard arrow.fate == .received, arrow.wait == .zero, story.contains(arrow.start) else { return false }
      return deposed.contains(arrow.arrival)
        || arrow.messageClass == (hasVotes ? .ask : .append) && elected.count <= Self.mostTakeovers
          && elected.contains(arrow.departure)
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
