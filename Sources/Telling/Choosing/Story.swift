import Dialects
import Facts
import Timelines

/// Chooses what to say of a run. It makes sentences of facts and composes no words; what mattered most is decided by
/// ``Lesson`` and ``Weight``.
struct Story {
  @Boxed private(set) var facts: RunFacts
  @Boxed private(set) var episodes: Episodes
  let accusations: Accusations
  let words: Wording

  init(_ facts: RunFacts) {
    self.facts = facts
    episodes = Episodes(of: facts)
    accusations = Accusations(of: facts)
    words = Wording(facts)
  }

  var majority: Majority { episodes.majority }

  /// Whether a sentence names no node that is left out; the sides of a cut may.
  func isOfShown(_ sentence: any Sentence) -> Bool {
    guard let shown = facts.shown else { return true }
    // Who has acknowledged a write has lost it, whoever gives it up.
    if let lost = sentence as? WritesLost { return lost.losses.allSatisfy { shown.contains($0.node) } }
    return sentence.claims.allSatisfy { claim in claim.named.allSatisfy(shown.contains) }
  }

  func isShown(_ node: NodeID?) -> Bool { node.flatMap { facts.shown?.contains($0) } ?? true }

  /// More remarks than these are not read.
  static let remarkCount = 7

  /// The story in remarks: those on what the headline says and the weightiest of all others stay, and they are told in the order of
  /// their events.
  func remarks(under headline: any Sentence) -> [Draft] {
    if let chronicle = episodes.chronicle { return remarks(in: chronicle) }
    let once = withWakingToldOnce(withIsolationsToldOnce(withLikesToldOnce(allRemarks())))
    let usual = withHealToldBySequel(weighedByIncidents(once))
    let all = usual + remarks(onWaitOf: headline) + verdicts(in: headline).filter { !usual.contains(where: $0.isLike) }
    // Where a headline picks one of several incidents, a picture has to know which, however few the remarks are.
    let picks =
      Self.deposed(in: headline) != nil || endOfLongestStandstill(of: headline) != nil
      || isAboutIncidents && (facts.faults.count > 1 || headline is OfficeShared)
    // A picture of many nodes begins after the first election: a remark on that would take the place of one that is seen.
    func rank(_ draft: Draft) -> Int {
      if draft.backsHeadline { return 2 }
      // Of two standstills, what they come of is worth more than which is the longer.
      if draft.sentence is LongestVacancy, (headline as? TimeWithoutWrites)?.standstills.count == 2 { return 0 }
      return needsExplaining && draft.at > .zero && setsScene(draft, for: headline) ? 0 : 1
    }
    let marked = all.count > Self.remarkCount || picks ? backing(headline, among: all) : all
    let ranked = withFaultsOfOneInstantToldOnce(marked).enumerated().sorted {
      (rank($1.element), $1.element.weight, $0.offset) < (rank($0.element), $0.element.weight, $1.offset)
    }
    // Two cuts that heal at once end in one story.
    var told: Set<Prose> = []
    var kept: [(offset: Int, element: Draft)] = []
    // That a majority holds a command belongs to the fall of its leader, and takes no other's place.
    let most = Self.remarkCount + all.count { $0.sentence is StoredByMajority }
    for draft in ranked where kept.count < most {
      if told.insert(draft.element.sentence.told(in: words)).inserted { kept.append(draft) }
    }
    return inOrderOfEvents(
      withRest(withOverlapsToldOnce(kept.sorted { $0.offset < $1.offset }.map(\.element)) + noteRemarks()))
  }

