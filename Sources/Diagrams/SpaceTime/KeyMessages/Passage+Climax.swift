import Facts
import Telling
import Timelines

extension Passage {
  /// In latencies: the most that is to scale in a climax, and in one that has room for another part behind a tear; and the silence from
  /// which on it is torn.
  private static let reachOfClimax = (whole: 9.0, part: 4.5, silence: 2.0)

  /// What comes of the only cut of a run without leaders: the messages of the weightiest remark since a fault first stops one, and those of
  /// other remarks while there is room. Nil where no remark tells of a node that hears something.
  static func climax(of story: DrawnRun) -> Passage? {
    let chains = CausalChains(in: story)
    let harmless = story.showsHoldings ? story.firstFault : nil
    let onset = story.arrows.first(where: \.isDoomed)?.start ?? harmless ?? story.from
    // A remark on all nodes stands at whichever of them is last.
    let told = story.toldByWeight.filter { $0.at >= onset && $0.node != nil }.compactMap(chains.step)
    let word = story.facts.decided.map { NodeStep(node: $0.node, at: $0.at) }.filter(story.isWordOfManager)
    // Where nobody has to take over, no remark tells how those behind the cut come to know.
    let late =
      told.contains(where: story.isDecidedBeforeCut)
      ? story.arrows.filter(story.bringsLateDecision).min { $0.end < $1.end }?.arrival : nil
    let steps = told.filter { $0.at == story.caption.focus } + word + told + [late].compactMap(\.self)
    let tales = steps.map { Tale(of: $0, since: onset, chains) }
    guard var climax = tales.first(where: { $0.isHeard && $0.arrived > 2 }) ?? tales.first(where: \.isHeard) else {
      return nil
    }
    for tale in tales where !tale.arrows.isEmpty {
      let both = climax.joined(with: tale)
      let (before, after) = (climax.extent(story.typicalLatency), both.extent(story.typicalLatency))
      // Of what only dies at the wall the overview says enough, unless a client or all participants wait for it, or the headline tells of it.
      let isAwaited =
        story.showsHoldings || story.isWordOfManager(tale.steps[0]) || tale.steps[0].at == story.caption.focus
      let hasRoom = before.tears == 0 && before.toScale <= reachOfClimax.part
      // That a wait of two phases ends while the cut lasts, no overview explains.
      let endsWait =
        story.hasTwoPhases && tale.isHeard && before.tears < 2 && story.facts.cuts[0].stretch.to >= tale.steps[0].at
      // Nor how a node that has missed the decision comes by it.
      let catchesUp = !story.hasTwoPhases && before.tears < 2 && tale.arrows.contains(where: story.bringsLateDecision)
      let tears = hasRoom && isAwaited ? 2 : hasRoom && tale.isHeard || endsWait || catchesUp ? 1 : 0
      if after.toScale <= reachOfClimax.whole + (catchesUp ? 2 : 0), after.tears <= before.tears + tears {
        climax = both
      }
    }
    climax.arrows.formUnion(story.lastWords(after: climax.arrows))
    let spans = climax.spans
    return Passage(
      window: ZoomWindow(from: spans[0].from, to: spans.map(\.to).reduce(.zero, max)),
      arrows: Array(climax.arrows).inOrderOfSending)
  }

  /// Some steps, with what brings them about and what leaves in them.
  private struct Tale {
    /// Not empty.
    var steps: [NodeStep]
    var arrows: Set<Arrow>

    /// A round with no more is drawn whole.
    private static let fewAnswers = 2

    /// Of a timeout it has the question with its answers; of a broadcast what is stopped; and of what the step asks, the answers up to that
    /// which settles it.
    ///
    /// - Parameter onset: what has arrived well before is no part of it.
    init(of step: NodeStep, since onset: Instant, _ chains: CausalChains) {
      let (story, causality) = (chains.story, chains.causality)
      func round(from step: NodeStep) -> [Arrow] {
        let sent = chains.sequel(of: step)
        let answers = sent.flatMap { causality.sent[$0.arrival] ?? [] }.filter { $0.target == step.node }
        // In a store the last answer may bring about a repair; and of two acceptors, one would seem not to be asked.
        let settling = answers.filter { causality.changesReceiver($0) || causality.sent[$0.arrival] != nil }
        let last = story.showsHoldings || answers.count <= Self.fewAnswers ? nil : settling.map(\.end).min()
        let counted = answers.filter { $0.end <= last ?? .never }
        // A question without its answer would seem to have none.
        let left = answers.filter { !counted.contains($0) }.map(\.departure)
        let heeded = sent.filter { !left.contains($0.arrival) || causality.changesReceiver($0) }
        let next = counted.flatMap { chains.sequel(of: $0.arrival) }
        return heeded + counted + next.filter { $0.isLost || causality.changesReceiver($0) }
      }
      // How a long wait has begun, the overview shows.
      let timeouts = story.timeouts(before: step)
      let long = timeouts.first { $0.length > story.typicalLatency * CausalChains.reach }
      let earliest = max(onset - story.typicalLatency, long?.expiry.at ?? story.from)
      let asked = timeouts.prefix(1).map(\.setting).filter { $0.at >= earliest }
      let chain = chains.chain(to: step)
      let fans = chain.filter { $0.source == step.node && !$0.isAnswer }.flatMap { line in
        let isWhole = story.showsHoldings || line.isLost || chains.sequel(of: line.departure).count <= Self.fewAnswers
        return round(from: line.departure).filter { isWhole || $0.isLost && !$0.isAnswer }
      }
      let own = chain + (asked + [step]).flatMap(round) + fans
      // A manager goes by all votes; and what the cut has not touched is one routine.
      let votes = story.arrows.filter {
        $0.start < step.at
          && (story.isWordOfManager(step) && [$0.source, $0.target].contains(step.node)
            || story.isDecidedBeforeCut(in: step))
      }
      let recent = own.filter { $0.end >= earliest }
      // The last answer of an earlier round would seem to be all that it takes.
      let whole = recent.filter {
        !$0.isAnswer || $0.end > onset || causality.cause(of: $0).map(recent.contains) != false
      }
      steps = [step]
      arrows = Set((whole + votes).filter { !$0.isDuplicate && story.contains($0.end) && !story.isEchoOfDecision($0) })
    }

