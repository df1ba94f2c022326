import Facts
import Timelines

/// What one row of every replica shows: the values of a key, or a number for all that the replica holds.
struct ContentRow {
  struct Value {
    /// Empty where the number is all that there is to say.
    var words = ""
    var hasSiblings = false
    /// What stands for the words where they have no room: "12 items"; empty where nothing does.
    var short = ""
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
    values = history.contents.map { contents in
      let texts = contents.values.map(timeline.text)
      var value = Value(words: texts.joined(separator: " | ").tamed(to: 160), hasSiblings: texts.count > 1)
      if texts.count > 1 {
        value.short = "\(texts.count) values"
      } else if let set = texts.first, set.hasPrefix("{"), set.hasSuffix("}"), set.count > 2, !set.contains("…") {
        value.words = String(set.dropFirst().dropLast()).tamed(to: 160)
        let count = set.count { $0 == "," } + 1
        value.short = count > 1 ? "\(count) items" : ""
      }
      return value
    }
  }

  /// Whether at some time all of so many replicas read the same, and yet do not hold the same. O(changes × log changes).
  func hasTwins(among replicas: Int) -> Bool {
    guard !values.isEmpty else { return false }
    let all = changes.flatMap { node, own in
      own.enumerated().map { (at: $1.at, place: $0, node: node, contents: $1.contents) }
    }
    .sorted { ($0.at, $0.place, $0.node) < ($1.at, $1.place, $1.node) }
    var held: [Int: Int] = [:]
    var (numbers, words) = ([0: replicas], [value(0).words: replicas])
    for (index, change) in all.enumerated() {
      for (contents, step) in [(held.updateValue(change.contents, forKey: change.node) ?? 0, -1), (change.contents, 1)]
      {
        numbers[contents, default: 0] += step
        words[value(contents).words, default: 0] += step
      }
      guard index + 1 == all.count || all[index + 1].at > change.at else { continue }
      if words[value(change.contents).words] == replicas, numbers[change.contents] != replicas { return true }
    }
    return false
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
