import Dialects
import Timelines

/// Something of which a run may have several, and whose neighbourhood can be shown.
public enum Landmark: String, CaseIterable, Sendable {
  /// From the first candidate to the winner, or without one to the next election.
  case election
  /// From a crash, stop or pause to the next leader where a leader fell, and its first moment otherwise.
  case crash
  /// From a cut of the network to its heal.
  case cut
  /// From the moment at which nobody led any more to the next leader.
  case leaderLoss = "leader-loss"
  /// From the request for an entry to its first commit; where there is no log, the first decision for anything but an abort.
  case commit
}

extension RunFacts {
  /// The neighbourhood of a landmark: as long as it lasts and half as much again on either side, at least 20 ms and at most
  /// two seconds.
  ///
  /// - Parameter landmark: The kind of incident.
  /// - Parameter number: Which one, in order of time from 1; nil is ``windowAroundElection``, the first crash that is no mere
  ///   pause, and the first of all else.
  /// - Returns: Nil when the run has none of that number.
  public func window(around landmark: Landmark, number: Int? = nil) -> Stretch? {
    if landmark == .election, number == nil, let window = windowAroundElection { return window }
    var places = places(of: landmark)
    if landmark == .election, number == nil, let stall = groupHistory?.stalls.first,
      let failover = places.first(where: { $0.from >= stall.stretch.from })
    {
      places = [failover]
    }
    let usual = landmark == .crash ? outages.firstIndex(where: \.isDown) : nil
    let index = number.map { $0 - 1 } ?? usual ?? 0
    guard places.indices.contains(index) else { return nil }
    return neighbourhood(of: places[index])
  }

  /// How many of them the run has.
  public func count(of landmark: Landmark) -> Int { places(of: landmark).count }

  private func places(of landmark: Landmark) -> [Stretch] {
    switch landmark {
    case .election: groupHistory?.spells.filter { $0.role == .candidate }.map(\.stretch) ?? elections.map(stretch)
    case .crash:
      outages.map { outage in
        let at = outage.stretch.from
        let next = outage.ledTerm == nil ? nil : leaderships.first { $0.stretch.from > at }
        return Stretch(from: at, to: next?.stretch.from ?? at)
      }
    case .cut: cuts.map(\.stretch)
    case .leaderLoss: groupHistory?.stalls.map(\.stretch) ?? leaderless.filter { !$0.isStartUp }
    case .commit: commitments.isEmpty ? firstCommits.map { Stretch(from: $0, to: $0) } : waysToCommitment
    }
  }

  /// For each commitment: from the last time that a client has asked for it, if one has.
  private var waysToCommitment: [Stretch] {
    let asked = Dictionary(grouping: requests, by: \.text).mapValues { $0.flatMap(\.attempts).map(\.at).sorted() }
    return commitments.map { commitment in
      let attempts = asked[commitment.value] ?? []
      let last = attempts[..<attempts.partitioningIndex { $0 > commitment.at }].last
      return Stretch(from: last ?? commitment.at, to: commitment.at)
    }
  }

  /// Of a run with groups, or without a log.
  private var firstCommits: [Instant] {
    guard let run = source.grouped else { return decisions.filter { text($0.what) != Self.abort }.map(\.stretch.from) }
    var highest: [LabelID?: Int] = [:]
    return run.events.enumerated().filter { place, event in
      guard event.kind == .commit,
        case (let group, let index) = (run.group(ofEvent: place), run.entries[event.entry].index),
        index > highest[group] ?? 0
      else { return false }
      highest[group] = index
      return true
    }.map(\.element.time)
  }

  /// The neighbourhood of the first election by which the lead went to another node; without one, of the one with the most candidates, of
  /// equals the last. Nil when nobody stood.
  public var windowAroundElection: Stretch? {
    let failover = elections.first { election in
      guard case .won(let winner, let at) = election.outcome else { return false }
      return leaderships.last { $0.stretch.from < at }.map { $0.node != winner } ?? false
    }
    if let failover { return neighbourhood(of: stretch(failover)) }
    let liveliest = elections.enumerated().max {
      ($0.element.candidacies.count, $0.offset) < ($1.element.candidacies.count, $1.offset)
    }
    return liveliest.map { neighbourhood(of: stretch($0.element)) }
  }

  private func stretch(_ election: Election) -> Stretch {
    if case .won(let winner, let at) = election.outcome {
      return Stretch(from: search(of: winner, before: election) ?? election.start, to: at)
    }
    return Stretch(from: election.start, to: elections.first { $0.start > election.start }?.start ?? end)
  }

  /// Since when a simulated node has looked for a leader, where that is how a candidate is chosen (Zab); else nil.
  private func search(of node: NodeID, before election: Election) -> Instant? {
    guard !isImported, !dialect.capabilities.hasPreVotes else { return nil }
    let states = events(from: .zero, to: election.start).reversed().lazy.filter { $0.kind == .state && $0.node == node }
    return states.first { $0.role != .candidate }.flatMap { $0.role == .preCandidate ? $0.time : nil }
  }

  private func neighbourhood(of stretch: Stretch) -> Stretch {
    let margin = Elapsed(microseconds: min(max(stretch.length.microseconds / 2, 20_000), 2_000_000))
    return Stretch(from: max(.zero, stretch.from - margin), to: min(end, stretch.to + margin))
  }
}
