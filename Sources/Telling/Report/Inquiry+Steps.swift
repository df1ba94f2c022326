import Dialects
import Facts
import Timelines

extension Inquiry {
  /// With more interruptions or faults only the longest interruption is told step by step.
  private static let mostInFull = 3
  private static let mostSteps = 14

  /// What leads to the interruptions, draws them out and ends them, and what they leave behind; in the order of their events.
  var steps: (told: [Draft], leftOut: Int) {
    let gaps = interruptions.filter { !isNegligible($0) }
    guard !isFew && story.restartsInTurn() == nil, let longest else {
      return weightiest(
        of: steps(in: Stretch(from: facts.begin, to: facts.end), gaps, isOnly: gaps.count == 1), and: [])
    }
    return weightiest(
      of: steps(in: longest.stretch, [longest], isOnly: gaps.count == 1), and: gaps.filter { $0 != longest })
  }

  /// The steps of the longest interruption, and what is told wherever it lies.
  var stepsOfLongest: (told: [Draft], leftOut: Int) {
    weightiest(of: longest.map { steps(in: $0.stretch, [$0], isOnly: true) } ?? [], and: [])
  }

  /// Whether faults and interruptions are few enough for all to be told step by step.
  var isFew: Bool { max(interruptions.count { !isNegligible($0) }, facts.faults.count) <= Self.mostInFull }

  /// All that can be told of `scope`, and of the `gaps` in it.
  private func steps(in scope: Stretch, _ gaps: [Interruption], isOnly: Bool) -> [Draft] {
    var drafts = startUp + faults(in: scope) + leaders(in: scope) + circumstances(in: scope) + story.recoveryRemarks()
    for gap in gaps.prefix(Episodes.detailed) {
      drafts += suspicion(before: gap) + attempts(in: gap, isOnly: isOnly) + lowerBids(in: gap)
      // No other step stands at its beginning.
      if !gap.trigger.isFault, gap.trigger.fallen == nil, !gap.stretch.isFromStart {
        drafts.append(
          Draft(
            Interrupts(onset: onset(of: gap)), at: gap.stretch.from, node: gap.trigger.stall?.node, Weight.Step.fault))
      }
    }
    for index in drafts.indices where longest?.stretch.covers(drafts[index].at) == true {
      drafts[index].weight += Weight.Step.moreInLongest
    }
    return drafts.indices.filter { !isRepeated($0, among: drafts) }.map { drafts[$0] }
  }

  /// Whether another step says the same: of the same node with no fault in between, or of pre-votes on the same side of a cut.
  private func isRepeated(_ index: Int, among drafts: [Draft]) -> Bool {
    let earlier = drafts[..<index].map(\.sentence)
    if let own = (drafts[index].sentence as? TakesStep)?.milestone {
      return earlier.compactMap { ($0 as? TakesStep)?.milestone }.contains { other in
        (other.node, other.text) == (own.node, own.text)
          && !facts.faults.contains { (other.at < $0.from) != (own.at < $0.from) }
      }
    }
    guard let own = drafts[index].sentence as? AsksFirst else { return false }
    return drafts.contains { ($0.sentence as? PreVotesFail)?.failed.candidacies.contains(own.candidacy) == true }
      || earlier.compactMap { $0 as? AsksFirst }.contains {
        $0.cut == own.cut && !own.cut.separates($0.candidacy.node, from: own.candidacy.node)
      }
  }

