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
    /// Where nothing does: "carol@exa…", the longest first.
    var cuts: [String] = []
    /// How many a set holds; nil for other values.
    var items: Int?
    /// Tells it from those that read the same and are held at the same time: 0 for the one that is held last, 1 for the one before.
    var twin = 0
    /// The number of the value from which it differs only in its clock.
    var original: Int?
  }

  let title: String
  /// The nodes that should hold the same in this row; none in the row of all keys, where those lie on different nodes.
  let keepers: [NodeID]
  /// By number; 0 is what all hold at the start. Empty in the row of all keys.
  private(set) var values: [Value] = []
  /// By node, in order.
  let changes: [Int: [KeyHistory.Change]]
  /// When not all replicas hold the same in this row; those that stay down do not count.
  let apart: [Stretch]
  /// Nil in the row of all keys.
  private(set) var history: KeyHistory?

  init(_ history: KeyHistory, _ seen: RunFacts) {
    let timeline = seen.timeline
    self.history = history
    title = timeline.text(history.key)
    (changes, keepers) = (history.changes, history.keepers)
    apart = seen.differences(in: history)
    values = history.contents.map { contents in
      let texts = contents.values.map(timeline.text)
      var value = Value(words: texts.joined(separator: " | ").tamed(to: 160), hasSiblings: texts.count > 1)
      value.original = contents.original
      if texts.count > 1 {
        value.short = "\(texts.count) values"
      } else if let set = texts.first, set.hasPrefix("{"), set.hasSuffix("}"), set.count > 2, !set.contains("…") {
        value.words = String(set.dropFirst().dropLast()).tamed(to: 160)
        let count = set.count { $0 == "," } + 1
        (value.short, value.items) = (count > 1 ? "\(count) items" : "", count)
      }
      return value
    }
    numberTwins(history.contents)
    cutLongValues()
  }

  /// What differs only in its clock is mostly drawn as its original, which is seen for so much longer.
  private mutating func numberTwins(_ contents: [KeyHistory.Contents]) {
    var ends = contents.map(\.held.to)
    for one in contents {
      if let original = one.original { ends[original] = max(ends[original], one.held.to) }
    }
    var alike: [String: [Int]] = [:]
    func rank(_ number: Int) -> (Instant, Int) { (ends[number], contents[number].original == nil ? number : -number) }
    for number in contents.indices.sorted(by: { rank($0) > rank($1) }) where !values[number].words.isEmpty {
      let others = alike[values[number].words, default: []].filter { contents[$0].held.from < ends[number] }
      let taken = Set(others.map { values[$0].twin })
      while taken.contains(values[number].twin) { values[number].twin += 1 }
      alike[values[number].words] = others + [number]
    }
  }

  /// The row of all keys together; `histories` tell which changes were writes.
  init(_ facts: Replication, _ histories: [KeyHistory], _ seen: RunFacts) {
    (title, keepers) = ("all keys", facts.isPartial ? [] : seen.timeline.nodeIDs)
    apart = seen.differences(in: facts)
    changes = Dictionary(
      uniqueKeysWithValues: facts.states.enumerated().map { node, states in
        let writes = histories.flatMap { $0.changes[node] ?? [] }.filter { $0.cause != .heard }
        let causes = Dictionary(writes.map { ($0.at, $0.cause) }) { $1 == .lostWrite ? $1 : $0 }
        return (node, states.map { KeyHistory.Change(at: $0.at, contents: $0.state, cause: causes[$0.at] ?? .heard) })
      })
  }

  func value(_ number: Int) -> Value { values.indices.contains(number) ? values[number] : Value() }

  /// The number of what a replica holds when all has happened that does at an instant.
  func contents(of node: NodeID, at instant: Instant) -> Int {
    changes[Int(node.index)]?.last { $0.at <= instant }?.contents ?? 0
  }

  /// The ``original(of:)`` the value that more than half of the keepers hold; nil where there is none such.
  func prevailing(at instant: Instant) -> Int? {
    let held = keepers.map { original(of: contents(of: $0, at: instant)) }
    return held.first { one in one > 0 && 2 * held.count { $0 == one } > held.count }
  }

  /// Whether four values are ever held at once beside the one that prevails next: so many have tints by value, of which there are more.
  var hasManyRivals: Bool {
    let instants = changes.values.joined().map(\.at)
    return apart.contains { difference in
      let outcome = prevailing(at: difference.to) ?? 0
      return instants.filter(difference.covers).contains { instant in
        Set(keepers.map { original(of: contents(of: $0, at: instant)) }).subtracting([0, outcome]).count > 3
      }
    }
  }

  /// The changes that clients make at a replica, as far as they are drawn.
  func writes(of node: NodeID, in story: DrawnRun) -> [KeyHistory.Change] {
    changes[Int(node.index)]?.filter { $0.cause != .heard && story.contains($0.at) } ?? []
  }

  /// "x=2"; nil where the replica takes several at that instant.
  func request(of write: KeyHistory.Change, to node: NodeID, in story: DrawnRun) -> String? {
    guard writes(of: node, in: story).count(where: { $0.at == write.at }) == 1 else { return nil }
    return write.request.map { story.timeline.text($0).tamed(to: 160) }
  }

  /// The number by which a block knows a value: one for all that differ only in their clocks.
  func original(of number: Int) -> Int { value(number).original ?? number }

  /// What may stand for a value, the best first. Twins have primes, and from the fifth on their numbers, except in words about all of them.
  func wordings(of number: Int, marksTwins: Bool = true) -> [String] {
    let value = value(number)
    guard !value.words.isEmpty else { return ["#\(number)"] }
    let sign = !marksTwins ? "" : value.twin < Self.primes.count ? Self.primes[value.twin] : " #\(number)"
    return [value.words + sign] + (value.short.isEmpty ? value.cuts.map { $0 + sign } : [value.short])
  }

  /// Gives long values the beginnings, or else the ends, that no other value of the key has.
  private mutating func cutLongValues() {
    let all = Set(values.map(\.words))
    for length in [14, 9, 5] {
      let heads = Dictionary(grouping: all) { $0.prefix(length) }
      let tails = Dictionary(grouping: all) { $0.suffix(length) }
      // What runs right to left stands between two marks, and must keep both.
      for (number, value) in values.enumerated()
      where value.words.count > length + 3 && !value.words.isIsolated {
        if heads[value.words.prefix(length)]?.count == 1 {
          values[number].cuts.append(value.words.prefix(length) + "…")
        } else if tails[value.words.suffix(length)]?.count == 1 {
          values[number].cuts.append("…" + value.words.suffix(length))
        }
      }
    }
  }

  static let primes = ["", "′", "″", "‴"]

  /// The rows of a picture of `replicas`, and how many keys have none of their own. Where not all have room, a last row stands for
  /// all keys.
  static func rows(_ story: DrawnRun, _ facts: Replication, _ histories: [KeyHistory], replicas: Int) -> (
    rows: [ContentRow], leftOut: Int
  ) {
    let room = min(12, max(2, 54 / max(replicas, 1)))
    if (1...room).contains(histories.count) { return (mostTelling(room, of: histories, story), 0) }
    let rows = mostTelling(room - 1, of: histories, story)
    return (rows + [ContentRow(facts, histories, story.seen)], histories.count - rows.count)
  }

  /// The rows of up to `count` keys, the `chief` one first and the others in their order: those that have siblings or lose a write, then those in which the replicas
  /// differ the longest.
  static func mostTelling(_ count: Int, of histories: [KeyHistory], chief: LabelID? = nil, _ story: DrawnRun)
    -> [ContentRow]
  {
    let lengths = histories.map { history in
      history.apart.reduce(Elapsed.zero) { $0 + max(.zero, min($1.to, story.to) - max($1.from, story.from)) }
    }
    let conflicts = histories.map { history in
      if history.key == chief { return 2 }
      return history.contents.contains { $0.values.count > 1 && $0.held.meets(story.window) }
        || history.changes.values.joined().contains { $0.cause == .lostWrite && story.contains($0.at) } ? 1 : 0
    }
    return histories.indices.sorted { (conflicts[$1], lengths[$1], $0) < (conflicts[$0], lengths[$0], $1) }
      .prefix(count).sorted { (histories[$0].key == chief ? -1 : $0) < (histories[$1].key == chief ? -1 : $1) }.map {
        ContentRow(histories[$0], story.seen)
      }
  }
}
