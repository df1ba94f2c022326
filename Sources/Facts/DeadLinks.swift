import Timelines

/// The directions between two nodes that lose all their messages for a time, though no cut is there: a rule of the network or a broken link
/// may do that.
///
/// One is dead from the first of ten losses in a row until something arrives again. Only the later losses tell that of the first, so they
/// are found before the pass.
struct DeadLinks {
  private struct Turn {
    /// The place of the event after which it holds.
    var index: Int
    var link: [NodeID]
    var isDead: Bool
  }

  /// Where a fifth of all messages is lost at random, so many in a row are lost once in ten million.
  private static let leastLosses = 10
  /// The pairs of more would fill the memory.
  private static let mostNodes = 1_000

  /// Those that are still to come, the next one last.
  private var turns: [Turn] = []
  private var dead: Set<[NodeID]> = []

  /// None, at any time.
  init() {}

  /// O(events + nodes²).
  init(in timeline: Timeline) {
    let nodes = timeline.nodes.count
    guard case .simulated = timeline.header.source, nodes <= Self.mostNodes else { return }
    var streaks = [(first: Int, count: Int)](repeating: (0, 0), count: nodes * nodes)
    var open = 0
    for (index, event) in timeline.events.enumerated() {
      let isLoss = event.kind == .drop && (event.cause == .loss || event.cause == .overflow)
      guard isLoss || event.kind == .receive && open > 0 else { continue }
      let message = timeline.message(event.message)
      let place = Int(message.source.index) * nodes + Int(message.target.index)
      let (first, count) = streaks[place]
      streaks[place] = isLoss ? (count == 0 ? index : first, count + 1) : (0, 0)
      open += (isLoss ? 1 : 0) - (count > 0 ? 1 : 0)
      if isLoss ? count + 1 == Self.leastLosses : count >= Self.leastLosses {
        turns.append(Turn(index: isLoss ? first : index, link: [message.source, message.target], isDead: isLoss))
      }
    }
    turns.sort { $0.index > $1.index }
  }

  var isEmpty: Bool { dead.isEmpty }

  /// Takes the events in order; returns whether a link dies or revives with this one.
  mutating func advance(to index: Int) -> Bool {
    guard let turn = turns.last, turn.index == index else { return false }
    turns.removeLast()
    if turn.isDead { dead.insert(turn.link) } else { dead.remove(turn.link) }
    return true
  }

  /// Whether neither direction between them is dead.
  func connects(_ one: NodeID, _ other: NodeID) -> Bool {
    dead.isEmpty || !dead.contains([one, other]) && !dead.contains([other, one])
  }
}
