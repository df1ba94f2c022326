import Dialects
import Facts
import Telling
import Timelines

/// The key messages of a simulated run of any protocol: those that bring about what its remarks tell.
///
/// A ``Gist`` knows what votes and entries are for. This knows only which message sets off which, and is for the lines that would be a
/// tangle without one.
struct CausalChains {
  @Boxed private(set) var story: DrawnRun
  let causality: Causality
  /// The steps that name their own evidence.
  private let accusations: Set<NodeStep>
  /// By target.
  private let arrivals: [NodeID: [Arrow]]
  /// By ``Arrow/phase``: the steps in which a node sends that to nearly all, in no order.
  private var broadcasts: [String: [NodeStep]] = [:]

  /// In latencies: how far back a chain is followed.
  static let reach: Int64 = 8
  /// So many lines fill a plot. For what a remark tells, or a client or a timer sets off, it takes twice as many.
  static let crowd = 24
  /// So many lanes show a broadcast as one.
  private static let leastCast = 5

  /// Whether a picture of the run may do with them.
  static func apply(to story: DrawnRun) -> Bool {
    story.sparesCrowds && !story.showsGist && (4...12).contains(story.nodes.count)
  }

  /// O(messages + other events).
  init(in story: DrawnRun) {
    (self.story, causality) = (story, Causality(story))
    accusations = Set(story.accounts.filter { !$0.evidence.isEmpty }.map(\.step))
    arrivals = Dictionary(grouping: story.arrows.filter { $0.fate == .received }, by: \.target)
    for (step, arrows) in causality.sent {
      for (phase, fan) in Dictionary(grouping: arrows, by: \.phase) where fan.count >= story.nodes.count - 2 {
        broadcasts[phase, default: []].append(step)
      }
    }
  }

  // MARK: Chains

  /// The step of which a remark tells; nil for one on a fault, which no message brings about.
  func step(of callout: Callout) -> NodeStep? {
    guard !story.isFault(at: callout.at), !callout.tellsLoss else { return nil }
    // One on all nodes stands where the last of them decides, or the last replica catches up after a fault; a conflict would be the greater news.
    let catchesUp = story.facts.replication?.conflicts.isEmpty == true && callout.at > story.firstFault ?? .never
    let learners = catchesUp ? story.localEvents : []
    let node =
      callout.node ?? story.facts.decided.first { $0.at == callout.at }?.node
      ?? learners.last { $0.event.kind == .learn && $0.event.time == callout.at }?.event.node
    return node.map { NodeStep(node: $0, at: callout.at) }
  }

  /// The steps of which remarks tell, the weightiest first.
  var toldSteps: [NodeStep] { story.toldByWeight.compactMap(step) }

  /// Where all tell all, the node that stands for the others: what a second one hears would cross all that this one does. It is
  /// honest, and that which the remarks follow through its phases, if they follow one.
  var witness: NodeID? {
    let (steps, followed) = (toldSteps.filter { !story.isLiar($0.node) }, story.facts.gatherings.last?.node)
    return (steps.filter { $0.node == followed } + steps).first { step in
      let isByTimer = causality.cause(of: step) == nil && outcomes.contains(step)
      return (isByTimer ? heard(before: step).last : causality.cause(of: step)).map(round)?.isEmpty == false
    }?.node
  }

  /// The ``witness``, where it gets three of these lines or more, and no other node gets more.
  func witness(of lines: [Arrow]) -> NodeID? {
    let counts = Dictionary(grouping: lines, by: \.target).mapValues(\.count)
    return witness.flatMap { counts[$0] ?? 0 >= counts.values.reduce(3, max) ? $0 : nil }
  }

  /// What leaves in a step, without copies, and unless all tell all the same and nobody lies in that.
  func sequel(of step: NodeStep) -> [Arrow] {
    (causality.sent[step] ?? []).filter { !$0.isDuplicate && ($0.isTelling || $0.lie != nil || round(of: $0).isEmpty) }
  }

