import Dialects
import Facts
import Timelines

extension Story {
  /// Nodes that were stopped and started again in turn.
  func restartsInTurn() -> RestartsInTurn? {
    let stops = facts.outages
    guard stops.count > 1, Set(stops.map(\.node)).count == stops.count, facts.cuts.isEmpty,
      stops.allSatisfy({ $0.kind == .stop && !$0.stretch.isOpen && !$0.isFromStart }),
      zip(stops, stops.dropFirst()).allSatisfy({ $0.stretch.to <= $1.stretch.from })
    else { return nil }
    return RestartsInTurn(outages: stops, handovers: facts.handovers)
  }

  func fallOfLeader() -> (any Headline)? {
    if let restarts = restartsInTurn() { return restarts }
    let grave = episodes.falls.filter { !$0.wasOutlived }
    // What a run ends with matters most.
    if let last = grave.last, last.next == nil, last.outage.isDown, grave.count > 1,
      (facts.end - last.outage.stretch.from).microseconds * 5 > run.length.microseconds
    {
      return LeaderFalls(fall: last)
    }
    guard let fall = grave.first(where: { $0.next != nil }) ?? grave.first else { return nil }
    return fall.next == nil && fall.outage.kind == .pause ? nil : LeaderFalls(fall: fall)
  }

  func returningNode() -> (any Headline)? {
    episodes.returns.first.map { first in
      let wasReplaced = episodes.divisions.contains {
        $0.rival == first.deposed && $0.leader?.node == first.node
      }
      return NodeReturns(returning: first, wasReplaced: wasReplaced)
    }
  }

  func rivalLeaders() -> (any Headline)? {
    if let most = mostLeaders, Set(most.terms).count == most.terms.count { return LeadAtOnce(overlap: most) }
    if let division = episodes.divisions.first(where: { $0.rival != nil }), let old = division.leader,
      let new = division.rival,
      // Before a window another may have taken over already.
      !division.cut.stretch.isEarlier || facts.isImported || old.staleFrom ?? .never >= new.stretch.from
    {
      return election(of: new, beside: old, behind: division.cut)
    }
    guard let overlap = facts.overlaps.first, overlap.terms.first != overlap.terms.last else { return nil }
    if let takeover = onlyTakeover { return TakesOverBehindCut(takeover: takeover) }
    // That news of an election needs a moment is no lesson where leaders come and go.
    if facts.leaderships.count > 2, !isLasting(overlap) { return nil }
    let elected = facts.leaderships.first {
      $0.node == overlap.leaders.last && $0.stretch.from == overlap.stretch.from && !$0.stretch.isFromStart
    }
    return elected.flatMap { replacement(by: $0, after: overlap) } ?? StillLeads(overlap: overlap, elected: elected)
  }

  /// Where a leader is cut off for ten times as long as it overlaps with a successor that stands during the cut and wins after
  /// the heal: the cut is the lesson then.
  private func replacement(by new: Leadership, after overlap: Overlap) -> RivalElected? {
    guard isAboutIncidents, let stood = facts.elections.first(where: { $0.term == new.term })?.start,
      let division = episodes.divisions.first(where: { $0.cut.stretch.holds(at: stood) && !$0.reachesMajority }),
      let old = division.leader, old.node == overlap.leaders[0],
      division.cut.stretch.length > overlap.stretch.length * 10
    else { return nil }
    return election(of: new, beside: old, behind: division.cut)
  }

  private func election(of new: Leadership, beside old: Leadership, behind cut: Cut) -> RivalElected {
    let keepsSome = [cut.stretch.from, new.stretch.from].allSatisfy { instant in
      facts.reach(of: old.node, at: instant).contains { !cut.sides.joined().contains($0) }
    }
    let stop = facts.unwritable.first { stop in
      isAboutIncidents && !facts.isImported && !stop.isOpen && stop.from == cut.stretch.from
        && new.stretch.from < stop.to && stop.to < new.stretch.to
        && facts.writable.contains { $0.stretch.from == stop.to && $0.term == new.term }
    }
    return RivalElected(
      old: old, new: new, cut: cut, isPartial: cut.provenance == .logged && keepsSome,
      stop: stop.map { Vacancy($0, isOfWrites: true) })
  }

  /// No node reached a majority, whoever held itself to be the leader.
  func lostMajority() -> (any Headline)? {
    guard majority.isKnown, facts.hasRoles else { return nil }
    // Where nothing could commit for longer for other reasons, those are the lesson.
    let longest = facts.unwritable.filter { !$0.isStartUp }.map(\.length).max() ?? .zero
    guard let lost = facts.lostMajority, lost.longest.stretch.length * 2 > longest else { return nil }
    // Who has not managed to elect anybody with a majority does not fail for want of one.
    let inVain = facts.elections.count { $0.start < lost.longest.stretch.from }
    if facts.leaderships.isEmpty, inVain > 3 { return nil }
    let lapse = lost.longest.stretch
    let around = facts.unwritable.first { $0.from <= lapse.from && lapse.to <= $0.to && !$0.isStartUp && !$0.isOpen }
    let isTold = facts.dialect.strip?.asks == .writer && !facts.isImported && lost.count == 1
    let cost = around.flatMap { isTold && $0.length * 50 > lapse.length * 51 ? Vacancy($0, isOfWrites: true) : nil }
    return MajorityLost(standstill: lost.longest, isLongest: lost.count > 1, cost: cost)
  }

