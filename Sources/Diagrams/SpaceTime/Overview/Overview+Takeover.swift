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
    var zoom = inDetail.enlargement(of: lines, in: ZoomWindow(from: first, to: victory))
    let name = story.name(of: lead.node, within: 24)
    let isBack = facts.leaderships.last { $0.stretch.from < victory }?.node == lead.node
    zoom?.subject = "\(Wording.called(name)) \(isBack ? "once more" : "takes over")"
    return zoom
  }

  /// Where primaries take turns among five nodes and more, and the crash of one is all that goes wrong: the majority with which the
  /// next begins its view, from the first call for it to the news of it. Nil where nodes consent before they have entered that view.
  var viewChange: ZoomPanel? {
    let facts = story.facts
    guard options.enlargements, story.mayRearrange, CausalChains.apply(to: story),
      facts.hasFaultsAmongPrimaries, facts.faults.count == 1, facts.leaderships.count == 2, facts.liars.isEmpty,
      facts.violations.isEmpty, let crash = facts.outages.first, crash.isDown, crash.stretch.isOpen,
      !story.arrows.contains(where: \.isLostByChance)
    else { return nil }
    guard let change = story.viewChange(to: facts.leaderships[1]), change.window.from > crash.stretch.from else {
      return nil
    }
    return withFirstCommits.ofKeyMessages.enlargement(of: change.arrows, in: change.window)
  }

  /// The same among a few incidents, of the one view that begins in `window`. Nil where a remark tells of something else there, or a
  /// consent or the news is lost by chance.
  func viewChange(in window: ZoomWindow) -> Passage? {
    let facts = story.facts
    let leads = facts.leaderships.dropFirst().filter { window.contains($0.stretch.from) }
    guard story.showsIncidents, story.mayRearrange, story.nodes.count > 5,
      facts.hasFaultsAmongPrimaries, leads.count == 1, var change = story.viewChange(to: leads[0])
    else { return nil }
    let told = callouts.filter { window.contains($0.at) }
    // The old primary need not be of the majority that begins the view.
    let consenting = Set(change.arrows.flatMap { [$0.source, $0.target] })
    let deposing = story.arrows.filter { call in
      story.endsLead(call) && consenting.contains(call.source) && !consenting.contains(call.target)
        && change.window.contains(call.start) && told.contains { $0.node == call.target && $0.at == call.end }
    }
    change.arrows = (change.arrows + deposing).inOrderOfSending
    let ends = consenting.union(deposing.map(\.target))
    guard told.allSatisfy({ change.window.contains($0.at) && !$0.tellsLoss && $0.node.map(ends.contains) == true })
    else { return nil }
    let isHindered = story.arrows.contains {
      $0.isLostByChance && window.contains($0.start) && ($0.messageClass == .yes || $0.start == leads[0].stretch.from)
    }
    guard !isHindered else { return nil }
    // A primary that has not heard of it is what makes two.
    let stale = facts.leaderships.filter { $0.stretch.holds(at: leads[0].stretch.from) }.map(\.node)
    change.absent = Set(story.nodes).subtracting(ends.union(stale))
    return change
  }

  /// The same with a leader that outlasts the only cut right above the wall, where its rounds are seen to die and what deposes it has the
  /// shortest way; with a node that asks in vain right below, best that which deposes it, and a successor from its own side right above it. The others keep their order, or all that reversed.
  var withLeaderAtWall: Overview {
    guard let cut = story.cutOfLoneLeader, cut.sides.count == 2, cut.isComplete(among: order.count), !cut.oneWay,
      let leader = story.facts.leaderships.last(where: { $0.stretch.holds(at: cut.stretch.from) })?.node
    else { return self }
    let lanes = cut.separates(leader, from: order[order.count - 1]) ? order : order.reversed()
    let askers = arrows.filter { $0.target == leader && $0.messageClass == .ask && $0.fate == .lost(.partition) }.map(
      \.source)
    let deposer = arrows.first { $0.target == leader && $0.end > cut.stretch.to && story.endsLead($0) }?.source
    let nearest = askers.first { $0 == deposer } ?? askers.first ?? deposer
    let successor = story.facts.leaderships.first { $0.stretch.from > cut.stretch.to }?.node
    func rank(_ node: NodeID) -> Int {
      cut.separates(leader, from: node) ? (node == nearest ? 3 : 4) : node == leader ? 2 : node == successor ? 1 : 0
    }
    return ordered(as: (0...4).flatMap { place in lanes.filter { rank($0) == place } })
  }

  /// Of one ``withLeaderAtWall``: the same with the lanes of those who lead, have a remark or are behind the cut, and of one follower among
  /// the `enlarged`. A rival of whom no remark tells is a follower like any other. Nil where that saves no two lanes.
  func withOneFollowerAboveWall(of enlarged: [NodeID]) -> (Overview, Bystanders)? {
    guard let cut = story.cutOfLoneLeader, options.nodes.isEmpty else { return nil }
    let busy = busyLanes(and: order.filter { cut.separates($0, from: order[0]) })
    let others = order.filter { !busy.contains($0) }
    let follower = others.last(where: enlarged.contains) ?? others.last
    let lanes = order.filter { busy.contains($0) || $0 == follower }
    return lanes.count + 2 <= order.count ? narrowedKeepingOrder(to: lanes) : nil
  }

  /// Of a ``DrawnRun/loneRecovery``, the answers that it needs, enough to meet any majority, with their questions. That of the primary is among them, and the
  /// one that it has waited for last.
  var recovery: ZoomPanel? {
    let facts = story.facts
    guard options.enlargements, let recovery = story.loneRecovery else { return nil }
    let answers = story.arrows.filter {
      $0.messageClass == .yes && $0.fate == .received && $0.target == recovery.node && recovery.stretch.covers($0.end)
    }.sorted { $0.end < $1.end }
    let needed = answers.filter { $0.source == facts.leaderships[0].node || $0.end == recovery.stretch.to }
    let others = answers.filter { !needed.contains($0) }.prefix(max((facts.nodes.count + 1) / 2 - needed.count, 0))
    let causality = Causality(story)
    let lines = (needed + others).flatMap { [causality.cause(of: $0), $0].compactMap(\.self) }.inOrderOfSending
    guard let first = lines.first, lines.allSatisfy({ $0.isAnswer || $0.start == first.start }) else { return nil }
    return withFirstCommits.ofKeyMessages.enlargement(
      of: lines, in: ZoomWindow(from: first.start, to: recovery.stretch.to))
  }

  /// These lines on their own lanes alone.
  private func enlargement(of lines: [Arrow], in window: ZoomWindow) -> ZoomPanel? {
    var passage = Passage(window: window, arrows: lines)
    passage.absent = Set(story.nodes).subtracting(lines.flatMap { [$0.source, $0.target] })
    return onLanes(of: passage, like: order).enlargement(of: passage)
  }
}

