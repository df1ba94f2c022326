import Dialects
import Facts
import Telling
import Timelines

// Which runs have a gist, and which part of them it tells.

extension DrawnRun {
  /// Whether a picture of it may do with the ``Gist``. Only a simulation tells what each message brings about; and where somebody
  /// lies or a message breaks a rule, any message may be evidence.
  var hasGist: Bool {
    nodes.count <= 12 && !facts.isImported && !facts.header.isOrder && timeline.groups.isEmpty
      && (dialect.capabilities.hasVotes && (keepsEnds || !facts.elections.isEmpty) || facts.transaction != nil)
      && facts.liars.isEmpty && facts.violations.allSatisfy(isAnswerOutOfHand) && changes.count <= 250
  }

  /// Whether more goes wrong among many messages than can be followed through all of them.
  var isStormy: Bool {
    arrows.count > 2 * StoryPlan.few
      && (hasManyOutages || facts.outages.count + facts.cuts.count > 3 && !facts.outages.isEmpty
        || arrows.count(where: \.isLostByChance) > 5)
  }

  /// When a message is over for its exchange, which does not wait for a target that is paused or stalled.
  func close(of arrow: Arrow) -> Instant {
    let patience: Int64 = caption.isAboutIncidents && isKeptWaiting(arrow) ? 3 : 8
    return arrow.wait > typicalLatency * patience ? arrow.landing : arrow.end
  }

  /// Whether its sender enters a later term in the instant in which it leaves, so that it comes out of the pill of that.
  func leavesLaterTerm(_ arrow: Arrow) -> Bool {
    guard arrow.messageClass == .append, arrow.term.isKnown, let events = nodeEvents[arrow.source] else { return false }
    return events[events.partitioningIndex { $0.time >= arrow.start }...].prefix { $0.time == arrow.start }.contains {
      $0.kind == .state && $0.term.isKnown && $0.term > arrow.term
    }
  }

  /// Whether the signs and words of its crashes and pauses need the room beside the lanes.
  var hasManyOutages: Bool { facts.outages.count > 2 }

  /// Whether a node breaks the rule as it answers a client at once, and asks nobody.
  private func isAnswerOutOfHand(_ violation: Violation) -> Bool {
    let kinds = (nodeEvents[violation.node] ?? []).filter { $0.time == violation.at }.map(\.kind)
    return kinds.contains(.request) && kinds.contains(.response)
  }

  /// When the first leader is elected, where the run is about what comes later: no remark tells more of the start than how it went, or a
  /// fault ends that lead. Not where the headline is about its first round.
  var endOfPrelude: Instant? {
    let told = caption.callouts.filter { !$0.setsScene }.map(\.at)
    guard !keepsEnds, let victory = facts.leaderships.first?.stretch.from, victory < firstFault ?? .never,
      victory < told.last ?? .zero,
      !dialect.capabilities.has(.decree), !facts.notes.contains(where: { $0.at <= victory }),
      caption.focus ?? .never
        >= min(firstFault ?? .never, facts.requests.first?.at ?? .never, victory + typicalLatency * 4)
    else { return nil }
    let isOusted = firstFault != nil && facts.leaderships.count > 1 && facts.elections.count { $0.start < victory } <= 3
    return isOusted || told[0] > victory ? victory : nil
  }

  /// Where one leader serves many commands one after the other and nothing goes wrong: shortly after the second is answered. The
  /// election and these two stand for the run.
  private var endOfSamples: Instant? {
    let requests = facts.requests
    guard requests.count > 3, firstFault == nil, facts.leaderships.count == 1, facts.elections.count == 1,
      facts.notes.isEmpty, facts.milestones.isEmpty, facts.membershipChanges.isEmpty, !arrows.contains(where: \.isLost),
      facts.commitments.count(where: { $0.value != .empty }) == requests.count,
      requests.allSatisfy({ $0.attempts.count == 1 }), let answer = requests[1].answered?.at, answer < requests[2].at
    else { return nil }
    return min(answer + Elapsed(microseconds: typicalLatency.microseconds / 2), requests[2].at - .microseconds(1))
  }

