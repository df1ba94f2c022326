import Dialects
import Timelines

/// Every measure, in the order of the columns. A new one is a row here, and `MeasureWords` says how it is spoken of.
public enum MeasureCatalog {
  /// Those that every run of a sweep yields, whatever its protocol: `SweepRow` has its values in this order.
  public static let measures: [Measure] =
    (times.about(.leaders) + elections.about(.elections) + messages + others).needing([]) + agreement
    + gossip.about(.oneItem).needing([.spreads, .replication, .lies])
    + OpenEnd.ofSweeps.map(\.measure).needing([.spreads, .replication, .lies])
    + [atRest].needing([])

  /// What a run waits for at such an end never comes.
  package static let atRest = Measure.counting("at-rest", "1 if the run ends with nothing left to happen") {
    $0.header.isQuiet ? 1 : 0
  }

  package static let withoutLeader = times[2]

  private static let times: [Measure] = [
    .waiting("time-to-first-leader", "when a node first led") { $0.leaderships.first?.stretch.from.microseconds },
    .waiting("time-to-stable-leader", "since when the node led that still leads at the end") {
      $0.timeToStableLeader
    },
    .timing("time-without-leader", "how long nobody led, in all, as far as the run was observed") { facts in
      facts.hasRoles ? facts.measuredVacancies.reduce(0) { $0 + $1.length.microseconds } : nil
    }.cutShort(by: .stillLeaderless),
    .timing("longest-without-leader", "the longest single time during which nobody led") { facts in
      facts.hasRoles ? facts.measuredVacancies.map(\.length.microseconds).max() ?? 0 : nil
    }.cutShort(by: .unfinished),
  ]

  private static let elections: [Measure] = [
    .counting("elections", "terms in which anyone stood") { $0.votedElections?.count },
    .counting(
      "split-votes", "elections without a winner in which several stood at once, one within reach of a majority"
    ) {
      $0.lostElections?.split
    },
    .counting("failed-elections", "all other elections without a winner") { $0.lostElections?.failed },
    .counting("max-term", "the highest term that any node entered") {
      $0.hasGroups ? nil : $0.highestTerm.isKnown ? Int($0.highestTerm.number) : 0
    },
  ]

  private static let messages: [Measure] = [
    .counting("messages-sent", "messages sent") { $0.messages.sent },
    .counting("messages-lost", "messages that never arrived, whatever the cause") { $0.messages.lostInAll },
  ]

  private static let others: [Measure] = [
    .counting("commits", "log entries that any node holds to be committed") { $0.commitsSinceZero }.about(.log),
    .counting("violations", "broken rules") { $0.violations.count },
    .timing("end", "when the observation ended") { $0.end.microseconds },
  ]
}

extension RunFacts {
  /// The times without a leader that measures count.
  package var measuredVacancies: [Stretch] { withoutBooting(leaderless) }

  /// Of logs without the time before the first leader: it mostly says when somebody has started the processes.
  func withoutBooting(_ gaps: [Stretch]) -> [Stretch] {
    isImported && zero == .zero ? gaps.filter { $0.from > .zero || $0.isOpen } : gaps
  }

  /// Nil where nodes come to lead without votes, so that nothing says which tries are one election, and where groups elect.
  fileprivate var votedElections: [Election]? {
    hasGroups || hasRoles && !dialect.capabilities.hasVotes ? nil : elections
  }

  /// Nil where each group has a log of its own.
  fileprivate var commitsSinceZero: Int? {
    let earlier = timeline.events.prefix { $0.time < zero }.filter { $0.kind == .commit }
    return hasGroups ? nil : highestCommit - (earlier.map { timeline.entries[$0.entry].index }.max() ?? 0)
  }

  /// Those that nobody won. Rivals who would each have failed alone have split nothing.
  fileprivate var lostElections: (split: Int, failed: Int)? {
    guard let lost = votedElections?.filter({ $0.outcome == .split || $0.outcome == .failed }) else { return nil }
    let split = lost.contains { $0.outcome == .split } ? lost.count(where: Episodes(of: self).isSplit) : 0
    return (split, lost.count - split)
  }

  /// Microseconds from the zero of the run to `instant`; 0 before it.
  func sinceZero(_ instant: Instant) -> Int64 { max(0, (instant - zero).microseconds) }

  /// Microseconds until the lead of the highest term begins that lasts to the end and is not stale. Without terms nothing ranks
  /// rivals: there a lead is stable from when it has no more of them, and no more pauses.
  fileprivate var timeToStableLeader: Int64? {
    let lasting = leaderships.filter { $0.stretch.isOpen && $0.staleFrom == nil }
    guard let lead = lasting.max(by: { $0.term < $1.term }) else { return nil }
    if lead.term.isKnown { return lead.stretch.from.microseconds }
    guard lasting.count == 1 else { return nil }
    let troubles = overlaps.map(\.stretch) + outages.filter { $0.node == lead.node }.map(\.stretch)
    return troubles.map { sinceZero($0.to) }.reduce(lead.stretch.from.microseconds, max)
  }
}

extension [Measure] {
  fileprivate func needing(_ kinds: FactKinds) -> [Measure] {
    map { measure in
      var measure = measure
      measure.needs = kinds
      return measure
    }
  }
}
