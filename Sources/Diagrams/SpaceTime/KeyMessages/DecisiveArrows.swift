import Dialects
import Facts
import Telling
import Timelines

/// Chooses among messages that take no time on their axis.
///
/// A real election takes milliseconds and an outage seconds, so that requests and answers stand upright at one place, and
/// print over each other. Of such lines the one is drawn that decides most.
struct DecisiveArrows {
  /// What a message has to do with who leads; the first matters most.
  enum Part: Comparable {
    /// One of the two messages by which one of the first equivocations is told.
    case tale
    case evidence, deposing
    /// A leader asks its successor to stand.
    case handing
    case electing
    /// Another yes that its winner has counted.
    case counted
    /// Where no leader is elected: its receiver changes its role, commits or decides.
    case effective
    /// A request that a log says to be turned down, where no answer could be drawn in its place.
    case rebuffed
    case loss, consent, refusal, request, other, idle
  }

  @Boxed private var story: DrawnRun
  @Boxed private var episodes: Episodes
  private let types: MessageTypes
  /// Whether leaders are voted for.
  private let elects: Bool
  /// The messages that end a lead which is not handed over.
  private let deposing: Set<Int>
  private let tales: Set<MessageID>
  /// The requests that rivals have ignored or refused before they stood themselves.
  private let rebuffed: Set<Message>
  /// By the leaders that make way, in order of time.
  private let successions: [NodeID: [Succession]]
  /// By their winners, in order of time.
  private let victories: [NodeID: [Victory]]

  /// In pixels: a line that advances by less stands upright, and two that are nowhere farther apart are seen as one.
  static let hair = 9.0
  /// In pixels: what a line needs for itself and a short word.
  private static let room = 16.0
  /// In letters.
  static let longestReason = 30
  private static let most = (lines: 24, alike: 2, withoutElections: 60)

  init(in story: DrawnRun) {
    let episodes = Episodes(of: story.facts)
    (self.story, self.episodes) = (story, episodes)
    types = MessageTypes(story.timeline, story.dialect.capabilities)
    elects = story.dialect.capabilities.hasVotes && story.facts.needsLeader
    tales = Set(story.facts.equivocations.filter(\.isHeard).prefix(2).flatMap(\.pair))
    let handovers = Dictionary(grouping: story.facts.handovers, by: \.node).mapValues { $0.map(\.at) }
    successions = Dictionary(grouping: story.facts.successions, by: \.old.node)
    deposing = Set(
      (story.facts.needsLeader ? story.facts.leaderships : []).compactMap { lead in
        let own = handovers[lead.node] ?? []
        let next = own[own.partitioningIndex { $0 >= lead.stretch.from }...].first ?? .never
        guard case .steppedDown(_, let message?) = lead.ending, next > lead.stretch.to else { return nil }
        return Int(message.index)
      })
    let split = story.seen.elections.filter { $0.outcome == .split }.prefix(Episodes.detailed)
    rebuffed = Set(split.compactMap(story.facts.rebuff(betweenRivalsOf:)).map(\.request))
    let elections = story.facts.elections.filter { election in
      if case .won(_, let at) = election.outcome { story.contains(at) } else { false }
    }
    victories = Dictionary(
      grouping: elections.prefix(Episodes.detailed).compactMap(episodes.victory), by: \.winner)
  }

  func part(of arrow: Arrow) -> Part {
    if arrow.isTelling { return tales.contains(MessageID(arrow.message)) ? .tale : .evidence }
    if arrow.isDuplicate || arrow.fate == .onItsWay { return .idle }
    if deposing.contains(arrow.message) { return .deposing }
    guard elects else {
      return changesReceiver(arrow) ? .effective : arrow.isRoutine || arrow.messageClass == .append ? .idle : .other
    }
    if arrow.messageClass == .append || arrow.messageClass == .ok || arrow.fate == .lost(.down) { return .idle }
    if arrow.isLostByChance { return .loss }
    if handsOver(arrow) { return .handing }
    let victory = victory(of: arrow)
    switch arrow.messageClass {
    case .yes where victory != nil:
      guard let victory, arrow.hasArrived, arrow.end <= victory.at, isVote(arrow) else { return .idle }
      return victory.decidingVoter == arrow.source && victory.at - arrow.end <= story.facts.tolerance
        ? .electing : .counted
    case .yes: return isAtVictory(arrow) ? .idle : .consent
    // What a leader is refused are entries, which it sends again.
    case .no: return victory == nil && !isAtVictory(arrow) && !story.findsElected(arrow) ? .refusal : .idle
    case .ask where isRebuffed(arrow): return .rebuffed
    case .ask:
      return victory == nil && !isAtVictory(arrow) && (arrow.fate == .received || arrow.isLost) ? .request : .idle
    default: return .idle
    }
  }

