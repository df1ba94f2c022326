import Timelines

extension RunFacts {
  /// Messages of class gossip that arrive and tell nothing new: the next thing that happens to the node is not that it learns
  /// something. Copies that arrive together are one.
  package var wastedGossip: Int {
    var wasted = 0
    /// By node: what has arrived last, and is not known to have told anything.
    var pending = [(message: MessageID, count: Int)?](repeating: nil, count: timeline.nodes.count)
    for event in timeline.events where event.node != .network && event.kind != .note && event.time >= zero {
      let node = Int(event.node.index)
      let last = pending[node]
      if event.kind == .receive, message(event.message).messageClass == .gossip {
        let isCopy = last?.message == event.message
        pending[node] = (event.message, isCopy ? (last?.count ?? 0) + 1 : 1)
        if isCopy { continue }
      } else {
        pending[node] = nil
      }
      if event.kind != .learn { wasted += last?.count ?? 0 }
    }
    return wasted + pending.reduce(0) { $0 + ($1?.count ?? 0) }
  }
}
