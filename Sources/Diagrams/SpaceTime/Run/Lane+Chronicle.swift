import Dialects
import Facts
import Timelines

// On the scale of a chronicle a single candidacy is a speck, and what matters of a lead is whether it is of any use.

extension Lane {
  /// The shortest part of a lead that is set off, in pixels.
  private static let leastPart = 8.0

  /// Its stretches as a chronicle draws them.
  func chronicled(in story: DrawnRun, on time: TimeMap) -> [Stretch] {
    Self.withoutSpecks(joiningAttempts(in: story), on: time).flatMap { parted($0, in: story, on: time) }
  }

  /// With the plain line going on through candidacies that are too short for their hatching.
  private static func withoutSpecks(_ stretches: [Stretch], on time: TimeMap) -> [Stretch] {
    stretches.reduce(into: []) { kept, stretch in
      var stretch = stretch
      if [.up(.candidate), .up(.preCandidate)].contains(stretch.condition),
        time.position(stretch.to) - time.position(stretch.from) < Panel.leastHatched
      {
        stretch.condition = .up(.follower)
      }
      guard stretch.condition == .up(.follower), kept.last?.condition == .up(.follower) else {
        return kept.append(stretch)
      }
      kept[kept.count - 1].to = stretch.to
    }
  }

  /// Its stretches with one for each row of candidacies between which it has no leader.
  private func joiningAttempts(in story: DrawnRun) -> [Stretch] {
    func hasLeader(during pause: Stretch) -> Bool {
      story.facts.leaderships.contains { lead in
        let (from, to) = (max(lead.stretch.from, pause.from), min(lead.stretch.to, pause.to))
        return from < to
          && !story.facts.cuts.contains {
            $0.separates(lead.node, from: node) && $0.stretch.from <= from && to <= $0.stretch.to
          }
      }
    }
    return stretches.reduce(into: []) { joined, stretch in
      guard stretch.condition == .up(.candidate),
        joined.suffix(2).map(\.condition) == [.up(.candidate), .up(.follower)],
        !hasLeader(during: joined[joined.count - 1])
      else { return joined.append(stretch) }
      joined.removeLast()
      (joined[joined.count - 1].to, joined[joined.count - 1].isOnAndOff) = (stretch.to, true)
    }
  }

  /// A lead in its parts in which writes can commit at it, and those in which they cannot; any other stretch as it is.
  func parted(_ stretch: Stretch, in story: DrawnRun, on time: TimeMap) -> [Stretch] {
    guard stretch.condition == .up(.leader) else { return [stretch] }
    let gaps = story.timesOutOfPower(of: node, from: stretch.from, to: stretch.to)
    return stretch.powerless(in: gaps.filter { time.position($0.to) - time.position($0.from) >= Self.leastPart })
  }

  /// A lead, parted where a cut, a crash, a pause, a change of voters or its disk leaves it unable to commit, or it is so for long at its end; in a post-mortem also where its followers do. Any other
  /// stretch as it is.
  func partedByFaults(_ stretch: Stretch, in story: DrawnRun, on time: TimeMap) -> [Stretch] {
    guard stretch.condition == .up(.leader), !story.dialect.capabilities.has(.decree),
      let leadership = story.facts.leaderships.last(where: { $0.node == node && $0.stretch.from <= stretch.from })
    else { return [stretch] }
    let lead = leadership.stretch
    // Answers that are on their way as a fault strikes only put its effect off.
    let flight = story.facts.isImported ? .zero : story.typicalLatency * 6
    let commits = (story.nodeEvents[node] ?? []).filter { $0.kind == .commit }.map(\.time)
    let standstills = Set(story.facts.isImported ? [] : story.facts.unwritable.map(\.from))
    var gaps: [Facts.Stretch] = []
    for gap in story.timesOutOfPower(of: node, from: lead.from, to: lead.to) {
      let isDeserted = story.showsDecisive && !story.facts.isImported && lead.from < gap.from && gap.to == lead.to
      let isStalled = story.facts.leaderStalls.contains { $0.node == node && $0.stretch.from == gap.from }
      // Followers that leave it just after a heal do so because of the cut.
      let goesOn = gaps.last.map { gap.from - $0.to < flight } ?? false
      // Where another leader can commit, this one may be able to as well.
      let isStandstill = standstills.contains(gap.from)
      let isStruck =
        story.facts.faults.contains { $0.from == gap.from }
        || isStandstill && story.facts.membershipChanges.contains { $0.at == gap.from }
      // In a standstill it may commit what it has taken before, and is hollow from then on.
      let isBelied = !isStandstill && commits.contains { gap.from + flight < $0 && $0 < gap.to }
      let endsIdle = isStandstill && gap.to == lead.to && gap.length > flight
      // However soon it hears that its followers have left it for a rival, it is of no use until then.
      let isOutlived =
        isStandstill && gap.to == lead.to && leadership.isDeposed
        && time.position(gap.to) - time.position(gap.from) >= Self.leastPart
      let isWeak = !story.hasFlappingLinks && (isDeserted || isStalled || goesOn || isStruck || endsIdle)
      if isWeak || isOutlived, !isBelied { gaps.append(gap) }
    }
    // Logs tell when a fault began and ended only within bounds.
    let proven = gaps.map { gap in
      let begun = story.facts.faults.first { $0.from == gap.from }?.begins?.upperBound ?? gap.from
      let over = story.facts.faults.first { $0.to == gap.to && gap.to < lead.to }?.ends?.lowerBound ?? gap.to
      let from = max(begun, stretch.from, commits.last { $0 < gap.to } ?? .zero)
      return Facts.Stretch(from: from, to: max(from, min(over, stretch.to)))
    }
    // A log may have a leader step down 50 ms after the first sign of a cut, or after its waking: that would be a sliver.
    let least: Elapsed = story.facts.isImported ? .milliseconds(50) : .zero
    return stretch.powerless(in: proven.filter { $0.length > least })
  }
}

