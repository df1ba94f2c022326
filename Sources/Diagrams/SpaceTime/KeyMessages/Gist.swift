import Dialects
import Facts
import Telling
import Timelines

/// The messages that decide a run of many nodes, or a long one of three.
///
/// Among four nodes and more, most messages change nothing: answers beyond the majority, requests to those who have voted for a rival,
/// a leader's routine. Drawn, they hide the few that do. What stays is
/// - every message that changes its receiver, is lost by chance, or is of no class that votes and entries have, but for signs of life;
/// - the answers to a broadcast up to the one that brings something about, and all answers to a candidate that fails alone;
/// - of a candidate that loses beside a rival only the votes that it counts, or else one answer;
/// - of pre-votes that are asked for at once, only those of one node;
/// - of a ``LeaderSearch``, how the one that is found gets its majority, and how a node finds one that is in office;
/// - the requests of a candidate without a rival, a leader's first round, and the first that carries an entry; in a window, an empty round of
///   an earlier leader only where that falls right after it, or nothing else stays;
/// - the votes and acceptances that are lost while they are still needed, and all votes that die at a cut;
/// - what a round of a transaction fails to bring to a participant, and the votes for want of which its manager aborts;
/// - the news of the first decision on a single value that dies at a cut;
/// - among three nodes, what an election sends to a node that is down, and the answers to the first round of its winner;
/// - the answers that grant the lease which the headline is about;
/// - one round of a leader that leads on without a node that has crashed, with the answers of a majority at least, and that node's first exchange when it is back;
/// - whatever set one of these off.
struct Gist {
  /// A broadcast with its answers, as far as they stay.
  struct Exchange {
    var arrows: [Arrow]
    var from: Instant
    var to: Instant
  }

  /// The answer that stands for all those to a candidate that gets no vote.
  enum Refusal {
    case first
    /// That of the nearest of these lanes, if possible of one that is no candidate itself.
    case nearest(among: [NodeID])
    case omitted
  }

  /// By start.
  let arrows: [Arrow]
  /// By start.
  let exchanges: [Exchange]

