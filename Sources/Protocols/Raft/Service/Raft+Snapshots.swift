import Simulator
public import Timelines

// Log compaction (chapter 5): each node replaces what it has applied by the state that this has made. A follower that needs entries
// which the leader has thrown away is sent the leader's snapshot, in chunks.

extension Raft {
  struct Snapshot: Hashable, Sendable {
    /// Of the last entry that it stands for.
    var index: Int
    var term: Term
    var machine: StateMachine
    var configuration: Configuration?
    /// The entries that it stands for. Only invariants and the timeline look at them: there a node still holds them.
    var covered: SharedList<Entry>
  }

  /// One chunk of a snapshot (Figure 5.3).
  public struct InstallSnapshot: Hashable, Sendable {
    /// The leader's term.
    public var term: Term
    /// The last entry that the snapshot stands for.
    public var index: Int
    /// Which chunk this is, from 0.
    public var chunk: Int
    /// How many there are.
    public var chunks: Int
    /// The whole, which comes with the last chunk and is of use only to who has had all others.
    var snapshot: Snapshot?
  }

  /// The answer to any chunk but one that completes a snapshot.
  public struct InstallSnapshotReply: Hashable, Sendable {
    /// The follower's term, for the leader to update itself.
    public var term: Term
    /// That of the request.
    public var index: Int
    /// The first chunk that the follower lacks.
    public var wanted: Int
  }

  struct Download: Hashable, Sendable {
    var index: Int
    var chunks = 0
  }

  mutating func compactIfDue(_ turn: inout Turn<Message, Timer>) {
    guard let every = settings.service?.snapshotEvery, every > 0, lastApplied - base.index >= every else { return }
    var covered = stored.covered
    covered += stored.log.prefix(lastApplied - base.index)
    let snapshot = Snapshot(
      index: lastApplied, term: entry(at: lastApplied).term, machine: machine,
      configuration: configuration(at: lastApplied), covered: covered)
    stored.log.removeFirst(lastApplied - base.index)
    stored.snapshot = snapshot
    duties.nextChunk = duties.nextChunk.map { _ in 0 }
    turn.recordMilestone("snapshot-taken", "replaces its log up to entry \(lastApplied) by a snapshot")
  }

  mutating func restore(_ snapshot: Snapshot) {
    machine = snapshot.machine
    (commitIndex, lastApplied) = (snapshot.index, snapshot.index)
  }

  // MARK: The leader

  func sendSnapshot(to peer: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard var snapshot = stored.snapshot, let service = settings.service else { return }
    if service.witnesses.contains(peer) {
      (snapshot.machine, snapshot.covered) = (StateMachine(), SharedList(fit(Array(snapshot.covered), for: peer)))
    }
    let chunks = max(1, (snapshot.machine.registers.count + service.chunk - 1) / service.chunk)
    let chunk = min(duties.nextChunk[Int(peer.index)], chunks - 1)
    let request = InstallSnapshot(
      term: stored.currentTerm, index: snapshot.index, chunk: chunk, chunks: chunks,
      snapshot: chunk == chunks - 1 ? snapshot : nil)
    turn.send(.installSnapshot(request), to: peer)
  }

  /// Only an answer that says something new is followed by a chunk, or every copy of one would double the traffic.
  mutating func receive(_ reply: InstallSnapshotReply, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    adopt(reply.term, from: source, &turn)
    guard role == .leader, reply.term == stored.currentTerm else { return }
    noteHeard(source)
    let node = Int(source.index)
    guard reply.index == base.index, nextIndex[node] <= base.index else { return }
    let isProgress = reply.wanted > duties.nextChunk[node]
    duties.nextChunk[node] = reply.wanted
    if isProgress { sendSnapshot(to: source, &turn) }
  }

  // MARK: The follower

  mutating func receive(_ request: InstallSnapshot, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    adopt(request.term, from: source, &turn)
    var download = duties.download.flatMap { $0.index == request.index ? $0 : nil } ?? Download(index: request.index)
    if request.term == stored.currentTerm, follow(source, &turn) {
      if request.chunk == download.chunks { download.chunks += 1 }
      duties.download = download
      if let snapshot = request.snapshot, download.chunks == request.chunks, request.index > commitIndex {
        install(snapshot, chunks: request.chunks, &turn)
      }
      if request.index <= commitIndex {
        duties.download = nil
        let reply = AppendEntriesReply(
          term: stored.currentTerm, outcome: .success(matchIndex: request.index), isHeartbeat: false)
        return turn.send(.appendEntriesReply(reply), to: source)
      }
    }
    let reply = InstallSnapshotReply(term: stored.currentTerm, index: request.index, wanted: download.chunks)
    turn.send(.installSnapshotReply(reply), to: source)
  }

  /// "If existing log entry has same index and term as snapshot's last included entry, retain log entries following it"; otherwise
  /// "discard the entire log" (Figure 13 of the paper).
  private mutating func install(_ snapshot: Snapshot, chunks: Int, _ turn: inout Turn<Message, Timer>) {
    let before = stored.history
    stored.log = term(at: snapshot.index) == snapshot.term ? SharedList(entries(from: snapshot.index + 1)) : []
    stored.snapshot = snapshot
    restore(snapshot)
    Self.recordChange(from: before, to: stored.history, &turn)
    if !isWitness {
      turn.recordCommit(upTo: snapshot.index, term: snapshot.term, value: snapshot.covered.last?.command ?? "")
    }
    reconfigure(&turn)
    let pieces = chunks == 1 ? "one chunk" : "\(chunks) chunks"
    turn.recordMilestone(
      "snapshot-installed", "catches up by a snapshot: entries up to \(snapshot.index), in \(pieces)")
  }
}
