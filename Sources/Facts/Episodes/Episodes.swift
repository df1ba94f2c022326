import Dialects
package import Timelines

/// The facts of a run arranged as episodes: what led to what.
///
/// An episode claims that one thing led to another only where the events prove it: the very message that carried the
/// newer term, the very vote that was missing to a majority.
package struct Episodes: Sendable {
  @Boxed package private(set) var facts: RunFacts
  package let majority: Majority
  /// What clients asked for and got.
  package private(set) var commands: [Command] = []
  package private(set) var falls: [Fall] = []
  package private(set) var returns: [Return] = []
  package private(set) var divisions: [Division] = []
  package private(set) var decisiveLosses: [DecisiveLoss] = []
  /// Nil unless the run is told fault by fault.
  package private(set) var chronicle: Chronicle?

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
    chronicle = Chronicle(of: self)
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

  /// Of whom it is a majority, where that has not always been of all; otherwise empty, as in a joint configuration and where
  /// nodes are left out.
  package var voters: [NodeID] = []
  /// Whether it takes one of the old voters and one of the new.
  package var isJoint = false
  /// Who counts, and when; nil where all nodes count the same voters.
  var counter: Counter?

  struct Counter: Hashable, Sendable {
    var node: NodeID
    var at: Instant
  }

  /// The majority of those who vote at the beginning.
  init(of facts: RunFacts) {
    self.init(among: facts.voters(at: facts.begin).count, facts)
    isKnown =
      isKnown && facts.dialect.capabilities.hasVotes
      && facts.elections.prefix(Episodes.detailed).allSatisfy { election in
        guard case .won(let winner, let at) = election.outcome else { return true }
        let candidacy = election.candidacies.first { $0.node == winner }
        let own = Majority(of: winner, at: at, facts)
        return candidacy.map { $0.votes.isEmpty || !own.isKnown || $0.votesInTime >= own.size } ?? true
      }
  }

  /// No one number decides in a joint configuration, nor for a node that does not count its own vote.
  fileprivate init(of node: NodeID, at time: Instant, _ facts: RunFacts) {
    let members = facts.membership(of: node, at: time)
    self.init(among: members.electors.count, facts)
    guard !facts.ownMemberships.isEmpty else { return }
    (counter, isJoint) = (Counter(node: node, at: time), !members.outgoing.isEmpty)
    let wereOthers = facts.ownMemberships.joined().contains { $0.from <= time && $0.members.halves != [facts.nodeIDs] }
    if wereOthers, members.outgoing.isEmpty, facts.shown == nil { voters = members.voters }
    isKnown = isKnown && members.outgoing.isEmpty && members.voters.contains(node)
  }

  private init(among count: Int, _ facts: RunFacts) {
    let settings = facts.header.settings.map { (key: $0.key, value: $0.value) }
    let quorum = try? facts.dialect.quorum(.election, nodes: count, settings: settings)
    (size, nodeCount, isKnown) = (quorum ?? count / 2 + 1, count, quorum != nil)
  }
}

extension Episodes {
  /// What a majority is of those whose votes `node` counts at `time`.
  package func majority(of node: NodeID, at time: Instant) -> Majority {
    if facts.memberships.count < 2, facts.ownMemberships.isEmpty { return majority }
    var own = Majority(of: node, at: time, facts)
    own.isKnown = own.isKnown && majority.isKnown
    return own
  }

  /// The same for all of `nodes`; not known where they count different voters.
  package func majority(of nodes: [NodeID], at time: Instant) -> Majority {
    var common = majority(of: nodes[0], at: time)
    let voters = Set(nodes.map { facts.membership(of: $0, at: time).halves })
    common.isJoint = common.isJoint && voters.count == 1
    common.isKnown = voters.count == 1 && nodes.allSatisfy { majority(of: $0, at: time).isKnown }
    return common
  }

  /// Whether `nodes` are a majority for `node`: of both halves in a joint configuration.
  package func isMajority(_ nodes: [NodeID], for node: NodeID, at time: Instant) -> Bool {
    let halves = facts.membership(of: node, at: time).halves
    let size = majority(of: node, at: time).size
    return halves.allSatisfy { $0.count(where: nodes.contains) >= (halves.count == 1 ? size : $0.count / 2 + 1) }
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
    return facts.leaderships.first { lead in
      // Who wakes from a pause may take an office and give it up in one instant.
      let isFleeting = !hasVotes && !facts.isImported && lead.stretch.length == .zero && !lead.stretch.isOpen
      return lead.stretch.from > time && !isFleeting && (!term.isKnown || !hasVotes || lead.term > term)
    }
  }

  /// How many elections begun in the stretch were split, and how many failed, of those that `node` had heard of by its end.
  /// O(log elections + found).
  func lostElections(from start: Instant, to stop: Instant, heardOfBy node: NodeID?) -> (split: Int, failed: Int) {
    var next = facts.elections.partitioningIndex { $0.start >= start }
    var (lost, isHopeless) = ((split: 0, failed: 0), false)
    // Whoever enters the next era knows the one before; numbers of ballots are everybody's own.
    func hasHeard(of election: Election) -> Bool {
      facts.dialect.capabilities.votesOnce
        || election.candidacies.contains { candidacy in
          candidacy.node == node || candidacy.votes.contains { $0.voter == node && $0.sent.map { $0 <= stop } ?? true }
        }
    }
    while next < facts.elections.count, facts.elections[next].start < stop {
      defer { next += 1 }
      let election = facts.elections[next]
      guard hasHeard(of: election), [.split, .failed].contains(election.outcome) else { continue }
      if election.outcome == .split { lost.split += 1 } else { lost.failed += 1 }
      if election.outcome == .split, !couldBeWon(election) { isHopeless = true }
    }
    return isHopeless ? (0, lost.split + lost.failed) : lost
  }

  /// Whether rivals have kept each other from a majority that was there to be had.
  package func isSplit(_ election: Election) -> Bool { election.outcome == .split && couldBeWon(election) }

  /// Whether all its candidates have been removed, and only do not know it.
  package func isAmongRemoved(_ election: Election) -> Bool { election.candidacies.allSatisfy(isOfRemoved) }

  private func isOfRemoved(_ candidacy: Election.Candidacy) -> Bool {
    // A window may begin after it was.
    facts.isRemoved(candidacy.node, at: candidacy.start)
      || !facts.isImported && !facts.voters(at: candidacy.start).contains(candidacy.node)
  }

  /// Whether one of its candidates that is a voter reaches a majority as it stands, without those whose answers a loss keeps from it, and those who refuse it
  /// though their vote is free: otherwise it would have failed without a rival too. True of logs; faults do not count where they are too many to be looked at one by one.
  package func couldBeWon(_ election: Election) -> Bool {
    guard !isAmongRemoved(election) else { return false }
    let hasManyFaults = facts.outages.count + facts.cuts.count > Self.detailed
    let spent = Set(election.candidacies.flatMap { [$0.node] + $0.votes.filter(\.isGrant).map(\.voter) })
    return facts.isImported
      || election.candidacies.filter { !isOfRemoved($0) }.contains { candidacy in
        let reached = hasManyFaults ? facts.nodeIDs : facts.reach(of: candidacy.node, at: candidacy.start)
        let unheard = Set(candidacy.lostAsks.map(\.voter) + candidacy.votes.filter { $0.lost == .loss }.map(\.voter))
          .subtracting(candidacy.granted + candidacy.refused)
        let hopeless = unheard.union(Set(candidacy.refused).subtracting(spent))
        return isMajority(reached.filter { !hopeless.contains($0) }, for: candidacy.node, at: candidacy.start)
      }
  }
}
