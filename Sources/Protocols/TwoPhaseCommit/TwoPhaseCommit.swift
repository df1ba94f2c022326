public import Simulator
public import Timelines

/// Two-phase commit: a transaction manager brings resource managers to commit all or abort all (Gray and Lamport,
/// "Consensus on Transaction Commit", 2006, §3). The last node is the transaction manager, all others are resource
/// managers.
///
/// **Guarantees**: no node commits while another aborts; a transaction commits only if every resource manager is prepared.
///
/// **Does not guarantee** an end: a prepared node that hears nothing asks all others how it ended (cooperative termination: Bernstein,
/// Hadzilacos and Goodman 1987, §7.4), but if the transaction manager is down and everybody else is prepared too, nobody knows, and all
/// wait until it is back. That is what Paxos Commit mends.
///
/// With N resource managers and no failure it costs 3N − 1 messages: the first manager to finish says so, N − 1 others are
/// asked and answer, N are told.
public struct TwoPhaseCommit: NodeProgram {
  /// What is written to stable storage before a message leaves.
  public struct Persistent: Hashable, Sendable {
    /// What this node knows of the transaction; it only goes from working to prepared, and from either to an end.
    public internal(set) var phase = Phase.working
    /// Transaction manager only: who is prepared, each once.
    public internal(set) var prepared: [NodeID] = []
    /// What a client has asked this resource manager for; it holds once the transaction has committed.
    var command: String?
    /// The number of that request.
    var request: Int?
  }

  /// Where a node stands in the transaction. The transaction manager goes from working to an end at once.
  public enum Phase: Hashable, Sendable {
    /// Still free to abort by itself.
    case working
    /// Ready to commit, and bound to wait for the transaction manager.
    case prepared
    /// An end: nobody may abort any more.
    case committed
    /// An end: nobody may commit any more.
    case aborted
  }

  public struct Settings: Hashable, Sendable {
    /// The nodes, by index, that cannot commit: asked to prepare, they abort.
    public var unwilling: [Int]
    /// How long the transaction manager waits for the others before it aborts.
    public var timeout: Elapsed
    /// The mistake `decidesAlone`: a prepared node that hears nothing for `timeout` aborts by itself.
    public var decidesAlone: Bool
    /// How long a prepared node waits before it asks the others how the transaction ended, again and again; nil for never.
    public var inquiry: ClosedRange<Elapsed>? = .milliseconds(200) ... .milliseconds(250)
    /// What an honest node looks at before it takes a message.
    public var checks = ArrivalChecks.all

    /// `unwilling` means nothing for the last node, which is the transaction manager.
    public init(unwilling: [Int] = [], timeout: Elapsed = .milliseconds(100), decidesAlone: Bool = false) {
      self.unwilling = unwilling
      self.timeout = timeout
      self.decidesAlone = decidesAlone
    }
  }

  public enum Timer: Hashable, Sendable {
    /// Runs on the transaction manager from the first prepared message to the decision.
    case timeout
    /// Runs on prepared nodes that decide alone.
    case patience
    /// Runs on prepared nodes: they ask how it ended.
    case inquiry
  }

