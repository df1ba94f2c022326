import Dialects
public import Facts
public import Timelines

/// What a run came to after the zero of a shared axis: the words at the end of its row.
public struct Outcome: Hashable, Sendable {
  /// On the shared axis, so that it is counted from zero.
  public var at: Elapsed
  /// Whose lane says it; nil for all.
  public var node: NodeID?
  /// "leads at 339 ms, election 2".
  public var words: String

  /// `words` stand at the end of a row, where there is little room.
  public init(at: Elapsed, node: NodeID? = nil, words: String) {
    self.at = at
    self.node = node
    self.words = words
  }
}

extension AlignedRun {
  /// A broken rule, what clients of registers got, the first leader after zero, a decision, lost blocks, a commit, or how far the news got; nil when there is none of these.
  /// `facts` are those since zero.
  public func outcome(_ facts: RunFacts) -> Outcome? {
    let words = Wording(facts)
    if let violation = facts.violations.first {
      let at = violation.at - zero
      return Outcome(at: at, words: EndsBroken(violation: violation, at: instant(at, facts)).told)
    }
    let lead = firstLead(facts, words)
    if let served = RequestsServed.of(facts) {
      let at = (facts.requests.compactMap(\.answered?.at).max() ?? zero) - zero
      // The first election of a run is no news beside what its clients got.
      guard let lead, zero > .zero else { return Outcome(at: at, words: served.phrase) }
      // Nor is it news beside a change of leader that all requests went well.
      if served.refused.number + served.unanswered.number + served.stale.number == 0 { return lead }
      return Outcome(at: max(at, lead.at), node: lead.node, words: "\(lead.words); \(served.phrase)")
    }
    if let agreed = facts.agreedByTheHonest, !facts.liars.isEmpty, agreed.stretch.to >= zero {
      return Outcome(at: agreed.stretch.to - zero, words: EndsAgreed(decision: agreed).told(in: words))
    }
    if let lead { return lead }
    if let decision = facts.honestDecisions.first(where: { $0.stretch.from >= zero }),
      let (node, decided) = zip(decision.nodes, decision.hearings).first(where: { facts.isHonest($0.0) })
    {
      let at = decided - zero
      return Outcome(
        at: at, node: node, words: EndsWithDecision(decision: decision, at: instant(at, facts)).told(in: words))
    }
    if facts.tellsOfDecisions, facts.decided.isEmpty {
      return Outcome(at: .zero, words: "no decision by the end")
    }
    if let tree = facts.blockTree, zero == .zero, let last = tree.blocks.last {
      return Outcome(at: last.found - zero, words: EndsWithChain(tree: tree).told)
    }
    if let commitment = facts.commitments.last, commitment.value != .empty {
      let at = commitment.at - zero
      return Outcome(at: at, words: EndsWithCommit(commitment: commitment, at: instant(at, facts)).told(in: words))
    }
    if let store = facts.replication {
      guard let last = store.divergences.last else { return nil }
      let at = last.stretch.to - zero
      let isOfRunning = facts.agreementOfRunning(in: store) != nil
      let down = facts.outages.filter { isOfRunning && $0.isDown && $0.stretch.isOpen }
      let ending = EndsWithReplicas(divergence: last, at: instant(at, facts), down: down)
      return at < .zero ? nil : Outcome(at: at, words: ending.told(in: words))
    }
    guard let spread = facts.spreads.first, spread.stretch.to >= zero else { return nil }
    let at = spread.stretch.to - zero
    let end = EndsWithNews(
      spread: spread, at: instant(at, facts), nodes: Count("nodes", facts.nodes.count),
      items: Count("items", facts.spreads.count))
    return Outcome(at: at, words: end.told(in: words))
  }

  private func instant(_ at: Elapsed, _ facts: RunFacts) -> AxisInstant {
    let edges = facts.faults.flatMap { $0.isOpen ? [$0.from] : [$0.from, $0.to] }.map { $0 - zero }
    return AxisInstant(at, after: edges.filter { $0 < at }.max().map { at - $0 })
  }

  private func firstLead(_ facts: RunFacts, _ words: Wording) -> Outcome? {
    // A proposer of ballots leads nobody.
    let leads = facts.dialect.capabilities.has(.decree) ? [] : facts.leaderships
    // Where a leader falls or the network is cut, what matters is who follows.
    let outage = facts.outages.first { $0.ledTerm != nil && $0.stretch.from >= zero }?.stretch
    let cut = facts.cuts.first { $0.stretch.from >= zero }?.stretch
    let fall = [outage, cut].compactMap { $0?.from }.min().map { Instant.zero + ($0 - zero) }
    // A leader that loses its followers steps down, and does not fall.
    let vacancy = facts.faults.isEmpty ? nil : facts.leaderless.first { !$0.isStartUp && $0.from > .zero }?.from
    let successor = (fall ?? vacancy).flatMap { fall in leads.first { $0.stretch.from > fall } }
    guard let leadership = successor ?? leads.first(where: { $0.stretch.from > Instant.zero }) else { return nil }
    let at = leadership.stretch.from - Instant.zero
    // Counted as they begin: a rival may begin later with a lower ballot.
    let begun = facts.elections.first { $0.term == leadership.term }?.start
    let tried = facts.elections.count { election in
      begun.map { election.start <= $0 } ?? (election.start - zero <= at && election.term <= leadership.term)
    }
    let zeros = facts.faults.flatMap { [$0.start, $0.finish] }.filter { $0.at == zero && zero > .zero }
    let isReplaced = leads.contains { $0.node != leadership.node && $0.stretch.from >= leadership.stretch.to }
    let end = EndsWithLeader(
      leadership: leadership, at: instant(at, facts),
      until: isReplaced ? instant(leadership.stretch.to - Instant.zero, facts) : nil,
      elections: Count("elections so far", tried),
      zero: zeros.first?.bounds.map { ($0.lowerBound - zero)...($0.upperBound - zero) })
    return Outcome(at: at, node: leadership.node, words: end.told(in: words))
  }
}

