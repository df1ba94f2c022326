import Dialects
import Facts
import Timelines

// Liars: what they did, who found it out when and by what, and what nobody could know.

extension Story {
  func lies() -> (any Headline)? {
    let caught = accusations.first.filter { isShown($0.node) && isShown($0.suspect) }
    // Who is left out may have found out what nobody else did.
    if caught.isEmpty, !accusations.first.isEmpty { return nil }
    guard !facts.liars.isEmpty else {
      guard let first = facts.detections.first(where: { !$0.evidence.isEmpty }) else { return nil }
      return Suspected(suspect: first, detections: caught.filter { $0.suspect == first.suspect })
    }
    if let wrong = caught.first(where: { accusations.isHonest($0.suspect) }) { return AccusesHonest(detection: wrong) }
    if let suspect = caught.first?.suspect {
      let tales = contradiction(of: suspect, provenBy: caught).map(facts.tales)
      return LiarAccused(
        conviction: Conviction(of: suspect, in: caught),
        tales: tales.flatMap { $0.messages.allSatisfy { isShown($0.target) } ? $0 : nil },
        liar: facts.liars.first { $0.node == suspect },
        sparesLiars: facts.detections.contains { $0.suspect == suspect && !accusations.isHonest($0.node) })
    }
    if let equivocation = facts.equivocations.first(where: \.isHeard) {
      return LiarUnaccused(
        tales: facts.tales(of: equivocation), isNoticed: !accusations.doubts.isEmpty, outcome: honestOutcome)
    }
    let isRefused = facts.liars.contains { $0.refused > 0 }
    let isFelt = isAnyLieFelt
    return FalsifiedUnaccused(liars: facts.liars, outcome: isRefused || !isFelt ? nil : honestOutcome, isFelt: isFelt)
  }

  /// Whether a falsified message arrives, or a true one is kept back: otherwise the honest have withstood nothing. O(events).
  private var isAnyLieFelt: Bool {
    facts.liars.contains { $0.count(.withhold) + $0.count(.delay) > 0 }
      || facts.timeline.events.contains { $0.kind == .receive && facts.message($0.message).lie != nil }
  }

  /// The first suspicion that is right, where suspecting is all that the nodes do.
  func suspicion() -> (any Headline)? {
    guard !facts.hasRoles, !facts.tellsOfDecisions else { return nil }
    return facts.detections.prefix(Episodes.detailed).lazy.compactMap { detection -> SuspectsTheFallen? in
      let outage = facts.outages.first {
        $0.node == detection.suspect && $0.isDown && !$0.stretch.isEarlier && $0.stretch.holds(at: detection.at)
      }
      guard let outage, detection.evidence.isEmpty else { return nil }
      return SuspectsTheFallen(detection: detection, outage: outage, slowest: slowest(after: detection, outage))
    }.first
  }

  /// The last node to suspect the fallen one, if it takes more than twice as long as the first.
  private func slowest(after first: Detection, _ outage: Outage) -> Detection? {
    var nodes: Set<NodeID> = []
    let last = facts.detections.filter {
      $0.suspect == outage.node && outage.stretch.holds(at: $0.at) && nodes.insert($0.node).inserted
    }.last
    guard let last, last.node != first.node, last.evidence.isEmpty, isShown(last.node) else { return nil }
    return last.at - first.at > first.at - outage.stretch.from ? last : nil
  }

  func honestAgreementRemarks() -> [Draft] {
    guard case .agreed(let decision) = honestOutcome,
      let node = decision.nodes.last(where: { !facts.liars.map(\.node).contains($0) }),
      let last = facts.decided.first(where: { $0.node == node })
    else { return [] }
    return [Draft(HonestAgree(decision: decision, liars: facts.liars), at: last.at, Weight.allDecide)]
  }

  /// Of a window behind the lies: the honest nodes that decide in it, if they do so alike.
  var honestDeciders: SomeDecide? {
    let decided = facts.decided.filter { facts.isHonest($0.node) && isShown($0.node) }
    guard let first = decided.first, decided.allSatisfy({ $0.value == first.value }) else { return nil }
    return SomeDecide(decisions: decided)
  }

  private var honestOutcome: HonestOutcome? {
    guard run.isWhole, facts.shown == nil else { return nil }
    if let agreed = facts.agreedByTheHonest { return .agreed(agreed) }
    if let only = facts.onlyCommitment { return .onlyCommitment(only) }
    let honest = facts.nodeIDs.filter(accusations.isHonest)
    if facts.tellsOfDecisions, honest.count > 1 {
      let decided = Set(facts.decided.map(\.node)).intersection(honest).count
      return decided < honest.count ? .decided(Count("honest nodes that decide", decided, of: honest.count)) : nil
    }
    let hasSlots = words.dialect.capabilities.has(.slots) && !facts.requests.isEmpty
    return hasSlots ? .commitments(Count("entries committed", facts.highestCommit)) : nil
  }

