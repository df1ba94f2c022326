import Dialects
import Facts
import Timelines

// What clients read and wrote, where the dialect has registers.

extension Story {
  func history() -> (any Headline)? {
    guard run.isWhole, facts.shown == nil else { return nil }
    if let missed = facts.staleReads.first { return StaleRead(missed: missed) }
    // Where somebody leads, what happened to the leader says more than a count.
    if facts.hasRoles { return nil }
    if facts.promisesOneOrder, let operation = facts.unexplainedOperation {
      return FitsNoOrder(operation: operation)
    }
    if let split = writesApart() { return split }
    if let served = clientsServed() {
      guard !facts.faults.isEmpty, let gap = facts.longestServiceGap else { return served }
      return servesNobody(in: gap) ?? served
    }
    guard !facts.isImported, facts.requests.count <= Self.fewRequests else {
      return readMeetsWrite() ?? RequestsServed.of(facts)
    }
    let siblings = facts.requests.allSatisfy(\.succeeded) ? facts.requests.lazy.compactMap(readsSiblings).first : nil
    return readOfRefused() ?? siblings ?? readMeetsWrite() ?? writeUnderFault() ?? harmlessFault()
      ?? RequestsServed.of(facts)
  }

  /// Where the only fault is a cut or a crash that stops no message, though it lasts while one of several requests is made, and all of these are done.
  private func harmlessFault() -> FaultSparesRequests? {
    guard let fault = onlyFault, fault.outage.map({ $0.kind == .crash && !$0.isFromStart }) != false,
      facts.messages.lost(to: .partition) + facts.messages.lost(to: .down) == 0, facts.requests.count > 1,
      facts.requests.allSatisfy(\.succeeded),
      facts.unheardRequests.isEmpty, facts.requests.contains(where: { fault.stretch.holds(at: $0.at) }),
      !facts.requests.contains(where: { $0.attempts.count > 1 && fault.outage != nil }),
      let served = RequestsServed.of(facts)
    else { return nil }
    return FaultSparesRequests(fault: fault, done: served.done)
  }

  /// Of one key, where cuts and outages are all that goes wrong, the last write is asked for during one, and the last request reads afterwards: that the write is
  /// refused, and nothing else is; or that the read finds it although a replica has missed it.
  private func writeUnderFault() -> (any Headline)? {
    guard hasOnlyFaults, let read = facts.requests.last, words.isRead(read), read.succeeded,
      let writes = facts.distinctWritesOfOneKey, let write = writes.last, write.attempts.count == 1,
      let answer = write.answered, answer.at < read.at, facts.faults.contains(where: { $0.holds(at: write.at) }),
      facts.requests.allSatisfy({ $0 == write || $0.succeeded && $0.at != write.at }),
      let found = writes.first(where: { $0.value.map(words.text) == words.text(read.answer) })
    else { return nil }
    if write.isRefused {
      return found == write || write.foundNodeDown ? nil : RefusesWrite(write: write, refusal: answer, read: read)
    }
    let sent = facts.events(from: write.at, to: write.at).filter {
      $0.kind == .send && $0.node == answer.node && facts.message($0.message).messageClass == .append
    }
    let learners = facts.events(from: write.at, to: read.at).filter { $0.kind == .learn }.map(\.node)
    let loss = facts.firstLosses.first { loss in
      sent.contains { $0.message == loss.message } && !learners.contains(facts.message(loss.message).target)
    }
    guard write.succeeded, found == write, let loss else { return nil }
    return ReadsMissedWrite(write: write, message: facts.message(loss.message), loss: loss, read: read)
  }

  /// Among more, no one read is what a run is about.
  private static let fewRequests = 7

  /// Nil unless it is a read that is answered with the values of two writes, each of which only one request has asked for.
  func readsSiblings(_ read: ClientRequest) -> ReadsSiblings? {
    guard read.succeeded, words.isRead(read), read.key != nil, let answer = read.answered else { return nil }
    let writes = facts.requests.filter { words.isWrite($0) && $0.key == read.key }
    let own = writes.filter { words.isAtEnd(ofAnswerTo: read, $0) }
    guard own.count == 2, own[0].value != own[1].value, words.areSiblings(own[0], own[1], inAnswerTo: read),
      !writes.contains(where: { $0.value.map(words.text) == words.text(read.answer) })
    else { return nil }
    return ReadsSiblings(read: read, answer: answer, first: own[0], second: own[1])
  }

  /// The first read that finds what only a refused one has written, be it beside another value.
  private func readOfRefused() -> ReadsRefused? {
    facts.requests.lazy.compactMap { read -> ReadsRefused? in
      guard read.succeeded, words.isRead(read), read.key != nil, let found = read.answered else {
        return nil
      }
      let siblings = readsSiblings(read).map { [$0.first, $0.second].filter(\.isRefused) }
      let writes =
        siblings ?? facts.requests.filter { $0.key == read.key && $0.value.map(words.text) == words.text(read.answer) }
      guard writes.count == 1, words.isWrite(writes[0]), writes[0].isRefused,
        !writes[0].foundNodeDown, writes[0].attempts.count == 1, let refusal = writes[0].answered, refusal.at < found.at
      else { return nil }
      return ReadsRefused(write: writes[0], refusal: refusal, read: read, answer: found)
    }.first
  }

