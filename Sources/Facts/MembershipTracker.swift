public import Timelines

/// Who takes part from an instant on, and what that changed.
public struct MembershipChange: Hashable, Sendable {
  /// When the first node had it; the start of the run for those that it began with.
  public var at: Instant
  /// Whose votes count, in node order.
  public var voters: [NodeID]
  /// Who is told everything and does not vote, in node order.
  public var learners: [NodeID]
  /// Who votes from now on and took no part before.
  public var joined: [NodeID] = []
  /// Learners that vote from now on.
  public var promoted: [NodeID] = []
  /// Who learns from now on and took no part before.
  public var joinedAsLearners: [NodeID] = []
  /// Who takes part no more.
  public var left: [NodeID] = []
  /// In a joint configuration, the voters of the old and of the new one; ``voters`` are those of both. Otherwise empty.
  public var joint: [[NodeID]] = []
  /// How many each of ``joint`` has.
  public var halves: [Int] { joint.map(\.count) }
  /// Whether nobody made this change now: a new leader had other members in its log than the one before.
  public var comesWithLeader = false
}

extension MembershipChange: Fact {
  /// The claim `members change`.
  public var claim: Claim {
    Claim(
      "members change",
      [
        .init("at", .time(at)), .init("voters", .nodes(voters)), .init("learners", .nodes(learners)),
        .init("joined", .nodes(joined)), .init("promoted", .nodes(promoted)),
        .init("joined_as_learners", .nodes(joinedAsLearners)), .init("left", .nodes(left)),
      ] + circumstances)
  }

  private var circumstances: [Claim.Argument] {
    var arguments = zip(["outgoing", "incoming"], halves).map { Claim.Argument($0, .number($1)) }
    if !joint.isEmpty { arguments.append(.init("joint", .sides(joint))) }
    if comesWithLeader { arguments.append(.init("new_leader", .flag(true))) }
    return arguments
  }
}

/// Who takes part as one node has it, from an instant on.
struct OwnMembership: Hashable, Sendable {
  var from: Instant
  var members: Membership
}

/// Follows who takes part, from what each node has for it.
///
/// Where every node tells all, as in a simulation, that is in force which the newest leader has. Logs are harder to read:
/// a node that starts reads its log again and goes through all that was once so. What is said a second time is news only from the
/// leader, who has long read its log; where that one says nothing, from a node that had what was in force before. As long as nobody
/// has led, nothing can have changed.
struct MembershipTracker {
  private struct Configuration: Hashable {
    var voters: [NodeID]
    var learners: [NodeID]
    var joint: [[NodeID]] = []
  }

  private(set) var changes: [MembershipChange] = []
  /// By node; empty until one tells its own.
  private(set) var own: [[OwnMembership]] = []
  private var newestTerm = Term(0)
  private var current: Configuration?
  private var known: Set<Configuration> = []
  /// What each node has.
  private var held: [Configuration?]
  /// Whether each node has had a configuration with itself in it.
  private var hasTakenPart: [Bool]

  init(nodes: Int) {
    held = Array(repeating: nil, count: nodes)
    hasTakenPart = Array(repeating: false, count: nodes)
  }

  /// Returns whether it is news for all.
  mutating func absorb(_ membership: Membership, at time: Instant, node: NodeID, hasLed: Bool, leader: NodeID?) -> Bool
  {
    let new = Configuration(voters: membership.voters.sorted(), learners: membership.learners.sorted())
    let isReliable =
      leader.flatMap { held[Int($0.index)] } == nil ? held[Int(node.index)] == current : node == leader
    held[Int(node.index)] = new
    if (new.voters + new.learners).contains(node) { hasTakenPart[Int(node.index)] = true }
    // A node that is about to join goes through all that was before it.
    let isPast = !hasTakenPart[Int(node.index)]
    if isPast, hasTakenPart.contains(true) { return false }
    let isUnheardOf = known.insert(new).inserted
    guard new != current, isReliable || isUnheardOf else { return false }
    defer { current = new }
    guard hasLed, !isPast, let current else {
      changes = [MembershipChange(at: .zero, voters: new.voters, learners: new.learners)]
      return true
    }
    changes.append(Self.change(from: current, to: new, at: time))
    return true
  }

  /// Of a node that tells every change at once; `leading` is the term that it leads.
  mutating func absorbOwn(_ membership: Membership, at time: Instant, node: NodeID, leading: Term?) {
    if own.isEmpty { own = held.map { _ in [] } }
    own[Int(node.index)].append(OwnMembership(from: time, members: membership))
    if current == nil { enforce(membership, at: .zero) }
    if let leading, leading >= newestTerm { enforce(membership, at: time) }
  }

  mutating func absorbLead(of node: NodeID, in term: Term, at time: Instant) {
    guard !term.isKnown || term >= newestTerm else { return }
    if term.isKnown { newestTerm = term }
    if !own.isEmpty, let last = own[Int(node.index)].last { enforce(last.members, at: time, byLeader: true) }
  }

  private mutating func enforce(_ membership: Membership, at time: Instant, byLeader: Bool = false) {
    let joint = membership.outgoing.isEmpty ? [] : membership.halves
    let new = Configuration(voters: membership.electors, learners: membership.learners.sorted(), joint: joint)
    guard new != current else { return }
    var change = Self.change(from: current ?? new, to: new, at: time)
    change.comesWithLeader = byLeader
    changes.append(change)
    current = new
  }

  private static func change(from old: Configuration, to new: Configuration, at time: Instant) -> MembershipChange {
    let (before, after) = (Set(old.voters + old.learners), Set(new.voters + new.learners))
    return MembershipChange(
      at: time, voters: new.voters, learners: new.learners, joined: new.voters.filter { !before.contains($0) },
      promoted: new.voters.filter(old.learners.contains),
      joinedAsLearners: new.learners.filter { !before.contains($0) }, left: before.subtracting(after).sorted(),
      joint: new.joint)
  }

  mutating func absorbStart(of node: NodeID) { held[Int(node.index)] = nil }
}

extension RunFacts {
  /// Whose votes count at `time`: all nodes where the run does not say.
  public func voters(at time: Instant) -> [NodeID] {
    memberships[..<memberships.partitioningIndex { $0.at > time }].last?.voters ?? memberships.first?.voters ?? nodeIDs
  }

  /// Who takes part as `node` has it at `time`; where it does not say, what is in force.
  public func membership(of node: NodeID, at time: Instant) -> Membership {
    let own = ownMemberships.isEmpty ? [] : ownMemberships[Int(node.index)]
    return own[..<own.partitioningIndex { $0.from > time }].last?.members ?? Membership(voters: voters(at: time))
  }

  /// Whether the same nodes vote throughout, and no other node holds a log: then holders can be counted against a majority.
  package var hasFixedVoters: Bool {
    memberships.count < 2 && memberships.allSatisfy(\.learners.isEmpty)
      && ownMemberships.joined().allSatisfy { $0.members.halves == [nodeIDs] }
  }

  /// What changed after the beginning.
  public var membershipChanges: ArraySlice<MembershipChange> { memberships.dropFirst() }
}
