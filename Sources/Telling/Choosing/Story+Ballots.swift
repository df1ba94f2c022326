import Dialects
import Facts
import Timelines

extension Proposal {
  /// Whether its value is another than that for which its proposer was asked.
  var isAdopted: Bool { value != nil && own != nil && own != value }
}

/// A run that decides one value in ballots.
extension Story {
  func decidingBallot() -> (any Headline)? {
    guard words.dialect.capabilities.has(.decree), !facts.elections.isEmpty else { return nil }
    if facts.decisions.count > 1 { return SeveralDecided(decisions: facts.decisions) }
    let ballots = episodes.ballots()
    if ballots.isEmpty { return nil }
    guard let decision = facts.decided.first else {
      // Before a part that is told, it may have been decided already.
      if !run.isWhole, facts.begin > .zero { return nil }
      if let lesson = ballotsUnderFault(ballots, decision: nil), lesson.title(in: words) != nil { return lesson }
      return BallotsDecide(
        ballots: ballots, isDuel: episodes.isDuel(ballots), decision: nil, adversary: facts.adversary,
        chosen: facts.chosen)
    }
    if let first = facts.decisions.first, first.stretch.from < facts.begin { return DecidedAlready(decision: first) }
    // What began after the decision did not lead to it, and the ballot that decides may have begun before what is told.
    let begun = ballots.filter { $0.start <= decision.at }
    guard begun.contains(where: { $0.term == decision.term }) else { return nil }
    let apart = proposersApart(begun, decision: decision)
    if begun.count == 1 || apart != nil, facts.adversary == nil, let adoption = adoption(after: decision) {
      let lesson = LaterBallotAdopts(decision: decision, proposal: adoption)
      if isOfShown(lesson), lesson.title(in: words) != nil { return lesson }
    }
    if facts.adversary == nil, facts.detections.isEmpty, !episodes.isDuel(ballots),
      let proposal = begun.first(where: { $0.term == decision.term }).flatMap(episodes.proposal),
      proposal.node == decision.node
    {
      let lesson = DecidesAnotherValue(decision: decision, proposal: proposal)
      if isOfShown(lesson), lesson.title(in: words) != nil { return lesson }
    }
    if let lesson = ballotsUnderFault(begun, decision: decision), lesson.title(in: words) != nil { return lesson }
    if let apart, apart.title(in: words) != nil { return apart }
    var lesson = BallotsDecide(
      ballots: begun, isDuel: episodes.isDuel(ballots), decision: decision, adversary: facts.adversary)
    lesson.isFollowed = facts.elections.contains { $0.start > decision.at }
    lesson.earlier = facts.leaderships.filter { lead in
      lead.stretch.isEarlier && !begun.contains { $0.term == lead.term }
    }
    let suspicions = facts.detections.filter { $0.node == decision.node && $0.at <= decision.at && $0.evidence.isEmpty }
    let start = begun.first { $0.term == decision.term }?.start ?? .zero
    lesson.suspicion = suspicions.last { $0.at <= start } ?? suspicions.first
    let asked = facts.requests.filter { $0.at < decision.at }
    if begun.count == 1, run.isWhole, Set(asked.map(\.text)).count > 1 { lesson.rivals = asked }
    return lesson
  }

  /// The first proposal after a decision whose proposer gives up its own value for the one that is decided.
  private func adoption(after decision: Decision) -> Proposal? {
    let later = facts.elections.lazy.filter { $0.start > decision.at }.prefix(Episodes.detailed)
    return later.compactMap { episodes.proposal(in: episodes.ballot($0)) }.first {
      $0.value == decision.value && $0.isAdopted
    }
  }

  func ballotRemarks() -> [Draft] {
    let ballots = episodes.ballots()
    let decision = facts.decided.first
    var drafts: [Draft] = []
    if episodes.isDuel(ballots), ballots.count > 2 {
      drafts = [remark(onPreparing: ballots[0]), remark(on: ballots[1], outbidding: ballots[0])]
      if ballots.count == 3 {
        drafts.append(remark(on: ballots[2], outbidding: ballots[1]))
      } else {
        let rest = Array(ballots.dropFirst(2))
        drafts.append(Draft(OutbidEachOther(ballots: rest), at: rest[0].start, node: rest[0].proposer, Weight.duel))
      }
      if let refusal = facts.refusal(of: ballots[0]) {
        drafts.append(
          Draft(RefuseBallot(refusal: refusal), at: refusal.at, node: refusal.proposer, Weight.refusesBallot))
      }
    } else {
      // The third ballot of one node is like its second.
      let (proposer, told) = (onlyProposer, onlyProposer != nil && ballots.count > 3 ? 2 : 3)
      drafts = ballots.prefix(told).map(remark(onPreparing:))
      if ballots.count > told {
        let more = MoreBallots(
          ballots: Array(ballots.dropFirst(told)), areFollowed: facts.elections.last?.term != ballots.last?.term)
        drafts.append(Draft(more, at: ballots[told].start, node: proposer, Weight.moreBallots))
      }
    }
    let deciding = decision.flatMap { decision in ballots.first { $0.term == decision.term } }
    for ballot in ballots.count > 3 ? deciding.map({ [$0] }) ?? [] : ballots {
      guard let remark = remark(onPromisesIn: ballot) else { continue }
      // An older ballot that comes to its proposal after the decision changes nothing.
      if let decision, ballot.term < decision.term, remark.at >= decision.at { continue }
      drafts.append(remark)
    }
    if ballots.count > 3, let turn = firstAdoption(among: ballots, before: deciding) { drafts.append(turn) }
    let adopted = decision.flatMap(adoption).flatMap { remark(onPromisesIn: $0.ballot) }
    return drafts + decisionRemarks() + [adopted].compactMap(\.self)
  }

