import Facts
import Telling
import Timelines

/// Chooses the lanes of a post-mortem, the messages between them and the pills on them.
struct PostMortemLanes {
  private(set) var order: [NodeID]
  /// Who only follows, and has no part in what is drawn or told.
  private(set) var bystanders: Bystanders?
  let arrows: [Arrow]
  let dottedVotes: [Arrow]
  @Boxed private var run: DrawnRun
  private let telling: PostMortemTelling

  /// Among many faults, more have no pills.
  private static let mostElections = 8

  /// - Parameter mayChoose: false where the user has named the lanes.
  init(of run: DrawnRun, _ telling: PostMortemTelling, on time: TimeMap, mayChoose: Bool) {
    (self.run, self.telling) = (run, telling)
    let cuts = run.facts.cuts.filter { $0.stretch.meets(run.window) }
    let (decisive, given) = (DecisiveArrows(in: run), LaneOrder.arranged(run.nodes, cuts: cuts.map(\.sides)))
    order = mayChoose ? decisive.lanes(given) : given
    var lines = time.withoutFolded(run.arrows).filter { Self.addsToSteps($0, decisive.part(of: $0), in: run, telling) }
    // A step names the refusers that do not ask themselves.
    let askers = Set(run.seen.preCandidacies.map(\.node))
    if lines.contains(where: { !askers.contains($0.target) && decisive.part(of: $0) == .rebuffed }),
      telling.interruptions.count == 1
    {
      lines.removeAll { askers.contains($0.target) && decisive.part(of: $0) == .rebuffed }
    }
    if telling.survey != nil {
      lines = lines.filter { decisive.part(of: $0) <= .rebuffed || Self.isNamed($0, by: telling, decisive) }
    }
    var reasons: Set<String> = []
    arrows = decisive.chosen(among: lines, on: order, time, withLosses: telling.subject).filter {
      telling.survey == nil || $0.messageClass != .no || reasons.insert($0.detail).inserted
    }
    dottedVotes = time.withoutFolded(decisive.votes(beside: arrows))
    if mayChoose, telling.subject != nil, order.count > 5, !run.facts.isImported { gatherBystanders() }
  }

  private mutating func gatherBystanders() {
    let ends = (arrows + dottedVotes).flatMap { [$0.source, $0.target] }
    let standing = order.filter { Lane($0, in: run).stretches.contains(where: \.condition.isRibbon) }
    let needed = Set(ends + standing + telling.caption.callouts.compactMap(\.node))
    let lanes = run.lanes(among: order, with: needed, hasClients: false)
    guard lanes.count + 1 < order.count, let row = Bystanders(Set(order).subtracting(lanes), below: lanes, of: run)
    else { return }
    (order, bystanders) = (lanes, row)
  }

  /// Whether it is a vote, or a refusal or lost request that a step gives as a reason.
  private static func isNamed(
    _ arrow: Arrow, by telling: PostMortemTelling, _ decisive: DecisiveArrows
  ) -> Bool {
    guard arrow.messageClass == .no else { return decisive.isVote(arrow) || decisive.makesRivals(arrow) }
    let step = telling.caption.callouts.last { $0.node == arrow.target && $0.at <= arrow.start }
    return !arrow.isLost && step?.refused == arrow.target
  }

  /// A line that ends nowhere, or a request that comes to nothing for no reason that is seen, says less than the step that tells of it.
  private static func addsToSteps(
    _ arrow: Arrow, _ part: DecisiveArrows.Part, in run: DrawnRun, _ telling: PostMortemTelling
  ) -> Bool {
    guard let subject = telling.subject else {
      // Where nothing interrupts steady clients, their rounds are routine, and a few lines of them a riddle.
      return part < .effective || !run.facts.hasSteadyClients || !run.facts.needsLeader || !run.facts.violations.isEmpty
    }
    guard arrow.fate != .unseen else { return false }
    if telling.survey != nil, !subject.covers(arrow.end) || part == .consent { return false }
    let gaps = telling.interruptions
    var isInterrupted: Bool {
      gaps[gaps.partitioningIndex { $0.stretch.to >= arrow.start }...].first?.earliestAttempt ?? .never <= arrow.end
    }
    switch part {
    case .request: return arrow.isLost
    case .loss:
      return !run.seen.leaderships.contains { $0.term == arrow.term && [arrow.source, arrow.target].contains($0.node) }
    case .electing where run.hasManyFaults && !run.facts.isImported: return subject.covers(arrow.end)
    case .rebuffed where !isInterrupted, .refusal where !isInterrupted: return false
    case .effective, .other: return subject.covers(arrow.start) && subject.covers(arrow.end)
    case .refusal:
      // The reason of one from an older term is about another election.
      let states = run.nodeEvents[arrow.target] ?? []
      let term = states[..<states.partitioningIndex { $0.time > arrow.start }].last { $0.kind == .state }?.term
      return !arrow.term.isKnown || arrow.term >= term ?? arrow.term
    default: return true
    }
  }

  /// The pills of followers would crowd the signs of faults, or break the lines that pass their lanes; those of many elections would hide the ribbons.
  var terms: Panel.Style.Terms {
    if telling.survey != nil { return .ofCandidates }
    if telling.subject != nil, run.hasManyFaults, !run.facts.isImported {
      return run.seen.elections.count > Self.mostElections || telling.interruptions.count > 2 ? .none : .ofCandidates
    }
    let isPassed = arrows.contains {
      !$0.isLost && [.ask, .yes].contains($0.messageClass) && abs(order.way(of: $0)) > 1
    }
    let isCrowded = isPassed || !dottedVotes.isEmpty || !run.seen.handovers.isEmpty
    return isCrowded && !telling.sayings.isEmpty ? .ofCandidates : .all
  }
}
