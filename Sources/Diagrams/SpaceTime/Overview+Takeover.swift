import Dialects
import Facts
import Telling
import Timelines

// On the scale of a texture an election is one upright line. One of them is enlarged until its votes can be counted.

extension Overview {
  /// In usual latencies: how long before a victory the deposition may lie that has led to it.
  private static let reachOfTakeover: Int64 = 40

  /// Of those that a remark tells, the change of leader that follows a deposition, whose cause no lane shows, or else that which ends the longest standstill: the consents that
  /// make its majority, what sets them off, and the message that deposes. Nil where no leader takes over.
  var takeover: ZoomPanel? {
    let (facts, reach) = (story.facts, story.typicalLatency * Self.reachOfTakeover)
    let standstills = Episodes(of: facts).chronicle?.standstills.map(\.stretch) ?? facts.unwritable
    func deposed(before lead: Leadership) -> [Leadership] {
      facts.leaderships.filter { old in
        guard case .steppedDown = old.ending else { return false }
        // One that has had a successor already makes way for nobody.
        return old.stretch.to <= lead.stretch.from && lead.stretch.from - old.stretch.to < reach
          && !facts.leaderships.contains { old.term < $0.term && $0.term < lead.term }
      }.suffix(1)
    }
    func weight(_ lead: Leadership) -> (Int, Int, Elapsed) {
      let isTold = story.isChronicle || callouts.contains { $0.at == lead.stretch.from }
      let standstill = standstills.first { $0.covers(lead.stretch.from) }
      return (isTold ? 1 : 0, deposed(before: lead).count, standstill?.length ?? .zero)
    }
    let leads = facts.leaderships.dropFirst().filter { story.contains($0.stretch.from) && $0.stretch.length > reach }
    guard options.enlargements, options.nodes.isEmpty, let lead = leads.max(by: { weight($0) < weight($1) }) else {
      return nil
    }
    let victory = lead.stretch.from
    let part = story.part(from: max(victory - reach * 2, story.from), to: min(victory + reach, story.to))
    let lines = part.messages(electing: lead, after: deposed(before: lead))
    guard let first = lines.first?.start else { return nil }
    var passage = Passage(window: ZoomWindow(from: first, to: victory), arrows: lines)
    passage.absent = Set(story.nodes).subtracting(lines.flatMap { [$0.source, $0.target] })
    var zoom = inDetail.onLanes(of: passage, like: order).enlargement(of: passage)
    let name = story.name(of: lead.node, within: 24)
    let isBack = facts.leaderships.last { $0.stretch.from < victory }?.node == lead.node
    zoom?.subject = "\(Wording.called(name)) \(isBack ? "once more" : "takes over")"
    return zoom
  }
}

extension DrawnRun {
  /// In order of sending; none where some consent has come before this part, or none is seen.
  fileprivate func messages(electing lead: Leadership, after deposed: [Leadership]) -> [Arrow] {
    let causality = Causality(self)
    let stand = nodeEvents[lead.node]?.first { $0.kind == .state && $0.term == lead.term }?.time ?? from
    let consents = arrows.filter {
      $0.messageClass == .yes && $0.fate == .received && $0.target == lead.node && $0.term == lead.term
        && (stand <= $0.end || !dialect.capabilities.hasVotes) && $0.end <= lead.stretch.from
    }
    guard stand > from, !consents.isEmpty else { return [] }
    let deposing = messages(ending: deposed)
    var lines = consents + deposing + deposing.filter(\.isAnswer).compactMap(causality.cause)
    // Where nobody votes, a node consents when it has heard enough others; no single line is why.
    if dialect.capabilities.hasVotes { lines += consents.compactMap(causality.cause) }
    // Each of these nodes has the line that brings it into the term, unless that is a rival’s.
    let entries = nodes.filter { node in lines.contains { $0.source == node || $0.target == node } }.compactMap {
      node in
      nodeEvents[node]?.first { $0.kind == .state && $0.term == lead.term }?.step
    }
    lines += entries.compactMap(causality.cause).filter {
      !$0.isAnswer && $0.end <= lead.stretch.from && ($0.source == lead.node || !dialect.capabilities.hasVotes)
    }
    var seen: Set<Int> = []
    return lines.filter { $0.start >= from && seen.insert($0.message).inserted }.inOrderOfSending
  }
}
