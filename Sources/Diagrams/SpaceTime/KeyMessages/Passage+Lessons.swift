import Dialects
import Facts
import Telling
import Timelines

// Some runs are about something that no single exchange shows. Their passages are not chosen by the weight of remarks.

extension DrawnRun {
  /// Whether it is the gist of two proposers of one value who outbid each other twice at least.
  var isDuel: Bool {
    showsGist && dialect.capabilities.has(.decree) && facts.elections.count > 2
      && Set(facts.elections.flatMap(\.candidates)).count == 2
  }

  /// Right before a rival that has not heard of the decision begins one more ballot, which no headline counts; never where that leaves the
  /// sign at `instant` no room.
  func endOfDuel(after instant: Instant) -> Instant {
    guard isDuel, let decision = facts.decided.first?.at, decision <= instant,
      let late = facts.elections.first(where: { $0.start > decision })?.start, (late - instant) * 8 > typicalLatency
    else { return .never }
    return late - .microseconds(1)
  }
}

extension Passage {
  /// A duel up to its first refusal as one acceptor sees it, with what makes a proposer give up meanwhile; the other acceptors do much the same.
  static func duel(in story: DrawnRun) -> Passage? {
    guard story.isDuel else { return nil }
    let (rivals, start) = (story.facts.elections.flatMap(\.candidates), story.facts.elections[0].start)
    let arrived = story.arrows.filter { $0.fate == .received }
    let tales = story.nodes.filter { !rivals.contains($0) }.compactMap { witness -> [Arrow]? in
      let own = arrived.filter { $0.source == witness || $0.target == witness }
      guard let refusal = own.first(where: { $0.messageClass == .no }) else { return nil }
      let answers = own.filter { $0.isAnswer && $0.end <= refusal.end }
      return own.filter { arrow in answers.contains { $0 == arrow || $0.start == arrow.end } }
    }
    // No proposer should go on before the promise that is drawn has come.
    func isLate(_ promise: Arrow) -> Bool {
      story.facts.leaderships.contains { $0.node == promise.target && $0.stretch.from < promise.end }
    }
    // A line between the rivals passes the acceptor halfway, and would seem to begin where another one ends.
    func grazes(_ line: Arrow, _ tale: [Arrow]) -> Bool {
      let halfway = line.start + Elapsed(microseconds: (line.end - line.start).microseconds / 2)
      return tale.contains {
        !$0.isAnswer && abs(($0.end - halfway).microseconds) * 7 < story.typicalLatency.microseconds
      }
    }
    let firstReport = arrived.first { $0.messageClass == .yes && !$0.detail.isEmpty && rivals.contains($0.source) }
    func worth(_ tale: [Arrow]) -> Int {
      let promises = tale.filter { $0.messageClass == .yes }
      return tale.count + promises.count(where: story.bringsAbout) - 4 * promises.count(where: isLate)
        - (firstReport.map { grazes($0, tale) } == true ? 2 : 0)
    }
    guard let tale = tales.max(by: { worth($0) < worth($1) }), let end = tale.map(\.end).max() else { return nil }
    let outbidding = arrived.filter { $0.end <= end && rivals.contains($0.source) && story.endsLead($0) }
    // Why one rival proposes the value of the other.
    let reports = arrived.filter { $0.messageClass == .yes && !$0.detail.isEmpty && $0.end <= end && !isLate($0) }
    let report =
      reports.contains(where: tale.contains) ? [] : reports.filter { $0.departure == outbidding.first?.arrival }
    // The next ballot has the lines that end a ribbon and bring a pill, unless they would cross that report.
    let witnesses = tale.map(\.target).filter { !rivals.contains($0) }
    let asks = arrived.filter { $0.messageClass == .ask && $0.end <= end && witnesses.contains($0.target) }
    let others =
      report.isEmpty
      ? outbidding + asks.filter { !tale.contains($0) } : outbidding.prefix(1) + report.filter { !grazes($0, tale) }
    let passage = Passage(window: ZoomWindow(from: start, to: end), arrows: (tale + others).inOrderOfSending)
    return passage.withSenders(and: rivals, in: story)
  }

  /// From the first ballot to the first refusal of what an adversary has held back, between the proposer and the acceptor that refuses.
  static func holdUp(in story: DrawnRun) -> Passage? {
    let ballots = story.facts.elections
    guard story.dialect.capabilities.has(.decree), ballots.count > 2, let adversary = story.facts.adversary else {
      return nil
    }
    let held = story.dialect.word(ofType: story.timeline.text(adversary.held))
    let early = story.arrows.filter { $0.fate == .received && $0.end < ballots[2].start }
    let tales = early.filter { $0.messageClass == .no }.compactMap { refusal -> [Arrow]? in
      // The promise that leaves with the refusal would hide it.
      let own = early.filter {
        Set([$0.source, $0.target]) == [refusal.source, refusal.target] && ($0.start < refusal.start || $0 == refusal)
      }
      return own.contains { $0.type == held && $0.end == refusal.start } ? own : nil
    }
    // Best is the acceptor whose promise lets the proposer go on.
    guard let tale = tales.first(where: { $0.contains(where: story.bringsAbout) }) ?? tales.first,
      let end = tale.map(\.end).max()
    else { return nil }
    return Passage(window: ZoomWindow(from: ballots[0].start, to: end), arrows: tale).withSenders(and: [], in: story)
  }

