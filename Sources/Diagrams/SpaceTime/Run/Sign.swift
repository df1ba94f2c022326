import Dialects
import Facts
import Telling
import Timelines

/// Something on a lane that is no message and no change of the node, before it has a place or words.
struct Sign {
  var kind: MarkLayout.Kind
  var at: Instant
  var node: NodeID
  /// Its place among the events of the run, or among the facts of its kind: hindrances, milestones, notes, equivocations.
  var source: Int
  /// Whether it is the first commit of its index, or the first decision for its value.
  var isFirst = false

  var step: NodeStep { NodeStep(node: node, at: at) }
}

/// The signs of a panel, parted into those that stand on its lanes and those of which a lane has too many: they are counted in bars.
struct Signs {
  private(set) var marked: [Sign] = []
  private(set) var counted: [Sign] = []
  /// Those that would only be in the way of another sign of their step, or repeat one beside them; the legend counts the decisions and
  /// broken rules among them.
  private(set) var needless: [Sign] = []

  private static let mostInAll = 480

  private struct Place: Hashable {
    var kind: MarkLayout.Kind
    var node: NodeID
  }

  /// O(events that are no messages).
  ///
  /// - Parameters:
  ///   - isOverview: an overview marks the first commit of an index alone, and has rows for what it counts.
  ///   - hasClients: whether requests and responses are on the lanes.
  init(_ story: DrawnRun, isOverview: Bool, hasClients: Bool) {
    let lanes = Set(story.nodes)
    var all =
      Self.ofFacts(story).filter { story.contains($0.at) && lanes.contains($0.node) } + Self.ofVoters(story)
      + Self.ofEvents(story, isOverview: isOverview, hasClients: hasClients)
    let (repeats, echoes) = (story.repeatsOfDissent, hasClients ? story.echoedAnswers : [])
    func isNeedless(_ sign: Sign) -> Bool {
      sign.kind == .violation && repeats.contains(sign.step)
        || sign.kind == .decision && (story.equivocates(in: sign.step) || story.sparesCrowds && story.isLiar(sign.node))
        || story.isOutshoneByCommit(sign) || story.isPartOfRecovery(sign)
        || sign.kind == .response(succeeded: true) && echoes.contains(sign.source)
    }
    needless = all.filter(isNeedless)
    all.removeAll(where: isNeedless)
    // Of a lane's length each has eight pixels at least.
    var most = min(max(300 / lanes.count, 8), 75)
    guard isOverview, all.count > most else {
      marked = all
      return
    }
    var counts: [Place: Int] = [:]
    for sign in all { counts[Place(kind: sign.kind, node: sign.node), default: 0] += 1 }
    // Many kinds that each have room may still hide each other: the most frequent go first.
    while most > 3, counts.values.filter({ $0 <= most }).reduce(0, +) > Self.mostInAll { most -= 1 }
    for sign in all {
      if counts[Place(kind: sign.kind, node: sign.node), default: 0] > most {
        counted.append(sign)
      } else {
        marked.append(sign)
      }
    }
  }

  private static func ofFacts(_ story: DrawnRun) -> [Sign] {
    let facts = story.facts
    return facts.equivocations.enumerated().filter(\.element.isHeard).map {
      Sign(kind: .equivocation, at: $1.at, node: $1.liar, source: $0)
    }
      + facts.hindrances.enumerated().map { Sign(kind: .hindrance, at: $1.stretch.from, node: $1.node, source: $0) }
      + facts.milestones.enumerated().filter { story.isMarked($1) }.map {
        Sign(kind: .milestone(rank: $1.rank), at: $1.at, node: $1.node, source: $0)
      }
      + facts.notes.enumerated().map { Sign(kind: .note, at: $1.at, node: $1.node ?? .network, source: $0) }
  }

  /// Where a node of a simulated run goes over to other voters.
  private static func ofVoters(_ story: DrawnRun) -> [Sign] {
    guard case .simulated = story.timeline.header.source else { return [] }
    return story.localEvents.compactMap { index, event in
      guard event.kind == .membership, event.time > .zero, event.node != .network else { return nil }
      let before = story.facts.membership(of: event.node, at: event.time - .microseconds(1)).halves
      if story.timeline.membership(ofEvent: index).halves == before { return nil }
      return Sign(kind: .voters, at: event.time, node: event.node, source: index)
    }
  }

  private static func ofEvents(_ story: DrawnRun, isOverview: Bool, hasClients: Bool) -> [Sign] {
    let timeline = story.timeline
    let marksCommits = !isOverview || !story.hasBurstOfRequests
    // Who learns of a commit that lies before the window, or the enlargement, would else seem to make it.
    var committed = Set(story.facts.commitments.prefix { $0.at < story.from }.map(\.index))
    var decided: Set<LabelID> = []
    let named = story.toldDecisions
    let answers = story.showsChains ? story.answeringSteps : []
    return story.localEvents.compactMap { index, event -> Sign? in
      func sign(_ kind: MarkLayout.Kind, isFirst: Bool = false) -> Sign {
        Sign(kind: kind, at: event.time, node: event.node, source: index, isFirst: isFirst)
      }
      if event.node == .network { return nil }
      switch event.kind {
      case .request where hasClients: return sign(.request)
      case .response where hasClients:
        return sign(timeline.foundNodeDown(atResponse: index) ? .miss : .response(succeeded: event.succeeded))
      case .commit where marksCommits:
        let isFirst = committed.insert(timeline.entries[event.entry].index).inserted
        // Among key messages an answer to a client would else come from nothing.
        let isAnswered = answers.contains(event.step)
        return isFirst || !isOverview || isAnswered ? sign(.commit, isFirst: isFirst) : nil
      case .decide:
        let isNamed = named[event.label].map { $0 == event.step } ?? !story.equivocates(in: event.step)
        return sign(.decision, isFirst: isNamed && decided.insert(event.label).inserted)
      case .violation: return sign(.violation)
      case .detect: return sign(.detection)
      case .note where timeline.evidence(ofEvent: index).count > 1: return sign(.doubt)
      case .note:
        guard let note = timeline.diskNote(ofEvent: index) else { return nil }
        return note.isFault ? sign(.diskFault) : isOverview || note == .writing ? nil : sign(.sync)
      default: return nil
      }
    }
  }
}