  /// O(messages log messages + candidacies²); where nodes look for a leader, O(messages) more for each that joins one.
  ///
  /// - Parameter refusal: which answer stays of those to a candidate that gets no vote.
  /// - Parameter sparesGreetings: whether the empty first round of a leader that sends entries later is left out, but for what changes its receiver.
  init(of story: DrawnRun, refusal: Refusal = .first, sparesGreetings: Bool = false) {
    let links = Links(story, refusal: refusal)
    var kept = Set(story.arrows.filter(links.speaksForItself).map(\.message))
    let broadcasts = links.broadcasts.filter { !story.isInLull($0.start) }
    func isGreeting(_ arrow: Arrow) -> Bool {
      arrow.messageClass == .append && arrow.detail.isEmpty
        && broadcasts.contains {
          $0.messageClass == .append && $0.source == arrow.source && $0.term == arrow.term && !$0.detail.isEmpty
        }
    }
    let news = broadcasts.filter { !story.isSampleOfRounds($0) }
    kept.formUnion(news.filter { !sparesGreetings || !isGreeting($0) }.map(\.message))
    for (fan, answers) in links.answers { kept.formUnion(links.counted(answers, to: fan).map(\.message)) }
    if let (node, lease) = story.leaseOfHeadline {
      let round = NodeStep(node: node, at: lease.from)
      let grants = (links.answers[round] ?? []).sorted { $0.end < $1.end }.prefix(story.timeline.nodes.count / 2)
      kept.formUnion(grants.map(\.message))
    }
    kept.formUnion(links.aroundFallen.map(\.message))
    if !story.arrows.contains(where: { kept.contains($0.message) && !$0.isLost && $0.start >= story.from }) {
      kept.formUnion(broadcasts.map(\.message))
    }
    // Once a transaction is decided, only what tells a node so is news.
    if let transaction = story.facts.transaction,
      let decision = story.facts.decided.first(where: { $0.node != transaction.refuser })?.at
    {
      kept.subtract(
        story.arrows.filter { $0.end > decision && !$0.isLost && !links.causality.changesReceiver($0) }.map(\.message))
    }
    kept.formUnion(story.arrows.filter(story.isOverdue).map(\.message))
    kept.subtract(links.latecomers.map(\.message))
    kept.subtract(story.arrows.filter { story.isInLull(links.origin(of: $0).at) && !story.endsLead($0) }.map(\.message))
    // Causes come before their effects.
    for arrow in story.arrows.reversed() where kept.contains(arrow.message) {
      if let cause = links.causality.cause(of: arrow) { kept.insert(cause.message) }
    }
    kept.subtract((links.rivalPreVotes + links.betweenLosers).map(\.message))
    if let search = LeaderSearch(in: story, links.causality) {
      kept.subtract((search.canvass + search.stragglers(beside: kept)).map(\.message))
      kept.formUnion(search.endorsements.map(\.message))
    }
    // Of a part of a run, what its edges cut off would be a fragment; but nothing else says what goes on at the ends of a window.
    let first = story.keepsEnds && story.from == story.seen.begin ? .zero : story.from
    let last = story.bounds.count == 1 || story.keepsEnds && story.to == story.seen.end ? .never : story.to
    func isSpeck(_ arrow: Arrow) -> Bool {
      story.keepsEnds && (story.to - arrow.start) * 5 < arrow.landing - arrow.start
    }
    arrows = story.arrows.filter { kept.contains($0.message) && $0.start >= first && $0.end <= last && !isSpeck($0) }
    exchanges = Dictionary(grouping: arrows, by: links.origin).map { origin, arrows in
      let from = story.keepsEnds ? max(origin.at, story.from) : origin.at
      return Exchange(arrows: arrows, from: from, to: min(arrows.map(story.close).reduce(from, max), story.to))
    }.sorted { ($0.from, $0.arrows[0].message) < ($1.from, $1.arrows[0].message) }
  }
}

extension DrawnRun {
  /// Whether it is of an empty round of a node that has led since before a window, and does not fall right after it: that is the first
  /// only by the choice of the window.
  func isSampleOfRounds(_ arrow: Arrow) -> Bool {
    keepsEnds && arrow.messageClass == .append && arrow.detail.isEmpty
      && facts.leaderships.contains { $0.node == arrow.source && $0.term == arrow.term && $0.stretch.isEarlier }
      && !facts.outages.contains {
        $0.node == arrow.source && (arrow.start...(arrow.start + typicalLatency * 3)).contains($0.stretch.from)
      }
  }

  fileprivate func roleAtStart(of node: NodeID) -> Role? {
    nodeEvents[node]?.last { $0.kind == .state && $0.time <= from }?.role
  }

  /// Whether it is a vote that reaches the manager of a transaction after that has aborted for want of it.
  func isOverdue(_ arrow: Arrow) -> Bool {
    guard let transaction = facts.transaction, arrow.messageClass == .yes, arrow.target == transaction.manager,
      !arrow.isLost, !arrow.isDuplicate, arrow.end >= facts.decided.first?.at ?? .never,
      transaction.prepared.contains(where: { $0.node == arrow.source && $0.at == arrow.start })
    else { return false }
    return Episodes(of: facts).overdueVotes(in: transaction)?.nodes.contains(arrow.source) ?? false
  }
}

/// What the messages of a run have to do with each other, and with what its nodes do.
private struct Links {
  @Boxed private var story: DrawnRun
  private let refusal: Gist.Refusal
  let causality: Causality
  /// The steps in which a node asks for votes while a rival does, in the same term or at about the same time.
  private let contested: Set<NodeStep>
  /// The steps in which a node asks for the votes that elect it.
  private var winning: Set<NodeStep> = []
  /// By message: the round whose entries it repeats, or the inquiry that it belongs to.
  private var firstRounds: [Int: NodeStep] = [:]

