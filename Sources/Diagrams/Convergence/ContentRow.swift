import Facts
import Timelines

/// What one row of every replica shows: the values of a key, or a number for all that the replica holds.
struct ContentRow {
  struct Value {
    /// Empty where the number is all that there is to say.
    var words = ""
    var hasSiblings = false
    /// Something else reads the same and is held at the same time, so that a prime tells them apart.
    var isPrimed = false
  }

  let title: String
  /// By number; 0 is what all hold at the start. Empty in the row of all keys.
  private(set) var values: [Value] = []
  /// By node, in order.
  let changes: [Int: [KeyHistory.Change]]
  /// When not all replicas hold the same in this row.
  let apart: [Stretch]

  init(_ history: KeyHistory, _ timeline: Timeline) {
    title = timeline.text(history.key)
    changes = history.changes
    apart = history.apart
    // By words, until when each number of primes is taken.
    var taken: [String: [Instant]] = [:]
    for contents in history.contents {
      let words = contents.values.map(timeline.text).joined(separator: " | ").tamed(to: 160)
      let primes = taken[words]?.firstIndex { $0 < contents.held.from } ?? taken[words]?.count ?? 0
      if !words.isEmpty {
        if primes == taken[words]?.count ?? 0 { taken[words, default: []].append(.zero) }
        taken[words]?[primes] = contents.held.to
      }
      let sign = primes <= 2 ? String(repeating: "′", count: primes) : "′\(primes)"
      values.append(Value(words: words + sign, hasSiblings: contents.values.count > 1, isPrimed: primes > 0))
    }
  }

  /// The row of all keys together; `histories` tell which changes were writes.
  init(_ facts: Replication, _ histories: [KeyHistory]) {
    title = "all keys"
    apart = facts.divergences.map(\.stretch)
    changes = Dictionary(
      uniqueKeysWithValues: facts.states.enumerated().map { node, states in
        let writes = histories.flatMap { $0.changes[node] ?? [] }.filter { $0.cause != .heard }
        let causes = Dictionary(writes.map { ($0.at, $0.cause) }) { $1 == .lostWrite ? $1 : $0 }
        return (node, states.map { KeyHistory.Change(at: $0.at, contents: $0.state, cause: causes[$0.at] ?? .heard) })
      })
  }

  func value(_ number: Int) -> Value { values.indices.contains(number) ? values[number] : Value() }

  /// The rows of a picture of `replicas`, and how many keys have none of their own. Where not all have room, those stay in
  /// which the replicas differ the longest, and a last row stands for all keys.
  static func rows(_ story: DrawnRun, _ facts: Replication, replicas: Int) -> (rows: [ContentRow], leftOut: Int) {
    let histories = KeyHistory.all(in: story.seen)
    let room = min(12, max(1, 54 / max(replicas, 1)))
    if histories.count <= room, !histories.isEmpty { return (histories.map { ContentRow($0, story.timeline) }, 0) }
    let lengths = histories.map { history in
      history.apart.reduce(Elapsed.zero) { $0 + max(.zero, $1.to - max($1.from, story.from)) }
    }
    let kept = histories.indices.sorted { (lengths[$1], $0) < (lengths[$0], $1) }.prefix(room - 1).sorted()
    let rows = kept.map { ContentRow(histories[$0], story.timeline) }
    return (rows + [ContentRow(facts, histories)], histories.count - kept.count)
  }
}
