import Dialects
import Timelines

// Measures of what clients were told and of what nodes agree on.

extension MeasureCatalog {
  static let undoneRequests = Measure.counting(
    "undone-requests", "requests that a node has taken up, and that are not done by the end"
  ) { $0.requests.count { !$0.succeeded } }.about(.clients)

  static let agreement: [Measure] = [
    .counting("acknowledged", "requests of clients that were answered as done") {
      $0.requests.count(where: \.succeeded)
    }.about(.clients),
    undoneRequests,
    .timing("time-to-answer", "the longest from a request's reaching a node to its being done, or to the end") {
      facts in
      // A request that is refused is not waited for.
      if facts.requests.contains(where: \.isRefused) { return nil }
      return facts.requests.map { request in
        let done = request.succeeded ? request.answered?.at : nil
        return ((done ?? facts.header.end) - max(request.arrival, facts.zero)).microseconds
      }
      .max()
    }.about(.clients).cutShort(by: .undone),
    .timing(
      "longest-without-service", "the longest that steady clients ask and nothing succeeds, once there is a fault"
    ) {
      ServiceRecord(of: $0)?.longestGap.length.microseconds
    }.about(.clientsUnderFaults).cutShort(by: .unserved),
    .counting("stale-reads", "reads that miss a write which was acknowledged before they began") {
      $0.dialect.capabilities.has(.registers) ? $0.staleReads.count : nil
    }.about(.registers),
    .counting("decisions", "different values that honest nodes decided") { $0.honestDecisions.count }.about(.decisions),
    .counting("nodes-that-decide", "nodes that decided anything") { Set($0.decided.map(\.node)).count }.about(
      .decisions),
    .waiting("time-to-decide", "when the last honest node decides, if all do that have to") { facts in
      let times = Dictionary(facts.decided.map { ($0.node, $0.at) }, uniquingKeysWith: min)
      // Termination is promised to correct nodes only.
      let down = facts.nodesDownAtEnd
      let awaited = facts.deciders.filter(facts.isHonest).filter { times[$0] != nil || !down.contains($0) }.map {
        times[$0]
      }
      return awaited.contains(nil) ? nil : awaited.compactMap(\.self).max().flatMap(facts.sinceZero)
    }.about(.decisions),
    .counting("detections", "nodes that hold another to be faulty, each counted once for each suspect") {
      Set($0.detections.map { [$0.node, $0.suspect] }).count
    }.about(.accusations),
    .timing("time-to-suspect", "the longest from a crash until a node suspects the one that is down, where one does") {
      facts in
      facts.outages.filter { $0.isDown && $0.stretch.from >= facts.zero }.compactMap { crash in
        let first = facts.detections.first { $0.suspect == crash.node && crash.stretch.covers($0.at) }
        return first.map { ($0.at - crash.stretch.from).microseconds }
      }.max()
    }.about(.suspicions),
    .counting("false-deaths", "times that a node declares another one dead which has not been down") { facts in
      facts.tells(of: .verdicts) ? facts.milestones.count { $0.at >= facts.zero && facts.isWrongVerdict($0) } : nil
    }.about(.verdicts),
    .counting("lost-blocks", "blocks that no running node holds, nor one that is down with a chain as long") { facts in
      facts.countOfChain { $0.blocks.count { $0.fate == .lost && $0.found >= facts.zero } }
    }.about(.chains),
    .counting("deepest-reorganisation", "the most blocks that a node leaves at once") { facts in
      facts.countOfChain { $0.reorganisations.filter { $0.at >= facts.zero }.map(\.depth).max() ?? 0 }
    }.about(.chains),
    .timing("time-apart", "how long the replicas of a store held different things, in all") { facts in
      facts.contentsOfReplicas().map { store in
        store.divergences.reduce(0) { sum, divergence in
          sum + max(0, (divergence.stretch.to - max(divergence.stretch.from, facts.zero)).microseconds)
        }
      }
    }.cutShort(by: .unfinished),
    .counting("lost-writes", "acknowledged writes that nobody holds at the end, though no later write knew of them") {
      $0.replication == nil ? nil : LostWrite.all(in: $0.timeline).count
    },
    .counting("aborts", "transactions that a node aborts") { facts in
      facts.decisions.contains { facts.text($0.what) == RunFacts.abort } ? 1 : 0
    }.about(.transactions),
    .counting("bytes-sent", "bytes that the replicas of a store send each other") { $0.storeSinceZero?.bytes }
      .cutShort(by: .unfinished),
    .counting("hashes-compared", "hashes that replicas get to compare: of the nodes of trees, and of single keys") {
      $0.storeSinceZero.map { $0.hashesCompared.adding($0.digestsCompared) }
    }.cutShort(by: .unfinished),
    .timing("longest-stall", "the longest that one of several groups could not commit, as far as the run was observed")
    { facts in
      facts.groupHistory?.gaps.reduce(0) { max($0, facts.sinceZero($1.to) - facts.sinceZero($1.from)) }
    }.cutShort(by: .unfinished),
  ]
}

extension RunFacts {
  /// Those that wait for a decision: all, but for the last 2F + 1 where the settings make these mere `acceptors`, whom nobody tells.
  fileprivate var deciders: ArraySlice<NodeID> {
    let most = min(header.setting("acceptors").flatMap { Int($0) } ?? 0, nodes.count - 1)
    return nodeIDs.dropLast(max(most.isMultiple(of: 2) && most > 0 ? most - 1 : most, 0))
  }

  /// With the exchanges that begin at the zero of the run or later.
  fileprivate var storeSinceZero: Replication? {
    var store = replication
    if zero > .zero { store?.exchanges.removeAll { $0.stretch.from < zero } }
    return store
  }

  /// Nil where the dialect has no chains, and 0 before the first block.
  fileprivate func countOfChain(_ count: (BlockTree) -> Int) -> Int? {
    tells(of: .chains) ? blockTree.map(count) ?? 0 : nil
  }
}
