import Timelines

// What a directive means by "the leader". The answer comes from the timeline, so that the engine knows no protocol.

extension Simulation {
  /// The nodes that `reference` means now, in order.
  mutating func resolve(_ reference: NodeReference) -> [NodeID] {
    switch reference {
    case .named(let name):
      guard let node = turn.timeline.node(named: name) else {
        preconditionFailure("a directive names \(name), which is not a node of the run")
      }
      return [node]
    case .leader: return findLeader().map { [$0] } ?? []
    case .follower(let ordinal):
      let leader = findLeader()
      let others = turn.timeline.nodeIDs.filter { conditions[Int($0.index)] == .running && $0 != leader }
      return others.indices.contains(ordinal - 1) ? [others[ordinal - 1]] : []
    case .stopped: return turn.timeline.nodeIDs.filter { conditions[Int($0.index)] != .running }
    case .others: preconditionFailure("'others' has a meaning only in a partition")
    }
  }

  /// The running node that leads in the highest term.
  private mutating func findLeader() -> NodeID? {
    leaders.catchUp(with: turn.timeline.events, nodeCount: states.count)
    var found: NodeID?
    var highest: Term?
    for node in turn.timeline.nodeIDs where conditions[Int(node.index)] == .running {
      guard let term = leaders.terms[Int(node.index)], highest.map({ $0 < term }) ?? true else { continue }
      found = node
      highest = term
    }
    return found
  }
}

/// Who has said last that it leads, and has not crashed since. Every event is looked at once, however often that is asked.
struct Leaders {
  /// By node: the term that it leads; nil where it leads none.
  private(set) var terms: [Term?] = []
  private var looked = 0

  mutating func catchUp(with events: [Event], nodeCount: Int) {
    if terms.isEmpty { terms = Array(repeating: nil, count: nodeCount) }
    for event in events[looked...] where event.kind == .state || event.kind == .crash {
      let leads = event.kind == .state && event.role == .leader
      terms[Int(event.node.index)] = leads ? event.term : nil
    }
    looked = events.count
  }
}
