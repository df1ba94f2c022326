import Dialects
import Timelines

/// Everything that follows a run, fed with one event after the other.
///
/// These are concrete values in one struct, so that the loop calls nothing through a table. A tracker is switched on by what
/// is asked, by the capabilities of the dialect, and by what the run has at all.
struct Trackers {
  /// Whether a message is falsified, and somebody asks.
  private let hasLies: Bool
  private let begin: Instant
  private let end: Instant

  private var leaders: LeadershipTracker
  private var elections: ElectionTracker
  private var faults: FaultTracker
  private var silences: SilenceTracker
  private var tally: MessageTally
  // Nil where nobody asks, or the run has nothing of the kind.
  private var learned: SpreadTracker?
  private var decisions: SpreadTracker?
  private var commits: CommitTracker?
  private var lies: LieTracker?
  private var replicas: ReplicationTracker?
  private var transactions: TransactionTracker
  private var members: MembershipTracker
  private var hindrances: HindranceTracker
  private let stalls: StallTracker

  init(_ source: FactSource, _ dialect: Dialect, _ asked: FactKinds, seeing window: Stretch? = nil) {
    let timeline = source.timeline
    begin = window?.from ?? .zero
    end = window?.to ?? timeline.header.end
    let present = timeline.events.reduce(0 as UInt64) { $0 | 1 << UInt64($1.kind.rawValue) }
    func has(_ kinds: EventKind...) -> Bool { kinds.contains { present >> UInt64($0.rawValue) & 1 == 1 } }
    hasLies = asked.contains(.lies) && timeline.messages.contains { $0.lie != nil }
    let types = MessageTypes(timeline, dialect.capabilities)
    members = MembershipTracker(nodes: timeline.nodes.count)
    hindrances = HindranceTracker(from: begin)
    let keepsLog = dialect.capabilities.hasVotes && !dialect.capabilities.has(.decree)
    leaders = LeadershipTracker(
      quorums: dialect.quorums(.commit, of: timeline),
      needsMajority: dialect.capabilities.hasVotes,
      needsEstablishing: dialect.milestones.contains(where: \.establishes),
      links: keepsLog ? DeadLinks(in: timeline) : DeadLinks(), tolerance: timeline.tolerance)
    elections = ElectionTracker(timeline, dialect, types)
    faults = FaultTracker(of: timeline)
    silences = SilenceTracker(nodes: timeline.nodes.count)
    tally = MessageTally(timeline)
    if asked.contains(.spreads), has(.learn), dialect.learnsNews { learned = SpreadTracker(timeline) }
    if asked.contains(.spreads), has(.decide) { decisions = SpreadTracker(timeline) }
    if asked.contains(.commands), has(.commit, .request) { commits = CommitTracker(timeline, dialect) }
    if asked.contains(.lies), hasLies || has(.detect, .note) { lies = LieTracker(timeline) }
    if asked.contains(.replication) { replicas = ReplicationTracker(timeline, dialect, types, from: begin) }
    transactions = TransactionTracker(timeline, dialect, types)
    stalls = StallTracker(source.grouped ?? timeline, dialect)
  }

