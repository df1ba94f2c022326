import Simulator
import Timelines

// Discovery and synchronisation (phases 1 and 2): whatever an earlier leader has committed, the new one has, and gives to a majority
// before it proposes anything.

extension Zab {
  // MARK: Discovery

  mutating func receiveFollowerInfo(_ promised: Term, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    promisedBefore[Int(source.index)] = promised
    switch phase {
    case .looking, .following: break
    case .gathering: proposeEpochIfGathered(&turn)
    case .discovering: turn.send(.newEpoch(acceptedEpoch), to: source)
    // Who has promised a newer epoch could never follow this one.
    case .leading where promised > acceptedEpoch: look(Cause("higher epoch from", source, turn), &turn)
    case .leading: synchronise(source, &turn)
    }
  }

  /// The new epoch is later than any that a majority has promised.
  private mutating func proposeEpochIfGathered(_ turn: inout Turn<Message, Timer>) {
    let known = promisedBefore.compactMap(\.self)
    guard known.count >= quorum, let highest = known.max() else { return }
    acceptedEpoch = Term(Int(highest.number) + 1)
    promises = [me]
    enter(.discovering, Cause("is elected"), &turn)
    for peer in turn.peers where promisedBefore[Int(peer.index)] != nil {
      turn.send(.newEpoch(acceptedEpoch), to: peer)
    }
    leadIfPromised(by: nil, &turn)
  }

  /// An epoch is promised once, so that it has one leader at most.
  mutating func receiveNewEpoch(_ epoch: Term, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard case .following(source, _) = phase, epoch > acceptedEpoch else { return }
    acceptedEpoch = epoch
    enter(.following(source, isSynchronised: false), Cause("promises the epoch of", source, turn), &turn)
    wait(&turn)
    turn.send(.ackEpoch(epoch, standing), to: source)
  }

  /// The paper's leader would fetch a more recent history. ZooKeeper's gives up, and the election finds who has it.
  mutating func receiveAckEpoch(
    _ epoch: Term, _ theirs: Standing, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard epoch == acceptedEpoch, !promises.contains(source) else { return }
    if case .leading = phase { return synchronise(source, &turn) }
    guard phase == .discovering else { return }
    if theirs > standing { return look(Cause("lacks the history of", source, turn), &turn) }
    promises.append(source)
    leadIfPromised(by: turn.message, &turn)
    // Of equal histories the higher node would have been chosen.
    guard promises.count == quorum, source > me, theirs < standing else { return }
    let text = "leads, and not the higher \(turn.name(source)): its history is more recent"
    turn.recordMilestone("recent-history", text, peer: source)
  }

  private mutating func leadIfPromised(by promise: MessageID?, _ turn: inout Turn<Message, Timer>) {
    guard promises.count >= quorum else { return }
    currentEpoch = acceptedEpoch
    acknowledged = Array(repeating: nil, count: nodeCount)
    silences = Array(repeating: .zero, count: nodeCount)
    enter(.leading(isEstablished: false), Cause("majority", because: promise), &turn)
    for follower in promises where follower != me { synchronise(follower, &turn) }
    turn.cancelTimer(.silence)
    turn.setTimer(.ping, after: settings.heartbeat)
    commitByCounting(&turn)
  }

  // MARK: Synchronisation

  private mutating func synchronise(_ follower: NodeID, _ turn: inout Turn<Message, Timer>) {
    acknowledged[Int(follower.index)] = acknowledged[Int(follower.index)] ?? -1
    turn.send(.newLeader(currentEpoch, log.entries), to: follower)
  }

  /// History and epoch change in one write. Within an epoch a history only grows, so that a late copy takes nothing away.
  mutating func receiveNewLeader(
    _ epoch: Term, _ history: SharedList<CommandLog.Entry>, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard case .following(source, let isSynchronised) = phase, epoch >= acceptedEpoch else { return }
    if !isSynchronised, election.isTold { noteReturn(to: source, in: epoch, &turn) }
    let isNew = epoch > currentEpoch || history.count > log.count
    (acceptedEpoch, currentEpoch, taken) = (epoch, epoch, history.count)
    enter(.following(source, isSynchronised: true), Cause("takes the history of", source, turn), &turn)
    if isNew { log.replace(by: history, &turn) }
    wait(&turn)
    turn.send(.ack(epoch, log.count, isPong: false), to: source)
  }

  /// Of a node that is told who leads, and has had that epoch before, or has looked for long or since a restart and not promised it.
  private func noteReturn(to leader: NodeID, in epoch: Term, _ turn: inout Turn<Message, Timer>) {
    let hasRestarted = election.round == 1 && currentEpoch > Term(0)
    if epoch == currentEpoch {
      let text = "follows \(turn.name(leader)) again: it takes its history, and the epoch stays"
      turn.recordMilestone("rejoins", text, peer: leader)
    } else if epoch > acceptedEpoch, election.isOverdue || hasRestarted {
      turn.recordMilestone(
        "rejoins", "joins \(turn.name(leader)) late: it takes its history and its epoch", peer: leader)
    }
  }
}
