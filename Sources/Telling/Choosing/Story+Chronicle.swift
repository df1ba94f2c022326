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
    guard chronicle.standstills.isEmpty else {
      return FaultsCost(outages: facts.outages, cuts: facts.cuts, standstills: chronicle.standstills)
    }
    guard facts.leaderships.count == 1, let leader = facts.leaderships.first, leader.stretch.isOpen else { return nil }
    return FaultsCostNothing(outages: facts.outages, cuts: facts.cuts, leadership: leader)
  }

  /// Every fault, and as far as there is room what else comes of them.
  func remarks(in chronicle: Chronicle) -> [Draft] {
    let outages = facts.outages.map { outage in
      Draft(remark(on: outage, in: chronicle), at: outage.stretch.from, node: outage.node, Weight.chronicled)
    }
    let faults = outages + episodes.divisions.indices.map { remark(onCut: $0, in: chronicle) }
    let heals = episodes.awakenings(in: chronicle).map {
      Draft(HealEndsLead(awakening: $0), at: $0.old.stretch.to, node: $0.old.node, Weight.heal(0))
    }
    let disruptions = facts.cuts.compactMap(episodes.disruption).map {
      Draft(DeafDepose(disruption: $0), at: $0.deposed[0].stretch.to, node: $0.deposed[0].node, Weight.heal(0))
    }
    let others = depositions(in: chronicle).filter { other in !heals.contains { $0.at == other.at } }
    let turns = disruptions + heals + others + recoveries(in: chronicle) + rivalries()
    let told = Array((faults + turns).prefix(Self.mostInChronicle.all))
    let attempts = facts.cuts.compactMap(remark(onIsolationBy:)).prefix(
      max(Self.mostInChronicle.atEase - told.count, 0))
    return inOrderOfEvents(told + attempts + noteRemarks())
  }

  /// With the standstills that are put down to it.
  private func remark(onCut index: Int, in chronicle: Chronicle) -> Draft {
    let (division, cut) = (episodes.divisions[index], episodes.divisions[index].cut)
    let place = facts.cuts.count > 1 ? Count("cuts until this one", index + 1) : nil
    var draft = remark(on: division, place, Weight.chronicled)
    if cut.oneWay || !majority.isKnown, division.leader != nil, !division.reachesMajority {
      draft.sentence = LeaderIsLeft(division: division, nodes: Count("nodes", facts.nodes.count))
    }
    // That nobody leads at its first instant says nothing of the seconds that it lasts.
    if draft.sentence is NetworkCut { draft.sentence = NetworkCut(cut: cut, place: place, isLeaderless: false) }
    let vacancies = chronicle.standstills(of: .cut(cut))
    if !vacancies.isEmpty {
      draft.sentence = CutStopsWrites(cut: draft.sentence, vacancies: vacancies)
    } else if draft.sentence is NetworkCut {
      draft.sentence = withUnharmedLeader(draft.sentence, during: cut.stretch)
    }
    return draft
  }

  /// What ends a standstill: the node that makes a majority again, or a heal that deposes nobody and brings a leader of which no other remark tells.
  private func recoveries(in chronicle: Chronicle) -> [Draft] {
    let successors =
      episodes.falls.filter { !$0.wasOutlived }.map(\.next) + episodes.awakenings(in: chronicle).map(\.next)
    let heals = episodes.electionsAtHeals(in: chronicle).filter { !successors.contains($0.next) }.map { cut, next in
      Draft(LeadsAfterHeal(cut: cut, next: next), at: cut.stretch.to, Weight.heal(0))
    }
    guard majority.isKnown, let lost = facts.lostMajority?.longest, !lost.stretch.isOpen,
      facts.faults.count(where: { $0.to == lost.stretch.to }) == 1,
      let outage = facts.outages.first(where: { $0.stretch.to == lost.stretch.to })
    else { return heals }
    let remark = MajorityIsBack(outage: outage, lostMajority: lost)
    return heals + [Draft(remark, at: lost.stretch.to, node: outage.node, Weight.heal(0))]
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
    let stretch = outage.stretch
    if let fall = episodes.falls.first(where: { $0.outage == outage }), !fall.wasOutlived, fall.next != nil {
      return IsSucceeded(fall: fall)
    }
    if let vacancy = chronicle.standstills(of: .outage(outage)).first {
      let longest = majority.isKnown ? facts.lostMajority?.longest : nil
      let lost = longest?.stretch.from == stretch.from ? longest : nil
      return OutageStopsWrites(outage: outage, vacancy: vacancy, lostMajority: lost)
    }
    // A pause that a crash ends is not woken from.
    if facts.outages.contains(where: { $0.node == outage.node && $0 != outage && $0.stretch.from == stretch.to }) {
      return GoesDown(outage: outage, hasLeft: false)
    }
    return withUnharmedLeader(OutagePasses(outage: outage), during: stretch)
  }

  /// The remark with the node that leads all that time and keeps its majority; unchanged where there is none.
  private func withUnharmedLeader(_ remark: any Remark, during fault: Stretch) -> any Remark {
    func outlasts(_ stretch: Stretch) -> Bool { stretch.from < fault.from && fault.to <= stretch.to }
    let writer = facts.writable.first { outlasts($0.stretch) }
    let leads = facts.leaderships.filter { $0.stretch.from < fault.to && fault.from < $0.stretch.to }
    let lead = leads.first { lead in
      guard outlasts(lead.stretch) else { return false }
      if majority.isKnown { return lead.node == writer?.node }
      return leads.count == 1 && facts.timesWithMajority(of: lead.node).contains(where: outlasts)
    }
    guard let lead, facts.hasFixedVoters else { return remark }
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
