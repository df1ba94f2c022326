package import Timelines

/// A write reaches its first copy, and is kept beside values of which its writer does not know.
package struct SiblingWrite: Hashable, Fact {
  package let key: LabelID
  package let node: NodeID
  package let at: Instant
  /// When the copy changes next; `never` where it does not.
  package let until: Instant
  package let value: LabelID
  /// What the copy has held, and goes on holding; one at least.
  package let kept: [LabelID]
  /// What it has held, and gives up.
  package let replaced: [LabelID]

  package var claim: Claim {
    Claim(
      "is kept beside",
      [
        .init("key", .text(key)), .init("node", .node(node)), .init("at", .time(at)), .init("value", .text(value)),
        .init("kept", .texts(kept)), .init("replaced", .texts(replaced)),
      ])
  }
}

extension KeyHistory {
  /// Those that come straight from the node that was asked and bring one new value, where values tell writes apart; in order.
  var siblingWrites: [SiblingWrite] {
    keepers.flatMap { node in
      let own = changes[Int(node.index)] ?? []
      return zip(own, own.dropFirst()).compactMap { before, write -> SiblingWrite? in
        let (old, new) = (contents[before.contents].values, contents[write.contents].values)
        let added = new.filter { !old.contains($0) }
        guard write.cause == .write, write.source == nil, added.count == 1, new.count > 1,
          [old, new].allSatisfy({ Set($0).count == $0.count }), before.at < write.at,
          change(of: node, by: write.at) == write
        else { return nil }
        return SiblingWrite(
          key: key, node: node, at: write.at,
          until: own[own.partitioningIndex { $0.at > write.at }...].first?.at ?? .never, value: added[0],
          kept: old.filter(new.contains),
          replaced: old.filter { !new.contains($0) })
      }
    }.sorted { $0.at < $1.at }
  }
}
