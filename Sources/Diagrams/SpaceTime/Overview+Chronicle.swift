import Dialects
import Facts
import Telling
import Timelines

// What a chronicle draws of its run: from when on, and which messages one by one.

extension Overview {
  /// In pixels: lines that are closer would be one column of heads.
  private static let leastBetweenLines = 10.0
  private static let mostTakeovers = 4

  /// The chronicle of a run. Where all is well for long, or time has to be torn anyway, it begins shortly before the first fault.
  static func chronicle(of whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) -> Overview {
    let plain = Overview(whole, options, canvas)
    let time = plain.time
    let faults = whole.facts.faults
    let marked = whole.caption.callouts.map(\.at) + options.annotations.map(\.at) + faults.map(\.from)
    guard let first = marked.min(), let victory = whole.facts.leaderships.first?.stretch.from else { return plain }
    let troubled = time.folds.isEmpty ? (faults.map(\.to).max() ?? first) - first : time.shownLength
    let start = first - max(Elapsed(microseconds: troubled.microseconds / 7), (whole.heartbeatPeriod ?? .zero) * 8)
    let isWorthIt = time.folds.contains { $0.from < first } || (start - whole.from) * 7 > (whole.to - whole.from) * 2
    return isWorthIt && victory < start ? Overview(whole.part(from: start, to: whole.to), options, canvas) : plain
  }

  /// The messages by which the deaf depose a leader; and outside such times the requests by which each leader but the first is elected, or where
  /// nobody votes its first round. None that would run along the edge of a cut, or beside the next.
  var changesOfLeader: [Arrow] {
    let (facts, episodes) = (story.facts, Episodes(of: story.facts))
    let (hasVotes, disruptions) = (facts.dialect.capabilities.hasVotes, facts.cuts.compactMap(episodes.disruption))
    let takeovers = facts.leaderships.dropFirst().compactMap { lead -> NodeStep? in
      let stand = facts.elections.first { $0.term == lead.term }?.candidacies.last { $0.node == lead.node }
      return (hasVotes ? stand?.start : lead.stretch.from).map { NodeStep(node: lead.node, at: $0) }
    }.filter { step in !disruptions.contains { $0.cut.stretch.holds(at: step.at) } }
    let heals = facts.cuts.filter { !$0.stretch.isOpen }.map(\.stretch.to)
    let elected = apart(takeovers, from: heals)
    // The first has the remark; of the others those that stand well apart.
    let deposed = disruptions.flatMap(\.deposed).reduce(into: [NodeStep]()) { steps, lead in
      let distance = steps.last.map { abs(time.position(lead.stretch.to) - time.position($0.at)) } ?? .infinity
      if distance > 3 * Self.leastBetweenLines { steps.append(NodeStep(node: lead.node, at: lead.stretch.to)) }
    }
    return arrows.filter { arrow in
      guard arrow.fate == .received, arrow.wait == .zero, story.contains(arrow.start) else { return false }
      return deposed.contains(arrow.arrival)
        || arrow.messageClass == (hasVotes ? .ask : .append) && elected.count <= Self.mostTakeovers
          && elected.contains(arrow.departure)
    }
  }

  private func apart(_ steps: [NodeStep], from others: [Instant]) -> [NodeStep] {
    steps.filter { step in
      (others + steps.map(\.at).filter { $0 > step.at }).allSatisfy {
        abs(time.position($0) - time.position(step.at)) > Self.leastBetweenLines
      }
    }
  }
}
