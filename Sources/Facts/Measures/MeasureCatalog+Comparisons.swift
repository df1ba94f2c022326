import Dialects
import Timelines

extension MeasureCatalog {
  /// What only comparisons count, because it concerns few scenarios.
  public static let ofComparisons: [Measure] = [
    .counting("terms-led-twice", "terms in which more than one node led") { $0.doublyLedTerms.count },
    .counting("rival-leaders", "nodes that lead at the end beside the first, and are not paused") { facts in
      facts.hasGroups ? nil : facts.overlaps.last.map { $0.stretch.isOpen ? $0.leaders.count - 1 : 0 } ?? 0
    }.about(.leaders),
    .counting("false-suspicions", "times that a node suspects another one which is neither down nor paused") { facts in
      guard !facts.isImported, !facts.dialect.capabilities.has(.accusation) else { return nil }
      return facts.detections.count { suspicion in
        suspicion.at >= facts.zero
          && !facts.outages.contains { $0.node == suspicion.suspect && $0.stretch.covers(suspicion.at) }
      }
    }.about(.suspicions),
    .timing("time-without-writes", "how long no write could commit, in all, whoever led") { facts in
      guard facts.hasRoles, facts.dialect.capabilities.hasVotes else { return nil }
      return facts.withoutWrites.reduce(0) { $0 + $1.length.microseconds }
    }.about(.leaders).cutShort(by: .stillWithoutWrites),
    .timing("downtime", "how long nobody led, or not with the quorum that it needs, in all, the start-up aside") {
      $0.downtime?.reduce(0) { $0 + $1.length.microseconds }
    }.about(.leadersAfterStartUp).cutShort(by: .stillDown),
    .counting("refused-requests", "requests to which a node said no, and none yes") { $0.refusedRequests }.about(
      .registers),
    .counting("ballots", "ballots that anybody prepared") {
      $0.dialect.capabilities.has(.decree) ? $0.elections.count : nil
    }.about(.ballots),
    .counting("coverage", "nodes that hear of the first item of news") {
      $0.replication == nil ? $0.spreads.first?.nodes.count : nil
    }.about(.news).cutShort(by: .stillSpreading),
    .waiting("last-node", "how long the first item of news takes to the last node, if all hear") { facts in
      guard let spread = facts.spreads.first, spread.nodes.count == facts.nodes.count, facts.replication == nil
      else { return nil }
      return facts.sinceZero(spread.stretch.to) - facts.sinceZero(spread.stretch.from)
    }.about(.news),
    .counting("waste", "gossip messages that arrive and tell nothing new") {
      $0.spreads.isEmpty ? nil : $0.wastedGossip
    }.about(.news),
    .counting("lost-at-random", "messages lost on the way") { $0.messages.lost(to: .loss) },
    .counting("lost-at-a-cut", "messages that died at a cut") { $0.messages.lost(to: .partition) },
    .counting("lost-to-nodes-down", "messages that found nobody up") { $0.messages.lost(to: .down) },
    .counting("refused", "messages that failed a check") { $0.messages.lost(to: .refused) },
    .counting("withheld", "messages withheld by liars") { $0.messages.lost(to: .byzantine) },
  ]
}

extension RunFacts {
  /// When no write could commit, whoever led, as far as that is known; in order, counted from the zero of the run.
  package var withoutWrites: [Stretch] {
    let last = Instant(microseconds: sinceZero(end))
    return withoutBooting(Stretch.gaps(between: writable.map(\.stretch), until: last, knowingNothingOf: untold)).map(
      bounded)
  }

  /// The same without the start-up, if that ends, so that it is alike whether the first leader is elected or appointed. Where a
  /// leader needs no quorum, when there is none. Nil without roles.
  package var downtime: [Stretch]? {
    guard hasRoles else { return nil }
    let gaps =
      dialect.capabilities.hasVotes || keepsLog
      ? Stretch.gaps(between: writableWithoutRecovering, until: Instant(microseconds: sinceZero(end))) : leaderless
    let isLedAtZero = zero > .zero && firstLead ?? .never <= zero
    return gaps.filter { isLedAtZero || $0.from > .zero || $0.isOpen }
  }

  /// On the clock of the run, whatever its zero.
  var firstLead: Instant? { timeline.events.first { $0.kind == .state && $0.role == .leader }?.time }

  /// A node that is recovering is of no quorum.
  private var writableWithoutRecovering: [Stretch] {
    if recoveries.isEmpty { return writable.map(\.stretch) }
    func moved(_ instant: Instant) -> Instant { Instant(microseconds: sinceZero(instant)) }
    return writable.flatMap { part in
      timesWithQuorum(of: part.node).compactMap { quorate -> Stretch? in
        let (from, to) = (max(moved(quorate.from), part.stretch.from), min(moved(quorate.to), part.stretch.to))
        return from < to ? Stretch(from: from, to: to) : nil
      }
    }
  }
}
