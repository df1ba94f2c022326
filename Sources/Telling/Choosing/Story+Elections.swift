import Facts
import Timelines

extension Story {
  /// Elections one by one; lost ones in a row are grouped after the first, and so are elections beyond the sixth.
  func electionRemarks() -> [Draft] {
    var drafts: [Draft] = []
    var told = 0
    var index = 0
    let elections = facts.elections
    /// Whether a long calm follows it: the elections after that would seem to come of the same cause.
    func standsAlone(_ index: Int) -> Bool {
      index + 1 < elections.count
        && (elections[index + 1].start - elections[index].start) * 10 > facts.end - facts.begin
    }
    // Nodes that take turns behind a cut must not keep the few victories from being told.
    let areAllTold =
      hasFewIncidents && facts.cuts.contains { $0.sides.allSatisfy { $0.count > 1 } }
      && (2...4).contains(facts.leaderships.count) && elections.count <= 24
      && elections.count { election in !facts.cuts.contains { $0.stretch.holds(at: election.start) } } <= 8
    while index < elections.count, areAllTold || told < (elections.count > 12 && !standsAlone(index) ? 2 : 6) {
      let run = Array(episodes.lostRun(from: index))
      let previous = index == 0 ? nil : elections[index - 1]
      if let race = race(from: index) {
        drafts += remarks(onRace: race, decay: 4 * min(told, 5))
        index += race.count
      } else if run.count > 1 {
        drafts += remarks(onLost: run, after: previous)
        index += run.count
      } else {
        drafts += remarks(on: elections[index], after: previous, decay: 4 * min(told, 5))
        index += 1
      }
      told += 1
    }
    if index < elections.count {
      let rest = Array(elections[index...])
      drafts.append(
        Draft(
          MoreElections(elections: rest), at: rest[0].start, node: opener(of: rest[0]), Weight.moreElections(rest.count)
        ))
    }
    return drafts
  }

  /// Where a vote binds nobody for a whole era, rivals have eras of their own: the elections from `index` on that two to four nodes begin while
  /// none of them has given up or won, nobody leads and no cut is in force, if none but the highest is won.
  private func race(from index: Int) -> [Election]? {
    guard !words.votesAreSpent, !facts.isImported else { return nil }
    var (race, firstEnd) = ([Election](), Instant.never)
    for election in facts.elections[index...].prefix(5) where election.start < firstEnd {
      race.append(election)
      firstEnd = min(firstEnd, election.candidacies.first?.end ?? .never)
    }
    let candidacies = race.flatMap(\.candidacies)
    guard (2...4).contains(race.count), Set(candidacies.map(\.node)).count == race.count,
      candidacies.count == race.count, let highest = race.map(\.term).max(),
      race.allSatisfy({ $0.term == highest || !$0.isWon }),
      race.allSatisfy({ election in
        episodes.isLeaderless(at: election.start) && !facts.cuts.contains { $0.stretch.holds(at: election.start) }
      })
    else { return nil }
    return race
  }

  private func remarks(onRace race: [Election], decay: Int) -> [Draft] {
    guard let highest = race.max(by: { $0.term < $1.term }), let last = race.last?.candidacies.first else { return [] }
    var drafts = [Draft(StandAtOnce(elections: race), at: last.start, node: last.node, Weight.start(isContest: true))]
    let outranked = race.filter { $0.term < highest.term && isOutranked($0, by: highest) }
    if let final = outranked.map({ $0.candidacies[0] }).max(by: { $0.end ?? .never < $1.end ?? .never }) {
      let at = final.end ?? last.start
      drafts.append(Draft(AreOutranked(elections: outranked, by: highest), at: at, node: final.node, Weight.noMajority))
    }
    return lessened(drafts + race.filter { !outranked.contains($0) }.flatMap(remarks(onCourseOf:)), by: decay)
  }

  /// Whether its candidate gives way while a rival stands or leads, with no loss and no fault in its way.
  private func isOutranked(_ election: Election, by rival: Election) -> Bool {
    let own = election.candidacies[0]
    guard let end = own.end, rival.start < end, own.lostAsks.allSatisfy({ $0.at > end }),
      own.votes.allSatisfy({ $0.lostAt ?? .never > end })
    else { return false }
    // One that times out again has waited in vain, for whatever reason.
    let standsAgain = facts.elections.contains { $0.candidacies.contains { $0.node == own.node && $0.start == end } }
    return !standsAgain && !facts.faults.contains { (own.start...end).contains($0.from) }
  }

  private func lessened(_ drafts: [Draft], by decay: Int) -> [Draft] {
    drafts.map { draft in
      var draft = draft
      draft.weight -= decay
      return draft
    }
  }

