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
      if attacker.isSelfish, kept > 1 {
        let found = Wording.share(attacker.found, of: all)
        return [
          "The selfish \(name) finds \(found) \(noun.many), and has \(Wording.share(attacker.kept, of: kept)) kept",
          "The selfish \(name) has \(Wording.share(attacker.kept, of: kept)) kept \(noun.many)",
        ]
      }
      return attacker.replaced == 0
        ? ["The attacker \(name) finds \(Wording.count(attacker.found, noun)), and replaces none \(words.byTheEnd)"]
        : ["The attacker \(name) replaces \(Wording.count(attacker.replaced, noun)) at once with its own"]
    }
    if lost == 0, tree.count(.open) > 0 {
      return ["\(Wording.capitalised(Wording.count(all, noun))), and a fork is still open"]
    }
    if lost == 0 {
      return [all == 1 ? "One \(noun.one) is found" : "All \(Wording.word(all)) \(noun.many) are on one chain"]
    }
    let plain = Wording.capitalised(
      "\(Wording.share(lost, of: all)) \(noun.many) \(lost == 1 ? "is" : "are") lost to forks")
    let open = Wording.capitalised("\(Wording.share(lost, of: all)) \(noun.many) lost; a fork is still open")
    return [tree.count(.open) > 0 ? open : plain]
  }
}

/// "A finds A3, with the same parent as B3: a fork."
struct FindsRivalBlock: Remark {
  let fork: Fork

  func told(in words: Wording) -> Prose {
    let (block, rival) = (
      words.block(fork.block.name, of: fork.block.miner), words.block(fork.rival.name, of: fork.rival.miner)
    )
    return say("\(words.name(fork.block.miner)) finds \(block), with the same parent as \(rival): ", "a fork", ".")
  }
}

/// "C abandons two blocks (from B3) at 612 ms."
struct LeavesBlocks: Remark, Headline {
  let change: Reorganisation

  func told(in words: Wording) -> Prose {
    let from = " (\(change.depth > 1 ? "from " : "")\(words.block(change.block, of: change.miner)))"
    return say("", deed(in: words), "\(from) at \(words.instant(change.at)).")
  }

  func wordings(in words: Wording) -> [String] { ["\(deed(in: words)) at \(words.instant(change.at))"] }

  /// Whether these are the blocks that the attacker of a headline replaces at once.
  func isAttack(of headline: any Sentence) -> Bool {
    guard let attacker = (headline as? BlocksLost)?.attacker else { return false }
    return change.winner == attacker.node && change.depth == attacker.replaced
  }

  private func deed(in words: Wording) -> String {
    "\(words.name(change.node)) abandons \(Wording.count(change.depth, words.dialect.words[.entry]))"
  }
}

/// "In all, nodes abandon blocks seven times."
struct Reorganisations: Remark {
  let changes: [Reorganisation]
  /// Where they are counted from; nil for the start of the run.
  let begin: Instant?

  func told(in words: Wording) -> Prose {
    let until = words.seenUntil.map { "to \(words.instant($0))" }
    let when = begin.map { "From \(words.instant($0)) \(until ?? "on")" } ?? until.map { "Up \($0)" } ?? "In all"
    return say("\(when), nodes abandon \(words.dialect.words[.entry].many) \(Wording.times(changes.count)).")
  }
}

extension Wording {
  /// "B3". Of a long one, the number at its end stays, after what sentences call its miner.
  func block(_ label: LabelID, of miner: NodeID) -> String {
    let whole = text(label)
    let number = whole.suffix(8).reversed().prefix(while: \.isNumber).reversed()
    // What all miners' names share is said once for them, and not again for every block.
    let isShortened = whole.contains(name(miner)) && whole.count > name(miner).count + number.count + 3
    return whole.count <= 24 && !isShortened || number.isEmpty
      ? text(label, limit: 24) : "\(name(miner))·\(String(number))"
  }
}