  /// Each of the `others` has a line, or is counted in one.
  private func weightiest(of steps: [Draft], and others: [Interruption]) -> (told: [Draft], leftOut: Int) {
    let lines = others.sorted { $0.stretch.length > $1.stretch.length }.prefix(Self.mostSteps).map { gap in
      let isTold = steps.contains { $0.at == gap.stretch.from && $0.weight == Weight.Step.fault }
      return Draft(
        Interrupts(onset: onset(of: gap), tellsOnset: !isTold), at: gap.stretch.from,
        node: gap.trigger.outages.first?.node ?? gap.trigger.fallen?.node, Weight.Step.otherInterruption)
    }
    let all = steps + lines
    let kept = all.indices.sorted { (all[$1].weight, $0) < (all[$0].weight, $1) }.prefix(Self.mostSteps).sorted()
    var told = kept.map { all[$0] }
    let named = told.compactMap { ($0.sentence as? Interrupts)?.onset.interruption }
    if case let rest = others.filter({ !named.contains($0) }), let first = rest.first {
      told.append(Draft(MoreInterruptions(interruptions: rest), at: first.stretch.from, Weight.Step.otherInterruption))
    }
    return (story.inOrderOfEvents(told + story.noteRemarks()), steps.indices.count { !kept.contains($0) })
  }

  // MARK: Faults

  private func faults(in scope: Stretch) -> [Draft] {
    var drafts = outages(in: scope)
    drafts += returns(in: scope, besides: drafts.map(\.sentence))
    for cut in facts.cuts.filter({ $0.stretch.from <= scope.to && scope.from <= $0.stretch.to }).prefix(
      Episodes.detailed)
    {
      let division = episodes.division(cut)
      if begins(cut.stretch, in: scope), let brief = remark(onBrief: division) {
        drafts.append(brief)
        continue
      }
      let place =
        facts.cuts.count > 1 && facts.cuts.count <= Self.mostInFull && scope.from == facts.begin
        ? facts.cuts.firstIndex(of: cut).map { Count("cuts until this one", $0 + 1) } : nil
      let isBrief =
        cut.stretch.length * 20 < longest?.stretch.length ?? .zero
        && !interruptions.contains { $0.trigger.cuts.contains(cut) }
      if begins(cut.stretch, in: scope) {
        drafts.append(story.remark(on: division, place, isBrief ? Weight.Step.sideFault : Weight.Step.fault))
      }
      guard !cut.stretch.isOpen, scope.covers(cut.stretch.to),
        division.returning.flatMap({ returning(deposing: $0.deposed) }) == nil
      else { continue }
      let together = facts.cuts.filter { !$0.stretch.isOpen && $0.stretch.to == cut.stretch.to }
      if together.count > 1, cut.provenance == .logged {
        if !drafts.contains(where: { ($0.sentence as? CutsEnd)?.cuts == together }) {
          drafts.append(Draft(CutsEnd(cuts: together), at: cut.stretch.to, Weight.Step.endOfFault))
        }
        continue
      }
      let isReplaced = facts.cuts.contains { $0 != cut && $0.stretch.from == cut.stretch.to }
      drafts.append(
        Draft(
          Healed(cut: cut, place: place, isReplaced: isReplaced), at: cut.stretch.to,
          isBrief ? Weight.Step.sideFault : Weight.Step.endOfFault))
    }
    let own = lapses.filter { scope.covers($0.stretch.from) && $0.stretch.from > facts.begin }
    guard let lapse = own.max(by: { $0.stretch.length < $1.stretch.length }),
      lapse.stretch.length * 20 > longest?.stretch.length ?? .zero
    else { return drafts }
    let recoveries = (facts.hasFaultsAmongPrimaries ? facts.recoveries : []).filter { own in
      own.stretch.holds(at: lapse.stretch.from) && !lapse.outages.contains { $0.node == own.node }
    }
    return drafts + [
      Draft(LosesMajority(lapse: lapse, recoveries: recoveries), at: lapse.stretch.from, Weight.Step.setback)
    ]
  }

  /// Beginning and end in one step, where a leader is alone for a small part of the longest interruption.
  private func remark(onBrief division: Division) -> Draft? {
    let cut = division.cut
    guard let lead = division.leader, cut.provenance == .logged, !cut.oneWay, !cut.stretch.isOpen,
      cut.sides.contains([lead.node]), !division.reachesMajority,
      cut.stretch.length * 6 < longest?.stretch.length ?? .zero
    else { return nil }
    return Draft(
      IsBrieflyCutOff(division: division, leader: lead), at: cut.stretch.from, node: lead.node, Weight.Step.fault)
  }

