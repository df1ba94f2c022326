import Dialects
import Facts
import Timelines

/// One cut through a run at which every node records what it holds, as in Chandy and Lamport (1985), and what it makes of the messages
/// that carry something from node to node.
///
/// It goes by the order of events: on a link that keeps order, a message and the marker behind it often arrive at one instant.
struct SnapshotCut {
  enum Miscount: String {
    case twice = "counted twice"
    case never = "not counted"
  }

  /// The messages that leave before their sender records: it does not count them.
  private var early: Set<Int> = []
  /// By message, for each of its arrivals: whether that comes before its target records, or is noted as having been on its way.
  private var counted: [Int: [Bool]] = [:]

  /// Nil unless the dialect joins milestones to a cut, and every node has recorded. O(events).
  init?(in story: DrawnRun) {
    let records = story.facts.milestones.filter { story.dialect.milestones[$0.rank].isJoined }
    var pending = Dictionary(records.map { ($0.node, $0) }) { first, _ in first }
    guard pending.count == story.timeline.nodes.count else { return nil }
    let events = story.timeline.events
    for (index, event) in events.enumerated() {
      switch event.kind {
      case .note where pending[event.node]?.at == event.time && pending[event.node]?.text == event.label:
        pending[event.node] = nil
      case .send where pending[event.node] != nil: early.insert(Int(event.message.index))
      case .receive:
        let isNoted = events.dropFirst(index + 1).first.map { $0.kind == .note && $0.node == event.node } ?? false
        counted[Int(event.message.index), default: []].append(pending[event.node] != nil || isNoted)
      default: break
      }
    }
  }

  /// Nil where what a message carries is in the snapshot once: its receiver has to count exactly what its sender does not, and no copy.
  func miscount(of arrow: Arrow) -> Miscount? {
    guard arrow.messageClass == .client else { return nil }
    let arrivals = counted[arrow.message] ?? []
    if arrow.isDuplicate { return arrivals.dropFirst().contains(true) ? .twice : nil }
    let isCounted = arrivals.first ?? false
    return isCounted == early.contains(arrow.message) ? nil : isCounted ? .twice : .never
  }
}
