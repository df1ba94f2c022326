import Dialects
package import Timelines

/// A leader of a simulated run commits nothing, though it runs and whomever it reaches.
package struct LeaderStall: Hashable, Fact {
  package enum Cause: Hashable, Sendable {
    /// It waits for one write to its slow disk, and meanwhile a follower sets out to replace it. Any other wait only delays a commit.
    case disk
    /// It takes no writes while it hands over to this node, and gives that up or goes down.
    case handover(NodeID)
    /// It exchanges messages with too few, because all are lost on some links: see ``DeadLinks``.
    case losses
    /// It waits for answers to an entry until it steps down for not hearing a majority, and no fault has stopped writes before.
    case answers
  }

  package let node: NodeID
  package let cause: Cause
  /// Until the write is done, with those that follow at once before any commit; the handover given up, or the node falls or pauses.
  package var stretch: Stretch
  /// The places of the events with which it begins and ends; empty for losses, which are found in the pass.
  let events: Range<Int>

  package var claim: Claim {
    let arguments: [Claim.Argument] = [.init("node", .node(node)), .init("at", .time(stretch.from))]
    return switch cause {
    case .disk: Claim("stalls on its disk", arguments)
    case .losses: Claim("is cut off by losses", arguments)
    case .answers: Claim("waits for answers", arguments)
    case .handover(let successor): Claim("hands over in vain", arguments + [.init("successor", .node(successor))])
    }
  }

  /// A common time between heartbeats: whoever stands during a shorter wait has most likely another reason.
  static let shortestWait = Elapsed.milliseconds(50)

  /// In the order of their beginnings; with groups, of a node that leads any. O(events).
  static func all(in timeline: Timeline, _ dialect: Dialect) -> [LeaderStall] {
    guard case .simulated = timeline.header.source, !dialect.capabilities.has(.decree) else { return [] }
    return (waits(in: timeline) + handovers(in: timeline)).sorted { $0.events.lowerBound < $1.events.lowerBound }
  }

  /// One that has not ended yet.
  init(ofLossesAt node: NodeID, from time: Instant) {
    (self.node, cause, stretch, events) = (node, .losses, Stretch(from: time, to: time, isOpen: true), 0..<0)
  }

  fileprivate init(_ cause: Cause, over events: Range<Int>, in timeline: Timeline) {
    let (first, last) = (timeline.events[events.lowerBound], timeline.events[events.upperBound...].first)
    (node, self.cause, self.events) = (first.node, cause, events)
    stretch = Stretch(from: first.time, to: last?.time ?? timeline.header.end, isOpen: last == nil)
  }

  private static func waits(in timeline: Timeline) -> [LeaderStall] {
    guard timeline.label(of: DiskNote.writing.rawValue) != nil else { return [] }
    // By the places of their beginnings.
    var stalls: [Int: LeaderStall] = [:]
    // All by node; its roles by group.
    var roles: [NodeID: [LabelID?: Role]] = [:]
    var writes: [NodeID: (index: Int, isMissed: Bool)] = [:]
    // The stall that its last write has ended, while it has neither committed nor changed since.
    var ended: [NodeID: LeaderStall] = [:]
    func endWrite(of node: NodeID, at index: Int) {
      guard let write = writes.removeValue(forKey: node), write.isMissed else { return }
      let stall = LeaderStall(.disk, over: write.index..<index, in: timeline)
      if stall.stretch.length >= shortestWait { (stalls[write.index], ended[node]) = (stall, stall) }
    }
    for (index, event) in timeline.events.enumerated() {
      defer { if [.commit, .state, .crash, .stop, .pause].contains(event.kind) { ended[event.node] = nil } }
      switch event.kind {
      case .note where timeline.diskNote(ofEvent: index) == .writing:
        let last = ended.removeValue(forKey: event.node).flatMap {
          event.time - $0.stretch.to < shortestWait ? $0 : nil
        }
        writes[event.node] = (last?.events.lowerBound ?? index, last != nil)
      case .note where timeline.diskNote(ofEvent: index) == .synced, .pause: endWrite(of: event.node, at: index)
      case .crash, .stop:
        endWrite(of: event.node, at: index)
        roles[event.node] = nil
      case .state:
        let group = timeline.group(ofEvent: index)
        let before = roles[event.node, default: [:]].updateValue(event.role, forKey: group)
        guard before == .follower, [.preCandidate, .candidate, .leader].contains(event.role) else { continue }
        for node in writes.keys where roles[node]?[group] == .leader { writes[node]?.isMissed = true }
      default: break
      }
    }
    for node in writes.keys { endWrite(of: node, at: timeline.events.endIndex) }
    return Array(stalls.values)
  }

  /// Each from its beginning, or from the last commit of what had been taken before. Left out are those of a group, which hold up no
  /// other, and those during which the leader pauses or another is elected.
  private static func handovers(in timeline: Timeline) -> [LeaderStall] {
    guard timeline.events.contains(where: { $0.kind == .transfer }) else { return [] }
    let code = timeline.label(of: Timeline.abandonedTransfer)
    var begun: [NodeID: (index: Int, successor: NodeID)] = [:]
    return timeline.events.enumerated().compactMap { index, event in
      switch event.kind {
      case .transfer where timeline.group(ofEvent: index) == nil: begun[event.node] = (index, event.successor)
      case .commit: begun[event.node]?.index = index
      case .state where event.role == .leader: begun = [:]
      case .state, .pause: begun[event.node] = nil
      case .note where code != nil && timeline.code(ofEvent: index) == code, .crash, .stop:
        guard let (start, successor) = begun.removeValue(forKey: event.node) else { return nil }
        // What it has set off may succeed without it.
        let next =
          event.kind == .note ? nil : timeline.events[index...].first { $0.kind == .state && $0.role == .leader }
        let isVoid = next?.node == successor || event.kind != .note && timeline.events[start].time == event.time
        return isVoid ? nil : LeaderStall(.handover(successor), over: start..<index, in: timeline)
      default: break
      }
      return nil
    }
  }
}

