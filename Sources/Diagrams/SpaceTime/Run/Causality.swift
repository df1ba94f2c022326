import Dialects
import Facts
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
  /// The message that changes the node, or else the last one that it takes.
  private var received: [NodeStep: Arrow] = [:]
  /// Where a node takes several messages in one step, or wakes in it: what sets off each message that it sends, if any of them does.
  private var causes: [Int: Arrow?] = [:]
  /// Those of such a step that change nothing themselves.
  private var idle: Set<Arrow> = []

  /// O(messages + other events).
  init(_ story: DrawnRun) {
    changes = Set(story.localEvents.filter { $0.event.kind != .timer }.map(\.event.step))
    sent = Dictionary(grouping: story.arrows, by: \.departure)
    for arrow in story.arrows where arrow.fate == .received {
      if received.updateValue(arrow, forKey: arrow.arrival) != nil || arrow.wait > .zero { idle.insert(arrow) }
    }
    guard !idle.isEmpty else { return }
    let crowded = Set(idle.map(\.arrival))
    let batches = Dictionary(
      grouping: story.arrows.filter { $0.fate == .received && crowded.contains($0.arrival) }, by: \.arrival)
    for (step, batch) in batches { tellApart(batch, in: step, story.timeline, story.dialect) }
  }

  /// A node handles one thing after the other: what follows a receipt on its lane, up to the next receipt, timer or request, comes of it.
  private mutating func tellApart(_ batch: [Arrow], in step: NodeStep, _ timeline: Timeline, _ dialect: Dialect) {
    idle.formUnion(batch)
    let arrows = Dictionary(batch.map { ($0.message, $0) }) { first, _ in first }
    var taken: Arrow?
    let events = timeline.events[timeline.events.partitioningIndex { $0.time >= step.at }...].prefix {
      $0.time == step.at
    }
    for (index, event) in zip(events.indices, events) where event.node == step.node {
      switch event.kind {
      case .receive: taken = arrows[Int(event.message.index)]
      case .send: causes[Int(event.message.index)] = .some(taken)
      case .request: taken = nil
      case .drop where event.cause == .refused: taken = nil
      case .timer where event.phase == .fired: taken = nil
      case .timer, .drop: break
      case .note where timeline.diskNote(ofEvent: index) == .synced || timeline.isBookkeeping(index, in: dialect): break
      default:
        guard let taken else { break }
        idle.remove(taken)
        received[step] = taken
      }
    }
  }

  /// The message whose arrival sets it off; nil where a timer or a client does.
  func cause(of step: NodeStep) -> Arrow? { received[step] }

  /// The message on whose arrival it was sent.
  func cause(of arrow: Arrow) -> Arrow? { causes[arrow.message] ?? received[arrow.departure] }

  func changesReceiver(_ arrow: Arrow) -> Bool {
    arrow.fate == .received && changes.contains(arrow.arrival) && !idle.contains(arrow)
  }
}

extension Callout {
  /// Whether it only says what some messages are for, and none of them is among `drawn`.
  func explainsNone(of drawn: [Arrow]) -> Bool {
    tellsSending && !drawn.contains { $0.source == node && $0.start == at }
  }
}

extension Timeline {
  /// Whether a note only tells that a write begins, or keeps count of what its node makes of another one, and is neither told nor marked: such news ride on any
  /// message, and make none of them a cause.
  func isBookkeeping(_ index: Int, in dialect: Dialect) -> Bool {
    if diskNote(ofEvent: index) == .writing { return true }
    guard key(ofEvent: index) != nil, let code = code(ofEvent: index).map(text) else { return false }
    return dialect.milestones.contains { $0.code == code && $0.tells == .never && !$0.isMarked }
  }
}
