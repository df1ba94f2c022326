package import Timelines

/// The numbers from which the sentences about one item are told.
package struct SpreadFacts: Hashable, Sendable {
  package let spread: Spread
  package let nodeCount: Int
  package let sources: [NodeID]
  /// Nodes that it did not reach and that heard no other version, and those among them that were not down when the observation ended.
  package let unreached: [NodeID]
  package let unreachedAlive: [NodeID]
  /// Nodes that heard another version of it, and who began those, by lying.
  package let misled: [Misled]
  package let liars: [NodeID]
  /// Of those that it has reached: who first heard it under a false number.
  package let misnumbered: [Misled]
  /// Who first heard it under the true number, and takes a false one later.
  package let renumbered: [NodeID]
  /// Whether it is a key of a store: who has heard of it may hold any value, and only the messages that changed one are known to carry it.
  package let isKey: Bool
  /// Whether the run is seen from its start on: otherwise messages before that count, too.
  package let isSeenFromStart: Bool
  /// Until when the run is seen, where it goes on after that: nobody is known never to hear.
  package let seenUntil: Instant?
  /// Whether nothing was left to happen at the end, so that whoever had not heard never will.
  package let isFinal: Bool
  /// Whether all that have heard have retired, or sent their only letters, and run, with no telling under way, whatever else goes on.
  package let hasDiedOut: Bool
  /// How many knew after each round, from round 0 on; empty without rounds.
  package let coverage: [Int]
  /// Who told the node that heard last; nil where nobody is seen to.
  package let lastTeller: NodeID?
  /// What kept the nodes that never heard from hearing; nil when all did.
  package private(set) var residue: Residue?
  package private(set) var barrier: Barrier?
  /// Whether, at the end, no link joins a running node that has heard to one that has not.
  package private(set) var isWalledIn = false

  package init(_ spread: Spread, _ facts: RunFacts) {
    self.spread = spread
    nodeCount = facts.nodes.count
    sources = spread.sources
    misled = facts.misled(about: spread)
    misnumbered = facts.misnumbered(in: spread)
    renumbered = facts.renumbered(in: spread)
    liars = (misled + misnumbered).reduce(into: []) { liars, one in
      let liar = facts.message(one.lie).source
      if !liars.contains(liar) { liars.append(liar) }
    }
    let misled = Set(misled.map(\.node))
    unreached = facts.unreached(by: spread).filter { !misled.contains($0) }
    let down = facts.nodesDownAtEnd
    unreachedAlive = unreached.filter { !down.contains($0) }
    isKey = facts.replication != nil
    isSeenFromStart = facts.begin == .zero
    seenUntil = facts.end < facts.header.end ? facts.end : nil
    isFinal = facts.header.isQuiet && seenUntil == nil
    hasDiedOut =
      !unreachedAlive.isEmpty && spread.traffic.unreceived == 0 && down.isEmpty
      && (facts.haveAllRetired(from: spread)
        || spread.traffic.sent > 0 && facts.header.setting("strategy") == "direct-mail")
    coverage = spread.coverage
    lastTeller = spread.tellings.last?.map { facts.message($0).source }
    residue = unreached.isEmpty || isKey ? nil : residue(facts)
    barrier = barrier(facts)
    if !isFinal, !unreachedAlive.isEmpty, let ground = Ground(of: spread, facts), ground.hasAllLinks {
      let (neighbours, unheard) = (ground.neighbours(among: nodeCount), Set(unreached))
      isWalledIn = unreachedAlive.allSatisfy { node in
        neighbours[Int(node.index)].allSatisfy { unheard.contains(NodeID($0)) || down.contains(NodeID($0)) }
      }
    }
  }

  package var reached: Int { spread.nodes.count }
  package var isComplete: Bool { unreached.isEmpty && misled.isEmpty }
  package var traffic: SpreadTraffic { spread.traffic }
  /// Whether messages show who told whom.
  package var showsTelling: Bool { traffic.ended + traffic.sent > 0 }
  package var lastRound: Int? { spread.round(of: spread.stretch.to) }
  package var halfRound: Int? { spread.half.flatMap(spread.round) }

  /// The nodes that heard in the last step in which anybody did.
  package var last: [NodeID] {
    guard reached > sources.count else { return [] }
    if let lastRound {
      return Array(zip(spread.nodes, spread.hearings).drop { spread.round(of: $1) != lastRound }.map(\.0))
    }
    return Array(zip(spread.nodes, spread.hearings).drop { $1 < spread.stretch.to }.map(\.0))
  }

  /// The cost of the end: how many nodes were still to hear when four in five did, and how many of the messages until the
  /// last first hearing it took to reach them. Nil without rounds or when nobody was left.
  package var finish: (nodes: Int, messages: Int, of: Int)? {
    guard let lastRound, lastRound > 1, let start = coverage.firstIndex(where: { $0 * 5 >= reached * 4 }),
      start < lastRound
    else { return nil }
    let rounds = spread.rounds.prefix(lastRound)
    let messages = rounds.dropFirst(start).reduce(0) { $0 + $1.ended }
    return (reached - coverage[start], messages, rounds.reduce(0) { $0 + $1.ended })
  }

  /// Whether each of the last fifth of the nodes, or fewer, took more messages than each of any round before, and twice the
  /// average at least.
  package var endsDearly: Bool {
    guard let finish, finish.nodes > 0, let start = coverage.firstIndex(where: { $0 * 5 >= reached * 4 }) else {
      return false
    }
    let isDearest = (1..<max(1, start + 1)).allSatisfy { round in
      guard round <= spread.rounds.count else { return true }
      let heard = coverage[round] - coverage[round - 1]
      return spread.rounds[round - 1].ended * finish.nodes < finish.messages * max(1, heard)
    }
    return isDearest && finish.messages * (reached - sources.count) >= 2 * finish.of * finish.nodes
  }

  /// Messages that arrived or were lost before the round in which half knew, and how many of them told someone new.
  package var beforeHalf: (useful: Int, of: Int, rounds: Int)? {
    guard let halfRound, halfRound > 1 else { return nil }
    let rounds = spread.rounds.prefix(halfRound - 1)
    let (useful, ended) = (rounds.reduce(0) { $0 + $1.useful }, rounds.reduce(0) { $0 + $1.ended })
    return ended > 0 ? (useful, ended, halfRound - 1) : nil
  }
}

