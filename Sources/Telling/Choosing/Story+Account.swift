import Dialects
import Facts
import Timelines

extension Story {
  private var nodes: Count { Count("nodes", facts.nodes.count) }

  var troubles: Troubles {
    Troubles(
      liars: facts.liars, idle: facts.idleLiars, outages: facts.outages, cuts: facts.cuts, clocks: facts.clocks,
      messages: facts.messages,
      isColdStart: isColdStart, unsigned: facts.liars.isEmpty ? nil : Unsigned(of: facts.header),
      adversary: facts.adversary,
      leftOut: facts.outagesLeftOut == 0 ? nil : Count("outages left out", facts.outagesLeftOut))
  }

  /// System, size and troubles.
  func summary() -> Summary {
    Summary(
      nodes: nodes, distance: Distance(of: facts.header), settings: facts.toldSettings, run: run, troubles: troubles,
      tellsLength: facts.transaction == nil)
  }

  /// Every node starts as a follower and nobody has led before.
  private var isColdStart: Bool {
    guard facts.hasRoles, let election = facts.elections.first, facts.outages.isEmpty else { return false }
    return (facts.leaderships.first.map { $0.term >= election.term } ?? true) && election.term <= Term(2)
      && facts.startTerm != nil
  }

  /// Two to five sentences for readers who cannot see a picture: who led when, elections, faults, messages.
  func account() -> [any Description] {
    let isDecree = words.dialect.capabilities.has(.decree)
    var sentences: [any Description] = [
      isDecree || words.dialect.capabilities.has(.transaction)
        ? WhoDecided(nodes: nodes, run: run, decisions: facts.decisions)
        : WhoLed(
          nodes: nodes, run: run, leaderships: facts.hasRoles ? shownLeaderships : nil,
          pauses: facts.outages.filter { $0.kind == .pause })
    ]
    if !facts.elections.isEmpty {
      let hopeless = facts.elections.filter { $0.outcome == .split && !episodes.couldBeWon($0) }
      let won = Set(facts.elections.filter(\.isWon).map(\.term))
      let unexplained = (shownLeaderships ?? []).filter {
        facts.isImported && $0.term.isKnown && !$0.stretch.isFromStart && !won.contains($0.term)
      }
      sentences.append(
        isDecree
          ? BallotsHeld(elections: facts.elections)
          : ElectionsHeld(
            elections: facts.elections, hopeless: hopeless, unexplained: unexplained, seconds: secondLeads))
    }
    if !facts.liars.isEmpty || !accusations.first.isEmpty {
      sentences.append(
        LiesAndAccusers(liars: facts.liars, detections: accusations.first, doubts: accusations.doubts))
    }
    if !facts.violations.isEmpty || !facts.outages.isEmpty || !facts.cuts.isEmpty {
      let violations = Count("broken rules", facts.violations.count)
      sentences.append(FaultsListed(violations: violations, outages: facts.outages, cuts: facts.cuts))
    }
    if !episodes.commands.isEmpty {
      sentences.append(CommandsListed(commands: episodes.commands, overwritten: episodes.overwrittenCommands()))
    }
    sentences += facts.discards.prefix(2).map(Discards.init)
    sentences += news()
    if !hasCountedMessages { sentences.append(MessagesSummed(messages: facts.messages, isImported: facts.isImported)) }
    return sentences.filter(isOfShown) + noteAccount()
  }

  /// Those of nodes that are told of; nil when nothing true could be said of them alone.
  private var shownLeaderships: [Leadership]? {
    let told = facts.leaderships.filter { facts.shown?.contains($0.node) ?? true }
    // More than three are counted, and a part of them is no count.
    let isWhole = told.count == facts.leaderships.count
    return isWhole || !told.isEmpty && told.count <= 3 ? told : nil
  }

  /// How far the news got: of the only item, or of all in one sentence; of a store, how far its replicas differed.
  private func news() -> [any Description] {
    if let store = facts.replication { return [ReplicasDiffer(store: StoreAccount(store, facts.reunions()))] }
    guard !facts.hasRoles, let item = facts.spreads.first else { return [] }
    if let oldNews { return [oldNews] }
    return facts.spreads.count > 1 ? [itemsEverywhere] : [SpreadAccount(spread: SpreadFacts(item, facts))]
  }

  /// Whether there are no messages, or the sentences about the news have counted them all.
  private var hasCountedMessages: Bool {
    let messages = facts.messages
    let count = messages.sent + messages.unsent
    return count == 0
      || !facts.hasRoles && facts.spreads.count == 1 && messages.lostInAll == 0 && messages.unreceived == 0
        && oldNews == nil
        && facts.spreads[0].traffic.ended == count
  }
}

extension ItemsReach: Description {
  func told(in words: Wording) -> String { wordings(in: words)[0] }
}

extension Story {
  /// Of candidates that come to lead a term which another has won; none among more elections than are told one by one.
  fileprivate var secondLeads: [Leadership] {
    guard facts.elections.count <= 3 else { return [] }
    return facts.leaderships.filter { lead in
      facts.elections.contains { election in
        guard case .won(let winner, _) = election.outcome else { return false }
        return election.term == lead.term && winner != lead.node && election.candidates.contains(lead.node)
      }
    }
  }
}
