import Dialects
import Facts
import Timelines

// What a fault does to a proposer is told by whether it still reaches a quorum.

extension Story {
  /// Whether it is a simulated run from its start on, in which one quorum does for both phases of a ballot, and only cuts and crashes stop messages.
  private var hasPlainBallots: Bool {
    words.dialect.capabilities.has(.decree) && facts.begin == .zero && !facts.isImported && facts.shown == nil
      && facts.adversary == nil && majority.isKnown && facts.commitQuorum == majority.size
      && DropCause.allCases.allSatisfy { $0 == .partition || $0 == .down || facts.messages.lost(to: $0) == 0 }
  }

  /// Of a whole such run: the nodes that begin ballots. Else none.
  private var proposers: Set<NodeID> {
    hasPlainBallots && run.isWhole ? Set(facts.elections.flatMap(\.candidates)) : []
  }

  /// Nil where there are several, or the run is no such run.
  var onlyProposer: NodeID? { proposers.count == 1 ? proposers.first : nil }

  /// Where the only cut stands between two proposers as one of them decides, and neither has been out.
  func proposersApart(_ ballots: [Ballot], decision: Decision) -> ProposersApart? {
    guard proposers.count == 2, proposers.contains(decision.node), let cut = facts.soleCut,
      !cut.oneWay, cut.stretch.holds(at: decision.at),
      let rival = ballots.first(where: { $0.proposer != decision.node }),
      cut.separates(rival.proposer, from: decision.node),
      !facts.outages.contains(where: { proposers.contains($0.node) && $0.stretch.from <= decision.at })
    else { return nil }
    let other = predicament(of: rival.proposer, at: decision.at)
    let own = predicament(of: decision.node, at: decision.at)
    return own.hasQuorum && !other.hasQuorum
      ? ProposersApart(cut: cut, decision: decision, own: own, rival: other) : nil
  }

  /// Whom the only node that has proposed so far reaches as the first cut begins, if that parts all nodes, none is down, and nothing is decided yet.
  func predicament(at cut: Cut) -> Predicament? {
    let start = cut.stretch.from
    let begun = Set(facts.elections.filter { $0.start <= start }.flatMap(\.candidates))
    guard hasPlainBallots, begun.count == 1, let proposer = begun.first, !cut.oneWay, facts.cuts.first == cut,
      cut.isComplete(among: facts.nodes.count), !facts.outages.contains(where: { $0.stretch.holds(at: start) }),
      start < facts.decided.first?.at ?? .never
    else { return nil }
    return predicament(of: proposer, at: start)
  }

  /// The lesson of a run with one value, whose only trouble is one cut of all nodes, or crashes of others than its proposer; nil where
  /// that has no bearing on its ballots, or is not all that has.
  func ballotsUnderFault(_ ballots: [Ballot], decision: Decision?) -> BallotsUnderFault? {
    let asked = facts.requests.filter { $0.at < decision?.at ?? .never }
    let outages = outagesOfConsequence(until: decision?.at ?? .never)
    let faults = outages.map(\.stretch) + facts.cuts.map(\.stretch)
    guard let proposer = onlyProposer, facts.chosen == nil || decision != nil, Set(asked.map(\.text)).count == 1,
      asked[0].at == ballots[0].start, facts.cuts.isEmpty != outages.isEmpty, facts.cuts.count <= 1,
      facts.cuts.allSatisfy({ !$0.oneWay && $0.isComplete(among: facts.nodes.count) }),
      outages.allSatisfy({ $0.kind == .crash && $0.node != proposer }),
      let at = ballots.dropFirst().first?.start ?? decision?.at,
      faults.allSatisfy({ $0.from < at && $0.holds(at: at) })
    else { return nil }
    let predicament = predicament(of: proposer, at: at)
    let relief = faults.filter { !$0.isOpen }.map(\.to).min()
    let fits =
      switch (decision, relief) {
      case (nil, let relief): !predicament.hasQuorum && relief == nil
      case (let decision?, _) where predicament.hasQuorum: decision.node == proposer && ballots.count == 1
      case (let decision?, let relief?):
        decision.node == proposer && relief < decision.at && ballots.count { $0.start >= relief } <= 1
          && self.predicament(of: proposer, at: relief).hasQuorum
      default: false
      }
    guard fits else { return nil }
    return BallotsUnderFault(
      ballots: ballots, decision: decision, predicament: predicament, cuts: facts.cuts, outages: outages)
  }

  /// Beside a cut, another than the proposer counts only if it falls by the `decision`, and the cut alone would leave a quorum.
  private func outagesOfConsequence(until decision: Instant) -> [Outage] {
    guard let cut = facts.cuts.first, let proposer = onlyProposer else { return facts.outages }
    let isConfined = cut.sides.contains { $0.contains(proposer) && $0.count < majority.size }
    return facts.outages.filter { $0.stretch.from <= decision && ($0.node == proposer || !isConfined) }
  }

  private func predicament(of node: NodeID, at instant: Instant) -> Predicament {
    Predicament(company: Company(of: node, at: instant, in: facts), majority: majority)
  }
}
