package import Timelines

extension RunFacts {
  /// From when on only replicas that stay down hold something else than all the others; nil where none is down at the end, or those
  /// that run differ then.
  package func agreementOfRunning(in store: Replication) -> Instant? {
    func last(_ node: NodeID) -> (at: Instant, contents: Int) {
      store.states[Int(node.index)].last { $0.at <= end }.map { ($0.at, $0.state) } ?? (.zero, 0)
    }
    let down = nodesDownAtEnd
    if store.isPartial, !down.isEmpty {
      let last = differences(in: store).last
      return last?.isOpen == true ? nil : last?.to ?? begin
    }
    let running = nodeIDs.filter { !down.contains($0) }.map { last($0).contents }
    guard !down.isEmpty, running.count > 1, running.allSatisfy({ $0 == running[0] }) else { return nil }
    let crashes = openFalls.filter { last($0.node).contents != running[0] }
    return (nodeIDs.map(last).filter { $0.contents == running[0] }.map(\.at) + crashes.map(\.stretch.from)).max()
  }

  /// Of the replicas that stay down, or come back only in the last instant that is seen.
  package var lastingFalls: [Outage] { (outages + untoldOutages).filter { $0.isDown && $0.stretch.to >= end } }

  /// When replicas differ under one key, in order. One that stays down counts only until it falls: nobody can tell it anything.
  package func differences(in history: KeyHistory) -> [Stretch] {
    withoutFallen(history.apart, among: history.keepers) {
      history.changes[Int($0.index)]?.map { ($0.at, $0.contents) } ?? []
    }
  }

  /// The same of all keys together.
  package func differences(in store: Replication) -> [Stretch] {
    if store.isPartial, !lastingFalls.isEmpty {
      return differences(inAnyOf: KeyHistory.all(in: self)).compactMap(seenPart)
    }
    return withoutFallen(store.divergences.map(\.stretch), among: nodeIDs) {
      store.states[Int($0.index)].map { ($0.at, $0.state) }
    }
  }

  /// The same of some keys.
  package func differences(inAnyOf keys: [KeyHistory]) -> [Stretch] {
    keys.flatMap(differences(in:)).sorted { $0.from < $1.from }.reduce(into: []) { joined, next in
      guard let last = joined.last, next.from <= last.to else { return joined.append(next) }
      if next.to > last.to { joined[joined.count - 1] = Stretch(from: last.from, to: next.to, isOpen: next.isOpen) }
    }
  }

  /// `apart` with its last stretch in pieces, if that has no end and two replicas at least are left. O(changes · log changes).
  private func withoutFallen(
    _ apart: [Stretch], among nodes: [NodeID], changes: (NodeID) -> [(at: Instant, contents: Int)]
  ) -> [Stretch] {
    let falls = lastingFalls.filter { nodes.contains($0.node) }
    guard let last = apart.last, last.isOpen, !falls.isEmpty, nodes.count - falls.count > 1 else { return apart }
    var moves: [Instant: [(old: Int, new: Int?)]] = [last.from: []]
    for node in nodes {
      let fall = falls.first { $0.node == node }?.stretch.from
      var held = 0
      for (at, contents) in changes(node) where at <= fall ?? end {
        moves[max(at, last.from), default: []].append((held, contents))
        held = contents
      }
      if let fall { moves[max(fall, last.from), default: []].append((held, nil)) }
    }
    var (holders, pieces, open) = ([0: nodes.count], Array(apart.dropLast()), Stretch?.none)
    for (at, moves) in moves.sorted(by: { $0.key < $1.key }) {
      for (old, new) in moves {
        holders[old] = holders[old].flatMap { $0 > 1 ? $0 - 1 : nil }
        if let new { holders[new, default: 0] += 1 }
      }
      if holders.count > 1, open == nil {
        var piece = last
        (piece.from, piece.isEarlier) = (at, last.isEarlier && at == last.from)
        open = piece
      } else if holders.count == 1, var piece = open {
        (piece.to, piece.isOpen, piece.isLater, open) = (at, false, false, nil)
        pieces.append(piece)
      }
    }
    return pieces + [open].compactMap(\.self)
  }
}
