package import Facts
package import Timelines

/// The lines of logs that stand behind what is told of an imported run.
package struct LogEvidence {
  /// An event that a line tells of.
  package struct Entry {
    package var node: NodeID
    package var kind: EventKind
    package var line: SourceLine
    /// Of a `state`.
    var role: Role?
  }

  @Boxed private var facts: RunFacts

  package init(of facts: RunFacts) { self.facts = facts }

  /// Nodes of which no line of their own was read, in a run that came from logs.
  package var silentNodes: [NodeID] {
    guard case .imported = facts.header.source else { return [] }
    var silent = Set(facts.nodeIDs)
    for (index, event) in facts.timeline.events.enumerated()
    where silent.contains(event.node) && facts.timeline.sourceLine(ofEvent: index) != nil {
      silent.remove(event.node)
      if silent.isEmpty { break }
    }
    return facts.nodeIDs.filter(silent.contains)
  }

  /// The ``silentNodes`` of a cluster in which others have logs.
  package var missingLogs: [NodeID] {
    guard facts.hasRoles, case let silent = silentNodes, silent.count < facts.nodes.count else { return [] }
    guard case .imported(_, let files) = facts.header.source else { return [] }
    // A log that bears its name may be a quiet one.
    let stems = Set(files.flatMap { $0.split(separator: "/") }.map { String($0.prefix { $0 != "." }) })
    return silent.filter { !stems.contains(facts.name($0)) }
  }

  /// Whether no log is missing, or only of nodes that are down through all `interruptions`, as when a leader takes its log with it.
  func suffices(for interruptions: [Interruption]) -> Bool {
    let silent = silentNodes
    if silent.isEmpty { return true }
    guard !interruptions.isEmpty, !facts.leaderships.contains(where: { $0.ending == .unseen }) else { return false }
    let outages = facts.outages.filter { silent.contains($0.node) }
    return interruptions.allSatisfy { gap in
      let down = outages.filter { $0.stretch.covers(gap.stretch.from) && $0.stretch.covers(gap.stretch.to) }
      return Set(down.map(\.node)).isSuperset(of: silent)
    }
  }

  /// What lines tell of one instant, in the order of the timeline. O(log events).
  package func entries(at time: Instant) -> [Entry] {
    let events = facts.timeline.events
    let first = events.partitioningIndex { $0.time >= time }
    return events[first...].prefix { $0.time == time }.indices.compactMap { index in
      // The line of a crash that was concluded is the last one before it, and tells of something else.
      if events[index].kind == .crash, events[index].provenance == .inferred { return nil }
      return facts.timeline.sourceLine(ofEvent: index).map {
        Entry(
          node: events[index].node, kind: events[index].kind, line: $0,
          role: events[index].kind == .state ? events[index].role : nil)
      }
    }
  }

  /// The line that says most of what a remark tells; nil for what was concluded from others.
  package func line(for callout: Callout) -> SourceLine? {
    if let refusal = callout.refused.flatMap({ refusal(to: $0, from: callout.at) }) { return refusal }
    if let line = callout.explanation.flatMap(facts.timeline.sourceLine(ofEvent:)) { return line }
    let all = entries(at: callout.at)
    let own = all.filter { callout.node == nil || $0.node == callout.node }
    // Under one stamp a node may step down and stand again.
    if let cause = own.first(where: { $0.kind == callout.cause && $0.role != .follower }) { return cause.line }
    if let reason = callout.node.flatMap({ reason(forWhich: $0, stepsDownAt: callout.at) }) { return reason }
    if callout.tellsStepDown, let fall = own.first(where: { $0.role == .follower }) { return fall.line }
    // What a node has become says more than what it did on the way there, and the last of it most.
    let candidates = own.isEmpty ? all : own
    let change = candidates.last { [.state, .stop, .restart].contains($0.kind) }
    return (change ?? all.first { $0.kind == .membership } ?? candidates.first)?.line
  }

  private func refusal(to node: NodeID, from start: Instant) -> SourceLine? {
    let events = facts.timeline.events
    return events[events.partitioningIndex { $0.time >= start }...].indices.first { index in
      guard events[index].isMessage, case let message = facts.message(events[index].message) else { return false }
      return message.target == node && message.messageClass == .no
    }.flatMap(facts.timeline.sourceLine(ofEvent:))
  }

  /// "Inferred from its silence: between 1.3 s and 7.1 s.", of the fault, its end or the change of role that a remark
  /// tells of; nil where a line tells the instant as exactly as a picture can.
  package func inference(behind callout: Callout) -> String? {
    let (events, words) = (facts.timeline.events, Wording(facts))
    let fault = events[events.partitioningIndex { $0.time >= callout.at }...].prefix { $0.time == callout.at }.indices
      .first {
        callout.roughKinds.contains(events[$0].kind) && [callout.node, .network].contains(events[$0].node)
      }
    guard let fault, let bounds = facts.timeline.bounds(ofEvent: fault),
      (bounds.upperBound - bounds.lowerBound) * 100 > facts.end - facts.begin || line(for: callout) == nil
    else { return nil }
    let why =
      switch events[fault].kind {
      case _ where events[fault].provenance == .logged: "Its stamp is coarse"
      case _ where silentNodes.contains(events[fault].node): "Inferred from its peers’ logs"
      case .crash, .pause: "Inferred from its silence"
      case .partition: "Inferred from both sides’ logs"
      case .resume: "Inferred from its next line"
      case .heal: "Inferred from new contact"
      default: "Inferred"
      }
    let last = events[fault].node == .network ? nil : lastLine(of: events[fault].node, until: bounds.lowerBound)
    return "\(why): \(words.sometime(in: bounds, isAfterOwnLine: last != nil))."
  }

  /// The line right before the one in which a leader steps down, where that gives the reason: a message, or words of its own.
  private func reason(forWhich node: NodeID, stepsDownAt time: Instant) -> SourceLine? {
    guard
      case .steppedDown(_, let message) = facts.leaderships.first(where: { $0.node == node && $0.stretch.to == time })?
        .ending
    else { return nil }
    let own = entries(at: time).filter { $0.node == node }
    return zip(own, own.dropFirst()).first { reason, change in
      change.kind == .state && reason.kind == (message == nil ? .note : .receive)
        && reason.line.line + 1 == change.line.line
    }?.0.line
  }

  /// Whether a line is cited only for being the first of a process, whatever it says.
  package func beginsProcess(_ line: SourceLine, at time: Instant) -> Bool {
    entries(at: time).contains { $0.line == line && $0.kind == .restart }
  }

  /// The first line in a stretch in which another node than `node` times out or changes its role.
  func firstDoubt(in node: NodeID, from start: Instant, to end: Instant) -> SourceLine? {
    let events = facts.timeline.events
    return events[events.partitioningIndex { $0.time >= start }...].prefix { $0.time <= end }.indices.lazy
      .filter { events[$0].node != node && [.timer, .state].contains(events[$0].kind) }
      .compactMap(facts.timeline.sourceLine(ofEvent:)).first
  }

  /// The last line of a node until `time` that the timeline knows: that of a crash is the last of its process.
  func lastLine(of node: NodeID, until time: Instant) -> SourceLine? {
    let events = facts.timeline.events
    return events.indices.last { index in
      events[index].time <= time && events[index].node == node && facts.timeline.sourceLine(ofEvent: index) != nil
    }.flatMap(facts.timeline.sourceLine(ofEvent:))
  }

  /// "n3.log:324"; nil for a run that did not come from logs.
  package func place(of line: SourceLine) -> String? {
    guard case .imported(_, let files) = facts.header.source, files.indices.contains(Int(line.file)) else { return nil }
    return "\(files[Int(line.file)]):\(line.line)"
  }
}