  /// The ends of outages of which the `told` sentences say nothing.
  private func returns(in scope: Stretch, besides told: [any Remark]) -> [Draft] {
    let known =
      announcedStops(in: scope)
      + told.flatMap {
        ($0 as? PassInTurn)?.outages ?? [($0 as? GoesAndComesBack)?.down.outage].compactMap(\.self)
      }
    var rest = facts.outages.filter { !$0.stretch.isOpen && scope.covers($0.stretch.to) }.prefix(Episodes.detailed)
      .filter { outage in
        let end = outage.stretch.to
        // A pause that a crash ends is not woken from.
        return !known.contains(outage) && !facts.reach(of: outage.node, at: end).isEmpty
      }.sorted { $0.stretch.to < $1.stretch.to }[...]
    var drafts: [Draft] = []
    while let first = rest.first {
      let together = rest.prefix {
        $0.isDown && areAtOnce($0.stretch, first.stretch, by: \.to)
      }
      let sentence: (any Remark)? =
        together.count > 1 ? ComeBackTogether(outages: Array(together)) : story.remark(onReturnFrom: first)
      let last = together.last ?? first
      if let sentence { drafts.append(Draft(sentence, at: last.stretch.to, node: last.node, Weight.Step.endOfFault)) }
      rest.removeFirst(max(together.count, 1))
    }
    return drafts
  }

  /// Whether it is seen to begin, in the `scope` or before it and lasting into it.
  private func begins(_ fault: Stretch, in scope: Stretch) -> Bool {
    !fault.isEarlier && fault.from <= scope.to && (scope.from <= fault.from || scope.from < fault.to)
  }

  private func outages(in scope: Stretch) -> [Draft] {
    var rest = Array(facts.outages.filter { begins($0.stretch, in: scope) }.prefix(Episodes.detailed))
    rest.removeAll(where: announcedStops(in: scope).contains)
    var drafts: [Draft] = []
    while let first = rest.first {
      let (sentence, told) = remark(onFirstOf: rest)
      let isGrave = told.contains { outage in
        outage.ledTerm != nil || interruptions.contains { $0.trigger.outages.contains(outage) }
          || lapses.contains { $0.outages.contains(outage) }
      }
      drafts.append(
        Draft(sentence, at: first.stretch.from, node: first.node, isGrave ? Weight.Step.fault : Weight.Step.sideFault))
      rest.removeAll(where: told.contains)
    }
    return drafts
  }

  /// With all of `outages` that it tells.
  private func remark(onFirstOf outages: [Outage]) -> (any Remark, [Outage]) {
    let first = outages[0]
    if case let together = companions(of: first), together.count > 1, !first.isFromStart {
      return (GoDownTogether(outages: together), together)
    }
    if let lead = episodes.leader(at: first.stretch.from), story.restartsInTurn() != nil {
      let passing = Array(
        outages.prefix {
          $0.node != lead.node && $0.provenance == first.provenance && lead.stretch.covers($0.stretch.to)
        })
      if passing.count > 1 { return (PassInTurn(outages: passing, leadership: lead), passing) }
    }
    let down = GoesDown(outage: first, hasLeft: false, fullDisk: facts.fullDisk(behind: first))
    // The end of the only fault has a step of its own.
    return (first.stretch.isOpen || facts.faults.count == 1 ? down : GoesAndComesBack(down: down), [first])
  }

  // MARK: Leaders

  private func leads(where isIncluded: (Stretch) -> Bool) -> ArraySlice<Leadership> {
    facts.leaderships.filter { isIncluded($0.stretch) }.prefix(Episodes.detailed)
  }

  /// Those that are told with the end of a lead.
  private func announcedStops(in scope: Stretch) -> [Outage] { leads { scope.covers($0.to) }.compactMap(stop(after:)) }

