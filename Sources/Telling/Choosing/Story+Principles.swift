import Dialects
import Facts
import Timelines

// A remark says what happens. Why the protocol wants it so is the same in every run, and stands in the dialect.

extension Story {
  /// For each remark the principle of which it is an instance, if the dialect has one and it is in force.
  ///
  /// A program with a flaw does not keep the principles of its protocol: then only the flaw is told, at the first broken rule, or else at `focus`.
  func principles(of remarks: [Draft], focus: Instant?) -> [String?] {
    let stated = facts.dialect.principles
    guard case .simulated = facts.header.source, !stated.isEmpty else { return remarks.map { _ in nil } }
    let flaws = facts.flaws
    guard flaws.isEmpty else {
      let place = remarks.firstIndex { $0.sentence.moment == .breach } ?? remarks.firstIndex { $0.at == focus }
      return remarks.indices.map { $0 == place && flaws.count == 1 ? stated[.flaw(flaws[0])] : nil }
    }
    let areInForce =
      (needsExplaining || isAboutIncidents && facts.nodes.count == 3) && run.isWhole && facts.diskFaults.isEmpty
      && toleratesLiars
    return remarks.map { remark in
      // Where a rule is broken, something that the principles take for granted is not so.
      guard areInForce, facts.violations.isEmpty || remark.sentence.moment == .breach else { return nil }
      return occasion(of: remark.sentence).flatMap { stated[$0] }.map {
        Wording.principle($0, liars: facts.toleratedLiars)
      }
    }
  }

  /// Whether there are no more liars than the protocol is made for.
  private var toleratesLiars: Bool {
    if facts.liars.isEmpty { return true }
    guard facts.dialect.faulty != nil else { return facts.dialect.capabilities.has(.accusation) }
    return facts.liars.count <= facts.toleratedLiars ?? 0
  }

  private func occasion(of remark: any Remark) -> Occasion? {
    if let step = (remark as? TakesStep)?.milestone ?? (remark as? TakesOffice)?.step {
      return .step(facts.dialect.milestones[step.rank].code)
    }
    if let type = (remark as? Sends)?.sending.type { return .sending(facts.text(type)) }
    if let type = (remark as? MessageLost)?.message.type { return .loss(facts.text(type)) }
    if let type = (remark as? Gathers)?.gathering.type { return .count(facts.text(type)) }
    if let answer = remark as? Answers, answer.request.succeeded {
      if readsSiblings(answer.request) != nil { return .moment(.siblings) }
      return .moment(facts.isRead(answer.request) ? .read : .write)
    }
    if let answer = remark as? Answers, words.isWrite(answer.request), answer.request.at < answer.answer.at,
      answer.request.attempts.count == 1, answer.request.isRefused, !answer.request.foundNodeDown
    {
      return .moment(.refusal)
    }
    // A leader that could commit no more is missed already.
    if let outage = (remark as? GoesDown)?.outage, outage.ledTerm != nil,
      facts.cuts.contains(where: { $0.stretch.from < outage.stretch.from && $0.stretch.holds(at: outage.stretch.from) }
      ),
      facts.reach(of: outage.node, at: outage.stretch.from - .microseconds(1)).count < facts.commitQuorum
    {
      return nil
    }
    return remark.moment.map(Occasion.moment)
  }
}

extension Remark {
  fileprivate var moment: Occasion.Moment? {
    switch self {
    case let down as GoesDown where down.outage.isDown && !down.outage.isFromStart && !down.hasLeft:
      down.outage.ledTerm == nil ? .crash : .fall
    case let down as GoesDown where down.outage.kind == .pause && down.outage.ledTerm != nil: .fall
    case let back as ComesBack where back.outage.isDown: .restart
    case let cut as LeaderCut where !cut.division.reachesMajority: .isolation
    case is AsksFirst: .preVote
    case is Stands, is SeveralStand, is StandAtOnce, is MissesHeartbeats, is LosesPatience, is StandsBehindCut:
      .candidacy
    case let begun as PreparesBallot: begun.ballot.asked == nil ? .retry : .candidacy
    case let split as VotesSplit where split.loss == nil && split.couldBeWon: .tie
    case is Outbids, is OutbidEachOther: .duel
    case is Wins, is TakesOffice: .victory
    case is SeveralLead: .overlap
    case is StepsDownOnMessage, is HealedWithNews: .deposition
    case let end as GivesUp where end.isByItselfBehindCut: .resignation
    case let end as HealEndsLead where end.awakening.learnsTerm || end.awakening.refusal != nil: .deposition
    case is IsSucceeded: .succession
    case is DoesNoHarm: .tolerance
    case is OutageStopsWrites, is TakesMajority, is CutStopsWrites, is LeaderIsLeft: .standstill
    case let all as StandInVain where all.isolation.elections.count > 1: .futility
    case is StandsCutOff: .futility
    case is DeafDepose: .disruption
    case is HandsOver: .handover
    case is MembersChange: .members
    case is StoredByMajority: .storage
    case is ReportsCommand: .report
    case is Proposes: .proposal
    case let commit as CommandCommitted where !commit.isInherited: .commit
    case is EntryOverwritten: .overwrite
    case is PreparedFirst: .preparation
    case is WaitsForManager: .blocking
    case is DecidesFirst, is ManagerDecides, is AbortsAfterWaiting: .decision
    case let decided as DecidesValue: decided.isAll ? .agreement : .decision
    case is AllDecided, is AllHaveEnded, is HonestAgree: .agreement
    case is Tosses: .toss
    case is Equivocates: .equivocation
    case is Accuses: .accusation
    case is CannotTell: .doubt
    case is RuleBroken, is ForbiddenRead, is SecondLeader, is VotesTwice: .breach
    default: nil
    }
  }
}
