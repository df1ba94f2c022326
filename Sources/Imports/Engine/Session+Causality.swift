import Timelines

extension Session {
  /// Ties sends to receipts by vector clocks: a message arrives where its sender's clock is known.
  ///
  /// Where lines tell of sends and receipts, each receipt takes a send of its kind that it follows from, also when it does not say from whom
  /// it is. Where they do not, there is a message from every event of another node that a line follows from directly.
  mutating func pairByClocks() {
    guard mapping.hasClocks, drafts.contains(where: { $0.clock != nil }) else { return }
    struct Kind: Hashable {
      var type: String
      var target: Int
    }
    func inOrder(_ kind: EmitKind) -> [Int] {
      let found = drafts.indices.filter { drafts[$0].kind == kind && !drafts[$0].isDropped && drafts[$0].clock != nil }
      return found.map { ($0, drafts[$0].clock?.weight ?? 0) }.sorted { ($0.1, $0.0) < ($1.1, $1.0) }.map(\.0)
    }
    var open: [Kind: [Int]] = [:]
    for send in inOrder(.send) {
      if let peer = drafts[send].peer {
        open[Kind(type: drafts[send][.type] ?? "", target: peer), default: []].append(send)
      }
    }
    for receipt in inOrder(.receive) {
      let (draft, kind) = (drafts[receipt], Kind(type: drafts[receipt][.type] ?? "", target: drafts[receipt].node))
      guard let clock = draft.clock, let sends = open[kind] else { continue }
      let possible = sends.indices.filter { place in
        let send = drafts[sends[place]]
        return (draft.peer == nil || draft.peer == send.node) && send.clock.map(clock.follows) ?? false
      }
      // The event that it knows of last is the send itself, where every event counts.
      let exact = possible.first { place in
        drafts[sends[place]].clock.map { clock.counts[$0.host] == $0.own } ?? false
      }
      guard let place = exact ?? possible.first, let send = open[kind]?.remove(at: place) else { continue }
      drafts[receipt].peer = drafts[send].node
      join(send, receipt, Channel(type: kind.type, source: drafts[send].node, target: kind.target))
    }
    addUntoldMessages()
  }

  private mutating func addUntoldMessages() {
    var lines: [VectorClock: Int] = [:]
    var told: Set<VectorClock> = []
    for (index, draft) in drafts.enumerated() where !draft.isDropped {
      guard let clock = draft.clock else { continue }
      if lines[clock] == nil { lines[clock] = index }
      if draft.kind == .receive { told.insert(clock) }
    }
    /// Sends that lines tell and nobody tells to have arrived, by what their nodes knew.
    var open: [VectorClock: [Int]] = [:]
    for (index, draft) in drafts.enumerated() where draft.kind == .send && draft.message == nil && !draft.isDropped {
      if let clock = draft.clock { open[clock, default: []].append(index) }
    }
    let order = CausalOrder(lines.sorted { $0.value < $1.value }.map(\.key))
    for (clock, index) in lines.sorted(by: { $0.value < $1.value }) where !told.contains(clock) {
      for cause in order.causes(of: clock) {
        guard let source = lines[cause] else { continue }
        var send = Draft(
          kind: .send, node: drafts[source].node, time: drafts[source].time, source: drafts[source].source)
        var receipt = Draft(
          kind: .receive, node: drafts[index].node, time: drafts[index].time, source: drafts[index].source)
        (send.peer, receipt.peer) = (receipt.node, send.node)
        let channel = Channel(type: "", source: send.node, target: receipt.node)
        let told = open[cause]?.first { drafts[$0].peer == receipt.node && drafts[$0].message == nil }
        join(told ?? append(send), append(receipt), channel)
      }
    }
    sortSequences()
  }
}