  /// The answers that the ballot of a decision counts in both of its phases, with what they answer.
  static func ballot(of decision: Decision, in story: DrawnRun) -> Passage? {
    let own = story.arrows.filter { $0.term == decision.term && $0.fate == .received && !$0.isDuplicate }
    let answers = [MessageClass.yes, .ok].flatMap { kind in
      let consents = own.filter { $0.messageClass == kind && $0.target == decision.node }
      return consents.filter { $0.end <= consents.first(where: story.bringsAbout)?.end ?? .zero }
    }
    let arrows = own.filter { arrow in
      answers.contains { $0 == arrow || $0.start == arrow.end && $0.source == arrow.target }
    }
    guard let start = arrows.first?.start, answers.contains(where: { $0.end == decision.at }) else { return nil }
    return Passage(window: ZoomWindow(from: start, to: decision.at), arrows: arrows).withSenders(and: [], in: story)
  }

  /// The first two refusals stand for all that have their reason: these are the senders of the others.
  ///
  /// - Parameter first: the nodes whose refusals count as the first ones.
  static func repeaters(of refusals: [Arrow], preferring first: [NodeID] = []) -> [NodeID] {
    let ranked = refusals.sorted {
      (first.contains($0.source) ? 0 : 1, $0.end) < (first.contains($1.source) ? 0 : 1, $1.end)
    }
    return ranked.dropFirst(2).filter { $0.detail == ranked[0].detail }.map(\.source)
  }

  /// Of a request that more than three nodes refuse and none grants: with two of those refusals, if possible of nodes that lead. Where nobody
  /// else asks, the others need no lanes, and the request goes to these two alone.
  func withFewRefusals(in story: DrawnRun) -> Passage {
    guard story.mayRearrange, !arrows.contains(where: \.isLostByChance) else { return self }
    let rounds = Dictionary(grouping: arrows.filter { $0.messageClass == .ask }, by: \.departure).values
    var passage = self
    for asks in rounds {
      let answers = arrows.filter { answer in answer.isAnswer && asks.contains { $0.arrival == answer.departure } }
      guard answers.count > 3, answers.allSatisfy({ $0.messageClass == .no }) else { continue }
      let others = Self.repeaters(of: answers, preferring: story.facts.leaderships.map(\.node))
      passage.arrows.removeAll {
        answers.contains($0) && others.contains($0.source)
          || rounds.count == 1 && asks.contains($0) && others.contains($0.target) && !story.endsLead($0)
      }
    }
    return passage
  }

  /// Where nodes look for a leader and it ends with the victory: without the promises that come too late for that, and without how their senders
  /// have joined, unless the candidate has counted that to begin.
  func withoutLatePromises(in story: DrawnRun) -> Passage {
    let causality = Causality(story)
    guard story.mayRearrange, LeaderSearch(in: story, causality) != nil,
      !arrows.contains(where: { $0.messageClass == .ok }),
      let lead = story.facts.leaderships.last(where: { window.contains($0.stretch.from) })
    else { return self }
    let late = arrows.filter {
      ($0.messageClass, $0.target, $0.fate) == (.yes, lead.node, .received) && $0.end > lead.stretch.from
    }
    let lines = late.flatMap { promise -> [Arrow] in
      guard let request = causality.cause(of: promise) else { return [] }
      let word = causality.cause(of: request).flatMap {
        $0.source == request.target && !causality.changesReceiver($0) ? $0 : nil
      }
      return word.map { [$0, request, promise] } ?? [promise]
    }
    var passage = self
    passage.arrows.removeAll(where: lines.contains)
    return passage
  }

