import Telling
import Timelines

/// A node at an instant: in a simulation, what it receives, what it changes and what it sends then belong together.
struct NodeStep: Hashable {
  var node: NodeID
  var at: Instant
}

extension Event {
  var step: NodeStep { NodeStep(node: node, at: time) }
}

extension Arrow {
  var departure: NodeStep { NodeStep(node: source, at: start) }
  /// Of one that is lost, the step that it would have set off.
  var arrival: NodeStep { NodeStep(node: target, at: end) }
}

/// Which message of a simulated run sets off which, and which changes its receiver.
struct Causality {
  /// The steps in which a node does more than send and set its timers.
  let changes: Set<NodeStep>
  /// In order of sending.
  let sent: [NodeStep: [Arrow]]
  private let received: [NodeStep: Arrow]

  /// O(messages + other events).
  init(_ story: DrawnRun) {
    changes = Set(story.localEvents.filter { $0.event.kind != .timer }.map(\.event.step))
    sent = Dictionary(grouping: story.arrows, by: \.departure)
    received = Dictionary(story.arrows.filter { $0.fate == .received }.map { ($0.arrival, $0) }) { _, later in later }
  }

  /// The message whose arrival sets it off; nil where a timer or a client does.
  func cause(of step: NodeStep) -> Arrow? { received[step] }

  /// The message on whose arrival it was sent.
  func cause(of arrow: Arrow) -> Arrow? { received[arrow.departure] }

  func changesReceiver(_ arrow: Arrow) -> Bool { arrow.fate == .received && changes.contains(arrow.arrival) }
}

extension Callout {
  /// Whether it only says what some messages are for, and none of them is among `drawn`.
  func explainsNone(of drawn: [Arrow]) -> Bool {
    tellsSending && !drawn.contains { $0.source == node && $0.start == at }
  }
}
