import Dialects
import Facts
import Timelines

extension Wording {
  /// "no write can commit" in these times; "no new write can commit" where answers that were on their way commit one; and "no leader
  /// has a majority" where a new one gathers its answers from nodes that take turns to be there.
  func noWrite(in stretches: [Stretch], isPast: Bool = false) -> String {
    let isOneTakenAndCommitted = stretches.contains { stretch in
      let values = Set(commitments(in: [stretch]).map(\.value))
      return !values.isEmpty
        && requests.contains { values.contains($0.text) && ($0.at > stretch.from || stretch.isEarlier) }
    }
    return isOneTakenAndCommitted
      ? "no \(leader.one) \(isPast ? "had" : "has") a \(majority)"
      : "no \(commitments(in: stretches).isEmpty ? "" : "new ")write \(isPast ? "could be \(commit.done)" : "can \(commit.many)")"
  }

  /// Those of a simulation that fall into standstills.
  private func commitments(in stretches: [Stretch]) -> [Commitment] {
    (isOfLogs ? [] : stretches).flatMap { stretch in
      // The edges of a window lie inside the standstill.
      let first = commitments.partitioningIndex { stretch.isEarlier || $0.at > stretch.from }
      return commitments[first...].prefix { $0.at < stretch.to || stretch.isOpen }
    }
  }
}
