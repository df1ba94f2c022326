import Dialects
import Facts
import Timelines

extension Story {
  /// What became of the commands that clients asked for.
  func commandRemarks() -> [Draft] {
    let own =
      if facts.hasSteadyClients, facts.needsLeader, facts.violations.isEmpty, facts.liars.isEmpty {
        (facts.servesThroughFaults ? [] : commitmentRemarks()) + strandedRemarks().prefix(1)
          + overwritingRemarks().prefix(1)
      } else {
        commitmentRemarks() + retryRemarks() + strandedRemarks() + overwritingRemarks()
      }
    return own + serviceRemarks() + logRemarks()
      + facts.discards.prefix(2).map { Draft(Discards(discard: $0), at: $0.at, node: $0.node, Weight.discard) }
  }

  /// The longest wait of steady clients.
  func serviceRemarks() -> [Draft] {
    guard let gap = facts.longestServiceGap else { return [] }
    let server = facts.requests.first { $0.confirmed == gap.to }?.answered?.node
    return [Draft(ServesAgain(gap: gap), at: gap.to, node: server, Weight.servesAgain)]
  }

  /// An entry that a majority held and that was overwritten all the same, and logs that a new leader found to differ.
  private func logRemarks() -> [Draft] {
    let unsafe = episodes.overwrittenCommands().first { $0.holders.count >= majority.size }
    let held =
      majority.isKnown && facts.hasFixedVoters
      ? unsafe.flatMap { facts.held($0.old, at: $0.index, by: majority.size, until: $0.at) } : nil
    let repaired = episodes.repairedLogs()
    return [
      held.map {
        Draft(OnMajority(entry: $0, majority: majority), at: $0.at, node: $0.nodes.last, Weight.unsafeMajority)
      },
      repaired.map { Draft(FindsOtherLogs(repaired: $0), at: $0.at, node: $0.leader, Weight.repairedLogs) },
    ].compactMap { $0 }
  }

  private func commitmentRemarks() -> [Draft] {
    let inherited = Set(episodes.inheritedCommands().map(\.command.request.number))
    let plain = episodes.commands.filter {
      $0.request.attempts.count == 1 && !inherited.contains($0.request.number)
    }
    var drafts = episodes.commands.filter { inherited.contains($0.request.number) }.prefix(2).map {
      remark(on: $0, isInherited: true, Weight.finishedCommand)
    }
    let isNews = episodes.falls.isEmpty && episodes.divisions.isEmpty
    drafts += episodes.inheritedCommands().prefix(1).flatMap {
      [remark(onStorageOf: $0), remark(onReportOf: $0.command)].compactMap(\.self)
    }
    if isNews, plain.count <= 2 || words.dialect.capabilities.has(.slots), let first = plain.first {
      drafts += remarks(onArrivalOf: first)
    }
    let told = plain.count > 3 ? 1 : 3
    for (index, command) in plain.prefix(told).enumerated() {
      let weight = Weight.commitment(isNews: isNews, isLast: index == plain.count - 1)
      drafts.append(remark(on: command, isInherited: false, weight))
    }
    let rest = Array(plain.dropFirst(told))
    // True once the last of them is.
    if let last = rest.last {
      drafts.append(
        Draft(
          MoreCommitted(commands: rest, omitsRetried: episodes.commands.contains { $0.request.attempts.count > 1 }),
          at: last.commitment.at, node: last.commitment.node,
          Weight.moreCommitments(isNews: isNews)))
    }
    return drafts
  }

  private func remark(on command: Command, isInherited: Bool, _ weight: Int) -> Draft {
    var remark = CommandCommitted(command: command, isInherited: isInherited, nodes: Count("nodes", facts.nodes.count))
    // Another remark of that instant counts those whom its node has heard.
    remark.tellsHolders =
      !(needsExplaining && facts.gatherings.contains { $0.at == command.commitment.at && $0.voices != nil })
    remark.joint = facts.membershipChanges.first { change in
      !change.joint.isEmpty && change.at == command.request.at && facts.requests.count { $0.at == change.at } == 1
    }
    // That one who holds it has gone down meanwhile is worth more, unless that is whom it is inherited from.
    if countsAnswers, facts.shown == nil, isInherited || command.commitment.downHolders.isEmpty,
      let answer = facts.decidingAnswer(of: command.commitment),
      answer.quorum.members.count == majority.size
    {
      remark.answer = answer
    }
    return Draft(remark, at: command.commitment.at, node: command.commitment.node, weight)
  }

