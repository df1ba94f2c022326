import Dialects
import Facts
import Timelines

extension Check {
  /// What a node decides, or commits in a slot of its log.
  private struct Decision {
    /// Index of the log entry; nil for a protocol that decides once.
    var slot: Int?
    var value: LabelID
  }

  /// The decision that an event records; nil for other events, and for a commit that does not say of what.
  private static func decision(_ event: Event, _ timeline: Timeline) -> Decision? {
    switch event.kind {
    case .decide: return Decision(slot: nil, value: event.label)
    case .commit:
      let entry = timeline.entries[event.entry]
      return entry.value == .empty ? nil : Decision(slot: entry.index, value: entry.value)
    default: return nil
    }
  }

  /// Agreement, which every consensus protocol promises: for Paxos "only a single value is chosen" (Paxos Made Simple,
  /// §2.1), for a replicated log that holds in every slot (Ongaro and Ousterhout 2014, §5.4.3, State Machine Safety).
  static let oneDecision = Check(
    name: "one decision", rule: "No two nodes decide differently, for a log in no slot (Lamport 2001, §2.1)."
  ) { facts in
    let timeline = facts.timeline
    var finding = Finding()
    var first: [Int?: (index: Int, value: LabelID)] = [:]
    for (index, event) in timeline.events.enumerated() {
      guard let decision = decision(event, timeline) else { continue }
      finding.tried += 1
      guard let earlier = first[decision.slot] else {
        first[decision.slot] = (index, decision.value)
        continue
      }
      guard earlier.value != decision.value else { continue }
      let before = timeline.events[earlier.index]
      finding.fail(
        [earlier.index, index], at: event.time,
        .decisionsDiffer(
          .init(event.node, at: event.time, value: decision.value),
          after: .init(before.node, at: before.time, value: earlier.value), slot: decision.slot))
    }
    if finding.tried == 0 { finding.reservation = "nothing is decided" }
    return finding
  }

  /// Validity. What a new leader fills a gap with needs no client. Logs of real systems seldom show what
  /// clients ask for, so the rule is tried on simulated runs only.
  static let decisionsWereProposed = Check(
    name: "decisions were asked for",
    rule: "What is decided was asked for by a client before (Lamport 2001, §2.1)."
  ) { facts in
    let (timeline, dialect) = (facts.timeline, facts.dialect)
    var finding = Finding()
    if facts.isImported {
      finding.reservation = "an imported run need not show its clients"
      return finding
    }
    var asked: Set<Substring> = []
    for (index, event) in timeline.events.enumerated() {
      if event.kind == .request {
        let request = timeline.text(event.label)
        asked.insert(request[...])
        // A log may say "set x=2" of the request and "x=2" of what became of it.
        if let space = request.firstIndex(of: " ") { asked.insert(request[space...].dropFirst()) }
      }
      guard let decision = decision(event, timeline) else { continue }
      let value = timeline.text(decision.value)
      if value == dialect.capabilities.filler { continue }
      finding.tried += 1
      if asked.contains(value[...]) { continue }
      finding.fail(
        [index], at: event.time,
        .decidedUnasked(.init(event.node, at: event.time, value: decision.value), slot: decision.slot))
    }
    if asked.isEmpty {
      finding = Finding()
      finding.reservation = "no client asks for anything"
    } else if finding.tried == 0 {
      finding.reservation = "nothing is decided"
    }
    return finding
  }
}
