import Timelines

/// One message with the time that each of its ends has on its own clock, in microseconds.
struct ClockSample {
  var source: Int
  var target: Int
  var sent: Int64
  var received: Int64
  /// The unit of the receiver's stamps, which are cut, so that it happened up to that much later.
  var unit: Int64

  /// The most by which the receiver's clock can be ahead of the sender's: no message arrives before it was sent.
  var most: Int64 { received - sent + unit }
}

extension ClockSample {
  /// The same with the times that other clocks show.
  func corrected(by courses: [Int: ClockCourse]) -> ClockSample {
    var sample = self
    sample.sent = courses[source]?.corrected(sent) ?? sent
    sample.received = courses[target]?.corrected(received) ?? received
    return sample
  }

  /// The samples without a few that contradict all others between the same two nodes: a send and a receipt of different messages were taken
  /// for one. Where many contradict each other, the clocks did something.
  static func withoutStrays(_ samples: [ClockSample]) -> [ClockSample] {
    let pairs = Dictionary(grouping: samples) { [min($0.source, $0.target), max($0.source, $0.target)] }
    return pairs.sorted { $0.key.lexicographicallyPrecedes($1.key) }.flatMap { pair, samples -> [ClockSample] in
      /// A lead of the second node over the first is possible up to `most` of what goes to it, and from `-most` of what comes back.
      func allows(_ sample: ClockSample, _ lead: Int64) -> Bool {
        sample.target == pair[1] ? lead <= sample.most + ClockCourse.slack : -lead <= sample.most + ClockCourse.slack
      }
      let leads = samples.map { $0.target == pair[1] ? $0.most : -$0.most }.sorted()
      // One of them is allowed by as many as any: what is possible changes there alone.
      let tried = stride(from: 0, to: leads.count, by: max(1, leads.count / 200)).map { leads[$0] }
      let there = samples.filter { $0.target == pair[1] }.map { $0.most + ClockCourse.slack }.sorted()
      let back = samples.filter { $0.target != pair[1] }.map { $0.most + ClockCourse.slack }.sorted()
      func refusals(of lead: Int64) -> Int {
        there.partitioningIndex { $0 >= lead } + back.partitioningIndex { $0 >= -lead }
      }
      let best = tried.min { (refusals(of: $0), $0) < (refusals(of: $1), $1) }
      guard let best else { return samples }
      let kept = samples.filter { allows($0, best) }
      return samples.count - kept.count <= max(1, samples.count / 20) ? kept : samples
    }
  }
}

/// By how much the clocks of nodes can be apart, as messages tell.
///
/// A message bounds it on one side. Messages both ways bound it on both, and so do messages round a ring of nodes: of three bounds
/// one after the other follows a fourth (Cristian, 1989; for the closure Floyd, 1962).
struct ClockBounds {
  /// By row and column: the most by which the clock of the column's node is ahead of that of the row's.
  private var most: [[Int64]]
  private static let unknown = Int64.max / 4
  /// No clock is further off than a thousand years.
  private static let longest: Int64 = 31_557_600_000_000_000

  /// How far the bounds may contradict each other, in microseconds: each is that much wider than what its message tells.
  private let slack: Int64

  /// What `samples` tell of the clocks of `count` nodes; nil when any two of their bounds contradict each other by more than `slack`
  /// microseconds, because a clock was set or runs too fast, or because two messages were taken for one.
  init?(_ samples: some Sequence<ClockSample>, count: Int, slack: Int64) {
    self.slack = slack / 2
    most = Array(repeating: Array(repeating: Self.unknown, count: count), count: count)
    var known: Set<Int> = []
    for sample in samples {
      let bound = max(-Self.longest, min(sample.most, Self.longest)) + slack / 2
      most[sample.source][sample.target] = min(most[sample.source][sample.target], bound)
      known.formUnion([sample.source, sample.target])
    }
    let nodes = known.sorted()
    for middle in nodes {
      for row in nodes where most[row][middle] < Self.unknown {
        for column in nodes where most[middle][column] < Self.unknown {
          most[row][column] = min(most[row][column], most[row][middle] + most[middle][column])
        }
      }
      // A ring of nodes each ahead of the next: every further step would add to it.
      if nodes.contains(where: { most[$0][$0] < 0 }) { return nil }
    }
    for node in 0..<count { most[node][node] = 0 }
  }

  /// By how much the clock of `node` is ahead of that of `other`, and by how much that can be wrong; nil without messages that
  /// bound it on both sides.
  func lead(of node: Int, over other: Int) -> (ahead: Int64, error: Int64)? {
    let (highest, lowest) = (most[other][node], most[node][other])
    guard highest < Self.unknown, lowest < Self.unknown else { return nil }
    return ((highest - lowest) / 2, max(0, (highest + lowest + 1) / 2 - slack))
  }
}
