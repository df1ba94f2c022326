import Dialects
import Facts
import Telling
import Timelines

// What a comparison can do without: the heartbeats of a leader, and the time in which nothing else happens.

/// What the messages of a run bring about where they arrive.
struct Effects {
  /// The messages at whose arrival their target learns something.
  private(set) var news: Set<Int> = []
  /// Those at whose arrival an entry or a commit follows there, or a leader steps down.
  private(set) var changes: Set<Int> = []
  private let hasUpkeep: Bool
  private let areCutsTold: Bool

  /// O(events).
  init(_ row: ComparisonData.Row, areCutsTold: Bool) {
    (hasUpkeep, self.areCutsTold) = (row.hasUpkeep, areCutsTold)
    var arrival: Event?
    var leaders: Set<NodeID> = []
    for event in row.run.timeline.events {
      if event.kind == .receive { arrival = event }
      var isChange = event.isHappening
      if event.kind == .state {
        isChange = event.role == .leader ? leaders.insert(event.node).inserted : leaders.remove(event.node) != nil
      }
      guard let arrival, isChange, event.node == arrival.node, event.time == arrival.time else { continue }
      changes.insert(Int(arrival.message.index))
      if event.kind == .learn { news.insert(Int(arrival.message.index)) }
    }
  }

  /// Whether a message only keeps a leader in office. A heartbeat that is lost to a node that runs is more than that,
  /// unless a wall or words say that nothing passes.
  func isUpkeep(_ arrow: Arrow) -> Bool {
    guard hasUpkeep, arrow.messageClass.isOfUpkeep, arrow.lie == nil, !arrow.isTelling else { return false }
    return arrow.isLost
      ? arrow.fate == .lost(.down) || areCutsTold && arrow.fate == .lost(.partition)
        || arrow.messageClass == .ok && arrow.fate != .lost(.refused)
      : !changes.contains(arrow.message)
  }
}

extension MessageClass {
  fileprivate var isOfUpkeep: Bool { self == .append || self == .ok }
}

extension Event {
  var isHappening: Bool { !isMessage && kind != .timer && kind != .note }
}

extension ComparisonData.Row {
  /// Whether leaders are kept in office by messages. Not so where they only propose one value, or where followers send such
  /// messages to each other, which are then steps of the protocol. O(messages).
  var hasUpkeep: Bool {
    guard !facts.leaderships.isEmpty, !facts.dialect.capabilities.has(.decree) else { return false }
    let leaders = Set(facts.leaderships.map(\.node))
    return run.timeline.messages.allSatisfy {
      $0.messageClass != .ok || leaders.contains($0.source) || leaders.contains($0.target)
    }
  }

  /// When the last thing happens that is no upkeep, on the shared axis; where no leader is kept up, see ``lastOfService``.
  fileprivate var lastHappening: Elapsed? {
    guard hasUpkeep, facts.liars.isEmpty else { return lastOfService }
    let timeline = run.timeline
    let last = timeline.events.last {
      $0.isHappening || $0.isMessage && !timeline.message($0.message).messageClass.isOfUpkeep
    }
    return last.flatMap { $0.time > run.zero ? $0.time - run.zero : nil }
  }

  /// The last event of a run that has done all that it was asked, or decided its one value, and is silent for most of its time; otherwise the silence may be the point.
  private var lastOfService: Elapsed? {
    let isServed = !facts.requests.isEmpty && facts.requests.allSatisfy(\.succeeded) && facts.faults.isEmpty
    guard isServed || facts.dialect.capabilities.has(.decree) && !facts.decided.isEmpty,
      let last = run.timeline.events.last(where: { $0.kind != .timer })?.time, last > run.zero
    else { return nil }
    return 2 * (last - run.zero).microseconds < run.end.microseconds ? last - run.zero : nil
  }

  /// When the last thing happens that bears on who leads, who can commit, and when steady clients are served again.
  fileprivate var lastOfLeading: Elapsed? {
    let stretches =
      facts.cuts.map(\.stretch) + facts.withoutWrites + facts.leaderless
      + (facts.hasFaultsAmongPrimaries ? facts.downtime ?? [] : [])
    let instants =
      stretches.map { $0.isOpen && facts.cuts.map(\.stretch).contains($0) ? $0.from : $0.to }
      + facts.elections.map(\.start) + facts.preCandidacies.map(\.start) + facts.violations.map(\.at)
      + (facts.leaderships.map(\.stretch) + facts.outages.map(\.stretch)).map(\.from)
    let served = ServiceRecord(of: facts.since(run.zero))?.longestGap.to ?? .zero
    guard let last = (instants + [run.zero + max(outcome?.at ?? .zero, served - .zero)]).max(), last > run.zero else {
      return nil
    }
    return last - run.zero
  }
}

extension ComparisonData {
  var isOfLeading: Bool { Yardstick(self) != nil && rows.allSatisfy { $0.hasUpkeep && $0.facts.liars.isEmpty } }

  /// The same with rows that stop a little after the last thing that happens in them, but not before `start`. Where the
  /// sheet is about who leads, that is the last thing that bears on it. A note that has a flag counts as one.
  func withoutQuietEnds(after start: Elapsed) -> ComparisonData {
    let lasts = isOfLeading ? rows.map(\.lastOfLeading) : rows.map(\.lastHappening)
    let known = lasts.compactMap(\.self).sorted()
    guard !known.isEmpty, tears.isEmpty else { return self }
    // Enough to see what has become of every node, and the same in all rows.
    let margin = Elapsed(microseconds: known[(known.count - 1) / 2].microseconds / 5)
    var data = self
    for (index, last) in lasts.enumerated() {
      guard let last, last > start else { continue }
      let noted = rows[index].facts.notes.filter { $0.node != nil }.map { $0.at - rows[index].run.zero }
      if case let stop = noted.reduce(last, max) + margin, stop < rows[index].run.end { data.rows[index].stop = stop }
    }
    return data
  }
}