  mutating func absorb(_ event: Event, _ index: Int, in timeline: Timeline, into facts: inout RunFacts) {
    replicas?.absorb(event, index, in: timeline)
    switch event.kind {
    case .send, .receive, .drop: absorbMessage(event, index, in: timeline, into: &facts)
    case .state:
      elections.absorbState(event, index, in: timeline)
      if event.term.isKnown, !facts.highestTerm.isKnown || event.term > facts.highestTerm {
        facts.highestTerm = event.term
      }
      leaders.absorbState(
        event, isConcluded: event.provenance == .inferred && timeline.sourceLine(ofEvent: index) == nil)
      if event.role == .leader { members.absorbLead(of: event.node, in: event.term, at: event.time) }
      silences.absorbState(event)
    case .crash, .stop, .restart, .pause, .resume:
      if event.kind == .restart { members.absorbStart(of: event.node) }
      commits?.absorb(event, index)
      faults.absorbNodeFault(event, leading: leaders.termLed(by: event.node))
      leaders.absorbNodeFault(event)
      silences.absorbNodeFault(event)
      elections.absorbNodeFault(event)
    case .partition, .heal:
      faults.absorbCut(event, in: timeline)
      leaders.absorbCut(event, in: timeline)
    case .timer: elections.absorbTimer(event)
    case .append, .request, .response: commits?.absorb(event, index)
    case .truncate:
      commits?.absorb(event, index)
      // Logs seldom print the acknowledgement that would end it.
      if timeline.isLossOfEntries(index), !facts.isImported { leaders.loseEntries(of: event.node) }
    case .commit:
      facts.highestCommit = max(facts.highestCommit, timeline.entries[event.entry].index)
      commits?.absorb(event, index)
    case .learn: learned?.absorb(event, index: index, in: timeline)
    case .decide:
      decisions?.absorb(event, index: index, in: timeline)
      transactions.absorbDecision(event)
      facts.decided.append(Decision(at: event.time, node: event.node, value: event.label, term: event.term))
    case .detect: lies?.absorb(event, index: index)
    case .note:
      learned?.absorbNote(event, index: index)
      lies?.absorb(event, index: index)
      if let code = timeline.code(ofEvent: index) {
        absorbNote(event, index, timeline.text(code), in: timeline, into: &facts)
      } else if event.label != .empty, event.time >= begin,
        // The notes of an importer name their lines in the logs.
        !facts.isImported || !timeline.lines.isEmpty && timeline.sourceLine(ofEvent: index) == nil,
        timeline.evidence(ofEvent: index).isEmpty,
        timeline.concurrentWrites(ofEvent: index) == nil
      {
        facts.notes.append(
          AuthorsNote(node: event.node == .network ? nil : event.node, at: event.time, text: event.label))
      }
    case .violation:
      facts.violations.append(
        Violation(
          at: event.time, node: event.node, text: timeline.text(event.label),
          rule: timeline.rule(ofEvent: index).map { timeline.text($0) } ?? ""))
    case .clock: faults.absorbClock(event, timeline.clock(ofEvent: index))
    case .transfer:
      facts.handovers.append(Handover(at: event.time, node: event.node, successor: event.successor))
    case .membership: absorb(timeline.membership(ofEvent: index), event, in: timeline)
    case .operation: commits?.absorb(event, index)
    case .retire: break
    }
    if let nodes = stalls.nodes(stallingAfter: index) { leaders.setStalled(nodes, at: event.time) }
  }

  private mutating func absorbNote(
    _ event: Event, _ index: Int, _ code: String, in timeline: Timeline, into facts: inout RunFacts
  ) {
    if let refuses = hindrances.absorb(code: code, at: event.time, node: event.node) {
      leaders.setRefusal(refuses, of: event.node, at: event.time)
    }
    guard event.node != .network else { return }
    let rank = facts.dialect.milestones.firstIndex { $0.code == code }
    if let rank, facts.dialect.milestones[rank].establishes { leaders.establish(event.node, at: event.time) }
    guard event.time >= begin else { return }
    if let kind = DiskNote(rawValue: code), kind.isFault {
      facts.diskFaults.append(DiskFault(node: event.node, at: event.time, kind: kind))
    }
    if let rank {
      let bounds = timeline.bounds(ofEvent: index)
      let peer = timeline.key(ofEvent: index).flatMap { timeline.node(named: timeline.text($0)) }
      facts.milestones.append(
        Milestone(node: event.node, at: event.time, text: event.label, peer: peer, rank: rank, bounds: bounds))
    }
  }

  private mutating func absorb(_ membership: Membership, _ event: Event, in timeline: Timeline) {
    if case .simulated = timeline.header.source {
      members.absorbOwn(membership, at: event.time, node: event.node, leading: leaders.termLed(by: event.node))
      return leaders.setMembership(membership, of: [event.node], at: event.time)
    }
    if members.absorb(
      membership, at: event.time, node: event.node, hasLed: leaders.hasLed, leader: leaders.newestLeader)
    {
      leaders.setMembership(membership, of: timeline.nodeIDs, at: event.time)
    }
  }

