import Facts
import Timelines

// A long run with a few faults: one remark on each, with what it costs.

extension Story {
  /// One more than there may be faults; and so many leave no room for what the lanes show by themselves.
  private static let mostInChronicle = (all: 8, atEase: 5)

  func costOfFaults() -> (any Headline)? {
    guard let chronicle = episodes.chronicle else { return nil }
    if let weakness = chronicle.weakness {
      return FaultsWeakenLeaders(outages: facts.outages, cuts: facts.cuts, weakness: weakness)
    }
    // Where the one cut costs nothing and its heal does, that is the lesson.
    if facts.faults.count == 1, !episodes.returns.isEmpty, chronicle.standstills(of: .end) == chronicle.standstills {
      return nil
    }
    guard chronicle.standstills.isEmpty else {
      return FaultsCost(outages: facts.outages, cuts: facts.cuts, standstills: chronicle.standstills)
    }
    guard facts.leaderships.count == 1, let leader = facts.leaderships.first, leader.stretch.isOpen else { return nil }
    return FaultsCostNothing(outages: facts.outages, cuts: facts.cuts, leadership: leader)
  }

  /// Why restarts do not end a standstill.
  func recoveryRemarks() -> [Draft] {
    let all = facts.slowRecoveries
    guard let last = all.max(by: { $0.stretch.from < $1.stretch.from }) else { return [] }
    let alike = all.filter { $0.stretch.isOpen == last.stretch.isOpen && $0.stretch.to > last.stretch.from }
    return [Draft(BackButRecovering(recoveries: alike), at: last.stretch.from, node: last.node, Weight.Step.fault)]
  }

  /// Every fault, and as far as there is room what else comes of them.
  func remarks(in chronicle: Chronicle) -> [Draft] {
    let heals = episodes.awakenings(in: chronicle).map {
      Draft(HealEndsLead(awakening: $0), at: $0.old.stretch.to, node: $0.old.node, Weight.heal(0))
    }
    // Two cuts may make one node deaf.
    var deposed: Set<Leadership> = []
    let disruptions = facts.cuts.compactMap(episodes.disruption).filter { deposed.insert($0.deposed[0]).inserted }.map {
      Draft(DeafDepose(disruption: $0), at: $0.deposed[0].stretch.to, node: $0.deposed[0].node, Weight.heal(0))
    }
    let others = depositions(in: chronicle).filter { other in !heals.contains { $0.at == other.at } }
    let outages = facts.outages.map { outage in
      Draft(remark(on: outage, in: chronicle), at: outage.stretch.from, node: outage.node, Weight.chronicled)
    }
    let rivalries = rivalries()
    var named = (outages + heals + rivalries).compactMap(successor)
    let recoveries = recoveries(in: chronicle, besides: named)
    named += recoveries.compactMap(successor)
    let faults = outages + episodes.divisions.indices.map { remark(onCut: $0, in: chronicle, besides: named) }
    // That a majority is back, the row above the lanes says too.
    let (returns, elections) = (
      recoveries.filter { $0.sentence is MajorityIsBack }, recoveries.filter { $0.sentence is LeadsAfterHeal }
    )
    let costs = recoveryRemarks() + serviceRemarks() + overwritingRemarks().prefix(1)
    let turns = disruptions + heals + others + elections + rivalries + costs + returns
    let told = Array((withLapses(faults) + turns).prefix(Self.mostInChronicle.all))
    let attempts = facts.cuts.compactMap(remark(onIsolationBy:)).prefix(
      max(Self.mostInChronicle.atEase - told.count, 0))
    return inOrderOfEvents(told + attempts + noteRemarks())
  }

  /// The new leader that a remark names.
  private func successor(in draft: Draft) -> Leadership? {
    switch draft.sentence {
    case let fall as IsSucceeded: fall.fall.next
    case let heal as HealEndsLead: heal.awakening.next
    case let heal as LeadsAfterHeal: heal.next
    case let back as MajorityIsBack: back.next
    case is SeveralLead: facts.leaderships.first { $0.node == draft.node && $0.stretch.from == draft.at }
    default: nil
    }
  }

