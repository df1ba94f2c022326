import Simulator
import Timelines

/// Many Raft groups on the same nodes, as in CockroachDB (Taft et al., "CockroachDB: The Resilient Geo-Distributed SQL Database", 2020,
/// §2.2) and TiKV. The keys are cut into *ranges*; each has a few replicas, with a log and a leader of their own. The leader holds the lease
/// of its range, under which it reads by itself.
///
/// **Guarantees** what ``Raft`` does, for each range, and that a read sees every write of its key that was acknowledged before: also while
/// ranges split and merge, since a command is executed only by the range that has its key when its turn comes.
///
/// **Does not guarantee** anything of two keys together, nor fresh reads among clocks that differ much in pace.
struct Ranges: NodeProgram {
  struct Settings: Hashable, Sendable {
    var raft: Raft.Settings
    var lease: Elapsed
    var placement: Placement
    /// Whether all heartbeats from one node to another travel as one message, and so do their answers.
    var mergesHeartbeats: Bool
    /// The mistakes of these names.
    var keepsKeys = false
    var mergesEarly = false
  }

  /// What a node has on disk of one range.
  struct Stored: Hashable, Sendable {
    var raft: Raft.Persistent
    var contents: Contents
  }

  /// What a node has of one range.
  struct Replica {
    var raft: Raft
    var contents: Contents
    /// The requests that it has taken as leader and not answered yet.
    var unanswered: [Int] = []
    /// Of a frozen range: whose replicas are known to be frozen.
    var frozenOn: Set<NodeID> = []

    var name: String { contents.name }
    var leads: Bool { raft.role == .leader }
  }

  enum Timer: Hashable, Sendable {
    case raft(range: String, Raft.Timer)
    /// One for all ranges, so that their heartbeats leave together.
    case tick
  }

  /// In the order of their keys.
  var replicas: [Replica] = []
  var deeds = SharedList<Deed>()
  let me: NodeID
  let nodeCount: Int
  let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: [Stored]?) {
    (me, nodeCount, self.settings) = (node, count, settings)
    if let persistent {
      replicas = persistent.map { replica(of: $0.contents, stored: $0.raft) }
    } else {
      replicas = settings.placement.firstRanges(on: node).map {
        replica(of: $0, standsAtOnce: settings.placement.nodes(keeping: $0.span.start).first == node)
      }
    }
  }

  func replica(of contents: Contents, stored: Raft.Persistent? = nil, standsAtOnce: Bool = false) -> Replica {
    var raft = settings.raft
    let voters = settings.placement.nodes(keeping: contents.span.start).sorted()
    raft.service = Raft.Service(
      reads: .lease, lease: settings.lease, quorumCheck: nil, members: Membership(voters: voters), witnesses: [],
      snapshotEvery: 0, chunk: 1, sessions: 0)
    let soon = Elapsed(microseconds: max(1, raft.heartbeat.microseconds / 5))
    if standsAtOnce { raft.firstTimeouts = Array(repeating: soon...soon, count: nodeCount) }
    return Replica(raft: Raft(node: me, of: nodeCount, settings: raft, persistent: stored), contents: contents)
  }

  var persistent: [Stored] { replicas.map { Stored(raft: $0.raft.persistent, contents: $0.contents) } }

  static func promises(on timer: Timer) -> Bool { false }

  static func recordLoss(of lost: [Stored], keeping kept: [Stored], _ turn: inout Turn<Message, Timer>) {
    for range in lost {
      let log = kept.first { $0.contents.name == range.contents.name }?.raft.log ?? []
      turn.within(group: range.contents.name) {
        $0.recordChange(from: range.raft.log, to: log) { ($0.term, $0.command) }
      }
    }
  }

  // MARK: Events

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    for name in replicas.map(\.name) { withRaft(of: name, &turn) { $0.start(&$1) } }
    turn.setTimer(.tick, after: settings.raft.heartbeat)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .raft(_, .heartbeat): break
    case .raft(let range, let timer): withRaft(of: range, &turn) { $0.expire(timer, &$1) }
    case .tick:
      for name in replicas.map(\.name) { withRaft(of: name, &turn) { $0.broadcastAppendEntries(&$1) } }
      for replica in replicas where replica.contents.isFrozen { announceFrozen(replica.name, &turn) }
      turn.setTimer(.tick, after: settings.raft.heartbeat)
    }
    if settings.mergesHeartbeats { turn.mergeMessages(by: Message.merging) }
  }

  /// What is meant for a range that this node does not have yet, or no more, is as good as lost.
  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .raft(let parts):
      for part in parts { withRaft(of: part.range, &turn) { $0.receive(part.message, from: source, &$1) } }
    case .frozen(let range): noteFrozen(range, on: source, &turn)
    }
    if settings.mergesHeartbeats { turn.mergeMessages(by: Message.merging) }
  }

  func place(of name: String) -> Int? { replicas.firstIndex { $0.name == name } }

  /// Lets the Raft of one range act, and executes what that has committed.
  mutating func withRaft(
    of name: String, _ turn: inout Turn<Message, Timer>,
    _ handler: (inout Raft, inout Turn<Raft.Message, Raft.Timer>) -> Void
  ) {
    guard let place = place(of: name) else { return }
    turn.within(group: name) { turn in
      turn.lend({ .raft([Message.Part(range: name, message: $0)]) }, { .raft(range: name, $0) }) {
        handler(&replicas[place].raft, &$0)
      }
    }
    if !replicas[place].leads { replicas[place].unanswered = [] }
    while let place = self.place(of: name), replicas[place].contents.applied < replicas[place].raft.commitIndex {
      replicas[place].contents.applied += 1
      execute(replicas[place].raft.entry(at: replicas[place].contents.applied), in: place, &turn)
    }
  }
}

extension Ranges: ServingClients {
  static var counted: String { "version" }
}
