import Simulator
import Timelines

// Handing the lead over (§3.10): the leader brings its successor's log up to date and tells it to stand, so that nobody has to wait for
// a timeout.

extension Raft {
  mutating func beginTransfer(to node: NodeID, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard configuration?.members.voters.contains(node) ?? false, settings.service?.witnesses.contains(node) != true
    else {
      return turn.respond("\(turn.name(node)) cannot lead", to: number, succeeded: false, code: "cannot-lead")
    }
    turn.respond(node == me ? "leads already" : "handing over", to: number, succeeded: true)
    guard node != me else { return }
    duties.successor = node
    turn.recordTransfer(to: node, term: stored.currentTerm)
    // "If the transfer does not complete after about an election timeout, the prior leader aborts the transfer."
    turn.setTimer(.transfer, after: settings.electionTimeout.upperBound)
    if matchIndex[Int(node.index)] < lastIndex { sendAppendEntries(to: node, &turn) }
    handOverIfCaughtUp(&turn)
  }

  mutating func abandonTransfer(_ turn: inout Turn<Message, Timer>) {
    guard let successor = duties.successor else { return }
    turn.recordNote("gives up handing over to \(turn.name(successor))", code: Timeline.abandonedTransfer)
    duties.successor = nil
  }

  mutating func handOverIfCaughtUp(_ turn: inout Turn<Message, Timer>) {
    guard let successor = duties.successor, !duties.hasToldSuccessor,
      matchIndex[Int(successor.index)] == lastIndex
    else { return }
    (duties.hasAbdicated, duties.hasToldSuccessor) = (true, true)
    turn.send(.timeoutNow(stored.currentTerm), to: successor)
  }

  mutating func receiveTimeoutNow(_ term: Term, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard term == stored.currentTerm, role == .follower, mayStand else { return }
    startElection(reason: "is told to stand", isTransfer: true, &turn)
  }
}