  /// Who stands first, so that a remark on this election and those after it has a lane; nil where that node is left out.
  private func opener(of election: Election) -> NodeID? {
    election.candidacies.first.flatMap { $0.start == election.start && isShown($0.node) ? $0.node : nil }
  }

  /// Elections in a row without a winner.
  private func remarks(onLost run: [Election], after previous: Election?) -> [Draft] {
    let first = run[0]
    let everyone = Set(run.flatMap { $0.rivals.map(\.node) })
    if everyone.count == 1, let node = everyone.first,
      let division = episodes.division(isolating: node, at: first.start)
    {
      return [remark(onCutOff: node, run, division)]
    }
    // Of three that are under way together, none is the one after which others follow.
    if run.count > 2, run[run.count - 1].start < first.candidacies[0].end ?? .zero, !words.votesAreSpent {
      return [Draft(MoreAttempts(elections: run.sorted { $0.term < $1.term }), at: first.start, Weight.moreAttempts)]
    }
    let opening = remarks(on: first, after: previous, decay: 0)
    let rest = Array(run.dropFirst())
    if rest.count == 1 { return opening + remarks(on: rest[0], after: first, decay: 4) }
    let next = facts.elections.first { $0.term > rest[rest.count - 1].term }
    let isLast = next == facts.elections.last && next?.outcome == .open && isAboutIncidents
    return opening + [
      Draft(
        MoreAttempts(elections: rest, open: isLast ? next : nil), at: rest[0].start, node: opener(of: rest[0]),
        Weight.moreAttempts)
    ]
  }

  private func remark(onCutOff node: NodeID, _ run: [Election], _ division: Division) -> Draft {
    // Terms that others won meanwhile: it had stood in them, too.
    let before = facts.elections.prefix { $0.start < run[0].start }.reversed().prefix { election in
      election.isWon && election.candidacies.contains { $0.node == node && division.cut.stretch.covers($0.start) }
    }
    let remark = StandsCutOff(elections: before.reversed() + run, cut: division.cut)
    let last = remark.attempts.last
    // Its last request may die after the node itself, which would then seem to stand while it is down.
    let hasFallen = facts.outages.contains {
      $0.node == node && last?.start ?? .never <= $0.stretch.from && $0.stretch.from <= last?.lastStopped ?? .zero
    }
    let at = remark.isInVain && !hasFallen ? last?.lastStopped : last?.start
    return Draft(remark, at: at ?? .zero, node: node, Weight.standsCutOff)
  }

  private func remarks(on election: Election, after previous: Election?, decay: Int) -> [Draft] {
    let rivals = election.rivals
    if let only = rivals.first, rivals.count == 1, !election.isWon,
      let division = episodes.division(isolating: only.node, at: only.start)
    {
      return [remark(onCutOff: only.node, [election], division)]
    }
    return lessened([remark(onStartOf: election, after: previous)] + remarks(onCourseOf: election), by: decay)
  }

  /// On what is lost in it, and how it ends.
  private func remarks(onCourseOf election: Election) -> [Draft] {
    var drafts = remarks(onLostVotesIn: election)
    if let requests = episodes.lostRequests(in: election) {
      let weight = Weight.lostVotes(haveDecided: true)
      drafts.append(Draft(RequestsLost(requests: requests), at: requests.at, node: requests.voters.last, weight))
    }
    if let victory = episodes.victory(in: election) {
      drafts +=
        remarks(onWriteBefore: victory, in: election) + [remark(on: victory)]
        + remarks(onRivalsOf: victory, in: election)
    } else if election.outcome != .open, !episodes.hasLeader(in: election.term) {
      if let tally = remark(onTallyOf: election) { drafts.append(tally) }
    }
    return drafts
  }

  func remark(onStartOf election: Election, after previous: Election?) -> Draft {
    let first = election.candidacies[0]
    let isRetry = previous.map { !$0.isWon && episodes.isLeaderless(at: first.start) } ?? false
    let remark: any Remark
    if election.rivals.count > 1 {
      remark = SeveralStand(election: election)
    } else if let handover = facts.handovers.prefix(4).first(where: { self.election(after: $0) == election }) {
      remark = StandsAsTold(election: election, handover: handover)
    } else if let impatience = episodes.impatience(in: election) {
      remark = LosesPatience(election: election, impatience: impatience)
    } else if first.missed > 0, first.timedOut, let leader = episodes.leader(at: first.start),
      leader.node != first.node
    {
      remark = MissesHeartbeats(election: election, leader: leader)
    } else if isRetry, first.timedOut, let previous,
      // Logs may lack a term in between, which has freed the votes already.
      words.votesAreSpent
        ? !facts.isImported || Int(election.term.number) - Int(previous.term.number) == 1
        : previous.candidates.contains(first.node)
    {
      let down = facts.outages.filter { $0.stretch.holds(at: first.start) }
      let isFirst = !facts.elections.lazy.filter { $0.term != previous.term }.flatMap(\.candidacies).contains {
        previous.start < $0.start && $0.start < first.start
      }
      remark = StandsAgain(election: election, previous: previous, down: down, isFirst: isFirst)
    } else {
      let voters = facts.membership(of: first.node, at: first.start).electors.count
      remark = Stands(election: election, asksVotersOnly: voters < facts.nodes.count && !facts.isImported)
    }
    // Several have begun when the last of them has.
    let last = election.rivals.last ?? first
    return Draft(remark, at: last.start, node: last.node, Weight.start(isContest: election.rivals.count > 1))
  }