extension DrawnRun {
  /// By value: among key messages, the decision that has words is the one which they lead to.
  fileprivate var toldDecisions: [LabelID: NodeStep] {
    let decisions = (showsChains ? toldByWeight : []).flatMap { callout in
      facts.decided.filter { $0.node == callout.node ?? $0.node && $0.at == callout.at && !isLiar($0.node) }
    }
    return Dictionary(decisions.map { ($0.value, NodeStep(node: $0.node, at: $0.at)) }) { first, _ in first }
  }

  /// Whether it is the first step in which a node tells two tales: what it decides then means nothing.
  fileprivate func equivocates(in step: NodeStep) -> Bool {
    facts.equivocations.first.map { $0.isHeard && $0.liar == step.node && $0.at == step.at } ?? false
  }

  /// Where several nodes follow the first dissenter and break the same rule: their hollow diamonds say so.
  fileprivate var repeatsOfDissent: Set<NodeStep> {
    guard facts.violations.count > 2, let other = dissent?.other,
      facts.violations.allSatisfy({ $0.rule == facts.violations[0].rule })
    else { return [] }
    return Set(
      zip(other.nodes, other.hearings).filter { seen.shown?.contains($0.0) ?? true }.dropFirst().map(NodeStep.init))
  }

  /// Where three nodes or more give a client the same answer at once: the events of all but those that a remark tells of, or else the first.
  var echoedAnswers: Set<Int> {
    guard sparesCrowds, timeline.nodes.count > 4, !hasBurstOfRequests else { return [] }
    let events = localEvents
    let answers = events.filter { $1.kind == .response && $1.succeeded }
    guard answers.count > events.count(where: { $1.kind == .request }) + 1 else { return [] }
    let choruses = answers.reduce(into: [[(index: Int, event: Event)]]()) { choruses, answer in
      let last = choruses.last ?? []
      if let first = last.first?.event, first.label == answer.event.label,
        answer.event.time - first.time < typicalLatency * 4, !last.contains(where: { $1.node == answer.event.node })
      {
        choruses[choruses.count - 1].append(answer)
      } else {
        choruses.append([answer])
      }
    }
    return Set(
      choruses.filter { $0.count > 2 }.flatMap { chorus in
        let untold = chorus.filter { _, event in !caption.callouts.contains { $0.at == event.time } }
        return untold.dropFirst(untold.count == chorus.count ? 1 : 0).map(\.index)
      })
  }

  /// The steps in which a node gives a client an answer that has a sign.
  var answeringSteps: Set<NodeStep> {
    let echoes = echoedAnswers
    return Set(localEvents.filter { $1.kind == .response && !echoes.contains($0) }.map(\.event.step))
  }

  /// A chronicle tells of no step.
  func isMarked(_ milestone: Milestone) -> Bool { dialect.milestones[milestone.rank].isMarked && !isChronicle }

  /// Whether it is the step by which a leader is established, in a gist that has the sign of a commit at the same place.
  fileprivate func isOutshoneByCommit(_ sign: Sign) -> Bool {
    guard showsGist, case .milestone(let rank) = sign.kind, dialect.milestones[rank].establishes else { return false }
    return facts.commitments.contains { $0.node == sign.node && $0.at == sign.at }
  }

  /// Whether it is a commit by which a node among many only catches up as it has recovered: that step has a pill and a sign already.
  fileprivate func isPartOfRecovery(_ sign: Sign) -> Bool {
    guard sign.kind == .commit, timeline.nodes.count > 3, !facts.isImported, !dialect.capabilities.hasVotes,
      facts.milestones.contains(where: { $0.node == sign.node && $0.at == sign.at && isMarked($0) })
    else { return false }
    return nodeEvents[sign.node]?.last { $0.kind == .state && $0.time < sign.at }?.role == .preCandidate
  }

  /// Whether it is a sign that each message leaves, of a disk or a clock, and its message is not among the key messages that are drawn.
  /// Or, in a gist of many lanes, a suspicion beside those of which remarks tell.
  func spares(_ sign: Sign, beside drawn: [Arrow]) -> Bool {
    switch sign.kind {
    case .detection where showsGist && timeline.nodes.count > 5:
      let told = facts.detections.filter { one in caption.callouts.contains { $0.at == one.at } }
      return !told.isEmpty && !told.contains { $0.at == sign.at && $0.node == sign.node }
    case .sync: break
    case .milestone(let rank) where dialect.milestones[rank].tells == .never: break
    default: return false
    }
    return showsKeyMessages && !drawn.contains { $0.departure == sign.step || $0.arrival == sign.step }
  }

  /// Whether it has more changes and signs than `most`; where each is drawn with its words, so many would hide each other.
  func hasMoreSigns(than most: Int, hasClients: Bool) -> Bool {
    let changes = changes.count
    return changes > most || changes + Signs(self, isOverview: false, hasClients: hasClients).marked.count > most
  }
}