  /// The times without any majority that are long enough for an election.
  private var lapses: [Standstill] {
    let least = episodes.chronicle?.aftermath ?? .zero
    return facts.lapsesOfMajority.filter { $0.stretch.length * 2 > least }
  }

  /// The remarks on faults, of which the last one at the beginning of each lapse tells it, unless it says for how long the cut stops writes.
  private func withLapses(_ faults: [Draft]) -> [Draft] {
    lapses.reduce(into: faults) { faults, lapse in
      guard let place = faults.lastIndex(where: { $0.at == lapse.stretch.from }),
        !(faults[place].sentence is CutStopsWrites)
      else { return }
      let remark = faults[place].sentence
      let outage = (remark as? OutageStopsWrites)?.outage ?? (remark as? OutagePasses)?.outage
      faults[place].sentence = TakesMajority(
        fault: outage.map { GoesDown(outage: $0, hasLeft: false) } ?? remark, lapse: lapse)
    }
  }

  /// With the standstills that are put down to it.
  ///
  /// - Parameter named: the new leaders of which other remarks tell.
  private func remark(onCut index: Int, in chronicle: Chronicle, besides named: [Leadership]) -> Draft {
    let (division, cut) = (episodes.divisions[index], episodes.divisions[index].cut)
    let place = facts.cuts.count > 1 ? Count("cuts until this one", index + 1) : nil
    var draft = remark(on: division, place, Weight.chronicled)
    // It is the shorter wording, and leaves room for what the cut costs.
    if cut.oneWay || !majority.isKnown || place != nil, division.leader != nil, !division.reachesMajority {
      draft.sentence = LeaderIsLeft(division: division, place: place, nodes: Count("nodes", facts.nodes.count))
    }
    // That nobody leads at its first instant says nothing of the seconds that it lasts.
    if draft.sentence is NetworkCut { draft.sentence = NetworkCut(cut: cut, place: place, isLeaderless: false) }
    let vacancies = chronicle.standstills(of: .cut(cut))
    if !vacancies.isEmpty {
      let next = vacancies.count == 1 ? leader(ending: vacancies[0].stretch, besides: named) : nil
      draft.sentence = CutStopsWrites(cut: draft.sentence, vacancies: vacancies, next: next)
    } else if draft.sentence is NetworkCut {
      draft.sentence = withUnharmedLeader(draft.sentence, during: cut.stretch)
    }
    return draft
  }

  /// The lead that begins as a standstill ends, unless it is among those that are `named`.
  private func leader(ending standstill: Stretch, besides named: [Leadership]) -> Leadership? {
    facts.leaderships.first { $0.stretch.from == standstill.to && !named.contains($0) }
  }

  /// What ends a standstill: a heal that deposes nobody and brings a leader of which no other remark tells, or the end of a fault that makes a majority again.
  private func recoveries(in chronicle: Chronicle, besides named: [Leadership]) -> [Draft] {
    let heals = episodes.electionsAtHeals(in: chronicle).filter { !named.contains($0.next) }
    let told = heals.map(\.cut) + episodes.awakenings(in: chronicle).map(\.cut)
    let returns = lapses.compactMap { lapse -> Draft? in
      let end = lapse.stretch.to
      let (outage, cut) = (facts.outages.first { $0.stretch.to == end }, facts.cuts.last { $0.stretch.to == end })
      // Where nobody counts votes, a node that has forgotten all may have no part for some time.
      if !majority.isKnown, outage?.isDown == true { return nil }
      // Cuts that end together are one heal.
      guard !lapse.stretch.isOpen, facts.outages.count(where: { $0.stretch.to == end }) == (cut == nil ? 1 : 0),
        !told.contains(where: { $0.stretch.to == end }), !facts.cuts.contains(where: { $0.stretch.from == end })
      else { return nil }
      let standstill = chronicle.standstills.first { $0.stretch.holds(at: end) }?.stretch
      let next = standstill.flatMap { leader(ending: $0, besides: named + heals.map(\.next)) }
      let isSoon = next.map { $0.stretch.from - end <= chronicle.aftermath * 2 } ?? false
      let remark = MajorityIsBack(outage: outage, cut: cut, lapse: lapse, next: isSoon ? next : nil)
      return Draft(remark, at: end, node: outage?.node, Weight.heal(0))
    }
    return heals.map { Draft(LeadsAfterHeal(cut: $0, next: $1), at: $0.stretch.to, Weight.heal(0)) } + returns
  }