  /// The stop for which a leader has made way by itself: before its successor leads, or within a second of that.
  func stop(after lead: Leadership) -> Outage? {
    guard case .steppedDown(_, nil) = lead.ending, handover(ending: lead) == nil else { return nil }
    let next = facts.leaderships.first { $0.stretch.from >= lead.stretch.to }?.stretch.from ?? lead.stretch.to
    return facts.outages.first {
      $0.node == lead.node && $0.kind == .stop && lead.stretch.to < $0.stretch.from
        && $0.stretch.from - next < .seconds(1)
    }
  }

  /// The last of a lead, if its successor is the next to lead.
  func handover(ending lead: Leadership) -> Handover? {
    let next = facts.leaderships.first { $0.stretch.from > lead.stretch.from }
    return facts.handovers.last { $0.node == lead.node && lead.stretch.covers($0.at) && $0.successor == next?.node }
  }

  /// A start-up with faults in it: it is no interruption, and may cost as much.
  private var startUp: [Draft] {
    guard !facts.isImported, let gap = facts.leaderless.first, gap.isStartUp, !gap.isEarlier,
      let lead = facts.leaderships.first,
      lead.stretch.from == gap.to, facts.faults.contains(where: { $0.from < gap.to })
    else { return [] }
    let sentence = StartsAmidFaults(
      vacancy: Vacancy(gap), leadership: lead, outages: facts.outages.filter { $0.stretch.from < gap.to },
      cuts: facts.cuts.filter { $0.stretch.from < gap.to })
    return [Draft(sentence, at: gap.to, node: lead.node, Weight.Step.leader)]
  }

  private func leaders(in scope: Stretch) -> [Draft] {
    let untold = interruptions.filter(isNegligible)
    let ends = leads { scope.covers($0.to) }.filter { lead in !untold.contains { $0.trigger.fallen == lead } }
    let first = facts.leaderless.first(where: \.isStartUp)?.to
    let begins = leads { scope.covers($0.from) && !$0.isFromStart && !$0.isEarlier && $0.from != first }
    let known = untold.map(\.next) + successions.filter { ends.contains($0.old) }.map(\.new)
    let ending = facts.leaderships.compactMap(handover(ending:))
    let futile = facts.handoversWithoutStalls.filter {
      scope.covers($0.at) && !facts.isImported && !ending.contains($0)
    }.prefix(3)
      .map {
        Draft(HandsOverInVain(handover: $0), at: $0.at, node: $0.node, Weight.Step.leader)
      }
    return futile + ends.compactMap(remark(onEndOf:))
      + begins.filter { !known.contains($0) }.map(remark(onBeginningOf:))
  }

  private func remark(onEndOf lead: Leadership) -> Draft? {
    if let handover = handover(ending: lead) {
      let sentence: any Remark =
        successions.first { $0.old == lead }.map(PassesLead.init) ?? HandsOver(handover: handover)
      return Draft(sentence, at: handover.at, node: lead.node, Weight.Step.leader)
    }
    guard case .steppedDown(_, let message) = lead.ending else { return nil }
    let sentence: any Remark =
      if let returning = returning(deposing: lead) {
        DeposesOnReturn(returning: returning)
      } else if let message {
        StepsDownOnMessage(leadership: lead, message: facts.message(message))
      } else if let stop = stop(after: lead) {
        StepsDownAndStops(leadership: lead, outage: stop)
      } else if facts.isImported, facts.missesMajority(lead) {
        MissesMajority(leadership: lead)
      } else {
        story.remark(onGivingUp: lead).sentence
      }
    return Draft(sentence, at: lead.stretch.to, node: lead.node, Weight.Step.leader)
  }

  private func remark(onBeginningOf lead: Leadership) -> Draft {
    let at = lead.stretch.from
    let sentence: any Remark =
      if let election = facts.elections.first(where: { $0.term == lead.term && $0.outcome == .won(lead.node, at: at) })
      {
        IsElected(leadership: lead, election: election, majority: episodes.majority(of: lead.node, at: at))
      } else {
        story.takingOffice(lead)
      }
    return Draft(sentence, at: at, node: lead.node, Weight.Step.leader)
  }

