import Timelines

/// What a node knew of itself and of the others when something happened (Fidge, 1988; Mattern, 1989).
struct VectorClock: Hashable {
  /// The node that it happened on, by the name that clocks have for it.
  var host: String
  /// How many events of each node it follows from, its own included.
  var counts: [String: Int]

  var own: Int { counts[host] ?? 0 }
  /// Grows from cause to effect, so that sorting by it puts every cause before its effects.
  var weight: Int { counts.values.reduce(0, +) }

  /// Whether `other` happened before this, or is this.
  func follows(_ other: VectorClock) -> Bool { other.counts.allSatisfy { counts[$0.key, default: 0] >= $0.value } }

  /// The clock in `text`, an object from names to numbers; nil when it is something else or does not count its own node.
  init?(host: String, _ text: Slice) {
    var object = JSONObject()
    guard object.scan(text.bytes, text.range) else { return nil }
    self.host = host
    counts = [:]
    for field in object.fields {
      let name = JSONObject.decode(text.bytes, field.key.lowerBound - 1..<field.key.upperBound + 1)?.text
      guard let name, let count = Int(Slice(text.bytes, field.value).text), (0...Int(UInt32.max)).contains(count) else {
        return nil
      }
      counts[name] = count
    }
    guard own > 0 else { return nil }
  }
}

/// Lines with vector clocks, each at the length of the longest chain of causes before it: what is not tied by any message stands
/// side by side, whatever the order of the lines.
struct CausalOrder {
  private struct Event {
    var own: Int
    var clock: VectorClock
    var level: Int
  }

  /// By node, in its order.
  private var events: [String: [Event]] = [:]

  /// Takes the clocks of all lines, in any order.
  init(_ clocks: [VectorClock]) {
    for clock in clocks.sorted(by: { ($0.weight, $0.host, $0.own) < ($1.weight, $1.host, $1.own) }) {
      var level = 0
      for (host, count) in clock.counts where count > 0 {
        // What follows from an event that no line tells follows from the one before it.
        let last = last(of: host, upTo: host == clock.host ? count - 1 : count)
        if let last { level = max(level, last.level + 1) }
      }
      events[clock.host, default: []].append(Event(own: clock.own, clock: clock, level: level))
    }
  }

  /// The last event of a node among its first `count`.
  private func last(of host: String, upTo count: Int) -> Event? {
    guard let events = events[host] else { return nil }
    return events[..<events.partitioningIndex { $0.own > count }].last
  }

  func level(of clock: VectorClock) -> Int { last(of: clock.host, upTo: clock.own)?.level ?? 0 }

  /// The events of other nodes that this one follows from directly: not by way of each other, nor of what its node knew before.
  func causes(of clock: VectorClock) -> [VectorClock] {
    let before = last(of: clock.host, upTo: clock.own - 1)?.clock
    let news = clock.counts.compactMap { host, count -> VectorClock? in
      guard host != clock.host, count > before?.counts[host] ?? 0 else { return nil }
      return last(of: host, upTo: count)?.clock
    }
    return news.filter { cause in !news.contains { $0.host != cause.host && $0.follows(cause) } }.sorted {
      $0.host < $1.host
    }
  }
}
