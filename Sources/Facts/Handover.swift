public import Timelines

/// A leader that makes way: it asks another node to stand at once, so that nobody has to miss it first (Raft thesis §3.10).
public struct Handover: Hashable, Sendable {
  /// When it began; whether the other was elected is told by its leadership.
  public var at: Instant
  /// Who led.
  public var node: NodeID
  /// Who is to lead next.
  public var successor: NodeID
}

extension Handover: Fact {
  /// The claim `hands over`.
  public var claim: Claim {
    Claim("hands over", [.init("at", .time(at)), .init("node", .node(node)), .init("successor", .node(successor))])
  }
}

/// A handover that succeeds: its successor is the next to lead, and soon.
package struct Succession: Hashable, Claimable {
  package let handover: Handover
  package let old: Leadership
  package let new: Leadership

  /// From the handover until the successor leads.
  package var stretch: Stretch { Stretch(Edge(handover.at), new.stretch.start) }
  package var claims: [Claim] { handover.claims + new.claims }
}

extension RunFacts {
  /// All but those that are given up, of which a ``LeaderStall`` tells.
  package var handoversWithoutStalls: [Handover] {
    let abandoned = leaderStalls.compactMap { stall -> Handover? in
      guard case .handover = stall.cause else { return nil }
      return handovers[..<handovers.partitioningIndex { $0.at > stall.stretch.from }].last { $0.node == stall.node }
    }
    return handovers.filter { [abandoned = Set(abandoned)] in !abandoned.contains($0) }
  }

  /// In order of time. A leader gives a transfer up after an election timeout (Raft thesis §3.10), commonly a second; so none takes
  /// longer. O(leaderships × log handovers).
  package var successions: [Succession] {
    zip(leaderships, handovers.isEmpty ? [] : leaderships.dropFirst()).compactMap { old, new in
      guard let last = handovers[..<handovers.partitioningIndex(where: { $0.at > new.stretch.from })].last,
        (last.node, last.successor) == (old.node, new.node), old.stretch.covers(last.at),
        new.stretch.from - last.at <= .seconds(1)
      else { return nil }
      return Succession(handover: last, old: old, new: new)
    }
  }
}