  /// The messages that bring a step about, in order of sending: the one that sets it off, those that its node has counted with that,
  /// and in the same way what has brought about each of these. Of rounds in which all tell all, only what this one node hears. Of a
  /// timeout, what the node has waited for in vain, and the message with which it began to wait.
  func chain(to step: NodeStep) -> [Arrow] {
    let (timeouts, cause) = (story.timeouts(before: step), causality.cause(of: step))
    let waited = timeouts.suffix(1).flatMap { lastLinks(to: $0.setting) } + timeouts.flatMap(unanswered)
    // A timer that runs from the start only says when the node goes by all that it has heard.
    let heard =
      cause == nil && timeouts.contains { $0.setting.at > .zero } ? [] : links(to: step) + (cause.map(hearsay) ?? [])
    let reported = heard.filter { round(of: $0).isEmpty }.compactMap(story.source(ofReport:))
    return Array(Set(waited + heard + reported)).inOrderOfSending
  }

  /// What leaves as a timer is set and has not arrived when that runs out; or is passed on, and then has not.
  private func unanswered(during timeout: Timeout) -> [Arrow] {
    func isMissing(_ arrow: Arrow) -> Bool { arrow.isLost || arrow.end > timeout.expiry.at }
    return (causality.sent[timeout.setting] ?? []).filter { !$0.isDuplicate }.flatMap { arrow in
      if isMissing(arrow) { return [arrow] }
      let missing = (causality.sent[arrow.arrival] ?? []).filter(isMissing)
      return missing.isEmpty || causality.changesReceiver(arrow) ? [] : [arrow] + missing
    }
  }

  /// Where news ride on routine messages: the first that has brought them to the sender of this one, and so on back to their source.
  private func hearsay(behind last: Arrow) -> [Arrow] {
    guard last.isRoutine, last.saysDetail, !last.detail.isEmpty, !story.facts.tellsOfDecisions else { return [] }
    return Array(
      sequence(first: last) { arrow in
        arrivals[arrow.source]?.filter { $0.detail == arrow.detail && $0.end <= arrow.start }.min { $0.end < $1.end }
      }.prefix(story.nodes.count))
  }

  private func links(to step: NodeStep) -> [Arrow] {
    let earliest = step.at - story.typicalLatency * Self.reach
    var open = (causality.cause(of: step).map(counted) ?? awaited(by: step)) + overtakers(at: step)
    // Where coins are tossed one round is like the other, and one stands for all.
    let term = story.coins == nil ? nil : open.first?.term
    var chain: Set<Arrow> = []
    while let arrow = open.popLast() {
      guard arrow.end >= earliest, arrow.term == term ?? arrow.term, chain.insert(arrow).inserted else { continue }
      // The node counts its own part in such a round too.
      let own = round(of: arrow).filter { $0.node == step.node && $0.at < step.at }
      for cause in ([arrow.departure] + own).compactMap(causality.cause) {
        if cause.target == step.node || round(of: cause).isEmpty { open += counted(with: cause) }
      }
    }
    return Array(chain)
  }

  /// Of a commit that a message of an earlier phase sets off: the acknowledgements that have come before that.
  private func overtakers(at step: NodeStep) -> [Arrow] {
    guard let cause = causality.cause(of: step), cause.messageClass == .ask,
      story.facts.commitments.contains(where: { $0.node == step.node && $0.at == step.at })
    else { return [] }
    return heard(before: step).last { $0.messageClass == .ok && $0.term == cause.term }.map(counted) ?? []
  }

  /// Where it is one of those that all tell all, the steps in which they do; else none.
  func round(of arrow: Arrow) -> [NodeStep] {
    let reach = story.typicalLatency * 3
    let steps = (broadcasts[arrow.phase] ?? []).filter { arrow.start - reach < $0.at && $0.at < arrow.start + reach }
    return steps.contains(arrow.departure) && Set(steps.map(\.node)).count * 2 > story.nodes.count ? steps : []
  }

  /// The message that sets a step off and, of an answer, its question.
  private func lastLinks(to step: NodeStep) -> [Arrow] { causality.cause(of: step).map(withQuestion) ?? [] }