  /// Nil where no request is given up: a client that waits at one dead node, and is served by the next, has met no outage.
  func servesNobody(in gap: ServiceGap) -> ServesNobody? {
    let failed = episodes.commandFates().filter { fate in
      fate.done == nil && fate.over.map { gap.from < $0 && fate.begun < gap.to } ?? false
    }
    return failed.isEmpty ? nil : ServesNobody(gap: gap, failed: failed)
  }

  /// The first two writes of one key that begin and are acknowledged on different sides of a cut, by different nodes. O(cuts × events).
  private func writesApart() -> WritesApart? {
    guard !facts.hasRoles, !facts.cuts.isEmpty, facts.shown == nil, run.isWhole else { return nil }
    let writes = Quorums(of: facts.timeline, in: facts.dialect).all.filter { $0.kind == .write }
    for cut in facts.cuts.prefix(Episodes.detailed) {
      var firsts: [LabelID: Quorum] = [:]
      for write in writes where write.at < cut.stretch.to {
        guard let access = write.access, access.since >= cut.stretch.from else { continue }
        let first = firsts[access.key] ?? write
        firsts[access.key] = first
        if cut.separates(first.decider, from: write.decider), first.shared(with: write).isEmpty {
          return WritesApart(cut: cut, first: first, second: write)
        }
      }
    }
    return nil
  }

  /// Of a few requests that are all done, among them one write: the first read after it, if every such read shares a node with it.
  private func readMeetsWrite() -> (any Headline)? {
    guard facts.requests.count <= 4, facts.requests.allSatisfy(\.succeeded),
      facts.requests.count(where: { !facts.isRead($0) }) == 1
    else { return nil }
    let reads = operationRemarks().compactMap { $0.sentence as? Answers }.compactMap { answer in
      answer.quorum.flatMap { read in answer.write.map { ReadMeetsWrite(read: read, write: $0) } }
    }
    return reads.allSatisfy { !$0.read.shared(with: $0.write).isEmpty } ? reads.first : nil
  }

  /// Stale reads and, where there are few, all that clients were told.
  func operationRemarks() -> [Draft] {
    guard words.dialect.capabilities.has(.registers) else { return [] }
    let stale = facts.staleReads.filter { $0.read.completed ?? .never <= facts.end }.prefix(2)
    let ended =
      facts.hasRoles || facts.requests.count > Episodes.detailed ? [] : facts.requests.filter { $0.wait == nil }
    let quorums = ended.isEmpty || facts.shown != nil ? [] : Quorums(of: facts.timeline, in: facts.dialect).all
    let meetings = ReadsAndWrites(quorums)?.meetings ?? []
    // One that breaks a rule is told with the rules.
    let forbidden = facts.violations.prefix(3).compactMap(forbiddenRead).map(\.missed)
    let apart = stale.isEmpty ? writesApart() : nil
    let splits = apart.map { [Draft($0, at: $0.second.at, node: $0.second.decider, Weight.staleRead)] } ?? []
    return splits
      + stale.filter { !forbidden.contains($0) }.map {
        Draft(
          StaleRead(missed: $0), at: $0.read.completed ?? facts.end,
          node: $0.read.node == .network ? nil : $0.read.node,
          Weight.staleRead)
      }
      + ended.compactMap { request in
        guard let answer = request.answered, !stale.contains(where: { $0.read.number == request.number }) else {
          return nil
        }
        guard facts.nodes(namedIn: request.answer).allSatisfy(isShown) else { return nil }
        // Of two requests that come and are answered together, it is not known whose is which.
        let own = quorums.filter { $0.at == answer.at && $0.decider == answer.node && $0.access?.since == request.at }
        let quorum = own.count == 1 ? own[0] : nil
        let write = meetings.first { quorums[$0.read] == quorum }.map { quorums[$0.write] }
          .flatMap { $0.value == quorum?.value && $0.at >= facts.begin ? $0 : nil }
        return Draft(
          Answers(request: request, answer: answer, quorum: quorum, write: write), at: answer.at, node: answer.node,
          Weight.operation)
      }
  }
}

extension RequestsServed {
  /// Nil where nobody asks for anything, and where there are no registers.
  static func of(_ facts: RunFacts) -> RequestsServed? {
    guard facts.dialect.capabilities.has(.registers), !facts.requests.isEmpty else { return nil }
    return RequestsServed(
      done: Count("requests done", facts.requests.count(where: \.succeeded)),
      refused: Count("refused requests", facts.refusedRequests),
      unanswered: Count("unanswered requests", facts.requests.count { $0.answered == nil }),
      stale: Count("stale reads", facts.staleReads.count),
      unheard: facts.unheardRequests.filter { $0.wait?.givenUp != nil },
      areRefusalsSure: !facts.requests.contains { !$0.succeeded && $0.answered != nil && $0.wait?.hasFailed == false })
  }
}
