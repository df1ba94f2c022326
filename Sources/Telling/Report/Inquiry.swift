import Dialects
import Facts
import Timelines

/// Chooses what a post-mortem says. A ``Story`` teaches how a protocol works; this asks why a cluster did not serve, and for so long.
struct Inquiry {
  @Boxed private(set) var story: Story
  let interruptions: [Interruption]
  /// The one that is looked into, however many there are.
  let longest: Interruption?
  let lapses: [Standstill]
  /// Of the first few, those in which nothing comes between the handover and the next lead.
  let successions: [Succession]

  var facts: RunFacts { story.facts }
  var episodes: Episodes { story.episodes }

  /// Nil where something else is to be told, such as a broken rule, and where missing logs or lanes would leave holes in the answer.
  init?(_ story: Story) {
    let facts = story.facts
    let hasWriters = facts.dialect.strip?.asks == .writer && facts.dialect.capabilities.hasVotes
    let hasLeaders = facts.dialect.strip?.asks == .leader && (facts.isImported || facts.hasFaultsAmongPrimaries)
    guard facts.needsLeader, hasWriters || hasLeaders,
      !facts.leaderships.isEmpty || facts.failedStartUp != nil, facts.violations.isEmpty, facts.liars.isEmpty,
      facts.shown == nil, !facts.hasGroups, story.unsureFall == nil,
      !facts.header.isOrder, case let interruptions = facts.failedStartUp.map({ [$0] }) ?? facts.interruptions,
      LogEvidence(of: facts).suffices(for: interruptions)
    else { return nil }
    if interruptions.isEmpty, facts.handovers.isEmpty, facts.provenOverlaps.isEmpty { return nil }
    (self.story, self.interruptions) = (story, interruptions)
    longest = interruptions.max { $0.stretch.length < $1.stretch.length }
    lapses = hasWriters && story.majority.isKnown || facts.hasFaultsAmongPrimaries ? facts.lapsesOfMajority : []
    successions = facts.successions.prefix(Episodes.detailed).filter { succession in
      let others = facts.elections.flatMap(\.candidacies).filter { $0.node != succession.new.node || $0.timedOut }
      return !(facts.faults.map(\.from) + others.map(\.start)).contains(where: succession.stretch.covers)
    }
  }

  /// Cause and cost; nil where the `usual` one tells of something graver, or no cost is known.
  func headline(inPlaceOf usual: any Headline) -> (any Headline)? {
    if let gap = facts.failedStartUp, !(usual is AuthorSays) {
      let failed = facts.elections.filter { [.split, .failed].contains($0.outcome) }
      return NeverStarts(interruption: gap, failed: failed, outages: facts.outages, cuts: facts.cuts)
    }
    if longest == nil, let rival = usual as? RivalElected,
      facts.provenOverlaps.map(\.leaders) == [[rival.old.node, rival.new.node]]
    {
      return CutMakesRivals(cut: rival.cut, overlap: facts.provenOverlaps[0])
    }
    // Stamps do not tell so short a time.
    if interruptions.allSatisfy({ $0.stretch.lengths.upperBound <= facts.tolerance }) {
      return (usual as? RestartsInTurn).flatMap(cost(of:))
    }
    guard let longest,
      !(usual is AuthorSays || usual is CommandsOverwritten || usual is OverwrittenOnMajority),
      !longest.stretch.isEarlier, facts.leaderUnknown.allSatisfy({ $0.isOpen || $0.isStartUp })
    else { return nil }
    let (onset, others) = (onset(of: longest), interruptions.filter { $0 != longest && !isNegligible($0) })
    // The usual one tells of a single fault from which the cluster does not recover.
    if longest.stretch.isOpen, others.isEmpty, onset.laterFaults == 0 || answer is WaitsForMajority { return nil }
    guard others.isEmpty || others.count == 1 && onset.returning != nil && longest == interruptions.last else {
      let unprolonged = interruptions.filter { gap in !facts.faults.contains { gap.stretch.holds(at: $0.from) } }
      let handovers = unprolonged.compactMap { $0.trigger.fallen.flatMap(handover(ending:)) }
      return TotalCost(
        interruptions: interruptions, restarts: story.restartsInTurn(),
        handovers: handovers.count == interruptions.count && !facts.isImported ? handovers : [],
        outages: facts.outages.filter { !$0.stretch.isEarlier }, cuts: facts.cuts)
    }
    let ties = failedCandidacies(in: longest).count <= Episodes.detailed ? contests(in: longest).filter(isTie) : []
    let lapse = lapses.first { $0.stretch.from == longest.stretch.from }
    return CauseAndCost(
      onset: onset, ties: ties, earlier: others, lossy: lossyElections(in: longest),
      lapse: facts.isImported ? nil : lapse)
  }