  private func withQuestion(_ arrow: Arrow) -> [Arrow] {
    let question = causality.cause(of: arrow).flatMap { arrow.isAnswer && $0.source == arrow.target ? $0 : nil }
    return [question, arrow].compactMap(\.self)
  }

  /// A message, and the first like it from each other node that has come before it in the same round.
  private func counted(with last: Arrow) -> [Arrow] {
    guard ![.append, .gossip, .client].contains(last.messageClass), !accusations.contains(last.arrival) else {
      return [last]
    }
    func question(of arrow: Arrow) -> NodeStep? {
      causality.cause(of: arrow).flatMap { $0.source == arrow.target ? $0.departure : nil }
    }
    let asked = last.isAnswer ? question(of: last) : nil
    var senders: Set = [last.source]
    return [last]
      + (arrivals[last.target] ?? []).filter { arrow in
        // Before it tosses a coin or decides, a node counts yes and no together.
        let isAlike = story.coins == nil ? arrow.type == last.type : arrow.phase == last.phase
        guard isAlike, arrow.term == last.term, arrow.end <= last.end else { return false }
        // What it has answered at once, it has not collected.
        if causality.sent[arrow.arrival]?.allSatisfy({ $0.target == arrow.source }) == true { return false }
        let isOfRound = asked != nil && question(of: arrow) == asked || last.end - arrow.end < story.typicalLatency * 3
        return isOfRound && senders.insert(arrow.source).inserted
      }
  }

  /// Of a step by a timer: all that its node has heard, where it decides; else the latest of its own requests, or of those on its behalf, that
  /// have not arrived by then.
  private func awaited(by step: NodeStep) -> [Arrow] {
    let kinds = (story.nodeEvents[step.node] ?? []).filter { $0.time == step.at }.map(\.kind)
    if kinds.contains(.request) { return [] }
    if kinds.contains(.decide) { return heard(before: step) }
    func author(of arrow: Arrow) -> NodeID {
      guard let cause = causality.cause(of: arrow), !cause.isAnswer, !causality.changesReceiver(cause) else {
        return arrow.source
      }
      return cause.source
    }
    let missing = story.arrows.filter { arrow in
      arrow.start < step.at - story.typicalLatency && (arrow.isLost || arrow.end > step.at)
        && !arrow.isAnswer && !arrow.isDuplicate && author(of: arrow) == step.node
    }
    return missing.filter { missing[missing.count - 1].start - $0.start < story.typicalLatency * 2 }
  }

  private func heard(before step: NodeStep) -> [Arrow] {
    (arrivals[step.node] ?? []).filter { $0.end <= step.at && !$0.isDuplicate }
  }

  // MARK: Choosing