  /// A run that ends with nobody at whom a write could commit.
  func standstill() -> (any Headline)? {
    // Of a part in which nobody could, it is not seen what that began with.
    if majority.isKnown, facts.hasRoles, !run.isWhole, facts.writable.isEmpty, facts.unwritable.count == 1,
      !facts.unwritable[0].isStartUp
    {
      return NoWrites(time: Vacancy(facts.unwritable[0], isOfWrites: true))
    }
    guard majority.isKnown, let standstill = facts.lastStandstill,
      standstill.stretch.length.microseconds * 10 > run.length.microseconds
    else { return leadWithoutService() }
    let fallen = facts.triggers(of: [standstill.stretch])[0].fallen
    let deposed = fallen.flatMap { $0.isDeposed && standstill.cause == .leader($0.node) ? $0 : nil }
    return NothingCommits(standstill: standstill, deposed: deposed)
  }

  /// That its leader could commit all the time is no good news where no client is served.
  private func leadWithoutService() -> (any Headline)? {
    guard facts.leaderships.count == 1, facts.unwritable.allSatisfy(\.isStartUp) else { return nil }
    if let last = facts.lastService { return ServesNoMore(leadership: facts.leaderships[0], last: last) }
    return facts.gapUnderAbleLeader.flatMap(servesNobody)
  }

  /// Nodes that came back from behind a cut, had only asked whether they could win, and left the leader where it was.
  func preVote() -> (any Headline)? {
    guard facts.leaderships.count == 1, let leader = facts.leaderships.first, leader.stretch.isOpen,
      facts.cuts.allSatisfy({ !$0.stretch.isOpen })
    else { return nil }
    return facts.preCandidacies.prefix(Episodes.detailed).lazy.compactMap { candidacy -> DeposesNobody? in
      guard let cut = episodes.cut(parting: candidacy.node, from: leader, at: candidacy.start),
        leader.stretch.from < cut.stretch.from
      else { return nil }
      return DeposesNobody(candidacy: candidacy, cut: cut)
    }.first
  }

  /// Members that joined or left while nobody who takes part fell.
  func membersChanged() -> (any Headline)? {
    let changes = facts.membershipChanges
    let left = Set(changes.flatMap(\.left))
    guard !changes.isEmpty, facts.cuts.isEmpty, facts.outages.allSatisfy({ $0.kind == .stop && left.contains($0.node) })
    else { return nil }
    return MembersChanged(changes: Array(changes), leader: facts.leaderships.count == 1 ? facts.leaderships.first : nil)
  }

  func keptLeading() -> (any Headline)? {
    guard facts.leaderships.count == 1, let leader = facts.leaderships.first,
      let division = episodes.divisions.first, leader.stretch.isOpen, division.leader?.node == leader.node,
      division.partsLeader
    else { return nil }
    // It may have been elected because of the cut.
    if let earliest = division.cut.stretch.begins?.lowerBound, earliest < leader.stretch.from { return nil }
    return LeadsThroughCuts(
      division: division, leader: leader, majority: episodes.majority(of: leader.node, at: division.cut.stretch.from),
      cuts: Count("cuts", facts.cuts.count), nodes: Count("nodes", facts.nodes.count))
  }

  /// Leaders that change again and again without a crash or a cut.
  func manyLeaders() -> (any Headline)? {
    // Who is paused for all that is seen of its lead leads nobody.
    let asleep = facts.outages.filter { $0.kind == .pause && $0.stretch.isEarlier }
    let awake = facts.leaderships.filter { lead in
      !asleep.contains { $0.node == lead.node && lead.stretch.to <= $0.stretch.to }
    }
    // A lead that logs lose sight of for a while is still one.
    let leads = awake.reduce(into: [Leadership]()) { leads, next in
      if let last = leads.last, last.ending == .unseen, (last.node, last.term) == (next.node, next.term) { return }
      leads.append(next)
    }
    guard awake.count > 2, leads.count > 1 else { return nil }
    // Where the first of three has no log, what becomes of the second is all that is known.
    if awake.count == 3, leads.count == 3, leads[0].ending == .unseen, deposedLeader() != nil { return nil }
    let deaf = facts.elections.filter { $0.isWon && ($0.candidacies.first?.missed ?? 0) > 0 }.count
    let partial =
      facts.cuts.count > Episodes.detailed ? [] : facts.cuts.filter { !$0.isComplete(among: facts.nodes.count) }
    let usurpers = zip(facts.leaderships, facts.leaderships.dropFirst()).count { old, new in
      guard !partial.isEmpty, let election = facts.elections.first(where: { $0.term == new.term }),
        let stood = election.candidacies.first(where: { $0.node == new.node })?.start
      else { return false }
      return old.stretch.to > stood
        && partial.contains { $0.stretch.holds(at: stood) && $0.separates(old.node, from: new.node) }
    }
    return ManyLeaders(
      leaderships: leads, run: run, deaf: Count("elections after lost heartbeats", deaf),
      usurpers: usurpers > 1 && !facts.isImported ? Count("leaders cut from the one before", usurpers) : nil)
  }