  /// Those that nobody wins in it; none unless they are three or more, most of them lose a vote or a request, and a majority is mostly in reach.
  private func lossyElections(in gap: Interruption) -> [Election] {
    let failed = facts.elections.filter { gap.stretch.covers($0.start) && [.split, .failed].contains($0.outcome) }
    let hit = failed.count { election in
      election.candidacies.contains { !$0.lostAsks.isEmpty || $0.votes.contains { $0.isGrant && $0.lost == .loss } }
    }
    return failed.count >= 3 && hit * 3 >= failed.count * 2 && !(answer is WaitsForMajority) ? failed : []
  }

  /// Nil unless every lead that ends is passed on.
  private func cost(of restarts: RestartsInTurn) -> CostOfHandovers? {
    guard successions.count == facts.leaderships.count(where: { !$0.stretch.isOpen }),
      successions.count == restarts.handovers.count,
      let slowest = successions.max(by: { $0.stretch.lengths.upperBound < $1.stretch.lengths.upperBound }),
      slowest.stretch.lengths.upperBound > .zero
    else { return nil }
    return CostOfHandovers(restarts: restarts, slowest: slowest)
  }

  /// Where the time of the longest interruption goes; nil where nothing tells that, or stamps are too coarse for it.
  var answer: (any Breakdown)? {
    guard let longest, longest.stretch.length > facts.tolerance * 5 else { return nil }
    let own = lapses.filter { longest.stretch.covers($0.stretch.from) && longest.stretch.covers($0.stretch.to) }
    // A third is enough where it is measured: the steps of a failover would pass over it.
    if own.reduce(Elapsed.zero, { $0 + $1.stretch.length }) * (facts.isImported ? 2 : 3) > longest.stretch.length {
      return WaitsForMajority(interruption: longest, lapses: own)
    }
    return facts.failover(from: longest).flatMap {
      Stretch(longest.stretch.start, Edge($0.firstAttempt)).lengths.upperBound > .zero ? TimeIsSpent(failover: $0) : nil
    }
  }

  /// Whether a leader only begins anew, in a hundredth of the longest interruption.
  func isNegligible(_ gap: Interruption) -> Bool {
    gap.next != nil && gap.trigger.fallen?.node == gap.next?.node
      && gap.stretch.lengths.upperBound * 100 < longest?.stretch.length ?? .zero
  }

  func onset(of gap: Interruption) -> Onset {
    let division = episodes.divisions.first { $0.cut == gap.trigger.cuts.first }
    let cutOff = division?.leader.flatMap { leader in
      episodes.keepsMajority(leader.node, during: gap.trigger.cuts[0]) ? nil : leader
    }
    // Of faults at one instant, that which takes the leader is named.
    let first = gap.trigger.outages.first { $0.ledTerm != nil } ?? (cutOff == nil ? gap.trigger.outages.first : nil)
    let (outages, fallen) = (first.map(companions) ?? [], gap.trigger.fallen)
    var election = gap.trigger.isFault ? nil : facts.desertion(before: gap)
    if case .steppedDown(let term, let message)? = fallen?.ending {
      let higher = message.map { term == fallen?.term ? facts.newestTerm(in: $0) : term }
      election = facts.elections.first { $0.term == higher }
    }
    func isLater(_ fault: Stretch) -> Bool {
      !fault.isEarlier && gap.stretch.from <= fault.from && fault.from < gap.stretch.to
    }
    let named = outages + [fallen.flatMap(stop(after:))].compactMap(\.self)
    return Onset(
      interruption: gap, outages: outages, cutOff: cutOff, returning: fallen.flatMap(returning(deposing:)),
      handover: fallen.flatMap(handover(ending:)), election: election,
      laterOutages: facts.outages.filter {
        isLater($0.stretch) && !named.contains($0) && mayProlong(gap, from: $0.stretch.from, taking: [$0.node])
      },
      laterCuts: facts.cuts.filter { cut in
        let parted = facts.nodeIDs.filter { node in
          gap.next.map { cut.separates($0.node, from: node) || cut.separates(node, from: $0.node) } ?? true
        }
        return isLater(cut.stretch) && (!outages.isEmpty || cut.stretch.from != gap.trigger.cuts.first?.stretch.from)
          && mayProlong(gap, from: cut.stretch.from, taking: parted)
      })
  }

