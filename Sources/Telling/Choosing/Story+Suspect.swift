import Dialects
import Facts
import Timelines

// Across a cut everybody suspects somebody. One of these cases from its beginning to its end says more than the first step of each.

extension Story {
  /// The node whose case is told, in a whole simulated run of members that judge each other across a cut, and that runs all the time; nil in
  /// any other, and without a step that may head a picture. The gravest such step decides, and of those one about the smaller side: the larger
  /// one has others to ask first.
  var followedSuspect: NodeID? {
    guard run.isWhole, facts.shown == nil, !facts.isImported, facts.dialect.hasStagesOfPeers, let cut = mainCut,
      case let fallen = facts.outages.map(\.node),
      facts.detections.allSatisfy({ $0.at > cut.stretch.from || fallen.contains($0.suspect) })
    else { return nil }
    let steps = facts.milestones.filter { tells($0) == .headline && !fallen.contains($0.subject) }
    // Beside an outage, a suspicion is less news than the verdict on the node that is out.
    guard fallen.isEmpty || steps.contains(where: declaresRunningDown) else { return nil }
    let fault = OnlyFault(outage: nil, cut: cut, nodes: Count("nodes", facts.nodes.count))
    let gravest = steps.map(\.rank).min()
    let suspects = steps.filter { $0.rank == gravest }.map(\.subject)
    return suspects.first(where: fault.struck.contains) ?? suspects.first
  }

  /// Those that may be told: where a case is followed, those about its suspect.
  var milestonesToTell: [Milestone] {
    followedSuspect.map { suspect in facts.milestones.filter { $0.subject == suspect } } ?? facts.milestones
  }

  /// Where a case is followed: the suspicion that opens it.
  var suspicionOfCase: Detection? {
    guard let suspect = followedSuspect, let cut = facts.cuts.first else { return nil }
    return accusations.first.first { $0.suspect == suspect && cut.separates(suspect, from: $0.node) }
  }
}

extension Milestone {
  /// Its peer, or else its own node.
  fileprivate var subject: NodeID { peer ?? node }
}