  /// The next election of a simulated run, if the successor stands in it alone, without having timed out, and wins.
  func election(after handover: Handover) -> Election? {
    guard !facts.isImported, let next = facts.elections.first(where: { $0.start >= handover.at }), next.isWon,
      next.candidates == [handover.successor], !next.candidacies[0].timedOut
    else { return nil }
    return next
  }

  /// Votes that were granted and did not arrive, told together where one candidate lost several in the same way.
  private func remarks(onLostVotesIn election: Election) -> [Draft] {
    // Among many nodes with incidents, a vote that a node casts as it wakes is no loss to one who has long won.
    let won = hasFewIncidents && needsExplaining ? episodes.victory(in: election)?.at : nil
    let wakings = facts.outages.filter { $0.kind == .pause && $0.stretch.holds(at: won ?? .never) }
    let missed = episodes.lostGrants(in: election).filter { grants in
      !grants.voters.allSatisfy { voter in wakings.contains { $0.node == voter && $0.stretch.to <= grants.settled } }
    }
    return missed.prefix(2).map { grants in
      let decided = episodes.decisiveLosses.contains {
        $0.election.term == election.term && $0.candidate == grants.candidate
      }
      return Draft(
        VotesLost(grants: grants), at: grants.settled, node: grants.voters[0], Weight.lostVotes(haveDecided: decided))
    }
  }

  /// Nil where the only candidate is down by the time that it is known: it counts nothing any more.
  private func remark(onTallyOf election: Election) -> Draft? {
    let rivals = election.rivals
    let lastAnswer = rivals.flatMap(\.votes).compactMap { $0.received ?? $0.lostAt }.max()
    let lastEnd = rivals.compactMap(\.end).max() ?? facts.end
    // True when the last answer is in or lost, and when the last of them gives up: what is answered later changes nothing.
    var at = min(lastAnswer ?? lastEnd, lastEnd, facts.end)
    // Who stood later in the same term could still have won it, as long as enough had not voted.
    let voted = Set(rivals.flatMap { [$0.node] + $0.granted + $0.grantsNotReceived })
    let majority = episodes.majority(of: rivals.map(\.node), at: rivals.map(\.start).max() ?? at)
    let isOpen = !words.votesAreSpent || !facts.hasFixedVoters || majority.nodeCount - voted.count >= majority.size
    var place = 0
    if isOpen, let last = election.candidacies.last, last.start > at {
      // What is told of rivals does not name it.
      at = min(rivals.count > 1 ? lastEnd : last.end ?? facts.end, facts.end)
      place = election.candidacies.count - 1
    }
    // Nobody has counted a vote before it stood.
    at = max(at, rivals.map(\.start).max() ?? at)
    if rivals.count == 1 {
      let counted = election.candidacies[place]
      let hasFallen = facts.outages.contains {
        $0.node == counted.node && $0.isDown && counted.start <= $0.stretch.from && $0.stretch.from < at
      }
      // Where no message is told at all, neither are the votes.
      if hasFallen || facts.timeline.omitsMessages && facts.nodes.count > 1 { return nil }
      return Draft(
        NoMajority(election: election, majority: majority, place: place), at: at, node: counted.node,
        Weight.noMajority)
    }
    guard !episodes.isAmongRemoved(election) else { return nil }
    let loss = episodes.decisiveLosses.first { $0.election.term == election.term }
    let remark = VotesSplit(
      election: election, majority: majority, loss: loss, couldBeWon: episodes.couldBeWon(election))
    return Draft(remark, at: at, Weight.splitVote)
  }

