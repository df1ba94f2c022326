import Dialects
package import Timelines

/// Where nobody votes, a node that comes back as a pre-candidate asks the others for what it has forgotten, and counts for nothing until
/// it knows (Liskov and Cowling, "Viewstamped Replication Revisited", §4.3).
package struct Recovery: Hashable, Fact {
  package let node: NodeID
  /// From its restart; open where it is not done by the end of what is seen.
  package let stretch: Stretch

  package var claim: Claim {
    Claim("recovers", [.init("node", .node(node)), .init("from", .time(stretch.from)), .init("to", .time(stretch.to))])
  }
}

extension RunFacts {
  /// Those that are not done before what is seen. O(restarts × events).
  package var recoveries: [Recovery] {
    guard !dialect.capabilities.hasVotes else { return [] }
    let all = earlierOutages + outages.filter { !$0.stretch.isEarlier }
    return all.filter { $0.isDown && !$0.stretch.isOpen }.compactMap { outage in
      let states = events(from: outage.stretch.to, to: end).lazy.filter { $0.kind == .state && $0.node == outage.node }
      guard states.first?.role == .preCandidate else { return nil }
      let done = states.first { $0.role != .preCandidate }?.time
      let stretch = Stretch(from: outage.stretch.to, to: done ?? end, isOpen: done == nil)
      return stretch.to > begin ? Recovery(node: outage.node, stretch: stretch) : nil
    }
  }

  /// Those that last through all of a window without faults, if they leave `leader` no quorum at any time of it.
  package func recoveries(stalling leader: NodeID) -> [Recovery] {
    guard faults.isEmpty, hasFaultsAmongPrimaries, timesWithQuorum(of: leader).isEmpty else { return [] }
    return recoveries.filter(\.stretch.isOpen)
  }

  /// Those that begin in the longest time in which no leader has a quorum, and take a fifth of it each without a further fault of their nodes.
  package var slowRecoveries: [Recovery] {
    guard let gap = timesOfWeakLeaders?.max(by: { $0.length < $1.length }) else { return [] }
    return recoveries.filter { own in
      gap.covers(own.stretch.from) && (min(own.stretch.to, gap.to) - own.stretch.from) * 5 > gap.length
        && !outages.contains { $0.node == own.node && own.stretch.covers($0.stretch.from) }
    }
  }
}