  /// As many of `arrows` as can be followed on `lanes`, in their order; nil where all can, or hardly any would be left.
  ///
  /// What goes wrong and the chain of the weightiest remark always stay. Then come, as far as they make few ``Knots``: the chains of
  /// the other remarks, what is sent in these steps, the chains of all other changes, and one line of what each of those sends.
  func untangling(_ arrows: [Arrow], on lanes: [NodeID]) -> [Arrow]? {
    var choice = Choice(knots: Knots(on: lanes, of: story), left: Set(arrows))
    guard choice.knots.areMany(among: arrows) || lanes.count > 5 && 2 * arrows.count > 3 * Self.crowd else {
      return nil
    }
    func nearestFirst(_ step: NodeStep) -> [Arrow] {
      let sent = sequel(of: step).filter { !$0.isDoomed }
      // What leaves beside a request and has no class is upkeep that the same timer sets off.
      let all = sent.contains { $0.messageClass == .ask } ? sent.filter { $0.messageClass != .other } : sent
      // Two broadcasts of one step that look alike would be one fan of twice the lines: the first stands for both.
      let lines = all.filter { line in
        line.isTelling
          || all.first { $0.target == line.target && $0.messageClass == line.messageClass }?.type == line.type
      }
      return lines.sorted { abs(lanes.way(of: $0)) < abs(lanes.way(of: $1)) }
    }
    let told = toldSteps
    let witness = witness
    func isWitness(_ step: NodeStep) -> Bool {
      guard step.node != witness, let cause = causality.cause(of: step), !round(of: cause).isEmpty else { return true }
      // Rounds that the first witness has no part in have their own.
      let isOfOwnRound = !told.contains { $0.node == witness && $0.at > step.at - story.typicalLatency * 2 }
      let isFirst = told.first { causality.cause(of: $0)?.type == cause.type } == step
      return counted(with: cause).count == 1 || isOfOwnRound && isFirst
    }
    // Of a lie that is told to all alike, what the witness hears is enough where the rest would cross its lines.
    let wrongs = wrongs(among: arrows, told: told)
    let repeated = wrongs.filter { lie in
      lie.lie != nil && !lie.isTelling && !lie.isLost && !told.contains { $0.node == lie.target }
        && wrongs.contains {
          $0.departure == lie.departure && $0.detail == lie.detail && told.map(\.node).contains($0.target)
        }
    }
    for arrow in wrongs where !repeated.contains(arrow) { choice.offer(withQuestion(arrow)) }
    for step in told where isWitness(step) { choice.offer(named(in: step, on: lanes)) }
    for step in told {
      if step == told.first, !story.isLiar(step.node) || isWitness(step) { choice.offer(chain(to: step)) }
      guard isWitness(step) else { continue }
      choice.offer(chain(to: step), knotsEach: 1, upTo: 2 * Self.crowd)
      choice.offer(lastLinks(to: step), knotsEach: 3)
    }
    // With too few of its lines a plot would have to draw them all.
    for step in told where choice.kept.count < 3 && isWitness(step) { choice.offer(chain(to: step)) }
    for step in outcomes where step.node == witness {
      choice.offer(chain(to: step), knotsEach: 2, upTo: 2 * Self.crowd)
    }
    for arrow in repeated { choice.offer([arrow], knotsEach: 0) }
    // Of a broadcast that is drawn, the line to the node which the picture is about is not missing.
    for arrow in told.prefix(1).flatMap(heard) where choice.hasLine(from: arrow.departure) && round(of: arrow).isEmpty {
      choice.offer([arrow], knotsEach: 3, upTo: Self.crowd)
    }
    for arrow in told.flatMap(nearestFirst) where !choice.knots.merges(arrow, with: choice.kept) {
      choice.offer([arrow], knotsEach: choice.hasLine(from: arrow.departure) ? 0 : 2, upTo: 2 * Self.crowd)
    }
    let changes = visibleChanges
    for step in changes {
      guard let cause = causality.cause(of: step), !choice.knots.merges(cause, with: choice.kept), isWitness(step)
      else { continue }
      // One more line of a fan may cross others; a tale of its own may not.
      choice.offer(chain(to: step), knotsEach: choice.hasLine(from: cause.departure) ? 2 : 0, upTo: Self.crowd)
    }
    for step in changes where !choice.hasLine(from: step) {
      let cause = causality.cause(of: step)
      guard cause.map(choice.kept.contains) ?? !story.isFault(at: step.at) else { continue }
      choice.offer(
        Array(nearestFirst(step).prefix(1)), knotsEach: cause == nil ? 3 : 0, upTo: (cause == nil ? 2 : 1) * Self.crowd)
    }
    complete(&choice)
    if let line = StoppedLines(among: choice.left, on: lanes, of: story).first(beside: choice.kept) {
      choice.offer([line], knotsEach: 3)
    }
    if story.keepsEnds { goOn(&choice, to: changes) }
    choice.left.formUnion(choice.kept.filter(isSurplus))
    return choice.kept.count < 3 || choice.left.isEmpty ? nil : arrows.filter { !choice.left.contains($0) }
  }

  /// One message that arrives, of each broadcast that has only losses among `lines` and would seem to reach nobody.
  func survivors(beside lines: [Arrow]) -> [Arrow] {
    Set(lines.filter(\.isLost).map(\.departure)).compactMap { step in
      let heard = sequel(of: step).filter { $0.fate == .received }
      return heard.contains(where: lines.contains) ? nil : heard.first { !$0.isRoutine || !story.facts.hasRoles }
    }.inOrderOfSending
  }

