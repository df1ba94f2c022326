import Dialects
import Facts
import Timelines

/// "Three of twelve blocks are lost to forks", "All twelve blocks are on one chain", "A fork is open at the end: one of 15 blocks will be
/// lost" is not said, since the run does not tell.
struct BlocksLost: Headline {
  let tree: BlockTree
  let attacker: Attacker?

  func wordings(in words: Wording) -> [String] {
    let (lost, all) = (tree.count(.lost), tree.blocks.count)
    let noun = words.dialect.words[.entry]
    if let attacker {
      let (name, kept) = (words.name(attacker.node), tree.count(.kept))
      let share = "\(Wording.share(attacker.kept, of: kept)) kept \(noun.form(kept))"
      return [
        "The attacker \(name) has \(share); \(lost == 0 ? "none" : Wording.word(lost)) \(lost > 1 ? "are" : "is") lost"
      ]
    }
    if lost == 0, tree.count(.open) > 0 {
      return ["\(Wording.capitalised(Wording.count(all, noun))), and a fork is still open"]
    }
    if lost == 0 {
      return [all == 1 ? "One \(noun.one) is found" : "All \(Wording.word(all)) \(noun.many) are on one chain"]
    }
    return [
      Wording.capitalised("\(Wording.share(lost, of: all)) \(noun.many) \(lost == 1 ? "is" : "are") lost to forks")
    ]
  }
}

/// "C leaves two blocks (from B3) at 612 ms."
struct LeavesBlocks: Remark {
  let change: Reorganisation

  func told(in words: Wording) -> Prose {
    let noun = words.dialect.words[.entry]
    let blocks = "\(Wording.word(change.depth)) \(noun.form(change.depth))"
    return say(
      "", "\(words.name(change.node)) leaves \(blocks)",
      " (\(change.depth > 1 ? "from " : "")\(words.text(change.block, limit: 24))) at \(words.instant(change.at)).")
  }
}
