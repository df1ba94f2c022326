package import Timelines

/// An outage as clients see it: the time between two requests that succeed. It has their patience in it, and so may be far longer than
/// the time without a leader.
package struct ServiceGap: Hashable, Fact {
  /// When a client was last told that something is done.
  package let from: Instant
  /// When one is told so again.
  package let to: Instant

  package var length: Elapsed { to - from }

  package var claim: Claim { Claim("no request succeeds", [.init("from", .time(from)), .init("to", .time(to))]) }
}

extension RunFacts {
  /// Up to so many requests may each be what a run is about.
  package static let fewRequests = 8

  /// Whether clients keep asking a simulated cluster that has faults: the run is about these, and no single request is news. O(1).
  package var hasSteadyClients: Bool {
    !isImported && needsLeader && requests.count > Self.fewRequests
      && requests.suffix(Self.fewRequests).contains(where: \.hasCrossedNetwork)
      && !(outages.isEmpty && cuts.isEmpty && leaderStalls.isEmpty)
  }

  /// The longest that meets an interruption; nil unless it is twice as long as three quarters of all are at most. O(n log n) in the requests.
  package var longestServiceGap: ServiceGap? {
    guard hasSteadyClients else { return nil }
    let answers = requests.compactMap(\.confirmed).filter { begin <= $0 && $0 <= end }.sorted()
    let gaps = zip(answers, answers.dropFirst()).map(ServiceGap.init).sorted { $0.length > $1.length }
    let stretches = interruptions.map(\.stretch)
    return gaps.prefix { $0.length > gaps[gaps.count / 4].length * 2 }.first { gap in
      stretches[stretches.partitioningIndex { $0.to > gap.from }...].first?.from ?? .never < gap.to
    }
  }
}
