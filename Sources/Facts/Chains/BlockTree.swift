import Dialects
package import Timelines

/// A block that some node has put on its chain.
package struct ChainBlock: Hashable, Sendable {
  /// What it is called.
  package let name: LabelID
  /// Who had it first.
  package let miner: NodeID
  /// When that was.
  package let found: Instant
  /// From 1.
  package let height: Int
  /// The place of the block below it in ``BlockTree/blocks``; nil for the first of a chain.
  package let parent: Int?
  /// What has become of it by the end.
  package var fate = Fate.lost

  /// What can become of a block.
  package enum Fate: String, Hashable, Sendable {
    /// More than half of the nodes that run have it on their chain.
    case kept
    /// All who had it have left it for a longer chain, or are down with a chain that the others have outgrown.
    case lost
    /// Some nodes hold its branch, and others another one: it may yet be kept.
    case open
    /// It has no rival, but most nodes do not have it yet.
    case new
  }
}

/// A node leaves some blocks of its chain for others.
package struct Reorganisation: Hashable, Sendable {
  /// The node that does.
  package let node: NodeID
  /// When.
  package let at: Instant
  /// How many blocks it drops.
  package let depth: Int
  /// The lowest of them.
  package let block: LabelID
  /// Who found that one.
  package let miner: NodeID
  /// Who found the block that takes its place; nil where none does.
  package var winner: NodeID?
}

/// All blocks of a run, those that were lost included, as the logs of its nodes tell them.
package struct BlockTree: Hashable, Sendable {
  /// In the order in which they were found.
  package private(set) var blocks: [ChainBlock] = []
  /// In order of time.
  package private(set) var reorganisations: [Reorganisation] = []
  /// Whether some nodes are down in the end, and have no say in what is kept.
  package private(set) var countsRunningOnly = false

  /// O(events). Blocks with equal names are one.
  package init(of timeline: Timeline, until end: Instant) {
    var chains = [[Int]](repeating: [], count: timeline.nodes.count)
    var places: [LabelID: Int] = [:]
    var isDown = chains.map { _ in false }
    for event in timeline.events where event.node != .network {
      if event.time > end { break }
      let node = Int(event.node.index)
      switch event.kind {
      case .truncate:
        let depth = chains[node].count - timeline.entries[event.entry].index + 1
        guard depth > 0 else { continue }
        let lowest = blocks[chains[node][chains[node].count - depth]]
        chains[node].removeLast(depth)
        reorganisations.append(
          Reorganisation(node: event.node, at: event.time, depth: depth, block: lowest.name, miner: lowest.miner))
      case .append:
        let name = timeline.entries[event.entry].value
        if places[name] == nil {
          places[name] = blocks.count
          blocks.append(
            ChainBlock(
              name: name, miner: event.node, found: event.time, height: chains[node].count + 1,
              parent: chains[node].last))
        }
        guard let place = places[name] else { continue }
        chains[node].append(place)
        if let last = reorganisations.last, last.node == event.node, last.at == event.time, last.winner == nil {
          reorganisations[reorganisations.count - 1].winner = blocks[place].miner
        }
      case .crash, .stop, .restart: isDown[node] = event.kind != .restart
      default: continue
      }
    }
    let running = zip(chains, isDown).filter { !$1 }.map(\.0)
    countsRunningOnly = !running.isEmpty && running.count < chains.count
    // A node that is down keeps no fork open with a chain that the others have outgrown.
    let longest = running.map(\.count).max() ?? 0
    let alive = zip(chains, isDown).filter { !$1 || $0.count >= longest }.map(\.0)
    judge(alive, voters: countsRunningOnly ? running : chains)
  }

  /// By the chains that the nodes hold in the end.
  private mutating func judge(_ chains: [[Int]], voters: [[Int]]) {
    var holders = blocks.map { _ in 0 }
    for place in voters.joined() { holders[place] += 1 }
    let held = Set(chains.joined()).sorted()
    let rivals = Dictionary(grouping: held) { blocks[$0].height }
    // A block is found after the one below it.
    for place in held {
      let isContested =
        rivals[blocks[place].height]?.count != 1 || blocks[place].parent.map { blocks[$0].fate == .open } ?? false
      blocks[place].fate = 2 * holders[place] > voters.count ? .kept : isContested ? .open : .new
    }
  }

  /// The blocks from the highest down, whoever holds them; those that are kept where several are as high.
  package var longestChain: [ChainBlock] {
    let height = blocks.map(\.height).max()
    let tops = blocks.filter { $0.height == height }
    guard tops.count == 1 else { return blocks.filter { $0.fate == .kept } }
    return Array(sequence(first: tops[0]) { $0.parent.map { blocks[$0] } })
  }

  /// How many blocks have this fate.
  package func count(_ fate: ChainBlock.Fate) -> Int { blocks.count { $0.fate == fate } }
}

extension BlockTree: Fact {
  package var claim: Claim {
    Claim(
      "forks",
      [
        .init("blocks", .number(blocks.count)), .init("lost", .number(count(.lost))),
        .init("open", .number(count(.open))),
      ])
  }
}

extension Reorganisation: Fact {
  package var claim: Claim {
    Claim(
      "leaves blocks",
      [
        .init("node", .node(node)), .init("at", .time(at)), .init("depth", .number(depth)),
        .init("block", .text(block)),
      ])
  }
}

/// The node that the settings make an attacker, and what it got.
package struct Attacker: Hashable, Fact {
  package let node: NodeID
  /// How many blocks it has found, and how many of them are kept.
  package let found: Int
  package let kept: Int
  /// The most blocks that another node has abandoned at once for one of the attacker's.
  package let replaced: Int
  /// Whether it is after its share of all blocks, and not after replacing some.
  package let isSelfish: Bool

  package init?(in tree: BlockTree, of facts: RunFacts) {
    guard let node = facts.attacker else { return nil }
    self.node = node
    found = tree.blocks.count { $0.miner == node }
    kept = tree.blocks.count { $0.miner == node && $0.fate == .kept }
    replaced = tree.reorganisations.filter { $0.winner == node && $0.node != node }.map(\.depth).max() ?? 0
    isSelfish = facts.header.settings.contains { $0.key == "attack" && $0.value == "selfish" }
  }

  package var claim: Claim {
    Claim(
      "attacks",
      [
        .init("node", .node(node)), .init("found", .number(found)), .init("kept", .number(kept)),
        .init("replaced", .number(replaced)),
      ])
  }
}

extension RunFacts {
  /// The blocks that were found until the end of what is seen; nil where the dialect has no chains, and when there are none.
  package var blockTree: BlockTree? {
    guard dialect.capabilities.has(.chain) else { return nil }
    let tree = BlockTree(of: timeline, until: end)
    return tree.blocks.isEmpty ? nil : tree
  }
}

extension RunFacts {
  /// The node that the settings have keep its blocks back.
  package var attacker: NodeID? { header.setting("attacker").flatMap { timeline.node(named: $0) } }
}
