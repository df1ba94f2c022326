import Dialects
import Facts
import Timelines

// Where one node stays in power, what happens around it is the lesson: a headline does not only name the time while the picture has a fault.

extension Story {
  /// The same headline, unless it only says who leads, or how that began before any fault, and more happens.
  func orTurningPoint(_ headline: any Headline) -> any Headline {
    let saysLittle =
      switch headline {
      case let calm as LeadsThroughout: calm.begins == nil
      case let rivals as StillLeads: rivals.elected == nil
      case let taken as OfficeTaken:
        isOfLock && !facts.isImported && (taken.leadership.stretch.from..<facts.end).contains(firstFault)
      case is OneElection:
        !facts.isImported && firstFault > endOfColdStart
          && (run.isWhole || (endOfColdStart - facts.begin) * 10 < run.length)
      default: false
      }
    guard saysLittle else { return headline }
    if let turn = turningPoint(), turn.title(in: words) != nil, isOfShown(turn) { return turn }
    // Of logs it is news for how long a lead is proven.
    return headline is LeadsThroughout && !facts.isImported && !run.isWhole ? weightiestRemark() ?? headline : headline
  }

  /// Of a run or a part of it that has no lesson: the weightiest remark on what happens in it, of those that fit into a line.
  func weightiestRemark(where isWanted: (any Remark) -> Bool = { _ in true }) -> RemarkHeads? {
    let news = withLikesToldOnce(allRemarks()).filter { $0.at > facts.begin && isWanted($0.sentence) }
    let ranked = news.enumerated().sorted { ($1.element.weight, $0.offset) < ($0.element.weight, $1.offset) }
    return ranked.lazy.compactMap { heading($0.element) }.first { $0.title(in: words) != nil }
  }

  /// Nil for a remark that would mislead, or say next to nothing, on its own.
  private func heading(_ draft: Draft) -> RemarkHeads? {
    switch draft.sentence {
    // A heal that is inferred, or leaves another cut, takes more words than a line has.
    case let heal as Healed where !heal.isComplete(in: words): return nil
    // The end of a cut is no more news than its beginning.
    case is Healed, is HealTogether:
      let isSeen = facts.cuts.contains { $0.stretch.to == draft.at && !$0.stretch.isEarlier }
      return isSeen && facts.shown != nil ? nil : RemarkHeads(remark: draft.sentence)
    case let wins as Wins where isVoid(wins.victory.term): return nil
    case let lost as MessageLost where [.down, .partition].contains(lost.loss.cause): return nil
    case let down as GoesDown:
      let all = facts.outages.filter { $0.stretch.from == draft.at }
      guard all.allSatisfy({ ($0.kind, $0.provenance) == (down.outage.kind, down.outage.provenance) }) else {
        return nil
      }
      return RemarkHeads(remark: all.count > 1 ? GoDownTogether(outages: all) : down)
    case let back as ComesBack where !facts.isImported:
      let all = facts.outages.filter {
        $0.stretch.to == draft.at && !$0.stretch.isOpen && isShown($0.node) && !facts.isCutShort($0)
      }
      guard all.allSatisfy({ $0.isDown == back.outage.isDown }) else { return nil }
      return RemarkHeads(remark: all.count > 1 ? ComeBackTogether(outages: all) : back)
    default: return RemarkHeads(remark: draft.sentence)
    }
  }

  /// Of a part in which the leader of the newest term leads from end to end, beside older ones or not: nil for any other.
  func leadBesideOutlived() -> (any Headline)? {
    guard let leader = lastingLeader, leader.stretch.isEarlier, facts.leaderless.isEmpty else { return nil }
    return turningPoint() ?? stall(of: leader) ?? LeadsThroughout(leadership: leader, run: run)
  }