  /// Whether a picture shows the answers up to the majority only, as it does among four nodes and more that break no rule but by stale reads.
  private var countsAnswers: Bool {
    facts.nodes.count > 3 && !facts.isImported && majority.isKnown && facts.hasFixedVoters && facts.liars.isEmpty
      && facts.violations.allSatisfy { broken in facts.staleReads.contains { $0.read.completed == broken.at } }
  }

  /// A picture that counts answers begins here: it says how many are needed, or why no promises are.
  private func remarks(onArrivalOf command: Command) -> [Draft] {
    let (asked, commitment) = (command.request.attempts[0], command.commitment)
    guard countsAnswers, !words.mayHaveWaited([command.request]), facts.handovers.isEmpty,
      asked.node == commitment.node,
      commitment.holders.count >= majority.size
    else { return [] }
    var remark = CommandArrives(command: command, majority: majority)
    if !words.dialect.capabilities.has(.log) {
      remark.ballot = facts.leaderships.first {
        $0.node == asked.node && $0.stretch.holds(at: asked.at) && $0.stretch.covers(commitment.at)
      }
      guard words.dialect.capabilities.has(.slots), remark.ballot != nil else { return [] }
    }
    return [Draft(remark, at: asked.at, node: asked.node, Weight.arrival)]
  }

  /// That a majority has a command of a leader that falls before anybody stands: this is why it outlives that leader.
  private func remark(onStorageOf inherited: InheritedCommand) -> Draft? {
    let (request, commitment) = (inherited.command.request, inherited.command.commitment)
    // Copies of different terms do not make one majority.
    let lead = facts.leaderships.first { $0.node == request.attempts[0].node && $0.stretch.holds(at: request.at) }
    guard needsExplaining, countsAnswers, let lead,
      let next = facts.elections.filter({ $0.term > lead.term }).map(\.start).min(),
      let held = facts.held(request.text, at: commitment.index, by: majority.size, until: min(next, commitment.at)),
      held.at >= facts.begin, held.at < commitment.at
    else { return nil }
    let last = facts.events(from: held.at, to: held.at).last { $0.kind == .append && held.nodes.contains($0.node) }
    return Draft(
      StoredByMajority(entry: held, majority: majority), at: held.at, node: last?.node, Weight.storedByMajority)
  }

  /// The first promise from which the node that finishes a command hears of it, before it leads.
  private func remark(onReportOf command: Command) -> Draft? {
    let (heir, text) = (command.commitment.node, command.request.text)
    guard words.dialect.capabilities.has(.slots), facts.liars.isEmpty,
      let election = facts.elections.last(where: { $0.isWon && $0.start < command.commitment.at }),
      case .won(heir, let victory) = election.outcome
    else { return nil }
    let votes = election.candidacies.filter { $0.node == heir }.flatMap(\.votes).filter {
      $0.isGrant && $0.reason == text && $0.received ?? .never <= victory
    }
    guard let vote = votes.min(by: { $0.received ?? .never < $1.received ?? .never }), let sent = vote.sent,
      let promise = facts.timeline.messages.first(where: {
        $0.messageClass == .yes && $0.source == vote.voter && $0.term == election.term && $0.detail == text
      })
    else { return nil }
    return Draft(ReportsCommand(promise: promise), at: sent, node: vote.voter, Weight.reportsCommand)
  }

  // MARK: Commands asked for again