  init(_ story: DrawnRun, refusal: Gist.Refusal) {
    (self.story, self.refusal) = (story, refusal)
    causality = Causality(story)
    var fans: Set<NodeStep> = []
    let asks = story.arrows.filter {
      $0.messageClass == .ask && $0.term.isKnown && $0.fate == .received
        && fans.insert($0.departure).inserted
    }
    let reach = story.typicalLatency * 2
    let rivals = asks.filter { ask in
      asks.contains {
        $0.source != ask.source && ($0.term == ask.term || max($0.start - ask.start, ask.start - $0.start) < reach)
      }
    }
    // Those who stand as a window begins have asked before it.
    let standing = story.keepsEnds ? story.nodes.filter { story.roleAtStart(of: $0) == .candidate } : []
    contested = Set(
      rivals.map(\.departure) + (standing.count > 1 ? standing : []).map { NodeStep(node: $0, at: story.from) })
    var latest: [NodeID: Arrow] = [:]
    for arrow in story.arrows where arrow.messageClass == .append && !arrow.detail.isEmpty {
      if let round = latest[arrow.source], round.detail == arrow.detail, round.term == arrow.term,
        arrow.start - round.start <= story.typicalLatency * 5
      {
        firstRounds[arrow.message] = round.departure
      } else if !arrow.isDoomed {
        latest[arrow.source] = arrow
      }
    }
    // Who joins a new leader a moment late is sent its first round then.
    for lead in story.facts.leaderships {
      let victory = NodeStep(node: lead.node, at: lead.stretch.from)
      guard let round = causality.sent[victory] else { continue }
      let later = story.arrows[story.arrows.partitioningIndex { $0.start > victory.at }...]
      for arrow in later.prefix(while: { $0.start <= victory.at + story.typicalLatency * 2 })
      where arrow.source == lead.node && arrow.type == round[0].type
        && causality.cause(of: arrow)?.source == arrow.target && !round.map(\.target).contains(arrow.target)
      {
        firstRounds[arrow.message] = victory
      }
    }
    for inquiry in LeaderSearch.inquiries(in: story, causality) {
      for arrow in inquiry { firstRounds[arrow.message] = inquiry[0].departure }
    }
    winning = Set(story.arrows.filter { $0.messageClass == .yes && causality.changesReceiver($0) }.map(origin))
  }

  /// The step in which it was sent or, of an answer, that in which its question was. A round that repeats the entries of one that is
  /// still under way belongs to that: the answers to both make the majority.
  func origin(of arrow: Arrow) -> NodeStep {
    let first = arrow.isAnswer ? causality.cause(of: arrow) ?? arrow : arrow
    // Some questions of a round have arrived before a window begins, and their answers count with the others.
    if story.keepsEnds, first.start < story.from {
      return NodeStep(node: first.isAnswer ? first.target : first.source, at: story.from)
    }
    return firstRounds[first.message] ?? first.departure
  }

  /// The answers that arrive or are still on their way, by the step of their questions.
  var answers: [NodeStep: [Arrow]] {
    Dictionary(grouping: story.arrows.filter { $0.isAnswer && !$0.isLost }, by: origin)
  }

  /// The requests and answers of ballots that begin when the value is decided, come to nothing and have no remark: they would cross the news of it.
  var latecomers: [Arrow] {
    let (decided, told) = (story.facts.decided, Set(story.caption.callouts.map(\.at)))
    guard story.dialect.capabilities.has(.decree), let decision = decided.first?.at,
      !story.facts.leaderships.contains(where: { $0.stretch.from > decision })
    else { return [] }
    let votes = story.arrows.filter { [.ask, .yes, .no].contains($0.messageClass) && origin(of: $0).at > decision }
    return Dictionary(grouping: votes, by: origin).values.filter { ballot in
      !ballot.contains { $0.isLostByChance || told.contains($0.start) || told.contains($0.end) }
    }.flatMap(\.self)
  }

