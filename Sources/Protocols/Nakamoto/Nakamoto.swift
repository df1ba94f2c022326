import Simulator
import Timelines

/// Agreement by work: whoever finds a block puts it on the longest chain that it knows, and all follow the longest one (Nakamoto, "Bitcoin: A
/// Peer-to-Peer Electronic Cash System", 2008).
///
/// **Guarantees** nothing for certain: a block under z others is replaced with a chance that falls quickly with z, as long as most of the
/// work is honest.
///
/// **Does not guarantee** that two nodes have the same chain at a time. The slower blocks travel, the more often two are found beside each
/// other, and one of them is lost.
struct Nakamoto: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How long it takes on average until anybody finds a block.
    var interval: Elapsed
    /// The share of the work that each node has, in thousandths.
    var shares: [Int]
    /// A node that keeps its blocks to itself for a while.
    var attacker: NodeID?
    /// How many blocks the others must have found before an attacker that spends twice shows its own.
    var confirmations: Int
    /// Whether the attacker is after more than its share of blocks instead.
    var isSelfish = false
    /// The mistake `keepsFirst`: a node never leaves the chain that it follows.
    var keepsFirst = false
  }

  struct BlockName: Hashable, Sendable {
    let miner: NodeID
    /// Counted from 1 by its miner.
    let number: Int

    /// "B3"; "node-1·3" where the miner's name ends with a digit.
    func text(_ miner: String) -> String { miner + (miner.last?.isNumber ?? false ? "·" : "") + "\(number)" }
  }

  struct Block: Hashable, Sendable {
    let name: BlockName
    /// Nil for the first block of a chain.
    let parent: BlockName?
    /// From 1.
    let height: Int
  }

  /// Blocks lie on disk.
  struct Persistent: Hashable, Sendable {
    /// Never walked, only looked up.
    var blocks: [BlockName: Block] = [:]
    /// The chain that this node follows, lowest first.
    var chain: [BlockName] = []
    /// Blocks whose parent is not known yet.
    var orphans: [Block] = []
    /// The height of the highest block that is known with all below it.
    var longest = 0
    /// How long the honest chain is, as far as an attacker has heard.
    var honestHeight = 0
    /// Whether an attacker that spends twice has shown its chain.
    var hasPublished = false
    /// How many blocks at the top of its chain an attacker has shown to nobody.
    var hidden = 0
  }

  enum Message: Hashable, Sendable {
    case block(Block)
    /// I have a block on top of this one, and not this one.
    case wants(BlockName)
  }

  enum Timer: Hashable, Sendable {
    /// The work has come to a block.
    case found
  }

  private let me: NodeID
  let settings: Settings
  var stored: Persistent

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    self.settings = settings
    stored = persistent ?? Persistent()
  }

  var persistent: Persistent { stored }

  static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Message, Timer>) {
    let common = zip(lost.chain, kept.chain).prefix { $0 == $1 }.count
    if common < lost.chain.count { turn.recordTruncate(from: common + 1, term: Term(1)) }
    for name in kept.chain.dropFirst(common) { if let block = kept.blocks[name] { record(block, &turn) } }
  }

  private var isAttacker: Bool { settings.attacker == me }
  /// Whether this node stays on its own chain, however far behind that is.
  var isChasing: Bool { isAttacker && !settings.isSelfish && !stored.hasPublished }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    if isChasing { publishIfLevel(&turn) }
    work(&turn)
  }

  /// Work has no memory: how long was worked already says nothing about how long it will take.
  private func work(_ turn: inout Turn<Message, Timer>) {
    let share = settings.shares[Int(me.index)]
    guard share > 0 else { return }
    let mean = Elapsed(microseconds: settings.interval.microseconds * 1_000 / Int64(share))
    turn.setTimer(.found, after: turn.random.draw(from: .exponential(mean: mean)))
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    let block = Block(
      name: BlockName(miner: me, number: turn.drawSerial()), parent: stored.chain.last,
      height: stored.chain.count + 1)
    stored.blocks[block.name] = block
    stored.chain.append(block.name)
    Self.record(block, &turn)
    if isAttacker { hide(&turn) } else { turn.broadcast(.block(block)) }
    work(&turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .wants(let name): if let block = stored.blocks[name] { turn.send(.block(block), to: source) }
    case .block(let block):
      guard stored.blocks[block.name] == nil else { return }
      take(block, from: source, &turn)
    }
  }

  private mutating func take(_ block: Block, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if let parent = block.parent, stored.blocks[parent] == nil {
      if !stored.orphans.contains(block) { stored.orphans.append(block) }
      // The lowest that is missing: it may have been asked for in vain before.
      var missing = parent
      while let lower = stored.orphans.first(where: { $0.name == missing })?.parent { missing = lower }
      return turn.send(.wants(missing), to: source)
    }
    stored.blocks[block.name] = block
    stored.longest = max(stored.longest, block.height)
    if isAttacker { race(against: block, &turn) }
    // Of two chains of one length a node keeps the one that it heard of first.
    if !isChasing, block.height > stored.chain.count, !settings.keepsFirst || block.parent == stored.chain.last {
      follow(block, &turn)
    }
    for orphan in stored.orphans where orphan.parent == block.name {
      stored.orphans.removeAll { $0 == orphan }
      take(orphan, from: source, &turn)
    }
  }

  /// Leaves what is not below `block`, and takes what is.
  private mutating func follow(_ block: Block, _ turn: inout Turn<Message, Timer>) {
    var branch: [Block] = []
    var next: Block? = block
    while let current = next, current.height > stored.chain.count || stored.chain[current.height - 1] != current.name {
      branch.append(current)
      next = current.parent.flatMap { stored.blocks[$0] }
    }
    let kept = next?.height ?? 0
    stored.hidden = 0
    if kept < stored.chain.count {
      turn.recordTruncate(from: kept + 1, term: Term(1))
      stored.chain.removeSubrange(kept...)
    }
    for block in branch.reversed() {
      stored.chain.append(block.name)
      Self.record(block, &turn)
    }
  }

  private static func record(_ block: Block, _ turn: inout Turn<Message, Timer>) {
    turn.recordAppend(index: block.height, term: Term(1), value: block.name.text(turn.name(block.name.miner)))
  }

  /// Whether this node knows a longer chain than the one that it follows.
  var knowsLonger: Bool { !isAttacker && stored.longest > stored.chain.count }
}

extension Nakamoto.Message: MessagePayload {
  static let kinds = [MessageKind("block", class: .gossip), MessageKind("wants", class: .ask)]

  var kind: Int {
    switch self {
    case .block: 0
    case .wants: 1
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .block(let block): block.name.text(nodes[Int(block.name.miner.index)])
    case .wants(let name): name.text(nodes[Int(name.miner.index)])
    }
  }
}

/// "Nodes always consider the longest chain to be the correct one" (§5).
struct LongestChain: Invariant {
  let name = "Longest chain"

  func check(_ programs: [Nakamoto], changed node: NodeID, names: [String]) -> String? {
    guard programs[Int(node.index)].knowsLonger else { return nil }
    return "\(names[Int(node.index)]) knows a longer chain than it follows"
  }
}
