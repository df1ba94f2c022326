public import Timelines

/// The end of one message that carried an item: at a node, or on the way.
public struct SpreadArrival: Hashable, Sendable {
  /// What the message did to its target, if it reached it.
  public enum Fate: Hashable, Sendable {
    /// Told its target for the first time.
    case news
    /// Brought its target a newer version of what it knew, or what it had forgotten.
    case update
    /// Its target already knew.
    case known
    /// Its target did not take it: it holds another version.
    case unheeded
    /// It never arrived there.
    case lost(DropCause)
  }

  /// A message that is duplicated has an arrival for each copy.
  public var message: MessageID
  /// Whom it was meant for.
  public var node: NodeID
  /// When it arrived; of a lost one, when it would have.
  public var time: Instant
  /// What it came to, by what its target knew at that moment.
  public var fate: Fate
}

extension Spread {
  /// Walks through the ends of all messages that carried this item, in order of time, by the rules by which ``traffic`` is
  /// counted. `isOnly` says that the run has no other item, so that messages that name none carry this one. O(events).
  public func forEachArrival(in timeline: Timeline, isOnly: Bool, _ body: (SpreadArrival) -> Void) {
    var isKnown = [Bool](repeating: false, count: timeline.nodes.count)
    var open: (arrival: SpreadArrival, index: Int, carries: Bool)?
    func carries(_ id: MessageID) -> Bool {
      isTold(by: id, in: timeline, isOnly: isOnly)
    }
    func settle(isRepeated: Bool = false) {
      if var last = open, last.carries {
        if !isRepeated, !isKnown[Int(last.arrival.node.index)] { last.arrival.fate = .unheeded }
        body(last.arrival)
      }
      open = nil
    }
    for (index, event) in timeline.events.enumerated() {
      switch event.kind {
      case .receive:
        settle(isRepeated: open?.arrival.message == event.message && open?.arrival.time == event.time)
        open = (
          SpreadArrival(message: event.message, node: event.node, time: event.time, fate: .known), index,
          carries(event.message)
        )
      case .drop where carries(event.message):
        settle()
        body(SpreadArrival(message: event.message, node: event.node, time: event.time, fate: .lost(event.cause)))
      case .learn:
        let isAdjacent = open?.index == index - 1 && open?.arrival.node == event.node
        if isAdjacent { open?.index = index }
        guard event.label == what else { continue }
        let isFirst = !isKnown[Int(event.node.index)]
        isKnown[Int(event.node.index)] = true
        guard isAdjacent, var told = open?.arrival else { continue }
        told.fate = isFirst ? .news : .update
        body(told)
        open?.carries = false
      case .note where open?.index == index - 1 && open?.arrival.node == event.node: open?.index = index
      default: settle()
      }
    }
    settle()
  }
}
