import Dialects
package import Timelines

/// A time after the start-up in which a cluster does not serve, with what it begins and ends.
package struct Interruption: Hashable, Claimable {
  /// What is missing, as far as the run tells.
  package enum Lack: Sendable {
    case writes, leader
    /// A leader that is not cut from its majority.
    case ableLeader
  }

  package let stretch: Stretch
  package let lack: Lack
  package let trigger: Trigger
  /// The lead that begins in it or at its end, and outlasts it; nil where it is open, or the old leader goes on.
  package let next: Leadership?

  /// From when on an attempt to be elected belongs to it. Logs may date a fault by the first request that it stops.
  package var earliestAttempt: Instant {
    max(
      stretch.begins?.lowerBound ?? stretch.from, stretch.from - Elapsed(microseconds: stretch.length.microseconds / 20)
    )
  }

  package var claims: [Claim] {
    (lack == .ableLeader ? [] : Vacancy(stretch, isOfWrites: lack == .writes).claims) + trigger.claims + next.claims
  }
}

extension RunFacts {
  /// In order of time. O(leaderships + interruptions × log leaderships).
  package var interruptions: [Interruption] {
    let stale = timesOfStaleLeaders
    let lack: Interruption.Lack = dialect.strip?.asks == .writer ? .writes : stale == nil ? .leader : .ableLeader
    let gaps = (lack == .writes ? unwritable : stale ?? leaderless).filter { !$0.isStartUp }
    return zip(gaps, triggers(of: gaps)).compactMap { gap, trigger in
      // Where a log begins late, the time before the first leader does not begin with the run.
      guard gap.isEarlier || trigger.isFault || leaderships.first?.stretch.from ?? .never <= gap.from else {
        return nil
      }
      let begun = leaderships[leaderships.partitioningIndex { $0.stretch.from > gap.from }...]
        .prefix { $0.stretch.from <= gap.to }
      let writer = writable[writable.partitioningIndex { $0.stretch.from >= gap.to }...].first
      let next = begun.last { $0.stretch.holds(at: gap.to) && (lack != .writes || $0.node == writer?.node) }
      return Interruption(stretch: gap, lack: lack, trigger: trigger, next: gap.isOpen ? nil : next)
    }
  }

  /// Whether a leader gives as its reason for stepping down that it hears no majority. O(log events).
  package func missesMajority(_ lead: Leadership) -> Bool {
    let step = events(from: lead.stretch.to, to: lead.stretch.to)
    return step.indices.contains {
      step[$0].kind == .state && step[$0].node == lead.node && timeline.reasonCode(ofEvent: $0) == Leadership.lostQuorum
    }
  }

  /// The election in whose term a follower leaves the leader as an interruption begins; nil where none does.
  package func desertion(before gap: Interruption) -> Election? {
    let at = gap.stretch.from
    guard let writer = writable.last(where: { $0.stretch.to == at }) else { return nil }
    let change = events(from: at, to: at).first { $0.kind == .state && $0.node != writer.node && $0.term > writer.term }
    return elections.first { $0.term == change?.term }
  }

  /// All that is seen of a simulated run in which nodes stand and none is elected; nil of any other.
  package var failedStartUp: Interruption? {
    guard !isImported, needsLeader, leaderships.isEmpty, dialect.strip?.asks == .writer, begin == .zero,
      !elections.isEmpty || !preCandidacies.isEmpty, let gap = unwritable.first
    else { return nil }
    return Interruption(stretch: gap, lack: .writes, trigger: Trigger(outages: [], cuts: []), next: nil)
  }

  /// The time that a post-mortem is about, unless its author chooses one; nil for the whole run.
  package var underInquiry: Stretch? {
    guard failedStartUp == nil, var part = aroundInterruptions ?? troubled else { return nil }
    // To leave out a sliver would cost more words than it gains room.
    if !isImported, (part.from - begin) * 50 < part.length { part.from = begin }
    if !isImported, (end - part.to) * 50 < part.length { part.to = end }
    return part
  }

