import Simulator
import Timelines

// What neither a hint nor a read has mended: two nodes compare trees of hashes over the keys that both should hold, from the root down
// (Dynamo §4.7). Trees and records are those of `Store`. A lost message ends a comparison, and the next one finds the same.

extension QuorumStore {
  static let emptyTree = MerkleTree(depth: 3)

  func planComparison(_ turn: inout Turn<Message, Timer>) {
    guard let pause = settings.antiEntropy, !turn.peers.isEmpty else { return }
    turn.setTimer(.antiEntropy, after: turn.random.draw(in: pause))
  }

  mutating func beginComparison(_ turn: inout Turn<Message, Timer>) {
    let peer = turn.peers[turn.random.draw(below: turn.peers.count)]
    // Numbered by clock and count: the one may be put back, and the other begins again at a restart.
    comparisons += 1
    let own = Int(turn.now.microseconds.magnitude % (1 << 32)) << 8 + comparisons % 256
    let exchange = own * (turn.peers.count + 1) + Int(me.index)
    turn.send(.tree(exchange: exchange, level: 0, parents: [], hashes: [tree(sharedWith: peer).root]), to: peer)
    planComparison(&turn)
  }

  /// Answers with the hashes below the nodes that differ, at the leaves with their records, and not at all where none differs.
  func compare(
    _ hashes: [ContentHash], under parents: [Int], on level: Int, in exchange: Int, with peer: NodeID,
    _ turn: inout Turn<Message, Timer>
  ) {
    let tree = tree(sharedWith: peer)
    let nodes = level == 0 ? [0] : MerkleTree.children(of: parents)
    let differing = zip(nodes, hashes).filter { tree.hash(level: level, index: $0) != $1 }.map(\.0)
    if differing.isEmpty { return }
    guard level < tree.depth else {
      return turn.send(.records(exchange: exchange, records(in: differing, of: tree), leaves: differing), to: peer)
    }
    let below = MerkleTree.children(of: differing).map { tree.hash(level: level + 1, index: $0) }
    turn.send(.tree(exchange: exchange, level: level + 1, parents: differing, hashes: below), to: peer)
  }

  mutating func take(
    _ arrived: [Held], wanting leaves: [Int], in exchange: Int, from peer: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    for held in arrived { store(held, &turn) }
    let news = records(in: leaves, of: tree(sharedWith: peer)).filter { !arrived.contains($0) }
    if !news.isEmpty { turn.send(.records(exchange: exchange, news, leaves: []), to: peer) }
  }

  private func tree(sharedWith peer: NodeID) -> MerkleTree {
    var tree = Self.emptyTree
    let shared = stored.records.filter { Set(owners(of: $0.key)).isSuperset(of: [me, peer]) }
    tree.set(shared.map { MerkleTree.Item(key: $0.key, hash: $0.record.hash) })
    return tree
  }

  private func records(in leaves: [Int], of tree: MerkleTree) -> [Held] {
    leaves.flatMap(tree.items).map { Held(key: $0.key, record: Self.find($0.key, in: stored.records)) }
  }
}
