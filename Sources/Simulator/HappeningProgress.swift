import Timelines

/// How much of what a directive waits for has happened.
struct HappeningProgress: Sendable {
  private let happening: Happening
  private var matched = 0
  /// Where it waits for every node: those that have had their event, and the others that are down. Only counted.
  private var done: Set<NodeID> = []
  private var excused: Set<NodeID> = []
  private(set) var isComplete = false

  init(_ happening: Happening) { self.happening = happening }

  /// Takes the next event of a run; true for one of them at most.
  mutating func isCompleted(by event: Event, in timeline: Timeline) -> Bool {
    guard !isComplete else { return false }
    if happening.isOfEveryNode {
      follow(event, in: timeline)
      isComplete = !done.isEmpty && done.count + excused.count == timeline.nodes.count
    } else if happening.matches(event, in: timeline) {
      matched += 1
      isComplete = matched == happening.occurrence
    }
    return isComplete
  }

  private mutating func follow(_ event: Event, in timeline: Timeline) {
    guard event.node != .network, !done.contains(event.node) else { return }
    if happening.matches(event, in: timeline) {
      done.insert(event.node)
      excused.remove(event.node)
    } else if event.kind == .restart {
      excused.remove(event.node)
    } else if event.kind == .crash || event.kind == .stop, happening.kind != .restart {
      excused.insert(event.node)
    }
  }
}
