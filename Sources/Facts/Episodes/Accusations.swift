package import Timelines

/// Who found whom out, among the nodes whose word counts: those that never sent a falsified message.
package struct Accusations: Hashable, Sendable {
  /// The first detection of each suspect by each honest node.
  package private(set) var first: [Detection] = []
  /// Contradictions that an honest node noticed and could blame on nobody.
  package private(set) var doubts: [Notice] = []
  private let liars: Set<NodeID>

  package init(of facts: RunFacts) {
    liars = facts.untoldLiars.union(facts.liars.map(\.node))
    var seen: Set<[NodeID]> = []
    for detection in facts.detections
    where isHonest(detection.node) && seen.insert([detection.node, detection.suspect]).inserted {
      first.append(detection)
    }
    doubts = facts.notices.filter { $0.evidence.count > 1 && isHonest($0.node) }
  }

  package func isHonest(_ node: NodeID) -> Bool { !liars.contains(node) }
}

/// Who held one node to be faulty, each on grounds of its own.
package struct Conviction: Hashable, Fact {
  package var suspect: NodeID
  /// In node order.
  package var nodes: [NodeID]
  /// When the last of them did.
  package var at: Instant

  /// Of the first detections of `suspect` among `detections`.
  package init(of suspect: NodeID, in detections: [Detection]) {
    let own = detections.filter { $0.suspect == suspect }
    self.suspect = suspect
    nodes = own.map(\.node).sorted()
    at = own.map(\.at).max() ?? .zero
  }

  package var claim: Claim {
    Claim("is convicted", [.init("node", .node(suspect)), .init("by", .nodes(nodes)), .init("at", .time(at))])
  }
}

/// What a liar told two nodes at one instant: the first two messages whose contents differ.
package struct TwoTales: Hashable, Sendable {
  package var equivocation: Equivocation
  package var messages: [Message]
}

/// Messages that failed one check.
package struct Refusals: Hashable, Sendable {
  package var reason: LabelID
  /// When the first was refused.
  package var first: Instant
  package var count: Int
  /// Who refused them, and whose they were; in node order.
  package var nodes: [NodeID]
  package var sources: [NodeID]
}

extension RunFacts {
  package func tales(of equivocation: Equivocation) -> TwoTales {
    TwoTales(equivocation: equivocation, messages: equivocation.pair.map(message))
  }

  /// What honest nodes refused because a check failed, by reason.
  package func refusals(_ accusations: Accusations) -> [Refusals] {
    var refusals: [Refusals] = []
    for notice in notices where notice.isRefusal && accusations.isHonest(notice.node) {
      let sources = notice.evidence.map { message($0).source }
      if let known = refusals.firstIndex(where: { $0.reason == notice.text }) {
        refusals[known].count += 1
        refusals[known].nodes = Set(refusals[known].nodes + [notice.node]).sorted()
        refusals[known].sources = Set(refusals[known].sources + sources).sorted()
      } else {
        refusals.append(
          Refusals(
            reason: notice.text, first: notice.at, count: 1, nodes: [notice.node], sources: Set(sources).sorted()))
      }
    }
    return refusals
  }
}

extension RunFacts {
  /// What all honest nodes have decided alike, whatever the liars told them; nil when some have not decided.
  package var agreedByTheHonest: Spread? {
    let (honest, decisions) = (nodeIDs.filter(isHonest), honestDecisions)
    guard decisions.count == 1, honest.count > 1, honest.allSatisfy(decisions[0].nodes.contains) else { return nil }
    return decisions[0]
  }

  /// Those that a node makes which never lies: nothing is promised of what a liar decides.
  package var honestDecisions: [Spread] { decisions.filter { $0.nodes.contains(where: isHonest) } }

  package func isHonest(_ node: NodeID) -> Bool { !untoldLiars.contains(node) && !liars.contains { $0.node == node } }

  /// The entry beside which nobody has committed any other. O(events).
  package var onlyCommitment: Commitment? {
    guard commitments.count == 1, let only = commitments.first, only.value != .empty else { return nil }
    return timeline.events.contains { $0.kind == .commit && timeline.entries[$0.entry].value != only.value }
      ? nil : only
  }
}
