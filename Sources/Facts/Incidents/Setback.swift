import Dialects
package import Timelines

/// Elections that one node stands in and does not win, and what is seen to be in its way.
package struct Setback: Hashable, Claimable {
  /// What is the same in all of them.
  package struct Obstacles: Hashable, Sendable {
    /// What all refusals give as their reason: empty where they differ, nil without any.
    package let reason: LabelID?
    /// Whether it can exchange messages with no majority as it stands, and none answers later.
    package let lacksMajority: Bool
    /// Whether a cut stops so many of its requests that the others make no majority.
    package let isStopped: Bool
    /// Whether another node has stood in a higher term before.
    package let isOutdated: Bool
    /// By which it goes down or pauses while it stands.
    package let outage: Outage?
  }

  package let node: NodeID
  /// Of its first candidacy.
  package let start: Instant
  package let obstacles: Obstacles
  package private(set) var elections: [Election]
  /// Who says no in each of them, in node order; nobody where it reaches no majority anyway.
  package let refusers: [NodeID]
  /// Of the first: the requests that are ignored for one reason, in node order. The same nodes do so in the others.
  package let ignored: [Rebuff]
  /// The target of each request that is lost by chance, if that is neither down nor paused then.
  package private(set) var unasked: [NodeID]
  /// Whose yes is lost by chance, however often it is given; once for each election.
  package private(set) var unheard: [NodeID]
  /// Of the voters who are down or paused as it stands, each time, and do not answer; none in logs.
  package private(set) var absences: [Outage]
  /// Answers that say yes and die at a cut.
  package private(set) var stopped: Int
  /// Answers that say yes and arrive when it stands no more, but for those of the absent; none where it goes down, and in logs.
  package private(set) var late: Int

  package var claims: [Claim] { elections.claims + ignored.claims + obstacles.outage.claims + absences.claims }

  /// O(elections + faults), and in logs the events of the candidacy.
  package init(of own: Election.Candidacy, in election: Election, _ episodes: Episodes) {
    let (facts, end) = (episodes.facts, own.end ?? episodes.facts.end)
    let votes = own.votes.filter { $0.sent ?? $0.received ?? .never <= end }
    let refusals = votes.filter { !$0.isGrant }
    (node, start, elections) = (own.node, own.start, [election])
    obstacles = Obstacles(
      reason: Set(refusals.map(\.reason)).count > 1 ? .empty : refusals.first?.reason,
      lacksMajority: episodes.lacksMajority(own.node, at: own.start, with: votes.map(\.voter)),
      isStopped: own.asksStopped > 0
        && own.asks - own.asksStopped + (own.hasVote ? 1 : 0) < episodes.majority(of: own.node, at: own.start).size,
      isOutdated: facts.elections.contains { $0.term > election.term && $0.start < own.start },
      outage: facts.outages.first { $0.node == own.node && own.start <= $0.stretch.from && $0.stretch.from <= end })
    let granted = Set(
      own.votes.filter { $0.isGrant && $0.received != nil }.map(\.voter) + (own.hasVote ? [own.node] : []))
    unasked = own.lostAsks.filter { !facts.reach(of: $0.voter, at: $0.at).isEmpty }.map(\.voter)
    unheard = Set(votes.filter { $0.isGrant && $0.lost == .loss }.map(\.voter)).subtracting(granted).sorted()
    let silent = Set(facts.voters(at: own.start)).subtracting(votes.map(\.voter) + unasked + [own.node])
    absences = facts.outages.filter { !facts.isImported && silent.contains($0.node) && $0.stretch.holds(at: own.start) }
    stopped = Set(votes.filter { $0.isGrant && $0.lost == .partition }.map(\.voter)).subtracting(granted).count
    let present = granted.subtracting(absences.map(\.node))
    late = facts.isImported || obstacles.outage != nil ? 0 : max(present.count - own.votesInTime, 0)
    refusers = obstacles.lacksMajority ? [] : Set(refusals.map(\.voter)).sorted()
    let unanswered =
      obstacles.lacksMajority ? [] : facts.rebuffs(of: own, in: election.term, until: end).filter(\.isIgnored)
    ignored = unanswered.filter { $0.reason == unanswered[0].reason }.sorted { $0.request.target < $1.request.target }
  }

  /// Both as one; nil unless the `next` is of the same node, and fails in the same way.
  package func followed(by next: Setback) -> Setback? {
    guard node == next.node, obstacles == next.obstacles, refusers == next.refusers,
      ignored.elementsEqual(next.ignored, by: { ($0.request.target, $0.reason) == ($1.request.target, $1.reason) })
    else { return nil }
    var both = self
    both.elections += next.elections
    both.unasked += next.unasked
    both.unheard += next.unheard
    both.absences.removeAll { !next.absences.contains($0) }
    both.stopped += next.stopped
    both.late += next.late
    return both
  }
}

