import Dialects
import Timelines

/// A way in which a run ends too soon for some measures, so that their values are only lower bounds.
package enum OpenEnd: Sendable {
  /// In the longest time in which the running replicas of a store differ, nobody leads, or one of several groups cannot commit.
  ///
  /// A shorter one does not count: in a run with many of them, some end falls into one by chance. The time apart is a sum, though: there a tenth
  /// of it does.
  case unfinished
  /// In any time without a leader.
  case stillLeaderless
  /// While news may still reach a node that runs.
  case stillSpreading
  /// In the longest time in which no request of steady clients succeeds.
  case unserved
  /// In a downtime.
  case stillDown
  /// In a time in which no write can commit.
  case stillWithoutWrites
  /// Before some request is done.
  case undone

  /// Those that have columns for this purpose alone among the measures that every run of a sweep yields.
  static let ofSweeps: [OpenEnd] = [.unfinished, .stillSpreading, .unserved, .stillLeaderless]

  /// Above 0 for a run that ends so, else 0: a row of a sweep has it beside what it may cut short.
  package var measure: Measure {
    switch self {
    case .undone: MeasureCatalog.undoneRequests
    case .unfinished:
      .counting("unfinished", "1 if the run ends in its longest time without a leader, or with replicas apart") {
        $0.isUnfinished ? 1 : 0
      }
    case .stillLeaderless:
      .counting("still-leaderless", "1 if the run ends without a leader, and needs one") {
        $0.wantsLeader && $0.leaderless.last?.isOpen == true ? 1 : 0
      }
    case .stillSpreading:
      .counting("still-spreading", "1 if the run ends while news may still reach a node that runs") {
        $0.isStillSpreading ? 1 : 0
      }
    case .stillDown:
      .counting("still-down", "1 if the run ends in a downtime") { $0.downtime?.last?.isOpen == true ? 1 : 0 }
    case .stillWithoutWrites:
      .counting("still-without-writes", "1 if no write can commit at the end") {
        $0.withoutWrites.last?.isOpen == true ? 1 : 0
      }
    case .unserved:
      .counting("unserved", "1 if no request of steady clients succeeds after their longest time without service") {
        ServiceRecord(of: $0)?.longestGap.isOpen == true ? 1 : 0
      }
    }
  }
}

extension RunFacts {
  fileprivate var isUnfinished: Bool {
    func endsInLongest(_ stretches: [Stretch]) -> Bool {
      guard let last = stretches.last, last.isOpen else { return false }
      return stretches.allSatisfy { $0.length <= last.length }
    }
    if let replication = contentsOfReplicas() {
      let apart = replication.divergences.map(\.stretch)
      let weighs = apart.last.map { $0.isOpen && $0.length * 10 >= apart.reduce(.zero) { $0 + $1.length } } ?? false
      return (weighs || endsInLongest(apart)) && agreementOfRunning(in: replication) == nil
    }
    if let gaps = groupHistory?.gaps {
      return gaps.contains { gap in gap.to == end && gaps.allSatisfy { $0.length <= gap.length } }
    }
    return wantsLeader && endsInLongest(leaderless)
  }

  /// Once a single value is decided, nobody needs to lead.
  fileprivate var wantsLeader: Bool { hasRoles && !(dialect.capabilities.has(.decree) && !decided.isEmpty) }

  /// Whether, at the end, a node that runs has not heard of an item, and another one has not given up telling that. O(events).
  fileprivate var isStillSpreading: Bool {
    guard !header.isQuiet, dialect.learnsNews, !spreads.isEmpty else { return false }
    let isAnyEnough = !hasSeveralItems
    var tellers: [LabelID: [NodeID: Bool]] = [:]
    let down = nodesDownAtEnd
    for event in timeline.events where (event.kind == .learn || event.kind == .retire) && !down.contains(event.node) {
      tellers[isAnyEnough ? .empty : event.label, default: [:]][event.node] = event.kind == .learn
    }
    return tellers.values.contains { $0.count < nodes.count - down.count && $0.values.contains(true) }
  }
}
