/// Who takes part, as a node has it from a `membership` event on.
public struct Membership: Hashable, Sendable {
  /// Whose votes count, in the order in which they were given.
  public var voters: [NodeID]
  /// Who is told everything and does not vote.
  public var learners: [NodeID]
  /// In a joint configuration (Raft §6) the voters of the old one, of whom a majority is needed as well; otherwise empty.
  public var outgoing: [NodeID]
  /// The entry of the log that says so; nil when not known.
  public var index: Int?
  /// The term of that entry, or unknown.
  public var term: Term

  /// Without `index` and `term` it is not known which entry of the log says so.
  public init(
    voters: [NodeID], learners: [NodeID] = [], outgoing: [NodeID] = [], index: Int? = nil, term: Term = .unknown
  ) {
    self.voters = voters
    self.learners = learners
    self.outgoing = outgoing
    self.index = index
    self.term = term
  }
}

extension Membership {
  /// Those of whom a majority is needed, each: the voters and, in a joint configuration, the outgoing ones.
  public var halves: [[NodeID]] { outgoing.isEmpty ? [voters] : [outgoing, voters] }

  /// Everybody whose vote counts in either half, in node order.
  public var electors: [NodeID] { Set(voters + outgoing).sorted() }
}