extension SpreadFacts {
  /// What kept the nodes that never heard from hearing, as far as the messages show.
  package struct Residue: Hashable, Sendable {
    /// Unreached nodes to which a message that carried the item was lost, by cause.
    package var lostTo = [Int](repeating: 0, count: DropCause.allCases.count)
    /// Unreached nodes to which no message that carried it was ever sent.
    package var neverSent = 0
  }

  /// One pass over the messages that did not arrive.
  private func residue(_ facts: RunFacts) -> Residue {
    let timeline = facts.source.timeline
    var residue = Residue()
    // Bits by cause; bit 7 for a message that was sent at all.
    var fates = [UInt8](repeating: 0, count: nodeCount)
    for event in timeline.events where event.kind == .drop || event.kind == .send {
      guard spread.isTold(by: event.message, in: timeline, isOnly: true) else { continue }
      fates[Int(timeline.message(event.message).target.index)] |=
        event.kind == .drop ? 1 << event.cause.rawValue : 1 << 7
    }
    for node in unreached {
      let fate = fates[Int(node.index)]
      if fate == 0 { residue.neverSent += 1 }
      for cause in residue.lostTo.indices where fate & (1 << UInt8(cause)) != 0 { residue.lostTo[cause] += 1 }
    }
    return residue
  }

  /// The cut behind which nobody knew: while it lasted nobody on one of its sides had heard, and messages died at it.
  package struct Barrier: Hashable, Sendable {
    package var cut: Cut
    /// Nodes on the sides that had not heard of it when the cut ended or the observation did.
    package var waiting: [NodeID]
  }

  private func barrier(_ facts: RunFacts) -> Barrier? {
    guard reached > 0, facts.cuts.contains(where: { $0.lost > 0 }) else { return nil }
    var heardAt = [Instant](repeating: .never, count: nodeCount)
    for (node, time) in zip(spread.nodes, spread.hearings) { heardAt[Int(node.index)] = time }
    for cut in facts.cuts where cut.lost > 0 && cut.stretch.to > spread.stretch.from && !cut.oneWay {
      let waiting = cut.sides.filter { side in
        side.allSatisfy { node in
          let time = heardAt[Int(node.index)]
          return cut.stretch.isOpen ? time == .never : time > cut.stretch.to || time == .never
        }
      }
      let others = cut.sides.contains { side in side.contains { heardAt[Int($0.index)] <= cut.stretch.to } }
      if !waiting.isEmpty, others { return Barrier(cut: cut, waiting: waiting.flatMap { $0 }) }
    }
    return nil
  }
}

extension RunFacts {
  /// O(events).
  fileprivate func haveAllRetired(from spread: Spread) -> Bool {
    var tellers: Set<NodeID> = []
    for event in timeline.events
    where event.time <= end && (event.kind == .learn || event.kind == .retire) && event.label == spread.what {
      if event.kind == .learn { tellers.insert(event.node) } else { tellers.remove(event.node) }
    }
    return tellers.isEmpty && timeline.events.contains { $0.kind == .retire }
  }
}