/// "leads at 339 ms, election 2".
private struct EndsWithLeader: Sentence {
  let leadership: Leadership
  let at: AxisInstant
  /// Where another node leads afterwards: these words would else be taken for how the run ends.
  let until: AxisInstant?
  let elections: Count
  /// Where on the axis the fault may lie from which it counts; nil where that is exact.
  let zero: ClosedRange<Elapsed>?

  func told(in words: Wording) -> String {
    let election = elections.number > 0 ? ", \(words.election.one) \(elections.number)" : ""
    if let zero, (zero.upperBound - zero.lowerBound) * 10 > at.at {
      let (own, origin) = (leadership.stretch.start, Instant.zero)
      let fault = Edge(origin, bounds: (origin + zero.lowerBound)...(origin + zero.upperBound))
      return "\(words.lead.one) after \(Wording.delay(Stretch(fault, own)))\(election)"
    }
    if let bounds = leadership.stretch.begins, (bounds.upperBound - leadership.stretch.from) * 10 > at.at {
      return "\(words.lead.one) between \(max(.zero, bounds.lowerBound)) and \(bounds.upperBound)\(election)"
    }
    return "\(words.lead.one) \(until.map { "from \(at.text) to \($0.text)" } ?? "at \(at.text)")\(election)"
  }
}

/// "Agreement is broken at 50 ms".
private struct EndsBroken: Sentence {
  let violation: Violation
  let at: AxisInstant

  var told: String {
    "\(violation.rule.isEmpty ? "a rule" : Wording.tame(violation.rule, limit: 40)) is broken at \(at.text)"
  }
}

/// "all honest nodes decide attack".
private struct EndsAgreed: Sentence {
  let decision: Spread

  func told(in words: Wording) -> String {
    "all honest nodes \(words.decide.many) \(words.text(decision.what, limit: 16))"
  }
}

/// "3 of 14 blocks lost".
private struct EndsWithChain: Sentence {
  let tree: BlockTree

  var told: String {
    "\(Wording.digits(tree.count(.lost))) of \(Wording.count(tree.blocks.count, "block", digits: true)) lost"
  }
}

/// "x=1 committed at 33 ms".
private struct EndsWithCommit: Sentence {
  let commitment: Commitment
  let at: AxisInstant

  func told(in words: Wording) -> String {
    "\(words.text(commitment.value, limit: 16)) \(words.commit.done) at \(at.text)"
  }
}

/// "all agree at 1.2 s", "still apart at the end".
private struct EndsWithReplicas: Sentence {
  let divergence: Replication.Divergence
  let at: AxisInstant
  /// Of those that are down at the end, where all others agree.
  let down: [Outage]

  func told(in words: Wording) -> String {
    guard divergence.stretch.isOpen else { return "all agree at \(at.text)" }
    if down.isEmpty { return "still apart at the end" }
    return "those that run agree; \(words.list(down.map(\.node))) \(down.count == 1 ? "is" : "are") down"
  }
}

/// "decides x at 52 ms".
private struct EndsWithDecision: Sentence {
  let decision: Spread
  let at: AxisInstant

  func told(in words: Wording) -> String { "\(words.decide.one) \(words.text(decision.what, limit: 16)) at \(at.text)" }
}

/// "all know “x” at 1.2 s, E last", "3 of 5 know at the end".
private struct EndsWithNews: Sentence {
  let spread: Spread
  let at: AxisInstant
  let nodes: Count
  /// Of several items the first one is told, by its name.
  let items: Count

  func told(in words: Wording) -> String {
    let what = items.number > 1 ? words.text(spread.what, limit: 16) : ""
    let item = what.isEmpty ? "" : " “\(what)”"
    guard spread.nodes.count == nodes.number, let last = spread.nodes.last else {
      return "\(spread.nodes.count) of \(nodes.number) know\(item) at the end"
    }
    let isOnly = spread.hearings.count { $0 == spread.stretch.to } == 1
    return "all know\(item) at \(at.text)\(isOnly ? ", \(words.name(last)) last" : "")"
  }
}
