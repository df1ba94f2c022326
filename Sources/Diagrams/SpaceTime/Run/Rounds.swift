import Timelines

/// Regular rounds of a leader, such as heartbeats and their replies: the first is drawn, the others are folded.
///
/// A round is foldable when it has the same source, types, targets and fates as the round before (all arrived and were
/// answered, or the same ones died), no node changed state during it, and its distance from the round before is within
/// 20 % of the first distance. What is lost by chance on its way to a node that is down counts as dying there.
struct Rounds {
  struct Repeat: Hashable {
    /// Indices into the story's arrows of all messages of all folded rounds.
    var arrows: [Int]
    /// From the first folded send to the last folded event.
    var from: Instant
    var to: Instant
    var count: Int
    var period: Elapsed
    /// Empty where a round has messages of several types.
    var type: String
    /// How many of the folded messages died.
    var lost: Int
    /// Whether the run ended during the last one.
    var isCutShort: Bool

    /// "this heartbeat round repeats every 50 ms, 4 more times" at the end of a picture, "12 more heartbeat rounds" inside it.
    func words(atEnd: Bool) -> [String] {
      let whole = sentence(atEnd: atEnd)
      guard isCutShort else {
        return [whole, "\(count) more \(count == 1 ? "round" : "rounds") like this", "× \(count + 1)"]
      }
      return count == 1
        ? [whole, "the next round is on its way", "on its way"]
        : [
          whole, "\(count) more, every \(period.rounded), the last one cut off", "\(count) more, the last one cut off",
          "+ \(count)",
        ]
    }

    private func sentence(atEnd: Bool) -> String {
      let round = type.isEmpty || type.count > 20 ? "" : type + " "
      let deaths = lost == 0 ? "" : "; \(lost) \(lost == 1 ? "message" : "messages") lost"
      let ending = isCutShort ? ", the last one cut off\(deaths)" : deaths
      if atEnd, count > 1 { return "this \(round)round repeats every \(period.rounded), \(count) more times\(ending)" }
      if count > 1 { return "\(count) more \(round)rounds like this, every \(period.rounded)\(ending)" }
      return isCutShort
        ? "the next \(round)round, after \(period.rounded), is on its way at the end\(deaths)"
        : "one more \(round)round like this, after \(period.rounded)\(deaths)"
    }
  }

  private struct Round {
    var source: NodeID
    var type: String
    var start: Instant
    var end: Instant
    var arrows: [Int]
    /// Target and fate of every message, replies after requests.
    var shape: [Leg]
    var isPlain: Bool

    struct Leg: Hashable {
      var from: NodeID
      var to: NodeID
      var type: String
      var fate: Arrow.Fate
    }

    /// The shape without regard to the order in which replies came in.
    var signature: [Leg: Int] { shape.reduce(into: [:]) { $0[$1, default: 0] += 1 } }
  }

  /// Every stretch of at least `minimum` repeats after a first round, by time; other messages and state changes split
  /// stretches.
  static func repeats(in story: DrawnRun, minimum: Int = 3) -> [Repeat] {
    let rounds = rounds(in: story)
    let busy = disturbances(in: story, outside: rounds)
    var found: [Repeat] = []
    var chain: [Round] = []

    func close() {
      defer { chain = [] }
      guard chain.count > minimum, let head = chain.first, let last = chain.last else { return }
      let folded = chain.dropFirst()
      let count = Int64(folded.count)
      found.append(
        Repeat(
          arrows: folded.flatMap(\.arrows), from: folded.first?.start ?? last.start,
          to: folded.map(\.end).max() ?? last.end, count: folded.count,
          period: Elapsed(microseconds: (last.start - head.start).microseconds / count), type: head.type,
          lost: folded.flatMap(\.arrows).filter { story.arrows[$0].isLost }.count,
          isCutShort: last.shape.contains { $0.fate == .onItsWay }))
    }

    // No fold can tear a line that is on its way for long: the rounds beside it would be missing from time that is to scale.
    let slow = story.arrows.filter { $0.landing - $0.start > story.typicalLatency * 4 }
    var (passed, lastLanding) = (0, story.from)
    for round in rounds {
      while passed < slow.count, slow[passed].start < round.start {
        lastLanding = max(lastLanding, slow[passed].landing)
        passed += 1
      }
      if let last = chain.last, lastLanding <= round.start, continues(chain, with: round),
        busy[busy.partitioningIndex { $0 > last.end }...].first ?? .never > round.end
      {
        chain.append(round)
      } else {
        close()
        chain = round.isPlain ? [round] : []
      }
    }
    close()
    return found
  }