  /// Whether a fault that takes some nodes from the next leader is named for the length of a simulated interruption. Not where it comes in the
  /// last twentieth, or an earlier cut keeps these nodes from that leader to the end anyway.
  private func mayProlong(_ gap: Interruption, from start: Instant, taking nodes: [NodeID]) -> Bool {
    guard !facts.isImported, !gap.stretch.isOpen, let next = gap.next else { return true }
    let lasting = facts.cuts.prefix(Episodes.detailed).filter {
      $0.stretch.from < start && gap.stretch.to <= $0.stretch.to
    }
    let areGone =
      !nodes.isEmpty && nodes.allSatisfy { node in lasting.contains { $0.separates(node, from: next.node) } }
    return (gap.stretch.to - start) * 20 > gap.stretch.length && !areGone
  }

  /// Nil where it had a majority behind the cut: then it was the leader that was away.
  func returning(deposing lead: Leadership) -> Return? {
    episodes.returns.first { $0.deposed == lead && !episodes.keepsMajority($0.node, during: $0.cut) }
  }

  /// The outages of its kind that begin as good as with it, itself among them.
  func companions(of outage: Outage) -> [Outage] {
    facts.outages.filter { other in
      other == outage
        || (other.kind, other.provenance) == (outage.kind, outage.provenance) && !other.stretch.isEarlier
          && areAtOnce(other.stretch, outage.stretch, by: \.from)
    }
  }

  /// Whether two faults have an `edge` within a tenth of a second and a small part of their lengths, and nobody is elected in between.
  func areAtOnce(_ one: Stretch, _ other: Stretch, by edge: (Stretch) -> Instant) -> Bool {
    let between = Stretch(from: min(edge(one), edge(other)), to: max(edge(one), edge(other)))
    return between.length <= .milliseconds(100) && between.length * 200 < min(one.length, other.length)
      && !facts.leaderships.contains { between.covers($0.stretch.from) }
  }

  /// The candidacies that begin in it and are over without a victory, in order of time; not those that begin after, or as good as
  /// with, the one that ends it.
  func failedCandidacies(in gap: Interruption) -> [(own: Election.Candidacy, election: Election)] {
    let winning = facts.elections.first { $0.term == gap.next?.term }?.candidacies.first { $0.node == gap.next?.node }
    let end =
      winning.map {
        $0.start - min(gap.stretch.to - $0.start, Elapsed(microseconds: gap.stretch.length.microseconds / 10))
      } ?? gap.stretch.to
    let leaders = Dictionary(grouping: facts.leaderships, by: \.term)
    return facts.elections.filter(\.term.isKnown).flatMap { election in
      election.candidacies.filter { own in
        gap.earliestAttempt <= own.start && own.start < end && own.end != nil
          && !facts.isRemoved(own.node, at: own.start)
          && leaders[election.term]?.contains { $0.node == own.node } != true
      }.map { (own: $0, election: election) }
    }.sorted { $0.own.start < $1.own.start }
  }

  /// The elections of several rivals that begin in it and have no winner.
  func contests(in gap: Interruption) -> [Election] {
    failedCandidacies(in: gap).prefix(Episodes.detailed).filter { own, election in
      election.outcome == .split && election.rivals.count > 1 && own == election.rivals[0]
        && !episodes.hasLeader(in: election.term)
    }.map(\.election)
  }

  /// Whether two of its rivals had nothing in their way but each other.
  func isTie(_ election: Election) -> Bool {
    let unhindered = election.rivals.map { Setback(of: $0, in: election, episodes) }.count {
      !$0.obstacles.lacksMajority && $0.obstacles.outage == nil && (!$0.refusers.isEmpty || facts.isImported)
    }
    return unhindered > 1 && episodes.isSplit(election)
      && !episodes.decisiveLosses.contains { $0.election.term == election.term }
  }
}
