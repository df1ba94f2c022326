import Timelines

/// What happened in the instant from which on no write could commit.
package struct Trigger: Hashable, Claimable {
  /// Nodes that went down or paused.
  package var outages: [Outage]
  package var cuts: [Cut]
  /// The leader that stepped down, or took no more writes in order to hand over, where neither happened.
  package var fallen: Leadership?
  /// That of the leader, where nothing else happened.
  package var stall: LeaderStall?

  /// Whether something was done to the nodes or the network.
  package var isFault: Bool { !outages.isEmpty || !cuts.isEmpty }

  package var claims: [Claim] { outages.claims + cuts.claims + fallen.claims + stall.claims }
}

extension RunFacts {
  /// One for each gap. O(leaderships + gaps × log faults).
  package func triggers(of gaps: [Stretch]) -> [Trigger] {
    let fallen = leaderships.filter { if case .steppedDown = $0.ending { true } else { false } }
    let falls = Dictionary(fallen.map { ($0.stretch.to, $0) } + handingOver(fallen)) { first, _ in first }
    return gaps.map { gap in
      func beginning<Fault>(_ faults: [Fault], _ stretch: (Fault) -> Stretch) -> [Fault] {
        faults[faults.partitioningIndex { gap.from - stretch($0).from <= tolerance }...]
          .prefix { stretch($0).from - gap.from <= tolerance }.filter { !stretch($0).isEarlier }
      }
      var trigger = Trigger(outages: beginning(outages, \.stretch), cuts: beginning(cuts, \.stretch))
      if !trigger.isFault { trigger.fallen = falls[gap.from] }
      if !trigger.isFault, trigger.fallen == nil {
        trigger.stall = leaderStalls.first { $0.stretch.from == gap.from && !$0.stretch.isEarlier }
      }
      return trigger
    }
  }

  /// Those of some leads that end with a handover, each with the instant from which on it commits nothing. O(events) where there are handovers.
  private func handingOver(_ leads: [Leadership]) -> [(Instant, Leadership)] {
    guard !handovers.isEmpty else { return [] }
    let ends = Dictionary(grouping: leads, by: \.stretch.to)
    return IdleEnding.all(in: timeline, dialect).filter(\.isHandover).compactMap { ending in
      let (first, last) = (timeline.events[ending.events.lowerBound], timeline.events[ending.events.upperBound])
      return ends[last.time]?.first { $0.node == ending.node }.map { (first.time, $0) }
    }
  }
}