  /// The interruptions of a simulated run with many faults or none, and some time around them; nil where that is most of it anyway, or
  /// something outside them may matter.
  private var aroundInterruptions: Stretch? {
    guard !isImported, !hasGroups, faults.count > 3 || faults.isEmpty && membershipChanges.isEmpty, violations.isEmpty,
      overwritings.isEmpty, notes.isEmpty,
      case let gaps = interruptions, let first = gaps.first, let last = gaps.last, first.lack == .writes
    else { return nil }
    let span = last.stretch.to - first.stretch.from
    // Faults have drawn the start-up out, and it costs more than all that follows.
    if !faults.isEmpty, endOfUndisturbedStartUp == nil, unwritable.first(where: \.isStartUp)?.length ?? .zero > span {
      return nil
    }
    let margin = max(Elapsed(microseconds: span.microseconds / 5), .milliseconds(100))
    // The faults that are in force by then are seen to begin, unless that is long ago.
    let onsets = faults.filter { $0.covers(first.stretch.from) && first.stretch.from - $0.from < span }.map(\.from)
    // A request would else be counted as failed only because its answer is cut off.
    let answers = requests.filter { $0.at <= last.stretch.to + margin }.compactMap(\.confirmed)
    let part = Stretch(
      from: max(begin, onsets.reduce(first.stretch.from, min) - margin),
      to: min(end, answers.reduce(last.stretch.to + margin, max)))
    return part.length * 4 < (troubled?.length ?? .zero) * 3 ? part : nil
  }

  /// When the first leader is elected, where there are faults and all of them come later.
  package var endOfUndisturbedStartUp: Instant? {
    guard let gap = leaderless.first, gap.isStartUp, !faults.isEmpty else { return nil }
    return faults.allSatisfy { gap.to < $0.from } ? gap.to : nil
  }

  /// When nobody leads, or in a simulated run only nodes after whom another has been elected. O(leaderships × log leaderships).
  package var withoutCurrentLeader: [Stretch] {
    guard !isImported, !overlaps.isEmpty, dialect.capabilities.hasVotes else { return leaderless }
    var newest = Array(leaderships.prefix(1))
    for lead in leaderships where newest[newest.count - 1].term < lead.term { newest.append(lead) }
    let current = leadershipsAwake.compactMap { lead -> Stretch? in
      let end = min(
        lead.stretch.to, newest[newest.partitioningIndex { $0.term > lead.term }...].first?.stretch.from ?? .never)
      return lead.stretch.from < end ? Stretch(from: lead.stretch.from, to: end) : nil
    }
    let gaps = Stretch.gaps(between: current, from: begin, until: end)
    return gaps.map(\.length) == leaderless.map(\.length) ? leaderless : gaps
  }

  /// Where a run tells who leads and not who can write: when nobody led, or only one that was cut from its majority. Nil where that
  /// never was so, and in logs with several cuts: a lead does not tell of those that it has outlasted.
  package var timesOfStaleLeaders: [Stretch]? {
    guard isImported else { return timesOfWeakLeaders }
    guard dialect.strip?.asks == .leader, cuts.count == 1, outages.isEmpty, let cut = cuts.first?.stretch,
      !cut.isEarlier, !cut.isLater, leaderships.contains(where: { $0.staleFrom == cut.from })
    else { return nil }
    let able = leaderships.map {
      Stretch(from: $0.stretch.from, to: max($0.staleFrom ?? $0.stretch.to, $0.stretch.from))
    }
    let gaps = Stretch.gaps(between: able, from: leaderless.first(where: \.isStartUp)?.to ?? begin, until: end).map {
      gap in
      var gap = gap
      (gap.begins, gap.isEarlier, gap.isLater) = (
        gap.from == cut.from ? cut.begins : nil, gap.from == begin, gap.to == end
      )
      return gap
    }
    return gaps.isEmpty ? nil : gaps
  }
}
