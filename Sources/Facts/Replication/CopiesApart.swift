import Dialects
package import Timelines

/// A stretch in which the copies of one key differ, and what ends it.
package struct CopiesApart: Hashable, Fact {
  /// The last copy comes to hold what the others do.
  package struct Mending: Hashable {
    package let node: NodeID
    /// Of the message that brings it; nil where none has just arrived.
    package let source: NodeID?
    package let type: LabelID?
    /// Whether that is a write on its usual way.
    package let isWrite: Bool
  }

  package let key: LabelID
  package let stretch: Stretch
  /// Nil where they still differ, or agree because one has lost its record.
  package let mending: Mending?
  /// Where they still differ: of the nodes that keep the key and are down then.
  package let falls: [Outage]
  /// The longest part in which copies differ on nodes that do not stay down; nil without any.
  package let amongRunning: Stretch?

  package var claim: Claim {
    Claim(
      "copies differ",
      [.init("key", .text(key))] + stretch.arguments() + [
        .init("last", .node(mending?.node)),
        .init("source", .node(mending?.source)), .init("type", .text(mending?.type)),
      ])
  }
}

/// What happens to the copies of all keys in a store with quorums of reads and writes.
package struct Copies {
  /// Of all keys that a node keeps which is told of, the longest first.
  package let differences: [CopiesApart]
  /// The reads and writes that are answered without any node that keeps their key, in order.
  package let quorumsOfStandIns: [Quorum]
  /// The last write among those, if no copy ever has its value.
  package let strandedWrite: Quorum?
  /// In order.
  package let losses: [LastCopyLost]
  /// What the longest difference comes of: the first write in it that is missed by the last to catch up (by any, where a write ends it), or where it has no end, by
  /// a node that still lacks it.
  package let chiefMiss: MissedCopy?
  /// In order.
  package let siblingWrites: [SiblingWrite]
  /// For each write that all keepers of its key miss, and whose value none ever holds, those misses; in order.
  package let stoppedWrites: [[MissedCopy]]

  /// O(events + differences · log events).
  package init(of facts: RunFacts) {
    let histories = KeyHistory.all(in: facts)
    let told = histories.filter { facts.shown?.isDisjoint(with: $0.keepers) != true }
    differences = told.flatMap(facts.copiesApart).sorted {
      ($1.stretch.length, $0.stretch.from, $0.key.index) < ($0.stretch.length, $1.stretch.from, $1.key.index)
    }
    losses = told.flatMap(\.losses).filter { $0.at >= facts.begin }.sorted { $0.at < $1.at }
    siblingWrites = told.flatMap(\.siblingWrites).filter { $0.at >= facts.begin }.sorted { $0.at < $1.at }
    stoppedWrites = told.flatMap(\.stoppedWrites).filter { $0[0].at >= facts.begin }.sorted {
      $0[0].attempt < $1[0].attempt
    }
    chiefMiss = differences.first.flatMap { apart in
      told.first { $0.key == apart.key }?.miss(behind: apart, from: facts.begin)
    }
    let quorums = Quorums(of: facts.timeline, in: facts.dialect, window: Stretch(from: facts.begin, to: facts.end))
    quorumsOfStandIns = quorums.all.filter { $0.access?.holders.contains(where: $0.members.contains) == false }
    strandedWrite = quorumsOfStandIns.last { $0.kind == .write && $0.value != .empty }.flatMap { write in
      let held = histories.first { $0.key == write.access?.key }?.contents ?? []
      return held.contains { $0.values.contains(write.value) } ? nil : write
    }
  }
}

extension KeyHistory {
  /// Of one that is asked for again, the first attempt.
  fileprivate var stoppedWrites: [[MissedCopy]] {
    var known = Set(contents.flatMap(\.values))
    return Dictionary(grouping: misses, by: \.attempt).sorted { $0.key < $1.key }.map(\.value).filter { own in
      Set(own.map(\.node)).count == keepers.count && own[0].value.map { known.insert($0).inserted } == true
    }
  }

  fileprivate func miss(behind apart: CopiesApart, from begin: Instant) -> MissedCopy? {
    let written = Set(changes.values.joined().filter { apart.stretch.covers($0.at) }.compactMap(\.request))
    let end = apart.stretch.to
    return misses.first { miss in
      guard begin <= miss.at, miss.at <= end, written.contains(miss.request) else { return false }
      guard apart.stretch.isOpen else { return miss.node == apart.mending?.node || apart.mending?.isWrite == true }
      return change(of: miss.node, by: end)?.at ?? .zero < miss.at
        || !holds(miss.value, on: miss.node, at: end) && keepers.contains { holds(miss.value, on: $0, at: end) }
    }
  }
}

extension RunFacts {
  /// Whether it is of a store whose reads and writes wait for quorums of copies, and not of one whose replicas exchange records.
  package var hasQuorumsOfCopies: Bool { replication == nil && dialect.quorums[.read] != nil }

  /// What the nodes hold over time: the ``replication``, or the same of a store with quorums of reads and writes. The story of such
  /// a store is that of its clients, so that this is found only when it is asked for. Nil where nodes tell no versions. O(events).
  package func contentsOfReplicas() -> Replication? {
    if let replication { return replication }
    guard hasQuorumsOfCopies, timeline.events.contains(where: { $0.kind == .learn && $0.number != 0 })
    else { return nil }
    var tracker = ReplicationTracker(timeline, from: begin)
    for (index, event) in timeline.events.enumerated() where event.time <= end {
      tracker.absorb(event, index, in: timeline)
    }
    var store = tracker.finish(at: end)
    store.leaveOut(before: begin, seenPart)
    return store
  }

  fileprivate func copiesApart(in history: KeyHistory) -> [CopiesApart] {
    history.apart.compactMap(seenPart).filter { $0.from < $0.to || $0.isOpen }.map { stretch in
      let key = history.key
      guard stretch.isOpen else {
        return CopiesApart(
          key: key, stretch: stretch, mending: mending(of: key, at: stretch.to), falls: [], amongRunning: stretch)
      }
      let pieces = differences(in: history).compactMap(seenPart).filter { $0.from >= stretch.from }
      return CopiesApart(
        key: key, stretch: stretch, mending: nil, falls: openFalls.filter { history.keepers.contains($0.node) },
        amongRunning: pieces.max { $0.length < $1.length })
    }
  }

  /// Nil unless just one copy changes then, and not by a fault of its disk.
  private func mending(of key: LabelID, at instant: Instant) -> CopiesApart.Mending? {
    let events = timeline.events
    let then = events.partitioningIndex { $0.time >= instant }..<events.partitioningIndex { $0.time > instant }
    let learned = then.filter { events[$0].kind == .learn && events[$0].label == key }
    guard learned.count == 1, !then.contains(where: { timeline.key(ofEvent: $0, thatIs: .reverted) == key }) else {
      return nil
    }
    let node = events[learned[0]].node
    let cause = events[then.lowerBound..<learned[0]].last { $0.node == node && [.receive, .request].contains($0.kind) }
    let message = cause.flatMap { $0.kind == .receive ? timeline.message($0.message) : nil }
    return .init(node: node, source: message?.source, type: message?.type, isWrite: message?.messageClass == .append)
  }
}
