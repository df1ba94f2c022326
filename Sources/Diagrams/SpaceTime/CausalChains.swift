import Facts
import Telling
import Timelines

/// The key messages of a simulated run of any protocol: those that bring about what its remarks tell.
///
/// A ``Gist`` knows what votes and entries are for. This knows only which message sets off which, and is for the lines that would be a
/// tangle without one.
struct CausalChains {
  @Boxed private var story: DrawnRun
  private let causality: Causality
  /// The steps that name their own evidence.
  private let accusations: Set<NodeStep>
  /// By target.
  private let arrivals: [NodeID: [Arrow]]
  /// By type: the steps in which a node sends that to nearly all, in no order.
  private var broadcasts: [String: [NodeStep]] = [:]

  /// In latencies: how far back a chain is followed.
  static let reach: Int64 = 8
  /// So many lines fill a plot. For what a remark tells, or a client or a timer sets off, it takes twice as many.
  static let crowd = 24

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
      for (type, fan) in Dictionary(grouping: arrows, by: \.type) where fan.count >= story.nodes.count - 2 {
        broadcasts[type, default: []].append(step)
      }
    }
  }

  // MARK: Chains

  /// The step of which a remark tells; nil for one on a fault, which no message brings about.
  func step(of callout: Callout) -> NodeStep? {
    guard !story.isFault(at: callout.at), !callout.tellsLoss else { return nil }
    return callout.node.map { NodeStep(node: $0, at: callout.at) }
  }

  /// What leaves in a step, without copies, and unless all tell all the same and nobody lies in that.
  func sequel(of step: NodeStep) -> [Arrow] {
    (causality.sent[step] ?? []).filter { !$0.isDuplicate && ($0.isTelling || $0.lie != nil || round(of: $0).isEmpty) }
  }

  /// The messages that bring a step about, in order of sending: the one that sets it off, those that its node has counted with that,
  /// and in the same way what has brought about each of these. Of rounds in which all tell all, only what this one node hears.
  func chain(to step: NodeStep) -> [Arrow] {
    let earliest = step.at - story.typicalLatency * Self.reach
    var open = causality.cause(of: step).map(counted) ?? awaited(by: step)
    var chain: Set<Arrow> = []
    while let arrow = open.popLast() {
      guard arrow.end >= earliest, chain.insert(arrow).inserted else { continue }
      // The node counts its own part in such a round too.
      let own = round(of: arrow).filter { $0.node == step.node && $0.at < step.at }
      for cause in ([arrow.departure] + own).compactMap(causality.cause) {
        if cause.target == step.node || round(of: cause).isEmpty { open += counted(with: cause) }
      }
    }
    return Array(chain).inOrderOfSending
  }

  /// Where it is one of those that all tell all, the steps in which they do; else none.
  private func round(of arrow: Arrow) -> [NodeStep] {
    let reach = story.typicalLatency * 3
    let steps = (broadcasts[arrow.type] ?? []).filter { arrow.start - reach < $0.at && $0.at < arrow.start + reach }
    return steps.contains(arrow.departure) && Set(steps.map(\.node)).count * 2 > story.nodes.count ? steps : []
  }

  /// The message that sets a step off and, of an answer, its question.
  private func lastLinks(to step: NodeStep) -> [Arrow] { causality.cause(of: step).map(withQuestion) ?? [] }

  private func withQuestion(_ arrow: Arrow) -> [Arrow] {
    [arrow.isAnswer ? causality.cause(of: arrow) : nil, arrow].compactMap(\.self)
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
        guard arrow.type == last.type, arrow.term == last.term, arrow.end <= last.end else { return false }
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
    guard choice.knots.areMany(among: arrows) else { return nil }
    func nearestFirst(_ step: NodeStep) -> [Arrow] {
      let lines = sequel(of: step).filter { !$0.isDoomed }
      return lines.sorted { abs(lanes.way(of: $0)) < abs(lanes.way(of: $1)) }
    }
    let told = story.told.sorted { story.weight(of: $0) > story.weight(of: $1) }.compactMap(step)
    for arrow in wrongs(among: arrows, told: told) { choice.offer(withQuestion(arrow)) }
    for step in told { choice.offer(named(in: step, on: lanes)) }
    for step in told {
      if step == told.first { choice.offer(chain(to: step)) }
      choice.offer(chain(to: step), knotsEach: 1, upTo: 2 * Self.crowd)
      choice.offer(lastLinks(to: step), knotsEach: 3)
    }
    // Of a broadcast that is drawn, the line to the node which the picture is about is not missing.
    for arrow in told.prefix(1).flatMap(heard) where choice.hasLine(from: arrow.departure) && round(of: arrow).isEmpty {
      choice.offer([arrow], knotsEach: 3, upTo: Self.crowd)
    }
    for arrow in told.flatMap(nearestFirst) where !choice.knots.merges(arrow, with: choice.kept) {
      choice.offer([arrow], knotsEach: choice.hasLine(from: arrow.departure) ? 0 : 2, upTo: 2 * Self.crowd)
    }
    let changes = causality.changes.subtracting(accusations).sorted { ($0.at, $0.node) < ($1.at, $1.node) }
    for step in changes {
      guard let cause = causality.cause(of: step), !choice.knots.merges(cause, with: choice.kept) else { continue }
      choice.offer(chain(to: step), knotsEach: 1, upTo: Self.crowd)
    }
    for step in changes where !choice.hasLine(from: step) {
      let cause = causality.cause(of: step)
      guard cause.map(choice.kept.contains) ?? !story.isFault(at: step.at) else { continue }
      choice.offer(Array(nearestFirst(step).prefix(1)), knotsEach: 1, upTo: (cause == nil ? 2 : 1) * Self.crowd)
    }
    return choice.kept.count < 3 || choice.left.isEmpty ? nil : arrows.filter { !choice.left.contains($0) }
  }

  /// Where a remark counts what a node has gathered: all of that, and what the node sends then to the lanes beside it.
  private func named(in step: NodeStep, on lanes: [NodeID]) -> [Arrow] {
    guard let gathering = story.facts.gatherings.first(where: { $0.node == step.node && $0.at == step.at }) else {
      return []
    }
    let sent = gathering.next == nil ? [] : causality.sent[step] ?? []
    return heard(before: step).filter { gathering.messages.contains(MessageID($0.message)) }
      + sent.filter { abs(lanes.way(of: $0)) == 1 && !$0.isDuplicate }
  }

  /// Losses by chance and lies, but no flood; of each equivocation two messages that differ; and the evidence that a remark cites.
  private func wrongs(among arrows: [Arrow], told: [NodeStep]) -> [Arrow] {
    let cited = story.accounts.filter { told.contains($0.step) }.flatMap(\.evidence)
    let telling = Set(story.facts.equivocations.flatMap(\.pair) + cited)
    return arrows.filter {
      $0.isLostByChance || ($0.isTelling ? telling.contains(MessageID($0.message)) : $0.lie != nil && $0.lie != .flood)
    }
  }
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

extension DrawnRun {
  /// The remarks by which messages are chosen, whether a picture prints them or not.
  var told: [Callout] {
    caption.callouts.filter { contains($0.at) && !$0.setsScene && $0.node.map(nodes.contains) != false }
  }

  /// Its own weight; that of the remark which the headline is about outweighs all others together.
  func weight(of callout: Callout) -> Int { callout.at == caption.focus ? 100_000 : callout.weight }
}
