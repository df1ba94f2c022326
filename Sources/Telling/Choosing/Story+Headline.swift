import Dialects
import Facts
import Timelines

/// What stands above the picture of a run.
struct Heading {
  /// What the run is about; remarks are chosen by that.
  let lesson: any Headline
  /// What is said: the lesson, or what the only fault has to do with it.
  let sentence: any Headline
  let text: String
}

extension Story {
  func headline() -> Heading {
    let (lesson, text) = lesson()
    guard let sentence = besideOnlyFault(lesson), let title = sentence.title(in: words) else {
      return Heading(lesson: lesson, sentence: lesson, text: text)
    }
    return Heading(lesson: lesson, sentence: sentence, text: title)
  }

  /// The gravest that applies and that some wording brings into one line.
  private func lesson() -> (sentence: any Headline, text: String) {
    if run.isWhole, facts.shown == nil, let lesson = GivenLesson(of: facts.header) {
      let sentence = AuthorSays(lesson: lesson)
      return (sentence, sentence.wordings(in: words)[0])
    }
    if let doubt = unsureFall, let title = doubt.title(in: words) { return (doubt, title) }
    if facts.violations.isEmpty, let lead = facts.leaderships.last, lead.stretch.mayBeginLater,
      case let doubt = LeadsThroughout(leadership: lead, run: run, begins: lead.stretch.begins), isOfShown(doubt),
      !lead.stretch.isEarlier, let title = doubt.title(in: words)
    {
      return (doubt, title)
    }
    let isOfDecree = words.dialect.capabilities.has(.decree)
    for lesson in Lesson.allCases where words.dialect.lessons.contains(lesson.rawValue) {
      if isOfDecree, !lesson.isOfDecrees { continue }
      // The gravest lessons may have been about nodes that are left out.
      if lesson == .spread, let own = outcomeOfShown(), let title = own.title(in: words) { return (own, title) }
      if let sentence = sentence(of: lesson).map(orCostOfAll).map(orTurningPoint), isOfShown(sentence),
        let title = sentence.title(in: words)
      {
        return (sentence, title)
      }
    }
    if let served = clientsServed(), let title = served.title(in: words) { return (served, title) }
    if run.isWhole, !remarksOnTurningAway().isEmpty, let refusal = weightiestRemark(where: { $0 is Answers }),
      let title = refusal.title(in: words)
    {
      return (refusal, title)
    }
    let operations = facts.timeline.operations
    if !operations.isEmpty, run.isWhole || facts.isImported, facts.messages.sent + facts.messages.unsent == 0 {
      let done = OperationsCounted(operations: Count("operations", operations.count))
      return (done, done.wordings(in: words)[0])
    }
    if let empty = vacancyThroughout, let title = empty.title(in: words) { return (empty, title) }
    if let rest = restOfStandstill, let title = rest.title(in: words) { return (rest, title) }
    if !run.isWhole || facts.shown != nil, let remark = weightiestRemark(), let title = remark.title(in: words) {
      return (remark, title)
    }
    if let calm = groupsWithoutStall, let title = calm.title(in: words) { return (calm, title) }
    // Of a part, or of some of the nodes, a count would be one of something else than what is drawn.
    guard run.isWhole, facts.shown == nil else {
      let part = MessagesOfPart(run: run, messages: facts.shown == nil ? facts.messages : nil)
      return (part, part.wordings(in: words)[0])
    }
    if facts.detections.isEmpty, !facts.isImported, facts.dialect.machines.contains(where: \.hasSuspicions) {
      let isOfListener = facts.outages.count == 1 && onlyListens(until: facts.outages[0])
      let calm = NobodySuspected(suspicions: Count("suspicions", 0), outages: facts.outages, isOfListener: isOfListener)
      if let title = calm.title(in: words) { return (calm, title) }
    }
    // Beside a fault, any step of the protocol or answer to a client says more than how many messages there are.
    if !facts.isImported, !facts.faults.isEmpty,
      let remark = weightiestRemark(where: { $0 is TakesStep }) ?? weightiestRemark(where: { $0 is Answers }),
      let title = remark.title(in: words)
    {
      return (remark, title)
    }
    // Logs that begin late may have a change of members, and no lesson.
    if facts.isImported, let remark = weightiestRemark(where: { $0 is MembersChange }),
      let title = remark.title(in: words)
    {
      return (remark, title)
    }
    return (messagesCounted, plainCount)
  }

  /// Whether a node has taken several messages before it falls, and sends none in all the run.
  private func onlyListens(until outage: Outage) -> Bool {
    facts.events(from: .zero, to: outage.stretch.from).count { $0.kind == .receive && $0.node == outage.node } > 1
      && !facts.timeline.messages.contains { $0.source == outage.node }
  }

  /// Of a window on a simulated log that nobody leads from end to end.
  private var vacancyThroughout: NobodyLeads? {
    guard facts.hasOneLog, !facts.isImported, !run.isWhole, facts.shown == nil, facts.leaderships.isEmpty,
      let gap = facts.leaderless.first, gap.from == facts.begin, gap.to == facts.end
    else { return nil }
    return NobodyLeads(vacancy: Vacancy(gap), run: run)
  }

