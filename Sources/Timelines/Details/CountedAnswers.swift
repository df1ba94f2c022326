/// On whose word a node answers a client, where reads and writes wait for a quorum, or ends a round of its protocol.
public struct CountedAnswers: Hashable, Sendable {
  /// Whose answers it had counted, its own among them if it gave one; in the order in which they were given.
  public var counted: [NodeID]
  /// The nodes of which a quorum was needed; empty for all. Of a key they are those that should hold it: who is counted and is none of them
  /// stood in.
  public var voters: [NodeID]

  /// Each node stands once in each list.
  public init(_ counted: [NodeID], of voters: [NodeID] = []) {
    self.counted = counted
    self.voters = voters
  }
}