  /// Where several ask at once whether they could win, the questions and answers of all but the next leader, or else the first; not
  /// what a remark tells of. Everybody may say yes to each, so that together they are all to all, and decide nothing.
  var rivalPreVotes: [Arrow] {
    let starts = story.facts.preCandidacies.map { NodeStep(node: $0.node, at: $0.start) }.filter(contested.contains)
    guard starts.count > 1 else { return [] }
    let reach = story.typicalLatency * 2
    func wins(_ step: NodeStep) -> Bool {
      story.facts.leaderships.contains {
        $0.node == step.node && (step.at...(step.at + reach * 4)).contains($0.stretch.from)
      }
    }
    let spared = Set(
      starts.filter { step in
        let rivals = starts.filter { ((step.at - reach)...(step.at + reach)).contains($0.at) }
        return (rivals.first(where: wins) ?? rivals.min { $0.at < $1.at }) != step
      })
    let told = Set(story.caption.callouts.map(\.at))
    return story.arrows.filter { spared.contains(origin(of: $0)) && !told.contains($0.end) && !story.endsLead($0) }
  }

  /// Among six nodes and more, what two that a third outbids ask and answer each other, unless that ends a ribbon.
  var betweenLosers: [Arrow] {
    guard story.timeline.nodes.count > 5, story.dialect.capabilities.settlesSingly, !story.isDuel else { return [] }
    let (reach, told) = (story.typicalLatency * 2, Set(story.caption.callouts.filter(\.tellsLoss).map(\.at)))
    let losing = contested.subtracting(winning).filter { step in
      winning.contains { ((step.at - reach)...(step.at + reach)).contains($0.at) && $0.node != step.node }
    }
    return story.arrows.filter { arrow in
      guard [.ask, .no].contains(arrow.messageClass), case let step = origin(of: arrow), losing.contains(step),
        !arrow.isLostByChance, !told.contains(arrow.end), !story.endsLead(arrow), !story.endsCandidacy(arrow)
      else { return false }
      let other = arrow.isAnswer ? arrow.source : arrow.target
      let isCounted = !arrow.isAnswer && causality.sent[arrow.arrival]?.contains { $0.messageClass == .yes } == true
      return !isCounted
        && losing.contains { $0.node == other && ((step.at - reach)...(step.at + reach)).contains($0.at) }
    }
  }

  /// The round that does without a crashed node, and its first exchange after that. Of an empty round among up to six nodes all
  /// answers, since a remark counts them; else those of a majority.
  var aroundFallen: [Arrow] {
    let (round, count) = (story.roundWithoutFallen, story.timeline.nodes.count)
    guard let first = round.first else { return story.reunionWithFallen }
    let answers = (answers[first.departure] ?? []).sorted { $0.end < $1.end }
    return round + answers.prefix(first.detail.isEmpty && count <= 6 ? count : count / 2) + story.reunionWithFallen
  }

  func speaksForItself(_ arrow: Arrow) -> Bool {
    if arrow.isDoomed {
      let isNeeded = arrow.fate != .lost(.down) || !winning.contains(origin(of: arrow))
      return arrow.messageClass == .yes && isNeeded || choosesUnheard(arrow)
        || story.leavesOutParticipant(arrow) || withholdsDecision(arrow)
    }
    // A request of a rival that loses matters where it ends a ribbon.
    if arrow.messageClass == .ask, !arrow.isLost, contested.contains(origin(of: arrow)),
      !winning.contains(origin(of: arrow))
    {
      return story.endsLead(arrow) || story.endsCandidacy(arrow)
    }
    if story.showsIncidents, arrow.messageClass == .append, story.isKeptWaiting(arrow) { return story.endsLead(arrow) }
    if story.showsIncidents, arrow.isLost, arrow.messageClass == .yes, story.findsElected(arrow) {
      return story.caption.callouts.contains { $0.tellsLoss && $0.at == arrow.end }
    }
    if story.isLostOnWayToFallen(arrow) {
      return story.caption.callouts.contains { $0.tellsLoss && $0.at == arrow.end }
    }
    if arrow.isLost || causality.changesReceiver(arrow) { return true }
    // What leaves of its own accord and changes nothing is a sign of life.
    let isPrompted = causality.cause(of: arrow) != nil || causality.changes.contains(arrow.departure)
    return isPrompted && arrow.fate != .onItsWay && !arrow.isAnswer && ![.ask, .append].contains(arrow.messageClass)
      && !isOldNews(arrow)
      && !isChatter(arrow)
  }