  private mutating func absorbMessage(_ event: Event, _ index: Int, in timeline: Timeline, into facts: inout RunFacts) {
    let isSeen = event.time >= begin
    let isDuplicate = tally.absorb(event, isSeen: isSeen)
    learned?.absorbMessage(event, index: index, isDuplicate: isDuplicate, in: timeline)
    leaders.absorbMessage(event, in: timeline)
    leaders.followLinks(to: index, at: event.time)
    elections.absorbMessage(event, in: timeline)
    if transactions.isOn { transactions.absorbMessage(event, in: timeline) }
    switch event.kind {
    case .receive:
      silences.absorbReceive(event)
      if hasLies { lies?.absorb(event, index: index) }
    case .send where hasLies && isSeen: lies?.absorb(event, index: index)
    case .send where hasLies: if timeline.message(event.message).lie != nil { facts.untoldLiars.insert(event.node) }
    case .drop:
      guard isSeen else { return }
      if event.cause == .partition { faults.countLoss(event, in: timeline) }
      if event.cause == .refused { lies?.absorb(event, index: index) }
      if facts.firstLosses.count < 3 {
        facts.firstLosses.append(Loss(at: event.time, message: event.message, cause: event.cause))
      }
    default: break
    }
  }

  mutating func finish(into facts: inout RunFacts) {
    (facts.leaderships, facts.writable) = leaders.finish(at: end)
    (facts.hasRoles, facts.deadLinks) = (leaders.hasRoles, leaders.links)
    facts.lostFollowers = leaders.lostFollowers.filter { $0.at >= begin }
    (facts.memberships, facts.ownMemberships) = (members.changes, members.own)
    facts.leaderStalls = (stalls.finish(at: end, writable: facts.writable) + leaders.finishStalls(at: end)).sorted {
      $0.stretch.from < $1.stretch.from
    }
    facts.hindrances = hindrances.finish(at: end)
    (facts.outages, facts.cuts, facts.clocks) = faults.finish(at: end)
    // Who has won once and for all does not lose that by pausing.
    let winsForGood = facts.dialect.strip == nil && !facts.dialect.capabilities.hasVotes
    let awake = winsForGood ? facts.leaderships : facts.leadershipsAwake
    facts.untold = leaders.finishUntold(at: end)
    facts.leaderless =
      facts.hasRoles ? Stretch.gaps(between: awake.map(\.stretch), until: end, knowingNothingOf: facts.untold) : []
    // Of one that others followed no longer nobody knows for how long it held on.
    facts.overlaps = Overlap.all(among: awake.filter { $0.ending != .unseen })
    facts.findBounds()
    (facts.elections, facts.preCandidacies) = elections.finish(leaderships: facts.leaderships)
    facts.findCandidatesWithoutVotes()
    // Logs leave out what is routine, heartbeats first.
    if !facts.isImported, !facts.timeline.omitsMessages { facts.longestSilence = silences.finish(at: end) }
    facts.messages = tally.counts()
    facts.spreads = learned?.finish() ?? []
    facts.decisions = decisions?.finish() ?? []
    (facts.transaction, facts.veto) = (transactions.transaction, transactions.veto)
    (facts.overwritings, facts.uncommitted) = commits?.finish() ?? ([], [])
    if let commits {
      (facts.commitments, facts.requests, facts.unheardRequests) = (
        commits.commitments, commits.requests, commits.unheard
      )
    }
    facts.boundByWrites()
    lies?.finish()
    if let lies {
      (facts.liars, facts.equivocations) = (lies.liars, lies.equivocations)
      (facts.detections, facts.notices, facts.quarantines) = (lies.detections, lies.notices, lies.quarantines)
    }
    facts.replication = replicas?.finish(at: end)
    facts.findLongValues()
  }
}
