import Dialects
import Timelines

/// The last part of a simulated lead, in which the leader commits nothing though it reaches enough nodes.
struct IdleEnding {
  let node: NodeID
  /// The places of the events with which it begins and ends.
  let events: Range<Int>
  /// Whether it begins with a handover, which is told as that; else with a wait for answers, which is a ``LeaderStall``.
  let isHandover: Bool

  /// What a leader has not got done since its last commit.
  private struct Lead {
    /// How long it has stood: a round trip, while no commit tells better.
    let candidacy: Elapsed
    var lastAppended = 0
    var firstAppend: Instant?
    /// From its first append to its first commit.
    var usualWait: Elapsed?
    /// The place of the event since which it has had an entry to commit.
    var waitsSince: Int?
    /// The place of the event since which it has refused writes for a handover.
    var handsOverSince: Int?

    /// A fault may be why a young wait does not end, and cannot be why an old one has not ended yet.
    var longestHarmlessWait: Elapsed { max(LeaderStall.shortestWait, (usualWait ?? candidacy) * 2) }
  }

  /// Of a leader that hands over with success, and takes no writes for that (Raft thesis §3.10); and of one that gives up by itself after it has
  /// waited in vain for a commit, because answers are too slow for its check of the quorum (§6.2). None in groups. O(events).
  static func all(in timeline: Timeline, _ dialect: Dialect) -> [IdleEnding] {
    guard case .simulated = timeline.header.source, !dialect.capabilities.has(.decree) else { return [] }
    let (abandoned, deadLink) = (timeline.label(of: Timeline.abandonedTransfer), timeline.label(of: Timeline.deadLink))
    var leads: [NodeID: Lead] = [:]
    var stands: [NodeID: Instant] = [:]
    var endings: [IdleEnding] = []
    func forgetYoungWaits(at time: Instant) {
      for (node, lead) in leads {
        guard let since = lead.waitsSince, time - timeline.events[since].time < lead.longestHarmlessWait else {
          continue
        }
        leads[node]?.waitsSince = nil
      }
    }
    for (index, event) in timeline.events.enumerated() {
      switch event.kind {
      case .crash, .stop, .pause:
        if event.kind == .pause { leads[event.node]?.handsOverSince = nil } else { leads[event.node] = nil }
        forgetYoungWaits(at: event.time)
      case .partition: forgetYoungWaits(at: event.time)
      case .drop where deadLink != nil && timeline.code(ofEvent: index) == deadLink: forgetYoungWaits(at: event.time)
      case .transfer: leads[event.node]?.handsOverSince = index
      case .note where abandoned != nil && timeline.code(ofEvent: index) == abandoned:
        leads[event.node]?.handsOverSince = nil
      case .append, .commit:
        guard var lead = leads[event.node] else { continue }
        let place = timeline.entries[event.entry].index
        if event.kind == .append {
          (lead.lastAppended, lead.waitsSince) = (max(place, lead.lastAppended), lead.waitsSince ?? index)
          lead.firstAppend = lead.firstAppend ?? event.time
        } else {
          lead.waitsSince = place < lead.lastAppended ? index : nil
          lead.handsOverSince = lead.handsOverSince.map { _ in index }
          lead.usualWait = lead.usualWait ?? lead.firstAppend.map { event.time - $0 }
        }
        leads[event.node] = lead
      case .state where timeline.group(ofEvent: index) == nil:
        if let lead = leads.removeValue(forKey: event.node) {
          let wait = lead.waitsSince.flatMap { since in
            timeline.reasonCode(ofEvent: index) == Leadership.lostQuorum
              && event.time - timeline.events[since].time >= LeaderStall.shortestWait ? since : nil
          }
          if let start = [wait, lead.handsOverSince].compactMap(\.self).min() {
            endings.append(
              IdleEnding(node: event.node, events: start..<index, isHandover: start == lead.handsOverSince))
          }
        }
        if event.role == .leader {
          leads[event.node] = Lead(candidacy: event.time - (stands[event.node] ?? event.time))
        }
        stands[event.node] = event.role == .candidate ? event.time : nil
      default: break
      }
    }
    return endings
  }
}

extension Leadership {
  /// The code of the change of state with which a leader gives up because it has not heard a majority.
  static let lostQuorum = "heard-no-majority"
}
