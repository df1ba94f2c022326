import Dialects
import Facts
import Timelines

extension Story {
  // MARK: Cuts

  func cutRemarks() -> [Draft] {
    var drafts: [Draft] = []
    for (index, division) in episodes.divisions.prefix(3).enumerated() {
      let place = facts.cuts.count > 1 ? Count("cuts until this one", index + 1) : nil
      if !division.cut.stretch.isEarlier { drafts.append(withLapse(remark(on: division, place, Weight.cut(index)))) }
      drafts += remarks(onHealOf: division, place, Weight.heal(index))
    }
    if facts.cuts.count > 3 {
      let more = MoreCuts(cuts: Count("more cuts", facts.cuts.count - 3))
      drafts.append(Draft(more, at: facts.cuts[3].stretch.from, Weight.moreFaults))
    }
    return drafts
  }

  /// The same remark on a cut, which says so where that leaves no node a majority. One that counts whom a leader reaches stays as it is.
  private func withLapse(_ draft: Draft) -> Draft {
    guard facts.hasOneLog, !facts.isImported, facts.faults.count <= Episodes.detailed, facts.supermajority == nil,
      facts.shown == nil, var cut = draft.sentence as? NetworkCut
    else { return draft }
    cut.lapse = facts.lapsesOfMajority.first { $0.stretch.from == draft.at }
    return Draft(cut, at: draft.at, draft.weight)
  }

  func remark(on division: Division, _ place: Count?, _ weight: Int) -> Draft {
    let (cut, at) = (division.cut, division.cut.stretch.from)
    // Where no strip asks who leads, whom a leader reaches is not known: in a ring only the next node.
    // Of nodes on no side of a cut that is inferred nothing is known.
    let isKnown = cut.provenance == .logged || cut.isComplete(among: facts.nodes.count)
    // Who holds a lock needs the store, whomever else it reaches.
    guard !cut.oneWay, let leader = division.leader, division.partsLeader, facts.dialect.strip != nil, isKnown,
      ledThroughout(leader, cut.stretch.begins), costsReach(cut, leader.node), !isOfLock,
      !division.reachesMajority || !facts.hasDeadLink(leader.node, at: at)
    else {
      // Proposers come and go; only where one leads is it news that nobody does.
      let expectsLeader = facts.dialect.strip.map { [.leader, .writer].contains($0.asks) } ?? false
      let isLeaderless = episodes.leader(at: at) == nil && episodes.isLeaderless(at: at) && expectsLeader
      var remark = NetworkCut(cut: cut, place: place, isLeaderless: isLeaderless, isOfAll: facts.shown == nil)
      remark.predicament = predicament(at: cut)
      return Draft(remark, at: at, weight)
    }
    return Draft(
      LeaderCut(
        division: division, place: place, leader: leader, majority: episodes.majority(of: leader.node, at: at),
        oneWayCuts: facts.cuts.filter { $0.oneWay && $0.stretch.holds(at: at) }),
      at: at,
      node: leader.node, weight)
  }

  /// Whether it parts a leader from a node from which no earlier cut in force does.
  private func costsReach(_ cut: Cut, _ leader: NodeID) -> Bool {
    let earlier = facts.cuts.prefix { $0 != cut }.filter { $0.stretch.holds(at: cut.stretch.from) }
    return facts.nodeIDs.contains { node in
      cut.separates(leader, from: node) && !earlier.contains { $0.separates(leader, from: node) }
    }
  }

  /// Whether nobody else led at any instant at which the cut may have begun.
  private func ledThroughout(_ leader: Leadership, _ begins: ClosedRange<Instant>?) -> Bool {
    guard let begins else { return true }
    return !facts.leaderships.contains {
      $0.node != leader.node && $0.stretch.to > begins.lowerBound && $0.stretch.from < begins.upperBound
    }
  }

