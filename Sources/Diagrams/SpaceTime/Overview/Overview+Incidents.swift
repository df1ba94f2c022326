import Facts
import Telling
import Timelines

// The part of a run that its incidents fill. Routine before the first and after the last would only take their room.

extension Overview {
  /// Enough for "B leads t12" in a ribbon; in pixels.
  static let roomOfLeader = 84.0
  /// Of routine before the first fault and after the last, at least; in pixels.
  private static let margin = 40.0
  /// By how much the scale has to grow, for the ends of a strip to be left out; it may shrink where that saves tears.
  private static let leastGain = (alone: 1.2, forFewerTears: 0.45, forManyTears: 0.25, forMoreTears: 2.5)
  /// So many rounds of a leader show its rhythm, before the first incident of a strip and after the last.
  private static let leastRounds: Int64 = 3

  /// The chronicle of a run: where that gives its faults the room that they lack, only from shortly before the first to shortly after the last.
  static func chronicle(of whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) -> Overview {
    let plain = Overview(whole, options, canvas)
    let marked = whole.caption.callouts.map(\.at) + options.annotations.map(\.at)
    guard let window = windowOfIncidents(in: whole, and: marked, options, canvas) else { return plain }
    let part = Overview(whole.part(from: window.lowerBound, to: window.upperBound), options, canvas)
    return plain.isAtEase && part.time.scale < 2 * plain.time.scale ? plain : part
  }

  /// The same from shortly before the first incident to shortly after the last; nil where its run is not about incidents, or that gains
  /// little. An end that is more than twice as long as that stays, as the tear in which the plot ends.
  func aroundIncidents(of whole: DrawnRun, _ canvas: Canvas) -> Overview? {
    guard whole.caption.isAboutIncidents, Abdication(in: whole) == nil, let period = whole.heartbeatPeriod else {
      return nil
    }
    let prelude = whole.endOfPrelude ?? .zero
    let marked =
      whole.caption.callouts.filter { !$0.isRoutine && !$0.setsScene && $0.at > prelude }.map(\.at)
      + whole.facts.notes.map(\.at) + whole.instantsOfTellingRequests
    guard let window = Self.windowOfIncidents(in: whole, and: marked, air: period * Self.leastRounds, options, canvas)
    else { return nil }
    // An answer without its request would be a riddle, and so would a request without its answer.
    let commands = whole.routineSpans
    // Nor has a client room above the first pills.
    let near = commands.first { (window.lowerBound...(window.lowerBound + period)).contains($0.lowerBound) }
    let early = max(near.map { $0.lowerBound - period } ?? window.lowerBound, story.from)
    let start = commands.reduce(early) { $1.contains($0) ? $1.upperBound : $0 }
    guard start < window.upperBound else { return nil }
    // A round that the edge cuts off would be a fragment.
    let rounds = whole.arrows[whole.arrows.partitioningIndex { $0.start > window.upperBound }...]
    let next = rounds.first { $0.messageClass == .append }?.start ?? whole.to
    let edge = next < whole.to && next - window.upperBound <= period ? next - .microseconds(1) : window.upperBound
    let end = commands.reversed().reduce(edge) { $1.contains($0) && start < $1.lowerBound ? $1.lowerBound : $0 }
    var part = whole.part(from: start, to: end)
    if whole.to - part.to > (part.to - start) * 2 {
      (part, part.lastTear) = (whole.part(from: start, to: whole.to), end)
    }
    let framed = Overview(part, options, canvas)
    let gain = framed.time.scale / time.scale
    let saved = time.folds.count - framed.time.folds.count
    let least =
      saved > 2
      ? Self.leastGain.forManyTears
      : saved > 0 ? Self.leastGain.forFewerTears : saved == 0 ? Self.leastGain.alone : Self.leastGain.forMoreTears
    // In a short run of three nodes, the first election is worth its room.
    return gain >= least && (saved > 0 || order.count > 3 || story.isLongAmongThree) ? framed : nil
  }

