import Facts
import Timelines

extension Story {
  /// Lost votes, each of which the majority hung on.
  func lostVotes() -> (any Headline)? {
    let repeated = episodes.decisiveLosses.filter(\.wasRepeated)
    let extra = facts.elections.filter { election in
      repeated.contains { loss in
        let start = loss.election.start
        return start < election.start
          && !facts.elections.contains { $0.isWon && start < $0.start && $0.start < election.start }
      }
    }
    // Where more terms came to nothing for other reasons, those are the lesson.
    let others = facts.elections.filter { election in
      [.split, .failed].contains(election.outcome) && !repeated.contains { $0.election.term == election.term }
        && !extra.contains { $0.term == election.term }
    }
    // A vote that is lost in one of those would seem to be missing from the count.
    let hasMoreLosses = others.flatMap(episodes.lostGrants).contains { $0.cause == .loss }
    return repeated.isEmpty || others.count > extra.count || hasMoreLosses || facts.leaderships.isEmpty
      ? nil : LostVotesDecide(losses: repeated, extra: extra)
  }

  /// More than nine in ten of many elections without a winner: what became of a single one is not the lesson.
  func failedElections() -> (any Headline)? {
    let (all, failed) = (facts.elections.count, facts.elections.count { $0.outcome == .split || $0.outcome == .failed })
    guard all > 12, failed < all, failed * 10 > all * 9 else { return nil }
    if facts.leaderships.isEmpty { return noLeader() }
    // The others would be taken for won.
    guard facts.elections.contains(where: \.isWon) else { return nil }
    return ElectionsInVain(elections: Count("elections in vain", failed, of: all))
  }

  /// Settings that no leader can live with, where most that fell did so for no other reason; and messages too slow for the
  /// timeouts, where there are more split votes than faults can have caused.
  func pace() -> (any Headline)? {
    guard let pace = Pace(of: facts.header) else { return nil }
    let fallen = episodes.needlesslyDeposed.count
    if fallen > 0, fallen * 2 > facts.leaderships.count(where: { $0.ending != .open }) {
      return SlowHeartbeats(pace: pace, fallen: Count("leaders deposed without need", fallen))
    }
    let split = facts.elections.count(where: episodes.isSplit)
    let faults = facts.outages.count + facts.cuts.count
    return pace.isTooFar && split > 2 * faults + 1
      ? SlowMessages(pace: pace, split: Count("split votes", split)) : nil
  }

  func splitVotes() -> (any Headline)? {
    // A lost vote would have decided some.
    let hung = Set(episodes.decisiveLosses.map(\.election.term))
    guard let first = facts.elections.first(where: { episodes.isSplit($0) && !hung.contains($0.term) }) else {
      return nil
    }
    // Splits in a row, up to the next election that was won.
    let later = facts.elections.drop { $0.start < first.start }
    let won = later.first(where: \.isWon)
    // Somebody leads whose election is not seen.
    if won == nil, !facts.leaderships.isEmpty { return nil }
    // Of a whole run without any winner, a count of some would be read as one of all.
    if won == nil, run.isWhole,
      facts.elections.contains(where: { $0.outcome != .open && (!episodes.isSplit($0) || hung.contains($0.term)) })
    {
      return nil
    }
    // Where leaders come and go, those between two of them are not the lesson.
    if facts.leaderships.count > 6 || tellsOfTakeovers { return nil }
    let tries = facts.elections.prefix { !$0.isWon }
    let previous = facts.leaderships.last { $0.stretch.from < first.start }
    if previous == nil, let won, tries.contains(where: { $0.term == first.term }),
      !tries.allSatisfy({ episodes.isSplit($0) && !hung.contains($0.term) })
    {
      return ElectedAtLast(
        failed: Count("failed elections", tries.count), election: won,
        hasSplits: tries.contains(where: episodes.isSplit))
    }
    var isFirstLeader = false
    if case .won(_, let at) = won?.outcome { isFirstLeader = facts.leaderships.first?.stretch.from == at }
    let lost = later.prefix { !$0.isWon }.filter { $0.outcome != .split || episodes.isSplit($0) }
    return SplitVotes(
      lost: lost.filter { !hung.contains($0.term) }, won: won, isFirstLeader: isFirstLeader,
      previous: previous, cause: episodes.lostRequests(in: first))
  }