  /// Adds what drawn messages set off after the last remark of a window: the remark on that lies beyond its end.
  private func goOn(_ choice: inout Choice, to changes: [NodeStep]) {
    let last = story.told.last?.at ?? story.from
    for arrow in changes.compactMap(causality.cause) where arrow.start > last && round(of: arrow).isEmpty {
      guard causality.cause(of: arrow).map(choice.kept.contains) == true else { continue }
      choice.offer([arrow], knotsEach: 3, upTo: 2 * Self.crowd)
    }
  }

  /// Adds what broadcasts lack, but for those of all to all.
  private func complete(_ choice: inout Choice) {
    // A question that all leave open would seem to be what goes wrong.
    for asked in choice.kept.filter({ round(of: $0).isEmpty }).map(\.departure) {
      let heard = choice.kept.filter { $0.departure == asked && $0.fate == .received }
      let answers = heard.flatMap { causality.sent[$0.arrival] ?? [] }.filter {
        $0.isAnswer && $0.target == asked.node && $0.fate == .received && !$0.isRoutine && !$0.isDuplicate
      }
      if !answers.contains(where: choice.kept.contains) { choice.offer(answers, knotsEach: 3, upTo: 2 * Self.crowd) }
    }
    // A broadcast that lacks only a few of its lines would seem to pass those nodes over.
    for first in choice.kept where round(of: first).isEmpty {
      let fan = sequel(of: first.departure).filter { $0.type == first.type && !$0.isDoomed }
      let missing = fan.filter(choice.left.contains)
      if missing.count * 3 <= fan.count { choice.offer(missing, knotsEach: 4) }
    }
  }

  /// The steps that change a lane or leave a sign on it, in order; without accusations, rounds with coins, and what every message leaves.
  var visibleChanges: [NodeStep] {
    var kinds: [EventKind] = [.decide, .detect, .request, .response, .learn, .violation, .restart, .membership]
    if story.coins == nil { kinds.append(.state) }
    let steps =
      story.localEvents.filter { kinds.contains($0.event.kind) }.map(\.event.step)
      + story.facts.milestones.filter { story.isMarked($0) && !story.dialect.milestones[$0.rank].isReading }
      .map { NodeStep(node: $0.node, at: $0.at) }
    return causality.changes.intersection(steps).subtracting(accusations).sorted { ($0.at, $0.node) < ($1.at, $1.node) }
  }

  /// The steps in which nodes decide, in order.
  private var outcomes: [NodeStep] {
    story.facts.decided.filter { story.contains($0.at) }.map { NodeStep(node: $0.node, at: $0.at) }
  }

  /// The chains of the remarks and what goes wrong, where most of `arrows` have nothing to do with either; else nil.
  func withoutBystanding(_ arrows: [Arrow]) -> [Arrow]? {
    let steps = story.told.compactMap(step)
    let told = Set(steps.flatMap { chain(to: $0) + sequel(of: $0) })
    let kept = arrows.filter { told.contains($0) || $0.isLost || $0.lie != nil || $0.isTelling }
    return arrows.contains(where: told.contains) && 2 * kept.count < arrows.count ? kept : nil
  }