extension Lane.Stretch {
  /// In parts, of which those within `gaps` are powerless.
  ///
  /// - Parameter gaps: in order, and apart from each other.
  fileprivate func powerless(in gaps: [Stretch]) -> [Self] {
    let inside = gaps.filter { $0.from < to && from < $0.to }
    if inside.isEmpty { return [self] }
    let edges = [from] + inside.flatMap { [max($0.from, from), min($0.to, to)] } + [to]
    return zip(edges, edges.dropFirst()).enumerated().filter { $1.0 < $1.1 }.map { place, ends in
      var part = self
      (part.from, part.to, part.isPowerless) = (ends.0, ends.1, !place.isMultiple(of: 2))
      return part
    }
  }
}

extension DrawnRun {
  /// Where nobody votes, the facts do not say where a write can commit.
  var wordsOfPowerless: String {
    dialect.capabilities.hasVotes
      ? "cannot \(dialect.words[.commit].many)" : facts.supermajority == nil ? "no majority" : "no quorum"
  }

  /// When writes can commit at a node; where nobody votes, when it can exchange messages with a quorum. In order.
  func timesInPower(of node: NodeID) -> [Stretch] {
    guard dialect.capabilities.hasVotes else { return facts.timesWithQuorum(of: node) }
    return facts.writable.filter { $0.node == node }.map(\.stretch)
  }

  /// The parts of leads within ``timesInPower(of:)``, in order; of two at once only that of the later term.
  var leadsInPower: [(lead: Leadership, stretch: Stretch)] {
    let times = facts.nodeIDs.map(timesInPower)
    let all = facts.leadershipsAwake.flatMap { lead in
      times[Int(lead.node.index)].filter { $0.from < lead.stretch.to && lead.stretch.from < $0.to }.map {
        (lead: lead, stretch: Stretch(from: max($0.from, lead.stretch.from), to: min($0.to, lead.stretch.to)))
      }
    }.sorted { $0.stretch.from < $1.stretch.from }
    return all.flatMap { lead, own in
      let newer = all.filter { $0.lead.term > lead.term && $0.stretch.from < own.to && own.from < $0.stretch.to }
      return Stretch.gaps(between: newer.map(\.stretch), from: own.from, until: own.to).map { (lead, $0) }
    }
  }

  /// The gaps between ``timesInPower(of:)``. Where a flaw lets two leaders commit at once, the facts follow only the newer one: then as
  /// far as the node reaches too few.
  fileprivate func timesOutOfPower(of node: NodeID, from: Instant, to: Instant) -> [Stretch] {
    let able = timesInPower(of: node).filter { $0.from < to && from < $0.to }
    let gaps = Stretch.gaps(between: able, from: from, until: to)
    guard facts.maySplitBrain else { return gaps }
    return gaps.compactMap { gap in
      let changes = [gap.from] + facts.faults.map(\.to).filter { gap.from < $0 && $0 < gap.to }.sorted()
      let end = changes.first { facts.reach(of: node, at: $0).count >= facts.commitQuorum } ?? gap.to
      return gap.from < end ? Stretch(from: gap.from, to: end) : nil
    }
  }
}
