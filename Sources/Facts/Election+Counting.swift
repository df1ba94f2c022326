package import Timelines

extension Stretch {
  package func covers(_ time: Instant) -> Bool { from <= time && time <= to }

  /// Whether some of it lies in the window, beyond ending as that begins.
  package func meets(_ window: ClosedRange<Instant>) -> Bool {
    from <= window.upperBound && (isOpen || to > window.lowerBound)
  }
}

extension Election {
  package var isWon: Bool { if case .won = outcome { true } else { false } }
  package var candidates: [NodeID] { candidacies.map(\.node) }

  /// The first candidacies of which each began before another of them was over; the first one alone where none did. Those of
  /// nodes that learnt of the term late are left out.
  package var rivals: [Candidacy] {
    var last: Instant = .never
    if case .won(_, let at) = outcome { last = at }
    var rivals: [Candidacy] = []
    var end = Instant.zero
    for candidacy in candidacies {
      if !rivals.isEmpty, candidacy.start >= end {
        if rivals.count > 1 || candidacy.start >= last { break }
        rivals = []
      }
      rivals.append(candidacy)
      end = min(last, max(end, candidacy.end ?? .never))
    }
    return rivals.count > 1 ? rivals : Array(candidacies.prefix(1))
  }
}

extension RunFacts {
  /// By the members that each candidate of a simulated run has itself.
  mutating func findCandidatesWithoutVotes() {
    guard !isImported, !ownMemberships.isEmpty else { return }
    for index in elections.indices {
      for (place, own) in elections[index].candidacies.enumerated() {
        elections[index].candidacies[place].hasVote = membership(of: own.node, at: own.start).electors.contains(
          own.node)
      }
    }
  }

  /// Messages that were lost by `time` and never arrived: between running nodes, and all of them. O(events).
  package func losses(until time: Instant) -> (betweenRunning: Int, all: Int) {
    var lost: [MessageID: DropCause] = [:]
    for event in events(from: begin, to: time) where event.kind == .drop { lost[event.message] = event.cause }
    for event in timeline.events where event.kind == .receive { lost[event.message] = nil }
    return (lost.values.count { $0 != .down }, lost.count)
  }
}

extension Election.Candidacy {
  /// The candidate's own vote, if it has one, and every yes that arrived while it stood.
  package var votesInTime: Int { Set(answersInTime.filter(\.isGrant).map(\.voter)).count + (hasVote ? 1 : 0) }
  /// Every no that arrived while it stood.
  package var refusalsInTime: [Election.Vote] { answersInTime.filter { !$0.isGrant } }

  private var answersInTime: [Election.Vote] {
    votes.filter { vote in
      vote.voter != node && vote.received.map { received in end.map { received <= $0 } ?? true } ?? false
    }
  }
}
