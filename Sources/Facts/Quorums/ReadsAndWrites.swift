package import Timelines

/// Whether reads meet writes: each read against the last write of its key that was acknowledged before the read began. Two reads
/// need not meet, nor need those of different keys (Gifford 1979).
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
  private let instants: (write: Instant, read: Instant)?

  /// How many reads share no node with their write.
  package var apart: Int { meetings.count(where: \.shared.isEmpty) }

  /// Nil where none of `quorums`, which are in order of time, is of a read or a write. O(n log n).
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
        let write = known[count - 1]
        meetings.append(Meeting(write: write, read: place, shared: quorum.shared(with: quorums[write])))
      }
    }
    self.meetings = meetings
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