  /// Whether it is the news of the first decision on a single value, and dies at a cut: that is why its target does not know.
  private func withholdsDecision(_ arrow: Arrow) -> Bool {
    arrow.fate == .lost(.partition) && story.dialect.capabilities.has(.decree)
      && story.facts.decided.first.map { NodeStep(node: $0.node, at: $0.at) } == arrow.departure
  }

  /// Whether it is among the first acceptances of a proposal, before any decision: they choose a value though its proposer is gone.
  private func choosesUnheard(_ arrow: Arrow) -> Bool {
    guard arrow.messageClass == .ok, arrow.fate == .lost(.down), story.dialect.capabilities.has(.decree),
      arrow.end < story.facts.decided.first?.at ?? .never
    else { return false }
    return story.arrows.lazy.filter { $0.messageClass == .ok && $0.term == arrow.term }
      .prefix(story.timeline.nodes.count / 2).contains(arrow)
  }

  /// Whether it is of a broadcast that changes nobody, and leaves beside a request for votes or comes from a node that never leads.
  private func isChatter(_ arrow: Arrow) -> Bool {
    let together = causality.sent[arrow.departure] ?? []
    let fan = together.filter { $0.type == arrow.type }
    guard fan.count > 2, story.facts.transaction == nil, !fan.contains(where: causality.changesReceiver) else {
      return false
    }
    return together.contains { $0.messageClass == .ask }
      || !story.facts.leaderships.contains { $0.node == arrow.source }
  }

  /// Whether it only passes on what has just come, or says again what its target has just been told by the same node, or has acted on.
  private func isOldNews(_ arrow: Arrow) -> Bool {
    if causality.changes.contains(arrow.departure) { return false }
    let since = story.arrows.partitioningIndex { $0.start >= arrow.start - story.typicalLatency * 5 }
    return causality.cause(of: arrow)?.type == arrow.type
      || story.arrows[since...].prefix { $0.start < arrow.start }.contains {
        ($0.target, $0.type, $0.term) == (arrow.target, arrow.type, arrow.term)
          && ($0.source == arrow.source ? !$0.isLost : causality.changesReceiver($0) && $0.end < arrow.end)
      }
  }

  /// Those of the answers to one broadcast that its sender has counted.
  func counted(_ answers: [Arrow], to fan: NodeStep) -> [Arrow] {
    // Votes for a candidacy that is over as a window begins count for nothing.
    let isOver =
      story.keepsEnds && fan.at == story.from && [.follower, .leader].contains(story.roleAtStart(of: fan.node))
    let answers = isOver ? answers.filter { $0.messageClass == .ok } : answers
    let consents = answers.filter { $0.messageClass != .no }
    guard let last = consents.filter(causality.changesReceiver).map(\.end).max() else {
      if contested.contains(fan) { return counted(inVain: answers, to: fan) }
      if story.isGistOfThree, story.isVictory(fan) { return answers.filter { $0.messageClass == .ok } }
      return answers.filter { $0.messageClass == .yes || causality.cause(of: $0)?.messageClass == .ask }
    }
    // A remark may name a vote that comes too late.
    let remarks = story.caption.callouts.filter { $0.at == last }.map(\.text.plain)
    // Who acknowledges two rounds counts once.
    var senders: Set<NodeID> = []
    let distinct = consents.sorted { ($0.end, $0.message) < ($1.end, $1.message) }.filter {
      senders.insert($0.source).inserted || $0.messageClass != .ok || causality.changesReceiver($0)
    }
    return distinct.filter { answer in
      answer.end <= last || remarks.contains { $0.contains(" \(story.timeline.name(answer.source))’") }
    }
  }