  func plainElection() -> (any Headline)? {
    let won = facts.elections.filter(\.isWon)
    guard let first = won.first, case .won(let winner, let at) = first.outcome else { return nil }
    if won.count == 1, isVoid(first.term) { return nil }
    // What it was for has befallen a node that is left out.
    if facts.outagesLeftOut > 0, won.count > 1, let last = won.last { return NewLeader(election: last) }
    // In logs the election that is seen may be that of either leader.
    if facts.isImported, facts.elections.count == 1, let passing = passingLead() { return passing }
    if facts.elections.count == 1 { return onlyElection(first, wonBy: winner, at: at) }
    let tries = facts.elections.prefix { !$0.isWon }.count
    if won.count == 1, tries > 0 {
      // Whose election is not seen may have led before.
      if let previous = facts.leaderships.last(where: { $0.stretch.from < facts.elections[0].start }) {
        return TakesOver(election: first, previous: previous, failed: Count("failed elections", tries))
      }
      return ElectedAtLast(
        failed: Count("failed elections", tries), election: first,
        hasSplits: facts.elections.prefix(tries).contains(where: episodes.isSplit))
    }
    // The others have stood meanwhile, with numbers of their own.
    if won.count == 1, !run.isWhole, facts.elections.allSatisfy({ $0.start < at }) { return NewLeader(election: first) }
    return ElectionsCounted(run: run, elections: Count("elections", facts.elections.count))
  }

  /// Whether one of several leaders is deposed in the instant in which it wins that term, as when it wakes: it has led nobody.
  func isVoid(_ term: Term) -> Bool {
    facts.leaderships.count > 1
      && facts.leaderships.contains { $0.term == term && $0.isDeposed && $0.stretch.length == .zero }
  }

  private func onlyElection(_ election: Election, wonBy winner: NodeID, at won: Instant) -> any Headline {
    guard facts.leaderships.count == 1 || facts.leaderships.first?.node == winner else {
      return NewLeader(election: election)
    }
    // No system that is known begins with a later term than the second.
    let isLater = election.term.isKnown && election.term.number > 2
    if facts.isImported, isLater || mayFollowTrouble(won) { return NewLeader(election: election) }
    // What finds nobody up is no news: that the node is down is.
    let (lost, all) = facts.losses(until: won)
    let down = facts.outages.filter(\.isFromStart)
    if lost == 0, let only = down.first, down.count == 1, only.provenance == .logged, election.rivals.count == 1 {
      return ElectedWithoutOne(outage: only, election: election)
    }
    // Nor is it that a cut which was there before stops messages.
    if facts.cuts.contains(where: \.stretch.isEarlier) { return NewLeader(election: election) }
    if lost > 0, facts.leaderships.count == 1, facts.leaderships[0].stretch.isOpen {
      return ElectedDespiteLosses(
        election: election, losses: Count("messages lost before the first leader", lost, of: all))
    }
    let writes = run.isWhole ? facts.writesWaitedFor(from: .zero, to: won) : 0
    return OneElection(election: election, writes: writes == 0 ? nil : Count("writes before the first leader", writes))
  }

  /// Whether something went wrong before an instant, or logs do not tell who led then: that election may not be the cluster's first.
  private func mayFollowTrouble(_ time: Instant) -> Bool {
    let troubles =
      facts.outages.filter { !$0.isFromStart }.map(\.stretch) + facts.cuts.map(\.stretch) + facts.leaderUnknown
    return troubles.contains { $0.from < time }
  }

  func noLeader() -> (any Headline)? {
    guard facts.hasRoles, facts.leaderships.isEmpty, !facts.elections.isEmpty else { return nil }
    let begun = facts.elections.count { $0.start >= facts.begin }
    return begun == 0 ? nil : NobodyElected(elections: Count("elections", begun), run: run)
  }
}