  /// From before the first fault or `marked` instant to after the last trouble or change of a role, with room for the names of the
  /// leaders at both ends, and with so much `air` at least. Nil without any leader.
  private static func windowOfIncidents(
    in whole: DrawnRun, and marked: [Instant], air: Elapsed = .zero, _ options: FigureOptions, _ canvas: Canvas
  ) -> ClosedRange<Instant>? {
    let facts = whole.facts
    let marked = marked + facts.faults.map(\.from)
    let changes = whole.localEvents.filter { $0.event.kind == .state }.map(\.event.time)
    // In a strip, a node that stays down is no reason to go on.
    let faults = whole.isChronicle ? facts.faults : facts.faults.filter { !$0.isOpen }
    let troubles = faults + facts.unwritable + (facts.weakness?.stretches ?? [])
    guard let first = marked.min(), let victory = facts.leaderships.first?.stretch.from,
      let last = (marked + changes + troubles.map(\.to)).max(), first < last
    else { return nil }
    let time = Overview(whole.part(from: first, to: last), options, canvas).time
    func span(_ pixels: Double) -> Elapsed {
      let room = max(time.end - time.start - roomOfLeader - margin, 2 * roomOfLeader)
      let granted = time.isTornOften ? pixels / 6 : pixels
      return max(Elapsed(microseconds: Int64(Double(time.shownLength.microseconds) * granted / room)), air)
    }
    let ends = facts.unwritable.filter { !$0.isStartUp }.map(\.from) + facts.cuts.map(\.stretch.from)
    let reign = facts.leaderships.last { $0.stretch.from < first } ?? facts.leaderships[0]
    let fall = ends.filter { $0 > reign.stretch.from }.reduce(reign.stretch.to, min)
    let early = whole.betweenRounds(before: min(first - span(margin), fall - span(roomOfLeader + 6)))
    let late = max(last + span(margin), (facts.leaderships.last?.stretch.from ?? last) + span(roomOfLeader))
    return (victory < early ? early : whole.from)...(late + span(margin) < whole.to ? late : whole.to)
  }

  /// Whether it is untorn, and every fault and every lead has room for its words.
  private var isAtEase: Bool {
    time.folds.isEmpty
      && (story.facts.faults + story.facts.leaderships.map(\.stretch)).allSatisfy {
        time.position($0.to) - time.position($0.from) >= Self.roomOfLeader
      }
  }
}

extension DrawnRun {
  /// Whether it is about incidents among so many nodes or messages that its overview has roles and faults, and few lines.
  var showsIncidents: Bool { caption.isAboutIncidents && sparesCrowds && (timeline.nodes.count > 3 || isGistOfThree) }

  /// Whether a lost message is of a leader's rounds or the replies to them, and a side matter beside its incidents.
  func isAside(_ lost: Arrow) -> Bool {
    showsIncidents && severance == nil && [.append, .ok, .no].contains(lost.messageClass)
  }

  /// Whether it is of a round of a leader without a majority, and dies at a cut.
  func isInVain(_ arrow: Arrow) -> Bool {
    showsIncidents && arrow.fate == .lost(.partition) && arrow.messageClass == .append && !isOfLeaderInPower(arrow)
  }

  /// Where one node alone leads and the network is never cut: the outage that takes its majority, or else the first that is seen to
  /// begin or end. Nil where that node is one too many itself: a round that has gone well would seem to be why writes stop.
  private var outageUnderOneLeader: Outage? {
    guard showsIncidents, facts.leaderships.count == 1, facts.cuts.isEmpty else { return nil }
    if let lapse = facts.lapsesOfMajority.first(where: { !$0.stretch.isEarlier }),
      let last = facts.outages.last(where: { $0.isDown && $0.stretch.from == lapse.stretch.from })
    {
      return last.node == facts.leaderships[0].node ? nil : last
    }
    return facts.outages.first { $0.isDown && !($0.stretch.isEarlier && $0.stretch.isOpen) }
  }

