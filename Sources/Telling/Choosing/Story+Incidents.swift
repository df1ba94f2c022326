import Dialects
import Facts
import Timelines

// A simulated log with a few faults is about those and about who leads after them, whatever else its clients ask for meanwhile.

extension Story {
  /// Whether it has a few incidents, and is told whole.
  var isAboutIncidents: Bool { run.isWhole && hasFewIncidents }

  /// Whether it is such a run or window, in which no rule is broken, no disk or clock fails and clients ask for a few commands at most.
  var hasFewIncidents: Bool {
    facts.hasOneLog && (1...Self.mostIncidents).contains(facts.faults.count)
      && facts.violations.isEmpty && facts.liars.isEmpty && facts.diskFaults.isEmpty && facts.clocks.isEmpty
      && facts.hasFixedVoters
      && !facts.hasSteadyClients
      && facts.requests.count <= 24
  }

  private static let mostIncidents = 7

  /// A command is far from an incident where so many like it could be committed in between, one after the other.
  private static let farInCommands: (usual: Int64, besideTakeover: Int64) = (10, 2)

  /// The numbers of the requests that would have gone the same way without any fault: committed at once by the node that was asked,
  /// during no cut, and far from every fault and takeover. Under a leader that only leads on, an outage counts as a cut does, and one
  /// command at least is left to show it, unless a round without a crashed node does that.
  var routineRequests: Set<Int> {
    // A read is told by the writes before it.
    guard isAboutIncidents, !facts.requests.contains(where: facts.isRead) else { return [] }
    let leadsOn = facts.leaderships.count == 1 && milestone() == nil
    let troubles = (leadsOn ? facts.faults : facts.cuts.map(\.stretch)) + facts.overlaps.map(\.stretch)
    // Among many nodes a takeover needs all the room, and who comes back after it has no part in a majority.
    let isTakeover = needsExplaining && facts.leaderships.last?.stretch.from ?? .zero > firstFault
    let far = isTakeover ? Self.farInCommands.besideTakeover : Self.farInCommands.usual
    let edges =
      facts.faults.flatMap { $0.isOpen || isTakeover ? [$0.from] : [$0.from, $0.to] }
      + (isTakeover ? facts.unwritable.map(\.to) : [])
      + facts.leaderships.dropFirst().map(\.stretch.from)
    func distance(of command: Command) -> Elapsed {
      edges.map { max(command.request.at - $0, $0 - command.commitment.at) }.min() ?? .zero
    }
    let routine = episodes.commands.filter { command in
      let (request, commitment) = (command.request, command.commitment)
      return request.attempts.count == 1 && request.attempts[0].node == commitment.node
        && !troubles.contains { $0.holds(at: commitment.at) }
        && distance(of: command) > command.length * far
    }.sorted { distance(of: $0) < distance(of: $1) }
    let hasRound = facts.nodes.count > 3 && facts.cuts.isEmpty && facts.outages.contains(where: \.isDown) && !hasOffices
    let keepsOne = leadsOn && !hasRound && routine.count == episodes.commands.count
    return Set(routine.dropFirst(keepsOne ? 1 : 0).map(\.request.number))
  }