  // MARK: Attempts

  /// Why a node stands against a leader that runs, where that begins an interruption.
  private func suspicion(before gap: Interruption) -> [Draft] {
    guard !gap.trigger.isFault, let election = onset(of: gap).election, facts.begin <= election.start else { return [] }
    var draft = story.remark(onStartOf: election, after: nil)
    draft.weight = Weight.Step.setback
    if draft.sentence is Stands, let own = election.candidacies.first, own.timedOut, !facts.isImported,
      episodes.division(isolating: own.node, at: own.start) == nil, let leader = episodes.leader(at: own.start),
      let cut = episodes.cut(parting: own.node, from: leader, at: own.start)
    {
      draft.sentence = StandsUnheard(election: election, leader: leader, cut: cut)
      return [draft]
    }
    return draft.sentence is MissesHeartbeats || draft.sentence is LosesPatience ? [draft] : []
  }

  /// Those that fail; where none does in the only interruption, the one that ends it.
  private func attempts(in gap: Interruption, isOnly: Bool) -> [Draft] {
    let won = facts.elections.first { $0.term == gap.next?.term && $0.term.isKnown }
    let before = Stretch(from: gap.stretch.from, to: max(won?.start ?? gap.stretch.to, gap.stretch.from))
    let drafts =
      failures(in: gap)
      + episodes.failedPreVotes(in: before).prefix(2).map {
        Draft(
          PreVotesFail(failed: $0), at: $0.candidacies[0].start, node: $0.candidacies[0].node, Weight.Step.failedPreVote
        )
      }
    guard drafts.isEmpty, isOnly, let won, gap.stretch.covers(won.start), won.candidacies[0].timedOut else {
      return drafts
    }
    let sentence: any Remark =
      won.rivals.count > 1 ? SeveralStand(election: won) : Stands(election: won, asksVotersOnly: !facts.hasFixedVoters)
    return [Draft(sentence, at: won.rivals[0].start, node: won.rivals[0].node, Weight.Step.sideFault)]
  }

  /// The attempts in lower terms that begin as good as with the one that wins, or after it: they cost no time, and are on the lanes.
  private func lowerBids(in gap: Interruption) -> [Draft] {
    guard let next = gap.next, next.term.isKnown else { return [] }
    let told = Set(failedCandidacies(in: gap).map(\.election.term))
    let lower = facts.elections.filter { election in
      election.term < next.term && [.failed, .split].contains(election.outcome) && gap.stretch.covers(election.start)
        && !told.contains(election.term)
        && !election.candidates.contains { $0 == next.node || facts.isRemoved($0, at: election.start) }
    }
    guard let last = lower.last?.candidacies.first else { return [] }
    return [Draft(BidLower(elections: lower), at: last.start, node: last.node, Weight.Step.failedPreVote)]
  }

  /// The first attempts in a row in whose elections nobody reaches a majority, at their places; none unless several nodes make them, in more
  /// than two elections.
  private func hopeless(among failed: [(own: Election.Candidacy, election: Election)]) -> ArraySlice<Setback> {
    guard !facts.isImported, failed.count <= Episodes.detailed else { return [] }
    let all = failed.map { Setback(of: $0, in: $1, episodes) }
    let hopeful = Set(all.filter { !$0.obstacles.lacksMajority }.map(\.elections[0].term))
    let row = all.drop { hopeful.contains($0.elections[0].term) }.prefix { !hopeful.contains($0.elections[0].term) }
    return Set(row.map(\.node)).count > 1 && Set(row.map(\.elections[0].term)).count > 2 ? row : []
  }

