import Synchronization

/// Every protocol that can be run by name.
public enum ProtocolCatalog {
  /// Those of this module; a new one needs a row here.
  static let builtIn: [ProtocolEntry] = [
    Raft.entry, Raft.Service.entry, Paxos.entry, MultiPaxos.entry, TwoPhaseCommit.entry, Gossip.entry, Store.entry,
    CRDT.entry, AttestedGossip.entry,
    Bully.entry, ChangRoberts.entry, ReliableBroadcast.entry, Generals.entry, PBFT.entry, BenOr.entry,
    QuorumStore.entry,
    Nakamoto.entry, OmegaPaxos.entry, Zab.entry, Viewstamped.entry, ThreePhaseCommit.entry, PaxosCommit.entry,
    FlexiblePaxos.entry, FastPaxos.entry, Spanner.entry, LeaseLock.entry, Swim.entry, FailureDetector.entry,
    Plumtree.entry, ChandyLamport.entry, TotalOrder.entry, Ranges.entry, LeasedPaxos.entry, CASPaxos.entry,
  ]

  private static let added = Mutex<[ProtocolEntry]>([])

  /// All of them, in the order in which they are listed.
  public static var entries: [ProtocolEntry] { builtIn + added.withLock { $0 } }

  /// Adds a protocol to those that can be run by name. This has to happen before anything else is asked of the catalog: dialects are
  /// read once.
  public static func add(_ entry: ProtocolEntry) { added.withLock { $0.append(entry) } }

  /// The protocol called `name`, such as `multi-paxos`; nil for any other name. Capital letters make a difference.
  public static func entry(named name: String) -> ProtocolEntry? {
    if let place = builtIn.indices.first(where: { builtIn[$0].name == name }) { return builtIn[place] }
    return added.withLock { $0.first { $0.name == name } }
  }
}
