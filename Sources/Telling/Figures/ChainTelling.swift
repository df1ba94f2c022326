package import Facts
import Timelines

/// Chooses the sentences of a picture of a chain of blocks.
package struct ChainTelling {
  private let words: Wording
  private let tree: BlockTree
  private let lesson: BlocksLost
  private let begin: Instant
  private let end: Instant
  package let subtitle: String

  package init(_ tree: BlockTree, _ facts: RunFacts) {
    words = Wording(facts)
    self.tree = tree
    lesson = BlocksLost(tree: tree, attacker: Attacker(in: tree, of: facts))
    (begin, end) = (facts.begin, facts.end)
    subtitle = Caption(of: facts).subtitle
  }

  /// Blocks count from the start of the run, which a part of it has to say.
  package var headline: String { lesson.wordings(in: words)[0] + (begin > .zero ? " (counted from 0 to \(end))" : "") }

  /// "B3".
  package func label(of block: ChainBlock) -> String { words.block(block.name, of: block.miner) }

  /// "C abandons two blocks at 612 ms"; of each fork the node that leaves most of it, and of those the `count` deepest.
  package func remarks(_ count: Int) -> [Prose] {
    let told = tree.deepestReorganisations(from: begin).prefix(count).sorted { $0.at < $1.at }.map {
      LeavesBlocks(change: $0).told(in: words)
    }
    let all = tree.reorganisations.filter { $0.at >= begin }
    return all.count > told.count
      ? told + [Reorganisations(changes: all, begin: begin > .zero ? begin : nil).told(in: words)] : told
  }

  /// For readers who cannot see the picture.
  package var description: String {
    let list = tree.blocks.prefix(30).map { block in
      let parent = block.parent.map { " on \(label(of: tree.blocks[$0]))" } ?? ""
      return "\(label(of: block))\(parent)\(block.fate == .kept ? "" : ", \(block.fate.rawValue)")"
    }
    let more = tree.blocks.count > 30 ? "; \(Wording.digits(tree.blocks.count - 30)) more" : ""
    return "\(headline). \(list.joined(separator: "; "))\(more)."
  }
}
