import Simulator
import Timelines

// Broadcast (phase 3): propose, acknowledge, commit.

extension Zab {
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    var leader: NodeID?
    if case .following(let node, isSynchronised: true) = phase { leader = node }
    let isLeading = phase == .leading(isEstablished: true)
    if ClientCommand.key(readBy: command) != nil, isLeading || leader != nil && log.committed >= taken {
      if isLeading, silences.count(where: { $0 <= settings.heartbeat }) < quorum,
        let key = ClientCommand.key(readBy: command)
      {
        turn.recordMilestone("reads-unheard", "reads \(key) by itself: no majority has answered its last pings")
      }
      return log.readHere(command, number: number, &turn)
    }
    guard isLeading else { return turn.refer(number, to: leader) }
    let entry = CommandLog.Entry(term: currentEpoch, command: command, request: number)
    guard log.take(entry, &turn) else { return }
    tellFollowers(.proposal(currentEpoch, log.count, entry), &turn)
    commitByCounting(&turn)
  }

  /// Each follower has its own deadline; a leader gives up when those that have kept theirs are no majority with it.
  mutating func ping(_ turn: inout Turn<Message, Timer>) {
    silences = silences.map { $0 + settings.heartbeat }
    silences[Int(me.index)] = .zero
    guard silences.count(where: { $0 <= settings.timeout.upperBound }) >= quorum else {
      return look(Cause("heard no majority"), &turn)
    }
    tellFollowers(.ping(currentEpoch, count: log.count, committed: log.committed), &turn)
    turn.setTimer(.ping, after: settings.heartbeat)
  }

  private func tellFollowers(_ message: Message, _ turn: inout Turn<Message, Timer>) {
    for peer in turn.peers where acknowledged[Int(peer.index)] != nil { turn.send(message, to: peer) }
  }

  mutating func receiveAck(_ epoch: Term, _ index: Int, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard case .leading = phase, epoch == currentEpoch else { return }
    silences[Int(source.index)] = .zero
    acknowledged[Int(source.index)] = max(acknowledged[Int(source.index)] ?? -1, index)
    commitByCounting(&turn)
  }

  /// Entries of earlier epochs may be counted too, unlike in Raft: who has taken them in this epoch says so in every later discovery.
  mutating func commitByCounting(_ turn: inout Turn<Message, Timer>) {
    acknowledged[Int(me.index)] = log.count
    let index = acknowledged.map { $0 ?? -1 }.sorted(by: >)[settings.commitsAlone ? 0 : quorum - 1]
    guard index >= 0 else { return }
    if phase == .leading(isEstablished: false) {
      let waited = "may broadcast only once \(quorum) of \(nodeCount) have taken its history"
      turn.recordMilestone("established", quorum > 1 && !settings.commitsAlone ? waited : "may broadcast at once")
    }
    phase = .leading(isEstablished: true)
    guard index > log.committed else { return }
    log.commit(upTo: index, &turn)
    tellFollowers(.commit(currentEpoch, index), &turn)
  }

  /// What a follower is told in this phase.
  mutating func receiveOrder(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard case .following(source, let isSynchronised) = phase, message.term >= acceptedEpoch else { return }
    wait(&turn)
    let isInStep = isSynchronised && message.term == currentEpoch
    switch message {
    case .proposal(_, let index, let entry) where isInStep && index <= log.count + 1:
      if index > log.count { log.append(entry, &turn) }
      turn.send(.ack(currentEpoch, log.count, isPong: false), to: source)
    case .commit(_, let index) where isInStep: log.commit(upTo: index, &turn)
    case .ping(_, let count, let committed) where isInStep && count <= log.count:
      log.commit(upTo: committed, &turn)
      turn.send(.ack(currentEpoch, log.count, isPong: true), to: source)
    // Something was lost. Once for each ping is often enough to say so.
    case .ping: turn.send(.followerInfo(acceptedEpoch), to: source)
    default: break
    }
  }
}