  /// The lead of the highest term, where it provably lasts to the end and all others that lead have done so before what is told.
  private var lastingLeader: Leadership? {
    guard facts.shown == nil, let leader = facts.leaderships.max(by: { $0.term < $1.term }), leader.stretch.isOpen,
      leader.unprovenFrom == nil, leader.stretch.ends == nil, leader.stretch.begins == nil,
      facts.leaderships.allSatisfy({
        $0 == leader || $0.stretch.isEarlier && leader.stretch.isEarlier && $0.term.isKnown && $0.term < leader.term
      }), !facts.outages.contains(where: { $0.node == leader.node })
    else { return nil }
    return leader
  }

  /// What becomes of an old leader, else who falls, what is cut, who is back, or what heals.
  private func turningPoint() -> (any Headline)? {
    guard let leader = lastingLeader else { return nil }
    if let old = fate(ofOutlivedBy: leader) { return old }
    // That it goes on leading would hide that two lead, or that it does so in vain.
    guard facts.overlaps.isEmpty, leader.staleFrom == nil, facts.unwritable.allSatisfy(\.isStartUp),
      facts.anyWeakness == nil,
      isOfLock
        || facts.cuts.allSatisfy({ facts.reach(of: leader.node, at: $0.stretch.from).count * 2 > facts.nodes.count })
    else { return nil }
    let outages = facts.outages.filter {
      $0.provenance == .logged && $0.stretch.begins == nil && $0.stretch.ends == nil
    }
    let cuts = facts.cuts.filter { $0.provenance == .logged && $0.stretch.begins == nil && $0.stretch.ends == nil }
    func isNew(_ stretch: Stretch) -> Bool { !stretch.isEarlier && stretch.from >= leader.stretch.from }
    if case let falls = outages.filter({ isNew($0.stretch) }), !falls.isEmpty {
      return LeadsOn(leadership: leader, outages: falls, disks: [])
    }
    if case let begun = cuts.filter({ isNew($0.stretch) }), !begun.isEmpty {
      return LeadsOnBesideCuts(leadership: leader, cuts: begun, nodes: Count("nodes", facts.nodes.count))
    }
    // A pause that a crash ends is not woken from.
    let returns = outages.filter { outage in
      !outage.stretch.isOpen
        && !facts.outages.contains { $0.node == outage.node && $0.stretch.from >= outage.stretch.to }
    }
    if !returns.isEmpty { return LeadsOnBesideReturns(leadership: leader, outages: returns) }
    guard !cuts.isEmpty, facts.cuts.allSatisfy({ cuts.contains($0) && !$0.stretch.isOpen }) else { return nil }
    return LeadsOnAfterHeal(leadership: leader, cuts: cuts)
  }

  /// That the last of the older leaders steps down, or that the only one stays behind a cut.
  private func fate(ofOutlivedBy leader: Leadership) -> (any Headline)? {
    let older = facts.leaderships.filter { $0 != leader }
    let yielded = older.filter { if case .steppedDown = $0.ending { $0.stretch.ends == nil } else { false } }
    if let old = yielded.max(by: { $0.stretch.to < $1.stretch.to }) {
      let between = facts.cuts.filter { $0.stretch.from <= old.stretch.to && $0.separates(leader.node, from: old.node) }
      let areHealed = between.allSatisfy {
        $0.provenance == .logged && !$0.stretch.isOpen && $0.stretch.to <= old.stretch.to
      }
      let cut = areHealed ? between.last : nil
      return OldLeaderYields(old: old, new: leader, pause: pause(ending: old), cut: cut)
    }
    guard older.count == 1, let old = older.first, old.stretch.isOpen,
      !facts.outages.contains(where: { $0.node == old.node }),
      let cut = episodes.division(isolating: old.node, at: facts.begin)?.cut, cut.stretch.isOpen,
      cut.provenance == .logged, cut.stretch.ends == nil
    else { return nil }
    return LeadsBehindCut(old: old, new: leader, cut: cut)
  }

  /// The pause from which a leader wakes as it steps down.
  func pause(ending lead: Leadership) -> Outage? {
    facts.outages.first { $0.kind == .pause && $0.node == lead.node && $0.stretch.to == lead.stretch.to }
  }
}