/// Nodes that ask for a pre-vote and do not get it, all for one reason.
package struct FailedPreVotes: Hashable, Claimable {
  /// At least one, in order of time.
  package var candidacies: [PreCandidacy]
  /// The answers that say no to them; none where they reach no majority.
  package var refusals: [Message]
  /// The last no to a later round where one node asks, if it gives a reason that none of those has.
  package var last: Message?

  /// Empty where the refusals differ in it, nil without any.
  package var reason: LabelID? { Set(refusals.map(\.detail)).count > 1 ? .empty : refusals.first?.detail }
  package var claims: [Claim] { candidacies.claims + refusals.claims + last.claims }
}

extension Episodes {
  /// Whether a majority is known, and those whom a node reaches are none even with some `others`.
  func lacksMajority(_ node: NodeID, at time: Instant, with others: [NodeID] = []) -> Bool {
    majority(of: node, at: time).isKnown && !isMajority(facts.reach(of: node, at: time) + others, for: node, at: time)
  }

  /// Those that begin in `stretch` and are refused or reach no majority, by their reasons; not those behind a cut. O(events) for each.
  package func failedPreVotes(in stretch: Stretch) -> [FailedPreVotes] {
    let askers = facts.preCandidacies.filter { stretch.covers($0.start) }.prefix(Self.detailed)
    return askers.compactMap { failure(of: $0, until: stretch.to) }.reduce(into: []) { groups, failure in
      guard let alike = groups.firstIndex(where: { $0.reason == failure.reason }) else { return groups.append(failure) }
      groups[alike].candidacies += failure.candidacies
      if failure.candidacies[0].node != groups[alike].candidacies[0].node { groups[alike].last = nil }
      groups[alike].refusals += failure.refusals
    }
  }

  /// Of its first round, which its next timeout or role ends.
  private func failure(of asker: PreCandidacy, until end: Instant) -> FailedPreVotes? {
    let later = facts.events(from: asker.start, to: facts.end)
      .drop { $0.node != asker.node || $0.kind != .state || $0.role != .preCandidate }
    let over = later.first {
      $0.node == asker.node
        && ($0.kind == .state && $0.role != .preCandidate || $0.kind == .timer && $0.time > asker.start)
    }
    guard let over, over.kind == .timer || over.role == .follower,
      division(isolating: asker.node, at: asker.start) == nil
    else { return nil }
    let answers = later.prefix { $0.time < min(over.time, end) }.filter { $0.kind == .send }
      .map { facts.message($0.message) }.filter { $0.target == asker.node && [.yes, .no].contains($0.messageClass) }
    if lacksMajority(asker.node, at: asker.start, with: answers.map(\.source)) {
      return FailedPreVotes(candidacies: [asker], refusals: [])
    }
    let refusals = answers.filter { $0.messageClass == .no }
    let rounds = later.prefix {
      $0.time < end && ($0.node != asker.node || $0.kind != .state || $0.role == .preCandidate)
    }
    let last = rounds.lazy.filter { $0.kind == .send }.map { facts.message($0.message) }.last {
      $0.target == asker.node && $0.messageClass == .no && $0.type == refusals.first?.type
    }
    let isNew = last?.detail != .empty && !refusals.contains { $0.detail == last?.detail }
    return refusals.isEmpty ? nil : FailedPreVotes(candidacies: [asker], refusals: refusals, last: isNew ? last : nil)
  }
}
