import Simulator
import Timelines

/// Three-phase commit (Skeen, "Nonblocking Commit Protocols", 1981; Bernstein, Hadzilacos and Goodman 1987, §7.5). The first node
/// coordinates.
///
/// **Guarantees** that no node commits while another aborts, and that those who stay up come to an end without those who crash: nobody
/// commits while anybody who runs is uncertain, so that the others can tell from their own states what is safe. It costs 5(n − 1) messages.
///
/// **Does not guarantee** any of that where a message is lost or later than the timeout. Silence is taken for a crash, so that both sides
/// of a cut come to an end, and not always to the same.
struct ThreePhaseCommit: Deciding {
  struct Settings: Hashable, Sendable {
    /// Longer than any message and its answer take.
    var timeout: Elapsed
    /// Nodes that vote no.
    var unwilling: [NodeID]
    /// The mistake `decidesOnReturn`: a node that restarts ends the transaction by its own state.
    var decidesOnReturn: Bool
  }

  enum Phase: String, Hashable, Sendable {
    /// It has not voted.
    case working
    /// It has voted yes, and knows no more.
    case uncertain
    /// It knows that all have voted yes.
    case precommitted
    case committed = "commit"
    case aborted = "abort"

    var isEnd: Bool { self == .committed || self == .aborted }
  }

  enum Message: Hashable, Sendable {
    case canCommit
    case vote(Bool)
    case preCommit
    case ack
    case end(Phase)
    /// From a node that takes over.
    case stateRequest
    case state(Phase)
    /// From a node that has restarted; only who knows the end answers.
    case inquiry
  }

  enum Timer: Hashable, Sendable {
    /// On who coordinates: whoever has not answered by now is down.
    case answers
    /// On the others: whoever came before them is down.
    case coordinator
    case inquiry
  }

  /// What a coordinator waits for.
  private enum Round: String { case votes, states, acks }

  private(set) var persistent: Phase
  private var round: Round?
  private var answered: Set<NodeID> = []
  private var clients: [Int] = []
  private let me: NodeID
  private let nodeCount: Int
  private let settings: Settings
  /// What it has missed while it was down it cannot know, so that its state counts for nothing until it is told the end.
  private let isOutOfDate: Bool

  init(node: NodeID, of count: Int, settings: Settings, persistent: Phase?) {
    (me, nodeCount, self.settings, self.persistent) = (node, count, settings, persistent ?? .working)
    isOutOfDate = persistent == .uncertain || persistent == .precommitted
  }