  /// Of many lanes, the few on which the remarks come about and things go wrong, filled up with their neighbours; nil where that spares
  /// fewer than three, or where a cut or a liar parts the nodes.
  ///
  /// On the others the same happens again, with no room for the lines that would say why.
  func cast(among lanes: [NodeID]) -> [NodeID]? {
    guard story.facts.cuts.isEmpty, story.facts.liars.isEmpty else { return nil }
    let told = toldSteps
    let lines = told.flatMap(chain) + wrongs(among: story.arrows, told: told)
    let singular: [EventKind] = [.request, .response, .crash, .restart, .pause, .resume, .violation]
    let events = story.localEvents.map(\.event).filter { singular.contains($0.kind) }
    let needed = Set(
      lines.flatMap { [$0.source, $0.target] } + story.told.compactMap(\.node) + told.map(\.node) + events.map(\.node)
        + story.facts.notes.compactMap(\.node) + story.facts.leaderships.map(\.node))
    let places = lanes.indices.filter { needed.contains(lanes[$0]) }
    func distance(_ place: Int) -> Int { places.map { abs($0 - place) }.min() ?? 0 }
    let nearest = lanes.indices.sorted { (distance($0), $0) < (distance($1), $1) }
    let kept = nearest.prefix(max(places.count, Self.leastCast))
    return !lines.isEmpty && kept.count + 3 <= lanes.count ? kept.sorted().map { lanes[$0] } : nil
  }

  /// Where a remark counts what a node has gathered: all of that, and what the node sends then to the lanes beside it.
  private func named(in step: NodeStep, on lanes: [NodeID]) -> [Arrow] {
    guard let gathering = story.facts.gatherings.first(where: { $0.node == step.node && $0.at == step.at }) else {
      return []
    }
    let sent = (gathering.next == nil ? [] : causality.sent[step] ?? []).filter { !$0.isDuplicate }
    let beside = sent.filter { abs(lanes.way(of: $0)) == 1 }
    let timely = beside.filter { !isTooLate($0) }
    return heard(before: step).filter { gathering.messages.contains(MessageID($0.message)) }
      + (timely.isEmpty ? beside.sorted { $0.end < $1.end }.prefix(1) : timely[...])
  }

  /// Whether its receiver has decided before it arrives.
  private func isTooLate(_ arrow: Arrow) -> Bool {
    story.facts.decided.contains { $0.node == arrow.target && $0.at < arrow.end }
  }

  /// Among six nodes and more, whether it is an acknowledgement that comes after the decision: it would lie on those that bring that about.
  func isSurplus(_ arrow: Arrow) -> Bool {
    guard story.nodes.count > 5, arrow.messageClass == .ok, arrow.fate == .received, arrow.lie == nil,
      !causality.changesReceiver(arrow),
      causality.sent[arrow.arrival] == nil, let question = causality.cause(of: arrow), question.source == arrow.target
    else { return false }
    return story.facts.decided.contains { $0.node == arrow.target && question.start < $0.at && $0.at < arrow.end }
  }

  /// Losses by chance or with a remark, and lies, but no flood; of each step in which a node equivocates two messages that differ; and the evidence that a remark cites.
  private func wrongs(among arrows: [Arrow], told: [NodeStep]) -> [Arrow] {
    let cited = story.accounts.filter { told.contains($0.step) }.flatMap(\.evidence)
    var steps: Set<NodeStep> = []
    let pairs = story.facts.equivocations.filter { steps.insert(NodeStep(node: $0.liar, at: $0.at)).inserted }.flatMap(
      \.pair)
    let telling = Set(pairs + cited)
    return arrows.filter {
      $0.isLostByChance || story.isToldLost($0)
        || ($0.isTelling ? telling.contains(MessageID($0.message)) : $0.lie != nil && $0.lie != .flood)
    }
  }
}

extension Arrow {
  /// What the broadcasts of one round have in common: their type, but that a yes and a no are two answers to one question.
  fileprivate var phase: String { messageClass == .yes || messageClass == .no ? "" : type }
}

/// The lines that a plot has taken so far.
private struct Choice {
  let knots: Knots
  var left: Set<Arrow>
  var kept: [Arrow] = []

  /// Takes all of them or none: half of a quorum would seem to be enough.
  mutating func offer(_ arrows: [Arrow], knotsEach: Int? = nil, upTo most: Int = .max) {
    let new = arrows.filter(left.contains)
    guard kept.count + new.count <= most else { return }
    if let knotsEach, knots.count(of: new, beside: kept) > knotsEach * new.count { return }
    kept += new
    left.subtract(new)
  }

  func hasLine(from step: NodeStep) -> Bool { kept.contains { $0.departure == step } }

}