  /// Where a node crashes under a leader that leads on: the first round that does without it, one that a request sets off at once if there is any, with the
  /// message that finds it down. Empty in any other run. O(messages).
  var roundWithoutFallen: [Arrow] {
    guard let outage = outageUnderOneLeader, !outage.stretch.isEarlier else { return [] }
    let futile = arrows.filter {
      $0.target == outage.node && $0.messageClass == .append && $0.fate == .lost(.down)
        && outage.stretch.holds(at: $0.end) && $0.start >= from
    }
    let asked = Set(facts.requests.map(\.at))
    guard let first = futile.first(where: { asked.contains($0.start) }) ?? futile.first else { return [] }
    return arrows.filter { $0.departure == first.departure && $0.messageClass == .append && !$0.isDuplicate }
  }

  /// The first message of that leader which the node answers when it is back, and the answer; or else the first that finds it back.
  var reunionWithFallen: [Arrow] {
    guard let outage = outageUnderOneLeader, outage.stretch.isEarlier || !roundWithoutFallen.isEmpty else { return [] }
    let calls = arrows.lazy.filter {
      $0.end >= outage.stretch.to && $0.target == outage.node && $0.messageClass == .append && $0.fate == .received
    }
    let exchanges = calls.prefix(3).map { call in [call] + arrows.filter { $0.departure == call.arrival && $0.isAnswer }
    }
    let seen = exchanges.filter { $0[0].start >= from }
    // In a window, one line without an answer would be all that there is to see.
    return seen.first { $0.count > 1 } ?? seen.first.map { keepsEnds ? messages(leaving: $0[0].departure) : $0 } ?? []
  }

  /// Whether a new leader follows its first fault, and its headline is about no single moment.
  var isAboutTakeover: Bool {
    showsIncidents && caption.focus == nil && facts.leaderships.last?.stretch.from ?? .zero > firstFault ?? .never
  }

  /// Whether a remark tells of a command in a window in which a lead begins or ends at another time, or before a heal that deposes its leader:
  /// that is what is enlarged.
  func isBesidePoint(_ callout: Callout) -> Bool {
    if isCommitBeforeReturn(callout) { return true }
    guard keepsEnds, caption.focus == nil, !callout.backsHeadline,
      facts.commitments.contains(where: { $0.at == callout.at })
        || facts.requests.contains(where: { $0.at == callout.at })
    else { return false }
    let turns = facts.leaderships.flatMap { [$0.stretch.from, $0.stretch.to] }.filter { from < $0 && $0 < to }
    return !turns.isEmpty && turns.allSatisfy { max($0 - callout.at, callout.at - $0) > typicalLatency * 6 }
  }

  /// Whether it tells of a commit before the only cut heals, by a leader that has kept its majority and is deposed after the heal, in a run in
  /// which no command is lost.
  func isCommitBeforeReturn(_ callout: Callout) -> Bool {
    guard facts.faults.count == 1, let heal = facts.cuts.first?.stretch.to, callout.at < heal, !callout.backsHeadline,
      caption.focus != callout.at, facts.overwritings.isEmpty,
      facts.commitments.contains(where: { $0.at == callout.at })
    else { return false }
    return facts.leaderships.contains { $0.isDeposed && $0.staleFrom == nil && $0.stretch.holds(at: heal) }
  }

  /// The requests of clients, but for those that are routine beside its incidents.
  var tellingRequests: [ClientRequest] {
    caption.routineRequests.isEmpty
      ? facts.requests : facts.requests.filter { !caption.routineRequests.contains($0.number) }
  }

  /// The routine ones, from just before each is made until just after it is answered.
  var routineSpans: [ClosedRange<Instant>] {
    facts.requests.filter { caption.routineRequests.contains($0.number) }.map {
      ($0.at - .microseconds(1))...(($0.answered?.at ?? $0.at) + .microseconds(1))
    }
  }

  /// When those that tell are made, made again and answered.
  var instantsOfTellingRequests: [Instant] {
    tellingRequests.flatMap { $0.attempts + [$0.answered].compactMap(\.self) }.map(\.at)
  }

  /// For a legend: "two commands", of the routine ones that are asked for outside a part; empty without any.
  func routineCommands(where isLeftOut: (Instant) -> Bool) -> [String] {
    let count = facts.requests.count { caption.routineRequests.contains($0.number) && isLeftOut($0.at) }
    return count == 0 ? [] : [Wording.count(count, "command")]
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
