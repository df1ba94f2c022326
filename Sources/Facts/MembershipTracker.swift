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
      ])
  }
}

/// Follows who takes part, from what each node has for it.
///
/// A node that starts reads its log again and goes through all that was once so. What is said a second time is news only from the
/// leader, who has long read its log; where that one says nothing, from a node that had what was in force before. As long as nobody
/// has led, nothing can have changed.
struct MembershipTracker {
  private struct Configuration: Hashable {
    var voters: [NodeID]
    var learners: [NodeID]
  }

  private(set) var changes: [MembershipChange] = []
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
    let (before, after) = (Set(current.voters + current.learners), Set(new.voters + new.learners))
    changes.append(
      MembershipChange(
        at: time, voters: new.voters, learners: new.learners,
        joined: new.voters.filter { !before.contains($0) },
        promoted: new.voters.filter(current.learners.contains),
        joinedAsLearners: new.learners.filter { !before.contains($0) },
        left: before.subtracting(after).sorted()))
    return true
  }

  mutating func absorbStart(of node: NodeID) { held[Int(node.index)] = nil }
}

extension RunFacts {
  /// Whose votes count at `time`: all nodes where the run does not say.
  public func voters(at time: Instant) -> [NodeID] {
    memberships.last { $0.at <= time }?.voters ?? memberships.first?.voters ?? nodeIDs
  }

  /// What changed after the beginning.
  public var membershipChanges: ArraySlice<MembershipChange> { memberships.dropFirst() }
}
