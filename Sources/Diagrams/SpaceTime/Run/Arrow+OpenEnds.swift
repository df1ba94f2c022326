import Timelines

// A message that has not arrived when its run ends has no end that is known. Its line needs one for its slope.

extension [Arrow] {
  /// Mends the estimates of those that are on their way, which are made from the usual latency. O(arrows).
  mutating func estimateOpenEnds(after end: Instant) {
    let open = indices.filter { self[$0].fate == .onItsWay }
    prolong(open.filter { self[$0].end <= end }, beyond: end)
    fanOut(open.filter { self[$0].end > end })
  }

  /// What is overdue by the usual latency may be in time on its own link, if the last message there has taken longer than it has flown.
  private mutating func prolong(_ overdue: [Int], beyond end: Instant) {
    guard !overdue.isEmpty else { return }
    var latencies: [Ends: Elapsed] = [:]
    for arrow in self where arrow.fate == .received { latencies[Ends(of: arrow)] = arrow.landing - arrow.start }
    for index in overdue {
      guard let latency = latencies[Ends(of: self[index])], self[index].start + latency > end else { continue }
      // It must not seem to arrive.
      let flown = end - self[index].start
      self[index].end = Swift.max(self[index].start + latency, end + Elapsed(microseconds: flown.microseconds / 4))
    }
  }

  /// With one estimate for all that left together on one link, each would hide the one before.
  private mutating func fanOut(_ flying: [Int]) {
    for link in Dictionary(grouping: flying, by: { Ends(of: self[$0]) }).values {
      for (before, index) in Dictionary(grouping: link, by: { self[$0].start }).values.flatMap({ $0.enumerated() }) {
        let arrow = self[index]
        self[index].end = arrow.end + Elapsed(microseconds: (arrow.end - arrow.start).microseconds * Int64(before) / 3)
      }
    }
  }
}

private struct Ends: Hashable {
  let source: NodeID
  let target: NodeID

  init(of arrow: Arrow) { (source, target) = (arrow.source, arrow.target) }
}
