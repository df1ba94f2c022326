package import Timelines

/// What a node is while its log is looked at.
package enum LogHolder: Hashable, Sendable {
  case role(Role)
  case down
  /// It is no voter, by the last configuration in its own log, or in those of the leader and all its voters; of real logs, by that of the leader.
  case learner, outsider
  case unknown
}

extension RunFacts {
  /// By node: what it was last seen to be at the instant of `logs`. O(events).
  package func holders(of logs: ReplicatedLogs) -> [LogHolder] {
    let time = logs.at
    var holders = [LogHolder](repeating: .unknown, count: nodes.count)
    for event in timeline.events {
      if event.time > time { break }
      switch event.kind {
      case .state: holders[Int(event.node.index)] = .role(event.role)
      case .crash, .stop: holders[Int(event.node.index)] = .down
      case .restart: holders[Int(event.node.index)] = .unknown
      default: break
      }
    }
    for node in nodeIDs where [.role(.follower), .unknown].contains(holders[Int(node.index)]) {
      let members = membership(of: isImported ? logs.reference : node, at: time)
      if members.halves.joined().contains(node) { continue }
      holders[Int(node.index)] = members.learners.contains(node) ? .learner : .outsider
    }
    // Who has been removed may not know it, and goes on following or standing. The word of the leader alone may yet be overwritten.
    let voters = logs.leader.map { membership(of: $0, at: time).halves.joined() + [$0] } ?? []
    let members = Set(voters.map { membership(of: $0, at: time) }.flatMap { $0.halves.joined() + $0.learners } + voters)
    for node in nodeIDs where voters.count > 2 && !members.contains(node) && holders[Int(node.index)] != .down {
      holders[Int(node.index)] = .outsider
    }
    return holders
  }
}