  /// That the deciding vote of a run's only election has waited for a disk, where nothing else is to be told.
  private func remarks(onWriteBefore victory: Victory, in election: Election) -> [Draft] {
    let votes = election.candidacies.filter { $0.node == victory.winner }.flatMap(\.votes)
    guard facts.elections.count == 1, facts.requests.isEmpty, facts.outages.isEmpty, facts.cuts.isEmpty,
      let vote = votes.first(where: { $0.isGrant && $0.voter == victory.decidingVoter }),
      let wait = facts.waitForDisk(before: vote, askedFrom: election.start)
    else { return [] }
    return [Draft(VotesAfterWrite(wait: wait), at: wait.at, node: wait.node, Weight.voteAfterWrite)]
  }

  /// How the ribbons of the losers end, in the last election of a run among many nodes without cuts: where a message of the winner ends each.
  private func remarks(onRivalsOf victory: Victory, in election: Election) -> [Draft] {
    guard needsExplaining, !facts.isImported, facts.cuts.isEmpty, election == facts.elections.last else { return [] }
    let rivals = election.candidacies.filter { $0.node != victory.winner }
    let ends = rivals.compactMap { rival -> (at: Instant, message: Message)? in
      guard let end = rival.end, end > victory.at else { return nil }
      let step = facts.events(from: end, to: end).filter { $0.node == rival.node }
      let heard = step.filter { $0.kind == .receive }.map { facts.message($0.message) }
      guard heard.count == 1, (heard[0].source, heard[0].term) == (victory.winner, victory.term),
        step.contains(where: { $0.kind == .state && $0.role == .follower })
      else { return nil }
      return (end, heard[0])
    }
    guard ends.count == rivals.count, let last = ends.max(by: { $0.at < $1.at }),
      facts.leaderships.contains(where: { $0.term == victory.term && $0.stretch.holds(at: last.at) })
    else { return [] }
    return [
      Draft(RivalsYield(messages: ends.map(\.message)), at: last.at, node: last.message.target, Weight.rivalsYield)
    ]
  }

  /// Nil where the run does not show the election by which a lead begins.
  func remark(onVictoryOf lead: Leadership) -> Draft? {
    let victory = facts.elections.first { $0.term == lead.term && $0.isWon }.flatMap(episodes.victory)
    return victory.map(remark(on:)).flatMap {
      $0.at >= facts.begin && isShown($0.node) && isOfShown($0.sentence) ? $0 : nil
    }
  }

  private func remark(on victory: Victory) -> Draft {
    var victory = victory
    // Of nodes that are left out only their part in it is not told.
    // Among many nodes some vote is always late, and a second leader is the greater news.
    let isSecond = needsExplaining && facts.overlaps.contains { $0.stretch.from == victory.at }
    if !isShown(victory.lateVoter) || facts.nodes.count > 5 || isSecond { victory.lateVoter = nil }
    if !isShown(victory.decidingVoter) { victory.decidingVoter = nil }
    // How it all began matters less where more happened later.
    let isPrelude =
      victory.at < (episodes.divisions.first?.cut.stretch.from ?? .zero)
      || victory.at < (episodes.falls.first?.outage.stretch.from ?? .zero)
    // The fall of a leader that has long been of no use is not what the others have waited for.
    if case .fall(let fall) = victory.cause, hasFewIncidents, !facts.isImported,
      needsExplaining || facts.nodes.count == 3,
      facts.unwritable.contains(where: {
        $0.to == victory.at && !$0.isStartUp && $0.isWellUnderWay(at: fall.outage.stretch.from)
      })
    {
      victory.cause = nil
    }
    let wins = Wins(
      victory: victory, majority: episodes.majority(of: victory.winner, at: victory.at),
      standstill: standstill(endedBy: victory), countsOwn: needsExplaining && !facts.isImported && facts.hasFixedVoters)
    return Draft(
      wins, at: victory.at,
      node: victory.winner,
      Weight.victory(endsGap: victory.gap != nil, isPrelude: isPrelude))
  }

  /// The time without writes that ends with a victory, where the old leader was of no use for most of that. Among many nodes, where
  /// it differs from the time without a leader at all: it is the number that the strip of a picture has.
  private func standstill(endedBy victory: Victory) -> Vacancy? {
    guard hasFewIncidents, victory.gap == nil ? needsExplaining : victory.cause == nil,
      let standstill = facts.unwritable.first(where: { $0.covers(victory.at) && !$0.isStartUp && !$0.isOpen })
    else { return nil }
    let gap = victory.gap?.length ?? .zero
    // A leader may have to bring its followers up to date first.
    if standstill.to > victory.at {
      let isSoon = (standstill.to - victory.at) * 4 < standstill.length && victory.gap != nil
      return isSoon && victory.at - standstill.from > gap * 2 ? Vacancy(standstill, isOfWrites: true) : nil
    }
    return standstill.length > gap * (needsExplaining ? 1 : 2) ? Vacancy(standstill, isOfWrites: true) : nil
  }
}
