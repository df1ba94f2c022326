public import Simulator
public import Timelines

/// The bully election: the highest node that is up becomes the coordinator (Garcia-Molina, "Elections in a Distributed Computing
/// System", 1982, §IV). Later nodes of the list are higher.
///
/// **Guarantees**: no node follows a lower one. As long as no message is lost and every answer comes within ``Settings/answerTimeout``,
/// the highest running node is the one coordinator soon after the last crash or return.
///
/// **Does not guarantee** a single coordinator when the network is cut or slower than the timeouts: silence is taken for a crash. That is
/// what majorities and terms are for.
public struct Bully: NodeProgram {
  public struct Settings: Hashable, Sendable {
    /// How often the coordinator says that it is there.
    public var heartbeat: Elapsed
    /// After so long without a word from it, a node calls an election.
    public var patience: Elapsed
    /// How long a candidate waits for the answer of a higher node before it takes over, and then for the new coordinator.
    public var answerTimeout: Elapsed
    /// The mistake `followsLower`: a coordinator is followed however low it is.
    public var followsLower: Bool

    /// `answerTimeout` has to cover the way there and back, and `patience` several heartbeats; nothing checks that.
    public init(
      heartbeat: Elapsed = .milliseconds(50), patience: Elapsed = .milliseconds(150),
      answerTimeout: Elapsed = .milliseconds(40), followsLower: Bool = false
    ) {
      self.heartbeat = heartbeat
      self.patience = patience
      self.answerTimeout = answerTimeout
      self.followsLower = followsLower
    }
  }

  /// What nodes say to find the highest of them. There are no terms: their order alone tells who gives way.
  public enum Message: Hashable, Sendable {
    /// To every higher node: is one of you there?
    case election
    /// To a lower node: I am, and take over.
    case answer
    /// To all: I coordinate from now on.
    case coordinator
    /// To all, again and again: I still coordinate.
    case heartbeat
  }

  public enum Timer: Hashable, Sendable {
    /// The coordinator is due to say that it is there.
    case heartbeat
    /// Nothing was heard for so long that this node calls an election.
    case patience
    /// No higher node has answered, so that this one takes over.
    case answer
  }

  let me: NodeID
  private let settings: Settings
  /// Whom this node follows; nil during an election. Itself when it coordinates.
  public private(set) var coordinator: NodeID?

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    me = node
    self.settings = settings
  }

  /// "When a node recovers, it calls an election": if it is the highest it takes over at once.
  public mutating func start(_ turn: inout Turn<Message, Timer>) { callElection(Cause("starts"), &turn) }

  public mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .heartbeat:
      turn.broadcast(.heartbeat)
      turn.setTimer(.heartbeat, after: settings.heartbeat)
    case .patience:
      turn.recordTimerFired("coordinator timeout")
      turn.recordMilestone("calls", "calls an election: it has heard no coordinator, and asks every higher node")
      callElection(Cause("timeout"), &turn)
    case .answer:
      turn.recordTimerFired("answer timeout")
      takeOver(Cause("nobody higher answers"), &turn)
      turn.recordMilestone("takes-over", "becomes the coordinator: no higher node was heard in time")
    }
  }

  /// A heartbeat counts as the coordinator's announcement, so that a node which missed that follows all the same.
  public mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .election:
      turn.send(.answer, to: source)
      // A coordinator says again that it is one; anyone else asks those above it.
      if coordinator == me {
        turn.send(.coordinator, to: source)
      } else if !isCalling {
        callElection(Cause("asked by", source, turn), &turn)
      }
    case .answer:
      guard isCalling else { return }
      isCalling = false
      turn.cancelTimer(.answer)
      turn.recordState(.follower, term: .unknown, Cause("answered by", source, turn))
      // If the higher node crashes before it has taken over, the election begins again.
      wait(&turn)
    case .coordinator, .heartbeat: follow(source, &turn)
    }
  }

  /// Whether higher nodes have been asked and have not answered yet.
  private var isCalling = false

  private mutating func callElection(_ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    coordinator = nil
    isCalling = true
    turn.cancelTimer(.patience)
    let higher = turn.peers.filter { me < $0 }
    guard !higher.isEmpty else { return takeOver(Cause("highest of all"), &turn) }
    turn.recordState(.candidate, term: .unknown, cause)
    for node in higher { turn.send(.election, to: node) }
    turn.setTimer(.answer, after: settings.answerTimeout)
    turn.recordTimerSet("answer timeout")
  }

  private mutating func takeOver(_ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    isCalling = false
    coordinator = me
    turn.recordState(.leader, term: .unknown, cause)
    turn.broadcast(.coordinator)
    turn.setTimer(.heartbeat, after: settings.heartbeat)
  }

  private mutating func follow(_ source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard me < source || settings.followsLower else {
      // A lower node coordinates, though this one is up: it calls an election, and wins. That is the bully.
      if coordinator != me, !isCalling { callElection(Cause("lower coordinator", source, turn), &turn) }
      return
    }
    if coordinator != source {
      turn.recordState(.follower, term: .unknown, Cause("coordinated by", source, turn))
      turn.cancelTimer(.heartbeat)
      turn.cancelTimer(.answer)
    }
    (coordinator, isCalling) = (source, false)
    wait(&turn)
  }

  private func wait(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.patience, after: settings.patience)
    turn.recordTimerSet("coordinator timeout")
  }
}

extension Bully.Message: MessagePayload {
  public static let kinds = [
    MessageKind("election", class: .ask), MessageKind("answer", class: .no), MessageKind("coordinator", class: .yes),
    MessageKind("heartbeat", class: .append),
  ]

  public var kind: Int {
    switch self {
    case .election: 0
    case .answer: 1
    case .coordinator: 2
    case .heartbeat: 3
    }
  }
}

/// A node may only follow one that is higher.
struct HigherCoordinator: Invariant {
  let name = "Nobody follows a lower node"

  func check(_ programs: [Bully], changed node: NodeID, names: [String]) -> String? {
    guard let coordinator = programs[Int(node.index)].coordinator, coordinator < node else { return nil }
    return "\(names[Int(node.index)]) follows \(names[Int(coordinator.index)])"
  }
}