    var arrived: Int { arrows.count { !$0.isLost } }

    /// Whether something reaches the node of its first step.
    var isHeard: Bool { arrows.contains { !$0.isLost && $0.target == steps[0].node } }

    /// By start.
    var spans: [(from: Instant, to: Instant)] {
      (arrows.map { ($0.start, $0.end) } + steps.map { ($0.at, $0.at) }).sorted { $0 < $1 }
    }

    func joined(with other: Tale) -> Tale {
      var both = self
      (both.steps, both.arrows) = (steps + other.steps, arrows.union(other.arrows))
      return both
    }

    /// How many latencies of it are to scale, and how many tears lie between them.
    func extent(_ latency: Elapsed) -> (toScale: Double, tears: Int) {
      func latencies(_ length: Elapsed) -> Double { Double(length.microseconds) / Double(max(latency.microseconds, 1)) }
      var (end, toScale, tears) = (spans[0].from, 0.0, 0)
      for (from, to) in spans where to > end {
        let isTorn = latencies(from - end) > reachOfClimax.silence
        toScale += latencies(to - (isTorn ? from : end))
        (end, tears) = (to, tears + (isTorn ? 1 : 0))
      }
      return (toScale, tears)
    }
  }

  /// The same on these lanes. Of what a wall stops, ``StoppedLines/shortestOfEachStep`` stay.
  func among(_ lanes: [NodeID], in story: DrawnRun) -> Passage {
    var passage = self
    passage.absent = Set(story.timeline.nodeIDs).subtracting(lanes)
    let between = arrows.filter(lanes.joins)
    let stopped = StoppedLines(among: between, on: lanes, of: story).shortestOfEachStep
    passage.arrows = between.filter { $0.fate != .lost(.partition) || stopped.contains($0) }
    let first = passage.arrows.first?.start ?? window.from
    // A cut that has only just begun is seen to begin.
    passage.window.from =
      story.firstFault.flatMap { first - $0 < story.typicalLatency * 2 ? min($0, first) : nil } ?? first
    return passage
  }
}

extension DrawnRun {
  /// Whether a node decides on it after the heal, and after others: it comes from beyond the cut.
  fileprivate func bringsLateDecision(_ answer: Arrow) -> Bool {
    answer.start > facts.cuts[0].stretch.to && facts.cuts[0].separates(answer.source, from: answer.target)
      && facts.decided.dropFirst().contains { $0.node == answer.target && $0.at == answer.end }
  }

  /// The messages that leave as one of `lines` arrives, and on which a node that has a part in those decides: its sign would have no cause.
  fileprivate func lastWords(after lines: Set<Arrow>) -> [Arrow] {
    let heard = lines.filter { !$0.isLost }
    let (steps, cast) = (Set(heard.map(\.arrival)), Set(heard.flatMap { [$0.source, $0.target] }))
    return arrows.filter {
      $0.fate == .received && steps.contains($0.departure) && cast.contains($0.target) && contains($0.end)
        && facts.decidedFirst(by: $0.source) == $0.start && facts.decidedFirst(by: $0.target) == $0.end
        && $0.end - $0.start < typicalLatency * 2
    }
  }

  /// Whether a node that decides late says so to one that has decided before it.
  fileprivate func isEchoOfDecision(_ line: Arrow) -> Bool {
    line.messageClass == .other && !line.isLost && facts.decidedFirst(by: line.source) == line.start
      && facts.decidedFirst(by: line.target) ?? .never < line.start && facts.decisions.count == 1
  }

  /// Whether the first decision is taken in that step, within a few latencies of the request, and its news is the first that the cut stops.
  fileprivate func isDecidedBeforeCut(in step: NodeStep) -> Bool {
    guard !hasTwoPhases, let first = facts.decided.first, (first.node, first.at) == (step.node, step.at),
      let asked = facts.requests.first?.at
    else { return false }
    return step.at - asked < typicalLatency * 7 && arrows.first(where: \.isLost)?.departure == step
  }

  /// Whether the manager of two phases decides in that step.
  fileprivate func isWordOfManager(_ step: NodeStep) -> Bool {
    step.node == facts.transaction?.manager && facts.decided.contains { $0.node == step.node && $0.at == step.at }
      && hasTwoPhases
  }
}