extension DrawnRun {
  /// Where one backup without a disk recovers among five nodes and more, and nothing else goes wrong.
  var loneRecovery: Recovery? {
    guard mayRearrange, facts.faults.count == 1, facts.leaderships.count == 1, facts.liars.isEmpty,
      facts.violations.isEmpty, let recovery = facts.recoveries.first, !recovery.stretch.isOpen,
      !arrows.contains(where: \.isLostByChance)
    else { return nil }
    return recovery
  }

  /// The majority with which a primary begins its view, from the first call for it to the news of it. Nil where nodes consent before they have
  /// entered that view, or that takes long.
  fileprivate func viewChange(to lead: Leadership) -> Passage? {
    let gathered = messages(electing: lead, after: [])
    let nodes = Set(gathered.flatMap { [$0.source, $0.target] })
    let news = arrows.filter {
      isGreeting($0) && $0.source == lead.node && $0.start == lead.stretch.from && nodes.contains($0.target)
    }
    let calls = localEvents.map(\.event).filter { $0.kind == .state && $0.term == lead.term }
    guard let first = calls.first(where: { nodes.contains($0.node) })?.time, let last = news.map(\.end).max(),
      gathered.allSatisfy({ $0.start >= first }), last <= to, lead.stretch.from - first < typicalLatency * 8,
      last - lead.stretch.from < typicalLatency * 8
    else { return nil }
    return Passage(window: ZoomWindow(from: first, to: last), arrows: gathered + news)
  }

  /// In order of sending; none where some consent has come before this part, or none is seen.
  func messages(electing lead: Leadership, after deposed: [Leadership]) -> [Arrow] {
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
    var open = nodes.filter { node in lines.contains { $0.source == node || $0.target == node } }[...]
    var known = Set(open)
    while let node = open.popFirst() {
      guard let entry = nodeEvents[node]?.first(where: { $0.kind == .state && $0.term == lead.term }),
        let call = causality.cause(of: entry.step), !call.isAnswer, call.end <= lead.stretch.from,
        call.source == lead.node || !dialect.capabilities.hasVotes
      else { continue }
      lines.append(call)
      if known.insert(call.source).inserted { open.append(call.source) }
    }
    var seen: Set<Int> = []
    return lines.filter { $0.start >= from && seen.insert($0.message).inserted }.inOrderOfSending
  }
}