  static var isSingleDecree: Bool { true }
  var decidedCount: Int { persistent.isEnd ? 1 : 0 }
  func decision(in slot: Int) -> String { persistent.rawValue }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    guard isOutOfDate else { return }
    if settings.decidesOnReturn { return end(persistent == .precommitted ? .committed : .aborted, &turn) }
    expire(.inquiry, &turn)
  }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard me == NodeID(0) else {
      return turn.respond("ask the coordinator", to: number, succeeded: false, code: "wrong-node", leader: NodeID(0))
    }
    guard persistent == .working else {
      return turn.respond("too late", to: number, succeeded: false, code: "too-late")
    }
    clients.append(number)
    guard !settings.unwilling.contains(me) else { return announce(.aborted, &turn) }
    persistent = .uncertain
    begin(.votes, .canCommit, &turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .end(let phase): end(phase, &turn)
    case .inquiry, .stateRequest, .canCommit, .preCommit: answer(message, from: source, &turn)
    case .vote(false):
      guard round == .votes else { return }
      answered.insert(source)
      recordRound("aborts on a no", &turn)
      announce(.aborted, &turn)
    case .vote(true): if round == .votes { count(source, &turn) }
    case .ack: if round == .acks { count(source, &turn) }
    case .state(let phase):
      guard round == .states else { return }
      if phase == .precommitted { persistent = .precommitted }
      count(source, &turn)
    }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .answers:
      turn.recordTimerFired("answer timeout")
      guard round == .votes else { return conclude(&turn) }
      recordRound("aborts at a timeout", &turn)
      let missing = nodeCount - answered.count
      let votes = missing == 1 ? "one vote has" : "\(missing) of the votes have"
      turn.recordMilestone("misses-votes", "aborts: \(votes) not come in time")
      announce(.aborted, &turn)
    case .coordinator:
      turn.recordTimerFired("coordinator timeout")
      turn.recordMilestone("takes-over", "hears no coordinator and takes over: it asks all for their states")
      begin(.states, .stateRequest, &turn)
    case .inquiry:
      turn.broadcast(.inquiry)
      turn.setTimer(.inquiry, after: settings.timeout * 4)
    }
  }

  // MARK: Who takes part

  private mutating func answer(_ question: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if persistent == .working, question != .canCommit || settings.unwilling.contains(me) { end(.aborted, &turn) }
    if persistent.isEnd {
      return turn.send(question == .canCommit && persistent == .aborted ? .vote(false) : .end(persistent), to: source)
    }
    guard !isOutOfDate, question != .inquiry else { return }
    if persistent == .working { persistent = .uncertain }
    if question == .preCommit { persistent = .precommitted }
    turn.send(question == .canCommit ? .vote(true) : question == .preCommit ? .ack : .state(persistent), to: source)
    // Each waits longer than the one before it, so that one takes over at a time.
    turn.setTimer(.coordinator, after: settings.timeout * Int64(2 * Int(me.index) + 1))
    turn.recordTimerSet("coordinator timeout")
  }

  private mutating func end(_ phase: Phase, _ turn: inout Turn<Message, Timer>) {
    guard !persistent.isEnd else { return }
    let wasCoordinating = round != nil
    (persistent, round) = (phase, nil)
    for timer in [Timer.answers, .coordinator, .inquiry] { turn.cancelTimer(timer) }
    turn.recordDecide(phase.rawValue)
    for client in clients {
      turn.respond(
        phase.rawValue, to: client, succeeded: phase == .committed, code: phase == .committed ? "" : "aborted")
    }
    if wasCoordinating { turn.broadcast(.end(phase)) }
  }

  // MARK: Who coordinates

  private mutating func begin(_ round: Round, _ question: Message, _ turn: inout Turn<Message, Timer>) {
    (self.round, answered) = (round, [])
    turn.broadcast(question)
    turn.setTimer(.answers, after: settings.timeout)
    turn.recordTimerSet("answer timeout")
    count(me, &turn)
  }

  private mutating func count(_ node: NodeID, _ turn: inout Turn<Message, Timer>) {
    if answered.insert(node).inserted, answered.count == nodeCount { conclude(&turn) }
  }

  /// The termination rule: if all who answer are uncertain, nobody can have committed; if one is precommitted, nobody has voted no.
  private mutating func conclude(_ turn: inout Turn<Message, Timer>) {
    switch round {
    case .states where persistent == .uncertain:
      recordRound("aborts", &turn)
      turn.recordMilestone("terminates", "aborts without the coordinator: it knows of nobody who is precommitted")
      announce(.aborted, &turn)
    case .votes, .states:
      recordRound("precommits", &turn)
      persistent = .precommitted
      begin(.acks, .preCommit, &turn)
    case .acks:
      recordRound("commits", &turn)
      if me != NodeID(0) {
        turn.recordMilestone("terminates", "commits without the coordinator: a node was precommitted")
      } else if answered.count == nodeCount, nodeCount > 1 {
        turn.recordMilestone("third-phase", "commits only once all know that all have voted yes")
      } else if nodeCount > 1 {
        recordHurry(&turn)
      }
      announce(.committed, &turn)
    case nil: break
    }
  }

  private func recordHurry(_ turn: inout Turn<Message, Timer>) {
    let silent = (0..<nodeCount).map { NodeID($0) }.filter { !answered.contains($0) }
    let one = silent.count == 1 ? silent[0] : nil
    let acks = one.map { "\(turn.name($0))’s ack" } ?? (answered.count == 1 ? "any ack" : "\(silent.count) of the acks")
    turn.recordMilestone("hurries", "commits without \(acks): it takes silence for a crash", peer: one)
  }

  private func recordRound(_ deed: String, _ turn: inout Turn<Message, Timer>) {
    if let round { turn.recordRound(deed, counting: round.rawValue, of: answered) }
  }

  private mutating func announce(_ phase: Phase, _ turn: inout Turn<Message, Timer>) {
    round = round ?? .votes
    end(phase, &turn)
  }
}

extension ThreePhaseCommit.Message: MessagePayload {
  static let kinds = [
    MessageKind("canCommit", class: .ask), MessageKind("yes", class: .yes), MessageKind("no", class: .no),
    MessageKind("preCommit", class: .append), MessageKind("ack", class: .ok), MessageKind("commit", class: .other),
    MessageKind("abort", class: .other), MessageKind("state?", class: .ask), MessageKind("state", class: .yes),
    MessageKind("inquiry", class: .ask),
  ]

  var kind: Int {
    switch self {
    case .canCommit: 0
    case .vote(let isYes): isYes ? 1 : 2
    case .preCommit: 3
    case .ack: 4
    case .end(let phase): phase == .committed ? 5 : 6
    case .stateRequest: 7
    case .state: 8
    case .inquiry: 9
    }
  }

  func detail(naming nodes: [String]) -> String {
    if case .state(let phase) = self { phase.rawValue } else { "" }
  }
}
