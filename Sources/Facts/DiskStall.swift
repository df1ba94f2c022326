import Dialects
package import Timelines

/// A leader of a simulated run does nothing but wait for its slow disk, for so long that another is elected. A shorter wait only delays
/// a commit.
package struct DiskStall: Hashable, Fact {
  package let node: NodeID
  /// From the last thing that it does, or from when its disk slows down, until the write is done or it falls.
  package var stretch: Stretch
  /// The places of these two events.
  let events: Range<Int>

  package var claim: Claim {
    Claim("stalls on its disk", [.init("node", .node(node)), .init("at", .time(stretch.from))])
  }

  /// In the order of their beginnings. O(events) for each disk that slows down.
  static func all(in timeline: Timeline, _ dialect: Dialect) -> [DiskStall] {
    // A timeline does not say when a write begins. Silence tells of it only where a leader sends heartbeats.
    guard dialect.capabilities.hasVotes, !dialect.capabilities.has(.decree) else { return [] }
    guard case .simulated = timeline.header.source, timeline.label(of: DiskNote.slow.rawValue) != nil else { return [] }
    let slowings = timeline.events.indices.filter {
      timeline.events[$0].kind == .note && timeline.diskNote(ofEvent: $0) == .slow
    }
    let firsts = Dictionary(slowings.map { (timeline.events[$0].node, $0) }, uniquingKeysWith: min)
    return firsts.flatMap { all(of: $0, slowedAt: $1, in: timeline) }.sorted {
      $0.events.lowerBound < $1.events.lowerBound
    }
  }

  private static func all(of node: NodeID, slowedAt slowing: Int, in timeline: Timeline) -> [DiskStall] {
    let events = timeline.events
    let hasTimers = events.contains { $0.kind == .timer }
    var stalls: [DiskStall] = []
    var (leads, last, victory) = (false, 0, Instant?.none)
    // By the other nodes: when they last heard it, and the place of their last timer, or else candidacy.
    var (heard, timers) = ([NodeID: Instant](), [NodeID: Int]())
    func endSilence(before index: Int, at time: Instant, isSynced: Bool) {
      // Where no write is seen to end, it has to go on for too long to be the time between two heartbeats.
      guard let victory, isSynced || time - victory > victory - events[last].time else { return }
      let stretch = Stretch(from: events[last].time, to: time, isOpen: index == events.endIndex)
      stalls.append(DiskStall(node: node, stretch: stretch, events: last..<index))
    }
    for (index, event) in events.enumerated() {
      if event.node == node {
        let isSynced = event.kind == .note && timeline.diskNote(ofEvent: index) == .synced
        guard isSynced || index == slowing || deeds.contains(event.kind) else { continue }
        endSilence(before: index, at: event.time, isSynced: isSynced)
        if [.state, .crash, .stop].contains(event.kind) { leads = event.kind == .state && event.role == .leader }
        // A disk that slows down wakes nobody.
        (last, victory) = (index == slowing && events[last].kind == .pause ? last : index, nil)
      } else if event.kind == .receive, timeline.message(event.message).source == node {
        heard[event.node] = event.time
      } else if hasTimers ? event.kind == .timer : event.kind == .state && event.role == .candidate {
        timers[event.node] = index
      } else if event.kind == .state, event.role == .leader, leads, last >= slowing, events[last].kind != .pause {
        // Most of the winner's wait lies in this silence: otherwise a cut or a handover is why.
        let wait = event.time - (heard[event.node] ?? .zero)
        if timers[event.node] ?? 0 > last, (event.time - events[last].time) * 2 > wait {
          victory = victory ?? event.time
        }
      }
    }
    endSilence(before: events.endIndex, at: timeline.header.end, isSynced: false)
    return stalls
  }

  private static let deeds: [EventKind] = [.send, .receive, .state, .crash, .stop, .pause, .resume]
}