/// Which nodes stall, or are in an ``IdleEnding``, at each point of a pass over the events. Only their ends tell stalls from short waits, so they are found beforehand.
struct StallTracker {
  private let stalls: [LeaderStall]
  /// The endings that are stalls unless something else has stopped writes by then.
  private let waits: [LeaderStall]
  /// By the place of each event with which one begins or ends: who stalls after it.
  private var turns: [Int: Set<NodeID>] = [:]

  init(_ timeline: Timeline, _ dialect: Dialect) {
    stalls = LeaderStall.all(in: timeline, dialect)
    let endings = IdleEnding.all(in: timeline, dialect)
    waits = endings.filter { !$0.isHandover }.map { LeaderStall(.answers, over: $0.events, in: timeline) }
    let all: [(node: NodeID, events: Range<Int>)] =
      stalls.map { ($0.node, $0.events) } + endings.map { ($0.node, $0.events) }
    var (coming, running) = (all.sorted { $0.events.lowerBound < $1.events.lowerBound }[...], all[..<0])
    for index in all.flatMap({ [$0.events.lowerBound, $0.events.upperBound] }).sorted() {
      while coming.first?.events.lowerBound == index { running.append(coming.removeFirst()) }
      running.removeAll { !$0.events.contains(index) }
      turns[index] = Set(running.map(\.node))
    }
  }

  /// Nil where the event changes nothing about that.
  func nodes(stallingAfter index: Int) -> Set<NodeID>? {
    turns.isEmpty ? nil : turns[index]
  }

  func finish(at end: Instant, writable: [Writable]) -> [LeaderStall] {
    let decisive = waits.filter { wait in
      let last = writable[..<writable.partitioningIndex { $0.stretch.from > wait.stretch.from }].last
      return last?.node == wait.node && last?.stretch.to == wait.stretch.from
    }
    return (stalls + decisive).filter { $0.stretch.from <= end }.map { stall in
      var stall = stall
      if stall.stretch.to > end { (stall.stretch.to, stall.stretch.isOpen) = (end, true) }
      return stall
    }
  }
}