  /// The two tales for which a liar was found out: those that the evidence holds, otherwise the first that two nodes heard.
  private func contradiction(of suspect: NodeID, provenBy detections: [Detection]) -> Equivocation? {
    let heard = facts.equivocations.filter { $0.liar == suspect && $0.isHeard }
    let evidence = Set(detections.filter { $0.suspect == suspect }.flatMap(\.evidence))
    return heard.first { !evidence.isDisjoint(with: $0.messages) } ?? (evidence.isEmpty ? heard.first : nil)
  }

  func lieRemarks() -> [Draft] {
    equivocationRemarks() + detectionRemarks() + doubtRemarks() + refusalRemarks() + otherLieRemarks()
  }

  /// Lies that contradict nothing: where they begin, and how many there are.
  private func otherLieRemarks() -> [Draft] {
    facts.liars.prefix(3).flatMap(\.kinds).filter { lie in
      lie.lie != .equivocate || !facts.equivocations.contains { $0.liar == lie.node }
    }.map { lie in
      Draft(LieBegins(lie: lie), at: lie.first, node: lie.node, Weight.lie)
    }
  }

  private func equivocationRemarks() -> [Draft] {
    let heard = facts.equivocations.filter(\.isHeard)
    let all = heard.isEmpty ? facts.equivocations : heard
    // What it says in one breath is one lie.
    let second = all.dropFirst().first { $0.at != all[0].at || $0.liar != all[0].liar }
    let told = [all.first, second].compactMap(\.self).map(facts.tales)
    return told.enumerated().map { index, tales in
      let isRepeated = tales.messages.elementsEqual(told[0].messages) {
        $0.target == $1.target && $0.detail == $1.detail
      }
      return Draft(
        Equivocates(tales: tales, isFirst: index == 0, isRepeated: isRepeated), at: tales.equivocation.at,
        node: tales.equivocation.liar, Weight.equivocation(index))
    }
  }

  /// Of all who suspect one node, the first two, among many only one, or the first and one that is far slower; the others have their marks.
  func detectionRemarks() -> [Draft] {
    var counts: [NodeID: Int] = [:]
    let slowest = (suspicion() as? SuspectsTheFallen)?.slowest.flatMap { accusations.first.contains($0) ? $0 : nil }
    let isEcho = facts.nodes.count > 4 && !facts.isImported
    let told = ((isEcho ? suspicionActedOn : nil).map { [$0] } ?? accusations.first).filter { detection in
      counts[detection.suspect, default: 0] += 1
      return detection == slowest
        || counts[detection.suspect, default: 0] <= (detection.suspect == slowest?.suspect || isEcho ? 1 : 2)
    }
    let few = suspicionOfCase.map { [$0] } ?? (isEcho ? withoutRepeatsBehindCut(told) : told)
    return few.prefix(4).enumerated().map { index, detection in
      Draft(
        Accuses(detection: detection, messages: detection.evidence.map(facts.message)), at: detection.at,
        node: detection.node, Weight.detection(index))
    }
  }

  /// A node behind a cut suspects one after the other: the first stands for all, beside that of a node with a part in the step of the headline.
  private func withoutRepeatsBehindCut(_ detections: [Detection]) -> [Detection] {
    let step = facts.milestones.filter { tells($0) == .headline }.min { $0.rank < $1.rank }
    var accusers: Set<NodeID> = []
    return detections.filter { detection in
      let isAcross = facts.cuts.contains {
        $0.stretch.holds(at: detection.at) && $0.separates(detection.suspect, from: detection.node)
      }
      return !isAcross || !detection.evidence.isEmpty || accusers.insert(detection.node).inserted
        || detection.suspect == step?.peer ?? step?.node
    }
  }

  /// Where all suspect the same node, the first suspicion upon which one of them stands for election.
  private var suspicionActedOn: Detection? {
    guard Set(accusations.first.map(\.suspect)).count == 1 else { return nil }
    let stands = facts.elections.flatMap(\.candidacies)
    return accusations.first.first { one in stands.contains { $0.node == one.node && $0.start == one.at } }
  }

  private func doubtRemarks() -> [Draft] {
    accusations.doubts.prefix(facts.nodes.count > 4 ? 1 : 2).enumerated().map { index, doubt in
      Draft(
        CannotTell(doubt: doubt, messages: doubt.evidence.map(facts.message)), at: doubt.at, node: doubt.node,
        Weight.doubt(index))
    }
  }

  /// What failed a check, by reason, and what a quarantine kept out.
  private func refusalRemarks() -> [Draft] {
    let refused = facts.refusals(accusations).prefix(2).enumerated().map { index, refusals in
      Draft(
        RefuseMessages(refusals: refusals), at: refusals.first,
        node: refusals.nodes.count == 1 ? refusals.nodes[0] : nil, Weight.refusal(index))
    }
    let quarantines = facts.quarantines.filter { accusations.isHonest($0.node) }
    guard let first = quarantines.first else { return refused }
    let isOnly = facts.detections.allSatisfy { !accusations.isHonest($0.node) || $0.suspect == first.suspect }
    let sentence = Quarantined(
      quarantines: quarantines, isOnlyLiar: isOnly, sparesLiars: quarantines.count < facts.quarantines.count)
    return refused + [Draft(sentence, at: first.first, Weight.quarantine)]
  }
}
