import Simulator
import Timelines

/// The first node sends heartbeats, and all others suspect it when they stay away: for a fixed time, or for longer than is likely by
/// those before (Hayashibara, Défago, Yared and Katayama, "The φ Accrual Failure Detector", 2004).
///
/// φ is −log₁₀ of the chance that a heartbeat would still come, so that a threshold φ errs once in 10^φ heartbeats, if they are
/// distributed as is assumed. **Guarantees** that a crash is suspected in the end; the sooner, the more often in error.
struct FailureDetector: NodeProgram {
  enum Rule: String, CaseIterable, Sendable {
    /// A fixed timeout.
    case timeout
    /// φ, with intervals that are normally distributed, as in the paper and in Akka.
    case normal
    /// φ, with intervals that are exponentially distributed, as in Cassandra.
    case exponential
  }

  struct Settings: Hashable, Sendable {
    var heartbeat: Elapsed
    var rule: Rule
    /// Also of the other rules, until they have seen ten intervals.
    var timeout: Elapsed
    /// 1...12.
    var phi: Int
    /// How many of the last intervals count.
    var window: Int
    var takesStale = false
  }

  /// Numbered as Cassandra's are: by the starts of the sender, which it counts on disk, and within each.
  struct Heartbeat: Hashable, Comparable, Sendable, MessagePayload {
    var generation: Int
    var version: Int

    static let kinds = [MessageKind("heartbeat", class: .append)]
    var kind: Int { 0 }

    static func < (left: Self, right: Self) -> Bool {
      (left.generation, left.version) < (right.generation, right.version)
    }
  }

  enum Timer: Hashable, Sendable { case beat, silence }

  /// From how many intervals on φ counts.
  private static let leastIntervals = 10

  /// By φ from 1: how many ten-thousandths of a standard deviation above the mean leave a tail of 10^−φ.
  private static let deviations: [Int128] = [
    12_816, 23_263, 30_902, 37_190, 42_649, 47_534, 51_993, 56_120, 59_978, 63_613, 67_060, 70_345,
  ]

  /// In microseconds, the oldest first, with their sum and that of their squares.
  private var intervals: ArraySlice<Int128> = []
  private var sums: (plain: Int128, squares: Int128) = (0, 0)
  private var lastHeard: Instant?
  private(set) var isSuspecting = false
  /// The latest that the first node has sent, or that another one has had.
  private var latest: Heartbeat
  /// For the invariant: what came last, stale or not.
  private(set) var lastArrived: Heartbeat?
  private let me: NodeID
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Int?) {
    (me, self.settings) = (node, settings)
    latest = Heartbeat(generation: persistent ?? 0, version: 0)
  }

  var persistent: Int { me == NodeID(0) ? latest.generation : 0 }

  mutating func start(_ turn: inout Turn<Heartbeat, Timer>) {
    guard me == NodeID(0) else { return wait(&turn) }
    latest.generation += 1
    expire(.beat, &turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Heartbeat, Timer>) {
    guard timer == .silence else {
      latest.version += 1
      turn.broadcast(latest)
      return turn.setTimer(.beat, after: settings.heartbeat)
    }
    isSuspecting = true
    turn.recordTimerFired("heartbeat timeout")
    turn.recordDetect(NodeID(0), reason: "no heartbeat for \(patience)", code: "silence")
  }

  mutating func receive(_ heartbeat: Heartbeat, from source: NodeID, _ turn: inout Turn<Heartbeat, Timer>) {
    lastArrived = heartbeat
    guard heartbeat > latest || settings.takesStale else { return }
    latest = max(latest, heartbeat)
    let wasLearning = intervals.count < Self.leastIntervals
    if isSuspecting {
      turn.recordMilestone("trusts", "trusts \(turn.name(source)) again: a heartbeat has come", peer: source)
    }
    if let lastHeard { note(Int128(max(0, (turn.now - lastHeard).microseconds))) }
    (lastHeard, isSuspecting) = (turn.now, false)
    wait(&turn)
    guard wasLearning, intervals.count == Self.leastIntervals, settings.rule != .timeout,
      let least = intervals.min(), let most = intervals.max()
    else { return }
    let (shortest, longest) = (Elapsed(microseconds: Int64(least)), Elapsed(microseconds: Int64(most)))
    turn.recordMilestone(
      "adapts", "learns to wait \(patience) for now: ten intervals took from \(shortest) to \(longest)")
  }

  private func wait(_ turn: inout Turn<Heartbeat, Timer>) {
    turn.setTimer(.silence, after: patience)
    turn.recordTimerSet("heartbeat timeout")
  }

  private mutating func note(_ interval: Int128) {
    intervals.append(interval)
    let dropped = intervals.count > settings.window ? intervals.removeFirst() : 0
    sums = (sums.plain + interval - dropped, sums.squares + interval * interval - dropped * dropped)
  }

  /// After how long a silence φ reaches its threshold: the same as asking for φ all the time, and it needs whole numbers only.
  private var patience: Elapsed {
    let count = Int128(intervals.count)
    guard settings.rule != .timeout, count >= Self.leastIntervals else { return settings.timeout }
    let mean = sums.plain / count
    let variance = (count * sums.squares - sums.plain * sums.plain) / (count * (count - 1))
    // ln 10 is 2.3026.
    let length =
      settings.rule == .exponential
      ? mean * Int128(settings.phi) * 23_026 / 10_000
      : mean + Self.root(of: variance) * Self.deviations[settings.phi - 1] / 10_000
    return Elapsed(microseconds: Int64(clamping: length) + 1)
  }

  /// Rounded down, by Heron's method.
  private static func root(of square: Int128) -> Int128 {
    var root = square
    while root > 0, case let next = (root + square / root) / 2, next < root { root = next }
    return root
  }
}
