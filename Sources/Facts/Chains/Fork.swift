package import Timelines

/// A node finds a block on a parent that has one already.
package struct Fork: Hashable, Sendable, Fact {
  package let block: ChainBlock
  /// The first on that parent.
  package let rival: ChainBlock

  package var claim: Claim {
    Claim(
      "finds a rival block",
      [
        .init("node", .node(block.miner)), .init("at", .time(block.found)), .init("block", .text(block.name)),
        .init("rival", .text(rival.name)),
      ])
  }
}

extension BlockTree {
  /// In order of time. O(blocks).
  package var forks: [Fork] {
    let firsts = Dictionary(blocks.map { ($0.parent, $0) }) { first, _ in first }
    return blocks.compactMap { block in
      firsts[block.parent].flatMap { $0 == block ? nil : Fork(block: block, rival: $0) }
    }
  }

  /// Of each branch the first time from `begin` on that a node leaves as much of it as any does; the deepest first.
  package func deepestReorganisations(from begin: Instant) -> [Reorganisation] {
    var left: Set<LabelID> = []
    return reorganisations.filter { $0.at >= begin }.sorted { $0.depth > $1.depth }.filter {
      left.insert($0.block).inserted
    }
  }
}
