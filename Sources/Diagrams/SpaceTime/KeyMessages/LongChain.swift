import Facts
import Telling
import Timelines

/// The chain of what the headline is about, where timers or hearsay draw that out: a few messages far apart, in a run without leaders or coins.
struct LongChain {
  /// In order of sending.
  let lines: [Arrow]
  /// Of its messages, timeouts and remarks.
  let instants: [Instant]
  /// Those who have a part in it.
  let nodes: Set<NodeID>
  let window: ZoomWindow
  /// Those that a story of it tells.
  let remarks: [Callout]

  /// Nil where there is none such.
  ///
  /// - Parameter hasAllRemarks: whether those off the chain belong to it too: those whose own messages are few, and those on faults and clients.
  init?(in story: DrawnRun, hasAllRemarks: Bool) {
    guard CausalChains.apply(to: story), !story.facts.hasRoles, story.coins == nil,
      story.arrows.count <= 2 * SpaceTimeFigure.mostArrows
    else { return nil }
    let chains = CausalChains(in: story)
    let told = chains.toldSteps
    guard let goal = told.first else { return nil }
    var (steps, lines) = ([goal], chains.chain(to: goal))
    // Remarks on the steps of the chain bring their own chains, and so do those on timeouts that the same step sets off.
    for step in told where step != goal {
      let own = chains.chain(to: step)
      let isOnChain = lines.contains { $0.departure == step }
      let isSibling =
        !story.timeouts(before: step).isEmpty
        && own.contains { one in lines.contains { $0.departure == one.departure } }
      if isOnChain || isSibling || hasAllRemarks && own.count <= 3 {
        (steps, lines) = (steps + [step], lines + own.filter { !lines.contains($0) })
      }
    }
    // Hearsay may go back to another suspicion than that of which a remark tells.
    if let root = lines.first?.departure, !steps.contains(root), story.isSuspicion(root) {
      (steps, lines) = (steps + [root], lines + chains.chain(to: root).filter { !lines.contains($0) })
    }
    let timeouts = steps.flatMap(story.timeouts(before:))
    let peers = story.facts.milestones.filter { $0.node == goal.node && $0.at == goal.at }.map(\.peer)
    // Who has a lane, and decides on the word of that step, is seen to get it.
    let cast = Set(lines.flatMap { [$0.source, $0.target] } + story.facts.requests.flatMap(\.attempts).map(\.node))
    let decisions = story.facts.decided.filter { cast.contains($0.node) }.map { NodeStep(node: $0.node, at: $0.at) }
    let sequel = chains.sequel(of: goal).filter {
      told.contains($0.arrival) || (peers.contains($0.target) || decisions.contains($0.arrival)) && $0.fate == .received
    }
    // A ribbon would else change for no reason right beside the verdict.
    let verdict = steps.map(\.at).reduce(goal.at, max)
    let near = (verdict - story.typicalLatency * CausalChains.reach)...(verdict + story.typicalLatency * 4)
    let news = story.showsOpinions && !hasAllRemarks ? story.bringersOfNews(among: story.arrows) : []
    // Without the message that is lost, nothing would say why the others wait.
    let lost = hasAllRemarks ? story.arrows.filter { story.isToldLost($0) && cast.contains($0.source) } : []
    lines = Array(Set(lines + sequel + lost + news.filter { near.contains($0.end) })).inOrderOfSending
    let own =
      lines.flatMap { [$0.start, $0.end] } + timeouts.flatMap { [$0.setting.at, $0.expiry.at] } + steps.map(\.at)
    guard (2...CausalChains.crowd).contains(lines.count), let first = own.min(), let last = own.max(),
      last - first > story.typicalLatency * CausalChains.reach, last <= story.to
    else { return nil }
    // One whose messages are not drawn would be a sign alone between two more bands.
    remarks = (hasAllRemarks ? story.told : []).filter { remark in
      story.isFault(at: remark.at) || remark.tellsLoss && lost.contains { $0.end == remark.at }
        || remark.node.map { steps.contains(NodeStep(node: $0, at: remark.at)) } ?? true
        || story.localEvents.contains { $1.time == remark.at && [.request, .response].contains($1.kind) }
    }
    (self.lines, instants) = (lines, own + remarks.map(\.at))
    nodes = Set(lines.flatMap { [$0.source, $0.target] } + steps.map(\.node) + remarks.compactMap(\.node))
    let half = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    window = ZoomWindow(
      from: max(instants.reduce(first, min) - (hasAllRemarks ? half : story.typicalLatency), story.from),
      to: min(instants.reduce(last, max) + (hasAllRemarks ? half : story.typicalLatency * 4), story.to))
  }
}

extension Overview {
  /// A ``LongChain``, torn between its messages and on their own lanes; nil where it would hardly be larger than above.
  var enlargementOfLongChain: ZoomPanel? {
    guard options.nodes.isEmpty, let chain = LongChain(in: unfolded, hasAllRemarks: false) else { return nil }
    // A wall needs a lane on either side.
    let cuts = story.facts.cuts.filter { $0.stretch.from <= chain.window.to && chain.window.from <= $0.stretch.to }
    let sides = cuts.flatMap(\.sides).filter(chain.nodes.isDisjoint)
    let lanes = order.filter { node in chain.nodes.contains(node) || sides.contains { $0.first == node } }
    let panel = ZoomPanel(
      chain: chain.lines, at: chain.instants, in: chain.window, of: story, order: lanes, start: time.start,
      width: options.width)
    return panel.frame.time.scale > 1.8 * time.scale ? panel : nil
  }
}

extension DrawnRun {
  /// The time and the lanes of its ``LongChain`` with its remarks, for a story; nil where that is too thin, or would miss a cut, an outage,
  /// a client, a liar or a broken rule.
  var alongLongChain: DrawnRun? {
    guard facts.cuts.isEmpty, facts.violations.isEmpty, facts.notes.isEmpty, facts.liars.isEmpty,
      let chain = LongChain(in: self, hasAllRemarks: true), chain.lines.count > 3
    else { return nil }
    let clients = localEvents.map(\.event).filter { $0.kind == .request || $0.kind == .response }
    let outages = facts.outages.flatMap { [$0.stretch.from] + ($0.stretch.isOpen ? [] : [$0.stretch.to]) }
    guard (clients.map(\.time) + outages).allSatisfy(chain.window.contains) else { return nil }
    let lanes = chain.nodes.union(facts.outages.map(\.node) + clients.map(\.node))
    var story = narrowed(to: Array(lanes)).part(from: chain.window.from, to: chain.window.to)
    story.caption.callouts.removeAll { told.contains($0) && !chain.remarks.contains($0) }
    (story.showsChains, story.chosen) = (true, chain.lines)
    return story
  }

  /// What the story of a ``LongChain`` has to draw. Other signs may lie in its bands, and are counted; so may the mere setting of a timer.
  var instantsOfChain: [Instant] {
    // A pill in a band would leave its lane with a copy that it no longer has.
    let kinds: [EventKind] = [.request, .response] + (showsHoldings ? [.learn] : [])
    var instants = bounds + changes + localEvents.filter { kinds.contains($1.kind) }.map(\.event.time)
    instants += told.map(\.at) + (chosen ?? []).flatMap { [$0.start, $0.end] }
    // A band must not cut a sign in two.
    let others = drawnInstants.sorted()
    for other in others + others.reversed()
    where instants.contains(where: { $0 - typicalLatency < other && other < $0 + typicalLatency }) {
      instants.append(other)
    }
    return instants
  }
}
