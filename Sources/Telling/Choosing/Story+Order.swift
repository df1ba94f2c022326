import Facts
import Timelines

// Remarks of one instant stand in the order of their events, so that no effect is told before its cause.

extension Story {
  /// By instant, and within one by the events that they tell; remarks on one event keep their order.
  func inOrderOfEvents(_ drafts: [Draft]) -> [Draft] {
    let places = drafts.map { draft in drafts.count { $0.at == draft.at } > 1 ? place(of: draft) : 0 }
    return drafts.indices.sorted { (drafts[$0].at, places[$0], $0) < (drafts[$1].at, places[$1], $1) }.map {
      drafts[$0]
    }
  }

  private func place(of draft: Draft) -> Int {
    if draft.sentence is AllStart || draft.sentence is Gathers { return -1 }
    // A node without a disk gives its log up as it crashes, and that is recorded first.
    let isOfCrash =
      draft.sentence is EntryOverwritten
      && facts.outages.contains { $0.isDown && $0.node == draft.node && $0.stretch.from == draft.at }
    let moment = isOfCrash ? Moment(.crash, isAfter: true) : Moment(of: draft.sentence)
    return Moment.place(of: moment, at: draft.at, node: draft.node, in: facts)
  }
}

extension Moment {
  /// Nil for a remark on no one event.
  fileprivate init?(of remark: any Remark) {
    switch remark {
    case let harmless as DoesNoHarm: self.init(of: harmless.fault)
    case let lapse as TakesMajority where lapse.fault is GoesDown: fallthrough
    case is GoesDown, is OutAlready, is IsSucceeded, is OutagePasses, is OutageStopsWrites, is GoDownTogether,
      is GoesAndComesBack:
      self.init(.crash, .stop, .pause)
    case is LosesMajority: self.init(.crash, .stop, .pause, .partition, isAfter: true)
    // What a crash takes from a disk is recorded while the node is still there.
    case let disk as DiskChanges where disk.fault.kind == .unsynced: self.init(.crash, isAfter: true)
    case is DiskChanges, is Complains: self.init(.note)
    case is ComesBack, is WakesOutlived, is ComeBackTogether: self.init(.restart, .resume)
    case is NetworkCut, is LeaderCut, is CutSparesLeader, is CutStopsWrites, is LeaderIsLeft: self.init(.partition)
    case is Healed, is HealTogether, is HealedQuietly: self.init(.heal)
    case is ClockGoesWrong: self.init(.clock)
    case is HandsOver: self.init(.transfer)
    case let step as TakesStep: self.init(.note, text: step.milestone.text)
    case let remark as AuthorNotes: self.init(.note, text: remark.note.text)
    case is RuleBroken, is ForbiddenRead, is MoreRulesBroken: self.init(.violation)
    case is Stands, is StandsAgain, is SeveralStand, is StandAtOnce, is MissesHeartbeats, is LosesPatience,
      is PreparesBallot,
      is Outbids,
      is StandsInVain, is StandsBehindCut, is StandsAsTold, is IsSetBack, is RivalsFail:
      self.init(.state, roles: [.candidate])
    case is StepsDownOnMessage, is GivesUp, is HealedWithNews, is HealEndsLead, is DeafDepose, is AsksFirst,
      is DeposesOnReturn, is RivalsYield, is StepsDownAndStops, is MissesMajority:
      self.init(.state, roles: Role.allCases.filter { $0 != .leader })
    case is Wins, is IsElected, is TakesOffice, is Proposes: self.init(.state, roles: [.leader])
    case is SeveralLead, is SecondLeader, is FindsOtherLogs: self.init(.state, roles: [.leader], isAfter: true)
    case let members as MembersChange where members.change.comesWithLeader:
      self.init(.state, roles: [.leader], isAfter: true)
    case is MembersChange: self.init(.membership)
    case is StoredByMajority: self.init(.append)
    case is CommandCommitted: self.init(.commit)
    case is EntryOverwritten, is Discards: self.init(.truncate)
    case is AskedAgain, is CommandArrives: self.init(.request)
    case is DecidesValue, is HonestAgree, is DecidesFirst, is AllDecided, is LeftUndecided, is ManagerDecides,
      is AllHaveEnded:
      self.init(.decide)
    case is HasNews, is HearsLast: self.init(.learn)
    case is Accuses: self.init(.detect)
    case is Sends: self.init(.send)
    default: return nil
    }
  }
}
