import Dialects
public import Timelines

extension RunFacts {
  /// The running nodes that `node` could exchange messages with at `time` in both directions, itself included, in node
  /// order: over all cuts, crashes, stops and pauses together. Nobody for a node that is down or paused itself.
  /// O(cuts + outages) for each node.
  public func reach(of node: NodeID, at time: Instant) -> [NodeID] {
    let (outages, cuts) = time < begin ? (earlierOutages, earlierCuts) : (outages + untoldOutages, cuts)
    let silent = Set(outages.filter { $0.stretch.holds(at: time) }.map(\.node))
    if silent.contains(node) { return [] }
    let active = cuts.filter { $0.stretch.holds(at: time) }
    return nodeIDs.filter { other in
      !silent.contains(other)
        && !active.contains { $0.separates(node, from: other) || $0.separates(other, from: node) }
    }
  }

  /// Stretches in which no write could commit, in a run that has leaders who need a majority.
  public var unwritable: [Stretch] {
    guard hasRoles, dialect.capabilities.hasVotes else { return [] }
    let gaps = Stretch.gaps(between: writable.map(\.stretch), from: begin, until: end, knowingNothingOf: untold)
    let borders = UntoldBorders(untold, besides: writable.map(\.stretch))
    let writes = untold.isEmpty ? nil : DoneWrites(of: self)
    return gaps.map { gap in
      var gap = bounded(gap)
      borders.widen(&gap)
      if let writes { gap.begins = writes.narrowed(gap.begins, around: gap.from) }
      gap.isEarlier = begin > .zero && gap.from == begin
      gap.hasBegunWithRun = gap.isEarlier && !wasWritable
      gap.isLater = gap.isOpen && end < header.end
      return gap
    }
  }

  /// A gap in ``writable`` with the bounds of its neighbours.
  func bounded(_ gap: Stretch) -> Stretch {
    var gap = gap
    let before = writable[..<writable.partitioningIndex { $0.stretch.to > gap.from }].last?.stretch
    let after = writable[writable.partitioningIndex { $0.stretch.from >= gap.to }...].first?.stretch
    // Since the zero of a comparison or the beginning of a window, the leader that fell then is not seen.
    gap.begins =
      before?.to == gap.from
      ? before?.ends : max(zero, begin) > .zero ? leaderless.first { $0.from == gap.from }?.begins : nil
    gap.ends = after?.from == gap.to ? after?.begins : nil
    return gap
  }

  /// Stretches at the edges of ``writable`` in which a write may have been possible: between the last proof of one and the first of the
  /// other. They lie over parts of ``writable`` and ``unwritable``, in order and apart from each other.
  public var writesUnproven: [Stretch] {
    var unproven: [Stretch] = []
    // The leader whose fall is in doubt when a window begins is not seen in it.
    if begin > .zero, let first = unwritable.first, first.isEarlier, let latest = first.begins?.upperBound {
      unproven.append(Stretch(from: begin, to: min(latest, first.to)))
    }
    for index in writable.indices {
      let stretch = writable[index].stretch
      let before = index == 0 ? begin : writable[index - 1].stretch.to
      let after = index + 1 < writable.count ? writable[index + 1].stretch.from : end
      for (edge, limits) in [(stretch.start, before...stretch.to), (stretch.finish, stretch.from...after)] {
        guard let bounds = edge.bounds?.clamped(to: limits), bounds.upperBound - bounds.lowerBound > tolerance else {
          continue
        }
        if let last = unproven.last, bounds.lowerBound <= last.to {
          unproven[unproven.count - 1].to = max(last.to, bounds.upperBound)
        } else {
          unproven.append(Stretch(from: bounds.lowerBound, to: bounds.upperBound))
        }
      }
    }
    return unproven
  }

  /// Stretches in which some node could exchange messages with enough others for a quorum; of a simulated log, who is still recovering does
  /// not count. O(faults × (log faults + nodes²)), and there O(restarts × events).
  package var quorate: [Stretch] {
    let recoveries = hasFaultsAmongPrimaries ? recoveries : []
    let faults = faults + recoveries.map(\.stretch)
    let moments =
      faults.flatMap { [$0.from, $0.to] } + membershipChanges.map(\.at) + ownMemberships.joined().map(\.from)
    let changes = Set([begin] + moments).filter { begin <= $0 && $0 < end }.sorted()
    // A flaw that lets fewer commit need not let fewer elect.
    let quorums = dialect.quorums(maySplitBrain ? .election : .commit, of: timeline)
    let copies = dialect.quorums[.read] == nil ? nil : copies
    var inForce = FaultsInForce(self)
    var stretches: [Stretch] = []
    for (from, to) in zip(changes, changes.dropFirst() + [end]) {
      inForce.advance(to: from)
      let absent = recoveries.filter { $0.stretch.holds(at: from) }.map(\.node)
      let isQuorate = nodeIDs.contains { node in
        if let (sets, needed) = copies { return sets.contains { $0.count { inForce.connects(node, $0) } >= needed } }
        return membership(of: node, at: from).halves.allSatisfy { voters in
          voters.count { inForce.connects(node, $0) && !absent.contains($0) } >= quorums[min(voters.count, nodes.count)]
        }
      }
      guard isQuorate else { continue }
      if let last = stretches.last, last.to == from {
        stretches[stretches.count - 1].to = to
      } else {
        stretches.append(Stretch(from: from, to: to))
      }
    }
    return stretches
  }

