import Simulator
import Timelines

// ZooKeeper's fast leader election. It only guesses who should lead: everybody takes over the best vote that it hears, until a majority
// agrees. Safety does not rest on it, but on discovery.

extension Zab {
  /// How recent a history is: by the epoch of its leader, then by its length.
  struct Standing: Hashable, Comparable, Sendable {
    var epoch: Term
    var count: Int

    static func < (left: Standing, right: Standing) -> Bool { (left.epoch, left.count) < (right.epoch, right.count) }
  }

  struct Vote: Hashable, Comparable, Sendable {
    var node: NodeID
    var standing: Standing

    static func < (left: Vote, right: Vote) -> Bool { (left.standing, left.node) < (right.standing, right.node) }
  }

  struct Notification: Hashable, Sendable {
    var round: Int
    var vote: Vote
    /// Whether its sender has made up its mind: it follows that node, or is to lead.
    var isSettled: Bool
  }

  struct Election: Hashable, Sendable {
    var round: Int
    /// By node, in this round.
    var votes: [Vote?]
    var isFinalizing = false
    /// Whether its vote has been said a second time.
    var isOverdue = false
    /// Whether it has ended with the word of the node that it follows, and not by its own count.
    var isTold = false

    init(round: Int, nodes: Int) { (self.round, votes) = (round, Array(repeating: nil, count: nodes)) }
  }

  var standing: Standing {
    settings.ignoresHistory ? Standing(epoch: Term(0), count: 0) : Standing(epoch: currentEpoch, count: log.count)
  }

  private var vote: Vote { election.votes[Int(me.index)] ?? Vote(node: me, standing: standing) }

  mutating func look(_ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    enter(.looking, cause, &turn)
    log.forgetClients()
    promisedBefore = promisedBefore.map { _ in nil }
    election = Election(round: election.round + 1, nodes: nodeCount)
    turn.cancelTimer(.silence)
    turn.cancelTimer(.ping)
    cast(vote, &turn)
  }

  private mutating func cast(_ vote: Vote, _ turn: inout Turn<Message, Timer>) {
    election.votes[Int(me.index)] = vote
    election.isFinalizing = false
    turn.cancelTimer(.finalize)
    notifyAll(&turn)
    count(&turn)
  }

  mutating func askAgain(_ turn: inout Turn<Message, Timer>) {
    if !election.isOverdue, election.votes.count(where: { $0 != nil }) < quorum {
      turn.recordMilestone("asks-again", "still looks for a leader: it counts no majority for its vote, and asks again")
    }
    election.isOverdue = true
    notifyAll(&turn)
  }

  private func notifyAll(_ turn: inout Turn<Message, Timer>) {
    turn.broadcast(.notification(Notification(round: election.round, vote: vote, isSettled: false)))
    turn.setTimer(.notify, after: settings.heartbeat * 2)
  }

  mutating func receive(_ notification: Notification, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    let own = Notification(round: election.round, vote: vote, isSettled: phase != .looking)
    guard phase == .looking else {
      if !notification.isSettled { turn.send(.notification(own), to: source) }
      return
    }
    if notification.isSettled, notification.vote.node == source {
      election.votes[Int(me.index)] = notification.vote
      election.isTold = true
      return settle(&turn)
    }
    if notification.isSettled, notification.round != election.round { return }
    if notification.round < election.round { return turn.send(.notification(own), to: source) }
    let isNewRound = notification.round > election.round
    if isNewRound { election = Election(round: notification.round, nodes: nodeCount) }
    election.votes[Int(source.index)] = notification.vote
    if isNewRound || notification.vote > vote { cast(max(vote, notification.vote), &turn) } else { count(&turn) }
  }

  private mutating func count(_ turn: inout Turn<Message, Timer>) {
    guard !election.isFinalizing, election.votes.count(where: { $0 == vote }) >= quorum else { return }
    election.isFinalizing = true
    turn.setTimer(.finalize, after: settings.finalizeWait)
  }

  mutating func finalizeElection(_ turn: inout Turn<Message, Timer>) {
    if phase == .looking { settle(&turn) }
  }

  private mutating func settle(_ turn: inout Turn<Message, Timer>) {
    turn.cancelTimer(.notify)
    turn.cancelTimer(.finalize)
    wait(&turn)
    guard vote.node != me else {
      phase = .gathering
      // At the start all histories are empty.
      if currentEpoch > Term(0), !settings.ignoresHistory {
        turn.recordMilestone("chosen", "has a majority of the votes: none of these voters has a more recent history")
      }
      return receiveFollowerInfo(acceptedEpoch, from: me, &turn)
    }
    enter(.following(vote.node, isSynchronised: false), Cause("has found a leader"), &turn)
    turn.send(.followerInfo(acceptedEpoch), to: vote.node)
  }
}