  /// The same remarks, with those marked that tell what the headline says: that which it is about, the falls, the deposition and the victory that it
  /// names or that ends its longest standstill, and the first cut that begins at one of its instants. The victory is added where it is one of too many to be told.
  private func backing(_ headline: any Sentence, among remarks: [Draft]) -> [Draft] {
    let (fall, focus) = ((headline as? LeaderFalls)?.fall, Self.focus(of: headline, among: remarks))
    let victory = (successor(in: headline) ?? endOfLongestStandstill(of: headline)).flatMap(remark(onVictoryOf:))
    let outages =
      (isAboutIncidents ? headline as? LeadsOn : nil)?.outages ?? (headline as? MajorityLost)?.named
      ?? [fall?.outage ?? (headline as? SuspectsTheFallen)?.outage ?? (headline as? SuspectsTheRunning)?.pause]
      .compactMap(\.self)
    let verdicts = verdicts(in: headline)
    let triggers = (headline as? TimeWithoutWrites)?.triggers ?? []
    let deposed = ([Self.deposed(in: headline)] + (triggers.count > 2 ? [] : triggers.map(\.fallen))).compactMap(\.self)
    let misleading = (headline as? DeclaresRunningDown).flatMap { lastCut(before: $0.milestone)?.stretch.from }
    let instants = fall == nil ? Set(misleading.map { [$0] } ?? headline.claims.flatMap(\.instants)) : []
    let cut = remarks.first { ($0.sentence is NetworkCut || $0.sentence is LeaderCut) && instants.contains($0.at) }
    func backs(_ draft: Draft) -> Bool {
      switch draft.sentence {
      case _ where draft.outage.map(outages.contains) == true || verdicts.contains(where: draft.isLike): true
      case is Wins where draft.at == victory?.at: true
      case is TakesOffice where draft.at == (headline as? OfficeShared)?.shared.stretch.from: true
      case let split as VotesSplit where split.election == (headline as? SplitVotes)?.lost.first: true
      case is NetworkCut, is LeaderCut: draft.at == cut?.at
      case let step as TakesStep where facts.dialect.milestones[step.milestone.rank].establishes:
        draft.at == focus
          || needsExplaining && !facts.isImported && draft.at > firstFault && instants.contains(draft.at)
      case _ where deposed.contains { $0.stretch.to == draft.at && $0.node == draft.node }: true
      default: draft.at == focus && Self.focus(of: headline, among: [draft]) == focus
      }
    }
    let isTold = remarks.contains { $0.sentence is Wins && backs($0) }
    return (remarks + (isTold ? [] : [victory].compactMap(\.self))).map { draft in
      var draft = draft
      draft.backsHeadline = backs(draft)
      return draft
    }
  }

  /// On the suspicions or the wrong verdict that a headline names: they need not be the first of their kinds, which are told anyway.
  private func verdicts(in headline: any Sentence) -> [Draft] {
    if let wrong = (headline as? DeclaresRunningDown)?.milestone {
      let weight = Weight.milestone(rank: wrong.rank, index: 0, canHead: true)
      return [Draft(TakesStep(milestone: wrong), at: wrong.at, node: wrong.node, weight)]
    }
    let (right, wrong) = (headline as? SuspectsTheFallen, headline as? SuspectsTheRunning)
    return [right?.detection, right?.slowest, wrong?.detection].compactMap(\.self).enumerated().map {
      index, detection in
      Draft(
        Accuses(detection: detection, messages: []), at: detection.at, node: detection.node, Weight.detection(index))
    }
  }

  static func deposed(in headline: any Sentence) -> Leadership? {
    (headline as? LeaderDeposed)?.leadership ?? (headline as? NodeReturns)?.returning.deposed
      ?? (headline as? NothingCommits)?.deposed ?? (headline as? OldLeaderYields)?.old
  }

  /// Of a headline that adds several standstills up: the lead that ends the longest, if one does.
  private func endOfLongestStandstill(of headline: any Sentence) -> Leadership? {
    guard let stretches = (headline as? TimeWithoutWrites)?.standstills.map(\.stretch),
      stretches.count > 1 || isAboutIncidents,
      let longest = stretches.max(by: { $0.length < $1.length })
    else { return nil }
    // A new leader may have to establish itself before it takes writes.
    return facts.leaderships.first { $0.stretch.from == longest.to }
      ?? facts.leaderships.last { lead in
        longest.from < lead.stretch.from && !longest.isOpen
          && facts.milestones.contains { $0.node == lead.node && $0.at == longest.to && lead.stretch.holds(at: $0.at) }
      }
  }