  /// Where reads and writes have quorums: who may answer for each key, and how many have to for the smaller of the two. O(events).
  private var copies: (sets: Set<[NodeID]>, needed: Int) {
    let holders = Set(Quorums(of: timeline, in: dialect).all.compactMap(\.access?.holders))
    let hasStandIns = header.setting("sloppy") == "on"
    let sizes = [QuorumPhase.read, .write].map { dialect.quorums($0, of: timeline)[nodes.count] }
    return (hasStandIns || holders.isEmpty ? [nodeIDs] : holders, min(sizes[0], sizes[1]))
  }
}

extension Writable: Fact {
  /// At which node a write could commit, in which term, and when.
  public var claim: Claim {
    Claim("can commit", [.init("node", .node(node)), .init("term", .term(term))] + stretch.arguments())
  }
}

/// A stretch in which no write could commit, and why.
public struct Standstill: Hashable, Fact {
  /// What left it so.
  public enum Cause: Hashable, Sendable {
    /// No node could reach enough others for a quorum.
    case noMajority
    /// The leader went down, was paused or cut off.
    case leader(NodeID)
  }

  /// From the last instant at which a write could commit, or a quorum was in reach.
  public var stretch: Stretch
  /// Whether no quorum was in reach, or the leader alone was lost.
  public var cause: Cause
  /// What was down or paused when it began; where no quorum was in reach, of those that vote.
  public var outages: [Outage]
  /// The cuts that were in force when it began.
  public var cuts: [Cut]

  /// The stretch, the lost leader and the faults; `majority` is false where no quorum was in reach.
  public var claim: Claim {
    var leader: NodeID?
    if case .leader(let node) = cause { leader = node }
    return Claim(
      "nothing commits",
      stretch.arguments() + [
        .init("majority", .flag(leader != nil)), .init("leader", .node(leader)),
        .init("faults", .parts(outages.map(\.claim) + cuts.map(\.claim))),
      ])
  }
}

extension RunFacts {
  /// The stretches in which no node reached a majority, in order; none where faults are too many to be looked at one by one.
  package var lapsesOfMajority: [Standstill] {
    guard outages.count + cuts.count <= Episodes.detailed else { return [] }
    return Stretch.gaps(between: quorate, from: begin, until: end).map { standstill($0, .noMajority) }
  }

  /// The longest of the ``lapsesOfMajority`` that begin after a write could commit or by a cut, and how many there were.
  package var lostMajority: (longest: Standstill, count: Int)? {
    let first = writable.first?.stretch.from ?? .never
    let lapses = lapsesOfMajority.filter { lapse in
      lapse.stretch.from > first
        || cuts.contains {
          $0.provenance == .logged && !$0.stretch.isEarlier && $0.stretch.from == lapse.stretch.from
        }
    }
    return lapses.max { $0.stretch.length < $1.stretch.length }.map { ($0, lapses.count) }
  }

  /// From when on no write could commit to the end; nil when one could at the end, or never could.
  package var lastStandstill: Standstill? {
    guard let last = writable.last, !last.stretch.isOpen, writesUnknown.allSatisfy({ $0.to <= last.stretch.to }) else {
      return nil
    }
    let gap = Stretch(from: last.stretch.to, to: end, isOpen: true)
    return standstill(gap, .leader(last.node))
  }

  private func standstill(_ gap: Stretch, _ cause: Standstill.Cause) -> Standstill {
    var gap = gap
    gap.isLater = gap.isOpen && end < header.end
    // Who has no vote is not missed in a majority.
    let missed = cause == .noMajority ? voters(at: gap.from) : nil
    return Standstill(
      stretch: gap, cause: cause,
      outages: outages.filter { $0.stretch.holds(at: gap.from) && missed?.contains($0.node) ?? true },
      cuts: cuts.filter { $0.stretch.holds(at: gap.from) })
  }
}

extension Stretch {
  /// Whether it lasts at `time`; it ends just before its last instant, unless that is the end of the observation.
  package func holds(at time: Instant) -> Bool { from <= time && (time < to || isOpen) }
}

extension Dialect {
  /// By the number of voters, up to all nodes of a run: how many of them decide in that phase; more than half where the settings that say so
  /// are not known.
  func quorums(_ phase: QuorumPhase, of timeline: Timeline) -> [Int] {
    let settings = timeline.header.settings.map { (key: $0.key, value: $0.value) }
    var sizes: [Int] = []
    for voters in 0...timeline.nodes.count {
      sizes.append((try? quorum(phase, nodes: voters, settings: settings)) ?? voters / 2 + 1)
    }
    return sizes
  }
}
