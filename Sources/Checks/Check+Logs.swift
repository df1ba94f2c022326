import Dialects
import Facts
import Timelines

// Raft's guarantees about logs (Figure 3), from append, truncate, commit and state events alone. Where an import does
// not tell what a log held, nothing is held against it.

extension Check {
  /// Raft's Leader Append-Only (§5.3).
  static let leaderAppendOnly = Check(
    name: "leaders only append",
    rule: "A leader never removes or overwrites entries of its log (Ongaro and Ousterhout 2014, §5.3)."
  ) { facts in
    let timeline = facts.timeline
    var finding = Finding()
    replay(facts) { replay, event, index in
      guard event.kind == .append || event.kind == .truncate, let since = replay.leadership(of: event.node) else {
        return
      }
      finding.tried += 1
      let entry = timeline.entries[event.entry]
      let log = replay.logs[Int(event.node.index)]
      let overwrites = log[entry.index]?.differs(from: .init(entry: entry, event: index)) ?? false
      guard event.kind == .truncate ? entry.index <= log.end : overwrites else { return }
      finding.fail(
        [since.event, index], at: event.time,
        .leaderChangesLog(event.node, since.term, index: entry.index, overwrites: event.kind == .append)
      )
    }
    if finding.tried == 0 { finding.reservation = "no leader's log is told" }
    return finding
  }

  /// Raft's Log Matching (§5.3). Of every index and term the first entry seen, and the term of the entry before it, are
  /// remembered; if all logs agree with that, they match, by induction on the index.
  static let logsMatch = Check(
    name: "logs match",
    rule:
      "Logs that hold an entry of the same index and term are the same up to it (Ongaro and Ousterhout 2014, §5.3, Log Matching)."
  ) { facts in
    let timeline = facts.timeline
    struct Position: Hashable {
      var index: Int
      var term: Term
    }
    var finding = Finding()
    var first: [Position: (known: LogReplay.Known, node: NodeID, before: Term?)] = [:]
    replay(facts) { replay, event, index in
      guard event.kind == .append else { return }
      let entry = timeline.entries[event.entry]
      guard entry.term.isKnown else { return }
      finding.tried += 1
      let known = LogReplay.Known(entry: entry, event: index)
      let before = replay.logs[Int(event.node.index)][entry.index - 1]?.entry.term
      let position = Position(index: entry.index, term: entry.term)
      guard let other = first[position] else {
        first[position] = (known, event.node, before)
        return
      }
      let differsBefore = [before, other.before].allSatisfy { $0?.isKnown ?? false } && before != other.before
      guard known.differs(from: other.known) || differsBefore else { return }
      finding.fail(
        [other.known.event, index], at: event.time,
        .logsDiffer([other.node, event.node], index: entry.index, entry.term)
      )
    }
    if finding.tried == 0 { finding.reservation = "no entry of a known term is appended" }
    return finding
  }

  /// Raft's State Machine Safety (§5.4.3): what is committed is applied. A commit that does not say of what is that of the
  /// entry which the node's own log holds there. Where slots are settled one by one, a value may be settled again in a newer
  /// ballot.
  static let commitsAgree = Check(
    name: "commits agree",
    rule:
      "No two nodes commit different entries at one index (Ongaro and Ousterhout 2014, §5.4.3, State Machine Safety)."
  ) { facts in
    let (timeline, dialect) = (facts.timeline, facts.dialect)
    var finding = Finding()
    var first: [Int: (known: LogReplay.Known, node: NodeID)] = [:]
    var committed = [Int](repeating: 0, count: timeline.nodes.count)
    let isPrefix = !dialect.capabilities.settlesSingly
    var replay = LogReplay(timeline, dialect)
    for (index, event) in timeline.events.enumerated() where event.node != .network {
      defer { replay.follow(event, index, in: timeline) }
      if event.kind == .restart { committed[Int(event.node.index)] = 0 }
      guard event.kind == .commit else { continue }
      finding.tried += 1
      let last = timeline.entries[event.entry]
      let node = Int(event.node.index)
      let log = replay.logs[node]
      let start = isPrefix ? max(committed[node] + 1, min(log.start, last.index)) : last.index
      // Of what the log does not hold only the last one is told.
      let held = start..<max(start, min(last.index, log.end + 1))
      for position in Array(held) + (start <= last.index ? [last.index] : []) {
        let told = position == last.index ? last.completed(by: log[position]?.entry) : log[position]?.entry
        guard var entry = told else { continue }
        if !isPrefix { entry.term = .unknown }
        let known = LogReplay.Known(entry: entry, event: index)
        guard let other = first[position] else {
          first[position] = (known, event.node)
          continue
        }
        guard known.differs(from: other.known) else { continue }
        finding.fail(
          [other.known.event, index], at: event.time,
          .commitsDiffer([other.node, event.node], index: position))
      }
      committed[node] = max(committed[node], last.index)
    }
    if finding.tried == 0 { finding.reservation = "nothing is committed" }
    return finding
  }

  /// Calls `visit` with the logs as they are before each event.
  private static func replay(_ facts: RunFacts, _ visit: (LogReplay, Event, Int) -> Void) {
    let timeline = facts.timeline
    guard LogReplay.hasFollowers(timeline) else { return }
    var replay = LogReplay(timeline, facts.dialect)
    for (index, event) in timeline.events.enumerated() where event.node != .network {
      visit(replay, event, index)
      replay.follow(event, index, in: timeline)
    }
  }
}

extension LogEntry {
  /// The entry with what it does not say, as the log has it.
  fileprivate func completed(by own: LogEntry?) -> LogEntry {
    guard let own else { return self }
    return LogEntry(index: index, term: term.isKnown ? term : own.term, value: value == .empty ? own.value : value)
  }
}
