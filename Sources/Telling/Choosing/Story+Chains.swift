import Facts
import Timelines

extension Story {
  func forks() -> (any Headline)? {
    guard let tree = facts.blockTree else { return nil }
    if facts.shown == nil, facts.begin == .zero {
      return BlocksLost(tree: tree, attacker: Attacker(in: tree, of: facts))
    }
    let seen = tree.reorganisations.filter { $0.at >= facts.begin && isShown($0.node) }
    return seen.max { $0.depth < $1.depth }.map(LeavesBlocks.init)
  }

  /// The deepest branches that are abandoned, and the forks with which they began; where none is, the first forks.
  func chainRemarks() -> [Draft] {
    guard let tree = facts.blockTree else { return [] }
    let changes = tree.deepestReorganisations(from: facts.begin).filter { isShown($0.node) }.prefix(3)
    let forks = tree.forks.filter {
      $0.block.found >= facts.begin && isShown($0.block.miner) && isShown($0.rival.miner)
    }
    func rank(_ fork: Fork) -> Int? { changes.firstIndex { [fork.block.name, fork.rival.name].contains($0.block) } }
    return forks.filter { changes.isEmpty || rank($0) != nil }.prefix(3).map {
      Draft(FindsRivalBlock(fork: $0), at: $0.block.found, node: $0.block.miner, Weight.fork(rank($0) ?? 0))
    } + changes.enumerated().map { Draft(LeavesBlocks(change: $1), at: $1.at, node: $1.node, Weight.fork($0) + 1) }
  }
}