  /// The few lines that tell why leaders come and go, each with room for a word; in order of sending.
  ///
  /// - Parameter subject: the time in which lost votes, and the requests that make rivals, are drawn even among many faults.
  func chosen(among arrows: [Arrow], on lanes: [NodeID], _ time: TimeMap, withLosses subject: Stretch? = nil) -> [Arrow]
  {
    let all = candidates(among: arrows, upTo: .other)
    // Of other protocols nothing tells which messages go without saying.
    if !elects, all.count <= Self.most.withoutElections { return apart(all, on: lanes, time) }
    // The signs of many faults, and their words, need the room.
    let least = !elects ? Part.effective : story.hasManyFaults && !victories.isEmpty ? .electing : .other
    var whole = all.filter {
      part(of: $0) <= least
        || part(of: $0) == .loss && subject?.covers($0.start) == true && isLostCanvass($0)
    }
    // Where nobody wins among them, what becomes of the votes is enough.
    if elects, story.hasManyFaults, victories.isEmpty, whole.contains(where: isVote) {
      whole.removeAll { part(of: $0) > .counted && !isVote($0) }
    }
    let answers = Dictionary(grouping: whole.filter(\.isAnswer), by: \.target).mapValues { $0.map(\.start) }
    func isAnswered(_ request: Arrow) -> Bool {
      let own = answers[request.source] ?? []
      return own[own.partitioningIndex { $0 >= request.start }...].first.map { isSoon($0, after: request.start) }
        ?? false
    }
    var kept: [Arrow] = []
    for arrow in ranked(whole, on: lanes) where kept.count < Self.most.lines {
      let part = part(of: arrow)
      let alike = kept.count {
        ($0.source, $0.target, $0.type, $0.fate) == (arrow.source, arrow.target, arrow.type, arrow.fate)
      }
      if kept.contains(where: { implies($0, arrow, as: part, time) }) { continue }
      if part > .counted, alike >= Self.most.alike { continue }
      if part > .counted, arrow.fate == .unseen, kept.contains(where: { $0.type == arrow.type }) { continue }
      // An answer says that there was a request, and one request that there were others.
      if part == .request, isAnswered(arrow) || kept.contains(where: { $0.departure == arrow.departure }) { continue }
      if !kept.contains(where: { Self.distance($0, arrow, on: lanes, time) < Self.room }) { kept.append(arrow) }
    }
    return kept.inOrderOfSending
  }

  /// Whether a `drawn` line says enough of another near it: a handover of the votes that follow, a rebuff of those for the same reason.
  private func implies(_ drawn: Arrow, _ arrow: Arrow, as part: Part, _ time: TimeMap) -> Bool {
    let end = time.position(arrow.end)
    if part == .rebuffed, drawn.detail == arrow.detail, abs(time.position(drawn.end) - end) < 4 * Self.room {
      return true
    }
    return part > .handing && handsOver(drawn) && drawn.start <= arrow.end
      && end - time.position(drawn.start) < Self.room
  }

  /// All votes that the winners count whose deciding vote is `drawn`; none where each has a line.
  func votes(beside drawn: [Arrow]) -> [Arrow] {
    let electing = drawn.filter { part(of: $0) == .electing }
    let votes = story.arrows.filter { arrow in
      story.from <= arrow.start && electing.contains { ($0.target, $0.term) == (arrow.target, arrow.term) }
        && [.electing, .counted].contains(part(of: arrow))
    }
    return votes.allSatisfy(drawn.contains) ? [] : votes
  }

  /// The `given` lanes, unless the lines that elect and depose pass far fewer in another order. A rolling restart is a staircase as it is.
  func lanes(_ given: [NodeID]) -> [NodeID] {
    let arrows = Array(candidates(among: story.arrows, upTo: .counted).prefix(SpaceTimeFigure.mostStoryArrows))
    guard story.facts.handovers.isEmpty, given.count <= PostMortemFigure.mostLanes, given.passings(of: arrows) > 0
    else {
      return given
    }
    let other = LaneOrder.evenlyUntangled(given, for: arrows, in: story)
    return 2 * other.passings(of: arrows) <= given.passings(of: arrows) ? other : given
  }

  private func candidates(among arrows: [Arrow], upTo least: Part) -> [Arrow] {
    let (first, last) = (max(story.from, story.endOfStartUp ?? story.from), story.to)
    return arrows.filter { first <= $0.start && first < $0.end && $0.end <= last && part(of: $0) <= least }
  }

