extension Session {
  /// How far apart the two ends of a message may be whose other end one of them did not know.
  private static let window: Int64 = 500_000

  /// Pairs messages of which one end did not know the other yet: same type and key, nearest in time.
  ///
  /// What stays alone cannot be drawn as a message, because nobody knows between whom; it becomes a note.
  mutating func pairUnknownPeers() {
    let unpaired = indices(of: .send, .receive).filter { drafts[$0].message == nil }
    let unknown = unpaired.filter { drafts[$0].peer == nil }
    guard !unknown.isEmpty else { return }
    // Where a node has no log, the peer that nobody names is as likely that one.
    let isWhole = lives.allSatisfy { $0.first != .max }
    var open: [String: [Int]] = [:]
    for index in unpaired {
      open[drafts[index][.type] ?? "", default: []].append(index)
    }
    for index in unknown where drafts[index].message == nil {
      let draft = drafts[index]
      let partners = (open[draft[.type] ?? ""] ?? []).filter { isPartner(drafts[$0], of: draft) }
      let partner =
        !isWhole ? nil : partners.min { abs(drafts[$0].time - draft.time) < abs(drafts[$1].time - draft.time) }
      guard let partner else {
        drafts.turnIntoNote(index)
        drafts[index].fields = Fields()
        let direction = draft.kind == .send ? "sent \(draft[.type] ?? "") to" : "received \(draft[.type] ?? "") from"
        drafts[index].values[.text] = "\(direction) a peer not known yet"
        continue
      }
      let isSend = draft.kind == .send
      drafts[index].peer = drafts[partner].node
      drafts[partner].peer = draft.node
      let (send, receipt) = isSend ? (index, partner) : (partner, index)
      join(
        send, receipt,
        Channel(type: draft[.type] ?? "", source: drafts[send].node, target: drafts[receipt].node))
    }
  }

  private func isPartner(_ other: Draft, of draft: Draft) -> Bool {
    guard other.message == nil, other.kind == (draft.kind == .send ? .receive : .send), other.node != draft.node,
      other.peer == nil || other.peer == draft.node, other.verdict.agrees(with: draft.verdict)
    else { return false }
    let (send, receipt) = draft.kind == .send ? (draft, other) : (other, draft)
    let wait = receipt.time - send.time
    guard wait >= -max(send.resolution, receipt.resolution), wait <= Self.window else { return false }
    if let key = draft[.key], let otherKey = other[.key] { return key == otherKey }
    return draft.term == nil || other.term == nil || draft.term == other.term
  }
}