  /// On the first proposer of a long duel that gives up its own value: that is why all ballots from some point on have the same.
  private func firstAdoption(among ballots: [Ballot], before deciding: Ballot?) -> Draft? {
    // Else the remark on the ballot that decides says the same.
    guard let deciding, let decided = facts.decided.first?.value, episodes.proposal(in: deciding)?.isAdopted == false
    else { return nil }
    let turn = ballots.prefix(Episodes.detailed).lazy.compactMap(episodes.proposal).first {
      $0.value == decided && $0.isAdopted
    }
    return turn.flatMap { $0.ballot.term < deciding.term ? remark(onPromisesIn: $0.ballot) : nil }
  }

  private func remark(onPreparing ballot: Ballot) -> Draft {
    Draft(PreparesBallot(ballot: ballot), at: ballot.start, node: ballot.proposer, Weight.preparesBallot)
  }

  private func remark(on new: Ballot, outbidding old: Ballot) -> Draft {
    Draft(Outbids(old: old, new: new), at: new.start, node: new.proposer, Weight.outbids)
  }

  private func remark(onPromisesIn ballot: Ballot) -> Draft? {
    guard let proposal = episodes.proposal(in: ballot), proposal.decidingVoter != nil || proposal.value != nil else {
      return nil
    }
    return Draft(
      Proposes(proposal: proposal, majority: majority), at: proposal.at, node: proposal.node,
      proposal.value == nil ? Weight.promised : Weight.proposes)
  }

  /// When the last one decides that does: who does not, if one of them is up in the end and the run goes on for as long again.
  private func remarkOnUndecided() -> Draft? {
    guard run.isWhole, !facts.isImported, facts.shown == nil, facts.decisions.count == 1,
      let spread = facts.decisions.first,
      facts.end - spread.stretch.to > spread.stretch.to - facts.begin
    else { return nil }
    let gone = facts.outages.filter(\.stretch.isOpen).map(\.node)
    guard let node = facts.nodeIDs.first(where: { !spread.nodes.contains($0) && !gone.contains($0) }) else {
      return nil
    }
    let remark = LeftUndecided(decision: spread, nodes: Count("nodes", facts.nodes.count))
    return Draft(remark, at: spread.stretch.to, node: node, Weight.allDecided)
  }

  private func decisionRemarks() -> [Draft] {
    guard var first = episodes.firstDecision() else { return [] }
    if !isShown(first.request?.attempts.first?.node) { first.request = nil }
    if !isShown(first.decidingVoter) { first.decidingVoter = nil }
    let (node, at) = (first.decision.node, first.decision.at)
    var drafts = [Draft(DecidesFirst(first: first, majority: majority), at: at, node: node, Weight.decidesFirst)]
    if let spread = facts.decisions.first, facts.decisions.count == 1, facts.nodes.count > 1,
      spread.nodes.count == facts.nodes.count, let final = spread.nodes.last
    {
      drafts.append(Draft(AllDecided(decision: spread), at: spread.stretch.to, node: final, Weight.allDecided))
    }
    drafts += [remarkOnUndecided()].compactMap(\.self)
    if let chosen = facts.chosen, chosen.term < first.decision.term, chosen.value == first.decision.value {
      drafts.append(Draft(ChosenUnawares(chosen: chosen), at: chosen.at, node: chosen.node, Weight.chosenUnawares))
    }
    if let late = facts.elections.first(where: { $0.start > at }).map(episodes.ballot),
      facts.decidedFirst(by: late.proposer).map({ $0 > late.start }) ?? true
    {
      drafts.append(
        Draft(
          StandsInVain(ballot: late, decision: first.decision), at: late.start, node: late.proposer, Weight.standsInVain
        ))
    }
    return drafts
  }
}
