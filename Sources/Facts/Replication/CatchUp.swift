package import Timelines

/// The last replica hears what it has lacked, and all agree again.
package struct CatchUp: Hashable, Fact {
  package let node: NodeID
  /// The last of which it hears.
  package let key: LabelID
  package let at: Instant

  package var claim: Claim {
    Claim("catches up", [.init("node", .node(node)), .init("key", .text(key)), .init("at", .time(at))])
  }
}

/// From the end of the last fault until all replicas agree.
package struct Reconvergence: Hashable, Claimable {
  /// What has ended.
  package enum Obstacle: Hashable {
    case cut(Cut)
    /// Of any replica: it may have lacked a write, or have had the only copy.
    case outage(Outage)
  }

  package let obstacle: Obstacle
  package let catchUp: CatchUp
  /// Whether no other cut, or no other outage of that replica, ends at another instant.
  package let isOnly: Bool

  package var stretch: Stretch {
    switch obstacle {
    case .cut(let cut): Stretch(from: cut.stretch.to, to: catchUp.at)
    case .outage(let outage): Stretch(from: outage.stretch.to, to: catchUp.at)
    }
  }

  package var claims: [Claim] {
    switch obstacle {
    case .cut(let cut): cut.claims + catchUp.claims
    case .outage(let outage): outage.claims + catchUp.claims
    }
  }
}

extension RunFacts {
  /// Nil where it does not end, or not by a message to one replica: a crash may take the only copy of a write. O(events).
  package func catchUp(ending divergence: Replication.Divergence) -> CatchUp? {
    let then = timeline.events.filter { $0.time == divergence.stretch.to }
    guard !divergence.stretch.isOpen, let last = then.last(where: { $0.kind == .learn }),
      then.allSatisfy({ $0.kind != .learn || $0.node == last.node }),
      then.contains(where: { $0.kind == .receive && $0.node == last.node })
    else { return nil }
    return CatchUp(node: last.node, key: last.label, at: last.time)
  }

  /// The write that the last replica has waited for, where that came after `instant`: then the time from there is not all the doing of a fault.
  package func write(prolonging divergence: Replication.Divergence?, after instant: Instant) -> Replication.ClientWrite?
  {
    guard let last = divergence.flatMap(catchUp) else { return nil }
    // A version cannot hold what is written after anybody first has it.
    let learnings = events(from: .zero, to: last.at).filter { $0.kind == .learn && $0.label == last.key }
    let held = learnings.last { $0.node == last.node && $0.time < last.at }
    let since = max(instant, learnings.first { $0.number == held?.number }?.time ?? instant)
    return replication?.writes.last { $0.key == last.key && since < $0.at && $0.at < last.at }
  }

  /// Nil where neither a cut nor an outage ends while they differ.
  package func reconvergence(ending divergence: Replication.Divergence) -> Reconvergence? {
    guard let last = catchUp(ending: divergence) else { return nil }
    let heals = cuts.filter { !$0.stretch.isOpen }
    let returns = (outages + untoldOutages).filter { !$0.stretch.isOpen }
    let counts = Dictionary(returns.map { ($0.node, 1) }, uniquingKeysWith: +)
    let isOneHeal = Set(heals.map(\.stretch.to)).count == 1
    let all =
      heals.map { Reconvergence(obstacle: .cut($0), catchUp: last, isOnly: isOneHeal) }
      + (returns.filter { $0.node == last.node } + returns).map {
        Reconvergence(obstacle: .outage($0), catchUp: last, isOnly: counts[$0.node] == 1)
      }
    return all.filter { divergence.stretch.from < $0.stretch.from && $0.stretch.from < last.at }.max {
      $0.stretch.from < $1.stretch.from
    }
  }
}
