import Dialects
import Facts
import Timelines

// Elections without votes: whoever comes out on top says so itself, and there is no majority that could be lost.

extension Story {
  /// Whether somebody leads without having been elected.
  var hasOffices: Bool { facts.hasRoles && !words.dialect.capabilities.hasVotes }

  /// Whether the office is a lock, which a node with a part of its own hands out: two that hold it are what it is there to prevent.
  var isOfLock: Bool { hasOffices && !facts.keepsLog && facts.dialect.messages.contains { $0.sender != nil } }

  /// Who led, who led at once with whom, and when nobody did: the longest of them is what mattered.
  func office() -> (any Headline)? {
    guard hasOffices else { return nil }
    if let weakness = facts.weakness {
      return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
    }
    if isOfLock, let shared = episodes.sharedLeads.max(by: { $0.stretch.length < $1.stretch.length }) {
      return OfficeShared(shared: shared, peak: nil)
    }
    let gaps = facts.leaderless.filter { !$0.isStartUp || facts.leaderships.isEmpty }
    let gap = gaps.max { $0.length < $1.length }
    if let gap, gap.isOpen, gap.length.microseconds * 10 > run.length.microseconds {
      if !run.isWhole, let fall = episodes.falls.first(where: { $0.outage.stretch.from == gap.from && $0.next == nil })
      {
        return LeaderFalls(fall: fall)
      }
      // One that gives up for want of a quorum has been of no use since the fault.
      if isAboutIncidents, let weakness = facts.anyWeakness,
        weakness.stretches.contains(where: { $0.isOpen && $0.from < gap.from && !gap.isStartUp })
      {
        return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
      }
      return OfficeEmpty(vacancy: Vacancy(gap), messages: facts.shown == nil && gap.isStartUp ? facts.messages : nil)
    }
    let leads = episodes.sharedLeads
    let shared = leads.max { $0.stretch.length < $1.stretch.length }
    // However long the run is, a gap or an overlap of a moment is no lesson beside a long time without a majority.
    if hasFewIncidents, let moment = [gap?.length, shared?.stretch.length].compactMap(\.self).max(),
      let weakness = facts.anyWeakness,
      weakness.stretches.contains(where: { $0.length > moment * (run.isWhole ? 10 : 5) })
    {
      return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
    }
    // Leaders that have no quorum may part a long standstill into gaps, of which none says how long that is.
    if let gap, let weakness = facts.anyWeakness,
      weakness.stretches.contains(where: { long in
        long.length * 2 > gap.length * 3 && gaps.count { long.covers($0.from) && long.covers($0.to) } > 1
      })
    {
      return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
    }
    // Two at once are what any cut brings; three are the rarer lesson.
    if leads.allSatisfy({ $0.leaders.count < 3 }), let cost = costOfSeveralIncidents(gaps) { return cost }
    if let shared, shared.stretch.length > gap?.length ?? .zero {
      let more = leads.filter {
        $0.leaders.count > shared.leaders.count && $0.stretch.length * 10 > shared.stretch.length
      }
      return OfficeShared(
        shared: shared, peak: more.max { ($0.leaders.count, $0.stretch.length) < ($1.leaders.count, $1.stretch.length) }
      )
    }
    if let gap {
      let fall = episodes.falls.first { $0.outage.stretch.from == gap.from && $0.next != nil }
      // The fall of one that has long lost its majority is not why another takes over.
      if isAboutIncidents, fall != nil, let weakness = facts.anyWeakness,
        weakness.stretches.contains(where: { $0.covers(gap.from) && $0.isWellUnderWay(at: gap.from) })
      {
        return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
      }
      if let awaited = officeAwaitsReturn(in: gap) { return awaited }
      if gaps.count == 1, gap.isEarlier, !facts.isImported, !gap.isOpen,
        let new = facts.leaderships.first(where: { $0.stretch.from == gap.to }), new.stretch.isOpen
      {
        return OfficeFilled(leadership: new, vacancy: Vacancy(gap))
      }
      if gaps.count == 1, let deposed = deposedFromBehindCut() { return deposed }
      if gaps.count == 1, shared == nil, let passed = officePassed(in: gap, after: fall) { return passed }
      let isLongest = gaps.count > 1 && gaps.allSatisfy { $0 == gap || $0.lengths.upperBound <= gap.lengths.lowerBound }
      let empty = OfficeEmpty(vacancy: Vacancy(gap), isLongest: isLongest)
      guard let fall, let next = fall.next else {
        // One that steps down for want of a quorum has been of no use before: the row above the lanes counts from then.
        guard isAboutIncidents, let weakness = facts.anyWeakness,
          weakness.stretches.contains(where: { $0.from < gap.from && $0.covers(gap.to) })
        else { return empty }
        return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
      }
      let again = facts.leaderships.first { $0.node == fall.outage.node && $0.stretch.from > next.stretch.from }
      // Who led in between is told where the next leader keeps the lead until then.
      if let again, next.node != again.node, again.stretch.from <= next.stretch.to, !next.stretch.isOpen,
        again.term >= next.term
      {
        return OfficeReclaimed(fall: fall, again: again)
      }
      // The first to claim the office has not succeeded where a rival comes and outlasts it.
      let isOutlasted = facts.leaderships.contains {
        next.stretch.holds(at: $0.stretch.from) && next.stretch.to < $0.stretch.to && next.stretch.length < gap.length
      }
      return isOutlasted ? empty : LeaderFalls(fall: fall)
    }
    guard let first = facts.leaderships.first else { return nil }
    // No gap follows it only because no log tells who leads then.
    if facts.leaderships.count == 1, !first.stretch.isOpen, let untold = untoldLead() { return untold }
    if let step = milestone() { return step }
    // Equal commands that a backup has passed on cannot be told apart, and would be missing from the count.
    let areAllKnown =
      (run.isWhole || facts.requests.count == facts.commitments.count)
      && episodes.commands.count == facts.commitments.count
    if first.stretch.isFromStart, areAllKnown, let committed = replication() { return committed }
    if let new = facts.leaderships.first(where: { !$0.stretch.isFromStart }) {
      // A number that only counts the leads has beaten no other.
      let hasRivals = facts.timeline.messages.contains { $0.term.isKnown && $0.term > Term(0) && $0.term < new.term }
      return OfficeTaken(leadership: new, highest: hasRivals ? HighestTerm(new.term, in: facts) : nil)
    }
    // One that is paused holds itself to be in office, too.
    let awake = facts.leaderships.filter { lead in !facts.outages.contains { $0.node == lead.node } }
    guard awake.count <= 1, let only = facts.leaderships.count == 1 ? first : awake.first, only.stretch.to == facts.end
    else {
      return nil
    }
    return stall(of: only) ?? LeadsThroughout(leadership: only, run: run)
  }

