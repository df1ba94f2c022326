import Facts
import Telling
import Timelines

// Where many nodes go through the same steps, a story follows one of them, or a few.

extension DrawnRun {
  /// The run as its ``CausalChains/witness`` sees it: the messages which that node counts, the broadcast that sets them off, and its
  /// stages. Nil where there is no such node, or where something goes wrong: that may be another node's story.
  var asWitnessed: DrawnRun? {
    guard mayRearrange, CausalChains.apply(to: self), facts.faults.isEmpty, facts.liars.isEmpty,
      facts.violations.isEmpty, facts.notes.isEmpty, coins == nil, facts.requests.count == 1,
      !arrows.contains(where: \.isLost)
    else { return nil }
    let chains = CausalChains(in: self)
    guard let witness = chains.witness else { return nil }
    let heard = chains.toldSteps.filter { $0.node == witness }.flatMap(chains.chain)
    let opening = heard.filter { chains.round(of: $0).isEmpty }.flatMap { first in
      chains.sequel(of: first.departure).filter { $0.type == first.type }
    }
    let lines = Array(Set(heard + opening)).inOrderOfSending
    let ends = Set(lines.flatMap { [$0.departure, $0.arrival] })
    // The last node to decide does as the witness has.
    let steps = told.compactMap(chains.step).filter { step in
      !facts.decided.contains { $0.node == step.node && $0.at == step.at }
    }
    guard lines.count <= CausalChains.crowd, chains.witness(of: lines) == witness, steps.allSatisfy(ends.contains)
    else { return nil }
    // The first line of what it is said to send arrives in the picture.
    let sent = steps.filter { $0.node == witness }.compactMap { chains.causality.sent[$0]?.map(\.end).min() }
    let last = (lines.map(\.end) + sent + told.map(\.at) + drawnInstants.filter { $0 < to }).reduce(from, max)
    var story = part(from: from, to: min(last + Elapsed(microseconds: typicalLatency.microseconds / 4), to))
    (story.showsChains, story.chosen, story.witness) = (true, lines, witness)
    return story
  }

  /// The node that asks all others alike, round after round, until all decide the same. Nil where anything goes wrong but at that node.
  private func evenHub(_ causality: Causality) -> NodeID? {
    func isOdd(_ arrow: Arrow) -> Bool {
      arrow.isLostByChance || arrow.isDuplicate || arrow.fate == .onItsWay
        || arrow.end - arrow.start > typicalLatency * CausalChains.reach
    }
    let center = nodes.first { node in arrows.allSatisfy { $0.source == node || $0.target == node } }
    guard let hub = showsGist ? facts.transaction?.manager : center, facts.outages.allSatisfy({ $0.node == hub }),
      facts.cuts.isEmpty, facts.liars.isEmpty, facts.violations.isEmpty, facts.transaction?.refuser == nil,
      Set(facts.decided.map(\.value)).count == 1, Set(facts.decided.map(\.node)).count == timeline.nodes.count,
      !arrows.contains(where: isOdd)
    else { return nil }
    // Where it goes on by a timer, some node has not done as the others have.
    let prompts = (nodeEvents[hub] ?? []).filter { $0.kind == .request || $0.kind == .restart }.map(\.step)
    let steps = causality.sent.keys.filter { $0.node == hub && !prompts.contains($0) }
    return steps.allSatisfy { causality.cause(of: $0) != nil } ? hub : nil
  }

  /// The run on the lane of the node that asks all others, and on those of a few of these: who has a remark or a client, and whose
  /// answers it has waited for longest. Nil where there is no such node, messages are few, or not two lanes are spared.
  var withFewParticipants: DrawnRun? {
    guard mayRearrange, !facts.hasRoles,
      (StoryPlan.few + 1...2 * SpaceTimeFigure.mostStoryArrows).contains(arrows.count)
    else { return nil }
    let (causality, remarks) = (Causality(self), caption.callouts.filter { contains($0.at) })
    guard let hub = evenHub(causality) else { return nil }
    let causes = arrows.filter { arrow in
      causality.changesReceiver(arrow) && remarks.contains { $0.at == arrow.end }
        || arrow.target == hub && causality.sent[arrow.arrival]?.count ?? 0 > 1
    }
    let named = nodes.filter { node in remarks.contains { $0.node == node || $0.text.names(timeline.name(node)) } }
    let needed = Set(
      causes.flatMap { [$0.source, $0.target] } + [hub] + named + facts.requests.flatMap(\.attempts).map(\.node)
        + facts.notes.compactMap(\.node))
    let count = max(needed.count, min(5, nodes.count - 2))
    guard count <= nodes.count - 2 else { return nil }
    var story = narrowed(
      to: Array((nodes.filter(needed.contains) + nodes.filter { !needed.contains($0) }).prefix(count)))
    story.hub = hub
    if !showsGist {
      let lines = arrows.filter { story.nodes.contains($0.source) && story.nodes.contains($0.target) }
      (story.showsChains, story.chosen) = (true, lines)
    }
    return story
  }

  /// Beside a witness or a hub, the stages of the others are narrow bands: its lines have to pass them.
  func hasRibbon(_ stage: Stage) -> Bool { witness ?? hub ?? stage.node == stage.node }

  /// Whether it is a gist, or follows a witness or a hub: its story is then of a few broadcasts and what comes back, so that several orders and scales are tried for it.
  var isDistilled: Bool { showsGist || witness != nil || hub != nil }

  /// The nodes beside whose lanes a story leaves more room: most lines and words are there.
  var hubs: Set<NodeID> {
    if let witness { return Set([witness] + (chosen ?? []).prefix(nodes.count > 7 ? 0 : 1).map(\.source)) }
    if let hub { return [hub] }
    if nodes.count > 6, let manager = facts.transaction?.manager { return [manager] }
    return showsGist ? LaneOrder.hubs(of: arrows) : []
  }
}