  /// How a node from behind the only cut deposes the leader that has outlasted it, and the votes that elect the next; without the tries in between.
  static func comeback(in story: DrawnRun) -> Passage? {
    guard let cut = story.cutOfLoneLeader, story.dialect.capabilities.hasVotes, !story.keepsEnds,
      let place = story.facts.leaderships.lastIndex(where: { $0.stretch.holds(at: cut.stretch.from) }),
      case let old = story.facts.leaderships[place], old.isDeposed, old.staleFrom == nil,
      place + 2 == story.facts.leaderships.count, case let new = story.facts.leaderships[place + 1],
      old.stretch.to <= new.stretch.from, story.contains(new.stretch.from),
      !story.arrows.contains(where: \.isLostByChance)
    else { return nil }
    let lines = story.messages(electing: new, after: [old])
    guard lines.contains(where: { story.endsLead($0) && cut.separates($0.source, from: $0.target) }),
      lines[0].end > cut.stretch.to
    else { return nil }
    let nodes = Set(lines.flatMap { [$0.source, $0.target] })
    let round = story.arrows.filter {
      $0.start == new.stretch.from && story.isGreeting($0) && nodes.contains($0.target) && story.contains($0.end)
    }
    // What it proposes again is another story.
    let news = round.contains(where: \.detail.isEmpty) ? round.filter(\.detail.isEmpty) : round
    // Why the request that deposes elects nobody.
    let requests = lines.filter { $0.messageClass == .ask && story.endsLead($0) }.map(\.arrival)
    let refusals = story.arrows.filter {
      requests.contains($0.departure) && $0.messageClass == .no && $0.end < new.stretch.from
    }
    let end = news.map(\.end).reduce(new.stretch.from, max)
    return Passage(
      window: ZoomWindow(from: lines[0].start, to: end), arrows: (lines + refusals + news).inOrderOfSending
    )
    .without(Set(story.nodes).subtracting(nodes))
  }

  /// Of a ``comeback(in:)``: the deposition and the election, where something happens on its lanes in between that one tear would hide.
  func halves(in story: DrawnRun) -> (Passage, Passage)? {
    guard
      let asked = arrows.first(where: { $0.messageClass == .ask && $0.term == story.facts.leaderships.last?.term })?
        .start,
      let deposed = arrows.filter({ $0.start < asked }).map(\.end).max(), deposed < asked,
      story.localEvents.contains(where: {
        deposed < $1.time && $1.time < asked && $1.kind == .state && !absent.contains($1.node)
      })
    else { return nil }
    var (first, second) = (self, self)
    (first.window.to, first.arrows) = (deposed, arrows.filter { $0.start < asked })
    (second.window.from, second.arrows) = (asked, arrows.filter { $0.start >= asked })
    return (first, second)
  }

  /// Whether a remark in it tells of a request that two nodes at least refuse, and none grants.
  func tellsOfRebuff(in overview: Overview) -> Bool {
    let causality = Causality(overview.story)
    let rounds = Dictionary(grouping: arrows.filter { $0.messageClass == .ask }, by: \.departure)
    return rounds.contains { step, asks in
      let answers = arrows.filter { $0.isAnswer && causality.cause(of: $0).map(asks.contains) == true }
      let instants = answers.map(\.end) + [step.at]
      return answers.count > 1 && answers.allSatisfy { $0.messageClass == .no }
        && overview.callouts.contains { $0.node == step.node && instants.contains($0.at) }
    }
  }

  /// Both phases of a transaction whose manager is down between them, without what the others ask each other meanwhile.
  static func blockade(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard story.hasTwoPhases, let transaction = story.facts.transaction, story.facts.cuts.isEmpty,
      story.facts.outages.map(\.node) == [transaction.manager], let start = transaction.prepared.first?.at,
      let prepared = transaction.prepared.last?.at, let decided = story.facts.decided.first?.at, prepared < decided
    else { return nil }
    let arrows = gist.exchanges.filter { $0.from <= prepared || $0.to >= decided }.flatMap(\.arrows)
    guard let end = arrows.map(\.end).max(), end > decided else { return nil }
    return Passage(window: ZoomWindow(from: start, to: end), arrows: arrows)
  }

  /// What a cut does to a transaction: the first phase, if it stops a part of that; the word of the manager; and the first exchange from
  /// which a prepared node that has missed the word has it all the same. Nil where the cut stops nothing of either phase.
  static func transactionAtCut(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard story.hasTwoPhases, let transaction = story.facts.transaction, case let manager = transaction.manager,
      let decided = story.facts.decided.first(where: { $0.node == manager })?.at
    else { return nil }
    let voting = gist.arrows.filter { arrow in
      arrow.start < decided && arrow.start >= story.from
        && (arrow.source == manager || arrow.target == manager && arrow.messageClass == .yes)
    }
    let phase = voting.contains { $0.fate == .lost(.partition) } ? voting : []
    let word = gist.arrows.filter { $0.departure == NodeStep(node: manager, at: decided) }
    let unreached = word.filter { $0.fate == .lost(.partition) }.map(\.target)
    guard !word.isEmpty, !(unreached.isEmpty && phase.isEmpty) else { return nil }
    let waiting = transaction.prepared.map(\.node).filter(unreached.contains)
    let news = gist.arrows.filter { waiting.contains($0.target) && $0.fate == .received && story.bringsAbout($0) }
    let late = news.min { $0.end < $1.end }.map { [Causality(story).cause(of: $0), $0].compactMap(\.self) } ?? []
    let arrows = (phase + word + late.filter { $0.start > decided }).inOrderOfSending
    return Passage(
      window: ZoomWindow(from: arrows[0].start, to: arrows.map(\.end).reduce(decided, max)), arrows: arrows)
  }
}