  /// The messages that end a lead, and with it the writes, after the end of a fault; those of the deaf are told together.
  private func depositions(in chronicle: Chronicle) -> [Draft] {
    let disrupted = facts.cuts.compactMap(episodes.disruption).flatMap(\.deposed)
    return chronicle.standstills(of: .end).compactMap { vacancy in
      guard let lead = facts.leaderships.first(where: { vacancy.stretch.holds(at: $0.stretch.to) }),
        case .steppedDown(_, let message?) = lead.ending, !disrupted.contains(lead)
      else { return nil }
      let remark = StepsDownOnMessage(leadership: lead, message: facts.message(message))
      return Draft(remark, at: lead.stretch.to, node: lead.node, Weight.heal(0))
    }
  }

  /// Where a second leader is elected while the first is paused or cut from it.
  private func rivalries() -> [Draft] {
    facts.overlaps.compactMap { overlap in
      guard let old = overlap.leaders.first, let new = overlap.leaders.last, Set(overlap.terms).count > 1,
        !facts.reach(of: old, at: overlap.stretch.from).contains(new)
      else { return nil }
      return Draft(
        SeveralLead(overlap: overlap), at: overlap.stretch.from, node: new, Weight.severalLead(0, isLasting: true))
    }
  }

  private func remark(on outage: Outage, in chronicle: Chronicle) -> any Remark {
    if let fall = episodes.falls.first(where: { $0.outage == outage }), !fall.wasOutlived, fall.next != nil {
      return IsSucceeded(fall: fall)
    }
    if let vacancy = chronicle.standstills(of: .outage(outage)).first {
      return OutageStopsWrites(outage: outage, vacancy: vacancy)
    }
    if facts.isCutShort(outage) { return GoesDown(outage: outage, hasLeft: false) }
    return withUnharmedLeader(OutagePasses(outage: outage), during: outage.stretch)
  }

  /// The remark with the node that leads all that time and keeps its majority; unchanged where there is none.
  func withUnharmedLeader(_ remark: any Remark, during fault: Stretch) -> any Remark {
    func outlasts(_ stretch: Stretch) -> Bool { stretch.from < fault.from && fault.to <= stretch.to }
    let writer = facts.writable.first { outlasts($0.stretch) }
    let leads = facts.leaderships.filter { $0.stretch.from < fault.to && fault.from < $0.stretch.to }
    let lead = leads.first { lead in
      guard outlasts(lead.stretch) else { return false }
      if majority.isKnown { return lead.node == writer?.node }
      return leads.count == 1 && facts.timesWithQuorum(of: lead.node).contains(where: outlasts)
    }
    guard let lead, facts.hasFixedVoters, !facts.hasDeadLink(lead.node, at: fault.from) else { return remark }
    return DoesNoHarm(
      fault: remark, leadership: lead, writer: majority.isKnown ? writer : nil,
      company: Company(of: lead.node, at: fault.from, in: facts), nodes: Count("nodes", facts.nodes.count))
  }

  /// At the attempt in the middle, clear of the remarks on the cut and on its end.
  private func remark(onIsolationBy cut: Cut) -> Draft? {
    guard let isolation = episodes.isolation(by: cut) else { return nil }
    let attempts = isolation.candidacies.sorted { $0.start < $1.start }
    let middle = attempts[attempts.count / 2]
    return Draft(StandInVain(isolation: isolation), at: middle.start, node: middle.node, Weight.standsInVain)
  }
}