  /// Where the remark stands that says what the headline says, or tells of the overwritten entry, repeated request, finished command, adopted value, successor in office, attack, lie or broken rule that it is about.
  static func focus(of headline: any Sentence, among remarks: [Draft]) -> Instant? {
    let step =
      (headline as? TakesStep)?.milestone ?? (headline as? TakesStepCutOff)?.milestone
      ?? (headline as? SuspectsTheRunning)?.end ?? (headline as? DeclaresRunningDown)?.milestone
    let succession = (headline as? StallCosts)?.interruption.next?.stretch.from
    let said: any Sentence = (headline as? RemarkHeads)?.remark ?? headline
    return remarks.first { remark in
      type(of: remark.sentence) == type(of: said) && remark.sentence.claims == said.claims
        || step != nil && step == (remark.sentence as? TakesStep)?.milestone
        || headline is CommandsOverwritten && remark.sentence is EntryOverwritten
        || (remark.sentence as? TakesOffice)?.isSuccession(of: headline) == true
        || (remark.sentence as? LeavesBlocks)?.isAttack(of: headline) == true
        || remark.sentence is Wins && remark.at == succession
        || headline is HashesFind && remark.sentence is CompareTrees
        || (headline as? LaterBallotAdopts).map { $0.proposal == (remark.sentence as? Proposes)?.proposal } == true
        || headline is ClientAsksAgain && remark.sentence is TakesEffectOnce
        || headline is AnotherFinishes && (remark.sentence as? CommandCommitted)?.isInherited == true
        || [Weight.brokenRule, Weight.secondLeader].contains(remark.weight)
    }?.at ?? (headline as? LiarUnaccused)?.tales.equivocation.at
  }

  /// Whether a remark tells of the start, or of a first election that was won at once and before any fault or request, under a headline that is
  /// about something else; or only of links that are cut from the start on, which a picture names in a row of their own.
  func setsScene(_ remark: Draft, for headline: any Sentence) -> Bool {
    if let cut = (remark.sentence as? NetworkCut)?.cut, remark.at == .zero, !facts.isImported {
      return !cut.isComplete(among: facts.nodes.count)
    }
    if isOfColdStart(remark, under: headline) { return true }
    if headline is OneElection || headline is ElectedWithoutOne || headline is ElectedDespiteLosses { return false }
    let fault = facts.faults.isEmpty ? facts.requests.first?.at : firstFault
    if let step = (remark.sentence as? TakesStep)?.milestone, facts.dialect.milestones[step.rank].establishes {
      return needsExplaining && !facts.faults.isEmpty && step.at < firstFault && !(headline is TakesStep)
    }
    guard let fault, let first = facts.elections.first, let victory = episodes.victory(in: first), victory.at < fault,
      remark.at <= victory.at, facts.leaderships.first?.term == first.term, facts.begin == .zero
    else { return false }
    let sentence = remark.sentence
    return sentence is AllStart || sentence is Stands || sentence is SeveralStand || sentence is Wins
      || sentence is Sends
  }

  /// Whether a remark tells of a restart after the last change of leaders, under a headline about a fall; or of a later command, under one
  /// about the command that a new leader has finished.
  func isAftermath(_ remark: Draft, of headline: any Sentence) -> Bool {
    if headline is LeaderFalls, facts.leaderships.count > 1, let last = facts.leaderships.last {
      return remark.at > last.stretch.from && remark.tellsReturn
    }
    guard headline is AnotherFinishes, let finished = episodes.inheritedCommands().last?.command.commitment.at else {
      return false
    }
    return remark.at > finished && (remark.sentence is CommandCommitted || remark.tellsReturn)
  }

  /// Every teller contributes.
  func allRemarks() -> [Draft] {
    var drafts =
      cutRemarks() + diskRemarks() + outageRemarks() + memberRemarks() + hindranceRemarks() + handoverRemarks()
      + clockRemarks() + milestoneRemarks() + chainRemarks()
      + violationRemarks()
      + lieRemarks()
    if words.dialect.capabilities.has(.decree) {
      drafts += ballotRemarks() + remarksOnTurningAway()
    } else {
      drafts =
        startRemarks() + drafts + electionRemarks() + officeRemarks() + leadershipRemarks() + overlapRemarks()
        + gapRemarks()
        + preVoteRemarks() + (facts.replication == nil ? spreadRemarks() : replicationRemarks()) + commandRemarks()
        + transactionRemarks() + groupRemarks() + operationRemarks() + remarksOnTurningAway()
      drafts = withFlappingToldOnce(drafts) + isolationRemarks()
    }
    // The only loss of a run may be what its protocol's steps answer.
    let isAnswered = facts.firstLosses.count == 1 && milestone() != nil
    let isInVain = hasOffices && facts.leaderships.isEmpty
    let hasRoom = drafts.count { !($0.sentence is HeldApart) } < 3 || isAnswered || isInVain
    if hasRoom, !facts.hasRoles || isInVain, facts.liars.isEmpty {
      drafts += lossRemarks().map {
        isAnswered ? Draft($0.sentence, at: $0.at, node: $0.node, Weight.answeredLoss) : $0
      }
    } else if needsExplaining, doesFirstLossHoldUpTransaction {
      // A transaction needs every message, and among many lanes a cross does not say for whom one was.
      drafts += lossRemarks().prefix(1).map { Draft($0.sentence, at: $0.at, node: $0.node, Weight.answeredLoss) }
    }
    drafts += gatheringRemarks(beside: withoutRepeats(drafts))
    drafts += sendingRemarks(beside: withoutRepeats(drafts))
    // What was over when the part that is told begins is no news.
    return withoutRepeats(drafts.filter { $0.at >= facts.begin && isShown($0.node) && isOfShown($0.sentence) })
  }