  /// The run from shortly before what it is about: its first request or fault, or the round of its first leader that is under way then.
  var withoutPrelude: DrawnRun {
    guard let victory = endOfPrelude, endOfSamples == nil else { return self }
    // Commands that are done by the first fault have no part in what it brings about.
    let isOfFault = isAboutTakeover || caption.focus == nil && !roundWithoutFallen.isEmpty
    let done = isOfFault ? commandsDone(by: firstFault ?? .zero) : victory
    let asked = tellingRequests.first { !isOfFault || $0.at > done }?.at
    let settled = end(ofElectionWonAt: victory, before: [firstFault, asked].compactMap(\.self).min() ?? victory)
    let told = caption.callouts.first {
      $0.at > max(settled, done) && !$0.isRoutine && !$0.setsScene && !isRepeatedAfterFault($0)
    }?.at
    let trigger = [firstFault, asked, told].compactMap { $0 }.min() ?? to
    // Three lanes have room for one that is just over: these are the heartbeats that followers go on to miss.
    let reach = Elapsed(microseconds: isGistOfThree ? typicalLatency.microseconds * 3 / 2 : 0)
    let round = arrows.first { $0.messageClass == .append && $0.start < trigger && trigger < $0.end + reach }
    let isAsked = trigger == asked
    let first = round.flatMap { isAsked || $0.start <= victory ? nil : $0.start } ?? trigger
    // Before its cross, the ribbon of a leader has room for its word; many lanes have a larger scale.
    let airs = (first == firstFault ? [timeline.nodes.count > 5 ? 5 : 7] : []) + [4]
    let starts = airs.map { first - Elapsed(microseconds: typicalLatency.microseconds * Int64($0) / 6) }
    guard let start = starts.first(where: { victory < $0 && $0 < to }) else { return self }
    return part(from: first == trigger ? max(start, settled + .microseconds(1)) : start, to: to)
  }

  /// When the last rival of the winner gives up, if that is well before an instant and nothing else is told until then; else the victory. Its ribbon would end without a cause.
  private func end(ofElectionWonAt victory: Instant, before instant: Instant) -> Instant {
    let ends = facts.elections.filter { $0.start < victory }.flatMap(\.candidacies).map { $0.end ?? .never }
    let last = ends.reduce(victory, max)
    let tellsMore = caption.callouts.contains { victory < $0.at && $0.at <= last && !ends.contains($0.at) }
    return !tellsMore && last < instant - Elapsed(microseconds: typicalLatency.microseconds / 3) ? last : victory
  }

  /// When the last command before an instant is answered; zero where one is still under way then, or something else is told before it.
  private func commandsDone(by instant: Instant) -> Instant {
    let answers = facts.requests.filter { $0.at <= instant }.map { $0.succeeded ? $0.answered?.at ?? .never : .never }
    guard let last = answers.max(), last < instant - typicalLatency,
      caption.callouts.allSatisfy({
        $0.at > last || $0.setsScene || (answers + facts.requests.map(\.at)).contains($0.at)
      })
    else { return .zero }
    return last
  }

  /// Whether it tells of a step before the first fault that another node takes again after that.
  private func isRepeatedAfterFault(_ callout: Callout) -> Bool {
    guard let fault = firstFault, callout.at < fault, callout.at != caption.focus,
      let step = facts.milestones.first(where: { $0.at == callout.at && $0.node == callout.node })
    else { return false }
    return facts.milestones.contains { $0.rank == step.rank && $0.at > fault && $0.node != step.node }
  }

  /// The run up to the exchange of its last remark, fault or request, where further exchanges follow of which nothing is told; or
  /// without the aftermath of what its headline says.
  var withoutEpilogue: DrawnRun {
    if let end = endOfSamples { return part(from: from, to: end) }
    let faults = facts.faults.map { $0.isOpen ? $0.from : $0.to }
    let telling = caption.callouts.filter { !$0.isRoutine }
    guard let told = telling.last(where: { !$0.isAftermath })?.at else { return self }
    let isOver =
      telling.last?.isAftermath == true && facts.cuts.isEmpty
      && facts.outages.allSatisfy { $0.stretch.from < told }
    let last =
      isOver
      ? told
      : (faults + instantsOfTellingRequests + (roundWithoutFallen + reunionWithFallen).map(\.start)).reduce(told, max)
    let exchanges = Gist(of: self).exchanges
    let end =
      exchanges.filter { $0.from <= last }.reduce(last) { max($0, $1.to) }
      + Elapsed(microseconds: typicalLatency.microseconds / 2)
    let isUneventful = exchanges.filter { $0.from > last }.flatMap(\.arrows).allSatisfy {
      ![.ask, .yes].contains($0.messageClass)
    }
    return isUneventful && exchanges.last?.from ?? last > end && end < to ? part(from: from, to: end) : self
  }
}