  /// All but the upright lines that a weightier one would hide; in order of sending. O(arrows²).
  func apart(_ arrows: [Arrow], on lanes: [NodeID], _ time: TimeMap) -> [Arrow] {
    ranked(arrows, on: lanes).reduce(into: [Arrow]()) { kept, arrow in
      let isUpright = time.position(arrow.landing) - time.position(arrow.start) < Self.hair
      if !isUpright || !kept.contains(where: { Self.distance($0, arrow, on: lanes, time) < Self.hair }) {
        kept.append(arrow)
      }
    }.inOrderOfSending
  }

  /// For its label, before the usual words: "n1’s yes: 3 of 5". An upright line that passes lanes could be from any of them.
  func words(of arrow: Arrow, on lanes: [NodeID], _ style: Panel.Style) -> [String] {
    if part(of: arrow) == .deposing, arrow.messageClass == .ok {
      return ["answer in \(story.dialect.short(arrow.term))", story.dialect.short(arrow.term)]
    }
    if part(of: arrow) == .handing { return ["hands over"] }
    // Why a vote is refused matters more than who refuses it; of a request, a log may say why it gets no answer.
    if (1...Self.longestReason).contains(arrow.detail.count), !arrow.isLost {
      if arrow.messageClass == .no { return ["\(arrow.short): \(arrow.detail)", arrow.detail] }
      if part(of: arrow) == .rebuffed {
        let ignored = Rebuff.reason(forIgnoring: arrow.detail)
        let (fate, reason) = (ignored == nil ? "refused" : "ignored", ignored ?? arrow.detail)
        // On the line of the request, a bare "refused" would seem to be said by its sender.
        let target = story.timeline.name(arrow.target)
        let named = target.count <= 8 ? ["\(target) \(ignored == nil ? "refuses" : "ignores"): \(reason)"] : []
        return named + ["request \(fate): \(reason)", "\(fate): \(reason)", fate]
      }
      if story.facts.isImported, part(of: arrow) == .request { return ["\(arrow.short) \(arrow.detail)"] }
    }
    guard elects, arrow.isAnswer, arrow.hasArrived else { return [] }
    let name = story.timeline.name(arrow.source)
    let whose =
      abs(lanes.way(of: arrow)) > 1 && name.count <= 8 && !style.dottedVotes.contains(arrow)
      ? ["\(name)’s \(arrow.short)"] : []
    if part(of: arrow) == .consent, isLate(arrow) { return ["\(arrow.short), too late", "too late"] }
    guard part(of: arrow) == .electing, story.facts.hasFixedVoters else { return whose }
    let majority = episodes.majority(of: arrow.target, at: arrow.end)
    return ["\(whose.first ?? arrow.short): \(majority.size) of \(majority.nodeCount)"] + whose
  }

  /// The weightiest first; of equals those that arrive, and then the short ones.
  private func ranked(_ arrows: [Arrow], on lanes: [NodeID]) -> [Arrow] {
    arrows.map { ($0, (part(of: $0), $0.hasArrived ? 0 : 1, abs(lanes.way(of: $0)), $0.start, $0.message, $0.end)) }
      .sorted { $0.1 < $1.1 }.map(\.0)
  }

  /// That of the node which asks or is answered: in the term of the message, or within a few round trips, as after a pre-vote.
  private func victory(of arrow: Arrow) -> Victory? {
    victories[arrow.isAnswer ? arrow.target : arrow.source]?.first {
      $0.term == arrow.term && arrow.term.isKnown && (arrow.messageClass == .ask || isVote(arrow))
        || isSoon($0.at, after: arrow.start)
        || isSoon(arrow.start, after: $0.at)
    }
  }

  /// Whether it is the request by which its sender lets its successor stand.
  private func handsOver(_ arrow: Arrow) -> Bool {
    guard arrow.messageClass == .ask, arrow.hasArrived, let own = successions[arrow.source],
      let last = own[..<own.partitioningIndex(where: { $0.handover.at > arrow.start })].last
    else { return false }
    return last.new.node == arrow.target && arrow.start <= last.new.stretch.from
  }

  private func isRebuffed(_ request: Arrow) -> Bool {
    guard story.facts.isImported, !request.detail.isEmpty, request.hasArrived else { return false }
    // That a winner has not had every vote explains nothing.
    let leads = story.facts.leaderships
    if let next = leads[leads.partitioningIndex(where: { $0.stretch.from >= request.start })...].first,
      next.node == request.source,
      (next.stretch.from - request.start) * 100 < story.to - story.from
    {
      return false
    }
    if rebuffed.contains(story.timeline.messages[request.message]) { return true }
    let next = story.arrows[story.arrows.partitioningIndex { $0.start >= request.end }...].prefix {
      $0.start == request.end
    }
    return next.contains {
      ($0.source, $0.target, $0.detail) == (request.target, request.source, request.detail) && $0.messageClass == .no
        && $0.fate == .unseen
    }
  }