  private func retryRemarks() -> [Draft] {
    let retried = facts.retriedRequests
    let less = retried.count > 2 ? Weight.lessForCommonRetry : 0
    let again = retried.prefix(2).map { request in
      let last = request.attempts[request.attempts.count - 1]
      func outage(at attempt: ClientRequest.Attempt) -> Outage? {
        facts.outages.first {
          $0.node == attempt.node && $0.isDown && $0.stretch.from < attempt.at && $0.stretch.holds(at: attempt.at)
        }
      }
      let before = request.attempts.count == 3 && outage(at: last) != nil ? outage(at: request.attempts[1]) : nil
      let areAllUp = request.attempts.dropFirst().allSatisfy { one in
        !facts.outages.contains { $0.node == one.node && $0.isDown && $0.stretch.holds(at: max(one.at, facts.begin)) }
      }
      return Draft(
        AskedAgain(
          request: request, retries: request.attempts.dropFirst().map(Retry.init), outage: outage(at: last),
          outageBefore: before, areAllUp: areAllUp),
        at: last.at,
        node: last.node, Weight.askedAgain - less)
    }
    return again
      + episodes.commands.filter { $0.request.attempts.count > 1 }.prefix(2).map { command in
        guard command.tookEffectOnce, command.request.succeeded, let answer = command.request.answered else {
          return remark(on: command, isInherited: false, Weight.repeatedCommitment - less)
        }
        return Draft(
          TakesEffectOnce(command: command, answer: answer), at: answer.at, node: answer.node,
          Weight.takesEffectOnce - less)
      }
  }

  // MARK: Commands that came to nothing

  /// Those that the same nodes hold are told together.
  private func strandedRemarks() -> [Draft] {
    // An entry of which the run goes on may still reach one.
    if facts.end < facts.header.end || !facts.hasFixedVoters { return [] }
    let asked = Set(facts.requests.map(\.text))
    // A command that stands in two places is told once, and not at all where others append it in the second.
    let copies = Dictionary(grouping: facts.uncommitted, by: \.value)
    let writer = facts.writable.last.flatMap { $0.stretch.isOpen ? $0.node : nil }
    let stranded = facts.uncommitted.filter { entry in
      // What a working leader takes in the last moment is merely under way.
      if writer.map(entry.holders.contains) == true, (facts.end - entry.lastHeld) * 50 < run.length { return false }
      let all = copies[entry.value] ?? []
      return asked.contains(entry.value) && entry.holders.count < majority.size && all.first == entry
        && all.allSatisfy { $0.holders.allSatisfy(entry.holders.contains) }
    }
    return Self.grouped(stranded) { Set($0.holders) == Set($1.holders) }.prefix(2).map { group in
      let last = group.max { $0.lastHeld < $1.lastHeld } ?? group[0]
      let ends = group.compactMap { entry in facts.overwritings.last { $0.old == entry.value && $0.isGone } }
      let areGone = ends.count == group.count && words.seenUntil == nil
      let isMajority = majority.size == majority.nodeCount / 2 + 1
      return Draft(
        ReachesNoMajority(entries: group, isMajority: isMajority, ends: areGone ? ends : []), at: last.lastHeld,
        node: last.holders.last ?? last.holders[0],
        Weight.stranded)
    }
  }

  /// Those that a node gives up at one instant are told together; among several faults only of the first that does, unless a majority held them.
  func overwritingRemarks() -> [Draft] {
    var told: Set<LabelID> = []
    let groups = Self.grouped(episodes.overwrittenCommands()) { $0.node == $1.node && $0.at == $1.at }
    return groups.filter {
      told.insert($0[0].old).inserted || facts.faults.count < 2 || groups[0][0].holders.count >= majority.size
    }.prefix(2).map { group in
      let lost = group[0]
      // The one that had kept the new entry from it, if any.
      let leader = episodes.leader(at: lost.at)?.node
      let cut = facts.cuts.last { cut in
        !cut.stretch.isOpen && cut.stretch.to <= lost.at && leader.map { cut.separates($0, from: lost.node) } ?? false
      }
      // The remark on a leader that steps down with it says how long after the heal that is.
      let stepsDown = facts.leaderships.contains { $0.node == lost.node && $0.stretch.to == lost.at }
      return Draft(
        EntryOverwritten(entries: group, cut: stepsDown ? nil : cut), at: lost.at, node: lost.node, Weight.overwritten)
    }
  }

  /// In groups of those that are alike, by their firsts.
  private static func grouped<Element>(
    _ elements: [Element], by areAlike: (Element, Element) -> Bool
  ) -> [[Element]] {
    elements.reduce(into: []) { groups, element in
      if let known = groups.firstIndex(where: { areAlike($0[0], element) }) {
        groups[known].append(element)
      } else {
        groups.append([element])
      }
    }
  }
}
