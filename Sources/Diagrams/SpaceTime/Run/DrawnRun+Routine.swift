import Dialects
import Facts
import Telling
import Timelines

// The routine of a leader: its rhythm, and the messages of it that a plot can do without.

extension DrawnRun {
  /// Whether its acknowledgements are the routine of a leader.
  var hasRoutineReplies: Bool {
    let abilities = dialect.capabilities
    // Where one value is decided, every acceptance counts; without votes for a leader, they are a phase of their own.
    let isPhase = abilities.has(.slots) && !abilities.hasVotes
    // Nor is it routine what happens once or twice.
    let isRepeated = countsByClass[Int(MessageClass.append.rawValue)] > 3 * (nodes.count - 1)
    return !abilities.has(.decree) && !isPhase && isRepeated
  }

  /// The usual time from one of a leader's first rounds to the next; nil where there are hardly any.
  var heartbeatPeriod: Elapsed? { Self.period(of: arrows.lazy.filter { $0.messageClass == .append }.map(\.departure)) }

  /// The median time from one of the first 400 `sends` to the next of its node; nil where there are fewer such times than `least`.
  static func period(of sends: some Sequence<NodeStep>, least: Int = 5) -> Elapsed? {
    // Two leaders at once do not beat twice as fast.
    let rounds = Dictionary(grouping: sends.prefix(400), by: \.node)
    let periods = rounds.values.flatMap { zip($0, $0.dropFirst()).map { $1.at - $0.at } }.filter { $0 > .zero }.sorted()
    return periods.count < least ? nil : periods[periods.count / 2]
  }

  /// Among five nodes and more, the run up to a round or more after the last thing that happens, where all faults are over and the rest would take a fifth of
  /// the plot from them; else nil.
  var withoutLastRounds: DrawnRun? {
    guard nodes.count > 4, !showsIncidents, !facts.faults.isEmpty,
      !(facts.faults + facts.unwritable).contains(where: \.isOpen),
      let period = heartbeatPeriod
    else { return nil }
    let happenings =
      drawnInstants.filter { $0 < to } + changes + facts.requests.map(\.at) + caption.callouts.map(\.at)
      + arrows.filter(\.isLost).map(\.end)
    let last = happenings.reduce(from, max)
    let earliest = last + max(period, Elapsed(microseconds: (last - from).microseconds / 7))
    // A round that the edge cuts off would be a fragment.
    guard let next = arrows.first(where: { $0.messageClass == .append && $0.start > earliest })?.start,
      (to - next) * 5 > to - from
    else { return nil }
    return part(from: from, to: next - .microseconds(1))
  }

  /// Plain rounds of a leader that began before the part, or of which nothing arrives in it. For parts with few messages.
  var clippedRounds: Set<Arrow> {
    let rounds = arrows.filter { $0.messageClass == .append && $0.detail.isEmpty && ($0.isRoutine || $0.isDoomed) }
    let (seen, instants) = (Set(rounds.filter { $0.end <= to }.map(\.start)), Set(drawnInstants).subtracting(bounds))
    return Set(rounds.filter { ($0.start < from || !seen.contains($0.start)) && !instants.contains($0.end) })
  }

  /// Whether a message is taken only after the part, when its target ends a pause, and the run does not say when it has arrived: its line
  /// would run nearly level, and end nowhere.
  func waitsForPause(_ arrow: Arrow) -> Bool { arrow.landing > to && isKeptWaiting(arrow) }

  /// Whether its target takes it long after it was sent, when a pause ends.
  func isKeptWaiting(_ arrow: Arrow) -> Bool {
    arrow.end - arrow.start > typicalLatency * 2
      && facts.outages.contains { $0.kind == .pause && $0.node == arrow.target && $0.stretch.to == arrow.end }
  }

  /// Where a simulated node wakes and acknowledges three rounds or more of one leader at once: all those replies but the first to arrive, and any that
  /// brings something about. They would be a broom.
  var repliesToBacklog: Set<Arrow> {
    let wakings = Set(facts.outages.filter { $0.kind == .pause }.map { NodeStep(node: $0.node, at: $0.stretch.to) })
    guard !wakings.isEmpty, !facts.isImported, facts.hasRoles, facts.violations.isEmpty, stamps == nil else {
      return []
    }
    let replies = arrows.filter {
      $0.messageClass == .ok && $0.isRoutine && contains($0.start) && wakings.contains($0.departure)
    }
    let brooms = Dictionary(grouping: replies) { [$0.departure, NodeStep(node: $0.target, at: $0.start)] }.values
    return Set(
      brooms.filter { $0.count > 2 }.flatMap { $0.sorted { ($0.end, $0.message) < ($1.end, $1.message) }.dropFirst() }
    )
    .filter { !bringsAbout($0) }
  }

  /// Whether its target is paused as it arrives.
  func findsPaused(_ arrow: Arrow) -> Bool {
    facts.outages.contains { $0.kind == .pause && $0.node == arrow.target && $0.stretch.holds(at: arrow.landing) }
  }

  /// Acknowledgements of empty heartbeats, none of which brings anything about; empty when they are all there is to see. For parts
  /// with few messages.
  var idleReplies: Set<Arrow> {
    let laden = Set(arrows.filter { !$0.detail.isEmpty }.map(\.arrival))
    let replies = arrows.filter {
      $0.messageClass == .ok && ($0.isRoutine || $0.fate == .onItsWay) && !laden.contains($0.departure)
    }
    let instants = Set(drawnInstants).subtracting(bounds)
    let isAllRoutine = arrows.allSatisfy(\.isRoutine)
    return isAllRoutine || replies.contains { instants.contains($0.end) } ? [] : Set(replies)
  }
}
