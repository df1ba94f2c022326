/// What runs of a protocol can be asked about. Each is followed by an algorithm in Swift, under names that the dialect binds.
/// Raw values are the keys of a dialect's file.
public enum Capability: String, CaseIterable, Sendable {
  /// Nodes stand, are voted for, and lead for an era.
  case election
  /// A leader replicates a log; what is committed, is committed with all before it.
  case log
  /// The places of a log are decided one by one.
  case slots
  /// One value is decided in ballots; whoever asks leads nobody.
  case decree
  /// Each node counts what the others say, and decides when enough have said the same.
  case witnesses
  /// All commit or all abort, as a manager decides.
  case transaction
  /// News go from node to node.
  case rumors
  /// Replicas compare what they hold and send what the other misses.
  case records
  /// Clients read and write registers, and some order explains what they saw, or none does.
  case registers
  /// Nodes hold others to be faulty and name evidence.
  case accusation
  // Nothing follows `chain`, `clocks` and `membership` yet; a dialect may name them already.
  /// Blocks that name the one before them.
  case chain
  /// Clocks that know how wrong they may be.
  case clocks
  /// A leader may read by itself for as long as the setting `lease` says, from the last round that a majority has answered.
  case leases
  /// Who belongs to the group changes.
  case membership

  /// The names that it can bind, in the order of the documentation.
  public var uses: [MessageUse] { MessageUse.allCases.filter { $0.keys.contains { $0.capability == self } } }
}