  /// Whether chance takes the first lost message from two phases; or the only cut or outage does, before anybody has decided: that loss is why somebody has to take over.
  /// Not where its sender or its target is the node that was asked, decides first, and says itself what it misses.
  private var doesFirstLossHoldUpTransaction: Bool {
    guard let first = facts.firstLosses.first else { return false }
    if facts.transaction != nil { return facts.faults.isEmpty && first.cause == .loss }
    guard facts.nodes.count > 4, facts.commitsOrAborts, mainCut != nil || onlyTrouble != nil, milestone() != nil else {
      return false
    }
    let (lost, decision) = (facts.message(first.message), facts.decided[0])
    let isSaid =
      [lost.source, lost.target].contains(decision.node) && decision.node == facts.requests[0].attempts.first?.node
    return first.at < decision.at && !isSaid
  }

  /// Who takes office beside another does not say so where a remark of that instant tells of both.
  private func withOverlapsToldOnce(_ drafts: [Draft]) -> [Draft] {
    let told = drafts.compactMap { ($0.sentence as? SeveralLead)?.overlap }
    return drafts.map { draft in
      guard var office = draft.sentence as? TakesOffice, office.step != nil,
        told.contains(where: { $0 == office.overlap && $0.stretch.from == draft.at })
      else { return draft }
      var draft = draft
      office.overlap = nil
      draft.sentence = office
      return draft
    }
  }

  /// How many more outages there are depends on which of them are told.
  private func withRest(_ drafts: [Draft]) -> [Draft] {
    let told = Set(drafts.compactMap(\.outage) + drafts.flatMap { ($0.sentence as? GoDownTogether)?.outages ?? [] })
    return drafts.compactMap { draft in
      guard draft.sentence is MoreOutages else { return draft }
      let rest = facts.outages.filter { !$0.stretch.isEarlier && !told.contains($0) }
      return rest.first.map { Draft(MoreOutages(outages: rest), at: $0.stretch.from, draft.weight) }
    }
  }
}

/// A remark that has a place and no words yet.
struct Draft {
  var at: Instant
  var node: NodeID?
  var sentence: any Remark
  /// See ``Weight``.
  var weight: Int
  /// Of more remarks than are told: whether it is one of those that tell what the headline says.
  var backsHeadline = false
  /// Whether it tells only of commands on which no incident bears.
  var isRoutine = false

  /// The outage whose beginning it tells, with or without what comes of that.
  var outage: Outage? {
    (((sentence as? TakesMajority)?.fault ?? (sentence as? DoesNoHarm)?.fault ?? sentence) as? GoesDown)?.outage
  }

  /// Whether it tells that nodes are back, and no more.
  var tellsReturn: Bool { sentence is ComesBack || sentence is ComeBackTogether }

  /// The pause whose end it tells.
  var waking: Outage? {
    ((sentence as? WakesOutlived)?.outage ?? (sentence as? ComesBack)?.outage).flatMap { $0.kind == .pause ? $0 : nil }
  }

  /// Whether both tell the same sort of thing of one node at one instant.
  func isLike(_ other: Draft) -> Bool {
    at == other.at && node == other.node && type(of: sentence) == type(of: other.sentence)
  }

  init(_ sentence: any Remark, at: Instant, node: NodeID? = nil, _ weight: Int) {
    self.at = at
    self.node = node
    self.sentence = sentence
    self.weight = weight
  }
}