  /// The first few failed attempts, and a count of the rest.
  private func failures(in gap: Interruption) -> [Draft] {
    let (failed, contests) = (failedCandidacies(in: gap), contests(in: gap))
    var drafts: [Draft] = []
    let hopeless = hopeless(among: failed)
    for (index, (own, election)) in failed.enumerated() {
      if hopeless.indices.contains(index) {
        guard index == hopeless.startIndex else { continue }
        drafts.append(
          Draft(FailWithoutMajority(setbacks: Array(hopeless)), at: own.start, node: own.node, Weight.Step.setback))
        continue
      }
      let isRival = contests.contains(election) && election.rivals.contains(own)
      if isRival, own != election.rivals[0] { continue }
      let setback = Setback(of: own, in: election, episodes)
      if !isRival, index < Episodes.detailed, let last = drafts.lastIndex(where: { $0.node == own.node }),
        let both = (drafts[last].sentence as? IsSetBack)?.setback.followed(by: setback)
      {
        drafts[last].sentence = IsSetBack(setback: both)
      } else if isRival, isTie(election), let ties = drafts.last?.sentence as? MoreTies {
        drafts[drafts.count - 1].sentence = MoreTies(elections: ties.elections + [election])
      } else if isRival, isTie(election), contests.count > 2, (drafts.last?.sentence as? RivalsFail)?.isTie == true {
        drafts.append(Draft(MoreTies(elections: [election]), at: own.start, node: own.node, Weight.Step.setback))
      } else if drafts.count > Self.mostInFull && index + 1 < failed.count || index >= Episodes.detailed {
        let looked = failed.count <= Episodes.detailed ? failed[index...] : []
        let rest = MoreFail(
          elections: failed[index...].map(\.election), setbacks: looked.map { Setback(of: $0, in: $1, episodes) })
        return drafts + [Draft(rest, at: own.start, node: own.node, Weight.Step.setback)]
      } else if isRival, let last = election.rivals.last {
        let majority = episodes.majority(of: election.rivals.map(\.node), at: last.start)
        let sentence = RivalsFail(
          election: election, majority: majority, isTie: isTie(election),
          rebuff: facts.rebuff(betweenRivalsOf: election),
          setbacks: election.rivals.map { Setback(of: $0, in: election, episodes) })
        // Where logs date the fault by the first of them, that would be told before its cause.
        let one = own.start > gap.stretch.from ? own : last
        drafts.append(Draft(sentence, at: one.start, node: one.node, Weight.Step.setback))
      } else {
        drafts.append(Draft(IsSetBack(setback: setback), at: own.start, node: own.node, Weight.Step.setback))
      }
    }
    return drafts
  }

  // MARK: What any story tells

  /// Damage is told wherever it lies.
  private func circumstances(in scope: Stretch) -> [Draft] {
    story.allRemarks().compactMap { draft in
      var draft = draft
      switch draft.sentence {
      case is EntryOverwritten, is Discards, is OnMajority, is LacksLostEntries, is StaleRead:
        draft.weight = Weight.Step.damage
        return draft
      case let isolated as StandsCutOff:
        // Within an interruption its attempts are told with all others.
        guard let start = isolated.attempts.first?.start,
          !interruptions.contains(where: { $0.stretch.covers(isolated.elections.last?.start ?? start) })
        else { return nil }
        draft.at = start
      case let several as SeveralLead:
        guard story.isLasting(several.overlap), several.overlap.stretch.length > facts.tolerance else { return nil }
      case let committed as CommandCommitted where committed.isInherited: break
      case let stalls as LeaderStalls where !interruptions.contains { $0.trigger.stall == stalls.stall }: break
      case is AsksFirst, is Complains, is MembersChange, is DiskChanges, is ReachesNoMajority, is ServesAgain: break
      case is TakesStep, is AskedAgain, is TakesEffectOnce:
        guard draft.weight > Weight.Step.circumstance, facts.faults.contains(where: { $0.from <= draft.at }),
          facts.faults.count <= (draft.sentence is AskedAgain ? 1 : Self.mostInFull)
        else { return nil }
      case is ClockGoesWrong where draft.weight == Weight.clock(isFirstGrave: true): break
      default: return nil
      }
      draft.weight = Weight.Step.circumstance
      return scope.covers(draft.at) || draft.sentence is MembersChange ? draft : nil
    }
  }
}