  /// Of a window on a simulated log that opens while no write can commit, and does not show what has stopped them.
  private var restOfStandstill: TimeWithoutWrites? {
    let standstills = facts.unwritable.filter { !$0.isStartUp }
    guard facts.hasOneLog, !facts.isImported, facts.shown == nil, majority.isKnown, words.dialect.capabilities.hasVotes,
      standstills.first?.isEarlier == true
    else { return nil }
    return timeWithoutWrites(standstills)
  }

  /// Where a window ends before the fall of its leader is proven: any other lesson would take that for granted.
  var unsureFall: MayHaveFallen? {
    guard facts.violations.isEmpty, let gap = facts.leaderless.last, gap.mayBeginLater else { return nil }
    let leaders = facts.leaderships.filter { $0.stretch.covers(gap.from) }.map(\.node)
    let falls = facts.outages.filter { $0.stretch.begins == gap.begins }
    // A lead that a crash has ended before the window is not seen.
    let fall = falls.first { leaders.contains($0.node) } ?? (falls.count == 1 ? falls[0] : nil)
    return fall.map(MayHaveFallen.init)
  }

  /// What can be said of any run.
  private var messagesCounted: MessagesCounted {
    MessagesCounted(messages: facts.messages, nodes: Count("nodes", facts.nodes.count))
  }
  var plainCount: String { messagesCounted.wordings(in: words)[0] }

  private func sentence(of lesson: Lesson) -> (any Headline)? {
    switch lesson {
    case .brokenRule: brokenRule()
    case .lies: lies()
    case .costOfFaults: costOfStall() ?? costOfFaults()
    case .office: office()
    case .reconciliation: reconciliation()
    case .groups: stalledGroups()
    case .history: history()
    case .forks:
      forks()
    case .decidingBallot: decidingBallot()
    case .endOfTransaction: endOfTransaction()
    case .unsafeMajority: unsafeMajority()
    case .standstill: standstill()
    case .pace: pace()
    case .failedElections: failedElections()
    case .leftWaiting: leftWaiting()
    case .milestone: milestone()
    case .severalLessons: severalLessons()
    case .overwrittenEntry: overwrittenEntry()
    case .repairedLogs: episodes.repairedLogs().map(RepairsLogs.init)
    case .repeatedRequest: facts.hasSteadyClients ? nil : repeatedRequest()
    case .finishedCommand: facts.hasSteadyClients ? nil : episodes.inheritedCommands().first.map(AnotherFinishes.init)
    case .fallOfLeader: fallOfLeader()
    case .returningNode: returningNode()
    case .rivalLeaders: rivalLeaders()
    case .lostMajority: lostMajority()
    case .interruption: interruption()
    case .lostVotes: lostVotes()
    case .splitVotes: splitVotes()
    case .manyLeaders: manyLeaders()
    case .deposedLeader: deposedLeader()
    case .preVote: preVote()
    case .members: membersChanged()
    case .keptLeading: keptLeading()
    case .otherFaults: otherFaults()
    case .replication: replication()
    case .plainElection: untoldLead() ?? plainElection()
    case .noLeader: noLeader()
    case .suspicion: suspicion() ?? lastingSuspicion()
    case .spread: spread()
    case .steadyLeader: steadyLeader() ?? passingLead() ?? leadBesideOutlived()
    }
  }

  var run: Span { Span(of: facts) }

  private func interruption() -> (any Headline)? {
    let standstills = facts.unwritable.filter { !$0.isStartUp }
    let triggers = facts.triggers(of: standstills)
    let length = standstills.reduce(0) { $0 + $1.length.microseconds }
    guard majority.isKnown, !triggers.isEmpty, triggers.allSatisfy(\.isFault),
      length * 20 > run.length.microseconds
    else { return nil }
    return timeWithoutWrites(standstills, triggers)
  }

  func timeWithoutWrites(_ standstills: [Stretch]) -> TimeWithoutWrites {
    let triggers = zip(standstills, facts.triggers(of: standstills)).map { gap, trigger in
      guard !trigger.isFault, trigger.fallen == nil, trigger.stall == nil else { return trigger }
      // A higher term may reach the followers before the leader.
      let writer = facts.writable.first { $0.stretch.to == gap.from }
      var trigger = trigger
      trigger.fallen = facts.leaderships.first {
        $0.isDeposed && $0.node == writer?.node && $0.term == writer?.term && gap.covers($0.stretch.to)
      }
      return trigger
    }
    return timeWithoutWrites(standstills, triggers)
  }

