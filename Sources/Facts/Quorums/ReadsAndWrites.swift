package import Timelines

/// Whether reads meet writes: each read against the last write of its key that was acknowledged before the read began; where others
/// were under way beside that one, any of them may count as the last, and the one is taken that shares least. Two reads need not meet, nor need those of different keys (Gifford 1979).
package struct ReadsAndWrites: Sendable {
  /// A read and the write that it has to know of, as places in the list of quorums.
  package struct Meeting: Hashable, Sendable {
    package let write: Int
    package let read: Int
    package let shared: [NodeID]
  }

  /// In the order of the reads; a read that follows no write has none.
  package let meetings: [Meeting]
  /// How many reads there are, with or without a write before them.
  package let reads: Int
  /// The first of those that share least; a stale one, if there is such among them.
  package let closest: Meeting?
  /// Whether any quorum counts a node that is none of the copies: then no sum makes two of them meet.
  package let hasStandIns: Bool
  private let instants: (write: Instant, read: Instant)?

  /// How many reads share no node with their write.
  package var apart: Int { meetings.count(where: \.shared.isEmpty) }

  /// Nil where none of `quorums`, which are in order of time, is of a read or a write. O(n log n), and for each read the writes that overlap its last one.
  ///
  /// - Parameter stale: the places of the reads that miss a write.
  package init?(_ quorums: [Quorum], stale: Set<Int> = []) {
    guard quorums.contains(where: { $0.access != nil }) else { return nil }
    var writes: [LabelID: [Int]] = [:]
    var meetings: [Meeting] = []
    for (place, quorum) in quorums.enumerated() {
      guard let access = quorum.access else { continue }
      if quorum.kind == .write {
        writes[access.key, default: []].append(place)
      } else if let known = writes[access.key] {
        let count = known.partitioningIndex { quorums[$0].at >= access.since }
        guard count > 0 else { continue }
        let since = quorums[known[count - 1]].access?.since ?? .never
        let last = known[..<count].reversed().prefix { quorums[$0].at >= since }
        let rivals = last.map { Meeting(write: $0, read: place, shared: quorum.shared(with: quorums[$0])) }
        if let least = rivals.min(by: { $0.shared.count < $1.shared.count }) { meetings.append(least) }
      }
    }
    self.meetings = meetings
    hasStandIns = quorums.contains { quorum in
      quorum.access.map { !quorum.members.allSatisfy($0.holders.contains) } == true
    }
    reads = quorums.count { $0.access != nil && $0.kind != .write }
    func rank(_ meeting: Meeting) -> (Int, Int) { (meeting.shared.count, stale.contains(meeting.read) ? 0 : 1) }
    closest = meetings.min { rank($0) < rank($1) }
    instants = closest.map { (quorums[$0.write].at, quorums[$0.read].at) }
  }
}

extension ReadsAndWrites: Claimable {
  package var claims: [Claim] {
    [
      Claim(
        "reads meet writes",
        [
          .init("reads", .number(meetings.count)), .init("apart", .number(apart)),
          .init("write", .time(instants?.write)), .init("read", .time(instants?.read)),
          .init("shared", .nodes(closest?.shared ?? [])),
        ])
    ]
  }
}

extension RunFacts {
  /// The places among `quorums` of the ``staleReads``.
  package func stale(among quorums: [Quorum]) -> Set<Int> {
    guard quorums.contains(where: { $0.access != nil }) else { return [] }
    let numbers = Set(staleReads.map(\.read.number))
    let reads = Dictionary(grouping: requests.filter { numbers.contains($0.number) }, by: \.answered?.at)
    return Set(
      quorums.indices.filter { place in
        let quorum = quorums[place]
        return quorum.kind == .read
          && reads[quorum.at]?.contains {
            $0.answered?.node == quorum.decider && $0.key ?? .empty == quorum.access?.key
          } == true
      })
  }
}
