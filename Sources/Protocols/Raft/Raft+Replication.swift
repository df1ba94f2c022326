import Simulator
import Timelines

// Log replication (§5.3): the leader's log is forced onto the followers, one consistency check at a time.

extension Raft {
  // MARK: The leader

  func broadcastAppendEntries(_ turn: inout Turn<Message, Timer>) {
    guard role == .leader else { return }
    for peer in turn.peers where isServed(peer) { sendAppendEntries(to: peer, &turn) }
  }

  /// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex"
  /// (Figure 2, Leaders); a heartbeat if there are none.
  func sendAppendEntries(to peer: NodeID, _ turn: inout Turn<Message, Timer>) {
    let next = nextIndex[Int(peer.index)]
    if next <= base.index { return sendSnapshot(to: peer, &turn) }
    guard let previous = term(at: next - 1) else {
      preconditionFailure("nextIndex \(next) for node \(peer.index) is beyond a log of \(lastIndex)")
    }
    turn.send(
      .appendEntries(
        AppendEntries(
          term: stored.currentTerm, prevLogIndex: next - 1, prevLogTerm: previous,
          entries: fit(entries(from: next), for: peer),
          leaderCommit: commitIndex, probe: probe(at: turn.now))),
      to: peer)
  }

  mutating func receive(_ reply: AppendEntriesReply, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    adopt(reply.term, from: source, &turn)
    guard role == .leader, reply.term == stored.currentTerm else { return }
    noteHeard(source)
    if let probe = reply.probe { duties.confirm(probe, by: source) }
    switch reply.outcome {
    case .stale: break
    case .success(let index): noteReplicated(upTo: index, on: source, &turn)
    case .mismatch(let mismatch): backOff(from: mismatch, for: source, &turn)
    }
    if isService { attendToDuties(&turn) }
  }

  /// "If successful: update nextIndex and matchIndex for follower" (Figure 2, Leaders). Answers may arrive twice and out
  /// of order, so that neither ever falls by one.
  private mutating func noteReplicated(upTo index: Int, on follower: NodeID, _ turn: inout Turn<Message, Timer>) {
    let node = Int(follower.index)
    // Only a flawed run has answers beyond the leader's log.
    let index = min(index, lastIndex)
    nextIndex[node] = max(nextIndex[node], index + 1)
    guard index > matchIndex[node] else { return }
    matchIndex[node] = index
    commitByCounting(&turn)
  }

  /// "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (Figure 2, Leaders). Only the
  /// answer to the latest try counts; an earlier one that arrives late or twice says nothing new.
  private mutating func backOff(
    from mismatch: Mismatch, for follower: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    let node = Int(follower.index)
    guard mismatch.prevLogIndex == nextIndex[node] - 1, mismatch.prevLogIndex > matchIndex[node] else { return }
    switch settings.backoff {
    case .one: nextIndex[node] -= 1
    // "The leader can decrement nextIndex to bypass all of the conflicting entries in that term" (§5.3).
    case .term: nextIndex[node] = max(min(mismatch.retryIndex, nextIndex[node] - 1), matchIndex[node] + 1)
    }
    sendAppendEntries(to: follower, &turn)
  }

  // MARK: The follower

  mutating func receive(_ request: AppendEntries, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    adopt(request.term, from: source, &turn)
    // 1. "Reply false if term < currentTerm" (Figure 2, AppendEntries).
    guard request.term == stored.currentTerm else {
      return reply(.stale(request.term), to: request, from: source, &turn)
    }
    guard follow(source, &turn) else { return }
    // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm".
    if let mismatch = mismatch(with: request) { return reply(.mismatch(mismatch), to: request, from: source, &turn) }
    adopt(request.entries, after: request.prevLogIndex, &turn)
    // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
    let lastNew = request.prevLogIndex + request.entries.count
    commit(upTo: min(request.leaderCommit, lastNew), &turn)
    reply(.success(matchIndex: lastNew), to: request, from: source, &turn)
  }

  /// "If the leader's term (included in its RPC) is at least as large as the candidate's current term, then the
  /// candidate recognizes the leader as legitimate and returns to follower state" (§5.2). False on a leader: two of one
  /// term can meet only when Election Safety is broken.
  mutating func follow(_ source: NodeID, _ turn: inout Turn<Message, Timer>) -> Bool {
    if role == .candidate || role == .preCandidate {
      becomeFollower(Cause("heard leader", source, turn), &turn)
    }
    guard role == .follower else { return false }
    leader = source
    heardLeaderAt = turn.now
    resetElectionTimer(&turn)
    return true
  }

  private func reply(
    _ outcome: AppendEntriesReply.Outcome, to request: AppendEntries, from source: NodeID,
    _ turn: inout Turn<Message, Timer>
  ) {
    // The same node may lead the newer term by now, and must not take this for a confirmation of that.
    let probe = request.term == stored.currentTerm ? request.probe : nil
    let reply = AppendEntriesReply(
      term: stored.currentTerm, outcome: outcome, isHeartbeat: request.entries.isEmpty, probe: probe)
    turn.send(.appendEntriesReply(reply), to: source)
  }

  /// The consistency check (§5.3); nil when it succeeds.
  private func mismatch(with request: AppendEntries) -> Mismatch? {
    let found = term(at: request.prevLogIndex)
    // What a snapshot stands for is committed, and so the same in every leader's log.
    if found == request.prevLogTerm || request.prevLogIndex < base.index { return nil }
    guard let found else { return Mismatch(prevLogIndex: request.prevLogIndex, retryIndex: lastIndex + 1) }
    let firstOfTerm = stored.log.firstIndex { $0.term == found } ?? 0
    return Mismatch(prevLogIndex: request.prevLogIndex, retryIndex: base.index + firstOfTerm + 1)
  }

  /// 3. "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and
  /// all that follow it". 4. "Append any new entries not already in the log". An entry that is there already stays, and
  /// what follows it too: the request may be an old one.
  private mutating func adopt(_ entries: [Entry], after previous: Int, _ turn: inout Turn<Message, Timer>) {
    for (offset, entry) in entries.enumerated() {
      let index = previous + 1 + offset
      if index <= base.index { continue }
      if let existing = term(at: index) {
        if existing == entry.term { continue }
        truncate(from: index, &turn)
      }
      append(entry, &turn)
    }
  }
}