extension DrawnRun {
  /// The run from when its first leader is known, where that is only the prelude to a fault or a request; nil where it is not.
  var afterFirstElection: DrawnRun? {
    guard let elected = endOfPrelude, let trigger = [firstFault, facts.requests.first?.at].compactMap(\.self).min(),
      trigger > elected
    else { return nil }
    // A leader may have to bring its followers up to date first.
    let victory =
      facts.writable.first.map(\.stretch.from).flatMap { (elected..<trigger).contains($0) ? $0 : nil } ?? elected
    let first = min(trigger, facts.notes.first?.at ?? .never)
    let start = victory + max(min(typicalLatency * 3, first - victory - typicalLatency * 3), .microseconds(1))
    return start < to ? part(from: start, to: to) : nil
  }

  /// The story of a takeover with its ``lulls`` folded: the rounds of a few commands would take more room than the election.
  var withoutLulls: DrawnRun {
    guard isAboutTakeover else { return self }
    let air = typicalLatency * 2
    let commands = routineSpans
    var edges = changes + instantsOfTellingRequests + facts.notes.map(\.at) + facts.milestones.map(\.at)
    edges += caption.callouts.filter { !$0.isRoutine }.map(\.at) + [from, to]
    // A command is drawn whole or not at all, and so are its neighbours.
    for command in commands + commands.reversed()
    where edges.contains(where: { command.overlaps(($0 - air)...($0 + air)) }) {
      edges += [command.lowerBound, command.upperBound]
    }
    edges = edges.filter(contains).sorted()
    let lulls = zip(edges, edges.dropFirst()).filter { $1 - $0 > air * 6 }.map { ($0 + air)...($1 - air) }
    return folding(lulls.filter { commands.contains(where: $0.overlaps) })
  }

  func isInLull(_ instant: Instant) -> Bool { lulls.contains { $0.contains(instant) } }

  /// For a legend: "the first 205 ms", "the last 1.2 s", where it is a part without them.
  func endsLeftOut(of whole: DrawnRun) -> [String] {
    startLeftOut(of: whole) + (whole.isMissed(from: to, to: whole.to) ? ["the last \(whole.to - to)"] : [])
      + healLeftOut + routineCommands { !contains($0) }
  }

  /// "the heal at 213 ms", where the wall of its only cut runs on to the end of the plot.
  var healLeftOut: [String] {
    guard facts.cuts.count == 1, !showsGist, let cut = facts.cuts.first?.stretch, !cut.isOpen, to < cut.to else {
      return []
    }
    return ["the heal at \(Wording(facts).instant(cut.to))"]
  }

  func startLeftOut(of whole: DrawnRun) -> [String] {
    whole.isMissed(from: whole.from, to: from) ? ["the first \(from - whole.from)"] : []
  }

  /// Whether a time is worth a word where it is left out: not one that is shorter than a message takes, and has no event but timers and first states.
  private func isMissed(from: Instant, to: Instant) -> Bool {
    guard from < to else { return false }
    return to - from > typicalLatency
      || facts.events(from: from, to: to).contains { $0.kind != .timer && ($0.kind != .state || $0.time > .zero) }
  }

  /// Whether it arrives at a node that leads, and goes on leading.
  func reachesLeader(_ arrow: Arrow) -> Bool {
    arrow.fate == .received
      && facts.leaderships.contains { $0.node == arrow.target && $0.stretch.holds(at: arrow.end) }
  }

  /// Whether it is lost by chance, and would else have found its target down: such a loss changes nothing.
  func isLostOnWayToFallen(_ arrow: Arrow) -> Bool {
    arrow.isLostByChance && !facts.isImported
      && facts.outages.contains { $0.isDown && $0.node == arrow.target && $0.stretch.holds(at: arrow.end) }
  }

  /// Whether writes can commit at its sender as it leaves.
  func isOfLeaderInPower(_ arrow: Arrow) -> Bool {
    facts.writable.contains { $0.node == arrow.source && $0.stretch.holds(at: arrow.start) }
  }

  /// Whether it is sent when its target has won its term already.
  func findsElected(_ vote: Arrow) -> Bool {
    facts.leaderships.contains { $0.node == vote.target && $0.term == vote.term && $0.stretch.from < vote.start }
  }

