import Dialects
package import Timelines

/// The facts of a run arranged as episodes: what led to what.
///
/// An episode claims that one thing led to another only where the events prove it: the very message that carried the
/// newer term, the very vote that was missing to a majority.
package struct Episodes: Sendable {
  package let facts: RunFacts
  package let majority: Majority
  /// What clients asked for and got.
  package private(set) var commands: [Command] = []
  package private(set) var falls: [Fall] = []
  package private(set) var returns: [Return] = []
  package private(set) var divisions: [Division] = []
  package private(set) var decisiveLosses: [DecisiveLoss] = []

  /// Episodes looked at in detail; what lies beyond is counted only. Keeps the work linear in long runs.
  package static let detailed = 64

  package init(of facts: RunFacts) {
    self.facts = facts
    majority = Majority(of: facts)
    commands = committedCommands()
    falls = facts.outages.filter { $0.ledTerm != nil }.prefix(Self.detailed).map(fall)
    returns = facts.leaderships.prefix(Self.detailed).compactMap(comeback)
    divisions = facts.cuts.prefix(Self.detailed).map(division)
    decisiveLosses = facts.elections.filter { !$0.isWon }.compactMap(decisiveLoss)
  }
}

/// How many nodes elect.
public struct Majority: Hashable, Sendable {
  /// As the dialect says: more than half where it says nothing.
  public var size: Int
  /// All who vote; all nodes of a run that does not say who does.
  public var nodeCount: Int
  /// Whether ``size`` decides. It does not where a setting that the dialect asks for is not known, and where a node won with
  /// fewer votes: then some nodes are no voters, and nothing is said about majorities.
  public var isKnown: Bool

  /// The majority of those who vote at the beginning.
  init(of facts: RunFacts) {
    func size(at time: Instant) -> Int { facts.dialect.quorumSize(.election, of: facts, at: time) ?? 0 }
    self.init(of: facts, at: facts.begin, isKnown: false)
    isKnown =
      facts.dialect.quorumSize(.election, of: facts, at: facts.begin) != nil && facts.dialect.capabilities.hasVotes
      && facts.elections.prefix(Episodes.detailed).allSatisfy { election in
        guard case .won(let winner, let at) = election.outcome else { return true }
        let candidacy = election.candidacies.first { $0.node == winner }
        return candidacy.map { $0.votes.isEmpty || $0.votesInTime >= size(at: at) } ?? true
      }
  }

  fileprivate init(of facts: RunFacts, at time: Instant, isKnown: Bool) {
    nodeCount = facts.voters(at: time).count
    size = facts.dialect.quorumSize(.election, of: facts, at: time) ?? nodeCount / 2 + 1
    self.isKnown = isKnown
  }
}

extension Dialect {
  /// How many of those who vote at `time` it takes; nil where a setting that says so is not known.
  fileprivate func quorumSize(_ phase: QuorumPhase, of facts: RunFacts, at time: Instant) -> Int? {
    let settings = facts.header.settings.map { (key: $0.key, value: $0.value) }
    return try? quorum(phase, nodes: facts.voters(at: time).count, settings: settings)
  }
}

extension Episodes {
  /// What a majority is of those who vote at `time`.
  package func majority(at time: Instant) -> Majority {
    facts.memberships.count < 2 ? majority : Majority(of: facts, at: time, isKnown: majority.isKnown)
  }

  /// Whether no node led at `time`. O(log leaderless).
  package func isLeaderless(at time: Instant) -> Bool {
    let begun = facts.leaderless.partitioningIndex { $0.from > time }
    return begun > 0 && facts.leaderless[begun - 1].to > time
  }

  /// The leadership of the newest term that runs at `time`, begun before or at it.
  package func leader(at time: Instant) -> Leadership? { leaders(at: time).max { $0.term < $1.term } }

  /// The same of those whose nodes run.
  func leaderAwake(at time: Instant) -> Leadership? {
    leaders(at: time).filter { !facts.reach(of: $0.node, at: time).isEmpty }.max { $0.term < $1.term }
  }

  private func leaders(at time: Instant) -> [Leadership] {
    facts.leaderships.filter { $0.stretch.from <= time && time < $0.stretch.to }
  }

  /// The first leadership to begin after `time` whose term is newer than `term`; where nobody votes, a node may lead again with the
  /// number that it had.
  func leadership(after time: Instant, newerThan term: Term) -> Leadership? {
    let hasVotes = facts.dialect.capabilities.hasVotes
    return facts.leaderships.first { $0.stretch.from > time && (!term.isKnown || !hasVotes || $0.term > term) }
  }

  /// How many elections begun in the stretch were split, and how many failed, of those that `node` had heard of by its end.
  /// O(log elections + found).
  func lostElections(from start: Instant, to stop: Instant, heardOfBy node: NodeID?) -> (split: Int, failed: Int) {
    var next = facts.elections.partitioningIndex { $0.start >= start }
    var lost = (split: 0, failed: 0)
    // Whoever enters the next era knows the one before; numbers of ballots are everybody's own.
    func hasHeard(of election: Election) -> Bool {
      facts.dialect.capabilities.votesOnce
        || election.candidacies.contains { candidacy in
          candidacy.node == node || candidacy.votes.contains { $0.voter == node && $0.sent.map { $0 <= stop } ?? true }
        }
    }
    while next < facts.elections.count, facts.elections[next].start < stop {
      defer { next += 1 }
      guard hasHeard(of: facts.elections[next]) else { continue }
      if facts.elections[next].outcome == .split { lost.split += 1 }
      if facts.elections[next].outcome == .failed { lost.failed += 1 }
    }
    return lost
  }
}
