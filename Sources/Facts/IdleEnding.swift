import Dialects
import Timelines

/// The last part of a simulated lead, in which the leader commits nothing though it reaches enough nodes. Unlike a ``LeaderStall`` it is
/// not told: the handover or the stepping down is.
struct IdleEnding {
  let node: NodeID
  /// The places of the events with which it begins and ends.
  let events: Range<Int>

  /// What a leader has not got done since its last commit.
  private struct Lead {
    var lastAppended = 0
    /// The place of the event since which it has had an entry to commit, and no fault has begun.
    var waitsSince: Int?
    /// The place of the event since which it has refused writes for a handover.
    var handsOverSince: Int?
  }

  /// Of a leader that hands over with success, and takes no writes for that (Raft thesis §3.10); and of one that gives up by itself after it has
  /// waited in vain for a commit, because answers are too slow for its check of the quorum (§6.2). None in groups. O(events).
  static func all(in timeline: Timeline, _ dialect: Dialect) -> [IdleEnding] {
    guard case .simulated = timeline.header.source, !dialect.capabilities.has(.decree) else { return [] }
    let (abandoned, deadLink) = (timeline.label(of: Timeline.abandonedTransfer), timeline.label(of: Timeline.deadLink))
    var leads: [NodeID: Lead] = [:]
    var endings: [IdleEnding] = []
    func forgetWaits() { for node in leads.keys { leads[node]?.waitsSince = nil } }
    for (index, event) in timeline.events.enumerated() {
      switch event.kind {
      case .crash, .stop, .pause:
        if event.kind == .pause { leads[event.node]?.handsOverSince = nil } else { leads[event.node] = nil }
        forgetWaits()
      case .partition: forgetWaits()
      case .drop where deadLink != nil && timeline.code(ofEvent: index) == deadLink: forgetWaits()
      case .transfer: leads[event.node]?.handsOverSince = index
      case .note where abandoned != nil && timeline.code(ofEvent: index) == abandoned:
        leads[event.node]?.handsOverSince = nil
      case .append, .commit:
        guard var lead = leads[event.node] else { continue }
        let place = timeline.entries[event.entry].index
        if event.kind == .append {
          (lead.lastAppended, lead.waitsSince) = (max(place, lead.lastAppended), lead.waitsSince ?? index)
        } else {
          (lead.waitsSince, lead.handsOverSince) = (
            place < lead.lastAppended ? index : nil, lead.handsOverSince.map { _ in index }
          )
        }
        leads[event.node] = lead
      case .state where timeline.group(ofEvent: index) == nil:
        if let lead = leads.removeValue(forKey: event.node) {
          let wait = lead.waitsSince.flatMap { since in
            timeline.reasonCode(ofEvent: index) == Leadership.lostQuorum
              && event.time - timeline.events[since].time >= LeaderStall.shortestWait ? since : nil
          }
          if let start = [wait, lead.handsOverSince].compactMap(\.self).min() {
            endings.append(IdleEnding(node: event.node, events: start..<index))
          }
        }
        if event.role == .leader { leads[event.node] = Lead() }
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
