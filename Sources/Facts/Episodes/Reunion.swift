package import Timelines

/// A cut during which clients wrote to a store, and what it took to agree again.
package struct Reunion: Hashable, Sendable {
  /// A key written on two sides or more, with the first write and the one that made it so.
  package struct Contest: Hashable, Sendable {
    package var key: LabelID
    package var first: Replication.ClientWrite
    package var second: Replication.ClientWrite
  }

  package var cut: Cut
  /// Whether no other cut heals at another instant.
  package var isOnlyHeal = true
  /// The indices of the sides on which clients wrote while it lasted.
  package var sides: Set<Int> = []
  /// In the order in which they became so.
  package var contested: [Contest] = []
  /// The divergence that was open when the cut healed; nil when all held the same.
  package var divergence: Replication.Divergence?
}

extension RunFacts {
  /// Every cut, with the writes made during it; empty where the run is not of a store.
  package func reunions() -> [Reunion] {
    guard let store = replication else { return [] }
    return cuts.prefix(Episodes.detailed).map { cut in
      var reunion = Reunion(cut: cut)
      reunion.isOnlyHeal = cuts.allSatisfy { $0.stretch.isOpen || $0.stretch.to == cut.stretch.to }
      var first: [LabelID: (side: Int, write: Replication.ClientWrite)] = [:]
      for write in store.writes where cut.stretch.from <= write.at && write.at < cut.stretch.to {
        guard let side = cut.sides.firstIndex(where: { $0.contains(write.node) }) else { continue }
        reunion.sides.insert(side)
        guard let earlier = first[write.key] else {
          first[write.key] = (side, write)
          continue
        }
        if earlier.side != side, !reunion.contested.contains(where: { $0.key == write.key }) {
          reunion.contested.append(Reunion.Contest(key: write.key, first: earlier.write, second: write))
        }
      }
      reunion.divergence = store.divergences.first {
        $0.stretch.from <= cut.stretch.to && cut.stretch.to < $0.stretch.to
      }
      return reunion
    }
  }
}

extension Replication {
  /// The exchange that compared trees and found most keys to send; the first of equals.
  package var busiestTreeExchange: Exchange? {
    exchanges.filter { $0.comparison == .merkle && !$0.crossed.isEmpty }.max { $0.keys.count < $1.keys.count }
  }
}