  private func timeWithoutWrites(_ standstills: [Stretch], _ triggers: [Trigger]) -> TimeWithoutWrites {
    // A stop between two first leaders is of the start, and no cost of the faults that a headline counts.
    let early = isAboutIncidents ? standstills.count { $0.to <= min(endOfColdStart, firstFault) } : 0
    if early > 0, case let cost = timeWithoutWrites(Array(standstills[early...]), Array(triggers[early...])),
      cost.countsFaults
    {
      return cost
    }
    return TimeWithoutWrites(
      standstills: standstills.map { Vacancy($0, isOfWrites: true) }, triggers: triggers,
      areAllFaults: triggers.reduce(0) { $0 + $1.outages.count } == facts.outages.count
        && triggers.reduce(0) { $0 + $1.cuts.count } == facts.cuts.count)
  }

  private func severalLessons() -> (any Headline)? {
    let fallen = episodes.falls.filter { !$0.wasOutlived }.count
    let parted = episodes.divisions.filter { $0.rival != nil || $0.returning != nil }.count
    // One episode of many is not the lesson.
    guard fallen + parted > 2 || (fallen > 0 && parted > 0) || (parted > 0 && facts.cuts.count > 2) else { return nil }
    let begun = facts.outages.filter { !$0.stretch.isEarlier }
    let crashes = Count("crashes", begun.count { $0.kind == .crash })
    let stops = Count("stops", begun.count { $0.kind == .stop })
    // Commands that only followers are asked for would not be committed without any fault either.
    let areMisdirected =
      isAboutIncidents && !facts.writable.isEmpty
      && facts.requests.allSatisfy { $0.isRefused && $0.attempts.allSatisfy { $0.entry == nil } }
    if majority.isKnown, run.isWhole, facts.highestCommit == 0, facts.requests.count > (isAboutIncidents ? 1 : 0),
      !areMisdirected
    {
      return NothingCommitted(requests: Count("requests", facts.requests.count))
    }
    let standstills = facts.unwritable.filter { !$0.isStartUp }
    if majority.isKnown, !standstills.isEmpty,
      !begun.isEmpty || isAboutIncidents && Set(facts.cuts.map(\.sides)).count > 1
    {
      return timeWithoutWrites(standstills)
    }
    return SeveralTroubles(
      run: run, crashes: crashes, stops: stops, cuts: facts.cuts, elections: facts.elections,
      splits: facts.elections.filter(episodes.isSplit))
  }
}

// MARK: Commands

extension Story {
  /// An entry that a client asked for and that another took the place of.
  private func overwrittenEntry() -> (any Headline)? {
    // Steady clients have a command under way whenever a leader falls: what they notice is the standstill.
    if facts.hasSteadyClients, facts.cuts.isEmpty, facts.unwritable.contains(where: { !$0.isStartUp }) { return nil }
    let lost = episodes.overwrittenCommands()
    return lost.isEmpty ? nil : CommandsOverwritten(entries: lost)
  }

  /// An entry that a majority held at once, and that was overwritten all the same (Raft §5.4.2, figure 8).
  private func unsafeMajority() -> (any Headline)? {
    let lost = episodes.overwrittenCommands().first { $0.holders.count >= majority.size }
    guard majority.isKnown, facts.hasFixedVoters, let lost else { return nil }
    return OverwrittenOnMajority(entry: lost, nodes: Count("nodes", facts.nodes.count))
  }

  /// A command that a client had to ask for again.
  private func repeatedRequest() -> (any Headline)? {
    let repeated = episodes.commands.filter { $0.request.attempts.count > 1 }
    // Among several faults a second attempt is no news, nor is one that is over before the only fault.
    guard repeated.count == 1, facts.faults.count < 2,
      facts.faults.allSatisfy({ $0.from <= repeated[0].request.attempts.last?.at ?? .never })
    else { return nil }
    // Nor is it in a window with an election, where those that were asked first have only said no.
    let wasTakenBefore = repeated[0].request.attempts.dropLast().contains { $0.entry != nil }
    if !run.isWhole, !wasTakenBefore, facts.elections.contains(where: \.isWon) { return nil }
    return ClientAsksAgain(command: repeated[0])
  }

  /// What steady clients see of a whole run; nil without any, or where nothing succeeds.
  func clientsServed() -> ClientsServed? {
    guard facts.hasSteadyClients, run.isWhole, facts.shown == nil,
      facts.requests.contains(where: { $0.confirmed != nil })
    else { return nil }
    return ClientsServed(fates: episodes.commandFates())
  }

  /// Nothing happened but that commands were committed; in a window, nodes may be down throughout.
  func replication() -> (any Headline)? {
    let commands = episodes.commands
    guard !commands.isEmpty, facts.elections.count <= 1, facts.leaderships.count == 1,
      facts.outages.allSatisfy({ $0.stretch.isEarlier && $0.stretch.isOpen && facts.leaderships[0].stretch.isEarlier }),
      facts.cuts.isEmpty
    else { return nil }
    if let served = clientsServed() { return served }
    let isRoundTrip =
      commands.count <= Episodes.detailed && commands.allSatisfy { facts.isOneRoundTrip($0.request, $0.commitment) }
    return CommandsCommitted(
      commands: commands, asked: Count("requests", facts.requests.count), takeOneRoundTrip: isRoundTrip)
  }
}
