package import Timelines

extension RunFacts {
  /// From when on only replicas that stay down hold something else than all the others; nil where none is down at the end, or those
  /// that run differ then.
  ///
  /// - Parameter last: what a replica holds at the end, and since when.
  package func agreementOfRunning(last: (NodeID) -> (at: Instant, contents: Int)) -> Instant? {
    let down = nodesDownAtEnd
    let running = nodeIDs.filter { !down.contains($0) }.map { last($0).contents }
    guard !down.isEmpty, running.count > 1, running.allSatisfy({ $0 == running[0] }) else { return nil }
    let crashes = outages.filter { $0.isDown && $0.stretch.isOpen && last($0.node).contents != running[0] }
    return (nodeIDs.map(last).filter { $0.contents == running[0] }.map(\.at) + crashes.map(\.stretch.from)).max()
  }

  /// The same of all keys together, as far as they are seen.
  package func agreementOfRunning(in store: Replication) -> Instant? {
    agreementOfRunning { node in
      store.states[Int(node.index)].last { $0.at <= end }.map { ($0.at, $0.state) } ?? (.zero, 0)
    }
  }
}
