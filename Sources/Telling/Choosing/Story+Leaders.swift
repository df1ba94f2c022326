import Dialects
import Facts
import Timelines

extension Story {
  func startRemarks() -> [Draft] {
    guard let term = facts.startTerm, facts.nodes.count > 1, words.votesAreSpent || term == Term(0) else { return [] }
    return [Draft(AllStart(start: Start(term: term)), at: .zero, Weight.start)]
  }

  /// Of several stretches without a leader the longest, which is what everybody asks for.
  func gapRemarks() -> [Draft] {
    let asksForWrites = words.dialect.strip?.asks == .writer && majority.isKnown
    let gaps = (asksForWrites ? facts.unwritable : facts.leaderless).filter { !$0.isStartUp }
    guard let longest = gaps.max(by: { $0.length < $1.length }) else { return [] }
    let trigger = facts.triggers(of: [longest])[0]
    // What follows a fall is told with the next leader.
    guard gaps.count > 3 || trigger.isFault && (gaps.count > 1 || !trigger.cuts.isEmpty) else { return [] }
    // The strip has each of a few with its length, and counts those too in which a leader has no majority.
    if hasOffices, isAboutIncidents, (2...3).contains(gaps.count) { return [] }
    let all =
      asksForWrites ? Count("times without writes", gaps.count) : Count("times without a leader", gaps.count)
    let isLongest = gaps.allSatisfy { $0 == longest || !($0.isOpen || $0.isLater || $0.isEarlier) }
    return [
      Draft(
        LongestVacancy(
          longest: Vacancy(longest, isOfWrites: asksForWrites), all: all, isLongest: isLongest, trigger: trigger),
        at: longest.from,
        Weight.longestVacancy(isMany: facts.elections.count > 12))
    ]
  }

  func leadershipRemarks() -> [Draft] {
    var drafts: [Draft] = []
    for leadership in facts.leaderships.prefix(Episodes.detailed) where drafts.count < 3 {
      guard case .steppedDown(_, let message) = leadership.ending else { continue }
      guard let message else {
        drafts.append(remark(onGivingUp: leadership))
        continue
      }
      // Told with the cut.
      if episodes.returns.contains(where: { $0.deposed == leadership }) { continue }
      if episodes.divisions.contains(where: { $0.leader == leadership && $0.rival != nil }) { continue }
      let (lead, election) = (leadership.stretch, facts.elections.first { $0.term == leadership.term })
      let isBrief =
        !facts.isImported && lead.length > .zero && lead.length * 5 < lead.from - (election?.start ?? lead.from)
      let remark = StepsDownOnMessage(leadership: leadership, message: facts.message(message), isBrief: isBrief)
      drafts.append(Draft(remark, at: lead.to, node: leadership.node, Weight.stepsDown(drafts.count)))
    }
    return drafts
  }

  func remark(onGivingUp leadership: Leadership) -> Draft {
    let cut = episodes.cut(ending: leadership) ?? cut(costingLockOf: leadership)
    let change = facts.membershipChanges.last {
      $0.at <= leadership.stretch.to && ($0.left + $0.joined).contains(leadership.node)
    }
    // It need not know what a rival has changed.
    let votes = facts.membership(of: leadership.node, at: leadership.stretch.to).electors.contains(leadership.node)
    let removal = !facts.isImported && !votes && change?.left.contains(leadership.node) == true ? change : nil
    return Draft(
      GivesUp(leadership: leadership, cut: cut, removal: removal, news: newsOfRival(ending: leadership)),
      at: leadership.stretch.to, node: leadership.node,
      removal == nil ? Weight.givesUp(isCutOff: cut != nil) : Weight.members(1))
  }

  /// The only fault of a run, where it is a cut that has stopped messages of a holder by the time that gives up: it needs the store, and no majority.
  private func cut(costingLockOf lead: Leadership) -> Cut? {
    guard isOfLock, facts.faults.count == 1, let cut = facts.cuts.first, cut.stretch.holds(at: lead.stretch.to) else {
      return nil
    }
    let stopped = facts.events(from: cut.stretch.from, to: lead.stretch.to)
      .filter { $0.kind == .drop && $0.cause == .partition }.map { facts.message($0.message) }
    return stopped.contains { $0.source == lead.node || $0.target == lead.node } ? cut : nil
  }

  /// Of a simulated run without votes: the only message that a node takes as its lead ends, where the sender of that leads then.
  private func newsOfRival(ending lead: Leadership) -> Message? {
    let end = lead.stretch.to
    let taken = facts.events(from: end, to: end).filter { $0.kind == .receive && $0.node == lead.node }
    guard hasOffices, !facts.isImported, taken.count == 1, let message = taken.first.map({ facts.message($0.message) }),
      facts.leaderships.contains(where: { $0.node == message.source && $0.stretch.holds(at: end) })
    else { return nil }
    return message
  }

  /// Those who ask before they stand, and do not stand, behind a cut.
  func preVoteRemarks() -> [Draft] {
    var told: Set<NodeID> = []
    return facts.preCandidacies.prefix(Episodes.detailed).compactMap { candidacy in
      let leader = episodes.leader(at: candidacy.start)
      let isolating = episodes.division(isolating: candidacy.node, at: candidacy.start)
      guard let cut = episodes.cut(parting: candidacy.node, from: leader, at: candidacy.start),
        told.insert(candidacy.node).inserted
      else { return nil }
      // Who stands behind the cut, or votes for another there, does not keep its term.
      let movesOn = facts.elections.lazy.flatMap(\.candidacies).contains { other in
        cut.stretch.covers(other.start)
          && (other.node == candidacy.node
            || other.end ?? .never >= candidacy.start && other.granted.contains(candidacy.node))
      }
      if movesOn { return nil }
      return Draft(
        AsksFirst(candidacy: candidacy, cut: cut, leader: isolating == nil ? leader : nil), at: candidacy.start,
        node: candidacy.node, Weight.asksFirst)
    }
  }

  /// The first two times, and that in which most led.
  func overlapRemarks() -> [Draft] {
    var told = Array(facts.overlaps.prefix(2))
    if let most = mostLeaders, !told.contains(most) { told[told.count - 1] = most }
    // Where there is room for one alone, it is not to be a moment beside a long time.
    if told.count == 2, told[1].leaders.count == 2, told[1].stretch.length > told[0].stretch.length * 2 {
      told.reverse()
    }
    return told.enumerated().compactMap { index, overlap in
      guard let new = overlap.leaders.last, Set(overlap.terms).count > 1 else { return nil }
      return Draft(
        SeveralLead(overlap: overlap), at: overlap.stretch.from, node: new,
        Weight.severalLead(index, isLasting: isLasting(overlap)))
    }
  }

  /// The first time in which more than two led; nil where there was none.
  var mostLeaders: Overlap? {
    let most = facts.overlaps.map(\.leaders.count).max() ?? 0
    return most > 2 ? facts.overlaps.first { $0.leaders.count == most } : nil
  }

  /// Whether the old leader was paused or cut off; otherwise the news of the election was only on its way to it.
  func isLasting(_ overlap: Overlap) -> Bool {
    facts.leaderships.contains { leadership in
      leadership.node == overlap.leaders[0] && leadership.term == overlap.terms[0]
        && leadership.staleFrom.map { $0 < overlap.stretch.from } ?? false
    }
  }
}
