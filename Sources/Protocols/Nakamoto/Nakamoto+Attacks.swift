import Simulator
import Timelines

// Two reasons to keep blocks back: to spend twice (Nakamoto 2008, §11), and to let the others work in vain (Eyal and Sirer, "Majority Is
// Not Enough: Bitcoin Mining Is Vulnerable", 2014, Algorithm 1).

extension Nakamoto {
  /// The attacker has found a block.
  mutating func hide(_ turn: inout Turn<Message, Timer>) {
    stored.hidden += 1
    if isChasing { return publishIfLevel(&turn) }
    // Its last block stands level with one of the others: this one decides.
    let breaksTie = stored.chain.count == stored.honestHeight + 1 && stored.chain.dropLast().last?.miner == turn.me
    if breaksTie || !settings.isSelfish { publish(upTo: stored.chain.count, &turn) }
  }

  /// The others have found one.
  mutating func race(against block: Block, _ turn: inout Turn<Message, Timer>) {
    guard block.height > stored.honestHeight else { return }
    stored.honestHeight = block.height
    if isChasing { return publishIfLevel(&turn) }
    let lead = stored.chain.count - block.height
    // With a lead of one it wins by showing all; with more it only keeps level.
    if lead >= 0 { publish(upTo: lead > 1 ? block.height : stored.chain.count, &turn) }
  }

  /// The paper counts the race as won when the attacker has caught up. The others follow only once its chain is longer.
  mutating func publishIfLevel(_ turn: inout Turn<Message, Timer>) {
    guard stored.honestHeight >= settings.confirmations, stored.chain.count >= stored.honestHeight else { return }
    stored.hasPublished = true
    turn.recordNote("has caught up, and publishes its chain", code: "published")
    publish(upTo: stored.chain.count, &turn)
  }

  private mutating func publish(upTo height: Int, _ turn: inout Turn<Message, Timer>) {
    while stored.chain.count - stored.hidden < height {
      if let block = stored.blocks[stored.chain[stored.chain.count - stored.hidden]] { turn.broadcast(.block(block)) }
      stored.hidden -= 1
    }
  }
}
