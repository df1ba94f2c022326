import Facts
import Timelines

extension Story {
  private var replicas: Count { Count("replicas", facts.nodes.count) }

  /// Of the healed cuts with writes on several sides, that in which replicas differ the longest; the last of equals.
  private var chiefReunion: Reunion? {
    facts.reunions().filter { $0.sides.count > 1 && !$0.cut.stretch.isOpen }.reversed().max {
      $0.divergence?.stretch.length ?? .zero < $1.divergence?.stretch.length ?? .zero
    }
  }

  /// The only cut of a whole run, where it keeps the writes of one side from the other until it heals.
  private var oneSidedReunion: Reunion? {
    guard run.isWhole, facts.faults.count == 1 else { return nil }
    return facts.reunions().first {
      $0.sides.count == 1 && !$0.cut.stretch.isOpen && $0.divergence?.stretch.isOpen == false
    }
  }

  /// What a run of a replicated store shows: what a cut did to it, how much had to be compared, whether all agree.
  func reconciliation() -> (any Headline)? {
    guard let store = facts.replication, let last = store.divergences.last else { return nil }
    let reunion = chiefReunion
    let losses = facts.lostWrites
    if !losses.isEmpty {
      // Among several cuts, the writes may be lost by another one.
      let apart = reunion?.isOnlyHeal == true && !last.stretch.isOpen ? reunion?.divergence?.stretch : nil
      let hasAll = losses.allSatisfy { apart?.covers($0.givenUp) == true }
      // The time since the heal says nothing while a replica is still away.
      let isProlonged =
        facts.outagesLeftOut > 0
        || facts.outages.contains {
          apart?.covers($0.stretch.to) == true && $0.stretch.to > reunion?.cut.stretch.to ?? .never
        }
      return WritesLost(losses: losses, reunion: hasAll && !isProlonged ? reunion : nil)
    }
    if last.stretch.isOpen, !isLastWriteUnderWay(in: store) {
      let keys = Count("keys that differ", store.differing.last?.count ?? last.mostKeys)
      if facts.agreementOfRunning(in: store) != nil {
        return OnlyDownDiffer(
          outages: facts.openFalls, divergence: last,
          agreeing: Count("running replicas that agree", facts.nodes.count - facts.nodesDownAtEnd.count))
      }
      return StillDiffer(
        divergence: last, keys: keys, isCut: facts.cuts.contains { $0.stretch.isOpen && $0.lost > 0 })
    }
    if let reunion = reunion ?? oneSidedReunion {
      let write = facts.write(prolonging: reunion.divergence, after: reunion.cut.stretch.to)
      return SidesReunite(reunion: reunion, conflict: openConflict(after: reunion, store), laterWrite: write)
    }
    if last.stretch.isOpen { return nil }
    if let exchange = store.busiestTreeExchange, exchange.isComplete, exchange.crossed.contains(where: \.isNews) {
      return HashesFind(exchange: exchange, isOneWay: facts.onlySender(in: exchange) != nil)
    }
    return milestone() ?? AgreeWithin(divergences: store.divergences)
  }

  /// Whether replicas differ at the end only because steady clients write to the end: no fault is left, and they have differed for longer without one.
  private func isLastWriteUnderWay(in store: Replication) -> Bool {
    guard facts.hasSteadyClients, let last = store.divergences.last?.stretch else { return false }
    func isCalm(_ time: Stretch) -> Bool { facts.faults.allSatisfy { $0.to <= time.from || time.to < $0.from } }
    return isCalm(last)
      && store.divergences.contains { $0.stretch.length > last.length && isCalm($0.stretch) }
  }

  /// The first conflict of a key that nobody has written since, until all agreed: such a write may have settled it.
  private func openConflict(after reunion: Reunion, _ store: Replication) -> Replication.WriteConflict? {
    guard let apart = reunion.divergence?.stretch else { return nil }
    var keys: Set<String> = []
    let firsts = store.conflicts.filter { $0.leavesSiblings && apart.covers($0.at) && keys.insert($0.key).inserted }
    return firsts.first { conflict in
      !store.writes.contains { conflict.at < $0.at && $0.at <= apart.to && facts.text($0.key) == conflict.key }
    }
  }

