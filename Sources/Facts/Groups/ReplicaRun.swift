package import Timelines

/// A run with groups in which each part that a node has in a group is a node of its own, called "r1 on A".
///
/// It has what a state machine reads and no more: the roles and timers of each replica, and the faults of its host while it exists.
package struct ReplicaRun {
  /// Its nodes are in the order of the groups, and in each of the hosts.
  package private(set) var timeline: Timeline

  private struct Replica: Hashable {
    var group: LabelID
    var host: NodeID
  }

  /// Nil where none of the `hosts` has a role in a group. O(events + faults × groups).
  package init?(of facts: RunFacts, on hosts: [NodeID]) {
    guard let run = facts.source.grouped, let history = facts.groupHistory else { return nil }
    let seen = Set(history.spells.map { Replica(group: $0.group, host: $0.node) })
    let replicas = history.groups.flatMap { group in hosts.map { Replica(group: group, host: $0) } }.filter(
      seen.contains)
    guard (1..<Int(NodeID.network.index)).contains(replicas.count) else { return nil }
    timeline = Timeline(nodes: replicas.map { "\(run.text($0.group)) on \(facts.name($0.host))" })
    timeline.header = run.header
    copyEvents(of: run, to: Dictionary(uniqueKeysWithValues: zip(replicas, timeline.nodeIDs)))
  }

  private mutating func copyEvents(of run: Timeline, to nodes: [Replica: NodeID]) {
    var hosted: [NodeID: Set<NodeID>] = [:]
    for (index, event) in run.events.enumerated() {
      var replica: NodeID? { run.group(ofEvent: index).flatMap { nodes[Replica(group: $0, host: event.node)] } }
      switch event.kind {
      case .crash, .stop, .restart, .pause, .resume:
        for node in hosted[event.node]?.sorted() ?? [] {
          timeline.recordFault(event.kind, at: event.time, node: node, provenance: event.provenance)
        }
      case .timer:
        guard let node = replica else { continue }
        timeline.recordTimer(event.phase, run.text(event.label), at: event.time, node: node)
      case .state:
        guard let node = replica else { continue }
        if event.role == .unknown {
          hosted[event.node]?.remove(node)
        } else {
          hosted[event.node, default: []].insert(node)
        }
        // The text of a reason may name a host; its code does not.
        timeline.recordState(
          word: run.roleWord(ofEvent: index), term: event.term, at: event.time, node: node,
          reason: run.peer(ofEvent: index) == nil ? run.text(event.label) : "",
          code: run.text(run.code(ofEvent: index) ?? .empty), provenance: event.provenance)
      default: continue
      }
    }
  }
}