  /// The same headline, unless it tells of one takeover or time without a majority and writes stop for half as long again at other times, or of a stop that is not the longest, or only counts elections, or
  /// blames a fault that comes when they have long stopped: then for how long writes stop in all.
  func orCostOfAll(_ headline: any Headline) -> any Headline {
    guard hasFewIncidents || facts.servesThroughFaults && facts.hasOneLog && !facts.isImported, majority.isKnown,
      words.dialect.capabilities.hasVotes
    else { return headline }
    let all = facts.unwritable.filter { !$0.isStartUp }
    let trouble = min(firstFault, facts.leaderStalls.first?.stretch.from ?? .never)
    let caused = all.filter { $0.from >= trouble }
    let lapse = (headline as? MajorityLost).flatMap { $0.standstill.outages.isEmpty ? nil : $0.standstill.stretch }
    // One that tells of the whole stop too may tell of a time without a majority that is most of that.
    let cost = (headline as? MajorityLost).flatMap { $0.tellsCost(in: words) ? $0.cost : nil }
    let isMost = cost.map { (lapse?.length ?? .zero) * 2 > $0.stretch.length } ?? false
    let blamed = (headline as? LeaderFalls)?.fall.outage.stretch ?? (isMost ? nil : lapse)
    if let blamed,
      caused.contains(where: { !$0.isOpen && $0.covers(blamed.from) && $0.isWellUnderWay(at: blamed.from) })
    {
      return timeWithoutWrites(all)
    }
    // Who reads of one stop takes it for the longest. One that has no end may be.
    let named = (headline as? MajorityLost)?.standstill.stretch.from ?? successor(in: headline)?.stretch.from
    if let stop = named.flatMap({ time in caused.last { $0.from <= time } }), !stop.isOpen,
      caused.contains(where: { $0.length > stop.length })
    {
      return timeWithoutWrites(all)
    }
    guard run.isWhole else { return headline }
    // One that is outbid within a tenth of the time that it has taken to lead has not taken over.
    if let next = (headline as? LeaderFalls)?.fall.next, next.isDeposed, !facts.isImported, !caused.isEmpty,
      next.stretch.length * 10 < next.stretch.from - caused[0].from
    {
      return timeWithoutWrites(all)
    }
    let split = (headline as? SplitVotes).flatMap { $0.previous == nil ? nil : $0.lost.first?.start }
    let own = (named ?? split).flatMap { time in caused.last { $0.from <= time } }
    if headline is MajorityLost, own?.isOpen == true { return headline }
    // A deposition is the rarer lesson, and counts thrice.
    let deposition = Self.deposed(in: headline).flatMap { old in caused.last { $0.from <= old.stretch.to } }
    guard let told = headline is ElectionsCounted ? .zero : own?.length ?? deposition.map({ $0.length * 3 }),
      caused.reduce(Elapsed.zero, { $0 + $1.length }) * 2 > told * 3
    else { return headline }
    return timeWithoutWrites(all)
  }

  /// Whether one elected leader has no other trouble during an outage, so that whom it reaches says how it fares.
  func isBorneAlone(_ outage: Outage) -> Bool {
    hasFewIncidents && facts.leaderships.count == 1 && words.dialect.capabilities.hasVotes
      && facts.faults.count { $0.from < outage.stretch.to && outage.stretch.from < $0.to } == 1
      && facts.messages.lost(to: .loss) * 20 < facts.messages.sent && facts.requests.allSatisfy(\.succeeded)
  }

  /// The lead that a headline says to begin after a fault.
  func successor(in headline: any Sentence) -> Leadership? {
    (headline as? LeaderFalls)?.fall.next ?? (headline as? RivalElected)?.new ?? (headline as? StillLeads)?.elected
  }

  var firstFault: Instant { facts.faults.map(\.from).min() ?? .never }

  /// When the first leader is elected, or a rival that has stood by then and wins next; zero without any.
  var endOfColdStart: Instant {
    guard let first = facts.leaderships.first else { return .zero }
    let terms = facts.elections.filter { $0.start <= first.stretch.from }.map(\.term)
    return facts.leaderships.last { terms.contains($0.term) }?.stretch.from ?? .zero
  }

  /// Whether a remark tells how the first leader came about, however contested that was, under a headline about what faults do later.
  func isOfColdStart(_ remark: Draft, under headline: any Sentence) -> Bool {
    guard isAboutIncidents, successor(in: headline) != nil || headline is LeadsOn || headline is TimeWithoutWrites
    else { return false }
    let end = endOfColdStart
    return remark.at <= end && end < firstFault && facts.elections.count(where: { $0.start <= end }) <= 3
      && !remark.backsHeadline && !(remark.sentence is AuthorNotes)
  }

  /// The same remarks, with those on routine commands marked and weighing little, and each of a few takeovers weighing as much as
  /// a fault: its victory, and the cut or the message that has undone a leader which could still commit. The steps of a bystander to them
  /// weigh less, and are not told in a run without a cut, unless it has had an outage.
  func weighedByIncidents(_ drafts: [Draft]) -> [Draft] {
    guard hasFewIncidents else { return drafts }
    let routine = routineRequests
    let successors = facts.leaderships.count <= 4 ? facts.leaderships.dropFirst() : []
    // A weighty remark on two leaders tells of the second one already.
    let told = drafts.filter { $0.sentence is SeveralLead && $0.weight >= Weight.deposition }.map(\.at)
    return drafts.compactMap { draft in
      var draft = draft
      if let commands = Self.commands(of: draft.sentence), commands.allSatisfy({ routine.contains($0.request.number) })
      {
        (draft.isRoutine, draft.weight) = (true, min(draft.weight, Weight.routineCommand))
      } else if draft.sentence is Wins, successors.contains(where: { $0.stretch.from == draft.at }),
        !told.contains(draft.at)
      {
        draft.weight = max(draft.weight, Weight.succession)
      } else if let old = (draft.sentence as? StepsDownOnMessage)?.leadership, old.staleFrom == nil,
        successors.contains(where: { $0.stretch.from > old.stretch.to })
      {
        draft.weight = max(draft.weight, Weight.deposition)
      } else if let cut = draft.sentence as? LeaderCut, !cut.division.reachesMajority, !successors.isEmpty {
        draft.weight = max(draft.weight, Weight.succession)
      } else if let step = (draft.sentence as? TakesStep)?.milestone, passesOver(step) {
        draft.weight = max(draft.weight, Weight.takeover)
      } else if let step = (draft.sentence as? TakesStep)?.milestone, isOfBystander(step, beside: successors) {
        // One that is only slow has no part in any incident.
        if facts.cuts.isEmpty, !facts.outages.contains(where: { $0.node == step.node }) { return nil }
        draft.weight -= Weight.lessForRoutineStep
      }
      return draft
    }
  }