  private func remarks(onHealOf division: Division, _ place: Count?, _ weight: Int) -> [Draft] {
    let cut = division.cut
    guard !cut.stretch.isOpen else { return [] }
    let isReplaced = facts.cuts.contains { $0.partition != cut.partition && $0.stretch.from == cut.stretch.to }
    var told: (leader: Leadership, message: Message)?
    if let returning = division.returning {
      told = (returning.deposed, returning.message)
    } else if let leader = division.leader, case .steppedDown(_, let message?) = leader.ending,
      leader.stretch.to >= cut.stretch.to, division.rival != nil
    {
      told = (leader, facts.message(message))
    }
    if let (leader, message) = told {
      let news = HealedWithNews(
        cut: cut, leader: leader, message: message, isReplaced: isReplaced, pause: pause(ending: leader))
      return [Draft(news, at: leader.stretch.to, node: leader.node, weight)]
    }
    if facts.cuts.count == 1, !facts.isImported, let lesson = preVote() as? DeposesNobody, let leader = division.leader,
      lesson.candidacy.term == leader.term, facts.elections.allSatisfy({ $0.term <= leader.term })
    {
      return [Draft(HealedQuietly(cut: cut, candidacy: lesson.candidacy, leader: leader), at: cut.stretch.to, weight)]
    }
    let healed = Healed(cut: cut, place: place, isReplaced: isReplaced)
    return [Draft(healed, at: cut.stretch.to, weight - Weight.lessForPlainHeal)]
  }

  // MARK: Crashes, stops and pauses

  func outageRemarks() -> [Draft] {
    var drafts = recoveryRemarks()
    let recovering = drafts.flatMap { ($0.sentence as? BackButRecovering)?.recoveries ?? [] }
    let worst =
      facts.weakness?.stretches.max { $0.length < $1.length } ?? (lostMajority() as? MajorityLost)?.standstill.stretch
      ?? (facts.supermajority == nil ? nil : facts.downtime?.max { $0.length < $1.length })
    let told = toldOutages
    for (index, outage) in told.enumerated() {
      let weight = Weight.outage(index, ofLeader: outage.ledTerm != nil)
      // The one that is one too many costs as much as that of a leader.
      let isWorst = outage.stretch.from == worst?.from && !outage.stretch.isEarlier
      let hasLeft = facts.membershipChanges.last { ($0.left + $0.joined).contains(outage.node) }?.left.contains(
        outage.node)
      var falls = GoesDown(outage: outage, hasLeft: hasLeft ?? false, fullDisk: facts.fullDisk(behind: outage))
      falls.lead = lead(pausedThroughout: outage)
      // The subtitle or the lane says it, and room beside many lanes is better spent on a principle.
      falls.tellsFate =
        outage.kind != .crash || !needsExplaining || facts.isImported || facts.faults.count > 1 && !isAboutIncidents
      let isLesson = index == 0 && isBorneAlone(outage)
      let sentence =
        onlyLapse(begunBy: outage).map { TakesMajority(fault: falls, lapse: $0) }
        ?? (isLesson ? outage.stretch : quietStart(of: outage)).map { withUnharmedLeader(falls, during: $0) } ?? falls
      drafts.append(
        Draft(sentence, at: outage.stretch.from, node: outage.node, isWorst ? Weight.outage(0, ofLeader: true) : weight)
      )
      let isTold = recovering.contains { $0.node == outage.node && $0.stretch.from == outage.stretch.to }
      if !outage.stretch.isOpen, !facts.isCutShort(outage), !isTold, let back = remark(onReturnFrom: outage) {
        // That is how a lock comes to have two holders.
        let less = isOfLock && back is WakesOutlived ? 0 : Weight.lessForReturn
        drafts.append(Draft(back, at: outage.stretch.to, node: outage.node, weight - less))
      }
    }
    let rest = facts.outages.filter { !told.contains($0) }
    if !rest.isEmpty {
      drafts.append(Draft(MoreOutages(outages: rest), at: rest[0].stretch.from, Weight.moreFaults))
    }
    return drafts
  }

  /// Among many nodes and a few incidents, the time from the fall of a follower to the next beginning or end of a fault. Where a
  /// leader keeps its majority that long, the remark says so: that the node falls, its lane says too.
  private func quietStart(of outage: Outage) -> Stretch? {
    guard needsExplaining, hasFewIncidents, !facts.isImported, outage.isDown, outage.ledTerm == nil,
      !outage.isFromStart, !outage.stretch.isEarlier, words.dialect.capabilities.hasVotes,
      facts.faults.count(where: { $0.from == outage.stretch.from }) == 1
    else { return nil }
    func faults(during outage: Outage) -> Int { facts.faults.count { $0.holds(at: outage.stretch.from) } }
    // The same count is not told twice.
    let earlier = facts.outages.prefix { $0 != outage }.filter { $0.ledTerm == nil }
    guard !earlier.contains(where: { faults(during: $0) == faults(during: outage) }) else { return nil }
    let edges = facts.faults.flatMap { [$0.from, $0.to] }.filter { $0 > outage.stretch.from }
    return edges.min().map { Stretch(from: outage.stretch.from, to: $0) }
  }