  private static func continues(_ chain: [Round], with round: Round) -> Bool {
    guard let last = chain.last, round.isPlain, round.source == last.source, round.type == last.type,
      round.signature == last.signature || isCutShort(round, last)
    else { return false }
    guard chain.count > 1 else { return true }
    let first = (chain[1].start - chain[0].start).microseconds
    let this = (round.start - last.start).microseconds
    return abs(this - first) * 5 <= first
  }

  /// Whether `round` differs from `last` only because the run ended during it.
  private static func isCutShort(_ round: Round, _ last: Round) -> Bool {
    guard round.shape.contains(where: { $0.fate == .onItsWay }) else { return false }
    let sends = last.shape.filter { $0.from == last.source }.map(\.to)
    return round.shape.filter { $0.from == round.source }.map(\.to) == sends
  }

  /// The sends of one node at one instant, with the replies that arrive before the next such sends.
  private static func rounds(in story: DrawnRun) -> [Round] {
    var rounds: [Round] = []
    var open: [NodeID: Int] = [:]
    // What has arrived before the window, and only waits in it, is no round of the window.
    for (index, var arrow) in story.arrows.enumerated() where arrow.landing >= story.from {
      if story.isLostOnWayToFallen(arrow) { arrow.fate = .lost(.down) }
      let leg = Round.Leg(from: arrow.source, to: arrow.target, type: arrow.type, fate: arrow.fate)
      switch arrow.messageClass {
      case .append:
        if let last = open[arrow.source], rounds[last].start == arrow.start {
          if rounds[last].type != arrow.type { rounds[last].type = "" }
          add(arrow, index, leg, to: &rounds[last])
        } else {
          open[arrow.source] = rounds.count
          rounds.append(
            Round(
              source: arrow.source, type: arrow.type, start: arrow.start, end: arrow.landing, arrows: [index],
              shape: [leg], isPlain: isPlain(arrow)))
        }
      case .ok:
        guard let last = open[arrow.target], rounds[last].shape.contains(where: { $0.to == arrow.source }) else {
          continue
        }
        add(arrow, index, leg, to: &rounds[last])
      default: continue
      }
    }
    return rounds
  }

  private static func add(_ arrow: Arrow, _ index: Int, _ leg: Round.Leg, to round: inout Round) {
    round.arrows.append(index)
    round.shape.append(leg)
    round.end = max(round.end, arrow.landing)
    round.isPlain = round.isPlain && isPlain(arrow)
  }

  private static func isPlain(_ arrow: Arrow) -> Bool {
    switch arrow.fate {
    case .received, .onItsWay, .lost(.down), .lost(.partition): !arrow.isDuplicate && arrow.provenance == .logged
    default: false
    }
  }

  /// Instants at which something else happens: local events, and messages that belong to no round.
  private static func disturbances(in story: DrawnRun, outside rounds: [Round]) -> [Instant] {
    let inside = Set(rounds.flatMap(\.arrows))
    var instants = story.localEvents.filter { $0.event.kind != .timer || $0.event.phase == .fired }.map(\.event.time)
    for (index, arrow) in story.arrows.enumerated() where !inside.contains(index) {
      instants.append(arrow.start)
      instants.append(arrow.end)
    }
    return instants.sorted()
  }
}

extension Elapsed {
  /// To the whole millisecond when it is longer than ten: "50 ms".
  var rounded: String {
    microseconds < 10_000 ? description : Elapsed.milliseconds((microseconds + 500) / 1_000).description
  }
}
