import Timelines

/// Which replicas hold values that were written concurrently, until somebody who has seen them all writes another.
struct OpenConflicts {
  private struct Version: Hashable {
    var key: LabelID
    var number: Int
  }

  /// Versions that hold several values, as the replica says that first had them.
  private var open: Set<Version> = []
  /// By node: the keys that it holds in such a version.
  private var keys: [Set<LabelID>]

  init(nodes: Int) { keys = Array(repeating: [], count: nodes) }

  /// Takes in a `learn` or a `note`; `last` is what happened to its node before.
  mutating func absorb(_ event: Event, _ index: Int, after last: Event?, in timeline: Timeline) {
    let node = Int(event.node.index)
    func saysSiblings(_ index: Int) -> Bool {
      timeline.code(ofEvent: index).map { timeline.text($0) == "siblings" } ?? false
    }
    if event.kind == .learn {
      // The replica says in the next line that this version is one of them.
      let next = timeline.events.indices.contains(index + 1) ? timeline.events[index + 1] : nil
      if next?.kind == .note, next?.node == event.node, saysSiblings(index + 1) { return }
      if open.contains(Version(key: event.label, number: event.number)) {
        keys[node].insert(event.label)
      } else {
        keys[node].remove(event.label)
      }
    } else if timeline.isWipe(index) {
      keys[node] = []
    } else if let key = timeline.key(ofEvent: index, thatIs: .lost) {
      keys[node].remove(key)
    } else if let last, last.kind == .learn, saysSiblings(index) {
      open.insert(Version(key: last.label, number: last.number))
      keys[node].insert(last.label)
    }
  }

  func holds(_ node: NodeID) -> Bool { !keys[Int(node.index)].isEmpty }
}