  /// The story of a replicated store: writes on both sides of a cut, what was found in conflict, when all agreed.
  ///
  /// - Parameter part: of the run: the few cuts, conflicts and losses that are told are then chosen from it.
  func replicationRemarks(in part: ClosedRange<Instant>? = nil) -> [Draft] {
    guard var store = facts.replication else { return [] }
    store.conflicts.removeAll { part?.contains($0.at) == false }
    let reunions = facts.reunions().filter { part.map($0.cut.stretch.meets) ?? true }
    // Cuts that healed together are over with one agreement.
    var agreed: Set<Instant> = []
    let chief = chiefReunion?.cut
    let told = (reunions.filter { $0.cut == chief } + reunions.filter { $0.cut != chief }).prefix(3).flatMap {
      reunion in
      let ending = reunionRemarks(reunion, store)
      let isNews = ending.last.map { agreed.insert($0.at).inserted } ?? false
      return contestRemarks(reunion) + (isNews ? ending : [])
    }
    let lost = facts.lostWrites.filter { part?.contains($0.at) ?? true }.prefix(3)
    let losses = lost.map { loss in
      Draft(GivesUpWrite(loss: loss), at: loss.givenUp, node: loss.loser, Weight.lostWrite)
    }
    // That a write is discarded says that it was in conflict.
    let conflicts = conflictRemarks(store).filter { found in
      let key = (found.sentence as? FindsConflict)?.conflict.key
      return !lost.contains { $0.givenUp == found.at && $0.loser == found.node && $0.key == key }
    }
    return told + losses + conflicts + decisionRemarks(store) + agreementRemarks(store, reunions)
      + differenceRemarks()
  }

  /// What the headline rests on where replicas still differ, from the last change on.
  private func differenceRemarks() -> [Draft] {
    guard reconciliation() is StillDiffer, facts.shown == nil else { return [] }
    let holdings = facts.holdingsApart()
    guard holdings.count <= 3, let since = holdings.map(\.since).max() else { return [] }
    return [Draft(HeldApart(holdings: holdings), at: since, Weight.agreeAgain)]
  }

  private func contestRemarks(_ reunion: Reunion) -> [Draft] {
    reunion.contested.prefix(2).enumerated().map { index, contest in
      Draft(
        WrittenOnBothSides(first: contest.first, second: contest.second, hasMoreSides: reunion.cut.sides.count > 2),
        at: contest.second.at,
        node: contest.second.node, Weight.contest(index))
    }
  }

  /// What merges by itself after a heal and, last, when all agree and what that took.
  private func reunionRemarks(_ reunion: Reunion, _ store: Replication) -> [Draft] {
    guard let divergence = reunion.divergence, !divergence.stretch.isOpen, !reunion.cut.stretch.isOpen else {
      return []
    }
    let (heal, end) = (reunion.cut.stretch.to, divergence.stretch.to)
    let exchanges = store.exchanges.filter { $0.stretch.from >= heal && $0.stretch.from < end && $0.stretch.to > heal }
    let crossed = Set(exchanges.flatMap(\.crossed).filter { $0.at <= end }.map(\.key))
    let isExact = crossed == Set(divergence.keys.map(facts.text))
    let agreement = Draft(
      AgreeAfterHeal(
        cut: reunion.cut, divergence: divergence, crossed: isExact ? Count("keys that crossed", crossed.count) : nil,
        replicas: replicas), at: end, Weight.reunion)
    let merged = Array(facts.merges(after: reunion).prefix(3))
    guard let since = merged.map(\.at).max() else { return [agreement] }
    return [Draft(MergeAlone(merged: merged), at: since, Weight.merges), agreement]
  }

  private func conflictRemarks(_ store: Replication) -> [Draft] {
    var seen: Set<String> = []
    var drafts: [Draft] = []
    for conflict in store.conflicts where drafts.count < 3 && seen.insert(conflict.key).inserted {
      drafts.append(
        Draft(
          FindsConflict(conflict: conflict), at: conflict.at, node: conflict.node,
          Weight.conflict(drafts.count, isOpen: conflict.leavesSiblings)))
    }
    return drafts
  }

  /// The first write to a key whose values are in conflict, where all have both by then. An earlier one may or may not have settled it.
  private func decisionRemarks(_ store: Replication) -> [Draft] {
    for conflict in store.conflicts where conflict.leavesSiblings {
      guard let agreed = store.divergences.first(where: { $0.stretch.covers(conflict.at) })?.stretch.to,
        let write = store.writes.first(where: { $0.at > conflict.at && facts.text($0.key) == conflict.key }),
        write.at > agreed
      else { continue }
      return [
        Draft(
          ConflictDecided(write: write, conflict: conflict), at: write.at, node: write.node, Weight.conflictDecided)
      ]
    }
    return []
  }

  /// Runs without cuts: when all agreed for the last time, and the exchange that did most.
  private func agreementRemarks(_ store: Replication, _ reunions: [Reunion]) -> [Draft] {
    guard let last = store.divergences.last, !last.stretch.isOpen,
      !reunions.contains(where: { $0.divergence?.stretch.to == last.stretch.to })
    else { return [] }
    var drafts = [
      Draft(AgreeAgain(divergence: last, replicas: replicas), at: last.stretch.to, Weight.agreeAgain)
    ]
    if let exchange = store.busiestTreeExchange, reunions.isEmpty {
      // It ends where its last message arrives.
      let node = exchange.messages.last.map { facts.timeline.message($0).target } ?? exchange.initiator
      drafts.append(Draft(CompareTrees(exchange: exchange), at: exchange.stretch.to, node: node, Weight.compareTrees))
    }
    return drafts
  }
}