  /// What a node holds itself to lead that is paused since before what is told.
  private func lead(pausedThroughout pause: Outage) -> Leadership? {
    guard pause.kind == .pause, pause.stretch.isEarlier, !facts.isImported else { return nil }
    return facts.leaderships.first { $0.node == pause.node && $0.stretch.isEarlier }
  }

  /// The time without a majority that can be the lesson, or the only one, where the node that falls is one too many. Several such times have a
  /// remark of their own. Among primaries that take turns, also that which lasts to the end.
  private func onlyLapse(begunBy outage: Outage) -> Standstill? {
    guard !outage.stretch.isFromStart, !facts.isImported, facts.shown == nil,
      facts.faults.count(where: { $0.from == outage.stretch.from }) == 1
    else { return nil }
    if hasFewIncidents, let lapse = (lostMajority() as? MajorityLost)?.standstill,
      lapse.stretch.from == outage.stretch.from
    {
      return lapse
    }
    // Where nobody votes, nothing else says why no view begins any more.
    if isAboutIncidents, facts.hasFaultsAmongPrimaries, facts.supermajority == nil,
      let last = facts.lapsesOfMajority.last,
      last.stretch.isOpen, last.stretch.from == outage.stretch.from
    {
      return last
    }
    guard outage.ledTerm == nil,
      let lapse = facts.lapsesOfMajority.first(where: { $0.stretch.from == outage.stretch.from && !$0.stretch.isOpen })
    else { return nil }
    // Where nobody votes, no other remark tells of such times.
    if isAboutIncidents, facts.supermajority == nil, let weakness = facts.anyWeakness {
      return weakness.stretches.contains { ($0.from, $0.to) == (lapse.stretch.from, lapse.stretch.to) } ? lapse : nil
    }
    let isOnly = facts.cuts.isEmpty && facts.unwritable.count { !$0.isStartUp } == 1
    return facts.dialect.strip?.asks == .writer && isOnly ? lapse : nil
  }

  /// The first four, with that of which the headline speaks among them.
  private var toldOutages: [Outage] {
    let first = facts.outages.prefix(4)
    let grave = episodes.falls.filter { !$0.wasOutlived }
    let fall = (grave.first { $0.next != nil } ?? grave.first)?.outage ?? (suspicion() as? SuspectsTheFallen)?.outage
    guard let fall, !first.contains(fall) else { return Array(first) }
    return first.prefix(3) + [fall]
  }

  /// Clocks that go wrong explain timers that run out too early or too late.
  func clockRemarks() -> [Draft] {
    // A few percent are lost in the spread of timeouts.
    let first = facts.clocks.first { $0.stretch.from > facts.begin && $0.percent.map { abs($0 - 100) >= 25 } ?? true }
    return facts.clocks.prefix(2).map {
      Draft(ClockGoesWrong(clock: $0), at: $0.stretch.from, node: $0.node, Weight.clock(isFirstGrave: $0 == first))
    }
  }

  /// The first few; where a rule is broken, the last ones before that, which may be why.
  func diskRemarks() -> [Draft] {
    let breach = facts.violations.first?.at
    let told =
      breach.map { breach in facts.diskFaults.filter { $0.at <= breach }.suffix(2) } ?? facts.diskFaults.prefix(3)
    let stalls = facts.lostFollowers.prefix(1).map {
      Draft(LacksLostEntries(follower: $0), at: $0.at, node: $0.node, Weight.disk(losesPromises: true))
    }
    let waits = facts.leaderStalls.prefix(2).map {
      Draft(LeaderStalls(stall: $0), at: $0.stretch.from, node: $0.node, Weight.disk(losesPromises: true))
    }
    return waits
      + told.map {
        Draft(DiskChanges(fault: $0), at: $0.at, node: $0.node, Weight.disk(losesPromises: $0.kind.losesWrites))
      } + stalls
  }