  /// What a few faults cost in all, where that is half as much again as the worst of them does.
  private func costOfSeveralIncidents(_ gaps: [Stretch]) -> (any Headline)? {
    guard isAboutIncidents, facts.faults.count > 1, facts.hasFaultsAmongPrimaries else { return nil }
    let weakness = facts.anyWeakness
    let stretches = weakness?.stretches ?? gaps
    guard let longest = stretches.map(\.length).max(), stretches.map(\.length).reduce(.zero, +) * 2 > longest * 3,
      stretches.allSatisfy({ stretch in !stretch.isOpen && facts.faults.contains { $0.covers(stretch.from) } })
    else { return nil }
    guard let weakness else {
      return FaultsCost(outages: facts.outages, cuts: facts.cuts, standstills: gaps.map { Vacancy($0) })
    }
    return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
  }

  /// Where a leader keeps its majority through the only fault, a cut, and a node from behind that deposes it afterwards.
  private func deposedFromBehindCut() -> LeaderDeposed? {
    guard hasFewIncidents, facts.faults.count == 1, let division = episodes.divisions.first, division.reachesMajority,
      facts.supermajority == nil, var lesson = deposedLeader() as? LeaderDeposed, lesson.leadership == division.leader,
      division.cut.stretch.to <= lesson.leadership.stretch.to
    else { return nil }
    if isDeposed(lesson.leadership, by: lesson.message, fromBehind: division.cut) { lesson.cut = division.cut }
    guard lesson.cut != nil || division.cut.separates(lesson.leadership.node, from: lesson.message.source) else {
      return nil
    }
    return lesson
  }

  /// Where a node that has not led is down for most of a gap, which ends right after its restart: the fall of the leader does not say why it is so long.
  private func officeAwaitsReturn(in gap: Stretch) -> (any Headline)? {
    guard !facts.isImported, !gap.isOpen else { return nil }
    let awaited = facts.outages.last { outage in
      let down = outage.stretch
      return outage.isDown && outage.ledTerm == nil && down.to < gap.to && (gap.to - down.to) * 10 < gap.length
        && down.length * 2 > gap.length
    }
    return awaited.map { OfficeAwaitsReturn(vacancy: Vacancy(gap), outage: $0) }
  }

  /// Where the only two leaders follow each other, and the dialect has words for how the second begins.
  private func officePassed(in gap: Stretch, after fall: Fall?) -> (any Headline)? {
    guard facts.leaderships.count == 2, let old = facts.leaderships.first, let new = facts.leaderships.last,
      old.stretch.to == gap.from, new.stretch.from == gap.to, old.node != new.node, let step = step(beginning: new),
      tells(step) == .headline
    else { return nil }
    if fall == nil { guard case .steppedDown = old.ending else { return nil } }
    let lesson = OfficePassed(old: old, outage: fall?.outage, vacancy: Vacancy(gap), step: step)
    return lesson.title(in: words) == nil ? nil : lesson
  }

  /// Whether a log says that a node takes over, and no remark tells it: by its election, or beside the leader of an older term.
  private func isUnexplained(_ lead: Leadership) -> Bool {
    facts.isImported && lead.stretch.begins == nil && lead != facts.leaderships.first
      && !facts.overlaps.contains { $0.stretch.from == lead.stretch.from && lead.term.isKnown }
      && !facts.elections.contains { $0.term == lead.term && $0.isWon }
  }

  /// Who came to lead without an election that is told; of many the first, and those beside another leader.
  func officeRemarks() -> [Draft] {
    facts.leaderships.prefix(Episodes.detailed).enumerated().compactMap { index, leadership in
      guard !leadership.stretch.isFromStart, hasOffices || isUnexplained(leadership) else { return nil }
      let remark = takingOffice(leadership)
      return Draft(
        remark, at: leadership.stretch.from, node: leadership.node,
        Weight.takesOffice(index, isShared: remark.overlap != nil))
    }
  }

  func takingOffice(_ leadership: Leadership) -> TakesOffice {
    let overlap = facts.overlaps.first {
      $0.stretch.from == leadership.stretch.from && $0.leaders.contains(leadership.node)
    }
    // A window does not say what a node had led before it.
    let fall = (facts.earlierOutages + facts.outages).first {
      $0.node == leadership.node && $0.stretch.to == leadership.stretch.from && $0.ledTerm == leadership.term
    }
    let outage = facts.outages.first { $0.node == fall?.node && $0.stretch.to == fall?.stretch.to }
    return TakesOffice(leadership: leadership, overlap: overlap, outage: outage, step: step(beginning: leadership))
  }
}
