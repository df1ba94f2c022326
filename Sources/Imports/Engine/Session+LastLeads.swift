import Timelines

extension Session {
  /// No system that is known waits longer before it misses a dead leader.
  private static let longestPatience: Int64 = 60_000_000

  /// Says for how long the leads are proven that last when the logs end.
  ///
  /// A quiet leader and a dead one look the same until somebody misses it. Where another node has, nothing is known of it from then on.
  /// Where none has, a note at the end says so, with bounds that begin at its last sign of life.
  mutating func boundLastLeads() {
    guard !hasFaultFile else { return }
    let end = latest()
    let leads = nodes.names.indices.compactMap(lastLead)
    // A write that is done shows that somebody leads.
    let written = leads.count == 1 ? lastWrite(after: end - Self.longestPatience) : nil
    var doubts: Doubts?
    for lead in leads {
      let node = lead.node
      let told = max(lead.time, lives[node].last, written ?? .min, end - Self.longestPatience)
      let proof = signsOfLife(of: node, after: told).last ?? told
      guard proof < end - Self.moment else { continue }
      doubts = doubts ?? Doubts(in: self)
      let lost = links[node].first { $0.isBroken && $0.time > proof }?.time
      if let missed = [lost, doubts?.first(in: node, from: proof, to: end)].compactMap(\.self).min() {
        loseSight(of: node, between: proof, and: missed, reason: "another node misses it")
        continue
      }
      var draft = Draft(kind: .note, node: node, time: end, source: .none)
      draft.provenance = .inferred
      draft.values = [.text: "nobody has missed it"]
      draft.fields[.code] = .text("not-missed")
      draft.fields[.bounds] = .between(proof, end)
      _ = insert(draft)
    }
  }

  /// The last role of a node, where that is the leader's and it is not known to have ended since.
  private func lastLead(of node: Int) -> Draft? {
    guard let last = indices(of: .role, .start, .stop, on: node).last.map({ drafts[$0] }),
      last[.role] == Role.leader.word
    else { return nil }
    return faults.contains { $0.node == node && $0.time >= last.time && [.crash, .stop].contains($0.kind) } ? nil : last
  }

  /// When the last write was asked for that was done, looking no further back than `start`.
  private func lastWrite(after start: Int64) -> Int64? {
    sequences.compactMap { own -> Int64? in
      var done: Set<Int?> = []
      for index in own.reversed().lazy.prefix(while: { drafts[$0].time > start })
      where drafts.kind(at: index) == .client {
        let draft = drafts[index]
        if draft.isResponse {
          if draft[.ok] != "false" { done.insert(draft.request) }
        } else if done.contains(draft.request), draft.fields[.function]?.text != "read" {
          return draft.time
        }
      }
      return nil
    }.max()
  }
}