  /// Where it begins the longest interruption by far, and no fault prolongs that.
  func costOfStall() -> (any Headline)? {
    guard !facts.leaderStalls.isEmpty, facts.shown == nil else { return nil }
    let gaps = facts.interruptions
    guard let gap = gaps.max(by: { $0.stretch.length < $1.stretch.length }), gap.trigger.stall != nil,
      gaps.allSatisfy({ $0 == gap || $0.stretch.length * 2 < gap.stretch.length }),
      !facts.faults.contains(where: { gap.stretch.holds(at: $0.from) })
    else { return nil }
    return StallCosts(interruption: gap)
  }

  /// Leaders that make way.
  func handoverRemarks() -> [Draft] {
    facts.handoversWithoutStalls.prefix(4).enumerated().map { index, handover in
      let isAway =
        !facts.isImported
        && facts.outages.contains { $0.node == handover.successor && $0.stretch.holds(at: handover.at) }
      let sentence: any Remark = isAway ? HandsOverInVain(handover: handover) : HandsOver(handover: handover)
      return Draft(
        sentence, at: handover.at, node: handover.node,
        Weight.handover(index))
    }
  }

  /// What nodes complained of: those that complain of one thing at once are told together.
  func hindranceRemarks() -> [Draft] {
    var groups: [[Hindrance]] = []
    // Complaints come in the order of their beginnings: of each kind only the last group can still go on.
    var last: [Hindrance.Kind: (place: Int, until: Instant)] = [:]
    for hindrance in facts.hindrances where !hindrance.stretch.isEarlier {
      if let (place, until) = last[hindrance.kind], hindrance.stretch.from <= until {
        groups[place].append(hindrance)
        last[hindrance.kind] = (place, max(until, hindrance.stretch.to))
      } else {
        last[hindrance.kind] = (groups.count, hindrance.stretch.to)
        groups.append([hindrance])
      }
    }
    let ranked = groups.filter { $0[0].kind == .refusesWrites } + groups.filter { $0[0].kind != .refusesWrites }
    return ranked.prefix(4).enumerated().map { index, group in
      let weight = Weight.hindrance(index, stopsWrites: group[0].kind == .refusesWrites)
      return Draft(Complains(hindrances: group), at: group[0].stretch.from, node: group[0].node, weight)
    }
  }

  /// Who takes part and who no more.
  func memberRemarks() -> [Draft] {
    let changes = facts.membershipChanges
    let told = changes.prefix(4).enumerated().map { index, change in
      Draft(MembersChange(change: change), at: change.at, Weight.members(index))
    }
    guard let next = changes.dropFirst(4).first else { return told }
    return told + [
      Draft(
        MoreMemberChanges(changes: Count("more changes of the members", changes.count - 4)), at: next.at,
        Weight.moreFaults)
    ]
  }

  func remark(onReturnFrom outage: Outage) -> (any Remark)? {
    switch outage.kind {
    case .crash, .stop: return ComesBack(outage: outage)
    case .pause:
      guard let term = outage.ledTerm ?? lead(pausedThroughout: outage)?.term,
        let now = episodes.leader(at: outage.stretch.to), now.node != outage.node,
        facts.leaderships.contains(where: {
          $0.node == outage.node && $0.term == term && $0.stretch.to >= outage.stretch.to
        })
      else { return ComesBack(outage: outage) }
      return WakesOutlived(outage: outage, leader: now)
    }
  }

  /// The first messages lost, in a run about which little else can be said.
  func lossRemarks() -> [Draft] {
    facts.firstLosses.enumerated().compactMap { index, loss in
      let message = facts.message(loss.message)
      // Among many nodes, one message that finds a node down stands for all; so does one of many at a cut, where three would seem to be all.
      let isSaid = facts.firstLosses[..<index].filter { $0.cause == loss.cause }.contains {
        $0.cause == .down && facts.message($0.message).target == message.target
          || $0.cause == .partition && facts.messages.lost(to: .partition) > facts.firstLosses.count
      }
      if needsExplaining, isSaid { return nil }
      return Draft(MessageLost(message: message, loss: loss), at: loss.at, node: message.target, Weight.loss(index))
    }
  }
}