  /// Whether its receiver leads, commits or decides as it arrives; what it does after a window is not known.
  func bringsAbout(_ arrow: Arrow) -> Bool {
    if keepsEnds, arrow.end > seen.end { return false }
    return nodeEvents[arrow.target]?.contains {
      $0.time == arrow.end && ($0.kind == .commit || $0.kind == .decide || $0.kind == .state && $0.role == .leader)
    } ?? false
  }

  /// Whether a lead ends as it arrives, and the run names no other message of that instant as the cause.
  func endsLead(_ arrow: Arrow) -> Bool {
    lead(endingWith: arrow).map { $0.deposedBy == nil || $0.deposedBy == MessageID(arrow.message) } ?? false
  }

  /// Whether the run names it as the message on which a leader steps down. Only of such a one may words say so.
  func deposes(_ arrow: Arrow) -> Bool { lead(endingWith: arrow)?.deposedBy == MessageID(arrow.message) }

  /// That of its target which ends in the instant of its arrival.
  func lead(endingWith arrow: Arrow) -> Leadership? {
    facts.leaderships.first { $0.node == arrow.target && $0.stretch.to == arrow.end }
  }

  /// Whether a fault keeps it from a participant of a transaction, while the others get theirs, or a cut stops it as the vote of one: every one of them is needed.
  func leavesOutParticipant(_ arrow: Arrow) -> Bool {
    if arrow.fate == .lost(.partition), arrow.messageClass == .yes {
      return facts.transaction?.prepared.contains { $0.node == arrow.source && $0.at == arrow.start } ?? false
    }
    return arrow.isDoomed && facts.transaction?.manager == arrow.source
      && arrows.contains { $0.departure == arrow.departure && $0.type == arrow.type && $0.fate == .received }
  }

  /// Whether a candidacy ends as it arrives.
  func endsCandidacy(_ arrow: Arrow) -> Bool {
    facts.elections.lazy.flatMap(\.candidacies).contains { $0.node == arrow.target && $0.end == arrow.end }
  }

  /// Whether it is a leader's, and ends the asking of a node that was cut from that leader and has stayed in its term.
  func bringsBack(_ arrow: Arrow) -> Bool {
    guard arrow.messageClass == .append, arrow.fate == .received,
      let asked = facts.preCandidacies.last(where: { asked in
        asked.node == arrow.target && asked.start < arrow.end
          && facts.cuts.contains { $0.stretch.holds(at: asked.start) && $0.separates(arrow.source, from: arrow.target) }
      }), asked.term == arrow.term
    else { return false }
    let next = nodeEvents[arrow.target]?.first {
      $0.kind == .state && $0.time > asked.start && $0.role != .preCandidate
    }
    return next?.time == arrow.end && next?.role == .follower
  }

  /// Whether it is of the first round of a leader, arrives, and deposes nobody.
  func isGreeting(_ arrow: Arrow) -> Bool {
    arrow.messageClass == .append && !arrow.isLost && !endsLead(arrow) && isVictory(arrow.departure)
  }

  /// Whether a node begins to lead in that step.
  func isVictory(_ step: NodeStep) -> Bool {
    facts.leaderships.contains { $0.node == step.node && $0.stretch.from == step.at }
  }

  /// In a gist or among primaries that fear no liars, of five nodes and more: their only cut, where one node leads for all of it, and two outages
  /// at most strike nodes that never lead.
  var cutOfLoneLeader: Cut? {
    guard showsGist || showsIncidents && facts.hasFaultsAmongPrimaries && dialect.faulty == nil, mayRearrange,
      !dialect.capabilities.has(.decree),
      let cut = facts.soleCut, Set(facts.outages.map(\.node)).isDisjoint(with: facts.leaderships.map(\.node))
    else { return nil }
    let leads = facts.leaderships.filter { $0.stretch.from < cut.stretch.to && cut.stretch.from < $0.stretch.to }
    return leads.count == 1 && leads[0].stretch.holds(at: cut.stretch.from) && leads[0].stretch.to >= cut.stretch.to
      ? cut : nil
  }

  /// Whether the gist is shown of a run in which some links are cut more than once, and no cut parts all nodes.
  var hasFlappingLinks: Bool {
    showsGist && facts.cuts.count > 1 && !facts.cuts.contains { $0.isComplete(among: timeline.nodes.count) }
  }
}