  /// Whether it only explains the lane of a node that is not elected after it, while others are.
  private func isOfBystander(_ step: Milestone, beside successors: ArraySlice<Leadership>) -> Bool {
    words.dialect.capabilities.hasVotes && !facts.dialect.milestones[step.rank].isMarked && !successors.isEmpty
      && !successors.contains { $0.node == step.node && $0.stretch.to > step.at }
  }

  /// Whether a node that reaches a quorum speaks of one that it does not reach, before another takes office: why that one's turn is skipped.
  private func passesOver(_ step: Milestone) -> Bool {
    guard hasOffices, let peer = step.peer, facts.leaderships.contains(where: { $0.stretch.from > step.at }) else {
      return false
    }
    let reached = facts.reach(of: step.node, at: step.at)
    return reached.count >= facts.commitQuorum && !reached.contains(peer)
  }

  /// One on all attempts behind each cut where several nodes make them, at the last of these.
  func isolationRemarks() -> [Draft] {
    facts.cuts.prefix(facts.isImported ? 0 : Self.mostIncidents).compactMap { cut in
      guard !cut.stretch.isEarlier, let isolation = episodes.isolation(by: cut), isolation.nodes.count > 1,
        let last = isolation.candidacies.max(by: { $0.start < $1.start })
      else { return nil }
      // They explain the term that deposes a leader after the heal.
      let weight = episodes.returns.first?.cut == cut ? Weight.succession : Weight.standsCutOff
      return Draft(StandInVain(isolation: isolation), at: last.start, node: last.node, weight)
    }
  }

  /// The same remarks, with that on all attempts behind a cut in place of those on each, which would leave no room for what the
  /// heal brings; without it where it replaces none, or among many incidents.
  func withIsolationsToldOnce(_ drafts: [Draft]) -> [Draft] {
    drafts.reduce(drafts.filter { !($0.sentence is StandInVain) }) { drafts, all in
      guard let isolation = (all.sentence as? StandInVain)?.isolation, hasFewIncidents else { return drafts }
      let cut = isolation.cut
      // Two that stand at once split no vote that either could have won.
      let areAllTheirs = facts.elections.filter { cut.stretch.holds(at: $0.start) }.allSatisfy {
        $0.candidates.allSatisfy(isolation.nodes.contains)
      }
      let others = drafts.filter { draft in
        switch draft.sentence {
        case let own as StandsCutOff: own.cut != cut
        case is SeveralStand, is VotesSplit, is MoreAttempts: !(areAllTheirs && cut.stretch.holds(at: draft.at))
        default: true
        }
      }
      return others.count < drafts.count ? others + [all] : drafts
    }
  }

  /// The same remarks, with one for a leader that steps down as it wakes.
  func withWakingToldOnce(_ drafts: [Draft]) -> [Draft] {
    drafts.reduce(into: drafts) { drafts, waking in
      guard hasFewIncidents, let pause = waking.waking,
        let place = drafts.firstIndex(where: {
          $0.sentence is StepsDownOnMessage && $0.at == waking.at && $0.node == pause.node
        }),
        var end = drafts[place].sentence as? StepsDownOnMessage
      else { return }
      end.pause = pause
      drafts[place] = Draft(end, at: waking.at, node: pause.node, max(waking.weight, drafts[place].weight))
      drafts.removeAll { $0.waking == pause }
    }
  }

  private static func commands(of remark: any Remark) -> [Command]? {
    switch remark {
    case let remark as CommandCommitted: [remark.command]
    case let remark as CommandArrives: [remark.command]
    case let remark as MoreCommitted: remark.commands
    default: nil
    }
  }
}

extension Stretch {
  /// Whether more than a twelfth of it lies before an instant.
  func isWellUnderWay(at instant: Instant) -> Bool { (instant - from) * 12 > length }
}