  func deposedLeader() -> (any Headline)? {
    for leadership in facts.leaderships.prefix(Episodes.detailed) {
      guard case .steppedDown(_, let id?) = leadership.ending else { continue }
      let message = facts.message(id)
      guard message.source != leadership.node else { continue }
      if let handover = facts.handovers.first(where: {
        $0.node == leadership.node && leadership.stretch.covers($0.at) && $0.successor == message.source
      }) {
        return HandsOver(handover: handover, election: election(after: handover))
      }
      let isOutlived = facts.leaderships.contains { other in
        other.term > leadership.term && other.stretch.from <= leadership.stretch.to
      }
      if isOutlived { continue }
      let candidacy = facts.elections.flatMap(\.candidacies).first { one in
        one.node == message.source && leadership.stretch.covers(one.start) && one.missed > 0 && one.timedOut
      }
      let raised = facts.elections.first { $0.term == facts.newestTerm(in: id) }
      let isOwn = raised?.candidacies.contains { $0.node == message.source } ?? true
      return LeaderDeposed(
        leadership: leadership, election: isOwn ? nil : raised, message: message,
        missed: candidacy.map { Count("lost heartbeats", $0.missed) })
    }
    return nil
  }

  /// Nodes that fail while the leader goes on.
  func otherFaults() -> (any Headline)? {
    guard facts.leaderships.count == 1, let leader = facts.leaderships.first, leader.stretch.isOpen else { return nil }
    let during = facts.outages.filter { outage in
      outage.node != leader.node && outage.stretch.from >= leader.stretch.from && !outage.stretch.isEarlier
    }
    if during.isEmpty || facts.outages.contains(where: { $0.node == leader.node }) { return nil }
    // That it goes on leading would hide that it does so in vain.
    let standstills = facts.unwritable.filter { !$0.isStartUp }
    if standstills.contains(where: { $0.length * 20 > run.length }), !facts.isImported {
      return timeWithoutWrites(standstills)
    }
    return LeadsOn(leadership: leader, outages: during, disks: during.compactMap(failingDisk))
  }

  /// What is found wrong with the disk of a node while it is down, or had filled it before.
  private func failingDisk(in outage: Outage) -> DiskFault? {
    facts.diskFaults.first { fault in
      fault.node == outage.node && [.torn, .corrupt, .dropped].contains(fault.kind) && outage.stretch.covers(fault.at)
    } ?? facts.fullDisk(behind: outage)
  }

  /// For a good part of the run the logs do not tell who leads: no calm that they tell of is the lesson then.
  func untoldLead() -> (any Headline)? {
    let longest = facts.leaderUnknown.filter {
      !$0.isStartUp && $0.from > facts.leaderships.first?.stretch.from ?? facts.end
    }.max { $0.length < $1.length }
    guard let longest, longest.length.microseconds * 5 > run.length.microseconds else { return nil }
    return LeaderUntold(lead: UntoldLead(longest))
  }

  func steadyLeader() -> (any Headline)? {
    guard let leader = facts.leaderships.first, facts.leaderships.count == 1, leader.stretch.isOpen,
      leader.stretch.isFromStart, facts.leaderless.isEmpty
    else { return nil }
    return stall(of: leader) ?? LeadsThroughout(leadership: leader, run: run, begins: unsureBeginning(of: leader))
  }

  /// Nil unless faults, or nodes that recover, leave the only leader no quorum for some time.
  func stall(of leader: Leadership) -> (any Headline)? {
    let recoveries = facts.recoveries(stalling: leader.node)
    guard recoveries.isEmpty else { return LeadsTheRecovering(leadership: leader, recoveries: recoveries) }
    return facts.anyWeakness.map { LeadsTooFew(leadership: leader, weakness: $0, run: run) }
  }

  func passingLead() -> (any Headline)? {
    let leads = facts.leaderships
    guard leads.count == 2, leads[0].node != leads[1].node, !leads[0].stretch.isOpen, !leads[1].stretch.isEarlier,
      !leads[1].stretch.mayBeginLater
    else { return nil }
    return LeadPasses(old: leads[0], new: leads[1])
  }

  /// Between when a lead began that is stamped before what is told, if that may have been later. O(events).
  private func unsureBeginning(of lead: Leadership) -> ClosedRange<Instant>? {
    guard facts.isImported, lead.stretch.isEarlier else { return nil }
    let state = facts.timeline.events.lastIndex { $0.kind == .state && $0.node == lead.node && $0.time < facts.begin }
    return state.flatMap(facts.timeline.bounds(ofEvent:)).flatMap { $0.upperBound > facts.begin ? $0 : nil }
  }
}
