package import Timelines

/// The directions between two nodes that lose all their messages for a time, though no cut is there: the drops say so by their code.
///
/// One is dead from its first loss until something arrives again; after a long silence only until the next loss was due, since nothing tells when it
/// was mended. That is known only later, so they are found before the pass.
struct DeadLinks: Hashable, Sendable {
  private struct LinkOutage: Hashable, Sendable {
    /// From where to where.
    var link: [NodeID]
    /// The places of the events with which it begins and ends.
    var events: Range<Int>
    var stretch: Stretch
  }

  /// Losses in a row.
  private struct Streak {
    var first: Int
    var last: Int
    var count = 0
    var longestPause = Elapsed.zero
  }

  /// In the order of their beginnings.
  private var outages: [LinkOutage] = []
  /// By the place of an event: those that begin or end with it. Only looked up.
  private var turns: [Int: [LinkOutage]] = [:]
  /// Those that are dead at this point of the pass.
  private var dead: Set<[NodeID]> = []

  /// None, at any time.
  init() {}

  /// O(events).
  init(in timeline: Timeline) {
    guard let code = timeline.label(of: Timeline.deadLink) else { return }
    var streaks: [[NodeID]: Streak] = [:]
    for (index, event) in timeline.events.enumerated() {
      let isLoss = event.kind == .drop && timeline.code(ofEvent: index) == code
      guard isLoss || event.kind == .receive && !streaks.isEmpty else { continue }
      let message = timeline.message(event.message)
      let link = [message.source, message.target]
      if isLoss {
        var streak = streaks[link] ?? Streak(first: index, last: index)
        streak.longestPause = max(streak.longestPause, event.time - timeline.events[streak.last].time)
        (streak.last, streak.count) = (index, streak.count + 1)
        streaks[link] = streak
      } else if let streak = streaks.removeValue(forKey: link) {
        add(streak, on: link, before: index, in: timeline)
      }
    }
    for (link, streak) in streaks { add(streak, on: link, before: timeline.events.endIndex, in: timeline) }
    outages.sort { $0.events.lowerBound < $1.events.lowerBound }
    for outage in outages {
      for index in [outage.events.lowerBound, outage.events.upperBound] { turns[index, default: []].append(outage) }
    }
  }

  private mutating func add(_ streak: Streak, on link: [NodeID], before next: Int, in timeline: Timeline) {
    func time(_ index: Int) -> Instant { timeline.events[index...].first?.time ?? timeline.header.end }
    // Two losses may be of two short faults.
    guard streak.count > 2, time(streak.last) - time(streak.first) >= LeaderStall.shortestWait else { return }
    let due = time(streak.last) + streak.longestPause
    let lastNews = timeline.events[streak.last...].prefix { $0.time <= due }.lastIndex {
      [.send, .receive, .drop].contains($0.kind)
    }
    let end = time(next) <= due + streak.longestPause ? next : lastNews ?? streak.last
    let stretch = Stretch(from: time(streak.first), to: time(end), isOpen: end == timeline.events.endIndex)
    outages.append(LinkOutage(link: link, events: streak.first..<end, stretch: stretch))
  }

  var isEmpty: Bool { dead.isEmpty }

  /// Takes the events in order; returns whether a link dies or revives with this one.
  mutating func advance(to index: Int) -> Bool {
    guard !turns.isEmpty, let changing = turns[index] else { return false }
    for outage in changing {
      if outage.events.lowerBound == index { dead.insert(outage.link) } else { dead.remove(outage.link) }
    }
    return true
  }

  /// Whether neither direction between them is dead at this point of the pass.
  func connects(_ one: NodeID, _ other: NodeID) -> Bool {
    dead.isEmpty || !dead.contains([one, other]) && !dead.contains([other, one])
  }

  /// O(their number).
  func part(_ node: NodeID, from others: [NodeID], at time: Instant) -> Bool {
    outages.contains { $0.link.contains(node) && $0.link.allSatisfy(others.contains) && $0.stretch.holds(at: time) }
  }
}

extension RunFacts {
  /// Whether all messages are lost between `node` and some other that no cut parts it from: ``reach(of:at:)`` then says too much.
  package func hasDeadLink(_ node: NodeID, at time: Instant) -> Bool {
    deadLinks.part(node, from: reach(of: node, at: time), at: time)
  }
}
