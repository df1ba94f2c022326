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

/// The last time that a client is told that something is done.
package struct LastService: Hashable, Fact {
  package let at: Instant

  package var claim: Claim { Claim("last request succeeds", [.init("at", .time(at))]) }
}

extension RunFacts {
  /// Up to so many requests may each be what a run is about.
  private static let fewRequests = 8

  /// Whether clients on the network keep asking a simulated cluster, so that no single request is news, unless a window is cut to it. O(1).
  package var hasSteadyClients: Bool {
    !isImported && requests.count > (isOfSteadyRun ? 2 : Self.fewRequests)
      && requests.suffix(Self.fewRequests).contains(where: \.hasCrossedNetwork)
  }

  /// Whether they do while it has a leader and faults: the run is about these.
  package var servesThroughFaults: Bool {
    hasSteadyClients && needsLeader && !(outages.isEmpty && cuts.isEmpty && leaderStalls.isEmpty)
  }

  /// Within which three quarters of all confirmations come, and a twentieth of what is seen at most; zero without any.
  package var usualWait: Elapsed {
    let waits = requests.compactMap { request in request.confirmed.map { $0 - request.at } }.sorted()
    return waits.isEmpty
      ? .zero : min(waits[waits.count * 3 / 4], Elapsed(microseconds: (end - begin).microseconds / 20))
  }

  /// What steady clients ask after it need not be answered by the end; never for other clients.
  package var lastDue: Instant { hasSteadyClients ? end - usualWait * 2 : .never }

  /// The longest that meets an interruption, or without any, in whose middle a client waits. Nil unless it is more than twice as long as
  /// three quarters of all. O(n log n) in the requests.
  package var longestServiceGap: ServiceGap? {
    guard hasSteadyClients else { return nil }
    let answers = requests.compactMap(\.confirmed).filter { begin <= $0 && $0 <= end }.sorted()
    let gaps = zip(answers, answers.dropFirst()).map(ServiceGap.init).sorted { $0.length > $1.length }
    let stretches = needsLeader ? interruptions.map(\.stretch) : []
    return gaps.prefix(Episodes.detailed).prefix { $0.length > gaps[gaps.count / 4].length * 2 }.first { gap in
      guard stretches.isEmpty else { return stretches.contains { $0.from < gap.to && gap.from < $0.to } }
      let middle = gap.from + Elapsed(microseconds: gap.length.microseconds / 2)
      return requests.contains { $0.begun <= middle && middle < $0.confirmed ?? $0.wait?.givenUp ?? .zero }
    }
  }

  /// The longest gap, where two requests or more are given up in it though one leader reaches its quorum throughout: slow disks may do that.
  /// Nil where the time after the last success is longer.
  package var gapUnderAbleLeader: ServiceGap? {
    guard leaderships.count == 1, unwritable.allSatisfy(\.isStartUp), let gap = longestServiceGap,
      end - requests.compactMap(\.confirmed).filter({ $0 <= end }).reduce(begin, max) < gap.length
    else { return nil }
    return requests.count { $0.wait?.givenUp.map { gap.from < $0 && $0 <= gap.to } ?? false } > 1 ? gap : nil
  }

  /// Of a whole run in which steady clients ask in vain for the last fifth at least, and give up twice or more; else nil. O(requests).
  package var lastService: LastService? {
    guard hasSteadyClients, Span(of: self).isWhole, let last = requests.compactMap(\.confirmed).max() else {
      return nil
    }
    let failures = requests.filter { $0.begun >= last }.compactMap { $0.wait?.givenUp }
    return failures.count > 1 && (failures.reduce(last, max) - last) * 5 > end - begin ? LastService(at: last) : nil
  }
}
