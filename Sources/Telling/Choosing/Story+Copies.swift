import Facts
import Timelines

// What a picture of the copies in a store with quorums says.

extension Story {
  /// An acknowledged write that is lost or reaches no copy, or else the longest difference; nil where a rule is broken.
  func headline(on copies: Copies, in store: Replication) -> (any Headline)? {
    guard facts.violations.isEmpty else { return nil }
    if let loss = copies.losses.first { return LosesLastCopy(loss: loss) }
    if let write = copies.strandedWrite { return StandInsAcknowledge(write: write) }
    if case let stopped = chiefStoppedWrites(of: copies), !stopped.isEmpty {
      return ReachNoCopy(misses: stopped.flatMap(\.self))
    }
    let lasting = copies.differences.filter(\.stretch.isOpen)
    if lasting.count > 1, lasting.first == copies.differences.first, lasting[0].falls.isEmpty, !facts.hasSteadyClients {
      return CopiesOfKeysDiffer(lasting: lasting)
    }
    if let longest = copies.differences.first { return CopiesDiffer(apart: longest) }
    return store.divergences.isEmpty ? CopiesAgree(divergences: Count("divergences", 0)) : nil
  }

  /// The weightiest first: what the headline says, what clients see in the `part` of the run, what the longest difference comes of, and how further ones end.
  func remarks(on copies: Copies, in part: ClosedRange<Instant>?) -> [Draft] {
    let endings = endings(
      of: copies.differences.filter { apart in !copies.losses.contains { $0.at == apart.stretch.to } })
    let stranded = copies.strandedWrite
    let sloppy = copies.quorumsOfStandIns.filter { part?.contains($0.at) ?? true }
    let write = (stranded ?? sloppy.first { $0.kind == .write }).map {
      Draft(StandInsAcknowledge(write: $0), at: $0.at, node: $0.members.last.flatMap(ifShown), Weight.agreeAgain)
    }
    let firsts = stranded == nil ? [endings.first, write] : [write, endings.first]
    let losses = copies.losses.map {
      Draft(LosesLastCopy(loss: $0), at: $0.at, node: ifShown($0.node), Weight.agreeAgain)
    }
    let isForGood = copies.differences.first.map { $0.stretch.isOpen && !$0.stretch.isLater } ?? false
    let miss = copies.chiefMiss.map {
      Draft(MissesCopy(miss: $0, isForGood: isForGood), at: $0.at, node: ifShown($0.node), Weight.agreeAgain)
    }
    let stopped = chiefStoppedWrites(of: copies).prefix(2).map {
      Draft(ReachNoCopy(misses: $0), at: $0[0].at, node: $0[0].node, Weight.agreeAgain)
    }
    // Differences are slivers then.
    if !stopped.isEmpty { return losses + stopped + [staleRead(in: part, among: sloppy)].compactMap(\.self) }
    let causes = [staleRead(in: part, among: sloppy), miss, siblingWrite(among: copies, in: part)]
    return losses + (firsts + causes).compactMap(\.self) + endings.dropFirst()
  }

  /// Those that reach no copy, where copies differ only while a write is on its way; otherwise none.
  private func chiefStoppedWrites(of copies: Copies) -> [[MissedCopy]] {
    guard run.isWhole, facts.shown == nil, !facts.hasSteadyClients, copies.chiefMiss == nil,
      copies.quorumsOfStandIns.isEmpty,
      copies.differences.allSatisfy({ $0.mending?.isWrite == true && $0.stretch.length * 20 < run.length })
    else { return [] }
    return copies.stoppedWrites
  }

  /// What a reader would wonder at most: a write that replaces some values only, or else the first that replaces none.
  private func siblingWrite(among copies: Copies, in part: ClosedRange<Instant>?) -> Draft? {
    guard !facts.hasSteadyClients, copies.differences.count(where: \.stretch.isOpen) < 2 else { return nil }
    // Of the key that the headline is about, and held for long enough to be seen.
    let lasting = copies.siblingWrites.filter {
      $0.key == copies.differences.first?.key && (min($0.until, facts.end) - $0.at) * 25 > run.length
    }
    let writes = lasting.filter {
      part?.contains($0.at) ?? true && ifShown($0.node) != nil && $0.kept.count + $0.replaced.count <= 3
        && (copies.chiefMiss?.key != $0.key || copies.chiefMiss?.value != $0.value)
    }
    return (writes.first { !$0.replaced.isEmpty } ?? writes.first).map {
      Draft(KeptBeside(write: $0), at: $0.at, node: $0.node, Weight.agreeAgain)
    }
  }

  private func ifShown(_ node: NodeID) -> NodeID? { facts.shown?.contains(node) == false ? nil : node }

  private func staleRead(in part: ClosedRange<Instant>?, among sloppy: [Quorum]) -> Draft? {
    for missed in facts.staleReads {
      guard let end = missed.read.completed, part?.contains(end) ?? true else { continue }
      let answer = facts.requests.first { $0.number == missed.read.number }?.answered
      let quorum = sloppy.first { $0.kind == .read && $0.at == answer?.at && $0.decider == answer?.node }
      let sentence: any Remark = quorum.map { ReadOfStandIns(missed: missed, read: $0) } ?? StaleRead(missed: missed)
      return Draft(sentence, at: end, Weight.agreeAgain)
    }
    return nil
  }

  /// Of the longest, of one that lasts, and of those that are not far shorter and end in another way.
  private func endings(of differences: [CopiesApart]) -> [Draft] {
    let long = differences.prefix { $0.stretch.length * 4 >= differences[0].stretch.length }
    // Of clients that keep asking, some write is always under way.
    let lasting = (facts.hasSteadyClients ? long : differences[...]).filter(\.stretch.isOpen)
    var said: Set<[LabelID?]> = []
    let told = (long.prefix(1) + lasting.prefix(1) + long).filter {
      said.insert([$0.mending?.type == nil ? $0.key : nil, $0.mending?.type]).inserted
    }
    return told.prefix(3).map { apart in
      let holdings = apart.stretch.isOpen ? facts.holdingsApart(under: apart.key) : []
      let sentence: any Remark =
        (2...3).contains(holdings.count) ? HeldApart(holdings: holdings) : CopiesDiffer(apart: apart)
      let node = apart.mending.flatMap { ifShown($0.node) }
      return Draft(sentence, at: apart.stretch.to, node: node, Weight.agreeAgain)
    }
  }
}