  /// Where this node stands; it survives a crash.
  public internal(set) var stored: Persistent
  /// Numbers of the clients' requests that this node has taken and not answered yet.
  var unanswered: [Int] = []
  let isRestarted: Bool
  let me: NodeID
  let nodeCount: Int
  let settings: Settings

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    nodeCount = count
    self.settings = settings
    stored = persistent ?? Persistent()
    isRestarted = persistent != nil
  }

  public var persistent: Persistent { stored }

  var manager: NodeID { NodeID(nodeCount - 1) }

  // MARK: Events

  /// A client asks a resource manager to commit: it gets ready and says so, unasked by the transaction manager (§3.1).
  /// Once prepared, it takes nothing more into the transaction.
  public mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard me != manager else {
      return turn.respond("ask a resource manager", to: number, succeeded: false, code: "wrong-node")
    }
    if stored.request == number {
      unanswered = [number]
      if hasEnded { answerClients(&turn) }
      return
    }
    if let key = ClientCommand.key(readBy: command), stored.phase == .prepared,
      stored.command.flatMap(ClientCommand.init(assignment:))?.key == key
    {
      return turn.respond("\(key) is locked", to: number, succeeded: false, code: "locked")
    }
    if turn.answerRead(command, number: number, from: hasCommitted ? [stored.command] : []) { return }
    guard stored.phase == .working else {
      return turn.respond("too late", to: number, succeeded: false, code: "too-late")
    }
    unanswered.append(number)
    (stored.command, stored.request) = (command, number)
    prepare(&turn)
  }

  /// "A TM that fails and recovers" finds its decision on stable storage and tells it again; before the decision it may
  /// still abort, and does.
  public mutating func start(_ turn: inout Turn<Message, Timer>) {
    guard isRestarted else { return }
    guard me == manager else { return waitForEnd(&turn) }
    if hasEnded {
      turn.broadcast(hasCommitted ? .commit : .abort)
    } else if !stored.prepared.isEmpty {
      announce(.aborted, &turn)
    }
  }

  public mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .timeout:
      turn.recordTimerFired("commit timeout")
      announce(.aborted, &turn)
    case .patience:
      turn.recordTimerFired("patience")
      end(.aborted, &turn)
    case .inquiry:
      turn.broadcast(.inquiry)
      waitForEnd(&turn)
    }
  }

  /// A damaged message gets here only when checksums are not looked at, and is then taken at its word.
  public mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .prepare: prepare(&turn)
    case .prepared: receivePrepared(from: source, &turn)
    case .refused: announce(.aborted, because: turn.message, &turn)
    case .commit: end(.committed, because: turn.message, &turn)
    case .abort: end(.aborted, because: turn.message, &turn)
    case .inquiry: answerInquiry(of: source, &turn)
    case .outcome(let hasCommitted): end(hasCommitted ? .committed : .aborted, because: turn.message, &turn)
    case .damaged(let message): receive(message, from: source, &turn)
    }
  }

  private mutating func prepare(_ turn: inout Turn<Message, Timer>) {
    if stored.phase == .working {
      guard !settings.unwilling.contains(Int(me.index)) else {
        end(.aborted, because: turn.message, &turn)
        return turn.send(.refused, to: manager)
      }
    }
    if !hasEnded { sayPrepared(&turn) }
  }

  /// From here on this node may neither commit nor abort by itself.
  private mutating func sayPrepared(_ turn: inout Turn<Message, Timer>) {
    stored.phase = .prepared
    turn.send(.prepared, to: manager)
    if settings.decidesAlone { turn.setTimer(.patience, after: settings.timeout) }
    waitForEnd(&turn)
  }

  private func waitForEnd(_ turn: inout Turn<Message, Timer>) {
    guard stored.phase == .prepared, let inquiry = settings.inquiry else { return }
    turn.setTimer(.inquiry, after: turn.random.draw(in: inquiry))
  }

  /// Who knows the end tells it. A resource manager that is not prepared yet can still see to it that there is one: it aborts.
  /// A transaction manager that has not heard from the asker has it say again that it is prepared.
  private mutating func answerInquiry(of node: NodeID, _ turn: inout Turn<Message, Timer>) {
    if stored.phase == .working, me != manager {
      end(.aborted, because: turn.message, &turn)
      turn.send(.refused, to: manager)
    }
    if stored.phase == .working, !stored.prepared.contains(node) { turn.send(.prepare, to: node) }
    if hasEnded { turn.send(.outcome(hasCommitted), to: node) }
  }

  /// The first prepared message makes the transaction manager ask all others; with the last it commits.
  private mutating func receivePrepared(from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard stored.phase == .working, !stored.prepared.contains(source) else { return }
    stored.prepared.append(source)
    if stored.prepared.count == nodeCount - 1 { return announce(.committed, because: turn.message, &turn) }
    guard stored.prepared.count == 1 else { return }
    for peer in turn.peers where peer != source { turn.send(.prepare, to: peer) }
    turn.setTimer(.timeout, after: settings.timeout)
  }

  /// The transaction manager decides and tells everyone.
  private mutating func announce(
    _ outcome: Phase, because message: MessageID? = nil, _ turn: inout Turn<Message, Timer>
  ) {
    guard me == manager, stored.phase == .working else { return }
    turn.cancelTimer(.timeout)
    end(outcome, because: message, &turn)
    turn.broadcast(outcome == .committed ? .commit : .abort)
  }

  private mutating func end(
    _ outcome: Phase, because message: MessageID? = nil, _ turn: inout Turn<Message, Timer>
  ) {
    guard !hasEnded else { return }
    stored.phase = outcome
    turn.cancelTimer(.patience)
    turn.cancelTimer(.inquiry)
    turn.recordDecide(self.outcome, because: message)
    answerClients(&turn)
  }

  private mutating func answerClients(_ turn: inout Turn<Message, Timer>) {
    for number in unanswered {
      turn.respond(self.outcome, to: number, succeeded: hasCommitted, code: hasCommitted ? "" : "aborted")
    }
    unanswered = []
  }

  var hasCommitted: Bool { stored.phase == .committed }
  var hasEnded: Bool { stored.phase == .committed || stored.phase == .aborted }
  /// Of a transaction that has ended.
  private var outcome: String { hasCommitted ? "commit" : "abort" }
}
