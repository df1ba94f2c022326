import Facts
import Timelines

// Links that fail again and again: what they do is told once in full, and then counted.

extension Story {
  /// Whether all cuts of a simulated run are of the same few links, and leave every leader its majority.
  private var hasCutLinks: Bool {
    guard (1...Episodes.detailed).contains(facts.cuts.count), !facts.isImported, words.votesAreSpent else {
      return false
    }
    let first = facts.cuts[0]
    return first.sides.count == 2 && !first.isComplete(among: facts.nodes.count)
      && facts.cuts.allSatisfy { $0.sides == first.sides && !$0.oneWay && !$0.stretch.isEarlier }
      && episodes.divisions.allSatisfy { $0.leader == nil || $0.reachesMajority }
  }

  /// Whether its remarks are about nodes that take over again and again; a split vote among these is then not the lesson.
  var tellsOfTakeovers: Bool { hasCutLinks && facts.cuts.count > 1 && takeovers.count > 1 }

  /// The only change of the leader, where one cut of some links has brought it about.
  var onlyTakeover: Takeover? {
    hasCutLinks && facts.cuts.count == 1 && facts.leaderships.count == 2 && isShown(facts.leaderships[1].node)
      ? takeovers.first : nil
  }

  private var takeovers: [Takeover] {
    zip(facts.leaderships, facts.leaderships.dropFirst()).prefix(Episodes.detailed).compactMap { old, new in
      guard let election = facts.elections.first(where: { $0.term == new.term }),
        let stood = election.candidacies.first(where: { $0.node == new.node }), stood.timedOut,
        old.stretch.holds(at: stood.start),
        let cut = facts.cuts.first(where: {
          $0.stretch.holds(at: stood.start) && $0.separates(old.node, from: new.node)
        })
      else { return nil }
      return Takeover(cut: cut, old: old, new: new, election: election)
    }
  }

  /// The same remarks where more than some links are cut; else the first cut and the first takeover speak for the others.
  func withFlappingToldOnce(_ drafts: [Draft]) -> [Draft] {
    guard hasCutLinks else { return drafts }
    var drafts = drafts
    if facts.cuts.count > 1 {
      let again = CutRecurs(cuts: Array(facts.cuts.dropFirst()))
      drafts = drafts.compactMap(toldOfFirstCut) + [Draft(again, at: again.cuts[0].stretch.from, Weight.cutRecurs)]
    }
    let takeovers = takeovers
    guard let first = takeovers.first else { return drafts }
    let rest = Array(takeovers.dropFirst())
    var told = drafts.compactMap { weighed($0, first: first, rest: rest) }
    told.append(Draft(StandsBehindCut(takeover: first), at: first.start, node: first.new.node, Weight.takeover))
    // A count of some of them would be wrong.
    if let next = rest.first, facts.leaderships.count <= Episodes.detailed {
      let others = facts.leaderships.filter { lead in
        lead.stretch.from > first.new.stretch.from && !rest.contains { $0.new == lead }
      }
      let areUncut = others.allSatisfy { lead in !facts.cuts.contains { $0.stretch.holds(at: lead.stretch.from) } }
      let more = MoreTakeovers(takeovers: rest, others: others, areOthersUncut: areUncut, cuts: facts.cuts)
      told.append(Draft(more, at: next.start, node: next.new.node, Weight.takeover))
    }
    return told
  }

  /// Nil for a remark that only says that a later cut begins or ends.
  private func toldOfFirstCut(_ draft: Draft) -> Draft? {
    let first = facts.cuts[0]
    switch draft.sentence {
    case is MoreCuts: return nil
    case let remark as Healed: return remark.cut == first ? draft : nil
    case let remark as LeaderCut: return remark.division.cut == first ? draft : nil
    case let remark as NetworkCut:
      guard remark.cut == first else { return nil }
      guard let place = remark.place, let leader = episodes.leader(at: draft.at),
        !first.sides.joined().contains(leader.node)
      else { return draft }
      return Draft(CutSparesLeader(cut: first, place: place, leader: leader), at: draft.at, draft.weight)
    default: return draft
    }
  }

  /// The victory of the first takeover and the end of its old leader weigh as much as its start; of the rest these are not told.
  private func weighed(_ draft: Draft, first: Takeover, rest: [Takeover]) -> Draft? {
    func isOf(_ takeover: Takeover) -> Bool {
      (draft.sentence as? Wins)?.victory.term == takeover.new.term
        || (draft.sentence as? StepsDownOnMessage)?.leadership == takeover.old
    }
    // That the news of a victory needs a moment is no lesson beside it.
    if let overlap = (draft.sentence as? SeveralLead)?.overlap, overlap.stretch.from == first.new.stretch.from,
      !isLasting(overlap)
    {
      return nil
    }
    let isStart = draft.sentence is Stands || draft.sentence is MissesHeartbeats || draft.sentence is LosesPatience
    if rest.contains(where: isOf) || isStart && ([first] + rest).contains(where: { $0.start == draft.at }) {
      return nil
    }
    return isOf(first) ? Draft(draft.sentence, at: draft.at, node: draft.node, Weight.takeover) : draft
  }
}