  /// Whether it is lost by chance, and a vote or a request for want of which there is a rival.
  func isLostCanvass(_ arrow: Arrow) -> Bool {
    arrow.isLostByChance && (arrow.messageClass == .yes && isVote(arrow) || makesRivals(arrow))
  }

  /// Whether its target stands against its sender because it is lost.
  func makesRivals(_ arrow: Arrow) -> Bool {
    guard arrow.isLostByChance, let missed = story.seen.elections.first(where: { $0.term == arrow.term })?.missedRequest
    else { return false }
    return (missed.voter, missed.at) == (arrow.target, arrow.end)
  }

  /// Whether anybody wins at about that time: what a loser hears beside that changes nothing.
  private func isAtVictory(_ arrow: Arrow) -> Bool {
    victories.values.joined().contains { isSoon($0.at, after: arrow.start) || isSoon(arrow.start, after: $0.at) }
  }

  /// Whether it is a vote that arrives when its candidate has given that term up. Stamps of logs do not tell that.
  private func isLate(_ vote: Arrow) -> Bool {
    guard !story.facts.isImported, isVote(vote),
      let election = story.facts.elections.first(where: { $0.term == vote.term })
    else { return false }
    return election.candidacies.contains { $0.node == vote.target && $0.end ?? .never < vote.end }
  }

  private func changesReceiver(_ arrow: Arrow) -> Bool {
    let events = story.nodeEvents[arrow.target] ?? []
    return arrow.hasArrived
      && events[events.partitioningIndex { $0.time >= arrow.end }...].prefix { $0.time == arrow.end }.contains {
        [.state, .commit, .decide].contains($0.kind)
      }
  }

  private func isSoon(_ instant: Instant, after other: Instant) -> Bool {
    other <= instant && instant - other <= (story.usualLatency ?? story.facts.tolerance) * 5
  }

  func isVote(_ arrow: Arrow) -> Bool { types.contains(story.timeline.messages[arrow.message], as: .answers) }

  /// How far two lines are apart at most, in pixels along the axis, where both run between the same lanes; infinite where they nowhere do.
  private static func distance(_ one: Arrow, _ other: Arrow, on lanes: [NodeID], _ time: TimeMap) -> Double {
    func place(_ node: NodeID) -> Double { Double(lanes.firstIndex(of: node) ?? 0) }
    func along(_ arrow: Arrow, at lane: Double) -> Double {
      let (start, end) = (time.position(arrow.start), time.position(arrow.landing))
      return start + (end - start) * (lane - place(arrow.source)) / (place(arrow.target) - place(arrow.source))
    }
    let ends = [one, other].map { [place($0.source), place($0.target)].sorted() }
    let (near, far) = (max(ends[0][0], ends[1][0]), min(ends[0][1], ends[1][1]))
    guard near < far else { return .infinity }
    return max(abs(along(one, at: near) - along(other, at: near)), abs(along(one, at: far) - along(other, at: far)))
  }
}

extension Arrow {
  fileprivate var hasArrived: Bool { fate == .received || fate == .unsent }
}

extension DrawnRun {
  var hasManyFaults: Bool { seen.faults.lazy.filter { $0.meets(window) }.dropFirst(3).first != nil }

  /// Of the times without writes or without a leader that are seen to end, the start aside.
  var longestStandstill: Stretch? {
    (seen.unwritable + seen.leaderless).filter { !$0.isStartUp && !$0.isOpen }.max { $0.length < $1.length }
  }

  /// When the first leader is elected, where that is before anything goes wrong: it is no cause of an outage.
  var endOfStartUp: Instant? {
    guard facts.needsLeader, let gap = facts.leaderless.first, gap.isStartUp, let fault = firstFault, gap.to < fault,
      contains(fault),
      facts.isImported || caption.callouts.allSatisfy({ $0.setsScene || $0.isAuthors || $0.at > gap.to })
    else { return nil }
    return gap.to
  }

  /// Whether it is a real cluster in which a leader is elected, and whose messages would stand upright on a page of `width` pixels. Where a rule is broken,
  /// any of them may be the evidence.
  func isOfUprightVotes(width: Double) -> Bool {
    facts.isImported && !facts.header.isOrder && dialect.capabilities.hasVotes
      && seen.leaderships.contains { !$0.stretch.isEarlier }
      && facts.violations.isEmpty
      && Double(usualLatency?.microseconds ?? 0) * width < DecisiveArrows.hair * Double((to - from).microseconds)
  }
}