  /// Of the answers to a candidate that loses beside a rival, each yes that comes while it stands; without any, one answer. Of the nearest
  /// lane only the request, where the answer comes too late to matter and is no prompt refusal.
  private func counted(inVain answers: [Arrow], to fan: NodeStep) -> [Arrow] {
    let end = story.nodeEvents[fan.node]?.first { $0.kind == .state && $0.time > fan.at }?.time ?? .never
    let votes = answers.filter { $0.messageClass == .yes && $0.end < end }
    guard votes.isEmpty else { return votes }
    // The request of a candidacy that has neither a ribbon nor a remark would seem to be another's, passed on.
    let isTold = story.caption.callouts.contains { $0.at == fan.at && $0.node == fan.node }
    if !isTold, end - fan.at < Elapsed(microseconds: story.typicalLatency.microseconds / 4) { return [] }
    var lanes: [NodeID] = []
    switch refusal {
    case .omitted: return []
    case .nearest(let order): lanes = order
    case .first: break
    }
    func rank(_ answer: Arrow) -> (Int, Instant, Int) {
      guard let from = lanes.firstIndex(of: answer.source), let to = lanes.firstIndex(of: fan.node) else {
        return (2 * lanes.count, answer.end, answer.message)
      }
      let isRival = contested.contains { $0.node == answer.source }
      return (2 * abs(from - to) + (isRival ? 1 : 0), answer.end, answer.message)
    }
    guard let answer = answers.min(by: { rank($0) < rank($1) }) else { return [] }
    let isSeen =
      lanes.isEmpty || answer.end < end || answer.messageClass == .no && answer.end < end + story.typicalLatency
    return [isSeen ? answer : causality.cause(of: answer) ?? answer]
  }

  /// The requests of candidates without rivals, and the rounds in which a leader says something for the first time. What goes to a node
  /// that is down is among them only in ``DrawnRun/isGistOfThree``.
  var broadcasts: [Arrow] {
    struct Saying: Hashable {
      var source: NodeID
      var term: Term
      var detail: String
    }
    var first: [Saying: Instant] = [:]
    let laden = story.arrows.filter { $0.messageClass == .append && !$0.detail.isEmpty }
    return story.arrows.filter { arrow in
      let isOfElection = arrow.messageClass == .ask || story.isVictory(arrow.departure)
      guard arrow.fate != .lost(.down) || story.isGistOfThree && isOfElection else { return false }
      if arrow.messageClass == .ask { return !contested.contains(origin(of: arrow)) }
      // What is left of a round at the edge of a window does not show one.
      guard arrow.messageClass == .append, !story.keepsEnds || arrow.start >= story.from else { return false }
      // The last round of a leader that is deposed as it wakes would come out of the pill of the next term.
      if story.leavesLaterTerm(arrow) { return false }
      // Entries that leave of their own accord have been sent before the window.
      if story.keepsEnds, !arrow.detail.isEmpty, !causality.changes.contains(arrow.departure) { return false }
      let (saying, empty) = (
        Saying(source: arrow.source, term: arrow.term, detail: arrow.detail),
        Saying(source: arrow.source, term: arrow.term, detail: "")
      )
      // A round with entries does what an empty one would, also one that has just left.
      for said in [saying, empty] where first[said] == nil { first[said] = arrow.start }
      guard first[saying] == arrow.start, saying == empty else { return first[saying] == arrow.start }
      let soon = arrow.start...(arrow.start + story.typicalLatency)
      return !laden.contains { $0.source == arrow.source && soon.contains($0.start) }
    }
  }
}
