import Facts
import Telling
import Timelines

extension Overview {
  /// The chain of what the headline is about, where timers or hearsay draw that out: a few messages far apart, torn between them and on their
  /// own lanes. Nil where there is none such, or where it would hardly be larger than above.
  var enlargementOfLongChain: ZoomPanel? {
    guard CausalChains.apply(to: story), options.nodes.isEmpty, !story.facts.hasRoles,
      arrows.count <= 2 * SpaceTimeFigure.mostArrows
    else { return nil }
    let chains = CausalChains(in: unfolded)
    let told = chains.toldSteps
    guard let goal = told.first else { return nil }
    var (steps, lines) = ([goal], chains.chain(to: goal))
    // Remarks on the steps of the chain bring their own chains, and so do those on timeouts that the same step sets off.
    for step in told.dropFirst() {
      let own = chains.chain(to: step)
      let isOnChain = lines.contains { $0.departure == step }
      let isSibling =
        !story.timeouts(before: step).isEmpty
        && own.contains { one in lines.contains { $0.departure == one.departure } }
      if isOnChain || isSibling { (steps, lines) = (steps + [step], lines + own.filter { !lines.contains($0) }) }
    }
    let timeouts = steps.flatMap(story.timeouts(before:))
    let sequel = chains.sequel(of: goal).filter { arrow in told.contains(arrow.arrival) }
    lines = (lines + sequel.filter { !lines.contains($0) }).inOrderOfSending
    let instants =
      lines.flatMap { [$0.start, $0.end] } + timeouts.flatMap { [$0.setting.at, $0.expiry.at] } + steps.map(\.at)
    guard (2...CausalChains.crowd).contains(lines.count), let first = instants.min(), let last = instants.max(),
      last - first > story.typicalLatency * CausalChains.reach, last <= story.to
    else { return nil }
    let needed = Set(lines.flatMap { [$0.source, $0.target] } + steps.map(\.node))
    let window = ZoomWindow(
      from: max(first - story.typicalLatency, story.from), to: min(last + story.typicalLatency * 4, story.to))
    let lanes = story.facts.cuts.isEmpty ? order.filter(needed.contains) : story.lanes(among: order, with: needed)
    let panel = ZoomPanel(
      chain: lines, at: instants, in: window, of: story, order: lanes, start: time.start, width: options.width)
    return panel.frame.time.scale > 1.8 * time.scale ? panel : nil
  }
}
